//! Lays out the logs as a grid, with a row for each server and a column for each index.
//!
//! ```text
//!  index   │   1   │   2   │   3       HEADING_HEIGHT
//! ─────────┼───────┼───────┼───────
//!  (badge) │ [tile]│ [tile]│           ROW_HEIGHT
//! ─────────┼───────┼───────┼───────
//!        left      ├───────┤ column_width
//! ```
//!
//! Servers are counted from 0, and log indexes from 1.

use solver::future::{Fate, Future};
use solver::sentences::Sentences;
use solver::{Picture, Term};

use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, FONT, Label, bold_width, regular_width};

/// `exercises.css` repeats these two, to align the checkboxes with the rows.
pub(super) const HEADING_HEIGHT: f64 = 26.0;
pub(super) const ROW_HEIGHT: f64 = 42.0;

/// The middle of the headings' text.
pub(super) const HEADING_Y: f64 = HEADING_HEIGHT / 2.0 - 2.0;

const COLUMNS_MIN: usize = 3;

const TILE_HEIGHT: f64 = 33.0;
/// The space between a tile and each side of its column.
pub(super) const TILE_MARGIN: f64 = 2.5;
/// The centre of a star, from the top left corner of its tile.
const STAR_OFFSET: Point = Point::new(7.0, 2.0);

const BADGE_HEIGHT: f64 = 28.0;
/// The room for a badge is this much wider than the longest name, and has a minimum.
const BADGE_PADDING: f64 = 14.0;
const BADGE_ROOM_MIN: f64 = 32.0;
/// A badge leaves this much of its room for the stroke of its frame.
const BADGE_STROKE: f64 = 2.0;
/// The space between the badges and the first column.
const BADGE_GAP: f64 = 6.0;

/// The space before the word that stands for an unknown log.
const UNKNOWN_INDENT: f64 = 4.0;

#[derive(Clone, Copy)]
pub(super) struct Grid {
    pub left: f64,
    pub columns: usize,
    pub column_width: f64,
    pub rows: usize,
}

pub(super) struct Row {
    pub badge: Badge,
    /// The word that replaces the entries if the log is unknown.
    pub unknown: Option<Label>,
    pub entries: Vec<PlacedEntry>,
}

/// A server's name in a frame.
pub(super) struct Badge {
    pub center: Point,
    pub size: Point,
    pub name: String,
    pub is_down: bool,
    pub is_leader: bool,
}

pub(super) struct PlacedEntry {
    pub tile: Rect,
    pub term: Term,
    /// No future leader can have this entry.
    pub is_lost: bool,
    /// Present if an unseen leader could change the entry's fate.
    pub star: Option<Point>,
}

/// Where the first column begins: after the badges, and after the heading above them.
pub(super) fn left(text: &Sentences) -> f64 {
    let heading_width = regular_width(&text.fill("solver.picture.index", &[]), FONT);
    badge_room(text.picture).max(heading_width) + BADGE_GAP
}

/// The number of columns that these logs need.
pub(super) fn columns(picture: &Picture) -> usize {
    crate::exercise::longest_log(picture).max(COLUMNS_MIN)
}

/// The middle of a row.
pub(super) fn row_y(row: usize) -> f64 {
    HEADING_HEIGHT + (row as f64 + 0.5) * ROW_HEIGHT
}

pub(super) fn row_top(row: usize) -> f64 {
    HEADING_HEIGHT + row as f64 * ROW_HEIGHT
}

fn badge_room(picture: &Picture) -> f64 {
    let widths = picture.servers.iter().map(|server| bold_width(&server.name, FONT) + BADGE_PADDING);
    widths.fold(BADGE_ROOM_MIN, f64::max)
}

impl Grid {
    pub(super) fn right(&self) -> f64 {
        self.column_end(self.columns)
    }

    pub(super) fn bottom(&self) -> f64 {
        row_top(self.rows)
    }

    /// The right edge of the column of a log index. For index 0, that is where the columns begin.
    pub(super) fn column_end(&self, index: usize) -> f64 {
        self.left + index as f64 * self.column_width
    }

    /// The rectangle around a server's tiles from the `first` index to the `last`.
    pub(super) fn tiles(&self, server: usize, first: usize, last: usize) -> Rect {
        let count = last + 1 - first;
        Rect {
            left: self.column_end(first - 1) + TILE_MARGIN,
            top: row_y(server) - TILE_HEIGHT / 2.0,
            width: count as f64 * self.column_width - 2.0 * TILE_MARGIN,
            height: TILE_HEIGHT,
        }
    }

    pub(super) fn tile(&self, server: usize, index: usize) -> Rect {
        self.tiles(server, index, index)
    }

    pub(super) fn place_headings(&self, text: &Sentences) -> Vec<Label> {
        let mut headings =
            vec![Label::new(text.fill("solver.picture.index", &[]), self.badge_x(), HEADING_Y)];
        for index in 1..=self.columns {
            headings.push(Label::new(index, self.tile(0, index).center().x, HEADING_Y));
        }
        headings
    }

    pub(super) fn place_row(&self, text: &Sentences, server: usize, fates: Option<&Future>) -> Row {
        let badge = self.place_badge(text.picture, server, row_y(server));
        let Some(log) = &text.picture.servers[server].log else {
            let word = text.fill("solver.picture.unknown", &[]);
            let label = Label::new(word, self.left + UNKNOWN_INDENT, row_y(server)).anchor(Anchor::Start);
            return Row { badge, unknown: Some(label), entries: Vec::new() };
        };

        let mut entries = Vec::new();
        for (index, &term) in (1..).zip(log) {
            // Term 0 stands for a gap in the log.
            if term == 0 {
                continue;
            }
            let tile = self.tile(server, index);
            let is_lost = fates.is_some_and(|future| future.fates[&(index, term)] == Fate::Lost);
            let has_star = fates.is_some_and(|future| future.provisional.contains(&(index, term)));
            let star = Point::new(tile.left + STAR_OFFSET.x, tile.top + STAR_OFFSET.y);
            entries.push(PlacedEntry { tile, term, is_lost, star: has_star.then_some(star) });
        }
        Row { badge, unknown: None, entries }
    }

    pub(super) fn place_badge(&self, picture: &Picture, server: usize, y: f64) -> Badge {
        Badge {
            center: Point::new(self.badge_x(), y),
            size: Point::new(badge_room(picture) - BADGE_STROKE, BADGE_HEIGHT),
            name: picture.servers[server].name.clone(),
            is_down: picture.servers[server].is_down,
            is_leader: picture.leader.is_some_and(|(leader, _)| leader == server),
        }
    }

    fn badge_x(&self) -> f64 {
        (self.left - BADGE_GAP) / 2.0
    }
}
