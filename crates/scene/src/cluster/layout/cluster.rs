//! Places the servers of a cluster, on a ring or in two regions.

use model::ids::ServerId;
use model::sort::SortFew;

use super::{Form, Layout, STRIP_STEP};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::ring::Ring;

/// Below this scale, a server has no room for its letter.
const SERVER_SCALE_MIN: f64 = 0.45;

/// To make room, a ring shrinks from above and from the sides in steps of this length.
const SHRINK_STEP: f64 = 6.0;

/// The attempts to make room for strips, best first: their columns, and the shares of its radius and of its servers'
/// size that the ring keeps.
const ATTEMPTS: [(u8, f64, f64); 4] = [(3, 0.93, 1.0), (2, 0.8, 1.0), (2, 0.75, 0.82), (1, 0.75, 1.0)];

impl Layout {
    /// The largest ring that keeps clear of the customers and, if it `has_strips`, leaves room for those.
    pub(super) fn with_ring(self, ids: &[ServerId], has_strips: bool) -> Layout {
        let on = |ring: Ring| Layout {
            middle: ring.middle,
            ring: (ids.len() > 1).then_some(ring),
            scale: ring.scale,
            servers: ids.iter().enumerate().map(|(nth, id)| (*id, ring.seat(nth))).collect(),
            ..self.clone()
        };
        let is_clear = |it: &Layout| it.bodies().all(|body| it.reserved().all(|room| !room.overlaps(&body)));
        let rings = self.rings(ids.len(), has_strips, 1.0);
        let smallest = rings[rings.len() - 1];
        let plain = rings.into_iter().map(on).find(is_clear).unwrap_or_else(|| on(smallest));
        if !has_strips {
            return plain;
        }
        let radius = plain.ring.map_or(0.0, |ring| ring.radius);
        let attempt = |(columns, radius_share, size_share): (u8, f64, f64)| {
            let rings = self.rings(ids.len(), true, size_share).into_iter();
            let large = rings.filter(|ring| ring.radius >= radius_share * radius);
            large.map(on).filter(is_clear).find_map(|layout| layout.with_strips(columns))
        };
        ATTEMPTS.into_iter().find_map(attempt).unwrap_or(plain)
    }

    /// The rings that fit into the area, largest first. Their servers have at most this `share` of their usual size.
    fn rings(&self, servers: usize, has_strips: bool, share: f64) -> Vec<Ring> {
        // A phone has room for strips only beside the lower servers, and puts the others below.
        let margin = match self.form {
            Form::Wide | Form::Low if has_strips => 3.0 * STRIP_STEP + 4.0,
            Form::Narrow if has_strips => 54.0,
            _ => 0.0,
        };
        let scales = (SERVER_SCALE_MIN, share * self.form.server_scale());
        // Between two customers on a phone, the top server has no room for a shelf. A small ring can afford to move.
        let lowered =
            if self.form == Form::Narrow && self.clients.len() == 2 && servers <= 3 { 72.0 } else { 0.0 };
        let ring = |(down, inwards): (u8, u8)| {
            let top = lowered + SHRINK_STEP * f64::from(down);
            let area = Rect { top: self.area.top + top, height: self.area.height - top - 12.0, ..self.area };
            Ring::fit(servers, area, margin + SHRINK_STEP * f64::from(inwards), scales)
        };
        let steps = (0..14).flat_map(|down| (0..8).map(move |inwards| (down, inwards)));
        let mut rings: Vec<Ring> = steps.map(ring).collect();
        rings.sort_few_by_key(|ring| -(ring.radius as i64));
        rings
    }

    /// Two regions below the customers, with the `far` servers on the left. Each has two rows, which fill from the gap.
    pub(super) fn with_regions(self, ids: &[ServerId], far: &[ServerId]) -> Layout {
        let top = self.below_customers().top;
        let (mut left, right): (Vec<ServerId>, Vec<ServerId>) = ids.iter().partition(|id| far.contains(id));
        // The servers then stand clockwise, as on the ring.
        left.rotate_right(1);
        // A spare column holds the strips or a shelf.
        let columns = [&left, &right].map(|group| group.len().div_ceil(2).max(2) as f64);
        let gap = if self.form.is_small() { 62.0 } else { 110.0 };
        let width = ((self.area.width - 8.0 - gap) / (columns[0] + columns[1])).min(140.0);
        // The regions' names stand below them.
        let height = self.area.bottom() - top - 26.0;
        let scale = self.form.server_scale().min(width / 104.0).min(height / 300.0).max(SERVER_SCALE_MIN);
        let middle =
            Point::new(self.area.center().x + width * (columns[0] - columns[1]) / 2.0, top + height / 2.0);
        let mut servers = Vec::new();
        let mut floors = Vec::new();
        for ((group, columns), side) in [left, right].iter().zip(columns).zip([-1.0, 1.0]) {
            let x = |column: f64| middle.x + side * (gap / 2.0 + width * column);
            floors.push(Rect::around(Point::new(x(columns / 2.0), middle.y), width * columns, height));
            for (nth, id) in group.iter().enumerate() {
                // The bottom row fills first, so that the top row has room beside a crown.
                let column = nth / 2;
                let is_top = nth == 0 || nth > 1 && nth % 2 == 1;
                let y = if is_top { top + 74.0 * scale } else { top + height / 2.0 + 68.0 * scale };
                servers.push((*id, Point::new(x(column as f64 + 0.5), y)));
            }
        }
        servers.sort_few_by_key(|(id, _)| *id);
        let plain = Layout { middle, scale, servers, regions: Some([floors[0], floors[1]]), ..self };
        [2, 1].into_iter().find_map(|columns| plain.clone().with_strips(columns)).unwrap_or(plain)
    }
}
