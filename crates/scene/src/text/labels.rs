//! Localized labels and screen reader descriptions for servers, messages, requests, log entries, times
//! and money. The stage and the panels share them, so that both use the same wording.

use model::frame::{Answer, Entry, EntryKind, Frame, Packet, Progress, Request, Role, SavedAnswer, Server};
use model::ids::{Endpoint, ServerId};
use model::lesson::LessonId;
use model::time::{Time, TimeOfDay};
use model::words::{Args, Words, plain, word};

pub use model::words::grouped;

/// The label of a role: "leader", or "leader, paused".
pub fn role(role: Role, paused: bool, words: &Words) -> String {
    let name = words.text(&format!("role.{}", role.name())).to_string();
    if paused && role != Role::Down { format!("{name}, {}", words.text("role.paused")) } else { name }
}

/// A term as a label shows it. A recording may not reveal it.
pub(crate) fn term(term: Option<u64>) -> String {
    term.map_or_else(|| "?".to_string(), |term| term.to_string())
}

/// A term for screen readers, which skip a question mark.
pub(crate) fn spoken_term(term: Option<u64>, words: &Words) -> String {
    term.map_or_else(|| words.text("described.unknown-term").to_string(), |term| term.to_string())
}

/// A server's letter or a machine's name by itself, as in a heading: "A", "Web server 1".
pub fn title(id: ServerId, words: &Words) -> String {
    match id.is_in_a_cluster() {
        true => id.to_string(),
        false => words.text(&format!("machine-title.{id}")).to_string(),
    }
}

/// The accessible name of a server's menu: "Server A: actions", "Web server 1: actions".
pub fn menu(id: ServerId, words: &Words) -> String {
    let key = if id.is_in_a_cluster() { "server.menu" } else { "server.machine-menu" };
    words.fill(key, &args([("server", plain(title(id, words)))]))
}

/// Such as "A, B and C". `letter` writes a server's name.
pub(crate) fn server_list(servers: &[ServerId], letter: fn(ServerId) -> String, words: &Words) -> String {
    let mut letters: Vec<String> = servers.iter().copied().map(letter).collect();
    let last = letters.pop().unwrap_or_default();
    if letters.is_empty() {
        return last;
    }
    words.fill("fact.list", &args([("others", plain(letters.join(", "))), ("last", plain(last))]))
}

/// The display name of an endpoint: a server's letter, a machine's name or a customer's name.
pub(crate) fn place(endpoint_name: Endpoint, words: &Words) -> String {
    match endpoint_name {
        Endpoint::Server(id) if id.is_in_a_cluster() => id.to_string(),
        Endpoint::Server(id) => words.text(&format!("machine.{id}")).to_string(),
        Endpoint::Client(id) => words.customer(id),
    }
}

/// A message in the list of those in flight: "append, term 2, from A to B", or "append from A
/// to B, held".
pub fn packet(packet: &Packet, words: &Words) -> String {
    match (packet.held, packet.cut) {
        (true, _) => fill_packet("message.held", packet, words),
        (_, true) => fill_packet("message.cut", packet, words),
        _ => packet_name(packet, words),
    }
}

/// Describes a message without its held or cut state: "append, term 2, from A to B".
pub(crate) fn packet_name(packet: &Packet, words: &Words) -> String {
    let key = if packet.term.is_some() { "message.between-servers" } else { "message.with-client" };
    fill_packet(key, packet, words)
}

/// The text key of a message's kind, which tells a refusal from a consent.
pub(crate) fn kind_key(packet: &Packet) -> String {
    match packet.granted {
        Some(false) => format!("kind.{}-no", packet.kind.name()),
        _ => format!("kind.{}", packet.kind.name()),
    }
}

fn fill_packet(key: &str, packet: &Packet, words: &Words) -> String {
    let args = args([
        ("kind", word(kind_key(packet))),
        ("term", plain(packet.term.unwrap_or(0))),
        ("from", plain(place(packet.from, words))),
        ("to", plain(place(packet.to, words))),
    ]);
    words.fill(key, &args)
}

/// The subject of a request: "#1 Legendary Sword".
pub(crate) fn request(request: &Request, words: &Words) -> String {
    let args = args([
        ("number", plain(request.number)),
        ("item", word(format!("item.{}", request.item.name()))),
        ("count", plain(request.count)),
    ]);
    let many = if request.count == 1 { "one" } else { "many" };
    words.fill(&format!("request.{}-{many}", request.kind.name()), &args)
}

/// The state of a request: "waiting, attempt 2", "done".
pub(crate) fn request_status(request: &Request, words: &Words) -> String {
    match request.answer {
        Some(Answer::Done) if !request.waiting && request.kind == EntryKind::Sell => {
            words.text("answer.sold").to_string()
        }
        Some(answer) if !request.waiting || answer == Answer::Accepted => {
            words.text(&format!("answer.{}", answer.name())).to_string()
        }
        _ => words.fill("request.waiting", &args([("try", plain(request.tries))])),
    }
}

/// The content of a log entry: "Cheolsu: buys 1 Legendary Sword (#1)".
pub fn entry(entry: &Entry, words: &Words) -> String {
    let args = args([
        ("who", plain(entry.client.map(|id| words.customer(id)).unwrap_or_default())),
        ("number", plain(entry.number.unwrap_or(0))),
        ("count", plain(entry.count.unwrap_or(1))),
        ("item", word(entry.item.map_or(String::new(), |item| format!("item.{}", item.name())))),
    ]);
    words.fill(&format!("entry.{}", entry.kind.name()), &args)
}

/// The full description of a cell in the log table: "term 2, Cheolsu: buys 1 Legendary Sword
/// (#1), committed".
pub fn cell(server: &Server, log_entry: &Entry, words: &Words) -> String {
    let state = match log_entry.index {
        index if index <= server.commit_index => "log.committed",
        index if index <= server.durable_index => "log.uncommitted",
        _ => "log.not-durable",
    };
    let args = args([
        ("term", plain(log_entry.term)),
        ("entry", plain(entry(log_entry, words))),
        ("state", word(state)),
    ]);
    words.fill("log.cell", &args)
}

/// Formats a time with millisecond precision: "12.345 s".
pub fn time(time: Time, words: &Words) -> String {
    seconds(time, 3, words)
}

/// Formats a time with one decimal, for values that change while the user watches: "12.3 s".
pub fn time_short(time: Time, words: &Words) -> String {
    seconds(time, 1, words)
}

/// Formats a moment of a run like [`time`], or as a time of day if the run began at `clock`: "11:22:13.456".
pub fn moment(at: Time, clock: Option<TimeOfDay>, words: &Words) -> String {
    clock.map_or_else(|| time(at, words), |clock| clock.after(at, 3))
}

/// The same with one decimal.
pub fn moment_short(at: Time, clock: Option<TimeOfDay>, words: &Words) -> String {
    clock.map_or_else(|| time_short(at, words), |clock| clock.after(at, 1))
}

fn seconds(time: Time, decimals: usize, words: &Words) -> String {
    let seconds = time.ms() as f64 / 1_000.0;
    words.fill("time.seconds", &args([("seconds", plain(format!("{seconds:.decimals$}")))]))
}

/// Formats a percentage: "95 %".
pub fn percent(percent: u8, words: &Words) -> String {
    words.fill("gauge.percent", &args([("percent", plain(percent))]))
}

/// Formats an amount of money: "₩90,000", "−₩10,000".
pub fn money(won: i64, words: &Words) -> String {
    let sign = if won < 0 { "−" } else { "" };
    format!("{sign}{}", words.fill("money.won", &args([("amount", plain(grouped(won.saturating_abs())))])))
}

pub fn pattern_name(pattern: LessonId, words: &Words) -> &str {
    words.text(&format!("pattern.{pattern}"))
}

/// Returns the suffix of a pattern's name, such as " (term)", or an empty string if it has none.
pub fn pattern_alias(pattern: LessonId, words: &Words) -> &str {
    words.get(&format!("pattern.alias.{pattern}")).unwrap_or_default()
}

/// Builds the arguments of a text template.
pub fn args<const N: usize>(args: [(&str, model::words::Arg); N]) -> Args {
    let mut all = Args::new();
    // `collect` sorts its input, which would add a copy of the sorting code to the binary for each `N`.
    for (name, value) in args {
        all.insert(name.to_string(), value);
    }
    all
}

/// What a leader has recorded about a follower: its matchIndex and nextIndex.
pub(crate) fn record(leader: ServerId, progress: &Progress, words: &Words) -> String {
    words.fill(
        "inspect.record",
        &args([
            ("leader", plain(leader)),
            ("matched", plain(progress.matched)),
            ("next", plain(progress.next)),
        ]),
    )
}

/// The short text of a cached reply, such as "bought".
pub(crate) fn reply(frame: &Frame, saved: &SavedAnswer, words: &Words) -> String {
    let client = frame.client(saved.client);
    let request =
        client.and_then(|client| client.requests.iter().find(|request| request.number == saved.number));
    let name = reply_name(saved.answer, request.map(|request| request.kind));
    words.text(&format!("raft.{name}")).to_string()
}

/// The name of the short text for a reply to a request of this kind.
pub(crate) fn reply_name(answer: Answer, kind: Option<EntryKind>) -> &'static str {
    match (answer, kind) {
        (Answer::Done, Some(EntryKind::Buy)) => "bought",
        (Answer::Done, Some(EntryKind::Sell)) => "sold",
        (Answer::Done, _) => "done",
        (Answer::Unknown, _) => "unknown",
        _ => "refused",
    }
}
