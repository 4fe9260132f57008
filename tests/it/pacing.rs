//! Plays runs with the page's pacer at 60 frames per second, and measures how long each sentence and each
//! heartbeat is on the screen. `--nocapture` prints the measurements.

use driver::Driver;
use model::command::Command;
use model::frame::{MainButton, MessageKind, Stride};
use model::ids::ServerId;
use model::lesson::LessonId;
use model::shop::Item;
use model::time::Time;
use model::wire::{FromWorker, Start, ToWorker};
use player::Action;
use scene::text::episode::{EpisodeView, LineView};
use search::parallel_for_each;
use tests::{CHEOLSU, rule, words};

use crate::screen::{Screen, View, find};

/// The home page has a latency of over 100 ms, and the sandbox of 1 ms.
fn shops() -> [Start; 2] {
    [Start { at: Time::from_ms(5_000), ..Start::home(Start::HOME_SEED) }, Start::what_if(1)]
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
        let buy = Command::Buy { client: CHEOLSU, item: Item::LegendarySword, count: None, server: None };
        assert_told(
            &after(buy, 13),
            &["new order, #2", "copies the order", "3 of 5", "Bought!", "heartbeats"],
        );
        let election = ["crashes", "Could it win?", "asks for votes", "leads term", "heartbeats"];
        assert_told(&after(Command::CrashLeader, 16), &election);
        let retry =
            ["order #2 again", "never reaches", "retries", "reply cache", "not charged", "heartbeats"];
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
        for _ in 0..600 {
            screen.tick();
            let heartbeats = screen.frame.packets.iter().filter(|one| one.kind == MessageKind::Heartbeat);
            heartbeats.for_each(|heartbeat| *frames.entry(heartbeat.id).or_default() += 1);
        }
        // The first and the last round may be cut off.
        let whole: Vec<u32> = frames.values().skip(4).rev().skip(4).copied().collect();
        assert!(whole.len() >= 12 && whole.iter().all(|frames| (22..50).contains(frames)), "{whole:?}");
    }
}

#[test]
fn a_long_burst_of_events_ends_slow_motion() {
    let options = vec![("customers".to_string(), 20)];
    let rules = vec!["queue:one-at-a-time".parse().unwrap()];
    let mut screen = Screen::open(Start { seed: 7, options, rules, ..Start::default() }, View::Raft);
    screen.press(Action::Command(Command::TimeOut { server: ServerId::new(0) }));
    screen.press(Action::Seek(Time::from_ms(2_000)));
    screen.press(Action::Command(Command::Burst { count: 20 }));
    screen.watch_for(&words("en"), 30);
    assert!(screen.frame.at > Time::from_ms(10_000), "{}", screen.frame.at);
}

/// The longest that the screen may go without a new line or a button, and the longest waits between two presses.
const SILENCE_MS_MAX: f64 = 5_000.0;
const LESSON_WAIT_MS_MAX: f64 = 12_000.0;
const INCIDENT_WAIT_MS_MAX: f64 = 20_000.0;

/// Presses only the main button. Returns the lines that stand at each ending.
fn play_by_main_button(lesson: LessonId) -> Vec<String> {
    let start = Start { lesson: Some(lesson), seed: LessonId::SEED, ..Start::default() };
    let (words, mut screen, mut endings) = (words("en"), Screen::open(start, View::Episode), Vec::new());
    screen.frame_ms = 1_000.0 / 30.0;
    let lines = |screen: &Screen| {
        let episode = EpisodeView::of(&screen.frame, &words).unwrap_or_default();
        episode.lines.iter().map(LineView::text).collect::<Vec<_>>().join(" ")
    };
    let limit = if LessonId::INCIDENTS.contains(&lesson) { INCIDENT_WAIT_MS_MAX } else { LESSON_WAIT_MS_MAX };
    for _ in 0..60 {
        let game = screen.frame.game.clone().expect("a game");
        endings.extend(game.ending.as_ref().map(|ending| format!("{ending}: {}", lines(&screen))));
        screen.press(match game.main_button {
            Some(MainButton::Move(name)) => Action::MakeMove(name),
            Some(MainButton::Resume(_)) => Action::Play,
            None => Action::Autoplay,
            Some(ref button) if let Some(start) = button.start() => {
                Action::LoadChapter(Box::new(start.clone()))
            }
            Some(_) => break,
        });
        let (began, mut newest) = (screen.now_ms, (lines(&screen), screen.now_ms));
        while screen.player.is_playing() {
            if screen.tick() && lines(&screen) != newest.0 {
                newest = (lines(&screen), screen.now_ms);
            }
            assert!(screen.now_ms - newest.1 <= SILENCE_MS_MAX, "{lesson} falls silent after: {}", newest.0);
            assert!(screen.now_ms - began <= limit, "{lesson} keeps the user waiting: {}", newest.0);
        }
        println!("{lesson}: {:.1} s, {}", (screen.now_ms - began) / 1_000.0, newest.0);
    }
    assert!(screen.frame.game.as_ref().is_some_and(|game| game.is_complete()), "{lesson}");
    endings
}

#[test]
fn every_lesson_and_incident_tells_its_subject_without_keeping_the_user_waiting() {
    let lessons = [LessonId::ALL, LessonId::INCIDENTS].concat();
    parallel_for_each(0..lessons.len() as u32, |nth| {
        let lesson = lessons[nth as usize];
        let endings = play_by_main_button(lesson);
        for (_, ending, line) in SUBJECTS.iter().filter(|(of, ..)| *of == lesson) {
            assert!(
                endings.iter().any(|it| it.starts_with(ending) && it.contains(line)),
                "{lesson}: {endings:#?}"
            );
        }
    });
}

/// An ending, and a line that must still stand when it is reached.
const SUBJECTS: &[(LessonId, &str, &str)] = &[
    (LessonId::WriteAheadLog, "half", "A saves the payment first."),
    (LessonId::WriteAheadLog, "all-or-nothing", "A applies the order from its log."),
    (LessonId::LeaderAndFollowers, "ask-a", "on to leader A."),
    (LessonId::Heartbeat, "two-winners", "votes a second time"),
    (LessonId::Heartbeat, "split", "already voted."),
    (LessonId::GenerationClock, "stepped-down", "A hears of term 2 and steps down."),
    (LessonId::MajorityQuorum, "too-early", "lacks the confirmed sale."),
    (LessonId::MajorityQuorum, "safe", "whose log is behind."),
    (LessonId::HighWaterMark, "shown", "B shows Cheolsu ₩80,000."),
    (LessonId::UpdateQueue, "one-line", "in its queue."),
    (LessonId::IdempotentReceiver, "twice", "The shop charges Cheolsu again."),
    (LessonId::IdempotentReceiver, "twice", "order #1"),
    (LessonId::IdempotentReceiver, "receipt", "in its reply cache"),
    (LessonId::Boss, "overwritten", "votes for E, whose log is newer."),
    (LessonId::NewMachines, "closed", "A, B and C crash."),
    (LessonId::StaleReads, "confirmed", "A first asks whether it still leads."),
    (LessonId::Cloudflare2020, "happened", "A hears of term 2 and steps down."),
    (LessonId::GitHub2018, "cured", "A loses its majority"),
    (LessonId::Zeebe5356, "happened", "votes a second time"),
    (LessonId::KafkaKip101, "happened", "B deletes entries without a conflict."),
    (LessonId::Etcd35, "happened", "A saves the payment, but not the item."),
    (LessonId::MongoDbW1, "happened", "A commits with 1 of 5 copies."),
    (LessonId::RobustIrc2022, "cured", "A cannot write, and steps down."),
    (LessonId::NuRaft185, "cured", "B finds the damage"),
    (LessonId::Raft2015, "cured", "B must first commit an entry of its own."),
];

#[test]
fn a_counterexample_reaches_its_violation_soon() {
    for name in [
        "quorum:one",
        "dedupe:off",
        "votes:many",
        "log-check:length-only",
        "commit:index-only",
        "quorum:all",
        "bug:fixed-election-timeout",
    ] {
        let found = find(&Start { seed: 1, rules: vec![rule(name)], ..Start::default() });
        let mut screen = Screen::at("rulebook");
        screen.press(Action::PlayCounterexample(found.clone()));
        screen.watch(&words("en"), |screen| screen.frame.at >= found.at);
        let lines: Vec<String> = screen.episode(&words("en")).lines.iter().map(LineView::text).collect();
        println!("{name}: [{:.0} s] {lines:?}", screen.now_ms / 1_000.0);
        assert!((2_000.0..45_000.0).contains(&screen.now_ms), "{name}: {}", screen.now_ms);
    }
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
    let start = Start { lesson: Some(LessonId::WriteAheadLog), seed: LessonId::SEED, ..Start::default() };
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
fn playing_up_to_the_next_step_ends_where_a_step_does() {
    for (start, stride) in shops().into_iter().zip([Stride::Line, Stride::Raft]) {
        let [mut played, mut stepped] = [(); 2].map(|()| {
            let mut driver = Driver::new();
            driver.receive(ToWorker::Load(start.clone()));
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
