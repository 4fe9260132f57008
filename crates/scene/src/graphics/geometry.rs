//! Points, rectangles and routes in the coordinates of the stage, shared by the layout and all shapes.

/// A point or a vector in the view box. `x` grows to the right, and `y` grows downwards.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

impl Point {
    pub const fn new(x: f64, y: f64) -> Point {
        Point { x, y }
    }

    /// The attribute `viewBox` of a picture of this size.
    pub fn view_box(self) -> String {
        format!("0 0 {} {}", self.x, self.y)
    }

    pub(crate) fn plus(self, direction: Point, length: f64) -> Point {
        Point::new(self.x + direction.x * length, self.y + direction.y * length)
    }

    pub(crate) fn scaled(self, factor: f64) -> Point {
        Point::new(self.x * factor, self.y * factor)
    }

    pub(crate) fn vector_to(self, other: Point) -> Point {
        Point::new(other.x - self.x, other.y - self.y)
    }

    /// The dot product. It is positive if two vectors point the same way.
    pub fn dot(self, other: Point) -> f64 {
        self.x * other.x + self.y * other.y
    }

    pub(crate) fn middle(self, other: Point) -> Point {
        Point::new((self.x + other.x) / 2.0, (self.y + other.y) / 2.0)
    }

    pub fn distance(self, other: Point) -> f64 {
        // `hypot` is much slower, because it guards against an overflow that pixels cannot cause.
        let (x, y) = (self.x - other.x, self.y - other.y);
        (x * x + y * y).sqrt()
    }

    /// The unit vector towards another point. It points to the right if the two points are equal.
    pub fn direction_to(self, other: Point) -> Point {
        let distance = self.distance(other);
        if distance == 0.0 {
            return Point::new(1.0, 0.0);
        }
        Point::new((other.x - self.x) / distance, (other.y - self.y) / distance)
    }

    /// The direction towards another point, in degrees clockwise from the x-axis.
    pub(crate) fn heading_to(self, other: Point) -> f64 {
        (other.y - self.y).atan2(other.x - self.x).to_degrees()
    }

    /// The vector turned clockwise by 90 degrees.
    pub(crate) fn perpendicular(self) -> Point {
        Point::new(-self.y, self.x)
    }
}

/// A rectangle within the picture.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rect {
    pub left: f64,
    pub top: f64,
    pub width: f64,
    pub height: f64,
}

impl Rect {
    pub fn around(center: Point, width: f64, height: f64) -> Rect {
        Rect { left: center.x - width / 2.0, top: center.y - height / 2.0, width, height }
    }

    pub fn right(&self) -> f64 {
        self.left + self.width
    }

    pub fn bottom(&self) -> f64 {
        self.top + self.height
    }

    pub fn center(&self) -> Point {
        self.at(0.5, 0.5)
    }

    pub(crate) fn shorter_side(&self) -> f64 {
        self.width.min(self.height)
    }

    /// The rectangle with a margin on every side.
    pub(crate) fn grown(&self, margin: f64) -> Rect {
        Rect::around(self.center(), self.width + 2.0 * margin, self.height + 2.0 * margin)
    }

    /// The distance from a point to the nearest edge, or 0 for a point inside.
    pub fn distance(&self, at: Point) -> f64 {
        at.distance(Point::new(at.x.clamp(self.left, self.right()), at.y.clamp(self.top, self.bottom())))
    }

    pub(crate) fn overlaps(&self, other: &Rect) -> bool {
        self.left < other.left + other.width
            && other.left < self.left + self.width
            && self.top < other.top + other.height
            && other.top < self.top + self.height
    }

    /// Whether the straight line between two points passes through: their bounding box overlaps this rectangle, and its
    /// corners lie on both sides of the line.
    pub(crate) fn is_crossed(&self, from: Point, to: Point) -> bool {
        let bounds = Rect::around(from.middle(to), (to.x - from.x).abs(), (to.y - from.y).abs());
        let is_left = |at: Point| (to.x - from.x) * (at.y - from.y) < (to.y - from.y) * (at.x - from.x);
        let sides = [(0.0, 0.0), (1.0, 0.0), (0.0, 1.0), (1.0, 1.0)].map(|(x, y)| is_left(self.at(x, y)));
        self.overlaps(&bounds) && sides.contains(&true) && sides.contains(&false)
    }

    /// The point at these fractions of the width and the height.
    pub fn at(&self, x: f64, y: f64) -> Point {
        Point::new(self.left + x * self.width, self.top + y * self.height)
    }
}

/// The route between two endpoints: a quadratic Bézier curve, which is straight unless something is
/// in the way.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Route {
    pub start: Point,
    /// The control point of the curve.
    pub control: Point,
    pub end: Point,
}

impl Route {
    pub(crate) fn straight(start: Point, end: Point) -> Route {
        Route { start, control: start.middle(end), end }
    }

    pub(crate) fn reversed(&self) -> Route {
        Route { start: self.end, control: self.control, end: self.start }
    }

    /// A nearly parallel route, at these distances to the right of the direction of travel.
    pub(crate) fn shifted_right(&self, at_start: f64, at_end: f64) -> Route {
        let right_at_start = self.start.direction_to(self.control).perpendicular();
        let right_at_end = self.control.direction_to(self.end).perpendicular();

        // The control point moves to where the two shifted tangents meet.
        let mitre = at_start.midpoint(at_end) / (1.0 + right_at_start.dot(right_at_end));
        Route {
            start: self.start.plus(right_at_start, at_start),
            control: self.control.plus(right_at_start, mitre).plus(right_at_end, mitre),
            end: self.end.plus(right_at_end, at_end),
        }
    }

    /// The point at a fraction of the route, from 0 to 1.
    pub fn at(&self, fraction: f64) -> Point {
        let rest = 1.0 - fraction;
        let mix = |start: f64, control: f64, end: f64| {
            rest * rest * start + 2.0 * rest * fraction * control + fraction * fraction * end
        };
        Point::new(
            mix(self.start.x, self.control.x, self.end.x),
            mix(self.start.y, self.control.y, self.end.y),
        )
    }

    /// The direction of travel at a fraction of the route, in degrees clockwise from the x-axis.
    pub fn heading(&self, fraction: f64) -> f64 {
        self.at(fraction - 0.01).heading_to(self.at(fraction + 0.01))
    }

    /// The radius of its tightest bend. It is infinite for a straight route.
    pub(crate) fn tightest_radius(&self) -> f64 {
        let first_leg = self.start.vector_to(self.control);
        let second_leg = self.control.vector_to(self.end);
        let change = first_leg.vector_to(second_leg);
        let cross = first_leg.perpendicular().dot(second_leg).abs();
        if cross == 0.0 {
            return f64::INFINITY;
        }

        // The tangent t goes evenly from one leg to the other. The radius is 2|t|³ / cross, so it is smallest with t.
        let fraction = (-first_leg.dot(change) / change.dot(change)).clamp(0.0, 1.0);
        let shortest = first_leg.plus(change, fraction).distance(Point::default());
        2.0 * shortest * shortest * shortest / cross
    }

    /// The route as a path of straight segments.
    pub fn points(&self) -> Vec<Point> {
        let segments = if self.control.distance(self.start.middle(self.end)) < 1.0 { 1 } else { 16 };
        (0..=segments).map(|nth| self.at(f64::from(nth) / f64::from(segments))).collect()
    }
}

/// The fractions from 0 to 1 that divide something into equal pieces.
pub fn fractions(pieces: u8) -> impl Iterator<Item = f64> {
    (0..=pieces).map(move |nth| f64::from(nth) / f64::from(pieces))
}

pub fn length(path: &[Point]) -> f64 {
    path.windows(2).map(|pair| pair[0].distance(pair[1])).sum()
}

/// The point at a fraction of a path's length.
pub fn along(path: &[Point], fraction: f64) -> Point {
    let mut rest = fraction * length(path);
    for pair in path.windows(2) {
        let length = pair[0].distance(pair[1]);
        if rest <= length {
            return pair[0].plus(pair[0].direction_to(pair[1]), rest);
        }
        rest -= length;
    }
    path.last().copied().unwrap_or_default()
}

/// Rounds the corners of a path, and keeps its ends. A path without a corner stays as it is.
pub(crate) fn rounded(path: Vec<Point>) -> Vec<Point> {
    /// The cosine of 20 degrees. A sharper turn is a corner.
    const CORNER_COSINE: f64 = 0.94;
    const PIECES: u8 = 32;
    const PASSES: usize = 6;

    let has_corner = path
        .array_windows()
        .any(|[from, via, to]| from.direction_to(*via).dot(via.direction_to(*to)) < CORNER_COSINE);
    if !has_corner {
        return path;
    }

    // Each pass moves every inner point halfway to the middle of its neighbours.
    let mut points: Vec<Point> = fractions(PIECES).map(|fraction| along(&path, fraction)).collect();
    for _ in 0..PASSES {
        for nth in 1..points.len() - 1 {
            points[nth] = points[nth].middle(points[nth - 1].middle(points[nth + 1]));
        }
    }
    points
}
