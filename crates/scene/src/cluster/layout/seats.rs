//! Seats the customers: two in the top corners, or a crowd beside the servers (`crowd.rs`).
//!
//! A seat in the left corner keeps three overlapping rectangles free, which all begin at its `corner`. The right seat
//! is its mirror image.
//!
//! ```text
//! corner ●────────┬────────┬────────┐
//!        │        │        │ speech │
//!        │ figure │  arm   ├────────┘
//!        │        │      ● │ anchor (the hand)
//!        │        ├────────┘
//!        └────────┘
//! ```

use model::frame::{DETAILED_CLIENTS_MAX, Frame};
use model::ids::ClientId;

use super::{Form, crowd};
use crate::graphics::geometry::{Point, Rect};

/// The sizes of the three rectangles of a seat in a corner. The width of the arm follows from the hand's position.
struct Room {
    figure: Point,
    arm_height: f64,
    speech: Point,
}

const ROOM: Room =
    Room { figure: Point::new(128.0, 138.0), arm_height: 92.0, speech: Point::new(250.0, 38.0) };
const SMALL_ROOM: Room =
    Room { figure: Point::new(98.0, 100.0), arm_height: 68.0, speech: Point::new(196.0, 34.0) };
const SMALL_ROOM_WITHOUT_NAME: Room =
    Room { figure: Point::new(98.0, 82.0), arm_height: 68.0, speech: Point::new(158.0, 34.0) };

/// The arm's rectangle reaches this far beyond the hand, to hold a message there.
const HAND_MARGIN: f64 = 16.0;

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

/// The seats of all customers, and the area that they leave for the servers.
pub(super) struct Seating {
    pub seats: Vec<Seat>,
    pub server_area: Rect,
}

impl Seat {
    /// The areas that servers and their strips must leave free.
    pub(super) fn room(&self) -> Vec<Rect> {
        let Some(room) = self.corner_room() else { return vec![self.figure()] };
        let arm_width = (self.anchor.x - self.corner.x).abs() + HAND_MARGIN;
        let arm = Point::new(arm_width, room.arm_height);
        vec![self.figure(), self.at_corner(arm), self.at_corner(room.speech)]
    }

    /// The area of the face and its texts.
    pub(super) fn figure(&self) -> Rect {
        match self.corner_room() {
            Some(room) => self.at_corner(room.figure),
            None => Rect::around(self.corner, crowd::FIGURE.x, crowd::FIGURE.y),
        }
    }

    fn corner_room(&self) -> Option<Room> {
        match self.style {
            CustomerStyle::Corner => Some(ROOM),
            CustomerStyle::SmallCorner if self.has_name => Some(SMALL_ROOM),
            CustomerStyle::SmallCorner => Some(SMALL_ROOM_WITHOUT_NAME),
            CustomerStyle::Crowd => None,
        }
    }

    /// A rectangle that extends from the corner in the direction that the customer faces.
    fn at_corner(&self, size: Point) -> Rect {
        let left = if self.facing > 0.0 { self.corner.x } else { self.corner.x - size.x };
        Rect { left, top: self.corner.y, width: size.x, height: size.y }
    }

    /// The same seat on the other side of the picture.
    fn mirrored(self, picture_width: f64) -> Seat {
        Seat {
            corner: Point::new(picture_width - self.corner.x, self.corner.y),
            anchor: Point::new(picture_width - self.anchor.x, self.anchor.y),
            facing: -self.facing,
            ..self
        }
    }
}

/// Seats this many customers in a picture of this size.
pub(super) fn arrange(form: Form, size: Point, count: usize) -> Seating {
    let picture = Rect { left: 0.0, top: 0.0, width: size.x, height: size.y };
    if count > DETAILED_CLIENTS_MAX {
        return if form.is_small() {
            crowd::in_rows(picture, count)
        } else {
            crowd::in_columns(picture, count)
        };
    }

    let left = left_seat(form, count);
    let right = left.mirrored(picture.width);
    Seating { seats: [left, right].into_iter().take(count).collect(), server_area: form.server_area(picture) }
}

fn left_seat(form: Form, customer_count: usize) -> Seat {
    let corner = match form {
        Form::Wide | Form::Low => Point::new(10.0, 6.0),
        Form::Side => Point::new(16.0, 8.0),
        Form::Narrow => Point::new(4.0, 2.0),
        Form::SmallSide => Point::new(8.0, 2.0),
    };
    let corner_to_hand = match form {
        Form::Wide | Form::Low | Form::Side => Point::new(180.0, 70.0),
        Form::Narrow => Point::new(126.0, 52.0),
        Form::SmallSide => Point::new(140.0, 52.0),
    };

    Seat {
        style: if form.is_small() { CustomerStyle::SmallCorner } else { CustomerStyle::Corner },
        corner,
        anchor: Point::new(corner.x + corner_to_hand.x, corner.y + corner_to_hand.y),
        facing: 1.0,
        has_name: !form.is_small() || customer_count > 1,
    }
}

/// The customers that the picture shows. If they are too many for the corners but too few for a crowd, it shows only
/// Cheolsu and the most relevant of the others.
pub fn seated_customers(frame: &Frame) -> Vec<ClientId> {
    let all: Vec<ClientId> = frame.clients.iter().map(|client| client.id).collect();
    if all.len() <= 2 || all.len() > DETAILED_CLIENTS_MAX {
        return all;
    }

    let cheolsu = all[0];
    let others = &all[1..];
    vec![cheolsu, most_relevant(frame, others).unwrap_or(others[0])]
}

fn most_relevant(frame: &Frame, candidates: &[ClientId]) -> Option<ClientId> {
    // Prefer the customer whom the episode has named last.
    if let Some(episode) = &frame.episode {
        let mut named = episode.lines.iter().filter_map(|line| line.fact.client());
        if let Some(id) = named.rfind(|id| candidates.contains(id)) {
            return Some(id);
        }
    }

    // Next comes one whom a broken promise has harmed.
    for client in &frame.clients {
        if client.account.has_violation && candidates.contains(&client.id) {
            return Some(client.id);
        }
    }

    // Otherwise, take the one who has traded last.
    let longest_log = &frame.servers.iter().max_by_key(|server| server.last_index)?.log;
    let trades = longest_log.iter().filter(|entry| entry.item.is_some());
    trades.filter_map(|entry| entry.client).rfind(|id| candidates.contains(id))
}
