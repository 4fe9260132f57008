//! Tests the format of scripts. `tests/servers.rs` plays the golden ones.

use std::collections::BTreeSet;

use driver::Driver;
use driver::script::{self, Script};
use model::rules::{Rule, Rules};
use model::time::{Span, Time};
use model::wire::{FromWorker, Start, ToWorker};
use simulation::share::SharedRun;
use simulation::sim::ENGINE;
use tests::{sample_size, words};

use crate::support::from_env;
use tests::golden::scripts;

#[test]
fn the_examples_in_the_docs_play_as_written() {
    let page = include_str!("../../docs/scripts.md");
    let examples: Vec<&str> = page.split("```").filter_map(|part| part.strip_prefix("text\n")).collect();
    assert_eq!(examples.len(), 6);
    for example in examples {
        let solve = |logs: &str| solver::script::of_text(logs, &words("en"));
        let played = Script::read_solving(example, &solve).expect("it makes sense").play(&words("en"));
        assert_eq!(played.text, example);
        assert_eq!(played.failures, Vec::<String>::new());
    }
}

#[test]
fn a_run_that_is_written_as_a_script_can_be_read_again() {
    for seed in 0..sample_size(50, 200) {
        let played = search::run(seed, 400, Rules::default());
        let start = played.plan.start(played.end);
        let text = script::write(&SharedRun { engine: ENGINE, start: start.clone() });
        let opened = Script::read(&text).expect("it was just written").run();
        // The script ends 1 ms later, to include all events that are due at the end of the run.
        let end = played.end + Span::from_ms(1);
        assert_eq!(opened, Start { at: end, ..start }, "seed {seed}");
    }
}

#[test]
fn a_script_that_cannot_be_opened_says_why_and_the_run_goes_on() {
    let mut driver = Driver::new();
    driver.receive(ToWorker::Seek { at: Time::from_ms(3_000) });
    let before = driver.receive(ToWorker::State);
    let mut open = |text: &str| match driver.receive(ToWorker::open_file(text.to_string())) {
        FromWorker::FileError(why) => why,
        other => panic!("{other:?}"),
    };
    assert_eq!(open("world\ncrash\n"), "line 2: `server` is missing");
    assert!(
        open(&format!("world\n{}", "under quorum=one\n".repeat(101))).contains("at most 100 `under` lines")
    );
    let too_many = open(&format!("world\n{}", "heal-all\n".repeat(3_000)));
    assert!(too_many.starts_with("line 2002: a run holds at most 2000 actions"), "{too_many}");
    assert_eq!(driver.receive(ToWorker::State), before);
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_script_stops_at_the_line_that_exceeds_a_limit() {
    let overrun = |text: &str| Script::read(text).expect("a script").play(&words("en")).overrun.expect(text);
    let too_long = "this run is too long: the limit is 12 simulated hours and 20 million events, \
                    of which 500,000 may appear in the event list";
    assert_eq!(overrun("world\npass ms=43200000\npass ms=1\n"), format!("line 3: {too_long}"));
    // With its replays, each of these scripts may last seven minutes and have 200,000 events.
    let replays = "under quorum=one\n".repeat(100);
    let waits = format!("world\n{}{replays}", "until A generation=99\n".repeat(20));
    assert!(overrun(&waits).starts_with(&format!("line 9: {too_long}, including")));
    let busy = format!("world lesson=single-server\nusers count=1000000\npass ms=400000\n{replays}");
    assert!(overrun(&busy).starts_with("line 3: "));
    let endless_elections = "world servers=9 heartbeat-ms=10 election-ms=10 latency-ms=30\npass ms=600000\n";
    assert_eq!(overrun(endless_elections), format!("line 2: {too_long}"));
    assert_eq!(overrun("world servers=9 heartbeat-ms=10\npass ms=43000000\n"), format!("line 2: {too_long}"));
}

#[test]
fn the_entries_that_restarts_read_count_against_the_limit() {
    let round = "(buy client=Cheolsu item=magic-shield)\n(pass ms=100)\n".repeat(100);
    let restarts = "(crash server=C)\n(restart server=C)\n".repeat(600);
    let text =
        format!("world servers=3\n(pass ms=5000)\n{round}{restarts}{}", "under quorum=one\n".repeat(100));
    assert!(Script::read(&text).expect("a script").checked_run().is_err());
}

#[test]
fn until_stops_waiting_at_a_limit() {
    let text =
        format!("world servers=9 election-ms=10\nuntil A role=down\n{}", "under quorum=one\n".repeat(100));
    let played = Script::read(&text).expect("a script").play(&words("en"));
    assert!(played.overrun.is_some_and(|overrun| overrun.starts_with("line 2: ")));
    // Each of the 101 passes may have 5,000 lines.
    assert!(played.text.lines().count() < 6_000);
}

#[test]
fn an_invalid_argument_is_answered_with_the_valid_ones() {
    for (line, expected) in [
        ("clock-rate server=A percent=9", "percent goes from 10 to 1000"),
        ("network loss_percent=101", "loss_percent goes from 0 to 100"),
        ("pace election_ms=1", "election_ms goes from 10 to "),
        ("cut from=A to=A", "a link connects two different servers"),
    ] {
        let played = Script::read(&format!("world\n{line}\n")).expect(line).play(&words("en"));
        assert!(played.text.contains(&format!("{line}: {expected}")), "{}", played.text);
    }
}

#[test]
fn a_world_takes_a_rule_as_a_url_writes_it() {
    let run = |text: &str| Script::read(text).expect("a script").run();
    assert!(script::is_script("world seed=7 quorum:one"));
    assert_eq!(run("world seed=7 quorum:one"), run("world seed=7 quorum=one"));
    assert!(!script::is_script("world level:info"));
}

#[test]
fn colors_and_other_line_ends_do_not_change_a_script() {
    let text = "# A comment.\nworld seed=7\npass ms=9\ncrash server=A\n";
    let run = |text: &str| script::is_script(text).then(|| Script::read(text).expect("a script").run());
    for variant in
        [text.replace('\n', "\r"), text.replace('\n', "\r\n"), text.replace("world", "\x1b[1mworld\x1b[0m")]
    {
        assert_eq!(run(&variant), Some(run(text).expect("a script")), "{variant:?}");
    }
}

/// Replaces, moves and drops words of the golden scripts. Nothing may panic or hang. `cargo xtask test
/// --all` sets `FUZZ_FACTOR` to try more inputs.
#[test]
fn damaged_scripts_are_played_or_refused() {
    const TOKENS: [&str; 14] = [
        "0",
        "-1",
        "9",
        "4294967295",
        "18446744073709551616",
        "",
        "=",
        "(",
        "#",
        "\"",
        "철",
        "\n---\n",
        "\nwritten\n ",
        "I",
    ];
    let without_output = |(_, text): (String, String)| {
        let blocks = text.split("\n\n").map(|block| block.split("\n---").next().unwrap_or_default());
        blocks.collect::<Vec<_>>().join("\n")
    };
    let (scripts, words): (Vec<String>, _) =
        (scripts().into_iter().map(without_output).collect(), words("en"));
    let mut played = 0;
    for seed in 0..500 * from_env("FUZZ_FACTOR", 1) {
        let mut rng = search::Rng::new(seed, 0);
        let lines = scripts[rng.below(scripts.len() as u64) as usize].split_inclusive('\n');
        let lines = lines.filter(|line| !line.starts_with('#'));
        let mut pieces: Vec<&str> = lines.flat_map(|line| line.split_inclusive([' ', '=', '\n'])).collect();
        pieces = pieces
            .iter()
            .flat_map(|piece| {
                <[&str; 2]>::from(piece.split_at(piece.trim_end_matches([' ', '=', '\n']).len()))
            })
            .collect();
        for _ in 0..=rng.below(2) {
            let nth = 2 * rng.below(pieces.len() as u64 / 2) as usize;
            pieces[nth] = if rng.below(2) == 0 { rng.pick(&TOKENS) } else { rng.pick(&pieces) };
        }
        let text = pieces.concat();
        let play = || Script::read(&text).map(|script| (script.play(&words), script.checked_run())).is_ok();
        played +=
            u32::from(std::panic::catch_unwind(play).unwrap_or_else(|_| panic!("seed {seed}:\n{text}")));
    }
    assert!(played > 20, "only {played} scripts were valid");
}

#[test]
fn the_scripts_cover_every_wrong_rule() {
    let under: BTreeSet<String> = scripts()
        .iter()
        .flat_map(|(_, text)| text.lines().filter_map(|line| line.strip_prefix("under ")))
        .filter_map(|rule| Some(rule.split_whitespace().next()?.to_string()))
        .collect();
    // Scripts play clusters, and `web-state` only matters without one.
    let of_clusters = Rule::all_wrong().filter(|rule| !matches!(rule, Rule::WebState(_)));
    let all: BTreeSet<String> = of_clusters.map(|rule| rule.to_string().replace(':', "=")).collect();
    let missing: Vec<&String> = all.difference(&under).collect();
    assert!(missing.is_empty(), "no script has an `under` line for {missing:?}");
}

#[test]
fn the_page_learns_of_each_expectation_that_fails() {
    let text =
        "world seed=4\ntime-out server=A\nuntil A mark=1\nexpect A role=leader\nexpect B role=leader\n"
            .to_string();
    let FromWorker::Opened { failed_expectations, .. } = Driver::new().receive(ToWorker::open_file(text))
    else {
        panic!("the script opens")
    };
    assert!(
        matches!(&failed_expectations[..], [only] if only.contains("expect B role=leader")),
        "{failed_expectations:?}"
    );
}
