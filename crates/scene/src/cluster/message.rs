//! Draws messages in flight: a heart for a heartbeat, a tile for entries and purchases, a lettered square for their
//! acknowledgement, a disc for votes and their replies, and a receipt for the reply to a client.

use model::frame::{Answer, MessageKind, Packet};
use model::ids::Endpoint;

use crate::graphics::geometry::Point;
use crate::graphics::items::draw_item;
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, circle, group, path_shape, rounded_square, units};
use crate::graphics::tile::Tile;

/// Half the size of a message.
pub const RADIUS: f64 = 13.0;

/// The side of the square around a [`receipt`].
pub(crate) const RECEIPT_SIZE: f64 = 30.0;

/// An order shows its item beside its number.
pub(crate) const ORDER_WIDTH: f64 = 54.0;

pub(crate) const CHECK: &str = "M-5 0 L-1.5 4 L5 -4";
pub(crate) const CROSS: &str = "M-4.5 -4.5 L4.5 4.5 M4.5 -4.5 L-4.5 4.5";
const QUESTION_MARK: &str = "M-3.5 -3 C-3.5 -8 3.5 -8 3.5 -3.5 C3.5 -1 0 -1 0 2 M0 6 v0.1";

/// A heart of the size of a message, and its tail.
const HEART: &str =
    "M0 12 C-5 7.5 -13 2.5 -13 -4 C-13 -12.5 -3 -14 0 -6.5 C3 -14 13 -12.5 13 -4 C13 2.5 5 7.5 0 12 Z";
const HEARTS_TAIL: &str = "M-32 0 L0 -6 V6 Z";

/// The radius of the [`no_entry_sign`].
pub(crate) const SIGN_RADIUS: f64 = 12.0;

/// The details that a view shows on its messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// Items and request numbers.
    Items,
    /// Items, and the number of entries in an append.
    Batches,
    /// Request numbers without their items.
    Numbers,
}

/// Draws a message around the origin. With a `heading` in degrees, it has a tail that shows its direction.
pub(crate) fn symbol(packet: &Packet, heading: Option<f64>, look: Look) -> Vec<Shape> {
    let is_pre_vote = matches!(packet.kind, MessageKind::PreVote | MessageKind::PreVoteAnswer);
    let disc = |sign| {
        vec![
            circle(if is_pre_vote { "token dashed" } else { "token" }, RADIUS - 1.0),
            path_shape("mark", sign),
        ]
    };
    let (mut shapes, tail_outline) = match packet.kind {
        MessageKind::Heartbeat => (vec![heart()], HEARTS_TAIL),
        MessageKind::HeartbeatAnswer => (vec![circle("pulse", 7.0)], ""),
        MessageKind::Request | MessageKind::Answer | MessageKind::Redirect => (of_client(packet, look), ""),
        kind => {
            let shapes = match (kind, packet.granted) {
                (MessageKind::Append, _) if packet.entries > 0 => entries(packet, look),
                (MessageKind::AppendAnswer, Some(true)) => acknowledgement(packet.from),
                (MessageKind::AppendAnswer, Some(false)) => vec![no_entry_sign()],
                (MessageKind::Snapshot, _) => disc("M-5 -4.5 H5 M-5 0 H5 M-5 4.5 H5"),
                (MessageKind::TimeoutNow, _) => disc("M0 -6 V0 L4 3"),
                (_, Some(is_granted)) => disc(if is_granted { CHECK } else { CROSS }),
                (_, None) => disc(QUESTION_MARK),
            };
            (shapes, "M-42 0 L0 -9 V9 Z")
        }
    };
    if let Some(heading) = heading.filter(|_| !tail_outline.is_empty() && !packet.held) {
        shapes.insert(0, tail(tail_outline, heading));
    }
    shapes.extend(cross(packet));
    shapes
}

/// The Story view leaves out the replies to heartbeats. In the Raft view, they are messages to inspect.
pub(crate) fn is_in_story(packet: &Packet) -> bool {
    packet.kind != MessageKind::HeartbeatAnswer
}

pub(crate) fn heart() -> Shape {
    path_shape("heart", HEART)
}

/// A request for a vote.
pub(crate) fn question() -> Shape {
    group("", vec![circle("token", RADIUS - 1.0), path_shape("mark", QUESTION_MARK)])
}

/// A heart with a tail, on its way in this direction.
pub(crate) fn flying_heart(heading: f64) -> Vec<Shape> {
    vec![tail(HEARTS_TAIL, heading), heart()]
}

fn tail(outline: &str, heading: f64) -> Shape {
    path_shape("tail", outline).with("transform", format!("rotate({})", units(heading)))
}

/// It looks like the socket that it will fill.
pub(crate) fn acknowledgement(sender: Endpoint) -> Vec<Shape> {
    let mut shapes = vec![rounded_square("token", Point::default(), RADIUS - 2.0, 4.0)];
    if let Endpoint::Server(id) = sender {
        shapes.push(Label::new(id, 0.0, 0.0).bold().shape());
    }
    shapes
}

/// A refusal of entries. A cross would mean that the message was lost.
pub fn no_entry_sign() -> Shape {
    group("no-entry", vec![circle("disc-of-sign", SIGN_RADIUS), path_shape("bar-of-sign", "M-6 0 H6")])
}

/// Crosses out a message that will be lost.
pub(crate) fn cross(packet: &Packet) -> Option<Shape> {
    packet.cut.then(|| path_shape("cross", "M-10 -10 L10 10 M10 -10 L-10 10"))
}

fn entries(packet: &Packet, look: Look) -> Vec<Shape> {
    // A frame lists only the first entries of a long message, and the last one may be of a later term.
    let term = packet.rpc.entries.get(packet.entries as usize - 1).map(|entry| entry.term);
    // An item keeps the colour of its own entry, even if later entries travel with it.
    let purchase = packet.rpc.entries.iter().rfind(|entry| entry.item.is_some() && entry.item == packet.item);
    let colour = purchase.map(|entry| entry.term).or(term).or(packet.term);
    let tile = Tile { term: colour, item: packet.item, ..Tile::default() };

    if look == Look::Batches && packet.item.is_some() && packet.entries > 1 {
        let label = Label::new(format!("×{}", packet.entries), 0.0, 0.0).bold();
        return vec![tile.with_content(
            (label.width() + 6.0).max(2.0 * RADIUS),
            2.0 * RADIUS,
            vec![label.shape()],
        )];
    }
    vec![tile.square(2.0 * RADIUS)]
}

fn of_client(packet: &Packet, look: Look) -> Vec<Shape> {
    // The orders of a crowd come from different customers, so their numbers would say nothing.
    let number = if look == Look::Batches { None } else { packet.number };
    let is_refusal = packet.kind == MessageKind::Redirect
        || !matches!(packet.answer, None | Some(Answer::Done | Answer::Accepted));
    let request = Tile { item: packet.item, ..Tile::default() };
    vec![match (packet.kind, number) {
        (MessageKind::Request, Some(number)) if let (Look::Items, Some(item)) = (look, packet.item) => {
            let number =
                request_number(number).map(|number| group("", vec![number]).at(Point::new(11.0, 0.0)));
            let content = std::iter::once(draw_item(item, Point::new(-13.0, 0.0), 19.0)).chain(number);
            request.with_content(ORDER_WIDTH, 2.0 * RADIUS, content.collect())
        }
        (MessageKind::Request, Some(number)) => {
            request.with_content(30.0, 2.0 * RADIUS, Vec::from_iter(request_number(number)))
        }
        (MessageKind::Request, None) if packet.item.is_some() => request.square(2.0 * RADIUS),
        (MessageKind::Request, None) => circle("pulse", 5.0),
        (_, Some(number)) if !is_refusal => receipt(request_number(number), packet.is_saved),
        _ => receipt(Some(path_shape("mark", if is_refusal { CROSS } else { CHECK })), packet.is_saved),
    }]
}

/// A request's number, as far as it fits on a receipt.
pub(crate) fn request_number(number: u64) -> Option<Shape> {
    let texts = [format!("#{number}"), number.to_string()];
    Label::fitting(texts, Point::default(), 29.0).map(|label| label.bold().shape())
}

/// Draws a reply. It is dark if it comes from the reply cache.
pub fn receipt(content: Option<Shape>, is_hit: bool) -> Shape {
    let paper = path_shape("paper", "M-14 -13 H14 V15 l-4.7 -4 -4.6 4 -4.7 -4 -4.7 4 -4.6 -4 -4.7 4 Z");
    group(if is_hit { "receipt hit" } else { "receipt" }, std::iter::once(paper).chain(content).collect())
}
