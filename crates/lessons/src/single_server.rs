//! Lesson 1: a single server. The user raises the load and sees response times explode
//! before the server reaches full utilization. The lesson runs on the queueing model in `load`, not on a
//! cluster.

use model::command::{Command, Timed};
use model::frame::{ChallengeTask, EpisodeLine, Load};
use model::ids::ServerId;
use model::lesson::LessonId;
use model::shop::Item;
use model::time::{Span, Time};
use narration::episode::Narration;
use simulation::sim::{Options, Sim, TraceEvent};
use std::ops::RangeInclusive;

use super::claims::{Claims, Names};
use super::game::{bad_ending, good_ending};
use super::goal::{task, task_with_count};
use super::helpers::buy;
use super::{Challenge, Chapter, Game, Goal, Lesson, LessonStep, Move, Question, Setup, Situation, Summary};

pub(crate) const LESSON: Lesson = Lesson {
    id: LessonId::SingleServer,
    question: Some(Question { right: 3, walkthrough: "page rise" }),
    game: Game {
        setup,
        opening: Vec::new,
        switch: None,
        moves: &[
            Move {
                name: "rise",
                is_possible: |now| is_measured(now, 0..=94_999),
                steps: |sim, _| rise(sim.options().users, 95_000),
                ..PRESS
            },
            Move {
                name: "million",
                is_possible: |now| is_measured(now, 95_000..=999_999),
                // Let a queue build up before Cheolsu orders.
                steps: |_, _| {
                    vec![
                        LessonStep::Do(Command::Users { count: 1_000_000 }),
                        LessonStep::Later(3_000),
                        LessonStep::Do(order()),
                    ]
                },
                ..PRESS
            },
        ],
        endings: &[
            good_ending("fine", "page"),
            good_ending("slow", "page rise"),
            bad_ending("fire", "page rise million"),
        ],
        chapters: &[Chapter::failure(&["fire"], &[]).numbered(1).opening_with(|| {
            [rise(FIRST_USERS, 50_000), vec![LessonStep::Later(MEASURING_TIME.ms())]].concat()
        })],
        ending,
        claims: Claims { check, ..Claims::NONE },
        narration: Narration::of(&[]),
        has_detours: false,
        // Play faster when the measurement takes longer.
        speed_percent: Some(|now| match now.sim.options().users {
            ..95_000 => 1_500,
            95_000..100_000 => 3_000,
            _ => 600,
        }),
    },
    second_game: None,
    program: None,
    summary: Summary { failure: "fire", fix: None },
    challenge: Some(Challenge {
        setup: || machines(0, 1_000),
        goal: || Goal::new(HighestLoadChallenge::observe, HighestLoadChallenge::tasks),
        moves: &[],
        solution: || vec![LessonStep::Do(Command::Users { count: USERS_WANTED }), LessonStep::Later(10_100)],
    }),
    code: &["load/machine.rs", "load/route.rs"],
    example_url: "https://sre.google/sre-book/handling-overload/",
    sources: &[
        ("Little: A Proof for the Queuing Formula (1961)", "https://doi.org/10.1287/opre.9.3.383"),
        (
            "Site Reliability Engineering: Addressing Cascading Failures",
            "https://sre.google/sre-book/addressing-cascading-failures/",
        ),
    ],
};

/// Returns a setup without a cluster: web servers in front of a database or, if `web_servers` is 0, one
/// machine that does everything. Queues are limited only by memory. The machines start two seconds
/// before the lesson.
pub(super) fn machines(web_servers: u8, users: u32) -> Setup {
    let options =
        Options { servers: 0, web_servers, users, customers: 1, queue_limit: u32::MAX, ..Options::default() };
    Setup { options, begin: Time::from_ms(-2_000), ..Setup::default() }
}

/// Starts early enough to have a first measurement at time zero, and for Cheolsu to have bought a sword.
fn setup() -> Setup {
    Setup {
        begin: Time::ZERO - MEASURING_TIME,
        prelude: vec![Timed { at: Time::from_ms(-1_000), command: order() }],
        ..machines(0, FIRST_USERS)
    }
}

fn order() -> Command {
    buy(Item::LegendarySword, None)
}

const FIRST_USERS: u32 = 10_000;

const PRESS: Move = Move { outlasts_ending: true, ..Move::BUTTON };

/// How long it takes to measure a stable mean response time.
const MEASURING_TIME: Span = Span::from_ms(10_000);

/// Near full utilization the queue fluctuates more slowly, so the measurement takes longer.
const MEASURING_TIME_NEARLY_FULL: Span = Span::from_ms(60_000);

/// Raises the number of users through the columns of the chart, with a measurement at each but the last.
fn rise(from: u32, to: u32) -> Vec<LessonStep> {
    let measure = |count| {
        [
            LessonStep::Do(Command::Users { count }),
            LessonStep::Do(order()),
            LessonStep::Later(MEASURING_TIME.ms()),
        ]
    };
    let counts = Load::MEASURED_USERS.into_iter().filter(|count| (from + 1..=to).contains(count));
    let mut steps = Vec::from_iter(counts.flat_map(measure));
    steps.pop();
    steps
}

/// Whether the number of users is in this range, and has been constant long enough for a measurement.
fn is_measured(now: &Situation, buyers: RangeInclusive<u32>) -> bool {
    now.sim.machines().is_some_and(|machines| {
        let measure = machines.measurement();
        let takes = if measure.users < 95_000 { MEASURING_TIME } else { MEASURING_TIME_NEARLY_FULL };
        let is_known = now.sim.now().since(measure.since) >= takes;
        machines.serves() && is_known && buyers.contains(&measure.users)
    })
}

fn ending(now: &Situation) -> Option<&'static str> {
    // With fewer than 100,000 users, a crash can only have been the user's doing and is not an ending.
    let is_up = now.sim.machines()?.is_up(ServerId::SINGLE);
    match now.sim.options().users {
        100_000.. if !is_up => Some("fire"),
        50_000..=70_000 if is_measured(now, 0..=70_000) => Some("fine"),
        95_000..=99_999 if is_measured(now, 95_000..=99_999) => Some("slow"),
        _ => None,
    }
}

fn check(ending: &str, now: &Situation, _: &[EpisodeLine]) -> Option<Names> {
    let has_million = now.sim.options().users == 1_000_000;
    let is_true = ending != "fire" || (has_million && !is_crashed_under_present_load(now));
    is_true.then(Names::new)
}

fn is_crashed_under_present_load(now: &Situation) -> bool {
    let newest_first = now.done.iter().rev().map(|timed| &timed.command);
    newest_first
        .take_while(|command| !matches!(command, Command::Users { .. }))
        .any(|command| matches!(command, Command::Crash { .. }))
}

/// The minimum number of users that solves the challenge. With slightly more, the 99th percentile
/// reaches [`P99_MAX`].
const USERS_WANTED: u32 = 60_000;

/// About three times the 99th percentile of an idle server, which is just over 4 ms.
const P99_MAX: Span = Span::from_ms(13);

/// How long the server must sustain the load.
const HOLD_TIME: Span = Span::from_ms(10_000);

/// The challenge: find a high load at which the 99th percentile stays low. The server must sustain it
/// for ten seconds without losing a request.
#[derive(Clone, Default)]
struct HighestLoadChallenge;

impl HighestLoadChallenge {
    fn observe(&mut self, sim: &Sim, _: &TraceEvent) -> bool {
        let Some(measure) = sim.machines().map(|hosts| hosts.measurement()) else { return false };
        let long_enough = sim.now().since(measure.since) >= HOLD_TIME && measure.users >= USERS_WANTED;
        long_enough
            && measure.failed == 0
            && measure.response_times.percentile(99).is_some_and(|p99| p99 < P99_MAX)
    }

    fn tasks(&self, sim: &Sim) -> Vec<ChallengeTask> {
        let Some(measure) = sim.machines().map(|hosts| hosts.measurement()) else { return Vec::new() };
        let (held, p99) = (sim.now().since(measure.since), measure.response_times.percentile(99));
        let ms = |span: Span| span.us().div_ceil(1_000) as u32;
        vec![
            task("buyers", measure.users >= USERS_WANTED),
            task_with_count("quick", p99.is_some_and(|p99| p99 < P99_MAX), p99.map_or(0, ms)),
            task_with_count("held", held >= HOLD_TIME, ms(held).min(ms(HOLD_TIME)) / 1_000),
        ]
    }
}
