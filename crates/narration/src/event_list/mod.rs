//! Builds the event list. Each trace event becomes at most one line.
//!
//! A line holds a text key and its arguments, so that the page can show it in any language. If an event
//! has several consequences, the line describes the most important one. Heartbeats get a line only if
//! they change a commit index, a role or a term, or lead to a snapshot or the answer to a read.

mod decision_texts;
mod single_server;

use model::command::{Command, format_sides, partition_sides};
use model::ids::{ClientId, Endpoint, RequestNumber, ServerId};
use model::shop::{Item, ReadTarget};
use model::words::{Arg, Args, grouped, plain, word};
use raft::Note;
use raft::shop::{Goods, Trade};
use simulation::sim::{Answer, Cause, Detail, Loss, MessageInfo, Sim, TraceEvent, regions};

use super::frame::answer as shown_answer;
use decision_texts::note_text;
use model::frame::{EventKind, Line, Stride};

/// The line for an event, if it has one. [`super::steps`] decides whether it is a step.
pub fn line(sim: &Sim, event: &TraceEvent) -> Option<Line> {
    let is_alone = sim.options().servers == 1;
    let journal = is_alone.then(|| single_server::text(sim, event)).flatten();
    let mut text = journal.or_else(|| event_text(sim, event))?;
    let announces_message = matches!(
        text.kind,
        EventKind::SendsTimeoutNow
            | EventKind::SendsSnapshot
            | EventKind::CatchesUp
            | EventKind::ConfirmsLead
    );
    if announces_message && text.server.and_then(|id| sim.node(id)).is_some_and(raft::Node::is_making_way) {
        text = text.variant("-silent");
    }
    Some(Line {
        event_number: event.number,
        at: event.at,
        kind: text.kind,
        server: text.server,
        client: text.client,
        text: format!("event.{}{}", text.kind, text.variant),
        args: text.args,
        key: text.key,
        stride: Stride::Line,
    })
}

pub(super) struct EventText {
    kind: EventKind,
    /// The suffix of the text key, such as `.quorum`. Empty if the kind has only one text.
    variant: &'static str,
    server: Option<ServerId>,
    client: Option<ClientId>,
    /// Whether this is a key event, at which "next key event" stops.
    key: bool,
    args: Args,
}

impl EventText {
    fn new(kind: EventKind) -> EventText {
        EventText { kind, variant: "", server: None, client: None, key: false, args: Args::new() }
    }

    pub(super) fn at(kind: EventKind, server: ServerId) -> EventText {
        EventText { server: Some(server), ..EventText::new(kind) }.with("server", machine(server))
    }

    pub(super) fn about(self, client: ClientId) -> EventText {
        EventText { client: Some(client), ..self }.with("name", name(client))
    }

    pub(super) fn variant(self, variant: &'static str) -> EventText {
        EventText { variant, ..self }
    }

    pub(super) fn key(self) -> EventText {
        EventText { key: true, ..self }
    }

    pub(super) fn with(mut self, name: &str, arg: Arg) -> EventText {
        self.args.insert(name.to_string(), arg);
        self
    }
}

fn event_text(sim: &Sim, event: &TraceEvent) -> Option<EventText> {
    match &event.cause {
        Cause::Command(command) => Some(command_text(sim, command, &event.details)),
        Cause::Lost { message, why } => (!message.kind.is_heartbeat()).then(|| lost(*message, *why)),
        Cause::Held(message) => {
            (!message.kind.is_heartbeat()).then(|| message_text(EventKind::Waits, *message))
        }
        Cause::Arrived(message) => arrived(*message, &event.details),
        Cause::Synced { server, upto } => most_important(&event.details).or_else(|| {
            let entry = (*upto)?;
            Some(EventText::at(EventKind::Synced, *server).with("entry", plain(entry)))
        }),
        Cause::TimerFired { .. }
        | Cause::CaughtUp { .. }
        | Cause::ClientTimedOut { .. }
        | Cause::SessionOpened { .. }
        | Cause::SyncReported { .. }
        | Cause::UserRequest
        | Cause::Served { .. } => most_important(&event.details),
    }
}

fn arrived(message: MessageInfo, details: &[Detail]) -> Option<EventText> {
    if message.kind.is_heartbeat() {
        let is_listed = has_note(details, is_change) || has_note(details, is_reaction);
        return if is_listed { most_important(details) } else { None };
    }
    most_important(details).or_else(|| Some(message_text(EventKind::Arrives, message)))
}

/// Whether scripts print and count the event's line. They leave out the leader's reactions to a heartbeat
/// reply, because stored scripts expect the lines of the release that wrote them.
pub fn is_in_scripts(event: &TraceEvent) -> bool {
    let is_heartbeat = matches!(event.cause, Cause::Arrived(message) if message.kind.is_heartbeat());
    !is_heartbeat || has_note(&event.details, is_change)
}

pub(super) fn has_note(details: &[Detail], is_it: impl Fn(&Note) -> bool) -> bool {
    details.iter().any(|detail| matches!(detail, Detail::Noted { note, .. } if is_it(note)))
}

fn message_text(kind: EventKind, message: MessageInfo) -> EventText {
    let server = match message.to {
        Endpoint::Server(server) => Some(server),
        Endpoint::Client(_) => None,
    };
    let refused = if message.refused { "-no" } else { "" };
    let text = EventText { server, ..EventText::new(kind) }
        .with("message", word(format!("kind.{}{refused}", message.kind.name())));
    text.with("from", endpoint(message.from)).with("to", endpoint(message.to))
}

fn lost(message: MessageInfo, why: Loss) -> EventText {
    message_text(EventKind::Lost, message).variant(match why {
        Loss::Chance => ".chance",
        Loss::Cut => ".cut",
        Loss::Down => ".down",
        Loss::AnswerLost => ".answer-lost",
        Loss::Full => ".full",
    })
}

fn endpoint(endpoint: Endpoint) -> Arg {
    match endpoint {
        Endpoint::Server(server) => machine(server),
        Endpoint::Client(client) => name(client),
    }
}

/// The letter of a server in a cluster, or the name of a machine.
fn machine(server: ServerId) -> Arg {
    if server.is_in_a_cluster() { plain(server) } else { word(format!("machine.{server}")) }
}

/// The name of the client's customer.
pub(super) fn name(client: ClientId) -> Arg {
    word(client.name_key())
}

fn most_important(details: &[Detail]) -> Option<EventText> {
    details.iter().min_by_key(|detail| priority(detail)).and_then(detail_text)
}

/// The importance of a detail for the event list: 0 is the most important.
pub(super) fn priority(detail: &Detail) -> u8 {
    let note = match detail {
        Detail::Noted { note, .. } => note,
        Detail::OutOfMemory { .. } => return 0,
        Detail::Durable { .. } => return u8::MAX,
        Detail::SwitchedOff { .. } => return 1,
        _ => return 5,
    };
    match note {
        Note::RefusesToStart { .. } => 0,
        Note::Leads { .. } => 0,
        Note::StepsDown { .. } | Note::MakesWay { .. } => 1,
        Note::Campaigns { .. } => 2,
        Note::StartsPreVote | Note::DefersElection | Note::CommitsAlone { .. } => 3,
        Note::CatchesUp { .. } | Note::ChangesMembers { .. } | Note::RefusesChange { .. } => 3,
        Note::SendsTimeoutNow { .. } | Note::AbortsTransfer { .. } => 3,
        Note::CommitIndexRises { decided: true, .. } => 4,
        Note::AnswersFromCache { .. } | Note::KnowsRequest { .. } | Note::Redirects { .. } => 5,
        Note::QueueFull { .. }
        | Note::RefusesExpired { .. }
        | Note::DecidesBeforeWriting { .. }
        | Note::RefusesGivenUp { .. }
        | Note::SessionExpires { .. }
        | Note::Shows { .. }
        | Note::InstallsSnapshot { .. }
        | Note::CutsTornRecord { .. }
        | Note::IgnoresRival { .. }
        | Note::OverwritesInPlace { .. } => 5,
        Note::Truncates { .. } => 6,
        Note::Votes { .. } | Note::RefusesVote { .. } | Note::WouldVote { .. } => 7,
        Note::MissesEntry { .. } | Note::RefusesAppend { .. } | Note::RejectsOldTerm { .. } => 8,
        Note::Applies { duplicate: true, .. } => 9,
        Note::Appends { .. } => 10,
        Note::SendsSnapshot { .. } | Note::TakesSnapshot { .. } | Note::ConfirmsLead { .. } => 10,
        Note::Matched { .. } | Note::CountsVote { .. } | Note::SendsAgain { .. } => 11,
        Note::AdoptsTerm { .. } => 12,
        Note::CommitIndexRises { decided: false, .. } => 13,
        Note::Applies { .. } => 14,
        Note::Recovers { .. } | Note::Queues { .. } | Note::IgnoresSnapshot { .. } => 15,
        Note::AcceptsAppend { .. } | Note::GoesBack { .. } | Note::IgnoresRefusal { .. } => 16,
        Note::IgnoresTerm { .. } => 17,
        // These only give the reasons for another note of the same event.
        Note::TimesOut { .. }
        | Note::MissesQuorum { .. }
        | Note::FindsConflict { .. }
        | Note::CountsCopies { .. }
        | Note::LearnsCommitIndex { .. }
        | Note::UsesLease { .. }
        | Note::ConfirmsRead { .. }
        | Note::Skips(_) => u8::MAX,
    }
}

fn detail_text(detail: &Detail) -> Option<EventText> {
    match detail {
        Detail::Noted { server, note } => note_text(*server, note),
        Detail::Crashed { server } => Some(EventText::at(EventKind::Crash, *server).key()),
        Detail::SwitchedOff { server } => Some(EventText::at(EventKind::SwitchedOff, *server).key()),
        Detail::OutOfMemory { server } => Some(EventText::at(EventKind::OutOfMemory, *server).key()),
        Detail::Requests { .. } | Detail::Intercepted(_) | Detail::Durable { .. } => None,
        Detail::Torn { server, index } => {
            Some(EventText::at(EventKind::Torn, *server).with("entry", plain(index)).key())
        }
        Detail::AskedRead { client, server, target, attempt, .. } => {
            let text = EventText::new(EventKind::AsksViewAgain)
                .variant(stock_variant(*target))
                .about(*client)
                .with("server", machine(*server));
            Some(text.with("attempt", plain(attempt)))
        }
        Detail::Saw { client, server, view, .. } if view.target == ReadTarget::Stock => {
            let [swords, shields] = Item::ALL.map(|item| plain(grouped(view.account.count(item))));
            let text = EventText::new(EventKind::Sees).variant(".stock").key();
            let text = text.about(*client).with("server", machine(*server));
            Some(text.with("entry", plain(view.as_of)).with("swords", swords).with("shields", shields))
        }
        Detail::Saw { client, server, latest, view, .. } => {
            let text = EventText::new(EventKind::Sees).variant(if *latest { ".latest" } else { ".old" });
            let text = text.about(*client).with("server", machine(*server)).key();
            Some(text.with("entry", plain(view.as_of)).with("money", plain(grouped(view.account.money))))
        }
        Detail::GaveUpRead { client, target, .. } => {
            Some(EventText::new(EventKind::SeesNothing).variant(stock_variant(*target)).about(*client).key())
        }
        Detail::Asked { client, number, server, attempt, .. } => {
            let text = request_text(EventKind::TriesAgain, *client, *number).with("server", machine(*server));
            Some(text.with("attempt", plain(attempt)))
        }
        Detail::Learned { client, number, answer: Answer::Unknown, .. } => {
            Some(request_text(EventKind::GivesUp, *client, *number).key())
        }
        Detail::Learned { client, number, trade, answer, .. } => {
            let text = match (trade, shown_answer(*answer).name()) {
                (Trade::Sell(_), "done") => word("answer.sold"),
                (_, answer) => word(format!("answer.{answer}")),
            };
            Some(request_text(EventKind::Learns, *client, *number).with("answer", text).key())
        }
    }
}

fn stock_variant(target: ReadTarget) -> &'static str {
    if target == ReadTarget::Stock { "-stock" } else { "" }
}

fn request_text(kind: EventKind, client: ClientId, number: RequestNumber) -> EventText {
    EventText::new(kind).about(client).with("client", plain(client)).with("number", plain(number))
}

fn command_text(sim: &Sim, command: &Command, details: &[Detail]) -> EventText {
    match command {
        Command::Crash { server } => crash_text(*server, details).key(),
        Command::CrashLeader => most_important(details).unwrap_or(EventText::new(EventKind::Crash)),
        Command::Restart { server } => refused_start(details).unwrap_or(restart_text(*server)).key(),
        Command::Tear { server, .. } => {
            torn(details).unwrap_or(EventText::at(EventKind::Crash, *server)).key()
        }
        Command::Damage { server, index: Some(0) } => {
            EventText::at(EventKind::Damage, *server).variant(".all").key()
        }
        Command::Damage { server, index: Some(index) } => {
            EventText::at(EventKind::Damage, *server).variant(".one").with("entry", plain(index)).key()
        }
        Command::Damage { server, index: None } => {
            EventText::at(EventKind::Damage, *server).variant(".last").key()
        }
        Command::View { .. } | Command::ViewStock { .. } => view_text(details),
        Command::ClockRate { server, percent } => EventText::at(EventKind::ClockRate, *server)
            .variant(if *percent == 100 { ".exact" } else { ".drifts" })
            .with("percent", plain(grouped(i64::from(*percent))))
            .key(),
        Command::Option { name, value } if name == "queue-limit" => EventText::new(EventKind::Option)
            .variant("-queue-limit")
            .with("count", plain(grouped(i64::from(*value))))
            .key(),
        Command::Option { name, value } if let Some(servers) = regions::servers(name) => {
            let servers = servers.iter().map(|server| server.to_string()).collect::<Vec<_>>().join(", ");
            EventText::new(EventKind::Option)
                .variant(if *value == 0 { "-region-near" } else { "-region" })
                .with("servers", plain(servers))
                .with("ms", plain(value))
                .key()
        }
        Command::Option { name, value } => {
            EventText::new(EventKind::Option).with("option", plain(name)).with("value", plain(value)).key()
        }
        Command::WebServers { count } => {
            EventText::new(EventKind::WebServers).with("count", plain(count)).key()
        }
        Command::Users { count } => {
            EventText::new(EventKind::Users).with("count", plain(grouped(i64::from(*count)))).key()
        }
        Command::Burst { count } => burst_text(sim, *count, details),
        Command::PauseServer { server } => EventText::at(EventKind::PauseServer, *server).key(),
        Command::ResumeServer { server } => EventText::at(EventKind::ResumeServer, *server).key(),
        Command::TimeOut { server } => EventText::at(EventKind::TimeOut, *server),
        Command::Cut { from, to, both } => {
            link_text(EventKind::Cut, *from, *to).variant(if *both { ".both" } else { ".one" }).key()
        }
        Command::Heal { from, to, both } => {
            link_text(EventKind::Heal, *from, *to).variant(if *both { ".both" } else { ".one" }).key()
        }
        Command::Hold { from, to } => link_text(EventKind::Hold, *from, *to),
        Command::Release { from, to } => link_text(EventKind::Release, *from, *to),
        Command::Partition { groups, .. } => {
            let sides = partition_sides(groups, &sim.server_ids());
            EventText::new(EventKind::Partition).with("groups", plain(format_sides(&sides))).key()
        }
        Command::HealAll => EventText::new(EventKind::HealAll).key(),
        Command::Drop { .. } => intercepted_text(EventKind::Drop, details),
        Command::Duplicate { .. } => intercepted_text(EventKind::Duplicate, details),
        Command::Delay { .. } => intercepted_text(EventKind::Delay, details),
        Command::LoseAnswer { client } => EventText::new(EventKind::LoseAnswer).about(*client),
        Command::Buy { .. } => trade_text(EventKind::Buy, details),
        Command::Sell { .. } => trade_text(EventKind::Sell, details),
        Command::Retry { .. } => trade_text(EventKind::Retry, details),
        Command::RetryAsNew { .. } => trade_text(EventKind::RetryAsNew, details),
        Command::Rule(rule) => {
            let text = EventText::new(EventKind::Rule).with("pattern", plain(rule.pattern()));
            text.with("value", plain(rule.value())).key()
        }
        Command::DeclareFinal { server, index } => {
            EventText::at(EventKind::DeclareFinal, *server).with("entry", plain(index)).key()
        }
        Command::AppendEmpty { server } => {
            let last = sim.node(*server).map_or(0, |node| node.log().last().index.0);
            EventText::at(EventKind::AppendEmpty, *server).with("entry", plain(last))
        }
        Command::Recap => recap_text(sim),
        Command::Bet { server } => EventText::at(EventKind::Bet, *server),
        Command::SlowDisk { server, ms: None } => {
            EventText::at(EventKind::SlowDisk, *server).variant(".hangs").key()
        }
        Command::SlowDisk { server, ms: Some(ms) } => {
            let ms = plain(grouped(i64::from(*ms)));
            EventText::at(EventKind::SlowDisk, *server).variant(".slow").with("ms", ms).key()
        }
        Command::SpeedUpDisk { server } => EventText::at(EventKind::SpeedUpDisk, *server).key(),
        Command::AddServer => EventText::new(EventKind::AddServer).key(),
        Command::RemoveServer { server } => EventText::at(EventKind::RemoveServer, *server).key(),
        Command::ReplaceServer { server } => EventText::at(EventKind::ReplaceServer, *server).key(),
        Command::TransferLeadership { server } => EventText::at(EventKind::TransferLeadership, *server).key(),
        Command::Network { .. } => EventText::new(EventKind::Network),
        Command::Pace { .. } => EventText::new(EventKind::Pace),
    }
}

fn recap_text(sim: &Sim) -> EventText {
    let (winner, node, votes) = sim.newest_winner().expect("otherwise the command is refused");
    let entries = node.log().entries_from(node.log().start().index.next());
    let count = entries.iter().filter(|entry| entry.id.term == node.term()).count();
    EventText::at(EventKind::Recap, winner)
        .variant(if count == 0 { "-without-entry" } else { "" })
        .with("term", plain(node.term()))
        .with("votes", plain(votes))
        .with("count", plain(count))
        .key()
}

/// The text for a burst of requests. In a cluster, named customers send them, so we count the requests
/// actually sent. Without a cluster, `count` anonymous users send them.
fn burst_text(sim: &Sim, count: u32, details: &[Detail]) -> EventText {
    let text = |one, several, count: i64| match count {
        1 => EventText::new(EventKind::Burst).variant(one).key(),
        _ => EventText::new(EventKind::Burst).variant(several).with("count", plain(grouped(count))).key(),
    };
    if sim.machines().is_none() {
        let asked = details.iter().filter(|detail| matches!(detail, Detail::Asked { .. })).count();
        return text(".customer", ".customers", asked as i64);
    }
    let full = details.iter().find_map(|detail| match detail {
        Detail::OutOfMemory { server } => Some(*server),
        _ => None,
    });
    let too_many = |server| {
        EventText::at(EventKind::OutOfMemory, server)
            .variant("-burst")
            .with("count", plain(grouped(i64::from(count))))
            .key()
    };
    full.map_or_else(|| text(".user", ".users", i64::from(count)), too_many)
}

/// The text for a crash. If a machine had pending requests, it says whether they were moved or lost.
fn crash_text(server: ServerId, details: &[Detail]) -> EventText {
    let text = EventText::at(EventKind::Crash, server);
    let requests = details.iter().find_map(|detail| match detail {
        Detail::Requests { server: of, moved, lost } if *of == server => Some((*moved, *lost)),
        _ => None,
    });
    match requests {
        Some((moved, 0)) if moved > 0 => text.variant("-moved").with("count", plain(grouped(moved as i64))),
        Some((_, lost)) if lost > 0 => text.variant("-lost").with("count", plain(grouped(lost as i64))),
        _ => text,
    }
}

/// The text for a restart. Web servers use a different text, because they have no disk to recover from.
fn restart_text(server: ServerId) -> EventText {
    let text = EventText::at(EventKind::Restart, server);
    if server.web_number().is_some() { text.variant("-web") } else { text }
}

/// The text for a restart that the server refused, if it did.
fn refused_start(details: &[Detail]) -> Option<EventText> {
    details.iter().find_map(|detail| match detail {
        Detail::Noted { server, note: note @ Note::RefusesToStart { .. } } => note_text(*server, note),
        _ => None,
    })
}

fn torn(details: &[Detail]) -> Option<EventText> {
    details.iter().find(|detail| matches!(detail, Detail::Torn { .. })).and_then(detail_text)
}

fn view_text(details: &[Detail]) -> EventText {
    let asked = details.iter().find_map(|detail| match detail {
        Detail::AskedRead { client, server, latest, target, .. } => {
            Some((*client, *server, *latest, *target))
        }
        _ => None,
    });
    let Some((client, server, latest, target)) = asked else { return EventText::new(EventKind::View) };
    let text = match target {
        ReadTarget::Account => {
            EventText::new(EventKind::View).variant(if latest { ".latest" } else { ".old" })
        }
        ReadTarget::Stock => EventText::new(EventKind::ViewStock),
    };
    text.about(client).with("server", machine(server)).key()
}

fn intercepted_text(kind: EventKind, details: &[Detail]) -> EventText {
    let touched = details.iter().find_map(|detail| match detail {
        Detail::Intercepted(message) => Some(message_text(kind, *message)),
        _ => None,
    });
    touched.unwrap_or(EventText::new(kind))
}

fn link_text(kind: EventKind, from: ServerId, to: ServerId) -> EventText {
    EventText::new(kind).with("from", plain(from)).with("to", plain(to))
}

fn trade_text(kind: EventKind, details: &[Detail]) -> EventText {
    let asked = details.iter().find_map(|detail| match detail {
        Detail::Asked { client, number, trade, server, .. } => Some((*client, *number, *trade, *server)),
        _ => None,
    });
    let Some((client, number, trade, server)) = asked else { return EventText::new(kind) };
    let (Trade::Buy(Goods { item, count }) | Trade::Sell(Goods { item, count })) = trade;
    let text = request_text(kind, client, number).with("server", machine(server));
    text.with("item", word(format!("item.{}", item.name()))).with("count", plain(count)).key()
}

/// Whether a note reports a change of commit index, role or term. Heartbeats are so
/// frequent that the event list shows only those that cause such a change.
fn is_change(note: &Note) -> bool {
    matches!(
        note,
        Note::CommitIndexRises { .. }
            | Note::MissesEntry { .. }
            | Note::StartsPreVote
            | Note::Campaigns { .. }
            | Note::Leads { .. }
            | Note::StepsDown { .. }
            | Note::AdoptsTerm { .. }
            | Note::RejectsOldTerm { .. }
            | Note::SendsTimeoutNow { .. }
    )
}

/// Whether a note reports something that a leader may do only once a heartbeat is answered.
fn is_reaction(note: &Note) -> bool {
    matches!(note, Note::SendsSnapshot { .. } | Note::Shows { .. })
}
