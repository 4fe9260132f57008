//! Divides the Raft view into the ring, the logs, the reply caches and the clients. The result depends only
//! on the space, the panels, and the servers and clients that exist.

use crate::slide::panels::Panels;
use model::frame::Frame;

use super::viewport::Viewport;
use crate::cluster::layout::Layout;
use crate::cluster::majority;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::LINE;
use crate::graphics::ring::Ring;
use crate::paint::SERVER_HALF_SIZE;

/// The scales at which a server has room for its letter with a number, with "term 2", and with "term 12".
const SERVER_SCALES: [f64; 3] = [0.62, 0.82, 0.96];
const CROWN_SAVING: f64 = 8.0;

const BADGE_WIDTH: f64 = 52.0;
const CLIENT_WIDTH: f64 = 104.0;
const SEAT_HEIGHT: f64 = 108.0;
const FOOTER_HEIGHT: f64 = majority::HEIGHT + 6.0;
const CARD_WIDTH: f64 = 262.0;
/// On a phone, the card lies below the picture.
const UPRIGHT_CARD_HEIGHT: f64 = 186.0;
/// A client below the rows takes this height, and the path of its messages this width.
const CLIENT_BELOW: Point = Point::new(46.0, 80.0);

/// Room for ten entries, and for the arcs after them.
const LOGS_WIDTH: f64 = 342.0;
const GUTTER: f64 = 34.0;
const RING_WIDTHS: (f64, f64) = (320.0, 460.0);
const RING_GAP: f64 = 10.0;

/// From this distance between rows on, a note fits under each of them.
const PITCH_WITH_NOTES: f64 = 54.0;
/// Below this height, the servers of the ring are drawn smaller.
const LOW_RING: f64 = 320.0;

/// The distances between two rows. The largest leaves room for a note under every row.
const PITCHES: (f64, f64) = (26.0, 64.0);

#[derive(Clone, Debug, PartialEq)]
pub struct RaftLayout {
    /// The size of the view box, the positions of the servers and the routes between them.
    pub stage: Layout,
    pub panels: Panels,
    /// The place of a selected server's card.
    pub card: Rect,
    /// Whether one client sits below the rows, instead of several beside them.
    pub(super) is_client_below: bool,
    /// The area of the rows, from the small servers to the reply caches, without the headings.
    pub(super) rows: Rect,
    pub(super) pitch: f64,
    pub(super) tile_height: f64,
    /// The left edge and the width of the columns. Arcs use the space after them, up to `gutter_end`.
    pub(super) columns: (f64, f64),
    pub(super) gutter_end: f64,
    /// Whether a second heading says what each entry holds.
    pub(super) describes_entries: bool,
    /// Whether each tile says that itself, as on a slide, which has room only for wider tiles.
    pub(super) labels_tiles: bool,
    /// The width of the reply caches, at the right end of the rows.
    pub(super) cache_width: f64,
    /// The centres of the faces of the clients that fit.
    pub(super) seats: Vec<Point>,
    /// The line for the legend and the sockets. A phone that shows the ring has none.
    pub(super) footer: Option<Rect>,
}

impl RaftLayout {
    pub fn new(frame: &Frame, viewport: Viewport) -> RaftLayout {
        let is_upright = viewport.is_upright();
        let count = frame.servers.len() as f64;
        let mut panels = viewport.panels_for(frame);
        let mut size = viewport.size();
        let card_width =
            if viewport.has_card && !is_upright && size.x > 3.0 * CARD_WIDTH { CARD_WIDTH } else { 0.0 };
        panels.caches &= card_width == 0.0 || !panels.ring && !panels.logs;
        let describes_entries = panels.logs
            && !viewport.is_slide
            && !is_upright
            && frame.recorded.is_none()
            && size.y > height_for_descriptions(count);
        let heading = if describes_entries { 2.0 * LINE + 12.0 } else { LINE + 9.0 };
        let footer = if is_upright && panels.ring { 0.0 } else { FOOTER_HEIGHT };
        // The logs come first: the client moves below them if that gives them their width.
        let for_rows = BADGE_WIDTH + LOGS_WIDTH + GUTTER + cache_width(frame.clients.len());
        let is_crowded = panels == Panels::ALL
            && !viewport.is_slide
            && size.x < RING_WIDTHS.0 + RING_GAP + for_rows + width_beside_rows(panels, viewport);
        let has_height = size.y >= heading + footer + CLIENT_BELOW.y + LINE + PITCHES.0 * count;
        let is_client_below = panels.caches && (is_upright || is_crowded && has_height);
        let beside = if is_client_below { CLIENT_BELOW.x } else { width_beside_rows(panels, viewport) };
        let around_rows = heading + footer + if is_client_below { CLIENT_BELOW.y } else { 0.0 };
        // If even the lowest rows do not fit, the whole picture has to shrink.
        size.y = size.y.max(if panels.has_rows() { around_rows + LINE + PITCHES.0 * count } else { 0.0 });
        let whole = Rect { left: 0.0, top: 0.0, width: size.x - card_width, height: size.y };
        let others = match panels == Panels::ALL {
            true if viewport.is_slide => 0.6 * whole.width,
            true => RING_GAP + for_rows + beside,
            false => 380.0,
        };
        let (ring_area, area) =
            divide(whole, panels, is_upright, Point::new(others, around_rows + LINE), count);

        let room = area.height - around_rows;
        let (pitch, gap, spare) = match room / count {
            pitch if pitch >= PITCH_WITH_NOTES => (pitch.min(PITCHES.1), LINE + 7.0, 0.0),
            _ => ((room - LINE) / count, 5.0, LINE),
        };
        let (tile_height, height) = ((pitch - gap).floor(), pitch * count + spare);
        let top = area.top + heading + if is_upright { 0.0 } else { (room - height) / 2.0 };
        let rows = Rect { left: area.left, top, width: area.width - beside, height };
        let cache_width = if panels.caches { cache_width(frame.clients.len()) } else { 0.0 };
        let gutter_end = rows.right() - cache_width;
        let gutter = if panels.ring || panels.caches || is_upright { GUTTER } else { 130.0 };

        let ring = panels.ring.then(|| fit_ring(frame.servers.len(), ring_area));
        let in_row = |nth: usize| {
            Point::new(rows.left + BADGE_WIDTH / 2.0, top + pitch * nth as f64 + 2.0 + tile_height / 2.0)
        };
        let position = |nth: usize| ring.map_or(in_row(nth), |ring| ring.seat(nth));
        let servers =
            frame.servers.iter().enumerate().map(|(nth, server)| (server.id, position(nth))).collect();
        RaftLayout {
            stage: Layout::of_servers(
                size,
                ring,
                ring.map_or(badge_scale(tile_height), |ring| ring.scale),
                servers,
            ),
            panels,
            card: card(size, is_upright),
            is_client_below,
            rows,
            pitch,
            tile_height,
            columns: (rows.left + BADGE_WIDTH, gutter_end - gutter - rows.left - BADGE_WIDTH),
            gutter_end,
            describes_entries,
            labels_tiles: viewport.is_slide && frame.recorded.is_none(),
            cache_width,
            seats: if panels.caches {
                seats(area, rows, is_client_below, frame.clients.len())
            } else {
                Vec::new()
            },
            footer: (footer > 0.0 && panels.has_rows()).then(|| Rect {
                top: rows.bottom() + 4.0,
                height: majority::HEIGHT,
                ..rows
            }),
        }
    }

    pub(super) fn badge_x(&self) -> f64 {
        self.rows.left + BADGE_WIDTH / 2.0
    }

    /// Whether a row must open to make room for a note.
    pub(super) fn is_tight(&self) -> bool {
        self.pitch - self.tile_height < LINE
    }

    /// The left edge of the clients' texts.
    pub(super) fn clients_left(&self) -> f64 {
        self.stage.width - CLIENT_WIDTH
    }
}

/// The least height at which a second heading leaves enough room for the rows.
fn height_for_descriptions(servers: f64) -> f64 {
    (130.0 + 32.0 * servers).min(380.0)
}

/// The clients' messages travel beside the reply caches. Without the ring, there is room for their names.
fn width_beside_rows(panels: Panels, viewport: Viewport) -> f64 {
    match panels {
        Panels { caches: false, .. } => 0.0,
        Panels { ring: true, logs: true, .. } => CLIENT_WIDTH + if viewport.is_slide { 52.0 } else { 76.0 },
        _ => CLIENT_WIDTH + 150.0,
    }
}

fn cache_width(clients: usize) -> f64 {
    if clients == 1 { 108.0 } else { 130.0 }
}

fn fit_ring(servers: usize, area: Rect) -> Ring {
    // A leader does not grow here, so its crown needs less room than the ring leaves for it.
    let saving = if servers <= 5 { CROWN_SAVING } else { 0.0 };
    let area = Rect { top: -saving, height: area.height + saving, ..area };
    let [smallest, medium, largest] = SERVER_SCALES;
    Ring::fit(servers, area, 0.0, (smallest, if area.height < LOW_RING { medium } else { largest }), true)
}

fn card(size: Point, is_upright: bool) -> Rect {
    if is_upright {
        return Rect {
            left: 0.0,
            top: size.y - UPRIGHT_CARD_HEIGHT,
            width: size.x,
            height: UPRIGHT_CARD_HEIGHT,
        };
    }
    let width = CARD_WIDTH - 6.0;
    Rect { left: size.x - width, top: 0.0, width, height: size.y }
}

/// The scale of the small server in front of a row.
pub(super) fn badge_scale(tile_height: f64) -> f64 {
    (50.0 * tile_height.min(34.0) / SERVER_HALF_SIZE).floor() / 100.0
}

/// The areas of the ring and of everything else, which wants this width, and this height apart from the rows.
fn divide(whole: Rect, panels: Panels, is_upright: bool, wanted: Point, count: f64) -> (Rect, Rect) {
    let Point { x: others, y: around_rows } = wanted;
    match (panels.ring && panels.has_rows(), is_upright) {
        (false, _) => (whole, whole),
        (true, true) => {
            let pitch = ((whole.height - 0.8 * whole.width - around_rows) / count).clamp(28.0, 44.0);
            let top = whole.height - around_rows - pitch * count;
            (Rect { height: top, ..whole }, Rect { top, height: whole.height - top, ..whole })
        }
        (true, false) => {
            let width = (1.08 * whole.height).min(whole.width - others).clamp(RING_WIDTHS.0, RING_WIDTHS.1);
            (
                Rect { width, ..whole },
                Rect { left: width + RING_GAP, width: whole.width - width - RING_GAP, ..whole },
            )
        }
    }
}

/// One seat below the rows, or a column of them at the right edge.
fn seats(area: Rect, rows: Rect, is_below: bool, clients: usize) -> Vec<Point> {
    if is_below {
        return vec![Point::new(
            area.left + CLIENT_WIDTH + 44.0,
            area.bottom().min(rows.bottom() + FOOTER_HEIGHT + CLIENT_BELOW.y) - 40.0,
        )];
    }
    let count = clients.min(((area.height - 2.0 * LINE) / SEAT_HEIGHT) as usize).max(1);
    let middle = if count == 1 { rows.center().y + 12.0 } else { area.center().y + LINE / 2.0 };
    let top = middle - SEAT_HEIGHT * count as f64 / 2.0;
    (0..count)
        .map(|nth| Point::new(area.right() - CLIENT_WIDTH / 2.0, top + SEAT_HEIGHT * nth as f64 + 34.0))
        .collect()
}
