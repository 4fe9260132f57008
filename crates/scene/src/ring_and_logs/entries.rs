//! Queries about the log entries of a frame. They need no layout.

use model::frame::{ChangeKind, Entry, Frame, MessageKind, Packet, Server};

use crate::queries::is_refused;

/// The entry at this index if it is an *order*: a trade that the shop has not refused.
pub(super) fn order<'a>(frame: &Frame, server: &'a Server, index: u64) -> Option<&'a Entry> {
    server.entry(index).filter(|entry| entry.item.is_some() && !is_refused(frame, server, entry))
}

/// The request number of the orders at this index. `None` if there are none, or if the servers disagree.
pub(super) fn order_number(frame: &Frame, index: u64) -> Option<u64> {
    let mut numbers = frame.servers.iter().filter_map(|server| order(frame, server, index)?.number);
    let first = numbers.next()?;
    if numbers.all(|number| number == first) { Some(first) } else { None }
}

/// The entry with which the others at this index are compared: the leader's, or else that of the first server with one.
pub(super) fn reference(frame: &Frame, index: u64) -> Option<&Entry> {
    frame.leader().into_iter().chain(&frame.servers).find_map(|server| server.entry(index))
}

/// The first index at which a server's entry has another term than the [`reference()`].
pub(super) fn first_conflict(frame: &Frame, server: &Server) -> Option<u64> {
    for entry in &server.log {
        if reference(frame, entry.index).is_some_and(|other| other.term != entry.term) {
            return Some(entry.index);
        }
    }
    None
}

/// The entries that a server has removed from its log in this step.
pub(super) fn truncated<'a>(frame: &'a Frame, server: &Server) -> impl Iterator<Item = &'a Entry> + use<'a> {
    frame.changes(server.id).flat_map(|change| match change {
        ChangeKind::Truncated { removed } => removed.as_slice(),
        _ => &[],
    })
}

/// The index of the last entry that a message carries.
pub(super) fn last_carried(packet: &Packet) -> Option<u64> {
    match packet.kind {
        MessageKind::Append if packet.entries > 0 => Some(packet.rpc.prev?.index + u64::from(packet.entries)),
        MessageKind::Snapshot => Some(packet.rpc.last?.index),
        _ => None,
    }
}
