//! Draws the logs, one row per server and aligned by index.
//!
//! ```text
//!                        commit_bar
//!                             ↓
//!  (B)  [ snapshot to 2 ] [ 1 ]┃[ 2 ] [╌╌╌] [   ]   votedFor A
//! badge     snapshot      tile  tile awaited free      note
//!                         └─────── cells ───────┘
//! ```

use model::frame::{MessageKind, Packet, Pin, Role, Server};
use model::ids::Endpoint;

use super::canvas::{Canvas, LogPosition};
use super::folding::Column;
use super::notes::Notes;
use super::tiles::TileLayout;
use super::{entries, headings, marks, removed, servers};
use crate::cluster::server_paint::CITED_MARGIN;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, group, path_shape, rectangle, units};
use crate::graphics::tile;
use crate::selection::Selection;

/// The corner radius of a box that is wider than a tile, such as a snapshot, and that of its outline.
pub(super) const BOX_RADIUS: f64 = 8.0;
pub(super) const CITED_BOX_RADIUS: f64 = 10.0;
/// Such a box keeps this distance from the boundary between two columns.
pub(super) const BOX_INSET: f64 = 3.0;
/// How far the commit bar reaches above and below the tiles.
const COMMIT_BAR_OVERHANG: f64 = 1.0;

struct Row {
    snapshot: Option<Snapshot>,
    cells: Vec<Cell>,
    /// It has no width.
    commit_bar: Option<Rect>,
    notes: Notes,
}

struct Snapshot {
    area: Rect,
    label: Option<Label>,
    is_cited: bool,
}

struct Cell {
    area: Rect,
    content: Content,
    is_outlined: bool,
}

enum Content {
    Tile(TileLayout),
    /// A dotted slot for an entry that is on its way.
    Awaited,
    /// A pale slot, so that nextIndex has something to point at.
    Free,
    Blank,
}

pub(super) fn draw(canvas: &Canvas) -> Vec<Shape> {
    if !canvas.layout.panels.has_rows() {
        return Vec::new();
    }

    let mut shapes = vec![headings::draw(canvas)];
    for server in &canvas.frame.servers {
        shapes.push(paint(canvas, server, lay_out(canvas, server)));
    }
    shapes
}

fn lay_out(canvas: &Canvas, server: &Server) -> Row {
    let notes = Notes::of_row(canvas, server);
    Row {
        snapshot: snapshot(canvas, server),
        cells: cells(canvas, server, &notes),
        commit_bar: commit_bar(canvas, server),
        notes,
    }
}

fn cells(canvas: &Canvas, server: &Server, notes: &Notes) -> Vec<Cell> {
    let note_areas = notes.areas();
    let has_free_slots = canvas.layout.playback.is_live() || canvas.progress_marks.next_index;

    let mut cells = Vec::new();
    for &column in &canvas.columns.all {
        if is_in_snapshot(server, column) {
            continue;
        }

        let mut area = canvas.cell(server.id, column.first);
        let content = if let Some(tile) = TileLayout::new(canvas, server, column) {
            area = Rect::around(area.center(), area.width, tile.height());
            Content::Tile(tile)
        } else if note_areas.iter().any(|note| note.overlaps(&area)) {
            continue;
        } else if is_awaited(canvas, server, column.first) {
            Content::Awaited
        } else if has_free_slots {
            Content::Free
        } else {
            Content::Blank
        };

        let is_outlined = column.is_single() && is_outlined(canvas, server, column.first);
        cells.push(Cell { area, content, is_outlined });
    }
    cells
}

/// Whether the snapshot holds everything that the server has of this column.
fn is_in_snapshot(server: &Server, column: Column) -> bool {
    let has_only_snapshot = server.last_index == server.snapshot;
    column.last <= server.snapshot || (has_only_snapshot && column.first <= server.snapshot)
}

/// Whether an append in flight would extend the server's log to this index.
fn is_awaited(canvas: &Canvas, server: &Server, index: u64) -> bool {
    if !canvas.marks.awaited
        || (canvas.focus.is_story_view && entries::order_number(canvas.frame, index).is_none())
    {
        return false;
    }
    canvas.frame.packets.iter().any(|packet| {
        let will_arrive = packet.to == Endpoint::Server(server.id) && !packet.cut;
        will_arrive
            && packet.kind == MessageKind::Append
            && entries::last_carried(packet).is_some_and(|last| index <= last)
    })
}

/// Whether the selected message names this entry as its prevLogIndex or, without one, the step cites it.
fn is_outlined(canvas: &Canvas, server: &Server, index: u64) -> bool {
    let Some(packet) = selected_message(canvas) else {
        return canvas.cited_positions.contains(&LogPosition { server: server.id, index });
    };

    let is_sender_or_receiver = [packet.from, packet.to].contains(&Endpoint::Server(server.id));
    let is_previous_entry = packet.rpc.prev.is_some_and(|prev| prev.index == index);
    is_sender_or_receiver && is_previous_entry && !canvas.focus.is_story_view
}

fn selected_message<'a>(canvas: &Canvas<'a>) -> Option<&'a Packet> {
    let Selection::Message(id) = canvas.focus.selected? else { return None };
    canvas.frame.packets.iter().find(|packet| packet.id == id)
}

fn snapshot(canvas: &Canvas, server: &Server) -> Option<Snapshot> {
    let right = canvas.columns.x_after(server.snapshot) - BOX_INSET;
    let fills_a_column = right > canvas.columns.x_after(0);
    if !canvas.layout.panels.logs || !fills_a_column {
        return None;
    }

    let first_cell = canvas.cell(server.id, 1);
    let area = Rect { width: right - first_cell.left, ..first_cell };
    let texts = [canvas.fill("snapshot-to", server.snapshot), format!("≤{}", server.snapshot)];
    let label = Label::fitting(texts, area.center(), area.width);
    Some(Snapshot { area, label, is_cited: canvas.is_cited(Pin::Snapshot(server.id)) })
}

/// The bar after the last committed entry.
fn commit_bar(canvas: &Canvas, server: &Server) -> Option<Rect> {
    if !canvas.layout.panels.logs || !canvas.shows_commit_index(server.id) {
        return None;
    }
    // A crash erases the commit index, and a fold has no place for it.
    if server.role == Role::Down || !canvas.columns.has_boundary(server.commit_index) {
        return None;
    }

    let center = Point::new(canvas.columns.x_after(server.commit_index), canvas.row_y(server.id));
    Some(Rect::around(center, 0.0, canvas.layout.table.tile_height + 2.0 * COMMIT_BAR_OVERHANG))
}

fn paint(canvas: &Canvas, server: &Server, row: Row) -> Shape {
    let mut slots = Vec::new();
    let mut tiles = Vec::from_iter(paint_past(canvas, server));
    let mut on_top = Vec::new();
    for Cell { area, content, is_outlined } in row.cells {
        let radius = tile::corner_radius(area);
        match content {
            Content::Tile(tile) => tiles.push(tile.paint().at(area.center())),
            Content::Awaited => slots.push(rectangle("empty-slot", area, radius)),
            Content::Free => slots.push(rectangle("free-slot", area, radius)),
            Content::Blank => {}
        }
        if is_outlined {
            on_top.push(rectangle("cited", area.grown(CITED_MARGIN), radius + CITED_MARGIN));
        }
    }

    if let Some(snapshot) = row.snapshot {
        on_top.extend(paint_snapshot(snapshot));
    }
    if let Some(bar) = row.commit_bar {
        let half = units(bar.height / 2.0);
        on_top.push(path_shape("commit-index", &format!("M0 -{half} V{half}")).at(bar.center()));
    }
    if let Some(slot) = row.notes.unused_slot {
        on_top.push(rectangle("empty-slot", slot.area, BOX_RADIUS));
        on_top.push(slot.label.shape());
    }

    let mut notes = Vec::from_iter(row.notes.variables.map(Label::shape));
    notes.extend(removed::draw(canvas, server));

    let layers = vec![
        group("", Vec::from_iter(servers::badge(canvas, server))),
        group("", slots),
        group(if server.role == Role::Down { "entries on-disk-only" } else { "entries" }, tiles),
        group("", on_top),
        group("notes", notes),
        group("marks", marks::draw(canvas, server)),
    ];
    group("log", layers)
}

fn paint_past(canvas: &Canvas, server: &Server) -> Option<Shape> {
    let past = canvas.columns.past.as_ref()?;
    let center = Point::new(past.x, canvas.row_y(server.id));
    let area = Rect::around(center, past.tile_width, canvas.layout.table.tile_height);
    Some(group("past", vec![rectangle("", area, BOX_RADIUS), Label::at("…", center).faint().shape()]))
}

fn paint_snapshot(snapshot: Snapshot) -> Vec<Shape> {
    let mut shapes = vec![rectangle("snapshot", snapshot.area, BOX_RADIUS)];
    shapes.extend(snapshot.label.map(Label::shape));
    if snapshot.is_cited {
        shapes.push(rectangle("cited", snapshot.area.grown(CITED_MARGIN), CITED_BOX_RADIUS));
    }
    shapes
}
