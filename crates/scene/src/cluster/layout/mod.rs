//! Computes where servers, machines and customers go on the stage, and the routes of messages between
//! them. Servers form a ring, and customers stand in the top corners. `draw` combines a `Layout` with a frame to
//! build the scene.
//!
//! Lengths are in view box units. One unit is about one CSS pixel on an ordinary screen.

mod cluster;
mod form;
mod lesson_pictures;
mod places;
mod routes;
mod seats;
mod spots;

use model::frame::{DETAILED_CLIENTS_MAX, Frame, Region};
use model::ids::{ClientId, Endpoint, ServerId};

use super::coasts;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::FONT;
use crate::graphics::ring::Ring;
use crate::story_view::lesson_pictures::Subject;
pub use form::Form;
pub use places::STRIP_STEP;
use routes::Detour;
pub use routes::Lane;
pub use seats::{CustomerStyle, Seat, seated_customers};

/// No run has this many customers.
const AT_THE_DOOR: Endpoint = Endpoint::Client(ClientId::of_customer(99));

/// The positions of everything in the picture.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    pub form: Form,
    /// The size of the view box.
    pub width: f64,
    pub height: f64,
    /// The centre of the ring.
    pub middle: Point,
    /// `None` unless the servers stand on a ring.
    pub ring: Option<Ring>,
    /// The type size of the term in the centre of the ring, if it is shown.
    pub(crate) term_size: Option<f64>,
    /// The scale factor of the servers, where 1 is the default size.
    pub scale: f64,
    /// The floors of two regions, the remote one first.
    pub regions: Option<[Rect; 2]>,
    servers: Vec<(ServerId, Point)>,
    /// Present if a lesson's own picture takes the place of the ring.
    pub lesson_picture: Option<Subject>,
    /// The scale factors of the servers and machines of such a picture.
    scales: Vec<(ServerId, f64)>,
    clients: Vec<(ClientId, Seat)>,
    /// Where the messages of the customers without a seat enter the picture.
    door: Option<Point>,
    /// The place of each server's reply cache and newest purchases. Empty if there is no room for them.
    pub strips: Vec<(ServerId, Rect)>,
    /// The places of the customers and the counts in the Raft view.
    corners: Option<[Rect; 2]>,
    /// The part of the picture in which the servers stand.
    pub(crate) area: Rect,
    /// How the route between two endpoints keeps clear of other servers. The lower endpoint comes first.
    detours: Vec<((Endpoint, Endpoint), Detour)>,
}

impl Layout {
    /// Arranges the servers or machines of a frame and its customers.
    pub fn of(frame: &Frame, form: Form) -> Layout {
        Layout::seating(frame, &seated_customers(frame), form)
    }

    /// Like `of`, but with these customers.
    pub fn seating(frame: &Frame, clients: &[ClientId], form: Form) -> Layout {
        match Subject::of(frame).filter(|subject| subject.can_be_compared() || !form.is_comparison()) {
            Some(subject) => Layout::of_lesson_picture(frame, subject, form),
            None => Layout::without_lesson_picture(frame, clients, form),
        }
    }

    /// Like `seating`, but with the ordinary picture of a cluster even where a lesson has its own.
    pub fn without_lesson_picture(frame: &Frame, clients: &[ClientId], form: Form) -> Layout {
        let ids: Vec<ServerId> = frame.servers.iter().map(|server| server.id).collect();
        // A recording does not reveal what its entries hold.
        Layout::of_cluster(form, &ids, far_servers(frame), clients, frame.recorded.is_none())
    }

    /// `far` lists the servers of a remote region.
    fn of_cluster(
        form: Form,
        ids: &[ServerId],
        far: &[ServerId],
        clients: &[ClientId],
        has_strips: bool,
    ) -> Layout {
        let has_regions = !far.is_empty() && far.len() < ids.len() && !form.is_comparison();
        let is_full = has_regions || clients.len() > 1 || ids.len() > 7;
        let layout = Layout::of_customers(form, form.size(is_full), clients);
        let layout = match (has_regions, has_strips) {
            (true, _) => layout.with_regions(ids, far),
            (false, true) => layout.with_ring(ids, true).with_term(),
            (false, false) => layout.with_ring(ids, false),
        };
        layout.with_routes()
    }

    /// A plain ring of this many servers, without strips.
    pub fn new(form: Form, servers: u8, clients: &[ClientId]) -> Layout {
        let ids: Vec<ServerId> = ServerId::all(servers).collect();
        Layout::of_cluster(form, &ids, &[], clients, false)
    }

    /// A layout of this size with nothing but servers.
    pub(crate) fn of_servers(size: Point, scale: f64, servers: Vec<(ServerId, Point)>) -> Layout {
        Layout { scale, servers, door: None, ..Layout::of_customers(Form::Wide, size, &[]) }
    }

    /// Adds the ring on which those servers stand. Routes avoid its corners. Cheolsu's messages start at the first of
    /// the `hands`, and everybody else's at the last.
    pub(crate) fn on_ring(self, ring: Ring, corners: [Rect; 2], hands: &[Point]) -> Layout {
        let seat = |anchor: &Point| {
            let corner = corners[0].at(0.0, 0.0);
            Seat { style: CustomerStyle::Crowd, corner, anchor: *anchor, facing: 1.0, has_name: true }
        };
        let clients = Vec::from_iter(hands.first().map(|hand| (ClientId::of_customer(1), seat(hand))));
        let door = hands.last().copied();
        Layout { middle: ring.middle, ring: Some(ring), corners: Some(corners), clients, door, ..self }
            .with_routes()
    }

    /// A layout of this size with nothing but customers.
    fn of_customers(form: Form, size: Point, clients: &[ClientId]) -> Layout {
        let (seats, area) = seats::seats(form, size, clients.len());
        Layout {
            form,
            width: size.x,
            height: size.y,
            middle: area.center(),
            ring: None,
            term_size: None,
            scale: 1.0,
            regions: None,
            servers: Vec::new(),
            lesson_picture: None,
            scales: Vec::new(),
            clients: clients.iter().copied().zip(seats).collect(),
            // It is in the top right corner, unless a customer is.
            door: Some(Point::new(size.x, if clients.len() < 2 { 0.12 } else { 0.97 } * size.y)),
            strips: Vec::new(),
            corners: None,
            area,
            detours: Vec::new(),
        }
    }

    /// Adds the term in the centre, if the messages have room to pass it.
    fn with_term(self) -> Layout {
        let size = |ring: Ring| {
            (ring.radius >= f64::max(100.0, 22.0 * self.servers.len() as f64))
                .then(|| (0.12 * ring.radius).max(FONT).round())
        };
        Layout { term_size: self.ring.and_then(size), ..self }
    }

    pub(crate) fn term_area(middle: Point, size: f64) -> Rect {
        Rect::around(middle, 3.8 * size, size)
    }

    /// Bends each route around the servers that are in its way.
    fn with_routes(mut self) -> Layout {
        let places: Vec<Endpoint> = self.places().collect();
        let pairs = places.iter().flat_map(|a| places.iter().filter(move |b| a < *b).map(move |b| (*a, *b)));
        // Customers do not talk to each other.
        let pairs = pairs.filter(|pair| !matches!(pair, (Endpoint::Client(_), Endpoint::Client(_))));
        self.detours = pairs.map(|(a, b)| ((a, b), self.detour(a, b))).collect();
        self
    }

    /// True if there are so many customers that they are drawn small.
    pub fn has_crowd(&self) -> bool {
        self.clients.len() > DETAILED_CLIENTS_MAX
    }

    /// The position of an endpoint. `None` if it is not part of this layout.
    pub fn at(&self, endpoint: Endpoint) -> Option<Point> {
        match endpoint {
            Endpoint::Server(id) => self.servers.iter().find(|(server, _)| *server == id).map(|(_, at)| *at),
            Endpoint::Client(id) => self.seat(id).map(|seat| seat.anchor).or(self.door),
        }
    }

    pub fn seat(&self, id: ClientId) -> Option<Seat> {
        self.clients.iter().find(|(client, _)| *client == id).map(|(_, seat)| *seat)
    }

    /// The endpoint that stands for this one in the routes. All customers without a seat share those of the door.
    fn stand_in(&self, endpoint: Endpoint) -> Endpoint {
        match endpoint {
            Endpoint::Client(id) if self.seat(id).is_none() => AT_THE_DOOR,
            _ => endpoint,
        }
    }

    fn places(&self) -> impl Iterator<Item = Endpoint> {
        let servers = self.servers.iter().map(|(id, _)| Endpoint::Server(*id));
        let seated = self.clients.iter().map(|(id, _)| Endpoint::Client(*id));
        servers.chain(seated).chain(self.door.map(|_| AT_THE_DOOR))
    }
}

/// The most distant region, which the picture and the sentences show.
pub fn remote_region(frame: &Frame) -> Option<&Region> {
    frame.what_if.as_ref()?.regions.iter().max_by_key(|region| region.ping_ms)
}

/// The servers that are drawn apart from the others, on the left.
pub(crate) fn far_servers(frame: &Frame) -> &[ServerId] {
    remote_region(frame).map(|far| far.servers.as_slice()).or(coasts::west(frame)).unwrap_or_default()
}

#[cfg(test)]
mod tests;
