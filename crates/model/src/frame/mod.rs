//! The state of the simulation as the page sees it. The driver builds a [`Frame`] for each request from
//! the page, and the `scene` crate turns it into shapes. The page has no other access to the simulation.
//!
//! A frame holds only what fits on the screen: the last [`LOG_COLUMNS`] entries of each log, at most
//! [`PACKETS_MAX`] messages in flight, and the new lines of the event list.

mod books;
mod code;
mod disk;
mod episode;
mod evaluation;
mod event_kind;
mod explanation;
mod fact;
mod finale;
mod machines;
mod main_button;
mod marks;
mod message_kind;
mod operations;
mod past_action;
mod quorum;
pub mod recording;
mod rpc;
mod sandbox;
mod slide_plan;
mod step;
mod turning_point;

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use crate::clause::Clause;
use crate::clock::ClockRate;
use crate::command::Refusal;
use crate::ids::{ClientId, Endpoint, ServerId};
use crate::lesson::{LessonFocus, LessonId};
use crate::promise::{NotChecked, PromiseId};
use crate::rules::{Rule, Rules};
use crate::shop::{Item, Prices, ReadTarget};
use crate::start::Part;
use crate::time::{Span, Time, TimeOfDay};
use crate::wire::Start;
use crate::words::Args;
use recording::Recorded;
use std::borrow::Cow;
use std::collections::BTreeMap;

pub use books::{BookedOrder, Booking, Books};
pub use code::{Code, CodeLine, CodeValue, LineKind, Ran};
pub use disk::{Disk, DiskSpeed, InPlace, Record, RecordState, Tables};
pub use episode::{
    Chip, Episode, EpisodeLine, Extension, Orders, Origin, Question, Rank, Reading, Suggestion, Takeaway,
};
pub use evaluation::{Evaluation, ExprValue};
pub use event_kind::EventKind;
pub use explanation::{Document, Explanation, Ground, Pin, ProgressMarks, Section};
pub use fact::{AccountChange, Fact, Objection, Obstacle, Reach, RecoveredLog};
pub use finale::{Act, Finale};
pub use machines::{Crash, Host, HostKind, Load, Point, Service};
pub use main_button::{LessonPart, MainButton, Summary};
pub use marks::{Branch, MARKS_MAX, Mark, MarkKind, SliderTrack};
pub use message_kind::MessageKind;
pub use operations::{Operation, OperationPair, OperationResult, OrderVerdict};
pub use past_action::{ActionObject, PastAction};
pub use quorum::{CommitQuorum, Quorum, Stuck};
pub use rpc::{EntryId, RPC_ENTRIES_MAX, ReadFields, RpcFields, TradeFields};
pub use sandbox::{Condition, Purchase, Region, SandboxMeasurements};
pub use slide_plan::SlidePlan;
pub use step::{Arrival, Change, ChangeKind, Outlook, PassedStep, Step, Stride, Transition};
pub use turning_point::TurningPoint;

/// How many entries of each log a frame holds, counted from the end.
pub const LOG_COLUMNS: usize = 24;

/// How many requests a frame holds per client, and how many cached replies per client and server. Older
/// ones are left out.
pub const REQUESTS_MAX: usize = 10;

/// How many of each client's newest requests have a [`RequestTimeline`].
pub const TIMELINES_MAX: usize = 3;

/// With more clients than this, a frame holds only [`TIMELINES_MAX`] requests per client, and the stage
/// omits details.
pub const DETAILED_CLIENTS_MAX: usize = 5;

/// The size budget for a frame of a busy five-server cluster, in bytes.
pub const FRAME_BYTES_MAX: usize = 16 * 1024;

/// How many messages in flight a frame holds. Older ones are left out.
pub const PACKETS_MAX: usize = 64;

/// The state of the simulation at one point in time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Frame {
    pub at: Time,
    /// How far this run has been simulated. After rewinding, `at` is earlier than this.
    pub end: Time,
    /// The number of events so far. It distinguishes two states with the same time.
    pub event_count: u64,
    /// The servers of the cluster, A first; empty in lessons 1 and 2.
    pub servers: Vec<Server>,
    /// Absent in lessons 1 and 2.
    pub quorum: Option<Quorum>,
    /// The index from which [`Server::earlier`] shows the logs; absent when only the newest entries
    /// are shown.
    pub first_column: Option<u64>,
    /// The machines of lessons 1 and 2, web servers before the database; empty with a cluster.
    pub hosts: Vec<Host>,
    /// Present only in lessons 1 and 2.
    pub load: Option<Load>,
    /// Messages in flight, oldest first; at most [`PACKETS_MAX`].
    pub packets: Vec<Packet>,
    /// How many older messages `packets` leaves out.
    pub omitted_packets: usize,
    /// The messages that commands have dropped within the last millisecond.
    pub dropped: Vec<u64>,
    /// Links that are cut or held. All others work.
    pub links: Vec<Link>,
    pub clients: Vec<Client>,
    /// Every account on every running server.
    pub accounts: Vec<Account>,
    /// Absent without a leader, and until a new leader has committed in its own term.
    pub books: Option<Books>,
    /// Every cached reply on every running server.
    pub answers: Vec<SavedAnswer>,
    pub promises: Vec<Promise>,
    pub rules: Rules,
    /// The names of the functions in the rules' user code, so that the page need not read it. Empty without such code.
    pub function_names: String,
    pub prices: Prices,
    /// The usual time of a message between two servers, and of a sync of a disk.
    pub latency: Span,
    pub sync: Span,
    /// The Story view's current step, or between steps the state, with the time of its latest step.
    pub headline: Option<(Fact, Time)>,
    /// Absent without a cluster, and in recordings.
    pub episode: Option<Episode>,
    pub score: Score,
    /// The new lines of the event list, oldest first.
    pub lines: Vec<Line>,
    /// The page must clear its event list first, because the run was rewound or has changed.
    pub lines_reset: bool,
    /// The current step. Absent between steps.
    pub step: Option<Step>,
    /// Oldest first.
    pub passed_steps: Vec<PassedStep>,
    /// It has its default unless the run is a slide.
    pub slide_plan: SlidePlan,
    /// Present while playback is paced by the steps.
    pub outlook: Option<Outlook>,
    /// Present in every part of a lesson.
    pub lesson: Option<LessonId>,
    /// Present only during a lesson's game.
    pub game: Option<Game>,
    /// Present during a pattern's game, unless the run has rules or commands that its program cannot show.
    pub code: Option<Code>,
    /// Present once a presenter has acted on a story with a cluster: the question and the answer that free play has for that.
    pub what_if: Option<Box<Episode>>,
    /// Present in the talk's finale.
    pub finale: Option<Finale>,
    /// Present once the main button leads to the lesson's last screen.
    pub summary: Option<Box<Summary>>,
    /// Present at the ending of a game that focuses on [`LessonFocus::Operations`].
    pub operations: Option<OperationPair>,
    /// Present once the lesson's challenge is solved.
    pub goal: Option<GoalDone>,
    /// The tasks of the challenge; empty outside a challenge, and once it is solved.
    pub tasks: Vec<ChallengeTask>,
    /// The names of the challenge's own buttons. They work like the moves of a game.
    pub challenge_moves: Vec<String>,
    /// While two rules are compared: the frame for the same time and commands under the other rule.
    pub comparison: Option<Box<Frame>>,
    /// The comparison's wrong decision, once it is known and the run has reached it.
    pub turning_point: Option<Box<TurningPoint>>,
    /// Present only in a recording.
    pub recorded: Option<Recorded>,
    /// Latency figures and fault conditions for the sandbox; absent in lessons.
    pub measurements: Option<SandboxMeasurements>,
    /// The most recent call to user code.
    pub evaluation: Option<Evaluation>,
    /// Why "Crash leader" is impossible now; absent when it is possible.
    pub crash_leader_refusal: Option<Refusal>,
    pub history: History,
}

/// Where a run stands in the history through which Undo and Redo move.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct History {
    /// Tells the runs of one history apart.
    pub run_number: u32,
    /// Whether the user has acted in this run, beyond its prepared opening.
    pub has_actions: bool,
    /// Whether this run has replaced another.
    pub has_earlier_run: bool,
    pub can_redo: bool,
}

impl History {
    pub fn can_undo(self) -> bool {
        self.has_actions || self.has_earlier_run
    }
}

impl Frame {
    pub fn server(&self, id: ServerId) -> Option<&Server> {
        self.servers.iter().find(|server| server.id == id)
    }

    pub fn client(&self, id: ClientId) -> Option<&Client> {
        self.clients.iter().find(|client| client.id == id)
    }

    /// The servers of the cluster. The machines of lessons 1 and 2 are in `hosts`.
    pub fn server_ids(&self) -> impl Iterator<Item = ServerId> + Clone {
        self.servers.iter().map(|server| server.id)
    }

    /// The leader of the highest term.
    pub fn leader(&self) -> Option<&Server> {
        let leaders = self.servers.iter().filter(|server| server.role == Role::Leader);
        leaders.max_by_key(|server| server.term)
    }

    /// A server's term, unless this is a recording whose files do not show it.
    pub fn known_term(&self, server: &Server) -> Option<u64> {
        let is_unknown = self.recorded.as_ref().is_some_and(|it| it.unknown_terms.contains(&server.id));
        if is_unknown { None } else { Some(server.term) }
    }

    /// The time of day at which the run begins, if it comes from server logs that give it.
    pub fn clock(&self) -> Option<TimeOfDay> {
        self.recorded.as_ref()?.clock
    }

    /// True if this server or machine is down.
    pub fn is_down(&self, id: ServerId) -> bool {
        self.servers.iter().any(|server| server.id == id && server.role == Role::Down)
            || self.hosts.iter().any(|host| host.id == id && !host.up)
    }

    /// True if messages from `from` to `to` are lost.
    pub fn is_cut(&self, from: ServerId, to: ServerId) -> bool {
        let (from, to) = (Endpoint::Server(from), Endpoint::Server(to));
        self.links.iter().any(|link| link.cut && link.from == from && link.to == to)
    }

    /// Whether a lesson's game has reached one of its endings.
    pub fn has_ended(&self) -> bool {
        self.game.as_ref().is_some_and(|game| game.ending.is_some())
    }

    /// The number of voting members.
    pub fn voters(&self) -> u8 {
        self.servers.iter().filter(|server| server.has_vote).count() as u8
    }

    /// Whether the current lesson's game focuses on this part of the system.
    pub fn focuses_on(&self, focus: LessonFocus) -> bool {
        self.game.as_ref().is_some_and(|game| game.lesson.focuses().contains(&focus))
    }

    /// The reasons for the current step, if it is a server's decision.
    pub fn explanation(&self) -> Option<&Explanation> {
        self.step.as_ref()?.explanation.as_ref()
    }

    /// A server's changes in the current step.
    pub fn changes(&self, server: ServerId) -> impl Iterator<Item = &ChangeKind> {
        let changes = self.step.iter().flat_map(|step| &step.changes);
        changes.filter(move |change| change.server == server).map(|change| &change.kind)
    }

    /// False in lessons 1 and 2, which show machines under load.
    pub fn has_cluster(&self) -> bool {
        self.load.is_none()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GoalDone {
    pub at: Time,
    /// How many actions the user needed.
    pub actions: u32,
    /// The number of actions in the reference solution.
    pub par: u32,
}

/// One part of a challenge. Its text key is `<lesson>.game.task-<name>`.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ChallengeTask {
    pub name: Cow<'static, str>,
    pub is_done: bool,
    /// The current measured value, for texts that have a placeholder for it.
    pub measured: u32,
}

/// The state of a lesson's game: the available moves and the endings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Game {
    pub lesson: LessonId,
    pub part: Part,
    /// The name of the chapter that is being played. Absent if none uses the rules in force.
    pub chapter: Option<String>,
    /// Absent while the run plays towards the next decision.
    pub main_button: Option<MainButton>,
    /// The parts of the lesson in their order, and the one that is being played.
    pub parts: Vec<LessonPart>,
    pub current_part: LessonPart,
    /// The first run of the lesson's extra. Present at the last ending of the other chapters.
    pub extra: Option<Box<Start>>,
    /// The run with `switch` set the other way. Present while the user may choose it.
    pub switched: Option<Box<Start>>,
    /// Whether the run has rules that its chapter does not set, such as those of a URL.
    pub has_foreign_rules: bool,
    /// The server whose knowledge the picture shows, instead of the whole truth.
    pub viewpoint: Option<ServerId>,
    pub endings: Vec<Ending>,
    /// A rule that the user may switch on after reaching the first ending.
    pub switch: Option<Rule>,
    /// The moves that are possible now, by name.
    pub moves: Vec<String>,
    /// The moves that are made by tapping a server.
    pub touch: Vec<(ServerId, String)>,
    /// Present while the user can choose a number. The slider is shown instead of buttons.
    pub slider: Option<Slider>,
    /// The number of commands so far. Incidents use it to pick the text for the current step.
    pub commands: usize,
    /// The time of the last command.
    pub last_command: Time,
    /// The time of the newest order.
    pub ordered_at: Option<Time>,
    /// The simulation is stopped until the user makes a move.
    pub waits: bool,
    /// The name of the ending that was reached.
    pub ending: Option<String>,
    /// Selects other texts, where they exist: `ending-<name>-<variant>` and `ask-<move>-<variant>`.
    pub variant: Option<String>,
    /// The servers that the texts name, by placeholder.
    pub named_servers: Vec<(String, Vec<ServerId>)>,
    /// The user's own actions have made the ending's texts false, or the next move pointless.
    pub is_off_course: bool,
    /// The playback speed of lessons 1 and 2: simulated time as a percentage of real time. Other lessons
    /// are paced by their steps.
    pub speed_percent: Option<u16>,
    /// Whether the game goes on for long without a word, so that the pacer may hurry through that.
    pub has_detours: bool,
    /// The run has just reached a choice or an ending, so playback should pause.
    pub pauses: bool,
}

impl Game {
    /// The key of one of the game's texts.
    pub fn text_key(&self, name: &str) -> String {
        let part = if self.part == Part::SecondGame { "second." } else { "" };
        format!("{}.game.{part}{name}", self.lesson)
    }

    /// Whether the last chapter has reached its ending.
    pub fn is_complete(&self) -> bool {
        matches!(self.main_button, Some(MainButton::SecondGame(_) | MainButton::Summary))
    }

    /// Whether about 30 seconds of real time have passed since the last command. If the game plays
    /// faster than real time, that corresponds to more simulated time.
    pub fn is_overdue(&self, now: Time) -> bool {
        let percent = u64::from(self.speed_percent.unwrap_or(0).max(100));
        now.since(self.last_command) > Span::from_ms(30_000 * percent / 100)
    }
}

/// One of a game's possible endings, whether or not the user has found it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ending {
    pub name: String,
    pub hint: Hint,
}

/// A hint on how to reach an ending. Its text key is `hint.<name>`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Hint {
    /// Under the other rule.
    Switch,
    /// In the game's extra.
    Extra,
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

/// A family of moves that differ only in a number. For example, the move with 50,000 buyers is named
/// `buyers-50000`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Slider {
    pub name: String,
    /// The selectable numbers, in ascending order.
    pub values: Vec<u32>,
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
    /// Only in recordings: the files have not revealed the server's role yet.
    Unknown,
}

impl Role {
    /// The name used in host messages and text keys.
    pub const fn name(self) -> &'static str {
        self.into_str()
    }
}

/// A server of the cluster. For a server that is down, the fields describe its disk.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Server {
    pub id: ServerId,
    pub role: Role,
    /// Whether it is a voting member. A joining server has no vote until it has caught up.
    pub has_vote: bool,
    /// The process is suspended.
    pub paused: bool,
    /// It is down and would refuse to start, because its disk is damaged.
    pub stays_down: bool,
    /// The highest term that it has seen.
    pub term: u64,
    /// Its vote in that term.
    pub voted_for: Option<ServerId>,
    /// The leader that it follows, or itself if it leads.
    pub leader: Option<ServerId>,
    /// The index of the last entry of its log.
    pub last_index: u64,
    /// The term of that entry.
    pub last_term: u64,
    /// The last entry that is durable on its disk.
    pub durable_index: u64,
    /// The last entry that it knows to be committed (Raft: commit index).
    pub commit_index: u64,
    /// The last entry that it has applied.
    pub applied: u64,
    /// A snapshot replaces the log up to this entry. 0: there is no snapshot.
    pub snapshot: u64,
    /// The number of requests in a leader's update queue.
    pub queue: u32,
    /// The number of messages and timers waiting for a paused server to resume.
    pub inbox: u32,
    /// The servers that its messages reach now.
    pub sends_to: Vec<ServerId>,
    /// The election timer, if it is running.
    pub timer: Option<Timer>,
    /// The servers that have voted for a candidate, or would vote for a pre-candidate. Its own vote
    /// is among them.
    pub votes: Vec<ServerId>,
    /// A leader's replication progress for each follower; empty for other roles.
    pub progress: Vec<Progress>,
    /// The last [`LOG_COLUMNS`] entries of its log.
    pub log: Vec<Entry>,
    /// The entries from [`Frame::first_column`] on, if the page shows an earlier part of the logs.
    pub earlier: Vec<Entry>,
    pub disk_speed: DiskSpeed,
    pub clock_rate: ClockRate,
    /// The time left on a leader's lease, by its own clock. Absent if it holds none.
    pub lease_left: Option<Span>,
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
    /// The term of the leader that appended it.
    pub term: u64,
    pub kind: EntryKind,
    /// The client that the entry belongs to, if any.
    pub client: Option<ClientId>,
    /// The client's request number. This, `item` and `count` are present only for trades.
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
    /// A membership change: the new list of members.
    Members,
    /// Only in recordings, which do not include the contents of entries.
    Unknown,
}

impl EntryKind {
    /// The name used in host messages and text keys.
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
    /// The sender's term; absent between clients and servers.
    pub term: Option<u64>,
    pub from: Endpoint,
    pub to: Endpoint,
    pub sent: Time,
    /// When it arrives. A held message arrives later than that.
    pub due: Time,
    /// When a command has delayed it, and by how much. `due` includes these delays.
    pub delays: Vec<(Time, Span)>,
    /// It is waiting because its link is held.
    pub held: bool,
    /// It will not arrive: its link is cut, or it was dropped by the user or by random packet loss.
    pub cut: bool,
    /// Whether a vote was granted, or entries were appended; absent for all other messages.
    pub granted: Option<bool>,
    /// How many entries an `Append` carries.
    pub entries: u32,
    /// The item that a request is about, or the newest trade that an `Append` carries.
    pub item: Option<Item>,
    /// The client's request number, set on both the request and its reply.
    pub number: Option<u64>,
    /// The answer that a reply carries.
    pub answer: Option<Answer>,
    /// The reply comes from the reply cache.
    pub is_saved: bool,
    pub rpc: RpcFields,
}

/// One direction of a link that is cut or held.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Link {
    pub from: Endpoint,
    pub to: Endpoint,
    /// New messages are lost.
    pub cut: bool,
    /// Messages are held until the link is released.
    pub held: bool,
}

/// The client that sends one customer's requests.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Client {
    pub id: ClientId,
    /// The customer's name in host messages, such as `Cheolsu`. Its text key is `name.Cheolsu`.
    pub name: String,
    /// The server that the client believes is the leader.
    pub believed_leader: ServerId,
    /// Newest first.
    pub requests: Vec<Request>,
    /// The result of the client's most recent read of its account.
    pub last_view: Option<View>,
    /// The result of its most recent read of the stock, which is the shop's account.
    pub last_stock: Option<View>,
    /// Whether the latest read asked for the account or the stock.
    pub last_read: ReadTarget,
    pub account: ClientAccount,
    /// The next answer to this client will be lost.
    pub loses_next_answer: bool,
    /// Why "Retry request" is impossible now; absent when it is possible.
    pub retry_refusal: Option<Refusal>,
}

/// The result of a read: an account as one server reported it to a client.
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

/// Counts of the faults that the user injected and of the violations that followed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Score {
    pub leaders_crashed: u32,
    pub requests_repeated: u32,
    pub sales_lost: u32,
    pub paid_twice: u32,
}

/// An account from the customer's point of view, as of the last reply that the client received.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClientAccount {
    /// In won.
    pub money: i64,
    /// How many of each item, zeros included.
    pub items: BTreeMap<Item, i64>,
    /// The shop has charged this customer twice, or has lost a confirmed purchase.
    pub has_violation: bool,
    /// The prices of the purchases and of the sales whose outcome the customer does not know. `money` includes neither.
    pub open_purchases: i64,
    pub open_sales: i64,
}

impl ClientAccount {
    /// The lowest and the highest balance that the customer may have. `None` if he knows his balance.
    pub fn possible_balances(&self) -> Option<[i64; 2]> {
        let lowest = self.money - self.open_purchases;
        let highest = self.money + self.open_sales;
        (lowest < highest).then_some([lowest, highest])
    }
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
    /// How many times the client has sent it, not counting retries triggered by the user.
    pub tries: u32,
    /// The last answer that the client received.
    pub answer: Option<Answer>,
    /// Empty for all but the newest [`TIMELINES_MAX`] requests.
    pub timeline: RequestTimeline,
    /// The customer's balance in won, as the server saw it when it decided this request.
    pub balance_seen: Option<i64>,
}

/// The time at which a request first reached each processing step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequestTimeline {
    /// A leader put it into its update queue.
    pub accepted_at: Option<Time>,
    /// The leader committed and applied it.
    pub committed_at: Option<Time>,
    /// The client received the result before any server had applied the request. This happens only under
    /// wrong rules.
    pub replied_early: bool,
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
    /// The server is not the leader.
    NotLeader,
    /// The leader's queue is full. It did not accept this copy of the request.
    Busy,
    /// The session has expired, or the client had abandoned the request. The request was never accepted
    /// and never will be.
    Expired,
    /// It is unknown whether the request was accepted: either no reply arrived, or the session that
    /// recorded an earlier attempt has expired.
    Unknown,
}

impl Answer {
    /// The name used in host messages and text keys.
    pub const fn name(self) -> &'static str {
        self.into_str()
    }
}

/// One server's copy of an account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Account {
    pub server: ServerId,
    /// `Cheolsu`, `Yeonghui`, `customer-3`, …, `shop`. Its text key starts with `name.`.
    pub owner: String,
    /// In won.
    pub money: i64,
    /// How many of each item, zeros included.
    pub items: BTreeMap<Item, i64>,
}

/// An entry of a server's reply cache. The server sends it again when the client retries.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedAnswer {
    pub server: ServerId,
    pub client: ClientId,
    /// The client's request number.
    pub number: u64,
    pub answer: Answer,
    /// The entry at which the server saved it. Absent if it came with the leader's snapshot, and on
    /// machines without a log.
    pub index: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    Kept,
    /// Not decided yet. This applies only to liveness promises.
    Waiting,
    Broken,
    /// The recording lacks the information needed to check the promise.
    NotVisible,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Promise {
    pub name: PromiseId,
    pub verdict: Verdict,
    /// When it was broken for the first time.
    pub broken_at: Option<Time>,
    /// The clause that failed then.
    pub failed_clause: Option<Clause>,
    /// If present, the promise could not break now, so `verdict` says only that it has not broken so far.
    pub not_checked: Option<NotChecked>,
}

/// A line of the event list: an event and its most important consequence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Line {
    /// The event's sequence number in the run.
    pub event_number: u64,
    pub at: Time,
    pub kind: EventKind,
    /// The server on which it happened; absent if it does not concern a single server.
    pub server: Option<ServerId>,
    /// The customer that its text names, if any.
    pub client: Option<ClientId>,
    /// The key of the text.
    pub text: String,
    /// The arguments of the text.
    pub args: Args,
    /// Whether this is a key event, such as a crash, an election, a commit or a reply.
    pub key: bool,
    /// The widest stride that stops here.
    pub stride: Stride,
}
