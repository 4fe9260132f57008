//! Seats the customers: two in the top corners, or a crowd beside the servers.

use model::frame::{DETAILED_CLIENTS_MAX, Frame};
use model::ids::ClientId;

use super::form::{Form, WORLD_LINES};
use crate::graphics::geometry::{Point, Rect};

/// A crowd forms columns of this length in a wide picture, and rows in a narrow one.
const CROWD_COLUMN: usize = 5;
const CROWD_ROW: usize = 10;
const CROWD_STEP: Point = Point::new(48.0, 52.0);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CustomerStyle {
    /// Name and balance below the face, and the items beside it.
    Corner,
    /// The same for a phone.
    SmallCorner,
    /// Only a number and status symbols.
    Crowd,
}

/// The position of a customer.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Seat {
    pub style: CustomerStyle,
    /// The outer top corner of the drawing. For [`CustomerStyle::Crowd`], the centre of the disc.
    pub corner: Point,
    /// The customer's hand, at which messages start and end.
    pub anchor: Point,
    /// 1 if the customer faces right, and -1 for the mirror image.
    pub facing: f64,
    /// A phone omits the name of a lone customer.
    pub has_name: bool,
}

impl Seat {
    /// The areas that servers and their strips must leave free: the figure with its texts, the hand, and the speech bubble.
    pub(super) fn room(&self) -> Vec<Rect> {
        let hand = self.facing * (self.anchor.x - self.corner.x) + 16.0;
        let sizes = match (self.style, self.has_name) {
            (CustomerStyle::Crowd, _) => return vec![Rect::around(self.corner, 36.0, 64.0)],
            (CustomerStyle::Corner, _) => [(128.0, 138.0), (hand, 92.0), (250.0, 38.0)],
            (CustomerStyle::SmallCorner, true) => [(98.0, 100.0), (hand, 68.0), (196.0, 34.0)],
            (CustomerStyle::SmallCorner, false) => [(98.0, 82.0), (hand, 68.0), (158.0, 34.0)],
        };
        let left = |width: f64| self.corner.x.min(self.corner.x + self.facing * width);
        sizes.map(|(width, height)| Rect { left: left(width), top: self.corner.y, width, height }).to_vec()
    }
}

/// The customers that the picture shows. If there are three to five, it shows Cheolsu and the one named last.
pub fn seated_customers(frame: &Frame) -> Vec<ClientId> {
    let all: Vec<ClientId> = frame.clients.iter().map(|client| client.id).collect();
    if !(3..=DETAILED_CLIENTS_MAX).contains(&all.len()) {
        return all;
    }
    let harmed = frame.clients.iter().filter(|client| client.account.has_violation).map(|client| client.id);
    let lines = frame.episode.iter().flat_map(|episode| episode.lines.iter().rev());
    let longest_log = frame.servers.iter().max_by_key(|server| server.last_index).map(|server| &server.log);
    let buyers = longest_log.into_iter().flatten().rev().filter(|entry| entry.item.is_some());
    let mut named = lines
        .filter_map(|line| line.fact.client())
        .chain(harmed)
        .chain(buyers.filter_map(|entry| entry.client));
    vec![all[0], named.find(|id| all[1..].contains(id)).unwrap_or(all[1])]
}

/// The seats of this many customers in a picture of this size, and the area that is left for the servers.
pub(super) fn seats(form: Form, size: Point, count: usize) -> (Vec<Seat>, Rect) {
    let whole = Rect { left: 0.0, top: 0.0, width: size.x, height: size.y };
    if count > DETAILED_CLIENTS_MAX {
        return crowd(form, whole, count);
    }
    let (style, corner, hand) = match form {
        Form::Wide | Form::Low => (CustomerStyle::Corner, Point::new(10.0, 6.0), Point::new(180.0, 70.0)),
        Form::World => (CustomerStyle::Corner, Point::new(16.0, 8.0), Point::new(180.0, 70.0)),
        Form::Narrow => (CustomerStyle::SmallCorner, Point::new(4.0, 2.0), Point::new(126.0, 52.0)),
        Form::SmallWorld => (CustomerStyle::SmallCorner, Point::new(8.0, 2.0), Point::new(140.0, 52.0)),
    };
    let seat = |(x, facing): (f64, f64)| Seat {
        style,
        corner: Point::new(x, corner.y),
        anchor: Point::new(x + facing * hand.x, corner.y + hand.y),
        facing,
        has_name: style == CustomerStyle::Corner || count > 1,
    };
    let seats = [(corner.x, 1.0), (size.x - corner.x, -1.0)].into_iter().take(count).map(seat).collect();
    let area = match form {
        Form::World => Rect { left: WORLD_LINES.width, width: size.x - WORLD_LINES.width - 6.0, ..whole },
        Form::SmallWorld => Rect { left: 4.0, top: 84.0, width: size.x - 8.0, height: size.y - 76.0 },
        _ => whole,
    };
    (seats, area)
}

/// A crowd stands in columns on the left, or in rows at the bottom of a narrow picture.
fn crowd(form: Form, whole: Rect, count: usize) -> (Vec<Seat>, Rect) {
    let seat = |x, y| {
        let at = Point::new(x, y);
        Seat { style: CustomerStyle::Crowd, corner: at, anchor: at, facing: 1.0, has_name: false }
    };
    if form.is_small() {
        let top = whole.height - CROWD_STEP.y * count.div_ceil(CROWD_ROW) as f64;
        let place = |nth: usize| {
            seat(20.0 + 40.0 * (nth % CROWD_ROW) as f64, top + 18.0 + CROWD_STEP.y * (nth / CROWD_ROW) as f64)
        };
        return ((0..count).map(place).collect(), Rect { height: top - 4.0, ..whole });
    }
    let left = CROWD_STEP.x * count.div_ceil(CROWD_COLUMN) as f64 + 20.0;
    let place = |nth: usize| {
        let (column, row) = ((nth / CROWD_COLUMN) as f64, (nth % CROWD_COLUMN) as f64);
        seat(26.0 + CROWD_STEP.x * column, 40.0 + 0.19 * whole.height * row)
    };
    ((0..count).map(place).collect(), Rect { left, width: whole.width - left, ..whole })
}
