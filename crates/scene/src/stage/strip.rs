//! The strip under each server: a receipt for its reply cache, and the newest entries of its log.

use model::frame::{Entry, Frame, HeadlineKind, Server};
use model::ids::{ClientId, Endpoint, ServerId};

use super::cluster_queries::leader;
use super::layout::{Layout, StripSize};
use crate::graphics::geometry::Point;
use crate::graphics::icons;
use crate::graphics::shape::{Shape, generation_class, group, path_shape, rounded_square, text, translate};

/// At most this many columns stay empty for entries that the leader has and this server lacks.
const MISSING_MAX: u64 = 2;
const TILE_HALF_SIZE: f64 = 13.5;

#[derive(Clone, Debug, PartialEq)]
pub struct Strip {
    pub at: Point,
    pub scale: f64,
    /// The number of the newest request in the reply cache.
    pub receipt: Option<u64>,
    /// True if the server has just answered from its reply cache.
    pub is_hit: bool,
    /// Oldest first.
    pub entries: Vec<StripEntry>,
    /// The number of empty positions after the entries.
    pub missing: usize,
}

#[derive(Clone, Debug, PartialEq)]
pub struct StripEntry {
    pub entry: Entry,
    /// As far as this server knows.
    pub is_committed: bool,
    pub is_durable: bool,
}

/// A request that a leader has recently answered from its reply cache.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct CacheHit {
    pub server: ServerId,
    pub client: ClientId,
    pub number: u64,
}

/// The cache hit that the headline tells of.
pub(super) fn cache_hit(frame: &Frame) -> Option<CacheHit> {
    match frame.headline {
        Some((HeadlineKind::FromCache { server, client, number }, _)) => {
            Some(CacheHit { server, client, number })
        }
        _ => None,
    }
}

/// The strip of each server. Empty unless the layout has room for them.
pub(super) fn strips(frame: &Frame, layout: &Layout) -> Vec<Strip> {
    let Some(size) = layout.strips else { return Vec::new() };
    let leader_last_index = leader(frame).map_or(0, |leader| leader.last_index);
    let hit = cache_hit(frame);
    let strip = |server: &Server| {
        let hit = hit.filter(|hit| hit.server == server.id);
        let cached = frame.answers.iter().filter(|saved| saved.server == server.id);
        let newest = cached.max_by_key(|saved| (saved.index, saved.number));
        let missing = leader_last_index.saturating_sub(server.last_index).min(MISSING_MAX) as usize;
        let shown = &server.log[server.log.len().saturating_sub(StripSize::COLUMNS - missing)..];
        let entries = shown.iter().map(|entry| StripEntry {
            entry: entry.clone(),
            is_committed: entry.index <= server.high_water_mark,
            is_durable: entry.index <= server.durable_index,
        });
        Some(Strip {
            at: size.center(layout.at(Endpoint::Server(server.id))?),
            scale: size.scale,
            receipt: hit.map(|hit| hit.number).or(newest.map(|saved| saved.number)),
            is_hit: hit.is_some(),
            entries: entries.collect(),
            missing,
        })
    };
    frame.servers.iter().filter_map(strip).collect()
}

pub(super) fn paint(strip: &Strip) -> Shape {
    let column = |nth: usize| Point::new(StripSize::column_x(nth as f64), 0.0);
    let entries = strip.entries.iter().enumerate().map(|(nth, shown)| {
        let committed = if shown.is_committed { " committed" } else { "" };
        let durable = if shown.is_durable { "" } else { " not-durable" };
        log_tile(&shown.entry, &format!("{committed}{durable}")).with("transform", translate(column(nth)))
    });
    let missing = (0..strip.missing)
        .map(|nth| rounded_square("missing-entry", column(strip.entries.len() + nth), TILE_HALF_SIZE, 7.0));
    let state = match (strip.receipt, strip.is_hit) {
        (None, _) => " none",
        (Some(_), true) => " hit",
        (Some(_), false) => "",
    };
    let enlarged = if strip.is_hit { " scale(1.2)" } else { "" };
    let receipt = group(&format!("cached-reply{state}"), receipt(strip.receipt, strip.scale))
        .with("transform", format!("translate({} 1){enlarged}", StripSize::RECEIPT_X));
    group("strip", std::iter::once(receipt).chain(entries).chain(missing).collect())
        .with("transform", format!("{} scale({:.2})", translate(strip.at), strip.scale))
}

/// Draws a log entry in the colour of its generation. `state` holds further CSS classes, each after a
/// space.
pub(super) fn log_tile(entry: &Entry, state: &str) -> Shape {
    let icon = match icons::entry(entry.item.map_or(entry.kind.name(), |item| item.name())) {
        "" => "M-5 -3 H5 M-5 3 H2",
        icon => icon,
    };
    let shapes = vec![
        rounded_square("paper", Point::default(), TILE_HALF_SIZE, 7.0),
        path_shape("entry-icon", icon).with("transform", "scale(1.17)"),
    ];
    group(&format!("log-tile {}{state}", generation_class(entry.generation)), shapes)
}

/// Draws a cached reply as a receipt with the number of its request. If the receipt will be drawn at a
/// small `scale`, its text is enlarged to stay legible.
pub(super) fn receipt(number: Option<u64>, scale: f64) -> Vec<Shape> {
    let paper = path_shape("paper", "M-15 -16 H15 V16 l-5 -4 -5 4 -5 -4 -5 4 -5 -4 -5 4 Z");
    let label = number.map(|number| {
        let size = match number {
            100.. => 10,
            0..=9 if scale < 0.85 => 19,
            _ => 14,
        };
        text("request-number", 4.0, format!("#{number}")).with("font-size", size)
    });
    std::iter::once(paper).chain(label).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stage::layout::Form;
    use crate::stage::tests::{frame, with_cache_hit};

    fn strips_of(frame: &Frame) -> Vec<Strip> {
        strips(frame, &Layout::of(frame, Form::Home))
    }

    #[test]
    fn a_strip_shows_the_newest_entries_and_leaves_room_for_missing_ones() {
        let strips = strips_of(&frame());
        let indexes = |nth: usize| strips[nth].entries.iter().map(|it| it.entry.index).collect::<Vec<_>>();
        assert_eq!((indexes(0), strips[0].missing), (vec![3, 4, 5, 6], 0));
        assert_eq!((indexes(3), strips[3].missing), (vec![3, 4, 5], 1));
        assert_eq!((indexes(4), strips[4].missing), (vec![2, 3], 2), "E is far behind");
        let states = strips[2].entries.iter().map(|it| (it.is_committed, it.is_durable));
        assert_eq!(states.collect::<Vec<_>>(), [(true, true), (true, true), (false, true), (false, false)]);
    }

    #[test]
    fn only_the_leader_that_answers_lights_its_receipt() {
        let strips = strips_of(&with_cache_hit());
        let receipts: Vec<_> = strips.iter().map(|strip| (strip.receipt, strip.is_hit)).collect();
        assert_eq!(receipts[..3], [(Some(2), true), (Some(2), false), (None, false)]);
    }
}
