//! A selected message: its name and fields as in Figure 2 of the Raft paper, and the faults that
//! the user can inject into it. RPC and field names are English in every language.

use model::command::Command;
use model::frame::{Entry, EntryId, EntryKind, Frame, MessageKind, Packet, ReadFields};
use model::sort::SortFew;
use model::words::{Words, grouped, plain};

use super::actions::MenuAction;
use super::{Button, Inspection, Value};
use crate::queries::will_wait;
use crate::text::labels::{self, args};

pub(super) fn inspect(frame: &Frame, id: u64, words: &Words) -> Option<Inspection> {
    let packet = frame.packets.iter().find(|packet| packet.id == id)?;
    let key = match packet {
        Packet { cut: true, .. } => "raft.route-lost",
        _ if will_wait(frame, packet) => "raft.route-held",
        _ => "raft.route",
    };
    let [from, to] = [packet.from, packet.to].map(|end| plain(labels::place(end, words)));
    let left_ms = (packet.due.ms() - frame.at.ms()).max(0);
    let mut fields = fields(packet, words);
    // The entries need a line each, so they come last.
    fields.sort_few_by_key(|(name, _)| *name == "entries");
    Some(Inspection {
        title: rpc_name(packet.kind, packet.number.is_some(), words),
        state: words.fill(key, &args([("from", from), ("to", to), ("ms", plain(grouped(left_ms)))])),
        values: fields.into_iter().map(|(name, text)| Value::new(name, text)).collect(),
        sentences: vec![words.text(&format!("why.{}", packet.kind.name())).to_string()],
        main: Button::all(faults(id), words),
        ..Inspection::default()
    })
}

fn faults(message: u64) -> Vec<MenuAction> {
    vec![
        MenuAction::new("button.drop", Command::Drop { message }),
        MenuAction::new("button.delay", Command::Delay { message, ms: None }),
        MenuAction::new("button.duplicate", Command::Duplicate { message }),
    ]
}

/// The name of a message in the paper or the dissertation. A heartbeat has none there, so it is translated.
pub(crate) fn rpc_name(kind: MessageKind, is_trade: bool, words: &Words) -> String {
    let (name, is_reply) = match kind {
        MessageKind::Heartbeat => (words.text("raft.heartbeat"), false),
        MessageKind::HeartbeatAnswer => (words.text("raft.heartbeat"), true),
        MessageKind::Append => ("AppendEntries", false),
        MessageKind::AppendAnswer => ("AppendEntries", true),
        MessageKind::PreVote => ("PreVote", false),
        MessageKind::PreVoteAnswer => ("PreVote", true),
        MessageKind::Vote => ("RequestVote", false),
        MessageKind::VoteAnswer => ("RequestVote", true),
        MessageKind::Snapshot => ("InstallSnapshot", false),
        MessageKind::TimeoutNow => ("TimeoutNow", false),
        kind if !is_trade => ("ClientQuery", kind != MessageKind::Request),
        kind => ("ClientRequest", kind != MessageKind::Request),
    };
    if is_reply { words.fill("raft.reply-to", &args([("value", plain(name))])) } else { name.to_string() }
}

fn fields(packet: &Packet, words: &Words) -> Vec<(&'static str, String)> {
    let rpc = &packet.rpc;
    let mut fields = Vec::new();
    let mut add = |name, value: Option<String>| fields.extend(value.map(|value| (name, value)));
    let number = |value: Option<u64>| value.map(|value| value.to_string());
    let (index, term) = (
        |id: Option<EntryId>| number(id.map(|id| id.index)),
        |id: Option<EntryId>| number(id.map(|id| id.term)),
    );
    let sender = Some(labels::place(packet.from, words));
    add("term", number(packet.term));
    match packet.kind {
        MessageKind::Append | MessageKind::Heartbeat | MessageKind::Snapshot => add("leaderId", sender),
        MessageKind::Vote | MessageKind::PreVote => add("candidateId", sender),
        MessageKind::Request => add("clientId", sender),
        _ => {}
    }
    add("prevLogIndex", index(rpc.prev));
    add("prevLogTerm", term(rpc.prev));
    add("entries", (packet.kind == MessageKind::Append).then(|| entries(packet, words)));
    add("leaderCommit", number(rpc.leader_commit));
    let is_snapshot = packet.kind == MessageKind::Snapshot;
    add(if is_snapshot { "lastIncludedIndex" } else { "lastLogIndex" }, index(rpc.last));
    add(if is_snapshot { "lastIncludedTerm" } else { "lastLogTerm" }, term(rpc.last));
    add("transfer", rpc.is_transfer.then(|| true.to_string()));
    let verdict = if packet.kind == MessageKind::AppendAnswer { "success" } else { "voteGranted" };
    add(verdict, packet.granted.map(|granted| granted.to_string()));
    add("requestTerm", number(rpc.asked_term));
    add("matchIndex", number(rpc.matched));
    add("rejectedIndex", number(rpc.rejected));
    add("hintIndex", index(rpc.hint));
    add("hintTerm", term(rpc.hint));
    add("round", number(rpc.round));
    add("sequenceNum", number(packet.number));
    if let Some((trade, item)) = rpc.trade.zip(packet.item) {
        let item = words.text(&format!("item.{}", item.name())).to_string();
        let values = args([("count", plain(trade.count)), ("item", plain(item))]);
        add("command", Some(words.fill(&format!("raft.command-{}", trade.kind.name()), &values)));
        add("firstOutstanding", number(Some(trade.first_outstanding)));
    }
    match rpc.read {
        Some(ReadFields::Request { number: query, latest }) => {
            add("queryNum", number(Some(query)));
            add("linearizable", Some(latest.to_string()));
        }
        Some(ReadFields::Reply { number: query, as_of, money }) => {
            add("queryNum", number(Some(query)));
            add("response", Some(labels::money(money, words)));
            add("lastApplied", number(Some(as_of)));
        }
        Some(ReadFields::StockRequest { number: query }) => {
            add("queryNum", number(Some(query)));
            add("query", Some(words.text("raft.query-stock").to_string()));
        }
        Some(ReadFields::StockReply { number: query, as_of, swords, shields }) => {
            let stock = args([("swords", plain(swords)), ("shields", plain(shields))]);
            add("queryNum", number(Some(query)));
            add("response", Some(words.fill("raft.response-stock", &stock)));
            add("lastApplied", number(Some(as_of)));
        }
        None => {}
    }
    add("status", packet.answer.map(|answer| answer.name().replace('-', "_").to_uppercase()));
    add("leaderHint", rpc.leader.map(|leader| leader.to_string()));
    fields
}

/// One line per entry, such as "7 (term 2): no-op".
fn entries(packet: &Packet, words: &Words) -> String {
    let line = |entry: &Entry| {
        let content = match (entry.kind, entry.client, entry.number) {
            (_, Some(client), Some(number)) => format!("{} #{number}", words.customer(client)),
            (EntryKind::Open, ..) => words.text("raft.open").to_string(),
            (EntryKind::Members, ..) => words.text("raft.config").to_string(),
            _ => words.text("raft.no-op").to_string(),
        };
        let values =
            args([("index", plain(entry.index)), ("term", plain(entry.term)), ("content", plain(content))]);
        words.fill("raft.listed-entry", &values)
    };
    let mut lines: Vec<String> = packet.rpc.entries.iter().map(line).collect();
    match packet.entries as usize - lines.len() {
        0 if lines.is_empty() => return words.text("raft.none").to_string(),
        0 => {}
        // A recording reveals only how many there are.
        count if lines.is_empty() => return count.to_string(),
        count => lines.push(words.fill("raft.more-entries", &args([("value", plain(count))]))),
    }
    lines.join("\n")
}
