//! The places of the customers: in the corner above the ring or, without a ring, beside the reply caches.
//!
//! ```text
//!   name below           name beside           face only
//! ┌───────────┐       ┌──────┬────────┐        ┌──────┐
//! │   face    │       │ face │ name   │        │ face │ • hand
//! │   name    │       │      │ status │        └──────┘
//! │  status   │ •     └──────┴────────┘
//! └───────────┘ hand             • hand
//! ```

use model::frame::Frame;
use model::ids::{ClientId, Endpoint};

use super::layout::RaftLayout;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::LINE;

/// The size of a seat with the name below the face. Two seats that share a corner may be narrower.
pub const WIDTH: f64 = 108.0;
pub const WIDTH_MIN: f64 = 80.0;
const HEIGHT: f64 = 108.0;
/// The space between the seats of a column.
const SEAT_GAP: f64 = 4.0;

/// The size of the face in a low corner.
const SMALL_FACE_WIDTH: f64 = 48.0;
const SMALL_FACE_HEIGHT: f64 = 50.0;

/// The space between a face and its name.
const NAME_GAP: f64 = 3.0;
/// A name beside a face begins this far below the top, and needs more than this width.
const NAME_DROP: f64 = 4.0;
const NAME_WIDTH_MIN: f64 = 70.0;

/// The width of the page's menu of customers, with a name and without one.
const CHOICE_WIDTH: f64 = 94.0;
const NAMELESS_CHOICE_WIDTH: f64 = 32.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Seat {
    pub area: Rect,
    pub(super) face: Rect,
    /// The line for the name, if there is room for it. The status follows on the next line.
    pub(super) name: Option<Rect>,
    /// Where the customer's messages start and end. It is far enough outside that a message covers no text.
    pub(super) hand: Point,
}

impl Seat {
    /// Where the page offers to choose another customer: over the name, or else below the face.
    pub fn choice(&self) -> Rect {
        let Some(name) = self.name else {
            return Rect { top: self.face.bottom(), height: LINE, width: NAMELESS_CHOICE_WIDTH, ..self.face };
        };
        if self.has_name_below() { name } else { Rect { width: CHOICE_WIDTH, ..name } }
    }

    pub(super) fn has_name_below(&self) -> bool {
        self.name.is_some_and(|name| name.top > self.face.bottom())
    }

    /// The lines of the name and the status.
    pub(super) fn text_area(&self) -> Option<Rect> {
        Some(Rect { height: 2.0 * LINE, ..self.name? })
    }

    fn with_name_below(area: Rect, hand: Point) -> Seat {
        let face_size = area.height - 2.0 * LINE - NAME_GAP;
        let face_center = Point::new(area.center().x, area.top + face_size / 2.0);
        let face = Rect::around(face_center, face_size, face_size);
        let name = Rect { top: face.bottom() + NAME_GAP, height: LINE, ..area };
        Seat { area, face, name: Some(name), hand }
    }

    fn in_low_corner(area: Rect) -> Seat {
        let face = Rect { width: SMALL_FACE_WIDTH, height: SMALL_FACE_HEIGHT, ..area };
        let name_width = area.width - (face.width + NAME_GAP);
        if name_width <= NAME_WIDTH_MIN {
            let beside_face = Point::new(area.right() + 14.0, area.top + 16.0);
            return Seat { area, face, name: None, hand: beside_face };
        }

        let name = Rect {
            left: face.right() + NAME_GAP,
            top: area.top + NAME_DROP,
            width: name_width,
            height: LINE,
        };
        let below_status = Point::new(area.right() - 44.0, area.bottom() + 10.0);
        Seat { area, face, name: Some(name), hand: below_status }
    }
}

/// A low corner seats one customer, and a high one up to two.
pub fn in_corner(corner: Rect, customers: usize) -> Vec<Seat> {
    if customers == 0 {
        return Vec::new();
    }
    if corner.height < HEIGHT {
        return vec![Seat::in_low_corner(corner)];
    }

    if customers == 1 {
        let area = Rect { width: WIDTH, ..corner };
        let beside_name = Point::new(area.right() + 24.0, area.top + 88.0);
        return vec![Seat::with_name_below(area, beside_name)];
    }

    // Both hands are below the second seat, because a server stands below the first.
    let first = Rect { width: corner.width / 2.0, ..corner };
    let second = Rect { left: first.right(), ..first };
    let hand_y = corner.bottom() + LINE;
    vec![
        Seat::with_name_below(first, Point::new(second.left + 10.0, hand_y)),
        Seat::with_name_below(second, Point::new(second.center().x, hand_y)),
    ]
}

/// As many seats as fit in a column at the right edge of an area.
pub fn in_column(area: Rect, customers: usize) -> Vec<Seat> {
    // The column is centred, and needs a line above it for the customers without a seat.
    let capacity = ((area.height - 2.0 * LINE) / HEIGHT) as usize;
    let count = customers.min(capacity.max(1));
    let column_top = area.center().y - HEIGHT * count as f64 / 2.0;
    let left = area.right() - WIDTH;

    let mut seats = Vec::new();
    for nth in 0..count {
        let top = column_top + HEIGHT * nth as f64;
        let seat_area = Rect { left, top, width: WIDTH, height: HEIGHT - SEAT_GAP };
        let left_of_face = Point::new(left - 15.0, top + 34.0);
        seats.push(Seat::with_name_below(seat_area, left_of_face));
    }
    seats
}

/// The place above a column that stands for all customers without a seat.
pub fn place_of_unseated(column: &[Seat]) -> Point {
    let first = column[0].area;
    Point::new(first.center().x, first.top - LINE / 2.0)
}

/// The first customers with their seats. The chosen one, or else the one of the step, takes the last seat if he has
/// none.
pub fn seated(frame: &Frame, layout: &RaftLayout) -> Vec<(ClientId, Seat)> {
    let mut ids: Vec<ClientId> = (1..=layout.seats.len() as u8).map(ClientId::of_customer).collect();

    let mut must_be_seen = std::iter::once(layout.customer).chain(customer_of_step(frame));
    if let Some(unseated) = must_be_seen.find(|id| !ids.contains(id))
        && let Some(last) = ids.last_mut()
    {
        *last = unseated;
    }

    ids.into_iter().zip(layout.seats.iter().copied()).collect()
}

fn customer_of_step(frame: &Frame) -> Option<ClientId> {
    let step = frame.step.as_ref()?;
    if let Some(arrival) = step.arrival {
        for end in [arrival.from, arrival.to] {
            if let Endpoint::Client(id) = end {
                return Some(id);
            }
        }
    }
    step.line.client
}
