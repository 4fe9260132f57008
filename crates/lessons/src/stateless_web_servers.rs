//! Lesson 2: stateless web servers. The user adds web servers and sees that they stop helping once the
//! database is the bottleneck. A crashed web server is then easily replaced, but a crashed database is
//! not.

use model::command::Command;
use model::frame::{ChallengeTask, EpisodeLine};
use model::ids::ServerId;
use model::lesson::LessonId;
use model::time::{Span, Time};
use narration::episode::Narration;
use simulation::load::Machines;
use simulation::sim::{Detail, Sim, TraceEvent};

use super::claims::{Claims, Names};
use super::game::{bad_ending, good_ending};
use super::goal::task;
use super::single_server::machines;
use super::{Challenge, Chapter, Cue, Game, Goal, Lesson, LessonStep, Move, Question, Situation, Summary};

pub(crate) const LESSON: Lesson = Lesson {
    id: LessonId::StatelessWebServers,
    question: Some(Question { right: 3, walkthrough: "add add add" }),
    game: Game {
        // This gives 4,000 purchases per second. A web server can handle 2,000, and the database 3,000.
        setup: || machines(1, 400_000),
        opening: Vec::new,
        switch: None,
        moves: &[
            Move {
                name: "add",
                is_live: true,
                is_possible: |now| web_servers(now) < WEB_SERVERS_MAX,
                steps: |sim, _| {
                    vec![LessonStep::Do(Command::WebServers { count: sim.options().web_servers + 1 })]
                },
                ..Move::BUTTON
            },
            Move {
                name: "add-two",
                is_live: true,
                is_possible: |now| web_servers(now) + 2 == WEB_SERVERS_MAX,
                steps: |_, _| vec![LessonStep::Do(Command::WebServers { count: WEB_SERVERS_MAX })],
                ..Move::BUTTON
            },
            crash("crash-web-1", ServerId::web(1), |_, _| vec![crashes(ServerId::web(1))]),
            crash("crash-web-2", ServerId::web(2), |_, _| vec![crashes(ServerId::web(2))]),
            crash("crash-web-3", ServerId::web(3), |_, _| vec![crashes(ServerId::web(3))]),
            crash("crash-web-4", ServerId::web(4), |_, _| vec![crashes(ServerId::web(4))]),
            Move {
                is_possible: |now| matches!(ending(now), Some("still-a-line" | "web-server")),
                server: None,
                ..crash("crash-database", ServerId::DATABASE, |_, _| vec![crashes(ServerId::DATABASE)])
            },
        ],
        endings: &[
            good_ending("still-a-line", "add add add"),
            good_ending("web-server", "add add add crash-web-1"),
            bad_ending("database", "add add add crash-database"),
        ],
        chapters: &[Chapter {
            is_fixed: |now| now.sim.options().web_servers > 1,
            ..Chapter::failure(
                &["web-server", "database"],
                &[
                    Cue::resume("start", |now| now.done.is_empty() && now.sim.now() < QUEUE_HAS_GROWN),
                    Cue::press("add-two", has_settled),
                    Cue::press("add", has_settled),
                ],
            )
        }
        .numbered(1)
        .opening_with(|| vec![LessonStep::At(QUEUE_HAS_GROWN.ms())])],
        ending,
        claims: Claims { check, ..Claims::NONE },
        narration: Narration::of(&[]),
        has_detours: false,
        speed_percent: Some(|_| 100),
    },
    second_game: None,
    program: None,
    summary: Summary::of("add", "web-server"),
    challenge: Some(Challenge {
        setup: || machines(5, 100_000),
        goal: || Goal::new(FewestWebServersChallenge::observe, FewestWebServersChallenge::tasks),
        moves: &[],
        solution: || {
            vec![
                LessonStep::Do(Command::Users { count: 400_000 }),
                LessonStep::Do(Command::WebServers { count: FEWEST }),
                LessonStep::Later(4_000),
                LessonStep::Do(Command::Crash { server: ServerId::web(1) }),
                LessonStep::Later(3_000),
            ]
        },
    }),
    code: &["load/route.rs", "load/lifecycle.rs"],
    example_url: "https://12factor.net/processes",
    sources: &[(
        "Site Reliability Engineering: Addressing Cascading Failures",
        "https://sre.google/sre-book/addressing-cascading-failures/",
    )],
};

/// By this time, the queue in front of the first web server is easy to see.
const QUEUE_HAS_GROWN: Time = Time::from_ms(3_000);

/// With four web servers, it is evident that more do not help.
const WEB_SERVERS_MAX: u8 = 4;

/// A move that crashes the server that the user taps. It is available once adding web servers has
/// stopped helping.
const fn crash(name: &'static str, server: ServerId, steps: fn(&Sim, u32) -> Vec<LessonStep>) -> Move {
    let is_possible: fn(&Situation) -> bool = |now| ending(now) == Some("still-a-line");
    Move { name, server: Some(server), outlasts_ending: true, is_possible, steps, ..Move::BUTTON }
}

fn has_settled(now: &Situation) -> bool {
    now.done.is_empty() || now.idle_for(2_500)
}

fn crashes(server: ServerId) -> LessonStep {
    LessonStep::Do(Command::Crash { server })
}

fn web_servers(now: &Situation) -> u8 {
    now.sim.options().web_servers
}

fn check(ending: &str, now: &Situation, _: &[EpisodeLine]) -> Option<Names> {
    let web_servers = || (1..=now.sim.options().web_servers).map(ServerId::web);
    let has_crashed_one = web_servers().any(|id| now.has_crashed(id));
    let has_one_left = now.sim.machines().is_some_and(|all| web_servers().any(|id| all.is_up(id)));
    let is_true = ending != "web-server" || (has_crashed_one && has_one_left);
    is_true.then(Names::new)
}

fn ending(now: &Situation) -> Option<&'static str> {
    let database_is_up = now.sim.machines()?.is_up(ServerId::DATABASE);
    let has_crashed = now.did(|command| matches!(command, Command::Crash { .. }));
    match web_servers(now) {
        _ if !database_is_up => now.idle_for(1_500).then_some("database"),
        // With fewer web servers, the rest could not take over, so the game continues.
        3.. if has_crashed => now.idle_for(2_500).then_some("web-server"),
        WEB_SERVERS_MAX.. => now.idle_for(3_000).then_some("still-a-line"),
        _ => None,
    }
}

/// With fewer web servers than this, they would be the bottleneck, not the database.
const FEWEST: u8 = 2;

/// The throughput, per second, at which the database counts as saturated. Its capacity is 3,000.
const SATURATED_PER_SECOND: u32 = 2_850;

/// How long that throughput must last.
const MEASURING_TIME: Span = Span::from_ms(3_000);

/// How long no request may be lost after the crash.
const SURVIVAL_TIME: Span = Span::from_ms(2_000);

/// The challenge: find the fewest web servers that saturate the database. Then crash one of them without
/// losing a request.
#[derive(Clone, Default)]
struct FewestWebServersChallenge {
    /// The number of failed requests when two web servers proved sufficient. One more failure restarts
    /// the challenge.
    failed_before: Option<u64>,
    crashed_at: Option<Time>,
    /// The challenge has restarted because a request failed.
    has_lost: bool,
}

impl FewestWebServersChallenge {
    fn observe(&mut self, sim: &Sim, event: &TraceEvent) -> bool {
        let Some(hosts) = sim.machines() else { return false };
        let failed = hosts.totals().failed;
        if self.failed_before.is_some_and(|before| before < failed) {
            *self = FewestWebServersChallenge { has_lost: true, ..FewestWebServersChallenge::default() };
        }
        if self.failed_before.is_some() && crashes_a_web_server(event) {
            self.crashed_at.get_or_insert(event.at);
        }
        if self.failed_before.is_none() && busy_with(hosts, event.at) == Some(FEWEST) {
            self.failed_before = Some(failed);
        }
        self.crashed_at.is_some_and(|crashed| event.at.since(crashed) >= SURVIVAL_TIME)
    }

    fn tasks(&self, sim: &Sim) -> Vec<ChallengeTask> {
        let is_done = self.failed_before.is_some();
        let busy_with = sim.machines().and_then(|hosts| busy_with(hosts, sim.now()));
        let has_too_many = !is_done && busy_with.is_some_and(|servers| servers > FEWEST);
        let has_lost = !is_done && self.has_lost;
        vec![
            task(if has_too_many { "busy-many" } else { "busy" }, is_done),
            task("crash", self.crashed_at.is_some()),
            task(if has_lost { "lose-none-lost" } else { "lose-none" }, false),
        ]
    }
}

/// Returns the number of web servers, if they have saturated the database for long enough.
fn busy_with(hosts: &Machines, now: Time) -> Option<u8> {
    let measure = hosts.measurement();
    let point = measure.point(now).filter(|_| now.since(measure.since) >= MEASURING_TIME)?;
    (point.answered >= SATURATED_PER_SECOND).then_some(measure.web_servers)
}

fn crashes_a_web_server(event: &TraceEvent) -> bool {
    let is_it =
        |detail: &Detail| matches!(detail, Detail::Crashed { server } if server.web_number().is_some());
    event.details.iter().any(is_it)
}
