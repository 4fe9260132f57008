//! The scissors on the links. One press cuts a link of the selected server, and red scissors repair a link or a wall.

use model::command::Command;
use model::frame::Frame;
use model::ids::{Endpoint, ServerId};

use super::canvas::Canvas;
use crate::cluster::partition::Wall;
use crate::cluster::{LinkKind, LinkShape, Scissors};

/// With more servers, scissors on working links would overlap. Those on cut links are always drawn.
const SERVERS_MAX: usize = 5;

/// The scissors stand at this fraction of a link.
pub(super) const ON_LINK: f64 = 0.5;
/// On a straight wall, they stand at one of these fractions, whichever is farther right.
const NEAR_WALL_START: f64 = 0.07;
const NEAR_WALL_END: f64 = 0.93;

/// A slide has scissors only while a server is selected.
pub(super) fn are_offered(canvas: &Canvas) -> bool {
    canvas.focus.can_act && (canvas.layout.playback.is_live() || canvas.selected_server().is_some())
}

pub(super) fn all<'a>(
    canvas: &Canvas,
    links: impl Iterator<Item = &'a LinkShape>,
    wall: Option<&Wall>,
) -> Vec<Scissors> {
    if !are_offered(canvas) {
        return Vec::new();
    }

    let mut scissors: Vec<Scissors> = links.filter_map(|link| on_link(canvas, link)).collect();
    if let Some(wall) = wall {
        scissors.extend(on_wall(canvas.frame, wall));
    }
    scissors
}

fn on_link(canvas: &Canvas, link: &LinkShape) -> Option<Scissors> {
    let (from, to) = link.between?;
    let at = link.route.at(ON_LINK);
    match link.kind {
        LinkKind::Severed => {
            Some(Scissors { at, repairs: true, commands: vec![Command::Heal { from, to, both: true }] })
        }
        LinkKind::Working if offers_cut(canvas, from, to) => {
            Some(Scissors { at, repairs: false, commands: vec![Command::Cut { from, to, both: true }] })
        }
        _ => None,
    }
}

fn offers_cut(canvas: &Canvas, one: ServerId, other: ServerId) -> bool {
    let has_room = !canvas.layout.is_upright && canvas.frame.servers.len() <= SERVERS_MAX;
    has_room && canvas.selected_server().is_some_and(|selected| selected == one || selected == other)
}

fn on_wall(frame: &Frame, wall: &Wall) -> Option<Scissors> {
    let at = match wall.routes[..] {
        [] => return None,
        [straight] if straight.start.x > straight.end.x => straight.at(NEAR_WALL_START),
        [straight] => straight.at(NEAR_WALL_END),
        // Several walls all start in the middle of the ring.
        [first, ..] => first.start,
    };
    Some(Scissors { at, repairs: true, commands: repair(frame, wall) })
}

/// Removes a wall, and leaves every other fault as it is.
fn repair(frame: &Frame, wall: &Wall) -> Vec<Command> {
    let mut heals = Vec::new();
    for link in &frame.links {
        if let Endpoint::Server(from) = link.from
            && let Endpoint::Server(to) = link.to
            && from < to
            && wall.is_between(from, to)
        {
            heals.push(Command::Heal { from, to, both: true });
        }
    }

    // A frame lists each direction of a faulty link, and one command heals both.
    // A link can also be held, and `HealAll` would release it.
    let is_only_fault = 2 * heals.len() == frame.links.len() && frame.links.iter().all(|link| !link.held);
    if is_only_fault { vec![Command::HealAll] } else { heals }
}
