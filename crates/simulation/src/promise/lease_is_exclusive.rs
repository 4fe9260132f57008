//! Checks that no server holds a lease once a leader of a later term has been elected. A lease that
//! lasts too long causes a stale read only if a purchase and a read also fit into the excess, which is
//! rare. This check needs only the election.

use super::{Check, ensure};
use crate::sim::{Detail, Sim, TraceEvent};
use model::clause::Clause;
use model::ids::Term;
use model::promise::PromiseId;
use model::rules::Reads;
use raft::Note;

const CLAUSE: Clause = Clause::Whole(PromiseId::LeaseIsExclusive);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LeaseIsExclusive {
    /// The newest term that has had a leader. That leader may have committed entries and crashed.
    newest: Term,
}

impl Check for LeaseIsExclusive {
    fn see(&mut self, _sim: &Sim, detail: &Detail) -> Result<(), Clause> {
        if let Detail::Noted { note: Note::Leads { term, .. }, .. } = detail {
            self.newest = self.newest.max(*term);
        }
        Ok(())
    }

    fn after(&mut self, sim: &Sim, _event: &TraceEvent) -> Result<(), Clause> {
        let mut replaced = sim.leaders().filter(|(_, node)| node.term() < self.newest);
        ensure(
            sim.rules().reads != Reads::Lease || replaced.all(|(id, _)| sim.lease_left(id).is_none()),
            CLAUSE,
        )
    }
}
