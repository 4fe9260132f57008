//! The places of the customers: in the corner above the ring or, without a ring, beside the reply caches.

use model::frame::Frame;
use model::ids::{ClientId, Endpoint};

use super::layout::RaftLayout;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::LINE;

/// The size of a face with two lines below it.
pub const WIDTH: f64 = 108.0;
const HEIGHT: f64 = 108.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Seat {
    pub area: Rect,
    pub(super) face: Rect,
    /// The line for the name, if there is room for it. The state follows below.
    pub(super) name: Option<Rect>,
    /// Where the customer's messages start and end.
    pub(super) hand: Point,
}

impl Seat {
    /// Where the page offers to choose another customer: over the name, or else below the face.
    pub fn choice(&self) -> Rect {
        match self.name {
            Some(name) if name.top < self.face.bottom() => Rect { width: 94.0, ..name },
            Some(name) => name,
            None => Rect { top: self.face.bottom(), height: LINE, width: 32.0, ..self.face },
        }
    }

    fn with_name_below(area: Rect, hand: Point) -> Seat {
        let height = area.height - 2.0 * LINE - 3.0;
        let face = Rect::around(Point::new(area.center().x, area.top + height / 2.0), height, height);
        Seat { area, face, name: Some(Rect { top: face.bottom() + 3.0, height: LINE, ..area }), hand }
    }
}

pub(super) fn in_corner(corner: Rect, customers: usize) -> Vec<Seat> {
    let below = |x: f64| Point::new(x, corner.bottom() + 19.0);
    match customers {
        0 => Vec::new(),
        _ if corner.height < HEIGHT => {
            let face = Rect { width: 48.0, height: 50.0, ..corner };
            let name = Rect {
                left: face.right() + 3.0,
                top: corner.top + 4.0,
                width: corner.width - 51.0,
                height: LINE,
            };
            let name = Some(name).filter(|name| name.width > 70.0);
            let hand = if name.is_some() {
                Point::new(corner.right() - 44.0, corner.bottom() + 10.0)
            } else {
                Point::new(corner.right() + 14.0, corner.top + 16.0)
            };
            vec![Seat { area: corner, face, name, hand }]
        }
        1 => vec![Seat::with_name_below(
            Rect { width: WIDTH, ..corner },
            Point::new(corner.left + WIDTH + 24.0, corner.top + 88.0),
        )],
        _ => {
            let first = Rect { width: corner.width / 2.0, ..corner };
            let second = Rect { left: first.right(), ..first };
            vec![
                Seat::with_name_below(first, below(first.right() + 10.0)),
                Seat::with_name_below(second, below(second.center().x)),
            ]
        }
    }
}

/// A column at the right edge of an area.
pub(super) fn in_column(area: Rect, customers: usize) -> Vec<Seat> {
    let count = customers.min((((area.height - 2.0 * LINE) / HEIGHT) as usize).max(1));
    let top = area.center().y - HEIGHT * count as f64 / 2.0;
    let seat = |nth: usize| {
        let area = Rect {
            left: area.right() - WIDTH,
            top: top + HEIGHT * nth as f64,
            width: WIDTH,
            height: HEIGHT - 4.0,
        };
        Seat::with_name_below(area, Point::new(area.left - 15.0, area.top + 34.0))
    };
    (0..count).map(seat).collect()
}

/// The first customers with their seats. The chosen one, or else the one of the step, takes the last seat if he has
/// none.
pub fn seated(frame: &Frame, layout: &RaftLayout) -> Vec<(ClientId, Seat)> {
    let mut ids: Vec<ClientId> = (1..=layout.seats.len() as u8).map(ClientId::of_customer).collect();
    let standing = std::iter::once(layout.customer).chain(of_step(frame)).find(|id| !ids.contains(id));
    if let Some((last, standing)) = ids.last_mut().zip(standing) {
        *last = standing;
    }
    ids.into_iter().zip(layout.seats.iter().copied()).collect()
}

fn of_step(frame: &Frame) -> Option<ClientId> {
    let as_client = |endpoint| if let Endpoint::Client(id) = endpoint { Some(id) } else { None };
    let step = frame.step.as_ref()?;
    step.arrival.and_then(|it| as_client(it.from).or(as_client(it.to))).or(step.line.client)
}
