//! Compares the numbers on a lesson's last screen with the stops of its main path.

use std::collections::BTreeSet;

use driver::Driver;
use lessons::Lesson;
use model::frame::{Entry, EventKind, Frame, MainButton};
use model::lesson::LessonId::{self, *};
use model::story::{Path, Story};
use model::wire::Start;
use scene::lesson_summary::Summary;
use tests::{CHEOLSU, words};

/// The numbers in a text, in ascending order.
fn numbers(text: &str) -> Vec<i64> {
    let text = text.replace(',', "");
    let mut all =
        Vec::from_iter(text.split(|it: char| !it.is_ascii_digit()).filter_map(|digits| digits.parse().ok()));
    all.sort_unstable();
    all
}

/// The numbers that an outcome may name, from the frame of its stop.
fn numbers_of_run(lesson: LessonId, frame: &Frame) -> Vec<i64> {
    let cheolsu = || frame.accounts.iter().filter(|account| account.owner == "Cheolsu");
    let paid = cheolsu().map(|account| 100_000 - account.money);
    let swords = cheolsu().map(|account| account.items.values().sum());
    let has_order = |number| {
        let is_it = |entry: &Entry| entry.client == Some(CHEOLSU) && entry.number == number;
        frame.servers.iter().filter(|server| server.log.iter().any(is_it)).count() as i64
    };
    let newest_order = frame.clients[0].requests.first().map(|request| request.number);
    // Measured rates are named to the nearest thousand.
    let rounded = |rate: u32| i64::from((rate + 500) / 1_000 * 1_000);
    match lesson {
        SingleServer => Vec::from_iter(
            frame.load.iter().flat_map(|load| &load.points).map(|it| rounded(it.answered)).max(),
        ),
        StatelessWebServers => {
            let down = frame.hosts.iter().filter(|host| !host.up).count() as i64;
            frame.load.iter().map(|load| rounded(load.answered)).chain([down]).collect()
        }
        WriteAheadLog => paid.chain(swords).collect(),
        LeaderAndFollowers | GenerationClock => cheolsu().map(|account| account.money).collect(),
        MajorityQuorum | HighWaterMark => vec![has_order(newest_order), frame.servers.len() as i64],
        IdempotentReceiver => {
            let orders = [frame.clients[0].requests.len() as i64, frame.score.requests_repeated.into()];
            paid.take(1).chain(swords.take(1)).chain(orders).collect()
        }
        Heartbeat => {
            let ordered_at = frame.game.as_ref().and_then(|game| game.ordered_at).expect("an order");
            let won =
                frame.episode.iter().flat_map(|it| &it.lines).find(|line| line.kind == EventKind::Leads);
            let times =
                won.map(|line| line.at).into_iter().chain(frame.clients[0].requests[0].timeline.committed_at);
            times.map(|at| (at.since(ordered_at).ms() as i64 + 500) / 1_000).collect()
        }
        UpdateQueue => {
            let timelines = || frame.clients.iter().map(|client| client.requests[0].timeline);
            let commits = BTreeSet::from_iter(timelines().filter_map(|timeline| timeline.committed_at));
            let start = timelines().filter_map(|timeline| timeline.accepted_at).min().expect("an order");
            let tenths = commits.last().expect("a commit").since(start).ms() as i64 / 100;
            vec![frame.clients.len() as i64, commits.len() as i64, tenths / 10, tenths % 10]
        }
        _ => Vec::new(),
    }
}

#[test]
fn the_numbers_of_an_outcome_are_those_of_its_stop() {
    for lesson in Lesson::ALL.iter().chain(Lesson::INCIDENTS) {
        let screens = Driver::new().screens(Story::untitled(Start::of_lesson(lesson.id), Path::Main));
        let stop = |name: &str| {
            let is_it = |frame: &&Frame| {
                let game = frame.game.as_ref().expect("a game");
                game.ending.as_deref().or(game.main_button.as_ref().and_then(MainButton::name)) == Some(name)
            };
            screens
                .iter()
                .map(|screen| &screen.frame)
                .find(is_it)
                .unwrap_or_else(|| panic!("{} has no stop {name}", lesson.id))
        };
        let stops = Vec::from_iter([lesson.summary.failure].into_iter().chain(lesson.summary.fix).map(stop));
        for lang in ["en", "ko"] {
            let summary =
                Summary::of(&screens.last().expect("a screen").frame, &words(lang)).expect("a last screen");
            for (outcome, frame) in summary.outcomes.iter().zip(&stops) {
                let text = format!("{} {}", outcome.headline, outcome.detail);
                assert!(!text.contains('{'), "{}: {text}", lesson.id);
                // The others repeat the headline of their ending, which `endings.rs` checks.
                if words(lang).get(&format!("{}.game.outcome-failure", lesson.id)).is_some() {
                    let true_numbers = numbers_of_run(lesson.id, frame);
                    assert!(
                        numbers(&text).iter().all(|it| true_numbers.contains(it)),
                        "{text}: {true_numbers:?}"
                    );
                }
            }
        }
    }
}
