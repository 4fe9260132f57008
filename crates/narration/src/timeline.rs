//! Records the causal history of a run for the timeline diagram and its exports. Each server and client
//! has a lane of steps, each step carries a vector clock, and messages connect the lanes.

use model::command::Command;
use model::frame::{Line, MessageKind, Role};
use model::ids::{Endpoint, SERVERS_MAX, ServerId};
use model::shop::Item;
use model::sorted::{SortedMap, SortedSet};
use model::time::Time;
use model::timeline::{Cuts, LaneStep, Message, Timeline};
use raft::Payload;
use raft::shop::Trade;
use simulation::promise::Promises;
use simulation::sim::{Cause, Detail, MessageId, Sim, TraceEvent};

use super::frame::{role, verdicts};

#[derive(Clone, Debug, Default)]
pub struct TimelineRecorder {
    timeline: Timeline,
    /// Maps each message in flight to its index in `history.messages`.
    in_flight: SortedMap<MessageId, usize>,
    /// The number of the event that added each step, and each message with its id.
    step_events: Vec<u64>,
    message_events: Vec<(u64, MessageId)>,
}

impl TimelineRecorder {
    /// Creates one lane per client and server, each with an initial step that represents everything
    /// before the recording. `joining` is the number of extra lanes for servers that join later.
    pub fn new(sim: &Sim, joining: u8) -> TimelineRecorder {
        let clients = sim.clients().iter().map(|client| Endpoint::Client(client.id));
        let count = (sim.options().servers + joining).min(SERVERS_MAX);
        let lanes: Vec<Endpoint> = clients.chain(ServerId::all(count).map(Endpoint::Server)).collect();
        let mut recorder = TimelineRecorder {
            timeline: Timeline { lanes, ..Timeline::default() },
            ..TimelineRecorder::default()
        };
        for lane in 0..recorder.timeline.lanes.len() {
            let clock = vec![0; recorder.timeline.lanes.len()];
            recorder.add_step(sim, sim.now(), lane, None, clock);
        }
        recorder.add_messages(sim, None);
        recorder.add_cuts(sim);
        recorder
    }

    /// Forgets all that has happened since this earlier state of the recorded run.
    pub fn rewind(&mut self, sim: &Sim) {
        let count = sim.event_count();
        self.step_events.truncate(self.step_events.partition_point(|event| *event <= count));
        self.message_events.truncate(self.message_events.partition_point(|(event, _)| *event <= count));
        self.timeline.steps.truncate(self.step_events.len());
        self.timeline.messages.truncate(self.message_events.len());
        self.timeline.global_events.retain(|line| line.event_number <= count);
        self.timeline.cuts.retain(|cuts| cuts.event_number <= count);
        self.in_flight = SortedMap::default();
        for (id, _) in sim.network().flights() {
            if let Ok(nth) = self.message_events.binary_search_by_key(&id, |(_, id)| *id) {
                self.in_flight.insert(id, nth);
                let message = &mut self.timeline.messages[nth];
                (message.caused, message.is_lost) = (None, false);
            }
        }
    }

    pub fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    pub fn into_timeline(self) -> Timeline {
        self.timeline
    }

    /// Ends the history at the simulation's present.
    pub fn finish(&mut self, sim: &Sim, promises: &Promises, is_cut: bool) {
        // Update the arrival times, because a message may have been delayed or held since it was sent.
        for (id, nth) in self.in_flight.iter() {
            if let Some(flight) = sim.network().flight(*id) {
                self.timeline.messages[*nth].ends = flight.due.max(sim.now());
            }
        }
        (self.timeline.end, self.timeline.is_cut) = (sim.now(), is_cut);
        self.timeline.promises = verdicts(sim, promises);
    }

    /// Records an event and its line in the event list.
    pub fn see(&mut self, sim: &Sim, event: &TraceEvent, mut line: Option<Line>) {
        let ended = self.end_message(sim, event);
        // The event list words both refusals alike, and scripts may read its words.
        if let Some(line) = &mut line
            && ended.is_some_and(|ended| self.timeline.messages[ended].kind == MessageKind::PreVote)
        {
            line.text = line.text.replace("refuses-vote", "refuses-pre-vote");
        }
        let copied = match event.cause {
            Cause::Command(Command::Duplicate { message }) => {
                self.in_flight.get(&MessageId(message)).copied()
            }
            _ => None,
        };
        let of_details = event.details.iter().filter_map(endpoint_of_detail);
        let endpoints = of_details.chain(endpoint_of_cause(&event.cause));
        let lanes: SortedSet<usize> = endpoints.filter_map(|endpoint| self.lane(endpoint)).collect();
        for lane in lanes {
            let mut clock = self.timeline.steps[self.latest(lane)].vector_clock.clone();
            if let Some(message) = ended.map(|ended| &mut self.timeline.messages[ended]) {
                message.caused = Some(self.timeline.steps.len());
                let sender_clock = &self.timeline.steps[message.from].vector_clock;
                clock
                    .iter_mut()
                    .zip(sender_clock)
                    .for_each(|(known, sender_clock)| *known = (*known).max(*sender_clock));
            }
            // Only the first lane gets the line, even if the event involves several customers.
            self.add_step(sim, event.at, lane, line.take(), clock);
            if let Some(step) = self.timeline.steps.last_mut() {
                step.item = event
                    .details
                    .iter()
                    .find_map(|detail| durable_purchase(detail, self.timeline.lanes[lane]));
            }
        }
        self.timeline.global_events.extend(line.filter(|_| matches!(event.cause, Cause::Command(_))));
        self.add_messages(sim, copied);
        if matches!(event.cause, Cause::Command(_)) {
            self.add_cuts(sim);
        }
    }

    /// Records the cut links, if they have changed.
    fn add_cuts(&mut self, sim: &Sim) {
        let cut = sim.network().faulty_links().filter(|(.., link)| link.cut);
        let links: Vec<_> = cut.map(|(from, to, _)| (from, to)).collect();
        if self.timeline.cuts.last().is_none_or(|before| before.links != links) {
            self.timeline.cuts.push(Cuts { event_number: sim.event_count(), at: sim.now(), links });
        }
    }

    /// Records the end of the message that this event delivered or lost, if any. Returns its index in
    /// the history if it was delivered.
    fn end_message(&mut self, sim: &Sim, event: &TraceEvent) -> Option<usize> {
        let gone = self.in_flight.keys().copied().find(|id| sim.network().flight(*id).is_none())?;
        let nth = self.in_flight.remove(&gone)?;
        let message = &mut self.timeline.messages[nth];
        message.ends = event.at;
        message.is_lost = !matches!(event.cause, Cause::Arrived(_));
        (!message.is_lost).then_some(nth)
    }

    /// Records newly sent messages. Each originates at its sender's latest step, except that a duplicate
    /// shares the origin of the message at index `copied`.
    fn add_messages(&mut self, sim: &Sim, copied: Option<usize>) {
        let flights = sim.network().flights().rev();
        let new: Vec<_> = flights.take_while(|(id, _)| !self.in_flight.contains_key(id)).collect();
        for (id, flight) in new.into_iter().rev() {
            let (Some(from), Some(to)) = (self.lane(flight.from), self.lane(flight.to)) else { continue };
            let from = copied.map_or_else(|| self.latest(from), |copied| self.timeline.messages[copied].from);
            let (kind, ends, is_refusal) =
                (flight.content.kind(), flight.due, flight.content.granted() == Some(false));
            self.in_flight.insert(id, self.timeline.messages.len());
            self.message_events.push((sim.event_count(), id));
            self.timeline.messages.push(Message {
                kind,
                from,
                to,
                ends,
                caused: None,
                is_lost: false,
                is_refusal,
            });
        }
    }

    fn add_step(&mut self, sim: &Sim, at: Time, lane: usize, line: Option<Line>, mut clock: Vec<u32>) {
        clock[lane] += 1;
        let state = match self.timeline.lanes[lane] {
            Endpoint::Server(id) => {
                Some(sim.node(id).map_or((Role::Down, 0), |node| (role(node.role()), node.term().0)))
            }
            Endpoint::Client(_) => None,
        };
        self.step_events.push(sim.event_count());
        self.timeline.steps.push(LaneStep {
            at,
            lane,
            line: line.map(Box::new),
            item: None,
            vector_clock: clock,
            state,
        });
    }

    fn lane(&self, endpoint: Endpoint) -> Option<usize> {
        self.timeline.lanes.iter().position(|lane| *lane == endpoint)
    }

    /// The index of a lane's latest step.
    fn latest(&self, lane: usize) -> usize {
        self.timeline.steps.iter().rposition(|step| step.lane == lane).expect("each lane begins with a step")
    }
}

/// The purchased item, if this detail says that a purchase became durable at `endpoint`.
fn durable_purchase(detail: &Detail, endpoint: Endpoint) -> Option<Item> {
    match detail {
        Detail::Durable { server, entry } if Endpoint::Server(*server) == endpoint => match entry.payload {
            Payload::Request { trade: Trade::Buy(goods), .. } => Some(goods.item),
            _ => None,
        },
        _ => None,
    }
}

/// The server or client at which an event happened. Commands and lost messages have none.
fn endpoint_of_cause(cause: &Cause) -> Option<Endpoint> {
    match cause {
        Cause::Arrived(message) => Some(message.to),
        Cause::TimerFired { server, .. }
        | Cause::CaughtUp { server }
        | Cause::Synced { server, .. }
        | Cause::SyncReported { server }
        | Cause::Served { server } => Some(Endpoint::Server(*server)),
        Cause::ClientTimedOut { client, .. } => Some(Endpoint::Client(*client)),
        Cause::Command(_)
        | Cause::Lost { .. }
        | Cause::Held(_)
        | Cause::SessionOpened { .. }
        | Cause::UserRequest => None,
    }
}

fn endpoint_of_detail(detail: &Detail) -> Option<Endpoint> {
    match detail {
        Detail::Noted { server, .. }
        | Detail::Crashed { server }
        | Detail::SwitchedOff { server }
        | Detail::Durable { server, .. }
        | Detail::OutOfMemory { server }
        | Detail::Requests { server, .. }
        | Detail::Torn { server, .. } => Some(Endpoint::Server(*server)),
        Detail::Asked { client, .. }
        | Detail::Learned { client, .. }
        | Detail::AskedRead { client, .. }
        | Detail::Saw { client, .. }
        | Detail::GaveUpRead { client, .. } => Some(Endpoint::Client(*client)),
        Detail::Intercepted(_) => None,
    }
}
