//! Computes where servers, machines and customers go on the stage, and the routes of messages between
//! them. Servers form a ring, with the customers outside it. `draw` combines a `Layout` with a frame to
//! build the scene.
//!
//! Lengths are in view box units. One unit is about one CSS pixel on an ordinary screen.

use model::frame::{DETAILED_CLIENTS_MAX, Frame};
use model::ids::{ClientId, Endpoint, ServerId};
use model::lesson::LessonFocus;

use super::shopfront::{self, ShopView};
use super::single_disk::records;
use crate::graphics::geometry::{Point, Route};
use model::frame::Region;

/// The arrangement of the picture, which depends on the page and the shape of the window.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Form {
    /// Leaves the corner above the customers free for the headline.
    Home,
    /// Customers on the left.
    #[default]
    Wide,
    /// For a phone held upright: customers below.
    Narrow,
    /// One of two compared runs, side by side. The run's name goes in the corner above the customers.
    SideBySide,
    /// One of two compared runs on a phone. They share the space for the ring, and each has its
    /// customers in its own half below.
    Stacked,
}

impl Form {
    /// True for a comparison of two runs. It omits most text and numbers, which would distract from the
    /// difference.
    pub fn is_comparison(self) -> bool {
        matches!(self, Form::SideBySide | Form::Stacked)
    }
}

/// The size and arrangement of a customer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CustomerStyle {
    /// Text beside the face.
    Large,
    /// Text beside the face, in a low row as wide as a phone, with the customer's items at the right
    /// end.
    Row,
    /// Text below the face.
    Tall,
    Small,
    /// Only a number and status symbols, for crowds.
    Crowd,
}

/// The position of a customer.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Seat {
    pub style: CustomerStyle,
    /// The scale factor, where 1 is the default size.
    pub scale: f64,
    /// The upper left corner of the drawing. For [`CustomerStyle::Crowd`], the centre of the disc.
    pub corner: Point,
    /// The point at which messages start and end.
    pub anchor: Point,
}

/// The positions of everything in the picture.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    pub form: Form,
    /// The size of the view box.
    pub width: f64,
    pub height: f64,
    /// The centre of the ring.
    pub middle: Point,
    /// The scale factor of the servers, where 1 is the default size.
    pub scale: f64,
    /// The midpoint and width of the gap between two regions.
    pub gap: Option<(Point, f64)>,
    servers: Vec<(ServerId, Point)>,
    machines: Vec<MachinePlacement>,
    clients: Vec<(ClientId, Seat)>,
    pub log_area: Option<LogArea>,
    pub(crate) area: Area,
    /// The bend of the route between two endpoints, which keeps it clear of other servers. The
    /// lower endpoint comes first.
    bends: Vec<((Endpoint, Endpoint), f64)>,
}

/// The position of a machine in lessons 1 and 2.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MachinePlacement {
    pub id: ServerId,
    pub at: Point,
    /// The scale factor, where 1 is the default size of a server.
    pub scale: f64,
    /// The direction in which the machine's queue of customers extends.
    pub queue_direction: Point,
}

/// The positions of the logs, when they are shown beside the servers.
#[derive(Clone, Debug, PartialEq)]
pub struct LogArea {
    /// The centre of the first entry of each log.
    pub positions: Vec<Point>,
    /// The distance between two entries.
    pub step: f64,
}

/// The distance of a route from the straight line between its ends. The two directions use opposite
/// sides, so that their messages do not overlap.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lane {
    /// Heartbeats and their responses, which are sent all the time.
    Inner,
    /// Walls and gates.
    Middle,
    /// All other messages.
    Outer,
}

impl Lane {
    fn offset(self) -> f64 {
        match self {
            Lane::Inner => 4.0,
            Lane::Middle => 8.0,
            Lane::Outer => 10.0,
        }
    }
}

/// The smallest distance that a route should keep from other servers.
const CLEARANCE: f64 = 16.0;
/// The radius of a server of the usual size, including the ring of its timer.
const SERVER_RADIUS: f64 = 46.0;
/// A crowd of customers forms columns of this length in a wide picture, and rows in a narrow one.
const CROWD_COLUMN: usize = 5;
const CROWD_ROW: usize = 10;
/// Routes are tried with bends in steps of `BEND`, up to `BENDS_MAX` steps to either side.
const BEND: f64 = 20.0;
const BENDS_MAX: i32 = 16;

/// The ellipse on which the servers are placed, and the size of the picture around it.
struct Ring {
    form: Form,
    width: f64,
    /// Excludes any rows of customers below the ring.
    height: f64,
    middle: Point,
    radius_x: f64,
    radius_y: f64,
    /// The scale factor of the servers.
    scale: f64,
}

impl Ring {
    /// `ratio` is the width of the available space divided by its height. The ring adjusts its height to
    /// fill that space.
    fn new(form: Form, servers: u8, clients: usize, ratio: Option<f64>) -> Ring {
        let (width, usual, middle, radius_x) = match form {
            Form::Home => (1200.0, 470.0, 828.0, 285.0),
            // Without customers, no space is needed on the left.
            Form::Wide if clients == 0 => (690.0, 400.0, 345.0, 280.0),
            Form::Wide => (960.0, 400.0, 592.0, 280.0),
            Form::Narrow | Form::Stacked => (400.0, 320.0, 200.0, 140.0),
            Form::SideBySide => (592.0, 376.0, 402.0, 134.0),
        };
        let height = ratio.map_or(usual, |ratio| {
            (width / ratio - customer_rows_height(form, clients))
                .clamp(MIN_HEIGHT_FACTOR * usual, MAX_HEIGHT_FACTOR * usual)
        });
        let scale = scale(form, servers) * (height / usual).clamp(0.75, 1.15);
        let heights = (0..servers).map(|index| angle(index, servers).cos());
        let (low, high) = heights.fold((0.0, 0.0), |(low, high): (f64, f64), y| (low.min(y), high.max(y)));
        let radius_y = (height - (SPACE_ABOVE + SPACE_BELOW) * scale) / (high - low).max(1.0);
        let middle = Point::new(middle, SPACE_ABOVE * scale + high * radius_y);
        Ring { form, width, height, middle, radius_x, radius_y, scale }
    }

    /// The area not taken by the customers and the headline.
    fn area(&self) -> Area {
        let (left, top, right) = match self.form {
            Form::Home => (490.0, 16.0, 10.0),
            Form::Wide => (262.0, 10.0, 8.0),
            Form::Narrow | Form::Stacked => (6.0, 8.0, 6.0),
            Form::SideBySide => (236.0, 12.0, 12.0),
        };
        Area { left, top, width: self.width - left - right, height: self.height - 2.0 * top }
    }
}

/// The limits of the ring's height, relative to its default height.
const MIN_HEIGHT_FACTOR: f64 = 0.55;
const MAX_HEIGHT_FACTOR: f64 = 1.5;

/// The space that a server needs above its centre for the crown, and below it for its purchases.
const SPACE_ABOVE: f64 = 66.0;
const SPACE_BELOW: f64 = 62.0;

impl Layout {
    /// Arranges a cluster of this size and its customers.
    pub fn new(form: Form, servers: u8, clients: &[ClientId]) -> Layout {
        let ids: Vec<ServerId> = ServerId::all(servers).collect();
        Layout::of_cluster(&Ring::new(form, servers, clients.len(), None), &ids, &[], clients, false)
    }

    /// Arranges the servers on the ring. `far` lists the servers of a remote region, which go on the
    /// left.
    fn of_cluster(
        ring: &Ring,
        ids: &[ServerId],
        far: &[ServerId],
        clients: &[ClientId],
        has_disk: bool,
    ) -> Layout {
        let servers = ids.len() as u8;
        let places = (0..servers).map(|place| match servers {
            1 if has_disk => ring.area().at(0.14, 0.5),
            1 => ring.middle,
            _ => on_ring(ring, place, servers),
        });
        let mut servers: Vec<(ServerId, Point)> = ids.iter().copied().zip(places).collect();
        let gap = apart(ring, &mut servers, far);
        let mut layout = Layout { scale: ring.scale, gap, servers, ..Layout::without_servers(ring, clients) };
        let places: Vec<Endpoint> = layout.places().collect();
        let pairs = places.iter().flat_map(|a| places.iter().filter(move |b| a < *b).map(move |b| (*a, *b)));
        // Customers do not talk to each other.
        let pairs = pairs.filter(|pair| !matches!(pair, (Endpoint::Client(_), Endpoint::Client(_))));
        layout.bends = pairs.map(|(a, b)| ((a, b), layout.bend_between(a, b))).collect();
        layout
    }

    /// Arranges a cluster so that there is room for the log beside each server.
    fn with_logs(ring: &Ring, ids: &[ServerId], clients: &[ClientId]) -> Layout {
        let (area, servers) = (ring.area(), ids.len() as u8);
        let height = area.height / f64::from(servers);
        let row = |index: u8| area.top + height * (f64::from(index) + 0.5);
        let (column, first) = (area.left + 0.08 * area.width, area.left + 0.24 * area.width);
        let mut layout = Layout {
            scale: (0.0077 * height).min(0.68),
            servers: ids
                .iter()
                .copied()
                .zip((0..servers).map(|index| Point::new(column, row(index))))
                .collect(),
            log_area: Some(LogArea {
                positions: (0..servers).map(|index| Point::new(first, row(index))).collect(),
                step: (0.135 * area.width).min(1.1 * height),
            }),
            ..Layout::without_servers(ring, clients)
        };
        // Bend routes to the left, so that they pass the servers in between without crossing the logs.
        let pairs = (0..servers).flat_map(|a| (a + 1..servers).map(move |b| (a, b)));
        let bend = |(a, b): (u8, u8)| {
            let ends = [a, b].map(|index| Endpoint::Server(ids[usize::from(index)]));
            ((ends[0], ends[1]), 0.13 * area.width * f64::from(b - a).sqrt())
        };
        layout.bends = pairs.map(bend).collect();
        layout
    }

    /// Arranges the machines of lessons 1 and 2, which have no cluster, and their customers.
    fn of_machines(ring: &Ring, view: ShopView, ids: &[ServerId], clients: &[ClientId]) -> Layout {
        let layout = Layout::without_servers(ring, clients);
        Layout { machines: shopfront::place_machines(view, layout.area, layout.is_portrait(), ids), ..layout }
    }

    /// True if the customers are below the servers, as on a phone.
    pub fn is_portrait(&self) -> bool {
        matches!(self.form, Form::Narrow | Form::Stacked)
    }

    /// The upper left corner and the width of the disk beside a lone server.
    pub fn disk(&self) -> (Point, f64) {
        (self.area.at(0.31, 0.34), 0.67 * self.area.width)
    }

    /// The height of the picture without the customers below.
    pub fn height_above_customers(&self) -> f64 {
        self.area.height + 2.0 * self.area.top
    }

    fn without_servers(ring: &Ring, clients: &[ClientId]) -> Layout {
        let seats = clients.iter().enumerate().map(|(nth, id)| (*id, seat(ring, nth, clients.len())));
        Layout {
            form: ring.form,
            width: ring.width,
            height: ring.height + customer_rows_height(ring.form, clients.len()),
            middle: ring.middle,
            scale: 1.0,
            gap: None,
            servers: Vec::new(),
            machines: Vec::new(),
            clients: seats.collect(),
            log_area: None,
            area: ring.area(),
            bends: Vec::new(),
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
        let far = remote_region(frame).map(|far| far.servers.as_slice()).unwrap_or_default();
        let machines: Vec<ServerId> = frame.hosts.iter().map(|host| host.id).collect();
        let servers: Vec<ServerId> = frame.servers.iter().map(|server| server.id).collect();
        let ring = Ring::new(form, servers.len() as u8, clients.len(), ratio);
        match ShopView::of(frame) {
            Some(view) => Layout::of_machines(&ring, view, &machines, clients),
            None if frame.focuses_on(LessonFocus::StageLogs) => Layout::with_logs(&ring, &servers, clients),
            None => Layout::of_cluster(&ring, &servers, far, clients, records(frame).is_some()),
        }
    }

    pub fn machine(&self, id: ServerId) -> Option<MachinePlacement> {
        self.machines.iter().find(|machine| machine.id == id).copied()
    }

    /// True if the ring is too small to hold sentences.
    pub fn is_narrow(&self) -> bool {
        self.form == Form::Narrow || self.form.is_comparison()
    }

    /// True if there are so many customers that they are drawn small.
    pub fn has_crowd(&self) -> bool {
        self.clients.len() > DETAILED_CLIENTS_MAX
    }

    /// The position of an endpoint. `None` if it is not part of this layout.
    pub fn at(&self, endpoint: Endpoint) -> Option<Point> {
        match endpoint {
            Endpoint::Server(id) if id.is_in_a_cluster() => {
                self.servers.iter().find(|(server, _)| *server == id).map(|(_, at)| *at)
            }
            Endpoint::Server(id) => self.machine(id).map(|machine| machine.at),
            Endpoint::Client(id) => self.seat(id).map(|seat| seat.anchor),
        }
    }

    /// True if the circle overlaps no server.
    pub(crate) fn is_free(&self, at: Point, radius: f64) -> bool {
        self.servers.iter().all(|(_, server)| server.distance(at) >= SERVER_RADIUS * self.scale + radius)
    }

    pub fn seat(&self, id: ClientId) -> Option<Seat> {
        self.clients.iter().find(|(client, _)| *client == id).map(|(_, seat)| *seat)
    }

    /// The route of a message. It keeps to the right of the straight line and bends around servers
    /// in between.
    pub fn route(&self, from: Endpoint, to: Endpoint, lane: Lane) -> Option<Route> {
        self.way(from, to, lane.offset())
    }

    /// The line between two endpoints, for links that belong to neither direction.
    pub fn line(&self, from: Endpoint, to: Endpoint) -> Option<Route> {
        self.way(from, to, 0.0)
    }

    fn way(&self, from: Endpoint, to: Endpoint, lane: f64) -> Option<Route> {
        let (start, end) = self.ends(from, to)?;
        // `bends` holds one value for both directions, so the sign depends on the direction.
        let ends = (from.min(to), from.max(to));
        let bend = self.bends.iter().find(|(pair, _)| *pair == ends).map_or(0.0, |(_, bend)| *bend);
        let ahead = start.direction_to(end);
        let (right, bend) = (ahead.perpendicular(), if from <= to { bend } else { -bend });
        let aside = |point: Point| point.plus(right, lane);
        Some(Route {
            start: aside(start),
            control: aside(start.middle(end).plus(right, bend)),
            end: aside(end),
        })
    }

    /// The ends of a route. They lie within the servers, which are drawn on top and hide them.
    fn ends(&self, from: Endpoint, to: Endpoint) -> Option<(Point, Point)> {
        let (start, end) = (self.at(from)?, self.at(to)?);
        let ahead = start.direction_to(end);
        let inside = |endpoint| 0.6 * self.radius(endpoint);
        Some((start.plus(ahead, inside(from)), end.plus(ahead, -inside(to))))
    }

    /// The smallest bend that gives the route enough clearance, or else the bend with the most
    /// clearance.
    fn bend_between(&self, from: Endpoint, to: Endpoint) -> f64 {
        let Some((start, end)) = self.ends(from, to) else { return 0.0 };
        let right = start.direction_to(end).perpendicular();
        let mut clearest = (f64::NEG_INFINITY, 0.0);
        for step in std::iter::once(0).chain((1..=BENDS_MAX).flat_map(|step| [-step, step])) {
            let bend = BEND * f64::from(step);
            let clearance = self.route_clearance(
                &Route { start, control: start.middle(end).plus(right, bend), end },
                from,
                to,
            );
            if clearance > clearest.0 {
                clearest = (clearance, bend);
            }
            if clearance >= CLEARANCE {
                break;
            }
        }
        clearest.1
    }

    fn places(&self) -> impl Iterator<Item = Endpoint> {
        let servers = self.servers.iter().map(|(id, _)| Endpoint::Server(*id));
        servers.chain(self.clients.iter().map(|(id, _)| Endpoint::Client(*id)))
    }

    fn radius(&self, endpoint: Endpoint) -> f64 {
        match endpoint {
            Endpoint::Server(id) if id.is_in_a_cluster() => SERVER_RADIUS * self.scale,
            Endpoint::Server(id) => self.machine(id).map_or(0.0, |machine| SERVER_RADIUS * machine.scale),
            Endpoint::Client(_) => 0.0,
        }
    }

    /// The smallest distance between a route and other endpoints or the edge of the picture.
    fn route_clearance(&self, route: &Route, from: Endpoint, to: Endpoint) -> f64 {
        let others: Vec<(Point, f64)> = self
            .places()
            .filter(|endpoint| *endpoint != from && *endpoint != to)
            .filter_map(|endpoint| Some((self.at(endpoint)?, self.radius(endpoint))))
            // Messages to and from customers also avoid the text in the centre of the ring.
            .chain(is_with_customer(from, to).then_some((self.middle, 75.0 * self.scale)))
            .collect();
        let beside = |at: Point| {
            let edge = at.x.min(at.y).min(self.width - at.x).min(self.height - at.y);
            others
                .iter()
                .fold(edge, |clearance, (middle, radius)| clearance.min(at.distance(*middle) - radius))
        };
        (0..=24).map(|step| beside(route.at(f64::from(step) / 24.0))).fold(f64::INFINITY, f64::min)
    }
}

fn is_with_customer(from: Endpoint, to: Endpoint) -> bool {
    matches!(from, Endpoint::Client(_)) || matches!(to, Endpoint::Client(_))
}

/// A rectangle within the picture.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Area {
    pub left: f64,
    pub top: f64,
    pub width: f64,
    pub height: f64,
}

impl Area {
    /// The point at these fractions of the width and the height.
    pub fn at(&self, x: f64, y: f64) -> Point {
        Point::new(self.left + x * self.width, self.top + y * self.height)
    }
}

/// The height of the rows of customers below the ring.
fn customer_rows_height(form: Form, clients: usize) -> f64 {
    match (form, clients) {
        (Form::Narrow, 1) => 92.0,
        (Form::Narrow, few @ ..=DETAILED_CLIENTS_MAX) => 12.0 + 78.0 * few.div_ceil(2) as f64,
        (Form::Narrow, many) => 24.0 + 52.0 * many.div_ceil(CROWD_ROW) as f64,
        (Form::Stacked, few) => RUN_LABEL_HEIGHT + 92.0 * few.min(2) as f64,
        _ => 0.0,
    }
}

/// The height of the label that names each of two compared runs on a phone.
pub const RUN_LABEL_HEIGHT: f64 = 44.0;

/// The scale factor of the servers, which shrink as the cluster grows.
fn scale(form: Form, servers: u8) -> f64 {
    match (form, servers) {
        (Form::Home, 0..=6) | (Form::Wide, 0..=5) => 1.0,
        (Form::Home, _) => 0.9,
        (Form::Wide, 6..=7) => 0.85,
        (Form::Wide, _) => 0.75,
        (Form::Narrow | Form::Stacked, 0..=5) => 0.78,
        (Form::Narrow | Form::Stacked, _) => 0.6,
        (Form::SideBySide, 0..=5) => 0.86,
        (Form::SideBySide, _) => 0.6,
    }
}

/// The angle of a server on the ring, in radians clockwise from the top. With an odd number of servers,
/// A is at the top. With an even number, the top stays free, which makes the ring lower. Two servers are
/// placed diagonally, because one would otherwise be too close to the customers.
fn angle(index: u8, servers: u8) -> f64 {
    let first = match servers {
        2 => -0.25,
        _ if servers.is_multiple_of(2) => -0.5,
        _ => 0.0,
    };
    (f64::from(index) + first) / f64::from(servers) * std::f64::consts::TAU
}

fn on_ring(ring: &Ring, index: u8, servers: u8) -> Point {
    let angle = angle(index, servers);
    Point::new(ring.middle.x + ring.radius_x * angle.sin(), ring.middle.y - ring.radius_y * angle.cos())
}

/// Moves the servers of a remote region to the left end of the ring, and the others to the right.
/// Returns the midpoint and width of the gap between them, or `None` if there is only one region.
fn apart(ring: &Ring, servers: &mut [(ServerId, Point)], far: &[ServerId]) -> Option<(Point, f64)> {
    let is_far = |id: ServerId| far.contains(&id);
    let count = servers.iter().filter(|(id, _)| is_far(*id)).count();
    if count == 0 || count == servers.len() {
        return None;
    }
    // A region needs more width if it has more than two servers, or two at about the same height.
    let widths = [true, false].map(|side| {
        let heights: Vec<f64> =
            servers.iter().filter(|(id, _)| is_far(*id) == side).map(|(_, at)| at.y).collect();
        let is_level =
            |nth: usize| heights[..nth].iter().any(|y| (y - heights[nth]).abs() < 80.0 * ring.scale);
        if heights.len() > 2 || (0..heights.len()).any(is_level) { 0.38 } else { 0.12 }
    });
    let (left, whole) = (ring.middle.x - ring.radius_x, 2.0 * ring.radius_x);
    for (side, width) in [true, false].into_iter().zip(widths) {
        let there = || servers.iter().filter(|(id, _)| is_far(*id) == side).map(|(_, at)| at.x);
        let (first, last) = (there().fold(f64::MAX, f64::min), there().fold(f64::MIN, f64::max));
        let start = if side { left } else { left + whole * (1.0 - width) };
        for (_, at) in servers.iter_mut().filter(|(id, _)| is_far(*id) == side) {
            at.x = start + whole * width * if last > first { (at.x - first) / (last - first) } else { 0.5 };
        }
    }
    let gap_width = whole * (1.0 - widths[0] - widths[1]);
    Some((Point::new(left + whole * widths[0] + gap_width / 2.0, ring.height / 2.0), gap_width))
}

/// The position of a customer: in a column on the left, or in rows at the bottom of a narrow
/// picture.
fn seat(ring: &Ring, nth: usize, of: usize) -> Seat {
    let seat = |style, x, y, anchor: (f64, f64)| Seat {
        style,
        scale: 1.0,
        corner: Point::new(x, y),
        anchor: Point::new(x + anchor.0, y + anchor.1),
    };
    let (row, column) = (nth as f64, |columns: usize| ((nth % columns) as f64, (nth / columns) as f64));
    let (form, bottom) = (ring.form, ring.height);
    match form {
        Form::Home if of == 1 => seat(CustomerStyle::Large, 0.0, bottom - 170.0, (290.0, 30.0)),
        // Two customers are drawn larger, but must stay below the longest headline.
        Form::Home if of == 2 => {
            Seat { scale: 1.1, ..seat(CustomerStyle::Small, 0.0, bottom - 196.0 + 98.0 * row, (220.0, 26.0)) }
        }
        Form::Home if of <= DETAILED_CLIENTS_MAX => {
            let (column, row) = column(2);
            seat(CustomerStyle::Small, 196.0 * column, bottom - 200.0 + 76.0 * row, (190.0, 20.0))
        }
        Form::Home => {
            let (column, row) = column(CROWD_ROW);
            seat(CustomerStyle::Crowd, 20.0 + 44.0 * column, bottom - 140.0 + 60.0 * row, (0.0, 0.0))
        }
        Form::Wide if of == 1 => seat(CustomerStyle::Tall, 20.0, 66.0, (190.0, 40.0)),
        Form::Wide if of == 2 => Seat {
            scale: 1.3,
            ..seat(CustomerStyle::Small, 4.0, (0.12 + 0.42 * row) * bottom, (240.0, 26.0))
        },
        Form::Wide if of <= DETAILED_CLIENTS_MAX => {
            let step = ring.height / of as f64;
            let scale = f64::min(1.0, step / 76.0);
            Seat {
                scale,
                ..seat(CustomerStyle::Small, 8.0, step * (row + 0.5) - 36.0 * scale, (250.0, 26.0))
            }
        }
        Form::Wide => {
            let (row, column) = column(CROWD_COLUMN);
            seat(CustomerStyle::Crowd, 26.0 + 48.0 * column, 40.0 + 0.19 * bottom * row, (0.0, 0.0))
        }
        Form::SideBySide if of == 1 => {
            let scale = f64::min(1.0, (bottom - 64.0) / 250.0);
            Seat { scale, ..seat(CustomerStyle::Tall, 24.0, bottom - 262.0 * scale, (170.0 * scale, 40.0)) }
        }
        Form::SideBySide if of <= DETAILED_CLIENTS_MAX => {
            let step = (ring.height - 70.0) / of as f64;
            let scale = f64::min(1.0, step / 76.0);
            Seat { scale, ..seat(CustomerStyle::Small, 12.0, 70.0 + step * row, (170.0 * scale, 20.0)) }
        }
        // Messages start between the two runs' halves.
        Form::Stacked => {
            let (top, step) = (bottom + RUN_LABEL_HEIGHT, 84.0 * of.min(2) as f64 / of as f64);
            let seat = seat(CustomerStyle::Small, 10.0, top + 10.0 + step * row, (0.0, 0.0));
            Seat { scale: f64::min(1.12, step / 74.0), anchor: Point::new(200.0, bottom), ..seat }
        }
        Form::SideBySide => {
            let (row, column) = column(CROWD_COLUMN);
            let step = (ring.height - 30.0) / CROWD_COLUMN as f64;
            seat(CustomerStyle::Crowd, 24.0 + 36.0 * column, 40.0 + step * row, (0.0, 0.0))
        }
        Form::Narrow if of == 1 => seat(CustomerStyle::Row, 8.0, bottom + 6.0, (190.0, -2.0)),
        Form::Narrow if of <= DETAILED_CLIENTS_MAX => {
            let (column, row) = column(2);
            seat(CustomerStyle::Small, 8.0 + 200.0 * column, bottom + 12.0 + 78.0 * row, (90.0, -4.0))
        }
        Form::Narrow => {
            let (column, row) = column(CROWD_ROW);
            seat(CustomerStyle::Crowd, 20.0 + 40.0 * column, bottom + 20.0 + 52.0 * row, (0.0, 0.0))
        }
    }
}

/// The most distant region, which the picture and the sentences show.
pub fn remote_region(frame: &Frame) -> Option<&Region> {
    frame.what_if.as_ref()?.regions.iter().max_by_key(|region| region.ping_ms)
}

#[cfg(test)]
mod tests {
    use super::*;

    const FORMS: [Form; 5] = [Form::Home, Form::Wide, Form::Narrow, Form::SideBySide, Form::Stacked];

    fn clients(number: u8) -> Vec<ClientId> {
        (1..=number).map(ClientId::of_customer).collect()
    }

    /// Layouts for every form and several cluster and crowd sizes, each at the default, a taller and a
    /// wider aspect ratio.
    fn layouts() -> impl Iterator<Item = Layout> {
        let customers = [1, 2, 5, 20];
        let forms = FORMS.into_iter().flat_map(move |form| customers.map(|number| (form, number)));
        forms.flat_map(|(form, number)| {
            let usual = Layout::new(form, 5, &clients(number));
            let ratios = [1.0, 0.8, 1.2].map(|change| change * usual.width / usual.height);
            ratios.into_iter().flat_map(move |ratio| {
                (1..=9).map(move |servers| {
                    let ring = Ring::new(form, servers, number.into(), Some(ratio));
                    let ids: Vec<ServerId> = ServerId::all(servers).collect();
                    Layout::of_cluster(&ring, &ids, &[], &clients(number), false)
                })
            })
        })
    }

    /// Layouts in which the last servers are in a remote region.
    fn with_regions() -> impl Iterator<Item = Layout> {
        let sizes = (2..=6).flat_map(|servers| (1..servers.min(4)).map(move |far| (servers, far)));
        sizes.flat_map(|(servers, far)| {
            [(Form::Wide, 2.4), (Form::Narrow, 1.6)].map(|(form, ratio)| {
                let ids: Vec<ServerId> = ServerId::all(servers).collect();
                let far = &ids[usize::from(servers - far)..];
                Layout::of_cluster(&Ring::new(form, servers, 0, Some(ratio)), &ids, far, &[], false)
            })
        })
    }

    #[test]
    fn servers_stand_inside_the_picture_and_apart() {
        for layout in layouts().chain(with_regions()) {
            let half = 34.0 * layout.scale;
            for (nth, (_, at)) in layout.servers.iter().enumerate() {
                let margin = at.x.min(at.y).min(layout.width - at.x).min(layout.height - at.y);
                assert!(margin > half + 6.0, "server {nth} of {} is at the edge", layout.servers.len());
                for (_, other) in &layout.servers[..nth] {
                    let apart = (at.x - other.x).abs().max((at.y - other.y).abs());
                    assert!(
                        apart > 2.0 * half + 10.0,
                        "{nth} of {}: {:?}",
                        layout.servers.len(),
                        layout.form
                    );
                }
            }
        }
    }

    #[test]
    fn customers_stand_inside_the_picture_and_apart() {
        for layout in layouts() {
            let size = |seat: &Seat| match seat.style {
                CustomerStyle::Large => (300.0, 112.0),
                CustomerStyle::Row => (380.0, 84.0),
                CustomerStyle::Tall => (180.0, 240.0),
                CustomerStyle::Small => (180.0, 72.0),
                CustomerStyle::Crowd => (20.0, 44.0),
            };
            for (nth, (_, seat)) in layout.clients.iter().enumerate() {
                let (width, height) = size(seat);
                let (width, height) = (seat.scale * width, seat.scale * height);
                assert!(
                    seat.corner.x + width <= layout.width && seat.corner.y + height <= layout.height + 30.0
                );
                for (_, other) in &layout.clients[..nth] {
                    let is_beside = (seat.corner.x - other.corner.x).abs() >= width;
                    assert!(
                        is_beside || (seat.corner.y - other.corner.y).abs() >= height,
                        "{:?}",
                        layout.form
                    );
                }
            }
        }
    }

    #[test]
    fn the_two_directions_never_share_a_line() {
        for layout in layouts() {
            let endpoints: Vec<Endpoint> = layout.places().collect();
            let servers = endpoints.iter().filter(|place| matches!(place, Endpoint::Server(_)));
            for (a, b) in
                servers.flat_map(|a| endpoints.iter().filter(move |b| a != *b).map(move |b| (*a, *b)))
            {
                let there = layout.route(a, b, Lane::Inner).unwrap();
                let back = layout.route(b, a, Lane::Inner).unwrap();
                assert!(there.at(0.5).distance(back.at(0.5)) >= 2.0 * Lane::Inner.offset() - 0.01);
            }
        }
    }

    /// Such a message would cover the text in the centre of the ring.
    #[test]
    fn no_message_between_five_servers_crosses_the_middle() {
        // Comparisons show no text in the centre.
        for form in FORMS.into_iter().filter(|form| !form.is_comparison()) {
            let layout = Layout::new(form, 5, &clients(1));
            let servers = || ServerId::all(5).map(Endpoint::Server);
            for (a, b) in servers().flat_map(|a| servers().filter(move |b| *b != a).map(move |b| (a, b))) {
                let route = layout.route(a, b, Lane::Outer).unwrap();
                let nearest = (0..=20).map(|step| route.at(f64::from(step) / 20.0).distance(layout.middle));
                assert!(nearest.fold(f64::MAX, f64::min) > 24.0, "{form:?}: {a:?} to {b:?}");
            }
        }
    }

    #[test]
    fn unknown_endpoints_have_no_position() {
        let layout = Layout::new(Form::Wide, 3, &clients(1));
        let stranger = Endpoint::Server(ServerId::new(5));
        assert_eq!(layout.at(stranger), None);
        assert_eq!(layout.route(Endpoint::Client(clients(1)[0]), stranger, Lane::Outer), None);
    }
}
