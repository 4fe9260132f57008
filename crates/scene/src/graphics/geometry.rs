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

    pub(crate) fn plus(self, direction: Point, length: f64) -> Point {
        Point::new(self.x + direction.x * length, self.y + direction.y * length)
    }

    pub(crate) fn middle(self, other: Point) -> Point {
        Point::new((self.x + other.x) / 2.0, (self.y + other.y) / 2.0)
    }

    pub fn distance(self, other: Point) -> f64 {
        (self.x - other.x).hypot(self.y - other.y)
    }

    /// The unit vector towards another point. It points to the right if the two points are equal.
    pub fn direction_to(self, other: Point) -> Point {
        let distance = self.distance(other);
        if distance == 0.0 {
            return Point::new(1.0, 0.0);
        }
        Point::new((other.x - self.x) / distance, (other.y - self.y) / distance)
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

    pub fn overlaps(&self, other: &Rect) -> bool {
        self.left < other.left + other.width
            && other.left < self.left + self.width
            && self.top < other.top + other.height
            && other.top < self.top + self.height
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
        let (before, after) = (self.at(fraction - 0.01), self.at(fraction + 0.01));
        (after.y - before.y).atan2(after.x - before.x).to_degrees()
    }
}
