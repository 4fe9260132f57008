//! A harness for testing one Raft server without the simulation. The test acts as the rest of the
//! cluster: it passes in events and inspects the resulting effects.
//!
//! Writes become durable immediately, unless the test sets `slow_disk`.

use std::collections::VecDeque;

use model::ids::{ClientId, EntryId, Index, ReadNumber, RequestNumber, ServerId, Term, WriteId};
use model::rules::Rules;
use model::shop::Item;
use model::time::{Span, Time};
use raft::shop::{Goods, Shop, Trade};
use raft::{
    AppendResult, Body, Config, Effect, Entry, Event, Message, Node, Note, Outbox, Payload, PreVoteRound,
    Record, Recovered, Reply, Request, Role, TimerKind, Write,
};

/// The round of all pre-votes, unless the test sets `now`.
pub(crate) const ROUND: PreVoteRound = PreVoteRound(Time::ZERO);

/// The shortest election timeout.
pub(crate) const ELECTION: Span = Span::from_ms(1_000);

/// The time between two heartbeats.
pub(crate) const HEARTBEAT: Span = Span::from_ms(200);

const CUSTOMER: ClientId = ClientId::of_customer(1);

/// The content of a server's disk when it starts.
#[derive(Clone, Copy, Default)]
pub(crate) struct Disk<'a> {
    pub term: u64,
    pub voted_for: Option<ServerId>,
    /// The term of each entry, in order.
    pub log: &'a [u64],
    /// The number of entries at the end of the log that are not synced.
    pub unsynced: u64,
    /// Sets `slow_disk` from the start.
    pub slow: bool,
}

/// A server and the effects that the test has not inspected yet. The `take_…` methods return and clear
/// them.
pub(crate) struct Server {
    pub node: Node,
    pub now: Time,
    /// Nothing becomes durable before the test calls [`Server::sync`].
    pub slow_disk: bool,
    /// Pending writes, oldest first.
    unsynced: VecDeque<WriteId>,
    sent: Vec<(ServerId, Message)>,
    notes: Vec<Note>,
    writes: Vec<Write>,
    timers: Vec<(TimerKind, (Span, Span))>,
    replies: Vec<Reply>,
}

impl Server {
    /// Server A of a new cluster.
    pub(crate) fn new(servers: u8) -> Server {
        Server::start('A', servers, Disk::default())
    }

    pub(crate) fn start(letter: char, servers: u8, disk: Disk) -> Server {
        Server::start_with(Server::config(letter, servers), disk)
    }

    pub(crate) fn config(letter: char, servers: u8) -> Config {
        Config {
            id: id(letter),
            servers,
            heartbeat_interval: HEARTBEAT,
            election_timeout: ELECTION,
            entries_per_append: 64,
            queue_time: Span::ZERO,
            queue_limit: 64,
            tells_accepted: false,
            snapshot_every: 0,
            session_timeout: Span::from_ms(60_000),
            rules: Rules::default(),
        }
    }

    pub(crate) fn start_with(config: Config, disk: Disk) -> Server {
        let mut server = Server {
            node: Node::new(config, Shop::open(1, 100_000, 10)),
            now: Time::ZERO,
            slow_disk: disk.slow,
            unsynced: VecDeque::new(),
            sent: Vec::new(),
            notes: Vec::new(),
            writes: Vec::new(),
            timers: Vec::new(),
            replies: Vec::new(),
        };
        server.handle(Event::Restart(Recovered {
            identity: Some(config.id),
            term: Term(disk.term),
            voted_for: disk.voted_for,
            records: entries(1, disk.log).into_iter().map(Record::of).collect(),
            synced: Index(disk.log.len() as u64 - disk.unsynced),
            ..Recovered::default()
        }));
        server
    }

    fn handle(&mut self, event: Event) {
        self.handle_without_sync(event);
        if !self.slow_disk {
            self.sync();
        }
    }

    fn handle_without_sync(&mut self, event: Event) {
        let mut out = Outbox::new();
        self.node.handle(self.now, event, &mut out);
        for effect in out.drain() {
            self.perform(effect);
        }
    }

    fn perform(&mut self, effect: Effect) {
        match effect {
            Effect::Persist { id, write } => {
                self.unsynced.push_back(id);
                self.writes.push(write);
            }
            Effect::Send { to, message } => self.sent.push((to, message)),
            Effect::SetTimer { kind, between } => self.timers.push((kind, between)),
            Effect::Reply { reply, .. } => self.replies.push(reply),
            Effect::Note(note) => self.notes.push(note),
            Effect::StopTimer(_) => {}
            Effect::Halt => panic!("{} refuses to start", self.node.config().id),
        }
    }

    /// Makes all writes durable.
    pub(crate) fn sync(&mut self) {
        while !self.unsynced.is_empty() {
            self.sync_oldest();
        }
    }

    /// Makes the oldest write durable.
    pub(crate) fn sync_oldest(&mut self) {
        let write = self.unsynced.pop_front().expect("a write is on its way to the disk");
        self.handle_without_sync(Event::Durable(write));
    }

    pub(crate) fn receive(&mut self, from: char, term: u64, body: Body) {
        self.receive_message(id(from), Message { term: Term(term), body });
    }

    pub(crate) fn receive_message(&mut self, from: ServerId, message: Message) {
        self.handle(Event::Receive { from, message });
    }

    pub(crate) fn fire(&mut self, timer: TimerKind) {
        self.handle(Event::Timer(timer));
    }

    /// Fires the election timeout and grants all pre-votes.
    pub(crate) fn campaign(&mut self) {
        self.fire(TimerKind::Election);
        let term = self.node.term();
        for peer in self.peers() {
            let body = Body::PreVoteReply { granted: true, asked: term, round: ROUND };
            self.receive_message(peer, Message { term, body });
        }
        // A server without peers has won already.
        assert!(matches!(self.node.role(), Role::Candidate(_) | Role::Leader(_)), "it campaigns");
    }

    /// Starts a campaign and grants all votes.
    pub(crate) fn win_election(&mut self) {
        self.campaign();
        for peer in self.peers() {
            let message = Message { term: self.node.term(), body: Body::RequestVoteReply { granted: true } };
            self.receive_message(peer, message);
        }
        assert!(matches!(self.node.role(), Role::Leader(_)), "it leads");
    }

    /// Delivers a follower's acknowledgment of the log up to `upto`.
    pub(crate) fn receive_ack(&mut self, from: char, upto: u64) {
        let body = Body::AppendEntriesReply(AppendResult::Matched { upto: Index(upto) });
        self.receive(from, self.node.term().0, body);
    }

    /// Delivers a request to buy a sword.
    pub(crate) fn receive_request(&mut self, number: u64) {
        let trade = Trade::Buy(Goods { item: Item::LegendarySword, count: 1 });
        let request = Request { number: RequestNumber(number), first_outstanding: RequestNumber(1), trade };
        self.handle(Event::Request { client: CUSTOMER, request });
    }

    /// Delivers a read request for the latest account value.
    pub(crate) fn receive_read(&mut self) {
        self.handle(Event::Read {
            client: CUSTOMER,
            number: ReadNumber(1),
            latest: true,
            target: Default::default(),
        });
    }

    pub(crate) fn peers(&self) -> Vec<ServerId> {
        self.node.members().iter().filter(|peer| *peer != self.node.config().id).collect()
    }

    pub(crate) fn take_messages(&mut self) -> Vec<(ServerId, Message)> {
        std::mem::take(&mut self.sent)
    }

    /// Takes the sent messages, each with its receiver's letter.
    pub(crate) fn take_sent(&mut self) -> Vec<(char, Body)> {
        self.take_messages().into_iter().map(|(to, message)| (to.letter(), message.body)).collect()
    }

    /// Takes the only sent message, as receiver, term and body.
    pub(crate) fn take_only_message(&mut self) -> (char, u64, Body) {
        let mut sent = self.take_messages();
        assert_eq!(sent.len(), 1, "one message: {sent:?}");
        let (to, message) = sent.remove(0);
        (to.letter(), message.term.0, message.body)
    }

    pub(crate) fn take_notes(&mut self) -> Vec<Note> {
        std::mem::take(&mut self.notes)
    }

    /// Returns the applied entries. This clears all notes.
    pub(crate) fn take_applied(&mut self) -> Vec<EntryId> {
        let applied = |note| if let Note::Applies { entry, .. } = note { Some(entry.id) } else { None };
        self.take_notes().into_iter().filter_map(applied).collect()
    }

    pub(crate) fn take_writes(&mut self) -> Vec<Write> {
        std::mem::take(&mut self.writes)
    }

    /// Returns the duration ranges of the timers of one kind that were set. This clears the timers of
    /// all kinds.
    pub(crate) fn take_timers(&mut self, wanted: TimerKind) -> Vec<(Span, Span)> {
        let timers = std::mem::take(&mut self.timers);
        timers.into_iter().filter(|(kind, _)| *kind == wanted).map(|(_, between)| between).collect()
    }

    pub(crate) fn take_replies(&mut self) -> Vec<Reply> {
        std::mem::take(&mut self.replies)
    }

    /// The term of each log entry.
    pub(crate) fn log(&self) -> Vec<u64> {
        self.node.log().entries_from(Index(1)).iter().map(|entry| entry.id.term.0).collect()
    }

    pub(crate) fn term(&self) -> u64 {
        self.node.term().0
    }

    pub(crate) fn commit_index(&self) -> u64 {
        self.node.commit_index().0
    }

    pub(crate) fn role(&self) -> &'static str {
        match self.node.role() {
            Role::Follower(_) => "follower",
            Role::PreCandidate(_) => "pre-candidate",
            Role::Candidate(_) => "candidate",
            Role::Leader(_) => "leader",
        }
    }
}

pub(crate) fn id(letter: char) -> ServerId {
    letter.to_string().parse().expect("servers are A to I")
}

/// (0, 0) is the start that all logs share.
pub(crate) const fn entry_id(term: u64, index: u64) -> EntryId {
    EntryId { term: Term(term), index: Index(index) }
}

/// The last entry of a log with these terms.
pub(crate) fn last_of(log: &[u64]) -> EntryId {
    entry_id(log.last().copied().unwrap_or(0), log.len() as u64)
}

/// Builds empty entries of these terms, starting at index `first`.
pub(crate) fn entries(first: u64, terms: &[u64]) -> Vec<Entry> {
    let empty = |(term, index): (&u64, u64)| Entry {
        id: entry_id(*term, index),
        stamp: Time::ZERO,
        payload: Payload::Empty,
    };
    terms.iter().zip(first..).map(empty).collect()
}

/// An append of entries with these terms after `prev`, from a leader that has committed up to
/// `commit_index`.
pub(crate) fn append(prev: EntryId, terms: &[u64], commit_index: u64) -> Body {
    Body::AppendEntries {
        prev,
        entries: entries(prev.index.0 + 1, terms),
        leader_commit: Index(commit_index),
    }
}
