//! The second picture of lesson 9: a crowd's orders wait in the leader's queue and go on into its log. There, one box
//! holds the orders of one round of replication, and a bar shows how long the rounds took.

use model::frame::{Answer, Client, Entry, Frame, Request, Server};
use model::ids::{ClientId, Endpoint, ServerId};
use model::rules;
use model::time::{Span, Time};
use model::words::Words;

use super::lane::{self, Look, Winding};
use super::parts::{SMALL_FONT, Tone, alarm, bar, counted, label, text};
use super::{Picture, Shared};
use crate::Scene;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, FONT, Label};
use crate::graphics::shape::{Shape, group, path_shape, rounded_square, units};
use crate::graphics::tile::Tile;
use crate::queries::is_refused;
use crate::text::description::labelled;
use crate::text::labels;

/// The log has two rows of this many slots.
const COLUMNS: usize = 10;
const SLOTS: usize = 2 * COLUMNS;

/// The time bar is at least this long, so that a slow and a fast run are drawn to the same scale.
const TIME_BAR_MIN: Span = Span::from_ms(4_000);

#[derive(Debug, PartialEq)]
struct Plan {
    lane: Winding,
    leader: Point,
    /// The scale of the server before it grows as the leader.
    scale: f64,
    /// The left end of the label above the lane.
    title: Point,
    /// The right end of the queue's label.
    queue: Point,
    /// The first slot of the log, and the distances to the next column and row.
    slot: Point,
    step: Point,
    time: Rect,
    font: f64,
}

const WIDE: Plan = Plan {
    lane: Winding {
        entrance: Point::new(166.0, 44.0),
        head: Point::new(412.0, 152.0),
        step: 36.0,
        places: [7, 6, 7],
        width: 42.0,
        tile: 31.0,
    },
    leader: Point::new(494.0, 150.0),
    scale: 1.34,
    title: Point::new(150.0, 10.0),
    queue: Point::new(428.0, 190.0),
    slot: Point::new(37.0, 270.0),
    step: Point::new(50.0, 48.0),
    time: Rect { left: 137.0, top: 360.0, width: 311.0, height: 16.0 },
    font: FONT,
};

const PHONE: Plan = Plan {
    lane: Winding {
        entrance: Point::new(18.0, 108.0),
        head: Point::new(262.0, 186.0),
        step: 31.0,
        places: [8, 6, 6],
        width: 32.0,
        tile: 25.0,
    },
    leader: Point::new(340.0, 180.0),
    scale: 1.0,
    title: Point::new(84.0, 82.0),
    queue: Point::new(290.0, 215.0),
    slot: Point::new(23.0, 272.0),
    step: Point::new(39.4, 38.0),
    time: Rect { left: 106.0, top: 337.0, width: 238.0, height: 13.0 },
    font: SMALL_FONT,
};

fn plan(is_wide: bool) -> &'static Plan {
    if is_wide { &WIDE } else { &PHONE }
}

pub(super) fn leader_place(is_wide: bool) -> (Point, f64) {
    (plan(is_wide).leader, plan(is_wide).scale)
}

impl Plan {
    fn slot(&self, nth: usize) -> Point {
        let (column, row) = ((nth % COLUMNS) as f64, (nth / COLUMNS) as f64);
        Point::new(self.slot.x + column * self.step.x, self.slot.y + row * self.step.y)
    }

    /// The box around these slots, both included. It has two parts if their rows do not touch.
    fn outline(&self, first: usize, last: usize) -> String {
        let around = |nth| Rect::around(self.slot(nth), self.step.x - 7.0, self.step.y - 6.0);
        let (start, end) = (around(first), around(last));
        if first / COLUMNS == last / COLUMNS {
            return rounded(&[start.at(0.0, 0.0), end.at(1.0, 0.0), end.at(1.0, 1.0), start.at(0.0, 1.0)]);
        }
        if first > last - COLUMNS {
            return self.outline(first, COLUMNS - 1) + &self.outline(COLUMNS, last);
        }
        let right = around(COLUMNS - 1);
        let left = around(COLUMNS);
        let mut corners = vec![start.at(0.0, 0.0), right.at(1.0, 0.0)];
        if last + 1 < SLOTS {
            corners.extend([right.at(1.0, 1.0), Point::new(end.right(), right.bottom())]);
        }
        corners.extend([end.at(1.0, 1.0), left.at(0.0, 1.0)]);
        if first > 0 {
            corners.extend([left.at(0.0, 0.0), Point::new(start.left, left.top)]);
        }
        rounded(&corners)
    }
}

/// The path data of a polygon with rounded corners.
fn rounded(corners: &[Point]) -> String {
    let corner = |(nth, at): (usize, &Point)| {
        let near = |offset: usize| at.plus(at.direction_to(corners[(nth + offset) % corners.len()]), 10.0);
        let [before, at, after] =
            [near(corners.len() - 1), *at, near(1)].map(|it| format!("{} {}", units(it.x), units(it.y)));
        format!("{}{before} Q{at} {after} ", if nth == 0 { "M" } else { "L" })
    };
    corners.iter().enumerate().map(corner).collect::<String>() + "Z"
}

/// The customer's newest request, if a leader has accepted it and nothing more has come of it.
fn pending(client: &Client) -> Option<&Request> {
    let is_pending =
        |it: &&Request| it.waiting && it.timeline.accepted_at.is_some() && it.timeline.committed_at.is_none();
    client.requests.first().filter(is_pending)
}

/// The server that the lane leads to: the leader, unless customers still wait at one that has crashed.
pub(super) fn queue_holder(frame: &Frame) -> ServerId {
    let waiting = frame.clients.iter().filter(|client| pending(client).is_some());
    let crashed = waiting.map(|client| client.believed_leader).find(|id| frame.is_down(*id));
    crashed.or(frame.leader().map(|leader| leader.id)).unwrap_or(frame.servers[0].id)
}

/// The number of waiting orders that went down with this server: those that are in no log and on no way to one.
fn lost_orders(frame: &Frame, server: ServerId) -> usize {
    let logs = frame.servers.iter().filter(|it| !frame.is_down(it.id)).flat_map(|it| &it.log);
    let copies = logs.chain(frame.packets.iter().flat_map(|packet| &packet.rpc.entries));
    let saved: Vec<(ClientId, u64)> = copies.filter_map(|entry| entry.client.zip(entry.number)).collect();
    let is_lost = |client: &&Client| {
        client.believed_leader == server
            && pending(client).is_some_and(|it| !saved.contains(&(client.id, it.number)))
    };
    frame.clients.iter().filter(is_lost).count()
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Logged {
    tile: Tile,
    is_refused: bool,
    committed_at: Option<Time>,
}

impl Logged {
    fn of(frame: &Frame, server: &Server, entry: &Entry) -> Logged {
        let client = frame.clients.iter().find(|client| Some(client.id) == entry.client);
        let request =
            client.and_then(|client| client.requests.iter().find(|it| Some(it.number) == entry.number));
        let tile = Tile::of(server, entry);
        let committed_at =
            if tile.is_committed { request.and_then(|it| it.timeline.committed_at) } else { None };
        Logged { tile, is_refused: is_refused(frame, server, entry), committed_at }
    }

    fn is_in_round_of(&self, other: &Logged) -> bool {
        let state = |it: &Logged| (it.tile.is_committed, it.tile.is_unsynced, it.committed_at);
        state(self) == state(other)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Queue {
    Waiting(usize),
    /// The customers have been told so.
    Accepted(usize),
    Lost(usize),
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Rounds {
    plan: &'static Plan,
    customers: usize,
    is_batched: bool,
    queue: Queue,
    /// The look of a waiting order.
    waiting: Tile,
    /// The newest trades, oldest first.
    log: Vec<Logged>,
    /// From the first order's arrival until now, or until the last commit if all are settled.
    period: Option<(Time, Time)>,
}

impl Rounds {
    pub(super) fn draw(shared: Shared, server: ServerId) -> Option<Scene> {
        let frame = shared.frame;
        let plan = plan(shared.is_wide());
        let holder = frame.server(server)?;
        let running = frame.servers.iter().filter(|it| !frame.is_down(it.id));
        let writer =
            frame.leader().or(running.max_by_key(|it| (it.last_term, it.last_index))).unwrap_or(holder);
        let trades = writer.log.iter().filter(|entry| entry.item.is_some());
        let mut log: Vec<Logged> = trades.map(|entry| Logged::of(frame, writer, entry)).collect();
        log.drain(..log.len().saturating_sub(SLOTS));

        let length = holder.queue as usize;
        let requests = || frame.clients.iter().filter_map(pending);
        let queue = match length {
            _ if frame.is_down(server) => Queue::Lost(lost_orders(frame, server)),
            1.. if requests().all(|request| request.answer == Some(Answer::Accepted)) => {
                Queue::Accepted(length)
            }
            _ => Queue::Waiting(length),
        };
        let item = requests().next_back().map(|request| request.item);
        let arrivals =
            frame.clients.iter().filter_map(|client| client.requests.first()?.timeline.accepted_at);
        let is_busy = length > 0 || log.iter().any(|it| !it.tile.is_committed);
        let end = if is_busy { Some(frame.at) } else { log.iter().filter_map(|it| it.committed_at).max() };

        // Each request flies to the place that it will take, and each reply goes back above the lane.
        let lane = plan.lane.lane();
        let mut places = length + 1..;
        let packets = shared.messages(&[server], |packet, _| match packet.to {
            Endpoint::Server(_) => lane.way_to_end_of(places.next().unwrap_or(0)).to_vec(),
            Endpoint::Client(_) => {
                let turn = Point::new(lane.places[0].x + lane.tile, lane.entrance().y);
                vec![Point::new(turn.x + 10.0, plan.leader.y - 40.0), turn, lane.entrance()]
            }
        });
        let waiting = Tile { term: Some(holder.term), item, ..Tile::default() };
        let picture = Rounds {
            plan,
            customers: frame.clients.len(),
            is_batched: frame.rules.queue == rules::Queue::Batched,
            queue,
            waiting,
            log,
            period: arrivals.min().zip(end),
        };
        Some(shared.scene(Picture::Rounds(picture), shared.cheolsu()?, packets))
    }

    fn rounds(&self) -> impl Iterator<Item = &[Logged]> {
        self.log.chunk_by(Logged::is_in_round_of)
    }

    pub(super) fn describe(&self, words: &Words) -> Vec<String> {
        let committed = self.log.iter().filter(|it| it.tile.is_committed).count() as u32;
        let log = [
            counted("orders-committed", committed, words),
            counted("rounds", self.committed_rounds(), words),
        ];
        vec![
            labelled(&counted("customers", self.customers as u32, words), &[self.service(words).to_string()]),
            labelled(text("update-queue", words), &[self.queue_length(words)]),
            labelled(text("log", words), &log),
            labelled(text("time-taken", words), &[self.elapsed(words)]),
        ]
    }

    pub(super) fn paint(&self, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let title = Label::new(
            text("log", words),
            plan.slot.x - 0.4 * plan.step.x,
            plan.slot.y - 0.5 * plan.step.y - 12.0,
        );
        let title = title.size(plan.font).anchor(Anchor::Start).bold().remark(text("log-more", words));
        let class = if matches!(self.queue, Queue::Lost(_)) { "unlit" } else { "" };
        vec![
            group(class, vec![plan.lane.lane().floor()]),
            self.crowd_label(words).shape(),
            self.queue_label(words).shape(),
            title.shape(),
            group("rounds", self.boxes()),
            group("orders", self.tiles()),
            group("", self.time_bar(words)),
        ]
    }

    fn crowd_label(&self, words: &Words) -> Label {
        let crowd = label(counted("customers", self.customers as u32, words), self.plan.title);
        let crowd = crowd.size(self.plan.font).anchor(Anchor::Start).bold();
        // On a phone, the leader's messages pass where the remark would stand.
        match self.plan == &WIDE {
            true => crowd.remark(self.service(words)),
            false => crowd,
        }
    }

    fn queue_label(&self, words: &Words) -> Label {
        let ending =
            |text: &str| label(text, self.plan.queue).size(self.plan.font).anchor(Anchor::End).bold();
        match self.queue {
            Queue::Lost(1..) => alarm(ending(&self.queue_length(words))),
            _ => ending(text("update-queue", words)).remark(self.queue_length(words)),
        }
    }

    fn queue_length(&self, words: &Words) -> String {
        match self.queue {
            Queue::Waiting(0) | Queue::Lost(0) => text("empty", words).to_string(),
            Queue::Waiting(orders) => counted("waiting", orders as u32, words),
            Queue::Accepted(orders) => counted("accepted", orders as u32, words),
            Queue::Lost(orders) => counted("orders-lost", orders as u32, words),
        }
    }

    fn service<'a>(&self, words: &'a Words) -> &'a str {
        text(if self.is_batched { "in-batches" } else { "one-at-a-time" }, words)
    }

    fn committed_rounds(&self) -> u32 {
        self.rounds().filter(|round| round[0].tile.is_committed).count() as u32
    }

    fn elapsed(&self, words: &Words) -> String {
        let (start, end) = self.period.unwrap_or_default();
        labels::time_short(Time::ZERO + end.since(start), words)
    }

    /// The boxes of the rounds, and the slots that are still empty.
    fn boxes(&self) -> Vec<Shape> {
        let mut shapes = Vec::new();
        let mut first = 0;
        for round in self.rounds() {
            let class = if round[0].tile.is_committed { "round" } else { "round open" };
            shapes.push(path_shape(class, &self.plan.outline(first, first + round.len() - 1)));
            first += round.len();
        }
        let side = self.plan.lane.tile;
        let empty = |nth| rounded_square("empty-slot", self.plan.slot(nth), side / 2.0, 0.24 * side);
        shapes.extend((first..SLOTS).map(empty));
        shapes
    }

    /// The log's orders and then the queue's. An order keeps its number in this list when it goes from one to the other,
    /// so the page keeps its element, and the style sheet lets it glide there.
    fn tiles(&self) -> Vec<Shape> {
        let lane = self.plan.lane.lane();
        let side = self.plan.lane.tile;
        let logged = self.log.iter().enumerate().map(|(nth, it)| {
            let tile = Tile { is_unsynced: false, ..it.tile };
            (
                if it.is_refused { lane::tile(Look::Lost, side) } else { tile.square(side) },
                self.plan.slot(nth),
            )
        });
        let (tile, count) = match self.queue {
            Queue::Waiting(orders) | Queue::Accepted(orders) => (self.waiting.square(side), orders),
            Queue::Lost(orders) => (lane::tile(Look::Lost, side), orders),
        };
        let queued = std::iter::repeat_n(tile, count).zip(lane.places);
        logged.chain(queued).map(|(tile, at)| group("glides", vec![tile]).at(at)).collect()
    }

    /// One segment for each committed round, and a pale one for the time since.
    fn time_bar(&self, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let (start, end) = self.period.unwrap_or_default();
        let whole = end.since(start).max(TIME_BAR_MIN);
        let x = |at: Time| plan.time.left + plan.time.width * at.since(start).us() as f64 / whole.us() as f64;
        let segment = |tone, from: Time, to: Time| {
            bar(tone, Rect { left: x(from), width: (x(to) - x(from) - 2.0).max(0.0), ..plan.time })
        };
        let commits: Vec<Time> = self.rounds().filter_map(|round| round[0].committed_at).collect();
        let name = match self.committed_rounds() {
            0 => text("time-taken", words).to_string(),
            rounds => counted("rounds", rounds, words),
        };
        let figure = |text: String, x, anchor| {
            let label =
                Label::new(text, x, plan.time.center().y).anchor(anchor).bold_or_faint(!commits.is_empty());
            label.size(if commits.is_empty() { plan.font } else { plan.font + 3.0 }).shape()
        };
        let mut shapes = vec![
            figure(name, plan.slot.x - 0.4 * plan.step.x, Anchor::Start),
            figure(self.elapsed(words), plan.slot(COLUMNS - 1).x + 0.44 * plan.step.x, Anchor::End),
            bar(Tone::Room, plan.time),
            segment(Tone::Earlier, commits.last().copied().unwrap_or(start), end),
        ];
        let starts = std::iter::once(start).chain(commits.iter().copied());
        shapes.extend(starts.zip(&commits).map(|(from, to)| segment(Tone::Now, from, *to)));
        shapes
    }
}
