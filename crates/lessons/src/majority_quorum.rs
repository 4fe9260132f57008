//! Lesson 7: majority quorum. A purchase reaches the followers one by one, and then two servers fail. The leader waits
//! for one copy, for all five, and for a majority. In the extra, the user chooses when to confirm the purchase.

use model::command::Command;
use model::frame::EventKind::{Commits, Crash, GivesUp, Leads, Learns, RefusesVote};
use model::frame::{ChallengeTask, EpisodeLine, Ran};
use model::ids::{ClientId, Endpoint, Index, RequestNumber, ServerId};
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::{Quorum, Rule, Rules};
use model::shop::Item;
use model::sorted::SortedSet;
use model::time::Span;
use narration::episode::Narration;
use raft::Note;
use simulation::promise::has_request;
use simulation::sim::{Answer, Detail, Options, Sim, TraceEvent};

use super::claims::{Claims, Names};
use super::cluster_state::{down, holders, order_at_leader};
use super::game::{bad_ending, breaks, good_ending};
use super::goal::task;
use super::helpers::{A, B, C, CHEOLSU, COUNT_MAJORITY, D, E, buy, client_got_reply, rack_fails};
use super::program::{Line, Noted, Program};
use super::{
    Challenge, Chapter, Cue, Game, Goal, Lesson, LessonStep, Move, Offer, Question, Setup, Situation,
    Summary, led_by_a,
};

const ONE: Rule = Rule::Quorum(Quorum::One);
const ALL: Rule = Rule::Quorum(Quorum::All);
const MAJORITY: Rule = Rule::Quorum(Quorum::Majority);

pub(crate) const LESSON: Lesson = Lesson {
    id: LessonId::MajorityQuorum,
    question: Some(Question { right: 2, walkthrough: "610 bought" }),
    game: Game {
        setup,
        // E crashes before its copy arrives.
        opening: || {
            [order(), vec![LessonStep::Later(1_000), LessonStep::Do(Command::Crash { server: E })]].concat()
        },
        switch: None,
        moves: &[
            Move {
                name: "cut-power",
                has_its_servers: |now| now.leads(A) && down(now).is_empty(),
                is_possible: |now| {
                    let is_confirmed = now.bought(CHEOLSU) == Some(1) && !has_declared(now);
                    is_confirmed && !now.has_crashed(A) && !now.sim.rules().has(ALL)
                },
                steps: |_, _| rack_fails(),
                ..Move::BUTTON
            },
            Move {
                name: "bought",
                offer: Offer::InExtra,
                has_its_servers: |now| now.leads(A),
                is_live: true,
                is_possible: |now| {
                    !has_declared(now) && now.answers(CHEOLSU).is_none() && newest_sale(now.sim).is_some()
                },
                steps: |_, _| {
                    let declare = LessonStep::Choose(|sim| {
                        Some(Command::DeclareFinal { server: A, index: newest_sale(sim)?.0 })
                    });
                    [vec![declare, LessonStep::After(client_got_reply), COUNT_MAJORITY], rack_fails()]
                        .concat()
                },
                ..Move::BUTTON
            },
            Move { offer: Offer::InExtra, ..Move::go(|now| matches!(copies(now), Some(2 | 3))) },
        ],
        endings: &[
            breaks(PromiseId::DoneIsKept, "too-early", "150 bought"),
            good_ending("lucky", "450 bought"),
            good_ending("safe", "700 bought"),
            bad_ending("forever", ""),
        ],
        chapters: &[
            Chapter { name: "one", ..Chapter::failure(&["too-early"], &[]) }
                .numbered(2)
                .with(ONE)
                .opening_with(|| {
                    [order(), vec![LessonStep::After(client_got_reply), LessonStep::Open]].concat()
                }),
            Chapter { name: "all", ..Chapter::failure(&["forever"], &[]) }.numbered(3).with(ALL),
            Chapter { name: "majority", ..Chapter::fix(&["safe"], &[]) }
                .numbered(4)
                .with(MAJORITY)
                .opening_with(order),
            Chapter {
                is_manual: true,
                ..Chapter::failure(&["too-early"], CONFIRM_AT_TWO).numbered(0).in_extra()
            },
            Chapter { is_manual: true, ..Chapter::fix(&["safe"], CONFIRM_AT_THREE).numbered(1).in_extra() },
        ],
        ending,
        claims: Claims { check, variant, ..Claims::NONE },
        narration: Narration::of(&[Leads, RefusesVote, Commits, Crash, GivesUp, Learns]),
        has_detours: false,
        speed_percent: None,
    },
    second_game: None,
    program: Some(PROGRAM),
    summary: Summary::of("too-early", "safe"),
    challenge: Some(Challenge {
        setup: || led_by_a(Options { customers: 1, ..Options::default() }),
        goal: || Goal::new(LateCommitChallenge::observe, LateCommitChallenge::tasks),
        moves: &[],
        solution: || {
            vec![
                LessonStep::Do(Command::Crash { server: C }),
                LessonStep::Do(Command::Crash { server: D }),
                LessonStep::Do(Command::Crash { server: E }),
                LessonStep::Do(buy(Item::LegendarySword, None)),
                // Wait until Cheolsu gives up.
                LessonStep::After(client_got_reply),
                LessonStep::Do(Command::Restart { server: C }),
                LessonStep::Later(15_000),
            ]
        },
    }),
    code: &["raft/decisions/mod.rs", "raft/majority_quorum.rs", "raft/high_water_mark.rs"],
    example_url: "https://etcd.io/docs/v3.5/faq/",
    sources: &[
        (
            "Patterns of Distributed Systems: Majority Quorum",
            "https://martinfowler.com/articles/patterns-of-distributed-systems/majority-quorum.html",
        ),
        (
            "Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, 5.3",
            "https://raft.github.io/raft.pdf",
        ),
    ],
};

const PROGRAM: Program = Program {
    lines: &[
        Line::plain("on order:"),
        Line::plain("  log.append_and_sync(order)"),
        Line::plain("  send(followers, order)"),
        Line::added("  copies = {me}", waits),
        Line::added("  quorum = int(servers/2) + 1", waits)
            .or_wrong("  quorum = servers", |rules| rules.has(ALL)),
        Line::added("  while len(copies) < quorum:", waits),
        Line::added("    copies.add(wait_for_ack())", waits),
        Line::plain("  reply(commit(order))"),
    ],
    wrong_rules: &[ONE, ALL],
    ran,
    ..Program::EMPTY
};

fn waits(rules: &Rules) -> bool {
    !rules.has(ONE)
}

fn ran(noted: &Noted) -> Option<Ran> {
    let node = noted.node;
    let is_own_order = |index| {
        node.log().get(index).is_some_and(|it| it.id.term == node.term() && it.payload.request().is_some())
    };
    let count = |copies: u8| {
        let quorum = node.copies_needed();
        let ran = Ran::lines(5..6).finding(copies < quorum);
        ran.with_text("len(copies)", copies).with_operator("<").with_text("quorum", quorum)
    };
    match *noted.note {
        Note::CountsCopies { entry, holders, .. } if is_own_order(entry.index) => {
            Some(if waits(noted.rules) { count(holders.count()) } else { Ran::lines(7..8) })
        }
        Note::Matched { upto, holders, .. } if is_own_order(upto) && upto > node.commit_index() => {
            Some(count(holders).skipping(7..8))
        }
        _ => None,
    }
}

/// A waits for all five copies, so the user can confirm earlier. B has the purchase after 100 ms, C
/// after 300 ms and D after 700 ms. Their acknowledgments reach A after 200, 600 and 900 ms.
fn setup() -> Setup {
    let options = Options {
        customers: 1,
        jitter: Span::ZERO,
        client_timeout: Span::from_ms(6_000),
        tries: 1,
        ..Options::default()
    };
    let pair = |server: ServerId, out_ms: u64, back_ms: u64| {
        let (a, other) = (Endpoint::Server(A), Endpoint::Server(server));
        // Subtract the 20 ms that the follower's disk takes.
        [(a, other, Span::from_ms(out_ms - 20)), (other, a, Span::from_ms(back_ms))]
    };
    let (cheolsu, a) = (Endpoint::Client(CHEOLSU), Endpoint::Server(A));
    let customer = [(cheolsu, a, Span::from_ms(2)), (a, cheolsu, Span::from_ms(2))];
    let delays = [pair(B, 100, 100), pair(C, 300, 300), pair(D, 700, 200), pair(E, 1_100, 20), customer];
    let rules = Rules { quorum: Quorum::All, ..Rules::default() };
    Setup { rules, delays: delays.concat(), sessions: vec![CHEOLSU], ..led_by_a(options) }
}

/// The page opens when A has Cheolsu's order.
fn order() -> Vec<LessonStep> {
    vec![
        LessonStep::At(500),
        LessonStep::Do(buy(Item::LegendarySword, Some(A))),
        LessonStep::After(|sim, _| newest_sale(sim).is_some()),
        LessonStep::Open,
    ]
}

const CONFIRM_AT_TWO: &[Cue] = &[
    Cue::resume("start", |now| matches!(copies(now), Some(..2))),
    Cue::press("bought", |now| copies(now) == Some(2)),
];

const CONFIRM_AT_THREE: &[Cue] = &[
    Cue::resume("start", |now| matches!(copies(now), Some(..3))),
    Cue::press("bought", |now| copies(now) == Some(3)),
];

/// Returns the index of the last purchase in A's log.
fn newest_sale(sim: &Sim) -> Option<Index> {
    let entries = sim.node(A)?.log().entries_from(Index(1));
    let newest = entries.iter().rev().find(|entry| entry.payload.request().is_some());
    newest.map(|entry| entry.id.index)
}

/// How many servers have the purchase, as far as A knows. `None` once the user has confirmed it.
fn copies(now: &Situation) -> Option<u8> {
    let sale = newest_sale(now.sim).filter(|_| !has_declared(now))?;
    Some(now.sim.node(A)?.holders(sale))
}

fn has_declared(now: &Situation) -> bool {
    now.did(|command| matches!(command, Command::DeclareFinal { .. }))
}

fn ending(now: &Situation) -> Option<&'static str> {
    let bought = now.bought(CHEOLSU)?;
    if !has_declared(now) && (bought == 0 || now.counts_steps) {
        let has_given_up = now.answers(CHEOLSU)?.contains(&Some(Answer::Unknown));
        return has_given_up.then_some("forever");
    }
    // The game rests at the election, before the winner has copied its log to its voters.
    let leader = now.winner().filter(|leader| *leader != A)?;
    let has_sword = has_request(now.sim, leader, (CHEOLSU, ORDER));
    Some(match now.ledger.confirmed(CHEOLSU) {
        _ if bought == 1 && !has_sword => "too-early",
        Some(3..) => "safe",
        _ => "lucky",
    })
}

const ORDER: RequestNumber = RequestNumber(1);

fn check(ending: &str, now: &Situation, _: &[EpisodeLine]) -> Option<Names> {
    if now.requests(CHEOLSU).len() != 1 {
        return None;
    }
    match ending {
        "too-early" => lost_copies(now),
        "forever" => missing_copy(now),
        _ => (now.has_rack_failed() && order_at_leader(now, ORDER).is_some()).then(Names::new),
    }
}

/// The texts of the main path name the copies that its rules lead to.
fn variant(stop: &str, now: &Situation, _: &[EpisodeLine]) -> Option<&'static str> {
    match (stop, &holders(now, ORDER)[..]) {
        ("too-early", [A]) => now.has_rack_failed().then_some("alone"),
        ("cut-power", [A]) => Some("alone"),
        ("cut-power", [A, B, C]) => now.sim.rules().has(MAJORITY).then_some("three"),
        _ => None,
    }
}

/// The servers that had the purchase, if all of them are down.
fn lost_copies(now: &Situation) -> Option<Names> {
    let mut holders = holders(now, ORDER);
    // Before any disk has the purchase, it is in the leader's memory.
    if holders.is_empty() {
        holders.push(A);
    }
    let is_true = holders.iter().all(|server| !now.is_up(*server));
    is_true.then(|| vec![("holders", holders)])
}

/// The follower that is down, if only its copy was missing.
fn missing_copy(now: &Situation) -> Option<Names> {
    let [missing] = down(now)[..] else { return None };
    let holders = holders(now, ORDER);
    let is_true = missing != A && now.sim.nodes().all(|(id, _)| holders.contains(&id));
    is_true.then(|| vec![("down", vec![missing])])
}

/// The challenge: a client gives up, and its request is applied later.
#[derive(Clone, Default)]
struct LateCommitChallenge {
    given_up: SortedSet<(ClientId, RequestNumber)>,
    answered: bool,
}

impl LateCommitChallenge {
    fn observe(&mut self, _: &Sim, event: &TraceEvent) -> bool {
        event.details.iter().any(|detail| match detail {
            Detail::Learned { client, number, answer: Answer::Unknown, .. } => {
                self.given_up.insert((*client, *number));
                false
            }
            Detail::Learned { answer: Answer::Outcome(_), .. } => {
                self.answered = true;
                false
            }
            Detail::Noted { note: Note::Applies { entry, duplicate: false, .. }, .. } => {
                entry.payload.request().is_some_and(|request| self.given_up.contains(&request))
            }
            _ => false,
        })
    }

    fn tasks(&self, _: &Sim) -> Vec<ChallengeTask> {
        let gives_up = !self.given_up.is_empty();
        let name = if !gives_up && self.answered { "gives-up-answered" } else { "gives-up" };
        vec![task(name, gives_up), task("sold", false)]
    }
}
