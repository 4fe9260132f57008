//! Fits a fact to a counterexample, whose two runs stand side by side. There, a difference in words reads as the
//! difference between the rules, and good news as a sign that the wrong rule works.

use model::frame::{Fact, RecoveredLog};
use model::rules::{CommitIndexRule, Votes};
use simulation::sim::{Sim, TraceEvent};

use super::{Episodes, reads};

impl Episodes {
    pub(super) fn is_counterexample(&self) -> bool {
        self.subject.is_some_and(|subject| subject.lesson.is_none())
    }

    /// `None` if the fact would mislead.
    pub(super) fn in_counterexample(&self, sim: &Sim, event: &TraceEvent, mut fact: Fact) -> Option<Fact> {
        let is_changed_run = !sim.rules().are_correct();
        match &mut fact {
            // Under this rule, nobody has counted any copies.
            Fact::Commits { .. } if sim.rules().commit_index == CommitIndexRule::ApplyOnAppend => {
                return None;
            }
            // Both runs name the server that commits.
            Fact::Commits { is_safe, .. } => *is_safe = false,
            Fact::FindsInCache { .. } if is_changed_run => return None,
            Fact::Tells { is_cached, .. } if is_changed_run => *is_cached = false,
            Fact::Wins { of: 1, .. } => return None,
            // An empty log would look like the loss that matters.
            &mut Fact::Restarts { server, log: RecoveredLog::Empty } if self.voters.contains(&server) => {
                let remembers = sim.node(server)?.voted_for().is_some();
                if remembers || sim.rules().votes == Votes::ForgottenByCrash {
                    return Some(Fact::RestartsAfterVote { server, remembers });
                }
            }
            Fact::Event(_) => return reads::contradicted_read(sim, event).or(Some(fact)),
            _ => {}
        }
        Some(fact)
    }
}
