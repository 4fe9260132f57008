//! Divides the picture into the ring, the logs, the reply caches and the customers. The places of the ring and the
//! logs depend only on the space, the panels and the number of servers.

use model::frame::Frame;
use model::ids::ClientId;

use super::ring_place;
use super::seats::{self, Seat};
use super::viewport::{RING_HEIGHT_MIN, Viewport};
use crate::cluster::layout::Layout;
use crate::cluster::majority;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::LINE;
use crate::paint::SERVER_HALF_SIZE;
use crate::slide::panels::Panels;

const BADGE_WIDTH: f64 = 52.0;
const HEADING_HEIGHT: f64 = LINE + 5.0;
/// The footer holds a count and the legend, or only the legend.
pub(super) const FOOTER_HEIGHT: f64 = majority::HEIGHT + 6.0;
const LEGEND_HEIGHT: f64 = LINE + 9.0;
const RING_GAP: f64 = 14.0;

/// The limits of the distance between two rows.
const PITCHES: (f64, f64) = (21.0, 64.0);
/// From this distance on, a slide has room for a note under each row.
const PITCH_WITH_NOTES: f64 = 54.0;

/// A phone is lower than this, and has no room for a legend.
const UPRIGHT_HEIGHT_WITH_LEGEND: f64 = 470.0;

/// A reply cache that is this wide gives the reply in words.
pub(super) const WIDE_CACHE: f64 = 108.0;

#[derive(Clone, Debug, PartialEq)]
pub struct RaftLayout {
    /// The size of the view box, the positions of the servers and the routes between them.
    pub stage: Layout,
    pub panels: Panels,
    pub(super) is_free_play: bool,
    pub(super) is_upright: bool,
    /// The corners above the ring that are free for counts, from left to right.
    pub(super) count_corners: Vec<Rect>,
    /// The area of the rows, from the small servers to the reply caches, without the headings.
    pub(super) rows: Rect,
    pub(super) pitch: f64,
    pub(super) tile_height: f64,
    /// The left edge and the width of the columns. Without a ring, messages use the space after them, up to
    /// `gutter_end`.
    pub(super) columns: (f64, f64),
    pub(super) gutter_end: f64,
    /// The width of the reply caches, at the right end of the rows.
    pub(super) cache_width: f64,
    pub(super) seats: Vec<Seat>,
    /// The customer for whom the buttons act. He has a seat even before his first request.
    pub(super) customer: ClientId,
    pub(super) footer: Option<Rect>,
}

impl RaftLayout {
    pub fn new(frame: &Frame, viewport: Viewport) -> RaftLayout {
        RaftLayout::for_customer(frame, viewport, ClientId::of_customer(1))
    }

    pub fn for_customer(frame: &Frame, viewport: Viewport, customer: ClientId) -> RaftLayout {
        let count = frame.servers.len();
        let panels = viewport.panels_for(frame);
        let is_upright = viewport.is_upright();
        let zoom = viewport.zoom(count);
        let size = Point::new((viewport.width / zoom).floor(), (viewport.height / zoom).floor());
        let footer = match panels.ring {
            true if is_upright && size.y < UPRIGHT_HEIGHT_WITH_LEGEND => 0.0,
            true if viewport.is_free_play => LEGEND_HEIGHT,
            _ => FOOTER_HEIGHT,
        };
        let (ring_area, area) = divide(size, panels, viewport, count, footer);
        let beside = match panels.caches && !panels.ring {
            true => seats::WIDTH + if is_upright { 46.0 } else { 150.0 },
            false => 0.0,
        };
        let for_rows = Rect { width: area.width - beside, height: area.height - footer, ..area };
        let (rows, pitch, tile_height) = fit_rows(for_rows, count, panels, viewport);
        let cache_width = cache_width(panels, is_upright, frame.clients.len());
        let gutter_end = rows.right() - cache_width;
        let gutter = match panels {
            Panels { ring: true, .. } => 2.0,
            _ if panels.caches || is_upright => 38.0,
            _ => 130.0,
        };

        let is_waiting_to_join = frame.clients.iter().all(|client| client.id != customer);
        let customers = if panels.caches { frame.clients.len() + usize::from(is_waiting_to_join) } else { 0 };
        let ids = frame.servers.iter().map(|server| server.id);
        let (stage, seats, count_corners) = if panels.ring {
            let (ring, [left, right]) = ring_place::fit(count, ring_area, panels.caches);
            let seats = seats::in_corner(left, customers);
            let hands: Vec<Point> = seats.iter().map(|seat| seat.hand).collect();
            let taken =
                seats.last().map_or(left, |seat| Rect { width: seat.area.right() - left.left, ..left });
            let servers = ids.enumerate().map(|(nth, id)| (id, ring.seat(nth))).collect();
            let stage = Layout::of_servers(size, ring.scale, servers).on_ring(ring, [taken, right], &hands);
            (stage, seats, if panels.caches { vec![right] } else { vec![left, right] })
        } else {
            let at = |nth: usize| {
                Point::new(
                    rows.left + BADGE_WIDTH / 2.0,
                    rows.top + pitch * nth as f64 + 2.0 + tile_height / 2.0,
                )
            };
            let servers = ids.enumerate().map(|(nth, id)| (id, at(nth))).collect();
            (
                Layout::of_servers(size, badge_scale(tile_height), servers),
                seats::in_column(area, customers),
                Vec::new(),
            )
        };
        RaftLayout {
            stage,
            panels,
            is_free_play: viewport.is_free_play,
            is_upright,
            count_corners,
            rows,
            pitch,
            tile_height,
            columns: (rows.left + BADGE_WIDTH, gutter_end - gutter - rows.left - BADGE_WIDTH),
            gutter_end,
            cache_width,
            seats,
            customer,
            footer: (footer > 0.0 && panels.has_rows()).then(|| Rect {
                top: rows.bottom() + 3.0,
                height: footer - 6.0,
                ..rows
            }),
        }
    }

    pub(super) fn badge_x(&self) -> f64 {
        self.rows.left + BADGE_WIDTH / 2.0
    }

    /// The space between the tiles of two rows.
    pub(super) fn gap(&self) -> f64 {
        self.pitch - self.tile_height
    }

    /// Low rows leave out some details.
    pub(super) fn has_low_rows(&self) -> bool {
        self.tile_height < 28.0
    }

    pub(super) fn heading_y(&self) -> f64 {
        self.rows.top - LINE / 2.0 - if self.has_low_rows() { 3.0 } else { 7.0 }
    }
}

pub(super) fn least_height_of_rows(servers: usize) -> f64 {
    HEADING_HEIGHT + PITCHES.0 * servers as f64 + 4.0
}

/// The scale of the small server in front of a row.
pub(super) fn badge_scale(tile_height: f64) -> f64 {
    (50.0 * tile_height.clamp(20.0, 34.0) / SERVER_HALF_SIZE).floor() / 100.0
}

/// The area of the ring, and that of the rows with their headings and their footer.
fn divide(size: Point, panels: Panels, viewport: Viewport, servers: usize, footer: f64) -> (Rect, Rect) {
    let whole = Rect { left: 0.0, top: 0.0, width: size.x, height: size.y };
    let list = Point::default().plus(viewport.list, 1.0 / viewport.zoom(servers));
    let above_list = Rect { height: size.y - list.y, ..whole };
    if !panels.ring || !panels.has_rows() {
        return (above_list, above_list);
    }
    if viewport.is_upright() {
        let least = least_height_of_rows(servers) + footer;
        let wanted = (0.43 * size.y).min(least + 26.0 * servers as f64);
        let height = wanted.min(size.y - RING_HEIGHT_MIN).max(least);
        return (Rect { height: size.y - height, ..whole }, Rect { top: size.y - height, height, ..whole });
    }
    let left = match list.x > 0.0 {
        true => size.x - list.x,
        false if panels.caches => (0.47 * size.x).min(size.x - 340.0),
        false => (1.08 * size.y).min(size.x - 380.0).clamp(320.0, 460.0) + RING_GAP,
    };
    (
        Rect { left: 2.0, width: left - RING_GAP - 2.0, ..whole },
        Rect { left, width: size.x - left, ..above_list },
    )
}

/// The rows below their headings, their distance, and the height of a tile.
fn fit_rows(area: Rect, servers: usize, panels: Panels, viewport: Viewport) -> (Rect, f64, f64) {
    let count = servers as f64;
    let is_roomy = area.height >= least_height_of_rows(servers) + 30.0 * count;
    // "reply cache" takes two lines above a narrow column.
    let heading = HEADING_HEIGHT + if is_roomy && panels.ring && panels.caches { LINE } else { 2.0 };
    let has_last_note =
        !panels.ring && !is_roomy && area.height >= least_height_of_rows(servers) + 2.0 * LINE;
    let spare = if has_last_note { LINE } else { 2.0 };
    let room = area.height - heading - spare;
    let pitch = (room / count).min(PITCHES.1);
    let gap =
        if pitch >= PITCH_WITH_NOTES && !viewport.is_free_play { LINE + 7.0 } else { 0.38 * pitch - 4.0 };
    let top = area.top + heading + (room - pitch * count) / 2.0;
    (Rect { top, height: pitch * count + spare, ..area }, pitch, (pitch - gap).floor())
}

fn cache_width(panels: Panels, is_upright: bool, clients: usize) -> f64 {
    let head = if clients > 1 { 22.0 } else { 0.0 };
    match panels {
        Panels { caches: false, .. } => 0.0,
        Panels { logs: true, ring, .. } if ring || is_upright => 50.0 + head,
        _ => WIDE_CACHE + head,
    }
}
