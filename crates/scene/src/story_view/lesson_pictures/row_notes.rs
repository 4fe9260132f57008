//! The few words at the ends of the rows of logs. They point to what decides the run, and are derived from the frame, so
//! that they are also true off the main path.

use model::frame::Frame;
use model::words::{Words, plain};

use super::parts::{below, label};
use super::row_grid::Grid;
use super::rows::Row;
use crate::graphics::geometry::Point;
use crate::graphics::label::{Anchor, Label, wrap};
use crate::graphics::shape::Shape;
use crate::text::labels::args;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct RowNote {
    row: usize,
    kind: Kind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Leads { term: u64 },
    Overwritten,
}

/// The most important comes first. Each row has at most one.
pub(super) fn of(frame: &Frame, rows: &[Row]) -> Vec<RowNote> {
    let mut found = vec![(rows.iter().position(|row| row.deleted.is_some()), Kind::Overwritten)];
    if let Some(leader) = frame.leader() {
        found.push((rows.iter().position(|row| row.server == leader.id), Kind::Leads { term: leader.term }));
    }
    let mut notes: Vec<RowNote> = Vec::new();
    for (row, kind) in found {
        let row = row.filter(|row| notes.iter().all(|note| note.row != *row));
        notes.extend(row.map(|row| RowNote { row, kind }));
    }
    notes
}

/// The words of this row's note.
pub(super) fn text_of(notes: &[RowNote], row: usize, words: &Words) -> Option<String> {
    notes.iter().find(|note| note.row == row).map(|note| note.kind.text(words))
}

impl Kind {
    fn text(self, words: &Words) -> String {
        let (name, term) = match self {
            Kind::Leads { term } => ("leads", term),
            Kind::Overwritten => ("overwritten", 0),
        };
        words.fill(&format!("shop.{name}"), &args([("term", plain(term))]))
    }

    /// Whether the picture can do without it.
    fn is_aside(self) -> bool {
        matches!(self, Kind::Leads { .. })
    }

    fn style(self, label: Label) -> Label {
        match self {
            Kind::Overwritten => label.bold().class("alarm"),
            Kind::Leads { .. } => label.faint(),
        }
    }
}

/// A note stands at the end of its row. The first important one that has no room there stands below the row's last column.
pub(super) fn paint(notes: &[RowNote], rows: &[Row], grid: &Grid, words: &Words) -> Vec<Shape> {
    let mut shapes = Vec::new();
    let mut is_corner_taken = false;
    for note in notes {
        let text = note.kind.text(words);
        match beside(*note, &text, rows, grid) {
            Some(lines) => shapes.extend(lines),
            None if !note.kind.is_aside() && !std::mem::replace(&mut is_corner_taken, true) => {
                shapes.extend(beneath(*note, &text, rows, grid).into_iter().flatten());
            }
            None => {}
        }
    }
    shapes
}

fn beside(note: RowNote, text: &str, rows: &[Row], grid: &Grid) -> Option<Vec<Shape>> {
    let plan = grid.plan;
    let left = grid.edge(rows[note.row].length()) + 10.0;
    let font = plan.note_font;
    let lines = wrap(text, (plan.size.x - left) / font);
    let top = below(Point::new(left, plan.y(note.row)), (1.0 - lines.len() as f64) / 2.0);
    let line =
        |(nth, line)| note.kind.style(label(line, below(top, nth as f64)).size(font).anchor(Anchor::Start));
    let labels: Vec<Label> = lines.iter().enumerate().map(line).collect();
    let fits = labels.len() <= 2 && labels.iter().all(|label| label.rect().right() <= plan.size.x);
    fits.then(|| labels.into_iter().map(Label::shape).collect())
}

/// Right below the row's last column. If the next row is in the way, the note moves on down, and names its server.
fn beneath(note: RowNote, text: &str, rows: &[Row], grid: &Grid) -> Option<Vec<Shape>> {
    let plan = grid.plan;
    let column = rows[note.row].length() - 1;
    let font = plan.note_font;
    let place = |row: usize| {
        let lines = match row == note.row + 1 {
            true => wrap(text, grid.width / font),
            false => vec![format!("{}: {text}", rows[note.row].server)],
        };
        let styled = |text: &String, at| note.kind.style(label(text, at).size(font));
        let half = lines.iter().map(|line| styled(line, Point::default()).width() / 2.0).fold(0.0, f64::max);
        let x = (grid.cell(row, column).x)
            .max(grid.edge(rows[row].length()) + 4.0 + half)
            .min(plan.size.x - half);
        // In the middle of a row, the note would seem to be about that row.
        let top = Point::new(x, plan.y(row) - plan.row_height / 2.0 + 0.75 * font);
        let line = |(nth, line)| styled(line, below(top, nth as f64)).shape();
        (x - half > grid.edge(rows[row].length()) && lines.len() <= 2)
            .then(|| lines.iter().enumerate().map(line).collect())
    };
    (note.row + 1..rows.len()).find_map(place)
}
