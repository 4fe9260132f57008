//! Turns lesson 8's rows into shapes.

use model::words::{Words, plain};

use super::grid::SWORD;
use super::{Cell, HighWater, MarkLine, Row, Sword};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::items::draw_item;
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, group, line, path_shape, rectangle};
use crate::graphics::tile::corner_radius;
use crate::story_view::lesson_pictures::parts::{alarm, counted, label, lines, saying, text};
use crate::text::labels::args;

impl HighWater {
    pub(in crate::story_view::lesson_pictures) fn paint(&self, words: &Words) -> Vec<Shape> {
        let plan = self.grid.plan;
        let rows = self.rows.iter().enumerate().map(|(nth, row)| self.row(nth, row));
        let speech =
            self.speech.iter().map(|it| saying(&it.text(words), plan.mouth(), plan.font, self.is_cheated));
        let shapes = vec![
            group("", self.mark.iter().map(|mark| self.announcement(*mark)).collect()),
            group("", rows.collect()),
            group("", self.sword.map(|sword| self.sword_note(sword, words)).unwrap_or_default()),
            group("", self.mark.and_then(|mark| self.count(mark, words)).unwrap_or_default()),
            group("", self.mark.map(|mark| self.flag(mark, words)).unwrap_or_default()),
            group("", speech.collect()),
        ];
        vec![group("rows", shapes)]
    }

    fn row(&self, nth: usize, row: &Row) -> Shape {
        let grid = &self.grid;
        if row.is_covered {
            let [first, last] = [1, grid.count].map(|column| grid.tile(nth, grid.hidden + column));
            let cover = Rect { width: last.right() - first.left, ..first };
            let question = label("?", cover.center()).size(grid.plan.font).bold().faint();
            return group("row", vec![rectangle("cover", cover, corner_radius(cover)), question.shape()]);
        }
        group("row", row.cells.iter().map(|cell| self.cell(nth, cell)).collect())
    }

    fn cell(&self, row: usize, cell: &Cell) -> Shape {
        let place = self.grid.tile(row, cell.number);
        let Some(tile) = cell.tile else { return rectangle("no-op", place, corner_radius(place)) };
        let number = |x| Label::new(cell.number, x, 0.0).size(self.grid.plan.font).bold().shape();
        let icon = f64::min(0.8 * place.height, 0.5 * place.width);
        let content = match tile.item {
            Some(item) => vec![number(-0.55 * icon), draw_item(item, Point::new(0.4 * icon, 0.0), icon)],
            None => vec![number(0.0)],
        };
        tile.without_tick(place.width, place.height, content).at(place.center())
    }

    /// The outline around a column's entries, and the empty place below them if there is one.
    fn framed(&self, number: usize, class: &str) -> Option<(Shape, Option<Rect>)> {
        let has_it = |row: &Row| row.tile(number).is_some();
        let (first, last) = (self.rows.iter().position(has_it)?, self.rows.iter().rposition(has_it)?);
        let top = self.grid.tile(first, number);
        let column = Rect { height: self.grid.tile(last, number).bottom() - top.top, ..top };
        let outline = rectangle(class, column.grown(self.grid.plan.gap() / 2.0), 0.32 * top.height);
        let free = self.rows.get(last + 1).filter(|row| row.end() < number);
        Some((outline, free.map(|_| self.grid.tile(last + 1, number))))
    }

    pub(super) fn sword_text(sword: Sword, words: &Words) -> String {
        match sword {
            Sword::Stored => text("not-applied", words).to_string(),
            Sword::Applied { copies } => counted("too-few", copies as u32, words),
            Sword::Lost { .. } => text("no-sword", words).to_string(),
        }
    }

    fn sword_note(&self, sword: Sword, words: &Words) -> Vec<Shape> {
        let is_harm = self.is_cheated || matches!(sword, Sword::Applied { .. });
        let (outline, place) = match sword {
            Sword::Lost { row } => {
                let place = self.grid.tile(row, SWORD);
                (is_harm.then(|| rectangle("no-op lacking", place, corner_radius(place))), Some(place))
            }
            _ => {
                let Some((outline, free)) = self.framed(SWORD, "contradicted") else { return Vec::new() };
                (is_harm.then_some(outline), free)
            }
        };
        let style = |line: Label| if is_harm { alarm(line) } else { line.bold() };
        let (name, font) = (HighWater::sword_text(sword, words), self.grid.plan.note_font);
        let fits = |place: &Rect| {
            name.lines().all(|line| style(label(line, place.center())).size(font).width() <= place.width)
        };
        let note = place.filter(fits).map(|place| lines(&name, place.center(), font, style));
        outline.into_iter().chain(note.unwrap_or_default()).collect()
    }

    /// How many servers have the marked entry, while only the leader knows.
    pub(super) fn count_text(&self, mark: MarkLine, words: &Words) -> Option<String> {
        let count = self.rows.iter().filter(|row| row.tile(mark.number).is_some()).count();
        let values = args([("count", plain(count)), ("of", plain(self.rows.len()))]);
        // The sword's own note has that number already.
        let has_note = mark.number == SWORD && self.sword.is_some();
        (!mark.is_heard && !has_note).then(|| words.fill("shop.count-of", &values))
    }

    fn count(&self, mark: MarkLine, words: &Words) -> Option<Vec<Shape>> {
        let (name, font) = (self.count_text(mark, words)?, self.grid.plan.note_font);
        let (outline, free) = self.framed(mark.number, "compared")?;
        let name = free.map(|place| lines(&name, place.center(), font, Label::bold));
        Some([outline].into_iter().chain(name.unwrap_or_default()).collect())
    }

    /// The line reaches down to the leader's row, and across all rows once the followers have heard.
    fn flag(&self, mark: MarkLine, words: &Words) -> Vec<Shape> {
        let plan = self.grid.plan;
        let x = self.grid.edge_after(mark.number);
        let last_row = if mark.is_heard { self.rows.len() - 1 } else { mark.leader_row };
        let pole =
            [plan.heading_y(), self.grid.tile(last_row, mark.number).bottom()].map(|y| Point::new(x, y));

        let styled = |at| {
            label(counted("high-water-mark", mark.number as u32, words), at)
                .size(plan.font)
                .bold()
                .class("on-ink")
        };
        let width = styled(Point::default()).width() + 0.8 * plan.font;
        // Near the first column, the flag flies to the right.
        let left = if x - width >= plan.corner.x { x + 2.0 - width } else { x - 2.0 };
        let middle = Point::new(left + width / 2.0, plan.heading_y());
        let cloth = rectangle("bubble", Rect::around(middle, width, 1.4 * plan.font), 6.0);
        vec![path_shape("water-mark", &line(&pole)), cloth, styled(middle).shape()]
    }
}
