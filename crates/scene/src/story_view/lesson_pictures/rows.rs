//! The picture of the boss: each server's log as a row, from the first purchase on, with the term of each entry. A band
//! runs up to the server's commit index and ends in a bar. The article's figures show whole logs with their indexes
//! instead, and no bands.

use model::frame::{Entry, EntryKind, Fact, Frame, MessageKind, Packet, Role, Server};
use model::ids::{ClientId, Endpoint, ServerId};
use model::words::{Words, plain};

use super::lane::moving;
use super::parts::{SMALL_FONT, label, text};
use super::row_grid::{Grid, Plan};
use super::row_notes::{self, RowNote};
use super::{LessonPicture, Picture, Shared};
use crate::Scene;
use crate::cluster::customer::ClientShape;
use crate::cluster::message::{self, Look};
use crate::cluster::{PacketShape, Speech};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::items::draw_item;
use crate::graphics::label::{Anchor, FONT, Label};
use crate::graphics::shape::{Shape, group, line, path_shape, rectangle};
use crate::graphics::tile::Tile;
use crate::story_view::strip::Mark;
use crate::text::labels::args;

/// The space to the right of the article's columns.
const INDEXED_RIGHT_MARGIN: f64 = 4.0;

const WIDE: Plan = Plan {
    size: Point::new(730.0, 456.0),
    lane: 168.0,
    servers: 226.0,
    scale: 0.71,
    corner: Point::new(270.0, 92.0),
    row_height: 66.0,
    column_width_max: 150.0,
    right_margin: 6.0,
    font: 18.0,
    note_font: 17.0,
    hand: Point::new(168.0, 76.0),
};

const PHONE: Plan = Plan {
    size: Point::new(400.0, 358.0),
    lane: 15.0,
    servers: 50.0,
    scale: 0.45,
    corner: Point::new(74.0, 130.0),
    row_height: 41.0,
    column_width_max: 106.0,
    right_margin: 6.0,
    font: FONT,
    note_font: SMALL_FONT,
    hand: Point::new(15.0, 104.0),
};

pub(super) fn plan(is_wide: bool) -> &'static Plan {
    if is_wide { &WIDE } else { &PHONE }
}

/// The number of servers whose log has at least `count` purchases.
pub fn servers_with_purchases(frame: &Frame, count: usize) -> usize {
    let has = |server: &&Server| server.log.iter().filter(|entry| entry.item.is_some()).count() >= count;
    frame.servers.iter().filter(has).count()
}

/// The log index of the `count`th purchase. The rows number only purchases, but the Raft view numbers all entries.
pub fn index_of_purchase(frame: &Frame, count: usize) -> Option<u64> {
    let mut purchases = frame.leader()?.log.iter().filter(|entry| entry.item.is_some());
    Some(purchases.nth(count.checked_sub(1)?)?.index)
}

/// The purchases that the episode has seen deleted, with their servers. The newest comes first.
fn deletions(frame: &Frame) -> impl Iterator<Item = (&[ServerId], &Entry)> {
    let lines = frame.episode.iter().flat_map(|episode| episode.lines.iter().rev());
    lines.filter_map(|line| match &line.fact {
        Fact::Deletes { servers, trades, .. } => Some((servers.as_slice(), trades.last()?)),
        _ => None,
    })
}

/// The meaning of the columns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Columns {
    /// The boss spells out the term of each entry.
    Terms,
    /// The article shows whole logs with their own indexes.
    Indexes,
}

/// The columns from the first purchase on, even if that has been deleted.
fn grid_of_purchases(frame: &Frame, plan: &'static Plan) -> Grid {
    let entries = frame.servers.iter().flat_map(|server| &server.log).chain(deletions(frame).map(|it| it.1));
    let first = entries.filter(|entry| entry.kind == EntryKind::Buy).map(|entry| entry.index).min();
    let last = frame.servers.iter().map(|server| server.last_index).max().unwrap_or(0);
    Grid::new(plan, first.unwrap_or(last), last, 1)
}

fn grid_of_indexes(plan: &'static Plan, columns: u8) -> Grid {
    let width = (plan.size.x - plan.corner.x - INDEXED_RIGHT_MARGIN) / f64::from(columns);
    Grid { plan, first: 1, hidden: 0, count: columns.into(), width }
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Row {
    pub server: ServerId,
    /// The number of columns that a snapshot has replaced. The entries follow them.
    pub snapshot: usize,
    pub entries: Vec<(Tile, Option<Mark>)>,
    /// How many of these entries the server treats as committed.
    pub committed: usize,
    is_down: bool,
    /// A purchase that the server has deleted, and the column that it had. It lies at the end of the row.
    pub deleted: Option<(Tile, usize)>,
}

impl Row {
    fn of(frame: &Frame, server: &Server, grid: &Grid) -> Row {
        let snapshot = grid.columns_up_to(server.snapshot);
        let is_shown = |entry: &&Entry| entry.index >= grid.first && entry.index > server.snapshot;
        let entries = server.log.iter().filter(is_shown).take(grid.count.saturating_sub(snapshot));
        let entry = |entry: &Entry| (Tile::of(server, entry), entry.item.and(Mark::of(frame, server, entry)));
        let entries: Vec<_> = entries.map(entry).collect();
        let deleted = deletions(frame)
            .find(|(servers, entry)| servers.contains(&server.id) && entry.index >= grid.first)
            .map(|(_, entry)| {
                let tile = Tile { term: Some(entry.term), item: entry.item, ..Tile::default() };
                (tile, grid.columns_up_to(entry.index) - 1)
            });
        // Once the row has the purchase again, or reaches the edge, the deleted one has no place.
        let has_room = grid.edge(entries.len() + 1) <= grid.plan.size.x;
        let is_back =
            |(tile, column): &(Tile, usize)| entries.iter().skip(*column).any(|(it, _)| it.item == tile.item);
        Row {
            server: server.id,
            snapshot,
            committed: grid.columns_up_to(server.commit_index).min(entries.len()),
            is_down: server.role == Role::Down,
            deleted: deleted.filter(|deleted| has_room && !is_back(deleted)),
            entries,
        }
    }

    /// The number of columns that the row takes.
    pub(super) fn length(&self) -> usize {
        (self.snapshot + self.entries.len()).max(1) + usize::from(self.deleted.is_some())
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Rows {
    pub grid: Grid,
    pub columns: Columns,
    pub rows: Vec<Row>,
    pub notes: Vec<RowNote>,
    /// The places that a message in flight compares, each as a row and a column.
    compared: Vec<(usize, usize)>,
}

/// The messages, which travel along the lane. They have no tail, which would point across its bends. `token` may give
/// a message another look than its usual one.
fn messages(shared: Shared, plan: &Plan, token: impl Fn(&Packet) -> Option<Shape>) -> Vec<PacketShape> {
    let is_drawn = |endpoint| match endpoint {
        Endpoint::Server(id) => shared.frame.servers.iter().any(|server| server.id == id),
        Endpoint::Client(id) => id == ClientId::of_customer(1),
    };
    let shape = |packet: &Packet| {
        // An order with its number would reach beyond the edge of a phone.
        let is_narrow = plan == &PHONE && packet.kind == MessageKind::Request;
        let symbol = match token(packet) {
            Some(token) => std::iter::once(token).chain(message::cross(packet)).collect(),
            None => message::symbol(packet, None, if is_narrow { Look::Batches } else { Look::Items }),
        };
        let path =
            plan.to_lane(packet.from).into_iter().chain(plan.to_lane(packet.to).into_iter().rev()).collect();
        PacketShape::new(packet, path, symbol)
    };
    shared
        .frame
        .packets
        .iter()
        .filter(|packet| message::is_in_story(packet) && is_drawn(packet.from) && is_drawn(packet.to))
        .map(shape)
        .collect()
}

/// The row and column of each message's preceding entry, at its sender and its receiver.
fn compared_places(packets: &[PacketShape]) -> Vec<(usize, usize)> {
    let mut places = Vec::new();
    for PacketShape { packet, .. } in packets {
        // A refusal names the same entry, so the outlines stay while it returns.
        let Some(index @ 1..) = packet.rpc.prev.map(|entry| entry.index).or(packet.rpc.rejected) else {
            continue;
        };
        for end in [packet.from, packet.to] {
            if let Endpoint::Server(id) = end {
                places.push((id.index().into(), index as usize - 1));
            }
        }
    }
    places
}

impl Rows {
    fn into_scene(self, shared: Shared, cheolsu: Option<ClientShape>, packets: Vec<PacketShape>) -> Scene {
        Scene {
            lesson_picture: Some(LessonPicture::new(Picture::Rows(self), Vec::new())),
            servers: shared.row_heads(),
            clients: Vec::from_iter(cheolsu),
            packets,
            ..Scene::empty(shared.frame, shared.layout)
        }
    }

    pub(super) fn draw_indexed(shared: Shared, columns: u8, marks_preceding: bool) -> Scene {
        let grid = grid_of_indexes(plan(shared.is_wide()), columns);
        // An entry without an item looks the same on its way as in its row.
        let packets = messages(shared, grid.plan, |packet| {
            let (None, Some(Entry { term, .. })) = (packet.item, packet.rpc.entries.last()) else {
                return None;
            };
            let tile = Tile { term: Some(*term), ..Tile::default() };
            let side = 2.0 * message::RADIUS;
            Some(tile.with_content(side, side, vec![Label::new(term, 0.0, 0.0).bold().shape()]))
        });
        let row = |server| Row { committed: 0, ..Row::of(shared.frame, server, &grid) };
        let rows = shared.frame.servers.iter().map(row).collect();
        let compared = if marks_preceding { compared_places(&packets) } else { Vec::new() };
        let picture = Rows { grid, columns: Columns::Indexes, rows, notes: Vec::new(), compared };
        picture.into_scene(shared, shared.cheolsu(), packets)
    }

    pub(super) fn draw(shared: Shared) -> Option<Scene> {
        let frame = shared.frame;
        let plan = plan(shared.is_wide());
        let grid = grid_of_purchases(frame, plan);
        let rows: Vec<Row> = frame.servers.iter().map(|server| Row::of(frame, server, &grid)).collect();
        let mut cheolsu = shared.cheolsu()?;
        cheolsu.speech =
            cheolsu.view.as_ref().map(|view| Speech::Read { server: view.server, won: view.money });

        let packets = messages(shared, plan, |_| None);
        let picture = Rows {
            notes: row_notes::of(frame, &rows),
            grid,
            columns: Columns::Terms,
            rows,
            compared: Vec::new(),
        };
        Some(picture.into_scene(shared, Some(cheolsu), packets))
    }

    pub(super) fn paint(&self, words: &Words) -> Vec<Shape> {
        let rows = || self.rows.iter().enumerate();
        let shapes = vec![
            self.lane(),
            group("", rows().map(|(nth, row)| self.band(nth, row)).collect()),
            group("", rows().map(|(nth, row)| self.row(nth, row, words)).collect()),
            group("", rows().map(|(nth, row)| self.bar(nth, row, words)).collect()),
            group("columns", if self.columns == Columns::Indexes { self.indexes(words) } else { Vec::new() }),
            group("", self.compared.iter().map(|&(row, column)| self.outline(row, column)).collect()),
            group("", row_notes::paint(&self.notes, &self.rows, &self.grid, words)),
        ];
        vec![group("rows", shapes)]
    }

    fn lane(&self) -> Shape {
        let stops: Vec<_> =
            self.rows.iter().map(|row| self.grid.plan.to_lane(Endpoint::Server(row.server))).collect();
        let along: Vec<Point> = stops.iter().map(|stop| stop[1]).collect();
        path_shape("trail", &stops.iter().chain([&along]).map(|points| line(points)).collect::<String>())
    }

    fn band(&self, nth: usize, row: &Row) -> Shape {
        let plan = self.grid.plan;
        let width = self.grid.width * row.committed as f64;
        let top = plan.y(nth) - plan.row_height / 2.0;
        rectangle("water", Rect { left: plan.corner.x, top, width, height: plan.row_height + 0.5 }, 0.0)
    }

    /// The bar keeps its element while the row has none, so that it can glide in from the left.
    fn bar(&self, nth: usize, row: &Row, words: &Words) -> Shape {
        let plan = self.grid.plan;
        let mut shapes = Vec::new();
        let half = plan.row_height / 2.0;
        if row.committed > 0 {
            let above = if nth == 0 { self.flag_height() } else { half };
            shapes.push(path_shape("water-mark", &line(&[Point::new(0.0, -above), Point::new(0.0, half)])));
        }
        if row.committed > 0 && nth == 0 {
            let name = Label::new(text("committed", words), -8.0, -self.flag_height()).anchor(Anchor::End);
            let name = name.size(plan.font).bold().class("on-ink");
            let cloth =
                Rect { left: -name.width() - 16.0, width: name.width() + 18.0, ..name.rect().grown(5.0) };
            shapes.extend([rectangle("bubble", cloth, 6.0), name.shape()]);
        }
        group("glides", shapes).at(Point::new(self.grid.edge(row.committed), plan.y(nth)))
    }

    /// The distance from the middle of the first row to that of the flag.
    fn flag_height(&self) -> f64 {
        let plan = self.grid.plan;
        plan.row_height / 2.0 + plan.font
    }

    fn row(&self, nth: usize, row: &Row, words: &Words) -> Shape {
        let grid = &self.grid;
        let size = self.tile_size();
        let outline = Rect::around(Point::default(), size.x, size.y);
        let entry = |(column, (tile, mark)): (usize, &(Tile, Option<Mark>))| {
            let mark = mark.map(|_| rectangle("contradicted", outline.grown(2.5), 0.3 * size.y));
            group("", std::iter::once(self.tile(*tile, words)).chain(mark).collect())
                .at(grid.cell(nth, row.snapshot + column))
        };
        let mut tiles: Vec<Shape> = row.entries.iter().enumerate().map(entry).collect();
        if row.snapshot > 0 {
            let block = Rect { width: size.x + grid.width * (row.snapshot - 1) as f64, ..outline };
            let name = label(text("snapshot", words), block.center()).size(grid.plan.font);
            tiles.push(
                group("", vec![rectangle("snapshot", block, 0.24 * size.y), name.shape()])
                    .at(grid.cell(nth, 0)),
            );
        } else if row.entries.is_empty() && grid.hidden > 0 {
            tiles.push(label("…", grid.cell(nth, 0)).shape());
        } else if row.entries.is_empty() {
            tiles.push(rectangle("empty-slot", outline, 0.24 * size.y).at(grid.cell(nth, 0)));
        }
        let deleted = row.deleted.map(|(tile, column)| {
            let cross = path_shape("struck", "M-7 -7 L7 7 M7 -7 L-7 7").at(outline.at(0.92, 0.08));
            let tile = group("deleted", vec![self.tile(tile, words), cross]).with("transform", "rotate(6)");
            // Under an index, it would look like the entry there.
            let end = if self.columns == Columns::Indexes { grid.count } else { row.length() } - 1;
            let way = grid.width * end.saturating_sub(column) as f64;
            group("", vec![moving("leaves", way, vec![tile])]).at(grid.cell(nth, end))
        });
        let class = if row.is_down { "row down" } else { "row" };
        group(class, vec![group("", tiles), group("", deleted.into_iter().collect())])
    }

    fn tile_size(&self) -> Point {
        let height = 0.8 * self.grid.plan.row_height;
        let width = match self.columns {
            Columns::Indexes => self.grid.width - f64::min(0.12 * self.grid.width, 8.0),
            Columns::Terms => self.grid.width - 12.0,
        };
        Point::new(width, height)
    }

    fn tile(&self, tile: Tile, words: &Words) -> Shape {
        let size = self.tile_size();
        let term = tile.term.unwrap_or(0);
        let icon = tile.item.map_or(0.0, |_| f64::min(0.62 * size.y, size.x - 14.0));
        let name = |text: String| Label::new(text, 0.0, 0.0).size(self.grid.plan.font).bold();
        let spelled = name(words.fill("shop.term", &args([("term", plain(term))])));
        let is_spelled = self.columns == Columns::Terms && spelled.width() + icon + 10.0 <= size.x;
        let name = if is_spelled { spelled } else { name(term.to_string()) };
        let item = tile.item.map(|item| draw_item(item, Point::new(-name.width() / 2.0 - 1.0, 0.0), icon));
        let name = group("", vec![name.shape()]).at(Point::new(icon / 2.0, 0.0));
        tile.with_content(size.x, size.y, item.into_iter().chain([name]).collect())
    }

    fn outline(&self, row: usize, column: usize) -> Shape {
        let size = self.tile_size();
        rectangle(
            "compared",
            Rect::around(self.grid.cell(row, column), size.x, size.y).grown(3.0),
            0.3 * size.y,
        )
    }

    fn indexes(&self, words: &Words) -> Vec<Shape> {
        let plan = self.grid.plan;
        let heading = |text: String, x: f64| {
            label(text, Point::new(x, plan.corner.y - plan.font)).size(plan.font).faint()
        };
        let name = heading(words.text("raft.index").to_string(), plan.corner.x - 2.0).anchor(Anchor::End);
        let longest = self.rows.iter().map(|row| row.snapshot + row.entries.len()).max().unwrap_or(0);
        let numbers =
            (0..longest).map(|column| heading((column + 1).to_string(), self.grid.cell(0, column).x));
        std::iter::once(name).chain(numbers).map(Label::shape).collect()
    }
}
