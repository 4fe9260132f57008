//! What a step adds to a row: the variables that it cites, where they fit, and the terms that it has removed.

use model::frame::{ChangeKind, Entry, Pin, Server};

use super::canvas::Canvas;
use super::{logs, marks};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, FONT, LINE, Label, text_width};
use crate::graphics::shape::{Shape, group, path_shape, rectangle};

/// The cited variables of a server. They stand after its last entry, or else below it.
pub fn of_row(canvas: &Canvas, server: &Server) -> Option<Label> {
    let Canvas { layout, columns, .. } = canvas;
    let texts = variables(canvas, server);
    let starting_at = |x: f64, y: f64| {
        let shortened = (1..=texts.len()).rev().map(|count| texts[..count].join(", "));
        Some(Label::fitting(shortened, Point::new(x, y), row_end(canvas) - x)?.anchor(Anchor::Start).bold())
    };
    let y = canvas.row_y(server.id);
    let cited = canvas.cited_cells().filter(|(id, _)| *id == server.id).map(|(_, index)| index);
    let last =
        removed(canvas, server).map(|entry| entry.index).chain(cited).fold(server.last_index, u64::max);
    let end_of_log = match logs::no_new_entry(canvas, server) {
        Some((slot, Some(_))) => slot.right(),
        _ if last == 0 || !layout.panels.logs => layout.columns.0,
        _ => columns.x(last) + columns.step / 2.0,
    };
    starting_at(end_of_log + 6.0, y).or_else(|| {
        let bottom = y + layout.tile_height / 2.0;
        let is_last = canvas.frame.servers.last().is_some_and(|last| last.id == server.id);
        let room = if is_last { layout.rows.bottom() - bottom } else { layout.gap() };
        let x = match marks::progress(canvas, server) {
            Some(progress) if canvas.marks.next_index => columns.x(progress.next) + 12.0,
            Some(progress) if canvas.marks.match_index => columns.x(progress.matched) + 12.0,
            // Below the first entry, "not on disk" would seem to describe that one.
            _ => (end_of_log.min(row_end(canvas)) - 4.0 - text_width(&texts.join(", "), FONT, true))
                .max(layout.columns.0 + 4.0),
        };
        starting_at(x, bottom + LINE / 2.0 + 2.5).filter(|_| room >= LINE + 4.0)
    })
}

/// Without a ring, messages pass after this.
pub fn row_end(canvas: &Canvas) -> f64 {
    canvas.layout.columns.0 + canvas.layout.columns.1
}

fn variables(canvas: &Canvas, server: &Server) -> Vec<String> {
    let id = server.id;
    // In free play, the marks say it.
    let progress = marks::progress(canvas, server).filter(|_| !canvas.layout.is_free_play);
    let note = |pin: &Pin| match *pin {
        Pin::VotedFor(of) if of == id => Some(voted_for(canvas, server)),
        Pin::Term(of) if of == id && !canvas.layout.panels.ring => Some(canvas.fill("term", server.term)),
        _ if !canvas.layout.panels.logs => None,
        Pin::MatchIndex { follower } if follower == id => Some(format!("matchIndex {}", progress?.matched)),
        Pin::NextIndex { follower } if follower == id => Some(next_index(canvas, progress?.next)),
        Pin::CommitIndex(of) if of == id => Some(format!("commitIndex {}", server.commit_index)),
        Pin::LastApplied(of) if of == id => Some(format!("lastApplied {}", server.applied)),
        Pin::Durable(of) if of == id && server.durable_index < server.last_index => {
            Some(canvas.text("not-on-disk"))
        }
        _ => None,
    };
    let mut notes: Vec<String> = canvas.pins.iter().filter_map(note).collect();
    if matches!(logs::no_new_entry(canvas, server), Some((_, None))) {
        notes.push(canvas.text("no-new-entry"));
    }
    notes.dedup();
    notes
}

fn next_index(canvas: &Canvas, next: u64) -> String {
    match canvas.frame.explanation().filter(|explanation| explanation.args.contains_key("old-next")) {
        Some(explanation) => canvas.words.fill("raft.next-index-moves", &explanation.args),
        None => format!("nextIndex {next}"),
    }
}

fn voted_for(canvas: &Canvas, server: &Server) -> String {
    format!("votedFor {}", server.voted_for.map_or_else(|| canvas.text("none"), |id| id.to_string()))
}

/// The ring alone has no rows, so a cited vote stands in its lower corner.
pub fn beside_ring(canvas: &Canvas) -> Option<Shape> {
    let stage = &canvas.layout.stage;
    let voter = canvas
        .acting()
        .filter(|it| !canvas.layout.panels.has_rows() && canvas.is_cited(Pin::VotedFor(it.id)))?;
    let text = format!("{}: {}", voter.id, voted_for(canvas, voter));
    let x = (stage.middle.x + 320.0).min(stage.width - 2.0);
    Some(Label::new(text, x, stage.height - LINE / 2.0).anchor(Anchor::End).bold().shape())
}

/// The entries that a server has removed in this step and that have a column of their own.
pub fn removed<'a>(canvas: &'a Canvas, server: &Server) -> impl Iterator<Item = &'a Entry> + use<'a> {
    let removed = canvas.frame.changes(server.id).flat_map(|change| match change {
        ChangeKind::Truncated { removed } => removed.as_slice(),
        _ => &[],
    });
    removed.filter(|entry| canvas.columns.has_own(entry.index) && !canvas.focus.is_story)
}

/// Their terms as red tags: in the empty cell, or at the corner of the entry that has taken it.
pub fn removed_terms(canvas: &Canvas, server: &Server) -> Vec<Shape> {
    let tag = |entry: &Entry| {
        let cell = canvas.cell(server.id, entry.index);
        let term = Label::new(entry.term, 0.0, 0.0).bold();
        let paper = Rect::around(Point::default(), term.width() + 7.0, 17.0);
        let is_replaced = entry.index <= server.last_index;
        let at = if is_replaced { Point::new(cell.right() - 3.0, cell.top + 2.0) } else { cell.center() };
        group("removed", vec![rectangle("", paper, 5.0), term.shape(), path_shape("", "M-9 4 L9 -4")]).at(at)
    };
    removed(canvas, server).map(tag).collect()
}
