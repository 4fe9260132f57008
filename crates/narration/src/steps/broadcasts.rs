//! Notices when several servers react alike to one broadcast, so that only the first of them makes a step.
//!
//! Slides count the steps, so a change here moves their presses, which `tests/released/digests.txt` shows.

use model::frame::{EventKind, Line};
use raft::{Note, VoteRefusal};
use simulation::sim::{Cause, Sim, TraceEvent};

use super::state;
use crate::event_list::has_note;

/// How many broadcasts may overlap.
const BROADCASTS_MAX: usize = 8;

#[derive(Clone, Debug, Default)]
pub(super) struct Broadcasts {
    /// The line of the first receiver of each recent broadcast, without that server's name. The oldest comes first.
    reactions: Vec<Line>,
}

impl Broadcasts {
    /// Records a line. If another server has just done the same, returns the number of that event.
    pub(super) fn record(&mut self, sim: &Sim, event: &TraceEvent, line: &Line) -> Option<u64> {
        // After a command, and in each phase of an election, the same reaction is news again.
        let is_new_phase =
            matches!(line.kind, EventKind::StartsPreVote | EventKind::Campaigns | EventKind::Leads);
        if is_new_phase || matches!(event.cause, Cause::Command(_)) {
            self.reactions.clear();
        }
        if !reacts_to_broadcast(sim, event, line) {
            return None;
        }

        let mut reaction = line.clone();
        reaction.args.remove("server");
        for earlier in &self.reactions {
            if earlier.text == reaction.text && earlier.args == reaction.args {
                return Some(earlier.event_number);
            }
        }

        if self.reactions.len() == BROADCASTS_MAX {
            self.reactions.remove(0);
        }
        self.reactions.push(reaction);
        None
    }
}

/// Whether other servers may repeat this line, because they got the same message.
fn reacts_to_broadcast(sim: &Sim, event: &TraceEvent, line: &Line) -> bool {
    use EventKind::*;
    match line.kind {
        AdoptsTerm | Applies | LearnsCommitIndex | RejectsOldTerm | SessionExpires | TakesSnapshot
        | WouldVote => true,
        Appends => line.server.is_none_or(|server| state::as_leader(sim, server).is_none()),
        RefusesVote => has_note(&event.details, |note| {
            matches!(note, Note::RefusesVote { why: VoteRefusal::LeaderAlive, .. })
        }),
        _ => false,
    }
}
