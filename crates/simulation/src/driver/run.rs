//! A simulation together with its observers, such as the promise checkers and the headline. The driver
//! and the script player advance a `Run` one event at a time and collect the event list lines and slider
//! marks that it produces.

use crate::lesson::{Goal, Lesson, Setup};
use crate::observe;
use crate::observe::{Logs, Recorder, Status, Writer};
use crate::promise::Promises;
use crate::sim::{Sim, TraceEvent};
use crate::story::Story;
use crate::what_if::WhatIf;
use model::command::Timed;
use model::frame::{Line, Mark, Thought};
use model::time::{Span, Time};
use model::wire::{Part, Start};
use raft::decisions::{Heard, listen};

/// The state of a run at one point in time. A clone serves as a checkpoint.
#[derive(Clone)]
pub(crate) struct Run {
    pub(crate) sim: Sim,
    pub(crate) promises: Promises,
    pub(super) story: Story,
    pub(super) what_if: WhatIf,
    /// How many of the run's commands have been executed.
    pub(super) commands_done: usize,
    /// Compared before and after each event to derive the slider marks.
    pub(super) status: Status,
    /// Tracks progress in the lesson's challenge, if one is being played.
    pub(super) goal: Option<Goal>,
    /// Set only while the timeline is being recorded, because recording uses a lot of memory.
    pub(super) recorder: Option<Recorder>,
    /// Set only while the run is being exported as a trace file.
    pub(super) writer: Option<Writer>,
    /// The most recent call to user code, with the event that triggered it and the relevant logs at that
    /// time.
    heard: Option<(TraceEvent, Heard, Logs)>,
}

/// The event list line and slider marks produced by one event. A refused command produces neither.
#[derive(Default)]
pub(crate) struct Shown {
    pub(crate) line: Option<Line>,
    pub(super) marks: Vec<Mark>,
}

impl Run {
    pub(crate) fn new(setup: &Setup, start: &Start) -> Run {
        let mut options = setup.options.clone();
        for (name, value) in &start.options {
            // A hand-crafted link must not turn a lesson about machines under load into a cluster, or
            // vice versa.
            if name == "servers" || (name == "web-servers" && options.web_servers == 0) {
                continue;
            }
            // Ignore unknown or out-of-range options and keep the lesson's value.
            let _ = options.set(name, *value);
        }
        let servers = start.servers.filter(|servers| (1..=9).contains(servers) && options.servers > 0);
        options.servers = servers.unwrap_or(options.servers);
        let mut rules = setup.rules;
        rules.extend(start.rules.iter().copied());
        let (mut promises, mut story) = <(Promises, Story)>::default();
        let sim = setup.world(options, rules, start.seed, |sim, event| {
            promises.see(sim, event);
            story.see(sim, event);
        });
        let status = Status::of(&sim, &promises);
        let challenge = start.lesson.filter(|_| start.part == Part::Challenge).map(Lesson::of);
        let goal = challenge.and_then(|lesson| Some((lesson.challenge.as_ref()?.goal)()));
        Run {
            sim,
            promises,
            story,
            what_if: WhatIf::default(),
            commands_done: 0,
            status,
            goal,
            recorder: None,
            writer: None,
            heard: None,
        }
    }

    /// Executes the next command or event. Returns `None` if nothing is due by `limit`.
    pub(super) fn next(&mut self, commands: &[Timed], limit: Time) -> Option<Shown> {
        let mut left = &commands[self.commands_done..];
        let (event, heard) = match self.sim.rules().written {
            Some(_) => listen(|| self.sim.play(&mut left, limit)),
            None => (self.sim.play(&mut left, limit), Vec::new()),
        };
        self.commands_done = commands.len() - left.len();
        let event = event?;
        if let Some(heard) = heard.into_iter().next_back() {
            let logs = observe::logs(&self.sim, &event, &heard);
            self.heard = Some((event.clone(), heard, logs));
        }
        Some(self.see(&event))
    }

    pub(super) fn thought(&self) -> Option<Thought> {
        let (event, heard, logs) = self.heard.as_ref()?;
        observe::thought(self.sim.rules().written?, event, heard, logs.clone())
    }

    /// Passes an event to every observer and returns its line and marks.
    pub(crate) fn see(&mut self, event: &TraceEvent) -> Shown {
        self.promises.see(&self.sim, event);
        self.story.see(&self.sim, event);
        self.what_if.see(&self.sim, event);
        if let Some(goal) = &mut self.goal {
            goal.see(&self.sim, event);
        }
        let before = std::mem::replace(&mut self.status, Status::of(&self.sim, &self.promises));
        let line = observe::line(&self.sim, event);
        if let Some(writer) = &mut self.writer {
            writer.see(&self.sim, event);
        }
        if let Some(recorder) = &mut self.recorder {
            recorder.see(&self.sim, event, line.clone());
        }
        Shown { line, marks: observe::marks(event, &before, &self.status) }
    }

    /// Plays everything strictly before `moment`, which must be a whole millisecond. A command can then
    /// still be executed at `moment`, ahead of the events due at that time.
    pub(super) fn advance_before(&mut self, commands: &[Timed], moment: Time) -> Vec<Shown> {
        let last = moment - Span::from_us(1);
        let shown = std::iter::from_fn(|| self.next(commands, last)).collect();
        self.sim.advance_to(moment);
        shown
    }
}
