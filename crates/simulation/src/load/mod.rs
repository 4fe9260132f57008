//! A queueing model of machines under load: either one server that does everything, or web servers in
//! front of a database. In lessons 1 and 2, the simulator runs `Machines` instead of a cluster.
//!
//! # The load
//!
//! Each user sends a request every 100 s on average, whether or not the last one was answered (an *open*
//! workload). Many independent users together form a Poisson process, so it is enough to sample the time
//! until the next request from any of them. When the number of users changes, that time is sampled
//! again, which is correct because the exponential distribution is memoryless.
//!
//! Every request is simulated individually. The accounts of these anonymous users are never shown, so
//! their requests cost as much as a purchase but change nothing. The named customers wait in the same
//! queues, and their purchases change the [`Ledger`].
//!
//! # The machines
//!
//! Each [`Machine`] has a queue and serves one request at a time, with exponentially distributed service
//! times. That makes it an M/M/1 queue, and a test compares it with the theory.
//!
//! Each machine has 16 GB of memory. A connected user takes 5 KB, and a request takes 50 KB from its
//! arrival until its reply. When the memory is full, the machine crashes and loses all its requests.
//!
//! # The web servers
//!
//! A load balancer sends each request to the next running web server, which forwards it to the database.
//! When a web server crashes, the others take over its requests. Those that are already at the database
//! stay there, and another web server relays their replies. While the database is down, requests fail.
//! The load balancer takes no time and never crashes.
//!
//! # Not modeled
//!
//! * Connection setup, and broken connections.
//! * Concurrent requests on one machine.
//! * Caches, and more than one database.
//! * Users who react to a slow server.

mod ledger;
mod lifecycle;
mod machine;
mod measure;
mod meter;
mod queue;
mod route;

use model::frame::Point;
use model::ids::{Ask, ClientId, ReadNumber, ServerId};
use model::rules::WebState;
use model::sorted::SortedMap;
use model::time::{Span, Time};
use raft::{Reply, Request as Purchase};

use crate::sim::event_queue::{EventHandle, EventQueue, Scheduled};
use crate::sim::options::Options;
use crate::sim::rng::Stream;
use crate::sim::trace::Detail;

pub use ledger::Ledger;
pub use machine::{Kind, MEMORY_KB, Machine, Work};
pub(crate) use machine::{REQUEST_KB, USER_KB};
pub use measure::Measurement;
pub(crate) use measure::POINTS_MAX;
pub use meter::{Histogram, Reading};

use meter::Meter;

/// The average time between two requests of the same user.
pub const THINK_TIME: Span = Span::from_ms(100_000);

/// A request on its way through the machines.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// When it reached the first machine.
    pub arrived: Time,
    /// When it reached its current machine.
    pub arrived_here: Time,
    /// The key of the named customer's request in [`Machines`], or 0 for an anonymous user's request.
    pub customer_request: u32,
    /// The web server that sent it to the database.
    pub via: ServerId,
}

/// A request of a named customer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum CustomerRequest {
    /// Buy or sell something.
    Trade(Purchase),
    /// Show the account.
    View(ReadNumber),
}

/// A reply to a named customer, for the simulator to send.
#[derive(Clone, Debug)]
pub struct CustomerReply {
    pub from: ServerId,
    pub client: ClientId,
    /// The request or view that this answers.
    pub ask: Ask,
    pub reply: Reply,
}

/// The parts of the simulator that the machines need while they handle an event.
pub struct Context<'a> {
    pub now: Time,
    pub options: &'a Options,
    pub event_queue: &'a mut EventQueue,
    /// The details of the current trace event.
    pub details: &'a mut Vec<Detail>,
    /// Output: the replies to send.
    pub replies: Vec<CustomerReply>,
}

/// Request counts since the start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Totals {
    pub arrived: u64,
    pub answered: u64,
    /// Lost in a crash, refused by a full queue, or sent when no machine was running.
    pub failed: u64,
}

/// All machines of a run, and the users who send them requests.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Machines {
    seed: u32,
    began: Time,
    web_state: WebState,
    machines: SortedMap<ServerId, Machine>,
    /// Samples the intervals between the anonymous users' requests.
    rng: Stream,
    next_user_request: Option<EventHandle>,
    /// The web server that got the last request.
    last_web_server: ServerId,
    /// The named customers' unanswered requests.
    customer_requests: SortedMap<u32, (ClientId, CustomerRequest)>,
    last_customer_request: u32,
    meter: Meter,
    totals: Totals,
    measurement: Measurement,
    points: Vec<Point>,
}

impl Machines {
    /// Creates the machines. Call [`Machines::users_changed`] to start the load.
    pub fn new(options: &Options, web_state: WebState, seed: u32, now: Time) -> Machines {
        let mut machines = Machines {
            seed,
            began: now,
            web_state,
            machines: SortedMap::default(),
            rng: Stream::of_users(seed),
            next_user_request: None,
            last_web_server: ServerId::web(1),
            customer_requests: SortedMap::default(),
            last_customer_request: 0,
            meter: Meter::default(),
            totals: Totals::default(),
            measurement: Measurement::default(),
            points: Vec::new(),
        };
        match options.web_servers {
            0 => machines.add(ServerId::SINGLE, Kind::AllInOne, options),
            count => {
                machines.add(ServerId::DATABASE, Kind::Database, options);
                (1..=count).for_each(|number| machines.add(ServerId::web(number), Kind::Web, options));
            }
        }
        machines.restart_measurement(now, options);
        machines
    }

    fn add(&mut self, id: ServerId, kind: Kind, options: &Options) {
        let machine = Machine::new(self.seed, id, kind, self.initial_ledger(kind, options));
        self.machines.insert(id, machine);
    }

    fn initial_ledger(&self, kind: Kind, options: &Options) -> Option<Ledger> {
        let keeps_data = kind != Kind::Web || self.web_state == WebState::InWebServers;
        keeps_data.then(|| Ledger::open(options.shop()))
    }
}

/// Read-only accessors for frames, lessons and tests.
impl Machines {
    pub fn iter(&self) -> impl Iterator<Item = &Machine> {
        self.machines.values()
    }

    pub fn get(&self, id: ServerId) -> Option<&Machine> {
        self.machines.get(&id)
    }

    pub fn is_up(&self, id: ServerId) -> bool {
        self.get(id).is_some_and(|machine| machine.up)
    }

    /// True if the machines that a purchase needs are running.
    pub fn serves(&self) -> bool {
        let up = |kind| self.iter().any(|machine| machine.kind == kind && machine.up);
        let has_data = self.web_state == WebState::InWebServers || up(Kind::Database);
        up(Kind::AllInOne) || up(Kind::Web) && has_data
    }

    pub fn totals(&self) -> Totals {
        self.totals
    }

    /// The measurement since the last change of the load or the machines.
    pub fn measurement(&self) -> &Measurement {
        &self.measurement
    }

    /// The results of earlier measurements, oldest first.
    pub fn points(&self) -> &[Point] {
        &self.points
    }

    /// The current throughput and response times from the users' point of view.
    pub fn reading(&self, now: Time) -> Reading {
        self.meter.read(now, self.began)
    }

    /// The throughput, response times and utilization of one machine.
    pub fn reading_at(&self, machine: &Machine, now: Time) -> Reading {
        machine.meter.read(now, self.began)
    }

    /// The number of users who are connected to a machine.
    pub fn users_at(&self, machine: &Machine, options: &Options) -> u32 {
        match machine.kind {
            _ if !machine.up => 0,
            Kind::AllInOne => options.users,
            Kind::Web => options.users / u32::from(self.web_servers_up()).max(1),
            Kind::Database => 0,
        }
    }

    /// The memory that a machine uses, in KB.
    pub fn memory_kb(&self, machine: &Machine, options: &Options) -> u64 {
        u64::from(self.users_at(machine, options)) * USER_KB + machine.requests() as u64 * REQUEST_KB
    }

    pub fn web_servers_up(&self) -> u8 {
        self.iter().filter(|machine| machine.kind == Kind::Web && machine.up).count() as u8
    }

    /// The number of unanswered requests.
    pub fn requests(&self) -> usize {
        self.iter().map(Machine::requests).sum()
    }
}

/// Incoming requests.
impl Machines {
    /// Schedules the next request. Call this at the start and whenever the number of users changes.
    pub(crate) fn users_changed(&mut self, context: &mut Context) {
        if let Some(slot) = self.next_user_request.take() {
            context.event_queue.cancel(slot);
        }
        self.schedule_next_user(context);
        self.restart_measurement(context.now, context.options);
    }

    /// Call this when the queue limit has changed. Requests that are already in a queue stay there.
    pub(crate) fn queue_limit_changed(&mut self, context: &mut Context) {
        self.restart_measurement(context.now, context.options);
    }

    fn schedule_next_user(&mut self, context: &mut Context) {
        let users = u64::from(context.options.users);
        if users == 0 {
            return;
        }
        let one_user = self.rng.exponential(THINK_TIME).us();
        let due = context.now + Span::from_us((one_user + users / 2) / users);
        self.next_user_request = Some(context.event_queue.add(due, Scheduled::UserRequest));
    }

    /// Handles a request from an anonymous user, and schedules the next.
    pub(crate) fn receive_user_request(&mut self, context: &mut Context) {
        self.schedule_next_user(context);
        self.add_user_request(context);
    }

    /// Adds `count` simultaneous requests from anonymous users.
    pub fn burst(&mut self, count: u32, context: &mut Context) {
        self.restart_measurement(context.now, context.options);
        (0..count).for_each(|_| self.add_user_request(context));
    }

    fn add_user_request(&mut self, context: &mut Context) {
        let entry = self.round_robin();
        self.accept(entry, 0, context);
    }

    /// Handles a named customer's request that has arrived at a machine.
    pub(crate) fn receive_customer_request(
        &mut self,
        at: ServerId,
        client: ClientId,
        request: CustomerRequest,
        context: &mut Context,
    ) {
        self.last_customer_request += 1;
        self.customer_requests.insert(self.last_customer_request, (client, request));
        self.accept(at, self.last_customer_request, context);
    }

    fn accept(&mut self, at: ServerId, customer_request: u32, context: &mut Context) {
        let now = context.now;
        self.totals.arrived += 1;
        self.measurement.arrived += 1;
        self.meter.arrived(now);
        self.enqueue(at, Request { arrived: now, arrived_here: now, customer_request, via: at }, context);
    }

    /// Picks the machine for the next request: the next running web server in turn. If all are down, it
    /// picks the first, where the request fails.
    pub(crate) fn round_robin(&mut self) -> ServerId {
        let webs = || self.machines.values().filter(|machine| machine.kind == Kind::Web);
        let up = || webs().filter(|machine| machine.up).map(|machine| machine.id);
        let next = up().find(|id| *id > self.last_web_server).or_else(|| up().next());
        let Some(next) = next.or_else(|| webs().next().map(|machine| machine.id)) else {
            return ServerId::SINGLE;
        };
        self.last_web_server = next;
        next
    }
}

impl Machines {
    /// Ends the current measurement, adds its result to the points, and starts the next one.
    fn restart_measurement(&mut self, now: Time, options: &Options) {
        self.points.extend(self.measurement.point(now));
        let surplus = self.points.len().saturating_sub(POINTS_MAX);
        self.points.drain(..surplus);
        self.measurement = Measurement {
            since: now,
            users: options.users,
            web_servers: self.web_servers_up(),
            ..Measurement::default()
        };
    }
}
