//! Reserves the middle of the ring for the card of the leader's books. The servers' messages pass beneath the card, and
//! the customer's go round it.

use super::places::is_clear;
use super::{Layout, SMALL_CLUSTER_MAX};
use crate::graphics::geometry::{Point, Rect};

const LARGE_CARD: Point = Point::new(172.0, 98.0);
const SMALL_CARD: Point = Point::new(122.0, 66.0);

/// The room that each card leaves towards the servers.
const LARGE_CARD_MARGIN: f64 = 20.0;
const SMALL_CARD_MARGIN: f64 = 4.0;

impl Layout {
    /// Adds the largest card that fits between the servers, if any does. A large cluster gets none, because the card has
    /// no room for the sockets of its majority.
    pub(super) fn with_books(self) -> Layout {
        if self.ring.is_none() || self.servers.len() > SMALL_CLUSTER_MAX {
            return self;
        }
        let servers: Vec<Rect> = self.servers.iter().map(|server| self.server_square(server.at)).collect();
        for (size, margin) in [(LARGE_CARD, LARGE_CARD_MARGIN), (SMALL_CARD, SMALL_CARD_MARGIN)] {
            let card = Rect::around(self.middle, size.x, size.y);
            if is_clear(card.grown(margin), &servers) {
                return Layout { books: Some(card), ..self };
            }
        }
        self
    }

    pub(crate) fn has_large_books(&self) -> bool {
        self.books.is_some_and(|card| card.width >= LARGE_CARD.x)
    }
}
