//! Checks what the texts of an ending claim against the run, and finds the servers that they name.
//!
//! A game recognizes an ending by its outcome alone. From a server's menu, the user can reach the same outcome in a way
//! that the texts do not describe.
//!
//! If a text would be false, or the next move lacks a server that it needs, the game is *off course*: its words are
//! neutral, and the main button offers another try. A game that only lacks a majority says so, and goes on after a
//! restart. A game that can no longer reach any ending is off course too. `tests/it/endings.rs` chooses each item of each
//! server's menu at each stop.

use model::command::{Command, Timed};
use model::frame::{self, EpisodeLine, Fact, OrderVerdict};
use model::ids::{RequestNumber, ServerId};
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::shop::Item;
use raft::shop::Outcome;
use simulation::sim::{Answer, Request};

use super::cluster_state::{
    are_running_members_connected, can_commit, do_accounts_differ, down, follows, holders, order_at_leader,
};
use super::helpers::{A, B, CHEOLSU};
use super::{Situation, high_water_mark};

/// No game waits this long for its next move or its ending while the cluster has a leader.
const STALL_MS: u64 = 6_000;

/// Several votes may split before there is one.
const STALL_WITHOUT_LEADER_MS: u64 = 30_000;

/// The numbers of the orders of Cheolsu that the lessons are about. Before his sword, he buys two shields in the lesson on
/// the high-water mark, and tries to sell one item in the boss level.
const FIRST_ORDER: RequestNumber = RequestNumber(1);
const BOSS_ORDER: RequestNumber = RequestNumber(2);
const MARK_ORDER: RequestNumber = RequestNumber(3);

/// The servers for each placeholder of the texts.
pub type Names = Vec<(&'static str, Vec<ServerId>)>;

/// `None` if the ending's texts are not true of this run.
pub fn check(lesson: LessonId, ending: &str, now: &Situation, lines: &[EpisodeLine]) -> Option<Names> {
    match (lesson, ending) {
        _ if !is_true(lesson, ending, now, lines) => None,
        (LessonId::LeaderAndFollowers, _) => deciders(ending, lines),
        (LessonId::GenerationClock, "two-truths") => misled(lines),
        (LessonId::MajorityQuorum, "too-early") => lost_copies(now),
        (LessonId::MajorityQuorum, "forever") => missing_copy(now),
        _ => Some(Names::new()),
    }
}

/// Whether a game without an ending and without a move will not get either.
pub fn is_stalled(lesson: LessonId, now: &Situation) -> bool {
    if !now.later.is_empty() {
        return false;
    }
    // Its question is about both orders, and every move sends both.
    if lesson == LessonId::LeaderAndFollowers && ![0, 2].contains(&now.requests(CHEOLSU).len()) {
        return true;
    }
    let waits = now.sim.clients().iter().any(|client| now.answers(client.id).is_none());
    let patience = if now.sim.leader().is_some() { STALL_MS } else { STALL_WITHOUT_LEADER_MS };
    !waits && now.idle_for(patience)
}

/// Names the texts that say more about this run than the ending's general ones.
pub fn variant(
    lesson: LessonId,
    ending: &str,
    now: &Situation,
    lines: &[EpisodeLine],
) -> Option<&'static str> {
    match (lesson, ending) {
        (LessonId::GenerationClock, "stepped-down") => is_deposed_by_refusal(lines).then_some("refused"),
        (LessonId::HighWaterMark, "told") => high_water_mark::sword_waits(now.sim).then_some("waiting"),
        _ => None,
    }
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

fn is_true(lesson: LessonId, ending: &str, now: &Situation, lines: &[EpisodeLine]) -> bool {
    use LessonId::*;
    let has_crashed = |server| now.done.iter().any(|timed| timed.command == Command::Crash { server });
    let has_rack_failed = has_crashed(A) && has_crashed(B);
    let cache_hit = lines.iter().find_map(|line| match line.fact {
        Fact::FindsInCache { server, .. } => Some(server),
        _ => None,
    });

    match (lesson, ending) {
        (SingleServer, "fire") => !is_crashed_under_present_load(now),
        (StatelessWebServers, "web-server") => {
            let web_servers = || (1..=now.sim.options().web_servers).map(ServerId::web);
            web_servers().any(has_crashed)
                && now.sim.machines().is_some_and(|all| web_servers().any(|id| all.is_up(id)))
        }
        (WriteAheadLog, _) => now.requests(CHEOLSU).len() == 1,
        (LeaderAndFollowers, "two-sold") => do_accounts_differ(now),
        // A has led term 1, and the split vote was that of term 2.
        (Heartbeat, "second-round") => {
            now.sim.leaders().any(|(_, leader)| leader.term().0 > 2) && !has_helped_one_candidate(now)
        }
        (GenerationClock, _) if has_crashed(A) || has_crashed(B) => false,
        (GenerationClock, "two-truths") => {
            now.did(|command| *command == Command::HealAll) && do_accounts_differ(now)
        }
        (GenerationClock, "lucky") => has_ordered_before_healing(now),
        (GenerationClock, "stepped-down") => can_commit(now, B) && follows(now, A, B),
        (MajorityQuorum, _) if now.requests(CHEOLSU).len() != 1 => false,
        (MajorityQuorum, "lucky" | "safe") => has_rack_failed && order_at_leader(now, FIRST_ORDER).is_some(),
        (HighWaterMark, "told") => high_water_mark::has_told_everybody(now),
        (HighWaterMark, "shown") => has_crashed(A) && has_b_shown_sword(lines) && is_sword_only_on_rack(now),
        (HighWaterMark, "too-far" | "impatient") => has_rack_failed && is_sword_only_on_rack(now),
        (HighWaterMark, _) => has_rack_failed,
        (UpdateQueue, "too-slow" | "one-line") => {
            let in_turn = [Outcome::Done, Outcome::NotEnoughMoney].map(|it| Some(Answer::Outcome(it)));
            now.answers(CHEOLSU).is_some_and(|answers| answers == in_turn)
        }
        // Otherwise the figures measure an election, or other orders.
        (UpdateQueue, "one-by-one" | "batched") => {
            let is_served = |requests: &[Request]| matches!(requests, [only] if is_done(only));
            now.leads(A) && !has_crashed(A) && now.sim.clients().iter().all(|it| is_served(&it.requests))
        }
        (UpdateQueue, "queue-lost") => now.sim.clients().iter().all(|client| client.requests.len() == 1),
        (IdempotentReceiver, _) if now.requests(CHEOLSU).len() != 1 => false,
        (IdempotentReceiver, "remembered") => cache_hit == Some(A),
        (IdempotentReceiver, "receipt") => cache_hit.is_some(),
        (IdempotentReceiver, "twice") => now.is_broken(PromiseId::AtMostOnce),
        (Boss, "still") => {
            let has_deleted =
                |line: &EpisodeLine| matches!(&line.fact, Fact::Deletes { trades, .. } if !trades.is_empty());
            is_boss_purchase_kept(now) && !lines.iter().any(has_deleted)
        }
        (Boss, "overwritten") => order_at_leader(now, BOSS_ORDER).is_none(),
        (Boss, "nobody-lied") => !is_boss_purchase_kept(now) && order_at_leader(now, BOSS_ORDER).is_some(),
        (NewMachines, "closed") => down(now).into_iter().all(|server| is_scrapped(now, server)),
        (NewMachines, _) => are_running_members_connected(now),
        (StaleReads, "stale" | "slow-clock") => is_explained(now) == Some(false),
        (StaleReads, "overlap") => is_explained(now) == Some(true),
        (StaleReads, "lucky") => {
            !now.did(|command| matches!(command, Command::ViewStock { server: Some(A), .. }))
        }
        (StaleReads, "confirmed") => !has_crashed(A) && is_explained(now) == Some(true),
        // Once A hears of the new leader, it steps down whatever its lease says.
        (StaleReads, "expired") => {
            !has_crashed(A) && !has_healed_before_read(now) && !now.is_broken(PromiseId::LeaseIsExclusive)
        }
        // The condition of any other ending is all that its texts say.
        (SingleServer | StatelessWebServers | LeaderAndFollowers | Heartbeat | GenerationClock, _)
        | (MajorityQuorum | UpdateQueue | IdempotentReceiver | Boss | StaleReads, _)
        | (Cloudflare2020 | GitHub2018 | Zeebe5356 | KafkaKip101 | Etcd35, _)
        | (MongoDbW1 | RobustIrc2022 | NuRaft185 | Raft2015, _) => true,
    }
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

/// The servers that had the purchase, if all of them are down.
fn lost_copies(now: &Situation) -> Option<Names> {
    let mut holders = holders(now, FIRST_ORDER);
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
    let holders = holders(now, FIRST_ORDER);
    let is_true = missing != A && now.sim.nodes().all(|(id, _)| holders.contains(&id));
    is_true.then(|| vec![("down", vec![missing])])
}

fn is_sword_only_on_rack(now: &Situation) -> bool {
    holders(now, MARK_ORDER).iter().all(|server| [A, B].contains(server))
}

fn has_b_shown_sword(lines: &[EpisodeLine]) -> bool {
    lines.iter().any(|line| matches!(line.fact, Fact::ShowsSword { server: B, has_sword: true, .. }))
}

/// Whether the leader has the entry that A appended in term 1.
fn is_boss_purchase_kept(now: &Situation) -> bool {
    order_at_leader(now, BOSS_ORDER).is_some_and(|entry| entry.id.term.0 == 1)
}

/// Whether some sequence of events explains the two replies of the timeline. `None` if it has no purchase.
fn is_explained(now: &Situation) -> Option<bool> {
    Some(now.ledger.last_operations(now.sim)?.orders?.contains(&OrderVerdict::Fits))
}

fn is_done(request: &Request) -> bool {
    request.answer == Some(Answer::Outcome(Outcome::Done))
}

/// Whether the newest forced timeout came alone, and so gave its server a head start.
fn has_helped_one_candidate(now: &Situation) -> bool {
    let mut forced = now.done.iter().rev().filter(|timed| matches!(timed.command, Command::TimeOut { .. }));
    forced.next().map(|timed| timed.at) != forced.next().map(|timed| timed.at)
}

fn has_ordered_before_healing(now: &Situation) -> bool {
    before_healing(now).any(|command| matches!(command, Command::Buy { count: Some(2), .. }))
}

fn has_healed_before_read(now: &Situation) -> bool {
    !before_healing(now).any(|command| matches!(command, Command::ViewStock { .. }))
}

fn before_healing<'a>(now: &Situation<'a>) -> impl Iterator<Item = &'a Command> + use<'a> {
    now.done.iter().map(|Timed { command, .. }| command).take_while(|command| **command != Command::HealAll)
}

fn is_scrapped(now: &Situation, server: ServerId) -> bool {
    now.done.iter().any(|timed| timed.command == Command::Damage { server, index: Some(0) })
}

fn is_crashed_under_present_load(now: &Situation) -> bool {
    let newest_first = now.done.iter().rev().map(|timed| &timed.command);
    newest_first
        .take_while(|command| !matches!(command, Command::Users { .. }))
        .any(|command| matches!(command, Command::Crash { .. }))
}
