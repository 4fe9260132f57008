//! Tests the answers for pictures of our own, for large ones, and for the logs of simulated runs.

use model::command::Command;
use model::ids::Index;
use model::rules::Rules;
use search::Rng;
use solver::sentences::Sentences;
use solver::{Log, Picture, Term, Verdict};
use tests::{sample_size, words};

use crate::brute_force::check_history;

fn answer(text: &str) -> String {
    let (picture, words) = (&Picture::read(text).unwrap(), &words("en"));
    let (sentences, verdict) = (Sentences { picture, words }, picture.verdict());
    if let Verdict::Possible(rounds) = &verdict {
        check_history(picture, rounds);
    }
    sentences.answers(&verdict).replace("\n  ", "\n").trim_end().to_string()
}

#[test]
fn each_flaw_has_its_reason() {
    for (text, expected) in [
        ("1 _ 2 / 1 / 1", "A has no entry at index 2"),
        ("1 / 2 2 1 / 1", "In B’s log, the term falls from 2 to 1 at index 3."),
        ("1 3 / 2 3 / ?", "A, B share entry 2 of term 3, but differ at index 1."),
        ("1 3 / 3 / ?", "Term 3 begins at index 2 on A and at index 1 on B."),
        ("1 4 leader 3 / 1 / 1", "A leads term 3, but its entry 2 is from a later term."),
        ("2 leader 2 / 2 2 / ?", "B has entry 2 of term 2, but that term’s leader A does not."),
        ("1 1 / 1 2 / 1 4", "the log [1]. By then, [1 1], [1 2] existed on 2 different servers"),
        ("1 1 / 1 2 / 1 leader 3", "The leader of term 3 was elected with the log [1]."),
    ] {
        let answer = answer(text);
        assert!(answer.starts_with("Impossible.") && answer.contains(expected), "{text}: {answer}");
    }
}

#[test]
fn logs_without_a_history_or_a_proof_are_not_called_impossible() {
    assert!(answer("1 / 1 / 2 2 / 2 3").starts_with("No history found up to term 6."));
}

#[test]
fn a_leader_that_left_no_entry_is_pointed_out_only_if_it_is_needed() {
    assert!(answer("1 1 / 1 1 / 1 2").contains("left no entry, here in term 3"));
    for text in ["1 1 / 1 / 1 2", "1 / 1 5 / 1 5", "1 leader 4 / 1 / ?", "1 1 leader 1 / 1 2 / 1 2"] {
        assert!(answer(text).starts_with("Possible.") && !answer(text).contains("left no entry"), "{text}");
    }
}

#[test]
fn a_longer_log_loses_and_a_server_that_is_down_does_not_vote() {
    let answer = answer("1 1 1 1 / 1 2 / 1 2 down");
    assert!(
        answer.contains(
            "A: no, only A would vote for it.\nB: yes, with the votes of A, B.\nC: no, it is down."
        ),
        "{answer}"
    );
    assert!(answer.contains("Safe: 1 (term 1), 2 (term 2).\nCertainly lost: 2–4 (term 1)."), "{answer}");
}

/// Only A, B and C can win now, and all have entry 2 of term 1. But A can cut C back and crash, and then D
/// wins.
#[test]
fn an_entry_that_all_of_todays_winners_have_may_still_be_lost() {
    assert!(answer("1 1 2 5 / 1 1 4 / 1 1 4 / 1 3 / 1").contains(
        "is on 3 of 5 servers, but D lacks it and could still become leader. D gets the votes once"
    ));
    assert!(
        answer("1 1 2 5 / 1 1 4 / 1 1 4 / 1 3 / 1")
            .contains("Safe: 1 (term 1).\nMay still be lost: 2 (term 1)")
    );
}

#[test]
fn each_answer_comes_with_its_reason_and_its_assumption() {
    for (text, expected) in [
        ("1 2 4 leader 4 / 1 2 / 1 2 / 1 / 1", "Safe unless an unseen leader is in office: 2 (term 2)."),
        ("1 leader 3 / 1 2 4 / 1 2", "A: yes, with the votes of A, C, once it has appended"),
        ("1 leader 3 / 1 2 4 / 1 2", "Entry 2 of term 2 is on 2 of 3 servers, but A lacks it"),
        ("1 leader 3 down / 1 2 4 / 1 2", "Safe: 1 (term 1), 2 (term 2)."),
        ("1 1 3 / 1 1 3 / 1 1 3 / 1 4 / 2", "Entry 1 of term 1 is on 4 of 5 servers, but E lacks it"),
        ("1 2 4 leader 4 / 1 2 4 / 1 2 4 / 1 / 1 3", "no majority is possible without one of A, B, C"),
        ("1 2 4 leader 4 / 1 2 / 1 2 / 1 / 1 3", "Term 3: E wins with the votes of C, D, E"),
        ("1 1 / 1 1 / 1", "Term 1 is assumed to be the newest"),
        ("1 leader 2 / 1 1 / 1 1", "Not while term 2 is the newest. B, C would refuse to vote for A"),
    ] {
        assert!(answer(text).contains(expected), "{text}: {}", answer(text));
    }
}

/// The logs after random rounds.
pub(crate) fn random_logs(seed: u32, servers: usize, terms: Term, entries_max: usize) -> Vec<Log> {
    let (mut rng, mut logs) = (Rng::new(seed, 0), vec![Log::new(); servers]);
    for term in 1..=terms {
        logs.sort_by_key(|log| (log.last().copied(), log.len()));
        let leader = servers - 1 - rng.below(servers.div_ceil(2) as u64) as usize;
        let length = entries_max.min(logs[leader].len() + rng.below(4) as usize);
        logs[leader].resize(length, term);
        for server in 0..servers {
            let sent = logs[leader][..length.saturating_sub(rng.below(3) as usize)].to_vec();
            if rng.below(3) == 0 && !logs[server].starts_with(&sent) {
                logs[server] = sent;
            }
        }
    }
    logs
}

#[test]
fn a_history_is_found_for_random_pictures_up_to_the_limits() {
    for seed in 0..sample_size(300, 20_000) {
        let picture = Picture::of(&random_logs(seed, 3 + seed as usize % 7, 1 + (seed % 20) as Term, 30));
        let Verdict::Possible(rounds) = picture.verdict() else {
            panic!("seed {seed}: {:?}", picture.verdict())
        };
        check_history(&picture, &rounds);
        assert!(solver::future::Future::of(&picture, &rounds).is_some(), "seed {seed}");
    }
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_logs_of_simulated_runs_are_never_called_impossible() {
    let changes_members = |command: &Command| {
        matches!(command, Command::AddServer | Command::RemoveServer { .. } | Command::ReplaceServer { .. })
    };
    let pictures = (0..).filter_map(|seed| {
        let run = search::run(seed, 600, Rules::default());
        // The cluster heals at the end, so look at it earlier, and before its members change.
        let commands = &run.plan.commands;
        let until = commands
            .iter()
            .find(|timed| changes_members(&timed.command))
            .or(commands.get(commands.len() * 2 / 3))?
            .at;
        let (mut sim, mut logs) = (run.plan.sim(), Vec::new());
        search::play(&mut sim, commands, until, |sim, event| {
            let terms = |(_, node): (_, &raft::Node)| {
                let (log, last) = (node.log(), node.log().last().index.0);
                (1..=last)
                    .map(|index| Some(log.get(Index(index))?.id.term.0 as Term))
                    .collect::<Option<Log>>()
            };
            let now: Option<Vec<Log>> = sim.nodes().map(terms).collect();
            let fits = |now: &Vec<Log>| {
                now.len() == sim.servers().count() && now.iter().all(|log| log.len() <= solver::ENTRIES_MAX)
            };
            if let Some(now) = now.filter(|now| fits(now) && event.at < until && logs.last() != Some(now)) {
                logs.push(now);
            }
            None::<()>
        });
        Some((seed, logs)).filter(|(_, logs)| logs.len() > 1 && logs[0].len() >= 3)
    });
    for (seed, states) in pictures.take(sample_size(200, 1_000)) {
        for logs in states {
            assert!(!matches!(Picture::of(&logs).verdict(), Verdict::Impossible(_)), "seed {seed}: {logs:?}");
        }
    }
}
