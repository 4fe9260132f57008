//! A simulation together with its observers, such as the promise checkers and the steps. The driver
//! and the script player advance a `Run` one event at a time and collect the event list lines and slider
//! marks that it produces.

use lessons::{Goal, Lesson, ProgramTracker, Setup, resolve};
use model::command::Timed;
use model::frame::{Evaluation, Finale, Frame, Line, Mark, PastAction, Stride};
use model::time::Time;
use model::wire::{Part, Start};
use narration::episode::Episodes;
use narration::latency::LatencyTracker;
use narration::ledger::Ledger;
use narration::steps::{Report, Steps};
use narration::{ChangeTracker, Focus, Logs, Status, TimelineRecorder, TraceWriter};
use raft::decisions::{TracedCall, trace_calls};
use simulation::promise::Promises;
use simulation::sim::{Sim, TraceEvent};
use simulation::work::{self, Budget};

/// The maximum number of commands in a run.
pub(crate) const COMMANDS_MAX: usize = 2_000;

/// The state of a run at one point in time. A clone serves as a checkpoint.
#[derive(Clone)]
pub(crate) struct Run {
    pub(crate) sim: Sim,
    pub(crate) promises: Promises,
    pub(crate) ledger: Ledger,
    pub(crate) latency: LatencyTracker,
    pub(crate) changes: ChangeTracker,
    pub(crate) steps: Steps,
    /// Absent where there is no cluster.
    pub(crate) episodes: Option<Episodes>,
    /// Present once a presenter has acted on a story. The picture still builds on `episodes`.
    pub(crate) what_if: Option<Episodes>,
    /// How many of the run's commands have been executed.
    pub(crate) commands_done: usize,
    /// Compared before and after each event to derive the slider marks.
    pub(crate) status: Status,
    /// Tracks progress in the lesson's challenge, if one is being played.
    pub(crate) goal: Option<Goal>,
    /// Present in the game of a pattern that has a program.
    pub(crate) program: Option<ProgramTracker>,
    /// Present in the talk's finale.
    pub(crate) finale: Option<Finale>,
    /// Set only while the timeline is being recorded, because recording uses a lot of memory.
    pub(crate) recorder: Option<TimelineRecorder>,
    /// Set only while the run is being exported as a trace file.
    pub(crate) writer: Option<TraceWriter>,
    /// The most recent call to user code, with the event that triggered it and the relevant logs at that
    /// time.
    last_call: Option<(TraceEvent, TracedCall, Logs)>,
}

/// The event list line and slider marks produced by one event. A refused command produces nothing.
#[derive(Default)]
pub(crate) struct EventOutput {
    pub(crate) line: Option<Line>,
    pub(crate) marks: Vec<Mark>,
    pub(crate) action: Option<PastAction>,
    cost: i64,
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
        let (mut promises, mut changes) = <(Promises, ChangeTracker)>::default();
        let mut ledger = Ledger::new(start.lesson.is_some());
        let sim = setup.world(options, rules, start.seed, |sim, event| {
            promises.see(sim, event);
            narration::fact::of(sim, event, None, &changes, &mut ledger);
            changes.see(sim, event);
        });
        let status = Status::of(&sim, &promises);
        let challenge = start.lesson.filter(|_| start.part == Part::Challenge).map(Lesson::of);
        let goal = challenge.and_then(|lesson| Some((lesson.challenge.as_ref()?.goal)()));
        let program = start.lesson.and_then(|lesson| Lesson::of(lesson).program_of(start));
        Run {
            program: program.map(|program| ProgramTracker::new(program, &sim)),
            steps: Steps::new(&sim),
            episodes: episodes_of(start, &sim),
            what_if: None,
            sim,
            promises,
            ledger,
            latency: LatencyTracker::default(),
            changes,
            commands_done: 0,
            status,
            goal,
            finale: None,
            recorder: None,
            writer: None,
            last_call: None,
        }
    }

    /// Executes the next command or event. Returns `None` if nothing is due by `limit`.
    pub(crate) fn next(&mut self, commands: &[Timed], limit: Time) -> Option<EventOutput> {
        let mut left = &commands[self.commands_done..];
        let (event, traced) = match self.sim.rules().written {
            Some(_) => trace_calls(|| self.sim.play(&mut left, limit)),
            None => (self.sim.play(&mut left, limit), Vec::new()),
        };
        self.commands_done = commands.len() - left.len();
        let event = event?;
        if let Some(traced) = traced.into_iter().next_back() {
            let logs = narration::logs(&self.sim, &event, &traced);
            self.last_call = Some((event.clone(), traced, logs));
        }
        Some(self.see(&event))
    }

    /// Like [`Run::next`], but also returns `None` once the budget is exhausted. Events before `new_from` are free,
    /// because they have been played before.
    pub(crate) fn next_within(
        &mut self,
        commands: &[Timed],
        limit: Time,
        budget: &mut Budget,
        new_from: Time,
    ) -> Option<EventOutput> {
        if budget.is_exhausted() {
            return None;
        }
        let output = self.next(commands, limit)?;
        if self.sim.now() >= new_from {
            budget.spend(output.cost);
        }
        Some(output)
    }

    fn evaluation(&self) -> Option<Evaluation> {
        let (event, call, logs) = self.last_call.as_ref()?;
        narration::evaluation(self.sim.rules().written?, event, call, logs.clone())
    }

    /// The episodes that set the pace.
    pub(crate) fn told(&self) -> Option<&Episodes> {
        self.what_if.as_ref().or(self.episodes.as_ref())
    }

    /// The number of the event that brought the newest sentence of this stride.
    pub(crate) fn sentence(&self, stride: Stride) -> u64 {
        match (&self.what_if, &self.episodes) {
            (Some(what_if), _) if stride == Stride::Episode => what_if.since_verdict(),
            (_, Some(episodes)) if stride == Stride::Episode => episodes.since(),
            _ => self.steps.since(stride),
        }
    }

    /// Whether this stride stops at the latest event, which has this line.
    pub(crate) fn stops(&self, stride: Stride, line: Option<&Line>) -> bool {
        match stride {
            Stride::Episode => self.sentence(stride) == self.sim.event_count(),
            _ => line.is_some_and(|line| line.stride <= stride),
        }
    }

    /// The picture of this instant, with the current step of `stride`.
    pub(crate) fn frame(&self, stride: Stride, focus: Focus) -> Frame {
        let mut headline = self.steps.headline();
        if let (Some((fact, _)), Some(episodes)) = (&mut headline, &self.episodes) {
            episodes.withdraw_single_charge(&self.ledger, fact);
        }
        Frame {
            headline,
            episode: self.episodes.as_ref().map(|episodes| episodes.episode(&self.sim, &self.ledger)),
            what_if: self
                .what_if
                .as_ref()
                .map(|episodes| Box::new(episodes.episode(&self.sim, &self.ledger))),
            step: self.steps.step(stride),
            evaluation: self.evaluation(),
            finale: self.finale.clone(),
            ..narration::frame(&self.sim, &self.promises, &self.ledger, &self.changes, focus)
        }
    }

    /// Passes an event to every observer and returns its line and marks.
    pub(crate) fn see(&mut self, event: &TraceEvent) -> EventOutput {
        self.promises.see(&self.sim, event);
        self.latency.see(&self.sim, event);
        if let Some(goal) = &mut self.goal {
            goal.observe(&self.sim, event);
        }
        if let Some(program) = &mut self.program {
            program.see(&self.sim, event, &self.changes);
        }
        if let Some(finale) = &mut self.finale {
            narration::finale::see(finale, &self.sim, event);
        }
        let before = std::mem::replace(&mut self.status, Status::of(&self.sim, &self.promises));
        let line = narration::line(&self.sim, event);
        let told = narration::fact::of(&self.sim, event, line.as_ref(), &self.changes, &mut self.ledger);
        let headline = told.as_ref().filter(|told| told.is_step).map(|told| told.fact.clone());
        let decided = line.as_ref().and_then(|_| narration::decision(&self.sim, event, &self.changes));
        let changes = self.changes.see(&self.sim, event);
        let report = line.map(|line| Report::new(event, line, decided, changes));
        let line = self.steps.see(&self.sim, event, headline, report);
        if let Some(episodes) = &mut self.what_if {
            episodes.see(
                &self.sim,
                &self.ledger,
                event,
                told.as_ref().map(|told| told.fact.clone()),
                line.as_ref(),
            );
        }
        if let Some(episodes) = &mut self.episodes {
            episodes.see(&self.sim, &self.ledger, event, told.map(|told| told.fact), line.as_ref());
        }
        if let Some(writer) = &mut self.writer {
            writer.see(&self.sim, event);
        }
        if let Some(recorder) = &mut self.recorder {
            recorder.see(&self.sim, event, line.clone());
        }
        EventOutput {
            line,
            marks: narration::marks(event, &before, &self.status),
            action: narration::past_action(&self.sim, event),
            cost: work::cost(&self.sim, event),
        }
    }
}

/// `sim` is the simulation at time zero. `None` without a cluster.
fn episodes_of(start: &Start, sim: &Sim) -> Option<Episodes> {
    sim.servers().next()?;
    if let Some(lesson) = start.lesson
        && let Some(game) = Lesson::of(lesson).game_of(start.part)
    {
        // A picture may build on the lines of a chapter that opens later than its game.
        let opens = |steps| resolve(sim.clone(), steps).opens;
        let own = game.started_chapter(start).and_then(|index| game.chapters[index].opening);
        let opens = [game.opening].into_iter().chain(own).map(|opening| opens(opening())).min()?;
        return Some(Episodes::of_game(game.narration, opens));
    }
    Some(Episodes::default())
}
