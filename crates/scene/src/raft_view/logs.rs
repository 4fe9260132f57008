//! Draws the logs, one row per server and aligned by index, with each server's commit index and snapshot.

use std::ops::RangeInclusive;

use model::frame::{ChangeKind, Entry, EntryKind, Pin, Role, Server};

use super::canvas::Canvas;
use super::columns::reference_entry;
use super::entry::EntryTile;
use super::label::{Anchor, Label, Rect};
use super::layout::RaftForm;
use super::{clients, progress, server_state};
use crate::graphics::geometry::Point;
use crate::graphics::icons;
use crate::graphics::shape::{Shape, generation_class, group, path_shape, translate, units};
use crate::text::labels::entry_icon;

pub fn draw(canvas: &mut Canvas) -> Vec<Shape> {
    let frame = canvas.frame;
    let mut shapes = vec![highlight(canvas), group("headings", headings(canvas))];
    shapes.extend(frame.servers.iter().map(|server| row(canvas, server)));
    shapes
}

fn highlight(canvas: &Canvas) -> Shape {
    let layout = canvas.layout;
    let band = canvas.acting_server().map(|id| {
        let top = layout.row_top(id) - 1.0;
        let right = layout.caches.map_or(layout.logs.right, |(_, right)| right + 6.0);
        let left = (layout.badge_x - 24.0).max(0.0);
        Rect { left, top, right, bottom: top + layout.row_height }.shape("acting", 10.0)
    });
    group("", band.into_iter().collect())
}

fn headings(canvas: &Canvas) -> Vec<Shape> {
    let Canvas { layout, columns, .. } = canvas;
    let left = layout.badge_x - 18.0;
    let y = layout.logs.top - if layout.form == RaftForm::Laptop { 31.0 } else { 0.75 * layout.font_size };
    let mut labels = Vec::new();
    if layout.form != RaftForm::Phone {
        let title =
            Label::new(canvas.text("logs"), left, y - 1.35 * layout.font_size, layout.font_size + 2.0);
        let name =
            canvas.label(canvas.text("index"), left, y).stress(false).fit(layout.logs.left - left - 2.0);
        labels.extend([title.bold(), name].map(|label| label.anchor(Anchor::Start)));
    }
    let is_pinned = |index| {
        canvas.frame.servers.iter().any(|server| canvas.is_pinned(Pin::Entry { server: server.id, index }))
    };
    for range in &columns.indexes {
        let (first, last) = (*range.start(), *range.end());
        let text = match () {
            _ if first == last => first.to_string(),
            _ if columns.step < 40.0 || last > 99 => "…".to_string(),
            _ => format!("{first}–{last}"),
        };
        labels.push(
            canvas
                .label(text, columns.x(first), y)
                .stress(first == last && is_pinned(first))
                .fit(columns.step - 3.0),
        );
    }
    let mut shapes: Vec<Shape> = labels.into_iter().map(Label::shape).collect();
    if layout.form == RaftForm::Laptop && canvas.frame.recorded.is_none() {
        shapes.push(
            canvas.label(canvas.text("entry"), left, y + 20.0).stress(false).anchor(Anchor::Start).shape(),
        );
        let single = columns.indexes.iter().filter(|range| range.start() == range.end());
        let entries = single.filter_map(|range| reference_entry(canvas.frame, *range.start()));
        shapes.extend(entries.flat_map(|entry| describe(canvas, entry, y + 20.0)));
    }
    shapes
}

/// The heading that says what an entry holds: a client's face and request number, or a word.
fn describe(canvas: &Canvas, entry: &Entry, y: f64) -> Vec<Shape> {
    let (x, step) = (canvas.columns.x(entry.index), canvas.columns.step);
    let name = match (entry.kind, entry.client, entry.number) {
        (_, Some(client), Some(number)) => {
            let text =
                canvas.label(format!("#{number}"), x - 0.04 * step, y).stress(false).anchor(Anchor::Start);
            return vec![
                clients::head(client, Point::new(x - 0.27 * step, y), 0.42 * step),
                text.fit(0.52 * step).shape(),
            ];
        }
        (EntryKind::Open, ..) => "open",
        (EntryKind::Members, ..) => "config",
        _ => "no-op",
    };
    vec![canvas.label(canvas.text(name), x, y).stress(false).fit(step - 3.0).shape()]
}

fn row(canvas: &mut Canvas, server: &Server) -> Shape {
    let mut entries = Vec::new();
    let mut snapshot_end = None;
    for range in canvas.columns.indexes.clone() {
        match *range.start() {
            first if first <= server.snapshot => snapshot_end = Some(canvas.columns.x_after(first)),
            first if first <= server.last_index => entries.push(entry(canvas, server, range)),
            _ => {}
        }
    }
    let snapshot = snapshot_end.map(|end| snapshot(canvas, server, end)).unwrap_or_default();
    let removed = canvas.changes(server.id).find_map(|change| match change {
        ChangeKind::Truncated { removed } => Some(removed_entries(canvas, server, removed)),
        _ => None,
    });
    // Each part has a group of its own, so that it keeps its element and its CSS animation between frames.
    let parts = vec![
        group("", badge(canvas, server)),
        group("", snapshot),
        group("", entries),
        // The commit index is kept only in memory.
        if server.role == Role::Down { group("", Vec::new()) } else { commit_index(canvas, server) },
        // Removed entries take the place of the markers.
        group("", if removed.is_none() { progress::draw(canvas, server) } else { Vec::new() }),
        group("", removed.unwrap_or_else(|| no_new_entry(canvas, server))),
    ];
    group("log", parts)
}

/// The small server in front of a log. On a phone, its term and vote follow.
fn badge(canvas: &mut Canvas, server: &Server) -> Vec<Shape> {
    let layout = canvas.layout;
    let at = Point::new(layout.badge_x, layout.row_y(server.id));
    let size = 0.86 * layout.entry_height.max(23.0);
    let mut parts = vec![
        Rect::around(Point::default(), size, size).shape("body", 0.32 * size),
        Label::new(server.id.to_string(), 0.0, 0.0, layout.font_size.min(0.7 * size)).bold().shape(),
    ];
    if server.role == Role::Leader {
        let crown = path_shape("small-crown", "M-7 -7 L-3.5 -4 L0 -10 L3.5 -4 L7 -7 L5.5 1 H-5.5 Z");
        parts.push(crown.with(
            "transform",
            format!("{} scale({})", translate(Point::new(0.0, -size / 2.0)), units(size / 28.0)),
        ));
    }
    let class = format!("log-owner {} {}", server.role.name(), generation_class(server.generation));
    let badge = layout.ring_area.map(|_| group(&class, parts).with("transform", translate(at)));
    let state = (layout.form == RaftForm::Phone).then(|| server_state::in_row(canvas, server));
    badge.into_iter().chain(state.into_iter().flatten()).collect()
}

/// The tile for the entries of a server in one column.
fn entry(canvas: &mut Canvas, server: &Server, column: RangeInclusive<u64>) -> Shape {
    let (first, last) = (*column.start(), server.last_index.min(*column.end()));
    let term_at = |index| server.entry(index).map(|entry| entry.generation);
    let is_fold = column.start() != column.end();
    let pin = Pin::Entry { server: server.id, index: last };
    let is_new = canvas.changes(server.id).any(|change| {
        matches!(change, ChangeKind::Appended { first: from, last: to } if (*from..=*to).contains(&first))
    });
    let shows_applied = canvas.layout.form == RaftForm::Laptop && canvas.frame.recorded.is_none();
    let (width, height) = (canvas.columns.entry_width(), canvas.layout.entry_height);
    let mut tile = EntryTile::new(term_at(first).filter(|term| Some(*term) == term_at(last)), width, height)
        .class_if("committed", last <= server.high_water_mark)
        .class_if("unsynced", last > server.durable_index)
        .class_if("applied", shows_applied && last == server.applied)
        .class_if("pinned", canvas.is_pinned(pin))
        .class_if("folded", is_fold)
        .class_if(if server.role == Role::Leader { "slides-in" } else { "lands" }, is_new && !is_fold);
    let differs = |entry: &&Entry| {
        entry.kind != EntryKind::Unknown
            && reference_entry(canvas.frame, first).is_some_and(|other| other != *entry)
    };
    tile.icon = match is_fold {
        true => Some("M-5 2 h0.1 M0 2 h0.1 M5 2 h0.1").filter(|_| tile.term.is_some()),
        false => server.entry(first).filter(differs).map(|entry| icons::entry(entry_icon(entry))),
    };
    let at = Point::new(canvas.columns.x(first), canvas.layout.row_y(server.id));
    canvas.pin(pin, Point::new(at.x - width / 2.0 + 1.0, at.y - height / 2.0 + 1.0));
    tile.shape(at).with("data-index", last)
}

fn snapshot(canvas: &mut Canvas, server: &Server, end: f64) -> Vec<Shape> {
    let (layout, y) = (canvas.layout, canvas.layout.row_y(server.id));
    let half = layout.entry_height / 2.0;
    let rect = Rect { left: layout.logs.left + 3.0, top: y - half, right: end - 3.0, bottom: y + half };
    let room = rect.right - rect.left - 4.0;
    let long = canvas.label(canvas.fill("snapshot-to", server.snapshot), rect.center().x, y);
    let short = canvas.label(format!("≤{}", server.snapshot), rect.center().x, y);
    let label = if 0.8 * long.width() <= room { long } else { short };
    canvas.pin(Pin::Snapshot(server.id), Point::new(rect.left, rect.top));
    vec![rect.shape("snapshot", 6.0), label.fit(room).shape()]
}

fn commit_index(canvas: &mut Canvas, server: &Server) -> Shape {
    let half = canvas.layout.entry_height / 2.0 + 2.0;
    let at = Point::new(canvas.columns.x_after(server.high_water_mark), canvas.layout.row_y(server.id));
    canvas.pin(Pin::CommitIndex(server.id), Point::new(at.x, at.y - half));
    let has_risen = canvas.changes(server.id).any(|change| *change == ChangeKind::Committed);
    let line = format!("M0 -{} V{}", units(half), units(half));
    let class = if has_risen { "commit-index rises" } else { "commit-index" };
    group(class, vec![path_shape("glow", &line), path_shape("", &line)]).with("transform", translate(at))
}

/// Shows that a retry has added no entry.
fn no_new_entry(canvas: &Canvas, server: &Server) -> Vec<Shape> {
    let (layout, y) = (canvas.layout, canvas.layout.row_y(server.id));
    let left = canvas.columns.x_after(server.last_index);
    // A duplicate that is caught only when it is applied does have an entry.
    let has_entry = |(client, number)| {
        server.log.iter().filter(|entry| entry.client == Some(client) && entry.number == Some(number)).count()
            > 1
    };
    if canvas.cache_hit(server.id).is_none_or(has_entry) {
        return Vec::new();
    }
    let half = layout.entry_height / 2.0;
    let right = layout.logs.right.min(left + 9.0 * layout.font_size + 8.0);
    let rect = Rect { left: left + 6.0, top: y - half, right, bottom: y + half };
    let label = canvas.label(canvas.text("no-new-entry"), rect.center().x, y).bold();
    let room = rect.right - rect.left - 6.0;
    let label = (room > 0.55 * label.width()).then(|| label.fit(room).shape());
    [rect.shape("empty-slot", 7.0)].into_iter().chain(label).collect()
}

/// Strikes out each removed entry at its index: in its slot if that is empty, and otherwise below the entry that
/// has replaced it, if there is room.
fn removed_entries(canvas: &Canvas, server: &Server, removed: &[Entry]) -> Vec<Shape> {
    let Canvas { layout, columns, .. } = canvas;
    let below = (layout.row_height - layout.entry_height).min(1.4 * layout.font_size);
    let tile = |entry: &Entry| {
        let (height, shift) = match entry.index > server.last_index {
            true => (layout.entry_height, 0.0),
            false if below >= layout.font_size => (below, (layout.entry_height + below) / 2.0),
            false => return None,
        };
        let y = layout.row_y(server.id) + shift;
        let tile =
            EntryTile::new(Some(entry.generation), columns.entry_width(), height).class_if("removed", true);
        Some(tile.shape(Point::new(columns.x(entry.index), y)))
    };
    let has_column = |entry: &&Entry| columns.indexes.contains(&(entry.index..=entry.index));
    removed.iter().filter(has_column).filter_map(tile).collect()
}
