//! Draws the tiles of the logs. Each shows its term and, as far as there is room, its command.
//!
//! ```text
//! ┌────────┬──────┬─────────┬──┐
//! │ margin │ term │ command │ ✓│   Without a command, the term is centred.
//! └────────┴──────┴─────────┴──┘   The Story view shows only the item of an order.
//! ```
//!
//! Positions are relative to the centre of the tile.

use model::frame::{Entry, EntryKind, Pin, Server};
use model::ids::ClientId;
use model::shop::Item;

use super::canvas::Canvas;
use super::folding::Column;
use super::{entries, removed};
use crate::cluster::customer;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::items::draw_item;
use crate::graphics::label::{FONT, LINE, Label, bold_width};
use crate::graphics::shape::Shape;
use crate::graphics::tile::Tile;

/// The margin before the term grows with this share of the tile's width, up to a limit.
const MARGIN_SHARE: f64 = 0.15;
const MARGIN_MAX: f64 = 8.0;
/// The width of the tile's border, which the command stays clear of.
const BORDER: f64 = 2.0;
/// A term of one digit grows with its tile, up to this type size.
const DIGIT_SIZE_MAX: f64 = 21.0;

/// The share of its room that an icon fills: beside a term, and alone in the Story view.
const ICON_SHARE: f64 = 0.72;
const LONE_ICON_SHARE: f64 = 0.76;
const ICON_SIZE_MIN: f64 = 13.0;
/// An item makes way for the tick: to the left by this share of its room, and upwards by this distance.
const ITEM_SHIFT_SHARE: f64 = 0.06;
const ITEM_RISE: f64 = 1.0;

/// Of narrower tiles, only the last committed one has a tick.
const WIDTH_FOR_TICK: f64 = 40.0;
/// The width that a text leaves free for the tick.
const TICK_ROOM: f64 = 8.0;

pub(super) struct TileLayout {
    paper: Rect,
    style: Tile,
    parts: Vec<Part>,
    may_have_tick: bool,
    /// The index that a click selects.
    last_index: u64,
}

enum Part {
    Text(Label),
    Item { item: Item, at: Point, size: f64 },
    Head { client: ClientId, at: Point, size: f64 },
}

/// The part of a tile after its term.
#[derive(Clone, Copy)]
struct CommandRoom {
    center: Point,
    width: f64,
    icon_size: f64,
}

impl TileLayout {
    /// The tile for a server's entries in one column. `None` if it has none there or, in the Story view, no order.
    pub(super) fn new(canvas: &Canvas, server: &Server, column: Column) -> Option<TileLayout> {
        if column.first > server.last_index {
            return None;
        }
        let last_index = column.last.min(server.last_index);
        let term = common_term(server, column.first, last_index);
        let only_entry = if column.is_single() { server.entry(column.first) } else { None };

        let mut paper =
            Rect::around(Point::default(), canvas.columns.tile_width(), canvas.layout.table.tile_height);
        let parts = if let Some(entry) = only_entry
            && !canvas.marks.entry_kinds
            && matches!(entry.kind, EntryKind::Empty | EntryKind::Open)
        {
            if canvas.plan.customer.is_some() {
                paper = Rect::around(paper.center(), paper.width, low_height(paper.height));
            }
            vec![only_term(canvas, entry, paper)]
        } else if !canvas.focus.is_story_view {
            term_and_command(canvas, server, paper, term, only_entry)
        } else if let Some(entry) = only_entry {
            let item = entries::order(canvas.frame, server, entry.index)?.item?;
            vec![Part::Item { item, at: paper.center(), size: LONE_ICON_SHARE * paper.shorter_side() }]
        } else {
            vec![Part::Text(Label::at("…", paper.center()).bold())]
        };

        let style = Tile {
            term,
            is_committed: last_index <= server.commit_index,
            is_unsynced: last_index > server.durable_index && shows_disk(canvas, server),
            ..Tile::default()
        };
        let may_have_tick = paper.width >= WIDTH_FOR_TICK || last_index == server.commit_index;
        Some(TileLayout { paper, style, parts, may_have_tick, last_index })
    }

    pub(super) fn height(&self) -> f64 {
        self.paper.height
    }

    pub(super) fn paint(self) -> Shape {
        let content = self.parts.into_iter().map(Part::paint).collect();
        let shape = if self.may_have_tick {
            self.style.with_content(self.paper.width, self.paper.height, content)
        } else {
            self.style.without_tick(self.paper.width, self.paper.height, content)
        };
        shape.with("data-index", self.last_index)
    }
}

impl Part {
    fn paint(self) -> Shape {
        match self {
            Part::Text(label) => label.shape(),
            Part::Item { item, at, size } => draw_item(item, at, size),
            Part::Head { client, at, size } => customer::head_icon(client, at, size),
        }
    }
}

/// Beside orders, a slide draws no-op and session entries at half height, as long as their text fits.
fn low_height(full_height: f64) -> f64 {
    (full_height / 2.0).max(LINE + BORDER).min(full_height)
}

/// Such as "term 4", which also explains the bare number on the other tiles.
fn only_term(canvas: &Canvas, entry: &Entry, paper: Rect) -> Part {
    let words = Label::new(canvas.fill("term", entry.term), -TICK_ROOM / 2.0, 0.0);
    if words.width() + TICK_ROOM <= paper.width {
        return Part::Text(words);
    }
    let text = entry.term.to_string();
    Part::Text(Label::at(&text, paper.center()).size(term_size(&text, paper)).bold())
}

fn term_size(text: &str, paper: Rect) -> f64 {
    let is_one_digit = text.len() == 1;
    if is_one_digit { (paper.shorter_side() / 2.0).clamp(FONT, DIGIT_SIZE_MAX) } else { FONT }
}

/// The term of a stretch of entries, if they all have the same.
fn common_term(server: &Server, first: u64, last: u64) -> Option<u64> {
    let term = server.entry(first)?.term;
    if server.entry(last)?.term == term { Some(term) } else { None }
}

/// A still picture or a recording shows what is not yet on disk only if the step cites it.
fn shows_disk(canvas: &Canvas, server: &Server) -> bool {
    let is_live_simulation = canvas.layout.playback.is_live() && canvas.frame.recorded.is_none();
    is_live_simulation || canvas.is_cited(Pin::Durable(server.id))
}

fn term_and_command(
    canvas: &Canvas,
    server: &Server,
    paper: Rect,
    term: Option<u64>,
    entry: Option<&Entry>,
) -> Vec<Part> {
    let text = match term {
        None => "…".to_string(),
        // A recording gives 0 for a term that it does not reveal.
        Some(0) => "?".to_string(),
        Some(term) => term.to_string(),
    };
    let type_size = term_size(&text, paper);
    let term_width = bold_width(&text, type_size);

    let margin = (MARGIN_SHARE * paper.width - BORDER).min(MARGIN_MAX);
    let room_width = paper.width - margin - term_width - BORDER;
    let room = CommandRoom {
        center: Point::new((paper.width - room_width) / 2.0 - BORDER, 0.0),
        width: room_width,
        icon_size: (ICON_SHARE * room_width.min(paper.height)).max(ICON_SIZE_MIN),
    };
    let command = entry.and_then(|entry| command(canvas, server, entry, room));

    let term_x = if command.is_some() { margin + (term_width - paper.width) / 2.0 } else { 0.0 };
    let mut parts = vec![Part::Text(Label::new(text, term_x, 0.0).size(type_size).bold())];
    parts.extend(command);
    parts
}

/// A trade shows its item. Any other entry shows a word or, if that is too wide, an icon.
fn command(canvas: &Canvas, server: &Server, entry: &Entry, room: CommandRoom) -> Option<Part> {
    if let Some(item) = entry.item {
        if room.width < ICON_SIZE_MIN && !differs_only_in_command(canvas, entry) {
            return None;
        }
        let at = Point::new(room.center.x - ITEM_SHIFT_SHARE * room.width, room.center.y - ITEM_RISE);
        return Some(Part::Item { item, at, size: room.icon_size });
    }

    // On a low tile, the tag of the entry that this one has just replaced would cover the word.
    let is_low = canvas.layout.table.tile_height < 2.0 * FONT;
    if is_low && removed::tagged(canvas, server).any(|old| old.index == entry.index) {
        return None;
    }

    match Label::fitting([word(canvas, server, entry)?], room.center, room.width) {
        Some(label) => Some(Part::Text(label.class("content"))),
        None => icon_for_word(canvas, entry, room),
    }
}

/// Under a wrong rule, two different entries can have the same index and term. Only their items tell them apart.
fn differs_only_in_command(canvas: &Canvas, entry: &Entry) -> bool {
    entries::reference(canvas.frame, entry.index)
        .is_some_and(|other| other.term == entry.term && other != entry)
}

fn word(canvas: &Canvas, server: &Server, entry: &Entry) -> Option<String> {
    let is_first_of_term = server.entry(entry.index - 1).is_none_or(|previous| previous.term != entry.term);
    match entry.kind {
        EntryKind::Open => Some(canvas.text("open")),
        EntryKind::Members => Some(canvas.text("config")),
        EntryKind::Empty if is_first_of_term => Some(canvas.text("no-op")),
        _ => None,
    }
}

fn icon_for_word(canvas: &Canvas, entry: &Entry, room: CommandRoom) -> Option<Part> {
    if room.width < FONT {
        return None;
    }
    match entry.kind {
        // In a live run, a column of faces would draw the eye away from the orders.
        EntryKind::Open if canvas.layout.playback.is_live() => None,
        EntryKind::Open => Some(Part::Head { client: entry.client?, at: room.center, size: room.icon_size }),
        EntryKind::Members => Some(Part::Text(Label::at("±", room.center).class("content"))),
        _ => None,
    }
}
