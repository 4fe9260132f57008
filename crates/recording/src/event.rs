//! What a server knew at one moment.

use model::frame::{MessageKind, Role};

/// A server, as an index into the names of the log.
pub type Member = u8;

/// A set of servers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Members(u64);

impl Members {
    /// How many servers a recording can have.
    pub const MAX: usize = 64;

    pub fn add(&mut self, member: Member) {
        self.0 |= 1 << member;
    }

    pub fn join(&mut self, others: Members) {
        self.0 |= others.0;
    }

    pub fn without(self, others: Members) -> Members {
        Members(self.0 & !others.0)
    }

    pub fn has(self, member: Member) -> bool {
        self.0 & (1 << member) != 0
    }

    pub fn overlaps(self, others: Members) -> bool {
        self.0 & others.0 != 0
    }

    pub fn count(self) -> u32 {
        self.0.count_ones()
    }
}

impl FromIterator<Member> for Members {
    fn from_iter<I: IntoIterator<Item = Member>>(members: I) -> Members {
        let mut set = Members::default();
        members.into_iter().for_each(|member| set.add(member));
        set
    }
}

/// What a server knew at one moment, and the message that it was sending or had just received.
#[derive(Clone, Debug, PartialEq)]
pub struct Event {
    /// In microseconds.
    pub at: i64,
    /// An index into the files of the log, and the number of the line.
    pub place: (u16, u32),
    pub server: Member,
    pub kind: Kind,
    pub role: Role,
    pub term: u64,
    pub vote: Option<Member>,
    /// Absent if the file does not tell, as the next one.
    pub commit: Option<u64>,
    /// The index of the last entry of its log.
    pub last: Option<u64>,
    /// Who votes now, as far as the file tells.
    pub voters: Members,
    /// Whom it follows, if the file tells.
    pub leader: Option<Member>,
    pub message: Option<Message>,
    pub trouble: Option<Trouble>,
    /// Another server says so, in its own file.
    pub is_hearsay: bool,
}

impl Event {
    /// Everybody whom this line connects.
    pub fn named(&self) -> Members {
        let ends = self.message.iter().flat_map(|message| [message.from, message.to]);
        let others = [self.vote, self.leader, self.trouble.and_then(|trouble| trouble.other)];
        let mut named: Members = ends.chain(others.into_iter().flatten()).chain([self.server]).collect();
        named.join(self.voters);
        named
    }

    /// The candidate that got a vote, according to this line. The state may have moved on; the answer has not.
    pub fn votes_for(&self) -> Option<Member> {
        let answer = self.message.filter(|message| self.kind == Kind::Sends && message.grants_vote());
        answer.map(|answer| answer.to).or(self.vote)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The server has just started. etcd reports this before it has loaded its term and vote from disk.
    Starts,
    /// Something happened that no message has caused, such as a timeout.
    Begins,
    Sends,
    /// The message has not had an effect yet.
    Receives,
    /// Only the state, after it has changed.
    Knows,
}

/// What a server says of its troubles. It explains why another one leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trouble<Server = Member> {
    pub kind: TroubleKind,
    /// In microseconds, if the file tells.
    pub lasts: Option<i64>,
    pub other: Option<Server>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TroubleKind {
    SlowDisk,
    SlowRequest,
    /// It leads, and sends its heartbeats too late.
    LateHeartbeat,
    /// It hears nothing from a leader, and wants to be elected.
    Silence,
    /// It leads, and steps down because too few answer.
    NoMajority,
    LosesPeer,
    /// It follows this leader no more.
    LosesLeader,
    /// Somebody wants another leader.
    HandsOver,
    /// The other end of that.
    IsAsked,
    /// It was meant to lead whenever it can.
    IsPreferred,
    /// Somebody stops it.
    Stops,
}

impl TroubleKind {
    /// As in the keys of texts.
    pub fn name(self) -> &'static str {
        match self {
            TroubleKind::SlowDisk => "slow-disk",
            TroubleKind::SlowRequest => "slow-request",
            TroubleKind::LateHeartbeat => "late-heartbeat",
            TroubleKind::Silence => "silence",
            TroubleKind::NoMajority => "no-majority",
            TroubleKind::LosesPeer => "loses-peer",
            TroubleKind::LosesLeader => "loses-leader",
            TroubleKind::HandsOver => "hands-over",
            TroubleKind::IsAsked => "is-asked",
            TroubleKind::IsPreferred => "is-preferred",
            TroubleKind::Stops => "stops",
        }
    }
}

/// The facts by which a received message is recognized as one that was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Message {
    pub from: Member,
    pub to: Member,
    /// Counts the messages of the sender. 0 if the file has no numbers.
    pub id: u64,
    pub kind: MessageKind,
    pub term: u64,
    /// An append follows this entry. In an answer, everything up to here matches.
    pub index: u64,
    pub entries: u64,
    pub is_refused: bool,
}

impl Message {
    pub fn is_from_leader(self) -> bool {
        matches!(self.kind, MessageKind::Append | MessageKind::Heartbeat | MessageKind::Snapshot)
    }

    pub fn grants_vote(self) -> bool {
        let is_vote = self.kind == MessageKind::VoteAnswer && !self.is_refused;
        is_vote && self.term > 0 && self.from != self.to
    }

    /// Up to which entry an answer says that its sender has the leader's log.
    pub fn confirms(self) -> u64 {
        let is_yes = self.kind == MessageKind::AppendAnswer && !self.is_refused;
        if is_yes { self.index.saturating_add(self.entries) } else { 0 }
    }

    /// Sender and receiver write the same values, so we can pair their lines. A number alone is enough.
    pub fn mark(self) -> Message {
        match self.id {
            0 => self,
            _ => Message {
                kind: MessageKind::Append,
                term: 0,
                index: 0,
                entries: 0,
                is_refused: false,
                ..self
            },
        }
    }
}
