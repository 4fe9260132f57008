//! Lesson 10: idempotent receiver. A reply is lost, so Cheolsu retries his purchase. Without a reply cache he
//! pays twice. In the extra, only the leader has a cache, so a crash before the retry has the same effect.

use model::command::Command;
use model::frame::EventKind::{
    AnswersFromCache, Applies, Commits, Crash, Drop, Leads, Redirects, Retry, TriesAgain,
};
use model::frame::MessageKind;
use model::frame::{ChallengeTask, CodeValue, EpisodeLine, Fact, Ran};
use model::ids::{ClientId, Endpoint, RequestNumber};
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::{Dedupe, Rule, Rules};
use model::shop::Item;
use narration::episode::Narration;
use narration::shop_answer;
use raft::Note;
use raft::shop::Shop;
use simulation::sim::{Detail, Options, Sim, TraceEvent};

use super::claims::{Claims, Names};
use super::crash_challenge::{CrashChallenge, Stage};
use super::game::{breaks, good_ending};
use super::goal::task;
use super::helpers::{A, CHEOLSU, appended, buy, client_got_reply, heartbeat_fired};
use super::program::{Line, Noted, Program};
use super::{
    Challenge, Chapter, Cue, Game, Goal, Lesson, LessonStep, Move, Offer, Question, Setup, Situation,
    Summary, led_by_a,
};

const NO_CACHE: Rule = Rule::Dedupe(Dedupe::Off);
const FIX: Rule = Rule::Dedupe(Dedupe::Replicated);

pub(crate) const LESSON: Lesson = Lesson {
    id: LessonId::IdempotentReceiver,
    question: Some(Question { right: 3, walkthrough: "switch catch crash-first" }),
    game: Game {
        setup: || Setup {
            rules: Rules { dedupe: Dedupe::LeaderMemory, ..Rules::default() },
            ..one_customer()
        },
        opening: || [before_order(), order()].concat(),
        switch: Some(FIX),
        moves: &[
            Move {
                name: "catch",
                // The fix drops the reply by itself.
                is_possible: |now| {
                    reply_in_flight(now.sim).is_some() && !has_asked_again(now) && now.chapter != "fix"
                },
                steps: |_, _| vec![drop_reply()],
                ..Move::BUTTON
            },
            Move {
                name: "ask-again",
                has_its_servers: |now| now.is_up(A),
                // Cheolsu can retry even if the reply was not dropped.
                is_possible: |now| has_to_decide(now) || now.bought(CHEOLSU) == Some(1),
                steps: |_, _| vec![LessonStep::Do(Command::Retry { client: CHEOLSU })],
                ..Move::BUTTON
            },
            Move {
                name: "crash-first",
                is_possible: has_to_decide,
                offer: Offer::InExtra,
                steps: crash_first,
                ..Move::BUTTON
            },
        ],
        endings: &[
            good_ending("remembered", "catch ask-again"),
            breaks(PromiseId::AtMostOnce, "twice", "catch crash-first"),
            good_ending("receipt", "switch catch crash-first"),
        ],
        chapters: &[
            Chapter::failure(&["twice"], &[]).numbered(4).with(NO_CACHE).opening_with(|| {
                let all_apply = LessonStep::After(|sim, _| has_told_followers(sim));
                [before_order(), order(), vec![drop_reply(), all_apply]].concat()
            }),
            Chapter { fits: is_without_crash, ..Chapter::fix(&["receipt"], &[]) }.with(FIX).opening_with(
                || [before_order(), vec![LessonStep::Open], order(), vec![drop_reply()]].concat(),
            ),
            Chapter { name: "leader-only", ..Chapter::failure(&["twice"], CRASH_FIRST).in_extra() },
            Chapter { name: "everywhere", ..Chapter::fix(&["receipt"], CRASH_FIRST).with(FIX).in_extra() },
        ],
        ending,
        claims: Claims { check, variant, ..Claims::NONE },
        narration: Narration::of(&[
            AnswersFromCache,
            Commits,
            Leads,
            Crash,
            Drop,
            Applies,
            Retry,
            TriesAgain,
            Redirects,
        ]),
        has_detours: true,
        speed_percent: None,
    },
    second_game: None,
    program: Some(PROGRAM),
    summary: Summary::of("twice", "receipt"),
    challenge: Some(Challenge {
        setup: one_customer,
        goal: || Goal::new(ExactlyOnceChallenge::observe, ExactlyOnceChallenge::tasks),
        moves: &[],
        solution: || {
            let buy = || LessonStep::Do(buy(Item::LegendarySword, None));
            let restart = || {
                LessonStep::Choose(|sim| {
                    let (server, _) = sim.servers().find(|(_, server)| server.node.is_none())?;
                    Some(Command::Restart { server })
                })
            };
            let is_sold = |sim: &Sim, event: &TraceEvent| {
                let is_it = |detail: &Detail| matches!(detail, Detail::Noted { server, note: Note::Applies { .. } } if sim.leader() == Some(*server));
                event.details.iter().any(is_it)
            };
            vec![
                buy(),
                LessonStep::After(appended),
                LessonStep::Do(Command::CrashLeader),
                LessonStep::After(client_got_reply),
                buy(),
                LessonStep::After(is_sold),
                LessonStep::Do(Command::CrashLeader),
                restart(),
                restart(),
                LessonStep::After(client_got_reply),
                buy(),
                LessonStep::After(client_got_reply),
                LessonStep::Do(Command::CrashLeader),
                LessonStep::Later(500),
            ]
        },
    }),
    code: &["raft/decisions/mod.rs", "raft/idempotent_receiver.rs"],
    example_url: "https://docs.stripe.com/api/idempotent_requests",
    sources: &[
        (
            "Patterns of Distributed Systems: Idempotent Receiver",
            "https://martinfowler.com/articles/patterns-of-distributed-systems/idempotent-receiver.html",
        ),
        ("Ongaro: Consensus: Bridging Theory and Practice, 6.3", "https://github.com/ongardie/dissertation"),
    ],
};

const PROGRAM: Program = Program {
    lines: &[
        Line::plain("on commit(order):"),
        Line::added("  if order.id in replies:", saves_replies),
        Line::added("    return replies[order.id]", saves_replies),
        Line::plain("  reply = shop.apply(order)"),
        Line::added("  replies[order.id] = reply", saves_replies),
        Line::plain("  return reply"),
    ],
    wrong_rules: &[NO_CACHE],
    ran,
    ..Program::EMPTY
};

fn saves_replies(rules: &Rules) -> bool {
    rules.has(FIX)
}

fn ran(noted: &Noted) -> Option<Ran> {
    let order = |(client, number): (ClientId, RequestNumber)| CodeValue::Order(client, number.0);
    let found = |id| Ran::lines(1..3).finding(true).with("order.id", order(id)).skipping(3..6);
    Some(match noted.note {
        &Note::AnswersFromCache { client, number } => found((client, number)),
        Note::Applies { entry, duplicate: true, .. } => found(entry.payload.request()?),
        Note::Applies { entry, outcome: Some(outcome), .. } if saves_replies(noted.rules) => {
            let ran = Ran::lines(4..5).with("order.id", order(entry.payload.request()?));
            ran.with("reply", CodeValue::Answer(shop_answer(*outcome)))
        }
        Note::Applies { entry, outcome: Some(_), .. } => {
            Ran::lines(3..4).with("order", order(entry.payload.request()?))
        }
        _ => return None,
    })
}

const CRASH_FIRST: &[Cue] = &[Cue::press("crash-first", |_| true)];

fn one_customer() -> Setup {
    let options = Options { customers: 1, ..Options::default() };
    Setup { sessions: vec![CHEOLSU], ..led_by_a(options) }
}

fn before_order() -> Vec<LessonStep> {
    vec![LessonStep::After(heartbeat_fired), LessonStep::Later(200)]
}

/// Cheolsu orders a sword, and the reply sets out.
fn order() -> Vec<LessonStep> {
    vec![
        LessonStep::Do(buy(Item::LegendarySword, None)),
        LessonStep::After(|sim, _| reply_in_flight(sim).is_some()),
        LessonStep::Later(20),
    ]
}

fn reply_in_flight(sim: &Sim) -> Option<u64> {
    let to_cheolsu = |flight: &simulation::sim::Flight| {
        flight.to == Endpoint::Client(CHEOLSU) && flight.content.kind() == MessageKind::Answer
    };
    sim.network().flights().find(|(_, flight)| to_cheolsu(flight)).map(|(id, _)| id.0)
}

fn drop_reply() -> LessonStep {
    LessonStep::Choose(|sim| reply_in_flight(sim).map(|message| Command::Drop { message }))
}

/// Cheolsu then retries on his own until a server replies.
fn crash_first(sim: &Sim, _: u32) -> Vec<LessonStep> {
    let crash = LessonStep::Do(Command::Crash { server: A });
    if has_told_followers(sim) {
        return vec![LessonStep::Open, LessonStep::Later(300), crash];
    }
    vec![LessonStep::Open, LessonStep::After(heartbeat_fired), LessonStep::Later(400), crash]
}

/// Whether each running server has applied the sale.
fn has_told_followers(sim: &Sim) -> bool {
    let has_sold = |shop: &Shop| {
        shop.accounts().get(&CHEOLSU.owner()).is_some_and(|it| it.count(Item::LegendarySword) > 0)
    };
    sim.nodes().all(|(_, node)| has_sold(node.shop()))
}

fn has_asked_again(now: &Situation) -> bool {
    now.did(|command| matches!(command, Command::Retry { .. } | Command::Crash { .. }))
}

fn has_to_decide(now: &Situation) -> bool {
    let is_dropped = now.did(|command| matches!(command, Command::Drop { .. }));
    is_dropped && !has_asked_again(now) && !waits_for_heartbeat(now)
}

/// The picture of the main path compares the servers' reply caches, which fill when the next heartbeat arrives. A
/// slide has its step at the drop.
fn waits_for_heartbeat(now: &Situation) -> bool {
    let is_compared = !now.counts_steps && (now.sim.rules().dedupe == Dedupe::Off || now.chapter == "fix");
    is_compared && !has_told_followers(now.sim) && !now.idle_for(1_500)
}

/// Whether the run has gone past the moment at which the extra offers its crash.
fn is_without_crash(now: &Situation) -> bool {
    let mut commands = now.done.iter().chain(now.later);
    has_told_followers(now.sim) && !commands.any(|timed| matches!(timed.command, Command::Crash { .. }))
}

fn ending(now: &Situation) -> Option<&'static str> {
    now.answers(CHEOLSU).filter(|_| has_asked_again(now))?;
    let swords = now.account(CHEOLSU)?.count(Item::LegendarySword);
    Some(match now.sim.rules().dedupe {
        _ if swords > 1 => "twice",
        Dedupe::LeaderMemory => "remembered",
        _ => "receipt",
    })
}

fn check(ending: &str, now: &Situation, lines: &[EpisodeLine]) -> Option<Names> {
    let cache_hit = lines.iter().find_map(|line| match line.fact {
        Fact::FindsInCache { server, .. } => Some(server),
        _ => None,
    });
    let is_true = match ending {
        "remembered" => cache_hit == Some(A),
        "receipt" => cache_hit.is_some(),
        _ => now.is_broken(PromiseId::AtMostOnce),
    };
    (is_true && now.requests(CHEOLSU).len() == 1).then(|| vec![("finder", Vec::from_iter(cache_hit))])
}

fn variant(stop: &str, now: &Situation, _: &[EpisodeLine]) -> Option<&'static str> {
    match stop {
        "twice" => (now.sim.rules().dedupe == Dedupe::Off).then_some("no-cache"),
        "ask-again" => (now.bought(CHEOLSU) == Some(1)).then_some("answered"),
        _ => None,
    }
}

/// The challenge: crash the leader at each stage of a purchase. No purchase may be applied twice, and at
/// least one retry must be answered from the reply cache.
#[derive(Clone, Default)]
struct ExactlyOnceChallenge {
    crashes: CrashChallenge,
    cache_hit: bool,
}

impl ExactlyOnceChallenge {
    fn observe(&mut self, sim: &Sim, event: &TraceEvent) -> bool {
        self.crashes.observe(sim, event);
        let is_hit =
            |detail: &Detail| matches!(detail, Detail::Noted { note: Note::AnswersFromCache { .. }, .. });
        self.cache_hit |= event.details.iter().any(is_hit);
        self.cache_hit && self.crashes.survived_all()
    }

    fn tasks(&self, _: &Sim) -> Vec<ChallengeTask> {
        vec![
            task("before-final", self.crashes.survived(Stage::Sent)),
            task("after-final", self.crashes.survived(Stage::Committed)),
            task("after-bought", self.crashes.survived(Stage::Answered)),
            task("receipt", self.cache_hit),
            self.crashes.sold_once_task(),
        ]
    }
}
