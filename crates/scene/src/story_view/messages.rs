//! Chooses which messages the ring shows, and how.

use model::frame::{Frame, MessageKind, Packet};
use model::ids::Endpoint;
use model::lesson::LessonId;

use crate::cluster::layout::Layout;
use crate::cluster::layout::LessonPictureKind::{
    Balances, Election, HighWater, Overlap, Retry, Rounds, TwoLeaders,
};
use crate::cluster::message::{self, Look};
use crate::cluster::{PacketShape, packet_shape};

pub(super) fn in_flight(frame: &Frame, layout: &Layout) -> Vec<PacketShape> {
    // The home page never mentions a new leader's no-op, whose round would look like a second election.
    let shows_only_purchases = layout.books.is_some() && frame.lesson.is_none();

    let mut shapes = Vec::new();
    for packet in frame.packets.iter().filter(|packet| message::is_in_story(packet)) {
        let shape = match packet.kind {
            MessageKind::Append if shows_only_purchases && packet.item.is_none() => {
                as_heartbeat(packet, layout)
            }
            MessageKind::AppendAnswer if shows_only_purchases && !answers_purchase(frame, packet) => None,
            _ => packet_shape(packet, layout, Look::Items),
        };
        shapes.extend(shape);
    }
    shapes
}

fn as_heartbeat(packet: &Packet, layout: &Layout) -> Option<PacketShape> {
    let heartbeat = Packet { kind: MessageKind::Heartbeat, ..packet.clone() };
    Some(PacketShape { packet: packet.clone(), ..packet_shape(&heartbeat, layout, Look::Items)? })
}

/// Whether the last entry that a reply acknowledges, or the first that it refuses, is a purchase.
fn answers_purchase(frame: &Frame, reply: &Packet) -> bool {
    let Endpoint::Server(leader) = reply.to else { return false };
    let Some(index) = reply.rpc.rejected.map(|preceding| preceding + 1).or(reply.rpc.matched) else {
        return false;
    };
    frame.server(leader).and_then(|leader| leader.entry(index)).is_some_and(|entry| entry.item.is_some())
}

pub(super) fn is_at_stop(frame: &Frame) -> bool {
    frame.game.as_ref().is_some_and(|game| game.main_button.is_some() || game.ending.is_some())
}

/// Whether a message would only clutter the picture at which a lesson waits.
pub(super) fn is_routine(frame: &Frame, layout: &Layout, packet: &Packet) -> bool {
    let Some(game) = &frame.game else { return false };
    if packet.held || !packet.delays.is_empty() {
        return false;
    }
    if !is_at_stop(frame) {
        // An incident opens at such a moment. The hearts would lie beneath the entries.
        return packet.kind.is_heartbeat() && frame.packets.iter().any(|it| it.kind == MessageKind::Append);
    }

    let is_on_ring = layout.lesson_picture.is_none();
    match packet.kind {
        // These pictures have words and arrows for what is on its way.
        _ if matches!(
            layout.lesson_picture,
            Some(Balances | Election | Overlap | HighWater | Rounds { .. })
        ) =>
        {
            true
        }
        MessageKind::Append | MessageKind::AppendAnswer if layout.lesson_picture == Some(Retry) => true,
        // Only a refusal of the old leader belongs to the picture.
        _ if layout.lesson_picture == Some(TwoLeaders) => {
            packet.granted != Some(false) || packet.kind == MessageKind::VoteAnswer
        }
        MessageKind::Heartbeat => game.lesson != LessonId::Heartbeat,
        // The ring has no tile for such an entry to become.
        MessageKind::Append => is_on_ring && packet.item.is_none(),
        MessageKind::AppendAnswer => is_on_ring && acknowledges_committed_entries(frame, packet),
        _ => false,
    }
}

fn acknowledges_committed_entries(frame: &Frame, reply: &Packet) -> bool {
    let Some(leader) = frame.leader() else { return false };
    reply.granted == Some(true) && reply.rpc.matched.is_some_and(|matched| matched <= leader.commit_index)
}
