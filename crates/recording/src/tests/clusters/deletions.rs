//! Deletes lines at random, cuts the files at any byte, and judges the report on the rest.
//! `ALL=1` runs 1,000 cases.

use super::judge::false_statements;
use super::truth::{Cluster, Logs, clusters, files};
use crate::Recording;
use crate::tests::fuzz::Rng;
use crate::tests::reports::english;

/// So many whole lines are kept beside a line that is cut. More would take too long.
const AROUND_CUT: usize = 8;

fn delete_lines(log: &str, rng: &mut Rng) -> String {
    let mut lines: Vec<&str> = log.split_inclusive('\n').collect();
    let count = lines.len();
    match rng.below(5) {
        0 => {
            let percent = 1 + rng.below(70);
            lines.retain(|_| rng.below(100) >= percent);
        }
        1 => {
            for _ in 0..=rng.below(3) {
                let first = rng.below(lines.len());
                lines.drain(first..first + rng.below(lines.len() - first));
            }
        }
        2 => lines.truncate(rng.below(count)),
        3 => _ = lines.drain(..rng.below(count)),
        _ => {}
    }
    lines.concat()
}

/// Keeps the lines that have any of up to three words, as `grep -iE` does, or else those that have none.
fn grep(logs: &mut Logs, rng: &mut Rng) {
    let text = logs.values().map(|log| log.to_lowercase()).collect::<String>();
    let words: Vec<&str> = text.split(|it: char| !it.is_alphabetic()).filter(|word| word.len() > 2).collect();
    let chosen: Vec<&str> = (0..=rng.below(3)).map(|_| words[rng.below(words.len())]).collect();
    let is_inverted = rng.below(5) == 0;
    for log in logs.values_mut() {
        let is_kept =
            |line: &&str| chosen.iter().any(|word| line.to_lowercase().contains(word)) != is_inverted;
        *log = log.split_inclusive('\n').filter(is_kept).collect();
    }
}

/// Keeps the bytes before or after a position, as `head -c` and `tail -c` do.
fn cut(log: &mut String, rng: &mut Rng) {
    let position = log.floor_char_boundary(rng.below(log.len()));
    match rng.below(3) {
        0 => log.truncate(position),
        1 => _ = log.drain(..position),
        _ => {}
    }
}

fn damaged_logs(cluster: &Cluster, rng: &mut Rng) -> Logs {
    let mut logs = cluster.logs.clone();
    for _ in 0..rng.below(logs.len() + 1).saturating_sub(1) {
        let server = logs.keys().nth(rng.below(logs.len())).unwrap().clone();
        logs.remove(&server);
    }
    let choice = rng.below(7);
    if choice <= 2 {
        logs.values_mut().for_each(|log| *log = delete_lines(log, rng));
    }
    if (2..=4).contains(&choice) {
        grep(&mut logs, rng);
    }
    if choice >= 4 {
        logs.values_mut().for_each(|log| cut(log, rng));
    }
    logs
}

#[test]
fn no_deletion_of_lines_and_no_cut_leads_to_a_false_statement() {
    let cases: u64 = if std::env::var_os("ALL").is_some() { 1_000 } else { 60 };
    let clusters = clusters();
    let (mut sentences, mut failures) = (0, Vec::new());
    for seed in 1..=cases {
        let cluster = &clusters[seed as usize % clusters.len()];
        let logs = damaged_logs(cluster, &mut Rng::new(seed));
        let found = match Recording::open(&files(&logs)) {
            Ok(recording) => {
                sentences += recording.run().report.len() as u64;
                false_statements(cluster, &logs, &recording)
            }
            Err(why) if ["no-states", "empty", "damaged"].iter().any(|it| why.text.ends_with(it)) => {
                Vec::new()
            }
            Err(why) => vec![english(&why)],
        };
        if !found.is_empty() {
            failures.push(format!("seed {seed}, {}:\n  {}", cluster.name, found.join("\n  ")));
        }
    }
    assert!(failures.is_empty(), "{} of {cases} fail:\n{}", failures.len(), failures.join("\n"));
    assert!(sentences > 3 * cases, "the reports are nearly empty");
}

/// A random cut rarely hits the few bytes of a time, a term or a name.
#[test]
fn no_cut_inside_a_line_leads_to_a_false_statement() {
    let (lines_apart, bytes_apart) = if std::env::var_os("ALL").is_some() { (11, 1) } else { (67, 7) };
    let mut failures = Vec::new();
    let mut damaged = 0;
    for cluster in clusters() {
        let lines: Vec<&str> = cluster.logs["n1"].split_inclusive('\n').collect();
        for nth in (AROUND_CUT..lines.len() - AROUND_CUT).step_by(lines_apart) {
            let before = lines[nth - AROUND_CUT..nth].concat();
            let after = lines[nth + 1..=nth + AROUND_CUT].concat();
            for (position, _) in lines[nth].char_indices().step_by(bytes_apart) {
                let (head, tail) = lines[nth].split_at(position);
                for log in [format!("{before}{head}"), format!("{tail}{after}")] {
                    let logs = Logs::from([("n1".to_string(), log)]);
                    let Ok(recording) = Recording::open(&files(&logs)) else { continue };
                    damaged +=
                        recording.file_remarks().iter().filter(|it| it.text.ends_with("damaged")).count();
                    let found = false_statements(&cluster, &logs, &recording);
                    failures.extend(found.iter().map(|it| format!("{}, {head}✂{tail}  {it}", cluster.name)));
                }
            }
        }
    }
    assert!(failures.is_empty(), "{} fail:\n{}", failures.len(), failures.join("\n"));
    assert!(damaged > 0, "no cut has hit a line about elections");
}
