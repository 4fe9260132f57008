//! A common interface to the stage elements that take focus and have a menu: the servers of a cluster,
//! and the machines of lessons 1 and 2. It lets the page render and navigate both with the same code.

use model::frame::Frame;
use model::ids::ServerId;
use model::words::Words;

use crate::Scene;
use crate::cluster::{ServerShape, labels, server_paint};
use crate::graphics::geometry::Point;
use crate::graphics::shape::Shape;
use crate::story_view::lesson_pictures::machines::MachineShape;
use crate::text::machines;

#[derive(Clone, Debug, PartialEq)]
pub enum Target {
    Server(ServerShape),
    Machine(MachineShape),
}

/// The ids of all servers or machines, in their order on the stage.
pub fn ids(frame: &Frame) -> Vec<ServerId> {
    let (servers, hosts) = (frame.servers.iter(), frame.hosts.iter());
    servers.map(|server| server.id).chain(hosts.map(|host| host.id)).collect()
}

/// The id that is `offset` positions after `id`, wrapping around at both ends. `None` if `ids` does not
/// contain `id`.
pub fn neighbour(ids: &[ServerId], id: ServerId, offset: isize) -> Option<ServerId> {
    let here = ids.iter().position(|other| *other == id)? as isize;
    ids.get((here + offset).rem_euclid(ids.len() as isize) as usize).copied()
}

impl Target {
    /// Finds a server or machine. `None` if the scene does not contain it.
    pub fn find(scene: &Scene, id: ServerId) -> Option<Target> {
        let server = scene.servers.iter().find(|server| server.id == id);
        let machine = || scene.machines.iter().find(|machine| machine.host.id == id);
        server.cloned().map(Target::Server).or_else(|| machine().cloned().map(Target::Machine))
    }

    /// The centre of the element.
    pub fn at(&self) -> Point {
        match self {
            Target::Server(server) => server.at,
            Target::Machine(machine) => machine.at,
        }
    }

    /// The CSS class of the element's group.
    pub fn class(&self) -> String {
        match self {
            Target::Server(server) => server_paint::server_class(server),
            Target::Machine(machine) => machine.class(),
        }
    }

    /// The description for screen readers.
    pub fn name(&self, words: &Words) -> String {
        match self {
            Target::Server(server) => labels::server(server, words),
            Target::Machine(machine) => machines::name(&machine.host, words),
        }
    }

    /// The contents of the element's group, with its centre at the origin.
    pub fn shapes(&self, words: &Words) -> Vec<Shape> {
        match self {
            Target::Server(server) => server_paint::server(server, words),
            Target::Machine(machine) => machine.shapes(words),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::layout::{Form, Layout};
    use crate::cluster::tests;
    use crate::story_view::draw;

    #[test]
    fn arrow_navigation_wraps_and_visits_every_target() {
        for frame in [tests::frame(), tests::web_servers()] {
            let (ids, scene) = (ids(&frame), draw(&frame, &Layout::of(&frame, Form::Wide)));
            assert_eq!(neighbour(&ids, ids[0], -1), ids.last().copied());
            let mut round = vec![ids[0]];
            round.extend((1..ids.len()).filter_map(|nth| neighbour(&ids, ids[nth - 1], 1)));
            assert_eq!(round, ids);
            assert!(ids.iter().all(|id| Target::find(&scene, *id).is_some()));
        }
        assert_eq!(neighbour(&[], ServerId::SINGLE, 1), None);
    }
}
