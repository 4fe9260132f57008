//! The places in lesson 6's picture.

use model::frame::Frame;
use model::ids::ServerId;

use crate::cluster::layout::Arrangement;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::FONT;

#[derive(Debug, PartialEq)]
pub(super) struct Plan {
    size: Point,
    /// From A to E.
    pub servers: [Point; 5],
    pub scale: f64,
    pub floor_middle: Point,
    pub floor_radius: f64,
    /// The height of the line that cuts A off.
    pub cut_y: f64,
    /// Where A's messages begin, below its tag.
    pub port: Point,
    /// The name of the message, and the word below it.
    pub message: Point,
    pub verdict: Point,
    /// Whether that name has room for the order between the arrows.
    pub has_room_for_order: bool,
    /// The bubbles of A and B, and the points at which their tails end.
    pub bubbles: [(Rect, Point); 2],
    pub tile: f64,
    pub font: f64,
}

const WIDE: Plan = Plan {
    size: Point::new(680.0, 490.0),
    servers: [
        Point::new(340.0, 72.0),
        Point::new(570.0, 244.0),
        Point::new(470.0, 424.0),
        Point::new(210.0, 424.0),
        Point::new(110.0, 244.0),
    ],
    scale: 1.0,
    floor_middle: Point::new(340.0, 270.0),
    floor_radius: 206.0,
    cut_y: 146.0,
    port: Point::new(340.0, 140.0),
    message: Point::new(340.0, 292.0),
    verdict: Point::new(340.0, 334.0),
    has_room_for_order: true,
    bubbles: [
        (Rect { left: 412.0, top: 22.0, width: 164.0, height: 58.0 }, Point::new(392.0, 66.0)),
        (Rect { left: 518.0, top: 100.0, width: 160.0, height: 58.0 }, Point::new(604.0, 186.0)),
    ],
    tile: 36.0,
    font: 19.0,
};

const PHONE: Plan = Plan {
    size: Point::new(400.0, 340.0),
    servers: [
        Point::new(196.0, 54.0),
        Point::new(330.0, 170.0),
        Point::new(286.0, 288.0),
        Point::new(106.0, 288.0),
        Point::new(66.0, 170.0),
    ],
    scale: 0.76,
    floor_middle: Point::new(198.0, 190.0),
    floor_radius: 138.0,
    cut_y: 114.0,
    port: Point::new(196.0, 112.0),
    message: Point::new(196.0, 214.0),
    verdict: Point::new(196.0, 247.0),
    has_room_for_order: false,
    bubbles: [
        (Rect { left: 250.0, top: 4.0, width: 128.0, height: 46.0 }, Point::new(235.0, 44.0)),
        (Rect { left: 270.0, top: 58.0, width: 128.0, height: 46.0 }, Point::new(358.0, 126.0)),
    ],
    tile: 28.0,
    font: FONT,
};

/// From the middle of a server, before scaling: to the end of a message's way, and to the side of its tiles.
const WAY_END: f64 = 66.0;
const TILE_GAP: f64 = 48.0;

/// From the edge of a tile to the middle of its count.
const COUNT_DISTANCE: f64 = 11.0;

impl Plan {
    pub(super) fn of(is_wide: bool) -> &'static Plan {
        if is_wide { &WIDE } else { &PHONE }
    }

    /// The straight way from A to another server. It leaves a little aside, so that the ways do not share one point.
    pub(super) fn way_from_a(&self, other: ServerId) -> [Point; 2] {
        let server = self.servers[usize::from(other.index())];
        let start = Point::new(self.port.x + 0.14 * (server.x - self.port.x), self.port.y);
        [start, server.plus(server.direction_to(start), WAY_END * self.scale)]
    }

    /// The way from Cheolsu's hand to a server other than A. It passes below A's tag and the words there.
    pub(super) fn way_past_a(&self, hand: Point, other: ServerId) -> [Point; 3] {
        let bend = Point::new(self.port.x - WAY_END * self.scale, self.port.y + WAY_END * self.scale);
        let server = self.servers[usize::from(other.index())];
        [hand, bend, server.plus(server.direction_to(bend), WAY_END * self.scale)]
    }

    /// The middle of one of a server's tiles, which stand above each other on its outer side. A has them on the
    /// left.
    pub(super) fn tile_at(&self, server: usize, nth: usize, count: usize) -> Point {
        let at = self.servers[server];
        let side = if at.x > self.port.x { 1.0 } else { -1.0 };
        let below = nth as f64 - (count - 1) as f64 / 2.0;
        Point::new(at.x + side * (TILE_GAP * self.scale + self.tile / 2.0), at.y + below * (self.tile + 4.0))
    }

    /// The middle of a tile's "×2": below the last tile, and above one that has another below it.
    pub(super) fn count_at(&self, tile: Point, is_last: bool) -> Point {
        let distance = self.tile / 2.0 + COUNT_DISTANCE;
        Point::new(tile.x, if is_last { tile.y + distance } else { tile.y - distance })
    }

    /// The two ends of the floor's edge at this height.
    pub(super) fn floor_chord(&self, y: f64) -> [Point; 2] {
        let half = (self.floor_radius.powi(2) - (y - self.floor_middle.y).powi(2)).sqrt();
        [Point::new(self.floor_middle.x - half, y), Point::new(self.floor_middle.x + half, y)]
    }
}

pub(in crate::story_view::lesson_pictures) fn arrangement(frame: &Frame, is_wide: bool) -> Arrangement {
    let plan = Plan::of(is_wide);
    let servers = frame.server_ids().zip(plan.servers).map(|(id, at)| (id, at, plan.scale));
    Arrangement { size: plan.size, servers: servers.collect() }
}
