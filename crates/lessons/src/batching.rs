//! The second game of lesson 9: throughput. A crowd buys at once. A leader that commits each purchase before
//! it starts the next needs a full round of replication for each. One that accepts all requests at once and
//! appends them in batches needs two rounds in total.

use model::command::Command;
use model::frame::EpisodeLine;
use model::frame::EventKind::{Burst, Crash, Leads, Learns};
use model::rules::{Queue, Rule, Rules};
use model::time::Span;
use narration::episode::Narration;
use raft::Role;
use raft::shop::Outcome;
use simulation::sim::{Answer, Options, Request};

use super::busy_shop::{BUYERS, shop_with};
use super::claims::{Claims, Names};
use super::game::{bad_ending, good_ending};
use super::helpers::A;
use super::{Chapter, Cue, Game, LessonStep, Move, Setup, Situation};

const FIX: Rule = Rule::Queue(Queue::Batched);

pub(super) const GAME: Game = Game {
    setup,
    opening: || vec![LessonStep::At(300)],
    switch: Some(FIX),
    moves: &[
        Move {
            name: "crowd",
            is_possible: |now| requests(now).next().is_none(),
            steps: |sim, _| {
                let accept = Command::Option { name: "tells-accepted".to_string(), value: 1 };
                let accept = (sim.rules().queue == Queue::Batched).then_some(accept);
                accept
                    .into_iter()
                    .chain([Command::Burst { count: BUYERS.into() }])
                    .map(LessonStep::Do)
                    .collect()
            },
            ..Move::BUTTON
        },
        Move {
            name: "crash",
            is_live: true,
            is_possible: is_only_accepted,
            steps: |_, _| vec![LessonStep::Do(Command::CrashLeader)],
            ..Move::BUTTON
        },
    ],
    endings: &[
        bad_ending("one-by-one", "second crowd"),
        good_ending("batched", "second switch crowd"),
        good_ending("queue-lost", "second switch crowd crash"),
    ],
    chapters: &[
        Chapter::failure(&["one-by-one"], &[]),
        Chapter::fix(
            &["batched"],
            &[Cue::resume("write", is_only_accepted), Cue::resume("replicate", is_replicating_batch)],
        )
        .with(FIX),
    ],
    ending,
    claims: Claims { check, ..Claims::NONE },
    narration: Narration::of(&[Learns, Burst, Crash, Leads]),
    has_detours: false,
    speed_percent: None,
};

/// The queue has room for the whole crowd, and the last customer waits without retrying.
fn setup() -> Setup {
    let shop = shop_with(BUYERS);
    let options = Options {
        queue_limit: BUYERS.into(),
        client_timeout: Span::from_ms(20_000),
        tells_accepted: false,
        ..shop.options
    };
    Setup { options, rules: Rules { queue: Queue::OneAtATime, ..Rules::default() }, ..shop }
}

fn requests<'a>(now: &Situation<'a>) -> impl Iterator<Item = &'a Request> + use<'a> {
    now.sim.clients().iter().flat_map(|client| &client.requests)
}

/// The number of requests in the leader's queue. `None` without a leader.
fn queue_length(now: &Situation) -> Option<usize> {
    let Role::Leader(leader) = now.sim.node(now.sim.leader()?)?.role() else { return None };
    Some(leader.queue().len())
}

fn is_accepted(request: &Request) -> bool {
    request.answer == Some(Answer::Accepted)
}

/// Whether the server that a request was sent to is down.
fn is_stranded(now: &Situation, request: &Request) -> bool {
    request.waiting.is_some_and(|waiting| !now.is_up(waiting.asked))
}

/// Whether every customer has been told "accepted" while requests are still in the queue.
fn is_only_accepted(now: &Situation) -> bool {
    queue_length(now).is_some_and(|length| length > 0) && requests(now).all(is_accepted)
}

/// Whether the accepted requests have left the queue, and are not all committed yet.
fn is_replicating_batch(now: &Situation) -> bool {
    queue_length(now) == Some(0)
        && requests(now).any(|request| is_accepted(request) && !is_stranded(now, request))
}

fn ending(now: &Situation) -> Option<&'static str> {
    requests(now).next()?;
    if requests(now).all(|request| request.waiting.is_none()) {
        return Some(if now.sim.rules().queue == Queue::Batched { "batched" } else { "one-by-one" });
    }
    let is_lost = now.sim.clients().iter().any(|client| {
        client.requests.iter().any(|request| {
            let is_committed = now.ledger.timeline(client.id, request.number).committed_at.is_some();
            is_accepted(request) && is_stranded(now, request) && !is_committed
        })
    });
    (is_lost && now.settled_leader().is_some()).then_some("queue-lost")
}

fn check(ending: &str, now: &Situation, _: &[EpisodeLine]) -> Option<Names> {
    let is_served = |requests: &[Request]| matches!(requests, [only] if is_done(only));
    let mut clients = now.sim.clients().iter();
    let is_true = match ending {
        "queue-lost" => clients.all(|client| client.requests.len() == 1),
        // Otherwise the figures measure an election, or other orders.
        _ => now.leads(A) && !now.has_crashed(A) && clients.all(|client| is_served(&client.requests)),
    };
    is_true.then(Names::new)
}

fn is_done(request: &Request) -> bool {
    request.answer == Some(Answer::Outcome(Outcome::Done))
}
