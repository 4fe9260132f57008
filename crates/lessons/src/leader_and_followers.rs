//! Lesson 4: leader and followers. Cheolsu can afford one item, but orders two from different servers.
//! If any server accepts writes, both orders can succeed; a single leader orders them and refuses the
//! second.

use model::command::Command;
use model::frame::EventKind::{Buy, Learns, Redirects, Sees};
use model::frame::{self, ChallengeTask, CodeValue, EpisodeLine, Fact, MessageKind, Ran};
use model::ids::{ClientId, Endpoint, Index, ReadNumber, ServerId};
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::{Rule, Rules, Writes};
use model::shop::{Item, Owner, ReadTarget};
use model::sorted::{SortedMap, SortedSet};
use model::time::Span;
use narration::episode::Narration;
use raft::shop::{Account, Outcome};
use raft::{Node, Note, ReadResult};
use simulation::sim::{Answer, Cause, Detail, MessageInfo, Options, Request, Sim, TraceEvent};

use super::claims::{Claims, Names};
use super::cluster_state::{can_talk, do_accounts_differ};
use super::game::{breaks, good_ending};
use super::goal::task;
use super::helpers::{A, B, C, CHEOLSU, D, E, buy, client_got_reply, jitter};
use super::program::{Line, Noted, Program, item_arg, item_of, trade_of};
use super::{
    Challenge, Chapter, Cue, Game, Goal, Lesson, LessonStep, Move, Question, Setup, Situation, Summary,
    led_by_a,
};

const FIX: Rule = Rule::Writes(Writes::LeaderOnly);

pub(crate) const LESSON: Lesson = Lesson {
    id: LessonId::LeaderAndFollowers,
    question: Some(Question { right: 2, walkthrough: "at-once" }),
    game: Game {
        setup: || Setup { rules: Rules { writes: Writes::AnyServer, ..Rules::default() }, ..poor_cheolsu() },
        opening: || vec![LessonStep::At(500)],
        switch: Some(FIX),
        moves: &[
            Move {
                name: "at-once",
                has_its_servers: |now| now.sim.rules().writes == Writes::AnyServer || now.leads(A),
                is_possible: has_not_bought,
                steps: |_, _| vec![sword(), shield()],
                ..Move::BUTTON
            },
            Move {
                name: "in-turn",
                has_its_servers: |now| now.is_up(D),
                is_possible: has_not_bought,
                steps: |_, _| {
                    vec![
                        sword(),
                        LessonStep::After(|sim, _| sim.node(D).is_some_and(|it| orders_in(it) > 0)),
                        shield(),
                    ]
                },
                ..Move::BUTTON
            },
        ],
        endings: &[
            breaks(PromiseId::SameOrder, "two-sold", "at-once"),
            good_ending("too-slow", "in-turn"),
            good_ending("ask-a", "switch at-once"),
        ],
        chapters: &[
            Chapter::failure(&["two-sold"], &[]).numbered(2).opening_with(read_balance),
            Chapter::fix(&["ask-a"], &[APPLY, WRITE])
                .numbered(3)
                .with(FIX)
                .opening_with(|| [read_balance(), vec![sword(), shield()]].concat()),
        ],
        ending,
        claims: Claims { check, variant, is_pointless: has_other_orders, ..Claims::NONE },
        narration: Narration::of(&[Learns, Redirects, Buy, Sees]),
        has_detours: false,
        speed_percent: None,
    },
    second_game: None,
    program: Some(PROGRAM),
    summary: Summary::of("two-sold", "ask-a"),
    challenge: Some(Challenge {
        setup: || {
            // Messages from A reach E late, so E serves stale reads.
            let late = (Endpoint::Server(A), Endpoint::Server(E), Span::from_ms(700));
            Setup { delays: vec![late], ..poor_cheolsu() }
        },
        goal: || Goal::new(StaleReadChallenge::observe, StaleReadChallenge::tasks),
        moves: &[],
        solution: || {
            let look = || LessonStep::Do(Command::View { client: CHEOLSU, server: Some(E) });
            let buy = LessonStep::Do(buy(Item::LegendarySword, None));
            vec![
                buy,
                LessonStep::After(client_got_reply),
                look(),
                LessonStep::Later(3_000),
                look(),
                LessonStep::Later(1_000),
            ]
        },
    }),
    code: &["raft/decisions/mod.rs", "raft/writes.rs", "raft/reads.rs"],
    example_url: "https://kafka.apache.org/documentation/#replication",
    sources: &[
        (
            "Patterns of Distributed Systems: Leader and Followers",
            "https://martinfowler.com/articles/patterns-of-distributed-systems/leader-follower.html",
        ),
        ("Ongaro: Consensus: Bridging Theory and Practice, 6.4", "https://github.com/ongardie/dissertation"),
    ],
};

const PROGRAM: Program = Program {
    lines: &[
        Line::plain("on order:"),
        Line::added("  if me != leader:", |rules| rules.has(FIX)),
        Line::added("    return redirect(leader)", |rules| rules.has(FIX)),
        Line::plain("  log.append_and_sync(order)"),
        Line::plain("  send(others, order)"),
        Line::plain("on commit(order):"),
        Line::plain("  return shop.apply(order)"),
        Line::plain("on read: return shop.balance"),
    ],
    wrong_rules: &[Rule::Writes(Writes::AnyServer)],
    ran,
    ..Program::EMPTY
};

fn ran(noted: &Noted) -> Option<Ran> {
    let node = noted.node;
    let is_copy = matches!(noted.event.cause, Cause::Arrived(MessageInfo { kind: MessageKind::Append, .. }));
    match *noted.note {
        Note::Redirects { leader: Some(leader), .. } => {
            let ran = Ran::lines(1..3).finding(true).skipping(3..5);
            let ran = noted.one_more(ran, "me", CodeValue::Text(noted.server.to_string()));
            Some(ran.with_operator("!=").with_text("leader", leader))
        }
        Note::Appends { first, last } if !is_copy => {
            let item = |trade| (noted.server, CodeValue::phrase("item", &[item_arg(trade)]));
            let items = Vec::from_iter(noted.trades(first, last).map(item));
            (!items.is_empty()).then(|| Ran::lines(3..5).with("order", CodeValue::Series(items)))
        }
        // Without a leader, nothing is committed. Of several entries at once, the last one stays lit.
        Note::Applies { entry, outcome: Some(outcome), .. }
            if noted.rules.has(FIX) && entry.id.index == node.last_applied() =>
        {
            let name = if outcome == Outcome::Done { "item-sold" } else { "item-refused" };
            let result = CodeValue::phrase(name, &[item_arg(trade_of(entry.payload)?)]);
            Some(Ran::lines(6..7).with("shop.apply(order)", result))
        }
        Note::Shows { client, target: ReadTarget::Account, .. } => Some(
            Ran::lines(7..8).with_text("shop.balance", node.shop().accounts().get(&client.owner())?.money),
        ),
        _ => None,
    }
}

const WRITE: Cue = Cue::resume("write", |now| is_on_the_way(now) && are_both_redirected(now));
const APPLY: Cue =
    Cue::resume("apply", |now| is_on_the_way(now) && followers_all(now, |node| orders_in(node) == 2));

/// Without jitter, the sword always comes first.
fn read_balance() -> Vec<LessonStep> {
    vec![jitter(0), LessonStep::Do(Command::View { client: CHEOLSU, server: Some(C) }), LessonStep::At(500)]
}

/// Cheolsu can afford only one item.
fn poor_cheolsu() -> Setup {
    let options = Options { customers: 1, money: 10_000, ..Options::default() };
    Setup { sessions: vec![CHEOLSU], ..led_by_a(options) }
}

fn sword() -> LessonStep {
    LessonStep::Do(buy(Item::LegendarySword, Some(B)))
}

fn shield() -> LessonStep {
    LessonStep::Do(buy(Item::MagicShield, Some(D)))
}

fn has_not_bought(now: &Situation) -> bool {
    now.requests(CHEOLSU).is_empty()
}

fn is_on_the_way(now: &Situation) -> bool {
    !now.counts_steps && now.sim.leader().is_some() && ending(now).is_none()
}

fn are_both_redirected(now: &Situation) -> bool {
    let has_asked = now.did(|it| *it == buy(Item::LegendarySword, Some(B)))
        && now.did(|it| *it == buy(Item::MagicShield, Some(D)));
    let is_at_a = |request: &Request| request.waiting.is_some_and(|waiting| waiting.asked == A);
    has_asked && now.leads(A) && now.requests(CHEOLSU).iter().all(is_at_a)
}

fn orders_in(node: &Node) -> usize {
    node.log().entries_from(Index(1)).iter().filter(|entry| entry.payload.request().is_some()).count()
}

/// Whether this holds of the leader, and of each server that it reaches.
fn followers_all(now: &Situation, holds: impl Fn(&Node) -> bool) -> bool {
    let is_reached = |id| now.sim.leader().is_some_and(|leader| can_talk(now, leader, id));
    now.sim.nodes().all(|(id, node)| !is_reached(id) || holds(node))
}

fn ending(now: &Situation) -> Option<&'static str> {
    let answers = now.answers(CHEOLSU).filter(|answers| answers.len() == 2)?;
    let is_refused = answers.contains(&Some(Answer::Outcome(Outcome::NotEnoughMoney)));
    match now.sim.rules().writes {
        _ if now.is_broken(PromiseId::SameOrder) => Some("two-sold"),
        Writes::AnyServer => is_refused.then_some("too-slow"),
        Writes::LeaderOnly => (is_refused && (now.counts_steps || have_all_applied(now))).then_some("ask-a"),
    }
}

fn have_all_applied(now: &Situation) -> bool {
    followers_all(now, |node| {
        let mut unapplied = node.log().entries_from(Index(node.last_applied().0 + 1)).iter();
        orders_in(node) >= 2 && unapplied.all(|entry| entry.payload.request().is_none())
    })
}

/// While five copies agree, the texts name the item that was refused.
fn variant(stop: &str, now: &Situation, _: &[EpisodeLine]) -> Option<&'static str> {
    let [first, second] = now.requests(CHEOLSU) else { return None };
    let is_refused = |request: &&Request| request.answer == Some(Answer::Outcome(Outcome::NotEnoughMoney));
    let refused = [first, second].into_iter().find(is_refused)?;
    let is_true = stop == "ask-a"
        && item_of(first.trade) != item_of(second.trade)
        && now.sim.nodes().count() == 5
        && !do_accounts_differ(now);
    is_true.then(|| item_of(refused.trade).name())
}

/// The question is about both orders, and every move sends both.
fn has_other_orders(now: &Situation) -> bool {
    ![0, 2].contains(&now.requests(CHEOLSU).len())
}

fn check(ending: &str, now: &Situation, lines: &[EpisodeLine]) -> Option<Names> {
    if ending == "two-sold" && !do_accounts_differ(now) {
        return None;
    }
    deciders(ending, lines)
}

/// The servers that have answered Cheolsu's two orders.
fn deciders(ending: &str, lines: &[EpisodeLine]) -> Option<Names> {
    let sender = |wanted: frame::Answer, item: Option<Item>| {
        lines.iter().find_map(|line| {
            let Fact::Tells { server, answer, named, .. } = line.fact else { return None };
            let is_of_item = item.is_none_or(|item| named == Some((item, 1)));
            (answer == wanted && is_of_item).then_some(server)
        })
    };
    if ending == "two-sold" {
        let seller = sender(frame::Answer::Done, Some(Item::LegendarySword))?;
        let other = sender(frame::Answer::Done, Some(Item::MagicShield))?;
        return Some(vec![("seller", vec![seller]), ("other", vec![other])]);
    }

    let seller = sender(frame::Answer::Done, None)?;
    let refuser = sender(frame::Answer::NotEnoughMoney, None)?;
    let is_true = if ending == "ask-a" { seller == refuser } else { seller != refuser };
    is_true.then(|| vec![("seller", vec![seller]), ("other", vec![refuser])])
}

/// How up to date an account was when a server showed it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Age {
    /// The account has changed since.
    Stale,
    /// It includes the last entry that any server has applied.
    Current,
    /// Only other accounts have changed since. This counts as neither stale nor current.
    Between,
}

/// The challenge: make a server show a customer a stale value, and later the current one.
#[derive(Clone, Default)]
struct StaleReadChallenge {
    /// The highest index that any server has applied. `accounts` is the state at that index.
    newest: Index,
    accounts: SortedMap<Owner, Account>,
    /// The age of each value at the time when a server sent it.
    shown: SortedMap<(ClientId, ReadNumber, ServerId, Index), Age>,
    /// Clients that were shown a stale value, each with the server that showed it.
    old: SortedSet<(ClientId, ServerId)>,
}

impl StaleReadChallenge {
    fn observe(&mut self, sim: &Sim, event: &TraceEvent) -> bool {
        self.learn_newest(sim);
        let mut done = false;
        for detail in &event.details {
            match detail {
                Detail::Noted { server, note: Note::Shows { client, number, as_of, latest: false, .. } } => {
                    let age = self.age(sim, *server, client.owner(), *as_of);
                    self.shown.get_or_insert_with((*client, *number, *server, *as_of), || age);
                }
                Detail::Saw { client, number, server, latest: false, view: ReadResult { as_of, .. } } => {
                    match self.shown.get(&(*client, *number, *server, *as_of)) {
                        Some(Age::Stale) => drop(self.old.insert((*client, *server))),
                        Some(Age::Current) => done |= self.old.contains(&(*client, *server)),
                        _ => (),
                    }
                }
                _ => (),
            }
        }
        done
    }

    fn learn_newest(&mut self, sim: &Sim) {
        for (_, node) in sim.nodes() {
            if node.last_applied() > self.newest {
                self.newest = node.last_applied();
                self.accounts = node.shop().accounts().clone();
            }
        }
    }

    fn age(&self, sim: &Sim, server: ServerId, owner: Owner, as_of: Index) -> Age {
        let node = sim.server(server).node.as_ref();
        let shown = node.and_then(|node| node.shop().accounts().get(&owner));
        match () {
            () if as_of == self.newest => Age::Current,
            () if shown != self.accounts.get(&owner) => Age::Stale,
            () => Age::Between,
        }
    }

    fn tasks(&self, _: &Sim) -> Vec<ChallengeTask> {
        let was_current = self.shown.values().any(|age| *age == Age::Current);
        let old = if self.old.is_empty() && was_current { "old-late" } else { "old" };
        vec![task(old, !self.old.is_empty()), task("current", false)]
    }
}
