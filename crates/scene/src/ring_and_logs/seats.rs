//! The places of the customers: in the corner above the ring or, without a ring, beside the reply caches.
//!
//! ```text
//!     name below           name beside        face only
//! ┌─────┬──────┬─────┐  ┌──────┬────────┐     ┌──────┐
//! │     │ face │items│  │ face │ name   │     │ face │
//! ├─────┴──────┴─────┤  │      │ status │     └──────┘
//! │       name       │  └──────┴────────┘
//! │      status      │
//! └──────────────────┘
//! ```

use model::frame::Frame;
use model::ids::{ClientId, Endpoint};

use super::layout::RaftLayout;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::LINE;

/// The size of a seat with the name below the face. Two seats that share a corner may be narrower.
pub(super) const WIDTH: f64 = 108.0;
pub(super) const WIDTH_MIN: f64 = 80.0;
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

/// The figure is narrower than its square, so the column of items can overlap that.
const ITEMS_WIDTH: f64 = 26.0;
const ITEMS_OVERLAP: f64 = 7.0;

/// The width of the page's menu of customers, with a name and without one.
const CHOICE_WIDTH: f64 = 94.0;
const NAMELESS_CHOICE_WIDTH: f64 = 32.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Seat {
    pub area: Rect,
    pub(super) face: Rect,
    /// The line for the name, if there is room for it. The status follows on the next line.
    pub(super) name: Option<Rect>,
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

    /// The column for the customer's items. A name beside the face leaves no room for it.
    pub(super) fn items_area(&self) -> Option<Rect> {
        if !self.has_name_below() {
            return None;
        }
        Some(Rect { left: self.face.right() - ITEMS_OVERLAP, width: ITEMS_WIDTH, ..self.face })
    }

    fn with_name_below(area: Rect) -> Seat {
        let face_size = area.height - 2.0 * LINE - NAME_GAP;
        let face_center = Point::new(area.center().x, area.top + face_size / 2.0);
        let face = Rect::around(face_center, face_size, face_size);
        let name = Rect { top: face.bottom() + NAME_GAP, height: LINE, ..area };
        Seat { area, face, name: Some(name) }
    }

    fn in_low_corner(area: Rect) -> Seat {
        let face = Rect { width: SMALL_FACE_WIDTH, height: SMALL_FACE_HEIGHT, ..area };
        let name_width = area.width - (face.width + NAME_GAP);
        if name_width <= NAME_WIDTH_MIN {
            return Seat { area, face, name: None };
        }

        let name = Rect {
            left: face.right() + NAME_GAP,
            top: area.top + NAME_DROP,
            width: name_width,
            height: LINE,
        };
        Seat { area, face, name: Some(name) }
    }
}

/// A low corner seats one customer, and a high one up to two.
pub(super) fn in_corner(corner: Rect, customers: usize) -> Vec<Seat> {
    if customers == 0 {
        return Vec::new();
    }
    if corner.height < HEIGHT {
        return vec![Seat::in_low_corner(corner)];
    }

    if customers == 1 {
        return vec![Seat::with_name_below(Rect { width: WIDTH, ..corner })];
    }

    let first = Rect { width: corner.width / 2.0, ..corner };
    let second = Rect { left: first.right(), ..first };
    vec![Seat::with_name_below(first), Seat::with_name_below(second)]
}

/// As many seats as fit in a column at the right edge of an area.
pub(super) fn in_column(area: Rect, customers: usize) -> Vec<Seat> {
    // The column is centred, and needs a line above it for the customers without a seat.
    let capacity = ((area.height - 2.0 * LINE) / HEIGHT) as usize;
    let count = customers.min(capacity.max(1));
    let column_top = area.center().y - HEIGHT * count as f64 / 2.0;
    let left = area.right() - WIDTH;

    let mut seats = Vec::new();
    for nth in 0..count {
        let top = column_top + HEIGHT * nth as f64;
        let seat_area = Rect { left, top, width: WIDTH, height: HEIGHT - SEAT_GAP };
        seats.push(Seat::with_name_below(seat_area));
    }
    seats
}

/// The line above a column that stands for all customers without a seat.
pub(super) fn area_of_unseated(column: &[Seat]) -> Rect {
    let first = column[0].area;
    Rect { top: first.top - LINE, height: LINE, ..first }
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
