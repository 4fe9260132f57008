//! Lesson 6: generation clock. A partition leaves the cluster with two leaders. The old one is reconnected, and sends
//! an order. If the servers ignore terms, they obey, and their logs diverge. If they check them, they refuse, and that
//! deposes the old leader.

use model::command::Command;
use model::frame::EventKind::{
    Appends, HealAll, Leads, Learns, Partition, RejectsOldTerm, StepsDown, Truncates,
};
use model::frame::{ChallengeTask, CodeValue, EpisodeLine, Fact, Ran, Reach};
use model::ids::{ClientId, Endpoint, Index, RequestNumber, ServerId, Term};
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::{CheckQuorum, Rule, Rules, TermRule};
use model::shop::Item;
use model::sorted::SortedSet;
use model::time::Span;
use narration::episode::Narration;
use raft::shop::Outcome;
use raft::{Note, TimerKind};
use simulation::sim::{Answer, Cause, Detail, Flight, Options, Sim, TraceEvent};
use std::cmp::Ordering;

use super::claims::{Claims, Names};
use super::cluster_state::{can_commit, can_talk, do_accounts_differ, down, follows};
use super::game::{breaks, good_ending};
use super::goal::task;
use super::helpers::{A, B, C, CHEOLSU, D, E, buy_at, client_got_reply};
use super::program::{Line, Noted, Program};
use super::{
    Challenge, Chapter, Cue, Game, Goal, Lesson, LessonStep, Move, Question, Setup, Situation, Summary,
    led_by_a,
};

/// When A is cut off, when Cheolsu buys from B, and when A returns.
const CUT_MS: i64 = 6_000;
const SALE_MS: i64 = 18_000;
const RETURN_MS: i64 = 24_000;

const FIX: Rule = Rule::TermRule(TermRule::Checked);

pub(crate) const LESSON: Lesson = Lesson {
    id: LessonId::GenerationClock,
    question: Some(Question { right: 2, walkthrough: "switch return" }),
    game: Game {
        setup: || {
            let setup = two_leaders();
            Setup { rules: Rules { term: TermRule::Ignored, ..setup.rules }, ..setup }
        },
        opening,
        switch: Some(FIX),
        moves: &[
            Move {
                name: "cut",
                has_its_servers: |now| now.leads(A) && now.sim.leaders().count() == 1 && down(now).is_empty(),
                is_possible: |now| is_before_sale(now) && !has_partition(now),
                steps: |sim, _| [vec![whole_second(sim, CUT_MS)], elect_b()].concat(),
                ..Move::BUTTON
            },
            Move {
                name: "sell",
                has_its_servers: |now| has_both_leaders(now) && !can_talk(now, A, B),
                is_possible: |now| {
                    is_before_sale(now) && has_partition(now) && now.sim.leader().is_some_and(|id| id != A)
                },
                steps: |sim, _| vec![whole_second(sim, SALE_MS), FIRST_SALE],
                ..Move::BUTTON
            },
            Move {
                name: "return",
                has_its_servers: has_both_leaders,
                server: Some(A),
                is_possible: has_to_order,
                // At a whole second, A's append reaches the others before B's next heartbeat reaches A.
                steps: |sim, _| [vec![whole_second(sim, RETURN_MS)], reconnect_and_order()].concat(),
                ..Move::BUTTON
            },
            Move {
                name: "ask-b",
                has_its_servers: has_both_leaders,
                server: Some(B),
                is_possible: has_to_order,
                steps: order_from_b,
                ..Move::BUTTON
            },
        ],
        endings: &[
            breaks(PromiseId::SameOrder, "two-truths", "return"),
            good_ending("lucky", "ask-b"),
            good_ending("stepped-down", "switch return"),
        ],
        chapters: &[
            Chapter::failure(&["two-truths"], &[])
                .numbered(2)
                .opening_with(|| vec![LessonStep::At(CUT_MS - 500)]),
            Chapter::fix(&["stepped-down"], &[Cue::resume("answer", is_refused_by_all)])
                .with(FIX)
                .opening_with(|| [opening(), vec![LessonStep::Open], reconnect_and_order()].concat()),
        ],
        ending,
        claims: Claims { check, variant, ..Claims::NONE },
        narration: Narration {
            retell,
            ..Narration::of(&[
                RejectsOldTerm,
                StepsDown,
                Leads,
                Learns,
                Partition,
                HealAll,
                Appends,
                Truncates,
            ])
        },
        has_detours: false,
        speed_percent: None,
    },
    second_game: None,
    program: Some(PROGRAM),
    summary: Summary::of("two-truths", "answer"),
    challenge: Some(Challenge {
        setup: two_leaders,
        goal: || Goal::new(TwoLeadersChallenge::observe, TwoLeadersChallenge::tasks),
        moves: &[],
        solution: || {
            vec![
                cut_off_a(),
                LessonStep::After(|sim, _| sim.leader().is_some_and(|leader| leader != A)),
                LessonStep::Do(buy_at(B, Item::LegendarySword, 1)),
                LessonStep::After(client_got_reply),
                LessonStep::Do(buy_at(A, Item::LegendarySword, 1)),
                LessonStep::Later(1_000),
                LessonStep::Do(Command::HealAll),
                LessonStep::Later(15_000),
            ]
        },
    }),
    code: &["raft/decisions/mod.rs", "raft/generation_clock.rs"],
    example_url: "https://raft.github.io/raft.pdf",
    sources: &[
        (
            "Patterns of Distributed Systems: Generation Clock",
            "https://martinfowler.com/articles/patterns-of-distributed-systems/generation.html",
        ),
        ("Ongaro: Consensus: Bridging Theory and Practice, 6.2", "https://github.com/ongardie/dissertation"),
    ],
};

const PROGRAM: Program = Program {
    lines: &[
        Line::plain("on timeout: save_term(term+1)"),
        Line::plain("on receive(message):"),
        Line::added("  if message.term < term:", checks_terms),
        Line::added("    return refuse(term)", checks_terms),
        Line::added("  if message.term > term:", checks_terms),
        Line::added("    save_term(message.term)", checks_terms),
        Line::added("    become_follower()", checks_terms),
        Line::plain("  handle(message)"),
    ],
    wrong_rules: &[Rule::TermRule(TermRule::Ignored)],
    ran,
    ..Program::EMPTY
};

fn checks_terms(rules: &Rules) -> bool {
    rules.has(FIX)
}

fn ran(noted: &Noted) -> Option<Ran> {
    let comparison = |lines, theirs: Term, operator, mine: Term| {
        let ran = Ran::lines(lines).finding(true);
        ran.with_text("message.term", theirs.0).with_operator(operator).with_text("term", mine.0)
    };
    Some(match *noted.note {
        // Other servers may campaign too, but only the winner's term matters here.
        Note::Leads { term, .. } => Ran::lines(0..1).with_text("term+1", term.0),
        Note::RejectsOldTerm { theirs, mine, .. } => comparison(2..4, theirs, "<", mine).skipping(4..8),
        Note::AdoptsTerm { term, .. } => comparison(4..7, term, ">", noted.earlier_term),
        Note::IgnoresTerm { theirs, .. }
            if theirs < noted.node.term()
                && !noted.comes_with(|note| matches!(note, Note::IgnoresRival { .. })) =>
        {
            Ran::lines(7..8).with("message", CodeValue::Term(theirs.0))
        }
        _ => return None,
    })
}

/// Turns off `check-quorum`, so that an isolated leader does not step down and two servers can lead for
/// as long as the story needs.
fn two_leaders() -> Setup {
    let options = Options {
        customers: 1,
        money: 50_000,
        // Without jitter, B's vote requests are sent first and also arrive first.
        jitter: Span::ZERO,
        client_timeout: Span::from_ms(9_000),
        ..Options::default()
    };
    let rules = Rules { check_quorum: CheckQuorum::Off, ..Rules::default() };
    Setup { rules, ..led_by_a(options) }
}

fn cut_off_a() -> LessonStep {
    LessonStep::Do(Command::Partition { groups: vec![vec![A], vec![B, C, D, E]], customers: None })
}

/// A is cut off, and the others elect B.
fn elect_b() -> Vec<LessonStep> {
    let misses_leader = |_: &Sim, event: &TraceEvent| {
        matches!(event.cause, Cause::TimerFired { server: B, kind: TimerKind::LeaderSilent })
    };
    vec![cut_off_a(), LessonStep::After(misses_leader), LessonStep::Do(Command::TimeOut { server: B })]
}

const FIRST_SALE: LessonStep = LessonStep::Do(buy_at(B, Item::LegendarySword, 1));

fn opening() -> Vec<LessonStep> {
    use LessonStep::{After, At};
    [vec![At(CUT_MS)], elect_b(), vec![At(SALE_MS), FIRST_SALE, After(client_got_reply), At(RETURN_MS)]]
        .concat()
}

/// Waits for the next whole second, and at least until this time.
fn whole_second(sim: &Sim, earliest_ms: i64) -> LessonStep {
    let next = (sim.now().round_up_to_ms().ms() as u64).next_multiple_of(1_000);
    LessonStep::At(earliest_ms.max(next as i64))
}

/// Cheolsu orders two swords from B, well before the partition heals.
fn order_from_b(sim: &Sim, _: u32) -> Vec<LessonStep> {
    let swords = LessonStep::Do(buy_at(B, Item::LegendarySword, 2));
    vec![swords, LessonStep::At(sim.now().ms() + 6_000), LessonStep::Do(Command::HealAll)]
}

fn reconnect_and_order() -> Vec<LessonStep> {
    vec![LessonStep::Do(Command::HealAll), LessonStep::Do(buy_at(A, Item::LegendarySword, 2))]
}

fn has_both_leaders(now: &Situation) -> bool {
    now.leads(A) && now.leads(B)
}

fn has_partition(now: &Situation) -> bool {
    now.did(|command| matches!(command, Command::Partition { .. }))
}

fn is_before_sale(now: &Situation) -> bool {
    now.requests(CHEOLSU).is_empty()
}

fn has_to_order(now: &Situation) -> bool {
    let has_reply = now.requests(CHEOLSU).iter().any(|request| request.answer.is_some());
    has_reply && !has_asked(now, A) && !has_asked(now, B)
}

/// Whether A still leads, and a refusal from each other server is on its way to it.
fn is_refused_by_all(now: &Situation) -> bool {
    let is_refusal =
        |flight: &Flight| flight.to == Endpoint::Server(A) && flight.content.granted() == Some(false);
    let has_refused = |server| {
        let mut flights = now.sim.network().flights().map(|(_, flight)| flight);
        flights.any(|flight| flight.from == Endpoint::Server(server) && is_refusal(flight))
    };
    !now.counts_steps && has_both_leaders(now) && [B, C, D, E].into_iter().all(has_refused)
}

/// Whether Cheolsu has ordered two swords from `server`.
fn has_asked(now: &Situation, server: ServerId) -> bool {
    let swords = buy_at(server, Item::LegendarySword, 2);
    now.done.iter().any(|timed| timed.command == swords)
}

fn ending(now: &Situation) -> Option<&'static str> {
    // Two successful requests: one sword in the opening, then two more.
    let has_three = now.bought(CHEOLSU) == Some(2);
    let follows_b = now
        .sim
        .node(A)
        .zip(now.sim.node(B))
        .is_some_and(|(a, b)| a.log().last().term == b.term() && a.last_applied() >= b.last_applied());
    match now.sim.rules().term {
        TermRule::Checked if !now.counts_steps && has_asked(now, A) && follows_b => Some("stepped-down"),
        _ if !has_three => None,
        TermRule::Ignored if now.is_broken(PromiseId::SameOrder) => Some("two-truths"),
        TermRule::Ignored => has_asked(now, B).then_some("lucky"),
        TermRule::Checked => (now.sim.leaders().count() == 1).then_some("stepped-down"),
    }
}

fn check(ending: &str, now: &Situation, lines: &[EpisodeLine]) -> Option<Names> {
    let is_true = match ending {
        "two-truths" => now.did(|command| *command == Command::HealAll) && do_accounts_differ(now),
        "lucky" => has_ordered_before_healing(now),
        _ => can_commit(now, B) && follows(now, A, B),
    };
    if !is_true || now.has_crashed(A) || now.has_crashed(B) {
        return None;
    }
    if ending == "two-truths" { misled(lines) } else { Some(Names::new()) }
}

fn variant(ending: &str, _: &Situation, lines: &[EpisodeLine]) -> Option<&'static str> {
    (ending == "stepped-down" && is_deposed_by_refusal(lines)).then_some("refused")
}

/// Whether A has sent an order, was refused, and has only then stepped down.
fn is_deposed_by_refusal(lines: &[EpisodeLine]) -> bool {
    let mut facts = lines.iter().map(|line| &line.fact);
    facts.any(|fact| matches!(fact, Fact::SendsInTerm { leader: A, .. }))
        && facts.any(|fact| matches!(fact, Fact::RefusesOldTerm { sender: A, .. }))
        && facts.any(|fact| matches!(fact, Fact::Deposed { server: A, .. }))
}

/// The followers that have deleted a sale for the old leader.
fn misled(lines: &[EpisodeLine]) -> Option<Names> {
    lines.iter().find_map(|line| match &line.fact {
        Fact::Deletes { servers, term: 2.., .. } => Some(vec![("misled", servers.clone())]),
        _ => None,
    })
}

fn has_ordered_before_healing(now: &Situation) -> bool {
    now.before_healing().any(|command| matches!(command, Command::Buy { count: Some(2), .. }))
}

/// The picture shows the term that a message carries, and not how far its copies reach.
fn retell(sim: &Sim, fact: Fact) -> Option<Fact> {
    if let Fact::Copies { leader, reach: Reach::All | Reach::Enough } = fact
        && let Some(node) = sim.node(leader)
    {
        return Some(Fact::SendsInTerm { leader, term: node.term().0 });
    }
    Some(fact)
}

type RequestId = (ClientId, RequestNumber);

/// The challenge: make two leaders accept a purchase each. The older leader must then step down, and
/// every server must apply all requests that were answered with "done".
#[derive(Clone, Default)]
struct TwoLeadersChallenge {
    /// Leaders that accepted a request while another server already led a newer term.
    outdated: SortedSet<ServerId>,
    /// One of the `outdated` leaders has stepped down.
    stepped_down: bool,
    /// The newer leader has answered a request while the older one still led.
    newer_has_answered: bool,
    /// A server has crashed. The task then explains that a crashed server cannot accept an order.
    crashed: bool,
    /// Requests that were answered with "done".
    answered: SortedSet<RequestId>,
}

impl TwoLeadersChallenge {
    fn observe(&mut self, sim: &Sim, event: &TraceEvent) -> bool {
        for detail in &event.details {
            match detail {
                Detail::Noted { server, note: Note::Queues { .. } }
                    if has_rival_leader(sim, *server, Ordering::Greater) =>
                {
                    self.outdated.insert(*server);
                }
                Detail::Noted { server, note: Note::StepsDown { .. } } => {
                    self.stepped_down |= self.outdated.contains(server);
                }
                Detail::Crashed { server } => {
                    self.outdated.remove(server);
                    self.crashed = true;
                }
                Detail::Learned { client, number, answer: Answer::Outcome(Outcome::Done), from, .. } => {
                    self.answered.insert((*client, *number));
                    self.newer_has_answered |=
                        from.is_some_and(|from| has_rival_leader(sim, from, Ordering::Less));
                }
                _ => (),
            }
        }
        self.stepped_down && self.newer_has_answered && self.has_converged(sim)
    }

    /// Whether all servers are up and have applied the same entries, among them every request that
    /// was answered with "done".
    fn has_converged(&self, sim: &Sim) -> bool {
        let Some(nodes) = sim.servers().map(|(_, server)| server.node.as_ref()).collect::<Option<Vec<_>>>()
        else {
            return false;
        };
        let first = nodes[0].last_applied();
        nodes.iter().all(|node| {
            let entries = node.log().entries_from(Index(1)).iter();
            let applied = entries.take_while(|entry| entry.id.index <= first);
            let applied: Vec<RequestId> = applied.filter_map(|entry| entry.payload.request()).collect();
            // The entry may have been compacted, but the snapshot keeps its cached reply.
            let is_there = |(client, number): &RequestId| {
                applied.contains(&(*client, *number))
                    || node.sessions().saved_reply(*client, *number).is_some()
            };
            node.last_applied() == first && self.answered.iter().all(is_there)
        })
    }

    fn tasks(&self, sim: &Sim) -> Vec<ChallengeTask> {
        let is_old = self.stepped_down || !self.outdated.is_empty();
        vec![
            task(if !is_old && self.crashed { "old-crashed" } else { "old" }, is_old),
            task("new", self.newer_has_answered),
            task("whole", self.stepped_down && self.has_converged(sim)),
        ]
    }
}

/// Whether `server` is a leader while another server leads a newer (`Greater`) or older (`Less`)
/// term.
fn has_rival_leader(sim: &Sim, server: ServerId, other: Ordering) -> bool {
    let own_term = sim.leaders().find(|(id, _)| *id == server).map(|(_, node)| node.term());
    own_term.is_some_and(|own_term| sim.leaders().any(|(_, node)| node.term().cmp(&own_term) == other))
}
