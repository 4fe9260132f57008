//! The network in the scene: chooses which links to draw, and assigns a route to each link and to each
//! message in flight.

use model::frame::{self, Frame, MessageKind};
use model::ids::{Endpoint, ServerId};

use super::layout::{Lane, Layout};
use super::message::{self, Look};
use super::partition;
use super::piles::Shift;
use super::queries::{is_cut, is_down, is_isolated};
use crate::graphics::geometry::{Point, Route};
use crate::graphics::shape::Shape;

#[derive(Clone, Debug, PartialEq)]
pub struct LinkShape {
    pub kind: LinkKind,
    pub route: Route,
    /// The two servers, the lower one first. `None` if one end is a customer.
    pub between: Option<(ServerId, ServerId)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkKind {
    /// Two servers that can communicate in at least one direction.
    Working,
    /// Messages in this direction are lost. A wall marks the link.
    Cut,
    /// Messages in both directions are lost, at the scissors in the middle.
    Severed,
    /// Not a link, but the single wall between the two sides of a partition.
    Wall,
    /// Messages in this direction are delayed until the link is released. A gate marks the link.
    Held,
    /// The same with the gate near the receiver, so that the messages can line up.
    Queue,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq)]
pub struct PacketShape {
    pub packet: frame::Packet,
    pub path: Vec<Point>,
    /// Centred on the origin.
    pub symbol: Vec<Shape>,
    pub shift: Option<Shift>,
    /// The fraction of its path at which it is lost or waits, if that is not the usual one.
    pub stop: Option<f64>,
}

impl PacketShape {
    pub fn new(packet: &frame::Packet, path: Vec<Point>, symbol: Vec<Shape>) -> PacketShape {
        PacketShape { packet: packet.clone(), path, symbol, shift: None, stop: None }
    }
}

/// Adds the route to a message. `None` if the layout does not contain both of its endpoints.
pub fn packet_shape(packet: &frame::Packet, layout: &Layout, look: Look) -> Option<PacketShape> {
    let mut path = layout.path(packet.from, packet.to, lane_of(packet.kind))?;
    // An order is wider than other messages, so it stops short, before its number disappears behind the server.
    if packet.kind == MessageKind::Request
        && look == Look::Items
        && let [.., before, end] = &mut path[..]
    {
        let overhang = message::ORDER_WIDTH / 2.0 - 6.0;
        *end = end.plus(end.direction_to(*before), overhang.min(end.distance(*before)));
    }
    let symbol = message::symbol(packet, Some(path.first()?.heading_to(*path.last()?)), look);
    Some(PacketShape::new(packet, path, symbol))
}

fn lane_of(kind: MessageKind) -> Lane {
    if kind.is_heartbeat() { Lane::Inner } else { Lane::Outer }
}

/// The links to draw. Cut and held links come last, so that their walls and gates are drawn on top.
pub fn links(frame: &Frame, layout: &Layout) -> Vec<LinkShape> {
    // An isolated server gets one outline instead of a wall on each link, and a crashed server needs no
    // walls.
    let needs_wall = |id| !is_isolated(frame, id) && !is_down(frame, id);
    let wall = partition::wall(frame, layout);
    let is_shown = |link: &&frame::Link| match (link.from, link.to, &wall) {
        (Endpoint::Server(from), Endpoint::Server(to), Some(wall)) if wall.is_between(from, to) => false,
        (Endpoint::Server(from), Endpoint::Server(to), _) => needs_wall(from) && needs_wall(to),
        _ => true,
    };
    let faulty = frame.links.iter().filter(is_shown).filter_map(|link| {
        let kind = if link.cut { LinkKind::Cut } else { LinkKind::Held };
        let between = match (link.from, link.to) {
            (Endpoint::Server(from), Endpoint::Server(to)) => Some((from.min(to), from.max(to))),
            _ => None,
        };
        Some(LinkShape { kind, route: layout.route(link.from, link.to, Lane::Middle)?, between })
    });
    let whole = wall.iter().flat_map(|wall| &wall.routes).map(|route| LinkShape {
        kind: LinkKind::Wall,
        route: *route,
        between: None,
    });
    working_links(frame, layout).chain(faulty).chain(whole).collect()
}

/// The pairs of servers that can communicate in at least one direction.
fn working_links<'a>(frame: &'a Frame, layout: &'a Layout) -> impl Iterator<Item = LinkShape> + 'a {
    let ids = frame.servers.iter().map(|server| server.id);
    let pairs = ids.clone().flat_map(move |a| ids.clone().filter(move |b| a < *b).map(move |b| (a, b)));
    pairs.filter(|(a, b)| !(is_cut(frame, *a, *b) && is_cut(frame, *b, *a))).filter_map(|(a, b)| {
        let route = layout.line(Endpoint::Server(a), Endpoint::Server(b))?;
        Some(LinkShape { kind: LinkKind::Working, route, between: Some((a, b)) })
    })
}
