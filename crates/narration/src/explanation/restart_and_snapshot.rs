//! Explains restarts and snapshots.

use model::frame::Pin;
use model::ids::{Index, Term};
use model::rules::Reads;
use raft::{Note, StartRefusal};

use super::{Context, Draft};

pub(super) fn refusal_to_start(why: StartRefusal) -> Draft {
    let draft = Draft::dissertation("refuses-to-start", "§3.8");
    match why {
        StartRefusal::Damaged { index } => draft.with("entry", index).because("damaged", []),
        StartRefusal::NoIdentity => draft.because("empty-disk", []),
    }
    .because("may-have-forgotten", [])
}

impl Context<'_> {
    pub(super) fn storage(&self, note: &Note) -> Option<Draft> {
        let snapshot = [Pin::Snapshot(self.server)];
        Some(match *note {
            Note::Recovers { last, .. } if self.rules.reads == Reads::Lease && self.node.term() > Term(0) => {
                self.restart(last).because("waits-for-lease", [])
            }
            Note::Recovers { snapshot, last } => self
                .restart(last)
                .with("commit", snapshot)
                .because("commit-not-stored", [Pin::CommitIndex(self.server)]),
            Note::CutsTornRecord { index } => Draft::new("cuts-torn-record")
                .with("entry", index)
                .because("bad-checksum", [])
                .because("never-synced", []),
            Note::OverwritesInPlace { client, .. } => {
                Draft::new("overwrites").with("name", client).skipping("log-first", [])
            }
            Note::TakesSnapshot { upto, .. } => Draft::paper("takes-snapshot", "§7")
                .with("snapshot", upto.index)
                .with("count", u64::from(self.node.config().snapshot_every))
                .because("snapshot-due", snapshot)
                .because("snapshot-content", []),
            Note::SendsSnapshot { follower, upto, needed } => Draft::paper("sends-snapshot", "§7")
                .with("peer", follower)
                .with("needed-from", needed)
                .with("snapshot", upto)
                .because("needs-entries", super::entry_pin(follower, needed.before()))
                .because("compacted", snapshot),
            Note::InstallsSnapshot { upto, .. } => self.installation(upto.index),
            Note::IgnoresSnapshot { upto } => Draft::paper("ignores-snapshot", "§7")
                .with("entry", upto.index)
                .with("old-applied", self.before.applied)
                .because("applied-upto", [Pin::LastApplied(self.server)]),
            _ => return None,
        })
    }

    /// Names the three things that Raft keeps on disk: the term, the vote and the log.
    fn restart(&self, last: Index) -> Draft {
        let draft = Draft::dissertation("restarts", "§3.8").with("own-last", last);
        let pins =
            [Pin::Term(self.server), Pin::VotedFor(self.server)].into_iter().chain(self.own_entry(last));
        match self.node.voted_for() {
            Some(vote) => draft.with("vote", vote).because("reads-disk", pins),
            None => draft.because("reads-no-vote", pins),
        }
    }

    fn installation(&self, upto: Index) -> Draft {
        let last = self.node.log().last().index;
        let draft = Draft::paper("installs-snapshot", "§7")
            .with("snapshot", upto)
            .with("old-applied", self.before.applied)
            .because("applied-upto", [Pin::Snapshot(self.server)]);
        if last > upto {
            draft.with("own-last", last).because("keeps-rest", self.own_entry(last))
        } else {
            draft.because("replaces-log", [])
        }
    }
}
