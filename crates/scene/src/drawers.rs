//! Draws the disk beside a lone server on the stage, for the lesson on the write-ahead log. With a log,
//! it shows the newest purchases. Without one, it shows an account's balance and items as two records
//! that are synced separately.

use model::frame::{Disk, EntryKind, Frame, RecordState};
use model::rules::LogRule;
use model::shop::Item;
use model::words::Words;

use super::Point;
use super::caption;
use super::goods::goods;
use super::shape::{Shape, group, text, translate, units};

#[derive(Clone, Debug, PartialEq)]
pub struct Drawers {
    /// The upper left corner.
    pub at: Point,
    pub width: f64,
    pub drawers: Vec<Drawer>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Drawer {
    /// The suffix of the label's text key.
    pub name: &'static str,
    pub holds: Holds,
    pub state: RecordState,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Holds {
    Money(i64),
    Items(Vec<Item>),
}

const HEIGHT: f64 = 66.0;

/// The maximum number of log records shown. The newest purchases are kept.
const RECORDS: usize = 4;

pub fn drawers(frame: &Frame) -> Option<Vec<Drawer>> {
    let [server] = frame.servers.as_slice() else { return None };
    let disk = server.disk.as_ref()?;
    let has_log = frame.rules.log != LogRule::InPlace;
    Some(if has_log { log(disk) } else { in_place(frame, disk) })
}

fn log(disk: &Disk) -> Vec<Drawer> {
    let purchases = disk.records.iter().filter(|record| record.entry.kind == EntryKind::Buy);
    let drawer = |record: &model::frame::Record| Drawer {
        name: "log",
        holds: Holds::Items(record.entry.item.into_iter().collect()),
        state: record.state,
    };
    let mut drawers: Vec<Drawer> = purchases.map(drawer).collect();
    drawers.drain(..drawers.len().saturating_sub(RECORDS));
    if drawers.is_empty() {
        drawers.push(Drawer { name: "log", holds: Holds::Items(Vec::new()), state: RecordState::Synced });
    }
    drawers
}

fn in_place(frame: &Frame, disk: &Disk) -> Vec<Drawer> {
    let Some(customer) = frame.clients.first() else { return Vec::new() };
    let account = disk.accounts.iter().find(|account| account.owner == customer.name);
    let state = |is_saved: bool| if is_saved { RecordState::Synced } else { RecordState::Written };
    let money = account.map_or((customer.purse.money, true), |found| (found.money, found.money_durable));
    let (owned, is_saved) =
        account.map_or((&customer.purse.items, true), |found| (&found.items, found.items_durable));
    let owned =
        owned.iter().flat_map(|(item, count)| std::iter::repeat_n(*item, (*count).clamp(0, 4) as usize));
    vec![
        Drawer { name: "money", holds: Holds::Money(money.0), state: state(money.1) },
        Drawer { name: "items", holds: Holds::Items(owned.collect()), state: state(is_saved) },
    ]
}

pub fn paint(shown: &Drawers, words: &Words) -> Shape {
    let drawer = |(nth, drawer): (usize, &Drawer)| {
        let front = Shape::new("rect")
            .class("front")
            .with("width", units(shown.width))
            .with("height", units(HEIGHT - 10.0))
            .with("rx", 10);
        let middle = (HEIGHT - 10.0) / 2.0;
        let label = text("label", middle + 6.0, words.text(&format!("drawer.{}", drawer.name))).with("x", 14);
        let mut shapes = vec![front, label];
        match &drawer.holds {
            Holds::Money(money) => {
                let says = caption::grouped(*money);
                shapes.push(text("holds", middle + 7.0, says).with("x", units(shown.width - 14.0)));
            }
            Holds::Items(items) if items.is_empty() && drawer.name == "items" => {
                let says = words.text("client.owns-nothing");
                shapes.push(text("holds nothing", middle + 6.0, says).with("x", units(shown.width - 14.0)));
            }
            Holds::Items(items) => shapes.extend(items.iter().enumerate().map(|(place, item)| {
                goods(*item, Point::new(shown.width - 30.0 - 38.0 * place as f64, middle), 32.0)
            })),
        }
        let state = text("state", middle + 5.0, words.text(&format!("drawer.{}", drawer.state.name())))
            .with("x", units(shown.width * 0.5));
        shapes.push(state);
        group(&format!("drawer {}", drawer.state.name()), shapes)
            .with("transform", translate(Point::new(0.0, HEIGHT * nth as f64)))
    };
    let title = text("title", -12.0, words.text("drawer.disk"));
    let drawers = shown.drawers.iter().enumerate().map(drawer);
    group("drawers", [title].into_iter().chain(drawers).collect()).with("transform", translate(shown.at))
}
