//! Lesson 5: heartbeat and leader election. The user crashes the leader, and may bet on its successor. In the extra,
//! several servers campaign at once. That elects two leaders if servers may vote more than once, and otherwise splits
//! the vote.

use model::command::Command;
use model::frame::EventKind::{self, Campaigns, Crash, Leads, RefusesVote};
use model::frame::{ChallengeTask, EpisodeLine};
use model::ids::Term;
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::{Rule, Votes};
use model::sorted::SortedSet;
use model::time::{Span, Time};
use narration::episode::Narration;
use narration::steps::state::is_split;
use raft::{Note, Role, TimerKind};
use simulation::election_tracker::ElectionTracker;
use simulation::sim::{Cause, Detail, Options, Sim, TraceEvent};

use super::claims::{Claims, Names};
use super::game::{breaks, good_ending, random_ending};
use super::goal::task;
use super::helpers::{A, B, C, D, E};
use super::{
    Challenge, Chapter, Cue, Game, Goal, Lesson, LessonStep, Move, Offer, Question, Setup, Situation,
    Summary, led_by_a,
};

const MANY_VOTES: Rule = Rule::Votes(Votes::Many);

pub(crate) const LESSON: Lesson = Lesson {
    id: LessonId::Heartbeat,
    question: Some(Question { right: 2, walkthrough: "crash 2000 b" }),
    game: Game {
        setup,
        // A round of heartbeats is half way.
        opening: || vec![LessonStep::At(1_050)],
        switch: Some(MANY_VOTES),
        moves: &[
            Move {
                name: "crash",
                is_possible: |now| now.is_up(A),
                steps: |_, _| vec![LessonStep::Do(Command::Crash { server: A })],
                ..Move::BUTTON
            },
            Move {
                server: Some(B),
                has_its_servers: |now| now.is_up(B),
                ..bet("b", |_, _| vec![LessonStep::Do(Command::Bet { server: B })])
            },
            Move {
                server: Some(C),
                has_its_servers: |now| now.is_up(C),
                ..bet("c", |_, _| vec![LessonStep::Do(Command::Bet { server: C })])
            },
            Move {
                server: Some(D),
                has_its_servers: |now| now.is_up(D),
                ..bet("d", |_, _| vec![LessonStep::Do(Command::Bet { server: D })])
            },
            Move {
                server: Some(E),
                has_its_servers: |now| now.is_up(E),
                ..bet("e", |_, _| vec![LessonStep::Do(Command::Bet { server: E })])
            },
            Move {
                has_its_servers: |now| [B, C, D, E].into_iter().all(|id| now.is_up(id)),
                offer: Offer::InExtra,
                ..bet("together", together)
            },
        ],
        endings: &[
            good_ending("elected", "crash"),
            random_ending("missed"),
            random_ending("guessed"),
            good_ending("split", "crash 2000 together"),
            good_ending("second-round", "crash 2000 together 15000"),
            breaks(PromiseId::OneLeaderPerTerm, "two-winners", "switch crash 2000 together"),
        ],
        chapters: &[
            Chapter {
                name: "election",
                is_fixed: has_new_term,
                ..Chapter::failure(
                    &["elected", "missed", "guessed"],
                    &[WATCH, CRASH, Cue::resume("elect", may_bet)],
                )
            },
            Chapter::failure(&["two-winners"], &[TOGETHER]).with(MANY_VOTES).in_extra(),
            Chapter::fix(
                &["second-round"],
                &[TOGETHER, Cue::resume("retry", |now| ending(now) == Some("split"))],
            )
            .in_extra(),
        ],
        ending,
        claims: Claims { check, ..Claims::NONE },
        narration: Narration::of(&[Leads, EventKind::Votes, RefusesVote, Campaigns, Crash]),
        has_detours: false,
        speed_percent: None,
    },
    second_game: None,
    program: None,
    summary: Summary::of("elect", "elected"),
    challenge: Some(Challenge {
        setup,
        goal: || Goal::new(SplitVoteChallenge::observe, SplitVoteChallenge::tasks),
        moves: &[Move { name: "together", is_live: true, steps: all_together, ..Move::BUTTON }],
        solution: || {
            vec![
                LessonStep::Do(Command::CrashLeader),
                LessonStep::Later(3_150),
                LessonStep::Do(Command::TimeOut { server: B }),
                LessonStep::Do(Command::TimeOut { server: C }),
                LessonStep::Later(400),
                LessonStep::After(|sim, _| sim.leader().is_some()),
            ]
        },
    }),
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

const TOGETHER: Cue = Cue::press("together", |_| true);

/// The heartbeats keep flying until the user presses.
const CRASH: Cue = Cue { is_live: true, ..Cue::press("crash", |now| now.may_end_early) };

/// A slide has a step after the first three heartbeats.
const WATCH: Cue =
    Cue::resume("watch", |now| !now.may_end_early && now.is_up(A) && now.sim.now() < Time::from_ms(4_400));

fn has_new_term(now: &Situation) -> bool {
    now.sim.nodes().any(|(_, node)| node.term() > Term(1))
}

/// Turns off jitter, so that vote requests sent at the same time also arrive at the same time.
fn setup() -> Setup {
    led_by_a(Options { customers: 1, jitter: Span::ZERO, ..Options::default() })
}

const fn bet(name: &'static str, steps: fn(&Sim, u32) -> Vec<LessonStep>) -> Move {
    Move { name, is_possible: may_bet, steps, ..Move::BUTTON }
}

/// Bets open once A is down and the election timers have run long enough to differ visibly. They close when
/// the first timer runs out.
fn may_bet(now: &Situation) -> bool {
    let all_follow = now.sim.nodes().all(|(_, node)| matches!(node.role(), Role::Follower(_)));
    all_follow && !has_bet(now) && now.idle_for(2_000)
}

fn has_bet(now: &Situation) -> bool {
    campaigned_together(now) || now.did(|command| matches!(command, Command::Bet { .. }))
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

/// Makes all running followers campaign at once, so that each has only its own vote. Without a leader, they first wait
/// until all have missed its heartbeats. Any earlier, they would refuse each other's pre-votes.
fn all_together(sim: &Sim, _: u32) -> Vec<LessonStep> {
    fn all_miss_the_leader(sim: &Sim) -> bool {
        sim.nodes().all(|(_, node)| !node.leader_is_alive())
    }
    let mut steps = Vec::new();
    if sim.leader().is_none() && !all_miss_the_leader(sim) {
        steps.push(LessonStep::After(|sim, _| all_miss_the_leader(sim) || sim.leader().is_some()));
    }
    let followers = sim.nodes().filter(|(id, _)| sim.leader() != Some(*id));
    steps.extend(followers.map(|(server, _)| LessonStep::Do(Command::TimeOut { server })));
    steps
}

fn ending(now: &Situation) -> Option<&'static str> {
    if now.sim.rules().votes == Votes::Many && campaigned_together(now) {
        return now.is_broken(PromiseId::OneLeaderPerTerm).then_some("two-winners");
    }
    if now.is_up(A) {
        return None;
    }
    let bet = now.done.iter().find_map(|timed| match timed.command {
        Command::Bet { server } => Some(server),
        _ => None,
    });
    match (now.winner(), bet) {
        (Some(leader), Some(bet)) => Some(if bet == leader { "guessed" } else { "missed" }),
        (Some(_), None) => Some(if campaigned_together(now) { "second-round" } else { "elected" }),
        (None, _) => (has_bet(now) && is_split(now.sim)).then_some("split"),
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

/// The challenge: cause a split vote, then let a later term elect a leader without changing a
/// timer again.
#[derive(Clone, Default)]
struct SplitVoteChallenge {
    elections: ElectionTracker,
    /// Split votes that do not count, because the user changed a timer afterwards.
    disqualified: SortedSet<Term>,
    /// The number of candidates in the latest successful election.
    candidates: Option<usize>,
}

impl SplitVoteChallenge {
    fn observe(&mut self, _: &Sim, event: &TraceEvent) -> bool {
        if let Cause::Command(Command::TimeOut { .. } | Command::Pace { .. }) = event.cause {
            self.disqualified.extend(self.elections.split_votes());
        }
        self.elections.see(event);
        event.details.iter().any(|detail| match detail {
            Detail::Noted { note: Note::Leads { term, .. }, .. } => {
                self.candidates = self.elections.newest().map(|(_, candidates)| candidates.len());
                self.elections.split_votes().any(|split| split < *term && !self.disqualified.contains(&split))
            }
            _ => false,
        })
    }

    fn tasks(&self, _: &Sim) -> Vec<ChallengeTask> {
        let is_split = self.elections.split_votes().any(|split| !self.disqualified.contains(&split));
        // After a failed attempt, the task explains what was missing.
        let split = match self.candidates {
            _ if is_split => "split",
            _ if !self.disqualified.is_empty() => "split-helped",
            None => "split",
            Some(1) => "split-one",
            Some(_) => "split-slow",
        };
        vec![task(split, is_split), task("alone", false)]
    }
}
