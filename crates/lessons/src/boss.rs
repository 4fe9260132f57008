//! The boss level, which recreates figure 8 of the Raft paper. A purchase that is on disk on three of
//! five servers can still be overwritten, unless leaders count replicas only for entries of their own
//! term.

use model::command::Command;
use model::frame::EventKind::{Crash, Leads, Learns, RefusesVote, Restart, Truncates, Votes};
use model::frame::{EpisodeLine, Fact};
use model::ids::{Index, RequestNumber, ServerId};
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::{Commit, Rule, Rules};
use model::shop::Item;
use model::time::Span;
use narration::episode::Narration;
use raft::shop::Trade;
use raft::{Entry, Payload};
use simulation::sim::{Options, Sim};

use super::claims::{Claims, Names};
use super::cluster_state::order_at_leader;
use super::game::{breaks, good_ending};
use super::helpers::{A, B, C, CHEOLSU, D, E, buy, client_got_reply, heartbeat_fired};
use super::{Chapter, Cue, Game, Lesson, LessonStep, Move, Question, Setup, Situation, Summary};

const FIX: Rule = Rule::Commit(Commit::OwnTerm);

pub(crate) const LESSON: Lesson = Lesson {
    id: LessonId::Boss,
    question: Some(Question { right: 3, walkthrough: "crash-a crash-b wake-e" }),
    game: Game {
        setup: || Setup { rules: Rules { commit: Commit::IndexOnly, ..Rules::default() }, ..setup() },
        opening,
        switch: Some(FIX),
        moves: &[
            // This move has no steps; it only resumes time.
            Move { name: "go", has_its_servers: |now| now.has_majority(), ..Move::BUTTON },
            // Exactly one move of each pair is possible at a time, so each server always offers one.
            decision(
                "crash-a",
                A,
                |now| now.is_up(A),
                |_, _| vec![LessonStep::Do(Command::Crash { server: A })],
            ),
            decision(
                "wake-a",
                A,
                |now| !now.is_up(A),
                |_, _| vec![LessonStep::Do(Command::Restart { server: A })],
            ),
            decision(
                "crash-b",
                B,
                |now| now.is_up(B),
                |_, _| vec![LessonStep::Do(Command::Crash { server: B })],
            ),
            decision(
                "wake-b",
                B,
                |now| !now.is_up(B),
                |_, _| vec![LessonStep::Do(Command::Restart { server: B })],
            ),
            decision(
                "crash-c",
                C,
                |now| now.is_up(C),
                |_, _| vec![LessonStep::Do(Command::Crash { server: C })],
            ),
            decision(
                "wake-c",
                C,
                |now| !now.is_up(C),
                |_, _| vec![LessonStep::Do(Command::Restart { server: C })],
            ),
            decision(
                "crash-d",
                D,
                |now| now.is_up(D),
                |_, _| vec![LessonStep::Do(Command::Crash { server: D })],
            ),
            decision(
                "wake-d",
                D,
                |now| !now.is_up(D),
                |_, _| vec![LessonStep::Do(Command::Restart { server: D })],
            ),
            decision(
                "crash-e",
                E,
                |now| now.is_up(E),
                |_, _| vec![LessonStep::Do(Command::Crash { server: E })],
            ),
            decision(
                "wake-e",
                E,
                |now| !now.is_up(E),
                |_, _| vec![LessonStep::Do(Command::Restart { server: E })],
            ),
        ],
        endings: &[
            good_ending("still", "crash-a"),
            breaks(PromiseId::CommittedStays, "overwritten", "crash-a crash-b wake-e"),
            good_ending("nobody-lied", "switch crash-a crash-b wake-e"),
        ],
        chapters: &[Chapter::failure(&["overwritten"], CUES), Chapter::fix(&["nobody-lied"], CUES).with(FIX)],
        ending,
        claims: Claims { check, ..Claims::NONE },
        narration: Narration::of(&[Leads, Truncates, Votes, Learns, RefusesVote, Restart, Crash]),
        has_detours: false,
        speed_percent: None,
    },
    second_game: None,
    program: None,
    summary: Summary::of("overwritten", "nobody-lied"),
    challenge: None,
    code: &["raft/decisions/mod.rs", "raft/high_water_mark.rs", "raft/election.rs"],
    example_url: "https://raft.github.io/raft.pdf",
    sources: &[(
        "A model of Raft that believed the bare number",
        "https://github.com/ongardie/runway-model-raft/issues/4",
    )],
};

/// Without A and B, E can win the election.
const CUES: &[Cue] = &[
    Cue::press("crash-a", is_at_stake),
    Cue::press("crash-b", is_at_stake),
    Cue::press("wake-e", is_at_stake),
];

/// Whether three servers, running or not, still have the purchase of term 1, as the prompts say. A slide's steps
/// depend on its cues, so there they are always due.
fn is_at_stake(now: &Situation) -> bool {
    let is_purchase = |entry: &Entry| {
        entry.id.term.0 == 1 && matches!(entry.payload, Payload::Request { trade: Trade::Buy(_), .. })
    };
    let holders = now
        .sim
        .servers()
        .filter(|(_, server)| server.disk.stored().records.iter().any(|record| is_purchase(&record.entry)));
    now.counts_steps || holders.count() >= 3
}

const fn decision(
    name: &'static str,
    server: ServerId,
    is_possible: fn(&Situation) -> bool,
    steps: fn(&Sim, u32) -> Vec<LessonStep>,
) -> Move {
    Move { name, server: Some(server), is_possible, steps, ..Move::BUTTON }
}

/// Limits appends to one entry, so that the purchase and the entry after it travel separately. The long
/// client timeout keeps Cheolsu on A.
fn setup() -> Setup {
    let patience = Span::from_ms(10_000);
    let options =
        Options { customers: 1, entries_per_append: 1, client_timeout: patience, ..Options::default() };
    Setup { options, ..Setup::default() }
}

/// A appends a sword purchase and replicates it only to B. E leads briefly and appends an entry that
/// only E has. A is reelected and replicates the old entry to C. Then the link between A and C is cut.
fn opening() -> Vec<LessonStep> {
    let partition = |groups| LessonStep::Do(Command::Partition { groups, customers: None });
    let cut = |one, other| LessonStep::Do(Command::Cut { from: one, to: other, both: true });
    let time_out = |server| LessonStep::Do(Command::TimeOut { server });
    vec![
        time_out(A),
        LessonStep::After(|sim, _| sim.leader() == Some(A)),
        // The sale is refused, but it registers Cheolsu's session, so the purchase needs only one entry.
        LessonStep::Do(Command::Sell {
            client: CHEOLSU,
            item: Item::LegendarySword,
            count: None,
            server: Some(A),
        }),
        LessonStep::After(client_got_reply),
        LessonStep::After(heartbeat_fired),
        LessonStep::Later(250),
        partition(vec![vec![A, B], vec![C, D, E]]),
        LessonStep::Do(buy(Item::LegendarySword, Some(A))),
        LessonStep::After(|sim, _| has_sword(sim, B)),
        LessonStep::Do(Command::Crash { server: A }),
        // Only E can reach both C and D, so only E can be elected.
        cut(C, D),
        LessonStep::Later(3_100),
        time_out(E),
        LessonStep::After(|sim, _| sim.leader() == Some(E) && last_is_durable(sim, E)),
        LessonStep::Do(Command::Crash { server: E }),
        LessonStep::Do(Command::Restart { server: A }),
        partition(vec![vec![A, B, C], vec![D], vec![E]]),
        cut(B, C),
        time_out(A),
        // A's first attempt fails, because the others have seen a newer term.
        LessonStep::After(|sim, _| sim.node(A).is_some_and(|node| node.term().0 > 1)),
        time_out(A),
        LessonStep::After(|sim, _| sim.leader() == Some(A)),
        // A lost Cheolsu's pending request in the crash.
        LessonStep::Do(Command::Retry { client: CHEOLSU }),
        LessonStep::After(|sim, _| knows_three_copies(sim)),
        cut(A, C),
        // If A considers the entry committed, the reply reaches Cheolsu during this wait.
        LessonStep::Later(250),
        LessonStep::Do(Command::HealAll),
        cut(A, C),
    ]
}

/// Returns the index of the sword purchase, if it is on this server's disk.
fn sword(sim: &Sim, server: ServerId) -> Option<Index> {
    let log = sim.node(server)?.log();
    let is_sword = |payload: &Payload| matches!(payload, Payload::Request { trade: Trade::Buy(_), .. });
    let found = log.entries_from(Index(1)).iter().find(|entry| is_sword(&entry.payload))?;
    (found.id.index <= log.durable()).then_some(found.id.index)
}

fn has_sword(sim: &Sim, server: ServerId) -> bool {
    sword(sim, server).is_some()
}

/// Whether the server's last entry is on disk and from its current term, as a new leader's first
/// entry is.
fn last_is_durable(sim: &Sim, server: ServerId) -> bool {
    sim.node(server).is_some_and(|node| {
        let last = node.log().last();
        node.log().durable() == last.index && last.term == node.term()
    })
}

fn knows_three_copies(sim: &Sim) -> bool {
    let Some((node, sword)) = sim.node(A).zip(sword(sim, A)) else { return false };
    node.holders(sword) == 3
}

fn ending(now: &Situation) -> Option<&'static str> {
    let leader = now.settled_leader().filter(|_| now.idle_for(1_500))?;
    let node = now.sim.node(leader)?;
    let is_old = |sword| node.log().id_at(sword).is_some_and(|id| id.term < node.term());
    match now.sim.rules().commit {
        _ if sword(now.sim, leader).is_some_and(is_old) => Some("still"),
        Commit::IndexOnly => Some("overwritten"),
        // Cheolsu never got a confirmation, so he retries.
        _ => (now.bought(CHEOLSU)? == 1).then_some("nobody-lied"),
    }
}

/// Before his sword, Cheolsu tries to sell one item.
const SWORD_ORDER: RequestNumber = RequestNumber(2);

fn check(ending: &str, now: &Situation, lines: &[EpisodeLine]) -> Option<Names> {
    let order = order_at_leader(now, SWORD_ORDER);
    let is_of_first_term = order.is_some_and(|entry| entry.id.term.0 == 1);
    let has_deleted =
        |line: &EpisodeLine| matches!(&line.fact, Fact::Deletes { trades, .. } if !trades.is_empty());
    let is_true = match ending {
        "still" => is_of_first_term && !lines.iter().any(has_deleted),
        "overwritten" => order.is_none(),
        _ => order.is_some() && !is_of_first_term,
    };
    is_true.then(Names::new)
}
