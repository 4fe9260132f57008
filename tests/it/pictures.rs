//! Reads the finished shapes of both views, with the frames of random runs, as a viewer would see them.

mod books;
mod customers;
mod marks;

use driver::Driver;
use driver::script::Script;
use model::command::{Command, Timed};
use model::frame::{Frame, Stride};
use model::ids::{ClientId, ServerId};
use model::lesson::LessonId;
use model::shop::Item;
use model::time::Time;
use model::wire::{Start, ToWorker};
use scene::Scene;
use scene::cluster::layout::Form;
use scene::cluster::{self, PacketShape, message};
use scene::graphics::geometry::{Point, Rect, along};
use scene::ring_and_logs::{self, Focus, RaftLayout, Viewport};
use scene::slide::panels::Panels;
use scene::story_view;
use search::{Rng, parallel_for_each};
use tests::{World, sample_size};

use crate::support::legibility::{Findings, LANGUAGES, SCREENS, Screen, look};
use crate::support::random_input::press_at_random;
use crate::support::random_runs::for_each_step;

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn random_runs_are_legible_and_true_to_their_indexes() {
    let findings = Findings::default();
    for_each_step(|seed, _, frame| {
        let turn = (frame.event_count + u64::from(seed)) as usize;
        if turn.is_multiple_of(sample_size(5, 1)) {
            findings.check(frame, turn, &format!("seed {seed}"));
        }
    });
    findings.assert_none();
}

#[test]
fn a_late_vote_is_drawn_with_the_votes_that_came_in_time() {
    let script = "world seed=7 latency-ms=10 sync-ms=5
        crash server=D
        crash server=E
        time-out server=A
        delay kind=vote-answer from=C to=A ms=8000
        pass ms=100
        cut from=A to=B
        cut from=A to=C
        until A role=pre-candidate
        until A role=leader";
    let mut world = World::start(Start { at: Time::ZERO, ..Script::read(script).unwrap().run() });
    let mut steps = (0..200).map(|_| world.ask(ToWorker::Step(Stride::Line)).frame);
    let won = steps.find(|frame| frame.leader().is_some()).expect("a leader");
    assert_eq!(cluster::majority::Majority::of_votes(&won)[0].members.len(), 3);
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_retry_that_the_cache_answers_is_legible_at_every_leader() {
    let findings = Findings::default();
    for (servers, leader) in (3..=7).flat_map(|servers| ServerId::all(servers).map(move |id| (servers, id))) {
        let mut world = World::start(Start { servers: Some(servers), ..Start::default() });
        world.act(Command::TimeOut { server: leader });
        world.until_led();
        world.buy();
        world.until_answered(1);
        world.retry();
        let mut steps = (0..50).map(|_| world.ask(ToWorker::Step(Stride::Line)).frame);
        let hit = steps.find(|frame| frame.packets.iter().any(|it| it.is_saved)).expect("a cache hit");
        (0..2 * SCREENS.len()).for_each(|turn| findings.check(&hit, turn, &format!("leader {leader}")));
        for screen in SCREENS {
            let scene = look(&hit, screen, &LANGUAGES[0]).0;
            for PacketShape { path, .. } in scene.packets.iter().filter(|it| it.packet.is_saved) {
                let length: f64 = path.windows(2).map(|ends| ends[0].distance(ends[1])).sum();
                let detour = length - path[0].distance(path[path.len() - 1]);
                assert!(
                    detour < scene.height / 2.0,
                    "from {leader} of {servers} across the ring and back: {screen:?}"
                );
            }
        }
    }
    findings.assert_none();
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_notes_of_episodes_are_legible() {
    let findings = Findings::default();
    parallel_for_each(0..sample_size(30, 300), |seed| {
        let form = [Form::Wide, Form::Narrow][seed as usize % 2];
        press_at_random(World::start(Start::lost_receipt()), seed, |frame| {
            if frame.event_count.is_multiple_of(3) {
                let words = &LANGUAGES[seed as usize / 2 % 2];
                findings.check_on(frame, Screen::Story(form), words, &format!("seed {seed}"));
            }
        });
    });
    findings.assert_none();
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn every_cast_is_legible_and_shows_its_receipts() {
    let findings = Findings::default();
    let forms = [Form::Wide, Form::Low, Form::Narrow, Form::Side, Form::SmallSide];
    parallel_for_each(0..sample_size(45, 450), |seed| {
        let (servers, customers) = ((seed % 9 + 1) as u8, seed % 5 + 1);
        // Every seventh shop has one sword.
        let options = [("customers", customers), ("stock", if seed % 7 == 0 { 1 } else { 100 })];
        let options = options.map(|(name, value)| (name.to_string(), value)).to_vec();
        let start = Start { servers: Some(servers), seed, options, ..Start::default() };
        let origin = format!("seed {seed}, {customers} customers");
        let (mut world, mut rng) = (World::start(start), Rng::new(seed, 116));
        let screen = Screen::Story(forms[(seed / 9 + seed / 45) as usize % 5]);
        world.advance(6_000);
        let mut now = Time::from_ms(6_000);
        for turn in 0..150_usize {
            let client = ClientId::of_customer(rng.below(customers.into()) as u8 + 1);
            let server = ServerId::new(rng.below(servers.into()) as u8);
            let others = ServerId::all(servers).filter(|it| *it != server).collect();
            let command = match rng.below(8) {
                0..=2 => Command::buy(client, rng.pick(&Item::ALL)),
                3 | 4 => Command::Retry { client },
                5 => Command::ViewStock { client, server: None },
                6 => Command::Partition { groups: vec![vec![server], others], customers: None },
                _ if world.frame().links.is_empty() => Command::CrashLeader,
                _ => Command::HealAll,
            };
            match turn % 15 {
                0 => drop(world.ask(ToWorker::Press(vec![command]))),
                _ => world.advance(now.ms() + rng.pick(&[2, 4, 10, 30, 100, 900])),
            }
            let frame = world.frame();
            now = frame.at;
            if turn.is_multiple_of(sample_size(7, 1)) {
                findings.check_on(&frame, screen, &LANGUAGES[turn % 2], &origin);
            }
        }
    });
    findings.assert_none();
}

#[test]
fn a_leader_has_a_legible_shelf_wherever_it_stands() {
    let findings = Findings::default();
    for (servers, server) in (2..=5).flat_map(|count| ServerId::all(count).map(move |id| (count, id))) {
        let start = Start {
            servers: Some(servers),
            options: vec![("customers".to_string(), 2), ("stock".to_string(), 1)],
            commands: vec![Timed { at: Time::ZERO, command: Command::TimeOut { server } }],
            at: Time::from_ms(2_000),
            ..Start::default()
        };
        findings.check_shop(&World::start(start).frame(), &format!("leader {server}"));
    }
    findings.assert_none();
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn every_cluster_size_fits() {
    let findings = Findings::default();
    for servers in 1..=9 {
        let mut world = World::start(Start { servers: Some(servers), seed: 3, ..Start::default() });
        world.buy();
        for (turn, ms) in (0..9_000).step_by(sample_size(60, 10)).enumerate() {
            world.advance(ms);
            findings.check(&world.frame(), turn, "seed 3");
        }
    }
    findings.assert_none();
}

#[test]
fn the_endings_of_lessons_4_to_10_keep_their_evidence_drawn() {
    let expected = [
        ["₩5,000", "refused"],
        ["late", ""],
        ["obeyed", "Refused"],
        ["No voter has a copy", "4 copies"],
        ["no sword", "mark = 4"],
        ["20 rounds", "2 rounds, which overlap"],
        ["₩80,000", "Reply cache"],
    ];
    let (findings, phone) = (Findings::default(), Screen::Story(Form::Narrow));
    for (lesson, expected) in LessonId::ALL[3..].iter().zip(expected) {
        let runs = Driver::play_chapters(*lesson).into_iter().map(|run| World::of(run).frame());
        for (frame, expected) in runs.zip(expected) {
            let texts: Vec<String> =
                look(&frame, phone, &LANGUAGES[0]).1.into_iter().map(|it| it.content).collect();
            assert!(texts.iter().any(|it| it == expected), "{lesson}: {texts:?}");
            LANGUAGES.iter().for_each(|words| findings.check_on(&frame, phone, words, lesson.name()));
        }
    }
    findings.assert_none();
}

#[test]
fn the_server_that_has_raised_its_term_shows_it_at_the_ending() {
    let frame = World::of(Driver::play(LessonId::Cloudflare2020, "", LessonId::SEED)).frame();
    let highest = frame.servers.iter().map(|server| server.term).max().unwrap();
    let (scene, _) = look(&frame, Screen::Story(Form::Narrow), &LANGUAGES[0]);
    assert!(scene.servers.iter().any(|server| server.shown_term == Some(highest)));
}
