//! Converts a recorded run into the `Timeline` that the timeline draws: one lane per server, steps with
//! vector clocks, and the messages between them.

use std::collections::BTreeMap;

use model::frame::Role;
use model::ids::Endpoint;
use model::time::{Span, Time};
use model::timeline::{LaneStep, Message, Timeline};

use super::frame::slowdown;
use crate::analysis::Run;
use crate::event::{Event, Kind, Member};
use crate::parse::Log;

/// A state change within this time after a message arrives is attributed to that message. The allowance
/// is for traces that sample the state periodically.
const EFFECT_WINDOW: Span = Span::from_ms(10);

pub(crate) fn timeline(run: &Run, log: &Log) -> Timeline {
    let mut recorder = Recorder::new(run);
    for (nth, event) in run.events.iter().enumerate() {
        if let Some(lane) = recorder.lane(event.server) {
            recorder.record(nth, event, lane);
        }
    }
    Timeline { outages: run.outages(), clock: run.start_of_clock(log), ..recorder.finish() }
}

/// Counts the lines, and the messages that are no heartbeats, without building the history.
pub(crate) fn marks_min(run: &Run) -> usize {
    let is_shown = |member| run.shown_servers.id(member).is_some();
    let marks = |(nth, event): (usize, &Event)| {
        let sent = event.message.filter(|_| matches!(event.kind, Kind::Sends));
        let is_drawn = sent
            .is_some_and(|sent| sent.to != event.server && is_shown(sent.to) && !sent.kind.is_heartbeat());
        usize::from(run.changes[nth].is_some()) + usize::from(is_drawn)
    };
    run.events.iter().enumerate().filter(|(_, event)| is_shown(event.server)).map(marks).sum()
}

struct Recorder<'a> {
    run: &'a Run,
    timeline: Timeline,
    /// The index of each lane's latest step.
    latest: Vec<usize>,
    /// Per lane: the latest step is the arrival of a message whose effect no line has shown yet.
    awaits_effect: Vec<bool>,
    /// Maps each send event to its index in `Timeline::messages`.
    messages: BTreeMap<usize, usize>,
}

impl Recorder<'_> {
    /// Starts each lane with a step that represents everything before the recording.
    fn new(run: &Run) -> Recorder<'_> {
        let lanes: Vec<Endpoint> = run.shown_servers.members().map(|(id, _)| Endpoint::Server(id)).collect();
        let count = lanes.len();
        let step = |lane: usize| LaneStep {
            at: Time::ZERO,
            lane,
            line: None,
            vector_clock: (0..count).map(|other| u32::from(other == lane)).collect(),
            item: None,
            state: Some((Role::Unknown, 0)),
        };
        let steps = (0..count).map(step).collect();
        let timeline = Timeline { lanes, steps, ..Timeline::default() };
        let (latest, awaits_effect) = ((0..count).collect(), vec![false; count]);
        Recorder { run, timeline, latest, awaits_effect, messages: BTreeMap::new() }
    }

    fn lane(&self, member: Member) -> Option<usize> {
        self.run.shown_servers.id(member).map(|id| id.index().into())
    }

    fn record(&mut self, nth: usize, event: &Event, lane: usize) {
        if matches!(event.kind, Kind::Starts | Kind::LocalEvent) {
            self.awaits_effect[lane] = false;
        }
        if let Some(line) = self.run.line(nth) {
            let is_soon = self.run.time(nth) <= self.timeline.steps[self.latest[lane]].at + EFFECT_WINDOW;
            if !std::mem::take(&mut self.awaits_effect[lane]) || !is_soon {
                self.add_step(nth, lane, &[]);
            }
            self.timeline.steps[self.latest[lane]].line = Some(Box::new(line));
        }
        match (event.kind, event.message) {
            (Kind::Sends, Some(message)) => {
                let (from, at) = (self.latest[lane], self.run.time(nth));
                if let Some(to) = self.lane(message.to).filter(|to| *to != lane) {
                    let ends = at + self.run.median_delay.unwrap_or(Span::ZERO);
                    self.messages.insert(nth, self.timeline.messages.len());
                    let (kind, is_refusal) = (message.kind, message.is_refused);
                    let is_lost = self.run.is_lost(nth);
                    self.timeline.messages.push(Message {
                        kind,
                        from,
                        to,
                        ends,
                        caused: None,
                        is_lost,
                        is_refusal,
                    });
                }
            }
            (Kind::Receives, _) => self.receive(nth, lane),
            _ => {}
        }
        // The lane's latest step shows the server's state after this event. A role that becomes unknown, or
        // known again, has no line and must not change what came before.
        let state = self.run.known(event.server, nth + 1).map(|state| (state.role, state.term));
        let latest = &self.timeline.steps[self.latest[lane]];
        let is_unknown = |state: Option<(Role, u64)>| matches!(state, Some((Role::Unknown, _)));
        if is_unknown(state) != is_unknown(latest.state)
            && latest.at < self.run.time(nth)
            && self.run.is_vendor_log
        {
            self.add_step(nth, lane, &[]);
        }
        self.timeline.steps[self.latest[lane]].state = state;
    }

    fn receive(&mut self, nth: usize, lane: usize) {
        let message = self.run.sent_by[nth].and_then(|sent| self.messages.get(&sent).copied());
        let sender_clock = message
            .map(|message| self.timeline.steps[self.timeline.messages[message].from].vector_clock.clone());
        self.add_step(nth, lane, &sender_clock.unwrap_or_default());
        self.awaits_effect[lane] = true;
        if let Some(message) = message.map(|message| &mut self.timeline.messages[message]) {
            let caused = Some(self.latest[lane]);
            (message.ends, message.caused, message.is_lost) = (self.run.time(nth), caused, false);
        }
    }

    fn add_step(&mut self, nth: usize, lane: usize, sender_clock: &[u32]) {
        let before = &self.timeline.steps[self.latest[lane]];
        let (mut knows, state) = (before.vector_clock.clone(), before.state);
        knows
            .iter_mut()
            .zip(sender_clock)
            .for_each(|(known, sender_clock)| *known = (*known).max(*sender_clock));
        knows[lane] += 1;
        self.latest[lane] = self.timeline.steps.len();
        self.timeline.steps.push(LaneStep {
            at: self.run.time(nth),
            lane,
            line: None,
            vector_clock: knows,
            item: None,
            state,
        });
    }

    fn finish(self) -> Timeline {
        let (run, mut timeline) = (self.run, self.timeline);
        let end = run.end();
        // A message is not lost if the recording ends before it is due.
        timeline.messages.iter_mut().for_each(|message| message.is_lost &= message.ends < end);
        let proof = run.found().first().map(|found| found.proof.as_slice()).unwrap_or_default();
        let step_of = |nth: &usize| {
            let is_it =
                |step: &LaneStep| step.line.as_ref().is_some_and(|line| line.event_number == *nth as u64 + 1);
            timeline.steps.iter().position(is_it)
        };
        let proof = proof.iter().filter_map(step_of).collect();
        // Keep only the worst violation, which the timeline marks with a line across all lanes.
        let worst = run.found().first().map(|found| found.kind.promise());
        let promises = run.promises().into_iter().filter(|promise| Some(promise.name) == worst).collect();
        Timeline { end, promises, proof, slowdown: Some(slowdown(run)), ..timeline }
    }
}
