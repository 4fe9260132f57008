//! The list of the messages in flight, in the order of their arrival.

use model::frame::{Frame, MessageKind, Packet, Role, Server};
use model::ids::{Endpoint, ServerId};
use model::sort::SortFew;
use model::time::{Span, Time};
use model::words::{Words, plain};

use crate::cluster::message::{Look, heart, symbol};
use crate::graphics::shape::{Shape, group, term_class};
use crate::queries::partition_groups;
use crate::queries::{is_held, will_wait};
use crate::text::labels::{self, args};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Queue {
    pub rows: Vec<Row>,
    /// The number of messages. While heartbeats share a row, it would flicker, so there is none.
    pub count: Option<usize>,
    /// The time at which the run stands, unless it moves.
    stands_at: Option<Time>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RowId {
    Message(u64),
    /// The heartbeats of this leader, and their replies.
    Heartbeats(ServerId),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub row_id: RowId,
    /// Its `aria-description`, which a screen reader reads after the visible text.
    pub description: String,
    pub symbol: Shape,
    /// Such as "C → B", "append entry 4" and "6 ms".
    pub route: String,
    pub content: String,
    pub status: String,
    pub fate: Fate,
}

impl Row {
    /// The message in flight that it stands for, if it is exactly one.
    pub fn message(&self) -> Option<u64> {
        match self.row_id {
            RowId::Message(id) if self.fate != Fate::Dropped => Some(id),
            _ => None,
        }
    }
}

/// Its name is a CSS class.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Fate {
    Arrives,
    Late,
    Doomed,
    Dropped,
}

impl Queue {
    /// While time moves, each leader's heartbeats share one steady row.
    pub fn moving(frame: &Frame, look: Look, words: &Words) -> Queue {
        let leaders: Vec<&Server> = frame
            .servers
            .iter()
            .filter(|it| it.role == Role::Leader && !it.paused && !it.progress.is_empty())
            .collect();
        let is_folded = |packet: &Packet| {
            let leader = if packet.kind == MessageKind::Heartbeat { packet.from } else { packet.to };
            packet.kind.is_heartbeat() && leaders.iter().any(|it| Endpoint::Server(it.id) == leader)
        };
        let singles = by_arrival(frame).into_iter().filter(|packet| !is_folded(packet));
        let rows = singles.map(|packet| row(frame, packet, look, words));
        Queue {
            rows: rows.chain(leaders.iter().map(|leader| heartbeats(frame, leader, words))).collect(),
            count: leaders.is_empty().then_some(frame.packets.len() + frame.omitted_packets),
            stands_at: None,
        }
    }

    /// Every message has a row. Until time moves on, rows keep their `previous` places, also once they are dropped.
    pub fn standing(frame: &Frame, previous: &Queue, look: Look, words: &Words) -> Queue {
        let mut rows: Vec<Row> =
            by_arrival(frame).into_iter().map(|packet| row(frame, packet, look, words)).collect();
        // Drop and Delay can move the run to a whole millisecond.
        let is_just_delayed =
            frame.packets.iter().flat_map(|packet| &packet.delays).any(|(at, _)| *at == frame.at);
        let tolerance_us = if is_just_delayed || !frame.dropped.is_empty() { 1_000 } else { 0 };
        if previous.stands_at.is_some_and(|at| (at.us() - frame.at.us()).abs() <= tolerance_us) {
            let is_dropped =
                |row: &&Row| matches!(row.row_id, RowId::Message(id) if frame.dropped.contains(&id));
            let status = words.text("queue.dropped");
            rows.extend(previous.rows.iter().filter(is_dropped).map(|row| Row {
                status: status.to_string(),
                fate: Fate::Dropped,
                ..row.clone()
            }));
            rows.sort_few_by_key(|row| {
                previous.rows.iter().position(|old| old.row_id == row.row_id).unwrap_or(usize::MAX)
            });
        }
        Queue { rows, count: Some(frame.packets.len() + frame.omitted_packets), stands_at: Some(frame.at) }
    }
}

/// The sentence below the list, if it is incomplete or the network is split.
pub fn remark(frame: &Frame, words: &Words) -> Option<String> {
    if frame.omitted_packets > 0 {
        return Some(words.fill("queue.omitted", &args([("count", plain(frame.omitted_packets))])));
    }
    let [one, other] = &partition_groups(frame)[..] else { return None };
    let names = |group: &[ServerId]| plain(Vec::from_iter(group.iter().map(ServerId::to_string)).join(", "));
    Some(words.fill("queue.split", &args([("one", names(one)), ("other", names(other))])))
}

/// Heartbeats come last, so that no other row moves when theirs unfolds.
fn by_arrival(frame: &Frame) -> Vec<&Packet> {
    let mut packets: Vec<&Packet> = frame.packets.iter().collect();
    packets.sort_few_by_key(|packet| (packet.kind.is_heartbeat(), will_wait(frame, packet), packet.due));
    packets
}

fn row(frame: &Frame, packet: &Packet, look: Look, words: &Words) -> Row {
    let left = Span::from_ms((packet.due.ms() - frame.at.ms()).max(0) as u64);
    let time = match left.ms() {
        ms @ ..1_000 => format!("{ms} {}", words.text("what-if.ms")),
        _ => labels::time_short(Time::ZERO + left, words),
    };
    let (status, fate) = match packet.cut {
        true => (words.text("queue.doomed").to_string(), Fate::Doomed),
        false if will_wait(frame, packet) => (words.text("inspect.link-held").to_string(), Fate::Late),
        false => (time, if packet.delays.is_empty() { Fate::Arrives } else { Fate::Late }),
    };
    // An order with its item is too wide for a row.
    let shapes = symbol(
        &Packet { cut: false, ..packet.clone() },
        None,
        if packet.kind == MessageKind::Append { look } else { Look::Numbers },
    );
    Row {
        row_id: RowId::Message(packet.id),
        description: labels::packet(packet, words),
        symbol: group(&packet.term.map_or("gen-none".to_string(), term_class), shapes),
        route: format!("{} → {}", labels::place(packet.from, words), labels::place(packet.to, words)),
        content: content(packet, look, words),
        status,
        fate,
    }
}

/// Only the Raft view shows indexes.
fn content(packet: &Packet, look: Look, words: &Words) -> String {
    let fill = |key, value: String| words.fill(key, &args([("value", plain(value))]));
    let first = packet.rpc.prev.map(|prev| prev.index + 1);
    match (packet.kind, first, packet.rpc.matched) {
        _ if packet.is_saved => words.text("queue.saved-reply").to_string(),
        (MessageKind::VoteAnswer, ..) if packet.granted == Some(true) => {
            words.text("raft.vote-granted").to_string()
        }
        _ if look != Look::Numbers => words.text(&labels::kind_key(packet)).to_string(),
        (MessageKind::Append, Some(first), _) if packet.entries == 1 => {
            fill("queue.append-one", first.to_string())
        }
        (MessageKind::Append, Some(first), _) if packet.entries > 1 => {
            fill("queue.append", format!("{first}–{}", first + u64::from(packet.entries) - 1))
        }
        (MessageKind::AppendAnswer, _, Some(matched @ 1..)) => fill("queue.has-entry", matched.to_string()),
        _ => words.text(&labels::kind_key(packet)).to_string(),
    }
}

fn heartbeats(frame: &Frame, leader: &Server, words: &Words) -> Row {
    let share = |key, is_faulty: fn(&Frame, ServerId, ServerId) -> bool| {
        let count = leader.progress.iter().filter(|it| is_faulty(frame, leader.id, it.server)).count();
        (count > 0)
            .then(|| words.fill(key, &args([("count", plain(count)), ("of", plain(leader.progress.len()))])))
    };
    let server = args([("server", plain(leader.id))]);
    Row {
        row_id: RowId::Heartbeats(leader.id),
        description: words.fill("queue.heartbeats-of", &server),
        symbol: group(&term_class(leader.term), vec![heart()]),
        route: words.fill("queue.to-all", &server),
        content: words.text("queue.heartbeats").to_string(),
        status: share("queue.some-lost", Frame::is_cut)
            .or_else(|| share("queue.some-held", is_held))
            .unwrap_or_default(),
        fate: Fate::Arrives,
    }
}
