//! Lesson 3: write-ahead log. The user cuts the power to a single server during a purchase. With
//! in-place updates, a crash between two writes takes the money without delivering the sword; with a
//! log, the purchase is atomic.

use model::command::{Command, Timed};
use model::frame::EventKind::{Applies, Buy, Complete, Crash, Learns, OverwritesInPlace, Recovers, Start};
use model::frame::{ChallengeTask, CodeValue, Ran};
use model::ids::{RequestNumber, ServerId};
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::{LogRule, Rule, Rules};
use model::shop::Item;
use model::time::{Span, Time};
use model::words::plain;
use narration::episode::Narration;
use raft::Note;
use raft::shop::Trade;
use simulation::sim::{Cause, Detail, Options, Sim, TraceEvent};

use super::claims::{Claims, Names};
use super::cluster_state::holders;
use super::crash_challenge::{CrashChallenge, Stage};
use super::game::{breaks, good_ending};
use super::goal::task;
use super::helpers::{A, CHEOLSU, appended, buy, client_got_reply};
use super::program::{Line, Noted, Program, item_arg, trade_of};
use super::{
    Challenge, Chapter, Cue, Game, Goal, Lesson, LessonStep, Move, Question, Setup, Situation, Summary,
};

const FIX: Rule = Rule::LogRule(LogRule::Ahead);

pub(crate) const LESSON: Lesson = Lesson {
    id: LessonId::WriteAheadLog,
    question: Some(Question { right: 2, walkthrough: "1600 pull" }),
    game: Game {
        setup: || Setup { rules: Rules { log: LogRule::InPlace, ..Rules::default() }, ..slow_disk(500) },
        opening: || [vec![LessonStep::Open], order()].concat(),
        switch: Some(FIX),
        moves: &[
            Move {
                name: "pull",
                is_live: true,
                is_possible: |now| has_ordered(now) && !has_crashed(now),
                steps: |_, _| {
                    vec![
                        LessonStep::Do(Command::Crash { server: A }),
                        LessonStep::Later(1_000),
                        LessonStep::Do(Command::Restart { server: A }),
                    ]
                },
                ..Move::BUTTON
            },
            Move::go(is_first_write_durable),
        ],
        endings: &[
            good_ending("too-early", "1000 pull"),
            breaks(PromiseId::MoneyAndGoods, "half", "1600 pull"),
            good_ending("too-late", "3500 pull"),
            good_ending("all-or-nothing", "switch 1200 pull"),
        ],
        chapters: &[
            Chapter::failure(&["half"], &[PULL, PULL_LATE])
                .numbered(2)
                .opening_with(|| [order(), vec![LessonStep::At(FIRST_WRITE_DURABLE_MS)]].concat()),
            // A snapshot is what the picture calls the tables.
            Chapter {
                option: Some(("snapshot-every", 2)),
                ..Chapter::fix(&["all-or-nothing"], &[PULL, PULL_LATE, RESTART])
            }
            .with(FIX)
            .opening_with(order),
        ],
        ending,
        claims: Claims {
            check: |_, now, _| (now.requests(CHEOLSU).len() == 1).then(Names::new),
            variant: |stop, now, _| match stop {
                "all-or-nothing" => has_replayed(now).then_some("replayed"),
                "pull" => is_sold_undisturbed(now).then_some("sold"),
                _ => None,
            },
            ..Claims::NONE
        },
        narration: Narration::of(&[
            Complete,
            Recovers,
            Crash,
            Start,
            Applies,
            OverwritesInPlace,
            Learns,
            Buy,
        ]),
        has_detours: false,
        speed_percent: None,
    },
    second_game: None,
    program: Some(PROGRAM),
    summary: Summary::of("half", "all-or-nothing"),
    challenge: Some(Challenge {
        setup: || slow_disk(100),
        goal: || Goal::new(observe, tasks),
        moves: &[],
        solution: || {
            let pull = [
                LessonStep::Do(Command::Crash { server: A }),
                LessonStep::Do(Command::Restart { server: A }),
            ];
            let is_saved = |_: &Sim, event: &TraceEvent| {
                let is_sale = |detail: &Detail| matches!(detail, Detail::Durable { entry, .. } if entry.payload.request().is_some());
                event.details.iter().any(is_sale)
            };
            let buy = vec![LessonStep::Do(buy(Item::LegendarySword, None)), LessonStep::After(appended)];
            let stages = [
                vec![LessonStep::After(is_saved)],
                vec![LessonStep::After(client_got_reply)],
                vec![LessonStep::Later(4_000)],
            ];
            stages.into_iter().fold(buy, |steps, then| [steps, pull.to_vec(), then].concat())
        },
    }),
    code: &["raft/decisions/mod.rs", "raft/write_ahead_log.rs", "raft/in_place.rs"],
    example_url: "https://www.postgresql.org/docs/current/wal-intro.html",
    sources: &[
        (
            "Patterns of Distributed Systems: Write-Ahead Log",
            "https://martinfowler.com/articles/patterns-of-distributed-systems/write-ahead-log.html",
        ),
        (
            "Mohan et al.: ARIES: A Transaction Recovery Method Supporting Fine-Granularity Locking (1992)",
            "https://doi.org/10.1145/128765.128770",
        ),
    ],
};

const PROGRAM: Program = Program {
    lines: &[
        Line::plain("on order:"),
        Line::added("  log.append(order)", has_log),
        Line::added("  log.sync_to_disk()", has_log),
        Line::plain("  reply(shop.apply(order))").or_plain("  shop.apply(order)", |rules| !has_log(rules)),
        Line::added("later: checkpoint(tables)", has_log)
            .or_wrong("  save(balance); save(items)", |rules| !has_log(rules)),
        Line::plain("on restart:"),
        Line::plain("  shop = load(tables)"),
        Line::added("  replay(log.after(tables))", has_log),
    ],
    wrong_rules: &[Rule::LogRule(LogRule::InPlace)],
    has_its_figures: |sim| sim.options().servers == 1,
    ran,
    ran_without_note: saves,
};

fn has_log(rules: &Rules) -> bool {
    rules.has(FIX)
}

fn ran(noted: &Noted) -> Option<Ran> {
    let shop = noted.node.shop();
    let change = |trade: Trade| {
        let (goods, pays, gets) = match trade {
            Trade::Buy(goods) => (goods, '−', '+'),
            Trade::Sell(goods) => (goods, '+', '−'),
        };
        let money = plain(format!("{pays}{}", shop.price(goods)));
        let count = plain(format!("{gets}{}", goods.count));
        CodeValue::phrase("change", &[("money", money), ("count", count), item_arg(trade)])
    };
    match *noted.note {
        Note::Appends { first, last } => {
            Some(Ran::lines(1..3).skipping(3..5).with("order", change(noted.trades(first, last).last()?)))
        }
        Note::Applies { entry, .. } if has_log(noted.rules) => {
            // Each restart begins a new term.
            let is_replay = entry.id.term < noted.node.term();
            let (lines, part) = if is_replay { (7..8, "log.after(tables)") } else { (3..4, "order") };
            Some(Ran::lines(lines).with(part, change(trade_of(entry.payload)?)))
        }
        Note::Recovers { .. } => {
            let account = shop.accounts().get(&CHEOLSU.owner())?;
            let swords = account.count(Item::LegendarySword);
            let name = if swords == 0 { "no-sword" } else { "swords" };
            let tables =
                CodeValue::phrase(name, &[("money", plain(account.money)), ("count", plain(swords))]);
            Some(Ran::lines(6..7).with("tables", tables))
        }
        _ => None,
    }
}

/// The two writes without a log. The server has no note for the moment at which one becomes durable.
fn saves(sim: &Sim, event: &TraceEvent, lit: Option<usize>) -> Option<(ServerId, Ran)> {
    let is_order = |note: &Note| matches!(note, Note::Applies { outcome: Some(_), .. });
    let has_begun = !has_log(sim.rules()) && event.notes().any(|(_, note)| is_order(note));
    if !has_begun && !(matches!(event.cause, Cause::Synced { .. }) && lit == Some(4)) {
        return None;
    }
    let memory = sim.shop(A)?.accounts().get(&CHEOLSU.owner())?;
    let stored = sim.server(A).disk.stored().in_place.get(&CHEOLSU.owner());
    let state = |is_saved| CodeValue::phrase(if is_saved { "done" } else { "not-yet" }, &[]);
    let ran = Ran::lines(4..5)
        .with("save(balance)", state(stored.is_some_and(|it| it.money == memory.money)))
        .with("save(items)", state(stored.is_some_and(|it| it.counts() == memory.counts())));
    Some((A, ran))
}

/// Cheolsu orders at 0.7 s, and the first write is durable 0.6 s later.
const FIRST_WRITE_DURABLE_MS: i64 = 1_310;

fn order() -> Vec<LessonStep> {
    vec![LessonStep::At(700), LessonStep::Do(buy(Item::LegendarySword, None))]
}

/// Both chapters cut the power at the same moment.
const PULL: Cue = Cue::press("pull", is_first_write_durable);

/// After "Keep waiting", nothing more happens by itself.
const PULL_LATE: Cue = Cue::press("pull", is_sold_undisturbed);

const RESTART: Cue = Cue::resume("restart", |now| {
    let is_only_logged =
        holders(now, ORDER) == [A] && now.ledger.timeline(CHEOLSU, ORDER).committed_at.is_none();
    !now.is_up(A) && !now.later.is_empty() && is_only_logged
});

const ORDER: RequestNumber = RequestNumber(1);

/// Whether the order was first applied after a crash.
fn has_replayed(now: &Situation) -> bool {
    let crash = now.done.iter().find(|timed| matches!(timed.command, Command::Crash { .. }));
    crash.is_some_and(|crash| now.ledger.timeline(CHEOLSU, ORDER).committed_at > Some(crash.at))
}

/// One server with a disk slow enough to watch. In the game, Cheolsu does not retry, because that would
/// hide the effect of the crash.
fn slow_disk(sync_ms: u64) -> Setup {
    let begin = Time::from_ms(-6_000);
    Setup {
        options: Options {
            servers: 1,
            customers: 1,
            sync: Span::from_ms(sync_ms),
            sync_report: Span::from_ms(50),
            // Commands run at whole milliseconds. The extra 0.4 ms keeps events off those times, so a
            // crash right after a step follows the event that the step showed.
            latency: Span::from_us(100_400),
            jitter: Span::ZERO,
            heartbeat: Span::from_ms(300),
            election: Span::from_ms(1_000),
            tries: if sync_ms > 100 { 1 } else { 3 },
            ..Options::default()
        },
        begin,
        prelude: vec![Timed { at: begin, command: Command::TimeOut { server: A } }],
        sessions: vec![CHEOLSU],
        ..Setup::default()
    }
}

fn has_ordered(now: &Situation) -> bool {
    !now.requests(CHEOLSU).is_empty()
}

/// Whether the purchase's first write has reached the disk, and the server has not heard of that yet. The
/// write is the payment or, with a log, the whole entry.
fn is_first_write_durable(now: &Situation) -> bool {
    let options = now.sim.options();
    let Some(order) = now.done.iter().find(|timed| matches!(timed.command, Command::Buy { .. })) else {
        return false;
    };
    let durable = order.at + options.latency + options.sync;
    !has_crashed(now) && (durable..durable + options.sync_report).contains(&now.sim.now())
}

fn is_sold_undisturbed(now: &Situation) -> bool {
    now.bought(CHEOLSU) == Some(1) && !has_crashed(now)
}

fn has_crashed(now: &Situation) -> bool {
    now.did(|command| matches!(command, Command::Crash { .. }))
}

/// Determines the ending once Cheolsu has a reply or has given up, and the server has recovered.
fn ending(now: &Situation) -> Option<&'static str> {
    now.answers(CHEOLSU).filter(|_| has_crashed(now))?;
    now.settled_leader()?;
    let account = now.account(CHEOLSU)?;
    let has_paid = account.money < now.sim.options().money as i64;
    Some(match (now.sim.rules().log, has_paid, account.count(Item::LegendarySword)) {
        (LogRule::Ahead, ..) => "all-or-nothing",
        (_, false, _) => "too-early",
        (_, true, 0) => "half",
        (_, true, _) => "too-late",
    })
}

/// The challenge: crash the only server at each stage of a purchase. In the end it must be running, and
/// every answered purchase must have been applied exactly once.
fn observe(crashes: &mut CrashChallenge, sim: &Sim, event: &TraceEvent) -> bool {
    crashes.observe(sim, event);
    let is_alone_and_up = sim.options().servers == 1 && sim.node(A).is_some();
    is_alone_and_up && crashes.survived_all()
}

fn tasks(crashes: &CrashChallenge, _: &Sim) -> Vec<ChallengeTask> {
    vec![
        task("before-saving", crashes.survived(Stage::Sent)),
        task("after-saving", crashes.survived(Stage::Committed)),
        task("after-bought", crashes.survived(Stage::Answered)),
        crashes.sold_once_task(),
    ]
}
