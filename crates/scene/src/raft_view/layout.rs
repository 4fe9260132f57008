//! Divides the Raft view into the ring, the logs, the reply caches and the clients. The result depends only on
//! the available space and on which servers and clients exist, so nothing moves while a run plays.

use model::frame::Frame;
use model::ids::{ClientId, ServerId};

use super::label::Rect;
use crate::graphics::geometry::Point;
use crate::stage::layout::Layout;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RaftForm {
    Laptop,
    /// Larger type and fewer details, for slides and small windows.
    Slide,
    /// The ring above the logs.
    Phone,
}

impl RaftForm {
    /// The form for a picture of this size in pixels.
    pub fn choose(width: f64, height: f64, is_presented: bool) -> RaftForm {
        match () {
            _ if width < 1.35 * height => RaftForm::Phone,
            _ if is_presented || width < 1_040.0 || height < 350.0 => RaftForm::Slide,
            _ => RaftForm::Laptop,
        }
    }
}

/// With more servers than this, the ring has no room for all of their labels.
pub const LABELLED_SERVERS_MAX: usize = 5;

#[derive(Clone, Debug, PartialEq)]
pub struct RaftLayout {
    pub form: RaftForm,
    /// The size of the view box, the positions of the servers and the routes between them.
    pub ring: Layout,
    /// `None` on a phone with many servers, where the servers stand in front of their logs instead.
    pub(super) ring_area: Option<Rect>,
    pub(super) font_size: f64,
    /// The centre of the small server in front of each log.
    pub(super) badge_x: f64,
    /// The area of the log entries, without the headings.
    pub(super) logs: Rect,
    pub(super) row_height: f64,
    pub(super) entry_height: f64,
    /// The usual and the largest number of columns.
    pub(super) columns: (usize, usize),
    /// The left and right edge of the reply caches. `None` on a phone and in a run without clients.
    pub(super) caches: Option<(f64, f64)>,
    /// The centres of the faces of the clients that fit.
    pub(super) clients: Vec<(ClientId, Point)>,
    /// Where the messages of all other clients begin and end.
    pub(super) other_clients: Point,
    servers: Vec<ServerId>,
}

impl RaftLayout {
    /// `ratio` is the width of the available space divided by its height.
    pub fn new(frame: &Frame, form: RaftForm, ratio: f64) -> RaftLayout {
        let servers = frame.servers.iter().map(|server| server.id).collect();
        let clients: Vec<ClientId> = frame.clients.iter().map(|client| client.id).collect();
        match form {
            RaftForm::Phone => RaftLayout::stacked(servers, &clients, ratio),
            _ => RaftLayout::side_by_side(form, servers, &clients, ratio),
        }
    }

    fn side_by_side(form: RaftForm, servers: Vec<ServerId>, clients: &[ClientId], ratio: f64) -> RaftLayout {
        const WIDTH: f64 = 1_216.0;
        let is_slide = form == RaftForm::Slide;
        let is_large = servers.len() > LABELLED_SERVERS_MAX;
        let height = (WIDTH / ratio).clamp(if is_slide || is_large { 430.0 } else { 400.0 }, 620.0).round();
        let (ring_width, font_size, caches, columns) = match (is_slide, is_large) {
            (true, false) => (560.0, 20.0, (1_020.0, 1_100.0), (10, 14)),
            (true, true) => (440.0, 20.0, (1_020.0, 1_100.0), (14, 15)),
            (false, _) => (424.0, 14.0, (938.0, 1_106.0), (10, 15)),
        };
        let caches = (!clients.is_empty()).then_some(caches);
        let right = caches.map_or(WIDTH - 8.0, |(left, _)| left - 12.0);
        let top = if is_slide { 56.0 } else { 66.0 };
        let row_height = ((height - top - 2.0 * font_size) / servers.len().max(1) as f64).min(82.0);
        let bottom = top + row_height * servers.len() as f64;
        let ring_area = Rect { left: 0.0, top: 0.0, right: ring_width, bottom: height };
        let scale = match (is_slide, is_large) {
            (true, false) => 0.92,
            (false, false) => 0.8,
            (_, true) => 0.62,
        };
        // Labels go below the lowest servers on a laptop, and beside them on a slide.
        let below = if is_slide { 52.0 } else { 94.0 };
        let above = if servers.len().is_multiple_of(2) && !is_large { 46.0 + 3.7 * font_size } else { 60.0 };
        let side = if is_slide && !is_large { 102.0 } else { 54.0 };
        let centers =
            Rect { left: side, top: above, right: ring_width - side - 12.0, bottom: height - below };
        let seat_height = 6.0 * font_size + 20.0;
        let seats = clients.len().min(((height - 130.0) / seat_height) as usize);
        let first_seat = height - seat_height * seats as f64;
        let seat = |(nth, id): (usize, &ClientId)| {
            (*id, Point::new(1_172.0, first_seat + seat_height * nth as f64 + 32.0))
        };
        RaftLayout {
            form,
            ring: Layout::of_positions(WIDTH, height, scale, on_ellipse(&servers, centers)),
            ring_area: Some(ring_area),
            font_size,
            badge_x: ring_width + if is_slide { 30.0 } else { 26.0 },
            logs: Rect { left: ring_width + if is_slide { 62.0 } else { 54.0 }, top, right, bottom },
            row_height,
            // Struck-out entries go below the others.
            entry_height: (row_height - font_size - 1.0).clamp(20.0, if is_slide { 38.0 } else { 34.0 }),
            columns,
            caches,
            clients: clients[..seats].iter().enumerate().map(seat).collect(),
            other_clients: Point::new(1_172.0, first_seat - 1.2 * font_size),
            servers,
        }
    }

    fn stacked(servers: Vec<ServerId>, clients: &[ClientId], ratio: f64) -> RaftLayout {
        const WIDTH: f64 = 372.0;
        const BADGE_X: f64 = 17.0;
        let height = (WIDTH / ratio).clamp(350.0, 500.0).round();
        let bottom = height - if clients.is_empty() { 2.0 } else { 32.0 };
        let has_ring = servers.len() <= LABELLED_SERVERS_MAX;
        let row_height = match has_ring {
            true => (0.068 * height).round(),
            false => ((bottom - 62.0) / servers.len() as f64).min(42.0),
        };
        let top = bottom - row_height * servers.len() as f64;
        let ring_area = has_ring.then_some(Rect { left: 0.0, top: 0.0, right: WIDTH, bottom: top - 20.0 });
        let entry_height = (row_height - 6.0).min(26.0);
        let (scale, positions) = match ring_area {
            Some(area) => {
                let above = if servers.len().is_multiple_of(2) { 72.0 } else { 38.0 };
                let centers =
                    Rect { left: 44.0, top: above, right: WIDTH - 44.0, bottom: area.bottom - 26.0 };
                (0.54, on_ellipse(&servers, centers))
            }
            None => {
                let row = |nth: usize| {
                    Point::new(BADGE_X, top + row_height * nth as f64 + entry_height / 2.0 + 2.0)
                };
                (0.3, servers.iter().enumerate().map(|(nth, id)| (*id, row(nth))).collect())
            }
        };
        let seat = Point::new(16.0, 17.0);
        RaftLayout {
            form: RaftForm::Phone,
            ring: Layout::of_positions(WIDTH, height, scale, positions),
            ring_area,
            font_size: 13.0,
            badge_x: BADGE_X,
            logs: Rect { left: 144.0, top, right: WIDTH, bottom },
            row_height,
            entry_height,
            columns: (8, 11),
            caches: None,
            clients: clients.iter().take(1).map(|id| (*id, seat)).collect(),
            other_clients: seat,
            servers,
        }
    }

    pub(super) fn row_top(&self, id: ServerId) -> f64 {
        let nth = self.servers.iter().position(|other| *other == id).unwrap_or(0);
        self.logs.top + self.row_height * nth as f64
    }

    /// The height of the centres of a server's log entries.
    pub(super) fn row_y(&self, id: ServerId) -> f64 {
        self.row_top(id) + self.entry_height / 2.0 + if self.form == RaftForm::Phone { 2.0 } else { 5.0 }
    }

    /// Whether the markers below a log have room for the words "matchIndex" and "nextIndex".
    pub(super) fn has_progress_labels(&self) -> bool {
        self.row_height >= self.entry_height + self.font_size + 17.0
    }

    pub(super) fn seat(&self, id: ClientId) -> Point {
        self.clients.iter().find(|(client, _)| *client == id).map_or(self.other_clients, |(_, at)| *at)
    }
}

/// Places the servers clockwise on an ellipse, stretched so that their centres fill the area. An odd number
/// has A at the top.
fn on_ellipse(servers: &[ServerId], area: Rect) -> Vec<(ServerId, Point)> {
    let count = servers.len() as f64;
    let first = match servers.len() {
        2 => -0.25,
        even if even % 2 == 0 => -0.5,
        _ => 0.0,
    };
    let angles = (0..servers.len()).map(|nth| (nth as f64 + first) / count * std::f64::consts::TAU);
    let points: Vec<Point> = angles.map(|angle| Point::new(angle.sin(), -angle.cos())).collect();
    let stretch = |value: f64, of: fn(&Point) -> f64, from: f64, to: f64| {
        let (low, high) =
            (points.iter().map(of).fold(1.0, f64::min), points.iter().map(of).fold(-1.0, f64::max));
        from + (to - from) * if high - low < 0.01 { 0.5 } else { (value - low) / (high - low) }
    };
    let place = |at: &Point| {
        Point::new(
            stretch(at.x, |at| at.x, area.left, area.right),
            stretch(at.y, |at| at.y, area.top, area.bottom),
        )
    };
    servers.iter().copied().zip(points.iter().map(place)).collect()
}
