//! The simulator: a whole cluster, with its disks, its network and its clients, in one thread.
//!
//! A run is a pure function of the engine version, the options, the rules, the seed and the timed
//! commands. There is no other input, no wall clock and no other randomness. That is why a run can be
//! rewound, shared as a link and replayed in a test.
//!
//! It is a discrete-event simulation. Future events, such as a message arriving, a timer firing or a
//! sync completing, wait in the event queue ([`event_queue`]). [`Sim::step`] pops the next event, advances
//! the clock to it, and lets the affected server or client react. Reactions take no simulated time and
//! nothing changes between events, so the clock can jump. [`Sim::execute`] runs a user's command in the
//! same way. Both return a [`TraceEvent`] that records what happened.
//!
//! The protocol itself is in [`raft`], and the simulator makes no decisions for it. It only performs the
//! servers' effects: it delivers, delays or loses their messages, makes writes durable when a sync
//! completes, and fires their timers. Servers communicate only through the [`network`].

mod arguments;
mod client;
mod clock;
mod disk;
pub(crate) mod event_queue;
mod execute;
mod machines;
mod network;
mod operator;
pub(crate) mod options;
pub mod quorum;
pub mod regions;
pub(crate) mod rng;
mod route;
mod server;
pub(crate) mod trace;

use model::command::Timed;
use model::frame::DiskSpeed;
use model::ids::{ClientId, Endpoint, ServerId, WEB_SERVERS_MAX, WriteId};
use model::rules::{LogRule, Rules};
use model::sorted::SortedMap;
use model::stable_hash::stable_hash;
use model::time::{Span, Time};
use raft::shop::Shop;
use raft::{Change, Effect, Event, Node, Outbox, Reply, Role, TimerKind};

use crate::load::Machines;
use event_queue::{EventQueue, Scheduled};
use server::RunningTimer;

pub use arguments::check_arguments;
pub use client::{Answer, Client, Reading, Request, Waiting};
pub use disk::Disk;
pub use network::{Content, Flight, Link, Loss, MessageId, Network};
pub use options::Options;
pub use quorum::{quorum, stuck};
pub use server::Server;
pub use trace::{Cause, Detail, MessageInfo, TraceEvent};

/// The version of the simulation, which every saved run names. It rises whenever a run may play differently.
pub const ENGINE: u32 = 18;

/// The complete simulation state at one point in time. All of it goes into the state hash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sim {
    now: Time,
    event_count: u64,
    /// The time of the last scheduled event. Commands do not count.
    last_event: Option<Time>,
    options: Options,
    rules: Rules,
    event_queue: EventQueue,
    servers: Vec<Server>,
    network: Network,
    clients: Vec<Client>,
    /// The requested membership changes that are still pending, oldest first.
    pending_changes: Vec<Change>,
    /// Each server that is being replaced, and its successor.
    successors: SortedMap<ServerId, ServerId>,
    /// `Some` only if there is no cluster (lessons 1 and 2).
    machines: Option<Machines>,
}

impl Sim {
    /// Starts all servers at time `start` with empty disks. If `options.servers` is 0, this simulates
    /// machines under load instead of a cluster.
    pub fn new(options: Options, rules: Rules, seed: u32, start: Time) -> Sim {
        assert!(
            options.servers <= model::ids::SERVERS_MAX && options.web_servers <= WEB_SERVERS_MAX,
            "a cluster has one to nine servers, or none; and there are at most eight web servers"
        );
        let servers = ServerId::all(options.servers)
            .map(|id| Server::new(id, rng::Stream::of_election_timer(seed, id)))
            .collect();
        let clients =
            (1..=options.customers).map(|number| Client::new(ClientId::of_customer(number))).collect();
        let machines = (options.servers == 0).then(|| Machines::new(&options, rules.web_state, seed, start));
        let mut sim = Sim {
            now: start,
            event_count: 0,
            last_event: None,
            event_queue: EventQueue::default(),
            servers,
            network: Network::new(seed),
            clients,
            pending_changes: Vec::new(),
            successors: SortedMap::default(),
            machines,
            options,
            rules,
        };
        sim.with_machines(&mut Vec::new(), |machines, context| machines.users_changed(context));
        if let Some(first) = sim.servers.first_mut().filter(|_| sim.options.slow_disk > Span::ZERO) {
            first.disk.speed = DiskSpeed::Slow(sim.options.slow_disk);
        }
        if let Some(first) = sim.servers.first_mut() {
            first.clock.set_rate(start, sim.options.clock_rate);
        }
        for id in ServerId::all(sim.options.servers) {
            sim.start_server(id, &mut Vec::new());
        }
        sim
    }

    pub fn now(&self) -> Time {
        self.now
    }

    /// The number of trace events so far.
    pub fn event_count(&self) -> u64 {
        self.event_count
    }

    /// The time of the last scheduled event. Commands do not count.
    pub fn last_event(&self) -> Option<Time> {
        self.last_event
    }

    /// The time of the event that [`Sim::step`] will process next, unless a command intervenes.
    pub fn next_due(&self) -> Option<Time> {
        self.event_queue.next_due()
    }

    /// The number of messages, timers and other events that have been scheduled so far.
    pub fn events_scheduled(&self) -> u64 {
        self.event_queue.added()
    }

    /// How many of them are still to come.
    pub(crate) fn queue_len(&self) -> usize {
        self.event_queue.pending()
    }

    pub fn options(&self) -> &Options {
        &self.options
    }

    pub fn rules(&self) -> &Rules {
        &self.rules
    }

    /// The servers of the cluster, in order, with A first.
    pub fn servers(&self) -> impl Iterator<Item = (ServerId, &Server)> {
        let all = ServerId::all(self.servers.len() as u8).zip(&self.servers);
        all.filter(|(_, server)| !server.has_left)
    }

    pub fn server_ids(&self) -> Vec<ServerId> {
        self.servers().map(|(id, _)| id).collect()
    }

    /// A server of the cluster. Panics if there is no such server.
    pub fn server(&self, id: ServerId) -> &Server {
        &self.servers[usize::from(id.index())]
    }

    /// The running servers of the cluster.
    pub fn nodes(&self) -> impl Iterator<Item = (ServerId, &Node)> {
        self.servers().filter_map(|(id, server)| Some((id, server.node.as_ref()?)))
    }

    /// The running Raft process of a server. `None` if the server is down or is not in a cluster.
    pub fn node(&self, id: ServerId) -> Option<&Node> {
        self.servers.get(usize::from(id.index()))?.node.as_ref()
    }

    /// The machines, if this simulation has no cluster.
    pub fn machines(&self) -> Option<&Machines> {
        self.machines.as_ref()
    }

    /// Whether this is a single server without a log. A restart then preserves only the accounts on
    /// disk, and entries are numbered from 1 again.
    pub fn keeps_only_accounts(&self) -> bool {
        self.rules().log == LogRule::InPlace && self.options().servers == 1
    }

    /// The shop state of a running server, or of a machine that has a ledger.
    pub fn shop(&self, id: ServerId) -> Option<&Shop> {
        let ledger = || self.machines()?.get(id)?.ledger.as_ref();
        self.node(id).map(Node::shop).or_else(|| ledger().map(|ledger| ledger.shop()))
    }

    pub fn network(&self) -> &Network {
        &self.network
    }

    pub fn clients(&self) -> &[Client] {
        &self.clients
    }

    /// The hash of the whole state. It is the same natively and in the browser.
    pub fn hash(&self) -> u64 {
        stable_hash(self)
    }

    /// The running leader of the highest term, if any.
    pub fn leader(&self) -> Option<ServerId> {
        self.leaders().map(|(id, node)| (node.term(), id)).max().map(|(_, id)| id)
    }

    /// The running server for which a majority has voted in the newest term, and the number of these votes.
    /// It may have restarted since.
    pub fn newest_winner(&self) -> Option<(ServerId, &Node, usize)> {
        let newest = self.nodes().map(|(_, node)| node.term()).max()?;
        let votes = |id| {
            self.nodes().filter(|(_, node)| (node.term(), node.voted_for()) == (newest, Some(id))).count()
        };
        let mut counts = self.nodes().map(|(id, node)| (id, node, votes(id)));
        counts.find(|(_, node, votes)| *votes >= raft::majority(node.members().count()).into())
    }

    /// Every running server that believes it is the leader. There may be several, each in a
    /// term of its own.
    pub fn leaders(&self) -> impl Iterator<Item = (ServerId, &Node)> {
        self.nodes().filter(|(_, node)| matches!(node.role(), Role::Leader(_)))
    }

    /// From now on, messages from `from` to `to` take exactly `delay`, whatever the options say.
    pub fn set_delay(&mut self, from: Endpoint, to: Endpoint, delay: Span) {
        self.network.set_delay(from, to, delay);
    }

    /// Makes the leader open a session for a client that has not sent a request yet. Lessons do this
    /// before the run begins, so that the first request takes only one log entry.
    pub fn open_session(&mut self, client: ClientId) -> Option<TraceEvent> {
        let leader = self.leader()?;
        let mut details = Vec::new();
        self.deliver_event(leader, Event::OpenSession { client }, &mut details);
        Some(self.record(Cause::SessionOpened { client }, details))
    }

    /// Advances the clock to `time`. Panics if an event is due before that.
    pub fn advance_to(&mut self, time: Time) {
        assert!(self.next_due().is_none_or(|due| due >= time), "an item of the agenda would be skipped");
        self.now = self.now.max(time);
    }

    /// Processes the next scheduled event. Returns `None` if the event queue is empty.
    pub fn step(&mut self) -> Option<TraceEvent> {
        let (at, scheduled) = self.event_queue.pop()?;
        self.now = at;
        self.last_event = Some(at);
        let mut details = Vec::new();
        let cause = self.fire(scheduled, &mut details);
        self.drive_membership_changes(&mut details);
        Some(self.record(cause, details))
    }

    /// Like [`Sim::step`], but returns `None` if no event is due by `limit`.
    pub fn step_until(&mut self, limit: Time) -> Option<TraceEvent> {
        self.next_due().filter(|due| *due <= limit)?;
        self.step()
    }

    /// Like [`Sim::step_until`], but excludes events due at exactly `time`, because a command at that
    /// time comes first.
    pub fn step_before(&mut self, time: Time) -> Option<TraceEvent> {
        self.step_until(time - Span::from_us(1))
    }

    /// Executes the next command or the next scheduled event, whichever is earlier. A command wins a tie
    /// and is removed from `commands`. Returns `None` if nothing is due by `limit`.
    pub fn play(&mut self, commands: &mut &[Timed], limit: Time) -> Option<TraceEvent> {
        while let [next, rest @ ..] = *commands
            && next.at <= limit
        {
            if let Some(event) = self.step_before(next.at) {
                return Some(event);
            }
            *commands = rest;
            self.advance_to(next.at);
            // Skip a refused command. It may come from a link made by another engine, or from a run
            // under different rules.
            if let Ok(event) = self.execute(&next.command) {
                return Some(event);
            }
        }
        self.step_until(limit)
    }

    /// The earliest time at which a command can be executed: a whole millisecond at which no event has
    /// happened yet. Otherwise [`Sim::play`] could not reproduce the run.
    pub fn next_command_time(&self) -> Time {
        let at = self.now.round_up_to_ms();
        if self.last_event == Some(at) { at + Span::from_ms(1) } else { at }
    }

    fn record(&mut self, cause: Cause, details: Vec<Detail>) -> TraceEvent {
        self.event_count += 1;
        TraceEvent { number: self.event_count, at: self.now, cause, details }
    }

    fn fire(&mut self, scheduled: Scheduled, details: &mut Vec<Detail>) -> Cause {
        match scheduled {
            Scheduled::Deliver(id) => self.deliver(id, details),
            Scheduled::Timer(server, kind) => {
                self.deliver_event(server, Event::Timer(kind), details);
                Cause::TimerFired { server, kind }
            }
            Scheduled::CatchUp(server) => {
                self.catch_up(server, details);
                Cause::CaughtUp { server }
            }
            Scheduled::SyncDone(server, upto) => self.synced(server, upto, details),
            Scheduled::SyncReport(server, upto) => {
                self.deliver_event(server, Event::Durable(upto), details);
                Cause::SyncReported { server }
            }
            Scheduled::ClientTimeout(client, ask) => {
                self.client_timed_out(client, ask, details);
                Cause::ClientTimedOut { client, ask }
            }
            Scheduled::UserRequest => {
                self.with_machines(details, |machines, context| machines.receive_user_request(context));
                Cause::UserRequest
            }
            Scheduled::Served(server) => {
                self.with_machines(details, |machines, context| machines.served(server, context));
                Cause::Served { server }
            }
        }
    }

    fn server_mut(&mut self, id: ServerId) -> &mut Server {
        &mut self.servers[usize::from(id.index())]
    }

    fn client_mut(&mut self, id: ClientId) -> Option<&mut Client> {
        self.clients.iter_mut().find(|client| client.id == id)
    }
}

/// Servers: their processes, timers and disks.
impl Sim {
    /// Starts a server's process, which recovers its state from disk.
    fn start_server(&mut self, id: ServerId, details: &mut Vec<Detail>) {
        let options = &self.options;
        let node = Node::new(options.config(id, self.rules), options.shop());
        let server = self.server_mut(id);
        server.node = Some(node);
        let recovered = server.disk.stored().clone();
        self.deliver_event(id, Event::Restart(recovered), details);
    }

    /// Ends a server's process as a crash does: memory, timers and unsynced writes are lost.
    fn stop_server(&mut self, id: ServerId) {
        self.kill_process(id);
        self.server_mut(id).disk.crash();
    }

    /// Ends a server's process but leaves its disk to the caller.
    fn kill_process(&mut self, id: ServerId) {
        let server = &mut self.servers[usize::from(id.index())];
        for timer in std::mem::take(&mut server.timers).values() {
            self.event_queue.cancel(timer.slot);
        }
        server.node = None;
        server.paused = false;
        server.backlog.clear();
        self.event_queue.cancel_sync(id);
        self.event_queue.cancel_sync_report(id);
    }

    /// Delivers an event to a server. If its process is paused or still catching up, the event is
    /// appended to the backlog. If the server is down, the event is lost.
    fn deliver_event(&mut self, id: ServerId, event: Event, details: &mut Vec<Detail>) {
        if !id.is_in_a_cluster() {
            return self.deliver_to_machine(id, event, details);
        }
        let server = &mut self.servers[usize::from(id.index())];
        if !server.paused && server.backlog.is_empty() {
            return self.handle(id, event, details);
        }
        server.backlog.push_back(event);
        if !server.paused {
            self.event_queue.add(self.now, Scheduled::CatchUp(id));
        }
    }

    /// Lets a resumed process handle the oldest event of its backlog.
    fn catch_up(&mut self, id: ServerId, details: &mut Vec<Detail>) {
        let server = self.server_mut(id);
        if server.paused {
            return;
        }
        if let Some(event) = server.backlog.pop_front() {
            self.handle(id, event, details);
        }
    }

    /// Lets a server handle an event, then performs its effects.
    fn handle(&mut self, id: ServerId, event: Event, details: &mut Vec<Detail>) {
        let now = self.now;
        let server = self.server_mut(id);
        if let Event::Timer(kind) = event {
            // The process was paused when this timer came due. Since then an earlier event of the
            // backlog may have stopped the timer or set it again, so this expiry no longer counts.
            if server.timers.get(&kind).is_none_or(|timer| timer.slot.due > now) {
                return;
            }
            server.timers.remove(&kind);
        }
        let mut outbox = Outbox::new();
        if let Some(node) = &mut server.node {
            node.handle(server.clock.reading(now), event, &mut outbox);
        }
        for effect in outbox.drain() {
            self.perform(id, effect, details);
        }
        self.begin_sync(id);
    }

    fn perform(&mut self, id: ServerId, effect: Effect, details: &mut Vec<Detail>) {
        match effect {
            Effect::Persist { id: write_id, write } => self.server_mut(id).disk.write(write_id, write),
            Effect::Send { to, message } => {
                self.send(Endpoint::Server(id), Endpoint::Server(to), Content::Message(message));
            }
            Effect::SetTimer { kind, between } => self.set_timer(id, kind, between),
            Effect::StopTimer(kind) => self.stop_timer(id, kind),
            Effect::Reply { client, ask, reply } => {
                self.send(Endpoint::Server(id), Endpoint::Client(client), Content::Reply { ask, reply });
            }
            Effect::Halt => self.stop_server(id),
            Effect::Note(note) => details.push(Detail::Noted { server: id, note }),
        }
    }

    fn send(&mut self, from: Endpoint, to: Endpoint, content: Content) {
        self.network.send(self.now, (from, to), content, &self.options, &mut self.event_queue);
    }

    fn set_timer(&mut self, id: ServerId, kind: TimerKind, (shortest, longest): (Span, Span)) {
        let server = &mut self.servers[usize::from(id.index())];
        let span = if shortest == longest { shortest } else { server.rng.between(shortest, longest) };
        let slot =
            self.event_queue.add(self.now + server.clock.rate().time_for(span), Scheduled::Timer(id, kind));
        if let Some(replaced) = server.timers.insert(kind, RunningTimer { set: self.now, slot }) {
            self.event_queue.cancel(replaced.slot);
        }
    }

    fn stop_timer(&mut self, id: ServerId, kind: TimerKind) {
        if let Some(timer) = self.server_mut(id).timers.remove(&kind) {
            self.event_queue.cancel(timer.slot);
        }
    }

    fn shorten_timer(&mut self, id: ServerId, kind: TimerKind, longest: Span) {
        let server = &mut self.servers[usize::from(id.index())];
        let Some(timer) = server.timers.get_mut(&kind) else { return };
        let latest = self.now + server.clock.rate().time_for(longest);
        if timer.slot.due > latest {
            self.event_queue.cancel(timer.slot);
            timer.slot = self.event_queue.add(latest, Scheduled::Timer(id, kind));
        }
    }

    fn begin_sync(&mut self, id: ServerId) {
        if let Some(upto) = self.server_mut(id).disk.begin_sync() {
            self.schedule_sync(id, upto);
        }
    }

    /// Restarts the running sync after the disk's speed has changed.
    fn restart_sync(&mut self, id: ServerId) {
        if let Some(upto) = self.server(id).disk.syncing() {
            self.event_queue.cancel_sync(id);
            self.schedule_sync(id, upto);
        }
    }

    fn schedule_sync(&mut self, id: ServerId, upto: WriteId) {
        if let Some(span) = self.server(id).disk.sync_time(self.options.sync) {
            self.event_queue.add(self.now + span, Scheduled::SyncDone(id, upto));
        }
    }

    fn synced(&mut self, id: ServerId, upto: WriteId, details: &mut Vec<Detail>) -> Cause {
        let server = self.server_mut(id);
        let before = server.disk.synced();
        let durable = server.disk.end_sync(upto);
        let after = server.disk.synced();
        details.extend(durable.into_iter().map(|entry| Detail::Durable { server: id, entry }));
        if self.options.sync_report == Span::ZERO {
            self.deliver_event(id, Event::Durable(upto), details);
        } else {
            self.event_queue.add(self.now + self.options.sync_report, Scheduled::SyncReport(id, upto));
        }
        self.begin_sync(id);
        Cause::Synced { server: id, upto: (after != before).then_some(after) }
    }
}

/// Message delivery.
impl Sim {
    fn deliver(&mut self, id: MessageId, details: &mut Vec<Detail>) -> Cause {
        let Some(flight) = self.network.arrive(id) else { return self.held(id) };
        let message = flight.info();
        if let Some(why) = flight.loss.or_else(|| self.loss_at_arrival(&flight)) {
            return Cause::Lost { message, why };
        }
        match (flight.from, flight.to, flight.content) {
            (Endpoint::Server(from), Endpoint::Server(to), Content::Message(message)) => {
                self.deliver_event(to, Event::Receive { from, message }, details);
            }
            (Endpoint::Client(client), Endpoint::Server(to), Content::Request(request)) => {
                self.deliver_event(to, Event::Request { client, request }, details);
            }
            (Endpoint::Client(client), Endpoint::Server(to), Content::Read { number, latest, target }) => {
                self.deliver_event(to, Event::Read { client, number, latest, target }, details);
            }
            (Endpoint::Server(server), Endpoint::Client(client), Content::Reply { ask, reply }) => {
                self.client_receives(client, server, ask, reply, details);
            }
            _ => unreachable!("clients get replies, servers get the rest"),
        }
        Cause::Arrived(message)
    }

    fn held(&self, id: MessageId) -> Cause {
        let flight = self.network.flight(id).expect("every scheduled message is in flight");
        Cause::Held(flight.info())
    }

    /// Whether a message that has reached its destination is lost there, and why.
    fn loss_at_arrival(&mut self, flight: &Flight) -> Option<Loss> {
        match flight.to {
            Endpoint::Server(id) => (!self.is_up(id)).then_some(Loss::Down),
            Endpoint::Client(id) => {
                // An "accepted" reply is not dropped, because it does not carry the outcome.
                let is_answer = flight.content.kind() == model::frame::MessageKind::Answer
                    && !matches!(flight.content, Content::Reply { reply: Reply::Accepted, .. });
                let client = self.client_mut(id)?;
                let lost = is_answer && client.loses_next_answer;
                client.loses_next_answer &= !lost;
                lost.then_some(Loss::AnswerLost)
            }
        }
    }
}
