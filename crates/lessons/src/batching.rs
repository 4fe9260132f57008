//! The main path of lesson 9: throughput. A crowd buys at once. A leader that commits each purchase before it starts
//! the next needs a full round of replication for each. One that queues the orders and appends them in batches needs two
//! rounds in total.

use model::command::Command;
use model::frame::EventKind::{Burst, Crash, Leads, Learns};
use model::frame::{CodeValue, EpisodeLine, Ran};
use model::ids::{ClientId, Endpoint};
use model::rules::{Queue, Rule, Rules};
use model::time::Span;
use model::words::plain;
use narration::episode::Narration;
use raft::shop::Outcome;
use raft::{Note, Role};
use simulation::sim::{Answer, Options, Request, Sim, TraceEvent};

use super::busy_shop::{BUYERS, shop_with};
use super::claims::{Claims, Names};
use super::cluster_state::can_commit;
use super::game::{bad_ending, good_ending};
use super::helpers::{A, CHEOLSU};
use super::program::{Line, Noted, Program, trade_of};
use super::{Chapter, Cue, Game, LessonStep, Move, Setup, Situation};

const ONE_AT_A_TIME: Rule = Rule::Queue(Queue::OneAtATime);
const FIX: Rule = Rule::Queue(Queue::Batched);

pub(super) const GAME: Game = Game {
    setup,
    opening,
    switch: Some(FIX),
    moves: &[
        Move {
            name: "crowd",
            is_possible: |now| orders(now).next().is_none(),
            steps: |_, _| crowd(),
            ..Move::BUTTON
        },
        Move {
            name: "crash",
            is_live: true,
            is_possible: is_only_queued,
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
        Chapter::failure(&["one-by-one"], &[Cue::resume("serve", is_cheolsu_waiting_for_others)])
            .numbered(2)
            .opening_with(|| [opening(), crowd(), vec![LessonStep::After(has_sold)]].concat()),
        Chapter::fix(
            &["batched"],
            &[Cue::resume("write", is_only_queued), Cue::resume("replicate", is_replicating_batch)],
        )
        .numbered(3)
        .with(FIX)
        .opening_with(|| [opening(), crowd()].concat()),
    ],
    ending,
    claims: Claims { check, variant, ..Claims::NONE },
    narration: Narration::of(&[Learns, Burst, Crash, Leads]),
    has_detours: false,
    speed_percent: None,
};

pub(super) const PROGRAM: Program = Program {
    lines: &[
        Line::plain("on order:").or_plain("on order, one at a time:", waits),
        Line::added("  if queue.full: return BUSY", has_queue),
        Line::added("  queue.put(order)", has_queue),
        Line::added("one worker, forever:", has_queue),
        Line::added("  orders = queue.take_all()", has_queue),
        Line::plain("  write_and_send(orders)").or_plain("  write_and_send(order)", waits),
        Line::added("on commit(order):", has_queue).or_wrong("  wait_for_commit()", waits),
        Line::plain("  reply(shop.apply(order))"),
    ],
    wrong_rules: &[ONE_AT_A_TIME],
    ran,
    ..Program::EMPTY
};

fn has_queue(rules: &Rules) -> bool {
    rules.has(FIX)
}

fn waits(rules: &Rules) -> bool {
    rules.has(ONE_AT_A_TIME)
}

fn ran(noted: &Noted) -> Option<Ran> {
    let counted = |name, count: u64| CodeValue::phrase(name, &[("count", plain(count))]);
    match *noted.note {
        _ if !noted.is_leader() => None,
        Note::QueueFull { .. } => Some(Ran::lines(1..2).finding(true).skipping(2..3)),
        Note::Queues { waiting, .. } => {
            Some(Ran::lines(2..3).with("queue", counted("waiting", waiting.into())))
        }
        Note::Appends { first, last } => {
            let count = noted.trades(first, last).count() as u64;
            (count > 0).then(|| Ran::lines(4..6).with("orders", counted("orders", count)))
        }
        Note::Applies { entry, .. } if waits(noted.rules) => {
            // A new leader has not waited for the entries of its predecessor.
            if trade_of(entry.payload).is_none() || entry.id.term != noted.node.term() {
                return None;
            }
            let waited = noted.event.at.since(entry.stamp);
            Some(noted.one_more(Ran::lines(6..7), "wait_for_commit()", counted("ms", waited.ms())))
        }
        Note::Applies { outcome: Some(outcome), .. } => {
            let result = CodeValue::phrase(if outcome == Outcome::Done { "bought" } else { "refused" }, &[]);
            Some(noted.one_more(Ran::lines(7..8), "shop.apply(order)", result))
        }
        _ => None,
    }
}

fn opening() -> Vec<LessonStep> {
    vec![LessonStep::At(300)]
}

/// Everybody orders, and a delay makes Cheolsu the last.
fn crowd() -> Vec<LessonStep> {
    let delay = |sim: &Sim| {
        let (id, _) = sim.network().flights().find(|(_, flight)| flight.from == Endpoint::Client(CHEOLSU))?;
        Some(Command::Delay { message: id.0, ms: Some(1) })
    };
    vec![LessonStep::Do(Command::Burst { count: BUYERS.into() }), LessonStep::Choose(delay)]
}

fn has_sold(_: &Sim, event: &TraceEvent) -> bool {
    event.notes().any(|(_, note)| matches!(note, Note::Applies { outcome: Some(_), .. }))
}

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

/// Each request with its customer.
fn orders<'a>(now: &Situation<'a>) -> impl Iterator<Item = (ClientId, &'a Request)> + use<'a> {
    now.sim.clients().iter().flat_map(|client| client.requests.iter().map(|request| (client.id, request)))
}

/// The number of requests in the leader's queue. `None` without a leader.
fn queue_length(now: &Situation) -> Option<usize> {
    let Role::Leader(leader) = now.sim.node(now.sim.leader()?)?.role() else { return None };
    Some(leader.queue().len())
}

/// Whether a leader has taken the order, and its customer waits for the result. A slide of steps stops only for the reply
/// "accepted".
fn is_taken(now: &Situation, (client, request): (ClientId, &Request)) -> bool {
    let has_arrived = now.ledger.timeline(client, request.number).accepted_at.is_some();
    request.answer == Some(Answer::Accepted)
        || (!now.counts_steps && has_arrived && request.waiting.is_some())
}

/// Whether the server that a request was sent to is down.
fn is_stranded(now: &Situation, request: &Request) -> bool {
    request.waiting.is_some_and(|waiting| !now.is_up(waiting.asked))
}

fn is_committed(now: &Situation, (client, request): (ClientId, &Request)) -> bool {
    now.ledger.timeline(client, request.number).committed_at.is_some()
}

fn is_cheolsu_waiting_for_others(now: &Situation) -> bool {
    let is_last = now.did(|command| matches!(command, Command::Delay { .. }));
    let has_begun = orders(now).any(|order| is_committed(now, order));
    !now.counts_steps && is_last && has_begun && can_commit(now, A) && now.answers(CHEOLSU).is_none()
}

/// Whether a leader that writes batches has all orders, and some are still in its queue.
fn is_only_queued(now: &Situation) -> bool {
    has_queue(now.sim.rules())
        && queue_length(now).is_some_and(|length| length > 0)
        && orders(now).all(|order| is_taken(now, order))
}

/// Whether the orders have left the queue, and are not all answered yet.
fn is_replicating_batch(now: &Situation) -> bool {
    let is_to_come = |order: (_, &Request)| order.1.waiting.is_some() && !is_taken(now, order);
    queue_length(now) == Some(0)
        && !orders(now).any(is_to_come)
        && orders(now).any(|order| is_taken(now, order) && !is_stranded(now, order.1))
}

fn ending(now: &Situation) -> Option<&'static str> {
    orders(now).next()?;
    if orders(now).all(|(_, request)| request.waiting.is_none()) {
        return Some(if has_queue(now.sim.rules()) { "batched" } else { "one-by-one" });
    }
    let is_lost = |order| is_taken(now, order) && is_stranded(now, order.1) && !is_committed(now, order);
    (orders(now).any(is_lost) && now.settled_leader().is_some()).then_some("queue-lost")
}

fn check(ending: &str, now: &Situation, _: &[EpisodeLine]) -> Option<Names> {
    let is_served = |requests: &[Request]| matches!(requests, [only] if is_done(only));
    let mut clients = now.sim.clients().iter();
    let is_true = match ending {
        "queue-lost" => has_queue(now.sim.rules()) && clients.all(|client| client.requests.len() == 1),
        "one-by-one" if !waits(now.sim.rules()) => false,
        // Otherwise the figures measure an election, or other orders.
        _ => now.leads(A) && !now.has_crashed(A) && clients.all(|client| is_served(&client.requests)),
    };
    is_true.then(Names::new)
}

fn variant(_: &str, now: &Situation, _: &[EpisodeLine]) -> Option<&'static str> {
    now.sim.options().tells_accepted.then_some("accepted")
}

fn is_done(request: &Request) -> bool {
    request.answer == Some(Answer::Outcome(Outcome::Done))
}
