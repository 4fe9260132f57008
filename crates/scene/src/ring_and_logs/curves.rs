//! Finds one smooth curve between two things, which avoids everything else as well as it can.
//!
//! ```text
//!  ┌─────┐ start
//!  │ aim ·╲╲      obstacle     end ┌─────┐
//!  └─────┘  ╲ ╰──────────────────→ · aim │
//!             ╲      ╌ ╌ ╌ ╌       └─────┘
//!             control
//! ```
//!
//! Each end lies on the line from its *aim* to the control point, so an arrow along the curve points at the aim. The
//! control point thus decides the whole curve. [`best`] tries a grid of them, and takes the curve that costs least.

use crate::graphics::geometry::{Point, Rect, Route, fractions};

/// The control points lie at these fractions of the line between the aims, and up to this many steps to either side.
const CONTROL_FRACTIONS: [f64; 7] = [0.5, 0.35, 0.65, 0.2, 0.8, 0.95, 1.1];
const SIDE_STEP: f64 = 14.0;
const SIDE_STEPS_MAX: i32 = 14;
/// A curve is measured in this many pieces.
const PIECES: u8 = 16;

/// A shorter curve hides behind its message, and a tighter bend looks like a corner.
const LENGTH_WANTED: f64 = 54.0;
const BEND_RADIUS_WANTED: f64 = 28.0;
/// A curve that starts closer than this to an obstacle seems to belong to that.
const START_ROOM_WANTED: f64 = 14.0;

// A curve costs 1 for each unit by which its control point lies off the straight line. Its faults add to that. They
// are squared, so that several small ones are preferred to a large one.

/// For the depth inside an obstacle, along each unit of the curve.
const DEPTH_COST: f64 = 0.1;
/// For what the curve lacks of the wanted length, radius and room at its start.
const SHORTNESS_COST: f64 = 1.5;
const TIGHTNESS_COST: f64 = 2.0;
const CROWDING_COST: f64 = 0.6;
/// For each end that does not use its first aim.
const OTHER_AIM_COST: f64 = 60.0;

/// A rectangle, and the margin that a curve should keep from it.
#[derive(Clone, Copy)]
pub(super) struct Zone {
    pub area: Rect,
    pub margin: f64,
}

/// The thing at one end of a curve.
pub(super) struct Terminal {
    /// The curve points at one of these, preferably the first.
    pub aims: Vec<Point>,
    /// The curve ends at the edge of these.
    pub zones: Vec<Zone>,
}

impl Zone {
    pub(super) fn widened(&self, extra: f64) -> Zone {
        Zone { area: self.area, margin: self.margin + extra }
    }

    /// How far a point lies within the margin, or 0.
    pub(super) fn depth(&self, at: Point) -> f64 {
        (self.margin - self.area.distance(at)).max(0.0)
    }
}

impl Terminal {
    /// Where the line from an aim towards a point leaves the zones.
    fn exit(&self, aim: Point, target: Point) -> Point {
        let direction = aim.direction_to(target);
        let mut at = aim;
        loop {
            // The edge is at least as far away as the point is deep.
            let depth = greatest_depth(&self.zones, at);
            if depth == 0.0 {
                return at;
            }
            at = at.plus(direction, depth.max(1.0));
        }
    }
}

/// The cheapest curve. Leaving the `bounds` costs as much as entering an obstacle.
pub(super) fn best(from: &Terminal, to: &Terminal, obstacles: &[Zone], bounds: Rect) -> Route {
    // A straight line remains if the terminals overlap so much that no curve is valid.
    let straight = Route::straight(from.aims[0], to.aims[0]);
    let mut search = Search { from, to, obstacles, bounds, best: straight, best_cost: f64::INFINITY };

    for (from_rank, &from) in from.aims.iter().enumerate() {
        for (to_rank, &to) in to.aims.iter().enumerate() {
            search.try_aims(Aims { from, to }, OTHER_AIM_COST * (from_rank + to_rank) as f64);
        }
    }
    search.best
}

#[derive(Clone, Copy)]
struct Aims {
    from: Point,
    to: Point,
}

struct Search<'a> {
    from: &'a Terminal,
    to: &'a Terminal,
    obstacles: &'a [Zone],
    bounds: Rect,
    best: Route,
    best_cost: f64,
}

impl Search<'_> {
    /// Tries the straight line between the aims, and then ever wider bends to both sides.
    fn try_aims(&mut self, aims: Aims, aim_cost: f64) {
        let between_edges = self.from.exit(aims.from, aims.to).middle(self.to.exit(aims.to, aims.from));
        self.try_control(aims, between_edges, aim_cost);

        let ahead = aims.from.vector_to(aims.to);
        let right = aims.from.direction_to(aims.to).perpendicular();
        for steps in 1..=SIDE_STEPS_MAX {
            let aside = SIDE_STEP * f64::from(steps);
            if aim_cost + aside >= self.best_cost {
                return;
            }
            for fraction in CONTROL_FRACTIONS {
                let on_line = aims.from.plus(ahead, fraction);
                self.try_control(aims, on_line.plus(right, aside), aim_cost + aside);
                self.try_control(aims, on_line.plus(right, -aside), aim_cost + aside);
            }
        }
    }

    /// Keeps the curve of this control point if it is the cheapest so far.
    fn try_control(&mut self, aims: Aims, control: Point, base_cost: f64) {
        let Some(curve) = self.curve(aims, control) else { return };

        let mut cost = base_cost + self.shape_cost(curve);
        let mut previous = curve.start;
        for at in fractions(PIECES).skip(1).map(|fraction| curve.at(fraction)) {
            let depth = self.depth(previous.middle(at));
            cost += DEPTH_COST * depth * depth * previous.distance(at);
            if cost >= self.best_cost {
                return;
            }
            previous = at;
        }

        self.best = curve;
        self.best_cost = cost;
    }

    /// The cost of being too short, too tightly bent, or too crowded at the start.
    fn shape_cost(&self, curve: Route) -> f64 {
        let shortness = (LENGTH_WANTED - curve.start.distance(curve.end)).max(0.0);
        let tightness = (BEND_RADIUS_WANTED - curve.tightest_radius()).max(0.0);
        let around_start =
            self.obstacles.iter().map(|zone| zone.widened(START_ROOM_WANTED).depth(curve.start));
        let crowding = around_start.fold(0.0, f64::max);

        SHORTNESS_COST * shortness * shortness
            + TIGHTNESS_COST * tightness * tightness
            + CROWDING_COST * crowding * crowding
    }

    /// `None` if the control point lies inside a terminal, where the curve would double back.
    fn curve(&self, aims: Aims, control: Point) -> Option<Route> {
        if greatest_depth(&self.from.zones, control) > 0.0 || greatest_depth(&self.to.zones, control) > 0.0 {
            return None;
        }
        Some(Route {
            start: self.from.exit(aims.from, control),
            control,
            end: self.to.exit(aims.to, control),
        })
    }

    fn depth(&self, at: Point) -> f64 {
        let in_zones = f64::max(greatest_depth(self.obstacles, at), greatest_depth(&self.from.zones, at));
        in_zones.max(self.bounds.distance(at))
    }
}

fn greatest_depth(zones: &[Zone], at: Point) -> f64 {
    zones.iter().map(|zone| zone.depth(at)).fold(0.0, f64::max)
}
