//! Draws the logs, one row per server and aligned by index.

use std::ops::RangeInclusive;

use model::frame::{Entry, EntryKind, EventKind, MessageKind, Pin, Role, Server};
use model::ids::Endpoint;

use super::canvas::Canvas;
use super::columns::reference_entry;
use super::{clients, counts, messages, notes, servers};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::items::draw_item;
use crate::graphics::label::{FONT, LINE, Label};
use crate::graphics::shape::{Shape, group, path_shape, rectangle, units};
use crate::graphics::tile::Tile;

pub fn draw(canvas: &Canvas) -> Vec<Shape> {
    if !canvas.layout.panels.has_rows() {
        return Vec::new();
    }
    let rows = canvas.frame.servers.iter().map(|server| row(canvas, server));
    std::iter::once(group("headings", headings(canvas))).chain(rows).collect()
}

/// The band behind the row of the server that decides, or else of the selected one. Any other row with a note
/// gets an outline, which keeps the note apart from the next row.
pub fn highlights(canvas: &Canvas) -> Vec<Shape> {
    let layout = canvas.layout;
    let acting = canvas
        .acting()
        .map(|server| server.id)
        .filter(|id| canvas.focus.is_explained || canvas.cache_hit(*id).is_some());
    let band = |server: &Server| {
        let is_acting = acting.or(canvas.focus.selected) == Some(server.id);
        let has_note = canvas.notes.iter().any(|(row, _)| *row == server.id);
        let top = canvas.row_y(server.id) - layout.tile_height / 2.0 - 3.0;
        let height = layout.tile_height + 3.0 + if has_note { LINE + 2.5 } else { 3.0 };
        let width = layout.rows.width + if layout.panels.caches { 3.0 } else { 0.0 };
        let class = if is_acting { "acting" } else { "annotated" };
        (is_acting || has_note).then(|| rectangle(class, Rect { top, width, height, ..layout.rows }, 10.0))
    };
    canvas.frame.servers.iter().filter(|_| layout.panels.has_rows()).filter_map(band).collect()
}

fn headings(canvas: &Canvas) -> Vec<Shape> {
    let Canvas { layout, columns, .. } = canvas;
    let low = layout.rows.top - LINE / 2.0 - 8.0;
    let y = if layout.describes_entries { low - LINE - 2.0 } else { low };
    let counted = counts::counted_index(canvas);
    let name = layout
        .panels
        .logs
        .then(|| Label::new(canvas.text("index"), layout.badge_x(), y).stress(false).shape());
    let heading = |range: &RangeInclusive<u64>| {
        let (first, last) = (*range.start(), *range.end());
        let text = if first == last { first.to_string() } else { format!("{first}–{last}") };
        let is_important = Some(first) == counted || canvas.cited_cells().any(|(_, index)| index == first);
        let label =
            Label::fitting([text, "…".to_string()], Point::new(columns.x(first), y), columns.step - 2.0);
        let entry =
            reference_entry(canvas.frame, first).filter(|_| first == last && layout.describes_entries);
        let label = label.map(|label| label.stress(is_important && first == last).shape());
        label.into_iter().chain(entry.into_iter().flat_map(|entry| describe(canvas, entry, low)))
    };
    name.into_iter().chain(columns.indexes.iter().flat_map(heading)).collect()
}

/// The heading that says what an entry holds: an item or a client's face with the request number, or a word.
fn describe(canvas: &Canvas, entry: &Entry, y: f64) -> Vec<Shape> {
    let (x, room) = (canvas.columns.x(entry.index), canvas.columns.step - 2.0);
    let label = |text: String, x: f64, room: f64| {
        Label::fitting([text], Point::new(x, y), room).map(|label| label.stress(false))
    };
    let name = match (entry.client, entry.number, entry.item) {
        (Some(client), Some(number), Some(item)) => {
            let text = label(format!("#{number}"), x + 9.0, room - 18.0);
            let at = Point::new(text.as_ref().map_or(x, |text| text.rect().left - 10.0), y);
            let icon = if canvas.frame.clients.len() > 1 {
                clients::head(client, at, 18.0)
            } else {
                draw_item(item, at, 17.0)
            };
            return std::iter::once(icon).chain(text.map(Label::shape)).collect();
        }
        _ => content_name(canvas, entry, reference_entry(canvas.frame, entry.index - 1)),
    };
    let face = || Some(clients::head(entry.client?, Point::new(x, y), 18.0));
    Vec::from_iter(name.and_then(|name| label(name, x, room)).map(Label::shape).or_else(face))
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

fn row(canvas: &Canvas, server: &Server) -> Shape {
    let (mut entries, mut marks) = (Vec::new(), Vec::new());
    let arriving = canvas
        .frame
        .packets
        .iter()
        .filter(|it| it.to == Endpoint::Server(server.id) && it.kind == MessageKind::Append);
    let arriving = arriving.filter_map(messages::last_carried).max().unwrap_or(0);
    for range in &canvas.columns.indexes {
        let (first, cell) = (*range.start(), canvas.cell(server.id, *range.start()));
        let removed = notes::removed(canvas, server).find(|entry| entry.index == first);
        match removed {
            _ if *range.end() <= server.snapshot
                || first <= server.snapshot && server.last_index == server.snapshot => {}
            _ if first <= server.last_index => entries.push(entry(canvas, server, range).at(cell.center())),
            Some(entry) => marks.push(notes::struck(entry.term, cell.center())),
            None if first <= arriving => marks.push(rectangle("empty-slot", cell, 8.0)),
            None => {}
        }
        if canvas.cited_cells().any(|cited| cited == (server.id, first))
            && first == *range.end()
            && first > server.snapshot
        {
            marks.push(rectangle("cited", cell.grown(2.5), 0.24 * cell.height.min(cell.width) + 2.5));
        }
    }
    marks.extend(snapshot(canvas, server));
    marks.extend(commit_index(canvas, server));
    if let Some((slot, label)) = no_new_entry(canvas, server) {
        marks.extend(label.into_iter().flat_map(|label| [rectangle("empty-slot", slot, 8.0), label.shape()]));
    }
    group(
        "log",
        vec![
            group("", Vec::from_iter(servers::badge(canvas, server))),
            group("entries", entries),
            group("", marks),
        ],
    )
}

/// The tile for the entries of a server in one column.
fn entry(canvas: &Canvas, server: &Server, column: &RangeInclusive<u64>) -> Shape {
    let (first, last) = (*column.start(), server.last_index.min(*column.end()));
    let term_at = |index| server.entry(index).map(|entry| entry.term);
    let term = term_at(first).filter(|term| Some(*term) == term_at(last));
    let shows_disk = canvas.is_cited(Pin::Durable(server.id)) || canvas.focus.selected == Some(server.id);
    let (is_committed, is_unsynced) =
        (last <= server.commit_index, shows_disk && last > server.durable_index);
    let (width, height) = (canvas.columns.tile_width(), canvas.layout.tile_height);
    // A recording gives 0 for a term that it does not reveal.
    let text =
        term.map_or("…".to_string(), |term| if term == 0 { "?".to_string() } else { term.to_string() });
    let size = if text.len() > 1 { FONT } else { (0.5 * height).clamp(FONT, 21.0) };
    // Under a wrong rule, two entries can have the same index and term, and differ only in their item.
    let differs = |entry: &&Entry| {
        reference_entry(canvas.frame, first).is_some_and(|other| other.term == entry.term && other != *entry)
    };
    let single = server.entry(first).filter(|_| first == *column.end() && text.len() == 1);
    let labelled = single.filter(|_| canvas.layout.labels_tiles);
    let item = labelled.or(single.filter(differs)).and_then(|entry| entry.item);
    let name = labelled.and_then(|entry| content_name(canvas, entry, server.entry(first - 1)));
    let word = Label::fitting(name.clone(), Point::new(8.0, 0.0), width - 22.0)
        .map(|label| label.class("content").shape());
    let inset = (width / 4.0).min(13.0);
    let (icon_at, icon_size) =
        (Point::new((width / 4.0 - 1.0).min(10.0), 0.0), (0.45 * width).min(0.8 * height));
    let held = item.map(|item| draw_item(item, icon_at, icon_size)).or(word);
    let held = held.or_else(|| name.and(content_icon(labelled?, icon_at, icon_size)));
    let label = Label::new(text, if held.is_some() { inset - width / 2.0 } else { 0.0 }, 0.0);
    let content = std::iter::once(label.size(size).bold().shape()).chain(held);
    Tile { term, item, is_committed, is_unsynced, ..Tile::default() }
        .with_content(width, height, content.collect())
        .with("data-index", last)
}

fn snapshot(canvas: &Canvas, server: &Server) -> Vec<Shape> {
    let end = canvas.columns.x_after(server.snapshot) - 3.0;
    if end <= canvas.layout.columns.0 || !canvas.layout.panels.logs {
        return Vec::new();
    }
    let first = canvas.cell(server.id, 1);
    let rect = Rect { width: end - first.left, ..first };
    let texts = [canvas.fill("snapshot-to", server.snapshot), format!("≤{}", server.snapshot)];
    let label = Label::fitting(texts, rect.center(), rect.width).map(Label::shape);
    let outline =
        canvas.is_cited(Pin::Snapshot(server.id)).then(|| rectangle("cited", rect.grown(2.5), 10.0));
    [rectangle("snapshot", rect, 8.0)].into_iter().chain(label).chain(outline).collect()
}

/// The bar after the last committed entry. A server that is down has none, because it is kept only in memory.
fn commit_index(canvas: &Canvas, server: &Server) -> Option<Shape> {
    let is_wanted = canvas.shows_commit_index(server.id) && canvas.columns.has_boundary(server.commit_index);
    let half = canvas.layout.tile_height / 2.0 + 1.0;
    let at = Point::new(canvas.columns.x_after(server.commit_index), canvas.row_y(server.id));
    let is_shown = is_wanted && server.role != Role::Down && canvas.layout.panels.logs;
    is_shown.then(|| path_shape("commit-index", &format!("M0 -{0} V{0}", units(half))).at(at))
}

/// The slot that a retry has left empty, and its label if there is room for it.
pub fn no_new_entry(canvas: &Canvas, server: &Server) -> Option<(Rect, Option<Label>)> {
    // A duplicate that is caught only when it is applied does have an entry.
    let is_answered = canvas.frame.step.as_ref()?.line.kind == EventKind::AnswersFromCache;
    canvas.cache_hit(server.id).filter(|_| is_answered && canvas.layout.panels.logs)?;
    let (left, height) = (canvas.columns.x_after(server.last_index) + 3.0, canvas.layout.tile_height);
    let width = (canvas.layout.gutter_end - 30.0 - left).clamp(0.0, 136.0);
    let slot = Rect { left, top: canvas.row_y(server.id) - height / 2.0, width, height };
    let label = Label::fitting([canvas.text("no-new-entry")], slot.center(), width - 8.0).map(Label::bold);
    Some((slot, label))
}
