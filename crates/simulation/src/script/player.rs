//! Executes the steps of a script against a simulation. It collects the event list, the accepted
//! commands and the failed expectations, which are used to print the script or to convert it to a run.

use crate::driver::Run;
use crate::lesson::Setup;
use crate::sim::{MessageId, TraceEvent};
use model::command::{Command, Refusal, Timed};
use model::frame;
use model::rules::Rule;
use model::time::{Span, Time};

use super::expectation::{Expectation, View};
use super::step::{Step, Wanted};
use super::{Line, Script};

/// How much simulated time a script waits for a condition or a message.
const PATIENCE: Span = Span::from_ms(60_000);

pub struct Player<'a> {
    script: &'a Script,
    /// Whether commands must precede the events of their timestamp, as they do when a run is replayed.
    in_runs_order: bool,
    pub run: Run,
    /// The event list.
    pub lines: Vec<frame::Line>,
    /// The commands that had an effect.
    pub commands: Vec<Timed>,
    /// The expectations that did not hold, with the actual value.
    pub missed: Vec<(&'a Line, String)>,
}

impl<'a> Player<'a> {
    /// Creates a player that applies `rules` on top of the script's own rules.
    pub fn new(script: &'a Script, rules: &[Rule], in_runs_order: bool) -> Player<'a> {
        let mut start = script.start.clone();
        start.rules.extend_from_slice(rules);
        let run = Run::new(&Setup::of(&start), &start);
        Player { script, in_runs_order, run, lines: Vec::new(), commands: Vec::new(), missed: Vec::new() }
    }

    /// Plays the whole script.
    pub fn play(mut self) -> Player<'a> {
        for (line, step) in self.script.blocks.iter().flat_map(|block| &block.lines) {
            // A refused command has no effect, and the script goes on.
            let _ = self.step(line, step);
        }
        self
    }

    /// Plays one line. `under` is a no-op here, because the printer handles it by replaying the whole
    /// script.
    ///
    /// # Errors
    ///
    /// If a command is refused.
    pub fn step(&mut self, line: &'a Line, step: &Step) -> Result<(), Refusal> {
        match step {
            Step::Begin | Step::Under { .. } => Ok(()),
            Step::Pass(span) => {
                self.run_to(self.run.sim.now() + *span);
                Ok(())
            }
            Step::Until(expectations) => {
                self.run_until(|player| player.mismatch(expectations).is_none());
                self.expect(line, expectations);
                Ok(())
            }
            Step::UntilSent(wanted) => {
                self.run_until(|player| player.find(wanted).is_some());
                self.find(wanted).map(drop).ok_or(Refusal::NoSuchMessage)
            }
            Step::Expect(expectations) => {
                self.expect(line, expectations);
                Ok(())
            }
            Step::Act(command) => self.act(self.next_moment(), command.clone()),
            Step::ActOn(wanted, command) => self.act_on(wanted, command.clone()),
        }
    }

    fn see(&mut self, event: &TraceEvent) {
        self.lines.extend(self.run.see(event).line);
    }

    /// Plays all events strictly before `moment`.
    fn run_to(&mut self, moment: Time) {
        while let Some(event) = self.run.sim.step_before(moment) {
            self.see(&event);
        }
        self.run.sim.advance_to(moment);
    }

    /// Plays events until the condition holds or [`PATIENCE`] has elapsed.
    fn run_until(&mut self, condition: impl Fn(&Player) -> bool) {
        let end = self.run.sim.now() + PATIENCE;
        while !condition(self) {
            let Some(event) = self.run.sim.step_until(end) else { break };
            self.see(&event);
        }
    }

    /// The actual value of the first expectation that does not hold.
    fn mismatch(&self, expectations: &[Expectation]) -> Option<String> {
        let view = View { sim: &self.run.sim, promises: &self.run.promises, lines: &self.lines };
        expectations.iter().find_map(|expectation| expectation.mismatch(&view))
    }

    fn expect(&mut self, line: &'a Line, expectations: &[Expectation]) {
        let actual = self.mismatch(expectations);
        self.missed.extend(actual.map(|actual| (line, format!("{line}: got {actual}"))));
    }

    /// The earliest time for the next command. This is a whole millisecond and, with `in_runs_order`,
    /// one at which no event has happened yet.
    fn next_moment(&self) -> Time {
        if self.in_runs_order { self.run.sim.next_moment() } else { self.run.sim.now().round_up_to_ms() }
    }

    /// Advances to `at` and executes a command, as a user would.
    fn act(&mut self, at: Time, command: Command) -> Result<(), Refusal> {
        self.run_to(at);
        let event = self.run.sim.execute(&command)?;
        self.see(&event);
        self.commands.push(Timed { at, command });
        Ok(())
    }

    /// Waits for a matching message, then drops, duplicates or delays it.
    fn act_on(&mut self, wanted: &Wanted, mut command: Command) -> Result<(), Refusal> {
        self.run_until(|player| player.find(wanted).is_some());
        let (MessageId(id), arrives) = self.find(wanted).ok_or(Refusal::NoSuchMessage)?;
        if let Command::Drop { message } | Command::Duplicate { message } | Command::Delay { message, .. } =
            &mut command
        {
            *message = id;
        }
        let mut at = self.next_moment();
        // The message would already have arrived at `at`, so act one millisecond earlier. That is safe
        // because it was sent before the events of that timestamp.
        if arrives.is_some_and(|arrives| arrives < at) {
            at = at - Span::from_ms(1);
        }
        self.act(at, command)
    }

    /// Finds a matching message in flight. Returns its ID and, unless it is held, its arrival time.
    fn find(&self, wanted: &Wanted) -> Option<(MessageId, Option<Time>)> {
        let moment = self.run.sim.now().round_up_to_ms();
        let flights = self.run.sim.network().flights().filter(|(_, flight)| wanted.fits(&flight.info()));
        let flights = flights.map(|(id, flight)| (id, (!flight.is_held()).then_some(flight.due)));
        let mut flights = flights.filter(|(_, arrives)| arrives.is_none_or(|arrives| arrives >= moment));
        flights.nth(wanted.nth.saturating_sub(1))
    }

    /// Describes the broken promises, earliest first.
    pub fn broken(&self) -> Vec<String> {
        let mut broken: Vec<_> = self.run.promises.broken().collect();
        broken.sort_by_key(|(_, at)| *at);
        broken.into_iter().map(|(name, at)| format!("{name} breaks at {at}")).collect()
    }
}
