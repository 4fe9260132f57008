//! A settled episode shows what mattered, and counts the charges correctly. The expectations come from the
//! simulation's trace alone.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Mutex;

use model::command::{Command, Timed};
use model::frame::{Episode, Fact, Frame, MessageKind, Question, Stride, Takeaway};
use model::ids::ServerId;
use model::shop::Item;
use model::time::Time;
use model::wire::{Start, ToWorker};
use raft::shop::Outcome;
use raft::{Entry, Note, Payload};
use scene::cluster::partition::suggested_groups;
use scene::text::episode::{EpisodeView, LineView};
use search::{Rng, parallel_for_each};
use simulation::sim::{Cause, Detail};
use tests::{CHEOLSU, World, rule, sample_size};

use crate::support::hands::{WORDS, in_flight};
use crate::support::random_input::RETRY;

/// The most important comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Happening {
    SecondCharge,
    Read,
    OverwrittenOrder,
    RecognizedDuplicate,
}

impl Happening {
    fn is_told_by(self, line: &str) -> bool {
        let phrases: &[&str] = match self {
            Happening::SecondCharge => &["charged again", "charges Cheolsu again"],
            Happening::Read => &["shows Cheolsu"],
            Happening::OverwrittenOrder => &["overwrite", "discard"],
            Happening::RecognizedDuplicate => &["cache", "already has"],
        };
        phrases.iter().any(|phrase| line.contains(phrase))
    }
}

/// The findings of a second simulation, which plays the same commands without a narrator.
#[derive(Default)]
struct Trace {
    /// The original of each order that is a retry as new.
    originals: BTreeMap<u64, u64>,
    /// The log indexes at which an order or one of its retries as new was charged.
    debits: BTreeMap<u64, BTreeSet<u64>>,
    /// The server and the index of each saved copy of an order.
    saved: BTreeSet<(ServerId, u64)>,
    /// The order that the user has repeated last.
    repeated: u64,
    /// The order that the newest press has repeated. A duplicate of any other is the customer's own retry.
    provoked: Option<u64>,
    since_press: BTreeSet<Happening>,
}

fn order_of(entry: &Entry) -> Option<u64> {
    if let Payload::Request { number, .. } = entry.payload { Some(number.0) } else { None }
}

impl Trace {
    /// It plays from the beginning, because a command can go before events of its millisecond that have been shown.
    fn up_to(frame: &Frame, start: &Start, commands: &[Timed], provoked: Option<u64>) -> Trace {
        let mut sim = World::start(Start { at: Time::ZERO, ..start.clone() }).driver.sim().clone();
        let mut left = &commands[commands.partition_point(|timed| timed.at == Time::ZERO)..];
        let mut trace = Trace { provoked, ..Trace::default() };
        while sim.event_count() < frame.event_count {
            let event = sim.play(&mut left, frame.at).expect("both simulations have the same events");
            if matches!(event.cause, Cause::Command(_)) {
                trace.since_press.clear();
            }
            for detail in &event.details {
                let happening = trace.see(&event.cause, detail);
                trace.since_press.extend(happening);
            }
        }
        trace
    }

    fn original(&self, order: u64) -> u64 {
        self.originals.get(&order).copied().unwrap_or(order)
    }

    fn see(&mut self, cause: &Cause, detail: &Detail) -> Option<Happening> {
        match (cause, detail) {
            (Cause::Command(Command::RetryAsNew { .. }), Detail::Asked { number, .. }) => {
                self.originals.insert(number.0, self.original(number.0 - 1));
                None
            }
            (_, Detail::Durable { server, entry }) => {
                self.saved.extend(order_of(entry).map(|_| (*server, entry.id.index.0)));
                None
            }
            (_, Detail::Saw { .. }) => Some(Happening::Read),
            (_, Detail::Noted { server, note }) => self.see_note(*server, note),
            _ => None,
        }
    }

    fn see_note(&mut self, server: ServerId, note: &Note) -> Option<Happening> {
        match note {
            Note::Applies { entry, outcome: Some(Outcome::Done), duplicate: false } => {
                let debits = self.debits.entry(self.original(order_of(entry)?)).or_default();
                let is_new = debits.insert(entry.id.index.0);
                (is_new && debits.len() > 1).then_some(Happening::SecondCharge)
            }
            Note::Truncates { from, .. } => {
                let before = self.saved.len();
                self.saved.retain(|&(holder, index)| holder != server || index < from.index.0);
                (self.saved.len() < before).then_some(Happening::OverwrittenOrder)
            }
            Note::AnswersFromCache { number, .. } | Note::KnowsRequest { number, .. } => {
                (self.provoked == Some(number.0)).then_some(Happening::RecognizedDuplicate)
            }
            _ => None,
        }
    }

    fn debits_of_repeated_order(&self) -> usize {
        self.debits.get(&self.original(self.repeated)).map_or(0, BTreeSet::len)
    }
}

fn random_command(rng: &mut Rng, frame: &Frame) -> Command {
    let client = CHEOLSU;
    let server = ServerId::new(rng.below(5) as u8);
    let request = in_flight(frame, MessageKind::Request).pop();
    match (rng.below(12), request) {
        (0..=2, Some(message)) => Command::Duplicate { message },
        (0 | 3, _) => RETRY,
        (4, _) => Command::RetryAsNew { client },
        (5, _) => Command::LoseAnswer { client },
        (6, _) => Command::View { client, server: Some(server) },
        (7, _) => Command::CrashLeader,
        (8, _) => Command::Restart { server },
        (9 | 10, _) if frame.links.is_empty() => {
            Command::Partition { groups: suggested_groups(frame), customers: None }
        }
        (9 | 10, _) => Command::HealAll,
        _ => Command::Buy { client, item: Item::LegendarySword, count: None, server: None },
    }
}

/// The order that a command has repeated. `frame` follows the command.
fn repeated_order(command: &Command, frame: &Frame) -> Option<u64> {
    match command {
        Command::Retry { .. } | Command::RetryAsNew { .. } => Some(frame.clients[0].requests[0].number),
        Command::Duplicate { message } => frame.packets.iter().find(|packet| packet.id == *message)?.number,
        _ => None,
    }
}

/// Each claim that applies to a settled episode, and whether it holds.
fn claims(
    told: &Episode,
    episode: &EpisodeView,
    trace: &Trace,
    follows_repetition: bool,
) -> Vec<(String, bool)> {
    let mut claims = Vec::new();
    if let Some(happening) = trace.since_press.first() {
        let is_told = episode.visible_lines().any(|line| happening.is_told_by(&line.text()));
        claims.push((format!("{happening:?} has a line"), is_told));
    }

    let deciding = episode.deciding_line().map(LineView::text).unwrap_or_default();
    if matches!(told.takeaway, Some(Takeaway::NewLeader | Takeaway::SaleSurvived | Takeaway::OrderMissed)) {
        claims.push(("a new leader follows from the votes".into(), deciding.contains("votes and leads")));
    }
    let has_lost_reply = told.lines.iter().any(|line| matches!(line.fact, Fact::LosesReply { .. }));
    if told.takeaway == Some(Takeaway::Bought { count: 1 }) && !has_lost_reply {
        claims.push(("a sword follows from the commit".into(), deciding.contains("commit")));
    }

    let asks = told.question == Question::Retry(CHEOLSU);
    if follows_repetition {
        claims.push(("a repetition asks whether he pays twice".into(), asks));
    }
    let debits = trace.debits_of_repeated_order();
    let answer = &episode.takeaway;
    if asks && matches!(told.takeaway, Some(Takeaway::SavedReceipt | Takeaway::PaidOnce { .. })) {
        claims.push(("he pays once".into(), debits == 1));
    }
    if asks && matches!(told.takeaway, Some(Takeaway::PaidAgain { .. })) {
        let phrases =
            if debits == 2 { vec!["twice".into(), "both".into()] } else { vec![format!("{debits} times")] };
        claims.push(("he pays again".into(), phrases.iter().any(|phrase| answer.contains(phrase))));
    }
    claims
}

#[test]
fn a_settled_episode_shows_what_mattered_and_agrees_with_the_debits() {
    check_episodes(0..20);
}

#[test]
fn a_replaced_leader_does_not_take_over() {
    check_episodes(370..371);
}

#[test]
fn a_detour_leaves_room_for_an_overwritten_order() {
    check_episodes(712..713);
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn each_claim_applies_and_holds_in_many_runs() {
    assert_eq!(check_episodes(0..sample_size(200, 5_000)), 9);
}

/// Returns how many of the claims have applied.
fn check_episodes(seeds: Range<u32>) -> usize {
    let checked = Mutex::new(BTreeSet::new());
    let broken = Mutex::new(BTreeMap::new());
    parallel_for_each(seeds, |seed| {
        let mut start = if seed % 3 == 0 { Start::home(seed) } else { Start::paper(seed) };
        start.rules.extend((seed % 7 == 0).then(|| rule("dedupe:off")));
        let mut last_repeated = 0;
        let mut world = World::start(start.clone());
        let mut rng = Rng::new(seed, 97);
        for _ in 0..10 {
            let command = random_command(&mut rng, &world.frame());
            if world.try_act(command.clone()).is_err() {
                continue;
            }
            let repeated = repeated_order(&command, &world.frame());
            last_repeated = repeated.unwrap_or(last_repeated);
            if rng.below(2) == 0 {
                for _ in 0..rng.below(6) {
                    world.ask(ToWorker::Step(Stride::Line));
                }
                continue;
            }

            let frame = world.ask(ToWorker::FinishEpisode).frame;
            let episode = EpisodeView::of(&frame, &WORDS).unwrap();
            if episode.takeaway.is_empty() {
                continue;
            }
            let provoked = if matches!(command, Command::RetryAsNew { .. }) { None } else { repeated };
            let trace = Trace {
                repeated: last_repeated,
                ..Trace::up_to(&frame, &start, world.driver.commands(), provoked)
            };
            for (claim, holds) in
                claims(frame.episode.as_ref().unwrap(), &episode, &trace, repeated.is_some())
            {
                checked.lock().unwrap().insert(claim.clone());
                if !holds {
                    let lines: Vec<_> = episode.lines.iter().map(LineView::text).collect();
                    let example =
                        format!("seed {seed}: {:?} {lines:?} {}", episode.question, episode.takeaway);
                    broken.lock().unwrap().entry(claim).or_insert(example);
                }
            }
        }
    });
    let broken = broken.into_inner().unwrap();
    assert!(broken.is_empty(), "{broken:#?}");
    checked.into_inner().unwrap().len()
}
