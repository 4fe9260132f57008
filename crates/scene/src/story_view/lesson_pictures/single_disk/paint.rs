//! Turns lesson 3's memory and disk into shapes, and into words for a screen reader.

use model::frame::RecordState;
use model::shop::Item;
use model::words::Words;

use super::{Flow, Logged, Plan, SingleDisk, Values, Write};
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::items::draw_item;
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::{Shape, group, path_shape, rectangle, units};
use crate::graphics::tile::Tile;
use crate::story_view::lesson_pictures::lane::moving;
use crate::story_view::lesson_pictures::parts::{alarm, counted, label, saying, text};
use crate::text::description::labelled;
use crate::text::labels;

/// The side length of a tile that rides an arrow.
const RIDER: f64 = 28.0;

const CORNER: f64 = 12.0;

impl Plan {
    fn tables(&self) -> [Rect; 2] {
        self.cells.map(|cell| Rect { top: self.log.top, ..cell })
    }

    /// The way down from the memory to the disk.
    fn way(&self, x: f64) -> [Point; 2] {
        [self.memory.bottom() + 2.0, self.log.top - 5.0].map(|y| Point::new(x, y))
    }

    /// The name that stands left of a way.
    fn name_of_way(&self, name: &str, x: f64) -> Label {
        let y = self.memory.bottom() + 0.4 * (self.drum.top - self.memory.bottom());
        Label::new(name, x - 0.6 * RIDER, y).anchor(Anchor::End).size(1.1 * self.font).bold()
    }
}

impl SingleDisk {
    pub(in crate::story_view::lesson_pictures) fn describe(&self, words: &Words) -> Vec<String> {
        let memory = match &self.memory {
            Some(values) => values.describe(words).to_vec(),
            None => vec![text("wiped", words).to_string()],
        };
        let log = match &self.logged {
            Some(logged) => {
                let saving =
                    (logged.state == RecordState::Written).then(|| text("saving", words).to_string());
                let caption = text(logged.caption(), words).to_string();
                [caption].into_iter().chain(saving).chain(logged.change.describe(words)).collect()
            }
            None => vec![text("empty", words).to_string()],
        };
        let on_disk = |name, labels: &[String]| {
            labelled(&format!("{}, {}", text("disk", words), text(name, words)), labels)
        };
        let mut sentences =
            vec![labelled(text("memory", words), &memory), on_disk("tables", &self.tables.describe(words))];
        sentences.extend(self.has_log.then(|| on_disk("log", &log)));
        sentences.extend(self.speech.map(|key| words.text(key).to_string()));
        sentences
    }

    pub(in crate::story_view::lesson_pictures) fn paint(&self, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let speech = |key| saying(words.text(key), plan.mouth, 0.8 * plan.figures, self.is_half());
        vec![
            self.memory(words),
            self.disk(words),
            group("arrows", self.arrows(words)),
            group("", self.speech.into_iter().map(speech).collect()),
        ]
    }

    /// Whether the disk has a payment without its item for good.
    fn is_half(&self) -> bool {
        self.flow == Flow::InPlace([Write::Saved, Write::Cut])
    }

    fn memory(&self, words: &Words) -> Shape {
        let plan = self.plan;
        let line = |name, down: f64| {
            Label::new(text(name, words), plan.title_x, plan.server.y + down * plan.font)
                .anchor(Anchor::Start)
        };
        let remark = match self.memory {
            None => alarm(line("wiped", 0.7)),
            Some(_) => line(if self.was_recovered { "after-restart" } else { "memory-more" }, 0.7).faint(),
        };
        let mut shapes = vec![
            rectangle("lane-ground", plan.memory, 0.2 * plan.memory.height),
            line("memory", -0.65).size(1.15 * plan.font).bold().shape(),
            remark.size(plan.font).shape(),
        ];
        let Some(values) = &self.memory else {
            shapes.extend(plan.cells.map(|cell| rectangle("value gone", cell, CORNER)));
            return group("memory unlit", shapes);
        };
        shapes.extend(self.cells(plan.cells, values, false, words));
        group("memory", shapes)
    }

    fn disk(&self, words: &Words) -> Shape {
        let (plan, drum) = (self.plan, self.plan.drum);
        let [left, top, width, height, half, rim] =
            [drum.left, drum.top, drum.width, drum.height, drum.width / 2.0, drum.width / 36.0].map(units);
        let arc = |way: &str| format!("a{half} {rim} 0 0 0 {way}{width} 0");
        let outline = format!("M{left} {top} v{height} {} v-{height} {} Z", arc(""), arc("-"));
        let lid = format!("M{left} {top} {} {} Z", arc(""), arc("-"));
        let name = |name, x, y| Label::new(text(name, words), x, y).size(plan.font).bold().shape();
        let (tables, below) = (plan.tables(), plan.log.bottom() + 0.75 * plan.font);
        let mut shapes = vec![
            path_shape("drum", &outline),
            path_shape("drum lid", &lid),
            name("disk", plan.log.right(), drum.top),
            name("tables", tables[0].left.midpoint(tables[1].right()), below),
        ];
        shapes.extend(self.cells(tables, &self.tables, self.is_half(), words));
        if self.has_log {
            shapes.push(name("log", plan.log.center().x, below));
            shapes.push(match &self.logged {
                Some(logged) => self.entry(logged, words),
                None => rectangle("value gone", plan.log, CORNER),
            });
        }
        group("disk", shapes)
    }

    fn cells(&self, cells: [Rect; 2], values: &Values, is_wrong: bool, words: &Words) -> [Shape; 2] {
        let plan = self.plan;
        let [money, items] = cells.map(|cell| cell.at(0.5, 0.67));
        let toned = |label: Label| if is_wrong { alarm(label) } else { label.bold() }.shape();
        let money = vec![toned(label(labels::money(values.money, words), money).size(plan.figures))];
        let items = match values.items.is_empty() {
            true => vec![toned(label(text("none", words), items).size(0.85 * plan.figures).faint())],
            false => self.items(&values.items, items, cells[1].width),
        };
        let cell = |place: Rect, name, content: Vec<Shape>| {
            let frame = rectangle(if is_wrong { "value wrong" } else { "value" }, place, CORNER);
            let title = label(text(name, words), place.at(0.5, 0.24)).size(plan.font).faint();
            group("", [vec![frame, title.shape()], content].concat())
        };
        [cell(cells[0], "balance", money), cell(cells[1], "items", items)]
    }

    /// A row for each kind of item: its icon, and its count if there are several.
    fn items(&self, items: &[(Item, i64)], middle: Point, width: f64) -> Vec<Shape> {
        let size = match items {
            [_] => f64::min(1.25 * self.plan.figures, 0.45 * width),
            _ => 1.1 * self.plan.font,
        };
        let one = |(nth, (item, count)): (usize, &(Item, i64))| {
            let y = middle.y + size * (nth as f64 - (items.len() - 1) as f64 / 2.0);
            let count = (count.abs() > 1).then(|| Label::new(format!("×{}", count.abs()), middle.x, y));
            let aside = if count.is_some() { size / 2.0 } else { 0.0 };
            let count = count.map(|count| count.size(self.plan.font).anchor(Anchor::Start).bold().shape());
            std::iter::once(draw_item(*item, Point::new(middle.x - aside, y), size)).chain(count)
        };
        items.iter().enumerate().flat_map(one).collect()
    }

    /// One tile, which holds the change of the balance and of the items.
    fn entry(&self, logged: &Logged, words: &Words) -> Shape {
        let (plan, place) = (self.plan, self.plan.log);
        let [money, item] = if logged.change.money > 0 { ["+", "−"] } else { ["−", "+"] };
        let change = format!("{money}{} {item}", labels::money(logged.change.money.abs(), words));
        // A count needs room, so the icon shrinks, and the line moves left.
        let has_count = logged.change.items.iter().any(|(_, count)| count.abs() > 1);
        let (end, items, width) = if has_count { (0.68, 0.78, 0.18) } else { (0.72, 0.84, 0.33) };
        let change = label(change, place.at(end, 0.67)).anchor(Anchor::End).size(0.85 * plan.figures).bold();
        let mut shapes = vec![
            rectangle("paper", place, CORNER),
            label(text(logged.caption(), words), place.at(0.5, 0.24)).size(plan.font).shape(),
            change.shape(),
        ];
        shapes.extend(self.items(&logged.change.items, place.at(items, 0.67), width * place.width));
        let class = match logged.state {
            RecordState::Torn | RecordState::Damaged => "tile lost",
            RecordState::Written => "tile gen-1 unsynced",
            RecordState::Synced if logged.is_applied => "tile gen-1 committed",
            RecordState::Synced => "tile gen-1",
        };
        group(class, shapes)
    }

    fn arrows(&self, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let columns = plan.cells.map(|cell| cell.center().x);
        let log = plan.log.at(0.62, 0.0).x;
        let mut shapes = match (self.flow, &self.memory, &self.logged) {
            (Flow::InPlace(writes), memory, _) => {
                let values = memory.as_ref().unwrap_or(&self.tables);
                Vec::from([0, 1].map(|nth| self.write(nth, writes[nth], columns[nth], (nth, values), words)))
            }
            (Flow::ToLog(write), _, Some(logged)) => {
                vec![self.write(0, write, log, (1, &logged.change), words)]
            }
            (Flow::Recovery, _, logged) => {
                let load = self.read("load", plan.cells[0].right() + 5.0, true, words);
                let is_replayed = |it: &&Logged| it.state == RecordState::Synced;
                let replay =
                    logged.iter().find(is_replayed).map(|it| self.read("replay", log, it.is_applied, words));
                [load].into_iter().chain(replay).collect()
            }
            _ => Vec::new(),
        };
        if self.memory.is_none() && !self.is_half() {
            shapes.push(alarm(plan.name_of_way(text("power-cut", words), columns[1] + RIDER)).shape());
        }
        shapes
    }

    /// The nth write, counted from 0. While it is being saved, a column of these values rides down.
    fn write(
        &self,
        nth: usize,
        write: Write,
        x: f64,
        (column, values): (usize, &Values),
        words: &Words,
    ) -> Shape {
        let plan = self.plan;
        let [start, end] = plan.way(x);
        let name = plan.name_of_way(&counted("write", nth as u32 + 1, words), x);
        let (kind, end, name) = match write {
            Write::Next => (ArrowKind::Dotted, end, name.faint()),
            Write::Saving | Write::Saved => (ArrowKind::Solid, end, name),
            Write::Cut => (
                ArrowKind::Missed,
                Point::new(x, plan.drum.top),
                alarm(plan.name_of_way(text("power-cut", words), x)),
            ),
        };
        let mut shapes = vec![Arrow { kind, path: vec![start, end] }.shape(), name.shape()];
        shapes.extend((write == Write::Saving).then(|| rider([start, end], column, values)));
        group("", shapes)
    }

    fn read(&self, name: &str, x: f64, is_done: bool, words: &Words) -> Shape {
        let [end, start] = self.plan.way(x);
        let arrow = Arrow {
            kind: if is_done { ArrowKind::Solid } else { ArrowKind::Dotted },
            path: vec![start, end],
        };
        let name = self.plan.name_of_way(text(name, words), x);
        group("", vec![arrow.shape(), if is_done { name } else { name.faint() }.shape()])
    }
}

/// A tile that rides down an arrow. It carries the balance in the first column, and else the item.
fn rider([from, to]: [Point; 2], column: usize, values: &Values) -> Shape {
    let tile = Tile { term: Some(1), item: values.items.first().map(|(item, _)| *item), ..Tile::default() };
    let tile = match column {
        0 => tile.with_content(RIDER, RIDER, vec![Label::new("₩", 0.0, 0.0).bold().shape()]),
        _ => tile.square(RIDER),
    };
    moving("rides down", from.distance(to), vec![tile.at(from)])
}
