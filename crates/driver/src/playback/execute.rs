//! Adds a command to the run. A command has a whole millisecond, and on replay it precedes all events of that time.
//! The present can lie between two such instants, so there may be several to choose from. At each the command can be
//! refused, for example if it drops a message that has not been sent yet, or has already arrived.

use model::command::{Command, Refusal, Timed};
use model::frame::Stride;
use model::shop::Owner;
use model::time::{Span, Time};
use model::wire::Start;
use narration::episode::Episodes;

use super::Driver;
use crate::observed_run::COMMANDS_MAX;

impl Driver {
    /// Executes a host's command at the current time, rounded up, or else one millisecond later.
    pub(super) fn execute(&mut self, command: Command) -> Result<(), Refusal> {
        let times = [self.run.sim.now().round_up_to_ms(), self.run.sim.next_command_time()];
        let at = self.execute_at_first(&times, command)?;
        self.run_to(at);
        Ok(())
    }

    /// Executes the commands of a click as one step of undo.
    pub(super) fn press(&mut self, commands: Vec<Command>) -> Result<(), Refusal> {
        self.as_one_step(|driver| commands.into_iter().try_for_each(|it| driver.execute_in_picture(it)))
    }

    /// Executes a command so that the picture changes as little as possible otherwise.
    fn execute_in_picture(&mut self, command: Command) -> Result<(), Refusal> {
        let now = self.run.sim.now();
        let has_finished_instant =
            self.run.sim.last_event() == Some(now) && self.run.sim.next_due().is_none_or(|due| due > now);
        let is_about_message = is_about_message(&command);
        let at = self.execute_at_first(&self.times_for_press(&command), command)?;
        let delivers = self.run.sim.network().flights().any(|(_, flight)| flight.due == at);
        let waits = is_about_message || self.rests() && delivers;
        // Events that the user has seen must not be taken back.
        if !waits || has_finished_instant && at == now {
            self.run_to(at);
        }
        Ok(())
    }

    /// The times at which a press could act, the best first.
    fn times_for_press(&self, command: &Command) -> Vec<Time> {
        let sim = &self.run.sim;
        let previous = Time::from_ms(sim.now().ms());
        let next = sim.next_command_time();
        if self.would_cancel_time_out(command) {
            return vec![sim.now() + Span::from_ms(1)];
        }
        if previous == sim.now() {
            return if self.has_just_stepped() { vec![next, previous] } else { vec![previous, next] };
        }
        if !is_about_message(command) {
            return vec![next];
        }
        let is_quiet_since_previous = sim.last_event().is_none_or(|last| last < previous);
        if is_quiet_since_previous { vec![previous, next] } else { vec![next, previous] }
    }

    /// "Time out now" takes effect after all commands of its instant, so a second one or a crash must come later.
    fn would_cancel_time_out(&self, command: &Command) -> bool {
        use Command::{Crash, PauseServer, Tear, TimeOut};
        let (TimeOut { server } | Crash { server } | Tear { server, .. } | PauseServer { server }) = *command
        else {
            return false;
        };
        self.commands[..self.run.commands_done]
            .contains(&Timed { at: self.run.sim.now(), command: TimeOut { server } })
    }

    /// Whether a step has happened at this instant. Actions in a row share their instant, so theirs do not
    /// count.
    fn has_just_stepped(&self) -> bool {
        let at = self.run.sim.now();
        let past = self.lines.partition_point(|line| line.event_number <= self.run.sim.event_count());
        let mut lines = self.lines[..past].iter().rev().take_while(|line| line.at == at);
        let has_acted = self.commands[..self.run.commands_done].last().is_some_and(|timed| timed.at == at);
        !has_acted && lines.any(|line| line.stride <= Stride::Raft)
    }

    /// Executes a command at the first of these times at which it is accepted, and returns that time.
    fn execute_at_first(&mut self, times: &[Time], command: Command) -> Result<Time, Refusal> {
        if let Some(mut joined) = self.with_customer_of(&command) {
            let at = joined.execute_at_first(times, command)?;
            *self = joined;
            return Ok(at);
        }
        // An incident has no moves and plays automatically. A command would discard the rest of it.
        if self.game().is_some_and(|game| game.moves.is_empty()) {
            return Err(Refusal::NotInThisLesson);
        }
        if self.run.commands_done >= COMMANDS_MAX {
            return Err(Refusal::TooMany);
        }
        let (&last, earlier) = times.split_last().expect("there is a time to try");
        for &at in earlier {
            if self.execute_at(at, command.clone()).is_ok() {
                return Ok(at);
            }
        }
        self.execute_at(last, command).map(|()| last)
    }

    /// If the command names a customer who is not in this run, returns the same run with that customer
    /// present from the start. The home page and most lessons have one customer, but a host page may
    /// name others. Extra customers change nothing until they act, because each network link has its own
    /// random stream.
    fn with_customer_of(&self, command: &Command) -> Option<Driver> {
        let Owner::Customer(number) = command.client()?.owner() else { return None };
        let mut options = self.run.sim.options().clone();
        if number <= options.customers || options.set("customers", number.into()).is_err() {
            return None;
        }
        let mut start = Start { commands: self.commands.clone(), ..self.start.clone() };
        start.options.retain(|(name, _)| name != "customers");
        start.options.push(("customers".to_string(), number.into()));
        let mut joined =
            Driver { opening: self.opening.clone(), history: self.history.clone(), ..Driver::of(&start) };
        joined.seek(self.run.sim.now());
        joined.budget = self.budget.clone();
        Some(joined)
    }

    /// Executes the command before the events of `at`, and rewinds if some of those have happened. A refusal changes
    /// nothing.
    fn execute_at(&mut self, at: Time, command: Command) -> Result<(), Refusal> {
        let mut run = match at < self.run.sim.next_command_time() {
            true => self.checkpoint(|run| run.sim.now() < at),
            false => self.run.clone(),
        };
        let base = run.sim.event_count();
        let done_before = &self.commands[..self.commands_kept()];
        let mut outputs = Vec::new();
        while let Some(output) =
            run.next_within(done_before, at - Span::from_us(1), &mut self.budget, self.end)
        {
            outputs.push(output);
        }
        if self.budget.is_exhausted() {
            return Err(Refusal::TooLong);
        }
        run.sim.advance_to(at);

        while let Some(timed) = done_before.get(run.commands_done).filter(|timed| timed.at <= at) {
            run.commands_done += 1;
            if let Ok(event) = run.sim.execute(&timed.command) {
                outputs.push(run.see(&event));
            }
        }
        if self.is_story {
            // A checkpoint has neither of these.
            run.finale.clone_from(&self.run.finale);
            // A lone server has no verdict but its lesson's.
            if run.what_if.is_none() && run.sim.members().count() > 1 {
                run.what_if = run.episodes.as_ref().map(Episodes::as_free_play);
            }
        }
        let event = run.sim.execute(&command)?;
        outputs.push(run.see(&event));
        self.begin_step();
        self.commands.truncate(run.commands_done);
        self.commands.push(Timed { at, command });
        run.commands_done += 1;
        self.fork(run, base, outputs);
        Ok(())
    }

    /// How many commands a new one leaves in place: those done, and the settings that came with the last.
    fn commands_kept(&self) -> usize {
        let (done, later) = self.commands.split_at(self.run.commands_done);
        let came_with_last = |timed: &&Timed| {
            matches!(timed.command, Command::Option { .. }) && done.last().is_some_and(|it| it.at == timed.at)
        };
        done.len() + later.iter().take_while(came_with_last).count()
    }
}

fn is_about_message(command: &Command) -> bool {
    matches!(command, Command::Drop { .. } | Command::Delay { .. } | Command::Duplicate { .. })
}
