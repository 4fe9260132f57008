//! Remembers what the state of a server does not show: what it was like before the current event, and the
//! entry at which it saved each reply. From that it tells what each event has changed.

use model::frame::{self, Change, ChangeKind, LOG_COLUMNS, REQUESTS_MAX, Role, Transition};
use model::ids::{ClientId, Index, RequestNumber, SERVERS_MAX, ServerId, Term};
use model::sorted::{SortedMap, SortedSet};
use raft::{Entry, Node, Note, StepDown};

use super::crashes::Crashes;
use super::entries::entry;
use super::frame::role;
use simulation::sim::{Sim, TraceEvent};

/// Part of a run's checkpoints, so it is correct after seeking and undo.
#[derive(Clone, Debug, Default)]
pub struct ChangeTracker {
    servers: [Remembered; SERVERS_MAX as usize],
    saved_at: SortedMap<(ServerId, ClientId), SortedMap<RequestNumber, Index>>,
    pub(super) crashes: Crashes,
}

/// A server's state after the last event that the tracker has seen.
#[derive(Clone, Debug, Default)]
pub(super) struct Remembered {
    pub term: Term,
    pub commit_index: Index,
    pub applied: Index,
    /// `None` before its first event.
    role: Option<Role>,
    /// The voters of a candidate. A leader no longer keeps them.
    voters: SortedSet<ServerId>,
    /// The last [`LOG_COLUMNS`] entries of its log.
    tail: Vec<Entry>,
}

impl Remembered {
    pub(super) fn is_pre_candidate(&self) -> bool {
        self.role == Some(Role::PreCandidate)
    }

    pub(super) fn entries_from(&self, index: Index) -> Vec<frame::Entry> {
        self.tail.iter().filter(|old| old.id.index >= index).map(entry).collect()
    }

    fn update(&mut self, node: &Node) {
        self.role = Some(role(node.role()));
        (self.term, self.commit_index, self.applied) =
            (node.term(), node.commit_index(), node.last_applied());
        // A late vote can still win the previous election, in which pre-votes do not count.
        if !self.is_pre_candidate() {
            self.voters = node.votes().into_iter().collect();
        }
        let entries = node.log().entries_from(Index(1));
        self.tail.clear();
        self.tail.extend(&entries[entries.len().saturating_sub(LOG_COLUMNS)..]);
    }
}

impl ChangeTracker {
    /// The entry at which a server saved its reply to a request.
    pub(super) fn saved_at(
        &self,
        server: ServerId,
        client: ClientId,
        number: RequestNumber,
    ) -> Option<Index> {
        self.saved_at.get(&(server, client))?.get(&number).copied()
    }

    /// A server's term before the event that the tracker has yet to see.
    pub fn earlier_term(&self, server: ServerId) -> Term {
        self.remembered(server).term
    }

    pub(super) fn remembered(&self, server: ServerId) -> &Remembered {
        &self.servers[usize::from(server.index())]
    }

    /// Call this after every event. Returns what the event has changed.
    pub fn see(&mut self, sim: &Sim, event: &TraceEvent) -> Vec<Change> {
        self.crashes.see(event);
        let mut changes = Vec::new();
        let notes = event.notes().filter(|(server, _)| server.is_in_a_cluster());
        for (server, note) in notes.clone() {
            if let Note::CountsVote { from, is_pre_vote: false, .. } = note
                && sim.node(server).is_some_and(|node| node.members().contains(*from))
            {
                self.servers[usize::from(server.index())].voters.insert(*from);
            }
            changes.extend(self.change(server, note).map(|kind| Change { server, kind }));
            let transition = self.transition(server, note, event);
            changes.extend(transition.map(|it| Change { server, kind: ChangeKind::Role(it) }));
            self.remember_saved_reply(server, note);
        }
        let mut previous = None;
        for (server, _) in notes {
            if previous.replace(server) != Some(server)
                && let Some(node) = sim.node(server)
            {
                self.servers[usize::from(server.index())].update(node);
            }
        }
        changes
    }

    fn change(&self, server: ServerId, note: &Note) -> Option<ChangeKind> {
        let before = self.remembered(server);
        Some(match *note {
            Note::Appends { first, last } => ChangeKind::Appended { first: first.0, last: last.0 },
            Note::Truncates { from, .. } => {
                ChangeKind::Truncated { removed: before.entries_from(from.index) }
            }
            Note::CommitIndexRises { .. } => ChangeKind::Committed,
            Note::AnswersFromCache { client, number } => ChangeKind::CacheHit { client, number: number.0 },
            Note::Applies { entry, duplicate: true, .. } => {
                let (client, number) = entry.payload.request()?;
                ChangeKind::CacheHit { client, number: number.0 }
            }
            Note::Votes { .. } | Note::Campaigns { .. } => ChangeKind::Voted,
            Note::Leads { .. } => ChangeKind::Elected { voters: before.voters.iter().copied().collect() },
            _ => return None,
        })
    }

    /// `None` also for the changes of role that Figure 4 lacks: those by check-quorum, by a transfer of leadership or
    /// by a late vote, and the start of a pre-vote. A won pre-vote completes the follower's timeout.
    fn transition(&self, server: ServerId, note: &Note, event: &TraceEvent) -> Option<Transition> {
        let has_timed_out =
            || event.notes().any(|(id, it)| id == server && matches!(it, Note::TimesOut { .. }));
        let before = self.remembered(server);
        match (before.role, note) {
            (_, Note::Recovers { .. }) => Some(Transition::Starts),
            (Some(Role::Candidate), Note::Campaigns { .. }) => {
                has_timed_out().then_some(Transition::TimesOutAgain)
            }
            (_, Note::Campaigns { .. }) => {
                let has_won_pre_vote =
                    event.notes().any(|(_, it)| matches!(it, Note::CountsVote { is_pre_vote: true, .. }));
                (has_timed_out() || has_won_pre_vote).then_some(Transition::TimesOut)
            }
            (Some(Role::Candidate), Note::Leads { .. }) => Some(Transition::Wins),
            (
                Some(Role::Candidate),
                Note::StepsDown { why: StepDown::NewerTerm | StepDown::AnotherLeads(_) },
            ) => Some(Transition::GivesUp),
            (Some(Role::Leader), Note::StepsDown { why: StepDown::NewerTerm }) => Some(Transition::IsDeposed),
            _ => None,
        }
    }

    fn remember_saved_reply(&mut self, server: ServerId, note: &Note) {
        let Note::Applies { entry, outcome: Some(_), duplicate: false } = note else { return };
        let Some((client, number)) = entry.payload.request() else { return };
        let indexes = self.saved_at.get_or_default((server, client));
        indexes.insert(number, entry.id.index);
        if indexes.len() > REQUESTS_MAX {
            indexes.pop_first();
        }
    }
}
