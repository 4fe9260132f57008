//! Golden scripts: each file in `tests/scripts` plays one scenario. Each block of commands is followed
//! by its event list, as the page shows it. `docs/scripts.md` explains the language.
//!
//! `cargo xtask update` regenerates the event lists, but the `expect` lines must still hold.
//!
//! An `under` line replays the script with one wrong rule and shows what goes wrong. Together, the
//! scripts must cover every wrong rule.

use std::collections::BTreeSet;
use std::fs;

use model::rules::{Rule, Rules};
use model::time::{Span, Time};
use model::wire::{FromWorker, Start, ToWorker};
use simulation::driver::Driver;
use simulation::hunt;
use simulation::script::{self, Script};
use simulation::share::SharedRun;
use simulation::sim::ENGINE;
use tests::{sample_size, words};

use crate::golden::{IF_ON_PURPOSE, difference};

/// The name and text of every script.
fn scripts() -> Vec<(String, String)> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/scripts");
    let files = fs::read_dir(folder).expect("the folder of the scripts");
    let mut files: Vec<(String, String)> = files
        .map(|file| file.expect("a readable folder"))
        .filter(|file| file.path().extension().is_some_and(|extension| extension == "txt"))
        .map(|file| (file.file_name(), fs::read_to_string(file.path()).expect("a script is text")))
        .map(|(name, text)| (name.to_string_lossy().into_owned(), text))
        .collect();
    files.sort();
    files
}

#[test]
fn the_scripts_are_up_to_date() {
    let only = std::env::var("SCRIPT").unwrap_or_default();
    let (words, mut failed) = (words("en"), Vec::new());
    for (name, text) in scripts().into_iter().filter(|(name, _)| name.contains(&only)) {
        let script = Script::read(&text).unwrap_or_else(|why| panic!("{name}: {why}"));
        let played = script.play(&words);
        failed.extend(played.failures.iter().map(|failure| format!("{name}: {failure}")));
        failed.extend(difference(&format!("tests/scripts/{name}"), &played.text));
    }
    assert!(failed.is_empty(), "{}\n{IF_ON_PURPOSE}", failed.join("\n"));
}

#[test]
fn the_examples_in_the_docs_play_as_written() {
    let page = include_str!("../../docs/scripts.md");
    let examples: Vec<&str> = page.split("```").filter_map(|part| part.strip_prefix("text\n")).collect();
    assert_eq!(examples.len(), 5);
    for example in examples {
        let played = Script::read(example).expect("it makes sense").play(&words("en"));
        assert_eq!(played.text, example);
        assert_eq!(played.failures, Vec::<String>::new());
    }
}

#[test]
fn a_run_that_is_written_as_a_script_can_be_read_again() {
    for seed in 0..sample_size(50, 200) {
        let played = hunt::run(seed, 400, Rules::default());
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
    let mut open = |text: &str| match driver.receive(ToWorker::OpenFile { text: text.to_string() }) {
        FromWorker::FileError(why) => why,
        other => panic!("{other:?}"),
    };
    assert_eq!(open("world\ncrash\n"), "line 2: `server` is missing");
    assert_eq!(open("world\npass ms=3600000\npass ms=1\n"), "here, a run may last one simulated hour");
    assert_eq!(driver.receive(ToWorker::State), before);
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
