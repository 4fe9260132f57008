//! Draws the thought bubble that links the editor's code to the server that has just evaluated it. If
//! the evaluation caused a violation, it also highlights the server and shows the logs or the queue that
//! the code examined. The editor link after a lesson uses the same trail of dots.

use model::decisions::Decision;
use model::frame::{Entry, Frame, Role, Thought};
use model::ids::{Endpoint, ServerId};
use model::words::Words;

use super::goods::goods;
use super::layout::{Form, Layout};
use super::shape::{Shape, circle, generation_class, group, text, tile, translate, units};
use super::{Point, Route};

/// The maximum number of log entries or queued requests that fit in the centre of the ring.
const ENTRIES: usize = 7;

/// The shapes that an evaluation adds to the stage. The code panel is below the stage if `is_below` is
/// set, and otherwise on its left.
pub fn thinker(
    thought: &Thought,
    layout: &Layout,
    is_below: bool,
    did_harm: bool,
    words: &Words,
) -> Vec<Shape> {
    let Some(at) = layout.at(Endpoint::Server(thought.server)) else { return Vec::new() };
    let places = places(layout, way(layout, at, is_below));
    if !did_harm {
        return places.map(dot).collect();
    }
    let compared: Vec<Shape> =
        logs(thought, layout).into_iter().chain(unfinished(thought, layout, words)).collect();
    let is_free = |(place, _): &(Point, f64)| compared.is_empty() || place.distance(centre(layout)) > 55.0;
    let ring = tile("culprit", at, 52.0 * layout.scale, 32.0 * layout.scale);
    let dots: Vec<Shape> = places.filter(is_free).map(dot).collect();
    [dots, vec![ring], compared].concat()
}

/// The position of the examined data. Unlike the centre of the ring, it is also free when there is only
/// one server.
fn centre(layout: &Layout) -> Point {
    Point::new(layout.middle.x, layout.height / 2.0)
}

/// The route from the code panel to a server. It passes above or below the customers, or between the two
/// lowest servers.
fn way(layout: &Layout, server: Point, is_below: bool) -> Route {
    let Layout { middle, height, .. } = *layout;
    let (start, control) = if is_below {
        (Point::new(middle.x, height + 8.0), Point::new(middle.x, server.y.min(middle.y).midpoint(height)))
    } else {
        let y = height * if server.y > middle.y { 1.0 } else { 0.05 };
        (Point::new(0.0, y), Point::new(server.x.min(middle.x) - 60.0, y))
    };
    Route { start, control, end: beside(layout, server, control) }
}

/// The point next to a server at which the trail of dots ends.
fn beside(layout: &Layout, server: Point, towards: Point) -> Point {
    server.plus(server.direction_to(towards), 58.0 * layout.scale)
}

/// The centre and radius of each dot. Dots shrink along the route, and those that would overlap a server
/// are skipped.
fn places(layout: &Layout, way: Route) -> impl Iterator<Item = (Point, f64)> {
    let steps = (way.start.distance(way.end) / 48.0).round().clamp(1.0, 7.0);
    let place = move |nth: u8| {
        let share = f64::from(nth) / steps;
        (way.at(share), (13.0 - 9.0 * share) * layout.scale.max(0.7))
    };
    (0..=steps as u8).map(place).filter(|(at, radius)| layout.is_free(*at, *radius))
}

fn dot((at, radius): (Point, f64)) -> Shape {
    circle("dot", radius).with("cx", units(at.x)).with("cy", units(at.y))
}

fn entry_size(layout: &Layout) -> f64 {
    24.0 * layout.scale.max(0.6)
}

/// Draws the `nth` square of a row.
fn square(class: &str, nth: usize, size: f64) -> Shape {
    tile(class, Point::new(size * (nth as f64 + 0.5), 0.0), size * 0.44, size * 0.22)
}

/// Draws the two logs that the evaluation compares, in the centre of the ring.
fn logs(thought: &Thought, layout: &Layout) -> Vec<Shape> {
    let size = entry_size(layout);
    let longest = thought.logs.iter().map(|(_, log)| log.len().min(ENTRIES)).max().unwrap_or(0);
    let left = layout.middle.x - size * longest as f64 / 2.0;
    let row = |(nth, (server, log)): (usize, &(ServerId, Vec<Entry>))| {
        let y = layout.middle.y + size * 1.2 * (nth as f64 - 0.5);
        let newest = &log[log.len().saturating_sub(ENTRIES)..];
        let entry = |(nth, entry): (usize, &Entry)| {
            let place = Point::new(size * (nth as f64 + 0.5), 0.0);
            let bought = entry.item.map(|item| goods(item, place, size * 0.66));
            let shapes = [square("entry", nth, size)].into_iter().chain(bought).collect();
            group(&generation_class(entry.generation), shapes)
        };
        let name = text("letter", size * 0.3, server.to_string()).with("x", units(-size * 0.6));
        let shapes = [name].into_iter().chain(newest.iter().enumerate().map(entry)).collect();
        group("log", shapes).with("transform", translate(Point::new(left, y)))
    };
    thought.logs.iter().enumerate().map(row).collect()
}

/// Draws the queue with the new request at its end, or the log with its unsynced entries. `None` for
/// other decisions, or if nothing is pending.
fn unfinished(thought: &Thought, layout: &Layout, words: &Words) -> Option<Shape> {
    let known = |name: &str| thought.knows.iter().find(|(known, _)| known == name)?.1.parse::<usize>().ok();
    let (before, all, says) = match thought.decision {
        Decision::OnRequest => (known("queue.waiting")?, known("queue.waiting")? + 1, "write.in-line"),
        Decision::Confirmed => (known("log.synced_index")?, known("log.last_index")?, "write.not-on-disk"),
        _ => return None,
    };
    if before >= all {
        return None;
    }
    let (size, first) = (1.3 * entry_size(layout), all.saturating_sub(ENTRIES));
    let width = size * (all - first) as f64;
    let class = |nth: usize| if nth < before { "entry" } else { "entry open" };
    let squares = (first..all).map(|nth| square(class(nth), nth - first, size));
    let label = text("letter", size * 0.5 + 18.0, words.text(says)).with("x", units(width / 2.0));
    let place = centre(layout).plus(Point::new(-1.0, 0.0), width / 2.0);
    Some(group("log", squares.chain([label]).collect()).with("transform", translate(place)))
}

/// Positions the "Now write it" link that appears after a lesson, as a thought bubble of the closest
/// running server. Returns the link's centre and the dots that lead to the server, or `None` if the
/// layout has no room.
pub fn afterthought(frame: &Frame, layout: &Layout) -> Option<(Point, Vec<Shape>)> {
    let at = match layout.form {
        Form::Home => Point::new(392.0, layout.height - 48.0),
        Form::Narrow if layout.shelves.is_none() => Point::new(39.0, layout.above_people() - 42.0),
        _ => return None,
    };
    let running = frame.servers.iter().filter(|server| server.role != Role::Down);
    // Vertical distance counts less, so that a server above the link is preferred to one beside it.
    let distance = |id: &ServerId| {
        let server = layout.at(Endpoint::Server(*id)).unwrap_or_default();
        (server.x - at.x).abs() + 0.3 * (server.y - at.y).abs()
    };
    let closest = running.map(|server| server.id).min_by(|a, b| distance(a).total_cmp(&distance(b)))?;
    // The dots start just outside the link's text.
    let server = layout.at(Endpoint::Server(closest))?;
    let (start, end) = (at.plus(at.direction_to(server), 34.0), beside(layout, server, at));
    Some((at, places(layout, Route { start, control: start.middle(end), end }).map(dot).collect()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::ids::ClientId;

    #[test]
    fn dots_reach_every_server_and_lie_on_nobody() {
        let cheolsu = ClientId::of_customer(1);
        for (servers, is_below) in (1..=5).flat_map(|servers| [(servers, false), (servers, true)]) {
            let layout = Layout::new(Form::Beside, servers, &[cheolsu]);
            let top = layout.seat(cheolsu).unwrap().corner.y;
            let all: Vec<Point> =
                ServerId::all(servers).flat_map(|id| layout.at(Endpoint::Server(id))).collect();
            for server in &all {
                let dots: Vec<(Point, f64)> = places(&layout, way(&layout, *server, is_below)).collect();
                assert!(dots.last().unwrap().0.distance(*server) < 60.0, "{server:?} of {servers}");
                for (at, radius) in dots {
                    let is_on_him = at.x < 180.0 && at.y + radius > top && at.y - radius < top + 245.0;
                    let is_on_a_server = all.iter().any(|server| server.distance(at) < 36.0 + radius);
                    assert!(!is_on_him && !is_on_a_server, "{at:?} to {server:?} of {servers}");
                }
            }
        }
    }
}
