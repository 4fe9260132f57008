//! The strip outside each server: a receipt for its reply cache, and the newest purchases in its log.

use model::frame::{Answer, Entry, Episode, Fact, Frame, Role, Server};
use model::ids::{Endpoint, ServerId};
use model::rules::Dedupe;
use model::words::Words;

use crate::cluster::layout::{Layout, STRIP_STEP};
use crate::cluster::message::{receipt, request_number};
use crate::cluster::server_paint::SERVER_HALF_SIZE;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, group, path_shape, rounded_square, translate};
use crate::graphics::tile::Tile;
use crate::queries::is_isolated;
use crate::queries::is_refused;

const TILE_SIZE: f64 = 27.0;

/// The scale of a receipt at a cache hit. It then takes two columns, if the strip has three.
const HIT_SCALE: f64 = 1.95;

#[derive(Clone, Debug, PartialEq)]
pub struct Strip {
    /// The middle of the oldest purchase.
    log_at: Point,
    /// The middle of the receipt.
    cache_at: Point,
    /// Only a leader answers from its cache, so the others' receipts are grey.
    is_leader: bool,
    is_down: bool,
    /// True under the wrong rule that keeps replies in the leader's memory only.
    is_fleeting: bool,
    /// The scale of the receipt at a cache hit, and the place of its name if there is room.
    hit_scale: f64,
    pub(super) name_place: Option<Rect>,
    /// The number of the newest purchase in the reply cache, or else of the newest refusal.
    pub receipt: Option<u64>,
    /// True if the server has just answered from its reply cache.
    pub is_hit: bool,
    /// Oldest first. `None` stands for a purchase that the leader has and this server lacks.
    pub purchases: Vec<Option<(Tile, Option<Mark>)>>,
    /// Present if there are too many purchases to draw. The first tile then stands for all older ones too, and says
    /// how many it is.
    older: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// The server has committed this entry, but another one has committed something else in its place, or leads without it.
    Contradicted,
    Deleted,
}

impl Mark {
    pub(super) fn of(frame: &Frame, server: &Server, entry: &Entry) -> Option<Mark> {
        let differs = |other: &Server| {
            let counts =
                entry.index <= other.commit_index || other.role == Role::Leader && other.term > server.term;
            counts && other.entry(entry.index).is_some_and(|it| it != entry)
        };
        (entry.index <= server.commit_index && frame.servers.iter().any(differs))
            .then_some(Mark::Contradicted)
    }

    /// For a tile of this size around the origin.
    pub(super) fn shape(self, size: f64) -> Shape {
        match self {
            Mark::Contradicted => {
                rounded_square("contradicted", Point::default(), size / 2.0 + 2.0, 0.3 * size)
            }
            Mark::Deleted => path_shape("struck", "M-11 -11 L11 11 M11 -11 L-11 11"),
        }
    }
}

impl Strip {
    pub(super) fn first_tile(&self) -> Option<Point> {
        self.purchases.first().map(|_| self.log_at)
    }

    pub(super) fn receipt_at(&self) -> Option<Point> {
        self.receipt.map(|_| self.cache_at)
    }
}

/// The strip of each server. Empty unless the layout has room for them.
pub(super) fn strips(frame: &Frame, layout: &Layout) -> Vec<Strip> {
    let hit = match frame.episode.as_ref().and_then(Episode::marked_fact) {
        Some(&Fact::FindsInCache { server, number, .. }) => Some((server, number)),
        _ => None,
    };
    let strip = |(server, (_, area)): (&Server, &(ServerId, Rect))| {
        let area = &if layout.form.is_comparison() { closer(*area, frame, server, layout) } else { *area };
        let hit = hit.filter(|(id, _)| *id == server.id).map(|(_, number)| number);
        let cached = frame.answers.iter().filter(|saved| saved.server == server.id);
        // The strip omits refused orders, so the receipt of one would seem to belong to the purchase beside it.
        let newest = cached.max_by_key(|saved| (saved.answer == Answer::Done, saved.index, saved.number));
        let sold =
            server.log.iter().filter(|entry| entry.item.is_some() && !is_refused(frame, server, entry));
        let own = sold.map(|entry| Some((Tile::of(server, entry), Mark::of(frame, server, entry))));
        let leaders = frame.leader().into_iter().flat_map(|leader| &leader.log);
        let missing = leaders.filter(|entry| {
            entry.item.is_some() && entry.index > server.last_index && !is_refused(frame, server, entry)
        });
        let mut purchases: Vec<_> = own.collect();
        match deleted(frame, server.id) {
            Some(tile) => purchases.push(Some((tile, Some(Mark::Deleted)))),
            None if layout.form.is_comparison() => {}
            None => purchases.extend(missing.map(|_| None)),
        }
        let all_columns = (area.width / STRIP_STEP).round() as usize;
        // A single column belongs to the log, except at a hit.
        let newest = if all_columns > 1 { newest } else { None };
        let is_enlarged = hit.is_some() && all_columns > 2;
        let cache_columns = usize::from(hit.is_some() || newest.is_some()) + usize::from(is_enlarged);
        let columns = all_columns - cache_columns;
        let hidden = purchases.drain(..purchases.len().saturating_sub(columns)).count();
        // A frame has only the end of a long log.
        let is_whole = server.log.first().is_none_or(|entry| entry.index == 1);
        let older = (hidden > 0)
            .then(|| if is_whole && hidden < 9 { format!("×{}", hidden + 1) } else { "…".into() });
        let [cache, log] =
            [cache_columns, purchases.len().max(1).min(columns)].map(|count| STRIP_STEP * count as f64);
        // A strip grows away from its server. The log is always next to the server.
        let (cache_left, log_left) = match area.right() < layout.middle.x {
            true => (area.right() - log - cache, area.right() - log),
            false => (area.left + log, area.left),
        };
        let y = area.center().y;
        // An enlarged receipt keeps clear of a server above it.
        let is_below = layout.at(Endpoint::Server(server.id)).is_some_and(|at| at.y < area.top);
        let cache_at =
            Point::new(cache_left + cache / 2.0, y + if is_below { (cache - STRIP_STEP) / 2.5 } else { 0.0 });
        let hit_scale = if is_enlarged { HIT_SCALE } else { 1.1 };
        let cache_at = Point::new(cache_at.x, cache_at.y.min(layout.height - cache / 2.0));
        Strip {
            log_at: Point::new(log_left + STRIP_STEP / 2.0, y),
            cache_at,
            is_leader: server.role == Role::Leader,
            is_down: server.role == Role::Down,
            is_fleeting: frame.rules.dedupe == Dedupe::LeaderMemory,
            hit_scale,
            name_place: hit.and_then(|_| name_place(layout, *area, cache_at, hit_scale)),
            receipt: hit.or(newest.map(|saved| saved.number)),
            is_hit: hit.is_some(),
            purchases,
            older,
        }
    };
    frame.servers.iter().zip(&layout.strips).map(strip).collect()
}

/// A comparison draws no timers, so a strip moves in until its first tile stands at a side of its server.
fn closer(area: Rect, frame: &Frame, server: &Server, layout: &Layout) -> Rect {
    let Some(at) = layout.at(Endpoint::Server(server.id)) else { return area };
    let half_size = |server: &Server| {
        let size = match server.role {
            _ if is_isolated(frame, server.id) => 1.45,
            Role::Leader => 1.28,
            _ => 1.0,
        };
        size * SERVER_HALF_SIZE * layout.scale
    };
    let half = half_size(server);
    let first = if area.right() < layout.middle.x { area.right() - STRIP_STEP } else { area.left };
    let (x, y) = (first + STRIP_STEP / 2.0 - at.x, area.center().y - at.y);
    let (across, along) = (half + STRIP_STEP / 2.0, 0.6 * half);
    let (limit_x, limit_y) = match x.abs() > y.abs() {
        true => (across, along),
        // The place above a leader belongs to its crown.
        false if server.role == Role::Leader && y < 0.0 => return area,
        false => (along, across),
    };
    let moved = Rect {
        left: area.left + x.clamp(-limit_x, limit_x) - x,
        top: area.top + y.clamp(-limit_y, limit_y) - y,
        ..area
    };
    let others = frame.servers.iter().filter(|other| other.id != server.id);
    let is_taken = others
        .filter_map(|other| Some((layout.at(Endpoint::Server(other.id))?, half_size(other))))
        .any(|(at, half)| Rect::around(at, 2.0 * half, 2.0 * half).overlaps(&moved));
    if is_taken { area } else { moved }
}

/// The place of the name "reply cache", below its receipt or above it. The messages of the ring's top server pass below.
fn name_place(layout: &Layout, strip: Rect, receipt: Point, scale: f64) -> Option<Rect> {
    let size = Point::new(88.0, 14.0);
    let others: Vec<Rect> = layout
        .strips
        .iter()
        .map(|(_, other)| *other)
        .filter(|other| other.distance(strip.center()) > 0.0)
        .collect();
    let first = if others.iter().all(|other| other.top >= strip.top) { -1.0 } else { 1.0 };
    // The name is wider than the receipt, so it reaches towards the log or, in a short strip, away from it.
    let away = 14.0 * (strip.center().x - layout.middle.x).signum();
    let places = [first, -first].into_iter().flat_map(|side| {
        [strip.center().x, strip.center().x + away].map(|x| {
            let x = x.clamp(size.x / 2.0, layout.width - size.x / 2.0);
            Point::new(x, receipt.y + side * (15.0 * scale + 11.0))
        })
    });
    places.map(|at| Rect::around(at, size.x, size.y)).find(|place| layout.is_free(*place, &others))
}

/// The last purchase that a server has deleted. It stays drawn while it is the newest line, and at an ending.
fn deleted(frame: &Frame, server: ServerId) -> Option<Tile> {
    let lines = frame.episode.as_ref()?.lines.iter().rev();
    lines.take(if frame.has_ended() { usize::MAX } else { 1 }).find_map(|line| match &line.fact {
        Fact::Deletes { servers, term, trades, .. } if servers.contains(&server) => {
            Some(match trades.last() {
                Some(trade) => Tile {
                    term: Some(trade.term),
                    item: trade.item,
                    is_several: trade.count > Some(1),
                    ..Tile::default()
                },
                None => Tile { term: Some(*term), ..Tile::default() },
            })
        }
        _ => None,
    })
}

pub(crate) fn paint(strip: &Strip, words: &Words) -> Shape {
    let cache = strip.receipt.map(|number| {
        let at = strip.cache_at;
        let cache = receipt(request_number(number), strip.is_hit);
        if strip.is_hit {
            let name = strip
                .name_place
                .map(|place| place.center())
                .map(|at| Label::new(words.text("strip.reply-cache"), at.x, at.y).bold().shape());
            let transform = format!("{} scale({})", translate(at), strip.hit_scale);
            let enlarged = group("enlarged", vec![cache]).with("transform", transform);
            return group("", std::iter::once(enlarged).chain(name).collect());
        }
        // The style sheet slides a new receipt out from under the log.
        let side = if at.x < strip.log_at.x { "leftwards" } else { "rightwards" };
        let quiet = if strip.is_leader { "" } else { " of-follower" };
        let fleeting = if strip.is_fleeting { " fleeting" } else { "" };
        group("", vec![group(&format!("saved {side}{quiet}{fleeting}"), vec![cache])]).at(at)
    });
    let column = |nth: usize| Point::new(strip.log_at.x + STRIP_STEP * nth as f64, strip.log_at.y);
    let purchases = strip.purchases.iter().enumerate().map(|(nth, tile)| match tile {
        Some((tile, None)) if let (0, Some(count)) = (nth, &strip.older) => tile
            .without_tick(TILE_SIZE, TILE_SIZE, vec![Label::new(count, 0.0, -1.0).bold().shape()])
            .at(column(0)),
        Some((tile, mark)) => {
            let mark = mark.map(|mark| mark.shape(TILE_SIZE));
            group("", std::iter::once(tile.square(TILE_SIZE)).chain(mark).collect()).at(column(nth))
        }
        None => rounded_square("empty-slot", column(nth), TILE_SIZE / 2.0, 7.0),
    });
    group(
        if strip.is_down { "strip down" } else { "strip" },
        vec![group("", cache.into_iter().collect()), group("", purchases.collect())],
    )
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
                .map(|tile| tile.map(|(it, _)| (it.is_committed, it.is_unsynced)))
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
