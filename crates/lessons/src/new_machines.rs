//! The level after the boss: membership changes. The user moves the shop from three old machines to
//! three new ones without downtime. Dead servers still count as voters, so scrapping the old machines
//! before removing them loses the quorum permanently.

use model::command::Command;
use model::frame::EventKind::{ChangesMembers, Crash, GivesUp, Leads, SwitchedOff};
use model::frame::{EpisodeLine, Fact};
use model::ids::ServerId;
use model::lesson::LessonId;
use model::shop::Item;
use model::time::Span;
use narration::episode::{Narration, goods_of};
use raft::decisions::is_majority;
use simulation::sim::{Answer, Options, Sim};

use super::claims::{Claims, Names};
use super::cluster_state::{are_running_members_connected, down};
use super::game::{bad_ending, good_ending};
use super::helpers::{A, B, C, CHEOLSU, buy};
use super::{Chapter, Cue, Game, Lesson, LessonStep, Move, Question, Situation, Summary, led_by_a};

/// The old machines, in the order in which they are removed. The leader goes last.
const OLD: [ServerId; 3] = [C, B, A];
const NEW: usize = 3;

const JOIN: Cue = Cue::press("join", |_| true);

pub(crate) const LESSON: Lesson = Lesson {
    id: LessonId::NewMachines,
    question: Some(Question { right: 3, walkthrough: "join 5000 join 5000 join 5000 scrap" }),
    game: Game {
        setup: || {
            // Cheolsu tries the next server quickly, and retries long enough to outlast most elections.
            let (patience, tries) = (Span::from_ms(1_000), 8);
            led_by_a(Options {
                servers: 3,
                customers: 1,
                client_timeout: patience,
                tries,
                ..Options::default()
            })
        },
        opening: Vec::new,
        switch: None,
        moves: &[
            Move {
                name: "join",
                has_its_servers: |now| now.has_majority(),
                is_possible: |now| is_quiet(now) && new(now.sim).count() < NEW,
                steps: |_, _| with_purchase(Command::AddServer),
                ..Move::BUTTON
            },
            Move {
                name: "leave",
                has_its_servers: |now| now.has_majority(),
                is_possible: |now| is_quiet(now) && now.sim.members().count() > 1,
                steps: |sim, _| {
                    let leave = |server| with_purchase(Command::RemoveServer { server });
                    old(sim).next().map(leave).unwrap_or_default()
                },
                ..Move::BUTTON
            },
            Move { name: "scrap", is_possible: is_quiet, steps: scrap, ..Move::BUTTON },
        ],
        endings: &[
            bad_ending("closed", "join 5000 join 5000 join 5000 scrap"),
            good_ending("edge", "join 5000 join 5000 join 5000 leave 5000 scrap"),
            good_ending("moved", "join 5000 join 5000 join 5000 leave 5000 leave 5000 leave"),
        ],
        chapters: &[
            Chapter::failure(&["closed"], &[JOIN, Cue::press("scrap", |_| true)]),
            Chapter::fix(&["moved"], &[JOIN, Cue::press("leave", |_| true)]),
        ],
        ending,
        claims: Claims { check, ..Claims::NONE },
        narration: Narration {
            retell,
            ..Narration::of(&[GivesUp, Crash, SwitchedOff, ChangesMembers, Leads])
        },
        has_detours: true,
        speed_percent: None,
    },
    second_game: None,
    program: None,
    summary: Summary::of("closed", "moved"),
    challenge: None,
    code: &["raft/members.rs", "sim/operator.rs"],
    example_url: "https://etcd.io/docs/v3.5/faq/",
    sources: &[],
};

/// The old machines that are still running.
fn old(sim: &Sim) -> impl Iterator<Item = ServerId> {
    OLD.into_iter().filter(|server| sim.node(*server).is_some())
}

fn new(sim: &Sim) -> impl Iterator<Item = ServerId> {
    sim.servers().map(|(id, _)| id).filter(|id| !OLD.contains(id))
}

/// Whether the next move is allowed: no membership change or request is pending, and an old machine
/// remains.
fn is_quiet(now: &Situation) -> bool {
    now.sim.pending_changes().is_empty() && now.answers(CHEOLSU).is_some() && old(now.sim).next().is_some()
}

fn with_purchase(change: Command) -> Vec<LessonStep> {
    vec![LessonStep::Do(change), LessonStep::Do(buy(Item::MagicShield, None))]
}

/// Destroys the old machines and their disks, then has Cheolsu order a sword.
fn scrap(sim: &Sim, _: u32) -> Vec<LessonStep> {
    let gone = old(sim).flat_map(|server| {
        [Command::Crash { server }, Command::Damage { server, index: Some(0) }].map(LessonStep::Do)
    });
    gone.chain([LessonStep::Do(buy(Item::LegendarySword, None))]).collect()
}

/// The ending depends on how many of the voters are still running.
fn ending(now: &Situation) -> Option<&'static str> {
    if old(now.sim).next().is_some() || !now.sim.pending_changes().is_empty() {
        return None;
    }
    let last = now.answers(CHEOLSU)?.pop()?;
    let members = now.sim.members();
    let alive = members.iter().filter(|server| now.is_up(*server)).count() as i64;
    let is_enough = |count| is_majority(count, members.count().into());
    match last {
        Some(Answer::Unknown) if !is_enough(alive) => Some("closed"),
        // Cheolsu has given up, but a slow election will still open the shop.
        Some(Answer::Unknown) if now.sim.leader().is_none() => None,
        _ if is_enough(alive - 1) => Some("moved"),
        _ if is_enough(alive) => Some("edge"),
        // The quorum is lost, but Cheolsu's request has not timed out yet.
        _ => None,
    }
}

fn check(ending: &str, now: &Situation, _: &[EpisodeLine]) -> Option<Names> {
    let is_true = match ending {
        "closed" => down(now).into_iter().all(|server| is_scrapped(now, server)),
        _ => are_running_members_connected(now),
    };
    is_true.then(Names::new)
}

fn is_scrapped(now: &Situation, server: ServerId) -> bool {
    now.done.iter().any(|timed| timed.command == Command::Damage { server, index: Some(0) })
}

/// A shield comes with each change of members, only to keep the shop busy.
fn retell(sim: &Sim, fact: Fact) -> Option<Fact> {
    if let Fact::Tells { client, number, .. } = fact
        && matches!(goods_of(sim, client, number), Some((Item::MagicShield, _)))
    {
        return None;
    }
    Some(fact)
}
