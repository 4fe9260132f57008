//! Draws each server's log as a row beside it on the stage, starting at the first purchase. A line under
//! each row shows the server's commit index. Only lessons that focus on the logs use this layout.

use model::frame::{EntryKind, Frame, Server};
use model::ids::ClientId;

use super::strip::Mark;
use crate::Scene;
use crate::cluster::customer::{Mood, head};
use crate::cluster::layout::Layout;
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, circle, group, path_shape, term_class, text, translate, units};
use crate::graphics::tile::Tile;

/// The maximum number of entries shown per log.
pub const COLUMNS: usize = 6;

#[derive(Clone, Debug, PartialEq)]
pub struct StageLog {
    /// The centre of the first entry.
    pub at: Point,
    /// The distance between two entries.
    pub step: f64,
    pub entries: Vec<StageLogEntry>,
    /// How many of these entries the server treats as committed.
    pub committed: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StageLogEntry {
    pub tile: Tile,
    pub mark: Option<Mark>,
    /// The buyer, if there are several customers.
    pub owner: Option<ClientId>,
}

/// The log of each server. Empty unless the layout shows logs.
pub fn stage_logs(frame: &Frame, layout: &Layout) -> Vec<StageLog> {
    let Some(stage_logs) = &layout.log_area else { return Vec::new() };
    let purchases = frame.servers.iter().flat_map(|server| &server.log);
    let first = purchases.filter(|entry| entry.kind == EntryKind::Buy).map(|entry| entry.index).min();
    let last = frame.servers.iter().map(|server| server.last_index).max().unwrap_or(0);
    let first = first.unwrap_or(last);
    let stage_log = |(server, at): (&Server, &Point)| {
        let entries = server.log.iter().filter(|entry| entry.index >= first).take(COLUMNS);
        let converted = entries.map(|entry| StageLogEntry {
            tile: Tile::of(server, entry),
            mark: entry.item.and(Mark::of(frame, server, entry)),
            owner: entry.client.filter(|_| frame.clients.len() > 1),
        });
        let entries: Vec<StageLogEntry> = converted.collect();
        let committed = (server.commit_index + 1).saturating_sub(first) as usize;
        StageLog { at: *at, step: stage_logs.step, committed: committed.min(entries.len()), entries }
    };
    frame.servers.iter().zip(&stage_logs.positions).map(stage_log).collect()
}

/// The number of servers whose log has at least `count` purchases.
pub fn servers_with_purchases(frame: &Frame, count: usize) -> usize {
    let has = |server: &&Server| server.log.iter().filter(|entry| entry.item.is_some()).count() >= count;
    frame.servers.iter().filter(has).count()
}

pub fn paint(scene: &Scene) -> Vec<Shape> {
    // Show term numbers only if the entries have different ones.
    let terms = || scene.logs.iter().flat_map(|stage_log| &stage_log.entries).map(|entry| entry.tile.term);
    let shows_terms = terms().min() != terms().max();
    scene.logs.iter().map(|stage_log| self::stage_log(stage_log, shows_terms)).collect()
}

fn stage_log(stage_log: &StageLog, shows_terms: bool) -> Shape {
    let half = 0.38 * stage_log.step;
    let entry = |(nth, entry): (usize, &StageLogEntry)| {
        let mut shapes = vec![entry.tile.square(2.0 * half)];
        shapes.extend(entry.mark.map(|mark| mark.shape(2.0 * half)));
        let term = entry.tile.term.unwrap_or(0);
        if shows_terms {
            let number = text("number", 5.0, term.to_string());
            let corner = translate(Point::new(0.8 * half, -0.8 * half));
            shapes.push(group("of", vec![circle("badge", 11.0), number]).with("transform", corner));
        }
        shapes.extend(entry.owner.map(|owner| {
            let size = 0.011 * half;
            let corner = Point::new(0.75 * half - 52.0 * size, 0.65 * half - 48.0 * size);
            let transform = format!("{} scale({size:.2})", translate(corner));
            group("face", head(owner, Mood::Calm)).with("transform", transform)
        }));
        let transform = translate(Point::new(stage_log.step * nth as f64, 0.0));
        group(&format!("parcel {}", term_class(term)), shapes).with("transform", transform)
    };
    let mut shapes: Vec<Shape> = stage_log.entries.iter().enumerate().map(entry).collect();
    let (from, to) = (-0.5 * stage_log.step, stage_log.step * (stage_log.committed as f64 - 0.5));
    let below = units(half + 5.0);
    if stage_log.committed > 0 {
        shapes.push(path_shape("final", &format!("M{} {below} H{} V-{below}", units(from), units(to))));
    }
    group("shelf", shapes).with("transform", translate(stage_log.at))
}
