//! The picture with the logs: the ring of servers with the customers in its corner, and beside or below it each server's
//! log and reply cache. The Raft view draws it in the terms of the paper, and the sandbox's Story view with faces and
//! purchases.
//!
//! A picture is made in three steps:
//!
//! 1. [`RaftLayout`] divides the space. The page keeps it until the space, the servers or the customers change.
//! 2. [`Canvas`] adds what all parts share in one frame, such as the columns of the logs.
//! 3. Each part lays out its own rectangles, points and labels, and then paints them.
//!
//! Lengths are in units of the view box, in which ordinary type is 16 high. The view keeps no state, and yields a
//! [`Scene`] as the Story view does.

// The division of the space.
mod curves;
mod lanes;
mod layout;
mod ring_place;
mod seats;
mod table;
mod viewport;

// The shared context for drawing one frame.
mod canvas;
mod columns;
mod entries;
mod folding;

// The ring and its corners.
mod clients;
mod counts;
mod network;
mod remote;
mod scissors;
mod servers;

// The table.
mod balances;
mod headings;
mod highlights;
mod legend;
mod logs;
mod marks;
mod notes;
mod removed;
pub(crate) mod reply_caches;
mod tiles;

// The messages.
mod arrows;
mod messages;
mod name_places;
mod named_message;
mod paths;
mod stops;

// The few marks of a slide.
mod slide;

// Pictures that do not move.
mod slide_text;
mod still;

use model::frame::Frame;
use model::words::Words;

use crate::Scene;
use crate::cluster::twins;
use crate::graphics::shape::{Shape, group};
use crate::role_diagram::Orientation;
use crate::slide::panels::Figure;
use crate::state_machines;
use arrows::NamedArrow;
use canvas::Canvas;
pub use canvas::Focus;
use counts::Counts;
pub use layout::RaftLayout;
use legend::Legend;
use network::Network;
pub use seats::{Seat, seated};
pub use slide_text::PICTURE_TOP;
pub use still::{description, picture, still, thumbnail};
pub use viewport::{Playback, Viewport};

pub fn draw(frame: &Frame, layout: &RaftLayout, focus: Focus, words: &Words) -> Scene {
    let orientation = Orientation::fitting(layout.stage.width, layout.stage.height);
    match layout.panels.figure {
        Some(Figure::Roles) => return Scene::of_roles(frame, orientation, focus.is_explained),
        Some(Figure::State) => return state_machines::draw(frame, orientation, words),
        None => {}
    }

    let canvas = &Canvas::new(frame, layout, focus, words);
    let servers = servers::shapes(canvas);
    let network = Network::new(canvas);
    let packets = twins::lined_up(messages::packets(canvas, &network.links));

    let arrows = if layout.playback.is_slide() {
        slide::arrows::of_step(canvas, &network.links)
    } else {
        arrows::of_step(canvas)
    };
    let names = name_places::draw(canvas, &arrows, &packets);
    let mut paths = messages::trails(canvas, &packets);
    paths.extend(arrows.iter().flat_map(NamedArrow::paint));

    let counts = if canvas.marks.tallies { slide::tallies::draw(canvas) } else { counts_and_legend(canvas) };
    let caches = if layout.has_balances { balances::draw(canvas) } else { reply_caches::draw(canvas) };

    // Later groups cover earlier ones.
    let overlay = vec![
        group("", highlights::draw(canvas)),
        group("paths", paths),
        group("logs", logs::draw(canvas)),
        group("notes", Vec::from_iter(notes::beside_ring(canvas))),
        group("caches", caches),
        group("requesters", clients::draw(canvas)),
        group("", servers::cited_timers(canvas, &servers)),
        group("counts", counts),
    ];

    let Network { floors, bands, mut links, revealed_cuts, scissors } = network;
    links.extend(revealed_cuts);
    Scene {
        floors,
        bands,
        links,
        scissors,
        servers,
        packets,
        names,
        overlay,
        ..Scene::empty(frame, &layout.stage)
    }
}

fn counts_and_legend(canvas: &Canvas) -> Vec<Shape> {
    let legend = Legend::new(canvas);
    let counts = Counts::new(canvas, legend.width_needed());
    let mut shapes = counts.paint();
    shapes.extend(legend.draw(canvas, counts.left_in_footer()));
    shapes
}
