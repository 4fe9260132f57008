//! The strip outside each server: a receipt for its reply cache, and the newest purchases in its log.

use model::frame::{Answer, Entry, Episode, Fact, Frame, Role, Server};
use model::ids::{Endpoint, ServerId};
use model::rules::Dedupe;
use model::words::Words;

use crate::cluster::layout::{Layout, STRIP_STEP};
use crate::cluster::message::{receipt, request_number};
use crate::cluster::server_paint::{LEADER_SCALE, SERVER_HALF_SIZE};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, circle, group, path_shape, rounded_square, translate};
use crate::graphics::tile::Tile;
use crate::queries::is_isolated;
use crate::queries::is_refused;

const TILE_SIZE: f64 = 27.0;

/// The scale of a receipt at a cache hit. It takes two columns if the place beyond the log is free, and never any of
/// the log's.
const HIT_SCALE: f64 = 1.95;
const TIGHT_HIT_SCALE: f64 = 1.1;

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
    /// Oldest first.
    pub log: Vec<Cell>,
    /// True if there are older purchases, but no column for [`Cell::Older`]. An edge then shows behind the first tile.
    pub has_older_behind: bool,
}

/// One column of a strip's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cell {
    /// Stands for the purchases that do not fit. It has neither a number nor a colour, which would mean a repetition
    /// and a term.
    Older,
    Purchase(Tile, Option<Mark>),
    /// The leader has a purchase here, and this server lacks it.
    Missing,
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
        self.log.first().map(|_| self.log_at)
    }

    pub(super) fn receipt_at(&self) -> Option<Point> {
        self.receipt.map(|_| self.cache_at)
    }
}

/// The strip of each server. Empty unless the layout has room for them.
pub(super) fn strips(frame: &Frame, layout: &Layout) -> Vec<Strip> {
    let strips = frame.servers.iter().zip(&layout.strips);
    strips.map(|(server, (_, area))| strip(frame, server, *area, layout)).collect()
}

fn strip(frame: &Frame, server: &Server, area: Rect, layout: &Layout) -> Strip {
    let area = if layout.form.is_comparison() { closer(area, frame, server, layout) } else { area };
    let columns = (area.width / STRIP_STEP).round() as usize;

    // Every log gets as many columns, whatever its own server has cached, so that equal logs look equal.
    let has_cache_column = columns > 1 && !frame.answers.is_empty();
    let log_columns = columns - usize::from(has_cache_column);
    let (log, has_older_behind) = shortened(cells(frame, server, layout), log_columns);

    // A strip grows away from its server. The log is always next to the server.
    let outward = if area.right() < layout.middle.x { -1.0 } else { 1.0 };
    let log_width = STRIP_STEP * log.len().max(1) as f64;
    let log_left = if outward < 0.0 { area.right() - log_width } else { area.left };
    let log_end = Point::new(if outward < 0.0 { log_left } else { log_left + log_width }, area.center().y);

    let hit = match frame.episode.as_ref().and_then(Episode::marked_fact) {
        Some(&Fact::FindsInCache { server: id, number, .. }) if id == server.id => Some(number),
        _ => None,
    };
    let receipt = if has_cache_column { hit.or_else(|| newest_reply(frame, server)) } else { None };
    let is_hit = has_cache_column && hit.is_some();
    let large = if is_hit { large_receipt_at(log_end, outward, area, server, layout) } else { None };
    let cache_at = large.unwrap_or(Point::new(log_end.x + outward * STRIP_STEP / 2.0, log_end.y));
    let hit_scale = if large.is_some() { HIT_SCALE } else { TIGHT_HIT_SCALE };

    Strip {
        log_at: Point::new(log_left + STRIP_STEP / 2.0, log_end.y),
        cache_at,
        is_leader: server.role == Role::Leader,
        is_down: server.role == Role::Down,
        is_fleeting: frame.rules.dedupe == Dedupe::LeaderMemory,
        hit_scale,
        name_place: if is_hit { name_place(layout, area, cache_at, hit_scale) } else { None },
        receipt,
        is_hit,
        log,
        has_older_behind,
    }
}

/// All the purchases of a log, and then those that it lacks or has just deleted.
fn cells(frame: &Frame, server: &Server, layout: &Layout) -> Vec<Cell> {
    let is_sale = |entry: &&Entry| entry.item.is_some() && !is_refused(frame, server, entry);
    let sales = server.log.iter().filter(is_sale);
    let mut cells: Vec<Cell> =
        sales.map(|entry| Cell::Purchase(Tile::of(server, entry), Mark::of(frame, server, entry))).collect();

    if let Some(tile) = deleted(frame, server.id) {
        cells.push(Cell::Purchase(tile, Some(Mark::Deleted)));
    } else if !layout.form.is_comparison() {
        // Without a leader, two logs that hide different numbers of purchases must still look different.
        let longest =
            if cells.len() > 1 { frame.servers.iter().max_by_key(|it| it.last_index) } else { None };
        let fuller = frame.leader().or(longest).into_iter().flat_map(|it| &it.log);
        let missing = fuller.filter(is_sale).filter(|entry| entry.index > server.last_index);
        cells.extend(missing.map(|_| Cell::Missing));
    }
    cells
}

/// The newest cells that fit, and [`Strip::has_older_behind`].
fn shortened(mut cells: Vec<Cell>, columns: usize) -> (Vec<Cell>, bool) {
    let hidden = cells.len().saturating_sub(columns);
    let hides_purchase = hidden > 0 && cells[0] != Cell::Missing;
    cells.drain(..hidden);
    if !hides_purchase {
        return (cells, false);
    }

    // The only tile must stay, and so must one that the story points at.
    if columns == 1 || matches!(cells[0], Cell::Purchase(_, Some(_))) {
        return (cells, true);
    }
    cells[0] = Cell::Older;
    (cells, false)
}

/// The strip omits refused orders, so the receipt of one would seem to belong to the purchase beside it.
fn newest_reply(frame: &Frame, server: &Server) -> Option<u64> {
    let cached = frame.answers.iter().filter(|saved| saved.server == server.id);
    Some(cached.max_by_key(|saved| (saved.answer == Answer::Done, saved.index, saved.number))?.number)
}

/// The middle of an enlarged receipt beyond the end of the log. `None` if it would leave the strip for a place that
/// is taken.
fn large_receipt_at(
    log_end: Point,
    outward: f64,
    area: Rect,
    server: &Server,
    layout: &Layout,
) -> Option<Point> {
    // It keeps clear of a server above it.
    let is_below = layout.at(Endpoint::Server(server.id)).is_some_and(|at| at.y < area.top);
    let y = if is_below { log_end.y + 0.4 * STRIP_STEP } else { log_end.y };
    let at = Point::new(log_end.x + outward * STRIP_STEP, y.min(layout.height - STRIP_STEP));

    let outer_half =
        Rect::around(Point::new(at.x + outward * STRIP_STEP / 2.0, at.y), STRIP_STEP, 2.0 * STRIP_STEP);
    let is_in_strip = (area.left..area.right()).contains(&outer_half.center().x);
    let others: Vec<Rect> =
        layout.strips.iter().filter(|(id, _)| *id != server.id).map(|(_, it)| *it).collect();
    (is_in_strip || layout.is_free(outer_half, &others)).then_some(at)
}

/// A comparison draws no timers, so a strip moves in until its first tile stands at a side of its server.
fn closer(area: Rect, frame: &Frame, server: &Server, layout: &Layout) -> Rect {
    let Some(at) = layout.at(Endpoint::Server(server.id)) else { return area };
    let half_size = |server: &Server| {
        let size = match server.role {
            _ if is_isolated(frame, server.id) => 1.45,
            Role::Leader => LEADER_SCALE,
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
    let is_beyond_strip = (receipt.x - strip.center().x).abs() > strip.width / 2.0 - 1.0;
    let middle = if is_beyond_strip { receipt.x } else { strip.center().x };
    let places = [first, -first].into_iter().flat_map(|side| {
        [middle, middle + away].map(|x| {
            let x = x.clamp(size.x / 2.0, layout.width - size.x / 2.0);
            Point::new(x, receipt.y + side * (15.0 * scale + 11.0))
        })
    });
    places.map(|at| Rect::around(at, size.x, size.y)).find(|place| layout.is_free(*place, &others))
}

/// The last purchase that a server has deleted. It stays drawn while it is the newest line, and at an ending.
pub(super) fn deleted(frame: &Frame, server: ServerId) -> Option<Tile> {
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
    let mut log = Vec::new();
    if strip.has_older_behind {
        log.push(rounded_square(
            "older",
            Point::new(strip.log_at.x, strip.log_at.y - 4.0),
            TILE_SIZE / 2.0,
            7.0,
        ));
    }
    log.extend(strip.log.iter().enumerate().map(|(nth, cell)| paint_cell(*cell, column(nth))));
    group(
        if strip.is_down { "strip down" } else { "strip" },
        vec![group("", cache.into_iter().collect()), group("", log)],
    )
}

fn paint_cell(cell: Cell, at: Point) -> Shape {
    match cell {
        Cell::Older => {
            let dots = [-7.0, 0.0, 7.0].map(|x| circle("older-dot", 2.2).with("cx", x));
            group("", dots.into()).at(at)
        }
        Cell::Purchase(tile, mark) => {
            let mark = mark.map(|mark| mark.shape(TILE_SIZE));
            group("", std::iter::once(tile.square(TILE_SIZE)).chain(mark).collect()).at(at)
        }
        Cell::Missing => rounded_square("empty-slot", at, TILE_SIZE / 2.0, 7.0),
    }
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
        let state = |cell: &Cell| match cell {
            Cell::Older => "older",
            Cell::Purchase(tile, _) if tile.is_unsynced => "unsynced",
            Cell::Purchase(..) => "purchase",
            Cell::Missing => "missing",
        };
        let states = |nth: usize| Vec::from_iter(strips[nth].log.iter().map(state));
        assert_eq!(states(2), ["older", "purchase", "unsynced"]);
        assert_eq!(states(3), ["older", "purchase", "missing"]);
        assert_eq!(states(4), ["older", "missing", "missing"], "E has only the two oldest purchases");
    }

    #[test]
    fn only_the_leader_that_answers_lights_its_receipt() {
        let strips = strips_of(&with_cache_hit());
        let receipts: Vec<_> = strips.iter().map(|strip| (strip.receipt, strip.is_hit)).collect();
        assert_eq!(receipts[..3], [(Some(2), true), (Some(2), false), (None, false)]);
    }
}
