//! Checks determinism: the runs in `tests/hashes.json` must end with their recorded state hashes.
//! `end2end/specs/frame.spec.mjs` checks the same runs in a browser.

use driver::Driver;
use model::lesson::LessonId;
use model::time::Time;
use model::wire::{FromWorker, Start, ToWorker};
use serde::{Deserialize, Serialize};
use simulation::share::{self, SharedRun};
use simulation::sim::ENGINE;

use tests::{World, rule};

use tests::golden::{IF_ON_PURPOSE, difference};

/// One run of `tests/hashes.json`.
#[derive(Serialize, Deserialize)]
struct KnownRun {
    name: String,
    /// `cargo run -p replay -- <share>` prints the run.
    share: String,
    /// The hash of the final state.
    hash: String,
}

impl KnownRun {
    fn start(&self) -> Start {
        share::decode(&self.share).expect("a run as from Share").start
    }
}

fn known() -> Vec<KnownRun> {
    serde_json::from_str(include_str!("../hashes.json")).expect("hashes.json has known runs")
}

/// The last run is the counterexample that the rulebook's hunt finds. `end2end/specs/rulebook.spec.mjs`
/// expects the same run.
#[test]
fn the_known_runs_are_up_to_date() {
    let mut runs = known();
    assert_eq!(runs.len(), 15);
    runs[14].share = found_without_saved_replies();
    for run in &mut runs {
        run.hash = World::start(run.start()).hash();
    }
    let text = serde_json::to_string_pretty(&runs).expect("plain data") + "\n";
    let why = "A known run comes out differently, which needs a new `ENGINE` (docs/architecture.md).";
    assert_eq!(difference("tests/hashes.json", &text), None, "{why} {IF_ON_PURPOSE}");
}

/// Guards against a hash that ignores the state, and against runs whose commands are all refused.
#[test]
fn known_runs_differ_and_none_of_their_commands_is_refused() {
    let runs = known();
    let mut hashes: Vec<&str> = runs.iter().map(|run| run.hash.as_str()).collect();
    hashes.sort_unstable();
    hashes.dedup();
    assert_eq!(hashes.len(), runs.len());
    for run in &runs {
        let Start { commands, at, .. } = run.start();
        let mut world = World::start(Start { commands: Vec::new(), at: Time::ZERO, ..run.start() });
        for timed in commands {
            world.ask(ToWorker::Seek { at: timed.at });
            world.act(timed.command);
        }
        world.ask(ToWorker::Seek { at });
        assert_eq!(world.hash(), run.hash, "{}: playing the commands one by one", run.name);
    }
}

/// Runs the same hunt as the rulebook when "another sword" is chosen.
fn found_without_saved_replies() -> String {
    let rules = vec![rule("dedupe:off")];
    let mut driver = Driver::new();
    let mut request = ToWorker::Hunt(Start { seed: LessonId::SEED, rules, ..Start::default() });
    loop {
        let FromWorker::HuntStatus(status) = driver.receive(request) else {
            panic!("Hunt is answered by Hunted")
        };
        match status.counterexample {
            Some(counterexample) if counterexample.is_minimal => {
                let shared = SharedRun { engine: ENGINE, start: counterexample.start };
                return share::encode(&shared).expect("it fits into a link");
            }
            _ => request = ToWorker::ContinueHunt,
        }
    }
}
