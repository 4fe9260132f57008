//! Runs whose events do not end must hang neither the page, nor a script, nor the search.

use std::collections::BTreeSet;

use driver::script::{Script, Unplayable};
use driver::{Driver, counterexample};
use model::command::{Command, Refusal};
use model::frame::{MessageKind, Stride};
use model::ids::{Endpoint, ServerId};
use model::lesson::LessonId;
use model::rules::{Rule, Rules};
use model::time::{Span, Time};
use model::wire::{Start, ToWorker};
use player::Action;
use player::host::incoming::Request;
use simulation::share::Unreadable;
use tests::{World, rule, words};

use crate::support::opening::host;
use crate::support::screen::Screen;

/// With these rules, the leader appends a membership change again after every event.
const PAIR: &str = "members=several bug=counts-members-once-applied";
const ELECTED: &str = "time-out server=A\nuntil A commit=1\npass ms=100";
const REMOVE: Command = Command::RemoveServer { server: ServerId::new(4) };

fn pair() -> Vec<Rule> {
    vec![rule("members:several"), rule("bug:counts-members-once-applied")]
}

/// Each script, and the line after which it floods: twice at one instant, and once while time advances.
fn floods() -> [(String, &'static str); 3] {
    let rivals = "time-out server=A\ntime-out server=B\npass ms=100";
    let minority = "crash server=C\ncrash server=D\ncrash server=E";
    [
        (format!("world seed=7 sync-ms=0 latency-ms=10 {PAIR}\n{ELECTED}"), "remove-server server=E"),
        (
            format!("world seed=7 servers=3 latency-ms=0 pre-vote=off check-quorum=off votes=many\n{rivals}"),
            "buy client=Cheolsu item=magic-shield",
        ),
        (format!("world seed=7 {PAIR}\n{ELECTED}\n{minority}"), "remove-server server=E"),
    ]
}

/// The run of a script, just before its last action.
fn before_last_action(script: &str) -> World {
    let start = Script::read(script).unwrap().run();
    World::start(Start { at: start.at - Span::from_ms(1), ..start })
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_script_that_floods_is_refused_with_that_cause() {
    for (script, action) in floods() {
        let refusal = Script::read(&format!("{script}\n{action}\npass ms=3000")).unwrap().checked_run();
        assert!(matches!(refusal, Err(Unplayable::TooLong(_, Unreadable::Flood))), "{script}");
    }
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_request_that_floods_changes_nothing() {
    let later = Time::from_ms(60_000);
    for (script, action) in floods() {
        let mut world = before_last_action(&format!("{script}\n{action}"));
        let before = (world.hash(), world.share(), world.track());
        for request in [ToWorker::Advance { to: later }, ToWorker::Seek { at: later }] {
            assert_eq!(world.ask(request).refused, Some(Refusal::TooLong), "{script}");
            assert_eq!((world.hash(), world.share(), world.track()), before, "{script}");
        }
    }
}

#[test]
fn a_script_that_ends_with_the_action_that_floods_is_refused_too() {
    let (script, action) = &floods()[1];
    let refusal = Script::read(&format!("{script}\n{action}")).unwrap().checked_run();
    assert!(matches!(refusal, Err(Unplayable::TooLong(_, Unreadable::Flood))));
}

/// A link to such an instant would not open, and the Timeline would not end.
#[test]
fn no_step_enters_an_instant_that_does_not_end() {
    for (script, action) in &floods()[..2] {
        let mut world = before_last_action(&format!("{script}\n{action}"));
        assert_eq!(world.ask(ToWorker::Step(Stride::Line)).refused, Some(Refusal::TooLong), "{script}");
    }
}

#[test]
fn a_refused_action_keeps_the_run_and_its_undo() {
    let mut screen =
        Screen::at("sandbox?paper=1&seed=7&rule=members:several&rule=bug:counts-members-once-applied");
    let opened = screen.hash();
    screen.press(Action::Command(Command::Crash { server: ServerId::new(1) }));
    let before = screen.hash();
    screen.press(host(Request::Act(REMOVE)));
    assert_eq!(screen.answers[0].result.as_ref().unwrap_err().code.code(), "too-long");
    assert_eq!(screen.hash(), before);

    screen.press(Action::Undo);
    assert_eq!(screen.hash(), opened);
}

#[test]
fn playback_pauses_before_a_flood_and_says_why() {
    let (script, action) = &floods()[1];
    let start = Script::read(&format!("{script}\n{action}")).unwrap().run();
    let mut screen = Screen::at("sandbox");
    screen.press(Action::Open(player::Source::Prepared(Start { at: Time::from_ms(99), ..start })));
    screen.press(Action::Play);
    for _ in 0..2_000 {
        screen.tick();
    }
    assert!(!screen.player.is_playing() && screen.frame.at < Time::from_ms(100));
    assert_eq!(screen.notice.unwrap().text, words("en").text("refusal.flood"));
}

#[test]
fn a_lesson_with_a_flood_refuses_to_go_on() {
    let options = vec![("sync-ms".to_string(), 0)];
    let mut world = World::start(Start {
        lesson: Some(LessonId::NewMachines),
        rules: pair(),
        options,
        ..Start::default()
    });
    assert_eq!(world.ask(ToWorker::Choose { name: "leave".into() }).refused, Some(Refusal::TooLong));
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn bursts_that_end_and_busy_runs_still_open_and_play() {
    let backlog = "pause-server server=C\npass ms=300000\nresume-server server=C";
    let crowded = "servers=9 heartbeat-ms=10 election-ms=10 latency-ms=60000 jitter-ms=60000 reorder=1 duplicate-percent=100";
    for script in [
        format!("world seed=7 {PAIR}\n{ELECTED}\nremove-server server=E"),
        format!("world seed=7 servers=3 heartbeat-ms=10 election-ms=1000 latency-ms=1\n{ELECTED}\n{backlog}"),
        format!("world seed=7 {crowded}\npass ms=2000"),
    ] {
        let run =
            Script::read(&format!("{script}\npass ms=3000")).unwrap().checked_run().expect(&script).start;
        assert_eq!(before_last_action(&script).ask(ToWorker::Seek { at: run.at }).refused, None, "{script}");
    }
}

#[test]
fn a_random_run_that_floods_is_abandoned_and_keeps_its_violation() {
    let run = search::run(21_922, search::EVENTS, Rules::from(rule("votes:many")));
    assert!(run.is_abandoned && !run.broken.is_empty() && run.stuck.is_none());
}

/// These runs have a backlog on a network that duplicates or reorders its appends.
#[test]
fn under_the_correct_rules_a_backlog_causes_no_flood() {
    for seed in [92_610, 4_548, 77_896, 88_633] {
        let run = search::run(seed, search::EVENTS, Rules::from(rule("reads:lease")));
        assert!(run.counters.events < 10 * search::EVENTS, "seed {seed}: {}", run.counters.events);
        assert!(!run.is_abandoned && run.stuck.is_none(), "seed {seed}");
    }
}

/// The number of appends that C is sent from its restart until it has the purchases that it has missed.
fn appends_for_backlog(network: &str, purchases: u64) -> u64 {
    let world = format!("world seed=7 servers=3 entries-per-append=1 money=100000000 stock=100000 {network}");
    let buying = "buy client=Cheolsu item=magic-shield\npass ms=900\n".repeat(purchases as usize);
    let script = format!("{world}\n{ELECTED}\ncrash server=C\n{buying}restart server=C");
    let mut driver = Driver::new();
    driver.receive(ToWorker::Load(Script::read(&script).unwrap().run()));
    let mut sim = driver.sim().clone();

    let follower = ServerId::new(2);
    let deadline = sim.now() + Span::from_ms(purchases * 1_000);
    let mut appends = BTreeSet::new();
    while sim.node(follower).is_none_or(|node| node.commit_index().0 <= purchases) {
        sim.step_until(deadline).expect("the follower catches up");
        for (id, flight) in sim.network().flights() {
            if flight.to == Endpoint::Server(follower) && flight.content.kind() == MessageKind::Append {
                appends.insert(id);
            }
        }
    }
    appends.len() as u64
}

#[test]
fn the_appends_for_a_backlog_grow_linearly() {
    let reordering = "reorder=1 jitter-ms=100";
    let duplicating = "reorder=1 jitter-ms=100 duplicate-percent=50";
    for (network, per_entry) in [("", 2), (reordering, 7), (duplicating, 20)] {
        for purchases in [30, 120, 480] {
            let appends = appends_for_backlog(network, purchases);
            assert!(appends <= per_entry * purchases, "{appends} appends for {purchases} with `{network}`");
        }
    }
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_search_finds_the_harm_of_two_rules_that_flood() {
    let mut hunt = counterexample::hunt(&Start { seed: 1, rules: pair(), ..Start::default() });
    let found = hunt.finish(3_000, |_, _| ()).expect("a counterexample");
    assert!(hunt.abandoned() > 0);
    assert!(counterexample::chain(&found).is_some());
    World::new(1).open(found.link().unwrap());
}
