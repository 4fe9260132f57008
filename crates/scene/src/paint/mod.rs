//! Turns a scene into SVG shapes. The live stage calls the function for each layer separately, and `picture` combines
//! all layers into a still picture.

pub mod moving;

use model::frame::{Entry, Server};
use model::words::Words;

use crate::Scene;
use crate::cluster::server_paint::{server, server_class};
use crate::cluster::{LinkKind, LinkShape, customer, floor, motion};
use crate::graphics::arrow::Arrow;
use crate::graphics::geometry::Route;
use crate::graphics::shape::{Shape, group, path, path_shape, term_class, translate, units};
use crate::story_view::lesson_pictures::machines;
use crate::story_view::{center, operation_timeline, strip};

pub fn floors(scene: &Scene, words: &Words) -> Vec<Shape> {
    scene.floors.iter().flat_map(|shape| floor::paint(shape, words)).chain(scene.bands.clone()).collect()
}

/// The term or the books in the centre of the ring, the counts, the names of parts, the front of a lesson's picture,
/// and the scissors.
pub fn counts(scene: &Scene, words: &Words) -> Vec<Shape> {
    let notes = scene.notes.iter().map(|note| note.paint(words));
    let crosses = scene.dropped.iter().map(|(_, at)| path_shape("cross", "M-8 -8 L8 8 M8 -8 L-8 8").at(*at));
    let scissors = scene.scissors.iter().map(|scissors| scissors.paint(words));
    scene
        .center
        .iter()
        .map(|shape| center::paint(shape, words))
        .chain(notes)
        .chain(scene.books.iter().map(|card| card.paint(words)))
        .chain(scene.lesson_picture.iter().filter_map(|picture| picture.paint_front(words)))
        .chain(crosses)
        .chain(scissors)
        .collect()
}

/// Draws what lies on the floor: the strips, the goods and the arrows of requests, or a lesson's own picture, the
/// timeline of two operations, or the boxes of the roles.
pub fn props(scene: &Scene, words: &Words) -> Vec<Shape> {
    let strips =
        scene.strips.iter().map(|it| strip::paint(it, words)).chain(scene.arrows.iter().map(Arrow::shape));
    let lesson_picture = scene.lesson_picture.iter().map(|lesson_picture| lesson_picture.paint(words));
    let operations = scene.operations.iter().map(|timeline| operation_timeline::paint(timeline, words));
    let goods =
        scene.shelves.iter().map(|it| it.paint(words)).chain(scene.prices.iter().map(|it| it.paint(words)));
    let roles = scene.roles.iter().map(|diagram| diagram.paint(words));
    strips.chain(goods).chain(lesson_picture).chain(operations).chain(roles).collect()
}

pub fn customers(scene: &Scene, words: &Words) -> Vec<Shape> {
    scene.clients.iter().map(|shape| customer::paint(shape, words)).collect()
}

/// All links, with their walls and gates.
pub fn links(scene: &Scene, _: &Words) -> Vec<Shape> {
    let scale = scene.servers.first().map_or(1.0, |server| server.scale.min(1.0));
    scene
        .links
        .iter()
        .flat_map(|shape| link(shape, scale))
        .chain(scene.links.iter().filter_map(link_hit_area))
        .collect()
}

/// A broad invisible line over a link between servers, which makes it easier to click.
fn link_hit_area(link: &LinkShape) -> Option<Shape> {
    let (one, other) = link.between?;
    Some(path_shape("reach", &path(&link.route)).with("data-link", format!("{one} {other}")))
}

/// A wall or a gate has this `scale`.
fn link(link: &LinkShape, scale: f64) -> Vec<Shape> {
    let line = |class: &str| path_shape(class, &path(&link.route));
    match link.kind {
        LinkKind::Working => Vec::new(),
        LinkKind::Wall => vec![line("drawn-wall")],
        LinkKind::Cut => {
            let bricks = "M-4 -15 H4 V15 H-4 Z M-4 -5 H4 M-4 5 H4 M0 -15 V-5 M0 5 V15";
            vec![line("link cut"), barrier("wall", &link.route, motion::WALL, scale, bricks)]
        }
        LinkKind::Severed => vec![line("link cut")],
        LinkKind::Held | LinkKind::Queue => {
            let gate = if link.kind == LinkKind::Held { motion::GATE } else { motion::QUEUE_GATE };
            vec![line("link held"), barrier("gate", &link.route, gate, scale, "M-3 -10 V10 M3 -10 V10")]
        }
    }
}

/// A wall or a gate across a route, at this fraction of it.
fn barrier(class: &str, route: &Route, fraction: f64, scale: f64, data: &str) -> Shape {
    let transform = format!(
        "{} rotate({}) scale({scale:.2})",
        translate(route.at(fraction)),
        units(route.heading(fraction))
    );
    path_shape(class, data).with("transform", transform)
}

/// The position of the timers and the messages among the layers of a [`picture`].
pub const MOVING_LAYER: usize = 5;

/// The complete still picture. Later groups are drawn on top of earlier ones.
pub fn picture(scene: &Scene, words: &Words) -> Vec<Shape> {
    let servers =
        scene.servers.iter().map(|shape| group(&server_class(shape), server(shape, words)).at(shape.at));
    let below: [Shape; MOVING_LAYER] = [
        group("floors", floors(scene, words)),
        group("props", props(scene, words)),
        group("machines", machines::paint(scene, words)),
        group("links", links(scene, words)),
        group("state", scene.overlay.clone()),
    ];
    let above = [
        group("counts", counts(scene, words)),
        group("servers", servers.collect()),
        group("clients", customers(scene, words)),
    ];
    below.into_iter().chain([moving::still(scene, words)]).chain(above).collect()
}

/// The CSS classes of a log entry: its term, and whether it is committed and durable on this
/// server.
pub fn entry_class(server: &Server, entry: &Entry) -> String {
    let certainty = if entry.index <= server.commit_index { "committed" } else { "uncommitted" };
    let durable = if entry.index <= server.durable_index { "" } else { " not-durable" };
    format!("entry {} {certainty}{durable}", term_class(entry.term))
}
