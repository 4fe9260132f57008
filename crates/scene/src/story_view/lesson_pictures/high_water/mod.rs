//! The picture of lesson 8: each server's log as a row of numbered entries. An outlined entry is stored, and a solid one
//! is applied. It can show what one follower knows, and otherwise has the leader's mark as a line.

mod chooser;
mod description;
mod grid;
mod lane;
mod paint;

use model::frame::{Answer, Entry, Frame, Role, Server};
use model::ids::{ClientId, ServerId};
use model::rules::{CommitIndexRule, Quorum};
use model::shop::Item;

use super::row_grid::Grid;
use super::{Picture, Shared};
use crate::Scene;
use crate::cluster::customer::ClientShape;
use crate::cluster::{ServerShape, Speech};
use crate::graphics::geometry::Point;
use crate::graphics::tile::Tile;
use crate::queries::{Mood, is_isolated};
pub use chooser::Chooser;
use grid::SWORD;
pub(super) use grid::plan;

const CHEOLSU: ClientId = ClientId::of_customer(1);

#[derive(Clone, Debug, PartialEq)]
pub(super) struct HighWater {
    grid: Grid,
    rows: Vec<Row>,
    mark: Option<MarkLine>,
    /// The followers that the heartbeat has told of the mark, while the leader has entries beyond it.
    told_rows: Vec<usize>,
    pub has_heart: bool,
    /// Present while too few servers have the sword.
    sword: Option<Sword>,
    speech: Option<Speech>,
    /// Whether Cheolsu has seen or bought a sword that the leader lacks.
    is_cheated: bool,
}

#[derive(Clone, Debug, PartialEq)]
struct Row {
    server: ServerId,
    cells: Vec<Cell>,
    is_covered: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct Cell {
    number: usize,
    /// It has an item only if it is Cheolsu's sword, and counts as committed once it is applied. `None` for a no-op.
    tile: Option<Tile>,
}

/// The line after the leader's last committed purchase.
#[derive(Clone, Copy, Debug, PartialEq)]
struct MarkLine {
    number: usize,
    leader_row: usize,
    term: u64,
    /// Whether another server knows it.
    is_heard: bool,
}

/// The state of a sword that is not on a majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Sword {
    Stored,
    /// Only this many servers have it, but one has applied it.
    Applied {
        copies: usize,
    },
    /// The leader in this row lacks it.
    Lost {
        row: usize,
    },
}

impl Row {
    fn of(server: &Server, grid: &Grid, viewpoint: Option<ServerId>) -> Row {
        let cell = |entry: &Entry| {
            let item = if is_cheolsus_sword(entry) { entry.item } else { None };
            let tile = Tile { item, is_committed: entry.index <= server.applied, ..Tile::of(server, entry) };
            Cell { number: grid.number(entry.index), tile: entry.item.map(|_| tile) }
        };
        let cells = server.log.iter().map(cell).filter(|cell| cell.number > grid.hidden).collect();
        Row { server: server.id, cells, is_covered: viewpoint.is_some_and(|own| own != server.id) }
    }

    /// The number of its last entry.
    fn end(&self) -> usize {
        self.cells.last().map_or(0, |cell| cell.number)
    }

    fn tile(&self, number: usize) -> Option<Tile> {
        self.cells.iter().find(|cell| cell.number == number)?.tile
    }

    fn sword(&self) -> Option<&Cell> {
        self.cells.iter().rfind(|cell| cell.tile.is_some_and(|tile| tile.item.is_some()))
    }
}

impl HighWater {
    pub(super) fn draw(shared: Shared) -> Option<Scene> {
        let frame = shared.frame;
        let (game, client) = (frame.game.as_ref()?, frame.client(CHEOLSU)?);
        let grid = Grid::of_purchases(frame, shared.is_wide());
        let rows = Vec::from_iter(frame.servers.iter().map(|server| Row::of(server, &grid, game.viewpoint)));
        let mark = mark_line(frame, &grid);
        // Before the decision, a note on the sword would give away the answer.
        let sword = if game.viewpoint.is_none() && is_decided(frame) { sword(frame, &rows) } else { None };

        let is_confirmed = client
            .requests
            .iter()
            .any(|it| it.item == Item::LegendarySword && it.answer == Some(Answer::Done));
        let read = client.last_view.as_ref();
        let read = read
            .map(|read| (read.server, read.items.get(&Item::LegendarySword).is_some_and(|count| *count > 0)));
        let has_seen_sword = read.is_some_and(|(_, has_sword)| has_sword);
        let is_cheated = (is_confirmed || has_seen_sword) && matches!(sword, Some(Sword::Lost { .. }));
        let speech = match read {
            _ if is_cheated => Some(Speech::Slogan("say.where-is-my-sword")),
            Some((server, has_sword)) if has_sword || !is_confirmed => {
                Some(Speech::Sword { server, has_sword })
            }
            _ => None,
        };

        let mut cheolsu = shared.cheolsu_at(Point::new(2.0, 2.0))?;
        cheolsu.account.items.retain(|item, _| *item == Item::LegendarySword);
        let mood = match cheolsu.mood {
            _ if is_cheated => Mood::Shocked,
            Mood::Waiting if has_seen_sword => Mood::Happy,
            mood => mood,
        };
        let cheolsu = ClientShape {
            mood,
            shows_items: is_confirmed && speech.is_none() && game.viewpoint.is_none(),
            ..cheolsu
        };
        let head = |server: ServerShape| ServerShape { is_isolated: is_cut_off(frame, server.id), ..server };
        let servers = shared.row_heads().into_iter().map(head).collect();

        let told_rows = mark.map(|mark| told_rows(frame, &grid, mark)).unwrap_or_default();
        let mut picture =
            HighWater { grid, rows, mark, told_rows, has_heart: true, sword, speech, is_cheated };
        let packets =
            Vec::from_iter(frame.packets.iter().filter_map(|packet| picture.message(packet, frame)));
        // The heart that has carried the mark stands on the lane, so it makes way until the next stop.
        picture.has_heart = packets.is_empty();
        Some(shared.bare_scene(Picture::HighWater(picture), servers, cheolsu, packets))
    }
}

fn is_cheolsus_sword(entry: &Entry) -> bool {
    entry.client == Some(CHEOLSU) && entry.item == Some(Item::LegendarySword)
}

/// Until the user's move, the leader waits for all servers, and some of its links are cut. That only sets the scene, so
/// the picture shows neither.
fn is_decided(frame: &Frame) -> bool {
    let shortest = frame.servers.iter().map(|server| server.last_index).min().unwrap_or(0);
    let has_committed = frame.leader().is_some_and(|leader| leader.commit_index > shortest);
    frame.rules.quorum != Quorum::All
        || has_committed && frame.rules.commit_index != CommitIndexRule::ApplyOnAppend
}

/// Whether a running server is cut off from a majority.
fn is_cut_off(frame: &Frame, server: ServerId) -> bool {
    let reached = frame.server_ids().filter(|other| !frame.is_cut(server, *other)).count();
    let lacks_majority = frame.rules.quorum != Quorum::All && 2 * reached <= frame.servers.len();
    !frame.is_down(server) && (lacks_majority || is_isolated(frame, server))
}

fn sword(frame: &Frame, rows: &[Row]) -> Option<Sword> {
    let copies =
        Vec::from_iter(rows.iter().filter_map(|row| row.tile(SWORD)).filter(|tile| tile.item.is_some()));
    let leader = frame.leader().map(|leader| usize::from(leader.id.index()));
    match leader {
        _ if copies.is_empty() || 2 * copies.len() > rows.len() => None,
        Some(row) if rows[row].sword().is_none() => Some(Sword::Lost { row }),
        Some(row) if rows[row].tile(SWORD).is_none() => None,
        _ if frame.rules.commit_index == CommitIndexRule::ApplyOnAppend
            || copies.iter().any(|tile| tile.is_committed) =>
        {
            Some(Sword::Applied { copies: copies.len() })
        }
        _ => Some(Sword::Stored),
    }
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
    // A new leader has the mark from its predecessor, or may not know it yet.
    let is_own =
        leader.log.iter().any(|entry| grid.number(entry.index) == number && entry.term == leader.term);
    let knows = |other: &Server| other.id != leader.id && grid.number(other.commit_index) >= number;
    let is_heard = !is_own || frame.servers.iter().any(knows);
    (number > grid.hidden).then_some(MarkLine {
        number,
        leader_row: leader.id.index().into(),
        term: leader.term,
        is_heard,
    })
}

fn told_rows(frame: &Frame, grid: &Grid, mark: MarkLine) -> Vec<usize> {
    let leader = &frame.servers[mark.leader_row];
    let is_told = |row: &usize| {
        let server = &frame.servers[*row];
        server.role == Role::Follower
            && server.leader == Some(leader.id)
            && !frame.is_cut(leader.id, server.id)
    };
    let has_more = last_purchase(leader, leader.last_index, grid) > mark.number;
    if mark.is_heard && has_more { (0..frame.servers.len()).filter(is_told).collect() } else { Vec::new() }
}
