//! Places the servers on the largest ring that keeps clear of the customers, and leaves room for the strips.
//!
//! ```text
//! ┌──────────┬─────────────────────────┐
//! │ customer │       top margin        │
//! ├────────┬─┴────────────────┬────────┤
//! │  side  │        A         │  side  │
//! │ margin │ E     term     B │ margin │
//! │        │    D       C     │        │
//! ├────────┴──────────────────┴────────┤
//! │            bottom margin           │
//! └────────────────────────────────────┘
//! ```
//!
//! Each combination of a top margin and a side margin gives one candidate ring. The first of
//! `COMPROMISES` that any of them satisfies gets its largest ring. This is the Story view's ring; the other is in
//! `ring_and_logs/ring_place.rs`.

use model::ids::ServerId;
use model::sort::SortFew;

use super::places::STRIP_GAP;
use super::{Form, Layout, PlacedServer, SERVER_SCALE_MIN, STRIP_STEP};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::FONT;
use crate::graphics::ring::Ring;

/// The candidates have this many different margins, each one step larger than the last.
const TOP_MARGIN_COUNT: u8 = 14;
const SIDE_MARGIN_COUNT: u8 = 8;
const MARGIN_STEP: f64 = 6.0;

const BOTTOM_MARGIN: f64 = 12.0;

/// The side margin that holds a strip of full width.
const STRIP_MARGIN: f64 = STRIP_COLUMNS_MAX as f64 * STRIP_STEP + STRIP_GAP;
/// A phone has room for strips only beside the lower servers, and puts the others below their servers.
const PHONE_STRIP_MARGIN: f64 = 54.0;
/// The least top margin on a phone with two customers and at most three servers. It holds the top server's stock.
const PHONE_STOCK_MARGIN: f64 = 72.0;

/// Messages can pass the term only if the ring has at least this radius, in total and for each server.
const TERM_RADIUS_MIN: f64 = 100.0;
const TERM_RADIUS_MIN_PER_SERVER: f64 = 22.0;
/// The term's type size grows with the ring.
const TERM_SIZE_PER_RADIUS: f64 = 0.12;
/// The width of "term 12", as a multiple of its type size.
const TERM_WIDTH_EMS: f64 = 3.8;

/// How much a ring may shrink to make room for strips of a certain width.
struct Compromise {
    strip_columns: u8,
    /// The ring keeps at least this share of the radius that it would have without strips.
    radius_share: f64,
    /// The servers have at most this share of their usual size.
    server_share: f64,
}

const STRIP_COLUMNS_MAX: u8 = 3;

/// The best comes first.
const COMPROMISES: [Compromise; 4] = [
    Compromise { strip_columns: STRIP_COLUMNS_MAX, radius_share: 0.93, server_share: 1.0 },
    Compromise { strip_columns: 2, radius_share: 0.8, server_share: 1.0 },
    Compromise { strip_columns: 2, radius_share: 0.75, server_share: 0.82 },
    Compromise { strip_columns: 1, radius_share: 0.75, server_share: 1.0 },
];

impl Layout {
    /// Adds the servers, without strips.
    pub(super) fn with_plain_ring(&self, ids: &[ServerId]) -> Layout {
        self.with_ring(ids, self.largest_clear_ring(ids, 0.0))
    }

    /// Adds the servers, and their strips if any compromise makes room for them.
    pub(super) fn with_ring_and_strips(&self, ids: &[ServerId]) -> Layout {
        let side_margin = match self.form {
            Form::Wide | Form::Low => STRIP_MARGIN,
            Form::Narrow => PHONE_STRIP_MARGIN,
            Form::Side | Form::SmallSide => 0.0,
        };
        let largest = self.largest_clear_ring(ids, side_margin);

        for Compromise { strip_columns, radius_share, server_share } in COMPROMISES {
            for ring in self.candidate_rings(ids.len(), side_margin, server_share) {
                if ring.radius < radius_share * largest.radius {
                    continue;
                }
                let layout = self.with_ring(ids, ring);
                if layout.servers_are_clear()
                    && let Some(strips) = layout.place_strips(strip_columns)
                {
                    return Layout { strips, ..layout };
                }
            }
        }
        self.with_ring(ids, largest)
    }

    /// Adds the term in the centre of the ring, if the messages have room to pass it.
    pub(super) fn with_term(self) -> Layout {
        let Some(ring) = self.ring else { return self };
        let radius_min = TERM_RADIUS_MIN.max(TERM_RADIUS_MIN_PER_SERVER * self.servers.len() as f64);
        if ring.radius < radius_min {
            return self;
        }

        let size = (TERM_SIZE_PER_RADIUS * ring.radius).max(FONT).round();
        Layout { term_size: Some(size), ..self }
    }

    /// The area that the term covers at this type size.
    pub(crate) fn term_area(middle: Point, size: f64) -> Rect {
        Rect::around(middle, TERM_WIDTH_EMS * size, size)
    }

    fn with_ring(&self, ids: &[ServerId], ring: Ring) -> Layout {
        let mut servers = Vec::new();
        for (nth, &id) in ids.iter().enumerate() {
            servers.push(PlacedServer { id, at: ring.seat(nth), scale: ring.scale });
        }
        Layout {
            middle: ring.middle,
            ring: (ids.len() > 1).then_some(ring),
            scale: ring.scale,
            servers,
            ..self.clone()
        }
    }

    /// The largest candidate that keeps clear of the customers, or the smallest if none does.
    fn largest_clear_ring(&self, ids: &[ServerId], side_margin_min: f64) -> Ring {
        let rings = self.candidate_rings(ids.len(), side_margin_min, 1.0);
        let smallest = rings[rings.len() - 1];
        rings.into_iter().find(|ring| self.with_ring(ids, *ring).servers_are_clear()).unwrap_or(smallest)
    }

    /// The largest comes first. The servers have at most `server_share` of their usual size.
    fn candidate_rings(&self, server_count: usize, side_margin_min: f64, server_share: f64) -> Vec<Ring> {
        let scale_max = server_share * self.form.server_scale();

        // On a phone, two customers fill both top corners, which leaves no room to draw the top server's stock.
        // With at most three servers there is spare height, so move the ring down.
        let is_lowered = self.form == Form::Narrow && self.clients.len() == 2 && server_count <= 3;
        let top_margin_min = if is_lowered { PHONE_STOCK_MARGIN } else { 0.0 };

        let mut rings = Vec::new();
        for top_steps in 0..TOP_MARGIN_COUNT {
            let top_margin = top_margin_min + MARGIN_STEP * f64::from(top_steps);
            let height = self.area.height - top_margin - BOTTOM_MARGIN;
            let area = Rect { top: self.area.top + top_margin, height, ..self.area };
            for side_steps in 0..SIDE_MARGIN_COUNT {
                let side_margin = side_margin_min + MARGIN_STEP * f64::from(side_steps);
                rings.push(Ring::fit(server_count, area, side_margin, (SERVER_SCALE_MIN, scale_max)));
            }
        }
        rings.sort_few_by_key(|ring| -(ring.radius as i64));
        rings
    }
}
