//! Draws each server's log as a row beside it on the stage, starting at the first purchase. A line under
//! each row shows the server's high-water mark. Only lessons that focus on the logs use this layout.

use model::frame::{EntryKind, Frame, Server};
use model::ids::ClientId;
use model::shop::Item;

use super::customer::{Mood, head};
use super::layout::Layout;
use super::message::written;
use super::shape::{Shape, circle, drawn, generation_class, group, text, translate, units};
use super::{Point, Scene};

/// The maximum number of entries shown per log.
pub const COLUMNS: usize = 6;

#[derive(Clone, Debug, PartialEq)]
pub struct Shelf {
    /// The centre of the first entry.
    pub at: Point,
    /// The distance between two entries.
    pub step: f64,
    pub entries: Vec<ShelfEntry>,
    /// How many of these entries the server treats as committed.
    pub mark: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShelfEntry {
    /// `None` for the empty entry of a new leader.
    pub item: Option<Item>,
    pub generation: u64,
    pub durable: bool,
    /// The buyer, if there are several customers.
    pub owner: Option<ClientId>,
}

/// The log of each server. Empty unless the layout shows logs.
pub fn shelves(frame: &Frame, layout: &Layout) -> Vec<Shelf> {
    let Some(shelves) = &layout.shelves else { return Vec::new() };
    let purchases = frame.servers.iter().flat_map(|server| &server.log);
    let first = purchases.filter(|entry| entry.kind == EntryKind::Buy).map(|entry| entry.index).min();
    let last = frame.servers.iter().map(|server| server.last_index).max().unwrap_or(0);
    let first = first.unwrap_or(last);
    let shelf = |(server, at): (&Server, &Point)| {
        let entries = server.log.iter().filter(|entry| entry.index >= first).take(COLUMNS);
        let written = entries.map(|entry| ShelfEntry {
            item: entry.item,
            generation: entry.generation,
            durable: entry.index <= server.durable_index,
            owner: entry.client.filter(|_| frame.clients.len() > 1),
        });
        let entries: Vec<ShelfEntry> = written.collect();
        let mark = (server.high_water_mark + 1).saturating_sub(first) as usize;
        Shelf { at: *at, step: shelves.step, mark: mark.min(entries.len()), entries }
    };
    frame.servers.iter().zip(&shelves.places).map(shelf).collect()
}

/// The number of servers whose log has at least `count` purchases.
pub fn holders(frame: &Frame, count: usize) -> usize {
    let has = |server: &&Server| server.log.iter().filter(|entry| entry.item.is_some()).count() >= count;
    frame.servers.iter().filter(has).count()
}

pub fn paint(scene: &Scene) -> Vec<Shape> {
    // Show generation numbers only if the entries have different ones.
    let generations = || scene.shelves.iter().flat_map(|shelf| &shelf.entries).map(|entry| entry.generation);
    let has_several = generations().min() != generations().max();
    scene.shelves.iter().map(|shelf| self::shelf(shelf, has_several)).collect()
}

fn shelf(shelf: &Shelf, has_several: bool) -> Shape {
    let half = 0.38 * shelf.step;
    let entry = |(nth, entry): (usize, &ShelfEntry)| {
        let mut shapes = vec![written(if entry.durable { "tile on-disk" } else { "tile" }, entry.item, half)];
        if has_several {
            let number = text("number", 5.0, entry.generation.to_string());
            let corner = translate(Point::new(0.8 * half, -0.8 * half));
            shapes.push(group("of", vec![circle("badge", 11.0), number]).with("transform", corner));
        }
        shapes.extend(entry.owner.map(|owner| {
            let size = 0.011 * half;
            let corner = Point::new(0.75 * half - 52.0 * size, 0.65 * half - 48.0 * size);
            let place = format!("{} scale({size:.2})", translate(corner));
            group("face", head(owner, Mood::Calm)).with("transform", place)
        }));
        let place = translate(Point::new(shelf.step * nth as f64, 0.0));
        group(&format!("parcel {}", generation_class(entry.generation)), shapes).with("transform", place)
    };
    let mut shapes: Vec<Shape> = shelf.entries.iter().enumerate().map(entry).collect();
    let (from, to) = (-0.5 * shelf.step, shelf.step * (shelf.mark as f64 - 0.5));
    let below = units(half + 5.0);
    if shelf.mark > 0 {
        shapes.push(drawn("final", &format!("M{} {below} H{}", units(from), units(to))));
    }
    group("shelf", shapes).with("transform", translate(shelf.at))
}
