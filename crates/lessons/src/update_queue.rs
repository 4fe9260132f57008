//! Lesson 9: singular update queue. Its main path, on throughput, is in `batching.rs`. The game here is its extra:
//! Cheolsu can afford one sword, but sends two orders. With concurrent writers both pass the balance check; a single
//! worker applies them in order and refuses the second.

use model::command::Command;
use model::frame::EventKind::{Buy, DecidesBeforeWriting, Learns, Queues};
use model::frame::{ChallengeTask, EpisodeLine};
use model::ids::{ClientId, RequestNumber};
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::{Queue, Rule, Rules};
use model::shop::Item;
use model::sorted::SortedSet;
use narration::episode::Narration;
use raft::shop::{Outcome, Shop};
use raft::{Note, Payload};
use simulation::sim::{Answer, Detail, Sim, TraceEvent};

use super::busy_shop::{BUYERS, QUEUE_LIMIT, shop_with};
use super::claims::{Claims, Names};
use super::game::{breaks, good_ending};
use super::goal::{task, task_with_count};
use super::helpers::{CHEOLSU, buy};
use super::{
    Challenge, Chapter, Cue, Game, Goal, Lesson, LessonStep, Move, Question, Setup, Situation, Summary,
    batching,
};

const FIX: Rule = Rule::Queue(Queue::Batched);

pub(crate) const LESSON: Lesson = Lesson {
    id: LessonId::UpdateQueue,
    question: Some(Question { right: 2, walkthrough: "buy 150 buy" }),
    game: Game {
        setup: || Setup { rules: Rules { queue: Queue::ManyWriters, ..Rules::default() }, ..shop_with(1) },
        opening: || vec![LessonStep::At(300)],
        switch: Some(FIX),
        moves: &[
            Move {
                name: "buy",
                is_live: true,
                is_possible: |now| now.requests(CHEOLSU).len() < 2,
                steps: |_, _| vec![order()],
                ..Move::BUTTON
            },
            Move {
                name: "twice",
                is_live: true,
                is_possible: |now| now.requests(CHEOLSU).is_empty(),
                steps: |_, _| vec![order(), LessonStep::Later(40), order()],
                ..Move::BUTTON
            },
        ],
        endings: &[
            breaks(PromiseId::MoneyAndGoods, "debt", "buy 150 buy"),
            good_ending("too-slow", "buy 600 buy"),
            good_ending("one-line", "switch twice"),
        ],
        chapters: &[
            Chapter::failure(&["debt"], &[Cue::press("twice", |_| true)]).in_extra(),
            Chapter::fix(&["one-line"], &[Cue::press("twice", |_| true)]).with(FIX).in_extra(),
        ],
        ending,
        claims: Claims { check, ..Claims::NONE },
        narration: Narration::of(&[Learns, DecidesBeforeWriting, Queues, Buy]),
        has_detours: false,
        speed_percent: None,
    },
    second_game: Some(batching::GAME),
    program: Some(batching::PROGRAM),
    summary: Summary::of("one-by-one", "batched"),
    challenge: Some(Challenge {
        setup: || shop_with(BUYERS),
        goal: || Goal::new(ServeAllChallenge::observe, ServeAllChallenge::tasks),
        moves: &[],
        solution: || {
            vec![[LessonStep::Do(Command::Burst { count: BUYERS.into() }), LessonStep::Later(450)]; 4]
                .concat()
        },
    }),
    code: &["raft/decisions/mod.rs", "raft/update_queue.rs"],
    example_url: "https://etcd.io/docs/v3.5/op-guide/performance/",
    sources: &[
        (
            "Patterns of Distributed Systems: Singular Update Queue",
            "https://martinfowler.com/articles/patterns-of-distributed-systems/singular-update-queue.html",
        ),
        (
            "Ongaro: Consensus: Bridging Theory and Practice, 10.2.2",
            "https://github.com/ongardie/dissertation",
        ),
    ],
};

fn order() -> LessonStep {
    LessonStep::Do(buy(Item::LegendarySword, None))
}

fn ending(now: &Situation) -> Option<&'static str> {
    now.answers(CHEOLSU).filter(|answers| answers.len() == 2)?;
    Some(match now.sim.rules().queue {
        _ if now.bought(CHEOLSU) == Some(2) => "debt",
        Queue::ManyWriters => "too-slow",
        _ => "one-line",
    })
}

fn check(ending: &str, now: &Situation, _: &[EpisodeLine]) -> Option<Names> {
    let in_turn = [Outcome::Done, Outcome::NotEnoughMoney].map(|it| Some(Answer::Outcome(it)));
    let is_true = ending == "debt" || now.answers(CHEOLSU).is_some_and(|answers| answers == in_turn);
    is_true.then(Names::new)
}

/// The challenge: serve all buyers with a queue of at most [`QUEUE_LIMIT`] requests. A "done" reply counts
/// only if the purchase had been applied by then, and no account may be overdrawn.
#[derive(Clone, Default)]
struct ServeAllChallenge {
    /// Requests that were queued while the queue was within the limit.
    accepted: SortedSet<(ClientId, RequestNumber)>,
    applied: SortedSet<(ClientId, RequestNumber)>,
    served: SortedSet<ClientId>,
    overdrawn: bool,
}

impl ServeAllChallenge {
    fn observe(&mut self, sim: &Sim, event: &TraceEvent) -> bool {
        for detail in &event.details {
            match detail {
                Detail::Noted { note: Note::Queues { client, number, waiting }, .. }
                    if sim.options().queue_limit <= QUEUE_LIMIT && *waiting <= QUEUE_LIMIT =>
                {
                    self.accepted.insert((*client, *number));
                }
                Detail::Noted { server, note: Note::Applies { entry, outcome, .. } } => {
                    if let (Payload::Request { client, number, .. }, Some(Outcome::Done)) =
                        (entry.payload, outcome)
                    {
                        self.applied.insert((client, number));
                    }
                    self.overdrawn |= sim.shop(*server).is_some_and(Shop::is_overdrawn);
                }
                Detail::Learned { client, number, answer: Answer::Outcome(Outcome::Done), .. } => {
                    let request = (*client, *number);
                    if self.accepted.contains(&request) && self.applied.contains(&request) {
                        self.served.insert(*client);
                    }
                }
                _ => (),
            }
        }
        !self.overdrawn && self.served.len() == usize::from(BUYERS)
    }

    fn tasks(&self, sim: &Sim) -> Vec<ChallengeTask> {
        vec![
            task("room", sim.options().queue_limit <= QUEUE_LIMIT),
            task_with_count("served", false, self.served.len() as u32),
            task("no-debt", !self.overdrawn),
        ]
    }
}
