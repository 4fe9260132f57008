//! The labels and arrows that explain a picture with strips. The reply cache, the log, heartbeats and
//! votes are each named once, and an arrow follows the latest request. A label takes the first of its
//! positions that is free, and is left out if there is none.

use model::frame::{Frame, MessageKind, Packet, Role, Server};
use model::ids::{ClientId, Endpoint, ServerId};
use model::words::{Words, plain};

use super::cluster_queries::{all_accept_writes, is_down, leader};
use super::layout::{LABEL_HEIGHT, Lane, Layout, StripSize};
use super::strip::{CacheHit, cache_hit};
use crate::graphics::geometry::{Point, Rect, Route};
use crate::graphics::shape::{Shape, group, line, path_shape, text, translate, units};
use crate::text::labels::args;

/// The fractions of a customer's route beside which its label may stand, the preferred one first.
const LABEL_FRACTIONS: [f64; 4] = [0.35, 0.5, 0.2, 0.65];
/// The usual distance between a route and its label.
const GAP: f64 = 8.0;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Annotations {
    /// Each label and its centre.
    pub labels: Vec<(Label, Point)>,
    pub arrows: Vec<Arrow>,
    font_size: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Label {
    ReplyCache,
    Log,
    NoNewEntry,
    Heartbeat,
    Vote,
    /// This and `Retry` hold the number of the request.
    Request(u64),
    Retry(u64),
    NoReply,
}

impl Label {
    /// The text key, and the approximate width of the text at 16 units.
    const fn key_and_width(self) -> (&'static str, f64) {
        match self {
            Label::ReplyCache => ("annotation.reply-cache", 92.0),
            Label::Log => ("annotation.log", 36.0),
            Label::NoNewEntry => ("annotation.no-new-entry", 110.0),
            Label::Heartbeat => ("annotation.heartbeat", 80.0),
            Label::Vote => ("annotation.vote", 38.0),
            Label::Request(_) => ("annotation.request", 88.0),
            Label::Retry(_) => ("annotation.retry", 72.0),
            Label::NoReply => ("annotation.no-reply", 70.0),
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    pub kind: ArrowKind,
    pub route: Route,
    /// The fractions of the route at which the arrow starts and ends.
    pub section: (f64, f64),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowKind {
    /// The way that a message is taking.
    Dotted,
    /// The way of a request that has arrived.
    Solid,
    /// The way of a request to a server that is down. It ends in a cross.
    Missed,
}

pub(super) fn annotations(frame: &Frame, layout: &Layout) -> Annotations {
    let Some(size) = layout.strips else { return Annotations::default() };
    let font_size = if size.scale < 0.85 { 15 } else { 16 };
    let result = Annotations { font_size, ..Annotations::default() };
    let mut builder = Builder { frame, layout, occupied: layout.occupied_areas(), result };
    let request = frame.packets.iter().rfind(|packet| packet.kind == MessageKind::Request);
    let hit = cache_hit(frame).filter(|_| request.is_none());
    builder.name_strip(size, hit);
    match (request, hit) {
        _ if layout.has_crowd() => None,
        (Some(request), _) => builder.follow_request(request),
        (None, Some(hit)) => builder.follow_hit(hit),
        (None, None) => builder.follow_miss(),
    };
    builder.name_vote();
    builder.name_heartbeat();
    builder.result
}

/// Its methods return `None` if the frame has nothing to annotate, or the picture has no room.
struct Builder<'a> {
    frame: &'a Frame,
    layout: &'a Layout,
    occupied: Vec<Rect>,
    result: Annotations,
}

impl Builder<'_> {
    /// Labels the strip of the leader, or of the latest candidate while there is no leader.
    fn name_strip(&mut self, size: StripSize, hit: Option<CacheHit>) -> Option<()> {
        let servers = &self.frame.servers;
        let id = hit
            .map(|hit| hit.server)
            .or(leader(self.frame).map(|leader| leader.id))
            .or(servers.iter().max_by_key(|server| server.generation)?.voted_for);
        let server = servers.iter().find(|server| Some(server.id) == id).or(servers.first())?;
        let at = self.layout.at(Endpoint::Server(server.id))?;
        let below = size.labels(at);
        let shifted = |x: f64, y: f64| (0..12).map(move |step| Point::new(x + 6.0 * f64::from(step), y));
        self.place(Label::ReplyCache, shifted(size.receipt(at).x - 12.0 * size.scale, below.y));
        // A new leader may append a retry before it has applied the first copy.
        let is_unchanged = hit.is_some_and(|hit| copies(server, hit) < 2);
        let second_line = Point::new(below.x - 12.0, below.y + LABEL_HEIGHT + 1.0);
        let positions = shifted(below.x + 22.0, below.y).chain([second_line]);
        self.place(if is_unchanged { Label::NoNewEntry } else { Label::Log }, positions)
    }

    fn follow_request(&mut self, packet: &Packet) -> Option<()> {
        let number = packet.number?;
        let client = self.frame.clients.iter().find(|client| Endpoint::Client(client.id) == packet.from)?;
        let request = client.requests.iter().find(|request| request.number == number)?;
        let was_accepted = request.timeline.accepted_at.is_some_and(|at| at < packet.sent);
        let is_retry = request.tries > 1 || was_accepted;
        let route = self.add_arrow(ArrowKind::Dotted, packet.from, packet.to)?;
        self.place_beside(if is_retry { Label::Retry(number) } else { Label::Request(number) }, &route)
    }

    fn follow_hit(&mut self, hit: CacheHit) -> Option<()> {
        let (client, server) = endpoints(hit.client, hit.server);
        self.add_arrow(ArrowKind::Dotted, server, client)?;
        // On a phone the route passes through texts, which a solid line would strike out.
        let kind = if self.layout.is_narrow() { ArrowKind::Dotted } else { ArrowKind::Solid };
        let route = self.add_arrow(kind, client, server)?;
        // The reply returns on the left, so a label on that side must leave room for the receipt.
        let label = Label::Retry(hit.number);
        let positions = LABEL_FRACTIONS.map(|fraction| beside(label, &route, fraction, [42.0, GAP]));
        self.place(label, positions.into_iter().flatten())
    }

    /// Shows that a client is waiting for a server that is down.
    fn follow_miss(&mut self) -> Option<()> {
        let frame = self.frame;
        let client = frame.clients.iter().find(|client| {
            let is_answered = frame.packets.iter().any(|packet| packet.to == Endpoint::Client(client.id));
            let is_waiting = client.requests.iter().any(|request| request.waiting);
            is_waiting && !is_answered && is_down(frame, client.believed_leader)
        })?;
        let (client, server) = endpoints(client.id, client.believed_leader);
        let route = self.add_arrow(ArrowKind::Missed, client, server)?;
        self.place_beside(Label::NoReply, &route)
    }

    /// Labels the granted vote that will be in flight the longest.
    fn name_vote(&mut self) -> Option<()> {
        let is_vote =
            |packet: &&Packet| packet.kind == MessageKind::VoteAnswer && packet.granted == Some(true);
        let vote = self.frame.packets.iter().filter(is_vote).max_by_key(|packet| packet.due)?;
        self.name_route(Label::Vote, vote.from, vote.to)
    }

    /// A heartbeat is in flight too briefly to carry a label, so the label stays beside one of its routes.
    fn name_heartbeat(&mut self) -> Option<()> {
        let frame = self.frame;
        let leader = leader(frame).filter(|leader| !leader.paused && !all_accept_writes(frame))?;
        let is_reached =
            |server: &&Server| server.role == Role::Follower && leader.sends_to.contains(&server.id);
        let from = Endpoint::Server(leader.id);
        let here = self.layout.at(from)?;
        let mut followers: Vec<Endpoint> =
            frame.servers.iter().filter(is_reached).map(|server| Endpoint::Server(server.id)).collect();
        // Prefer a neighbour, because longer routes pass the text in the centre.
        followers.sort_by_key(|to| self.layout.at(*to).map(|at| at.distance(here).round() as u32));
        followers.into_iter().find_map(|to| self.name_route(Label::Heartbeat, from, to))
    }

    /// Labels a short arrow in the middle of a route between two servers.
    fn name_route(&mut self, label: Label, from: Endpoint, to: Endpoint) -> Option<()> {
        let route = self.layout.route(from, to, Lane::Inner)?;
        let is_free = |fraction: f64| self.is_free(&Rect::around(route.at(fraction), 4.0, 4.0));
        let middle = [0.5, 0.6, 0.4, 0.7]
            .into_iter()
            .find(|at| [at - 0.12, *at, at + 0.12].map(is_free) == [true; 3])?;
        self.place(label, beside(label, &route, middle, [GAP; 2]))?;
        self.result.arrows.push(Arrow {
            kind: ArrowKind::Dotted,
            route,
            section: (middle - 0.12, middle + 0.12),
        });
        Some(())
    }

    fn add_arrow(&mut self, kind: ArrowKind, from: Endpoint, to: Endpoint) -> Option<Route> {
        let route = self.layout.route(from, to, Lane::Outer)?;
        self.result.arrows.push(Arrow { kind, route, section: (0.0, 1.0) });
        Some(route)
    }

    fn place_beside(&mut self, label: Label, route: &Route) -> Option<()> {
        self.place(label, LABEL_FRACTIONS.into_iter().flat_map(|at| beside(label, route, at, [GAP; 2])))
    }

    fn place(&mut self, label: Label, positions: impl IntoIterator<Item = Point>) -> Option<()> {
        let width = label.key_and_width().1 * f64::from(self.result.font_size) / 16.0;
        let area = |at: Point| Rect::around(at, width, LABEL_HEIGHT);
        let at = positions.into_iter().find(|at| self.is_free(&area(*at)))?;
        self.occupied.push(area(at));
        self.result.labels.push((label, at));
        Some(())
    }

    fn is_free(&self, area: &Rect) -> bool {
        let is_inside = area.left >= -2.0
            && area.top >= 0.0
            && area.left + area.width <= self.layout.width + 2.0
            && area.top + area.height <= self.layout.height_above_customers() + 1.0;
        is_inside && !self.occupied.iter().any(|other| other.overlaps(area))
    }
}

fn endpoints(client: ClientId, server: ServerId) -> (Endpoint, Endpoint) {
    (Endpoint::Client(client), Endpoint::Server(server))
}

/// The number of entries that hold this request.
fn copies(server: &Server, hit: CacheHit) -> usize {
    server
        .log
        .iter()
        .filter(|entry| (entry.client, entry.number) == (Some(hit.client), Some(hit.number)))
        .count()
}

/// The positions for a label to the left and to the right of a route, with these gaps.
fn beside(label: Label, route: &Route, fraction: f64, [left_gap, right_gap]: [f64; 2]) -> [Point; 2] {
    let right = route.at(fraction - 0.01).direction_to(route.at(fraction + 0.01)).perpendicular();
    let half_extent = (label.key_and_width().1 * right.x.abs() + LABEL_HEIGHT * right.y.abs()) / 2.0;
    [-half_extent - left_gap, half_extent + right_gap].map(|offset| route.at(fraction).plus(right, offset))
}

pub(super) fn paint(annotations: &Annotations, words: &Words) -> Shape {
    let labels = annotations.labels.iter().map(|(label, at)| {
        let number = match label {
            Label::Request(number) | Label::Retry(number) => *number,
            _ => 0,
        };
        let content = words.fill(label.key_and_width().0, &args([("number", plain(number))]));
        text("annotation", at.y + 5.0, content)
            .with("x", units(at.x))
            .with("font-size", annotations.font_size)
    });
    group("annotations", annotations.arrows.iter().map(arrow).chain(labels).collect())
}

fn arrow(Arrow { kind, route, section: (start, end) }: &Arrow) -> Shape {
    const SEGMENTS: u8 = 20;
    let point = |step| route.at(start + (end - start) * f64::from(step) / f64::from(SEGMENTS));
    let points: Vec<Point> = (0..=SEGMENTS).map(point).collect();
    let (class, tip) = match kind {
        ArrowKind::Dotted => ("dotted", "M0 0 L-8 -4.5 V4.5 Z"),
        ArrowKind::Solid => ("solid", "M0 0 L-9 -5.5 V5.5 Z"),
        ArrowKind::Missed => ("missed", "M-12 -6 L0 6 M0 -6 L-12 6"),
    };
    let transform = format!("{} rotate({})", translate(route.at(*end)), units(route.heading(*end)));
    let shapes =
        vec![path_shape("shaft", &line(&points)), path_shape("tip", tip).with("transform", transform)];
    group(&format!("annotation-arrow {class}"), shapes)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stage::layout::Form;
    use crate::stage::tests::{frame, with_cache_hit};

    fn annotate(frame: &Frame) -> (Vec<Label>, Vec<ArrowKind>) {
        let Annotations { labels, arrows, .. } = annotations(frame, &Layout::of(frame, Form::Home));
        (labels.into_iter().map(|(label, _)| label).collect(), arrows.iter().map(|it| it.kind).collect())
    }

    #[test]
    fn cache_log_and_heartbeat_are_named_once_whoever_leads() {
        let screens = [(Form::Home, 2.45), (Form::Wide, 2.3), (Form::Narrow, 0.94), (Form::Narrow, 0.7)];
        for (leader, (form, ratio)) in (0..5).flat_map(|leader| screens.map(|screen| (leader, screen))) {
            let mut frame = Frame { packets: Vec::new(), ..frame() };
            for (nth, server) in frame.servers.iter_mut().enumerate() {
                server.role = if nth == leader { Role::Leader } else { Role::Follower };
                server.sends_to = ServerId::all(5).collect();
            }
            let layout = Layout::fitting(&frame, &[frame.clients[0].id], form, Some(ratio));
            let labels: Vec<Label> = annotations(&frame, &layout).labels.iter().map(|it| it.0).collect();
            assert_eq!(
                labels,
                [Label::ReplyCache, Label::Log, Label::Heartbeat],
                "{leader} {form:?} {ratio}"
            );
        }
    }

    #[test]
    fn a_cache_hit_turns_back_and_adds_no_entry_unless_the_log_has_a_second_copy() {
        let mut frame = with_cache_hit();
        let (labels, arrows) = annotate(&frame);
        assert_eq!(labels, [Label::ReplyCache, Label::NoNewEntry, Label::Retry(2)]);
        assert_eq!(arrows, [ArrowKind::Dotted, ArrowKind::Solid]);
        frame.servers[0].log[5].number = Some(2);
        assert_eq!(annotate(&frame).0[1], Label::Log);
    }

    #[test]
    fn waiting_for_a_crashed_server_is_a_miss() {
        let mut frame = Frame { packets: Vec::new(), ..frame() };
        assert_eq!(annotate(&frame).1, []);
        frame.servers[0].role = Role::Down;
        assert_eq!(annotate(&frame).1, [ArrowKind::Missed]);
    }
}
