//! Lesson 4: leader and followers. Cheolsu can afford one item, but orders two from different servers.
//! If any server accepts writes, both orders can succeed; a single leader orders them and refuses the
//! second.

use model::command::Command;
use model::frame::EventKind::{Buy, Learns, Redirects, Sees};
use model::frame::{self, ChallengeTask, EpisodeLine, Fact};
use model::ids::{ClientId, Endpoint, Index, ReadNumber, ServerId};
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::{Rule, Rules, Writes};
use model::shop::{Item, Owner};
use model::sorted::{SortedMap, SortedSet};
use model::time::Span;
use narration::episode::Narration;
use raft::shop::{Account, Outcome};
use raft::{Note, ReadResult};
use simulation::sim::{Answer, Detail, Options, Sim, TraceEvent};

use super::claims::{Claims, Names};
use super::cluster_state::do_accounts_differ;
use super::game::{breaks, good_ending};
use super::goal::task;
use super::helpers::{A, B, CHEOLSU, D, E, buy, client_got_reply};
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
                steps: |_, _| vec![sword(), LessonStep::After(|sim, _| has_purchase(sim, D)), shield()],
                ..Move::BUTTON
            },
            Move {
                name: "read",
                is_live: true,
                outlasts_ending: true,
                has_its_servers: |now| now.leads(A) && now.is_up(B),
                is_possible: |now| now.may_end_early && ending(now) == Some("ask-a") && !has_asked_b(now),
                steps: |_, _| vec![LessonStep::Do(READ_AT_B)],
                ..Move::BUTTON
            },
        ],
        endings: &[
            breaks(PromiseId::SameOrder, "two-sold", "at-once"),
            good_ending("too-slow", "in-turn"),
            good_ending("ask-a", "switch at-once"),
        ],
        chapters: &[
            Chapter::failure(&["two-sold"], &[]),
            Chapter::fix(&["ask-a"], &[Cue::resume("read", has_answer_from_b)]).with(FIX),
        ],
        ending,
        claims: Claims { check, is_pointless: has_other_orders, ..Claims::NONE },
        narration: Narration::of(&[Learns, Redirects, Buy, Sees]),
        has_detours: false,
        speed_percent: None,
    },
    second_game: None,
    program: None,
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

const READ_AT_B: Command = Command::View { client: CHEOLSU, server: Some(B) };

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

fn has_asked_b(now: &Situation) -> bool {
    now.did(|command| *command == READ_AT_B)
}

/// Playback pauses here, because B catches up a moment later.
fn has_answer_from_b(now: &Situation) -> bool {
    let has_answer = now.sim.clients().first().is_some_and(|client| client.last_view.is_some());
    now.may_end_early && has_asked_b(now) && has_answer && ending(now).is_some()
}

/// Whether the server's log contains a purchase.
fn has_purchase(sim: &Sim, server: ServerId) -> bool {
    let entries = sim.node(server).map(|node| node.log().entries_from(Index(1))).unwrap_or_default();
    entries.iter().any(|entry| entry.payload.request().is_some())
}

fn ending(now: &Situation) -> Option<&'static str> {
    let answers = now.answers(CHEOLSU).filter(|answers| answers.len() == 2)?;
    let is_refused = answers.contains(&Some(Answer::Outcome(Outcome::NotEnoughMoney)));
    match now.sim.rules().writes {
        _ if now.is_broken(PromiseId::SameOrder) => Some("two-sold"),
        Writes::AnyServer => is_refused.then_some("too-slow"),
        Writes::LeaderOnly => is_refused.then_some("ask-a"),
    }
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
