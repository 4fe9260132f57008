//! Prints the report on traces or logs: the servers' names, the leader changes, gaps and starts, and each
//! violation. Lines begin with `file:line:` as in a compiler's messages, so that editors can jump there.

use anyhow::Result;

use model::frame::Verdict;
use model::frame::recording::{Finding, LeaderChange, LocalizedText, SourceLine};
use model::words::{Words, plain};
use recording::Recording;

use crate::english_texts::english;
use crate::report_lines::{line_text, verdicts};
use crate::{Outcome, print};

pub fn print_recording(recording: &Recording) -> Result<Outcome> {
    let words = english()?.with_recording_overrides();
    let lines =
        |texts: &[LocalizedText]| texts.iter().map(|text| fill(text, &words) + "\n").collect::<String>();
    let (remarks, leader_changes, findings) =
        (recording.run_remarks(), recording.leader_changes(), recording.findings());
    let of_run = |nth: usize, what: String| match findings.len() {
        1 => what,
        _ => words
            .fill("recording.run", &[("number".into(), plain(nth + 1)), ("what".into(), plain(what))].into()),
    };
    // The runs of a test suite usually have the same servers, which are then named once.
    let is_uniform = findings.len() == 1
        || leader_changes.iter().all(Vec::is_empty) && remarks.iter().all(|of_run| *of_run == remarks[0]);
    let mut report =
        if is_uniform { lines(&remarks[0]) } else { String::new() } + &lines(recording.file_remarks());
    for (nth, (changes, findings)) in leader_changes.iter().zip(findings).enumerate() {
        if !is_uniform {
            report += &format!("\n{}", of_run(nth, lines(&remarks[nth])));
        } else if !changes.is_empty() {
            report += "\n";
        }
        report.extend(changes.iter().map(|change| change_text(change, &words)));
        for finding in findings {
            report += &format!("\n{}\n", of_run(nth, finding_text(finding, &words)));
            report
                .extend(finding.proof.iter().map(|proof| position(proof) + &line_text(&proof.event, &words)));
        }
    }
    let promises = recording.promises();
    let is_broken = promises.iter().any(|promise| promise.verdict == Verdict::Broken);
    // Lines that contradict each other support no verdict.
    if !findings.iter().flatten().any(|finding| finding.is_contradiction) {
        report += &format!("\n{}", verdicts(&promises, "recording.promise", &words));
    }
    print(&report, if is_broken { Outcome::Broken } else { Outcome::Kept })
}

fn fill(text: &LocalizedText, words: &Words) -> String {
    words.fill(&text.text, &text.args)
}

fn sentences(first: &LocalizedText, second: Option<&LocalizedText>, words: &Words) -> String {
    std::iter::once(first).chain(second).map(|text| fill(text, words)).collect::<Vec<_>>().join(" ")
}

fn position(line: &SourceLine) -> String {
    format!("{}:{}: ", line.file, line.number)
}

fn change_text(change: &LeaderChange, words: &Words) -> String {
    let position = change.proof.last().map(position).unwrap_or_default();
    let mark =
        if change.is_long { format!("  ◀ {}", words.text("recording.gap.long")) } else { String::new() };
    format!("{position}{}{mark}\n", sentences(&change.message, change.detail.as_ref(), words))
}

fn finding_text(finding: &Finding, words: &Words) -> String {
    sentences(&finding.message, finding.cause.as_ref(), words)
}
