//! An explicit-state model checker that explores every ordering of events in a small cluster.
//!
//! Three or four servers run the same code as on the page. From each state, the search takes every
//! possible step: a message arrives, an election starts, a write becomes durable, or a server crashes,
//! restarts, joins or leaves. Messages stay in the network forever, which models loss, delay,
//! duplication and reordering. [`Limits`] keeps the state space finite.
//!
//! A server's reaction depends only on its own state and the event, so [`Explorer`] computes each
//! reaction once and caches it.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::hash::Hash;
use std::rc::Rc;

use model::ids::{Ask, ClientId, RequestNumber, ServerId, WriteId};
use model::rules::Rules;
use model::shop::{Item, Owner};
use model::stable_hash::stable_hash;
use model::time::{Span, Time};

use raft::shop::{Goods, Shop, Trade};
use raft::{Change, Config, Effect, Entry, Event, Message, Node, Outbox, Reply, Request, Role, TimerKind};
use simulation::sim::Disk;

/// The maximum number of servers. Unused ones are never started.
const MACHINES: usize = 4;
const CUSTOMER: ClientId = ClientId::of_customer(1);

/// Bounds on how often each kind of step may occur in a run. Every run starts with A as the leader.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Limits {
    /// The initial number of members. With three, the fourth server can join.
    pub servers: u8,
    pub joins: u8,
    pub leaves: u8,
    pub elections: u8,
    pub crashes: u8,
    /// The number of purchase requests sent to a leader. Requesting the same item again counts as a
    /// retry.
    pub requests: u8,
    /// The number of times that a timer other than the election timer may fire.
    pub heartbeats: u8,
    /// Whether syncs are separate steps, so that a crash can lose unsynced writes.
    pub slow_disks: bool,
    /// Whether responses between servers can be delayed or lost like other messages. Otherwise they
    /// arrive immediately, which shrinks the state space enough to allow more elections.
    pub slow_answers: bool,
    /// The maximum number of entries per append message.
    pub entries_per_append: u16,
}

/// A state transition at one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Transition {
    /// The message with this ID arrives. IDs are assigned in the order in which messages were first
    /// sent.
    Receive(usize),
    TimeOut(TimerKind),
    /// The oldest write becomes durable.
    Sync,
    Crash,
    Restart,
    Buy(Item),
    Change(Change),
}

#[derive(Clone, Debug)]
pub struct Exploration {
    /// The number of distinct states found.
    pub states: usize,
    /// Whether the whole state space was explored.
    pub is_complete: bool,
    /// A broken promise and the shortest sequence of steps that breaks it.
    pub counterexample: Option<(&'static str, Vec<(ServerId, Transition)>)>,
}

/// Explores the state space breadth-first, stopping at the first violation or after `max_states` states.
pub fn explore(limits: Limits, rules: Rules, max_states: usize) -> Exploration {
    let mut explorer = Explorer { rules, limits, ..Explorer::default() };
    let mut states = vec![Visited { state: explorer.initial_state(), parent: None }];
    let mut seen = BTreeSet::from([stable_hash(&states[0].state)]);
    let mut here = 0;
    while here < states.len() && states.len() < max_states {
        let state = states[here].state.clone();
        for (server, step) in explorer.steps(&state) {
            match explorer.after(&state, server, step) {
                Ok(Some(after)) if seen.insert(stable_hash(&after)) => {
                    states.push(Visited { state: after, parent: Some((here, server, step)) });
                }
                Ok(_) => {}
                Err(promise) => {
                    let last = Some((here, server, step));
                    let path = std::iter::successors(last, |(before, ..)| states[*before].parent);
                    let mut path: Vec<_> = path.map(|(_, server, step)| (server, step)).collect();
                    path.reverse();
                    return Exploration {
                        states: states.len(),
                        is_complete: false,
                        counterexample: Some((promise, path)),
                    };
                }
            }
        }
        here += 1;
    }
    Exploration { states: states.len(), is_complete: here == states.len(), counterexample: None }
}

struct Visited {
    state: State,
    /// The index of the parent state, and the step that led from it to this one.
    parent: Option<(usize, ServerId, Transition)>,
}

/// The global state. Servers, messages and logs are stored as IDs interned by [`Explorer`].
#[derive(Clone, PartialEq, Eq, Hash)]
struct State {
    servers: [usize; MACHINES],
    /// All messages that were ever sent.
    network: BTreeSet<usize>,
    remaining: Limits,
    /// The leader of each term.
    leaders: BTreeMap<u64, ServerId>,
    /// The ID of the longest log prefix that any server has considered committed. These entries must
    /// never change.
    committed: usize,
}

#[derive(Clone, Hash)]
struct Server {
    /// `None` while the server is down.
    node: Option<Node>,
    disk: Disk,
    /// The writes that are not durable yet, oldest first.
    unsynced: VecDeque<WriteId>,
    timers: BTreeSet<TimerKind>,
}

impl Server {
    fn down(disk: Disk) -> Server {
        Server { node: None, disk, unsynced: VecDeque::new(), timers: BTreeSet::new() }
    }
}

#[derive(Clone, Hash)]
struct Sent {
    from: ServerId,
    to: ServerId,
    message: Message,
}

/// The effect of a step on a server.
#[derive(Default)]
struct Reaction {
    /// The ID of the server's resulting state.
    server: usize,
    sent: Vec<usize>,
    /// The requests whose outcome the server sent to the client.
    answered: Vec<RequestNumber>,
    refuses_to_start: bool,
}

/// Interns values: each distinct value gets an integer ID, which keeps states small and fast to compare.
struct Interner<T> {
    all: Vec<T>,
    numbers: BTreeMap<u64, usize>,
}

impl<T> Default for Interner<T> {
    fn default() -> Self {
        Interner { all: Vec::new(), numbers: BTreeMap::new() }
    }
}

impl<T: Hash> Interner<T> {
    fn intern(&mut self, value: T) -> usize {
        *self.numbers.entry(stable_hash(&value)).or_insert_with(|| {
            self.all.push(value);
            self.all.len() - 1
        })
    }
}

#[derive(Default)]
struct Explorer {
    rules: Rules,
    limits: Limits,
    servers: Interner<Server>,
    messages: Interner<Sent>,
    logs: Interner<Vec<Entry>>,
    reactions: BTreeMap<(usize, Transition, bool), Rc<Reaction>>,
}

impl Explorer {
    /// Builds the initial state, in which A is the leader and no messages are in flight.
    fn initial_state(&mut self) -> State {
        let limits = self.limits;
        let server = |id| Server::down(Disk::new(id));
        let mut state = State {
            servers: std::array::from_fn(|id| self.servers.intern(server(ServerId::new(id as u8)))),
            network: BTreeSet::new(),
            remaining: Limits { elections: 1, slow_disks: false, slow_answers: true, ..limits },
            leaders: BTreeMap::new(),
            committed: self.logs.intern(Vec::new()),
        };
        let begins = self.machines().map(|id| (id, Transition::Restart));
        let mut next: VecDeque<_> =
            begins.chain([(ServerId::new(0), Transition::TimeOut(TimerKind::Election))]).collect();
        while let Some((server, step)) = next.pop_front() {
            let Some(after) = self.after(&state, server, step).expect("nothing can go wrong yet") else {
                continue;
            };
            state = after;
            let sent = std::mem::take(&mut state.network);
            next.extend(
                sent.into_iter().map(|message| (self.messages.all[message].to, Transition::Receive(message))),
            );
        }
        State { remaining: limits, ..state }
    }

    /// The initial members, plus the server that may join.
    fn machines(&self) -> impl Iterator<Item = ServerId> + use<> {
        ServerId::all(self.limits.servers + self.limits.joins)
    }

    fn steps(&self, state: &State) -> Vec<(ServerId, Transition)> {
        let receive = |message: &usize| (self.messages.all[*message].to, Transition::Receive(*message));
        let mut steps: Vec<_> = state.network.iter().map(receive).collect();
        for (id, number) in self.machines().zip(state.servers) {
            let server = &self.servers.all[number];
            let Some(node) = &server.node else {
                steps.push((id, Transition::Restart));
                continue;
            };
            let may_fire = |timer: &&TimerKind| match timer {
                TimerKind::Election => state.remaining.elections > 0,
                _ => state.remaining.heartbeats > 0,
            };
            steps
                .extend(server.timers.iter().filter(may_fire).map(|timer| (id, Transition::TimeOut(*timer))));
            steps.extend((!server.unsynced.is_empty()).then_some((id, Transition::Sync)));
            steps.extend((state.remaining.crashes > 0).then_some((id, Transition::Crash)));
            if matches!(node.role(), Role::Leader(_)) && state.remaining.requests > 0 {
                steps.extend(Item::ALL.map(|item| (id, Transition::Buy(item))));
            }
            if matches!(node.role(), Role::Leader(_)) {
                steps.extend(
                    self.changes(node, &state.remaining).map(|change| (id, Transition::Change(change))),
                );
            }
        }
        steps
    }

    /// The membership changes that can still be requested from this leader.
    fn changes(&self, leader: &Node, remaining: &Limits) -> impl Iterator<Item = Change> {
        let newcomer = (remaining.joins > 0).then_some(Change::Add(ServerId::new(self.limits.servers)));
        let leaves = remaining.leaves > 0;
        newcomer.into_iter().chain(leader.members().iter().filter(move |_| leaves).map(Change::Remove))
    }

    /// Returns the state after a step, or `None` if the step changes nothing. The error describes a
    /// broken promise.
    fn after(
        &mut self,
        state: &State,
        id: ServerId,
        step: Transition,
    ) -> Result<Option<State>, &'static str> {
        let mut next = self.apply_step(state.clone(), id, step)?;
        if let Transition::Receive(message) = step
            && !state.remaining.slow_answers
        {
            let asked = self.messages.all[message].from;
            let is_answer = |message: &&usize| self.messages.all[**message].to == asked;
            let answers: Vec<usize> =
                next.network.difference(&state.network).filter(is_answer).copied().collect();
            for answer in answers {
                next.network.remove(&answer);
                next = self.apply_step(next, asked, Transition::Receive(answer))?;
            }
        }
        Ok((next != *state).then_some(next))
    }

    /// Applies one step to a server, charges it against the limits and checks the promises.
    fn apply_step(
        &mut self,
        mut state: State,
        id: ServerId,
        step: Transition,
    ) -> Result<State, &'static str> {
        let index = usize::from(id.index());
        let key = (state.servers[index], step, state.remaining.slow_disks);
        let reaction = match self.reactions.get(&key) {
            Some(known) => Rc::clone(known),
            None => {
                let reaction = Rc::new(self.react(id, key.0, step, key.2));
                self.reactions.insert(key, Rc::clone(&reaction));
                reaction
            }
        };
        match step {
            Transition::TimeOut(TimerKind::Election) => state.remaining.elections -= 1,
            Transition::TimeOut(_) => state.remaining.heartbeats -= 1,
            Transition::Crash => state.remaining.crashes -= 1,
            Transition::Buy(_) => state.remaining.requests -= 1,
            Transition::Change(Change::Add(_)) => state.remaining.joins -= 1,
            Transition::Change(Change::Remove(_)) => state.remaining.leaves -= 1,
            Transition::Receive(_) | Transition::Sync | Transition::Restart => {}
        }
        state.network.extend(&reaction.sent);
        if state.servers[index] != reaction.server {
            state.servers[index] = reaction.server;
            self.check(&mut state, id)?;
        }
        let committed = &self.logs.all[state.committed];
        let is_committed = |number| committed.iter().any(|entry| entry.payload.is_request(CUSTOMER, number));
        if !reaction.answered.iter().copied().all(is_committed) {
            return Err("a customer was told of a purchase that was not committed");
        }
        if reaction.refuses_to_start {
            return Err("a healthy server refuses to start");
        }
        Ok(state)
    }

    /// Checks the promises that this server's last step could have broken.
    fn check(&mut self, state: &mut State, id: ServerId) -> Result<(), &'static str> {
        let server = &self.servers.all[state.servers[usize::from(id.index())]];
        let Some(node) = &server.node else { return Ok(()) };
        let log = node.log().entries_from(node.log().start().index.next());
        let known = &self.logs.all[state.committed];
        if let Role::Leader(_) = node.role() {
            let term = node.term();
            let is_newest = state.leaders.keys().all(|earlier| *earlier < term.0);
            if *state.leaders.entry(term.0).or_insert(id) != id {
                return Err("two leaders in one term");
            }
            // Only the newest leader must hold all committed entries. Late votes can elect a stale
            // leader after its successor has already committed more.
            if is_newest && !known.iter().all(|entry| log.contains(entry)) {
                return Err("a committed entry was lost");
            }
        }
        let customer = &node.shop().accounts()[&Owner::Customer(1)];
        if Item::ALL.iter().any(|item| customer.count(*item) > 1) {
            return Err("one order was applied twice");
        }
        let own = log.get(..node.commit_index().max(node.last_applied()).0 as usize);
        if own.is_none_or(|own| own.iter().zip(known).any(|(own, known)| own != known)) {
            return Err("a committed entry was lost");
        }
        if let Some(own) = own.filter(|own| own.len() > known.len()) {
            state.committed = self.logs.intern(own.to_vec());
        }
        Ok(())
    }

    fn react(&mut self, id: ServerId, before: usize, step: Transition, slow_disk: bool) -> Reaction {
        let mut server = self.servers.all[before].clone();
        let mut reaction = Reaction::default();
        let event = match step {
            Transition::Receive(message) => {
                let Sent { from, message, .. } = self.messages.all[message].clone();
                Some(Event::Receive { from, message })
            }
            Transition::TimeOut(timer) => {
                server.timers.remove(&timer);
                Some(Event::Timer(timer))
            }
            Transition::Sync => None,
            Transition::Crash => {
                server.disk.crash();
                server = Server::down(server.disk);
                None
            }
            Transition::Restart => {
                server.node = Some(Node::new(self.config(id), Shop::open(1, 100_000, 10)));
                Some(Event::Restart(server.disk.stored().clone()))
            }
            Transition::Buy(item) => {
                let request = Request {
                    number: RequestNumber(if item == Item::LegendarySword { 1 } else { 2 }),
                    first_outstanding: RequestNumber(1),
                    trade: Trade::Buy(Goods { item, count: 1 }),
                };
                Some(Event::Request { client: CUSTOMER, request })
            }
            Transition::Change(change) => Some(Event::Change(change)),
        };
        if let Some(event) = event {
            self.handle(id, &mut server, event, &mut reaction);
        }
        // A fast disk completes all writes at once.
        let writes = if slow_disk { usize::from(step == Transition::Sync) } else { usize::MAX };
        for _ in 0..writes {
            let Some(write) = server.unsynced.pop_front() else { break };
            server.disk.end_sync(write);
            self.handle(id, &mut server, Event::Durable(write), &mut reaction);
        }
        reaction.server = self.servers.intern(server);
        reaction
    }

    fn handle(&mut self, id: ServerId, server: &mut Server, event: Event, reaction: &mut Reaction) {
        let Some(node) = &mut server.node else { return };
        let mut out = Outbox::new();
        node.handle(Time::ZERO, event, &mut out);
        for effect in out.drain() {
            match effect {
                Effect::Persist { id, write } => {
                    server.disk.write(id, write);
                    server.unsynced.push_back(id);
                }
                Effect::Send { to, message } => {
                    reaction.sent.push(self.messages.intern(Sent { from: id, to, message }));
                }
                // Fire this timer immediately, so that a server never refuses a vote because it recently
                // heard from a leader. That is the worst case.
                Effect::SetTimer { kind: TimerKind::LeaderSilent, .. } => {
                    node.handle(Time::ZERO, Event::Timer(TimerKind::LeaderSilent), &mut Outbox::new());
                }
                Effect::SetTimer { kind, .. } => _ = server.timers.insert(kind),
                Effect::StopTimer(kind) => _ = server.timers.remove(&kind),
                Effect::Reply { ask: Ask::Request(number), reply: Reply::Outcome(_), .. } => {
                    reaction.answered.push(number);
                }
                Effect::Reply { .. } | Effect::Note(_) => {}
                Effect::Halt => reaction.refuses_to_start = true,
            }
        }
    }

    fn config(&self, id: ServerId) -> Config {
        Config {
            id,
            servers: self.limits.servers,
            heartbeat_interval: Span::from_ms(200),
            election_timeout: Span::from_ms(1_000),
            entries_per_append: self.limits.entries_per_append,
            queue_time: Span::ZERO,
            queue_limit: 64,
            tells_accepted: false,
            snapshot_every: 0,
            session_timeout: Span::from_ms(60_000),
            rules: self.rules,
        }
    }
}
