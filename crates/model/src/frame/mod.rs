//! The state of the simulation as the page sees it. The driver builds a [`Frame`] after each request
//! of the page, and the page knows nothing else about the simulation.
//!
//! A frame holds only what fits on the screen: the last [`LOG_COLUMNS`] entries of each log, at
//! most [`PACKETS_MAX`] messages in flight, and the new lines of the event list.

mod disk;
mod event_kind;
mod hosts;
mod marks;
mod message_kind;
mod moment;
mod quorum;
mod thought;
mod what_if;

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use crate::command::Refusal;
use crate::ids::{ClientId, Endpoint, ServerId};
use crate::lesson::{LessonId, Sight};
use crate::promise::PromiseId;
use crate::recording::Recorded;
use crate::rules::{Rule, Rules};
use crate::shop::Item;
use crate::time::{Span, StoryClock, Time};
use crate::words::Args;
use std::borrow::Cow;
use std::collections::BTreeMap;

pub use disk::{Disk, DiskSpeed, InPlace, Record, RecordState};
pub use event_kind::EventKind;
pub use hosts::{Host, HostKind, Load, Point, Service};
pub use marks::{Branch, MARKS_MAX, Mark, MarkKind, Track};
pub use message_kind::MessageKind;
pub use moment::Moment;
pub use quorum::{CommitQuorum, Quorum, Stuck};
pub use thought::{Thought, Worth};
pub use what_if::{Condition, Purchase, Region, WhatIf};

/// How many entries of each log a frame holds, counted from the end.
pub const LOG_COLUMNS: usize = 24;

/// How many requests of each client a frame holds, and how many of its saved answers on each
/// server. Older ones are left out.
pub const REQUESTS_MAX: usize = 10;

/// How many of each client's newest requests have a [`RequestTimeline`].
pub const TIMELINES_MAX: usize = 3;

/// With more clients than this, a frame holds only [`TIMELINES_MAX`] requests of each, and the
/// picture leaves out details.
pub const CROWD: usize = 5;

/// The largest frame of a busy cluster of five, in bytes.
pub const FRAME_BYTES_MAX: usize = 16 * 1024;

/// How many messages in flight a frame holds. Older ones are left out.
pub const PACKETS_MAX: usize = 64;

/// The simulation at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Frame {
    pub at: Time,
    /// How far this run has been simulated. `at` is earlier after a jump back.
    pub end: Time,
    /// The number of events so far. It tells apart two states at the same moment.
    pub happened: u64,
    /// The servers of the cluster, A first; empty in lessons 1 and 2.
    pub servers: Vec<Server>,
    /// Absent in lessons 1 and 2.
    pub quorum: Option<Quorum>,
    /// The index from which [`Server::earlier`] shows the logs; absent when only the newest entries
    /// are shown.
    pub columns: Option<u64>,
    /// The machines of lessons 1 and 2, web servers before the database; empty with a cluster.
    pub hosts: Vec<Host>,
    /// Absent with a cluster.
    pub load: Option<Load>,
    /// Messages in flight, oldest first; at most [`PACKETS_MAX`].
    pub packets: Vec<Packet>,
    /// Links that are cut or held. All others work.
    pub links: Vec<Link>,
    pub clients: Vec<Client>,
    /// Every account on every running server.
    pub accounts: Vec<Account>,
    /// Every saved answer on every running server.
    pub answers: Vec<SavedAnswer>,
    pub promises: Vec<Promise>,
    pub rules: Rules,
    /// The clock of the lesson's story, if it has one.
    pub story: Option<StoryClock>,
    /// The most important thing that has happened lately, and when.
    pub headline: Option<(Moment, Time)>,
    pub score: Score,
    /// The new lines of the event list, oldest first.
    pub lines: Vec<Line>,
    /// The page must drop its old lines first, because the run went back or took another course.
    pub lines_reset: bool,
    /// Absent outside the game of a lesson.
    pub game: Option<Game>,
    /// Present once the challenge of the lesson is solved.
    pub goal: Option<GoalDone>,
    /// What the challenge asks for; empty outside a challenge, and once it is solved.
    pub tasks: Vec<Task>,
    /// While two rules are compared: the same moment of the same run under the other rule.
    pub other: Option<Box<Frame>>,
    /// Present only in a recording.
    pub recorded: Option<Recorded>,
    /// Absent in lessons.
    pub what_if: Option<WhatIf>,
    /// The newest answer of a visitor's own code.
    pub thought: Option<Thought>,
    /// Why "Crash leader" is impossible now; absent when it is possible.
    pub no_crash_leader: Option<Refusal>,
    pub can_undo: bool,
    pub can_redo: bool,
}

impl Frame {
    /// How many servers have a vote.
    pub fn voters(&self) -> u8 {
        self.servers.iter().filter(|server| server.has_vote).count() as u8
    }

    /// Whether the game is about this.
    pub fn shows(&self, sight: Sight) -> bool {
        self.game.as_ref().is_some_and(|game| game.lesson.sights().contains(&sight))
    }

    /// False in lessons 1 and 2, which show machines under load.
    pub fn has_cluster(&self) -> bool {
        self.load.is_none()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GoalDone {
    pub at: Time,
    /// How many actions the visitor needed.
    pub actions: u32,
    /// The number of actions in our own solution.
    pub par: u32,
}

/// A part of a challenge. Its text is `<lesson>.game.task-<name>`.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Task {
    pub name: Cow<'static, str>,
    pub is_done: bool,
    /// A measurement for the text, if it has a place for one.
    pub now: u32,
}

/// The visitor's possible moves in the game of a lesson, and its ending.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Game {
    pub lesson: LessonId,
    pub endings: Vec<Ending>,
    /// A rule that the visitor may put in force after the first ending.
    pub switch: Option<Rule>,
    /// The moves that are possible now, by name.
    pub moves: Vec<String>,
    /// Those of them that are made by a touch on a server.
    pub touch: Vec<(ServerId, String)>,
    /// Present while the visitor can choose a number. It stands in place of buttons.
    pub slider: Option<Slider>,
    /// How many commands there have been. An incident tells each of them.
    pub commands: usize,
    /// The moment of the last one.
    pub last_command: Time,
    /// Time stands still until the visitor has decided.
    pub waits: bool,
    /// The name of the ending that has come.
    pub ending: Option<String>,
    /// How fast to play: simulated time in percent of real time. Absent when the story decides.
    pub percent: Option<u16>,
    /// The run has just come to a decision or to its end.
    pub pauses: bool,
}

impl Game {
    /// Whether the visitor has waited for half a minute since the last command. A game that plays faster gets
    /// further in that time.
    pub fn is_overdue(&self, now: Time) -> bool {
        let percent = u64::from(self.percent.unwrap_or(0).max(100));
        now.since(self.last_command) > Span::from_ms(30_000 * percent / 100)
    }
}

/// One of the endings of a game, found or not.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ending {
    pub name: String,
    pub hint: Hint,
}

/// How to find an ending. Its text is `hint.<name>`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Hint {
    Chance,
    /// Under the other rule.
    Switch,
    /// Without any move.
    Wait,
    /// With this move.
    Move(String),
    Earlier,
    Later,
    /// With the slider further to the left.
    Left,
    Right,
    /// Between two other endings.
    Between,
}

/// Moves that differ only in a number. The one with 50,000 buyers is called `buyers-50000`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Slider {
    pub name: String,
    /// The numbers, in ascending order.
    pub places: Vec<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum Role {
    Follower,
    /// Asks its peers whether they would vote for it.
    PreCandidate,
    Candidate,
    Leader,
    /// Crashed.
    Down,
    /// Only in recordings: no line tells its role yet.
    Unknown,
}

impl Role {
    /// The name in messages and in the keys of texts.
    pub const fn name(self) -> &'static str {
        self.into_str()
    }
}

/// A server of the cluster. A server that is down shows what is on its disk.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Server {
    pub id: ServerId,
    pub role: Role,
    /// It belongs to the cluster. A newcomer has no vote before it has caught up.
    pub has_vote: bool,
    /// The process is suspended.
    pub paused: bool,
    /// It is down and would refuse to start, because its disk is damaged.
    pub stays_down: bool,
    /// The highest generation that it has heard of.
    pub generation: u64,
    /// Its vote in that generation.
    pub voted_for: Option<ServerId>,
    /// The leader that it follows, or itself if it leads.
    pub leader: Option<ServerId>,
    /// The index of the last entry of its log.
    pub last_index: u64,
    /// The generation of that entry.
    pub last_generation: u64,
    /// The last entry that is durable on its disk.
    pub durable_index: u64,
    /// The last entry that it knows to be committed (Raft: commit index).
    pub high_water_mark: u64,
    /// The last entry that it has applied.
    pub applied: u64,
    /// A snapshot replaces the log up to this entry. 0: there is no snapshot.
    pub snapshot: u64,
    /// The requests in the update queue of a leader.
    pub queue: u32,
    /// The messages and timers that wait until a paused server resumes.
    pub inbox: u32,
    /// The servers that its messages reach now.
    pub sends_to: Vec<ServerId>,
    /// The election timer, if it runs.
    pub timer: Option<Timer>,
    /// The servers that have voted for a candidate, or would vote for a pre-candidate. Its own vote
    /// is among them.
    pub votes: Vec<ServerId>,
    /// A leader's knowledge of each follower's log; empty for all others.
    pub progress: Vec<Progress>,
    /// The last [`LOG_COLUMNS`] entries of its log.
    pub log: Vec<Entry>,
    /// The entries from [`Frame::columns`] on, if the page shows an earlier part of the logs.
    pub earlier: Vec<Entry>,
    pub disk_speed: DiskSpeed,
    /// Present while the page shows this disk, and always in a cluster of one.
    pub disk: Option<Disk>,
}

impl Server {
    /// The entry at that index, if the frame holds it.
    pub fn entry(&self, index: u64) -> Option<&Entry> {
        self.log.iter().chain(&self.earlier).find(|entry| entry.index == index)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Progress {
    /// The follower.
    pub server: ServerId,
    /// The last entry known to be in both logs (Raft: matchIndex).
    pub matched: u64,
    /// The next entry to send (Raft: nextIndex).
    pub next: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timer {
    pub set: Time,
    pub due: Time,
}

/// An entry of a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// Counted from 1.
    pub index: u64,
    /// The generation of the leader that appended it.
    pub generation: u64,
    pub kind: EntryKind,
    /// The client that it serves; absent if it is empty.
    pub client: Option<ClientId>,
    /// The client's number for the request; absent unless this is a trade, like the next two.
    pub number: Option<u64>,
    pub item: Option<Item>,
    pub count: Option<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum EntryKind {
    /// A new leader appends an empty entry. Once that is committed, so are all entries before it.
    Empty,
    /// Opens a client's session.
    Open,
    /// A purchase.
    Buy,
    /// A sale back to the shop.
    Sell,
    /// The list of those who belong to the cluster.
    Members,
    /// A recording does not show what an entry holds.
    Unknown,
}

impl EntryKind {
    /// The name in messages and in the keys of texts.
    pub const fn name(self) -> &'static str {
        self.into_str()
    }
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Packet {
    /// Unique in a run.
    pub id: u64,
    pub kind: MessageKind,
    /// The sender's generation; absent between clients and servers.
    pub generation: Option<u64>,
    pub from: Endpoint,
    pub to: Endpoint,
    pub sent: Time,
    /// When it arrives. A held message arrives later than that.
    pub due: Time,
    /// It waits because its link is held.
    pub held: bool,
    /// It will not arrive: its link is cut, or a visitor or chance has decided so.
    pub cut: bool,
    /// Whether a vote was granted, or entries were appended; absent for all other messages.
    pub granted: Option<bool>,
    /// How many entries an `Append` carries.
    pub entries: u32,
    /// The item that a request is about, or the newest trade that an `Append` carries.
    pub item: Option<Item>,
    /// The client's number for its request, on the request and on its answer.
    pub number: Option<u64>,
    /// The answer that a reply carries.
    pub answer: Option<Answer>,
    /// The answer was saved, and is now repeated.
    pub is_saved: bool,
}

/// One direction of a link that is cut or held.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Link {
    pub from: Endpoint,
    pub to: Endpoint,
    /// New messages are lost.
    pub cut: bool,
    /// Messages wait.
    pub held: bool,
}

/// A customer's program.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Client {
    pub id: ClientId,
    /// The customer's name in messages, such as `Cheolsu`. The key of its text is `name.Cheolsu`.
    pub name: String,
    /// The server that the client takes for the leader.
    pub asks: ServerId,
    /// Newest first.
    pub requests: Vec<Request>,
    /// The account as the client saw it last.
    pub last_view: Option<View>,
    pub purse: Purse,
    /// The next answer to this client will be lost.
    pub loses_next_answer: bool,
    /// Why "Retry request" is impossible now; absent when it is possible.
    pub no_retry: Option<Refusal>,
}

/// An account as a server showed it to a client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct View {
    pub server: ServerId,
    /// The last entry that the server had applied.
    pub as_of: u64,
    /// In won.
    pub money: i64,
    /// How many of each item, zeros included.
    pub items: BTreeMap<Item, i64>,
}

/// Counts the visitor's disasters and the harm that they did.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Score {
    pub leaders_crashed: u32,
    pub requests_repeated: u32,
    pub sales_lost: u32,
    pub paid_twice: u32,
}

/// The account as a customer's game shows it: as it was at the last answer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Purse {
    /// In won.
    pub money: i64,
    /// How many of each item, zeros included.
    pub items: BTreeMap<Item, i64>,
    /// The shop has charged this customer twice, or has forgotten a sale.
    pub is_harmed: bool,
}

/// A client's request to trade.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// Counted from 1 for each client. A retry keeps the number.
    pub number: u64,
    /// [`EntryKind::Buy`] or [`EntryKind::Sell`].
    pub kind: EntryKind,
    pub item: Item,
    pub count: u32,
    /// The client is waiting for an answer.
    pub waiting: bool,
    /// How often the client has sent it, not counting the visitor's retries.
    pub tries: u32,
    /// The last answer that the client received.
    pub answer: Option<Answer>,
    /// Empty for all but the newest [`TIMELINES_MAX`] requests.
    pub timeline: RequestTimeline,
}

/// When each of these things happened to a request for the first time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequestTimeline {
    /// A leader put it into its update queue.
    pub accepted_at: Option<Time>,
    /// The leader committed and applied it.
    pub committed_at: Option<Time>,
    /// The client was told the result before any server had applied the request. Only wrong rules
    /// let that happen.
    pub told_early: bool,
}

/// The reply that a client gets to its request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum Answer {
    /// The request is in the leader's update queue. The result follows.
    Accepted,
    /// The trade went through.
    Done,
    NotEnoughMoney,
    /// The shop has too few left.
    SoldOut,
    /// The customer does not own what it wants to sell.
    NotYours,
    /// The server does not lead.
    NotLeader,
    /// The leader's queue is full. It did not accept this copy of the request.
    Busy,
    /// The session is gone, or the client had given the request up. It was never accepted and never
    /// will be.
    Expired,
    /// Nobody can say whether the request was accepted: no answer came, or the session that knew an
    /// earlier try is gone.
    Unknown,
}

impl Answer {
    /// The name in messages and in the keys of texts.
    pub const fn name(self) -> &'static str {
        self.into_str()
    }
}

/// An account as one server has it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Account {
    pub server: ServerId,
    /// `Cheolsu`, `Yeonghui`, `customer-3`, …, `shop`. The key of its text starts with `name.`.
    pub owner: String,
    /// In won.
    pub money: i64,
    /// How many of each item, zeros included.
    pub items: BTreeMap<Item, i64>,
}

/// An answer that a server has saved, so that it can repeat it when the client retries.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedAnswer {
    pub server: ServerId,
    pub client: ClientId,
    /// The client's number for the request.
    pub number: u64,
    pub answer: Answer,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    Kept,
    /// Not decided yet. Only a liveness promise can wait.
    Waiting,
    Broken,
    /// The files of a recording do not show it.
    NotVisible,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Promise {
    pub name: PromiseId,
    pub verdict: Verdict,
    /// When it was broken for the first time.
    pub broken_at: Option<Time>,
}

/// A line of the event list: an event and its most important consequence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Line {
    /// The number of the event in the run.
    pub happened: u64,
    pub at: Time,
    pub kind: EventKind,
    /// Where it happened; absent if that was not on one server.
    pub server: Option<ServerId>,
    /// The key of the text.
    pub text: String,
    /// The arguments of the text.
    pub args: Args,
    /// A key event, such as a crash, an election, a commit or an answer.
    pub key: bool,
}
