//! A customer, his messages and their arrows.

use std::f64::consts::PI;

use model::frame::{MessageKind, Packet};
use model::ids::Endpoint;
use scene::cluster::motion::{self, Moment};
use scene::graphics::geometry::{fractions, length};

use super::*;
use crate::support::legibility::{attribute, layout_of, points_of, texts_of, with_class};

/// The pictures of a slide at 1280 by 720 and at 1024 by 768.
const WIDE: Point = Point::new(1_216.0, 510.0);
const TALL: Point = Point::new(972.0, 600.0);
const PHONE: Point = Point::new(374.0, 520.0);

/// A run in which Cheolsu has bought a sword.
fn shop(servers: u8, leader: ServerId) -> World {
    let options = [("customers", 1), ("stock", 100), ("money", 1_000_000)];
    let options = options.map(|(name, value)| (name.to_string(), value)).to_vec();
    let mut world = World::start(Start { servers: Some(servers), options, ..Start::default() });
    world.act(Command::TimeOut { server: leader });
    world.until_led();
    world.buy();
    world.until_answered(1);
    world
}

/// The step in which a retry meets the reply cache, for each leader of a cluster.
fn cache_hits(servers: u8) -> impl Iterator<Item = (String, Frame)> {
    ServerId::all(servers).map(move |leader| {
        let mut world = shop(servers, leader);
        world.ask(ToWorker::Press(vec![Command::Retry { client: tests::CHEOLSU }]));
        let mut steps = (0..50).map(|_| world.ask(ToWorker::Step(Stride::Line)).frame);
        let hit = steps.find(|frame| frame.packets.iter().any(|packet| packet.is_saved));
        (format!("{leader} of {servers}"), hit.expect("a cache hit"))
    })
}

fn slide_layout(frame: &Frame, size: Point, panels: &str) -> RaftLayout {
    RaftLayout::new(frame, Viewport::of_still(size.x, size.y, Panels::parse(panels).unwrap()))
}

/// The paths of the request and of the reply.
fn both_arrows(scene: &Scene) -> [Vec<Point>; 2] {
    let paths: Vec<_> = with_class(&scene.overlay, "shaft").into_iter().map(points_of).collect();
    paths.try_into().expect("two arrows")
}

fn distance(path: &[Point], to: Point) -> f64 {
    fractions(200).map(|fraction| along(path, fraction).distance(to)).fold(f64::INFINITY, f64::min)
}

/// How far a walk through three points turns at the second, in radians.
fn turn(from: Point, via: Point, to: Point) -> f64 {
    from.direction_to(via).dot(via.direction_to(to)).min(1.0).acos()
}

fn has_corner(path: &[Point]) -> bool {
    path.windows(3).any(|points| turn(points[0], points[1], points[2]) > PI / 6.0)
}

fn points_at(path: &[Point], target: Point) -> bool {
    turn(path[path.len() - 2], path[path.len() - 1], target) < PI / 4.0
}

#[test]
fn a_request_and_its_reply_are_two_smooth_arrows_that_reach_the_customer() {
    let mut faults = Vec::new();
    for (cast, hit) in (1..=9).flat_map(cache_hits) {
        for size in [WIDE, TALL, PHONE] {
            for panels in ["ring-logs-caches", "logs-caches"] {
                let layout = slide_layout(&hit, size, panels);
                let [request, reply] =
                    both_arrows(&ring_and_logs::draw(&hit, &layout, Focus::default(), &LANGUAGES[0]));
                let seat = ring_and_logs::seated(&hit, &layout)[0].1.area;
                let face = Point::new(seat.left + seat.height / 2.0, seat.center().y);

                let checks = [
                    ("a corner", has_corner(&request) || has_corner(&reply)),
                    ("merged", request.iter().any(|at| distance(&reply, *at) < 12.0)),
                    ("a stub", length(&request).min(length(&reply)) < 18.0),
                    ("far away", seat.distance(request[0]).max(seat.distance(along(&reply, 1.0))) > 32.0),
                    ("pointing past", !points_at(&reply, face) && !points_at(&reply, seat.center())),
                ];
                for (fault, _) in checks.iter().filter(|(_, is_found)| *is_found) {
                    faults.push(format!("{cast}, {panels} in {}: {fault}", size.x));
                }
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn no_lane_of_any_customer_crosses_a_text() {
    let findings = Findings::default();
    for (servers, customers) in (1..=9).flat_map(|servers| [1, 2, 4].map(|customers| (servers, customers))) {
        let options = vec![("customers".to_string(), customers.into())];
        let mut world = World::start(Start { servers: Some(servers), options, ..Start::default() });
        world.until_led();
        for client in (1..=customers).map(ClientId::of_customer) {
            world.act(Command::buy(client, Item::MagicShield));
        }

        // Put a copy of each request on every lane of its customer.
        let frame = world.frame();
        let mut packets = Vec::new();
        for request in frame.packets.iter().filter(|packet| packet.kind == MessageKind::Request) {
            for server in ServerId::all(servers).map(Endpoint::Server) {
                packets.push(Packet { to: server, ..request.clone() });
                packets.push(Packet { from: server, to: request.from, ..request.clone() });
            }
        }
        assert!(!packets.is_empty());

        // A two-digit order makes the status as wide as the seat.
        let mut frame = Frame { packets, ..frame };
        for request in frame.clients.iter_mut().flat_map(|client| &mut client.requests) {
            request.number = 10;
        }
        for screen in SCREENS.into_iter().filter(|screen| matches!(screen, Screen::Raft(..))) {
            for words in LANGUAGES.iter() {
                findings.check_on(&frame, screen, words, &format!("{customers} customers"));
            }
        }
    }
    findings.assert_none();
}

#[test]
fn each_of_the_two_arrows_has_its_name_on_its_own_side_and_clear_of_the_receipt() {
    let slides = [(WIDE, "ring-logs-caches"), (TALL, "ring-logs-caches"), (WIDE, "logs-caches")];
    let mut faults = Vec::new();
    for (cast, hit) in [3, 5].into_iter().flat_map(cache_hits) {
        for (size, panels) in slides {
            for reduced_motion in [false, true] {
                let focus = Focus { is_explained: true, reduced_motion, ..Focus::default() };
                let scene =
                    ring_and_logs::draw(&hit, &slide_layout(&hit, size, panels), focus, &LANGUAGES[0]);
                let [request, reply] = both_arrows(&scene);
                let receipt =
                    scene.packets.iter().find(|shape| shape.packet.kind == MessageKind::Answer).unwrap();
                let receipt = motion::position(receipt, Moment { now: hit.at, reduced_motion });
                let paper = Rect::around(receipt, 28.0, 30.0);

                let names = texts_of(&scene.names);
                for (text, own, other) in [("retry #1", &request, &reply), ("bought", &reply, &request)] {
                    let is_clear = names.iter().any(|name| {
                        name.content == text
                            && distance(own, name.at) < distance(other, name.at)
                            && name.outline().all(|at| paper.distance(at) > 0.0)
                    });
                    // The turn to the server just below the customer has no room inside. His status names the retry.
                    let is_left_out = names.iter().all(|name| name.content != text);
                    let has_no_room =
                        cast == "E of 5" && size == WIDE && panels.contains("ring") && own == &request;
                    if is_left_out && has_no_room {
                        continue;
                    }
                    if !is_clear {
                        faults.push(format!(
                            "{cast}, {panels} in {}, reduced: {reduced_motion}: {text}",
                            size.x
                        ));
                    }
                }
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn the_story_views_reply_is_one_smooth_arrow_towards_the_customer() {
    let mut faults = Vec::new();
    for (cast, hit) in (2..=9).flat_map(cache_hits) {
        for form in [Form::Wide, Form::Narrow] {
            let scene = story_view::draw(&hit, &layout_of(&hit, form));
            let reply = &scene.arrows[0].path;
            let seat = scene.clients[0].seat;
            if has_corner(reply) {
                faults.push(format!("{cast}, {form:?}: a corner"));
            }
            if !points_at(reply, Point::new(seat.corner.x, seat.anchor.y)) {
                faults.push(format!("{cast}, {form:?}: pointing past"));
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn the_cross_of_a_lost_message_stays_upright() {
    use scene::graphics::arrow::{Arrow, ArrowKind};

    let arrow = Arrow { kind: ArrowKind::Missed, path: vec![Point::default(), Point::new(50.0, 50.0)] };
    assert_eq!(attribute(with_class(&[arrow.shape()], "tip")[0], "transform"), "translate(50 50)");
}

#[test]
fn a_customer_with_several_swords_has_their_count() {
    let mut world = shop(5, ServerId::new(0));
    world.buy();
    let frame = world.until_answered(2);

    for size in [Point::new(878.0, 532.0), WIDE, TALL, PHONE] {
        let layout = slide_layout(&frame, size, "ring-logs-caches");
        let scene = ring_and_logs::draw(
            &frame,
            &layout,
            Focus { is_story_view: true, ..Focus::default() },
            &LANGUAGES[0],
        );
        let customers = [with_class(&scene.overlay, "requesters")[0].clone()];
        let has_count = texts_of(&customers).iter().any(|text| text.content == "×2");
        assert_eq!(has_count, !with_class(&customers, "goods").is_empty(), "{size:?}");
        assert!(has_count || size != TALL);
    }
}

#[test]
fn a_dozen_of_each_item_is_legible() {
    let findings = Findings::default();
    for servers in [1, 3, 5] {
        let mut world = shop(servers, ServerId::new(0));
        for (number, item) in (2..).zip(Item::ALL) {
            world.act(Command::Buy { client: tests::CHEOLSU, item, count: Some(12), server: None });
            findings.check_shop(&world.until_answered(number), item.name());
        }
        world.advance(60_000);
        assert!(world.frame().clients[0].account.items.values().all(|count| *count >= 12));
        findings.check_shop(&world.frame(), "at rest");
    }
    findings.assert_none();
}

#[test]
fn a_duplicated_message_is_seen_twice_all_the_way() {
    for kind in [MessageKind::Request, MessageKind::Append, MessageKind::Answer, MessageKind::Heartbeat] {
        let mut world = shop(5, ServerId::new(2));
        world.buy();
        let before = world.until(|frame| frame.packets.iter().any(|packet| packet.kind == kind));
        let original = before.packets.iter().find(|packet| packet.kind == kind).unwrap();
        world.act(Command::Duplicate { message: original.id });
        let frame = world.frame();
        let copy = frame.packets.last().unwrap();

        for screen in [SCREENS[0], SCREENS[1], Screen::Story(Form::Wide), Screen::Story(Form::Narrow)] {
            let (scene, _) = look(&frame, screen, &LANGUAGES[0]);
            for (now, reduced_motion) in [(copy.sent, false), (copy.due, false), (frame.at, true)] {
                let [one, other] = [original.id, copy.id].map(|id| {
                    let shape = scene.packets.iter().find(|shape| shape.packet.id == id).unwrap();
                    motion::position(shape, Moment { now, reduced_motion })
                });
                assert!(one.distance(other) > message::RADIUS, "{kind:?} at {now} on {screen:?}");
            }
        }
    }
}

#[test]
fn a_reply_to_the_second_customer_ends_nearer_to_her_than_to_the_top_server() {
    let yeonghui = ClientId::of_customer(2);
    for servers in [3, 5] {
        let mut world = World::start(Start { servers: Some(servers), ..Start::default() });
        world.act(Command::TimeOut { server: ServerId::new(1) });
        world.until_led();
        world.act(Command::buy(yeonghui, Item::MagicShield));
        world.until(|frame| frame.clients[1].requests[0].answer.is_some());
        world.ask(ToWorker::Press(vec![Command::Retry { client: yeonghui }]));
        let mut steps = (0..50).map(|_| world.ask(ToWorker::Step(Stride::Line)).frame);
        let hit =
            steps.find(|frame| frame.packets.iter().any(|packet| packet.is_saved)).expect("a cache hit");

        let layout = slide_layout(&hit, WIDE, "ring-logs-caches");
        let [_, reply] = both_arrows(&ring_and_logs::draw(&hit, &layout, Focus::default(), &LANGUAGES[0]));
        let end = along(&reply, 1.0);
        let seat = ring_and_logs::seated(&hit, &layout).last().expect("her seat").1.area;
        let top_server = layout.stage.at(Endpoint::Server(ServerId::new(0))).expect("A");
        assert!(end.distance(seat.center()) < end.distance(top_server), "{servers} servers");
    }
}
