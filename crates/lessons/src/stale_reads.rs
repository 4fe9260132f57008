//! The second bonus level: linearizability. Cheolsu buys the last sword from a new leader, and the old
//! leader, which is cut off, still shows it to Yeonghui. A confirmed read prevents that.
//!
//! The second game answers reads from a lease. That is faster, and safe until the leader's clock runs slow.

use model::clock::ClockRate;
use model::command::Command;
use model::frame::EventKind::{self, ConfirmsLead, Leads, Learns, Partition, Sees, ViewStock};
use model::frame::{EpisodeLine, OperationPair, OperationResult, OrderVerdict};
use model::ids::ServerId;
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::{CheckQuorum, Reads, Rule, Rules};
use model::shop::Item;
use model::time::Span;
use narration::episode::Narration;
use raft::TimerKind;
use simulation::sim::{Cause, Options, Sim};

use super::claims::{Claims, Names};
use super::game::{breaks, good_ending};
use super::helpers::{A, B, C, CHEOLSU, YEONGHUI, buy};
use super::{Chapter, Cue, Game, Lesson, LessonStep, Move, Setup, Situation, Summary, led_by_a};

const FIX: Rule = Rule::Reads(Reads::Confirmed);

pub(crate) const LESSON: Lesson = Lesson {
    id: LessonId::StaleReads,
    question: None,
    game: Game {
        setup: || last_sword(Reads::Unconfirmed),
        opening,
        switch: Some(FIX),
        moves: &[
            Move {
                name: "cut",
                has_its_servers: can_replace_a,
                is_possible: |now| !is_cut(now),
                steps: cut_off_a,
                ..Move::BUTTON
            },
            BUY,
            Move { name: "both", steps: |sim, _| [order(sim), read_at(Some(A))].concat(), ..BUY },
            READ,
            Move {
                name: "read-new",
                has_its_servers: has_new_leader,
                steps: |sim, _| read_at(sim.leader()),
                ..READ
            },
        ],
        endings: &[
            breaks(PromiseId::LatestIsLatest, "stale", "cut buy read"),
            good_ending("overlap", "cut both"),
            good_ending("lucky", "cut buy read-new"),
            good_ending("confirmed", "switch cut buy read"),
        ],
        chapters: &[
            Chapter::failure(&["stale"], &[STALE]),
            Chapter::fix(&["confirmed"], &[WAITS, FRESH]).with(FIX),
        ],
        ending,
        claims: Claims { check, ..Claims::NONE },
        narration: NARRATION,
        has_detours: false,
        speed_percent: None,
    },
    second_game: Some(Game {
        setup: || last_sword(Reads::Lease),
        opening,
        switch: None,
        moves: &[
            Move {
                name: "leased",
                has_its_servers: |now| now.leads(A),
                is_possible: is_opening,
                steps: |_, _| read_at(Some(A)),
                ..Move::BUTTON
            },
            Move {
                name: "compare",
                has_its_servers: |now| now.leads(A),
                is_possible: |now| now.done.len() == 1 && stock_shown(now).is_some(),
                steps: |_, _| {
                    [vec![LessonStep::Do(Command::Rule(Rule::Reads(Reads::Confirmed)))], read_at(Some(A))]
                        .concat()
                },
                ..Move::BUTTON
            },
            Move {
                name: "slow",
                has_its_servers: |now| now.leads(A),
                is_possible: is_opening,
                steps: |_, _| set_clock(ClockRate::SLOW),
                ..Move::BUTTON
            },
            Move {
                name: "drift",
                has_its_servers: |now| now.leads(A),
                is_possible: is_opening,
                steps: |_, _| set_clock(ClockRate::SLOWEST_SAFE),
                ..Move::BUTTON
            },
            Move {
                name: "cut",
                has_its_servers: can_replace_a,
                is_possible: has_just_renewed_lease,
                steps: cut_off_a,
                ..Move::BUTTON
            },
            BUY,
            READ,
        ],
        endings: &[
            good_ending("faster", "second leased compare"),
            breaks(PromiseId::LatestIsLatest, "slow-clock", "second slow cut buy read"),
            good_ending("expired", "second drift cut buy read"),
        ],
        chapters: &[
            Chapter { name: "speed", ..Chapter::failure(&["faster"], &[]) },
            Chapter::failure(&["slow-clock"], &[Cue::press("slow", |_| true), STALE]),
            Chapter::fix(&["expired"], &[Cue::press("drift", |_| true), WAITS, FRESH]),
        ],
        ending: lease_ending,
        claims: Claims { check, ..Claims::NONE },
        narration: NARRATION,
        has_detours: false,
        speed_percent: None,
    }),
    program: None,
    summary: Summary::of("stale", "confirmed"),
    challenge: None,
    code: &["raft/reads.rs", "raft/lease.rs"],
    example_url: "https://etcd.io/docs/v3.5/learning/api_guarantees/",
    sources: &[
        ("Ongaro: Consensus: Bridging Theory and Practice, 6.4", "https://github.com/ongardie/dissertation"),
        ("Herlihy and Wing: Linearizability (1990)", "https://cs.brown.edu/~mph/HerlihyW90/p463-herlihy.pdf"),
    ],
};

const NARRATION: Narration =
    Narration::of(&[Sees, ConfirmsLead, EventKind::ClockRate, Learns, ViewStock, Leads, Partition]);

const BUY: Move = Move {
    name: "buy",
    has_its_servers: |now| now.leads(A) && now.has_majority(),
    is_possible: |now| {
        now.settled_leader().is_some_and(|leader| leader != A) && now.requests(CHEOLSU).is_empty()
    },
    steps: |sim, _| order(sim),
    ..Move::BUTTON
};

/// Yeonghui reads a moment after Cheolsu's reply, so that the timeline shows a gap between the two.
const READ: Move = Move {
    name: "read",
    has_its_servers: |now| now.leads(A),
    is_possible: |now| now.bought(CHEOLSU) == Some(1) && now.idle_for(800) && !has_read(now),
    steps: |_, _| read_at(Some(A)),
    ..Move::BUTTON
};

/// These two pause at Yeonghui's reply, before the timeline replaces the servers.
const STALE: Cue =
    Cue::resume("stale", |now| now.is_broken(PromiseId::LatestIsLatest) && result(now).is_none());
const FRESH: Cue = Cue {
    has_its_servers: has_new_leader,
    ..Cue::resume("fresh", |now| has_asked_a(now) && stock_shown(now) == Some(0) && result(now).is_none())
};

fn has_new_leader(now: &Situation) -> bool {
    now.sim.leader().is_some_and(|leader| leader != A)
}

/// Due while Yeonghui has waited at A for longer than a confirmed read takes.
const WAITS: Cue = Cue { has_its_servers: |now| now.leads(A), ..Cue::resume("wait", waits_at_a) };

fn waits_at_a(now: &Situation) -> bool {
    let waiting = now.sim.clients().iter().find_map(|client| client.reading?.waiting);
    waiting.is_some_and(|waiting| waiting.asked == A) && now.idle_for(600)
}

/// Turns off `check-quorum`, so that A stays in office for as long as the user takes.
fn last_sword(reads: Reads) -> Setup {
    let client_timeout = Span::from_ms(1_500);
    let options = Options { servers: 3, stock: 1, jitter: Span::ZERO, client_timeout, ..Options::default() };
    let rules = Rules { reads, check_quorum: CheckQuorum::Off, ..Rules::default() };
    Setup { rules, sessions: vec![CHEOLSU], ..led_by_a(options) }
}

/// Opens when the followers have acknowledged the first heartbeat.
fn opening() -> Vec<LessonStep> {
    vec![LessonStep::At(250)]
}

/// Cuts A off from the other servers, but not from the customers. B campaigns as early as it may.
fn cut_off_a(_: &Sim, _: u32) -> Vec<LessonStep> {
    vec![
        LessonStep::Do(Command::Partition { groups: vec![vec![A], vec![B, C]], customers: None }),
        LessonStep::After(|_, event| {
            matches!(event.cause, Cause::TimerFired { server: B, kind: TimerKind::LeaderSilent })
        }),
        LessonStep::Do(Command::TimeOut { server: B }),
    ]
}

fn order(sim: &Sim) -> Vec<LessonStep> {
    vec![LessonStep::Do(buy(Item::LegendarySword, sim.leader()))]
}

fn read_at(server: Option<ServerId>) -> Vec<LessonStep> {
    vec![LessonStep::Do(Command::ViewStock { client: YEONGHUI, server })]
}

fn set_clock(rate: ClockRate) -> Vec<LessonStep> {
    vec![LessonStep::Do(Command::ClockRate { server: A, percent: rate.percent() })]
}

fn is_opening(now: &Situation) -> bool {
    now.done.is_empty()
}

fn can_replace_a(now: &Situation) -> bool {
    now.leads(A) && now.is_up(B) && now.is_up(C)
}

fn is_cut(now: &Situation) -> bool {
    now.did(|command| matches!(command, Command::Partition { .. }))
}

fn has_read(now: &Situation) -> bool {
    now.did(|command| matches!(command, Command::ViewStock { .. }))
}

fn has_asked_a(now: &Situation) -> bool {
    now.did(|command| matches!(command, Command::ViewStock { server: Some(A), .. }))
}

/// Whether A, on its changed clock, has nearly a whole lease ahead of it.
fn has_just_renewed_lease(now: &Situation) -> bool {
    let has_changed_clock = now.did(|command| matches!(command, Command::ClockRate { .. }));
    has_changed_clock
        && !is_cut(now)
        && now.idle_for(500)
        && now.sim.lease_left(A) > Some(Span::from_ms(2_200))
}

/// The number of swords that Yeonghui was last shown.
fn stock_shown(now: &Situation) -> Option<i64> {
    let (_, view) = now.sim.clients().iter().find(|client| client.id == YEONGHUI)?.last_stock.as_ref()?;
    Some(view.account.count(Item::LegendarySword))
}

/// The two operations of the run, shortly after the later one has ended.
fn result(now: &Situation) -> Option<OperationPair> {
    let pair = now.ledger.last_operations(now.sim)?;
    pair.operations.iter().all(|one| now.sim.now() >= one.ends + Span::from_ms(50)).then_some(pair)
}

fn ending(now: &Situation) -> Option<&'static str> {
    result(now)?.orders?;
    Some(match stock_shown(now)? {
        _ if now.is_broken(PromiseId::LatestIsLatest) => "stale",
        1.. => "overlap",
        _ if has_asked_a(now) && now.sim.rules().reads == Reads::Confirmed => "confirmed",
        _ => "lucky",
    })
}

fn lease_ending(now: &Situation) -> Option<&'static str> {
    match result(now)?.operations.map(|operation| operation.result) {
        _ if now.is_broken(PromiseId::LatestIsLatest) => Some("slow-clock"),
        [OperationResult::Stock { is_leased: true, .. }, OperationResult::Stock { is_leased: false, .. }] => {
            Some("faster")
        }
        [OperationResult::Bought, OperationResult::Stock { swords: 0, .. }] => Some("expired"),
        _ => None,
    }
}

fn check(ending: &str, now: &Situation, _: &[EpisodeLine]) -> Option<Names> {
    let is_true = match ending {
        "stale" | "slow-clock" => is_explained(now) == Some(false),
        "overlap" => is_explained(now) == Some(true),
        "lucky" => !now.did(|command| matches!(command, Command::ViewStock { server: Some(A), .. })),
        "confirmed" => !now.has_crashed(A) && is_explained(now) == Some(true),
        // Once A hears of the new leader, it steps down whatever its lease says.
        "expired" => {
            !now.has_crashed(A) && !has_healed_before_read(now) && !now.is_broken(PromiseId::LeaseIsExclusive)
        }
        _ => true,
    };
    is_true.then(Names::new)
}

/// Whether some sequence of events explains the two replies of the timeline. `None` if it has no purchase.
fn is_explained(now: &Situation) -> Option<bool> {
    Some(now.ledger.last_operations(now.sim)?.orders?.contains(&OrderVerdict::Fits))
}

fn has_healed_before_read(now: &Situation) -> bool {
    !now.before_healing().any(|command| matches!(command, Command::ViewStock { .. }))
}
