//! Lesson 8: high-water mark. Five purchases have reached different numbers of servers, and Cheolsu asks the
//! follower that has all five. Then that follower and the leader fail. In the extra, the user chooses how many purchases
//! to declare committed.

use std::cmp::Reverse;

use model::check::Check;
use model::command::Command;
use model::frame::EventKind::{Commits, Crash, Leads, LearnsCommitIndex, Partition, Sees};
use model::frame::{ChallengeTask, EpisodeLine, Fact, Ran};
use model::ids::{ClientId, EntryId, Index, RequestNumber, ServerId};
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::{CommitIndexRule, Quorum, Rule, Rules};
use model::shop::{Item, ReadTarget};
use model::sort::SortFew;
use model::sorted::{SortedMap, SortedSet};
use model::time::Span;
use narration::episode::{Narration, goods_of};
use narration::ledger::purchase_of;
use raft::Node;
use raft::Note;
use raft::shop::Outcome;
use simulation::sim::{Answer, Detail, Options, Sim, TraceEvent};

use super::claims::{Claims, Names};
use super::cluster_state::{can_talk, holders};
use super::game::{bad_ending, breaks, good_ending};
use super::goal::task;
use super::helpers::{
    A, B, C, CHEOLSU, COUNT_MAJORITY, D, E, YEONGHUI, buy, client_got_reply, heartbeat_fired, rack_fails,
};
use super::program::{Line, Noted, Program};
use super::{
    Challenge, Chapter, Cue, Game, Goal, Lesson, LessonStep, Move, Offer, Question, Setup, Situation,
    Summary, led_by_a,
};

const APPLY_EARLY: Rule = Rule::CommitIndexRule(CommitIndexRule::ApplyOnAppend);

pub(crate) const LESSON: Lesson = Lesson {
    id: LessonId::HighWaterMark,
    question: Some(Question { right: 2, walkthrough: "switch final-4" }),
    game: Game {
        setup: || {
            // A short timeout, so that clients soon try the next server.
            let patience = Span::from_ms(2_500);
            let options = Options { jitter: Span::ZERO, client_timeout: patience, ..Options::default() };
            let rules = Rules { quorum: Quorum::All, ..Rules::default() };
            Setup { rules, sessions: vec![CHEOLSU, YEONGHUI], ..led_by_a(options) }
        },
        opening,
        switch: Some(APPLY_EARLY),
        moves: &[
            Move {
                name: "final",
                has_its_servers: |now| now.leads(A),
                slider_values: &[2, 3, 4, 5],
                offer: Offer::InExtra,
                is_possible: is_undecided,
                steps: declare,
                ..Move::BUTTON
            },
            Move {
                name: "show",
                offer: Offer::InMainPath,
                has_its_servers: has_a_and_b,
                is_possible: |now| is_undecided(now) && applies_early(now.sim),
                steps: |_, _| announce_and_read(),
                ..Move::BUTTON
            },
            Move {
                name: "tell",
                offer: Offer::InMainPath,
                has_its_servers: has_all_servers,
                is_possible: |now| is_undecided(now) && !applies_early(now.sim),
                steps: |_, _| announce_and_read(),
                ..Move::BUTTON
            },
            Move {
                name: "cut-power",
                outlasts_ending: true,
                has_its_servers: has_all_servers,
                is_possible: can_lose_sword,
                steps: |_, _| rack_fails(),
                ..Move::BUTTON
            },
            Move { outlasts_ending: true, ..Move::go(|now| can_lose_sword(now) && !applies_early(now.sim)) },
        ],
        endings: &[
            breaks(PromiseId::DoneIsKept, "too-far", "final-5"),
            good_ending("stingy", "final-3"),
            good_ending("announced", "final-4"),
            breaks(PromiseId::SameOrder, "impatient", "switch final-4"),
            bad_ending("shown", "switch show cut-power"),
            good_ending("told", "tell"),
            good_ending("unseen", "tell cut-power"),
            good_ending("caught-up", "tell 3000"),
        ],
        chapters: &[
            Chapter {
                viewpoint,
                ..Chapter::failure(&["shown", "impatient"], &[Cue::press("show", |_| true)])
                    .numbered(1)
                    .with(APPLY_EARLY)
            },
            Chapter::fix(&["unseen", "caught-up"], &[TELL, SEND, CUT_POWER, CATCH_UP])
                .numbered(2)
                .opening_with(|| {
                    [opening(), before_heartbeat(), vec![LessonStep::Open], announce_at_once()].concat()
                }),
            Chapter {
                name: "extra",
                is_manual: true,
                ..Chapter::fix(&["announced"], &[]).numbered(3).in_extra()
            },
        ],
        ending,
        claims: Claims { check, variant, ..Claims::NONE },
        narration: Narration {
            retell,
            ..Narration::of(&[Leads, Commits, LearnsCommitIndex, Partition, Crash, Sees])
        },
        has_detours: false,
        speed_percent: None,
    },
    second_game: None,
    program: Some(PROGRAM),
    summary: Summary::of("shown", "unseen"),
    challenge: Some(Challenge {
        setup: || led_by_a(Options { customers: 1, ..Options::default() }),
        goal: || Goal::new(UnannouncedCommitChallenge::observe, UnannouncedCommitChallenge::tasks),
        moves: &[],
        solution: || {
            vec![
                LessonStep::Do(buy(Item::LegendarySword, None)),
                LessonStep::After(client_got_reply),
                LessonStep::Do(Command::CrashLeader),
                LessonStep::Later(15_000),
            ]
        },
    }),
    code: &["raft/decisions/mod.rs", "raft/high_water_mark.rs", "raft/majority_quorum.rs"],
    example_url: "https://kafka.apache.org/documentation/#replication",
    sources: &[
        (
            "Patterns of Distributed Systems: High-Water Mark",
            "https://martinfowler.com/articles/patterns-of-distributed-systems/high-watermark.html",
        ),
        (
            "Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, 5.4",
            "https://raft.github.io/raft.pdf",
        ),
        ("Howard, Malkhi, Spiegelman: Flexible Paxos", "https://arxiv.org/abs/1608.06696"),
    ],
};

const PROGRAM: Program = Program {
    lines: &[
        Line::added("def update_mark():", sets_mark),
        Line::added("  n = last_on_majority(stored)", sets_mark),
        Line::added("  if log[n].term == term:", sets_mark),
        Line::added("    mark = n", sets_mark),
        Line::plain("on receive(message):"),
        Line::plain("  n = last_matching_index"),
        Line::added("  n = min(n, message.mark)", |rules| !rules.has(APPLY_EARLY)),
        Line::plain("  apply_up_to(n)"),
    ],
    wrong_rules: &[APPLY_EARLY, Rule::Quorum(Quorum::All)],
    ran,
    ..Program::EMPTY
};

fn sets_mark(rules: &Rules) -> bool {
    !rules.has(APPLY_EARLY) && rules.has(Quorum::Majority)
}

/// The values are numbered from the first purchase on, as in the picture.
fn ran(noted: &Noted) -> Option<Ran> {
    let node = noted.node;
    let is_purchase = |index| node.log().get(index).is_some_and(|entry| entry.payload.request().is_some());
    let first = node.log().entries_from(Index(1)).iter().find(|entry| entry.payload.request().is_some())?;
    let number = |index: Index| (index.0 + 1).saturating_sub(first.id.index.0);
    match *noted.note {
        Note::CountsCopies { entry, .. } if is_purchase(entry.index) => {
            let mut stored = Vec::from_iter(node.known_copies().into_iter().map(|(_, index)| number(index)));
            stored.sort_few_by_key(|number| Reverse(*number));
            let stored = Vec::from_iter(stored.iter().map(u64::to_string)).join(", ");
            Some(Ran::lines(1..2).with_text("n", number(entry.index)).with_text("stored", stored))
        }
        Note::LearnsCommitIndex { leaders, agree_upto } if is_purchase(leaders.min(agree_upto)) => {
            let [own, mark] = [agree_upto, leaders].map(number);
            let result = format!("min({own}, {mark}) = {}", own.min(mark));
            Some(Ran::lines(6..7).with_text("min(n, message.mark)", result))
        }
        Note::CommitIndexRises { commit_index, .. }
            if noted.comes_with(|note| *note == Note::Skips(Check::CommitFirst))
                && !noted.is_leader()
                && is_purchase(commit_index) =>
        {
            Some(Ran::lines(7..8).with_text("n", number(commit_index)))
        }
        _ => None,
    }
}

/// Before his sword, Cheolsu buys two shields.
const SWORD_ORDER: RequestNumber = RequestNumber(3);

const READ_AT_B: Command = Command::View { client: CHEOLSU, server: Some(B) };
const TELL: Cue = Cue::press("tell", |_| true);
const SEND: Cue = Cue { has_its_servers: has_all_servers, ..Cue::resume("send", only_a_knows) };
const CUT_POWER: Cue = Cue::press("cut-power", |_| true);
const CATCH_UP: Cue = Cue::resume("catch-up", |now| ending(now) == Some("told"));

/// Makes five purchases. As far as A knows, B has all five, C has four, D three and E two.
fn opening() -> Vec<LessonStep> {
    let buy = |client, item| LessonStep::Do(Command::Buy { client, item, count: None, server: Some(A) });
    let cut = |server| LessonStep::Do(Command::Cut { from: A, to: server, both: true });
    vec![
        LessonStep::After(heartbeat_fired),
        LessonStep::Later(10),
        buy(YEONGHUI, Item::LegendarySword),
        buy(CHEOLSU, Item::MagicShield),
        LessonStep::After(|sim, _| known_copies(sim, 2) == 5),
        cut(E),
        buy(CHEOLSU, Item::MagicShield),
        LessonStep::After(|sim, _| known_copies(sim, 3) == 4),
        cut(D),
        buy(YEONGHUI, Item::MagicShield),
        LessonStep::After(|sim, _| known_copies(sim, 4) == 3),
        cut(C),
        buy(CHEOLSU, Item::LegendarySword),
        LessonStep::After(|sim, _| known_copies(sim, 5) == 2),
    ]
}

/// Returns the index of the nth purchase in a server's log, counted from 1.
fn sale(sim: &Sim, server: ServerId, nth: usize) -> Option<Index> {
    let entries = sim.node(server)?.log().entries_from(Index(1)).iter();
    let mut sales = entries.filter(|entry| entry.payload.request().is_some());
    sales.nth(nth - 1).map(|entry| entry.id.index)
}

/// How many servers have A's nth purchase, as far as A knows.
fn known_copies(sim: &Sim, nth: usize) -> u8 {
    sim.node(A).zip(sale(sim, A, nth)).map_or(0, |(node, sale)| node.holders(sale))
}

fn has_declared(now: &Situation) -> bool {
    now.did(|command| matches!(command, Command::DeclareFinal { .. }))
}

fn is_undecided(now: &Situation) -> bool {
    !has_declared(now) && !now.did(|command| matches!(command, Command::Rule(Rule::Quorum(_))))
}

fn applies_early(sim: &Sim) -> bool {
    sim.rules().commit_index == CommitIndexRule::ApplyOnAppend
}

fn has_a_and_b(now: &Situation) -> bool {
    now.leads(A) && now.is_up(B)
}

fn has_all_servers(now: &Situation) -> bool {
    now.leads(A) && [B, C, D, E].into_iter().all(|server| now.is_up(server))
}

/// B sees only its own log. A run with the handle always shows all logs.
fn viewpoint(now: &Situation) -> Option<ServerId> {
    (!now.has_manual_commit() && has_a_and_b(now) && !has_read(now)).then_some(B)
}

/// Whether A has committed four purchases, and its heartbeat is about to say so.
fn only_a_knows(now: &Situation) -> bool {
    let (Some(a), Some(b), Some(fourth)) = (now.sim.node(A), now.sim.node(B), sale(now.sim, A, 4)) else {
        return false;
    };
    let has_healed = now.did(|command| *command == Command::HealAll) && !has_declared(now);
    has_healed && a.commit_index() == fourth && b.commit_index() < fourth
}

/// Whether each follower hears A, and has applied what it has of the four purchases that A has announced.
fn has_told_everybody(now: &Situation) -> bool {
    let Some(fourth) = sale(now.sim, A, 4).filter(|_| now.leads(A)) else { return false };
    [B, C, D, E].into_iter().all(|server| {
        let has_applied = |node: &Node| node.last_applied() >= fourth.min(node.log().last().index);
        can_talk(now, A, server) && now.sim.node(server).is_some_and(has_applied)
    })
}

/// Whether Cheolsu's sword has yet to reach a majority.
fn sword_waits(sim: &Sim) -> bool {
    [A, B, C, D, E].into_iter().filter(|server| sale(sim, *server, 5).is_some()).count() < 3
}

fn before_heartbeat() -> Vec<LessonStep> {
    vec![LessonStep::After(heartbeat_fired), LessonStep::Later(990)]
}

/// A commits what a majority has, and the links heal. Right after A's heartbeat, Cheolsu reads from B.
fn announce_at_once() -> Vec<LessonStep> {
    use LessonStep::{After, Do, Later};
    vec![COUNT_MAJORITY, Do(Command::HealAll), After(heartbeat_fired), Later(1), Do(READ_AT_B)]
}

fn announce_and_read() -> Vec<LessonStep> {
    [before_heartbeat(), announce_at_once()].concat()
}

/// Whether Cheolsu has B's answer to that read.
fn has_read(now: &Situation) -> bool {
    let mut since_heal = now.done.iter().skip_while(|timed| timed.command != Command::HealAll);
    let reading = now.sim.clients().first().and_then(|client| client.reading);
    since_heal.any(|timed| timed.command == READ_AT_B) && reading.is_some_and(|read| read.waiting.is_none())
}

/// Whether a power cut would now take the sword. A slide of steps stops for that only if nothing else can follow.
fn can_lose_sword(now: &Situation) -> bool {
    let may_stop = !now.counts_steps || applies_early(now.sim) && now.later.is_empty();
    may_stop && has_read(now) && !has_declared(now) && !now.has_crashed(A) && sword_waits(now.sim)
}

/// Raises A's high-water mark to this purchase. The links heal just before A's second heartbeat, which
/// announces the mark. Then A and B fail before they can send anything else.
fn declare(sim: &Sim, purchase: u32) -> Vec<LessonStep> {
    let upto = sale(sim, A, purchase as usize);
    let declare = upto.map(|upto| LessonStep::Do(Command::DeclareFinal { server: A, index: upto.0 }));
    let announce = vec![
        LessonStep::Do(Command::HealAll),
        LessonStep::After(heartbeat_fired),
        LessonStep::Later(125),
        COUNT_MAJORITY,
    ];
    [declare.into_iter().collect(), before_heartbeat(), announce, rack_fails()].concat()
}

/// Determines the ending once another server leads. It depends on which purchases were confirmed to the
/// customers, and on whether they survived.
fn ending(now: &Situation) -> Option<&'static str> {
    if !has_declared(now) && !is_undecided(now) {
        return ending_of_read(now);
    }
    if !has_declared(now) || now.is_up(A) {
        return None;
    }
    if applies_early(now.sim) {
        return now.is_broken(PromiseId::SameOrder).then_some("impatient");
    }
    now.settled_leader()?;
    let was_confirmed = |id: ClientId| {
        let newest = now.requests(id).last();
        newest.is_some_and(|request| request.answer == Some(Answer::Outcome(Outcome::Done)))
    };
    Some(match was_confirmed(YEONGHUI) {
        _ if now.is_broken(PromiseId::DoneIsKept) => "too-far",
        // Wait until Cheolsu has retried and received his sword from the new leader.
        true => return now.answers(CHEOLSU).filter(|_| all_know(now.sim, 4)).map(|_| "announced"),
        false => "stingy",
    })
}

fn ending_of_read(now: &Situation) -> Option<&'static str> {
    let has_new_leader = now.sim.leader().is_some_and(|id| ![A, B].contains(&id));
    if !has_read(now) {
        None
    } else if applies_early(now.sim) {
        has_new_leader.then_some("shown")
    } else if !now.is_up(B) {
        (!now.counts_steps && has_new_leader).then_some("unseen")
    } else if !now.counts_steps && all_know(now.sim, 5) && now.answers(CHEOLSU).is_some() {
        Some("caught-up")
    } else {
        Some("told")
    }
}

/// Whether all running servers know that the nth purchase is committed.
fn all_know(sim: &Sim, nth: usize) -> bool {
    sim.nodes().all(|(id, node)| sale(sim, id, nth).is_some_and(|sale| node.commit_index() >= sale))
}

fn check(ending: &str, now: &Situation, lines: &[EpisodeLine]) -> Option<Names> {
    let is_true = match ending {
        "told" => has_told_everybody(now),
        "caught-up" => has_all_servers(now) && has_told_everybody(now),
        "shown" => now.has_crashed(A) && has_b_shown_sword(lines) && is_sword_only_on_rack(now),
        "unseen" => {
            let keeps_mark = now.sim.leader().is_some_and(|leader| sale(now.sim, leader, 4).is_some());
            now.has_rack_failed() && !has_b_shown_sword(lines) && is_sword_only_on_rack(now) && keeps_mark
        }
        "too-far" | "impatient" => now.has_rack_failed() && is_sword_only_on_rack(now),
        _ => now.has_rack_failed(),
    };
    is_true.then(Names::new)
}

fn variant(stop: &str, now: &Situation, _: &[EpisodeLine]) -> Option<&'static str> {
    match stop {
        "told" => sword_waits(now.sim).then_some("waiting"),
        "shown" => now.is_up(B).then_some("cut-off"),
        _ => None,
    }
}

fn is_sword_only_on_rack(now: &Situation) -> bool {
    holders(now, SWORD_ORDER).iter().all(|server| [A, B].contains(server))
}

fn has_b_shown_sword(lines: &[EpisodeLine]) -> bool {
    lines.iter().any(|line| matches!(line.fact, Fact::ShowsSword { server: B, has_sword: true, .. }))
}

/// The picture shows the mark and Cheolsu's sword. The other purchases are there to fill the logs.
fn retell(sim: &Sim, fact: Fact) -> Option<Fact> {
    if is_background(sim, &fact) {
        return None;
    }
    Some(as_in_picture(sim, &fact).unwrap_or(fact))
}

fn is_background(sim: &Sim, fact: &Fact) -> bool {
    match *fact {
        Fact::Commits { named: Some((client, (item, _))), .. } => {
            (client, item) != (CHEOLSU, Item::LegendarySword)
        }
        Fact::Tells { client: CHEOLSU, number, .. } => {
            matches!(goods_of(sim, CHEOLSU, number), Some((Item::MagicShield, _)))
        }
        Fact::AccountChanges { .. } => true,
        // The power cut begins with that, to lose their messages in flight.
        Fact::CutOff { ref servers } => *servers == [A, B],
        _ => fact.client().is_some_and(|client| client != CHEOLSU),
    }
}

fn as_in_picture(sim: &Sim, fact: &Fact) -> Option<Fact> {
    let Fact::Event(line) = fact else { return None };
    match line.kind {
        LearnsCommitIndex => {
            let leader = sim.node(line.server?)?.leader()?;
            let node = sim.node(leader)?;
            let entries = node.log().entries_from(Index(1)).iter();
            let committed = entries.filter(|entry| entry.id.index <= node.commit_index());
            Some(Fact::AnnouncesMark { leader, purchases: committed.filter_map(purchase_of).count() as u64 })
        }
        Sees => {
            let client = sim.clients().iter().find(|client| Some(client.id) == line.client)?;
            client.reading.filter(|read| read.target == ReadTarget::Account)?;
            let (server, read) = client.last_view.as_ref()?;
            let has_sword = read.account.items.get(&Item::LegendarySword).is_some_and(|count| *count > 0);
            Some(Fact::ShowsSword { server: *server, client: client.id, has_sword })
        }
        _ => None,
    }
}

/// The challenge: a leader confirms a purchase and crashes before any other server knows that it is
/// committed. A later leader must apply it.
#[derive(Clone, Default)]
struct UnannouncedCommitChallenge {
    leader: Option<ServerId>,
    applied: SortedMap<(ClientId, RequestNumber), EntryId>,
    /// Committed entries whose leader crashed before any other server learned of the commit.
    orphans: SortedSet<EntryId>,
    newest: Option<(ClientId, RequestNumber)>,
    /// The task that explains why the last leader crash left no orphan.
    missed: Option<&'static str>,
}

impl UnannouncedCommitChallenge {
    fn observe(&mut self, sim: &Sim, event: &TraceEvent) -> bool {
        for detail in &event.details {
            match detail {
                Detail::Noted { note: Note::Queues { client, number, .. }, .. } => {
                    self.newest = Some((*client, *number));
                }
                Detail::Noted { note: Note::Applies { entry, .. }, .. } => {
                    self.applied.extend(entry.payload.request().map(|request| (request, entry.id)));
                }
                Detail::Crashed { server } if self.leader == Some(*server) => {
                    let is_known =
                        |id: &EntryId| sim.nodes().any(|(_, node)| node.commit_index() >= id.index);
                    self.orphans.extend(self.applied.values().filter(|id| !is_known(id)).copied());
                    let is_sold = self.newest.is_some_and(|newest| self.applied.contains_key(&newest));
                    self.missed = Some(if is_sold { "orphan-late" } else { "orphan-early" });
                }
                _ => (),
            }
        }
        self.leader = sim.leader();
        // A follower may still hear of the commit from a message in flight, but only a new leader settles it.
        self.leader.and_then(|leader| sim.node(leader)).is_some_and(|leader| {
            self.orphans
                .iter()
                .any(|id| id.index <= leader.last_applied() && leader.log().id_at(id.index) == Some(*id))
        })
    }

    fn tasks(&self, _: &Sim) -> Vec<ChallengeTask> {
        let is_orphan = !self.orphans.is_empty();
        let name = self.missed.filter(|_| !is_orphan).unwrap_or("orphan");
        vec![task(name, is_orphan), task("survives", false)]
    }
}
