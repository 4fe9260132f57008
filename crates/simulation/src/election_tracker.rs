//! Tracks the candidates of each term and whether one of them won. A lesson and the hunt's
//! counters use this to detect split votes, which no single server can report.

use crate::sim::{Detail, TraceEvent};
use model::ids::{ServerId, Term};
use model::sorted::{SortedMap, SortedSet};
use raft::Note;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ElectionTracker(SortedMap<Term, Election>);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Election {
    candidates: SortedSet<ServerId>,
    won: bool,
}

impl ElectionTracker {
    pub fn see(&mut self, event: &TraceEvent) {
        for detail in &event.details {
            let Detail::Noted { server, note } = detail else { continue };
            match note {
                Note::Campaigns { term } => {
                    self.0.get_or_default(*term).candidates.insert(*server);
                }
                Note::Leads { term, .. } => self.0.get_or_default(*term).won = true,
                _ => {}
            }
        }
    }

    /// The terms with several candidates and no leader so far.
    pub fn split_votes(&self) -> impl Iterator<Item = Term> {
        let is_split = |election: &Election| !election.won && election.candidates.len() > 1;
        self.0.iter().filter(move |(_, election)| is_split(election)).map(|(term, _)| *term)
    }

    /// The latest term that had candidates, and those candidates.
    pub fn newest(&self) -> Option<(Term, &SortedSet<ServerId>)> {
        self.0.iter().next_back().map(|(term, election)| (*term, &election.candidates))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::Cause;
    use model::time::Time;
    use raft::TimerKind;

    fn see(elections: &mut ElectionTracker, index: u8, note: Note) {
        let server = ServerId::new(index);
        let cause = Cause::TimerFired { server, kind: TimerKind::Election };
        let details = vec![Detail::Noted { server, note }];
        elections.see(&TraceEvent { number: 1, at: Time::ZERO, cause, details });
    }

    #[test]
    fn a_vote_is_split_when_two_campaign_and_none_wins() {
        let mut elections = ElectionTracker::default();
        let campaigns = |term| Note::Campaigns { term: Term(term) };
        // In term 1, one candidate campaigns twice. Terms 2 and 3 each have two candidates.
        for (index, term) in [(0, 1), (0, 1), (0, 2), (1, 2), (1, 3), (2, 3)] {
            see(&mut elections, index, campaigns(term));
        }
        assert_eq!(elections.split_votes().collect::<Vec<_>>(), [Term(2), Term(3)]);
        see(&mut elections, 0, Note::Leads { term: Term(2), votes: 3 });
        assert_eq!(elections.split_votes().collect::<Vec<_>>(), [Term(3)]);
    }
}
