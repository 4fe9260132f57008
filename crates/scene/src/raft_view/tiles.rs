//! Draws the tiles of the logs. Each shows its term and, as far as there is room, its own command.

use std::ops::RangeInclusive;

use model::frame::{Entry, EntryKind, Pin, Server};

use super::canvas::Canvas;
use super::columns::{order, reference_entry};
use super::{clients, notes};
use crate::graphics::geometry::Point;
use crate::graphics::items::draw_item;
use crate::graphics::label::{FONT, Label, text_width};
use crate::graphics::shape::Shape;
use crate::graphics::tile::Tile;

/// An icon is at least this large.
const ICON_MIN: f64 = 13.0;
/// Of narrower tiles, only the last committed one has a tick.
const WIDTH_FOR_TICK: f64 = 40.0;

/// The tile for a server's entries in one column. The Story view has none for an entry that is no order.
pub fn tile(canvas: &Canvas, server: &Server, column: &RangeInclusive<u64>) -> Option<Shape> {
    let (first, last) = (*column.start(), server.last_index.min(*column.end()));
    let term_at = |index| server.entry(index).map(|entry| entry.term);
    let term = term_at(first).filter(|term| Some(*term) == term_at(last));
    let single = server.entry(first).filter(|_| first == *column.end());
    let (width, height) = (canvas.columns.tile_width(), canvas.layout.tile_height);
    let content = match (canvas.focus.is_story, single) {
        (true, Some(_)) => {
            vec![draw_item(
                order(canvas.frame, server, first)?.item?,
                Point::default(),
                0.76 * width.min(height),
            )]
        }
        (true, None) => term_and_command(canvas, server, None, None),
        (false, _) => term_and_command(canvas, server, term, single),
    };
    let shows_disk = canvas.layout.is_free_play && canvas.frame.recorded.is_none()
        || canvas.is_cited(Pin::Durable(server.id));
    let is_unsynced = shows_disk && last > server.durable_index;
    let tile = Tile { term, is_committed: last <= server.commit_index, is_unsynced, ..Tile::default() };
    let shape = match width >= WIDTH_FOR_TICK || last == server.commit_index {
        true => tile.with_content(width, height, content),
        false => tile.without_tick(width, height, content),
    };
    Some(shape.with("data-index", last))
}

fn term_and_command(
    canvas: &Canvas,
    server: &Server,
    term: Option<u64>,
    entry: Option<&Entry>,
) -> Vec<Shape> {
    let (width, height) = (canvas.columns.tile_width(), canvas.layout.tile_height);
    let text = match term {
        None => "…".to_string(),
        // A recording gives 0 for a term that it does not reveal.
        Some(0) => "?".to_string(),
        Some(term) => term.to_string(),
    };
    let size = if text.len() > 1 { FONT } else { (0.5 * height.min(width)).clamp(FONT, 21.0) };
    let number_width = text_width(&text, size, true);
    let margin = (0.15 * width - 2.0).min(8.0);
    let room = width - margin - number_width - 2.0;
    let command = entry
        .and_then(|entry| command(canvas, server, entry, Point::new((width - room) / 2.0 - 2.0, 0.0), room));
    let x = if command.is_some() { margin + (number_width - width) / 2.0 } else { 0.0 };
    std::iter::once(Label::new(text, x, 0.0).size(size).bold().shape()).chain(command).collect()
}

fn command(canvas: &Canvas, server: &Server, entry: &Entry, at: Point, room: f64) -> Option<Shape> {
    let size = (0.72 * room).min(0.72 * canvas.layout.tile_height).max(ICON_MIN);
    if let Some(item) = entry.item {
        // Under a wrong rule, two entries can have the same index and term, and differ only in their item.
        let differs =
            reference_entry(canvas.frame, entry.index).is_some_and(|it| it.term == entry.term && it != entry);
        return (room >= ICON_MIN || differs)
            .then(|| draw_item(item, Point::new(at.x - 0.06 * room, at.y - 1.0), size));
    }
    // On a low tile, the tag of the entry that this one has just replaced takes the place of the word.
    if canvas.layout.tile_height < 2.0 * FONT
        && notes::removed(canvas, server).any(|it| it.index == entry.index)
    {
        return None;
    }
    let name = content_name(canvas, entry, server.entry(entry.index - 1))?;
    let word = Label::fitting([name], at, room).map(|label| label.class("content").shape());
    // In free play, a column of faces would draw the eye away from the orders.
    let has_icon = room >= FONT && !(canvas.layout.is_free_play && entry.kind == EntryKind::Open);
    word.or_else(|| content_icon(entry, at, size).filter(|_| has_icon))
}

/// The word for an entry that holds no trade. Only the first of a term's empty entries is its no-op.
fn content_name(canvas: &Canvas, entry: &Entry, before: Option<&Entry>) -> Option<String> {
    match entry.kind {
        EntryKind::Open => Some(canvas.text("open")),
        EntryKind::Members => Some(canvas.text("config")),
        EntryKind::Empty if before.is_none_or(|it| it.term != entry.term) => Some(canvas.text("no-op")),
        _ => None,
    }
}

/// Takes the place of that word in a narrow tile. An entry that opens a session shows its client.
fn content_icon(entry: &Entry, at: Point, size: f64) -> Option<Shape> {
    match entry.kind {
        EntryKind::Open => Some(clients::head(entry.client?, at, size)),
        EntryKind::Members => Some(Label::new("±", at.x, at.y).class("content").shape()),
        _ => None,
    }
}
