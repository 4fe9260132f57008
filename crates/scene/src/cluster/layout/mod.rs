//! Computes where servers, machines and customers go on the stage, and the routes of messages between
//! them. The views only read a [`Layout`], and combine it with a frame to build the scene.
//!
//! ```text
//! ┌──────┬───────────────────────────────┐
//! │ seat │         A strip               ◀ door
//! ├──────┘           ╲ route             │
//! │  strip E    term   B strip           │
//! │           (middle)      spot         │
//! │     strip D      C strip             │
//! └──────────────────────────────────────┘
//! ```
//!
//! The parts are placed in this order, and each keeps clear of the earlier ones:
//!
//! 1. The *form* gives the size of the picture (`form.rs`).
//! 2. The customers get *seats* (`seats.rs`). The messages of any others enter at the *door*.
//! 3. The servers stand on a ring, in two regions or in a lesson's picture (`ring.rs`, `regions.rs`, `lesson_pictures.rs`).
//! 4. Each server gets a *strip* for its reply cache and its newest purchases (`places.rs`), and a *spot* for its
//!    count of votes or copies (`spots.rs`). The middle holds the term, or the leader's *books* (`books.rs`).
//! 5. The *routes* of the messages bend around all of these (`detours.rs`, `routes.rs`).
//!
//! The Raft view places its servers itself, and uses a `Layout` for their routes.
//!
//! Lengths are in view box units. One unit is about one CSS pixel on an ordinary screen.

mod books;
mod crowd;
mod detours;
mod form;
mod lesson_pictures;
mod places;
mod regions;
mod ring;
mod routes;
mod seats;
mod spots;

use model::frame::{DETAILED_CLIENTS_MAX, Frame, Region};
use model::ids::{ClientId, Endpoint, ServerId};

use super::coasts;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::ring::Ring;
use detours::Connection;
pub use form::Form;
pub(crate) use lesson_pictures::Arrangement;
pub use lesson_pictures::LessonPictureKind;
pub(crate) use places::STRIP_STEP;
pub use routes::Lane;
use seats::Seating;
pub use seats::{CustomerStyle, Seat, seated_customers};

/// Stands for every customer without a seat. No run has a customer with this number.
const AT_THE_DOOR: Endpoint = Endpoint::Client(ClientId::of_customer(99));

/// The door is on the right edge, at one of these shares of the height. It is low if a customer has the top right corner.
const HIGH_DOOR: f64 = 0.12;
const LOW_DOOR: f64 = 0.97;

/// Below this scale, a server has no room for its letter.
const SERVER_SCALE_MIN: f64 = 0.45;

/// More servers than this need the larger size of a form.
const SMALL_CLUSTER_MAX: usize = 7;

/// The positions of everything in the picture.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    pub form: Form,
    /// The size of the view box.
    pub width: f64,
    pub height: f64,

    clients: Vec<(ClientId, Seat)>,
    /// Where the messages of the customers without a seat enter the picture.
    door: Option<Point>,

    /// The part of the picture in which the servers stand.
    pub(crate) area: Rect,
    servers: Vec<PlacedServer>,
    /// The scale factor of the servers, where 1 is the default size. In a lesson's picture, see [`Layout::scale_of`].
    pub scale: f64,
    /// The centre of the ring, or of the gap between two regions.
    pub middle: Point,
    /// `None` unless the servers stand on a ring.
    pub ring: Option<Ring>,
    /// The floors of two regions, the remote one first.
    pub regions: Option<[Rect; 2]>,
    /// Present if a lesson's own picture takes the place of the ring.
    pub lesson_picture: Option<LessonPictureKind>,

    /// The type size of the term in the centre of the ring, if it is shown.
    pub(crate) term_size: Option<f64>,
    /// The card of the leader's books, in the pictures that have it instead of the term.
    pub books: Option<Rect>,
    /// The place of each server's reply cache and newest purchases. Empty if there is no room for them.
    pub strips: Vec<(ServerId, Rect)>,
    /// Only for the ring of the Raft view: the two top corners, which hold its customers and its counts.
    raft_view_corners: Option<[Rect; 2]>,

    connections: Vec<Connection>,
}

#[derive(Clone, Copy)]
enum RingParts {
    ServersOnly,
    Strips,
    StripsAndBooks,
}

/// A server, or a machine of lessons 1 and 2.
#[derive(Clone, Copy, Debug, PartialEq)]
struct PlacedServer {
    id: ServerId,
    at: Point,
    scale: f64,
}

impl Layout {
    /// The ordinary picture of a cluster with these customers, even where a lesson has its own.
    pub fn without_lesson_picture(frame: &Frame, clients: &[ClientId], form: Form) -> Layout {
        // A recording does not reveal what its entries hold.
        let parts = if frame.recorded.is_none() { RingParts::Strips } else { RingParts::ServersOnly };
        Layout::of_cluster(form, &Vec::from_iter(frame.server_ids()), far_servers(frame), clients, parts)
    }

    /// The same with the leader's books, if the ring has room for them.
    pub(crate) fn with_room_for_books(frame: &Frame, clients: &[ClientId], form: Form) -> Layout {
        let ids: Vec<ServerId> = frame.server_ids().collect();
        Layout::of_cluster(form, &ids, far_servers(frame), clients, RingParts::StripsAndBooks)
    }

    /// `far` lists the servers of a remote region.
    fn of_cluster(
        form: Form,
        ids: &[ServerId],
        far: &[ServerId],
        clients: &[ClientId],
        parts: RingParts,
    ) -> Layout {
        let has_regions = !far.is_empty() && far.len() < ids.len() && !form.is_comparison();
        let is_full = has_regions || clients.len() > 1 || ids.len() > SMALL_CLUSTER_MAX;
        let customers = Layout::of_customers(form, form.size(is_full), clients);

        if has_regions {
            return customers.with_regions(ids, far).with_detours();
        }
        let layout = match parts {
            RingParts::ServersOnly => customers.with_plain_ring(ids),
            RingParts::Strips => customers.with_ring_and_strips(ids).with_term(),
            RingParts::StripsAndBooks => customers.with_ring_and_strips(ids).with_term().with_books(),
        };
        layout.with_detours()
    }

    /// A plain ring of this many servers, without strips.
    pub fn new(form: Form, servers: u8, clients: &[ClientId]) -> Layout {
        let ids: Vec<ServerId> = ServerId::all(servers).collect();
        Layout::of_cluster(form, &ids, &[], clients, RingParts::ServersOnly)
    }

    /// A layout of this size with nothing but servers, which the Raft view has placed.
    pub(crate) fn of_servers(size: Point, scale: f64, servers: Vec<(ServerId, Point)>) -> Layout {
        let servers = servers.into_iter().map(|(id, at)| PlacedServer { id, at, scale }).collect();
        Layout { scale, servers, ..Layout::empty(Form::Wide, size) }
    }

    /// Adds the Raft view's ring, and routes that avoid its two `corners`. That view routes its customers' messages itself.
    pub(crate) fn on_ring(self, ring: Ring, corners: [Rect; 2]) -> Layout {
        let layout =
            Layout { middle: ring.middle, ring: Some(ring), raft_view_corners: Some(corners), ..self };
        layout.with_detours()
    }

    /// A layout of this size with nothing but customers.
    fn of_customers(form: Form, size: Point, clients: &[ClientId]) -> Layout {
        let Seating { seats, server_area } = seats::arrange(form, size, clients.len());
        let door_share = if clients.len() < 2 { HIGH_DOOR } else { LOW_DOOR };
        Layout {
            clients: clients.iter().copied().zip(seats).collect(),
            door: Some(Point::new(size.x, door_share * size.y)),
            area: server_area,
            middle: server_area.center(),
            ..Layout::empty(form, size)
        }
    }

    fn empty(form: Form, size: Point) -> Layout {
        let area = Rect { left: 0.0, top: 0.0, width: size.x, height: size.y };
        Layout {
            form,
            width: size.x,
            height: size.y,
            clients: Vec::new(),
            door: None,
            area,
            servers: Vec::new(),
            scale: 1.0,
            middle: area.center(),
            ring: None,
            regions: None,
            lesson_picture: None,
            term_size: None,
            books: None,
            strips: Vec::new(),
            raft_view_corners: None,
            connections: Vec::new(),
        }
    }
}

/// Looks up the parts.
impl Layout {
    /// True if there are so many customers that they are drawn small.
    pub(crate) fn has_crowd(&self) -> bool {
        self.clients.len() > DETAILED_CLIENTS_MAX
    }

    /// The position of an endpoint. `None` if it is not part of this layout.
    pub fn at(&self, endpoint: Endpoint) -> Option<Point> {
        match endpoint {
            Endpoint::Server(id) => self.server(id).map(|server| server.at),
            Endpoint::Client(id) => self.seat(id).map(|seat| seat.anchor).or(self.door),
        }
    }

    pub fn seat(&self, id: ClientId) -> Option<Seat> {
        self.clients.iter().find(|(client, _)| *client == id).map(|(_, seat)| *seat)
    }

    /// The scale factor of a server or machine, where 1 is the default size.
    pub(crate) fn scale_of(&self, id: ServerId) -> f64 {
        self.server(id).map_or(self.scale, |server| server.scale)
    }

    fn server(&self, id: ServerId) -> Option<&PlacedServer> {
        self.servers.iter().find(|server| server.id == id)
    }

    fn is_raft_view(&self) -> bool {
        self.raft_view_corners.is_some()
    }

    /// Replaces a customer without a seat by the door, whose routes all such customers share.
    fn seated_or_door(&self, endpoint: Endpoint) -> Endpoint {
        match endpoint {
            Endpoint::Client(id) if self.seat(id).is_none() => AT_THE_DOOR,
            _ => endpoint,
        }
    }

    /// Everything at which a route can end.
    fn endpoints(&self) -> Vec<Endpoint> {
        let mut endpoints = Vec::new();
        endpoints.extend(self.servers.iter().map(|server| Endpoint::Server(server.id)));
        endpoints.extend(self.clients.iter().map(|(id, _)| Endpoint::Client(*id)));
        if self.door.is_some() {
            endpoints.push(AT_THE_DOOR);
        }
        endpoints
    }
}

/// The most distant region, which the picture and the sentences show.
pub fn remote_region(frame: &Frame) -> Option<&Region> {
    frame.measurements.as_ref()?.regions.iter().max_by_key(|region| region.ping_ms)
}

/// The servers that are drawn apart from the others, on the left.
pub(crate) fn far_servers(frame: &Frame) -> &[ServerId] {
    match remote_region(frame) {
        Some(region) => &region.servers,
        None => coasts::west(frame).unwrap_or_default(),
    }
}

#[cfg(test)]
mod tests;
