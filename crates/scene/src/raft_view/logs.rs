//! Draws the logs, one row per server and aligned by index.

use std::ops::RangeInclusive;

use model::frame::{EventKind, MessageKind, Pin, Role, Server};
use model::ids::Endpoint;

use super::canvas::Canvas;
use super::columns::order;
use super::{counts, marks, messages, notes, servers, tiles};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, group, path_shape, rectangle, units};
use crate::selection::InspectTarget;

pub fn draw(canvas: &Canvas) -> Vec<Shape> {
    if !canvas.layout.panels.has_rows() {
        return Vec::new();
    }
    let rows = canvas.frame.servers.iter().map(|server| row(canvas, server));
    std::iter::once(group("headings", headings(canvas))).chain(rows).collect()
}

/// The band behind the row of the server that decides, and the outline of a selected row or column.
pub fn highlights(canvas: &Canvas) -> Vec<Shape> {
    let Canvas { layout, columns, .. } = canvas;
    if !layout.panels.has_rows() {
        return Vec::new();
    }
    let band = |class, id| {
        let top = canvas.row_y(id) - layout.tile_height / 2.0 - (layout.gap() / 3.0).min(4.0);
        rectangle(class, Rect { top, height: layout.pitch, ..layout.rows }, 10.0)
    };
    let acting = canvas.acting().map(|server| server.id);
    let acting = acting.filter(|id| canvas.focus.is_explained || canvas.cache_hit(*id).is_some());
    let mut shapes = Vec::from_iter(acting.map(|id| band("acting", id)));
    shapes.extend(canvas.selected_server().filter(|id| canvas.has_row(*id)).map(|id| band("chosen", id)));
    if let Some(InspectTarget::Entry(index)) = canvas.focus.selected
        && columns.indexes.iter().any(|column| column.contains(&index))
    {
        let middle = Point::new(columns.x(index), layout.rows.center().y - 2.0);
        shapes.push(rectangle("chosen", Rect::around(middle, columns.step + 1.0, layout.rows.height), 10.0));
    }
    shapes
}

fn headings(canvas: &Canvas) -> Vec<Shape> {
    let Canvas { layout, columns, focus, .. } = canvas;
    let y = layout.heading_y();
    let counted = counts::counted_index(canvas);
    let name = canvas.text(if focus.is_story { "order" } else { "index" });
    let name = layout.panels.logs.then(|| Label::new(name, layout.badge_x(), y).stress(false).shape());
    let heading = |range: &RangeInclusive<u64>| {
        let (first, last) = (*range.start(), *range.end());
        let text = match (focus.is_story, first == last) {
            (true, true) => format!("#{}", order_number(canvas, first)?),
            (true, false) => "…".to_string(),
            (false, true) => first.to_string(),
            (false, false) => format!("{first}–{last}"),
        };
        let is_important = Some(first) == counted || canvas.cited_cells().any(|(_, index)| index == first);
        let label =
            Label::fitting([text, "…".to_string()], Point::new(columns.x(first), y), columns.step - 2.0)?;
        Some(label.stress(is_important && first == last).shape())
    };
    name.into_iter().chain(columns.indexes.iter().filter_map(heading)).collect()
}

/// `None` unless all orders at this index have the same number.
fn order_number(canvas: &Canvas, index: u64) -> Option<u64> {
    let mut numbers =
        canvas.frame.servers.iter().filter_map(|server| order(canvas.frame, server, index)?.number);
    numbers.next().filter(|first| numbers.all(|number| number == *first))
}

fn row(canvas: &Canvas, server: &Server) -> Shape {
    let (mut slots, mut entries, mut outlines) = (Vec::new(), Vec::new(), Vec::new());
    let appends = canvas.frame.packets.iter().filter(|it| it.kind == MessageKind::Append && !it.cut);
    let arriving =
        appends.filter(|it| it.to == Endpoint::Server(server.id)).filter_map(messages::last_carried).max();
    let note = notes::of_row(canvas, server);
    let retried = no_new_entry(canvas, server).filter(|(_, label)| label.is_some());
    let taken: Vec<Rect> =
        note.iter().map(Label::rect).chain(retried.iter().map(|(slot, _)| *slot)).collect();
    let has_slots = canvas.layout.is_free_play || canvas.marks.next_index;
    for range in &canvas.columns.indexes {
        let (first, cell) = (*range.start(), canvas.cell(server.id, *range.start()));
        let radius = 0.24 * cell.height.min(cell.width);
        if *range.end() <= server.snapshot || first <= server.snapshot && server.last_index == server.snapshot
        {
            continue;
        }
        let is_covered = taken.iter().any(|area| area.overlaps(&cell));
        let is_shown = !canvas.focus.is_story || order_number(canvas, first).is_some();
        match tiles::tile(canvas, server, range).filter(|_| first <= server.last_index) {
            Some(tile) => entries.push(tile.at(cell.center())),
            None if is_covered => continue,
            None if Some(first) <= arriving && is_shown => slots.push(rectangle("empty-slot", cell, radius)),
            None if has_slots => slots.push(rectangle("free-slot", cell, radius)),
            None => {}
        }
        if first == *range.end() && is_outlined(canvas, server, first) {
            outlines.push(rectangle("cited", cell.grown(2.5), radius + 2.5));
        }
    }
    outlines.extend(snapshot(canvas, server));
    outlines.extend(commit_index(canvas, server));
    if let Some((slot, Some(label))) = retried {
        outlines.extend([rectangle("empty-slot", slot, 8.0), label.shape()]);
    }
    let parts = vec![
        group("", Vec::from_iter(servers::badge(canvas, server))),
        group("", slots),
        group(if server.role == Role::Down { "entries on-disk-only" } else { "entries" }, entries),
        group("", outlines),
        group(
            "notes",
            note.map(Label::shape).into_iter().chain(notes::removed_terms(canvas, server)).collect(),
        ),
        group("marks", marks::of_row(canvas, server)),
    ];
    group("log", parts)
}

/// Whether the selected message names this entry as its prevLogIndex or, without one, the step cites it.
fn is_outlined(canvas: &Canvas, server: &Server, index: u64) -> bool {
    let selected =
        canvas.frame.packets.iter().find(|it| canvas.focus.selected == Some(InspectTarget::Message(it.id)));
    match selected {
        Some(packet) => {
            [packet.from, packet.to].contains(&Endpoint::Server(server.id))
                && packet.rpc.prev.is_some_and(|prev| prev.index == index)
                && !canvas.focus.is_story
        }
        None => canvas.cited_cells().any(|cited| cited == (server.id, index)),
    }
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
    let width = (notes::row_end(canvas) - left).clamp(0.0, 136.0);
    let slot = Rect { left, top: canvas.row_y(server.id) - height / 2.0, width, height };
    let label = Label::fitting([canvas.text("no-new-entry")], slot.center(), width - 8.0).map(Label::bold);
    Some((slot, label))
}
