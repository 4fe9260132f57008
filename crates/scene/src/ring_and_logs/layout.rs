//! Divides the picture into the ring, the table and the customers' seats. The places of the ring and the table depend
//! only on the space, the panels and the number of servers, so they stay still while a run plays.
//!
//! ```text
//!             with the ring                         without it
//! ┌───────┬───┬───────┐ ┌───────────┐   ┌───────────┬────────┬───────┐
//! │ seats │   │ count │ │           │   │           │        │       │
//! ├───────┘   └───────┤ │   table   │   │   table   │ lanes  │ seats │
//! │       ring        │ ├───────────┤   ├───────────┤        │       │
//! │                   │ │  footer   │   │  footer   │        │       │
//! └───────────────────┘ └───────────┘   └───────────┴────────┴───────┘
//!       ring area        table area               table area
//! ```
//!
//! An upright picture has the ring area above the table area. `ring_place.rs`, `table.rs`, `seats.rs` and
//! `lanes.rs` lay out the parts.

use model::frame::Frame;
use model::ids::ClientId;

use super::lanes::Lanes;
use super::ring_place::{self, RingPlace};
use super::seats::{self, Seat};
use super::table::Table;
use super::viewport::{Playback, Viewport};
use crate::cluster::layout::Layout;
use crate::cluster::majority;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::LINE;
use crate::role_diagram::Orientation;
use crate::slide::panels::{Figure, Panels};
use crate::state_machines;

/// The space above and below the footer's contents.
const FOOTER_MARGIN: f64 = 3.0;
/// The height of a footer with a count and the legend, and of one with only the legend.
pub(super) const FOOTER_HEIGHT: f64 = majority::HEIGHT + 2.0 * FOOTER_MARGIN;
const LOW_FOOTER_HEIGHT: f64 = LINE + 9.0;
/// An upright picture with a ring needs this height for such a footer. A phone is lower, and has a bare row for the legend.
const UPRIGHT_HEIGHT_FOR_FOOTER: f64 = 470.0;
const PHONE_FOOTER_HEIGHT: f64 = LINE + FOOTER_MARGIN;

/// The height that the ring needs above the table.
pub(super) const RING_HEIGHT_MIN: f64 = 170.0;
/// The space to the left of the ring area, and between it and the table area.
const RING_MARGIN: f64 = 2.0;
const RING_GAP: f64 = 14.0;

/// Without a ring, the customers' lanes have this much room between the table and the seats.
const LANES_WIDTH: f64 = 150.0;
const UPRIGHT_LANES_WIDTH: f64 = 46.0;

#[derive(Clone, Debug, PartialEq)]
pub struct RaftLayout {
    /// The size of the view box, the positions of the servers and the routes between them.
    pub stage: Layout,
    pub panels: Panels,
    pub(super) playback: Playback,
    /// Whether the ring stands above the table, as on a phone.
    pub(super) is_upright: bool,
    pub(super) has_balances: bool,
    /// The corners above the ring that are free for counts, from left to right.
    pub(super) count_corners: Vec<Rect>,
    pub(super) table: Table,
    pub(super) footer: Option<Rect>,
    pub(super) seats: Vec<Seat>,
    pub(super) lanes: Lanes,
    /// The customer for whom the buttons act. He has a seat even before his first request.
    pub(super) customer: ClientId,
}

impl RaftLayout {
    pub fn new(frame: &Frame, viewport: Viewport) -> RaftLayout {
        RaftLayout::for_customer(frame, viewport, ClientId::of_customer(1))
    }

    pub(super) fn has_phone_footer(&self) -> bool {
        self.footer.is_some_and(|footer| footer.height <= PHONE_FOOTER_HEIGHT - 2.0 * FOOTER_MARGIN)
    }

    pub fn for_customer(frame: &Frame, viewport: Viewport, customer: ClientId) -> RaftLayout {
        let space = Space::new(frame, viewport);
        let panels = space.panels;
        let areas = space.divide();
        let table = Table::new(frame, space.room_for_table(areas.table), panels, viewport);

        let customers = if panels.caches { count_customers(frame, customer) } else { 0 };
        let places = if let Some(figure) = panels.figure {
            Places::in_figure(figure, viewport)
        } else if panels.ring {
            Places::on_ring(frame, &space, areas.ring, customers)
        } else {
            Places::along_table(frame, &space, &table, areas.table, customers)
        };

        RaftLayout {
            stage: places.stage,
            panels,
            playback: viewport.playback,
            is_upright: viewport.is_upright(),
            has_balances: viewport.has_balances(),
            count_corners: places.count_corners,
            footer: space.footer_below(&table),
            table,
            seats: places.seats,
            lanes: places.lanes,
            customer,
        }
    }
}

/// The clients of the run, and the chosen customer if he is not yet one of them.
fn count_customers(frame: &Frame, chosen: ClientId) -> usize {
    let has_joined = frame.clients.iter().any(|client| client.id == chosen);
    if has_joined { frame.clients.len() } else { frame.clients.len() + 1 }
}

/// The whole picture, and what it must hold.
struct Space {
    viewport: Viewport,
    panels: Panels,
    servers: usize,
    /// The sizes of the picture and of the list of messages, in units.
    size: Point,
    list: Point,
}

struct Areas {
    ring: Rect,
    table: Rect,
}

impl Space {
    fn new(frame: &Frame, viewport: Viewport) -> Space {
        let servers = frame.servers.len();
        let zoom = viewport.zoom(servers);
        Space {
            viewport,
            panels: viewport.panels_for(frame),
            servers,
            size: Point::new((viewport.width / zoom).floor(), (viewport.height / zoom).floor()),
            list: viewport.list.scaled(1.0 / zoom),
        }
    }

    fn divide(&self) -> Areas {
        let whole = Rect { left: 0.0, top: 0.0, width: self.size.x, height: self.size.y };
        let above_list = Rect { height: whole.height - self.list.y, ..whole };

        // If only one of the two is shown, it gets all the space.
        if !self.panels.ring || !self.panels.has_rows() {
            return Areas { ring: above_list, table: above_list };
        }

        if self.viewport.is_upright() {
            let height = self.table_height_below_ring();
            let top = whole.height - height;
            return Areas { ring: Rect { height: top, ..whole }, table: Rect { top, height, ..whole } };
        }

        let left = self.table_left_beside_ring();
        Areas {
            ring: Rect { left: RING_MARGIN, width: left - RING_GAP - RING_MARGIN, ..whole },
            table: Rect { left, width: whole.width - left, ..above_list },
        }
    }

    /// The table gets its minimum first, then the ring gets its own, and then the table grows to its share.
    fn table_height_below_ring(&self) -> f64 {
        const TABLE_SHARE: f64 = 0.43;
        const GROWTH_PER_ROW_MAX: f64 = 26.0;

        let height_min = Table::height_min(self.servers) + self.footer_height();
        let height_max = height_min + GROWTH_PER_ROW_MAX * self.servers as f64;
        let wanted = (TABLE_SHARE * self.size.y).min(height_max);
        wanted.min(self.size.y - RING_HEIGHT_MIN).max(height_min)
    }

    fn table_left_beside_ring(&self) -> f64 {
        if self.viewport.has_list() {
            return self.size.x - self.list.x;
        }

        // The customers come with the caches, and need a wide ring area.
        if self.panels.caches {
            const RING_SHARE: f64 = 0.47;
            const TABLE_WIDTH_MIN: f64 = 340.0;
            return (RING_SHARE * self.size.x).min(self.size.x - TABLE_WIDTH_MIN);
        }

        // Without them, the ring area is nearly square, and the logs get the rest.
        const RING_ASPECT_RATIO: f64 = 1.08;
        const RING_WIDTH_MIN: f64 = 320.0;
        const RING_WIDTH_MAX: f64 = 460.0;
        const LOGS_WIDTH_WANTED: f64 = 380.0;
        let ring_width = (RING_ASPECT_RATIO * self.size.y).min(self.size.x - LOGS_WIDTH_WANTED);
        ring_width.clamp(RING_WIDTH_MIN, RING_WIDTH_MAX) + RING_GAP
    }

    /// The table area without the footer, the lanes and the seats.
    fn room_for_table(&self, area: Rect) -> Rect {
        let above_footer = Rect { height: area.height - self.footer_height(), ..area };
        if self.panels.ring || !self.panels.caches {
            return above_footer;
        }

        let lanes_width = if self.viewport.is_upright() { UPRIGHT_LANES_WIDTH } else { LANES_WIDTH };
        Rect { width: area.width - (lanes_width + seats::WIDTH), ..above_footer }
    }

    fn footer_height(&self) -> f64 {
        if self.viewport.playback.is_slide() {
            return 0.0;
        }
        // Without the ring's corners, the footer is the only place for a count.
        if !self.panels.ring {
            return FOOTER_HEIGHT;
        }
        if self.viewport.is_upright() && self.size.y < UPRIGHT_HEIGHT_FOR_FOOTER {
            let spare = self.size.y - RING_HEIGHT_MIN - Table::height_min(self.servers);
            return if spare >= PHONE_FOOTER_HEIGHT { PHONE_FOOTER_HEIGHT } else { 0.0 };
        }
        if self.viewport.playback.is_live() { LOW_FOOTER_HEIGHT } else { FOOTER_HEIGHT }
    }

    fn footer_below(&self, table: &Table) -> Option<Rect> {
        let height = self.footer_height() - 2.0 * FOOTER_MARGIN;
        if height <= 0.0 || !self.panels.has_rows() {
            return None;
        }
        Some(Rect { top: table.rows.bottom() + FOOTER_MARGIN, height, ..table.rows })
    }
}

/// The places of the servers, the customers and the counts.
struct Places {
    stage: Layout,
    seats: Vec<Seat>,
    lanes: Lanes,
    count_corners: Vec<Rect>,
}

impl Places {
    /// A figure has a size of its own, and places its servers itself.
    fn in_figure(figure: Figure, viewport: Viewport) -> Places {
        let orientation = Orientation::fitting(viewport.width, viewport.height);
        let size = match figure {
            Figure::State => state_machines::size(orientation),
            Figure::Roles => orientation.size(),
        };
        let stage = Layout::of_servers(size, 1.0, Vec::new());
        Places { stage, seats: Vec::new(), lanes: Lanes::default(), count_corners: Vec::new() }
    }

    fn on_ring(frame: &Frame, space: &Space, area: Rect, customers: usize) -> Places {
        let RingPlace { ring, left_corner, right_corner } =
            ring_place::fit(space.servers, area, space.panels.caches);
        let seats = seats::in_corner(left_corner, customers);
        let count_corners =
            if seats.is_empty() { vec![left_corner, right_corner] } else { vec![right_corner] };

        // Messages avoid the corners, but may cross the part that the seats leave free.
        let used_left_corner = match seats.last() {
            Some(last) => Rect { width: last.area.right() - left_corner.left, ..left_corner },
            None => left_corner,
        };
        let servers = frame.servers.iter().enumerate().map(|(nth, server)| (server.id, ring.seat(nth)));
        let stage = Layout::of_servers(space.size, ring.scale, servers.collect())
            .on_ring(ring, [used_left_corner, right_corner]);

        let lanes = Lanes::to_ring(&seats, &ring, right_corner, area);
        Places { stage, seats, lanes, count_corners }
    }

    /// Without a ring, each server stands in front of its row.
    fn along_table(frame: &Frame, space: &Space, table: &Table, area: Rect, customers: usize) -> Places {
        let rows = frame.servers.iter().enumerate();
        let servers = rows.map(|(nth, server)| (server.id, Point::new(table.badge_x(), table.row_y(nth))));
        let stage = Layout::of_servers(space.size, table.badge_scale(), servers.collect());

        let seats = seats::in_column(area, customers);
        let lanes = Lanes::to_caches(frame, &seats, table, area);
        Places { stage, seats, lanes, count_corners: Vec::new() }
    }
}
