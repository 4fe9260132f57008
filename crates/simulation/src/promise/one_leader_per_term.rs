//! Checks that each term has at most one leader (Raft paper, figure 3: Election
//! Safety).

use super::{Check, ensure};
use crate::sim::{Detail, Sim};
use model::clause::Clause;
use model::ids::{ServerId, Term};
use model::promise::PromiseId;
use model::sorted::SortedMap;
use raft::Note;

const CLAUSE: Clause = Clause::Whole(PromiseId::OneLeaderPerTerm);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct OneLeaderPerTerm {
    leaders: SortedMap<Term, ServerId>,
}

impl Check for OneLeaderPerTerm {
    fn see(&mut self, _sim: &Sim, detail: &Detail) -> Result<(), Clause> {
        let Detail::Noted { server, note: Note::Leads { term, .. } } = detail else { return Ok(()) };
        ensure(self.leaders.get_or_insert_with(*term, || *server) == server, CLAUSE)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::promise::fixture::{fixture, leads, run_check};

    #[test]
    fn a_term_has_one_leader_and_the_next_may_have_another() {
        let sim = fixture().sim;
        let [a, b] = [0, 1].map(ServerId::new);
        let [first, second] = [1, 2].map(Term);
        for (before, now, verdict) in [
            (leads(a, first), leads(b, first), Err(CLAUSE)),
            (leads(a, first), leads(b, second), Ok(())),
            // Late votes: the leader of the older term is elected last.
            (leads(a, second), leads(b, first), Ok(())),
            (leads(a, first), leads(a, first), Ok(())),
        ] {
            let events = [vec![before], vec![now]];
            assert_eq!(run_check::<OneLeaderPerTerm>(&sim, &events), verdict, "{events:?}");
        }
    }
}
