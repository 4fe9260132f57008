//! The network on the ring: its floor, and the links between the servers.

use model::frame::Role;
use model::ids::ServerId;

use super::canvas::Canvas;
use super::scissors;
use super::seats::Seat;
use super::{paths, remote};
use crate::cluster::Scissors;
use crate::cluster::partition::{self, Wall};
use crate::cluster::{self, Floor, LinkKind, LinkShape, LinkStyle, floor};
use crate::graphics::geometry::{Point, Rect, Route, fractions};
use crate::graphics::shape::{Shape, path, path_shape};

/// Empty in a picture without the ring.
#[derive(Default)]
pub(super) struct Network {
    pub floors: Vec<Floor>,
    /// The background layer: the band of a remote region, and the wires of working links.
    pub bands: Vec<Shape>,
    pub links: Vec<LinkShape>,
    /// The cut links that appear only while their server is selected. Messages do not stop at them.
    pub revealed_cuts: Vec<LinkShape>,
    pub scissors: Vec<Scissors>,
}

impl Network {
    pub(super) fn new(canvas: &Canvas) -> Network {
        if !canvas.layout.panels.ring {
            return Network::default();
        }

        let wall = partition::wall(canvas.frame, &canvas.layout.stage);
        let mut links = links(canvas);
        let revealed_cuts = revealed_cuts(canvas, &links, wall.as_ref());
        let scissors = scissors::all(canvas, links.iter().chain(&revealed_cuts), wall.as_ref());

        let mut bands = remote::draw(canvas);
        bands.extend(links.iter().filter_map(|link| wire(canvas, link)));

        let mut floors = floors(canvas, wall.as_ref());
        if !canvas.marks.floor_terms {
            for floor in &mut floors {
                floor.term = None;
            }
        }
        if canvas.marks.short_wall {
            for link in links.iter_mut().filter(|link| link.kind == LinkKind::Wall) {
                link.route = clear_of_texts(canvas, link.route);
            }
        }
        Network { floors, bands, links, revealed_cuts, scissors }
    }
}

fn links(canvas: &Canvas) -> Vec<LinkShape> {
    let Canvas { frame, layout, .. } = canvas;
    let style = LinkStyle { has_queues: true, has_scissors: scissors::are_offered(canvas) };
    let mut links = cluster::styled_links(frame, &layout.stage, style);

    // The stage has only the servers. A customer's faulty link follows his lane.
    for fault in &frame.links {
        if let Some(route) = paths::lane(canvas, fault.from, fault.to) {
            let kind = if fault.cut { LinkKind::Cut } else { LinkKind::Queue };
            links.push(LinkShape { kind, route, between: None });
        }
    }
    links
}

/// The cut links of the selected server that the picture otherwise leaves out, because one end is isolated or down.
fn revealed_cuts(canvas: &Canvas, shown: &[LinkShape], wall: Option<&Wall>) -> Vec<LinkShape> {
    let Some(selected) = canvas.selected_server() else { return Vec::new() };
    if !scissors::are_offered(canvas) {
        return Vec::new();
    }

    let mut cuts = Vec::new();
    for server in &canvas.frame.servers {
        let lower = selected.min(server.id);
        let higher = selected.max(server.id);
        let has_link = shown.iter().any(|link| link.between == Some((lower, higher)));
        let has_wall = wall.is_some_and(|wall| wall.is_between(lower, higher));
        if canvas.frame.is_cut(lower, higher) && !has_link && !has_wall {
            cuts.extend(LinkShape::undirected(LinkKind::Severed, lower, higher, &canvas.layout.stage));
        }
    }
    cuts
}

/// Shortens a wall whose ends would cross a customer's name or the table's headings, as on a phone.
fn clear_of_texts(canvas: &Canvas, wall: Route) -> Route {
    const PIECES: u8 = 32;
    const CLEARANCE: f64 = 4.0;

    let mut texts: Vec<Rect> = canvas.layout.seats.iter().filter_map(Seat::text_area).collect();
    if canvas.layout.is_upright && canvas.layout.panels.has_rows() {
        texts.push(canvas.layout.table.area());
    }

    let points: Vec<Point> = fractions(PIECES).map(|fraction| wall.at(fraction)).collect();
    let stretches = points.split(|at| texts.iter().any(|text| text.distance(*at) < CLEARANCE));
    match stretches.max_by_key(|stretch| stretch.len()) {
        Some(longest @ [start, .., end]) if longest.len() < points.len() => Route::straight(*start, *end),
        _ => wall,
    }
}

/// A single straight wall divides the floor in two.
fn floors(canvas: &Canvas, wall: Option<&Wall>) -> Vec<Floor> {
    let stage = &canvas.layout.stage;
    if let Some(wall) = wall
        && let [route] = wall.routes[..]
        && let Some(ring) = stage.ring
    {
        return floor::sides(canvas.frame, ring, route);
    }
    cluster::floors(canvas.frame, stage)
}

/// A working link is drawn if it belongs to the selected server. Without a selection, a live run shows those of each
/// leader and candidate, but paler.
fn wire(canvas: &Canvas, link: &LinkShape) -> Option<Shape> {
    if link.kind != LinkKind::Working {
        return None;
    }

    let (one, other) = link.between?;
    let has_leader_or_candidate =
        is_leader_or_candidate(canvas, one) || is_leader_or_candidate(canvas, other);
    let class = match canvas.selected_server() {
        Some(selected) if selected == one || selected == other => "wire shown",
        None if canvas.layout.playback.is_live() && has_leader_or_candidate => "wire",
        _ => return None,
    };
    Some(path_shape(class, &path(&link.route)))
}

fn is_leader_or_candidate(canvas: &Canvas, id: ServerId) -> bool {
    canvas
        .frame
        .servers
        .iter()
        .any(|server| server.id == id && matches!(server.role, Role::Leader | Role::Candidate))
}
