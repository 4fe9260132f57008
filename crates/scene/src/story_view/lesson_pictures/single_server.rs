//! The picture of lesson 1: the queue before a single server, its CPU and memory, and the wait at each number of
//! customers.

use model::frame::{Frame, Host, Load, Point as Measured, Service};
use model::ids::{Endpoint, ServerId};
use model::words::Words;

use super::lane::{self, Look, Winding};
use super::machines::MachineShape;
use super::parts::{SMALL_FONT, Tone, alarm, bar, below, counted, label, text};
use super::{Picture, Shared};
use crate::Scene;
use crate::cluster::Speech;
use crate::cluster::layout::Arrangement;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, FONT, LINE, Label};
use crate::graphics::shape::{Shape, group, line, path_shape};
use crate::queries::Mood;
use crate::text::description::labelled;
use crate::text::labels::grouped;
use crate::text::machines::duration;

/// The orders in a pile.
const PILE: u32 = 10_000;

/// A server that keeps up hardly ever has a longer queue.
const USUAL_QUEUE_MAX: u32 = 200;

/// The numbers of customers that the game goes through. Their columns stand there from the start.
const STEPS: [u32; 6] = [10_000, 30_000, 50_000, 70_000, 90_000, 95_000];

/// The bars keep their scale until a wait is longer than this, in microseconds.
const FULL_BAR_US: u64 = 20_000;

/// Cheolsu stops smiling at a wait of this many microseconds.
const NOTICED_WAIT_US: u64 = 10_000;

#[derive(Debug, PartialEq)]
pub(super) struct Plan {
    size: Point,
    pub lane: Winding,
    machine: Point,
    scale: f64,
    /// The right end of the label above the lane, and both ends of those below it.
    rate: Point,
    queue: Point,
    pub key: Point,
    title: Point,
    memory: Rect,
    memory_label: Point,
    /// The room for the bars themselves.
    bars: Rect,
    font: f64,
}

const WIDE: Plan = Plan {
    size: Point::new(690.0, 400.0),
    lane: Winding {
        entrance: Point::new(166.0, 80.0),
        head: Point::new(510.0, 196.0),
        step: 39.0,
        places: [9, 8, 7],
        width: 46.0,
        tile: 33.0,
    },
    machine: Point::new(612.0, 186.0),
    scale: 2.15,
    rate: Point::new(500.0, 44.0),
    queue: Point::new(526.0, 236.0),
    key: Point::new(178.0, 236.0),
    title: Point::new(612.0, 50.0),
    memory: Rect { left: 548.0, top: 279.0, width: 128.0, height: 14.0 },
    memory_label: Point::new(612.0, 308.0),
    bars: Rect { left: 6.0, top: 286.0, width: 528.0, height: 86.0 },
    font: FONT,
};

const PHONE: Plan = Plan {
    size: Point::new(400.0, 380.0),
    lane: Winding {
        entrance: Point::new(20.0, 112.0),
        head: Point::new(277.0, 198.0),
        step: 29.0,
        places: [9, 8, 7],
        width: 34.0,
        tile: 25.0,
    },
    machine: Point::new(350.0, 186.0),
    scale: 1.38,
    rate: Point::new(280.0, 81.0),
    queue: Point::new(296.0, 231.0),
    key: Point::new(4.0, 231.0),
    title: Point::new(350.0, 40.0),
    memory: Rect { left: 306.0, top: 118.0, width: 88.0, height: 10.0 },
    memory_label: Point::new(349.0, 105.0),
    bars: Rect { left: 1.0, top: 281.0, width: 398.0, height: 74.0 },
    font: SMALL_FONT,
};

pub(super) fn plan(is_wide: bool) -> &'static Plan {
    if is_wide { &WIDE } else { &PHONE }
}

pub(super) fn arrangement(is_wide: bool) -> Arrangement {
    let plan = plan(is_wide);
    Arrangement { size: plan.size, servers: vec![(ServerId::SINGLE, plan.machine, plan.scale)] }
}

/// The mean number of customers in the system, by Little's law. At least 1.
pub(crate) fn people(load: &Load) -> u32 {
    let mean = |point: &Measured| (u64::from(point.answered) * point.mean_us + 500_000) / 1_000_000;
    load.point.as_ref().or(load.points.last()).map_or(1, |point| mean(point).max(1) as u32)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Queue {
    /// The server keeps up. The length at one instant jumps about, so this is the mean.
    Steady(u32),
    Growing(u32),
    Lost(u32),
}

impl Queue {
    pub(super) fn of(frame: &Frame) -> Option<Queue> {
        let load = frame.load.as_ref()?;
        let host = frame.hosts.first()?;
        Some(match host.crash {
            Some(crash) => Queue::Lost(crash.lost),
            None if load.users >= load.service.as_ref()?.users_max() || host.queue > USUAL_QUEUE_MAX => {
                Queue::Growing(host.queue)
            }
            None => Queue::Steady(people(load)),
        })
    }

    /// Whether a tile stands for a pile of orders.
    fn has_piles(self) -> bool {
        matches!(self, Queue::Growing(_) | Queue::Lost(USUAL_QUEUE_MAX..))
    }

    pub(super) fn tiles(self) -> usize {
        let (Queue::Steady(orders) | Queue::Growing(orders) | Queue::Lost(orders)) = self;
        if self.has_piles() { lane::piles(orders, PILE).max(1) } else { orders as usize }
    }
}

/// The wait at one number of customers.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Column {
    users: u32,
    /// `None` until it is measured.
    wait_us: Option<u64>,
}

/// A queue that grows has no mean wait, so its column shows how long the wait has become.
fn columns(frame: &Frame, load: &Load, service: &Service) -> Vec<Column> {
    let is_overload = |users| users >= service.users_max();
    let column = |point: &Measured| Column {
        users: point.users,
        wait_us: Some(if is_overload(point.users) { point.p99_us } else { point.mean_us }),
    };
    let mut columns: Vec<Column> = load.points.iter().map(column).collect();
    let wait_us =
        if is_overload(load.users) { load.p50_us } else { load.point.as_ref().map(|it| it.mean_us) };
    let earlier = columns.pop_if(|last| last.users == load.users);
    columns.dedup_by_key(|column| column.users);
    columns.push(Column { users: load.users, wait_us: wait_us.or(earlier.and_then(|it| it.wait_us)) });
    let ahead = STEPS.into_iter().filter(|users| frame.game.is_some() && *users > load.users);
    columns.extend(ahead.map(|users| Column { users, wait_us: None }));
    // The game ends with one more column, for the million.
    let most = STEPS.len() + usize::from(frame.game.is_some());
    columns.split_off(columns.len().saturating_sub(most))
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct SingleServer {
    plan: &'static Plan,
    host: Host,
    users: u32,
    service: Service,
    queue: Queue,
    columns: Vec<Column>,
    /// The places for a guess cover the lane.
    takes_bets: bool,
    has_legends: bool,
}

impl SingleServer {
    pub(super) fn draw(shared: Shared) -> Option<Scene> {
        let frame = shared.frame;
        let plan = plan(shared.is_wide());
        let load = frame.load.as_ref()?;
        let host = frame.hosts.first()?.clone();
        let service = load.service.clone()?;
        let queue = Queue::of(frame)?;
        let columns = columns(frame, load, &service);
        let level = match queue {
            // The measured load of the last two seconds jumps about, as the queue does.
            Queue::Steady(_) => {
                (100.0 * f64::from(load.users) / f64::from(service.users_max())).round() as u8
            }
            Queue::Growing(_) | Queue::Lost(_) => host.cpu,
        };
        let machines = vec![MachineShape {
            host: host.clone(),
            at: plan.machine,
            scale: plan.scale,
            level,
            is_named: false,
        }];

        let wait_us = columns.iter().rev().find_map(|column| column.wait_us);
        let mut cheolsu = shared.cheolsu()?;
        cheolsu.shows_balance = false;
        cheolsu.speech = match queue {
            Queue::Steady(_) => wait_us.map(Speech::Wait),
            Queue::Growing(_) => Some(Speech::Slogan("say.still-waiting")),
            Queue::Lost(_) => Some(Speech::Slogan("say.no-reply")),
        };
        if cheolsu.mood == Mood::Happy && wait_us >= Some(NOTICED_WAIT_US) {
            cheolsu.mood = Mood::Waiting;
        }
        let lane = plan.lane.lane();
        let hand = cheolsu.seat.anchor;
        let packets = shared.messages(&[host.id], |packet, _| match packet.to {
            Endpoint::Server(_) => lane.way_to_end_of(queue.tiles()).to_vec(),
            Endpoint::Client(_) => vec![lane.places[0], hand],
        });
        let takes_bets = super::bet::takes_bets(frame);
        let picture = SingleServer {
            plan,
            host,
            users: load.users,
            service,
            queue,
            columns,
            takes_bets,
            has_legends: true,
        };
        Some(Scene { machines, ..shared.scene(Picture::SingleServer(picture), cheolsu, packets) })
    }

    pub(super) fn without_legends(self) -> SingleServer {
        SingleServer { has_legends: false, ..self }
    }

    pub(super) fn describe(&self, words: &Words) -> Vec<String> {
        let queue = match self.queue {
            Queue::Steady(1) => text("almost-empty", words).to_string(),
            Queue::Steady(mean) => counted("on-average", mean, words),
            Queue::Growing(orders) => counted("waiting", orders, words),
            Queue::Lost(orders) => counted("orders-lost", orders, words),
        };
        let state = words.text(if self.host.up { "machine-state.up" } else { "machine-state.down" });
        let server = [state.to_string(), self.capacity(words).replace('\n', " "), self.memory(words).1];
        let mut sentences = vec![
            labelled(&counted("customers", self.users, words), &[self.rate(words)]),
            labelled(text("queue", words), &[queue]),
            labelled(text("server", words), &server),
        ];
        for column in &self.columns {
            let Some(us) = column.wait_us else { continue };
            let wait = format!("{} {}", text("wait", words), duration(us, words));
            sentences.push(labelled(&counted("customers", column.users, words), &[wait]));
        }
        sentences
    }

    fn rate(&self, words: &Words) -> String {
        counted(
            "orders-a-second",
            i64::from(self.users) * 1_000_000 / self.service.think_time_us as i64,
            words,
        )
    }

    fn capacity(&self, words: &Words) -> String {
        counted("capacity", 1_000_000 / self.service.service_time_us as i64, words)
    }

    /// The used memory in percent, and its label.
    fn memory(&self, words: &Words) -> (u8, String) {
        match self.is_out_of_memory() {
            true => (100, text("memory-full", words).to_string()),
            false => (self.host.memory, counted("memory-used", self.host.memory, words)),
        }
    }

    fn is_out_of_memory(&self) -> bool {
        self.host.crash.is_some_and(|crash| crash.is_out_of_memory)
    }

    pub(super) fn paint(&self, words: &Words) -> Vec<Shape> {
        let waits = self.has_legends.then(|| group("waits", self.bars(words)));
        [self.lane(words), group("", self.server_labels(words))].into_iter().chain(waits).collect()
    }

    fn lane(&self, words: &Words) -> Shape {
        let plan = self.plan;
        let lane = self.plan.lane.lane();
        let tiles = self.queue.tiles();
        let is_jammed = !matches!(self.queue, Queue::Steady(_));
        let ending = |text: &str, at| label(text, at).size(plan.font).anchor(Anchor::End).bold();
        let rate = ending(&self.rate(words), plan.rate);
        let name = ending(text("queue", words), plan.queue);
        let (look, count) = match self.queue {
            Queue::Steady(1) => (Look::Order, name.remark(text("almost-empty", words))),
            Queue::Steady(mean) => (Look::Order, name.remark(counted("on-average", mean, words))),
            Queue::Growing(orders) => {
                (Look::Pile, alarm(ending(&counted("waiting", orders, words), plan.queue)))
            }
            Queue::Lost(orders) => {
                (Look::Lost, alarm(ending(&counted("orders-lost", orders, words), plan.queue)))
            }
        };
        let mut shapes = vec![
            lane.floor(),
            group(
                if self.takes_bets { "under-bets" } else { "" },
                vec![lane::dots(lane.way_to_end_of(tiles), self.users)],
            ),
            group(
                "tiles",
                if self.host.up { lane.advancing(look, tiles) } else { lane.standing(look, tiles) },
            ),
            if is_jammed { alarm(rate) } else { rate }.shape(),
            count.shape(),
        ];
        shapes.extend(
            (self.has_legends && self.queue.has_piles()).then(|| lane::key(look, PILE, plan.key, words)),
        );
        group(if is_jammed { "jammed" } else { "" }, shapes)
    }

    /// The server's name, what it can do, and the gauge of its memory.
    fn server_labels(&self, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let (percent, memory) = self.memory(words);
        let is_filling = self.is_out_of_memory() || matches!(self.queue, Queue::Growing(_));
        let memory = label(memory, plan.memory_label).size(plan.font);
        let used = Rect { width: plan.memory.width * f64::from(percent) / 100.0, ..plan.memory };
        let mut shapes = vec![
            label(text("server", words), plan.title).bold().shape(),
            bar(Tone::Room, plan.memory),
            bar(if is_filling { Tone::Jammed } else { Tone::Now }, used),
            if is_filling { alarm(memory) } else { memory.faint() }.shape(),
        ];
        let line =
            |(nth, line)| label(line, below(plan.title, f64::from(nth))).size(plan.font).faint().shape();
        shapes.extend((1..).zip(self.capacity(words).lines()).map(line));
        shapes
    }

    fn bars(&self, words: &Words) -> Vec<Shape> {
        let area = self.plan.bars;
        let font = self.plan.font;
        let step = area.width / self.columns.len().max(STEPS.len()) as f64;
        let longest = self.columns.iter().filter_map(|column| column.wait_us).fold(FULL_BAR_US, u64::max);
        let newest = self.columns.iter().rposition(|column| column.users == self.users);
        let title = |y| {
            let name = Label::new(text("wait", words), area.left + 8.0, y).size(font).anchor(Anchor::Start);
            name.bold().remark(text("wait-by-customers", words))
        };
        // The title stays above the bars beneath it.
        let mut title_y = area.top + 10.0;
        let mut shapes = vec![path_shape("axis", &line(&[area.at(0.01, 1.01), area.at(0.99, 1.01)]))];
        for (nth, column) in self.columns.iter().enumerate() {
            let tone = match column.users {
                users if users >= self.service.users_max() => Tone::Jammed,
                _ if Some(nth) == newest => Tone::Now,
                _ => Tone::Earlier,
            };
            let x = area.left + step * (nth as f64 + 0.5);
            let toned = |text: String, y| {
                let label = Label::new(text, x, y).size(font);
                if tone == Tone::Jammed { alarm(label) } else { label.bold_or_faint(tone == Tone::Now) }
            };
            let height = column.wait_us.map_or(0.0, |us| (area.height * us as f64 / longest as f64).max(3.0));
            let top = area.bottom() - height;
            let width = f64::min(52.0, 0.62 * step);
            let wait = toned(column.wait_us.map_or("?".to_string(), |us| duration(us, words)), top - 12.0);
            if wait.rect().left < title(0.0).rect().right() {
                title_y = title_y.min(top - 12.0 - LINE);
            }
            let users = toned(customers(column.users, step, font, words), area.bottom() + 14.0);
            let rect = Rect { left: x - width / 2.0, top, width, height };
            shapes.push(group("column", vec![bar(tone, rect), wait.shape(), users.shape()]));
        }
        shapes.push(title(title_y).shape());
        shapes
    }
}

/// A number of customers for a column of this width: "95,000", "1 million" or "1M".
fn customers(users: u32, width: f64, font: f64, words: &Words) -> String {
    let million = text("million", words);
    match users {
        1_000_000 if Label::new(million, 0.0, 0.0).size(font).bold().width() <= width => million.to_string(),
        1_000_000 => text("million-short", words).to_string(),
        _ => grouped(users.into()),
    }
}
