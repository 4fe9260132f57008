//! The picture of the paper's Figure 4 follows random runs of three servers. The test reads the finished shapes.

use std::collections::BTreeSet;

use model::command::Command;
use model::frame::{Frame, Role, Server, Stride};
use model::ids::ServerId;
use model::rules::PAPER;
use model::time::Time;
use model::wire::{Start, ToWorker};
use scene::graphics::geometry::Point;
use scene::graphics::shape::{Content, Shape};
use scene::role_diagram::Orientation;
use scene::{Scene, paint};
use search::Rng;
use tests::{World, sample_size, words};

use crate::support::random_input::pick;

fn attribute<'a>(shape: &'a Shape, name: &str) -> &'a str {
    shape.attributes.iter().find(|(key, _)| *key == name).map_or("", |(_, value)| value)
}

fn children(shape: &Shape) -> &[Shape] {
    if let Content::Shapes(shapes) = &shape.content { shapes } else { &[] }
}

fn text(shape: &Shape) -> Option<&str> {
    if let Content::Text(text) = &shape.content { Some(text) } else { None }
}

/// The name that follows the box around this point.
fn box_at(diagram: &Shape, at: Point) -> &str {
    let contains = |shape: &Shape| {
        let [x, y, width, height] =
            ["x", "y", "width", "height"].map(|name| attribute(shape, name).parse().unwrap_or(0.0));
        (x..x + width).contains(&at.x) && (y..y + height).contains(&at.y)
    };
    let mut from_box = children(diagram).iter().skip_while(|shape| !contains(shape));
    from_box.nth(1).and_then(text).expect("a box with a name")
}

/// The label of the lit arrow that names this server, without the servers.
fn lit_label(diagram: &Shape, server: ServerId) -> Option<String> {
    let lit = children(diagram).iter().filter(|shape| attribute(shape, "class") == "transition lit");
    let mut labels = lit.map(|arrow| Vec::from_iter(children(arrow).iter().filter_map(text)).join(" "));
    let label = labels.find(|label| label.contains(&server.to_string()))?;
    Some(label.rsplit(char::is_uppercase).next()?.trim().to_string())
}

/// The arrow of Figure 4 between two states of a server, judged by its roles and terms alone.
fn arrow_between(old: &Server, new: &Server) -> Option<&'static str> {
    let has_newer_term = new.term > old.term;
    match (old.role, new.role) {
        (Role::Down, Role::Follower) => Some("starts"),
        (Role::Follower | Role::PreCandidate, Role::Candidate) => Some("times out"),
        (Role::Candidate, Role::Candidate) if has_newer_term => Some("times out again"),
        (Role::Candidate, Role::Leader) => Some("wins a majority"),
        (Role::Candidate, Role::Follower) => Some("hears of a leader or a newer term"),
        (Role::Leader, Role::Follower) if has_newer_term => Some("hears of a newer term"),
        _ => None,
    }
}

fn fault(rng: &mut Rng, frame: &Frame) -> Command {
    let ids: Vec<ServerId> = frame.server_ids().collect();
    let server = pick(rng, &ids);
    let others = ids.into_iter().filter(|id| *id != server).collect();
    let split = Command::Partition { groups: vec![vec![server], others], customers: None };
    let toggle = if frame.is_down(server) { Command::Restart { server } } else { Command::Crash { server } };
    pick(rng, &[toggle, split, Command::HealAll, Command::TimeOut { server }])
}

#[test]
fn each_server_is_in_the_box_of_its_role_and_lights_the_arrow_that_it_took() {
    let words = words("en");
    let mut seen = BTreeSet::new();
    for seed in 0..sample_size(12, 200) {
        let rules = if seed % 2 == 0 { PAPER.into() } else { Vec::new() };
        let orientation = if seed % 4 < 2 { Orientation::Wide } else { Orientation::Upright };
        let mut world =
            World::start(Start { seed, servers: Some(3), rules, at: Time::ZERO, ..Start::default() });
        let mut rng = Rng::new(seed, 0);
        let mut before = world.frame();
        for nth in 1..300 {
            let frame = if nth % 20 == 0 && world.try_act(fault(&mut rng, &before)).is_ok() {
                world.frame()
            } else {
                world.ask(ToWorker::Step(Stride::Line)).frame
            };
            let scene = Scene::of_roles(&frame, orientation, true);
            let diagram = &paint::props(&scene, &words)[0];
            let is_new_step = frame.step.as_ref().is_some_and(|it| it.line.event_number > before.event_count);

            for ((old, new), shape) in before.servers.iter().zip(&frame.servers).zip(&scene.servers) {
                let context =
                    format!("seed {seed}, {:?}: {} from {:?} to {:?}", frame.at, new.id, old.role, new.role);
                let name = match new.role {
                    Role::Leader => "Leader",
                    Role::Candidate => "Candidate",
                    _ => "Follower",
                };
                assert_eq!(box_at(diagram, shape.at), name, "{context}");
                if is_new_step {
                    let arrow = arrow_between(old, new);
                    assert_eq!(lit_label(diagram, new.id).as_deref(), arrow, "{context}");
                    if old.role == Role::Leader && new.role == Role::Follower && arrow.is_none() {
                        seen.insert("check-quorum");
                    }
                    seen.extend(arrow);
                }
            }
            before = frame;
        }
    }
    assert_eq!(seen.len(), 7, "the runs take all six arrows, and lose a leader by check-quorum: {seen:?}");
}
