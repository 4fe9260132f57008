//! The floor under the servers, whose colour shows whether they can commit. It is a disc, unless the servers
//! stand in two regions.

use model::frame::{Frame, Role};
use model::ids::Endpoint;
use model::words::Words;

use super::coasts;
use super::layout::Layout;
use crate::graphics::geometry::{Point, Rect, Route};
use crate::graphics::label::Label;
use crate::graphics::ring::{Ring, direction};
use crate::graphics::shape::{Shape, circle, line, path_shape, rectangle, term_class};

#[derive(Clone, Debug, PartialEq)]
pub struct Floor {
    outline: Outline,
    /// The leader's term. `None` if nothing can be committed, which makes the floor dark.
    pub term: Option<u64>,
}

#[derive(Clone, Debug, PartialEq)]
enum Outline {
    Disc(Ring),
    /// The part of the disc on one side of a wall.
    Side(Vec<Point>),
    Region {
        area: Rect,
        /// The text key of its name, if it has one.
        name: Option<&'static str>,
    },
}

pub fn floors(frame: &Frame, layout: &Layout) -> Vec<Floor> {
    let can_decide = frame.quorum.as_ref().is_some_and(|quorum| quorum.stuck.is_none());
    let term = frame.leader().filter(|_| can_decide).map(|leader| leader.term);
    if let Some(ring) = layout.ring {
        return vec![Floor { outline: Outline::Disc(ring), term }];
    }
    let floor = |(area, name): (Rect, &'static str)| {
        // While each region has a leader, it has that leader's colour.
        let is_there = |id| layout.at(Endpoint::Server(id)).is_some_and(|at| area.distance(at) == 0.0);
        let own = frame.servers.iter().filter(|server| server.role == Role::Leader && is_there(server.id));
        let term = term.map(|term| own.map(|leader| leader.term).max().unwrap_or(term));
        Floor { outline: Outline::Region { area, name: coasts::west(frame).and(Some(name)) }, term }
    };
    layout.regions.into_iter().flatten().zip(coasts::NAMES).map(floor).collect()
}

/// The two parts into which a straight wall divides the disc. Each has the colour of its own leader.
pub(crate) fn sides(frame: &Frame, ring: Ring, wall: Route) -> Vec<Floor> {
    let across = wall.start.direction_to(wall.end).perpendicular();
    let side = |sign: f64| {
        let depth = |at: Point| sign * (across.x * (at.x - wall.start.x) + across.y * (at.y - wall.start.y));
        let own = frame
            .servers
            .iter()
            .enumerate()
            .filter(|(nth, it)| it.role == Role::Leader && depth(ring.seat(*nth)) > 0.0);
        let points = rim(ring).filter(|at| depth(*at) > 7.0).collect();
        Floor { outline: Outline::Side(points), term: own.map(|(_, leader)| leader.term).max() }
    };
    vec![side(1.0), side(-1.0)]
}

fn rim(ring: Ring) -> impl Iterator<Item = Point> {
    const POINTS: usize = 120;
    (0..POINTS).map(move |nth| ring.edge(direction(nth, POINTS)))
}

pub(crate) fn paint(floor: &Floor, words: &Words) -> Vec<Shape> {
    let class = format!("floor {}", floor.term.map_or("dark".to_string(), term_class));
    match floor.outline {
        Outline::Disc(ring) if ring.stretch == 1.0 => vec![circle(&class, ring.radius).at(ring.middle)],
        Outline::Disc(ring) => vec![path_shape(&class, &line(&Vec::from_iter(rim(ring))))],
        Outline::Side(ref points) => vec![path_shape(&class, &line(points))],
        Outline::Region { area, name } => {
            let label = |key| Label::new(words.text(key), area.center().x, area.bottom() + 15.0).size(18.0);
            let name = name.map(|key| label(key).bold().shape());
            std::iter::once(rectangle(&class, area, 28.0)).chain(name).collect()
        }
    }
}
