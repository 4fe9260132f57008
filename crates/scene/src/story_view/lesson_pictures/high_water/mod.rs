//! The picture of lesson 8: each server's log as a row of numbered entries. It can show what one server knows, and
//! otherwise has the leader's mark as a line. Its lane has the heartbeat that carries that number, and then the
//! entries that the leader resends.

mod chooser;
mod description;
mod grid;
mod lane;
mod notes;
mod paint;

use std::ops::Range;

use model::frame::{Answer, Entry, Frame, MessageKind, Packet, Role, Server};
use model::ids::{ClientId, ServerId};
use model::rules::{CommitIndexRule, Quorum};
use model::shop::Item;

use super::row_grid::Grid;
use super::{LessonPicture, Picture, Shared};
use crate::Scene;
use crate::cluster::Speech;
use crate::cluster::customer::ClientShape;
use crate::graphics::tile::Tile;
use crate::story_view::strip::Mark;
pub use chooser::Chooser;
pub(super) use grid::plan;
use lane::Lane;
use notes::Note;

const CHEOLSU: ClientId = ClientId::of_customer(1);

#[derive(Clone, Debug, PartialEq)]
pub(super) struct HighWater {
    grid: Grid,
    rows: Vec<Row>,
    viewpoint: Option<Viewpoint>,
    mark: Option<MarkLine>,
    lane: Option<Lane>,
    /// The first row below a partition.
    cut_before: Option<usize>,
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
    /// The numbers of the leader's entries that it lacks, once it has heard the mark.
    missing: Range<usize>,
    is_covered: bool,
    absence: Option<Absence>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct Cell {
    number: usize,
    /// It has an item only if it is Cheolsu's sword. `None` for a no-op.
    tile: Option<Tile>,
    /// The server has applied it, although it is not committed.
    is_too_early: bool,
    is_contradicted: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Absence {
    Down,
    /// From a majority, and in a way that no single line between two rows can show.
    CutOff,
}

/// The line after the leader's last committed purchase.
#[derive(Clone, Copy, Debug, PartialEq)]
struct MarkLine {
    number: usize,
    leader_row: usize,
    term: u64,
    /// The endings of the fix call it by its name.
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
            let is_too_early = is_applied_too_early(frame, server, entry);
            let is_committed = entry.index <= server.commit_index && !is_too_early;
            let tile = Tile { item, is_committed, ..Tile::of(server, entry) };
            Cell {
                number: grid.number(entry.index),
                tile: entry.item.map(|_| tile),
                is_too_early,
                is_contradicted: entry.item.is_some() && Mark::of(frame, server, entry).is_some(),
            }
        };
        let cells = server.log.iter().map(cell).filter(|cell| cell.number > grid.hidden).collect();
        let is_covered = matches!(viewpoint, Some(Viewpoint::Follower(own)) if own != server.id);

        let reached = frame.server_ids().filter(|other| !frame.is_cut(server.id, *other)).count();
        let is_cut_off = 2 * reached <= frame.servers.len();
        let absence = if server.role == Role::Down {
            Some(Absence::Down)
        } else if is_cut_off && is_decided(frame) && viewpoint.is_none() && cut_before(frame).is_none() {
            Some(Absence::CutOff)
        } else {
            None
        };
        Row { server: server.id, cells, missing: 0..0, is_covered, absence }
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
        let mut rows: Vec<Row> =
            frame.servers.iter().map(|server| Row::of(frame, server, &grid, viewpoint)).collect();
        let mark = mark_line(frame, &grid);
        let cut_before = if viewpoint.is_none() { cut_before(frame) } else { None };

        // The words beside an absent server or a cut have the lane's place.
        let is_whole = cut_before.is_none() && rows.iter().all(|row| row.absence.is_none());
        let lane = if is_whole { mark.and_then(|mark| Lane::of(frame, &rows, mark)) } else { None };
        if let Some(Lane::Resends { leader_row, .. }) = lane {
            let leaders_end = rows[leader_row].end();
            for row in &mut rows {
                row.missing = row.end().max(grid.hidden) + 1..leaders_end + 1;
            }
        }

        let notes = notes::of(&rows, viewpoint, frame);
        let has_key = game.slider.is_none();
        let picture = HighWater { grid, rows, viewpoint, mark, lane, cut_before, notes, has_key };
        let in_flight = if is_whole { frame.packets.as_slice() } else { &[] };
        Some(Scene {
            packets: in_flight.iter().filter_map(|packet| picture.message(packet, frame)).collect(),
            lesson_picture: Some(LessonPicture { picture: Picture::HighWater(picture), wires: Vec::new() }),
            servers: shared.row_heads(),
            clients: vec![cheolsu(shared.cheolsu()?, frame)],
            ..Scene::empty(frame, shared.layout)
        })
    }
}

/// Under the wrong rule, a server raises its commit index to the end of its log. Only the copies tell how far that is
/// true.
fn is_applied_too_early(frame: &Frame, server: &Server, entry: &Entry) -> bool {
    if frame.rules.commit_index != CommitIndexRule::ApplyOnAppend || entry.index > server.applied {
        return false;
    }
    let copies = frame.servers.iter().filter(|other| other.entry(entry.index) == Some(entry)).count();
    entry.item.is_some() && frame.quorum.as_ref().is_some_and(|quorum| copies < usize::from(quorum.copies))
}

/// The row above which no server has a link to this row or to any below it.
fn cut_before(frame: &Frame) -> Option<usize> {
    let ids: Vec<ServerId> = frame.server_ids().collect();
    (1..ids.len()).find(|row| {
        let (above, below) = ids.split_at(*row);
        above
            .iter()
            .all(|one| below.iter().all(|other| frame.is_cut(*one, *other) && frame.is_cut(*other, *one)))
    })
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
    let is_named = frame.game.as_ref().is_some_and(|game| game.is_complete() || has_told_followers(frame));
    Some(MarkLine { number, leader_row: leader.id.index().into(), term: leader.term, is_named, news })
}

/// Whether the run has come to an ending without a crash. Such endings follow the heartbeat with the mark.
fn has_told_followers(frame: &Frame) -> bool {
    frame.has_ended() && frame.servers.iter().all(|server| server.role != Role::Down)
}

/// He holds the sword once it is confirmed. Until then, his bubble says whether his read had one.
fn cheolsu(mut shape: ClientShape, frame: &Frame) -> ClientShape {
    let is_confirmed =
        shape.requests.iter().any(|it| it.item == Item::LegendarySword && it.answer == Some(Answer::Done));
    let is_covered = frame.game.as_ref().is_some_and(|game| game.viewpoint.is_some());

    if let Some(read) = frame.client(CHEOLSU).and_then(|client| client.last_view.as_ref()) {
        let has_sword = read.items.get(&Item::LegendarySword).is_some_and(|count| *count > 0);
        let is_outdated = is_confirmed && !has_sword;
        shape.speech = (!is_outdated).then_some(Speech::Sword { server: read.server, has_sword });
    }

    shape.account.items.retain(|item, _| *item == Item::LegendarySword);
    let shows_items = is_confirmed && shape.speech.is_none() && !is_covered;
    ClientShape { shows_balance: false, shows_items, ..shape }
}
