//! Draws the disk beside a lone server on the stage, for the lesson on the write-ahead log. With a log,
//! it shows the newest purchases. Without one, it shows an account's balance and items as two records
//! that are synced separately.

use model::frame::{Disk, EntryKind, Frame, RecordState};
use model::rules::LogRule;
use model::shop::Item;
use model::words::Words;

use crate::graphics::geometry::Point;
use crate::graphics::items::draw_item;
use crate::graphics::shape::{Shape, group, text, translate, units};
use crate::text::labels;

#[derive(Clone, Debug, PartialEq)]
pub struct SingleDisk {
    /// The upper left corner.
    pub at: Point,
    pub width: f64,
    pub records: Vec<DiskRecord>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DiskRecord {
    /// The suffix of the label's text key.
    pub name: &'static str,
    pub content: RecordContent,
    pub state: RecordState,
}

#[derive(Clone, Debug, PartialEq)]
pub enum RecordContent {
    Money(i64),
    Items(Vec<Item>),
}

const HEIGHT: f64 = 66.0;

/// The maximum number of log records shown. The newest purchases are kept.
const MAX_RECORDS: usize = 4;

pub fn records(frame: &Frame) -> Option<Vec<DiskRecord>> {
    let [server] = frame.servers.as_slice() else { return None };
    let disk = server.disk.as_ref()?;
    let has_log = frame.rules.log != LogRule::InPlace;
    Some(if has_log { log(disk) } else { in_place(frame, disk) })
}

fn log(disk: &Disk) -> Vec<DiskRecord> {
    let purchases = disk.records.iter().filter(|record| record.entry.kind == EntryKind::Buy);
    let disk_record = |record: &model::frame::Record| DiskRecord {
        name: "log",
        content: RecordContent::Items(record.entry.item.into_iter().collect()),
        state: record.state,
    };
    let mut records: Vec<DiskRecord> = purchases.map(disk_record).collect();
    records.drain(..records.len().saturating_sub(MAX_RECORDS));
    if records.is_empty() {
        records.push(DiskRecord {
            name: "log",
            content: RecordContent::Items(Vec::new()),
            state: RecordState::Synced,
        });
    }
    records
}

fn in_place(frame: &Frame, disk: &Disk) -> Vec<DiskRecord> {
    let Some(customer) = frame.clients.first() else { return Vec::new() };
    let account = disk.accounts.iter().find(|account| account.owner == customer.name);
    let state = |is_saved: bool| if is_saved { RecordState::Synced } else { RecordState::Written };
    let money = account.map_or((customer.account.money, true), |found| (found.money, found.money_durable));
    let (owned, is_saved) =
        account.map_or((&customer.account.items, true), |found| (&found.items, found.items_durable));
    let owned =
        owned.iter().flat_map(|(item, count)| std::iter::repeat_n(*item, (*count).clamp(0, 4) as usize));
    vec![
        DiskRecord { name: "money", content: RecordContent::Money(money.0), state: state(money.1) },
        DiskRecord { name: "items", content: RecordContent::Items(owned.collect()), state: state(is_saved) },
    ]
}

pub fn paint(disk: &SingleDisk, words: &Words) -> Shape {
    let disk_record = |(nth, disk_record): (usize, &DiskRecord)| {
        let front = Shape::new("rect")
            .class("front")
            .with("width", units(disk.width))
            .with("height", units(HEIGHT - 10.0))
            .with("rx", 10);
        let middle = (HEIGHT - 10.0) / 2.0;
        let label = text("label", middle + 6.0, words.text(&format!("single-disk.{}", disk_record.name)))
            .with("x", 14);
        let mut shapes = vec![front, label];
        match &disk_record.content {
            RecordContent::Money(money) => {
                let value = labels::grouped(*money);
                shapes.push(text("holds", middle + 7.0, value).with("x", units(disk.width - 14.0)));
            }
            RecordContent::Items(items) if items.is_empty() && disk_record.name == "items" => {
                let value = words.text("client.owns-nothing");
                shapes.push(text("holds no-items", middle + 6.0, value).with("x", units(disk.width - 14.0)));
            }
            RecordContent::Items(items) => shapes.extend(items.iter().enumerate().map(|(index, item)| {
                draw_item(*item, Point::new(disk.width - 30.0 - 38.0 * index as f64, middle), 32.0)
            })),
        }
        let state =
            text("state", middle + 5.0, words.text(&format!("single-disk.{}", disk_record.state.name())))
                .with("x", units(disk.width * 0.5));
        // Beside an empty record, "saved" would suggest that the purchase is on disk.
        let is_empty = disk_record.content == RecordContent::Items(Vec::new());
        shapes.extend((!is_empty || disk_record.state != RecordState::Synced).then_some(state));
        group(&format!("stored-record {}", disk_record.state.name()), shapes)
            .with("transform", translate(Point::new(0.0, HEIGHT * nth as f64)))
    };
    let title = text("title", -12.0, words.text("single-disk.disk"));
    let records = disk.records.iter().enumerate().map(disk_record);
    group("single-disk", [title].into_iter().chain(records).collect()).with("transform", translate(disk.at))
}
