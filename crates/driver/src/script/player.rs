//! Executes the steps of a script against a simulation. It collects the event list, the accepted
//! commands and the failed expectations, which are used to print the script or to convert it to a run.

use std::collections::BTreeMap;

use crate::limits::{self, WorkLimit};
use crate::observed_run::Run;
use lessons::Setup;
use model::command::{Command, Refusal, Timed};
use model::frame;
use model::rules::Rule;
use model::sort::SortFew;
use model::time::{Span, Time};
use narration::is_in_scripts;
use simulation::share::Unreadable;
use simulation::sim::{MessageId, TraceEvent};

use super::Script;
use super::expectation::{Expectation, View};
use super::lines::Line;
use super::step::{MessagePattern, ScriptStep};

/// How much simulated time a script waits for a condition or a message.
const TIMEOUT: Span = Span::from_ms(60_000);

pub(super) struct Player<'a> {
    script: &'a Script,
    /// Whether commands must precede the events of their timestamp, as they do when a run is replayed.
    commands_first: bool,
    pub run: Run,
    /// The event list.
    pub lines: Vec<frame::Line>,
    /// The number of lines of each kind.
    line_counts: BTreeMap<&'static str, usize>,
    /// The commands that had an effect.
    pub commands: Vec<Timed>,
    /// The expectations that did not hold, with the actual value.
    pub failures: Vec<(&'a Line, String)>,
    /// The lines whose action was refused, or whose message was never sent.
    pub refused: Vec<(&'a Line, Refusal)>,
    /// The latest time and the most work that the script may reach.
    limits: Option<(Time, WorkLimit)>,
    is_past_limits: bool,
    /// The line that passed a limit, and why. Later lines are not played.
    pub overrun: Option<(&'a Line, Unreadable)>,
}

impl<'a> Player<'a> {
    /// Creates a player that applies `rules` on top of the script's own rules.
    pub(super) fn new(script: &'a Script, rules: &[Rule], commands_first: bool) -> Player<'a> {
        let mut start = script.start.clone();
        start.rules.extend_from_slice(rules);
        let run = Run::new(&Setup::of(&start), &start);
        Player {
            script,
            commands_first,
            run,
            lines: Vec::new(),
            line_counts: BTreeMap::new(),
            commands: Vec::new(),
            failures: Vec::new(),
            refused: Vec::new(),
            limits: script.limits(),
            is_past_limits: false,
            overrun: script.declared_overrun().map(|line| (line, Unreadable::Endless)),
        }
    }

    /// Plays the whole script.
    pub(super) fn play(mut self) -> Player<'a> {
        for (line, step) in self.script.blocks.iter().flat_map(|block| &block.lines) {
            // A refused command has no effect, and the script goes on.
            let _ = self.step(line, step);
        }
        self
    }

    /// A script can end in the middle of an instant, but its run opens after all events of that time.
    pub(super) fn finish_instant(&mut self) {
        let Some((line, _)) = self.script.blocks.iter().flat_map(|block| &block.lines).next_back() else {
            return;
        };
        if self.overrun.is_none() && self.limits.is_some() {
            let checked = limits::check(self.run.sim.clone(), &[], self.run.sim.now());
            self.overrun = checked.err().map(|why| (line, why));
        }
    }

    /// Plays one line. `under` is a no-op here, because the printer handles it by replaying the whole
    /// script.
    ///
    /// # Errors
    ///
    /// If a command is refused.
    pub(super) fn step(&mut self, line: &'a Line, step: &ScriptStep) -> Result<(), Refusal> {
        if self.overrun.is_some() {
            return Ok(());
        }
        let result = self.perform(line, step);
        self.refused.extend(result.err().map(|refusal| (line, refusal)));
        self.check_limits(self.run.sim.now());
        if self.is_past_limits {
            self.overrun = self.limits.as_ref().map(|(_, work)| (line, work.cause()));
        }
        result
    }

    /// Notes whether playing until `end` would pass a limit.
    fn check_limits(&mut self, end: Time) {
        let is_past =
            |(time, work): &(Time, WorkLimit)| end > *time || work.is_exceeded(&self.run.sim, end, end);
        self.is_past_limits |= self.limits.as_ref().is_some_and(is_past);
    }

    fn perform(&mut self, line: &'a Line, step: &ScriptStep) -> Result<(), Refusal> {
        match step {
            ScriptStep::Begin | ScriptStep::Under { .. } => Ok(()),
            ScriptStep::History(steps) => steps.iter().try_for_each(|step| self.perform(line, step)),
            ScriptStep::Pass(span) => {
                self.run_to(self.run.sim.now() + *span);
                Ok(())
            }
            ScriptStep::Until(expectations) => {
                self.run_until(|player| player.mismatch(expectations).is_none());
                self.expect(line, expectations);
                Ok(())
            }
            ScriptStep::UntilSent(pattern) => {
                self.run_until(|player| player.find(pattern).is_some());
                self.find(pattern).map(drop).ok_or(Refusal::NoSuchMessage)
            }
            ScriptStep::Expect(expectations) => {
                self.expect(line, expectations);
                Ok(())
            }
            ScriptStep::Act(command) => self.execute(self.next_command_time(), command.clone()),
            ScriptStep::PartitionFromOthers(command) => {
                let mut command = command.clone();
                if let Command::Partition { groups, .. } = &mut command {
                    let (mut others, named) = (self.run.sim.server_ids(), groups.concat());
                    others.retain(|server| !named.contains(server));
                    groups.extend(Some(others).filter(|others| !others.is_empty()));
                }
                self.execute(self.next_command_time(), command)
            }
            ScriptStep::ActOn(pattern, command) => self.execute_on_message(pattern, command.clone()),
        }
    }

    fn see(&mut self, event: &TraceEvent) {
        let line = self.run.see(event).line;
        if let Some((_, work)) = &mut self.limits {
            work.see(&self.run.sim, event, line.is_some());
        }
        if let Some(line) = line.filter(|_| is_in_scripts(event)) {
            *self.line_counts.entry(line.kind.name()).or_default() += 1;
            self.lines.push(line);
        }
    }

    /// Plays all events strictly before `time`, unless the script passes a limit first.
    fn run_to(&mut self, time: Time) {
        while let Some(event) = self.run.sim.step_before(time) {
            self.see(&event);
            self.check_limits(time);
            if self.is_past_limits {
                return;
            }
        }
        self.run.sim.advance_to(time);
    }

    /// Plays events until the condition holds or [`TIMEOUT`] has elapsed.
    fn run_until(&mut self, condition: impl Fn(&Player) -> bool) {
        let end = self.run.sim.now() + TIMEOUT;
        while !self.is_past_limits && !condition(self) {
            let Some(event) = self.run.sim.step_until(end) else { break };
            self.see(&event);
            // The condition may hold at the next event, so nothing is extrapolated.
            self.check_limits(event.at);
        }
    }

    /// The actual value of the first expectation that does not hold.
    fn mismatch(&self, expectations: &[Expectation]) -> Option<String> {
        let view = View { sim: &self.run.sim, promises: &self.run.promises, line_counts: &self.line_counts };
        expectations.iter().find_map(|expectation| expectation.mismatch(&view))
    }

    fn expect(&mut self, line: &'a Line, expectations: &[Expectation]) {
        let actual = self.mismatch(expectations);
        self.failures.extend(actual.map(|actual| (line, format!("{line}: got {actual}"))));
    }

    /// The earliest time for the next command. This is a whole millisecond and, with `commands_first`,
    /// one at which no event has happened yet.
    fn next_command_time(&self) -> Time {
        if self.commands_first {
            self.run.sim.next_command_time()
        } else {
            self.run.sim.now().round_up_to_ms()
        }
    }

    /// Advances to `at` and executes a command, as a user would.
    fn execute(&mut self, at: Time, command: Command) -> Result<(), Refusal> {
        self.run_to(at);
        let event = self.run.sim.execute(&command)?;
        self.see(&event);
        self.commands.push(Timed { at, command });
        Ok(())
    }

    /// Waits for a matching message, then drops, duplicates or delays it.
    fn execute_on_message(&mut self, pattern: &MessagePattern, mut command: Command) -> Result<(), Refusal> {
        self.run_until(|player| player.find(pattern).is_some());
        let (MessageId(id), arrives) = self.find(pattern).ok_or(Refusal::NoSuchMessage)?;
        if let Command::Drop { message } | Command::Duplicate { message } | Command::Delay { message, .. } =
            &mut command
        {
            *message = id;
        }
        let mut at = self.next_command_time();
        // The message would already have arrived at `at`, so act one millisecond earlier. That is safe
        // because it was sent before the events of that timestamp.
        if arrives.is_some_and(|arrives| arrives < at) {
            at = at - Span::from_ms(1);
        }
        self.execute(at, command)
    }

    /// Finds a matching message in flight. Returns its ID and, unless it is held, its arrival time.
    fn find(&self, pattern: &MessagePattern) -> Option<(MessageId, Option<Time>)> {
        let time = self.run.sim.now().round_up_to_ms();
        let flights = self.run.sim.network().flights().filter(|(_, flight)| pattern.matches(&flight.info()));
        let flights = flights.map(|(id, flight)| (id, (!flight.is_held()).then_some(flight.due)));
        let mut flights = flights.filter(|(_, arrives)| arrives.is_none_or(|arrives| arrives >= time));
        flights.nth(pattern.nth.saturating_sub(1))
    }

    /// A message for each line that was not played.
    pub(super) fn skipped(&self) -> Vec<String> {
        let message =
            |(line, refusal): &(&Line, Refusal)| line.error_message(&format!("{line} ({})", refusal.code()));
        self.refused.iter().map(message).collect()
    }

    /// Describes the broken promises, earliest first.
    pub(super) fn broken(&self) -> Vec<String> {
        let mut broken: Vec<_> = self.run.promises.broken().collect();
        broken.sort_few_by_key(|(_, at)| *at);
        broken.into_iter().map(|(name, at)| format!("{name} breaks at {at}")).collect()
    }
}
