//! Computes where servers, machines and customers go on the stage, and the routes of messages between
//! them. Servers form a ring, with the customers outside it. `draw` combines a `Layout` with a frame to
//! build the scene.
//!
//! Lengths are in view box units. One unit is about one CSS pixel on an ordinary screen.

mod form;
mod routes;
mod seats;
mod shop;
mod space;
mod spots;
mod strips;

use model::frame::{DETAILED_CLIENTS_MAX, Frame, Region};
use model::ids::{ClientId, Endpoint, ServerId};

use super::coasts;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::FONT;
use crate::graphics::ring::{REACH, Ring};
use crate::story_view::shop::Subject;
use form::customer_rows_height;
pub use form::{Form, RUN_LABEL_HEIGHT};
use routes::Detour;
pub use routes::Lane;
use seats::seat;
pub use seats::{CustomerStyle, Seat};
use space::{Space, separate_regions};
pub use strips::STRIP_STEP;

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
    /// The midpoint and width of the gap between two regions.
    pub gap: Option<(Point, f64)>,
    servers: Vec<(ServerId, Point)>,
    /// Present if a lesson's own picture takes the place of the ring.
    pub shop: Option<Subject>,
    /// The scale factors of the servers and machines of such a picture.
    scales: Vec<(ServerId, f64)>,
    clients: Vec<(ClientId, Seat)>,
    /// Where the messages of customers enter a picture that does not show them.
    door: Option<Point>,
    /// The place of each server's reply cache and newest purchases. Empty if there is no room for them.
    pub strips: Vec<(ServerId, Rect)>,
    /// The places of the counts in the Raft view.
    corners: Option<[Rect; 2]>,
    pub(crate) area: Rect,
    /// How the route between two endpoints keeps clear of other servers. The lower endpoint comes first.
    detours: Vec<((Endpoint, Endpoint), Detour)>,
}

impl Layout {
    /// Arranges a cluster of this size and its customers, without strips.
    pub fn new(form: Form, servers: u8, clients: &[ClientId]) -> Layout {
        let ids: Vec<ServerId> = ServerId::all(servers).collect();
        Layout::of_cluster(&Space::new(form, clients.len(), None), &ids, &[], clients, 0.0).with_routes()
    }

    /// Arranges the servers on a ring with a `margin` on either side, without their routes. `far` lists the
    /// servers of a remote region, which go on the left.
    fn of_cluster(
        space: &Space,
        ids: &[ServerId],
        far: &[ServerId],
        clients: &[ClientId],
        margin: f64,
    ) -> Layout {
        let ring = space.ring(ids.len(), margin);
        let mut servers: Vec<(ServerId, Point)> =
            ids.iter().enumerate().map(|(nth, id)| (*id, ring.seat(nth))).collect();
        let gap = separate_regions(space, &ring, &mut servers, far);
        let Ring { middle, scale, .. } = ring;
        let ring = (gap.is_none() && ids.len() > 1).then_some(ring);
        Layout { middle, ring, scale, gap, servers, ..Layout::without_servers(space, clients) }
    }

    /// Adds the term in the centre, if the messages have room to pass it.
    fn with_term(self) -> Layout {
        let size = |ring: Ring| {
            (ring.radius >= 20.0 * self.servers.len().max(5) as f64)
                .then(|| (0.12 * ring.radius).max(FONT).round())
        };
        Layout { term_size: self.ring.and_then(size), ..self }
    }

    pub(crate) fn term_area(middle: Point, size: f64) -> Rect {
        Rect::around(middle, 3.8 * size, size)
    }

    /// Arranges the servers of the GitHub incident on their two coasts, without their routes.
    fn of_coasts(space: &Space, ids: &[ServerId], clients: &[ClientId]) -> Layout {
        let (positions, scale) =
            (coasts::POSITIONS.map(|(x, y)| space.area().at(x, y)), space.ring(ids.len(), 0.0).scale);
        let [east, _, west, ..] = positions;
        let gap = (east.middle(west), east.x - west.x - 3.0 * REACH * scale);
        let servers = ids.iter().copied().zip(positions).collect();
        Layout { scale, gap: Some(gap), servers, ..Layout::without_servers(space, clients) }
    }

    /// A layout of this size with nothing but servers.
    pub(crate) fn of_servers(
        size: Point,
        ring: Option<Ring>,
        scale: f64,
        servers: Vec<(ServerId, Point)>,
    ) -> Layout {
        let empty = Layout::without_servers(&Space::new(Form::Wide, 0, None), &[]);
        let middle = ring.map_or(empty.middle, |ring| ring.middle);
        let layout = Layout {
            width: size.x,
            height: size.y,
            middle,
            ring,
            scale,
            servers,
            door: None,
            corners: ring.map(|ring| ring.corners()),
            ..empty
        };
        if ring.is_some() { layout.with_routes() } else { layout }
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

    /// The height of the picture without the customers below.
    pub fn height_above_customers(&self) -> f64 {
        self.area.height + 2.0 * self.area.top
    }

    fn without_servers(space: &Space, clients: &[ClientId]) -> Layout {
        let seats = clients.iter().enumerate().map(|(nth, id)| (*id, seat(space, nth, clients.len())));
        Layout {
            form: space.form,
            width: space.width,
            height: space.height + customer_rows_height(space.form, clients.len()),
            middle: space.area().center(),
            ring: None,
            term_size: None,
            scale: 1.0,
            gap: None,
            servers: Vec::new(),
            shop: None,
            scales: Vec::new(),
            clients: seats.collect(),
            door: clients.is_empty().then(|| match space.form {
                Form::Narrow => Point::new(0.5 * space.width, 0.94 * space.height),
                _ => Point::new(space.width, 0.12 * space.height),
            }),
            strips: Vec::new(),
            corners: None,
            area: space.area(),
            detours: Vec::new(),
        }
    }

    /// Arranges the servers or machines of a frame and its customers.
    pub fn of(frame: &Frame, form: Form) -> Layout {
        let clients: Vec<ClientId> = frame.clients.iter().map(|client| client.id).collect();
        Layout::fitting(frame, &clients, form, None)
    }

    /// Like `of`, but only with the given customers, and fitted to a space whose width is `ratio` times
    /// its height.
    pub fn fitting(frame: &Frame, clients: &[ClientId], form: Form, ratio: Option<f64>) -> Layout {
        match Subject::of(frame).filter(|subject| subject.can_be_compared() || !form.is_comparison()) {
            Some(subject) => Layout::of_shop(frame, subject, clients, form),
            None => Layout::without_shop(frame, clients, form, ratio),
        }
    }

    /// Like `fitting`, but with the ordinary picture of a cluster even where a lesson has its own.
    pub fn without_shop(frame: &Frame, clients: &[ClientId], form: Form, ratio: Option<f64>) -> Layout {
        let far = far_servers(frame);
        let servers: Vec<ServerId> = frame.servers.iter().map(|server| server.id).collect();
        let is_usual = servers.len() == 5 && far.is_empty() && clients.len() == 1;
        let form = match form {
            Form::Home if !is_usual => Form::Wide,
            Form::HomePhone if !is_usual => Form::Narrow,
            form => form,
        };
        let space = Space::new(form, clients.len(), ratio);
        let cluster = |margin| Layout::of_cluster(&space, &servers, far, clients, margin);
        if coasts::west(frame).is_some() {
            return Layout::of_coasts(&space, &servers, clients).with_routes();
        }
        // A recording does not reveal what its entries hold.
        if frame.recorded.is_some() {
            return cluster(0.0).with_routes();
        }
        // A phone has room for strips only beside the lower servers, and puts the others below.
        let margin = if matches!(form, Form::Home | Form::Wide) { strips::STRIP_WIDTH + 4.0 } else { 54.0 };
        let with_strips = Some(cluster(margin)).filter(|it| it.ring.is_some()).and_then(Layout::with_strips);
        with_strips.unwrap_or_else(|| cluster(0.0)).with_term().with_routes()
    }

    /// True if the ring is too small to hold sentences.
    pub fn is_narrow(&self) -> bool {
        matches!(self.form, Form::Narrow | Form::HomePhone) || self.form.is_comparison()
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

    fn places(&self) -> impl Iterator<Item = Endpoint> {
        let servers = self.servers.iter().map(|(id, _)| Endpoint::Server(*id));
        let unseated = self.door.map(|_| ClientId::of_customer(1));
        servers.chain(self.clients.iter().map(|(id, _)| *id).chain(unseated).map(Endpoint::Client))
    }
}

/// The most distant region, which the picture and the sentences show.
pub fn remote_region(frame: &Frame) -> Option<&Region> {
    frame.what_if.as_ref()?.regions.iter().max_by_key(|region| region.ping_ms)
}

/// The servers that are drawn apart from the others, on the left.
pub(super) fn far_servers(frame: &Frame) -> &[ServerId] {
    remote_region(frame).map(|far| far.servers.as_slice()).or(coasts::west(frame)).unwrap_or_default()
}

#[cfg(test)]
mod tests;
