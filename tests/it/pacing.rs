//! Plays runs with the page's pacer at 60 frames per second, and measures how long each sentence and each
//! heartbeat is on the screen. `--nocapture` prints the measurements.

use driver::Driver;
use model::command::Command;
use model::frame::{MessageKind, Stride};
use model::ids::ServerId;
use model::lesson::LessonId;
use model::rules::{Rule, Writes};
use model::shop::Item;
use model::time::Time;
use model::wire::{FromWorker, Start, ToWorker};
use player::Action;
use tests::{CHEOLSU, words};

use crate::support::screen::{Screen, View};

/// The home page has a latency of over 100 ms, and the sandbox of 1 ms.
fn shops() -> [Start; 2] {
    [Start { at: Time::from_ms(5_000), ..Start::home(Start::HOME_SEED) }, Start::sandbox(1)]
}

/// Asserts that the sentences contain these words in this order, and that each but the last can be read and
/// does not bore.
fn assert_told(seen: &[(String, u32)], expected: &[&str]) {
    println!("{seen:?}");
    let mut rest = seen.iter();
    assert!(expected.iter().all(|words| rest.any(|(sentence, _)| sentence.contains(words))), "{seen:#?}");
    assert!(seen[0].0.contains(expected[0]), "the words follow the click: {seen:#?}");
    assert!(seen[..seen.len() - 1].iter().all(|(_, ms)| (950..4_500).contains(ms)), "{seen:#?}");
}

#[test]
fn the_story_follows_a_purchase_a_failover_and_a_retry() {
    let words = words("en");
    for start in shops() {
        let mut screen = Screen::open(start, View::Story);
        let mut after = |command, seconds| {
            assert!(screen.press(Action::Command(command)));
            screen.watch_for(&words, seconds)
        };
        let buy = Command::buy(CHEOLSU, Item::LegendarySword);
        assert_told(
            &after(buy, 13),
            &["new order, #2", "copies the order", "3 of 5", "Bought!", "heartbeats"],
        );
        let election = ["crashes", "Could it win?", "asks for votes", "leads term", "heartbeats"];
        assert_told(&after(Command::CrashLeader, 16), &election);
        let retry = ["order #2 again", "never reaches", "retries", "reply cache", "only once", "heartbeats"];
        assert_told(&after(Command::Retry { client: CHEOLSU }, 24), &retry);
    }
}

#[test]
fn the_raft_view_shows_each_decision_of_a_failover_and_each_broadcast_once() {
    for start in shops() {
        let mut screen = Screen::open(start, View::Raft);
        screen.press(Action::Command(Command::CrashLeader));
        let seen = screen.watch_for(&words("en"), 24);
        let decisions =
            ["pre-vote", "would vote", "starts an election", "grants", "leads", "accepts", "commits entry"];
        assert_told(&seen, &[&["crashes"], &decisions[..], &["heartbeats"]].concat());
        assert_eq!(seen.iter().filter(|(sentence, _)| sentence.contains("accepts")).count(), 1);
    }
}

#[test]
fn each_heartbeat_can_be_seen() {
    for (start, view) in
        shops().into_iter().flat_map(|start| [(start.clone(), View::Story), (start, View::Raft)])
    {
        let mut screen = Screen::open(start, view);
        screen.watch_for(&words("en"), 6);
        let mut frames = std::collections::BTreeMap::<u64, u32>::new();
        for _ in 0..900 {
            screen.tick();
            let heartbeats = screen.frame.packets.iter().filter(|one| one.kind == MessageKind::Heartbeat);
            heartbeats.for_each(|heartbeat| *frames.entry(heartbeat.id).or_default() += 1);
        }
        // The first and the last round may be cut off.
        let whole: Vec<u32> = frames.values().skip(4).rev().skip(4).copied().collect();
        assert!(whole.len() >= 12 && whole.iter().all(|frames| (30..76).contains(frames)), "{whole:?}");
    }
}

#[test]
fn a_step_that_has_been_seen_twice_is_hurried() {
    let options = vec![("customers".to_string(), 20)];
    let rules = vec!["queue:one-at-a-time".parse().unwrap()];
    let mut screen = Screen::open(Start { seed: 7, options, rules, ..Start::default() }, View::Raft);
    screen.press(Action::Command(Command::TimeOut { server: ServerId::new(0) }));
    screen.press(Action::Seek(Time::from_ms(2_000)));
    screen.press(Action::Command(Command::Burst { count: 20 }));
    let seen = screen.watch_for(&words("en"), 10);
    let queued: Vec<u32> = seen.iter().filter(|(it, _)| it.contains("queues")).map(|(_, ms)| *ms).collect();
    let (read, hurried) = queued.split_at(2);
    assert!(read.iter().all(|ms| *ms >= 950), "{seen:#?}");
    assert!(hurried.len() > 15 && hurried.iter().sum::<u32>() < 1_500, "{seen:#?}");
}

#[test]
fn a_lesson_without_a_cluster_keeps_its_own_speed() {
    let start = Start { lesson: Some(LessonId::SingleServer), seed: LessonId::SEED, ..Start::default() };
    let mut screen = Screen::open(start, View::Story);
    screen.press(Action::Play);
    let began = screen.frame.at;
    screen.watch_for(&words("en"), 1);
    assert!((14_500..=15_300).contains(&screen.frame.at.since(began).ms()), "{}", screen.frame.at);
}

#[test]
fn stepping_stops_wherever_a_game_pauses() {
    let rules = vec![Rule::Writes(Writes::LeaderOnly)];
    let start = Start { chapter: 3, rules, ..Start::of_lesson(LessonId::LeaderAndFollowers) };
    let buttons = |advance: fn(&mut Screen)| {
        let (mut screen, mut seen) = (Screen::open(start.clone(), View::Story), Vec::new());
        while screen.frame.at < Time::from_ms(4_000) {
            seen.extend(screen.frame.game.as_ref().and_then(|game| game.main_button.clone()));
            advance(&mut screen);
        }
        seen.dedup();
        seen
    };
    let played = buttons(|screen| _ = screen.press(Action::Play) && screen.tick());
    assert!(played.len() > 1, "{played:?}");
    assert_eq!(buttons(|screen| _ = screen.press(Action::Step)), played);
}

#[test]
fn on_a_slide_playing_up_to_the_next_step_ends_where_a_step_does() {
    for (start, stride) in shops().into_iter().zip([Stride::Line, Stride::Raft]) {
        let [mut played, mut stepped] = [(); 2].map(|()| {
            let mut driver = Driver::new();
            driver.receive(ToWorker::LoadStep { start: start.clone(), stride, steps: 0, shown: Vec::new() });
            driver.receive(ToWorker::Do(Command::CrashLeader));
            driver
        });
        for _ in 0..8 {
            let FromWorker::StepTime(Some(at)) = played.receive(ToWorker::StepTime(stride, 1)) else {
                panic!("a step follows")
            };
            let glide = ToWorker::AdvanceToStep {
                to: Time::from_us(at.us() - 1),
                stride,
                stops_at_heartbeats: false,
            };
            (0..20).for_each(|_| _ = played.receive(glide.clone()));
            let [played, stepped] =
                [&mut played, &mut stepped].map(|driver| match driver.receive(ToWorker::Step(stride)) {
                    FromWorker::Done(done) => (done.frame.at, done.hash),
                    other => panic!("{other:?} does not answer Step"),
                });
            assert_eq!((&played, played.0), (&stepped, at));
        }
    }
}
