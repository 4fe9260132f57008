//! The JSON messages that the embedded playground sends to its host page. `docs/reference/host-api.md` fixes their
//! field names and order, so these types copy the fields of a frame instead of exposing it directly. All
//! times are whole milliseconds of simulated time.

use serde::Serialize;

use model::command::Refusal;
use model::frame::{
    self, Account, Answer, EntryKind, EventKind, Frame, GoalDone, HostKind, Line, MessageKind, Role, Verdict,
    View,
};
use model::ids::{ClientId, Endpoint, ServerId};
use model::lesson::LessonId;
use model::promise::{NotChecked, PromiseId};
use model::rules::Rule;
use model::words::{Arg, Args, Words, plain, word};
use std::collections::BTreeMap;

/// The protocol version, included in every message.
const PROTOCOL_VERSION: u8 = 1;

/// Sent once, after the first frame is drawn. From then on the page accepts commands.
#[derive(Debug, Serialize)]
pub struct Ready {
    playground: u8,
    ev: &'static str,
    version: &'static str,
}

impl Ready {
    pub fn new(version: &'static str) -> Ready {
        Ready { playground: PROTOCOL_VERSION, ev: "ready", version }
    }
}

/// Sent for each new line of the event list.
#[derive(Debug, Serialize)]
pub struct Event {
    playground: u8,
    ev: &'static str,
    at: i64,
    kind: EventKind,
    server: Option<ServerId>,
    text: String,
}

impl Event {
    pub fn new(line: &Line, words: &Words) -> Event {
        Event {
            playground: PROTOCOL_VERSION,
            ev: "event",
            at: line.at.round_up_to_ms().ms(),
            kind: line.kind,
            server: line.server,
            text: words.fill(&line.text, &line.args),
        }
    }
}

/// Sent when the user has solved a lesson's challenge.
#[derive(Debug, Serialize)]
pub struct Goal {
    playground: u8,
    ev: &'static str,
    lesson: &'static str,
    actions: u32,
    par: u32,
}

impl Goal {
    pub fn new(lesson: LessonId, done: GoalDone) -> Goal {
        Goal {
            playground: PROTOCOL_VERSION,
            ev: "goal",
            lesson: lesson.name(),
            actions: done.actions,
            par: done.par,
        }
    }
}

/// The reply to a refused command.
#[derive(Debug, Serialize)]
pub struct Error {
    playground: u8,
    ev: &'static str,
    r#ref: Option<String>,
    code: &'static str,
    text: String,
}

impl Error {
    pub fn new(reference: Option<String>, code: Refusal, text: String) -> Error {
        Error { playground: PROTOCOL_VERSION, ev: "error", r#ref: reference, code: code.code(), text }
    }
}

/// The parts of the `state` message that do not come from the frame.
#[derive(Debug)]
pub struct PageStatus {
    pub version: &'static str,
    /// The version of the simulation.
    pub engine: u32,
    /// `ko` or `en`.
    pub lang: String,
    /// None on the home page and in the sandbox.
    pub lesson: Option<&'static str>,
    /// The simulation is playing, or will start as soon as the page is visible.
    pub playing: bool,
    /// In simulated seconds per second.
    pub speed: Option<f64>,
    /// The state hash, 16 hexadecimal digits.
    pub hash: String,
}

/// The reply to an accepted command.
#[derive(Debug, Serialize)]
pub struct State {
    playground: u8,
    ev: &'static str,
    r#ref: Option<String>,
    version: &'static str,
    engine: u32,
    lang: String,
    lesson: Option<&'static str>,
    at: i64,
    end: i64,
    playing: bool,
    speed: Option<f64>,
    hash: String,
    /// The current value of each pattern.
    rules: BTreeMap<&'static str, &'static str>,
    wrong: Vec<String>,
    servers: Vec<Server>,
    hosts: Vec<Host>,
    messages: Vec<Message>,
    clients: Vec<Client>,
    accounts: Vec<Account>,
    answers: Vec<SavedAnswer>,
    promises: Vec<Promise>,
}

#[derive(Debug, Serialize)]
struct SavedAnswer {
    server: ServerId,
    client: ClientId,
    number: u64,
    answer: Answer,
}

impl SavedAnswer {
    fn new(saved: &frame::SavedAnswer) -> SavedAnswer {
        SavedAnswer { server: saved.server, client: saved.client, number: saved.number, answer: saved.answer }
    }
}

#[derive(Debug, Serialize)]
struct Server {
    id: ServerId,
    role: Role,
    #[serde(rename = "generation")]
    term: u64,
    voted_for: Option<ServerId>,
    last_index: u64,
    #[serde(rename = "last_generation")]
    last_term: u64,
    durable_index: u64,
    #[serde(rename = "high_water_mark")]
    commit_index: u64,
    applied: u64,
    sends_to: Vec<ServerId>,
    log: Vec<Entry>,
    clock_percent: u32,
    lease_ms: Option<u64>,
}

#[derive(Debug, Serialize)]
struct Entry {
    index: u64,
    #[serde(rename = "generation")]
    term: u64,
    kind: EntryKind,
    text: String,
}

/// A machine in lesson 1 or 2. Latencies are rounded up, so 0 means that no request was answered
/// recently.
#[derive(Debug, Serialize)]
struct Host {
    id: ServerId,
    kind: HostKind,
    up: bool,
    cpu: u8,
    memory: u8,
    disk: u8,
    network: u8,
    queue: u32,
    latency_p50_ms: u64,
    latency_p99_ms: u64,
}

#[derive(Debug, Serialize)]
struct Message {
    id: u64,
    kind: MessageKind,
    from: Endpoint,
    to: Endpoint,
    sent: i64,
    due: i64,
    held: bool,
}

#[derive(Debug, Serialize)]
struct Client {
    id: ClientId,
    name: String,
    requests: Vec<Request>,
    last_view: Option<View>,
    last_stock: Option<View>,
}

#[derive(Debug, Serialize)]
struct Request {
    number: u64,
    waiting: bool,
    tries: u32,
    answer: Option<Answer>,
}

#[derive(Debug, Serialize)]
struct Promise {
    name: PromiseId,
    verdict: Verdict,
    broken_at: Option<i64>,
    not_checked: Option<NotChecked>,
}

impl State {
    pub fn new(reference: Option<String>, status: PageStatus, frame: &Frame, words: &Words) -> State {
        State {
            playground: PROTOCOL_VERSION,
            ev: "state",
            r#ref: reference,
            version: status.version,
            engine: status.engine,
            lang: status.lang,
            lesson: status.lesson,
            // Round up, so that a `seek` to this time includes the latest event.
            at: frame.at.round_up_to_ms().ms(),
            end: frame.end.round_up_to_ms().ms(),
            playing: status.playing,
            speed: status.speed,
            hash: status.hash,
            rules: frame.rules.in_force().map(|rule| (rule.pattern(), rule.value())).collect(),
            wrong: frame.rules.non_default().iter().map(Rule::to_string).collect(),
            servers: frame.servers.iter().map(|server| Server::new(server, words)).collect(),
            hosts: frame.hosts.iter().map(Host::new).collect(),
            messages: frame.packets.iter().map(Message::new).collect(),
            clients: frame.clients.iter().map(Client::new).collect(),
            accounts: frame.accounts.clone(),
            answers: frame.answers.iter().map(SavedAnswer::new).collect(),
            promises: frame.promises.iter().map(Promise::new).collect(),
        }
    }
}

impl Server {
    fn new(server: &frame::Server, words: &Words) -> Server {
        Server {
            id: server.id,
            role: server.role,
            term: server.term,
            voted_for: server.voted_for,
            last_index: server.last_index,
            last_term: server.last_term,
            durable_index: server.durable_index,
            commit_index: server.commit_index,
            applied: server.applied,
            sends_to: server.sends_to.clone(),
            log: server.log.iter().map(|entry| Entry::new(entry, words)).collect(),
            clock_percent: server.clock_rate.percent(),
            lease_ms: server.lease_left.map(|left| left.ms()),
        }
    }
}

impl Entry {
    fn new(entry: &frame::Entry, words: &Words) -> Entry {
        let key = format!("host.entry-{}", entry.kind.name());
        Entry {
            index: entry.index,
            term: entry.term,
            kind: entry.kind,
            text: words.fill(&key, &arguments(entry)),
        }
    }
}

/// The arguments for the text that describes a log entry.
fn arguments(entry: &frame::Entry) -> Args {
    let named = [
        ("term", Some(plain(entry.term))),
        ("name", entry.client.map(|client| word(client.name_key()))),
        ("count", entry.count.map(plain)),
        ("item", entry.item.map(|item| word(format!("item.{}", item.name())))),
    ];
    named.into_iter().filter_map(|(name, arg): (_, Option<Arg>)| Some((name.to_string(), arg?))).collect()
}

impl Host {
    fn new(host: &frame::Host) -> Host {
        let ms = |us: Option<u64>| us.unwrap_or(0).div_ceil(1_000);
        Host {
            id: host.id,
            kind: host.kind,
            up: host.up,
            cpu: host.cpu,
            memory: host.memory,
            disk: host.disk,
            network: host.network,
            queue: host.queue,
            latency_p50_ms: ms(host.p50_us),
            latency_p99_ms: ms(host.p99_us),
        }
    }
}

impl Message {
    fn new(packet: &frame::Packet) -> Message {
        Message {
            id: packet.id,
            kind: packet.kind,
            from: packet.from,
            to: packet.to,
            sent: packet.sent.ms(),
            due: packet.due.ms(),
            held: packet.held,
        }
    }
}

impl Client {
    fn new(client: &frame::Client) -> Client {
        Client {
            id: client.id,
            name: client.name.clone(),
            requests: client.requests.iter().map(Request::new).collect(),
            last_view: client.last_view.clone(),
            last_stock: client.last_stock.clone(),
        }
    }
}

impl Request {
    fn new(request: &frame::Request) -> Request {
        Request {
            number: request.number,
            waiting: request.waiting,
            tries: request.tries,
            answer: request.answer,
        }
    }
}

impl Promise {
    fn new(promise: &frame::Promise) -> Promise {
        Promise {
            name: promise.name,
            verdict: promise.verdict,
            not_checked: promise.not_checked,
            broken_at: promise.broken_at.map(|at| at.round_up_to_ms().ms()),
        }
    }
}
