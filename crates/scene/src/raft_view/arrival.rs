//! The arrow and the name of the message that the current step tells of.

use model::frame::{Arrival, ChangeKind, EventKind, MessageKind, Step};
use model::ids::Endpoint;

use super::canvas::Canvas;
use super::{clients, messages};
use crate::cluster::motion::{self, Moment};
use crate::cluster::{PacketShape, message, partition, request_arrows};
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::graphics::geometry::{Point, Rect, along};
use crate::graphics::label::{Anchor, FONT, LINE, Label, text_width};
use crate::graphics::shape::{Shape, group, translate, units};
use crate::paint::SERVER_HALF_SIZE;
use crate::selection::message::rpc_name;

/// The distances of a name from its arrow on the ring, towards the centre. It takes the first that is free.
const DISTANCES: [f64; 7] = [16.0, -16.0, 28.0, 40.0, 52.0, 64.0, 76.0];

/// The arrows, and the names that belong to them.
pub fn draw(canvas: &Canvas, packets: &[PacketShape]) -> (Vec<Shape>, Vec<Shape>) {
    let frame = canvas.frame;
    let moment = Moment { now: frame.at, reduced_motion: canvas.focus.reduced_motion };
    let mut arrows = Vec::new();
    // In free play, the list names the messages, and a solid arrow belongs to the selected one.
    let is_listed = canvas.layout.is_free_play && canvas.layout.panels.ring;
    let mut add = |kind, from: Endpoint, to: Endpoint, name: Option<String>| {
        let (path, place): (_, Placement) = match (clients::path(canvas, from, to), from, to) {
            (Some(path), ..) if canvas.layout.panels.ring => (path, inside_ring),
            (Some(path), Endpoint::Client(_), _) => (path, above_path),
            (Some(path), ..) => (path, below_path),
            (None, Endpoint::Server(_), Endpoint::Server(_)) if canvas.layout.panels.ring => {
                (canvas.layout.stage.line(from, to)?.points(), inside_ring)
            }
            (None, Endpoint::Server(from), Endpoint::Server(to)) => {
                (messages::arc(canvas, from, to)?, beside_arc)
            }
            (None, ..) => return None,
        };
        arrows.push((Arrow { kind, path }, name.filter(|_| canvas.focus.is_explained && !is_listed), place));
        Some(())
    };
    let arrival = frame.step.as_ref().and_then(named_message);
    // Without its name, the arrow of a request could be taken for the reply that the headline tells of.
    let is_clear = |it: &Arrival| {
        canvas.focus.is_explained
            || it.is_lost
            || matches!(it.kind, MessageKind::Request | MessageKind::Answer)
    };
    if let Some(arrival) = arrival.filter(is_clear) {
        let kind = if arrival.is_lost { ArrowKind::Missed } else { ArrowKind::Solid };
        if !is_listed {
            add(kind, arrival.from, arrival.to, name(canvas, arrival));
        }
        // A reply from the cache is part of the same step.
        let mut replies =
            frame.packets.iter().filter(|it| it.is_saved && (it.to, it.from) == (arrival.from, arrival.to));
        if let Some(reply) = replies.next() {
            add(ArrowKind::Solid, reply.from, reply.to, clients::message_name(canvas, reply.to, true));
        }
    }
    let miss = request_arrows::miss(frame).filter(|_| canvas.layout.panels.caches);
    if let Some((from, to)) = miss.filter(|(from, _)| arrival.is_none_or(|arrival| arrival.from != *from)) {
        add(ArrowKind::Missed, from, to, None);
    }
    let mut taken = Taken {
        points: packets.iter().map(|shape| motion::position(shape, moment)).collect(),
        arrows: arrows
            .iter()
            .flat_map(|(it, ..)| (0..=64).map(|nth| along(&it.path, f64::from(nth) / 64.0)))
            .collect(),
    };
    let names = arrows
        .iter()
        .filter_map(|(arrow, name, place)| place(canvas, name.as_ref()?, &arrow.path, &mut taken));
    (arrows.iter().map(|(arrow, ..)| arrow.shape()).collect(), names.collect())
}

/// The message that a step's sentence names. If the server answers, that is the answer and not its cause.
pub fn named_message(step: &Step) -> Option<Arrival> {
    let arrival = step.arrival?;
    let decision = step.explanation.as_ref().and_then(|it| it.decision.strip_prefix("explain.decision."));
    let (kind, is_refusal) = match decision.unwrap_or_default() {
        "grants-vote" => (MessageKind::VoteAnswer, false),
        "refuses-vote" => (MessageKind::VoteAnswer, true),
        "would-vote" => (MessageKind::PreVoteAnswer, false),
        "refuses-pre-vote" => (MessageKind::PreVoteAnswer, true),
        "refuses-entries" => (MessageKind::AppendAnswer, true),
        "goes-back" => (MessageKind::Append, false),
        "sends-snapshot" => (MessageKind::Snapshot, false),
        "hands-over" => (MessageKind::TimeoutNow, false),
        "redirects" | "turns-away" => (MessageKind::Redirect, false),
        "refuses-request" if arrival.kind == MessageKind::Request => (MessageKind::Answer, false),
        // The confirmation that the read has waited for.
        "answers-read" if arrival.kind.is_heartbeat() => return Some(arrival),
        "campaigns" | "leads" | "commits-entry" | "commits-entries" | "adds-member" | "answers-read" => {
            return None;
        }
        // A split vote, or a violation.
        "" if step.line.kind == EventKind::CountsVote || step.line.kind == EventKind::Leads => return None,
        _ => return Some(arrival),
    };
    Some(Arrival { kind, is_refusal, from: arrival.to, to: arrival.from, ..arrival })
}

fn name(canvas: &Canvas, Arrival { kind, from, to, is_refusal, .. }: Arrival) -> Option<String> {
    let verdict =
        |what: &str| canvas.text(&format!("{what}-{}", if is_refusal { "refused" } else { "granted" }));
    let appended = |server| {
        let arrived = canvas.frame.changes(server).find_map(|change| match *change {
            ChangeKind::Appended { first, last } => Some((first, last)),
            _ => None,
        });
        let sent = canvas.frame.packets.iter().rfind(|it| (it.kind, it.from, it.to) == (kind, from, to));
        let sent = sent.filter(|_| canvas.acting().is_some_and(|it| Endpoint::Server(it.id) == from));
        Some(match arrived.or_else(|| Some((sent?.rpc.prev?.index + 1, messages::last_carried(sent?)?)))? {
            (first, last) if first == last => canvas.fill("one-entry", last),
            (first, last) => canvas.fill("entries", format!("{first}–{last}")),
        })
    };
    Some(match (kind, to) {
        (MessageKind::Request, _) => clients::message_name(canvas, from, false)?,
        (MessageKind::Answer, _) => canvas.text("reply"),
        (MessageKind::Redirect, _) => canvas.text("redirect"),
        (MessageKind::VoteAnswer, _) => verdict("vote"),
        (MessageKind::PreVoteAnswer, _) => verdict("pre-vote"),
        (MessageKind::AppendAnswer, _) => verdict("append"),
        (MessageKind::Append, Endpoint::Server(to))
            if !canvas.layout.panels.ring
                && let Some(entries) = appended(to) =>
        {
            entries
        }
        (MessageKind::Snapshot, _) if !canvas.layout.panels.ring => canvas.text("snapshot"),
        _ => rpc_name(kind, true, canvas.words),
    })
}

/// The occupied parts of the picture, which a message's name must not overlap.
struct Taken {
    /// The positions of the messages, and points along the names that are already placed.
    points: Vec<Point>,
    /// Points along all arrows of the step.
    arrows: Vec<Point>,
}

/// Positions a name at its path, and marks that place as taken. Returns `None` if there is no room.
type Placement = fn(&Canvas, &str, &[Point], &mut Taken) -> Option<Shape>;

fn inside_ring(canvas: &Canvas, name: &str, path: &[Point], taken: &mut Taken) -> Option<Shape> {
    let stage = &canvas.layout.stage;
    let (ring, middle) = (stage.ring?, along(path, 0.5));
    // A customer's path can bend, so the name follows its middle part.
    let ahead = along(path, 0.3).direction_to(along(path, 0.7));
    let side = ahead.perpendicular();
    let sign = (side.x * (ring.middle.x - middle.x) + side.y * (ring.middle.y - middle.y)).signum();
    let body = 2.0 * SERVER_HALF_SIZE * ring.scale;
    let walls = partition::wall(canvas.frame, stage).into_iter().flat_map(|wall| wall.routes);
    let wall = walls.flat_map(|route| (0..=32).map(move |nth| route.at(f64::from(nth) / 32.0)));
    let lines: Vec<Point> = wall.chain(taken.arrows.iter().copied()).collect();
    let is_free = |at: Point| {
        let mut servers = (0..canvas.frame.servers.len()).map(|nth| Rect::around(ring.seat(nth), body, body));
        let mut customers = canvas.layout.seats.iter().filter_map(|seat| seat.name);
        at.distance(ring.middle) <= ring.radius
            && customers.all(|name| Rect { height: 2.0 * LINE, ..name }.distance(at) > 0.3 * FONT)
            && servers.all(|server| server.distance(at) > 0.6 * FONT)
            && lines.iter().all(|point| point.distance(at) > 0.6 * FONT)
    };
    DISTANCES
        .into_iter()
        .find_map(|distance| slanted(name, middle.plus(side, sign * distance), ahead, taken, &is_free))
}

fn above_path(canvas: &Canvas, name: &str, path: &[Point], taken: &mut Taken) -> Option<Shape> {
    beside_client(canvas, name, [path[0], path[1]], -1.0, taken)
}

fn below_path(canvas: &Canvas, name: &str, path: &[Point], taken: &mut Taken) -> Option<Shape> {
    beside_client(canvas, name, [path[path.len() - 1], path[path.len() - 2]], 1.0, taken)
}

/// Writes a name above (-1) or below (1) the part of a path that begins at the client.
fn beside_client(
    canvas: &Canvas,
    name: &str,
    [start, end]: [Point; 2],
    side: f64,
    taken: &mut Taken,
) -> Option<Shape> {
    let [left, right] = if start.x < end.x { [start, end] } else { [end, start] };
    let ahead = left.direction_to(right);
    let at = left.middle(right).plus(ahead.perpendicular(), side * (message::RADIUS + 0.65 * FONT));
    let is_free = |at: Point| {
        (left.x - 6.0..right.x + 6.0).contains(&at.x) && at.y < canvas.layout.stage.height - 0.5 * FONT
    };
    slanted(name, at, ahead, taken, &is_free)
}

/// A name around a point that runs in a direction, unless a message or anything else is in its way.
fn slanted(
    name: &str,
    at: Point,
    ahead: Point,
    taken: &mut Taken,
    is_free: &dyn Fn(Point) -> bool,
) -> Option<Shape> {
    let half = text_width(name, FONT, true) / 2.0;
    let points = (-8..=8).map(|nth| at.plus(ahead, half * f64::from(nth) / 8.0));
    let is_clear = |at: Point| {
        is_free(at) && taken.points.iter().all(|other| other.distance(at) > message::RADIUS + 0.6 * FONT)
    };
    let angle = (Point::default().heading_to(ahead) + 270.0) % 180.0 - 90.0;
    let transform = format!("{} rotate({})", translate(at), units(angle));
    if !points.clone().all(is_clear) {
        return None;
    }
    taken.points.extend(points);
    Some(Label::new(name, 0.0, 0.0).bold().shape().with("transform", transform))
}

/// Writes a name to the right of all arcs, one word on each line.
fn beside_arc(canvas: &Canvas, name: &str, path: &[Point], taken: &mut Taken) -> Option<Shape> {
    let (apex, words) = (along(path, 0.5), name.split(' '));
    let dots = taken
        .points
        .iter()
        .filter(|at| at.x < canvas.layout.gutter_end && (at.y - apex.y).abs() < 2.0 * LINE);
    let x = dots.map(|at| at.x + message::RADIUS).fold(apex.x, f64::max) + 8.0;
    let top = apex.y - LINE * (words.clone().count() - 1) as f64 / 2.0;
    let line = |(nth, word): (usize, &str)| {
        let label = Label::fitting(
            [word.to_string()],
            Point::new(x, top + LINE * nth as f64),
            canvas.layout.gutter_end - x,
        )?;
        Some(label.anchor(Anchor::Start).bold().shape())
    };
    let lines = words.enumerate().map(line).collect::<Option<_>>()?;
    taken.points.push(Point::new(x, apex.y));
    Some(group("", lines))
}
