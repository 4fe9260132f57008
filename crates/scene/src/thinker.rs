//! A thought on the stage: the dots that lead to the server that has it, and what this server compares.

use model::frame::{Entry, Frame, Role, Thought};
use model::ids::{Endpoint, ServerId};

use super::Point;
use super::goods::goods;
use super::layout::{Form, Layout};
use super::shape::{Shape, circle, generation_class, group, text, tile, translate, units};

/// So many entries of a log have room in the middle of the ring.
const ENTRIES: usize = 7;

/// The two logs that the thought compares, in the middle of the ring.
pub fn logs(thought: &Thought, layout: &Layout) -> Vec<Shape> {
    let size = 24.0 * layout.scale.max(0.6);
    let longest = thought.logs.iter().map(|(_, log)| log.len().min(ENTRIES)).max().unwrap_or(0);
    let left = layout.middle.x - size * longest as f64 / 2.0;
    let row = |(nth, (server, log)): (usize, &(ServerId, Vec<Entry>))| {
        let y = layout.middle.y + size * 1.2 * (nth as f64 - 0.5);
        let newest = &log[log.len().saturating_sub(ENTRIES)..];
        let entry = |(nth, entry): (usize, &Entry)| {
            let place = translate(Point::new(size * (nth as f64 + 0.5), 0.0));
            let square = tile("entry", Point::default(), size * 0.44, size * 0.22);
            let bought = entry.item.map(|item| goods(item, Point::default(), size * 0.66));
            let shapes = [square].into_iter().chain(bought).collect();
            group(&generation_class(entry.generation), shapes).with("transform", place)
        };
        let name = text("letter", size * 0.3, server.to_string()).with("x", units(-size * 0.6));
        let shapes = [name].into_iter().chain(newest.iter().enumerate().map(entry)).collect();
        group("log", shapes).with("transform", translate(Point::new(left, y)))
    };
    thought.logs.iter().enumerate().map(row).collect()
}

/// Dots from the edge of the picture to the server that thinks, which has a ring if its thought did harm.
pub fn dots(layout: &Layout, server: ServerId, from: Point, did_harm: bool) -> Vec<Shape> {
    let Some(at) = layout.at(Endpoint::Server(server)) else { return Vec::new() };
    let ring = did_harm.then(|| tile("culprit", at, 52.0 * layout.scale, 32.0 * layout.scale));
    // They end beside the server, not on it.
    let end = at.plus(at.direction_to(from), 58.0 * layout.scale);
    let far = from.distance(end);
    let count = (far / 48.0).round().clamp(2.0, 7.0);
    let dot = |nth: f64| {
        let (share, size) = (nth / (count - 1.0), 14.0 - 10.0 * nth / (count - 1.0));
        // A little above the straight line, as thoughts rise.
        let bend = 0.12 * far * 4.0 * share * (1.0 - share);
        let (x, y) = (from.x + share * (end.x - from.x), from.y + share * (end.y - from.y) - bend);
        circle("dot", size * layout.scale.max(0.7)).with("cx", units(x)).with("cy", units(y))
    };
    let dots = (0..count as usize).map(|nth| dot(nth as f64));
    ring.into_iter().chain(dots).collect()
}

/// After a lesson, the closest running server thinks "Now write it." Returns the middle of this thought, and the dots to
/// the server. `None` if the picture has no room for it.
pub fn afterthought(frame: &Frame, layout: &Layout) -> Option<(Point, Vec<Shape>)> {
    let at = match layout.form {
        Form::Home => Point::new(392.0, layout.height - 48.0),
        Form::Narrow if layout.shelves.is_none() => Point::new(39.0, layout.above_people() - 42.0),
        _ => return None,
    };
    let running = frame.servers.iter().filter(|server| server.role != Role::Down);
    // Thoughts rise, so a server above is closer than one beside it.
    let distance = |id: &ServerId| {
        let server = layout.at(Endpoint::Server(*id)).unwrap_or_default();
        (server.x - at.x).abs() + 0.3 * (server.y - at.y).abs()
    };
    let closest = running.map(|server| server.id).min_by(|a, b| distance(a).total_cmp(&distance(b)))?;
    // The dots begin above the words.
    let edge = at.plus(at.direction_to(layout.at(Endpoint::Server(closest))?), 34.0);
    Some((at, dots(layout, closest, edge, false)))
}
