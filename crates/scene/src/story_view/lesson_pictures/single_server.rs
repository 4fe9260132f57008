//! The picture of lesson 1: the queue before a single server, its CPU and memory, and the wait at each number of
//! customers.

use model::frame::{Frame, Host, Load, Point as Measured, Service};
use model::ids::{Endpoint, ServerId};
use model::words::{Args, Words, plain};

use super::lane::{self, Look, Winding};
use super::machines::MachineShape;
use super::parts::{SMALL_FONT, Tone, alarm, bar, counted, label, saying, text, thousands};
use super::{Picture, Shared, is_broad};
use crate::Scene;
use crate::cluster::Speech;
use crate::cluster::customer::ClientShape;
use crate::cluster::layout::{Arrangement, Layout};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, FONT, Label, bold_width};
use crate::graphics::shape::{Shape, group, line, path_shape};
use crate::queries::Mood;
use crate::text::description::labelled;
use crate::text::labels::{args, grouped};
use crate::text::machines::whole_ms;

/// The orders in a pile.
const PILE: u32 = 10_000;

/// A server that keeps up hardly ever has a longer queue.
const USUAL_QUEUE_MAX: u32 = 200;

/// The bars keep their scale until a wait is longer than this, in microseconds.
const FULL_BAR_US: u64 = 20_000;

/// Cheolsu stops smiling at a wait of this many microseconds.
const NOTICED_WAIT_US: u64 = 10_000;

#[derive(Debug, PartialEq)]
pub(super) struct Plan {
    size: Point,
    cheolsu: Point,
    /// The tip of his bubble.
    mouth: Point,
    pub lane: Winding,
    machine: Point,
    scale: f64,
    /// The right end of the label above the lane, and both ends of those below it.
    rate: Point,
    queue: Point,
    pub bet: Point,
    title: Point,
    memory: Rect,
    memory_label: Point,
    /// The room for the bars themselves.
    bars: Rect,
    pub font: f64,
}

/// The game has the whole width, with the chart at the left.
const BROAD: Plan = Plan {
    size: Point::new(930.0, 416.0),
    cheolsu: Point::new(372.0, 0.0),
    mouth: Point::new(468.0, 34.0),
    lane: Winding {
        entrance: Point::new(400.0, 146.0),
        head: Point::new(730.0, 284.0),
        step: 41.0,
        places: [9, 8, 7],
        width: 50.0,
        tile: 35.0,
    },
    machine: Point::new(846.0, 264.0),
    scale: 2.3,
    rate: Point::new(730.0, 102.0),
    queue: Point::new(750.0, 334.0),
    bet: Point::new(372.0, 334.0),
    title: Point::new(846.0, 116.0),
    memory: Rect { left: 780.0, top: 360.0, width: 132.0, height: 12.0 },
    memory_label: Point::new(846.0, 390.0),
    bars: Rect { left: 0.0, top: 62.0, width: 312.0, height: 296.0 },
    font: 21.0,
};

const WIDE: Plan = Plan {
    size: Point::new(690.0, 400.0),
    cheolsu: Point::new(6.0, 4.0),
    mouth: Point::new(100.0, 24.0),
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
    bet: Point::new(178.0, 236.0),
    title: Point::new(612.0, 50.0),
    memory: Rect { left: 548.0, top: 279.0, width: 128.0, height: 14.0 },
    memory_label: Point::new(612.0, 308.0),
    bars: Rect { left: 6.0, top: 280.0, width: 528.0, height: 76.0 },
    font: FONT,
};

const PHONE: Plan = Plan {
    size: Point::new(400.0, 380.0),
    cheolsu: Point::new(4.0, 4.0),
    mouth: Point::new(66.0, 24.0),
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
    bet: Point::new(4.0, 231.0),
    title: Point::new(350.0, 40.0),
    memory: Rect { left: 306.0, top: 118.0, width: 88.0, height: 10.0 },
    memory_label: Point::new(349.0, 105.0),
    bars: Rect { left: 1.0, top: 276.0, width: 398.0, height: 64.0 },
    font: SMALL_FONT,
};

pub(super) fn plan(layout: &Layout) -> &'static Plan {
    [&BROAD, &WIDE].into_iter().find(|plan| plan.size.x == layout.width).unwrap_or(&PHONE)
}

pub(super) fn arrangement(frame: &Frame, is_wide: bool) -> Arrangement {
    let plan = match is_wide {
        true if is_broad(frame) => &BROAD,
        true => &WIDE,
        false => &PHONE,
    };
    Arrangement { size: plan.size, servers: vec![(ServerId::SINGLE, plan.machine, plan.scale)] }
}

/// The mean number of customers in the system, by Little's law. At least 1.
pub(super) fn people(load: &Load) -> u32 {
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
    let ahead = Load::MEASURED_USERS.into_iter().filter(|users| frame.game.is_some() && *users > load.users);
    columns.extend(ahead.map(|users| Column { users, wait_us: None }));
    // The game's chart ends where the server stops keeping up.
    columns.retain(|column| frame.game.is_none() || !is_overload(column.users));
    columns.split_off(columns.len().saturating_sub(Load::MEASURED_USERS.len()))
}

/// The figures that the lesson's texts quote.
pub(crate) fn text_args(frame: &Frame) -> Args {
    let Some((load, service)) = frame.load.as_ref().and_then(|load| Some((load, load.service.as_ref()?)))
    else {
        return Args::new();
    };
    let columns = columns(frame, load, service);
    let wait_up_to = |users| {
        let mut waits =
            columns.iter().filter(|column| column.users <= users).filter_map(|column| column.wait_us);
        plain(waits.next_back().map_or(0, whole_ms))
    };
    args([
        ("buyers", plain(grouped(load.users.into()))),
        ("busy", plain(100 * u64::from(load.users) / u64::from(service.users_max()))),
        ("before", wait_up_to(service.users_max() / 2)),
        ("wait", wait_up_to(load.users)),
    ])
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct SingleServer {
    plan: &'static Plan,
    host: Host,
    users: u32,
    service: Service,
    queue: Queue,
    columns: Vec<Column>,
    speech: Option<Speech>,
    /// The places for a guess cover the lane.
    takes_bets: bool,
    has_legends: bool,
}

impl SingleServer {
    pub(super) fn draw(shared: Shared) -> Option<Scene> {
        let frame = shared.frame;
        let plan = plan(shared.layout);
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
        let mut cheolsu = ClientShape { shows_items: false, ..shared.cheolsu_at(plan.cheolsu)? };
        let speech = match queue {
            _ if shared.layout.form.is_comparison() => None,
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
            speech,
            takes_bets,
            has_legends: true,
        };
        Some(Scene { machines, ..shared.scene(Picture::SingleServer(picture), cheolsu, packets) })
    }

    pub(super) fn without_legends(self) -> SingleServer {
        SingleServer { has_legends: false, speech: None, ..self }
    }

    pub(super) fn describe(&self, words: &Words) -> Vec<String> {
        let state = words.text(if self.host.up { "machine-state.up" } else { "machine-state.down" });
        let server = [state.to_string(), self.capacity(words).replace('\n', " "), self.memory(words).1];
        let mut sentences = vec![
            labelled(&counted("customers", self.users, words), &[self.rate(words)]),
            labelled(text("queue", words), &[self.queue_length(words)]),
            labelled(text("server", words), &server),
        ];
        for column in &self.columns {
            let Some(us) = column.wait_us else { continue };
            let wait = format!("{} {} ms", text("wait", words), whole_ms(us));
            sentences.push(labelled(&counted("customers", column.users, words), &[wait]));
        }
        sentences.extend(self.speech.iter().map(|speech| speech.text(words)));
        sentences
    }

    fn queue_length(&self, words: &Words) -> String {
        match self.queue {
            Queue::Steady(1) => text("almost-no-queue", words).to_string(),
            Queue::Steady(orders) | Queue::Growing(orders) => counted("waiting", thousands(orders), words),
            Queue::Lost(orders) => counted("orders-lost", thousands(orders), words),
        }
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
        let is_alarmed = matches!(self.queue, Queue::Lost(_));
        let speech = self
            .speech
            .iter()
            .map(|it| saying(&it.text(words), self.plan.mouth, 1.15 * self.plan.font, is_alarmed));
        let parts = [self.lane(words), group("", self.server_labels(words)), group("", speech.collect())];
        parts.into_iter().chain(waits).collect()
    }

    fn lane(&self, words: &Words) -> Shape {
        let plan = self.plan;
        let lane = self.plan.lane.lane();
        let tiles = self.queue.tiles();
        let is_jammed = !matches!(self.queue, Queue::Steady(_));
        let ending = |text: &str, at| label(text, at).size(plan.font).anchor(Anchor::End).bold();
        let toned = |label: Label| if is_jammed { alarm(label) } else { label }.shape();
        let look = match self.queue {
            Queue::Steady(_) => Look::Order,
            Queue::Growing(_) => Look::Pile,
            Queue::Lost(_) => Look::Lost,
        };
        let shapes = vec![
            lane.floor(),
            group(
                if self.takes_bets { "under-bets" } else { "" },
                vec![lane::dots(lane.way_to_end_of(tiles), self.users)],
            ),
            group(
                "tiles",
                if self.host.up { lane.advancing(look, tiles) } else { lane.standing(look, tiles) },
            ),
            toned(ending(&self.rate(words), plan.rate)),
            toned(ending(&self.queue_length(words), plan.queue)),
        ];
        group(if is_jammed { "jammed" } else { "" }, shapes)
    }

    /// The server's name, what it can do, and the gauge of its memory once that fills.
    fn server_labels(&self, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let line = |nth: u8| Point::new(plan.title.x, plan.title.y + 1.15 * plan.font * f64::from(nth));
        let mut shapes = vec![label(text("server", words), line(0)).size(plan.font).bold().shape()];
        for (nth, capacity) in (1..).zip(self.capacity(words).lines()) {
            shapes.push(label(capacity, line(nth)).size(plan.font).faint().shape());
        }
        if self.is_out_of_memory() || matches!(self.queue, Queue::Growing(_)) {
            let (percent, memory) = self.memory(words);
            let used = Rect { width: plan.memory.width * f64::from(percent) / 100.0, ..plan.memory };
            let name = alarm(label(memory, plan.memory_label).size(plan.font));
            shapes.extend([bar(Tone::Room, plan.memory), bar(Tone::Jammed, used), name.shape()]);
        }
        shapes
    }

    fn bars(&self, words: &Words) -> Vec<Shape> {
        let (area, font) = (self.plan.bars, self.plan.font);
        let step = area.width / Load::MEASURED_USERS.len() as f64;
        let longest = self.columns.iter().filter_map(|column| column.wait_us).fold(FULL_BAR_US, u64::max);
        let newest = self.columns.iter().rposition(|column| column.users == self.users);
        let title = |y| {
            let name = Label::new(text("wait", words), area.left + 2.0, y).size(font).anchor(Anchor::Start);
            name.bold().remark(text("in-ms", words))
        };
        // The title stays above the bars beneath it.
        let mut title_y = area.top + 10.0;
        let mut shapes = vec![path_shape("axis", &line(&[area.at(0.01, 1.0), area.at(0.99, 1.0)]))];
        for (nth, column) in self.columns.iter().enumerate() {
            let tone = match column.users {
                users if users >= self.service.users_max() => Tone::Jammed,
                _ if Some(nth) == newest => Tone::Now,
                _ => Tone::Earlier,
            };
            let x = area.left + step * (nth as f64 + 0.5);
            let toned = |text: String, y, font| {
                let label = Label::new(text, x, y).size(font);
                if tone == Tone::Jammed { alarm(label) } else { label.bold_or_faint(tone == Tone::Now) }
            };
            let height = column.wait_us.map_or(0.0, |us| (area.height * us as f64 / longest as f64).max(3.0));
            let (top, width) = (area.bottom() - height, f64::min(52.0, 0.74 * step));
            let wait = column.wait_us.map_or("?".to_string(), |us| grouped(whole_ms(us) as i64));
            let size_max = (step / bold_width(&wait, 1.0)).max(font);
            let size = if tone == Tone::Now { size_max.min(1.6 * font) } else { font };
            let wait = toned(wait, top - 0.65 * size, size);
            if wait.rect().left < title(0.0).rect().right() {
                title_y = title_y.min(wait.rect().top - 0.6 * font);
            }
            let users =
                toned((f64::from(column.users) / 1_000.0).to_string(), area.bottom() + 0.85 * font, font);
            let rect = Rect { left: x - width / 2.0, top, width, height };
            shapes.push(group("column", vec![bar(tone, rect), wait.shape(), users.shape()]));
        }
        let unit =
            Label::new(text("thousand-customers", words), area.center().x, area.bottom() + 2.05 * font);
        shapes.extend([title(title_y).shape(), unit.size(font).faint().shape()]);
        shapes
    }
}
