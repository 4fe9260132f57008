//! Lesson 10: idempotent receiver. The user drops a reply, so Cheolsu retries his purchase. If the reply
//! cache exists only in the leader's memory, a crash before the retry makes him pay twice; a replicated
//! cache prevents that.

use model::command::Command;
use model::frame::EventKind::{
    AnswersFromCache, Applies, Commits, Crash, Drop, Leads, Redirects, Retry, TriesAgain,
};
use model::frame::MessageKind;
use model::frame::{ChallengeTask, EpisodeLine, Fact};
use model::ids::Endpoint;
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::{Dedupe, Rule, Rules};
use model::shop::Item;
use narration::episode::Narration;
use raft::Note;
use simulation::sim::{Detail, Options, Sim, TraceEvent};

use super::claims::{Claims, Names};
use super::crash_challenge::{CrashChallenge, Stage};
use super::game::{breaks, good_ending};
use super::goal::task;
use super::helpers::{A, CHEOLSU, appended, buy, client_got_reply, heartbeat_fired};
use super::{
    Challenge, Chapter, Cue, Game, Goal, Lesson, LessonStep, Move, Question, Setup, Situation, led_by_a,
};

pub(crate) const LESSON: Lesson = Lesson {
    id: LessonId::IdempotentReceiver,
    question: Some(Question { right: 3, walkthrough: "switch catch crash-first" }),
    game: Game {
        setup: || Setup {
            rules: Rules { dedupe: Dedupe::LeaderMemory, ..Rules::default() },
            ..one_customer()
        },
        opening: || {
            vec![
                LessonStep::After(heartbeat_fired),
                LessonStep::Later(200),
                LessonStep::Do(buy(Item::LegendarySword, None)),
                LessonStep::After(|sim, _| reply_in_flight(sim).is_some()),
                LessonStep::Later(20),
            ]
        },
        switch: Some(Rule::Dedupe(Dedupe::Replicated)),
        moves: &[
            Move {
                name: "catch",
                is_possible: |now| reply_in_flight(now.sim).is_some() && !has_asked_again(now),
                steps: |_, _| {
                    vec![LessonStep::Choose(|sim| {
                        reply_in_flight(sim).map(|message| Command::Drop { message })
                    })]
                },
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
                // Wait for a heartbeat, so that the followers apply the sale too. Cheolsu then retries
                // on his own until a server replies.
                steps: |_, _| {
                    vec![
                        LessonStep::Open,
                        LessonStep::After(heartbeat_fired),
                        LessonStep::Later(400),
                        LessonStep::Do(Command::Crash { server: A }),
                    ]
                },
                ..Move::BUTTON
            },
        ],
        endings: &[
            good_ending("remembered", "catch ask-again"),
            breaks(PromiseId::AtMostOnce, "twice", "catch crash-first"),
            good_ending("receipt", "switch catch crash-first"),
        ],
        chapters: &[Chapter::failure(&["twice"], CUES), Chapter::fix(&["receipt"], CUES)],
        ending,
        claims: Claims { check, ..Claims::NONE },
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
        speed_percent: None,
    },
    second_game: None,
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

const CUES: &[Cue] = &[Cue::press("crash-first", |_| true)];

fn one_customer() -> Setup {
    let options = Options { customers: 1, ..Options::default() };
    Setup { sessions: vec![CHEOLSU], ..led_by_a(options) }
}

fn reply_in_flight(sim: &Sim) -> Option<u64> {
    let to_cheolsu = |flight: &simulation::sim::Flight| {
        flight.to == Endpoint::Client(CHEOLSU) && flight.content.kind() == MessageKind::Answer
    };
    sim.network().flights().find(|(_, flight)| to_cheolsu(flight)).map(|(id, _)| id.0)
}

fn has_asked_again(now: &Situation) -> bool {
    now.did(|command| matches!(command, Command::Retry { .. } | Command::Crash { .. }))
}

fn has_to_decide(now: &Situation) -> bool {
    now.did(|command| matches!(command, Command::Drop { .. })) && !has_asked_again(now)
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
    (is_true && now.requests(CHEOLSU).len() == 1).then(Names::new)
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
