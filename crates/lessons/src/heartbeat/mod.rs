//! Lesson 5: heartbeat and leader election. The user crashes the leader, and follows the election while Cheolsu waits.
//! In the extra, several servers campaign at once. That elects two leaders if servers may vote more than once, and
//! otherwise splits the vote.

mod programs;
mod split_vote_challenge;

use model::command::Command;
use model::frame::EventKind::{self, Campaigns, Crash, Leads, RefusesVote};
use model::frame::{EpisodeLine, MessageKind};
use model::ids::{Endpoint, ServerId, Term};
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::{PreVote, Rule, Votes};
use model::shop::Item;
use model::time::{Span, Time};
use narration::episode::Narration;
use narration::steps::state::is_split;
use raft::{Role, TimerKind};
use simulation::sim::{Cause, Options, Sim, TraceEvent};

use super::claims::{Claims, Names};
use super::game::{breaks, good_ending};
use super::helpers::{A, B, C, CHEOLSU, D, E, buy, jitter};
use super::{
    Chapter, Cue, Game, Lesson, LessonStep, Move, Offer, Question, Setup, Situation, Summary, led_by_a,
};

const MANY_VOTES: Rule = Rule::Votes(Votes::Many);
const NO_PRE_VOTE: Rule = Rule::PreVote(PreVote::Off);

pub(crate) const LESSON: Lesson = Lesson {
    id: LessonId::Heartbeat,
    question: Some(Question { right: 2, walkthrough: "crash" }),
    game: Game {
        setup,
        // A round of heartbeats is half way.
        opening: || vec![LessonStep::At(1_050)],
        switch: Some(MANY_VOTES),
        moves: &[
            Move {
                is_possible: |now| now.is_up(A) && is_main_path(now),
                steps: |_, _| crash_before_order(),
                ..ONLY_CRASH
            },
            ONLY_CRASH,
            Move {
                name: "together",
                offer: Offer::InExtra,
                has_its_servers: |now| [B, C, D, E].into_iter().all(|id| now.is_up(id)),
                is_possible: timers_run_down,
                steps: together,
                ..Move::BUTTON
            },
        ],
        endings: &[
            good_ending("elected", "crash"),
            good_ending("split", "crash 2000 together"),
            good_ending("second-round", "crash 2000 together 15000"),
            breaks(PromiseId::OneLeaderPerTerm, "two-winners", "switch crash 2000 together"),
        ],
        chapters: &[
            Chapter { name: "election", is_fixed: has_new_term, ..Chapter::failure(&["elected"], CUES) }
                .numbered(3)
                .opening_with(after_some_heartbeats),
            Chapter { program: Some(&programs::VOTER), ..Chapter::failure(&["two-winners"], &[TOGETHER]) }
                .with(MANY_VOTES)
                .in_extra(),
            Chapter {
                program: Some(&programs::VOTER),
                ..Chapter::fix(&["second-round"], &[TOGETHER, RETRY])
            }
            .in_extra(),
        ],
        ending,
        claims: Claims { check, variant, names, ..Claims::NONE },
        narration: Narration::of(&[Leads, EventKind::Votes, RefusesVote, Campaigns, Crash]),
        has_detours: false,
        speed_percent: None,
    },
    second_game: None,
    program: Some(programs::ELECTION),
    summary: Summary::of("elect", "elected"),
    challenge: Some(split_vote_challenge::CHALLENGE),
    code: &["raft/decisions/mod.rs", "raft/heartbeat.rs", "raft/election.rs", "raft/candidate.rs"],
    example_url: "https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/",
    sources: &[
        (
            "Patterns of Distributed Systems: HeartBeat",
            "https://martinfowler.com/articles/patterns-of-distributed-systems/heartbeat.html",
        ),
        (
            "Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, 5.2",
            "https://raft.github.io/raft.pdf",
        ),
    ],
};

const CRASH_A: LessonStep = LessonStep::Do(Command::Crash { server: A });

/// The move of the extra and of the class question, which are not about Cheolsu.
const ONLY_CRASH: Move = Move {
    name: "crash",
    has_its_servers: |now| now.leads(A),
    is_possible: |now| now.is_up(A) && !is_main_path(now),
    steps: |_, _| vec![CRASH_A],
    ..Move::BUTTON
};

const CUES: &[Cue] = &[
    WATCH,
    CRASH,
    Cue::resume("elect", timers_run_down),
    Cue::resume("ask", |now| stage(now) == Some(Stage::TimedOut)),
    Cue::resume("count", |now| stage(now) == Some(Stage::Asked)),
    Cue::resume("announce", |now| stage(now) == Some(Stage::Won)),
];

const TOGETHER: Cue = Cue::press("together", |_| true);
const RETRY: Cue = Cue::resume("retry", |now| ending(now) == Some("split"));

/// The heartbeats keep flying until the user presses.
const CRASH: Cue = Cue { is_live: true, ..Cue::press("crash", |_| true) };

/// A slide has a step after the first three heartbeats.
const WATCH: Cue =
    Cue::resume("watch", |now| now.counts_steps && now.is_up(A) && now.sim.now() < Time::from_ms(4_400));

fn has_new_term(now: &Situation) -> bool {
    now.sim.nodes().any(|(_, node)| node.term() > Term(1))
}

/// Turns off jitter, so that vote requests sent at the same time also arrive at the same time.
fn setup() -> Setup {
    led_by_a(Options { customers: 1, jitter: Span::ZERO, ..Options::default() })
}

/// The page opens when a round has just reached all followers, so that their timers are as they were set.
fn after_some_heartbeats() -> Vec<LessonStep> {
    let has_reached_last = |sim: &Sim, event: &TraceEvent| {
        sim.servers()
            .last()
            .and_then(|(_, server)| server.election_timer())
            .is_none_or(|it| it.set == event.at)
    };
    vec![
        LessonStep::Do(Command::Rule(NO_PRE_VOTE)),
        LessonStep::At(5_500),
        LessonStep::After(has_reached_last),
    ]
}

/// Cheolsu orders a moment too late. With the jitter, the votes will arrive one by one.
fn crash_before_order() -> Vec<LessonStep> {
    vec![CRASH_A, LessonStep::Later(60), LessonStep::Do(buy(Item::LegendarySword, None)), jitter(100)]
}

fn is_main_path(now: &Situation) -> bool {
    now.chapter == "election"
}

/// Whether nobody leads, and the election timers have run long enough to differ visibly.
fn timers_run_down(now: &Situation) -> bool {
    let all_follow = now.sim.nodes().all(|(_, node)| matches!(node.role(), Role::Follower(_)));
    all_follow && !has_chosen(now) && now.idle_for(2_000)
}

/// Whether the user has made a move since the timers began to run down. Stored runs have bets.
fn has_chosen(now: &Situation) -> bool {
    campaigned_together(now) || now.did(|command| matches!(command, Command::Bet { .. }))
}

/// How far the newest election has come, as its first candidate sees it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    TimedOut,
    /// Its requests have arrived.
    Asked,
    Won,
}

fn stage(now: &Situation) -> Option<Stage> {
    if now.counts_steps || now.is_up(A) || ending(now).is_some() {
        return None;
    }
    if now.sim.leader().is_some() {
        return Some(Stage::Won);
    }
    let candidate = first_candidate(now)?;
    let is_asking = now.sim.network().flights().any(|(_, flight)| {
        let is_request = flight.content.kind() == MessageKind::Vote;
        is_request && flight.from == Endpoint::Server(candidate) && !flight.is_held()
    });
    // It asks only once its own vote is on disk.
    let has_own_vote = !now.sim.node(candidate)?.votes().is_empty();
    Some(if has_own_vote && !is_asking { Stage::Asked } else { Stage::TimedOut })
}

/// A candidate's timer has run since it began its campaign.
fn first_candidate(now: &Situation) -> Option<ServerId> {
    let term = now.sim.nodes().map(|(_, node)| node.term()).max()?;
    let candidates =
        now.sim.nodes().filter(|(_, node)| matches!(node.role(), Role::Candidate(_)) && node.term() == term);
    candidates.map(|(id, _)| id).min_by_key(|id| now.sim.server(*id).election_timer().map(|timer| timer.set))
}

/// Whether several timeouts were forced. A single one may have come from a server's menu.
fn campaigned_together(now: &Situation) -> bool {
    now.done.iter().filter(|timed| matches!(timed.command, Command::TimeOut { .. })).count() > 1
}

/// Makes several followers campaign at once, after they notice that A's heartbeats have stopped. Three
/// candidates split the vote. If servers grant every request, two candidates are used, and both win.
fn together(sim: &Sim, _: u32) -> Vec<LessonStep> {
    let mut steps = Vec::new();
    if sim.node(E).is_some_and(|node| node.leader_is_alive()) {
        steps.push(LessonStep::After(|_, event| {
            matches!(event.cause, Cause::TimerFired { server: E, kind: TimerKind::LeaderSilent })
        }));
    }
    let candidates = if sim.rules().votes == Votes::Many { &[B, C][..] } else { &[B, C, D] };
    steps.extend(candidates.iter().map(|&server| LessonStep::Do(Command::TimeOut { server })));
    steps
}

fn ending(now: &Situation) -> Option<&'static str> {
    if now.sim.rules().votes == Votes::Many && campaigned_together(now) {
        return now.is_broken(PromiseId::OneLeaderPerTerm).then_some("two-winners");
    }
    if now.is_up(A) {
        return None;
    }
    match now.winner() {
        Some(_) if campaigned_together(now) => Some("second-round"),
        Some(leader) => (now.counts_steps || is_open_again(now, leader)).then_some("elected"),
        None => (has_chosen(now) && is_split(now.sim)).then_some("split"),
    }
}

/// Whether Cheolsu waits no longer and, after a sale, the leader has sent its next heartbeats.
fn is_open_again(now: &Situation, leader: ServerId) -> bool {
    let Some(order) = now.requests(CHEOLSU).last() else { return true };
    let Some(sold_at) = now.ledger.timeline(CHEOLSU, order.number).committed_at else {
        return order.waiting.is_none();
    };
    let mut flights = now.sim.network().flights().map(|(_, flight)| flight);
    let has_sent = flights.any(|it| it.content.kind() == MessageKind::Heartbeat && it.sent >= sold_at);
    let commit_index = now.sim.node(leader).map(|node| node.commit_index());
    let has_arrived =
        now.sim.nodes().any(|(id, node)| id != leader && Some(node.commit_index()) >= commit_index);
    order.waiting.is_none() && (has_sent || has_arrived)
}

fn names(now: &Situation) -> Names {
    Vec::from_iter(first_candidate(now).map(|candidate| ("candidate", vec![candidate])))
}

fn variant(stop: &str, now: &Situation, _: &[EpisodeLine]) -> Option<&'static str> {
    match (stop, now.requests(CHEOLSU)) {
        ("elect", [order]) => {
            let waits_for_a = order.waiting.is_some_and(|waiting| waiting.asked == A);
            (waits_for_a && !now.is_up(A) && !has_new_term(now)).then_some("order")
        }
        ("ask", _) => {
            let is_forced = now.did(|command| matches!(command, Command::TimeOut { .. }));
            let is_first_election = now
                .sim
                .nodes()
                .all(|(_, it)| it.term() <= Term(2) && !matches!(it.role(), Role::PreCandidate(_)));
            (is_first_election && !is_forced).then_some("first")
        }
        ("elected", [order]) => (order.tries > 1 && now.bought(CHEOLSU) == Some(1)).then_some("served"),
        _ => None,
    }
}

fn check(ending: &str, now: &Situation, _: &[EpisodeLine]) -> Option<Names> {
    // A has led term 1, and the split vote was that of term 2.
    let is_second_round = now.sim.leaders().any(|(_, leader)| leader.term().0 > 2);
    let is_true = ending != "second-round" || (is_second_round && !has_helped_one_candidate(now));
    is_true.then(Names::new)
}

/// Whether the newest forced timeout came alone, and so gave its server a head start.
fn has_helped_one_candidate(now: &Situation) -> bool {
    let mut forced = now.done.iter().rev().filter(|timed| matches!(timed.command, Command::TimeOut { .. }));
    forced.next().map(|timed| timed.at) != forced.next().map(|timed| timed.at)
}
