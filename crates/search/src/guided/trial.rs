//! One run of a search while it is being played. After each event in which something happened, it
//! offers the run to the corpus.
//!
//! At the start of each move, the trial copies the simulation and gives the copy the correct rules. Both
//! then play the same events until they differ. That event is a *divergence*: the wrong rule has had an
//! effect, which the right fault may turn into a violation.

use std::sync::Arc;

use crate::counters::Counters;
use model::command::Command;
use model::ids::Endpoint;
use model::rules::Rules;
use model::time::{Span, Time};
use raft::{Members, Node};
use simulation::sim::{Cause, Sim, TraceEvent};

use super::corpus::{COMMAND_LENGTH, Corpus, SavedRun};
use super::features::features;

#[derive(Clone, Copy)]
pub(super) struct Divergence {
    /// The number of moves that have begun since the divergence.
    pub age: u32,
    /// The servers that took part in the event.
    pub servers: Members,
}

pub(super) struct Trial<'a> {
    pub run: SavedRun,
    /// The saved run that `run` continues.
    base: Arc<SavedRun>,
    reference: Option<Rules>,
    /// The copy under the correct rules, until it diverges.
    twin: Option<Sim>,
    corpus: &'a mut Corpus,
}

impl Trial<'_> {
    pub(super) fn new(base: Arc<SavedRun>, reference: Option<Rules>, corpus: &mut Corpus) -> Trial<'_> {
        let mut run = SavedRun::clone(&base);
        run.world.counters = Counters::default();
        Trial { run, base, reference, twin: None, corpus }
    }

    pub(super) fn sim(&self) -> &Sim {
        &self.run.world.sim
    }

    /// Advances to the next time at which commands are possible.
    pub(super) fn begin_move(&mut self) {
        if let Some(divergence) = &mut self.run.divergence {
            divergence.age += 1;
        }
        if let (None, Some(reference)) = (&self.twin, self.reference) {
            let mut twin = self.sim().clone();
            twin.replace_rules(reference);
            self.twin = Some(twin);
        }
        self.advance_before(Time::from_ms(self.sim().now().ms() + 1));
    }

    /// Executes a command at the next possible time. The simulator may refuse it.
    pub(super) fn execute(&mut self, command: Command) {
        self.advance_before(self.sim().next_command_time());
        let is_repeated = self.run.world.plan.commands.last().is_some_and(|last| last.command == command);
        let length = match command {
            _ if is_repeated => 1,
            Command::AddServer | Command::RemoveServer { .. } | Command::ReplaceServer { .. } => {
                2 * COMMAND_LENGTH
            }
            _ => COMMAND_LENGTH,
        };
        let correct = self.twin.as_mut().and_then(|twin| twin.execute(&command).ok());
        if let Some(event) = self.run.world.execute(command) {
            self.run.length += length;
            self.see(&event, correct);
        }
    }

    /// Plays the next event, if it is due by `end`.
    pub(super) fn step(&mut self, end: Time) -> Option<TraceEvent> {
        let event = self.run.world.step(end)?;
        let correct = self.twin.as_mut().and_then(|twin| twin.step_until(end));
        self.see(&event, correct);
        Some(event)
    }

    /// Plays events until `is_done`, but at most for `limit`. Returns whether it is done.
    pub(super) fn wait_until(&mut self, limit: Span, is_done: impl Fn(&Sim) -> bool) -> bool {
        let end = self.sim().now() + limit;
        while !is_done(self.sim()) {
            if self.step(end).is_none() {
                self.advance_before(end.round_up_to_ms());
                return is_done(self.sim());
            }
        }
        true
    }

    pub(super) fn wait(&mut self, span: Span) {
        self.wait_until(span, |_| false);
    }

    fn advance_before(&mut self, time: Time) {
        while self.step(time - Span::from_us(1)).is_some() {}
        if self.run.world.is_abandoned() {
            return;
        }
        self.run.world.sim.advance_to(time);
        // The twin may have an earlier timer.
        match &mut self.twin {
            Some(twin) if twin.next_due().is_none_or(|due| due >= time) => twin.advance_to(time),
            _ => self.twin = None,
        }
    }

    fn see(&mut self, event: &TraceEvent, correct: Option<TraceEvent>) {
        let sim = &self.run.world.sim;
        let diverges = self
            .twin
            .as_ref()
            .is_some_and(|twin| correct.as_ref() != Some(event) || differ(sim, twin, event));
        if diverges {
            (self.twin, self.run.divergence) =
                (None, Some(Divergence { age: 0, servers: participants(sim, event) }));
        }
        // Each run that continues a flood would flood too.
        let can_go_on = !self.run.world.promises.is_any_broken() && !self.run.world.budget.suggests_flood();
        if (diverges || !event.details.is_empty()) && can_go_on {
            let offer = |feature| self.corpus.offer(feature, &self.base, &self.run);
            features(&self.run, event, diverges, offer);
        }
    }
}

/// Whether an event had an effect that its trace does not show: on messages, timers or a server's state.
fn differ(one: &Sim, other: &Sim, event: &TraceEvent) -> bool {
    let state = |node: &Node| (node.voted_for(), node.log().durable(), node.members());
    let mut nodes = participants(one, event).iter().filter_map(|id| one.node(id).zip(other.node(id)));
    one.events_scheduled() != other.events_scheduled()
        || nodes.any(|(one, other)| {
            state(one) != state(other) || (!event.details.is_empty() && one.log() != other.log())
        })
}

/// The server that handled an event, and the sender if it is a message. A command may affect all members.
fn participants(sim: &Sim, event: &TraceEvent) -> Members {
    let server = |end| if let Endpoint::Server(id) = end { Some(id) } else { None };
    match event.cause {
        Cause::Arrived(message) => [message.from, message.to].into_iter().filter_map(server).collect(),
        Cause::TimerFired { server, .. }
        | Cause::Synced { server, .. }
        | Cause::SyncReported { server }
        | Cause::CaughtUp { server } => Members::from_iter([server]),
        Cause::Command(_) => sim.members(),
        _ => Members::default(),
    }
}
