//! Turns lesson 8's rows into shapes.

use model::words::{Words, plain};

use super::notes::{Kind, Note};
use super::{Absence, Cell, HighWater, MarkLine, News, Row, Viewpoint};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::items::draw_item;
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::{Shape, group, line, path_shape, rectangle};
use crate::graphics::tile::{Tile, corner_radius};
use crate::story_view::lesson_pictures::parts::{alarm, counted, label, text};
use crate::story_view::lesson_pictures::row_grid::ROWS;
use crate::text::labels::args;

/// The space between a tile and an outline around it.
const OUTLINE_MARGIN: f64 = 3.0;

/// The space around the words on the flag.
const FLAG_PADDING: Point = Point::new(8.0, 4.0);

/// A sample in the key, and the space between it and its name.
const SAMPLE: Point = Point::new(24.0, 20.0);
const SAMPLE_GAP: f64 = 6.0;

/// The space between two items of the key.
const KEY_GAP: f64 = 14.0;

impl HighWater {
    pub(in crate::story_view::lesson_pictures) fn paint(&self, words: &Words) -> Vec<Shape> {
        let rows = self.rows.iter().enumerate().map(|(nth, row)| self.row(nth, row, words));
        let shapes = vec![
            group("", self.lane.iter().map(|lane| lane.paint(self.grid.plan, words)).collect()),
            group("", rows.collect()),
            group("", self.cut_before.map(|row| self.cut(row, words)).unwrap_or_default()),
            group("", self.title(words).into_iter().map(|title| title.bold().shape()).collect()),
            group("", self.counted_column().into_iter().collect()),
            group("", self.mark.map(|mark| self.flag(mark, words)).unwrap_or_default()),
            group("", self.notes.iter().flat_map(|note| self.note(*note, words)).collect()),
            group("", if self.has_key { self.key(words) } else { Vec::new() }),
        ];
        vec![group("rows", shapes)]
    }

    pub(super) fn title_text(&self, words: &Words) -> Option<String> {
        let (key, server) = match self.viewpoint? {
            Viewpoint::Follower(server) => ("shop.sees", server),
            Viewpoint::Leader { server, .. } => ("shop.counts", server),
        };
        Some(words.fill(key, &args([("server", plain(server))])))
    }

    fn title(&self, words: &Words) -> Option<Label> {
        let plan = self.grid.plan;
        let at = Point::new((plan.corner.x + plan.size.x) / 2.0, plan.heading_y());
        Some(label(self.title_text(words)?, at).size(plan.font))
    }

    fn row(&self, nth: usize, row: &Row, words: &Words) -> Shape {
        let (grid, plan) = (&self.grid, self.grid.plan);
        if row.is_covered {
            let first = grid.tile(nth, grid.hidden + 1);
            let cover = Rect { width: first.width + grid.width * (grid.count - 1) as f64, ..first };
            let question = label("?", cover.center()).size(plan.font).bold().faint();
            return group("row", vec![rectangle("cover", cover, corner_radius(cover)), question.shape()]);
        }

        let cells = row.cells.iter().map(|cell| self.cell(nth, cell));
        let cells = cells.chain(row.missing.clone().map(|number| self.empty_slot(nth, number))).collect();
        let state = row.absence.map(|absence| {
            let name = text(if absence == Absence::Down { "down" } else { "cut-off" }, words);
            let style = |line: Label| line.size(plan.note_font).bold().faint();
            lines(name, Point::new(plan.states_x(), plan.y(nth)), plan.note_font, style)
        });
        let class = if row.absence == Some(Absence::Down) { "row down" } else { "row" };
        group(class, vec![group("", cells), group("", state.unwrap_or_default())])
    }

    fn empty_slot(&self, row: usize, number: usize) -> Shape {
        let place = self.grid.tile(row, number);
        let number = label(number, place.center()).size(self.grid.plan.font).faint();
        group("", vec![rectangle("empty-slot", place, corner_radius(place)), number.shape()])
    }

    fn cell(&self, row: usize, cell: &Cell) -> Shape {
        let place = self.grid.tile(row, cell.number);
        let Some(tile) = cell.tile else {
            let lacks_sword = self.notes.iter().any(|note| {
                note.kind == Kind::NoSword && note.subject == Some(row) && note.number == cell.number
            });
            return rectangle(
                if lacks_sword { "no-op lacking" } else { "no-op" },
                place,
                corner_radius(place),
            );
        };

        let number = |x| Label::new(cell.number, x, 0.0).size(self.grid.plan.font).bold().shape();
        let icon = f64::min(0.62 * place.height, 0.5 * place.width);
        let content = match tile.item {
            Some(item) => {
                vec![number(-0.28 * place.width), draw_item(item, Point::new(0.17 * place.width, -1.0), icon)]
            }
            None => vec![number(0.0)],
        };
        let mut shapes = vec![tile.with_content(place.width, place.height, content).at(place.center())];
        if cell.is_too_early || cell.is_contradicted {
            shapes.push(red_frame(place));
        }
        group("", shapes)
    }

    /// The outline around the copies of the last entry that a majority has.
    fn counted_column(&self) -> Option<Shape> {
        let Viewpoint::Leader { majority, .. } = self.viewpoint? else { return None };
        let last = self.rows.iter().rposition(|row| majority > 0 && row.end() >= majority)?;
        let top = self.grid.tile(0, majority);
        let column = Rect { height: self.grid.tile(last, majority).bottom() - top.top, ..top };
        Some(rectangle("compared", column.grown(OUTLINE_MARGIN), 0.3 * top.height))
    }

    pub(super) fn flag_text(mark: MarkLine, words: &Words) -> String {
        counted(if mark.is_named { "high-water-mark" } else { "committed-up-to" }, mark.number as u32, words)
    }

    /// The line reaches down to the leader's row, and across all rows once the followers have heard.
    fn flag(&self, mark: MarkLine, words: &Words) -> Vec<Shape> {
        let plan = self.grid.plan;
        let x = self.grid.edge_after(mark.number);
        let last_row = if mark.news == News::Heard { ROWS - 1 } else { mark.leader_row };
        let pole = [Point::new(x, plan.heading_y()), Point::new(x, plan.y(last_row) + plan.row_height / 2.0)];

        let name = label(HighWater::flag_text(mark, words), Point::default()).size(plan.font).bold();
        let size = Point::new(name.width() + 2.0 * FLAG_PADDING.x, name.rect().height + 2.0 * FLAG_PADDING.y);
        // Near the first column, the flag flies to the right.
        let left = if x - size.x >= plan.corner.x { x + 2.0 - size.x } else { x - 2.0 };
        let middle = Point::new(left.min(plan.size.x - size.x) + size.x / 2.0, plan.heading_y());
        let name = label(HighWater::flag_text(mark, words), middle).size(plan.font).bold().class("on-ink");
        let cloth = rectangle("bubble", Rect::around(middle, size.x, size.y), 6.0);
        vec![path_shape("water-mark", &line(&pole)), cloth, name.shape()]
    }

    /// The line of a partition, with its name at the left end.
    fn cut(&self, first_row_below: usize, words: &Words) -> Vec<Shape> {
        let plan = self.grid.plan;
        let y = plan.corner.y + plan.row_height * first_row_below as f64;
        let name = text("cut-off", words);
        let style = |line: Label| alarm(line).size(plan.note_font);
        let widths = name.lines().map(|line| style(label(line, Point::default())).width());
        let start = plan.states_x() + widths.fold(0.0, f64::max) / 2.0 + SAMPLE_GAP;

        let mut shapes = lines(name, Point::new(plan.states_x(), y), plan.note_font, style);
        shapes.push(path_shape("cut-line", &line(&[Point::new(start, y), Point::new(plan.size.x - 3.0, y)])));
        shapes
    }

    /// A note is centred in its place, unless it is wider. It then begins there, and ends inside the picture.
    fn note(&self, note: Note, words: &Words) -> Vec<Shape> {
        let plan = self.grid.plan;
        let place = self.grid.tile(note.row, note.number);
        let text = note.kind.text(words);
        let style = |line: Label| match note.kind {
            Kind::NoSword => line.size(plan.note_font).bold().class("alarm"),
            Kind::TooFew { .. } => line.size(plan.note_font),
            _ => line.size(plan.note_font).bold(),
        };

        let widths = text.lines().map(|line| style(label(line, Point::default())).width());
        let half = widths.fold(place.width, f64::max) / 2.0;
        let x = (place.left + half - OUTLINE_MARGIN).max(place.center().x).min(plan.size.x - half);
        lines(&text, Point::new(x, place.center().y + 1.0), plan.note_font, style)
    }

    /// The key begins below the first column, or further left if it needs the room.
    fn key(&self, words: &Words) -> Vec<Shape> {
        let plan = self.grid.plan;
        let sample = |is_committed| {
            Tile { term: Some(1), is_committed, ..Tile::default() }.with_content(
                SAMPLE.x,
                SAMPLE.y,
                Vec::new(),
            )
        };
        let mut items = vec![(Some(sample(false)), "stored"), (Some(sample(true)), "committed")];
        // The key has room for three items.
        if self.rows.iter().any(|row| !row.is_covered && row.cells.iter().any(|cell| cell.is_too_early)) {
            let frame = red_frame(Rect::around(Point::default(), SAMPLE.x, SAMPLE.y));
            items.push((Some(group("", vec![sample(false), frame])), "applied-too-early"));
        } else {
            items.push((None, "number-is-index"));
        }

        let mut shapes = Vec::new();
        let mut right = -KEY_GAP;
        for (sample, name) in items {
            let mut left = right + KEY_GAP;
            if let Some(sample) = sample {
                shapes.push(group("", vec![sample]).at(Point::new(left + SAMPLE.x / 2.0, 0.0)));
                left += SAMPLE.x + SAMPLE_GAP;
            }
            let name = label(text(name, words), Point::new(left, 0.0));
            let name = name.size(plan.note_font).anchor(Anchor::Start).faint();
            right = name.rect().right();
            shapes.push(name.shape());
        }
        let left = self.grid.tile(0, self.grid.hidden + 1).left.min(plan.size.x - plan.right_margin - right);
        vec![group("key", shapes).at(Point::new(left, plan.footer_y()))]
    }
}

/// It lies on the tile's own outline, so that it keeps clear of the line of a partition.
fn red_frame(tile: Rect) -> Shape {
    rectangle("contradicted", tile, corner_radius(tile))
}

/// The lines of a text around this point.
fn lines(text: &str, middle: Point, font: f64, style: impl Fn(Label) -> Label) -> Vec<Shape> {
    let height = 1.12 * font;
    let top = middle.y - height * (text.lines().count() - 1) as f64 / 2.0;
    let line = |(nth, line)| style(label(line, Point::new(middle.x, top + height * nth as f64))).shape();
    text.lines().enumerate().map(line).collect()
}
