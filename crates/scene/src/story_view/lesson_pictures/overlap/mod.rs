//! The picture of lesson 7: a column for each server, with its copy of Cheolsu's purchase. One ground lies below the
//! copies and another below the voters of a new leader, so that their overlap can be seen.
//!
//! ```text
//!  Cheolsu ◀ speech     ┌──── voters ────┐
//! ┌─────────────────────┼─────┐          │
//! │  A      B           │  C  │  D    E  │
//! │ [⚔]    [⚔]          │ [⚔] │ [ ]  [ ] │
//! │       copies        └─────┼──────────┘
//! └───────────────────────────┘  verdict
//! ```

mod paint;

use model::frame::{Answer, Entry, Fact, Frame, MessageKind, Packet, Request, Role, Server};
use model::ids::{Endpoint, ServerId};
use model::rules::Quorum;

use super::{Picture, Shared};
use crate::Scene;
use crate::cluster::customer::ClientShape;
use crate::cluster::layout::Arrangement;
use crate::cluster::message::{self, Look};
use crate::cluster::{PacketShape, ServerShape, Speech};
use crate::graphics::geometry::{Point, Route};
use crate::graphics::tile::Tile;

#[derive(Debug, PartialEq)]
struct Plan {
    size: Point,
    /// The middle of the servers and of their slots.
    servers_y: f64,
    scale: f64,
    slots_y: f64,
    slot: f64,
    /// The top and the bottom of each ground. Its name stands in the part that the other lacks.
    voters: [f64; 2],
    copies: [f64; 2],
    cheolsu: Point,
    hand: Point,
    /// The tip of his bubble.
    mouth: Point,
    font: f64,
    large_font: f64,
}

const WIDE: Plan = Plan {
    size: Point::new(600.0, 424.0),
    servers_y: 206.0,
    scale: 0.95,
    slots_y: 310.0,
    slot: 92.0,
    voters: [86.0, 368.0],
    copies: [134.0, 424.0],
    cheolsu: Point::new(14.0, 4.0),
    hand: Point::new(130.0, 108.0),
    mouth: Point::new(100.0, 28.0),
    font: 21.0,
    large_font: 26.0,
};

const PHONE: Plan = Plan {
    size: Point::new(400.0, 252.0),
    servers_y: 120.0,
    scale: 0.62,
    slots_y: 184.0,
    slot: 58.0,
    voters: [46.0, 220.0],
    copies: [74.0, 252.0],
    cheolsu: Point::new(10.0, 2.0),
    hand: Point::new(88.0, 62.0),
    mouth: Point::new(66.0, 17.0),
    font: 15.0,
    large_font: 17.0,
};

const COLUMNS: f64 = 5.0;

impl Plan {
    fn of(is_wide: bool) -> &'static Plan {
        if is_wide { &WIDE } else { &PHONE }
    }

    fn column_width(&self) -> f64 {
        self.size.x / COLUMNS
    }

    fn x(&self, server: ServerId) -> f64 {
        self.column_width() * (f64::from(server.index()) + 0.5)
    }

    /// A message hops over the heads between its sender and its receiver.
    fn way(&self, from: Endpoint, to: Endpoint) -> Vec<Point> {
        let at = |end| match end {
            Endpoint::Server(id) => Point::new(self.x(id), self.servers_y - 44.0 * self.scale),
            Endpoint::Client(_) => self.hand,
        };
        let (start, end) = (at(from), at(to));
        let rise = 40.0 * self.scale + 0.12 * (start.x - end.x).abs();
        let control = Point::new(start.middle(end).x, start.y.max(end.y) - rise);
        Route { start, control, end }.points()
    }
}

pub(super) fn arrangement(frame: &Frame, is_wide: bool) -> Arrangement {
    let plan = Plan::of(is_wide);
    let servers = frame.server_ids().map(|id| (id, Point::new(plan.x(id), plan.servers_y), plan.scale));
    Arrangement { size: plan.size, servers: servers.collect() }
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Overlap {
    plan: &'static Plan,
    columns: Vec<Column>,
    /// The terms of the purchase and of the new leader.
    copies_term: u64,
    voters_term: u64,
    speech: Option<Speech>,
    is_sword_lost: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct Column {
    server: ServerId,
    slot: Slot,
    is_down: bool,
    is_voter: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Slot {
    Empty,
    OnItsWay,
    Filled(Tile),
    /// The lack of this copy has lost the purchase, or holds it up.
    Lacking,
}

impl Column {
    /// A copy counts once it is on disk.
    fn has_copy(&self) -> bool {
        matches!(self.slot, Slot::Filled(tile) if !tile.is_unsynced)
    }
}

fn purchase(server: &Server) -> Option<&Entry> {
    server.log.iter().find(|entry| entry.item.is_some())
}

impl Overlap {
    pub(super) fn draw(shared: Shared) -> Option<Scene> {
        let frame = shared.frame;
        let plan = Plan::of(shared.is_wide());
        let request = frame.clients.first()?.requests.first();
        let copies_term = frame.servers.iter().find_map(purchase).map_or(1, |entry| entry.term);
        let winner = frame.leader().filter(|leader| leader.term > copies_term);
        let is_confirmed = request.is_some_and(|request| request.answer == Some(Answer::Done));
        let is_sword_lost = is_confirmed && winner.is_some_and(|winner| purchase(winner).is_none());

        let column = |server: &Server| {
            let is_down = server.role == Role::Down;
            let is_winner = winner.is_some_and(|winner| winner.id == server.id);
            let is_awaited =
                is_down && winner.is_none() && !is_confirmed && frame.rules.quorum == Quorum::All;
            let slot = match purchase(server) {
                Some(entry) => Slot::Filled(Tile::of(server, entry)),
                None if is_awaited || is_winner && is_sword_lost => Slot::Lacking,
                None if !is_down && is_on_its_way(frame, server.id) => Slot::OnItsWay,
                None => Slot::Empty,
            };
            let vote = winner.map(|winner| (winner.id, server.id));
            let has_voted =
                frame.episode.iter().any(|episode| vote.is_some_and(|vote| episode.votes.contains(&vote)));
            Column { server: server.id, slot, is_down, is_voter: is_winner || has_voted }
        };
        let has_election_begun = frame.servers.iter().any(|server| server.term > copies_term);
        let speech = match request {
            _ if is_sword_lost => Some(Speech::Slogan("say.where-is-my-sword")),
            _ if is_confirmed => (!has_election_begun).then_some(Speech::Slogan("say.answer-done")),
            request => request.and_then(|request| seconds_waited(frame, request)).map(Speech::GivesUp),
        };
        let columns = frame.servers.iter().map(column).collect();
        let voters_term = winner.map_or(0, |winner| winner.term);
        let picture = Overlap { plan, columns, copies_term, voters_term, speech, is_sword_lost };

        // After the election, the name of the voters stands in the way of the messages.
        let is_shown = |packet: &&Packet| winner.is_none() && !packet.kind.is_heartbeat() && !packet.cut;
        let in_flight = frame.packets.iter().filter(is_shown);
        let shape = |packet: &Packet| {
            PacketShape::new(
                packet,
                plan.way(packet.from, packet.to),
                message::symbol(packet, None, Look::Items),
            )
        };
        let servers: Vec<ServerShape> = shared.bare_servers().collect();
        let cheolsu =
            ClientShape { shows_items: is_confirmed && !is_sword_lost, ..shared.cheolsu_at(plan.cheolsu)? };
        Some(shared.bare_scene(Picture::Overlap(picture), servers, cheolsu, in_flight.map(shape).collect()))
    }
}

fn is_on_its_way(frame: &Frame, server: ServerId) -> bool {
    let carries_purchase = |packet: &&Packet| packet.kind == MessageKind::Append && packet.item.is_some();
    frame
        .packets
        .iter()
        .filter(carries_purchase)
        .any(|packet| packet.to == Endpoint::Server(server) && !packet.cut)
}

/// `None` until Cheolsu gives up.
fn seconds_waited(frame: &Frame, request: &Request) -> Option<u64> {
    let end = frame.episode.as_ref()?.lines.iter().find(|line| matches!(line.fact, Fact::GivesUp { .. }))?;
    Some((end.at.since(request.timeline.accepted_at?).ms() + 500) / 1_000)
}
