//! The network in the scene: chooses which links to draw, and assigns a route to each link and to each
//! message in flight.

use model::frame::{self, Frame, MessageKind};
use model::ids::{Endpoint, ServerId};

use super::layout::{Lane, Layout};
use super::message::{self, Look};
use super::partition::{self, Wall};
use super::twins::Twin;
use crate::cluster::motion::Shift;
use crate::graphics::geometry::{Point, Route, rounded};
use crate::graphics::shape::Shape;
use crate::queries::is_isolated;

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

impl LinkShape {
    /// One link for both directions between two servers.
    pub(crate) fn undirected(
        kind: LinkKind,
        lower: ServerId,
        higher: ServerId,
        layout: &Layout,
    ) -> Option<LinkShape> {
        let route = layout.line(Endpoint::Server(lower), Endpoint::Server(higher))?;
        Some(LinkShape { kind, route, between: Some((lower, higher)) })
    }
}

/// How a view draws faulty links.
#[derive(Clone, Copy, Default)]
pub(crate) struct LinkStyle {
    /// A held link is a [`LinkKind::Queue`].
    pub has_queues: bool,
    /// A link that is cut in both directions is [`LinkKind::Severed`].
    pub has_scissors: bool,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq)]
pub struct PacketShape {
    pub packet: frame::Packet,
    pub path: Vec<Point>,
    /// Centred on the origin.
    pub symbol: Vec<Shape>,
    pub shift: Option<Shift>,
    /// Present if the network has duplicated it.
    pub twin: Option<Twin>,
    /// The fraction of its path at which it is lost or waits, if that is not the usual one.
    pub stop: Option<f64>,
}

impl PacketShape {
    pub fn new(packet: &frame::Packet, path: Vec<Point>, symbol: Vec<Shape>) -> PacketShape {
        PacketShape { packet: packet.clone(), path, symbol, shift: None, twin: None, stop: None }
    }
}

/// Adds the route to a message. `None` if the layout does not contain both of its endpoints.
pub(crate) fn packet_shape(packet: &frame::Packet, layout: &Layout, look: Look) -> Option<PacketShape> {
    let path = packet_path(packet, layout, look)?;
    let heading = path.first()?.heading_to(*path.last()?);
    Some(PacketShape::new(packet, path, message::symbol(packet, Some(heading), look)))
}

pub(crate) fn packet_path(packet: &frame::Packet, layout: &Layout, look: Look) -> Option<Vec<Point>> {
    let whole = smooth_path(layout, packet.from, packet.to, lane_of(packet.kind))?;
    Some(travelled_part(whole, packet, look))
}

/// A customer's path into a large ring consists of two curves, whose joint is rounded here.
pub(crate) fn smooth_path(layout: &Layout, from: Endpoint, to: Endpoint, lane: Lane) -> Option<Vec<Point>> {
    let path = layout.path(from, to, lane)?;
    let has_customer = matches!(from, Endpoint::Client(_)) || matches!(to, Endpoint::Client(_));
    Some(if has_customer && layout.ring.is_some() { rounded(path) } else { path })
}

/// An order is wider than other messages, so it stops short, before its number disappears behind the server.
pub(crate) fn travelled_part(mut path: Vec<Point>, packet: &frame::Packet, look: Look) -> Vec<Point> {
    if packet.kind == MessageKind::Request
        && look == Look::Items
        && let [.., before, end] = &mut path[..]
    {
        let overhang = message::ORDER_WIDTH / 2.0 - 6.0;
        *end = end.plus(end.direction_to(*before), overhang.min(end.distance(*before)));
    }
    path
}

fn lane_of(kind: MessageKind) -> Lane {
    if kind.is_heartbeat() { Lane::Inner } else { Lane::Outer }
}

/// The links to draw. Cut and held links come last, so that their walls and gates are drawn on top.
pub fn links(frame: &Frame, layout: &Layout) -> Vec<LinkShape> {
    styled_links(frame, layout, LinkStyle::default())
}

pub(crate) fn styled_links(frame: &Frame, layout: &Layout, style: LinkStyle) -> Vec<LinkShape> {
    let wall = partition::wall(frame, layout);
    let mut links: Vec<LinkShape> = working_links(frame, layout).collect();

    for fault in &frame.links {
        // Both directions of a severed link have the same shape.
        if needs_own_mark(frame, fault, wall.as_ref())
            && let Some(link) = faulty_link(frame, fault, layout, style)
            && !links.contains(&link)
        {
            links.push(link);
        }
    }

    for route in wall.into_iter().flat_map(|wall| wall.routes) {
        links.push(LinkShape { kind: LinkKind::Wall, route, between: None });
    }
    links
}

/// A partition gets one wall, and an isolated server one outline, instead of a mark on each link. A crashed server
/// needs none.
fn needs_own_mark(frame: &Frame, fault: &frame::Link, wall: Option<&Wall>) -> bool {
    let Some((lower, higher)) = servers_of(fault) else { return true };
    if wall.is_some_and(|wall| wall.is_between(lower, higher)) {
        return false;
    }
    [lower, higher].into_iter().all(|id| !is_isolated(frame, id) && !frame.is_down(id))
}

fn faulty_link(frame: &Frame, fault: &frame::Link, layout: &Layout, style: LinkStyle) -> Option<LinkShape> {
    let between = servers_of(fault);
    if style.has_scissors
        && let Some((lower, higher)) = between
        && frame.is_cut(lower, higher)
        && frame.is_cut(higher, lower)
    {
        return LinkShape::undirected(LinkKind::Severed, lower, higher, layout);
    }

    let held_kind = if style.has_queues { LinkKind::Queue } else { LinkKind::Held };
    let kind = if fault.cut { LinkKind::Cut } else { held_kind };
    Some(LinkShape { kind, route: layout.route(fault.from, fault.to, Lane::Middle)?, between })
}

/// The lower server first. `None` if one end is a customer.
fn servers_of(link: &frame::Link) -> Option<(ServerId, ServerId)> {
    match (link.from, link.to) {
        (Endpoint::Server(from), Endpoint::Server(to)) => Some((from.min(to), from.max(to))),
        _ => None,
    }
}

/// The pairs of servers that can communicate in at least one direction.
fn working_links<'a>(frame: &'a Frame, layout: &'a Layout) -> impl Iterator<Item = LinkShape> + 'a {
    let ids = frame.server_ids();
    let pairs = ids.clone().flat_map(move |a| ids.clone().filter(move |b| a < *b).map(move |b| (a, b)));
    pairs
        .filter(|(a, b)| !(frame.is_cut(*a, *b) && frame.is_cut(*b, *a)))
        .filter_map(|(a, b)| LinkShape::undirected(LinkKind::Working, a, b, layout))
}
