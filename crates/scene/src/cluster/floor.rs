//! The floor under the servers, whose colour shows whether they can commit. It is a disc, unless the servers
//! stand in two regions or in a column.

use model::frame::Frame;
use model::ids::Endpoint;
use model::words::Words;

use super::coasts;
use super::layout::{self, Layout};
use super::queries::leader;
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, circle, term_class, text, units};

#[derive(Clone, Debug, PartialEq)]
pub struct Floor {
    outline: Outline,
    /// The leader's term. `None` if nothing can be committed, which makes the floor dark.
    pub term: Option<u64>,
    /// The text key and the position of the region's name, if it has one.
    label: Option<(&'static str, Point)>,
}

#[derive(Clone, Debug, PartialEq)]
enum Outline {
    Disc {
        middle: Point,
        radius: f64,
    },
    /// It reaches beyond servers of this scale.
    Around {
        servers: Vec<Point>,
        scale: f64,
    },
}

pub fn floors(frame: &Frame, layout: &Layout) -> Vec<Floor> {
    let can_decide = frame.quorum.as_ref().is_some_and(|quorum| quorum.stuck.is_none());
    let term = leader(frame).filter(|_| can_decide).map(|leader| leader.term);
    if frame.servers.len() < 2 || layout.shop.is_some() {
        return Vec::new();
    }
    if let Some(ring) = layout.ring {
        let outline = Outline::Disc { middle: ring.middle, radius: ring.radius };
        return vec![Floor { outline, term, label: None }];
    }
    let far = if layout.gap.is_some() { layout::far_servers(frame) } else { &[] };
    let has_coasts = !far.is_empty() && coasts::west(frame).is_some();
    let floor = |is_far: bool| {
        let there = frame.servers.iter().filter(|server| far.contains(&server.id) == is_far);
        let servers: Vec<Point> = there.filter_map(|server| layout.at(Endpoint::Server(server.id))).collect();
        servers.first()?;
        let label = coasts::label(is_far, &servers, layout.scale).filter(|_| has_coasts);
        Some(Floor { outline: Outline::Around { servers, scale: layout.scale }, term, label })
    };
    [false, true].into_iter().filter_map(floor).collect()
}

pub(crate) fn paint(floor: &Floor, words: &Words) -> impl Iterator<Item = Shape> + use<> {
    let class = format!("floor {}", floor.term.map_or("dark".to_string(), term_class));
    let ground = match &floor.outline {
        Outline::Disc { middle, radius } => circle(&class, *radius).at(*middle),
        Outline::Around { servers, scale } => {
            let corners: Vec<String> =
                servers.iter().map(|at| format!("{},{}", units(at.x), units(at.y))).collect();
            let polygon = Shape::new("polygon").class(class).with("points", corners.join(" "));
            polygon.with("stroke-width", units(124.0 * scale))
        }
    };
    let label = floor.label.map(|(key, at)| text("coast", at.y, words.text(key)).with("x", units(at.x)));
    std::iter::once(ground).chain(label)
}
