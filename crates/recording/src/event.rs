//! The common representation of all input formats. The parsers turn each relevant line into an `Event`,
//! a snapshot of one server's state, and the analysis works only on these.

use model::frame::{MessageKind, Role};

/// Lines of one server within this time describe the same moment. Some logs have only whole seconds.
pub(crate) const SAME_MOMENT_US: i64 = 2_000_000;

/// A server, as an index into `Log::names`.
pub(crate) type Member = u8;

/// A set of servers, as a bit mask.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Members(u64);

impl Members {
    /// The maximum number of servers in a recording.
    pub(crate) const MAX: usize = 64;

    pub(crate) fn add(&mut self, member: Member) {
        self.0 |= 1 << member;
    }

    pub(crate) fn join(&mut self, others: Members) {
        self.0 |= others.0;
    }

    pub(crate) fn without(self, others: Members) -> Members {
        Members(self.0 & !others.0)
    }

    pub(crate) fn has(self, member: Member) -> bool {
        self.0 & (1 << member) != 0
    }

    pub(crate) fn overlaps(self, others: Members) -> bool {
        self.0 & others.0 != 0
    }

    pub(crate) fn count(self) -> u32 {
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

/// A server's state at one point in time, with the message that it was sending or had just received.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Event {
    /// The timestamp, in microseconds.
    pub at: i64,
    /// Without one, `at` only places the line among the others.
    pub has_timestamp: bool,
    /// The source position: an index into `Log::files`, and the line number.
    pub position: (u16, u32),
    pub server: Member,
    pub kind: Kind,
    pub role: Role,
    pub term: u64,
    pub vote: Option<Member>,
    /// The commit index, if the line gives it.
    pub commit: Option<u64>,
    /// The index of the last log entry, if the line gives it.
    pub last: Option<u64>,
    /// The current voters. Empty if the file does not name them.
    pub voters: Members,
    /// The leader that this server follows, if the file names it.
    pub leader: Option<Member>,
    pub message: Option<Message>,
    pub symptom: Option<Symptom>,
    pub hint: Option<Hint>,
    /// The role as this line of a vendor log states it, whereas `role` may be carried over from earlier lines.
    pub standing: Option<Standing>,
    /// A vendor log's line itself gives the term. Otherwise `term` is only a lower bound.
    pub states_term: bool,
    /// A vendor log's line does not show who wrote it, and is only taken for that of its file's server.
    pub is_writer_guessed: bool,
    /// The event was inferred, usually from another server's file.
    pub is_inferred: bool,
}

impl Event {
    /// Returns a state change that is inferred from this event. It has no line, so it states nothing itself.
    pub(crate) fn inferred_state_change(&self) -> Event {
        Event {
            kind: Kind::StateChange,
            message: None,
            symptom: None,
            hint: None,
            standing: None,
            states_term: false,
            is_inferred: true,
            ..self.clone()
        }
    }

    /// Whether a vendor log's line says anything about leadership or trouble.
    pub(crate) fn is_news(&self) -> bool {
        self.standing.is_some() || self.symptom.is_some() || self.hint.is_some()
    }

    /// Returns all servers that this event mentions, including its own.
    pub(crate) fn mentioned_servers(&self) -> Members {
        let ends = self.message.iter().flat_map(|message| [message.from, message.to]);
        let named = self.hint.and_then(|hint| hint.server().copied());
        let others = [self.vote, self.leader, named, self.symptom.and_then(|symptom| symptom.other)];
        let mut mentioned_servers: Members =
            ends.chain(others.into_iter().flatten()).chain([self.server]).collect();
        mentioned_servers.join(self.voters);
        mentioned_servers
    }

    /// The other server that this line shows to be the leader.
    pub(crate) fn named_leader(&self) -> Option<Member> {
        match self.hint? {
            Hint::Leader(leader) => Some(leader),
            Hint::StepsDown => self.leader.filter(|leader| *leader != self.server),
            _ => None,
        }
    }

    /// The leader that this line shows, with its term. That is 0 if the line does not give it.
    pub(crate) fn shown_leader(&self) -> Option<(Member, u64)> {
        if matches!(self.standing, Some(Standing::Wins | Standing::Leads)) {
            return Some((self.server, if self.states_term { self.term } else { 0 }));
        }
        let leader = self.named_leader()?;
        Some((leader, if self.states_term && self.leader == Some(leader) { self.term } else { 0 }))
    }

    /// Whether the line says that its server gives up the lead now.
    pub(crate) fn steps_down(&self) -> bool {
        self.hint == Some(Hint::StepsDown)
            || self.symptom.is_some_and(|it| it.kind == SymptomKind::NoMajority)
    }

    /// Returns the candidate that this server voted for. An outgoing vote takes precedence over the
    /// state, which may have changed by the time the reply is sent.
    pub(crate) fn votes_for(&self) -> Option<Member> {
        let answer = self.message.filter(|message| self.kind == Kind::Sends && message.grants_vote());
        answer.map(|answer| answer.to).or(self.vote)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// The server has just started. etcd reports this before it has loaded its term and vote from disk.
    Starts,
    /// A local event that no message caused, such as a timeout.
    LocalEvent,
    Sends,
    /// A message has arrived. The state is still the one from before it was handled.
    Receives,
    /// A state change without a message.
    StateChange,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Standing {
    /// The server becomes the leader now.
    Wins,
    /// Only a leader writes this line, but it may have won long before.
    Leads,
    DoesNotLead,
    /// It does not lead, and an earlier line shows a start whose time is unknown.
    HasStarted,
}

/// What a line of a vendor log says about leadership, beyond the state of its server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Hint<Server = Member> {
    /// The server starts an election or a pre-vote.
    Campaigns,
    /// The server was the leader until now.
    StepsDown,
    /// The server knows no leader.
    NoLeader,
    /// This other server leads. Its term is known only if `Event::leader` names it too.
    Leader(Server),
    /// The server has a leader, whose name may be an alias of any server. This is the index of that name in
    /// `LogInfo::other_names`.
    UnknownLeader(u32),
    /// This other server is down, or is not the leader.
    NotLeader(Server),
}

impl<Server> Hint<Server> {
    pub(crate) fn server(&self) -> Option<&Server> {
        match self {
            Hint::Leader(server) | Hint::NotLeader(server) => Some(server),
            Hint::Campaigns | Hint::StepsDown | Hint::NoLeader | Hint::UnknownLeader(_) => None,
        }
    }

    /// Replaces the server that the hint names.
    pub(crate) fn with_server<Other>(&self, server: Option<Other>) -> Option<Hint<Other>> {
        Some(match self {
            Hint::Campaigns => Hint::Campaigns,
            Hint::StepsDown => Hint::StepsDown,
            Hint::NoLeader => Hint::NoLeader,
            Hint::UnknownLeader(name) => Hint::UnknownLeader(*name),
            Hint::Leader(_) => Hint::Leader(server?),
            Hint::NotLeader(_) => Hint::NotLeader(server?),
        })
    }
}

/// A problem or operator action that a server logs. Symptoms are used to explain leader changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Symptom<Server = Member> {
    pub kind: SymptomKind,
    /// The duration in microseconds, if the line gives it.
    pub duration_us: Option<i64>,
    /// The peer that it concerns.
    pub other: Option<Server>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum SymptomKind {
    SlowDisk,
    SlowRequest,
    /// The leader sent its heartbeats late.
    LateHeartbeat,
    /// The election timeout expired without word from a leader.
    ElectionTimeout,
    /// The leader stepped down because it could not reach a majority.
    NoMajority,
    /// The leader gave up its role after an internal error.
    Resigns,
    /// The server has heard of a higher term, which deposes a leader.
    NewerTerm,
    LosesPeer,
    /// The server stopped following its leader.
    LosesLeader,
    /// The leader was asked to transfer leadership.
    TransfersLeadership,
    /// The server was asked to take over leadership.
    AskedToLead,
    /// The server campaigns because it has a higher configured priority.
    PriorityTakeover,
    /// The server campaigns because its log is ahead of the new leader's.
    CatchupTakeover,
    /// The server is being shut down.
    Stops,
    /// Vault was sealed, which stops its Raft while the process runs on.
    Sealed,
}

impl SymptomKind {
    /// Whether the server has lost a leader, which `Symptom::other` may name.
    pub(crate) fn is_loss(self) -> bool {
        matches!(self, SymptomKind::ElectionTimeout | SymptomKind::LosesLeader)
    }

    /// The name used in text keys.
    pub(crate) fn name(self) -> &'static str {
        match self {
            SymptomKind::SlowDisk => "slow-disk",
            SymptomKind::SlowRequest => "slow-request",
            SymptomKind::LateHeartbeat => "late-heartbeat",
            SymptomKind::ElectionTimeout => "silence",
            SymptomKind::NoMajority => "no-majority",
            SymptomKind::Resigns => "resigns",
            SymptomKind::NewerTerm => "newer-term",
            SymptomKind::LosesPeer => "loses-peer",
            SymptomKind::LosesLeader => "loses-leader",
            SymptomKind::TransfersLeadership => "hands-over",
            SymptomKind::AskedToLead => "is-asked",
            SymptomKind::PriorityTakeover => "is-preferred",
            SymptomKind::CatchupTakeover => "is-ahead",
            SymptomKind::Stops => "stops",
            SymptomKind::Sealed => "sealed",
        }
    }
}

/// The fields of a message that are needed to pair its send with its receipt and to follow its effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Message {
    pub from: Member,
    pub to: Member,
    /// The sender's sequence number, or 0 if the file has none.
    pub id: u64,
    pub kind: MessageKind,
    pub term: u64,
    /// In an append, the index of the preceding entry. In a reply, the index up to which the logs match.
    pub index: u64,
    pub entries: u64,
    pub is_refused: bool,
}

impl Message {
    pub(crate) fn is_from_leader(self) -> bool {
        matches!(self.kind, MessageKind::Append | MessageKind::Heartbeat | MessageKind::Snapshot)
    }

    pub(crate) fn grants_vote(self) -> bool {
        let is_vote = self.kind == MessageKind::VoteAnswer && !self.is_refused;
        is_vote && self.term > 0 && self.from != self.to
    }

    /// Returns the index up to which a successful append reply acknowledges the leader's log, or 0 for
    /// any other message.
    pub(crate) fn acknowledged_index(self) -> u64 {
        let is_yes = self.kind == MessageKind::AppendAnswer && !self.is_refused;
        if is_yes { self.index.saturating_add(self.entries) } else { 0 }
    }

    /// Returns the key by which a send is paired with its receipt. If the message has a sequence number,
    /// only that and the endpoints count; otherwise all fields must match.
    pub(crate) fn pairing_key(self) -> Message {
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
