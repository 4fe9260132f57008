//! The strip outside each server: a receipt for its reply cache, and the newest purchases in its log.

use model::frame::{Episode, Fact, Frame, Server};
use model::ids::{ClientId, Endpoint, ServerId};
use model::words::Words;

use crate::cluster::layout::{Layout, STRIP_STEP};
use crate::cluster::message::{receipt, request_number};
use crate::cluster::queries::leader;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::{Shape, group, rounded_square};
use crate::graphics::tile::Tile;

const TILE_SIZE: f64 = 27.0;

/// The scale of a receipt at the home page's cache hit. It then takes two columns.
const HIT_SCALE: f64 = 1.95;

#[derive(Clone, Debug, PartialEq)]
pub struct Strip {
    /// The middle of the oldest purchase.
    log_at: Point,
    /// The middle of the receipt. `None` until the home page has named the reply cache.
    cache_at: Option<Point>,
    /// The home page names the parts elsewhere, and enlarges a hit.
    is_on_home: bool,
    /// The messages of the ring's top server pass below its strip.
    is_at_top: bool,
    /// The number of the newest request in the reply cache.
    pub receipt: Option<u64>,
    /// True if the server has just answered from its reply cache.
    pub is_hit: bool,
    /// Oldest first. `None` stands for a purchase that the leader has and this server lacks.
    pub purchases: Vec<Option<Tile>>,
}

impl Strip {
    pub(super) fn first_tile(&self) -> Option<Point> {
        self.purchases.first().map(|_| self.log_at)
    }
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
        Some((Fact::FindsInCache { server, client, number }, _)) => Some(CacheHit { server, client, number }),
        _ => None,
    }
}

/// The strip of each server. Empty unless the layout has room for them.
pub(super) fn strips(frame: &Frame, layout: &Layout) -> Vec<Strip> {
    let episode = frame.episode.as_ref().filter(|_| layout.form.is_home());
    let hit = match episode.map(Episode::newest_fact) {
        Some(Some(&Fact::FindsInCache { server, number, .. })) => Some((server, number)),
        Some(_) => None,
        None => cache_hit(frame).map(|hit| (hit.server, hit.number)),
    };
    let strip = |(server, (_, area)): (&Server, &(ServerId, Rect))| {
        let hit = hit.filter(|(id, _)| *id == server.id).map(|(_, number)| number);
        let cached = frame.answers.iter().filter(|saved| saved.server == server.id);
        let newest = cached.max_by_key(|saved| (saved.index, saved.number));
        let own =
            server.log.iter().filter(|entry| entry.item.is_some()).map(|entry| Some(Tile::of(server, entry)));
        let leaders = leader(frame).into_iter().flat_map(|leader| &leader.log);
        let missing = leaders.filter(|entry| entry.item.is_some() && entry.index > server.last_index);
        let mut purchases: Vec<Option<Tile>> = own.chain(missing.map(|_| None)).collect();
        let cache_columns = if episode.is_some() && hit.is_some() { 2 } else { 1 };
        let columns = (area.width / STRIP_STEP).round() as usize - cache_columns;
        purchases.drain(..purchases.len().saturating_sub(columns));
        let [cache, log] = [cache_columns, purchases.len().max(1)].map(|count| STRIP_STEP * count as f64);
        // A strip grows away from its server. On the home page, the log is always next to the server.
        let (cache_left, log_left) = match area.right() < layout.middle.x {
            true => (area.right() - log - cache, area.right() - log),
            false if episode.is_some() => (area.left + log, area.left),
            false => (area.left, area.left + cache),
        };
        let y = area.center().y;
        // An enlarged receipt keeps clear of a server above it.
        let is_below = layout.at(Endpoint::Server(server.id)).is_some_and(|at| at.y < area.top);
        let cache_at =
            Point::new(cache_left + cache / 2.0, y + if is_below { (cache - STRIP_STEP) / 2.5 } else { 0.0 });
        Strip {
            log_at: Point::new(log_left + STRIP_STEP / 2.0, y),
            cache_at: episode.is_none_or(|episode| episode.has_named_cache).then_some(cache_at),
            is_on_home: episode.is_some(),
            is_at_top: layout.strips.iter().all(|(_, other)| other.top >= area.top),
            receipt: hit.or(newest.map(|saved| saved.number)),
            is_hit: hit.is_some(),
            purchases,
        }
    };
    frame.servers.iter().zip(&layout.strips).map(strip).collect()
}

/// Draws the strips, and names the parts of the first.
pub fn paint(strips: &[Strip], words: &Words) -> Vec<Shape> {
    let names =
        strips.iter().take(1).filter(|strip| !strip.is_on_home).flat_map(|Strip { log_at, .. }| {
            let (x, y) = (log_at.x - STRIP_STEP / 2.0, log_at.y - STRIP_STEP / 2.0 - 9.0);
            [
                Label::new(words.text("strip.reply-cache"), x - 2.0, y).anchor(Anchor::End),
                Label::new(words.text("strip.log"), x + 8.0, y).anchor(Anchor::Start),
            ]
        });
    strips
        .iter()
        .map(|strip| paint_one(strip, words))
        .chain(names.map(|name| name.stress(false).shape()))
        .collect()
}

fn paint_one(strip: &Strip, words: &Words) -> Shape {
    let cache = strip.cache_at.map(|at| {
        let cache = receipt(strip.receipt.and_then(request_number), strip.is_hit);
        if strip.is_on_home && strip.is_hit {
            // The name is wider than the receipt, so it reaches towards the log.
            let x = (strip.log_at.x - at.x) / 3.0;
            let y = (15.0 * HIT_SCALE + 11.0) * if strip.is_at_top { -1.0 } else { 1.0 };
            let name = Label::new(words.text("strip.reply-cache"), x, y).bold();
            let enlarged = group("enlarged", vec![cache]).with("transform", format!("scale({HIT_SCALE})"));
            return group("", vec![enlarged, name.shape()]).at(at);
        }
        group(if strip.receipt.is_some() { "" } else { "none" }, vec![cache]).at(at)
    });
    let column = |nth: usize| Point::new(strip.log_at.x + STRIP_STEP * nth as f64, strip.log_at.y);
    let purchases = strip.purchases.iter().enumerate().map(|(nth, tile)| match tile {
        Some(tile) => tile.square(TILE_SIZE).at(column(nth)),
        None => rounded_square("empty-slot", column(nth), TILE_SIZE / 2.0, 7.0),
    });
    group("strip", cache.into_iter().chain(purchases).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::layout::Form;
    use crate::cluster::tests::{frame, with_cache_hit};

    fn strips_of(frame: &Frame) -> Vec<Strip> {
        strips(frame, &Layout::of(frame, Form::Wide))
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
