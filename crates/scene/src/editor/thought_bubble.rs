//! Draws the thought bubble that links the editor's code to the server that has just evaluated it. If
//! the evaluation caused a violation, it also highlights the server and shows the logs or the queue that
//! the code examined. The editor link after a lesson uses the same trail of dots.

use model::decisions::Decision;
use model::frame::{Entry, Evaluation, Frame, Role};
use model::ids::{Endpoint, ServerId};
use model::words::Words;

use crate::graphics::geometry::{Point, Route};
use crate::graphics::items::draw_item;
use crate::graphics::shape::{
    Shape, circle, generation_class, group, rounded_square, text, translate, units,
};
use crate::stage::layout::{Form, Layout};

/// The maximum number of log entries or queued requests that fit in the centre of the ring.
const MAX_ENTRIES: usize = 7;

/// The shapes that an evaluation adds to the stage. The code panel is below the stage if `is_below` is
/// set, and otherwise on its left.
pub fn evaluation_shapes(
    evaluation: &Evaluation,
    layout: &Layout,
    is_below: bool,
    caused_violation: bool,
    words: &Words,
) -> Vec<Shape> {
    let Some(at) = layout.at(Endpoint::Server(evaluation.server)) else { return Vec::new() };
    let dot_positions = dot_positions(layout, trail(layout, at, is_below));
    if !caused_violation {
        return dot_positions.map(dot).collect();
    }
    let compared: Vec<Shape> =
        logs(evaluation, layout).into_iter().chain(pending_entries(evaluation, layout, words)).collect();
    let is_free =
        |(position, _): &(Point, f64)| compared.is_empty() || position.distance(centre(layout)) > 55.0;
    let ring = rounded_square("culprit", at, 52.0 * layout.scale, 32.0 * layout.scale);
    let dots: Vec<Shape> = dot_positions.filter(is_free).map(dot).collect();
    [dots, vec![ring], compared].concat()
}

/// The position of the examined data. Unlike the centre of the ring, it is also free when there is only
/// one server.
fn centre(layout: &Layout) -> Point {
    Point::new(layout.middle.x, layout.height / 2.0)
}

/// The route from the code panel to a server. It passes above or below the customers, or between the two
/// lowest servers.
fn trail(layout: &Layout, server: Point, is_below: bool) -> Route {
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
fn dot_positions(layout: &Layout, trail: Route) -> impl Iterator<Item = (Point, f64)> {
    let steps = (trail.start.distance(trail.end) / 48.0).round().clamp(1.0, 7.0);
    let position = move |nth: u8| {
        let share = f64::from(nth) / steps;
        (trail.at(share), (13.0 - 9.0 * share) * layout.scale.max(0.7))
    };
    (0..=steps as u8).map(position).filter(|(at, radius)| layout.is_free(*at, *radius))
}

fn dot((at, radius): (Point, f64)) -> Shape {
    circle("dot", radius).with("cx", units(at.x)).with("cy", units(at.y))
}

fn entry_size(layout: &Layout) -> f64 {
    24.0 * layout.scale.max(0.6)
}

/// Draws the `nth` square of a row.
fn square(class: &str, nth: usize, size: f64) -> Shape {
    rounded_square(class, Point::new(size * (nth as f64 + 0.5), 0.0), size * 0.44, size * 0.22)
}

/// Draws the two logs that the evaluation compares, in the centre of the ring.
fn logs(evaluation: &Evaluation, layout: &Layout) -> Vec<Shape> {
    let size = entry_size(layout);
    let longest = evaluation.logs.iter().map(|(_, log)| log.len().min(MAX_ENTRIES)).max().unwrap_or(0);
    let left = layout.middle.x - size * longest as f64 / 2.0;
    let row = |(nth, (server, log)): (usize, &(ServerId, Vec<Entry>))| {
        let y = layout.middle.y + size * 1.2 * (nth as f64 - 0.5);
        let newest = &log[log.len().saturating_sub(MAX_ENTRIES)..];
        let entry = |(nth, entry): (usize, &Entry)| {
            let position = Point::new(size * (nth as f64 + 0.5), 0.0);
            let bought = entry.item.map(|item| draw_item(item, position, size * 0.66));
            let shapes = [square("entry", nth, size)].into_iter().chain(bought).collect();
            group(&generation_class(entry.generation), shapes)
        };
        let name = text("letter", size * 0.3, server.to_string()).with("x", units(-size * 0.6));
        let shapes = [name].into_iter().chain(newest.iter().enumerate().map(entry)).collect();
        group("log", shapes).with("transform", translate(Point::new(left, y)))
    };
    evaluation.logs.iter().enumerate().map(row).collect()
}

/// Draws the queue with the new request at its end, or the log with its unsynced entries. `None` for
/// other decisions, or if nothing is pending.
fn pending_entries(evaluation: &Evaluation, layout: &Layout, words: &Words) -> Option<Shape> {
    let known =
        |name: &str| evaluation.arguments.iter().find(|(known, _)| known == name)?.1.parse::<usize>().ok();
    let (before, all, label_key) = match evaluation.decision {
        Decision::OnRequest => (known("queue.waiting")?, known("queue.waiting")? + 1, "write.in-line"),
        Decision::Confirmed => (known("log.synced_index")?, known("log.last_index")?, "write.not-on-disk"),
        _ => return None,
    };
    if before >= all {
        return None;
    }
    let (size, first) = (1.3 * entry_size(layout), all.saturating_sub(MAX_ENTRIES));
    let width = size * (all - first) as f64;
    let class = |nth: usize| if nth < before { "entry" } else { "entry open" };
    let squares = (first..all).map(|nth| square(class(nth), nth - first, size));
    let label = text("letter", size * 0.5 + 18.0, words.text(label_key)).with("x", units(width / 2.0));
    let position = centre(layout).plus(Point::new(-1.0, 0.0), width / 2.0);
    Some(group("log", squares.chain([label]).collect()).with("transform", translate(position)))
}

/// Positions the "Now write it" link that appears after a lesson, as a thought bubble of the closest
/// running server. Returns the link's centre and the dots that lead to the server, or `None` if the
/// layout has no room.
pub fn editor_link(frame: &Frame, layout: &Layout) -> Option<(Point, Vec<Shape>)> {
    let at = match layout.form {
        Form::Lesson => Point::new(392.0, layout.height - 48.0),
        Form::Narrow if layout.log_area.is_none() => Point::new(39.0, layout.height_above_customers() - 42.0),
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
    Some((at, dot_positions(layout, Route { start, control: start.middle(end), end }).map(dot).collect()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::ids::ClientId;

    #[test]
    fn dots_reach_every_server_without_overlap() {
        let cheolsu = ClientId::of_customer(1);
        for (servers, is_below) in (1..=5).flat_map(|servers| [(servers, false), (servers, true)]) {
            let layout = Layout::new(Form::SideBySide, servers, &[cheolsu]);
            let top = layout.seat(cheolsu).unwrap().corner.y;
            let all: Vec<Point> =
                ServerId::all(servers).flat_map(|id| layout.at(Endpoint::Server(id))).collect();
            for server in &all {
                let dots: Vec<(Point, f64)> =
                    dot_positions(&layout, trail(&layout, *server, is_below)).collect();
                assert!(dots.last().unwrap().0.distance(*server) < 60.0, "{server:?} of {servers}");
                for (at, radius) in dots {
                    let is_on_customer = at.x < 180.0 && at.y + radius > top && at.y - radius < top + 245.0;
                    let is_on_a_server = all.iter().any(|server| server.distance(at) < 36.0 + radius);
                    assert!(!is_on_customer && !is_on_a_server, "{at:?} to {server:?} of {servers}");
                }
            }
        }
    }
}
