//! Checks what the texts of an ending claim against the run, and finds the servers that they name.
//!
//! A game recognizes an ending by its outcome alone. From a server's menu, the user can reach the same outcome in a way
//! that the texts do not describe.
//!
//! If a text would be false, or the next move lacks a server that it needs, the game is *off course*: its words are
//! neutral, and the main button offers another try. A game that only lacks a majority says so, and goes on after a
//! restart. `tests/it/endings.rs` crashes each server at each stop.

use model::command::Command;
use model::frame::{self, EpisodeLine, Fact};
use model::ids::{RequestNumber, ServerId};
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::shop::Item;
use raft::shop::Outcome;
use simulation::sim::Answer;

use super::helpers::{A, B, CHEOLSU};
use super::{Situation, high_water_mark};

/// The servers for each placeholder of the texts.
pub type Names = Vec<(&'static str, Vec<ServerId>)>;

/// `None` if the ending's texts are not true of this run.
pub fn check(lesson: LessonId, ending: &str, now: &Situation, lines: &[EpisodeLine]) -> Option<Names> {
    match (lesson, ending) {
        (LessonId::LeaderAndFollowers, _) => deciders(ending, lines),
        (LessonId::GenerationClock, "two-truths") if is_true(lesson, ending, now, lines) => misled(lines),
        (LessonId::MajorityQuorum, "too-early") => lost_copies(now),
        (LessonId::MajorityQuorum, "forever") => missing_copy(now),
        _ => is_true(lesson, ending, now, lines).then(Names::new),
    }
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
        // A has led term 1, and the split vote was that of term 2.
        (Heartbeat, "second-round") => now.sim.leaders().any(|(_, leader)| leader.term().0 > 2),
        (GenerationClock, _) if has_crashed(A) || has_crashed(B) => false,
        (GenerationClock, "two-truths") => now.did(|command| *command == Command::HealAll),
        (GenerationClock, "stepped-down") => now.leads(B),
        (MajorityQuorum, _) => has_rack_failed,
        (HighWaterMark, "told") => down(now).is_empty(),
        (HighWaterMark, "shown") => has_crashed(A),
        (HighWaterMark, _) => has_rack_failed,
        (UpdateQueue, "too-slow" | "one-line") => {
            let in_turn = [Outcome::Done, Outcome::NotEnoughMoney].map(|it| Some(Answer::Outcome(it)));
            now.answers(CHEOLSU).is_some_and(|answers| answers == in_turn)
        }
        // Otherwise the figures measure an election.
        (UpdateQueue, "one-by-one" | "batched") => now.leads(A) && !has_crashed(A),
        (IdempotentReceiver, "remembered") => cache_hit == Some(A),
        (IdempotentReceiver, "receipt") => cache_hit.is_some(),
        (IdempotentReceiver, "twice") => now.is_broken(PromiseId::AtMostOnce),
        (Boss, "still") => {
            !lines.iter().any(|line| matches!(&line.fact, Fact::Deletes { trades, .. } if !trades.is_empty()))
        }
        (NewMachines, "closed") => down(now).into_iter().all(|server| is_scrapped(now, server)),
        (StaleReads, "lucky") => {
            !now.did(|command| matches!(command, Command::ViewStock { server: Some(A), .. }))
        }
        (StaleReads, "confirmed" | "expired") => !has_crashed(A),
        // The condition of any other ending is all that its texts say.
        (SingleServer | StatelessWebServers | LeaderAndFollowers | Heartbeat | GenerationClock, _)
        | (UpdateQueue | IdempotentReceiver | Boss | NewMachines | StaleReads, _)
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
    let mut holders = holders(now);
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
    let holders = holders(now);
    let is_true = missing != A && now.sim.nodes().all(|(id, _)| holders.contains(&id));
    is_true.then(|| vec![("down", vec![missing])])
}

/// The servers that have Cheolsu's first order on disk, running or not.
fn holders(now: &Situation) -> Vec<ServerId> {
    let order = Some((CHEOLSU, RequestNumber(1)));
    let holders = now.sim.servers().filter(|(_, server)| {
        server.disk.stored().records.iter().any(|record| record.entry.payload.request() == order)
    });
    holders.map(|(id, _)| id).collect()
}

fn down(now: &Situation) -> Vec<ServerId> {
    now.sim.members().iter().filter(|server| !now.is_up(*server)).collect()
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
