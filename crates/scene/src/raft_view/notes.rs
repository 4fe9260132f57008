//! The line under a row. It is empty unless the step cites one of the server's variables, or has removed
//! entries.

use model::frame::{ChangeKind, Entry, Pin, Server};
use model::ids::ServerId;

use super::canvas::Canvas;
use crate::graphics::geometry::Point;
use crate::graphics::label::{Anchor, FONT, LINE, Label, text_width};
use crate::graphics::shape::{Shape, group, path_shape};

/// The smallest distance between two notes.
const GAP: f64 = 14.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Note {
    text: String,
    /// The centre of the text.
    x: f64,
    kind: Kind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Variable,
    /// The term of an entry that another has replaced.
    Struck,
    /// The word before such terms.
    Removal,
}

impl Note {
    fn half_width(&self) -> f64 {
        text_width(&self.text, FONT, true) / 2.0
    }

    pub fn right(&self) -> f64 {
        self.x + self.half_width()
    }
}

/// The notes of each row. Where rows are tight, only one has room to open.
pub fn choose(canvas: &Canvas) -> Vec<(ServerId, Vec<Note>)> {
    let of = |server: &Server| {
        let struck = replaced_entries(canvas, server);
        let notes = if struck.is_empty() { spread(canvas, variables(canvas, server)) } else { struck };
        (!notes.is_empty()).then_some((server.id, notes))
    };
    let mut rows: Vec<_> =
        canvas.frame.servers.iter().filter(|_| canvas.layout.panels.has_rows()).filter_map(of).collect();
    if canvas.layout.is_tight() {
        // A follower's progress is cited before the leader's own values.
        let is_follower = |follower| {
            canvas.is_cited(Pin::MatchIndex { follower }) || canvas.is_cited(Pin::NextIndex { follower })
        };
        let acting = canvas.acting().map(|server| server.id);
        rows.sort_by_key(|(id, notes)| {
            (notes[0].kind == Kind::Variable, !is_follower(*id), Some(*id) != acting)
        });
        rows.truncate(1);
    }
    rows
}

/// The cited variables of a server, each with the position that it refers to.
fn variables(canvas: &Canvas, server: &Server) -> Vec<(String, f64)> {
    let (id, columns, start) = (server.id, &canvas.columns, canvas.layout.rows.left);
    let progress =
        canvas.deciding_leader().and_then(|leader| leader.progress.iter().find(|it| it.server == id));
    let at_index = |name: &str, index: u64| {
        Some((format!("{name} {index}"), if index == 0 { start } else { columns.x(index) }))
    };
    let note = |pin: &Pin| match *pin {
        Pin::VotedFor(of) if of == id => Some((voted_for(canvas, server), start)),
        Pin::Term(of) if of == id && !canvas.layout.panels.ring => {
            Some((canvas.fill("term", server.term), start))
        }
        _ if !canvas.layout.panels.logs => None,
        Pin::MatchIndex { follower } if follower == id => at_index("matchIndex", progress?.matched),
        Pin::NextIndex { follower } if follower == id => at_index("nextIndex", progress?.next),
        Pin::CommitIndex(of) if of == id => at_index("commitIndex", server.commit_index),
        Pin::LastApplied(of) if of == id => at_index("lastApplied", server.applied),
        Pin::Durable(of) if of == id && server.durable_index < server.last_index => {
            Some((canvas.text("not-on-disk"), columns.x(server.last_index)))
        }
        _ => None,
    };
    let mut notes: Vec<(String, f64)> = canvas.pins.iter().filter_map(note).collect();
    let no_new_entry = super::logs::no_new_entry(canvas, server).filter(|(_, label)| label.is_none());
    notes.extend(no_new_entry.map(|(slot, _)| (canvas.text("no-new-entry"), slot.center().x)));
    notes.sort_by(|one, other| one.1.total_cmp(&other.1));
    notes.dedup();
    notes
}

fn voted_for(canvas: &Canvas, server: &Server) -> String {
    format!(
        "{}: votedFor {}",
        server.id,
        server.voted_for.map_or_else(|| canvas.text("none"), |id| id.to_string())
    )
}

/// Centres each text on its position, as far as the ends of the line and the text before it allow.
fn spread(canvas: &Canvas, texts: Vec<(String, f64)>) -> Vec<Note> {
    let (mut start, end) = (canvas.layout.rows.left + 6.0, canvas.layout.gutter_end - 24.0);
    let place = |(text, x): (String, f64)| {
        let mut note = Note { text, x, kind: Kind::Variable };
        note.x = x.min(end - note.half_width()).max(start + note.half_width());
        start = note.right() + GAP;
        (note.right() <= end + 0.5).then_some(note)
    };
    texts.into_iter().filter_map(place).collect()
}

/// The entries that a server has removed in this step and that have a column of their own.
pub fn removed<'a>(canvas: &'a Canvas, server: &Server) -> impl Iterator<Item = &'a Entry> + use<'a> {
    let removed = canvas.frame.changes(server.id).flat_map(|change| match change {
        ChangeKind::Truncated { removed } => removed.as_slice(),
        _ => &[],
    });
    removed.filter(|entry| canvas.columns.indexes.contains(&(entry.index..=entry.index)))
}

fn replaced_entries(canvas: &Canvas, server: &Server) -> Vec<Note> {
    let note = |entry: &Entry| Note {
        text: entry.term.to_string(),
        x: canvas.columns.x(entry.index),
        kind: Kind::Struck,
    };
    let mut notes: Vec<Note> =
        removed(canvas, server).filter(|entry| entry.index <= server.last_index).map(note).collect();
    let Some(first) = notes.first() else { return notes };
    let mut word = Note { text: canvas.text("removed"), x: 0.0, kind: Kind::Removal };
    word.x = first.x - GAP - word.half_width();
    notes.extend((word.x - word.half_width() >= canvas.layout.rows.left).then_some(word));
    notes
}

/// The term of a removed entry, struck out.
pub fn struck(term: impl ToString, at: Point) -> Shape {
    group("removed", vec![Label::new(term, 0.0, 0.0).bold().shape(), path_shape("", "M-11 5 L11 -5")]).at(at)
}

pub fn draw(canvas: &Canvas) -> Vec<Shape> {
    let stage = &canvas.layout.stage;
    if !canvas.layout.panels.has_rows() {
        // The ring alone has no rows, so a cited vote stands in its lower corner.
        let voter = canvas.acting().filter(|server| canvas.is_cited(Pin::VotedFor(server.id)));
        let text = voter.map(|server| voted_for(canvas, server));
        let x = (stage.middle.x + 320.0).min(stage.width - 2.0);
        return Vec::from_iter(
            text.map(|text| {
                Label::new(text, x, stage.height - LINE / 2.0).anchor(Anchor::End).bold().shape()
            }),
        );
    }
    let mut shapes = Vec::new();
    for (id, notes) in &canvas.notes {
        let y = canvas.row_y(*id) + (canvas.layout.tile_height + LINE) / 2.0 + 2.5;
        shapes.extend(notes.iter().map(|note| match note.kind {
            Kind::Variable => Label::new(&note.text, note.x, y).bold().shape(),
            Kind::Struck => struck(&note.text, Point::new(note.x, y)),
            Kind::Removal => Label::new(&note.text, note.x, y).bold().class("alarm").shape(),
        }));
    }
    shapes
}
