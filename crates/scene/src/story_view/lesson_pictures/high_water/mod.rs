//! The picture of lesson 8: each server's log as a row of numbered entries. It can show what one server knows, and
//! otherwise has the leader's mark as a line, and the heartbeat that carries its number.

mod chooser;
mod description;
mod grid;
mod notes;
mod paint;

use model::frame::{Answer, Entry, Frame, MessageKind, Packet, Role, Server};
use model::ids::{ClientId, Endpoint, ServerId};
use model::rules::{CommitIndexRule, Quorum};
use model::shop::Item;

use super::row_grid::Grid;
use super::{LessonPicture, Picture, Shared};
use crate::Scene;
use crate::cluster::customer::ClientShape;
use crate::cluster::message::{self, Look};
use crate::cluster::{PacketShape, Speech};
use crate::graphics::tile::Tile;
use crate::story_view::strip::Mark;
pub use chooser::Chooser;
pub(super) use grid::plan;
use notes::Note;

const CHEOLSU: ClientId = ClientId::of_customer(1);

#[derive(Clone, Debug, PartialEq)]
pub(super) struct HighWater {
    grid: Grid,
    rows: Vec<Row>,
    viewpoint: Option<Viewpoint>,
    mark: Option<MarkLine>,
    notes: Vec<Note>,
    /// The handle takes the key's place.
    has_key: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Viewpoint {
    /// The other rows are covered.
    Follower(ServerId),
    /// `majority` is the number of the last entry of which it knows enough copies.
    Leader { server: ServerId, majority: usize },
}

#[derive(Clone, Debug, PartialEq)]
struct Row {
    server: ServerId,
    cells: Vec<Cell>,
    is_covered: bool,
    absence: Option<Absence>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct Cell {
    number: usize,
    /// It has a tick once it is applied, and an item only if it is Cheolsu's sword. `None` for a no-op.
    tile: Option<Tile>,
    is_contradicted: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Absence {
    Down,
    /// From a majority.
    CutOff,
}

/// The line after the leader's last committed purchase.
#[derive(Clone, Copy, Debug, PartialEq)]
struct MarkLine {
    number: usize,
    leader_row: usize,
    term: u64,
    /// The lesson's last ending calls it by its name.
    is_named: bool,
    news: News,
}

/// How far the mark has come on its way to the followers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum News {
    Unsent,
    Flying,
    Heard,
}

impl Row {
    fn of(frame: &Frame, server: &Server, grid: &Grid, viewpoint: Option<Viewpoint>) -> Row {
        let cell = |entry: &Entry| {
            let item = if is_cheolsus_sword(entry) { entry.item } else { None };
            let tile = Tile { item, is_committed: entry.index <= server.applied, ..Tile::of(server, entry) };
            Cell {
                number: grid.number(entry.index),
                tile: entry.item.map(|_| tile),
                is_contradicted: entry.item.is_some() && Mark::of(frame, server, entry).is_some(),
            }
        };
        let cells = server.log.iter().map(cell).filter(|cell| cell.number > grid.hidden).collect();
        let is_covered = matches!(viewpoint, Some(Viewpoint::Follower(own)) if own != server.id);

        let reached = frame.server_ids().filter(|other| !frame.is_cut(server.id, *other)).count();
        let is_cut_off = 2 * reached <= frame.servers.len();
        let absence = if server.role == Role::Down {
            Some(Absence::Down)
        } else if is_cut_off && is_decided(frame) && viewpoint.is_none() {
            Some(Absence::CutOff)
        } else {
            None
        };
        Row { server: server.id, cells, is_covered, absence }
    }

    /// The number of its last entry.
    fn end(&self) -> usize {
        self.cells.last().map_or(0, |cell| cell.number)
    }

    fn sword(&self) -> Option<&Cell> {
        self.cells.iter().rfind(|cell| cell.tile.is_some_and(|tile| tile.item.is_some()))
    }
}

impl HighWater {
    pub(super) fn draw(shared: Shared) -> Option<Scene> {
        let frame = shared.frame;
        let game = frame.game.as_ref()?;
        let grid = Grid::of_purchases(frame, shared.is_wide());
        let viewpoint = game.viewpoint.map(|server| viewpoint(frame, server, &grid));
        let rows: Vec<Row> =
            frame.servers.iter().map(|server| Row::of(frame, server, &grid, viewpoint)).collect();
        let mark = mark_line(frame, &grid);

        let notes = notes::of(&rows, viewpoint, mark, frame);
        let picture = HighWater { grid, rows, viewpoint, mark, notes, has_key: game.slider.is_none() };
        Some(Scene {
            packets: frame.packets.iter().filter_map(|packet| picture.message(packet, frame)).collect(),
            lesson_picture: Some(LessonPicture { picture: Picture::HighWater(picture), wires: Vec::new() }),
            servers: shared.row_heads(),
            clients: vec![cheolsu(shared.cheolsu()?, frame)],
            ..Scene::empty(frame, shared.layout)
        })
    }

    /// Only the heartbeats that bring the mark are drawn, and Cheolsu's read.
    fn message(&self, packet: &Packet, frame: &Frame) -> Option<PacketShape> {
        let is_read =
            packet.number.is_none() && [packet.from, packet.to].contains(&Endpoint::Client(CHEOLSU));
        // The lane has room for one thing: the words beside an absent server, the mark, or the read.
        if self.rows.iter().any(|row| row.absence.is_some()) {
            return None;
        }
        let is_mark_flying = self.mark.is_some_and(|mark| mark.news == News::Flying);
        let symbol = if is_read && self.mark.is_none() {
            message::symbol(packet, None, Look::Items)
        } else if is_mark_flying && packet.kind == MessageKind::Heartbeat && !packet.cut {
            let number = last_purchase(frame.leader()?, packet.rpc.leader_commit?, &self.grid);
            vec![paint::heartbeat(number, self.grid.plan)]
        } else {
            return None;
        };

        let plan = self.grid.plan;
        // The number that waited on the lane sets out from there.
        let start = plan.to_lane(packet.from).into_iter().skip(usize::from(!is_read));
        let end = plan.to_lane(packet.to).into_iter().rev().take(if is_read { 2 } else { 1 });
        Some(PacketShape::new(packet, start.chain(end).collect(), symbol))
    }
}

fn is_cheolsus_sword(entry: &Entry) -> bool {
    entry.client == Some(CHEOLSU) && entry.item == Some(Item::LegendarySword)
}

/// Until the user's move, the leader waits for all servers. That only sets the scene, so no line shows it.
fn is_decided(frame: &Frame) -> bool {
    let shortest = frame.servers.iter().map(|server| server.last_index).min().unwrap_or(0);
    frame.rules.quorum != Quorum::All || frame.leader().is_some_and(|leader| leader.commit_index > shortest)
}

fn viewpoint(frame: &Frame, server: ServerId, grid: &Grid) -> Viewpoint {
    let Some(leader) = frame.leader().filter(|leader| leader.id == server) else {
        return Viewpoint::Follower(server);
    };
    let mut known: Vec<u64> =
        leader.progress.iter().map(|it| it.matched).chain([leader.durable_index]).collect();
    known.sort_unstable();
    Viewpoint::Leader { server, majority: grid.number(known[(known.len() - 1) / 2]) }
}

/// The number of the last purchase up to this index, or 0.
fn last_purchase(server: &Server, index: u64, grid: &Grid) -> usize {
    let last = server.log.iter().rfind(|entry| entry.item.is_some() && entry.index <= index);
    last.map_or(0, |entry| grid.number(entry.index))
}

/// The number on the flag.
pub(crate) fn committed_purchases(frame: &Frame) -> usize {
    let grid = Grid::of_purchases(frame, true);
    frame.leader().map_or(0, |leader| last_purchase(leader, leader.commit_index, &grid))
}

fn mark_line(frame: &Frame, grid: &Grid) -> Option<MarkLine> {
    if frame.rules.commit_index == CommitIndexRule::ApplyOnAppend || !is_decided(frame) {
        return None;
    }
    let leader = frame.leader()?;
    let number = last_purchase(leader, leader.commit_index, grid);
    // A new leader may not know yet what is committed.
    if number <= grid.hidden {
        return None;
    }

    let is_follower = |server: &&Server| server.id != leader.id && server.leader == Some(leader.id);
    let has_heard = frame.servers.iter().filter(is_follower).any(|it| grid.number(it.commit_index) >= number);
    let carries_mark = |packet: &Packet| {
        let carried = packet.rpc.leader_commit.map_or(0, |index| grid.number(index));
        packet.kind == MessageKind::Heartbeat && !packet.cut && carried >= number
    };
    let news = if has_heard {
        News::Heard
    } else if frame.packets.iter().any(carries_mark) {
        News::Flying
    } else {
        News::Unsent
    };
    let is_named = frame.game.as_ref().is_some_and(|game| game.is_complete());
    Some(MarkLine { number, leader_row: leader.id.index().into(), term: leader.term, is_named, news })
}

/// His bubble says whether his read had a sword. Without a read, he holds the sword once it is confirmed.
fn cheolsu(mut shape: ClientShape, frame: &Frame) -> ClientShape {
    let read = frame.client(CHEOLSU).and_then(|client| client.last_view.as_ref());
    shape.speech = read.map(|read| {
        let has_sword = read.items.get(&Item::LegendarySword).is_some_and(|count| *count > 0);
        Speech::Sword { server: read.server, has_sword }
    });

    let is_confirmed =
        shape.requests.iter().any(|it| it.item == Item::LegendarySword && it.answer == Some(Answer::Done));
    let is_covered = frame.game.as_ref().is_some_and(|game| game.viewpoint.is_some());
    shape.account.items.retain(|item, _| *item == Item::LegendarySword);
    ClientShape { shows_balance: false, shows_items: is_confirmed && read.is_none() && !is_covered, ..shape }
}
