//! The network on the ring: its floor, its links, and where lost and held messages stop.

use model::frame::{Packet, Role};
use model::ids::Endpoint;
use model::words::plain;

use super::canvas::Canvas;
use crate::cluster::layout::remote_region;
use crate::cluster::motion::QUEUE_GATE;
use crate::cluster::{self, Floor, LinkKind, LinkShape, PacketShape, barriers, floor, is_cut, message};
use crate::graphics::label::{Anchor, Label};
use crate::graphics::ring::REACH;
use crate::graphics::shape::{Shape, line, path, path_shape, units};
use crate::text::labels::args;

/// The length of the queue that a heartbeat takes, and that any other message takes.
const QUEUE_STEPS: (f64, f64) = (20.0, 30.0);

pub fn links(canvas: &Canvas) -> Vec<LinkShape> {
    let Canvas { frame, layout, .. } = *canvas;
    let mut links = Vec::new();
    for mut link in cluster::links(frame, &layout.stage) {
        match (link.kind, link.between) {
            (LinkKind::Held, _) => link.kind = LinkKind::Queue,
            (LinkKind::Cut, Some((one, other)))
                if has_scissors(canvas) && is_cut(frame, one, other) && is_cut(frame, other, one) =>
            {
                link.kind = LinkKind::Severed;
                link.route =
                    layout.stage.line(Endpoint::Server(one), Endpoint::Server(other)).unwrap_or(link.route);
            }
            _ => {}
        }
        if !links.contains(&link) {
            links.push(link);
        }
    }
    links
}

/// A slide has scissors only while a server is selected.
pub fn has_scissors(canvas: &Canvas) -> bool {
    canvas.focus.can_act && (canvas.layout.is_free_play || canvas.selected_server().is_some())
}

pub fn floors(canvas: &Canvas, links: &[LinkShape]) -> Vec<Floor> {
    let walls: Vec<&LinkShape> = links.iter().filter(|link| link.kind == LinkKind::Wall).collect();
    match (&walls[..], canvas.layout.stage.ring) {
        ([wall], Some(ring)) => floor::sides(canvas.frame, ring, wall.route),
        _ => cluster::floors(canvas.frame, &canvas.layout.stage),
    }
}

/// The working links of the selected server or else, paler, those of each leader and candidate.
pub fn wires(canvas: &Canvas, links: &[LinkShape]) -> Vec<Shape> {
    let is_sender = |id| {
        canvas.frame.servers.iter().any(|it| it.id == id && matches!(it.role, Role::Leader | Role::Candidate))
    };
    let wire = |link: &LinkShape| {
        let (one, other) = link.between.filter(|_| link.kind == LinkKind::Working)?;
        let class = match canvas.selected_server() {
            Some(id) => [one, other].contains(&id).then_some("wire shown"),
            None => (canvas.layout.is_free_play && (is_sender(one) || is_sender(other))).then_some("wire"),
        };
        Some(path_shape(class?, &path(&link.route)))
    };
    remote_band(canvas).into_iter().chain(remote_name(canvas)).chain(links.iter().filter_map(wire)).collect()
}

/// Joins the servers that are far from the others.
fn remote_band(canvas: &Canvas) -> Option<Shape> {
    let stage = &canvas.layout.stage;
    let mut points: Vec<_> = remote_region(canvas.frame)?
        .servers
        .iter()
        .filter_map(|id| stage.at(Endpoint::Server(*id)))
        .collect();
    // A line needs two points, also for a single server.
    points.push(*points.last()?);
    Some(path_shape("remote", &line(&points)).with("stroke-width", units(2.3 * REACH * stage.scale)))
}

/// Says how far they are, if there is room below the ring.
fn remote_name(canvas: &Canvas) -> Option<Shape> {
    let (stage, region) = (&canvas.layout.stage, remote_region(canvas.frame)?);
    let names = Vec::from_iter(region.servers.iter().map(ToString::to_string)).join(", ");
    let distance = canvas.words.fill("what-if.away", &args([("ms", plain(region.ping_ms))]));
    let lowest = canvas
        .frame
        .servers
        .iter()
        .filter_map(|it| stage.at(Endpoint::Server(it.id)))
        .map(|at| at.y)
        .fold(0.0, f64::max);
    let y = lowest + 1.15 * REACH * stage.scale + 14.0;
    let label = Label::new(format!("{names}: {distance}"), 40.0, y).anchor(Anchor::Start).stress(false);
    (!canvas.layout.is_upright && y + 8.0 < stage.height).then(|| label.shape())
}

/// Stops lost messages at their wall or their scissors, and lines up held ones at their gate.
pub fn stopped(canvas: &Canvas, links: &[LinkShape], mut packets: Vec<PacketShape>) -> Vec<PacketShape> {
    for shape in &mut packets {
        let length: f64 = shape.path.windows(2).map(|pair| pair[0].distance(pair[1])).sum();
        let packet = &shape.packet;
        let is_severed =
            links.iter().filter(|link| link.kind == LinkKind::Severed).filter_map(|link| link.between).any(
                |(one, other)| {
                    [one, other].iter().all(|id| [packet.from, packet.to].contains(&Endpoint::Server(*id)))
                },
            );
        let before = |fraction: f64, distance: f64| Some((fraction - distance / length.max(1.0)).max(0.0));
        shape.stop = match packet.cut {
            true if is_severed => before(0.5, 2.0 * message::RADIUS),
            true => barriers::barrier(shape, canvas.frame, links),
            false if cluster::will_wait(canvas.frame, packet) => {
                before(QUEUE_GATE, queue_before(canvas, packet))
            }
            false => None,
        };
        if !packet.delays.is_empty() && canvas.layout.is_free_play {
            let seconds = packet.delays.iter().map(|(_, delay)| delay.ms()).sum::<u64>() as f64 / 1_000.0;
            let label = Label::new(canvas.fill("delayed-by", units(seconds)), 0.0, -message::RADIUS - 11.0);
            shape.symbol.push(label.bold().class("delay").shape());
        }
    }
    packets
}

/// The distance of a held message from its gate. Heartbeats in a row share one place, or they would soon fill the link.
fn queue_before(canvas: &Canvas, packet: &Packet) -> f64 {
    let queue = canvas
        .frame
        .packets
        .iter()
        .filter(|it| (it.from, it.to) == (packet.from, packet.to) && it.id <= packet.id);
    let mut are_heartbeats: Vec<bool> = queue.map(|it| it.kind.is_heartbeat()).collect();
    are_heartbeats.dedup_by(|one, other| *one && *other);
    let step = |is_heartbeat| if is_heartbeat { QUEUE_STEPS.0 } else { QUEUE_STEPS.1 };
    6.0 + are_heartbeats.into_iter().map(step).sum::<f64>() - step(packet.kind.is_heartbeat()) / 2.0
}
