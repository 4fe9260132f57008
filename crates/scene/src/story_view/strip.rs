//! The strip outside each server: a receipt for its reply cache, and the newest purchases in its log.

use model::frame::{Frame, HeadlineKind, Server};
use model::ids::{ClientId, ServerId};
use model::words::Words;

use crate::cluster::layout::{Layout, STRIP_STEP};
use crate::cluster::message::{receipt, request_number};
use crate::cluster::queries::leader;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::{Shape, group, rounded_square};
use crate::graphics::tile::Tile;

const TILE_SIZE: f64 = 27.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Strip {
    area: Rect,
    /// The number of the newest request in the reply cache.
    pub receipt: Option<u64>,
    /// True if the server has just answered from its reply cache.
    pub is_hit: bool,
    /// Oldest first. `None` stands for a purchase that the leader has and this server lacks.
    pub purchases: Vec<Option<Tile>>,
}

/// A request that a leader has recently answered from its reply cache.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CacheHit {
    pub server: ServerId,
    pub client: ClientId,
    pub number: u64,
}

/// The cache hit that the headline tells of.
pub fn cache_hit(frame: &Frame) -> Option<CacheHit> {
    match frame.headline {
        Some((HeadlineKind::FromCache { server, client, number }, _)) => {
            Some(CacheHit { server, client, number })
        }
        _ => None,
    }
}

/// The strip of each server. Empty unless the layout has room for them.
pub(super) fn strips(frame: &Frame, layout: &Layout) -> Vec<Strip> {
    let hit = cache_hit(frame);
    let strip = |(server, (_, area)): (&Server, &(ServerId, Rect))| {
        let hit = hit.filter(|hit| hit.server == server.id);
        let cached = frame.answers.iter().filter(|saved| saved.server == server.id);
        let newest = cached.max_by_key(|saved| (saved.index, saved.number));
        let own =
            server.log.iter().filter(|entry| entry.item.is_some()).map(|entry| Some(Tile::of(server, entry)));
        let leaders = leader(frame).into_iter().flat_map(|leader| &leader.log);
        let missing = leaders.filter(|entry| entry.item.is_some() && entry.index > server.last_index);
        let mut purchases: Vec<Option<Tile>> = own.chain(missing.map(|_| None)).collect();
        let columns = (area.width / STRIP_STEP).round() as usize - 1;
        purchases.drain(..purchases.len().saturating_sub(columns));
        let receipt = hit.map(|hit| hit.number).or(newest.map(|saved| saved.number));
        // A strip to the left of its server grows away from it.
        let spare = if area.right() < layout.middle.x {
            STRIP_STEP * (columns - purchases.len().max(1)) as f64
        } else {
            0.0
        };
        Strip { area: Rect { left: area.left + spare, ..*area }, receipt, is_hit: hit.is_some(), purchases }
    };
    frame.servers.iter().zip(&layout.strips).map(strip).collect()
}

/// Draws the strips, and names the parts of the first.
pub fn paint(strips: &[Strip], words: &Words) -> Vec<Shape> {
    let names = strips.iter().take(1).flat_map(|Strip { area, .. }| {
        let (x, y) = (area.left + STRIP_STEP, area.top - 9.0);
        [
            Label::new(words.text("strip.reply-cache"), x - 2.0, y).anchor(Anchor::End),
            Label::new(words.text("strip.log"), x + 8.0, y).anchor(Anchor::Start),
        ]
    });
    strips.iter().map(paint_one).chain(names.map(|name| name.stress(false).shape())).collect()
}

fn paint_one(strip: &Strip) -> Shape {
    let column =
        |nth: usize| Point::new(strip.area.left + STRIP_STEP * (nth as f64 + 0.5), strip.area.center().y);
    let cache = receipt(strip.receipt.and_then(request_number), strip.is_hit);
    let cache = group(if strip.receipt.is_some() { "" } else { "none" }, vec![cache]).at(column(0));
    let purchases = strip.purchases.iter().enumerate().map(|(nth, tile)| match tile {
        Some(tile) => tile.square(TILE_SIZE).at(column(nth + 1)),
        None => rounded_square("empty-slot", column(nth + 1), TILE_SIZE / 2.0, 7.0),
    });
    group("strip", std::iter::once(cache).chain(purchases).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::layout::Form;
    use crate::cluster::tests::{frame, with_cache_hit};

    fn strips_of(frame: &Frame) -> Vec<Strip> {
        strips(frame, &Layout::of(frame, Form::Home))
    }

    #[test]
    fn a_strip_shows_the_newest_purchases_and_leaves_room_for_missing_ones() {
        let strips = strips_of(&frame());
        let states = |nth: usize| -> Vec<_> {
            strips[nth]
                .purchases
                .iter()
                .map(|tile| tile.map(|it| (it.is_committed, it.is_unsynced)))
                .collect()
        };
        assert_eq!(states(2), [Some((true, false)), Some((false, false)), Some((false, true))]);
        assert_eq!(states(3), [Some((true, false)), Some((false, false)), None]);
        assert_eq!(states(4), [None; 3], "E is far behind");
    }

    #[test]
    fn only_the_leader_that_answers_lights_its_receipt() {
        let strips = strips_of(&with_cache_hit());
        let receipts: Vec<_> = strips.iter().map(|strip| (strip.receipt, strip.is_hit)).collect();
        assert_eq!(receipts[..3], [(Some(2), true), (Some(2), false), (None, false)]);
    }
}
