//! Makes room for a strip under each server, which holds its reply cache and its newest log entries. The
//! servers shrink until nothing overlaps. If they would become too small, the layout has no strips.

use model::ids::{ClientId, Endpoint, ServerId};

use super::ring::Ring;
use super::{Form, Layout, SERVER_RADIUS};
use crate::graphics::geometry::{Point, Rect, Route};

/// The sizes of the servers to try, relative to their size without strips.
const SHRINK_FACTORS: [f64; 4] = [1.0, 0.9, 0.8, 0.7];
/// On a phone, even the first attempt is smaller, which leaves room for the labels.
const NARROW_FACTOR: f64 = 0.82;
const SERVER_SCALE_MIN: f64 = 0.52;
/// Below this scale, the icons of the entries are illegible.
const STRIP_SCALE_MIN: f64 = 0.72;

/// The height of a line of labels.
pub const LABEL_HEIGHT: f64 = 18.0;

/// The size of the strips, and their position relative to a server.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct StripSize {
    /// The scale factor, where 1 is the default size.
    pub scale: f64,
    /// The distance from the centre of a server down to the centre of its strip.
    offset: f64,
}

impl StripSize {
    /// The distance between two entries, before scaling.
    pub const STEP: f64 = 32.0;
    /// The horizontal positions of the receipt and of the first entry, before scaling.
    pub const RECEIPT_X: f64 = -66.0;
    const FIRST_ENTRY_X: f64 = -29.0;
    /// The number of positions for entries.
    pub const COLUMNS: usize = 4;

    /// The horizontal position of a column, counted from 0, before scaling.
    pub fn column_x(column: f64) -> f64 {
        Self::FIRST_ENTRY_X + Self::STEP * column
    }

    fn for_servers(server_scale: f64) -> StripSize {
        let scale = server_scale.max(STRIP_SCALE_MIN);
        StripSize { scale, offset: 51.0 * server_scale + 17.0 * scale }
    }

    pub fn center(self, server: Point) -> Point {
        Point::new(server.x, server.y + self.offset)
    }

    pub fn receipt(self, server: Point) -> Point {
        Point::new(server.x + Self::RECEIPT_X * self.scale, server.y + self.offset)
    }

    /// The centre of the line of labels below a strip.
    pub fn labels(self, server: Point) -> Point {
        Point::new(server.x, server.y + self.space_below() - LABEL_HEIGHT / 2.0)
    }

    pub(super) fn area(self, server: Point) -> Rect {
        Rect::around(self.center(server), 2.0 * self.half_width(), 32.0 * self.scale)
    }

    pub(super) fn half_width(self) -> f64 {
        82.0 * self.scale
    }

    /// The distance from the centre of a server to the lower edge of its labels.
    pub(super) fn space_below(self) -> f64 {
        self.offset + 16.0 * self.scale + 4.0 + LABEL_HEIGHT
    }
}

impl Layout {
    /// The largest arrangement with strips in which nothing overlaps, without its routes.
    pub(super) fn with_strips(
        ring: &Ring,
        ids: &[ServerId],
        far: &[ServerId],
        clients: &[ClientId],
    ) -> Option<Layout> {
        let largest =
            if ring.form == Form::Narrow { NARROW_FACTOR * ring.scale } else { ring.scale.min(1.0) };
        let scales = SHRINK_FACTORS.into_iter().map(|factor| factor * largest);
        let arrange = |scale| {
            let size = StripSize::for_servers(scale);
            let ring = ring.with_strips(ids.len() as u8, scale, size);
            Layout { strips: Some(size), ..Layout::of_cluster(&ring, ids, far, clients, false) }
        };
        scales.filter(|scale| *scale >= SERVER_SCALE_MIN).map(arrange).find(Layout::has_no_overlaps)
    }

    fn has_no_overlaps(&self) -> bool {
        let with_labels = |(_, at): &(ServerId, Point)| {
            let labels =
                self.strips.map(|size| Rect::around(size.labels(*at), 2.0 * size.half_width(), LABEL_HEIGHT));
            self.server_areas(*at).chain(labels).collect()
        };
        let groups: Vec<Vec<Rect>> =
            self.servers.iter().map(with_labels).chain([vec![self.center_area()]]).collect();
        groups.iter().enumerate().all(|(nth, group)| {
            groups[..nth].iter().flatten().all(|other| group.iter().all(|area| !area.overlaps(other)))
        })
    }

    /// The areas that labels must keep clear of: the servers, their strips, the text in the centre, and
    /// the home page's heading.
    pub fn occupied_areas(&self) -> Vec<Rect> {
        let above_customers = self.clients.first().map_or(0.0, |(_, seat)| seat.corner.y - 50.0);
        let heading = Rect { left: 0.0, top: 0.0, width: self.area.left, height: above_customers };
        let servers = self.servers.iter().flat_map(|(_, at)| self.server_areas(*at));
        servers.chain([self.center_area()]).chain((self.form == Form::Home).then_some(heading)).collect()
    }

    fn server_areas(&self, at: Point) -> impl Iterator<Item = Rect> {
        let side = 2.0 * SERVER_RADIUS * self.scale;
        // A leader's crown reaches higher than a follower's timer.
        let crown = 14.0 * self.scale;
        let body = Rect::around(Point::new(at.x, at.y - crown / 2.0), side, side + crown);
        std::iter::once(body).chain(self.strips.map(|size| size.area(at)))
    }

    /// The straight route from a column of one server's strip to the same column of another's.
    pub fn route_between_logs(&self, from: Endpoint, to: Endpoint, column: f64) -> Option<Route> {
        let size = self.strips?;
        let x = StripSize::column_x(column) * size.scale;
        let position = |server| Some(size.center(self.at(server)?).plus(Point::new(1.0, 0.0), x));
        let (start, end) = (position(from)?, position(to)?);
        Some(Route { start, control: start.middle(end), end })
    }

    /// The position and the scale factor of the term and the vote count.
    pub fn center(&self) -> (Point, f64) {
        // The strips hang below the servers, so the free space is lower than the centre of the ring.
        let shift = if self.strips.is_some() { 36.0 * self.scale } else { 0.0 };
        let scale = if self.scale >= 0.8 && !self.is_narrow() { 1.0 } else { 0.7 };
        (Point::new(self.middle.x, self.middle.y + shift), scale)
    }

    fn center_area(&self) -> Rect {
        if let Some((at, _)) = self.gap {
            return Rect::around(at, 100.0, 40.0);
        }
        let (at, scale) = self.center();
        let width = (28.0 * scale * self.servers.len() as f64).max(124.0);
        Rect { left: at.x - width / 2.0, top: at.y - 46.0 * scale, width, height: 57.0 * scale + 26.0 }
    }
}
