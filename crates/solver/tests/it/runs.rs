//! Plays the scripts of histories on the real servers.

use driver::script::Script;
use driver::slide;
use model::frame::Stride;
use model::time::Time;
use model::wire::Start;
use search::Rng;
use solver::{Log, Picture, Term, Verdict, script};
use tests::{World, sample_size, words};

use crate::verdicts::random_logs;

fn logs_in(frame: &model::frame::Frame) -> Vec<Log> {
    let terms = |server: &model::frame::Server| server.log.iter().map(|entry| entry.term as Term).collect();
    frame.servers.iter().map(terms).collect()
}

fn run(text: &str) -> Start {
    let words = words("en");
    let script = Script::read_solving(text, &|logs| script::of_text(logs, &words)).unwrap();
    assert_eq!(script.play(&words).failures, Vec::<String>::new(), "{text}");
    script.run()
}

/// Some pictures hide a log, have a server that is down, or name a leader.
fn random_picture(seed: u32) -> Picture {
    let (servers, mut rng) = (3 + seed as usize % 7, Rng::new(seed, 1));
    let mut picture = Picture::of(&random_logs(seed, servers, 1 + (seed % 11) as Term, 12));
    let server = rng.below(servers as u64) as usize;
    let last = picture.servers[server].log.iter().flatten().copied().max();
    match rng.below(6) {
        0 => picture.servers[server].log = None,
        1 => picture.servers[server].is_down = true,
        2 | 3 => picture.leader = last.map(|term| (server, term)),
        _ => {}
    }
    picture
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_run_of_a_history_ends_in_exactly_its_logs_and_breaks_no_promise() {
    let possible = (0..).map(random_picture).filter_map(|picture| match picture.verdict() {
        Verdict::Possible(rounds) if !rounds.is_empty() => Some((picture, rounds)),
        _ => None,
    });
    for (picture, rounds) in possible.take(sample_size(150, 1_000)) {
        let text = format!("logs {picture}");
        let frame = World::start(run(&text)).frame();
        assert_eq!(logs_in(&frame), rounds.last().unwrap().logs, "{text}");
        assert!(frame.promises.iter().all(|promise| promise.broken_at.is_none()), "{text}");
    }
}

#[test]
fn a_history_plays_a_term_per_step() {
    for logs in ["1 1 3 3 / 1 1 2 2 2 / 1 1 3 / 1 1 3 / 1 1", "1 1 / 1 1 / 1 2", "1 1 leader 1 / 1 7 / 1 7"] {
        let Verdict::Possible(rounds) = Picture::read(logs).unwrap().verdict() else { panic!("{logs}") };
        let start = Start { at: Time::ZERO, ..run(&format!("logs {logs}")) };
        let shown: Vec<_> =
            slide::pictures(&start, Stride::Term).skip(1).map(|frame| logs_in(&frame)).collect();
        assert_eq!(shown, rounds.into_iter().map(|round| round.logs).collect::<Vec<_>>());
    }
}

#[test]
fn a_sitting_leader_shows_its_no_op() {
    run("logs 1 leader 3 / 1 2 4 / 1 2\nexpect A role=leader log=1.3");
    run("logs 1 1 leader 4 / 1 / -\nexpect A role=leader log=1.1.4\nexpect C generation=4 last=0");
}

#[test]
fn a_script_goes_on_from_its_logs_and_keeps_its_line_numbers() {
    let words = words("en");
    let read = |text| Script::read_solving(text, &|logs| script::of_text(logs, &words));
    let played =
        read("logs 1 1 1 / 1 2 / 1 2\n---\n\ntime-out server=A\n(pass ms=100)\nexpect A role=leader\n")
            .unwrap()
            .play(&words);
    assert!(played.text.starts_with("logs 1 1 1 / 1 2 / 1 2\n---\n"), "{}", played.text);
    assert_eq!(played.failures, ["line 6: expect A role=leader: got role=candidate"]);
    let error = read("# Not so.\nlogs 2 1 / 1 / 1").err().unwrap();
    assert!(error.starts_with("line 2: Impossible. In A’s log"), "{error}");
}
