//! Draws messages in flight: a tile for entries and purchases, a check mark for replies, a ballot for
//! votes and a dot for heartbeats. Also provides the text and shape of the speech bubbles that show
//! client requests and replies.

use model::frame::{Answer, MessageKind, Packet};
use model::shop::Item;
use model::words::{Words, plain, word};

use super::caption::{self, args, grouped};
use super::goods::goods;
use super::shape::{Shape, circle, drawn, generation_class, group, tile, translate, units};
use super::{PacketShape, Point, Route, Speech};

pub fn class(packet: &Packet) -> String {
    let colour = packet.generation.map_or_else(|| "gen-none".to_string(), generation_class);
    let held = if packet.held { " held" } else { "" };
    format!("packet {} {colour}{held}", packet.kind.name())
}

/// Draws a message centred on the origin.
pub fn message(shape: &PacketShape) -> Vec<Shape> {
    let PacketShape { packet, route } = shape;
    let mut shapes = match packet.kind {
        MessageKind::Heartbeat => vec![circle("pulse", 5.0)],
        MessageKind::HeartbeatAnswer => vec![circle("pulse", 3.0)],
        MessageKind::Append => vec![tail(route), written("tile", packet.item, 14.0)],
        MessageKind::Snapshot => vec![tail(route), written("tile", packet.item, 20.0)],
        MessageKind::AppendAnswer => vec![circle("receipt", 12.0), tick(packet.granted)],
        MessageKind::PreVote | MessageKind::Vote => {
            vec![tail(route), ballot(packet), drawn("mark", "M-5 4 H5")]
        }
        MessageKind::PreVoteAnswer | MessageKind::VoteAnswer => vec![ballot(packet), tick(packet.granted)],
        MessageKind::TimeoutNow => vec![tail(route), circle("receipt", 12.0), drawn("mark", "M0 -6 V0 L4 3")],
        MessageKind::Request if packet.item.is_some() => vec![written("tile", packet.item, 12.0)],
        MessageKind::Request => vec![circle("pulse", 5.0)],
        MessageKind::Answer if packet.is_saved => receipt(),
        MessageKind::Redirect | MessageKind::Answer => {
            let is_good = matches!(packet.answer, None | Some(Answer::Done | Answer::Accepted));
            vec![circle("receipt", 12.0), tick(Some(is_good && packet.kind == MessageKind::Answer))]
        }
    };
    if packet.cut {
        shapes.push(drawn("cross", "M-10 -10 L10 10 M10 -10 L-10 10"));
    }
    shapes
}

/// Draws a log entry as a tile with the purchased item, or with two lines if it has no item.
pub fn written(class: &str, item: Option<Item>, half: f64) -> Shape {
    let paper = tile("paper", Point::default(), half, 0.56 * half);
    let sign = match item {
        Some(item) => goods(item, Point::default(), 1.35 * half),
        None => drawn("mark", "M-5 -3 H5 M-5 3 H2"),
    };
    group(class, vec![paper, sign])
}

/// Draws a trail that tapers towards the sender.
fn tail(route: &Route) -> Shape {
    let (from, to) = (route.start, route.end);
    let turned = (to.y - from.y).atan2(to.x - from.x).to_degrees();
    drawn("tail", "M-64 0 L0 -10 V10 Z").with("transform", format!("rotate({})", units(turned)))
}

fn ballot(packet: &Packet) -> Shape {
    let only_asked = matches!(packet.kind, MessageKind::PreVote | MessageKind::PreVoteAnswer);
    drawn(if only_asked { "paper dashed" } else { "paper" }, "M-10 -13 H10 V13 H-10 Z")
}

fn tick(granted: Option<bool>) -> Shape {
    match granted {
        Some(false) => drawn("mark", "M-4.5 -4.5 L4.5 4.5 M4.5 -4.5 L-4.5 4.5"),
        _ => drawn("mark", "M-6 0 L-2 5 L6 -4"),
    }
}

impl Speech {
    pub fn text(&self, words: &Words) -> String {
        match self {
            Speech::Campaign(key) => words.text(key).to_string(),
            Speech::Balance(won) => grouped(*won),
            Speech::Message(packet) => said(packet, words),
        }
    }
}

/// Describes a message as a line of dialogue: "A → C: “Save one sword.”"
pub fn spoken(packet: &Packet, words: &Words) -> String {
    let says = match (packet.kind, packet.item, packet.granted) {
        (MessageKind::Request | MessageKind::Redirect | MessageKind::Answer, ..) => said(packet, words),
        (MessageKind::Append, Some(item), _) => {
            words.fill("spoken.append-item", &args([("item", word(format!("item-short.{}", item.name())))]))
        }
        (kind, _, Some(false)) => words.text(&format!("spoken.{}-no", kind.name())).to_string(),
        (kind, ..) => words.text(&format!("spoken.{}", kind.name())).to_string(),
    };
    let [from, to] = [packet.from, packet.to].map(|place| plain(caption::place(place, words)));
    words.fill("spoken.line", &args([("from", from), ("to", to), ("says", plain(says))]))
}

fn said(packet: &Packet, words: &Words) -> String {
    match (packet.kind, packet.item, packet.number) {
        (MessageKind::Request, Some(item), Some(number)) => {
            let item = word(format!("item-short.{}", item.name()));
            words.fill("say.request", &args([("item", item), ("number", plain(number))]))
        }
        (MessageKind::Request, ..) => words.text("say.view").to_string(),
        (MessageKind::Redirect, ..) => words.text("say.redirect").to_string(),
        _ if packet.is_saved => {
            words.fill("say.receipt", &args([("number", plain(packet.number.unwrap_or(0)))]))
        }
        _ => {
            let answer = packet.answer.unwrap_or(Answer::Accepted);
            let key = if packet.answer.is_some() { answer.name() } else { "view" };
            words.text(&format!("say.answer-{key}")).to_string()
        }
    }
}

/// Draws a cached reply as a paper receipt.
pub fn receipt() -> Vec<Shape> {
    let paper = drawn("saved", "M-10 -14 H10 V12 l-4 -4 -3 4 -3 -4 -3 4 -3 -4 -4 4 Z");
    vec![paper, drawn("mark", "M-5 -5 L-1 -1 L6 -9")]
}

/// Draws a speech bubble centred on the origin. `aside` shifts its tail horizontally, towards the
/// speaker.
pub fn bubble(text: &str, aside: f64) -> Vec<Shape> {
    let half = half_bubble(text);
    let case = Shape::new("rect")
        .class("bubble")
        .with("x", units(-half))
        .with("y", -18)
        .with("width", units(2.0 * half))
        .with("height", 36)
        .with("rx", 14);
    let point =
        drawn("bubble", "M-16 14 L-22 30 L2 16 Z").with("transform", translate(Point::new(aside, 0.0)));
    vec![point, case, Shape::new("text").class("said").with("y", 6).saying(text)]
}

pub fn half_bubble(text: &str) -> f64 {
    width_of(text) / 2.0 + 13.0
}

/// Estimates the width of bold text at a size of 16 units, because SVG text cannot be measured
/// without a browser.
fn width_of(text: &str) -> f64 {
    let width = |letter: char| match letter {
        'i' | 'l' | 'j' | '.' | ',' | '!' | ' ' | '\'' | '’' => 4.8,
        'm' | 'w' | 'M' | 'W' => 13.5,
        _ if letter.is_ascii() => 9.2,
        _ => 15.2,
    };
    text.chars().map(width).sum()
}
