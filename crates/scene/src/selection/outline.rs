//! Shows in any picture what the user has selected, has dropped, or is about to split.

use model::frame::{Frame, Link};
use model::ids::{Endpoint, ServerId};

use super::Selection;
use crate::Scene;
use crate::cluster::layout::Layout;
use crate::cluster::motion::{self, Moment};
use crate::cluster::{LinkKind, links};
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, path, path_shape, rounded_square};

/// Gives the selected server, message or link an outline, and a message its arrow.
pub fn outlined(mut scene: Scene, selected: Option<Selection>, layout: &Layout) -> Scene {
    let Some(selected) = selected else { return scene };
    for server in &mut scene.servers {
        server.is_selected = selected.server() == Some(server.id);
    }
    for shape in scene.packets.iter_mut().filter(|shape| selected.message() == Some(shape.packet.id)) {
        shape.symbol.insert(0, rounded_square("picked", Point::default(), 21.0, 13.0));
        let kind = if shape.packet.cut { ArrowKind::Dotted } else { ArrowKind::Solid };
        scene.arrows.push(Arrow { kind, path: shape.path.clone() });
    }
    if let Selection::Link(one, other) = selected
        && let Some(route) = layout.line(Endpoint::Server(one), Endpoint::Server(other))
    {
        scene.bands.extend(["tube", "tube lining"].map(|class| path_shape(class, &path(&route))));
    }
    scene
}

/// A dropped message has left the frame, so its cross stands where the previous scene has drawn it.
pub fn dropped(frame: &Frame, previous: &Scene, reduced_motion: bool) -> Vec<(u64, Point)> {
    let moment = Moment { now: previous.at, reduced_motion };
    let shapes = previous.packets.iter().filter(|shape| frame.dropped.contains(&shape.packet.id));
    let earlier = previous.dropped.iter().filter(|(id, _)| frame.dropped.contains(id)).copied();
    earlier.chain(shapes.map(|shape| (shape.packet.id, motion::position(shape, moment)))).collect()
}

/// The walls between these groups or, where no straight wall separates them, the links that would be cut.
pub fn planned_split(frame: &Frame, layout: &Layout, group_of: &[(ServerId, usize)]) -> Vec<Shape> {
    let mut cuts = Vec::new();
    for (from, group) in group_of {
        for (to, _) in group_of.iter().filter(|(_, other)| other != group) {
            cuts.push(Link {
                from: Endpoint::Server(*from),
                to: Endpoint::Server(*to),
                cut: true,
                held: false,
            });
        }
    }
    let split = Frame { links: cuts, ..frame.clone() };
    let walls = links(&split, layout).into_iter().filter(|link| link.kind == LinkKind::Wall);
    let shapes: Vec<Shape> = walls.map(|wall| path_shape("drawn-wall", &path(&wall.route))).collect();
    if !shapes.is_empty() && group_of.iter().all(|(id, _)| !crate::queries::is_isolated(&split, *id)) {
        return shapes;
    }
    let routes = split
        .links
        .iter()
        .filter(|link| link.from < link.to)
        .filter_map(|link| layout.line(link.from, link.to));
    routes.map(|route| path_shape("link cut", &path(&route))).collect()
}
