//! Checks that no request joins a leader's queue that is full. A simulated server never runs out of memory,
//! so no other promise notices code that ignores the limit.

use super::{Check, ensure};
use crate::sim::{Detail, Sim};
use model::clause::Clause;
use model::promise::PromiseId;
use raft::Note;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct QueueIsBounded;

impl Check for QueueIsBounded {
    fn see(&mut self, sim: &Sim, detail: &Detail) -> Result<(), Clause> {
        let Detail::Noted { note: Note::Queues { waiting, .. }, .. } = detail else { return Ok(()) };
        ensure(*waiting <= sim.options().queue_limit, Clause::Whole(PromiseId::QueueIsBounded))
    }
}
