//! Explains how entries are appended, copied, replaced and committed.

use model::check::Check;
use model::decisions::Decision;
use model::frame::Pin;
use model::ids::{EntryId, Index, ServerId};
use raft::{Found, Node, Note, Payload};

use super::{Context, Draft, entry_pin, requiring_majority};

const PREV: [&str; 2] = ["prev", "prev-term"];

/// Whether a leader has enough copies of an entry, but does not commit it because it is from an older term.
pub(crate) fn withholds_commit(leader: &Node, index: Index, holders: u8) -> bool {
    let is_old = leader.log().id_at(index).is_some_and(|id| id.term != leader.term());
    is_old && index > leader.commit_index() && holders >= leader.copies_needed()
}

impl Context<'_> {
    pub(super) fn replication(&self, note: &Note) -> Option<Draft> {
        Some(match *note {
            Note::Appends { first, last } => {
                let accepted = span(["accepts-entry", "accepts-entries"], first, last);
                self.acceptance(accepted).unwrap_or_else(|| self.leaders_append(first, last))
            }
            // A comparison may single out this note, although the same event has appended entries.
            Note::AcceptsAppend { .. }
                if let Some(append) = self.notes().find(|it| matches!(it, Note::Appends { .. })) =>
            {
                self.replication(append)?
            }
            Note::AcceptsAppend { .. } => self.acceptance(Draft::paper("appends-nothing", "§5.3"))?,
            Note::Truncates { from, to, .. } => self.truncation(from, to)?,
            Note::RefusesAppend { leader, prev, found } => self.append_refusal(leader, prev, found),
            Note::MissesEntry { entry } => Draft::new("misses-entry")
                .with("entry", entry.index)
                .because("had-confirmed", self.own_entry(entry.index)),
            Note::Matched { follower, upto, holders, before, matched } => {
                let decision =
                    if withholds_commit(self.node, upto, holders) { "does-not-commit" } else { "matches" };
                let draft = Draft::paper(decision, "§5.3, §5.4.2")
                    .with("peer", follower)
                    .with("old-match", before)
                    .with("match", matched)
                    .because("match-rises", [Pin::MatchIndex { follower }]);
                self.not_committing(draft, upto, holders)
            }
            Note::GoesBack { follower, refused, hint, from, to } => self
                .going_back(follower, refused, hint)
                .with("old-next", from)
                .with("next", to)
                .with("agreed", to.before())
                .because(
                    if to > Index(1) { "may-agree" } else { "from-the-start" },
                    [Pin::NextIndex { follower }],
                ),
            Note::IgnoresRefusal { follower, refused } => {
                let draft = Draft::paper("ignores-refusal", "§5.3").with("prev", refused);
                self.continuing(draft.because("old-refusal", []), follower)
            }
            Note::SendsAgain { follower } => {
                self.continuing(Draft::paper("sends-again", "§5.3").because("no-reply", []), follower)
            }
            Note::CommitIndexRises { commit_index, decided: true, .. } => self.commit(commit_index)?,
            Note::CommitIndexRises { commit_index, decided: false, .. } => {
                self.learned_commit(commit_index)?
            }
            Note::CommitsAlone { upto } => Draft::paper("commits-alone", "§5.3")
                .with("entry", upto)
                .skipping("only-leader", self.own_entry(upto)),
            _ => return None,
        })
    }

    fn leaders_append(&self, first: Index, last: Index) -> Draft {
        let draft = span(["appends-entry", "appends-entries"], first, last);
        let draft = match self.node.log().get(first).map(|entry| entry.payload) {
            Some(Payload::Open { client }) => {
                draft.with("name", client).because("opens-session", self.own_entry(first))
            }
            _ => draft.because("orders-requests", [Pin::Term(self.server)]),
        };
        let (needed, servers) = (self.node.copies_needed(), self.node.members().count());
        let draft = draft.with("needed", needed).because("needs-copies", self.own_entry(last));
        requiring_majority(draft, needed, servers)
    }

    /// Adds why a follower accepts an append, and when it replies. `None` if it has accepted none.
    fn acceptance(&self, draft: Draft) -> Option<Draft> {
        let (upto, waits) = self.find(|note| match *note {
            Note::AcceptsAppend { upto, waits, .. } => Some((upto, waits)),
            _ => None,
        })?;
        let (draft, pin) = (self.after_previous(draft)?.with("upto", upto), self.own_entry(upto));
        let pin = pin.into_iter().chain([Pin::Durable(self.server)]);
        Some(if waits {
            draft.because("replies-after-sync", pin)
        } else if upto <= self.node.log().durable() && !self.skips(Check::SyncFirst) {
            draft.because("already-on-disk", pin)
        } else {
            draft.skipping("sync-first", pin).decided_by(Decision::Confirmed)
        })
    }

    /// Adds the consistency check of an accepted append.
    fn after_previous(&self, draft: Draft) -> Option<Draft> {
        let (leader, prev, found) = self.find(|note| match *note {
            Note::AcceptsAppend { leader, prev, found, .. } => Some((leader, prev, found)),
            _ => None,
        })?;
        let draft = draft.with("peer", leader).with_entry(PREV, prev).decided_by(Decision::Fits);
        let pins = self.in_both_logs(leader, prev.index);
        Some(match found {
            _ if prev.index == Index(0) => draft.because("log-begins", []),
            Found::InSnapshot => draft.because("previous-in-snapshot", [Pin::Snapshot(self.server)]),
            _ if found == Found::Entry(prev.term) => draft.because("has-previous", pins),
            _ => draft.skipping("previous", pins),
        })
    }

    fn truncation(&self, from: EntryId, to: Index) -> Option<Draft> {
        let conflict = self.find(|note| match *note {
            Note::FindsConflict { term } => Some(term),
            _ => None,
        });
        // A server that always truncates does not look for a conflict, but may remove one nevertheless.
        let successor = self.node.log().id_at(from.index).map(|entry| entry.term);
        let conflict = conflict.or(successor.filter(|term| *term != from.term));
        let pin = self.own_entry(from.index);
        Some(match conflict {
            Some(term) => self
                .after_previous(span(["replaces-entry", "replaces-entries"], from.index, to))?
                .with("removed-term", from.term)
                .with("first-term", term)
                .because("conflict", pin),
            None => self
                .after_previous(Draft::paper("cuts-log", "§5.3").with("first", from.index))?
                .skipping("only-conflicts", pin),
        })
    }

    fn append_refusal(&self, leader: ServerId, prev: EntryId, found: Found) -> Draft {
        let draft = Draft::paper("refuses-entries", "§5.3")
            .with("peer", leader)
            .with_entry(PREV, prev)
            .because("must-follow", entry_pin(leader, prev.index))
            .decided_by(Decision::Fits);
        let last = self.node.log().last().index;
        match found {
            Found::Entry(term) => {
                draft.with("found-term", term).because("term-there", self.own_entry(prev.index))
            }
            Found::InSnapshot => draft.skipping("snapshot-matches", [Pin::Snapshot(self.server)]),
            Found::Nothing => draft.with("own-last", last).because("log-ends", self.own_entry(last)),
        }
    }

    fn going_back(&self, follower: ServerId, refused: Index, hint: EntryId) -> Draft {
        let draft = Draft::paper("goes-back", "§5.3").with("peer", follower).with("prev", refused);
        let pins = self.in_both_logs(follower, refused);
        match self.node.log().id_at(refused) {
            Some(own) if hint.index == refused && hint != own => {
                draft.with("their-term", hint.term).with("prev-term", own.term).because("refused-term", pins)
            }
            _ => draft.because("refused", pins),
        }
    }

    /// Adds the index from which the leader sends entries to a follower.
    fn continuing(&self, draft: Draft, follower: ServerId) -> Draft {
        let draft = draft.with("peer", follower);
        match self.node.progress_of(follower) {
            Some(progress) => {
                draft.with("next", progress.next_index).because("next-index", [Pin::NextIndex { follower }])
            }
            None => draft,
        }
    }

    fn in_both_logs(&self, other: ServerId, index: Index) -> impl Iterator<Item = Pin> + use<> {
        self.own_entry(index).into_iter().chain(entry_pin(other, index))
    }
}

impl Context<'_> {
    /// Adds why an acknowledgement does not commit its entry.
    fn not_committing(&self, draft: Draft, index: Index, holders: u8) -> Draft {
        let (node, pin) = (self.node, self.own_entry(index));
        let (draft, needed) = (draft.with("entry", index), node.copies_needed());
        if index <= node.commit_index() {
            return draft
                .with("commit", node.commit_index())
                .because("already-committed", [Pin::CommitIndex(self.server)]);
        }
        let draft = draft.with("count", holders).with("servers", node.members().count());
        match node.log().id_at(index) {
            Some(id) if holders >= needed && id.term != node.term() => {
                draft.with("entry-term", id.term).because("older-term", pin).decided_by(Decision::MayCommit)
            }
            _ if holders >= needed => draft.decided_by(Decision::Committed).decided_by(Decision::MayCommit),
            _ => draft.with("needed", needed).because("copies-so-far", pin).decided_by(Decision::Committed),
        }
    }

    fn commit(&self, commit_index: Index) -> Option<Draft> {
        let (term, holders, servers) = self.find(|note| match *note {
            Note::CountsCopies { entry, holders, servers } if entry.index == commit_index => {
                Some((entry.term, holders, servers))
            }
            _ => None,
        })?;
        let decision =
            if commit_index == self.before.commit_index.next() { "commits-entry" } else { "commits-entries" };
        // A wrong rule may let a server acknowledge an entry that it does not have on disk.
        let is_on_disk =
            holders.iter().all(|holder| self.sim.server(holder).disk.stored().synced >= commit_index);
        let copies = match holders.count() {
            0 => "no-copies",
            _ if is_on_disk => "copies-on-disk",
            _ => "copies-counted",
        };
        let draft = Draft::paper(decision, "§5.3, §5.4.2")
            .with("entry", commit_index)
            .with("entry-term", term)
            .with("count", holders.count())
            .with("holders", holders)
            .because(copies, holders.iter().filter_map(|holder| entry_pin(holder, commit_index)))
            .decided_by(Decision::Committed)
            .decided_by(Decision::MayCommit);
        let (draft, pins) = (requiring_majority(draft, holders.count(), servers), [Pin::Term(self.server)]);
        let is_unsynced =
            |node: &Node| node.log().durable() < commit_index && commit_index <= node.log().last().index;
        let counts_unsynced = holders.iter().filter_map(|holder| self.sim.node(holder)).any(is_unsynced);
        Some(match term == self.node.term() && !self.skips(Check::OwnTerm) {
            true if counts_unsynced => draft.skipping("sync-first", []),
            true => draft.because("own-term", pins),
            false => draft.skipping("own-term", pins),
        })
    }

    fn learned_commit(&self, commit_index: Index) -> Option<Draft> {
        let (leaders, agree_upto) = self.find(|note| match *note {
            Note::LearnsCommitIndex { leaders, agree_upto } => Some((leaders, agree_upto)),
            _ => None,
        })?;
        let draft = Draft::paper("learns-commit", "§5.3")
            .with("entry", commit_index)
            .with("leader-commit", leaders)
            .with("agreed", agree_upto)
            .because("leader-commit", [Pin::CommitIndex(self.server)])
            .decided_by(Decision::FollowerCommit);
        Some(if commit_index <= agree_upto && !self.skips(Check::LogsAgree) {
            draft.because("logs-agree", self.own_entry(agree_upto))
        } else {
            draft.skipping("logs-agree", self.own_entry(agree_upto))
        })
    }
}

/// A decision about the entries `first` to `last`, with one text for a single entry and one for several.
fn span([one, several]: [&'static str; 2], first: Index, last: Index) -> Draft {
    Draft::paper(if first == last { one } else { several }, "§5.3").with("first", first).with("last", last)
}
