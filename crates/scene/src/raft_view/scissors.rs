//! The scissors on the links. One press cuts a link of the selected server, and red scissors repair a link or a wall.

use model::command::Command;
use model::frame::Frame;
use model::ids::Endpoint;
use model::words::Words;

use super::canvas::Canvas;
use super::network::has_scissors;
use crate::cluster::partition::{self, Wall};
use crate::cluster::{LinkKind, LinkShape, is_cut};
use crate::graphics::geometry::Point;
use crate::graphics::icons;
use crate::graphics::shape::{Shape, circle, group, path_shape};

/// A larger ring has no room for scissors on working links.
const SERVERS_MAX: usize = 5;

#[derive(Clone, Debug, PartialEq)]
pub struct Scissors {
    pub at: Point,
    pub repairs: bool,
    pub commands: Vec<Command>,
}

impl Scissors {
    pub const RADIUS: f64 = 15.0;

    pub(crate) fn paint(&self, words: &Words) -> Shape {
        let (class, key) =
            if self.repairs { ("scissors repairs", "button.heal") } else { ("scissors", "button.cut") };
        let icon =
            path_shape("", icons::button("scissors")).with("transform", "scale(0.8) translate(-12 -12)");
        group(class, vec![Shape::new("title").with_text(words.text(key)), circle("", Scissors::RADIUS), icon])
            .at(self.at)
    }
}

pub fn all(canvas: &Canvas, links: &[LinkShape]) -> Vec<Scissors> {
    let Canvas { frame, layout, .. } = *canvas;
    if !has_scissors(canvas) {
        return Vec::new();
    }
    let cuts_from =
        canvas.selected_server().filter(|_| !layout.is_upright && frame.servers.len() <= SERVERS_MAX);
    let on_link = |link: &LinkShape| {
        let (from, to) = link.between?;
        let (repairs, command) = match link.kind {
            LinkKind::Severed => (true, Command::Heal { from, to, both: true }),
            LinkKind::Working if [from, to].contains(&cuts_from?) => {
                (false, Command::Cut { from, to, both: true })
            }
            _ => return None,
        };
        Some(Scissors { at: link.route.at(0.5), repairs, commands: vec![command] })
    };
    let on_wall = partition::wall(frame, &layout.stage).and_then(|wall| {
        let at = match wall.routes[..] {
            [route] => route.at(if route.start.x > route.end.x { 0.07 } else { 0.93 }),
            _ => wall.routes.first()?.start,
        };
        Some(Scissors { at, repairs: true, commands: repair(frame, &wall) })
    });
    links.iter().filter_map(on_link).chain(on_wall).collect()
}

/// The cut links of the selected server that the picture otherwise leaves out, because one end is isolated or down.
pub fn hidden_cuts(canvas: &Canvas, links: &[LinkShape]) -> Vec<LinkShape> {
    let Canvas { frame, layout, .. } = *canvas;
    let Some(id) = canvas.selected_server().filter(|_| has_scissors(canvas)) else { return Vec::new() };
    let wall = partition::wall(frame, &layout.stage);
    let link = |other| {
        let (one, other) = (id.min(other), id.max(other));
        let between = Some((one, other));
        let is_shown = links.iter().any(|link| link.between == between)
            || wall.as_ref().is_some_and(|wall| wall.is_between(one, other));
        let route = layout.stage.line(Endpoint::Server(one), Endpoint::Server(other))?;
        (is_cut(frame, one, other) && !is_shown).then_some(LinkShape {
            kind: LinkKind::Severed,
            route,
            between,
        })
    };
    frame.servers.iter().filter_map(|server| link(server.id)).collect()
}

/// Removes a wall, and leaves every other fault as it is.
fn repair(frame: &Frame, wall: &Wall) -> Vec<Command> {
    let mut heals = Vec::new();
    for link in &frame.links {
        if let (Endpoint::Server(from), Endpoint::Server(to)) = (link.from, link.to)
            && from < to
            && wall.is_between(from, to)
        {
            heals.push(Command::Heal { from, to, both: true });
        }
    }
    let is_only_fault = 2 * heals.len() == frame.links.len() && frame.links.iter().all(|link| !link.held);
    if is_only_fault { vec![Command::HealAll] } else { heals }
}
