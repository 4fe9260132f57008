//! Checks single moments of the Story view, at which the picture and the words could disagree.

use driver::Driver;
use model::command::Command;
use model::frame::{Answer, Frame, MessageKind};
use model::ids::{ClientId, Endpoint, ServerId};
use model::lesson::LessonId;
use model::shop::Item;
use model::wire::{Start, ToWorker};
use scene::cluster::layout::{Form, Layout, seated_customers};
use scene::cluster::motion::{self, Moment};
use scene::cluster::{LinkKind, message};
use scene::graphics::geometry::Point;
use scene::story_view::{self, episode_notes::Note};
use scene::{Scene, lesson_prompt};
use tests::{CHEOLSU, World, words};

use crate::support::legibility::with_class;

fn draw(frame: &Frame) -> Scene {
    story_view::draw(frame, &Layout::of(frame, Form::Wide))
}

fn after_moves(lesson: LessonId, moves: &str) -> World {
    let mut driver = Driver::new();
    driver.receive(ToWorker::Load(Start { lesson: Some(lesson), seed: LessonId::SEED, ..Start::default() }));
    driver.follow_walkthrough(moves);
    World::of(driver)
}

#[track_caller]
fn play_until(world: &mut World, is_reached: impl Fn(&Frame) -> bool) -> Frame {
    let start = world.frame().at.ms();
    for ms in start..start + 5_000 {
        world.advance(ms);
        let frame = world.frame();
        if is_reached(&frame) {
            return frame;
        }
    }
    panic!("the moment never comes");
}

fn heading(frame: &Frame) -> Option<String> {
    lesson_prompt::prompt(frame, &words("en")).map(|prompt| prompt.sentence)
}

fn home() -> World {
    let mut world = World::start(Start::lost_receipt());
    world.ask(ToWorker::FinishEpisode);
    world
}

/// The home page's cluster, with this many servers on the side of its leader A.
fn partitioned(with_leader: usize) -> World {
    let mut world = home();
    let mut minority: Vec<ServerId> = ServerId::all(5).collect();
    let majority = minority.split_off(with_leader);
    world.act(Command::Partition { groups: vec![minority, majority], customers: None });
    world
}

/// The picture while A's heartbeats are being lost, and the places at which they are crossed out.
fn lost_heartbeats(mut world: World) -> (Scene, Vec<Point>) {
    let frame = play_until(&mut world, |frame| {
        frame.packets.iter().any(|it| it.cut && it.kind == MessageKind::Heartbeat)
    });
    let scene = draw(&frame);
    let lost = scene
        .packets
        .iter()
        .filter(|it| it.packet.cut && it.packet.from == Endpoint::Server(ServerId::new(0)));
    let places =
        lost.map(|it| motion::position(it, Moment { now: it.packet.due, reduced_motion: false })).collect();
    (scene, places)
}

#[test]
fn the_messages_of_a_server_that_is_cut_off_end_beside_it() {
    let (scene, places) = lost_heartbeats(partitioned(1));
    assert_eq!(places.len(), 4);
    for place in places {
        let to_sender = scene.servers[0].at.distance(place);
        assert!(scene.servers[1..].iter().all(|other| other.at.distance(place) > to_sender), "{place:?}");
    }
}

#[test]
fn messages_end_at_the_wall_of_a_partition() {
    let (scene, places) = lost_heartbeats(partitioned(2));
    let wall = scene.links.iter().find(|link| link.kind == LinkKind::Wall).expect("a wall").route;
    let along = wall.start.direction_to(wall.end);
    assert_eq!(places.len(), 3);
    for place in places {
        let distance = (place.x - wall.start.x) * along.y - (place.y - wall.start.y) * along.x;
        assert!(distance.abs() <= message::RADIUS, "{distance}");
    }
}

#[test]
fn a_wall_stands_only_while_a_server_runs_on_each_side() {
    let mut world = partitioned(2);
    let walls = [0, 1].map(|nth| {
        world.act(Command::Crash { server: ServerId::new(nth) });
        draw(&world.frame()).links.iter().filter(|link| link.kind != LinkKind::Working).count()
    });
    assert_eq!(walls, [1, 0]);
}

#[test]
fn the_arrow_of_a_saved_reply_points_at_its_receipt() {
    let mut world = home();
    for command in [Command::CrashLeader, Command::Retry { client: ClientId::of_customer(1) }] {
        world.ask(ToWorker::Press(vec![command]));
        world.ask(ToWorker::FinishEpisode);
    }
    let scene = draw(&world.frame());
    let [Note::SavedReceipt { at, .. }] = scene.notes[..] else { panic!("{:?}", scene.notes) };
    let [.., before, tip] = scene.arrows[0].path[..] else { panic!("an arrow has two points") };
    assert!(tip.distance(at) > message::RADIUS, "the receipt covers the tip");
    assert!(before.direction_to(tip).distance(tip.direction_to(at)) < 0.2, "it points past the receipt");
}

#[test]
fn only_the_home_page_draws_a_new_leaders_no_op_as_a_heart() {
    let mut world = home();
    world.act(Command::CrashLeader);
    let carries = |kind| move |frame: &Frame| frame.packets.iter().any(|it| it.kind == kind);
    let count = |scene: &Scene, class| {
        scene.packets.iter().filter(|it| !with_class(&it.symbol, class).is_empty()).count()
    };
    let elsewhere = |frame: &Frame| {
        story_view::draw(frame, &Layout::without_books(frame, &seated_customers(frame), Form::Wide))
    };

    let frame = play_until(&mut world, carries(MessageKind::Append));
    let appends = frame.packets.iter().filter(|it| it.kind == MessageKind::Append).count();
    assert_eq!(count(&draw(&frame), "heart"), count(&elsewhere(&frame), "heart") + appends);

    let frame = play_until(&mut world, carries(MessageKind::AppendAnswer));
    let has_reply = |scene: Scene| scene.packets.iter().any(|it| it.packet.kind == MessageKind::AppendAnswer);
    assert!(has_reply(elsewhere(&frame)) && !has_reply(draw(&frame)));
}

#[test]
fn the_lesson_on_heartbeats_rests_with_a_heart_for_each_follower() {
    let mut world = after_moves(LessonId::Heartbeat, "");
    let beat = |frame: &Frame| frame.packets.iter().filter(|it| it.kind == MessageKind::Heartbeat).count();
    let between_beats = play_until(&mut world, |frame| beat(frame) == 0);
    let scene = story_view::draw_at_rest(&between_beats, &Layout::of(&between_beats, Form::Wide));
    assert_eq!(with_class(&scene::paint::picture(&scene, &words("en")), "heart").len(), 4);
}

#[test]
fn a_confirmed_purchase_is_in_the_hand_while_another_order_waits() {
    let mut world = after_moves(LessonId::UpdateQueue, "twice");
    let is_half_answered = |frame: &Frame| {
        let requests = &frame.clients[0].requests;
        requests.iter().any(|it| it.waiting) && requests.iter().any(|it| it.answer == Some(Answer::Done))
    };
    let account = play_until(&mut world, is_half_answered).clients.remove(0).account;
    assert_eq!((account.money, account.items[&Item::LegendarySword]), (0, 1));
}

#[test]
fn a_customer_who_sells_and_buys_at_once_sees_only_balances_that_he_had() {
    let mut world = home();
    world.retry();
    world.until_answered(1);
    let client = ClientId::of_customer(1);
    let shield = Command::buy(client, Item::MagicShield);
    let sale = Command::Sell { client, item: Item::LegendarySword, count: None, server: None };
    for command in [sale, shield.clone(), shield] {
        world.act(command);
        world.advance(world.frame().at.ms() + 10);
    }
    play_until(&mut world, |frame| {
        let cheolsu = &frame.clients[0];
        assert!(cheolsu.account.money >= 90_000, "{:?}", cheolsu.account);
        cheolsu.requests.iter().all(|request| !request.waiting)
    });
}

#[test]
fn the_receipt_beside_a_purchase_is_not_that_of_a_refused_order() {
    let frame =
        World::of(Driver::play(LessonId::LeaderAndFollowers, "switch at-once", LessonId::SEED)).frame();
    let sold = frame.clients[0].requests.iter().find(|it| it.answer == Some(Answer::Done)).expect("a sale");
    let ring = Layout::without_lesson_picture(&frame, &[CHEOLSU], Form::Wide);
    assert_eq!(story_view::draw(&frame, &ring).strips[0].receipt, Some(sold.number));
}

#[test]
fn each_new_web_server_gets_its_own_answer_once_it_has_worked() {
    let answers =
        [("add", "Two web servers sell 3,000 a second."), ("add add", "Three sell no more than two.")];
    for (moves, expected) in answers {
        let mut world = after_moves(LessonId::StatelessWebServers, moves);
        assert_eq!(heading(&world.frame()), None);
        world.ask(ToWorker::NextStop);
        assert_eq!(heading(&world.frame()).as_deref(), Some(expected));
    }
}

#[test]
fn the_boss_gives_way_to_the_lines_of_its_election() {
    let mut world = after_moves(LessonId::Boss, "crash-a crash-b wake-e");
    assert_eq!(heading(&world.frame()).as_deref(), Some("Who wins the next election?"));
    world.advance(15_000);
    assert_eq!(heading(&world.frame()), None);
}
