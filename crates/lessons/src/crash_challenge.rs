//! Tracks the challenges that ask the user to crash the leader at each stage of a purchase. It records
//! how far the newest request had progressed at each crash, and checks that every answered request was
//! applied exactly once.

use model::frame::ChallengeTask;
use model::ids::{Index, ServerId};
use model::sorted::{SortedMap, SortedSet};
use raft::{Entry, Note};
use simulation::order_tracker::OrderId;
use simulation::sim::{Answer, Detail, Sim, TraceEvent};

use super::goal::task;

/// How far a request has progressed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Stage {
    /// The request is on its way or in the leader's log, but not committed.
    Sent,
    /// A server has applied the request, but the client has no reply yet. On a single server, this stage
    /// begins as soon as the entry is on disk, even before the server learns that.
    Committed,
    /// The client has received the reply.
    Answered,
}

impl Stage {
    const ALL: [Stage; 3] = [Stage::Sent, Stage::Committed, Stage::Answered];
}

#[derive(Clone, Default)]
pub(crate) struct CrashChallenge {
    stages: SortedMap<OrderId, Stage>,
    /// The leader before the current event. After its crash, the simulation no longer reports it as
    /// leader.
    leader: Option<ServerId>,
    /// Each customer's newest request and its stage at each leader crash.
    crashed_at: SortedSet<(Stage, OrderId)>,
    /// The log indexes at which each request was applied. There should be only one.
    applied: SortedMap<OrderId, SortedSet<Index>>,
}

impl CrashChallenge {
    pub(crate) fn observe(&mut self, sim: &Sim, event: &TraceEvent) {
        let is_alone = sim.options().servers == 1;
        for detail in &event.details {
            match detail {
                Detail::Crashed { server } if self.leader == Some(*server) => {
                    let newest =
                        sim.clients().iter().filter_map(|it| Some((it.id, it.requests.last()?.number)));
                    let stage = |id| self.stages.get(&id).copied().unwrap_or(Stage::Sent);
                    let moments: Vec<_> = newest.map(|id| (stage(id), id)).collect();
                    self.crashed_at.extend(moments);
                }
                Detail::Durable { entry, .. } if is_alone => self.advance_to(entry, Stage::Committed),
                Detail::Learned { client, number, answer: Answer::Outcome(_), .. } => {
                    self.stages.insert((*client, *number), Stage::Answered);
                }
                Detail::Noted {
                    note: Note::Applies { entry, outcome: Some(_), duplicate: false }, ..
                } => {
                    self.advance_to(entry, Stage::Committed);
                    if let Some(id) = entry.payload.request() {
                        self.applied.get_or_default(id).insert(entry.id.index);
                    }
                }
                // A recovering server reapplies all entries after its snapshot, so forget those.
                Detail::Noted { note: Note::Recovers { snapshot, .. }, .. } if is_alone => {
                    self.applied
                        .iter_mut()
                        .for_each(|(_, entries)| entries.retain(|index| index <= snapshot));
                }
                _ => (),
            }
        }
        self.leader = sim.leader();
    }

    fn advance_to(&mut self, entry: &Entry, stage: Stage) {
        if let Some(id) = entry.payload.request() {
            let known = self.stages.get_or_insert_with(id, || stage);
            *known = (*known).max(stage);
        }
    }

    fn is_answered(&self, id: &OrderId) -> bool {
        self.stages.get(id) == Some(&Stage::Answered)
    }

    /// Whether a request that was at this stage during a crash has since been answered.
    pub(crate) fn survived(&self, at: Stage) -> bool {
        self.crashed_at.iter().any(|(stage, id)| *stage == at && self.is_answered(id))
    }

    /// Whether each answered request was applied exactly once.
    fn sold_once(&self) -> bool {
        let is_kept = |id: &OrderId| self.applied.get(id).is_some_and(|entries| entries.len() == 1);
        self.stages.keys().filter(|id| self.is_answered(id)).all(is_kept)
    }

    /// Whether a crash was survived at every stage, with no request lost or applied twice.
    pub(crate) fn survived_all(&self) -> bool {
        Stage::ALL.into_iter().all(|stage| self.survived(stage)) && self.sold_once()
    }

    /// Returns the task that is done once a crash was survived and no request was lost or applied twice.
    pub(crate) fn sold_once_task(&self) -> ChallengeTask {
        let is_done = Stage::ALL.into_iter().any(|stage| self.survived(stage)) && self.sold_once();
        let waits = !is_done && self.crashed_at.iter().any(|(_, id)| !self.is_answered(id));
        task(if waits { "sold-once-waits" } else { "sold-once" }, is_done)
    }
}
