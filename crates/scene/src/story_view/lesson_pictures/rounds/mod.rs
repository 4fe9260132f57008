//! The main picture of lesson 9. A round of replication takes the same time however many orders it carries, so it is a
//! box with a place for each. The orders wait above it, and a bar below it shows how long the rounds have taken.
//!
//! ```text
//!  Cheolsu  [ waiting orders            ]
//!     A     [ the orders of one round   ]
//!  [ send  |  B C D E  disk  |  back    ]
//!           [ time                      ]
//! ```

mod paint;

use model::frame::{Answer, Client, DiskSpeed, Entry, Frame, MessageKind, Packet, Request, Role, Server};
use model::ids::{ClientId, Endpoint, ServerId};
use model::rules::Queue;
use model::sort::SortFew;
use model::time::{Span, Time};

use super::{Picture, Shared, has_simple_faults};
use crate::Scene;
use crate::cluster::customer::ClientShape;
use crate::cluster::layout::Arrangement;
use crate::cluster::message::{self, Look};
use crate::cluster::{PacketShape, ServerShape};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::tile::Tile;
use crate::queries::is_refused;

/// The queue and the round each have two rows of this many places.
const COLUMNS: usize = 10;
const PLACES: usize = 2 * COLUMNS;

const CHEOLSU: ClientId = ClientId::of_customer(1);

/// The distance between followers of full size.
const FOLLOWER_STEP: f64 = 76.0;

/// Cheolsu is glad of his sword if it comes sooner than this.
const LONG_WAIT: Span = Span::from_ms(1_000);

#[derive(Debug, PartialEq)]
struct Plan {
    size: Point,
    cheolsu: Point,
    /// The tip of his bubble.
    chin: Point,
    leader: Point,
    scale: f64,
    /// The rows of tiles.
    queue: Rect,
    round: Rect,
    /// The outline of the round.
    frame: Rect,
    /// The way to the followers, their disks, and the way back.
    phases: [Rect; 3],
    follower_scale: f64,
    time: Rect,
    font: f64,
    /// The type size of the time at an ending.
    large_font: f64,
}

const WIDE: Plan = Plan {
    size: Point::new(600.0, 424.0),
    cheolsu: Point::new(12.0, 2.0),
    chin: Point::new(54.0, 95.0),
    leader: Point::new(54.0, 214.0),
    scale: 1.05,
    queue: Rect { left: 110.0, top: 26.0, width: 486.0, height: 94.0 },
    round: Rect { left: 110.0, top: 162.0, width: 486.0, height: 94.0 },
    frame: Rect { left: 108.0, top: 158.0, width: 490.0, height: 102.0 },
    phases: [
        Rect { left: 2.0, top: 267.0, width: 132.0, height: 46.0 },
        Rect { left: 138.0, top: 267.0, width: 324.0, height: 46.0 },
        Rect { left: 466.0, top: 267.0, width: 132.0, height: 46.0 },
    ],
    follower_scale: 0.57,
    time: Rect { left: 108.0, top: 382.0, width: 490.0, height: 38.0 },
    font: 19.5,
    large_font: 52.0,
};

const PHONE: Plan = Plan {
    size: Point::new(400.0, 252.0),
    cheolsu: Point::new(13.0, 0.0),
    chin: Point::new(40.0, 60.0),
    leader: Point::new(40.0, 132.0),
    scale: 0.66,
    queue: Rect { left: 86.0, top: 18.0, width: 312.0, height: 60.0 },
    round: Rect { left: 86.0, top: 100.0, width: 312.0, height: 60.0 },
    frame: Rect { left: 85.0, top: 99.0, width: 314.0, height: 62.0 },
    phases: [
        Rect { left: 0.0, top: 165.0, width: 86.0, height: 34.0 },
        Rect { left: 89.0, top: 165.0, width: 222.0, height: 34.0 },
        Rect { left: 314.0, top: 165.0, width: 86.0, height: 34.0 },
    ],
    follower_scale: 0.42,
    time: Rect { left: 86.0, top: 229.0, width: 312.0, height: 21.0 },
    font: 15.0,
    large_font: 24.0,
};

impl Plan {
    fn of(is_wide: bool) -> &'static Plan {
        if is_wide { &WIDE } else { &PHONE }
    }

    fn tile(&self) -> f64 {
        0.8 * self.queue.width / COLUMNS as f64
    }

    fn follower_step(&self) -> f64 {
        FOLLOWER_STEP * self.follower_scale
    }

    fn follower(&self, nth: usize) -> Point {
        let disks = self.phases[1];
        Point::new(disks.left + self.follower_step() * (nth as f64 + 0.6), disks.center().y)
    }
}

/// The middle of the nth place in two rows of tiles.
fn place(rows: Rect, nth: usize) -> Point {
    let (column, row) = ((nth % COLUMNS) as f64, (nth / COLUMNS) as f64);
    rows.at(0.01 + 0.98 * (column + 0.5) / COLUMNS as f64, 0.27 + 0.46 * row)
}

/// Whether a round still takes its usual time.
pub(super) fn can_show(frame: &Frame) -> bool {
    let is_working = |server: &&Server| server.role != Role::Down && !server.paused;
    has_simple_faults(frame)
        && frame.servers.iter().all(|server| server.disk_speed == DiskSpeed::Usual)
        && 2 * frame.servers.iter().filter(is_working).count() > frame.servers.len()
}

pub(super) fn arrangement(frame: &Frame, leader: ServerId, is_wide: bool) -> Arrangement {
    let plan = Plan::of(is_wide);
    let followers = frame.server_ids().filter(|id| *id != leader).enumerate();
    let followers = followers.map(|(nth, id)| (id, plan.follower(nth), plan.follower_scale));
    Arrangement {
        size: plan.size,
        servers: [(leader, plan.leader, plan.scale)].into_iter().chain(followers).collect(),
    }
}

/// The customer's newest request, if a leader has accepted it and nothing more has come of it.
fn pending(client: &Client) -> Option<&Request> {
    let is_pending =
        |it: &&Request| it.waiting && it.timeline.accepted_at.is_some() && it.timeline.committed_at.is_none();
    client.requests.first().filter(is_pending)
}

/// The server that has the queue: the leader, unless customers still wait at one that has crashed.
pub(super) fn queue_holder(frame: &Frame) -> ServerId {
    let waiting = frame.clients.iter().filter(|client| pending(client).is_some());
    let crashed = waiting.map(|client| client.believed_leader).find(|id| frame.is_down(*id));
    crashed.or(frame.leader().map(|leader| leader.id)).unwrap_or(frame.servers[0].id)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Order {
    tile: Tile,
    is_cheolsus: bool,
    /// It was refused, or has gone down with its server.
    has_failed: bool,
    committed_at: Option<Time>,
}

impl Order {
    fn in_log(frame: &Frame, server: &Server, entry: &Entry) -> Order {
        let client = frame.clients.iter().find(|client| Some(client.id) == entry.client);
        let request =
            client.and_then(|client| client.requests.iter().find(|it| Some(it.number) == entry.number));
        let tile = Tile::of(server, entry);
        Order {
            tile,
            is_cheolsus: entry.client == Some(CHEOLSU),
            has_failed: is_refused(frame, server, entry),
            committed_at: if tile.is_committed {
                request.and_then(|it| it.timeline.committed_at)
            } else {
                None
            },
        }
    }

    fn is_in_round_of(&self, other: &Order) -> bool {
        let state = |it: &Order| (it.tile.is_committed, it.tile.is_unsynced, it.committed_at);
        state(self) == state(other)
    }
}

/// The orders in the longest log, oldest first.
fn logged(frame: &Frame) -> Vec<Order> {
    let running = frame.servers.iter().filter(|it| !frame.is_down(it.id));
    let writer = frame.leader().or(running.max_by_key(|it| (it.last_term, it.last_index)));
    let orders = |writer: &Server| {
        let trades = writer.log.iter().filter(|entry| entry.item.is_some());
        trades.map(|entry| Order::in_log(frame, writer, entry)).collect()
    };
    writer.map(orders).unwrap_or_default()
}

/// The orders that wait at this server, or have gone down with it: those that are in no log and on no way to one.
fn queued(frame: &Frame, holder: &Server) -> Vec<Order> {
    let logs = frame.servers.iter().filter(|it| !frame.is_down(it.id)).flat_map(|it| &it.log);
    let copies = logs.chain(frame.packets.iter().flat_map(|packet| &packet.rpc.entries));
    let saved: Vec<(ClientId, u64)> = copies.filter_map(|entry| entry.client.zip(entry.number)).collect();
    let mut waiting = Vec::new();
    for client in frame.clients.iter().filter(|client| client.believed_leader == holder.id) {
        waiting.extend(
            pending(client).filter(|it| !saved.contains(&(client.id, it.number))).map(|it| (client.id, it)),
        );
    }
    waiting.sort_few_by_key(|(_, request)| request.timeline.accepted_at);
    let order = |(client, request): (ClientId, &Request)| Order {
        tile: Tile { term: Some(holder.term), item: Some(request.item), ..Tile::default() },
        is_cheolsus: client == CHEOLSU,
        has_failed: holder.role == Role::Down,
        committed_at: None,
    };
    waiting.into_iter().map(order).collect()
}

/// The number of orders in the newest round.
pub(super) fn newest_round(frame: &Frame) -> usize {
    logged(frame).chunk_by(Order::is_in_round_of).next_back().map_or(0, <[Order]>::len)
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Rounds {
    plan: &'static Plan,
    is_batched: bool,
    queue: Vec<Order>,
    /// The customers have been told that their orders are accepted.
    are_accepted: bool,
    log: Vec<Order>,
    latency: Span,
    sync: Span,
    /// From the first order's arrival until now, or until the last commit if all are settled.
    period: (Time, Time),
    /// Whether a game has ended with everybody served.
    is_over: bool,
    speech: Option<&'static str>,
}

impl Rounds {
    pub(super) fn draw(shared: Shared, holder: ServerId) -> Option<Scene> {
        let (frame, plan) = (shared.frame, Plan::of(shared.is_wide()));
        let (queue, log) = (queued(frame, frame.server(holder)?), logged(frame));
        let arrivals =
            frame.clients.iter().filter_map(|client| client.requests.first()?.timeline.accepted_at);
        let is_busy = !queue.is_empty() || log.iter().any(|it| !it.tile.is_committed);
        let end = if is_busy { Some(frame.at) } else { log.iter().filter_map(|it| it.committed_at).max() };
        let (start, end) = arrivals.min().zip(end).unwrap_or_default();

        let speech = frame.client(CHEOLSU)?.requests.first().and_then(|request| match request.answer {
            _ if request.waiting => Some("waiting"),
            Some(Answer::Done) if end.since(start) >= LONG_WAIT && frame.game.is_some() => Some("at-last"),
            Some(Answer::Done) => Some("answer-done"),
            Some(Answer::Busy) => Some("answer-busy"),
            _ => None,
        });
        let mut free_places = queue.len()..;
        let packets =
            frame.packets.iter().filter_map(|it| message(shared, holder, it, &mut free_places)).collect();
        let picture = Rounds {
            plan,
            is_batched: frame.rules.queue == Queue::Batched,
            are_accepted: frame
                .clients
                .iter()
                .filter_map(pending)
                .all(|it| it.answer == Some(Answer::Accepted)),
            is_over: frame.has_ended() && !is_busy,
            queue,
            log,
            latency: frame.latency,
            sync: frame.sync,
            period: (start, end),
            speech,
        };
        let servers: Vec<ServerShape> = shared.bare_servers().collect();
        let cheolsu = ClientShape { shows_items: false, ..shared.cheolsu_at(plan.cheolsu)? };
        Some(shared.bare_scene(Picture::Rounds(picture), servers, cheolsu, packets))
    }

    fn rounds(&self) -> impl DoubleEndedIterator<Item = &[Order]> {
        self.log.chunk_by(Order::is_in_round_of)
    }

    fn commits(&self) -> Vec<Time> {
        self.rounds().filter_map(|round| round[0].committed_at).collect()
    }
}

/// An order flies to the place that it will take. A round's messages pass along the upper edge of its phases.
fn message(
    shared: Shared,
    holder: ServerId,
    packet: &Packet,
    free_places: &mut impl Iterator<Item = usize>,
) -> Option<PacketShape> {
    let plan = Plan::of(shared.is_wide());
    let [send, _, back] = plan.phases;
    let above = |end| Some(Point::new(shared.layout.at(end)?.x, send.top));
    let path = match packet.kind {
        MessageKind::Request => {
            vec![plan.queue.at(-0.03, 0.5), place(plan.queue, free_places.next()?.min(PLACES - 1))]
        }
        MessageKind::Append if packet.from == Endpoint::Server(holder) => {
            vec![send.at(0.0, 0.0), above(packet.to)?]
        }
        MessageKind::AppendAnswer if packet.to == Endpoint::Server(holder) => {
            vec![above(packet.from)?, back.at(0.85, 0.0)]
        }
        _ => return None,
    };
    Some(PacketShape::new(packet, path, message::symbol(packet, None, Look::Batches)))
}
