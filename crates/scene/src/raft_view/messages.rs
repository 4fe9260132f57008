//! Turns the messages in flight into tokens that move along a path. A message between servers crosses the ring.
//! If it carries entries, a dot also travels from the leader's log to their slots in the follower's.

use model::frame::{Answer, MessageKind, Packet};
use model::ids::{Endpoint, ServerId};
use model::time::Time;

use super::canvas::Canvas;
use super::clients;
use super::entry::{EntryTile, TICK};
use super::label::{Label, Rect};
use super::layout::RaftForm;
use crate::graphics::geometry::{Point, Route};
use crate::graphics::shape::{Shape, circle, generation_class, group, line, path_shape, translate, units};
use crate::stage::motion::{packet_position, still_position};
use crate::stage::{PacketShape, packet_shape};

/// With more messages of clients than this in flight, only the oldest are drawn.
const CLIENT_MESSAGES_MAX: usize = 6;

const CROSS: &str = "M-4 -4 L4 4 M4 -4 L-4 4";

#[derive(Clone, Debug, PartialEq)]
pub struct Token {
    message: PacketShape,
    pub path: Vec<Point>,
    /// Centred on the origin.
    shapes: Vec<Shape>,
    /// The box that names this message.
    pub tag: Option<Rect>,
}

impl Token {
    pub fn packet(&self) -> &Packet {
        &self.message.packet
    }

    /// The position at a time, and whether the message has been lost by then. Without a time, the position for
    /// reduced motion.
    pub fn position(&self, now: Option<Time>) -> (Point, bool) {
        let placed =
            now.map_or_else(|| still_position(&self.message), |now| packet_position(&self.message, now));
        (along(&self.path, placed.fraction), placed.is_lost)
    }

    pub fn shape(&self, now: Option<Time>, is_selected: bool) -> Shape {
        let (at, is_lost) = self.position(now);
        let packet = self.packet();
        let colour = packet.generation.map_or("gen-none".to_string(), generation_class);
        let mut shapes = self.shapes.clone();
        shapes.extend(is_lost.then(|| path_shape("cross", "M-10 -10 L10 10 M10 -10 L-10 10")));
        shapes.extend(is_selected.then(|| circle("selected", 27.0)));
        group(&format!("packet {colour}{}", if is_lost { " lost" } else { "" }), shapes)
            .with("transform", translate(at))
    }
}

/// The point at a fraction of a path's length.
pub fn along(path: &[Point], fraction: f64) -> Point {
    let mut rest = fraction * path.windows(2).map(|pair| pair[0].distance(pair[1])).sum::<f64>();
    for pair in path.windows(2) {
        let length = pair[0].distance(pair[1]);
        if rest <= length {
            return pair[0].plus(pair[0].direction_to(pair[1]), rest);
        }
        rest -= length;
    }
    path.last().copied().unwrap_or_default()
}

/// The tokens that cross the ring.
pub fn on_ring(canvas: &Canvas) -> Vec<Token> {
    let layout = canvas.layout;
    let token = |packet: &Packet| {
        let message = packet_shape(packet, &layout.ring).filter(|_| layout.ring_area.is_some())?;
        let Route { start, end, .. } = message.route;
        // Stop at the edge of a server, so that a message can be seen and pressed as soon as it is sent.
        let (ahead, margin) =
            (start.direction_to(end), (30.0 * layout.ring.scale).min(0.3 * start.distance(end)));
        let path = vec![start.plus(ahead, margin), end.plus(ahead, -margin)];
        let shapes = vec![scaled(canvas, ring_symbol(packet, message.route.heading(0.5)))];
        Some(Token { message, path, shapes, tag: None })
    };
    canvas.frame.packets.iter().filter_map(token).collect()
}

fn scaled(canvas: &Canvas, shapes: Vec<Shape>) -> Shape {
    group("", shapes)
        .with("transform", format!("scale({})", units((canvas.layout.font_size / 14.5).min(1.25))))
}

fn ring_symbol(packet: &Packet, heading: f64) -> Vec<Shape> {
    let arrow =
        path_shape("arrow", "M21 0 L12 -6 V6 Z").with("transform", format!("rotate({})", units(heading)));
    let is_pre_vote = matches!(packet.kind, MessageKind::PreVote | MessageKind::PreVoteAnswer);
    let disc = circle(if is_pre_vote { "token dashed" } else { "token" }, 12.0);
    let sign = match packet.kind {
        MessageKind::Heartbeat => return vec![circle("pulse", 5.0)],
        MessageKind::HeartbeatAnswer => return vec![circle("pulse reply", 3.0)],
        MessageKind::Append if packet.entries > 0 => {
            // A frame lists only the first entries of a long message, and the last one may be of a later term.
            let term = packet.rpc.entries.get(packet.entries as usize - 1).map(|entry| entry.generation);
            return vec![
                arrow,
                EntryTile::new(term, 24.0, 24.0).class_if("flying", true).shape(Point::default()),
            ];
        }
        MessageKind::Snapshot => path_shape("pen", "M-5 -4 H5 M-5 0 H5 M-5 4 H5"),
        MessageKind::TimeoutNow => path_shape("pen", "M0 -6 V0 L4 3"),
        _ => match packet.granted {
            Some(true) => path_shape("pen", TICK),
            Some(false) => path_shape("pen alarm", CROSS),
            None => Label::new("?", 0.0, 0.0, 15.0).bold().shape(),
        },
    };
    vec![arrow, disc, sign]
}

/// The entries and snapshots on their way to a log, and the clients' requests and replies.
pub fn beside_logs(canvas: &Canvas) -> Vec<Token> {
    let token = |packet: &Packet, (path, shapes): (Vec<Point>, Vec<Shape>)| {
        let (start, end) = (*path.first()?, *path.last()?);
        let message = PacketShape {
            shows_batch_size: false,
            packet: packet.clone(),
            route: Route { start, control: start.middle(end), end },
            strip_scale: None,
        };
        Some(Token { message, path, shapes, tag: None })
    };
    let packets = canvas.frame.packets.iter();
    let entries = packets.clone().filter_map(|packet| match (packet.from, packet.to) {
        (Endpoint::Server(from), Endpoint::Server(to)) => {
            token(packet, flying_entries(canvas, packet, from, to)?)
        }
        _ => None,
    });
    let of_clients = packets.filter_map(|packet| {
        let path = match (packet.from, packet.to) {
            (Endpoint::Client(client), Endpoint::Server(server)) => clients::path(canvas, client, server),
            (Endpoint::Server(server), Endpoint::Client(client)) => {
                clients::path(canvas, client, server).into_iter().rev().collect()
            }
            _ => return None,
        };
        token(packet, (path, vec![scaled(canvas, client_symbol(canvas, packet))]))
    });
    entries.chain(of_clients.take(CLIENT_MESSAGES_MAX)).collect()
}

/// The indexes of the entries that a message carries.
fn carried(packet: &Packet) -> Option<(u64, u64)> {
    match packet.kind {
        MessageKind::Append if packet.entries > 0 => {
            packet.rpc.prev.map(|prev| (prev.index + 1, prev.index + u64::from(packet.entries)))
        }
        MessageKind::Snapshot => packet.rpc.last.map(|last| (last.index, last.index)),
        _ => None,
    }
}

/// A dot on an arc beside the column of the last entry that a message carries. It is no tile, because a tile under
/// another index would claim to be that entry.
fn flying_entries(
    canvas: &Canvas,
    packet: &Packet,
    from: ServerId,
    to: ServerId,
) -> Option<(Vec<Point>, Vec<Shape>)> {
    let Canvas { layout, columns, .. } = canvas;
    let (_, last) = carried(packet)?;
    let x = columns.x(last) + columns.entry_width() / 2.0 + 2.0;
    let [start, end] = [from, to].map(|server| Point::new(x, layout.row_y(server)));
    // Longer arcs swing wider, so that those of one broadcast stay apart.
    let width = (0.3 * start.distance(end)).min(layout.logs.right - x);
    let arc = Route { start, control: Point::new(x + 2.0 * width, start.middle(end).y), end };
    let path = (0..=12).map(|nth| arc.at(f64::from(nth) / 12.0)).collect();
    Some((path, vec![circle("pulse", 0.4 * layout.font_size)]))
}

fn client_symbol(canvas: &Canvas, packet: &Packet) -> Vec<Shape> {
    if let Some(leader) = packet.rpc.leader {
        let label = Label::new(canvas.fill("redirect", leader), 8.0, 0.0, 14.0).bold();
        let paper = Rect::around(Point::new(8.0, 0.0), label.width() + 10.0, 24.0);
        return vec![paper.shape("token", 7.0), label.shape()];
    }
    let text = match (packet.number, packet.answer) {
        (_, Some(Answer::NotLeader | Answer::Busy | Answer::Expired)) => {
            return vec![circle("token", 12.0), path_shape("pen alarm", CROSS)];
        }
        (Some(number), _) => format!("#{number}"),
        (None, _) => "?".to_string(),
    };
    let paper = match packet.kind {
        MessageKind::Request => Rect::around(Point::default(), 28.0, 24.0).shape("token", 7.0),
        _ => path_shape("token", "M-14 -13 H14 V15 l-4.7 -4 -4.6 4 -4.7 -4 -4.7 4 -4.6 -4 -4.7 4 Z"),
    };
    let shapes = vec![paper, Label::new(text, 0.0, 0.0, 14.0).bold().fit(24.0).shape()];
    vec![group(if packet.is_saved { "from-cache" } else { "" }, shapes)]
}

/// The dotted paths of the tokens, and the empty slots that entries are heading for.
pub fn paths(canvas: &Canvas, tokens: &[Token]) -> Vec<Shape> {
    let drawn = tokens.iter().filter(|token| !token.packet().kind.is_heartbeat());
    let mut shapes: Vec<Shape> = drawn.map(|token| path_shape("trail", &line(&token.path))).collect();
    let Canvas { layout, columns, .. } = canvas;
    let margin = if layout.form == RaftForm::Phone { 0.0 } else { 2.0 };
    for server in &canvas.frame.servers {
        let arriving = canvas.frame.packets.iter().filter(|packet| packet.to == Endpoint::Server(server.id));
        let Some(last) = arriving
            .filter(|packet| packet.kind == MessageKind::Append)
            .filter_map(carried)
            .map(|(_, last)| last)
            .max()
        else {
            continue;
        };
        let empty = columns
            .indexes
            .iter()
            .map(|range| *range.start())
            .filter(|index| (server.last_index + 1..=last).contains(index));
        shapes.extend(empty.map(|index| {
            let at = Point::new(columns.x(index), layout.row_y(server.id));
            Rect::around(at, columns.entry_width(), layout.entry_height - margin).shape("empty-slot", 7.0)
        }));
    }
    shapes
}
