//! A run that a hunt is generating. It wraps the simulation with the promise checkers and counters, and
//! records each accepted command in a `Plan` so that the run can be reproduced.

use model::command::{Command, Timed};
use model::ids::ServerId;
use model::sorted::SortedSet;
use model::time::{Span, Time};
use raft::Note;
use simulation::election_tracker::ElectionTracker;
use simulation::promise::Promises;
use simulation::sim::{Detail, Sim, TraceEvent};
use simulation::work::{self, Budget};

use super::audit::Audit;
use super::correct_rules::budget_under;
use super::counters::Counters;
use super::plan::{FailingRun, Plan};

#[derive(Clone)]
pub(crate) struct World {
    pub sim: Sim,
    pub promises: Promises,
    pub counters: Counters,
    pub elections: ElectionTracker,
    pub plan: Plan,
    /// The server that most recently voted, wrote or acknowledged something. Faults often target it.
    pub decider: Option<ServerId>,
    /// Servers with a damaged disk. They refuse to start.
    pub lost_disks: SortedSet<ServerId>,
    /// Only random runs have one, and the page plays none, so its download omits the checks.
    pub audit: Option<Box<Audit>>,
    pub budget: Budget,
}

impl World {
    pub(crate) fn new(plan: Plan) -> World {
        World {
            sim: plan.sim(),
            promises: Promises::default(),
            counters: Counters::default(),
            elections: ElectionTracker::default(),
            budget: budget_under(&plan.rules),
            plan,
            decider: None,
            lost_disks: SortedSet::default(),
            audit: None,
        }
    }

    /// Whether the run has flooded. It then stands still and refuses all commands.
    pub(crate) fn is_abandoned(&self) -> bool {
        self.budget.is_exhausted()
    }

    /// Returns the event without the notes about skipped checks. A real bug gives a search no such hint.
    fn see(&mut self, mut event: TraceEvent) -> TraceEvent {
        self.budget.spend(work::cost(&self.sim, &event));
        event.details.retain(|detail| !matches!(detail, Detail::Noted { note: Note::Skips(_), .. }));
        self.counters.count(&event);
        self.elections.see(&event);
        self.promises.see(&self.sim, &event);
        if cfg!(not(target_arch = "wasm32"))
            && let Some(audit) = &mut self.audit
        {
            audit.see(&self.sim, &event, &self.lost_disks);
        }
        self.decider = decider(&event).or(self.decider);
        for detail in &event.details {
            if let Detail::SwitchedOff { server } = detail {
                self.lost_disks.remove(server);
            }
        }
        event
    }

    /// Simulates the next event, if it is due by `end`.
    pub(crate) fn step(&mut self, end: Time) -> Option<TraceEvent> {
        if self.is_abandoned() {
            return None;
        }
        let event = self.sim.step_until(end)?;
        Some(self.see(event))
    }

    /// Advances to `time` without playing the events due at exactly that time, because on replay
    /// commands precede them.
    pub(crate) fn advance_before(&mut self, time: Time) {
        while self.step(time - Span::from_us(1)).is_some() {}
        if !self.is_abandoned() {
            self.sim.advance_to(time);
        }
    }

    /// Executes a command and adds it to the plan, unless it is refused.
    pub(crate) fn execute(&mut self, command: Command) -> Option<TraceEvent> {
        if self.is_abandoned() {
            return None;
        }
        let at = self.sim.now();
        assert_eq!(at, at.round_up_to_ms(), "share strings store whole milliseconds");
        if let Command::Damage { server, .. } = command {
            self.lost_disks.insert(server);
        }
        let event = self.sim.execute(&command).ok()?;
        self.plan.commands.push(Timed { at, command });
        Some(self.see(event))
    }

    /// Executes commands at their times, and plays the events in between.
    pub(crate) fn replay(&mut self, commands: Vec<Timed>) {
        for Timed { at, command } in commands {
            self.advance_before(at);
            self.execute(command);
        }
    }

    /// The run's violation, if any. Of several, it picks the one that is worst for a customer.
    pub(crate) fn violation(&mut self) -> Option<FailingRun> {
        if !self.promises.is_any_broken() {
            return None;
        }
        // An internal violation often affects a customer shortly afterwards, so play a little longer.
        let end = self.sim.now() + Span::from_ms(5_000);
        while self.step(end).is_some() {}
        let (promise, at) = self.promises.broken().min_by_key(|(promise, at)| (promise.rank(), *at))?;
        Some(FailingRun { plan: self.plan.clone(), promise, at })
    }
}

impl Plan {
    /// Replays the plan through `until` and returns its worst violation, if any.
    pub fn find_violation(&self, until: Time) -> Option<FailingRun> {
        let mut world = World::new(Plan { commands: Vec::new(), ..self.clone() });
        world.replay(self.commands.clone());
        while world.step(until).is_some() {}
        world.violation()
    }
}

/// The server that decided something in this event.
pub(crate) fn decider(event: &TraceEvent) -> Option<ServerId> {
    event.details.iter().find_map(|detail| match detail {
        Detail::Noted {
            server,
            note:
                Note::Campaigns { .. }
                | Note::Votes { .. }
                | Note::Leads { .. }
                | Note::StepsDown { .. }
                | Note::Appends { .. }
                | Note::Truncates { .. }
                | Note::CommitIndexRises { decided: true, .. }
                | Note::Applies { .. }
                | Note::TakesSnapshot { .. }
                | Note::InstallsSnapshot { .. },
        }
        | Detail::Durable { server, .. }
        | Detail::Learned { from: Some(server), .. } => Some(*server),
        _ => None,
    })
}
