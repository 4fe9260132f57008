//! Derives a counterexample's chain from its run: the decision that is to blame, the few steps that lead from
//! there to the violation, and the outcome. Nothing here knows any particular rule.
//!
//! With `log-check=length-only`, a chain goes like this:
//!
//! | Stop | Under the wrong rule | Chosen as |
//! |---|---|---|
//! | The decision | C votes for A, whose log is longer but older | The first different decision on the same input |
//! | Up to three steps | A leads term 3. E replaces its entry 2 | The violation, and notable steps around it |
//! | The outcome | Two servers show different accounts | The state shortly after the violation |
//!
//! `blame.rs` chooses an event, from which the counterexample and a run under the correct rules are played side by
//! side. The steps happened in this order, but nothing proves that each caused the next.

use model::chain::{Chain, Input, Stop};
use model::command::{Command, Timed};
use model::frame::TurningPoint;
use model::frame::{EventKind, Explanation, Frame, Ground, Line, Step, Stride};
use model::ids::{Endpoint, ServerId};
use model::promise::{PromiseId, PromiseKind};
use model::sort::SortFew;
use model::sorted::SortedMap;
use model::time::Time;
use model::wire::Start;
use raft::Note;

use super::blame::blamed_event;
use crate::observed_run::Run;
use lessons::Setup;
use narration::{ChangeTracker, Decided, Focus};
use search::Shrunk;
use simulation::sim::{Cause, Detail, TraceEvent};

/// How many steps stand between the decision and the outcome.
const STEPS_MAX: usize = 3;

/// The kinds of steps that may become stops, the most telling first: those of any server, those that count
/// only for the blamed server, and those that show how a cluster is stuck.
const TELLING: [&[EventKind]; 3] = {
    use EventKind::*;
    [
        &[Leads, Learns, Truncates, Crash, Partition, InstallsSnapshot],
        &[Votes, Commits],
        &[RefusesAppend, RefusesVote, Campaigns, StartsPreVote, Buy],
    ]
};

/// `None` if no decision of the run differs from the correct rules.
pub fn chain(run: &Shrunk) -> Option<Chain> {
    let fork = wrong_decision(run)?;
    let point = fork.turning_point(run.promise)?;
    let Fork { mut wrong, correct, stop, events: [event, _] } = fork;
    let end = wrong.end;

    let mut stops = vec![stop];
    for event_number in telling_steps(wrong.clone(), run, point.server) {
        wrong.play_through(event_number);
        stops.push(Stop {
            wrong: wrong.run.frame(Stride::Line, Focus::default()),
            correct: correct.beside(&wrong),
        });
    }
    stops.push(Stop { wrong: wrong.state_at(end), correct: correct.state_at(end) });
    Some(Chain { clause: run.clause()?, point: Box::new(point), input: input(&event), stops })
}

/// The first stop of the chain, beside the run that follows the default rules from its start.
pub(crate) fn turning_point(run: &Shrunk) -> Option<TurningPoint> {
    let point = wrong_decision(run)?.turning_point(run.promise)?;
    let made = decisions_until(&Start { rules: Vec::new(), ..run.plan.start(Time::ZERO) }, point.at);
    let of_correct_run = point.correct.as_ref().and_then(|correct| {
        let term = correct.args.get("term");
        made.into_iter().rfind(|made| made.is_same_decision(correct) && made.args.get("term") == term)
    });
    Some(TurningPoint { of_correct_run, ..point })
}

/// Every decision of a run, including those that another one of the same event hides from the Raft view.
pub fn decisions_until(start: &Start, end: Time) -> Vec<Explanation> {
    let mut replay = Replay { run: Run::new(&Setup::of(start), start), commands: &start.commands, end };
    let mut decisions = Vec::new();
    while let Some((event, before)) = replay.play_one() {
        for detail in &event.details {
            let decided = narration::decision_among(&replay.run.sim, &event, &before, |it| it == detail);
            decisions.extend(decided.map(|decided| decided.explanation()));
        }
    }
    decisions
}

fn wrong_decision(run: &Shrunk) -> Option<Fork<'_>> {
    let (blamed, start) = (blamed_event(run)?, run.plan.start(Time::ZERO));
    let end = run.plan.playable_until(run.at + run.promise.display_delay());
    let mut wrong = Replay { run: Run::new(&Setup::of(&start), &start), commands: &run.plan.commands, end };
    wrong.play_through(blamed - 1);
    let mut correct = wrong.clone();
    correct.run.sim.replace_rules(run.plan.corrected_rules());
    Some(Fork::after(wrong, correct)?.first_difference())
}

#[derive(Clone)]
struct Replay<'a> {
    run: Run,
    commands: &'a [Timed],
    end: Time,
}

impl Replay<'_> {
    fn play_through(&mut self, event_number: u64) {
        while self.run.sim.event_count() < event_number && self.run.next(self.commands, self.end).is_some() {}
    }

    /// The state at the other run's instant. Commands can share an instant, so it stops before those that the other run
    /// has yet to execute.
    fn beside(&self, other: &Replay) -> Frame {
        let done = other.run.commands_done.max(self.run.commands_done);
        Replay { commands: &self.commands[..done], ..self.clone() }.state_at(other.run.sim.now())
    }

    fn state_at(mut self, at: Time) -> Frame {
        while self.run.next(self.commands, at).is_some() {}
        self.run.sim.advance_to(at);
        Frame { step: None, ..self.run.frame(Stride::Raft, Focus::default()) }
    }

    /// Plays one event. Also returns the servers' state before it.
    fn play_one(&mut self) -> Option<(TraceEvent, ChangeTracker)> {
        let event = self.run.sim.clone().play(&mut &self.commands[self.run.commands_done..], self.end)?;
        let before = self.run.changes.clone();
        self.run.next(self.commands, self.end)?;
        Some((event, before))
    }

    /// The picture right after `event`, which explains this decision.
    fn explained(&self, event: &TraceEvent, decided: Option<Decided>) -> Frame {
        let mut frame = self.run.frame(Stride::Line, Focus::default());
        frame.step.take_if(|step| step.line.event_number != event.number);
        if let Some(decided) = decided {
            frame.step.get_or_insert_with(|| unlisted_step(event)).explanation = Some(decided.explanation());
        }
        frame
    }
}

/// Stands in for an event that the event list omits, such as the arrival of a heartbeat.
fn unlisted_step(event: &TraceEvent) -> Step {
    let line = Line {
        event_number: event.number,
        at: event.at,
        kind: EventKind::Arrives,
        server: server(event),
        client: None,
        text: String::new(),
        args: Default::default(),
        key: false,
        stride: Stride::Line,
    };
    Step {
        past_grounds: Vec::new(),
        line,
        explanation: None,
        changes: Vec::new(),
        arrival: narration::steps::arrival(event),
    }
}

/// Both runs, right after one more event of each.
#[derive(Clone)]
struct Fork<'a> {
    wrong: Replay<'a>,
    correct: Replay<'a>,
    stop: Stop,
    events: [TraceEvent; 2],
}

impl<'a> Fork<'a> {
    fn after(mut wrong: Replay<'a>, mut correct: Replay<'a>) -> Option<Fork<'a>> {
        let ((event, before), (expected, correct_before)) = (wrong.play_one()?, correct.play_one()?);
        let sides = [(&wrong, &event, &before, &expected), (&correct, &expected, &correct_before, &event)];
        let usual = sides.map(|(side, event, before, _)| narration::decision(&side.run.sim, event, before));
        // A decision that both sides make, such as adopting a term, must not hide the one in which they
        // differ.
        let own = sides.map(|(side, event, before, other)| {
            narration::decision_among(&side.run.sim, event, before, |detail| !other.details.contains(detail))
        });
        let skips = |decided: &Decided| decided.explanation().grounds.iter().any(|ground| ground.is_skipped);
        let [decided, correctly] = match (own, usual) {
            ([Some(own), Some(other)], _) => [Some(own), Some(other)],
            (_, [Some(usual), other]) if skips(&usual) => [Some(usual), other],
            ([own, other], [usual, correctly]) => [own.or(usual), other.or(correctly)],
        };
        let stop = Stop {
            wrong: wrong.explained(&event, decided),
            correct: correct.explained(&expected, correctly),
        };
        Some(Fork { wrong, correct, stop, events: [event, expected] })
    }

    /// A mistake can stay hidden in a server's state until a later decision depends on it. This is that
    /// decision, and it names the check that the server had skipped.
    fn first_difference(self) -> Fork<'a> {
        let next = |fork: &Fork<'a>| Fork::after(fork.wrong.clone(), fork.correct.clone());
        let mut skipped = SortedMap::default();
        for mut fork in std::iter::successors(Some(self.clone()), next).take_while(Fork::has_same_input) {
            for detail in &fork.events[0].details {
                if let Detail::Noted { server, note: Note::Skips(check) } = detail {
                    skipped.insert(*server, <&str>::from(check));
                }
            }
            if !fork.differs() {
                continue;
            }
            // The mistake has reached a client, and no later decision came between.
            if server(&fork.events[0]).is_none() {
                break;
            }
            let explanation = fork.stop.wrong.step.as_mut().and_then(|step| step.explanation.as_mut());
            if let Some(Explanation { server, grounds, .. }) = explanation
                && let Some(check) =
                    skipped.get(server).filter(|_| grounds.iter().all(|ground| !ground.is_skipped))
            {
                grounds.truncate(1);
                grounds.push(Ground {
                    text: format!("explain.skipped.{check}"),
                    is_skipped: true,
                    pins: Vec::new(),
                });
            }
            return fork;
        }
        self
    }

    fn turning_point(&self, promise: PromiseId) -> Option<TurningPoint> {
        let [event, expected] = &self.events;
        let correct = self.stop.correct.explanation();
        Some(TurningPoint {
            at: event.at,
            event_number: event.number,
            server: server(event).or(server(expected))?,
            promise,
            wrong: self.stop.wrong.explanation().cloned(),
            correct: correct.cloned(),
            of_correct_run: correct.cloned(),
        })
    }

    fn has_same_input(&self) -> bool {
        let [event, expected] = &self.events;
        (event.at, server(event), input(event)) == (expected.at, server(expected), input(expected))
    }

    /// Whether the two sides are told differently. The note that user code has decided does not count.
    fn differs(&self) -> bool {
        let told = |frame: &Frame| {
            let Step { line, explanation, .. } = frame.step.clone()?;
            Some(
                explanation
                    .map(|mut explanation| {
                        explanation.args.remove("functions");
                        let skipped = explanation.grounds.into_iter().filter(|ground| ground.is_skipped);
                        (explanation.decision, explanation.args, skipped.collect::<Vec<_>>())
                    })
                    .ok_or(line),
            )
        };
        told(&self.stop.wrong) != told(&self.stop.correct)
    }
}

/// The server that handled an event.
fn server(event: &TraceEvent) -> Option<ServerId> {
    let noted = event.details.iter().find_map(|detail| match detail {
        Detail::Noted { server, .. } => Some(*server),
        _ => None,
    });
    match event.cause {
        Cause::Arrived(message) if let Endpoint::Server(server) = message.to => Some(server),
        Cause::TimerFired { server, .. }
        | Cause::Synced { server, .. }
        | Cause::SyncReported { server }
        | Cause::CaughtUp { server }
        | Cause::Command(Command::Restart { server }) => Some(server),
        _ => noted,
    }
}

fn input(event: &TraceEvent) -> Input {
    match event.cause {
        Cause::Arrived(message) => Input::Message { kind: message.kind, from: message.from },
        Cause::TimerFired { .. } => Input::Timer,
        Cause::Synced { .. } | Cause::SyncReported { .. } => Input::Disk,
        Cause::Command(Command::Restart { .. }) => Input::Restart,
        _ => Input::Other,
    }
}

/// The numbers of the events that become stops: the one that breaks the promise, and the latest earlier step
/// of each telling kind. A truncation may also come later, because it carries out a loss that is already
/// certain.
fn telling_steps(mut replay: Replay, run: &Shrunk, blamed: ServerId) -> Vec<u64> {
    let (mut steps, mut violation) = (Vec::new(), None);
    while let Some(output) = replay.run.next(replay.commands, replay.end) {
        let is_broken = replay.run.promises.broken_at(run.promise).is_some();
        violation = violation.or(is_broken.then(|| replay.run.sim.event_count()));
        steps.extend(output.line.filter(|line| line.stride <= Stride::Raft));
    }
    let is_early =
        |line: &&Line| line.at <= run.at && violation.is_none_or(|event| line.event_number < event);
    let latest = |kind: &EventKind, server: Option<ServerId>| {
        let mut alike =
            steps.iter().filter(|line| line.kind == *kind && server.is_none_or(|id| line.server == Some(id)));
        if *kind == EventKind::Truncates { alike.next() } else { alike.rfind(is_early) }
    };
    let [of_any, of_blamed, of_outage] = TELLING;
    let is_safety = run.promise.kind() == PromiseKind::Safety;
    let breaking = steps.iter().find(|line| is_safety && Some(line.event_number) == violation);
    // A delay often begins when a healthy leader gives way.
    let is_delay = run.promise.kind() == PromiseKind::Latency;
    let deposing = steps.iter().find(|line| is_delay && line.kind == EventKind::StepsDown && is_early(line));
    let lines = breaking
        .into_iter()
        .chain(deposing)
        .chain(of_any.iter().filter_map(|kind| latest(kind, None)))
        .chain(of_blamed.iter().filter_map(|kind| latest(kind, Some(blamed))).filter(|_| is_safety))
        .chain(of_outage.iter().filter_map(|kind| latest(kind, None)).filter(|_| !is_safety));
    let mut chosen: Vec<u64> = lines.map(|line| line.event_number).take(STEPS_MAX).collect();
    chosen.sort_few_by_key(|item| *item);
    chosen.dedup();
    chosen
}
