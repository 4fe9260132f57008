//! Checks that a leader never truncates or overwrites its own log (Raft paper, figure 3: Leader
//! Append-Only).

use super::{Check, ensure};
use crate::sim::{Detail, Sim};
use model::clause::Clause;
use model::promise::PromiseId;
use raft::{Note, Role};

const CLAUSE: Clause = Clause::Whole(PromiseId::LeaderAppendsOnly);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LeaderAppendsOnly;

impl Check for LeaderAppendsOnly {
    fn see(&mut self, sim: &Sim, detail: &Detail) -> Result<(), Clause> {
        let Detail::Noted { server, note: Note::Truncates { .. } } = detail else { return Ok(()) };
        let node = sim.server(*server).node.as_ref();
        ensure(!node.is_some_and(|node| matches!(node.role(), Role::Leader(_))), CLAUSE)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::promise::fixture::{fixture, id, noted, run_check};
    use model::ids::Index;

    #[test]
    fn a_follower_may_truncate_its_log_and_a_leader_may_not() {
        let fixture = fixture();
        let term = fixture.terms().0;
        let truncates = |server| {
            [vec![noted(server, Note::Truncates { from: id(1, 3), to: Index(3), term, is_conflict: true })]]
        };
        assert_eq!(run_check::<LeaderAppendsOnly>(&fixture.sim, &truncates(fixture.leader)), Err(CLAUSE));
        assert_eq!(run_check::<LeaderAppendsOnly>(&fixture.sim, &truncates(fixture.follower)), Ok(()));
        let appends = noted(fixture.leader, Note::Appends { first: Index(3), last: Index(3) });
        assert_eq!(run_check::<LeaderAppendsOnly>(&fixture.sim, &[vec![appends]]), Ok(()));
    }
}
