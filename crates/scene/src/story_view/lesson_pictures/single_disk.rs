//! The picture of lesson 3: a lone server's memory above its disk, with the balance and the items in matching columns.
//! Arrows show what is written down, and what a restart reads back. With a log, the disk shows its newest trade.

use std::collections::BTreeMap;

use model::frame::{Disk, EntryKind, Frame, Record, RecordState, Server, Verdict};
use model::ids::Endpoint;
use model::promise::PromiseId;
use model::rules::LogRule;
use model::shop::Item;
use model::words::Words;

use super::lane::moving;
use super::parts::{SMALL_FONT, alarm, below, label, text};
use super::{Picture, Shared};
use crate::Scene;
use crate::cluster::Speech;
use crate::cluster::layout::Arrangement;
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::items::draw_item;
use crate::graphics::label::{Anchor, FONT, Label, wrap};
use crate::graphics::shape::{Shape, group, path_shape, rectangle, units};
use crate::graphics::tile::Tile;
use crate::queries::Mood;
use crate::queries::is_refused;
use crate::text::description::labelled;
use crate::text::labels;

/// The side length of a tile that rides an arrow.
const RIDER: f64 = 28.0;

#[derive(Debug, PartialEq)]
struct Plan {
    size: Point,
    memory: Rect,
    server: Point,
    scale: f64,
    /// The way of a request from Cheolsu to the server.
    errand: [Point; 4],
    /// The cells of the balance and of the items in memory. Those on disk are `depth` lower.
    cells: [Rect; 2],
    depth: f64,
    /// The side of the disk, between the middles of its lid and its bottom.
    drum: Rect,
    /// The type size of amounts.
    figures: f64,
    font: f64,
}

const WIDE: Plan = Plan {
    size: Point::new(690.0, 400.0),
    memory: Rect { left: 152.0, top: 52.0, width: 534.0, height: 138.0 },
    server: Point::new(228.0, 121.0),
    scale: 1.53,
    errand: [
        Point::new(112.0, 28.0),
        Point::new(204.0, 28.0),
        Point::new(228.0, 44.0),
        Point::new(228.0, 76.0),
    ],
    cells: [
        Rect { left: 304.0, top: 94.0, width: 208.0, height: 78.0 },
        Rect { left: 526.0, top: 94.0, width: 140.0, height: 78.0 },
    ],
    depth: 199.0,
    drum: Rect { left: 154.0, top: 261.0, width: 530.0, height: 119.0 },
    figures: 32.0,
    font: FONT,
};

const PHONE: Plan = Plan {
    size: Point::new(400.0, 360.0),
    memory: Rect { left: 2.0, top: 92.0, width: 396.0, height: 102.0 },
    server: Point::new(54.0, 143.0),
    scale: 1.06,
    // It ends at the server's frame, because no message fits between the balance and the word "memory".
    errand: [
        Point::new(78.0, 20.0),
        Point::new(108.0, 26.0),
        Point::new(122.0, 48.0),
        Point::new(122.0, 90.0),
    ],
    cells: [
        Rect { left: 106.0, top: 124.0, width: 162.0, height: 58.0 },
        Rect { left: 278.0, top: 124.0, width: 106.0, height: 58.0 },
    ],
    depth: 153.0,
    drum: Rect { left: 4.0, top: 250.0, width: 392.0, height: 96.0 },
    figures: 23.0,
    font: SMALL_FONT,
};

fn plan(is_wide: bool) -> &'static Plan {
    if is_wide { &WIDE } else { &PHONE }
}

impl Plan {
    fn on_disk(&self, cell: Rect) -> Rect {
        Rect { top: cell.top + self.depth, ..cell }
    }

    /// The room of both cells together.
    fn row(&self) -> Rect {
        Rect { width: self.cells[1].right() - self.cells[0].left, ..self.cells[0] }
    }

    /// The height between the memory and the disk, at which the arrows are named.
    fn gap(&self) -> f64 {
        self.memory.bottom() + 0.36 * (self.drum.top - self.memory.bottom())
    }

    /// The way down from a cell in memory to the disk.
    fn way(&self, column: usize) -> [Point; 2] {
        let cell = self.cells[column];
        [cell.bottom() + 7.0, cell.top + self.depth - 7.0].map(|y| Point::new(cell.center().x, y))
    }
}

pub(super) fn arrangement(frame: &Frame, is_wide: bool) -> Arrangement {
    let plan = plan(is_wide);
    let servers = frame.servers.iter().map(|server| (server.id, plan.server, plan.scale));
    Arrangement { size: plan.size, servers: servers.collect() }
}

/// Cheolsu's balance and items, or what a trade changes in them.
#[derive(Clone, Debug, PartialEq)]
struct Values {
    money: i64,
    items: Vec<(Item, i64)>,
}

impl Values {
    fn new(money: i64, items: &BTreeMap<Item, i64>) -> Values {
        Values {
            money,
            items: items.iter().map(|(item, count)| (*item, *count)).filter(|it| it.1 != 0).collect(),
        }
    }

    /// The balance and the items in words.
    fn describe(&self, words: &Words) -> [String; 2] {
        let item = |(item, count): &(Item, i64)| {
            format!("{count} × {}", words.text(&format!("item.{}", item.name())))
        };
        let items = match self.items.is_empty() {
            true => words.text("client.owns-nothing").to_string(),
            false => Vec::from_iter(self.items.iter().map(item)).join(", "),
        };
        [("balance", labels::money(self.money, words)), ("items", items)]
            .map(|(name, value)| format!("{} {value}", text(name, words)))
    }
}

#[derive(Clone, Debug, PartialEq)]
enum Stored {
    /// The balance and the items are overwritten one after the other. `is_synced` is `None` before the first write.
    InPlace {
        values: Values,
        is_synced: Option<[bool; 2]>,
    },
    Log(Option<Logged>),
}

/// The newest trade in the log.
#[derive(Clone, Debug, PartialEq)]
struct Logged {
    change: Values,
    state: RecordState,
    is_applied: bool,
    is_refused: bool,
    has_older: bool,
}

impl Logged {
    fn of(frame: &Frame, server: &Server, disk: &Disk) -> Option<Logged> {
        let mut trades = disk.records.iter().filter(|record| record.entry.item.is_some());
        let Record { entry, state } = trades.next_back()?;
        let count = i64::from(entry.count?) * if entry.kind == EntryKind::Sell { -1 } else { 1 };
        Some(Logged {
            change: Values {
                money: -count * frame.prices.of(entry.item?),
                items: vec![(entry.item?, count)],
            },
            state: *state,
            is_applied: entry.index <= server.applied,
            is_refused: is_refused(frame, server, entry),
            has_older: trades.next().is_some(),
        })
    }

    fn caption(&self) -> &'static str {
        match self.state {
            RecordState::Torn => "log-torn",
            RecordState::Damaged => "log-damaged",
            _ if self.is_refused => "log-refused",
            _ if self.has_older => "log-newest",
            _ => "log-entry",
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct SingleDisk {
    plan: &'static Plan,
    /// `None` while the server is down.
    memory: Option<Values>,
    stored: Stored,
    was_recovered: bool,
    /// A restart has read back a payment without its item.
    is_half: bool,
}

impl SingleDisk {
    pub(super) fn draw(shared: Shared) -> Option<Scene> {
        let frame = shared.frame;
        let plan = plan(shared.is_wide());
        let server = frame.servers.first()?;
        let client = frame.clients.first()?;
        let disk = server.disk.as_ref()?;
        let memory = frame.accounts.iter().find(|account| account.owner == client.name);
        let stored = match disk.accounts.iter().find(|account| account.owner == client.name) {
            _ if frame.rules.log != LogRule::InPlace => Stored::Log(Logged::of(frame, server, disk)),
            Some(it) => Stored::InPlace {
                values: Values::new(it.money, &it.items),
                is_synced: Some([it.money_durable, it.items_durable]),
            },
            // Nothing has been written, so the account is still as the customer knows it.
            None => Stored::InPlace {
                values: Values::new(client.account.money, &client.account.items),
                is_synced: None,
            },
        };
        let is_half = disk.was_recovered
            && frame
                .promises
                .iter()
                .any(|it| it.name == PromiseId::MoneyAndGoods && it.verdict == Verdict::Broken);

        let mut cheolsu = shared.cheolsu()?;
        let misses_sword = cheolsu.mood == Mood::Shocked && is_half;
        cheolsu.speech = misses_sword.then_some(Speech::Slogan("say.where-is-my-sword"));
        // A lesson's ending is about what has happened to the account, and its owner is shown it.
        if frame.has_ended() {
            cheolsu.is_unsure = false;
            if cheolsu.mood == Mood::Waiting {
                let has_item = cheolsu.account.items.values().any(|count| *count > 0);
                cheolsu.mood = if has_item { Mood::Happy } else { Mood::Calm };
            }
        }
        let way = plan.errand;
        let packets = shared.messages(&[server.id], |packet, _| match packet.to {
            Endpoint::Server(_) => way.to_vec(),
            Endpoint::Client(_) => way.into_iter().rev().collect(),
        });
        let memory = memory.map(|account| Values::new(account.money, &account.items));
        let picture = SingleDisk { plan, memory, stored, was_recovered: disk.was_recovered, is_half };
        Some(shared.scene(Picture::SingleDisk(picture), cheolsu, packets))
    }

    pub(super) fn describe(&self, words: &Words) -> Vec<String> {
        let memory = match &self.memory {
            Some(values) => values.describe(words).to_vec(),
            None => vec![text("wiped", words).to_string()],
        };
        let unsynced = |value: String, is_synced: bool| match is_synced {
            true => value,
            false => format!("{value} ({})", text("saving", words)),
        };
        let disk = match &self.stored {
            Stored::InPlace { values, is_synced } => {
                let values = values.describe(words).into_iter().zip(is_synced.unwrap_or([true; 2]));
                values.map(|(value, is_synced)| unsynced(value, is_synced)).collect()
            }
            Stored::Log(Some(logged)) => {
                let caption = text(logged.caption(), words).to_string();
                let [money, items] = logged.change.describe(words);
                vec![unsynced(caption, logged.state != RecordState::Written), money, items]
            }
            Stored::Log(None) => vec![text("log-empty", words).to_string()],
        };
        vec![labelled(text("memory", words), &memory), labelled(text("disk", words), &disk)]
    }

    pub(super) fn paint(&self, words: &Words) -> Vec<Shape> {
        let arrows = match (&self.memory, &self.stored) {
            (None, _) | (_, Stored::Log(None)) => Vec::new(),
            (_, Stored::InPlace { values, .. }) if self.was_recovered => {
                self.upwards("read-back", true, values, words)
            }
            (Some(memory), Stored::InPlace { values, is_synced }) => {
                self.two_writes(memory, values, *is_synced, words)
            }
            (_, Stored::Log(Some(logged))) if self.was_recovered => match logged {
                Logged { is_refused: true, .. }
                | Logged { state: RecordState::Torn | RecordState::Damaged, .. } => Vec::new(),
                Logged { is_applied: true, change, .. } => self.upwards("replay", true, change, words),
                Logged { change, .. } => self.upwards("replay-next", false, change, words),
            },
            (_, Stored::Log(Some(logged))) => self.one_write(logged, words),
        };
        vec![self.memory(words), self.disk(words), group("arrows", arrows)]
    }

    fn memory(&self, words: &Words) -> Shape {
        let plan = self.plan;
        let row = self.plan.row();
        let title =
            Label::new(text("memory", words), row.left + 2.0, (plan.memory.top + row.top) / 2.0 + 1.0);
        let mut shapes = vec![
            rectangle("lane-ground", plan.memory, 0.24 * plan.memory.height),
            title.size(plan.font).anchor(Anchor::Start).bold().remark(text("memory-more", words)).shape(),
        ];
        let Some(values) = &self.memory else {
            let wiped = alarm(label(text("wiped", words), row.center())).size(0.8 * plan.figures);
            shapes.extend([rectangle("value gone", row, 14.0), wiped.shape()]);
            return group("memory unlit", shapes);
        };
        shapes.extend(self.cells(plan.cells, values, [true; 2], words));
        group("memory", shapes)
    }

    fn disk(&self, words: &Words) -> Shape {
        let plan = self.plan;
        let drum = self.plan.drum;
        let [left, top, width, height, half, rim] =
            [drum.left, drum.top, drum.width, drum.height, drum.width / 2.0, drum.width / 32.0].map(units);
        let arc = |way: &str| format!("a{half} {rim} 0 0 0 {way}{width} 0");
        let outline = format!("M{left} {top} v{height} {} v-{height} {} Z", arc(""), arc("-"));
        let lid = format!("M{left} {top} {} {} Z", arc(""), arc("-"));
        let row = plan.on_disk(plan.row());
        let remark = wrap(text("disk-more", words), (row.left - drum.left - 8.0) / plan.font);
        let name = Point::new(plan.server.x, row.center().y - 9.0 * remark.len() as f64 - 2.0);
        let mut shapes = vec![
            path_shape("drum", &outline),
            path_shape("drum lid", &lid),
            label(text("disk", words), name).size(0.72 * plan.figures).bold().shape(),
        ];
        let line = |(nth, line)| label(line, below(name, nth as f64 + 1.2)).size(plan.font).shape();
        shapes.extend(remark.iter().enumerate().map(line));
        match &self.stored {
            Stored::InPlace { values, is_synced } => {
                let cells = plan.cells.map(|cell| plan.on_disk(cell));
                shapes.extend(self.cells(cells, values, is_synced.unwrap_or([true; 2]), words));
            }
            Stored::Log(Some(logged)) => shapes.push(self.entry(logged, words)),
            Stored::Log(None) => {
                shapes.extend([
                    rectangle("value gone", row, 14.0),
                    label(text("log-empty", words), row.center()).shape(),
                ]);
            }
        }
        group("disk", shapes)
    }

    fn cells(&self, cells: [Rect; 2], values: &Values, is_synced: [bool; 2], words: &Words) -> [Shape; 2] {
        let plan = self.plan;
        let [money, items] = cells.map(|cell| cell.at(0.5, 0.66));
        let money = vec![label(labels::money(values.money, words), money).size(plan.figures).bold().shape()];
        let nothing = label(words.text("client.owns-nothing"), items).size(FONT.max(0.66 * plan.figures));
        let items = match values.items.is_empty() {
            true => vec![if self.is_half { alarm(nothing) } else { nothing.faint() }.shape()],
            false => self.items(&values.items, items, cells[1].width),
        };
        let cell = |nth: usize, name, content: Vec<Shape>| {
            let class = match nth {
                _ if !is_synced[nth] => "value unsynced",
                1 if self.is_half => "value wrong",
                _ => "value",
            };
            let title = label(text(name, words), cells[nth].at(0.5, 0.23)).size(plan.font).faint();
            group("", [vec![rectangle(class, cells[nth], 14.0), title.shape()], content].concat())
        };
        [cell(0, "balance", money), cell(1, "items", items)]
    }

    /// An icon for each kind of item, with its count if there are several.
    fn items(&self, items: &[(Item, i64)], middle: Point, width: f64) -> Vec<Shape> {
        let room = 0.9 * width / items.len() as f64;
        let size = f64::min(1.25 * self.plan.figures, 0.5 * room);
        let one = |(nth, (item, count)): (usize, &(Item, i64))| {
            let x = middle.x + room * (nth as f64 - (items.len() - 1) as f64 / 2.0);
            let count = (count.abs() > 1).then(|| Label::new(format!("×{}", count.abs()), x, middle.y));
            let aside = if count.is_some() { size / 2.0 } else { 0.0 };
            let count = count.map(|count| count.size(self.plan.font).anchor(Anchor::Start).bold().shape());
            std::iter::once(draw_item(*item, Point::new(x - aside, middle.y), size)).chain(count)
        };
        items.iter().enumerate().flat_map(one).collect()
    }

    /// One tile across both columns, which holds the change of the balance and of the items.
    fn entry(&self, logged: &Logged, words: &Words) -> Shape {
        let plan = self.plan;
        let row = self.plan.on_disk(self.plan.row());
        let [money, items] = plan.cells.map(|cell| plan.on_disk(cell).at(0.5, 0.66));
        let gains_money = logged.change.money > 0;
        let amount = labels::money(logged.change.money.abs(), words);
        let figure = |text: &str, at| label(text, at).size(plan.figures).bold().shape();
        let mut shapes = vec![
            rectangle("paper", row, 14.0),
            label(text(logged.caption(), words), row.at(0.5, 0.23)).size(plan.font).shape(),
            figure(&format!("{} {amount}", if gains_money { "+" } else { "−" }), money),
            figure(if gains_money { "−" } else { "+" }, Point::new(items.x - 1.3 * plan.figures, items.y)),
        ];
        shapes.extend(self.items(
            &logged.change.items,
            Point::new(items.x + 6.0, items.y),
            plan.cells[1].width,
        ));
        let class = match logged.state {
            RecordState::Torn | RecordState::Damaged => "tile lost",
            RecordState::Written => "tile gen-1 unsynced",
            RecordState::Synced if logged.is_applied && !logged.is_refused => "tile gen-1 committed",
            RecordState::Synced => "tile gen-1",
        };
        let older = Rect { left: row.left + 6.0, top: row.top - 6.0, ..row };
        let older = logged.has_older.then(|| rectangle("older", older, 14.0));
        group("", older.into_iter().chain([group(class, shapes)]).collect())
    }

    /// The balance goes down first, and then the items. A tile rides the newest write until both are saved.
    fn two_writes(
        &self,
        memory: &Values,
        stored: &Values,
        is_synced: Option<[bool; 2]>,
        words: &Words,
    ) -> Vec<Shape> {
        let Some(is_synced) = is_synced else { return Vec::new() };
        let is_begun = [memory.money == stored.money, memory.items == stored.items];
        let riding = (is_begun != [true; 2] || is_synced != [true; 2]).then_some(usize::from(is_begun[1]));
        let write = |nth: usize| {
            let (state, kind) = match (is_begun[nth], is_synced[nth]) {
                (false, _) => ("next", ArrowKind::Dotted),
                (true, false) => ("saving", ArrowKind::Solid),
                (true, true) => ("saved", ArrowKind::Solid),
            };
            let way = self.plan.way(nth);
            let name = text(&format!("write-{}-{state}", nth + 1), words);
            let name = Label::new(name, way[0].x - RIDER / 2.0 - 3.0, self.plan.gap()).size(self.plan.font);
            let mut shapes = vec![
                Arrow { kind, path: way.to_vec() }.shape(),
                name.anchor(Anchor::End).bold_or_faint(is_begun[nth]).shape(),
            ];
            shapes.extend((riding == Some(nth)).then(|| rider("down", way, nth, memory)));
            group("", shapes)
        };
        vec![write(0), write(1)]
    }

    /// The entry goes from the server to the log, past the values in memory.
    fn one_write(&self, logged: &Logged, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let [_, end] = self.plan.way(0);
        let start = Point::new(plan.server.x, plan.memory.bottom() - 8.0);
        let across = [start.x, end.x].map(|x| Point::new(x, plan.gap()));
        let arrow = Arrow { kind: ArrowKind::Solid, path: vec![start, across[0], across[1], end] };
        let name = text(
            if logged.state == RecordState::Written { "one-write-saving" } else { "one-write-saved" },
            words,
        );
        let name =
            Label::new(name, end.x + RIDER / 2.0 + 6.0, plan.gap()).size(plan.font).anchor(Anchor::Start);
        let rider = (!logged.is_applied).then(|| rider("right", across, 1, &logged.change));
        [arrow.shape(), name.bold().shape()].into_iter().chain(rider).collect()
    }

    /// Both values go up together.
    fn upwards(&self, name: &str, is_done: bool, values: &Values, words: &Words) -> Vec<Shape> {
        let ways = [0, 1].map(|nth| self.plan.way(nth)).map(|[memory, disk]| [disk, memory]);
        let kind = if is_done { ArrowKind::Solid } else { ArrowKind::Dotted };
        let at = Point::new(ways[0][0].middle(ways[1][0]).x, self.plan.gap());
        let mut shapes = Vec::from(ways.map(|way| Arrow { kind, path: way.to_vec() }.shape()));
        shapes.extend([
            label(text("after-crash", words), below(at, -0.45)).size(self.plan.font).class("alarm").shape(),
            label(text(name, words), below(at, 0.5)).size(self.plan.font).bold_or_faint(is_done).shape(),
        ]);
        // Without a sword on disk, there is none to carry up.
        let carried = if values.items.is_empty() { 0..1 } else { 0..2 };
        let riders = carried.map(|nth| rider("up", ways[nth], nth, values));
        shapes.push(group("", if is_done { riders.collect() } else { Vec::new() }));
        shapes
    }
}

/// A tile that rides from one point to another. It carries the balance in the first column, and else the item.
fn rider(direction: &str, [from, to]: [Point; 2], column: usize, values: &Values) -> Shape {
    let tile = Tile { term: Some(1), item: values.items.first().map(|(item, _)| *item), ..Tile::default() };
    let tile = match column {
        0 => tile.with_content(RIDER, RIDER, vec![Label::new("₩", 0.0, 0.0).bold().shape()]),
        _ => tile.square(RIDER),
    };
    moving(&format!("rides {direction}"), from.distance(to), vec![tile.at(from)])
}
