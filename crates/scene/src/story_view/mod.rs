//! The Story view, which shows what happens to the customers. [`draw`] turns a frame and a layout into a
//! [`Scene`]. The modules here build the parts that only this view has; the rest is in [`crate::cluster`].

pub mod books;
pub(crate) mod center;
mod description;
mod emphasis;
pub mod episode_notes;
pub(crate) mod evidence;
pub mod goods;
pub mod heartbeat_name;
mod layout;
pub mod lesson_pictures;
mod messages;
pub(crate) mod operation_timeline;
pub mod piles;
mod ring;
pub(crate) mod strip;

use model::frame::Frame;

use crate::Scene;
use crate::cluster::customer::{self, ClientShape};
use crate::cluster::layout::Layout;
use crate::cluster::{ServerShape, server_shape, twins};
pub use center::Center;
pub use description::describe_story;
use episode_notes::Note;
use lesson_pictures::{LessonPainter, PAINTER};
use operation_timeline::OperationTimeline;
pub use strip::{Cell, Strip};

/// Builds the scene for a frame at which the run rests.
pub fn draw_at_rest(frame: &Frame, layout: &Layout) -> Scene {
    at_rest(draw(frame, layout), frame, layout)
}

/// Takes the routine messages out of a scene, and pulls the others apart.
pub fn at_rest(mut scene: Scene, frame: &Frame, layout: &Layout) -> Scene {
    scene.packets.retain(|shape| !messages::is_routine(frame, layout, &shape.packet));
    if messages::is_at_stop(frame)
        && let Some(picture) = &mut scene.lesson_picture
    {
        picture.come_to_rest();
    }
    for note in &mut scene.notes {
        if let Note::Heartbeats(name) = note {
            name.come_to_rest(frame, layout);
        }
    }
    Scene { packets: piles::pulled_apart(&scene), ..scene }
}

/// Chooses the picture for a frame, which builds its scene from the shared parts that it needs.
pub fn draw(frame: &Frame, layout: &Layout) -> Scene {
    draw_with(Some(&PAINTER), frame, layout)
}

/// The same for a page that may not have loaded the lessons' pictures.
pub fn draw_with(painter: Option<&LessonPainter>, frame: &Frame, layout: &Layout) -> Scene {
    if let Some(pair) = frame.operations.clone() {
        let operations = Some(OperationTimeline { pair, area: layout.below_customers() });
        return Scene { operations, clients: customers(frame, layout), ..Scene::empty(frame, layout) };
    }
    let of_lesson = painter.and_then(|painter| (painter.draw)(frame, layout));
    let scene = of_lesson.unwrap_or_else(|| ring::draw(frame, layout));
    Scene { packets: twins::lined_up(scene.packets), ..scene }
}

fn customers(frame: &Frame, layout: &Layout) -> Vec<ClientShape> {
    frame.clients.iter().filter_map(|client| customer::shape(frame, client, layout)).collect()
}

fn servers(frame: &Frame, layout: &Layout) -> Vec<ServerShape> {
    let mut servers: Vec<ServerShape> = Vec::new();
    for mut server in frame.servers.iter().filter_map(|server| server_shape(frame, server, layout)) {
        // A small ring has room for each disputed balance only once.
        if !layout.has_room_inside() && servers.iter().any(|earlier| earlier.speech == server.speech) {
            server.speech = None;
        }
        servers.push(server);
    }
    servers
}
