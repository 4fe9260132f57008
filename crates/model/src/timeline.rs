//! The data behind the timeline: the events at each server and customer, and the messages that connect
//! them. The page requests it with `ToWorker::Timeline` and draws one lane per endpoint.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::frame::{Line, MessageKind, Promise, Role};
use crate::ids::Endpoint;
use crate::shop::Item;
use crate::time::{Time, TimeOfDay};

/// The most events of a simulated run that its timeline or trace holds, so that it fits into memory.
pub const TIMELINE_EVENTS_MAX: u64 = 2_000_000;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timeline {
    /// Customers first, then servers.
    pub lanes: Vec<Endpoint>,
    /// In the order in which they happened.
    pub steps: Vec<LaneStep>,
    /// In the order in which they were sent.
    pub messages: Vec<Message>,
    /// Commands that concern no server in particular, such as a partition.
    pub global_events: Vec<Line>,
    /// Each change of the cut links, in order.
    pub cuts: Vec<Cuts>,
    /// Whether each promise was kept up to the end.
    pub promises: Vec<Promise>,
    /// How far the run has been simulated.
    pub end: Time,
    /// Whether the run goes on after `end`, but has too many events.
    pub is_cut: bool,
    /// Only in a recording: the indexes of the steps that prove a violation.
    pub proof: Vec<usize>,
    /// Only in a recording: the factor by which times are stretched, the same as in its frames.
    pub slowdown: Option<u32>,
    /// Only for ordinary server logs: the periods in which the terms prove that there was no leader.
    pub outages: Vec<Range<Time>>,
    /// Only for ordinary server logs: the time of day at which the run begins.
    pub clock: Option<TimeOfDay>,
}

/// The links that are cut from an event onward.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cuts {
    pub event_number: u64,
    pub at: Time,
    /// Each with its sender and its receiver.
    pub links: Vec<(Endpoint, Endpoint)>,
}

/// An event at one server or customer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LaneStep {
    pub at: Time,
    /// An index into [`Timeline::lanes`].
    pub lane: usize,
    /// Absent for events that the event list leaves out, such as most heartbeats. Those are nearly all steps of a
    /// long run, and the box keeps them small.
    pub line: Option<Box<Line>>,
    /// A vector clock: how many steps of each lane could have influenced this one, itself included.
    pub vector_clock: Vec<u32>,
    /// The item of a purchase that has just become durable on this server.
    pub item: Option<Item>,
    /// The server's role and term afterwards; absent for customers.
    pub state: Option<(Role, u64)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    pub kind: MessageKind,
    /// The step that sent it, as an index into [`Timeline::steps`].
    pub from: usize,
    /// The lane that it was sent to.
    pub to: usize,
    /// The actual or scheduled time of its arrival or loss.
    pub ends: Time,
    /// The step that it caused; absent if it was lost or is still in flight.
    pub caused: Option<usize>,
    pub is_lost: bool,
    pub is_refusal: bool,
}

/// How a history differs from the one that the page has.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimelineChange {
    /// How many of the first steps and messages are the same.
    kept_steps: usize,
    kept_messages: usize,
    /// The new history without those.
    rest: Timeline,
}

impl Timeline {
    /// Whether the timeline shows this message. A heartbeat is shown only if it caused a listed event.
    pub fn shows(&self, message: &Message) -> bool {
        !message.kind.is_heartbeat() || message.caused.is_some_and(|caused| self.steps[caused].line.is_some())
    }

    /// Only the steps and messages that the timeline shows. The vector clocks still count the others.
    pub fn without_routine(&self) -> Timeline {
        let messages: Vec<&Message> = self.messages.iter().filter(|message| self.shows(message)).collect();
        let mut kept: Vec<usize> =
            messages.iter().flat_map(|it| it.caused.into_iter().chain([it.from])).collect();
        let mut states = vec![None; self.lanes.len()];
        for (index, step) in self.steps.iter().enumerate() {
            if states[step.lane].replace(step.state) != Some(step.state) || step.line.is_some() {
                kept.push(index);
            }
        }
        kept.sort_unstable();
        kept.dedup();
        let moved = |step: usize| kept.partition_point(|earlier| *earlier < step);
        let messages = messages.into_iter().map(|it| Message {
            from: moved(it.from),
            caused: it.caused.map(moved),
            ..*it
        });
        self.with(kept.iter().map(|index| self.steps[*index].clone()).collect(), messages.collect())
    }

    fn with(&self, steps: Vec<LaneStep>, messages: Vec<Message>) -> Timeline {
        let (lanes, global_events) = (self.lanes.clone(), self.global_events.clone());
        let (promises, proof) = (self.promises.clone(), self.proof.clone());
        let (cuts, outages) = (self.cuts.clone(), self.outages.clone());
        Timeline { lanes, steps, messages, global_events, cuts, promises, proof, outages, ..*self }
    }

    pub fn change_since(&self, old: &Timeline) -> TimelineChange {
        let kept_steps = self.steps.iter().zip(&old.steps).take_while(|(new, old)| new == old).count();
        let kept_messages =
            self.messages.iter().zip(&old.messages).take_while(|(new, old)| new == old).count();
        let rest = self.with(self.steps[kept_steps..].to_vec(), self.messages[kept_messages..].to_vec());
        TimelineChange { kept_steps, kept_messages, rest }
    }

    pub fn changed(
        &self,
        TimelineChange { kept_steps, kept_messages, mut rest }: TimelineChange,
    ) -> Timeline {
        rest.steps.splice(..0, self.steps[..kept_steps].iter().cloned());
        rest.messages.splice(..0, self.messages[..kept_messages].iter().cloned());
        rest
    }

    /// The happens-before relation: whether `cause` is `effect` itself, or a chain of local steps and
    /// messages leads from `cause` to `effect`.
    pub fn could_influence(&self, cause: usize, effect: usize) -> bool {
        let (Some(cause), Some(effect)) = (self.steps.get(cause), self.steps.get(effect)) else {
            return false;
        };
        effect.vector_clock[cause.lane] >= cause.vector_clock[cause.lane]
    }
}
