//! The simulated network. Any two endpoints are connected by two links, one for each direction. A link
//! delays its messages and may lose or duplicate them.
//!
//! * Messages on a link stay in order, unless the option `reorder` is on.
//! * A *cut* link loses the messages that are sent over it, and earlier ones that arrive during the cut.
//! * A *held* link queues messages at the receiving end. When it is released, they arrive immediately
//!   and in order.

use std::collections::VecDeque;

use model::frame::MessageKind;
use model::ids::{Ask, Endpoint, ReadNumber};
use model::shop::ReadTarget;
use model::sorted::SortedMap;
use model::time::{Span, Time};
use raft::{AppendResult, Body, Message, Reply, Request};

use super::event_queue::{EventHandle, EventQueue, Scheduled};
use super::options::Options;
use super::rng::Stream;
use super::route::Route;
use super::trace::MessageInfo;

/// The capacity of a link. Messages sent while it is full are dropped, as by a router with a full
/// buffer.
const IN_FLIGHT_MAX: u32 = 1_000;

/// Identifies a message in flight. Later messages have higher ids.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageId(pub u64);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Content {
    /// From a server to a server.
    Message(Message),
    /// From a client to a server: buy or sell something.
    Request(Request),
    /// From a client to a server: read the client's account or the stock.
    Read {
        number: ReadNumber,
        /// Whether the read must return the latest value. Otherwise the server may answer from its
        /// possibly stale local copy.
        latest: bool,
        target: ReadTarget,
    },
    /// From a server to a client.
    Reply {
        /// The request or read that this replies to.
        ask: Ask,
        reply: Reply,
    },
}

impl Content {
    pub fn kind(&self) -> MessageKind {
        match self {
            Content::Message(message) => match message.body {
                Body::PreVote { .. } => MessageKind::PreVote,
                Body::PreVoteReply { .. } => MessageKind::PreVoteAnswer,
                Body::RequestVote { .. } | Body::TransferVote { .. } => MessageKind::Vote,
                Body::TimeoutNow => MessageKind::TimeoutNow,
                Body::RequestVoteReply { .. } => MessageKind::VoteAnswer,
                Body::AppendEntries { .. } => MessageKind::Append,
                Body::AppendEntriesReply(_) => MessageKind::AppendAnswer,
                Body::Heartbeat { .. } => MessageKind::Heartbeat,
                Body::HeartbeatReply { .. } => MessageKind::HeartbeatAnswer,
                Body::InstallSnapshot { .. } => MessageKind::Snapshot,
            },
            Content::Request(_) | Content::Read { .. } => MessageKind::Request,
            Content::Reply { reply: Reply::NotLeader { .. }, .. } => MessageKind::Redirect,
            Content::Reply { .. } => MessageKind::Answer,
        }
    }

    /// Whether a response to an append or a vote request is positive. `None` for all other messages.
    pub fn granted(&self) -> Option<bool> {
        let Content::Message(message) = self else { return None };
        match message.body {
            Body::PreVoteReply { granted, .. } | Body::RequestVoteReply { granted } => Some(granted),
            Body::AppendEntriesReply(answer) => Some(matches!(answer, AppendResult::Matched { .. })),
            _ => None,
        }
    }
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Flight {
    pub from: Endpoint,
    pub to: Endpoint,
    pub content: Content,
    pub sent: Time,
    pub due: Time,
    /// Set if the message will be lost at `due` instead of arriving.
    pub loss: Option<Loss>,
    /// The scheduled delivery in the event queue. `None` while the message waits on a held link.
    slot: Option<EventHandle>,
}

impl Flight {
    pub fn info(&self) -> MessageInfo {
        MessageInfo {
            kind: self.content.kind(),
            from: self.from,
            to: self.to,
            refused: self.content.granted() == Some(false),
        }
    }

    /// Whether the message is waiting on a held link.
    pub fn is_held(&self) -> bool {
        self.slot.is_none()
    }
}

/// The reason why a message was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Loss {
    /// Random loss, controlled by the option `loss-percent`.
    Chance,
    Cut,
    /// The receiver was down.
    Down,
    /// The user asked for the next reply to this client to be dropped.
    AnswerLost,
    Full,
}

/// A one-way connection between two endpoints. The reverse direction is a separate link.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Link {
    /// Whether the link drops all messages.
    pub cut: bool,
    /// Whether messages are queued at the receiving end instead of being delivered.
    pub held: bool,
    /// A fixed delay that overrides the random one.
    delay: Option<Span>,
    /// The number of messages on the link, including held ones.
    in_flight: u32,
    waiting: VecDeque<MessageId>,
    last_due: Time,
    rng: Stream,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Network {
    seed: u32,
    links: SortedMap<Route, Link>,
    /// Sorted by id. Messages join at the back and mostly leave near the front.
    flights: VecDeque<(MessageId, Flight)>,
    last_id: MessageId,
}

impl Network {
    /// A network without messages. `seed` decides delays and losses.
    pub fn new(seed: u32) -> Network {
        Network { seed, links: SortedMap::default(), flights: VecDeque::new(), last_id: MessageId(0) }
    }

    pub fn seed(&self) -> u32 {
        self.seed
    }

    /// The messages in flight, in the order in which they were sent.
    pub fn flights(&self) -> impl DoubleEndedIterator<Item = (MessageId, &Flight)> + ExactSizeIterator {
        self.flights.iter().map(|(id, flight)| (*id, flight))
    }

    pub fn flight(&self, id: MessageId) -> Option<&Flight> {
        Some(&self.flights[self.position(id)?].1)
    }

    fn position(&self, id: MessageId) -> Option<usize> {
        self.flights.binary_search_by_key(&id, |(other, _)| *other).ok()
    }

    /// Every link that is cut or held.
    pub fn faulty_links(&self) -> impl Iterator<Item = (Endpoint, Endpoint, &Link)> {
        let faulty = self.links.iter().filter(|(_, link)| link.cut || link.held);
        faulty.map(|(route, link)| (route.from, route.to, link))
    }

    /// Whether the link is not cut.
    pub fn is_open(&self, from: Endpoint, to: Endpoint) -> bool {
        self.links.get(&Route::new(from, to)).is_none_or(|link| !link.cut)
    }

    /// Sends a message. Its delay, and whether it is lost or duplicated, are decided now.
    pub fn send(
        &mut self,
        now: Time,
        (from, to): (Endpoint, Endpoint),
        content: Content,
        options: &Options,
        event_queue: &mut EventQueue,
    ) {
        let link = self.link(from, to);
        let mut rng = link.rng.fork();
        let delay = rng.between(options.latency, options.latency + options.jitter);
        let lost = rng.up_to(99) < u64::from(options.loss_percent);
        let duplicated = rng.up_to(99) < u64::from(options.duplicate_percent);
        let mut due = now + link.delay.unwrap_or(delay) + options.regions.extra_delay(from, to);
        if !options.reorder {
            due = due.max(link.last_due);
        }
        link.last_due = link.last_due.max(due);
        let loss = match link {
            Link { cut: true, .. } => Some(Loss::Cut),
            Link { in_flight: IN_FLIGHT_MAX.., .. } => Some(Loss::Full),
            _ => lost.then_some(Loss::Chance),
        };
        link.in_flight += 1 + u32::from(duplicated);
        let flight = Flight { from, to, content, sent: now, due, loss, slot: None };
        if duplicated {
            self.launch(flight.clone(), event_queue);
        }
        self.launch(flight, event_queue);
    }

    /// Schedules the delivery of a message that its link has already counted.
    fn launch(&mut self, mut flight: Flight, event_queue: &mut EventQueue) {
        self.last_id = MessageId(self.last_id.0 + 1);
        flight.slot = Some(event_queue.add(flight.due, Scheduled::Deliver(self.last_id)));
        self.flights.push_back((self.last_id, flight));
    }

    /// Removes a message that is due and returns it. Returns `None` if the link is held, in which case
    /// the message is queued.
    pub(crate) fn arrive(&mut self, id: MessageId) -> Option<Flight> {
        let position = self.position(id)?;
        let flight = &mut self.flights[position].1;
        let link = self.links.get_mut(&Route::new(flight.from, flight.to))?;
        if link.cut {
            flight.loss = flight.loss.or(Some(Loss::Cut));
        }
        if link.held && flight.loss.is_none() {
            flight.slot = None;
            link.waiting.push_back(id);
            return None;
        }
        link.in_flight -= 1;
        self.flights.remove(position).map(|(_, flight)| flight)
    }

    /// From now on, messages from `from` to `to` take exactly `delay`.
    pub fn set_delay(&mut self, from: Endpoint, to: Endpoint, delay: Span) {
        self.link(from, to).delay = Some(delay);
    }

    /// Cuts or heals the link from `from` to `to`.
    pub(crate) fn set_cut(&mut self, from: Endpoint, to: Endpoint, cut: bool) {
        self.link(from, to).cut = cut;
    }

    /// Holds a link, so that messages are queued at the receiving end until it is released.
    pub fn hold(&mut self, from: Endpoint, to: Endpoint) {
        self.link(from, to).held = true;
    }

    /// Releases a held link and delivers its queued messages now, in order. Other messages on the link
    /// that are due right now arrive after them.
    pub fn release(&mut self, now: Time, from: Endpoint, to: Endpoint, event_queue: &mut EventQueue) {
        let link = self.link(from, to);
        if !std::mem::take(&mut link.held) {
            return;
        }
        let waited = std::mem::take(&mut link.waiting);
        let is_due = |flight: &Flight| {
            (flight.from, flight.to, flight.due) == (from, to, now) && flight.slot.is_some()
        };
        let due = self.flights.iter().filter(|(_, flight)| is_due(flight)).map(|(id, _)| *id);
        for id in waited.into_iter().chain(due.collect::<Vec<_>>()) {
            if let Some(position) = self.position(id) {
                let flight = &mut self.flights[position].1;
                flight.slot.take().into_iter().for_each(|slot| event_queue.cancel(slot));
                flight.due = now;
                flight.slot = Some(event_queue.add(now, Scheduled::Deliver(id)));
            }
        }
    }

    /// Heals every cut link and releases every held one.
    pub(crate) fn heal_all(&mut self, now: Time, event_queue: &mut EventQueue) {
        let faulty: Vec<(Endpoint, Endpoint)> = self.faulty_links().map(|(from, to, _)| (from, to)).collect();
        for (from, to) in faulty {
            self.set_cut(from, to, false);
            self.release(now, from, to, event_queue);
        }
    }

    /// Removes a message from the network.
    pub fn take(&mut self, id: MessageId, event_queue: &mut EventQueue) -> Option<Flight> {
        let flight = self.remove(id)?;
        match flight.slot {
            Some(slot) => event_queue.cancel(slot),
            None => self.link(flight.from, flight.to).waiting.retain(|waiting| *waiting != id),
        }
        Some(flight)
    }

    /// Duplicates a message. The copy arrives right after the original.
    pub fn duplicate(&mut self, now: Time, id: MessageId, event_queue: &mut EventQueue) {
        if let Some(mut copy) = self.flight(id).cloned() {
            copy.due = copy.due.max(now);
            self.link(copy.from, copy.to).in_flight += 1;
            self.launch(copy, event_queue);
        }
    }

    pub fn delay(&mut self, now: Time, id: MessageId, by: Span, event_queue: &mut EventQueue) {
        if let Some(mut flight) = self.take(id, event_queue) {
            flight.due = flight.due.max(now) + by;
            flight.slot = Some(event_queue.add(flight.due, Scheduled::Deliver(id)));
            self.link(flight.from, flight.to).in_flight += 1;
            let position = self.flights.partition_point(|(other, _)| *other < id);
            self.flights.insert(position, (id, flight));
        }
    }

    fn remove(&mut self, id: MessageId) -> Option<Flight> {
        let (_, flight) = self.flights.remove(self.position(id)?)?;
        self.link(flight.from, flight.to).in_flight -= 1;
        Some(flight)
    }

    fn link(&mut self, from: Endpoint, to: Endpoint) -> &mut Link {
        let seed = self.seed;
        self.links.get_or_insert_with(Route::new(from, to), || Link {
            cut: false,
            held: false,
            delay: None,
            in_flight: 0,
            waiting: VecDeque::new(),
            last_due: Time::from_us(i64::MIN),
            rng: Stream::of_link(seed, from, to),
        })
    }
}
