//! The challenge of lesson 5: cause a split vote, then let a later term elect a leader without changing a timer again.

use model::command::Command;
use model::frame::ChallengeTask;
use model::ids::Term;
use model::sorted::SortedSet;
use raft::Note;
use simulation::election_tracker::ElectionTracker;
use simulation::sim::{Cause, Detail, Sim, TraceEvent};

use super::setup;
use crate::goal::task;
use crate::helpers::{B, C};
use crate::{Challenge, Goal, LessonStep, Move};

pub(super) const CHALLENGE: Challenge = Challenge {
    setup,
    goal: || Goal::new(SplitVoteChallenge::observe, SplitVoteChallenge::tasks),
    moves: &[Move { name: "together", is_live: true, steps: all_together, ..Move::BUTTON }],
    solution: || {
        vec![
            LessonStep::Do(Command::CrashLeader),
            LessonStep::Later(3_150),
            LessonStep::Do(Command::TimeOut { server: B }),
            LessonStep::Do(Command::TimeOut { server: C }),
            LessonStep::Later(400),
            LessonStep::After(|sim, _| sim.leader().is_some()),
        ]
    },
};

/// Makes all running followers campaign at once, so that each has only its own vote. Without a leader, they first wait
/// until all have missed its heartbeats. Any earlier, they would refuse each other's pre-votes.
fn all_together(sim: &Sim, _: u32) -> Vec<LessonStep> {
    fn all_miss_the_leader(sim: &Sim) -> bool {
        sim.nodes().all(|(_, node)| !node.leader_is_alive())
    }
    let mut steps = Vec::new();
    if sim.leader().is_none() && !all_miss_the_leader(sim) {
        steps.push(LessonStep::After(|sim, _| all_miss_the_leader(sim) || sim.leader().is_some()));
    }
    let followers = sim.nodes().filter(|(id, _)| sim.leader() != Some(*id));
    steps.extend(followers.map(|(server, _)| LessonStep::Do(Command::TimeOut { server })));
    steps
}

#[derive(Clone, Default)]
struct SplitVoteChallenge {
    elections: ElectionTracker,
    /// Split votes that do not count, because the user changed a timer afterwards.
    disqualified: SortedSet<Term>,
    /// The number of candidates in the latest successful election.
    candidates: Option<usize>,
}

impl SplitVoteChallenge {
    fn observe(&mut self, _: &Sim, event: &TraceEvent) -> bool {
        if let Cause::Command(Command::TimeOut { .. } | Command::Pace { .. }) = event.cause {
            self.disqualified.extend(self.elections.split_votes());
        }
        self.elections.see(event);
        event.details.iter().any(|detail| match detail {
            Detail::Noted { note: Note::Leads { term, .. }, .. } => {
                self.candidates = self.elections.newest().map(|(_, candidates)| candidates.len());
                self.elections.split_votes().any(|split| split < *term && !self.disqualified.contains(&split))
            }
            _ => false,
        })
    }

    fn tasks(&self, _: &Sim) -> Vec<ChallengeTask> {
        let is_split = self.elections.split_votes().any(|split| !self.disqualified.contains(&split));
        // After a failed attempt, the task explains what was missing.
        let split = match self.candidates {
            _ if is_split => "split",
            _ if !self.disqualified.is_empty() => "split-helped",
            None => "split",
            Some(1) => "split-one",
            Some(_) => "split-slow",
        };
        vec![task(split, is_split), task("alone", false)]
    }
}
