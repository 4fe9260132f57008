//! The steps in which openings, moves and solutions are written. `resolve` runs them on a copy of the
//! simulation and returns timed commands, the same as a user's.
//!
//! A step can wait for an event, so the same steps work for every seed; only the times of the commands
//! differ.

use model::command::{Command, Timed};
use model::time::{Span, Time};
use simulation::sim::{Sim, TraceEvent};
use simulation::work::Budget;

/// A step that waits for an event gives up after this time.
const WAIT_TIMEOUT: Span = Span::from_ms(60_000);

/// Matches the event that a step waits for.
pub(crate) type Predicate = fn(&Sim, &TraceEvent) -> bool;

/// One instruction in a sequence. Each starts when the previous one has finished.
#[derive(Clone)]
pub enum LessonStep {
    /// Waits until this time, in milliseconds. The next command runs before all other events of
    /// that time.
    At(i64),
    /// Waits for this many milliseconds.
    Later(u64),
    /// Waits for the first matching event.
    After(Predicate),
    /// Executes a command, or skips it if it is refused.
    Do(Command),
    /// Executes a command that is computed from the current state. It is skipped if it is `None` or
    /// refused.
    Choose(fn(&Sim) -> Option<Command>),
    /// Marks the time at which the page opens. The default is after the last step. A move that begins with it
    /// plays the time before its first command, which other moves skip.
    Open,
}

/// The timed commands that a sequence of steps produced, and the time at which the page opens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Resolved {
    pub commands: Vec<Timed>,
    pub opens: Time,
}

/// Runs the steps from this state. Stops early if an awaited event does not occur, or if the run floods.
pub fn resolve(mut sim: Sim, steps: Vec<LessonStep>) -> Resolved {
    let (mut commands, mut opens) = (Vec::new(), None);
    let mut budget = Budget::for_request();
    for step in steps {
        match step {
            LessonStep::At(ms) => wait_before(&mut sim, &mut budget, Time::from_ms(ms)),
            LessonStep::Later(ms) => {
                let time = sim.now().round_up_to_ms() + Span::from_ms(ms);
                wait_before(&mut sim, &mut budget, time);
            }
            LessonStep::After(predicate) => {
                if !wait_for(&mut sim, &mut budget, predicate) {
                    break;
                }
            }
            LessonStep::Do(command) => act(&mut sim, &mut budget, |_| Some(command), &mut commands),
            LessonStep::Choose(command) => act(&mut sim, &mut budget, command, &mut commands),
            LessonStep::Open => opens = Some(sim.now()),
        }
    }
    Resolved { commands, opens: opens.unwrap_or(sim.now().round_up_to_ms()) }
}

/// Advances to the given time, without processing the events that are due exactly then. Does nothing if
/// the time has passed.
fn wait_before(sim: &mut Sim, budget: &mut Budget, time: Time) {
    budget.advance_before(sim, &mut &[][..], time, |_, _| ());
}

fn wait_for(sim: &mut Sim, budget: &mut Budget, predicate: Predicate) -> bool {
    let latest = sim.now() + WAIT_TIMEOUT;
    while let Some(event) = budget.play(sim, &mut &[][..], latest) {
        if predicate(sim, &event) {
            return true;
        }
    }
    false
}

/// Executes a command at the earliest time at which a user could.
fn act(
    sim: &mut Sim,
    budget: &mut Budget,
    command: impl FnOnce(&Sim) -> Option<Command>,
    commands: &mut Vec<Timed>,
) {
    let at = sim.next_command_time();
    wait_before(sim, budget, at);
    if budget.is_exhausted() {
        return;
    }
    if let Some(command) = command(sim).filter(|command| sim.execute(command).is_ok()) {
        commands.push(Timed { at, command });
    }
}
