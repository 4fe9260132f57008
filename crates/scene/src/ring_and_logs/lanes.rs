//! Lays out the way from each seat to each server. A way is one curve with a lane on either side, so a request and its
//! reply run side by side and never merge. Both keep to the right.
//!
//! ```text
//!            ←──── reply ─────
//! customer   ╌ ╌ ╌  way  ╌ ╌ ╌   server, or its reply cache
//!            ──── request ───→
//! ```
//!
//! This module says what a way connects and what it avoids. `curves.rs` finds its course.

use model::frame::Frame;

use super::curves::{self, Terminal, Zone};
use super::seats::{self, Seat};
use super::table::Table;
use crate::cluster::server_paint::TIMER_CORNER_RADIUS;
use crate::cluster::{message, server_paint};
use crate::graphics::geometry::{Point, Rect, Route};
use crate::graphics::label::LINE;
use crate::graphics::ring::Ring;

/// The distance of each lane from its way.
const LANE_OFFSET: f64 = 8.0;
/// The lanes spread at the server, so that a receipt which has just been sent does not hide the tip of its request.
const LANE_OFFSET_AT_SERVER: f64 = 12.5;

/// A way keeps this distance from a text, so that no message on its lanes covers it.
const TEXT_MARGIN: f64 = LANE_OFFSET + message::RADIUS;
/// A message may brush against a drawing, so there only the lanes must stay clear.
const DRAWING_MARGIN: f64 = LANE_OFFSET + 2.0;
/// Where there is room, a way passes servers and other customers this much farther away.
const PASSING_MARGIN: f64 = 6.0;
/// The way to the top server leaves this room above it, for the name of the reply.
const NAME_ROOM: f64 = 1.5 * LINE;
/// How far a server's second aim lies below its centre, before scaling.
const LOW_AIM_DROP: f64 = 0.75 * server_paint::SERVER_HALF_SIZE;

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Lanes {
    /// For each seat, the way to each server. The customers without a seat use the last list.
    ways: Vec<Vec<Route>>,
}

impl Lanes {
    pub(super) fn to_ring(seats: &[Seat], ring: &Ring, count_corner: Rect, ring_area: Rect) -> Lanes {
        let mut customers: Vec<Terminal> = seats.iter().map(customer).collect();
        let servers: Vec<Terminal> = ring.seats().map(|center| server(center, ring.scale)).collect();

        let mut scenery = vec![Zone { area: count_corner, margin: TEXT_MARGIN }];
        scenery.extend(
            ring.seats().map(|center| timer_zone(center, ring.scale, DRAWING_MARGIN + PASSING_MARGIN)),
        );

        let area = Rect { top: ring_area.top + NAME_ROOM, height: ring_area.height - NAME_ROOM, ..ring_area };
        let mut lanes = Lanes::connecting(&customers, &servers, &scenery, area);

        // The second seat touches the top server. A reply from another server would end below that one if it aimed
        // at the face, so it ends below the name.
        if let Some(text) = seats.get(1).and_then(Seat::text_area) {
            customers[1].aims = vec![Point::new(text.center().x, text.bottom() + TEXT_MARGIN)];
            let obstacles = obstacles_for(1, &customers, &scenery);
            for (way, server) in lanes.ways[1].iter_mut().zip(&servers).skip(1) {
                *way = curves::best(&customers[1], server, &obstacles, area.grown(-TEXT_MARGIN));
            }
        }
        lanes
    }

    /// A request ends at the reply cache, because that is the first thing that it meets in a server.
    pub(super) fn to_caches(frame: &Frame, seats: &[Seat], table: &Table, table_area: Rect) -> Lanes {
        if seats.is_empty() {
            return Lanes::default();
        }

        let mut customers: Vec<Terminal> = seats.iter().map(customer).collect();
        if frame.clients.len() > seats.len() {
            let area = seats::area_of_unseated(seats);
            customers.push(Terminal {
                aims: vec![area.center()],
                zones: vec![Zone { area, margin: TEXT_MARGIN }],
            });
        }

        // A steep way that aimed at the cache itself would end beside another row.
        let x = table.rows.right() + LANE_OFFSET_AT_SERVER + message::RADIUS;
        let beside_caches = (0..frame.servers.len()).map(|nth| Point::new(x, table.row_y(nth)));
        let caches: Vec<Terminal> =
            beside_caches.map(|aim| Terminal { aims: vec![aim], zones: Vec::new() }).collect();

        let scenery = [Zone { area: table.rows, margin: TEXT_MARGIN }];
        Lanes::connecting(&customers, &caches, &scenery, table_area)
    }

    fn connecting(customers: &[Terminal], servers: &[Terminal], scenery: &[Zone], area: Rect) -> Lanes {
        let bounds = area.grown(-TEXT_MARGIN);

        let mut ways = Vec::new();
        for (seat, customer) in customers.iter().enumerate() {
            let obstacles = obstacles_for(seat, customers, scenery);
            ways.push(
                servers.iter().map(|server| curves::best(customer, server, &obstacles, bounds)).collect(),
            );
        }
        Lanes { ways }
    }

    /// The lane from a seat to the server of a row. `None` if the picture has no customers.
    pub(super) fn request(&self, seat: Option<usize>, row: usize) -> Option<Route> {
        Some(self.way(seat, row)?.shifted_right(LANE_OFFSET, LANE_OFFSET_AT_SERVER))
    }

    pub(super) fn reply(&self, seat: Option<usize>, row: usize) -> Option<Route> {
        Some(self.way(seat, row)?.reversed().shifted_right(LANE_OFFSET_AT_SERVER, LANE_OFFSET))
    }

    fn way(&self, seat: Option<usize>, row: usize) -> Option<&Route> {
        let from_seat = match seat {
            Some(nth) => self.ways.get(nth)?,
            None => self.ways.last()?,
        };
        from_seat.get(row)
    }
}

/// The scenery and the other customers.
fn obstacles_for(own_seat: usize, customers: &[Terminal], scenery: &[Zone]) -> Vec<Zone> {
    let mut obstacles = scenery.to_vec();
    for (seat, customer) in customers.iter().enumerate() {
        if seat != own_seat {
            obstacles.extend(customer.zones.iter().map(|zone| zone.widened(PASSING_MARGIN)));
        }
    }
    obstacles
}

fn customer(seat: &Seat) -> Terminal {
    let mut zones = vec![Zone { area: seat.face, margin: DRAWING_MARGIN }];
    zones.extend(seat.items_area().map(|area| Zone { area, margin: DRAWING_MARGIN }));
    zones.extend(seat.text_area().map(|area| Zone { area, margin: TEXT_MARGIN }));

    let mut aims = vec![seat.face.center()];
    aims.extend(seat.name.map(|name| name.center()));
    Terminal { aims, zones }
}

/// Customers mostly talk to the leader, so a way leaves room for the crown.
fn server(center: Point, scale: f64) -> Terminal {
    // From just above a server, a way has more room to turn if it aims low.
    let lower_half = Point::new(center.x, center.y + LOW_AIM_DROP * scale);
    let crown = Zone { area: server_paint::crown_area(center, scale), margin: DRAWING_MARGIN };
    Terminal { aims: vec![center, lower_half], zones: vec![timer_zone(center, scale, DRAWING_MARGIN), crown] }
}

/// A server with its timer, and a margin around that.
pub(super) fn timer_zone(center: Point, scale: f64, margin: f64) -> Zone {
    // A rounded square is a smaller square with its corner radius as a margin.
    let side = server_paint::TIMER_STRAIGHT_SIDE * scale;
    Zone { area: Rect::around(center, side, side), margin: TIMER_CORNER_RADIUS * scale + margin }
}
