//! Judges one function with a hunt, in a cluster that makes all other decisions correctly.

use driver::counterexample::{blame, explain, reasons, verdict};
use model::decisions::Decision;
use model::promise::PromiseId;
use model::rules::{Rule, Rules, WRITTEN};
use model::wire::Reason;
use model::words::Args;
use scene::editor::tasks::Task;
use scene::text::promises;
use search::Shrunk;
use serde::{Deserialize, Serialize};
use simulation::share;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    Passes,
    Fails {
        /// What went wrong and, if a customer only had to wait, what was slower and why.
        sentences: Vec<Reason>,
        /// The share string of the shrunk counterexample.
        run: String,
        fits_link: bool,
    },
}

/// `source` is one of [`Class::sources`](crate::Class::sources).
pub fn judge(source: &str) -> Verdict {
    let rules: Rules = Rule::read_from(WRITTEN, source).into_iter().collect();
    let Some(found) = verdict(rules) else { return Verdict::Passes };
    let is_defined =
        |decision: &Decision| rules.written.and_then(|code| code.source(*decision as usize)).is_some();
    let specific = Decision::ALL
        .into_iter()
        .find(is_defined)
        .and_then(|decision| Task::of(decision).specific_verdict(found.promise));
    let key = specific.map_or_else(|| format!("violation.{}", found.promise), str::to_string);
    let mut sentences = vec![Reason { key, args: Args::new() }];
    if specific.is_none() {
        let is_slower = found.promise == PromiseId::WaitsLonger;
        sentences.extend(if is_slower { explain(&found) } else { reasons(&found, blame(&found).as_ref()) });
    }
    if found.promise != PromiseId::WaitsLonger {
        sentences.push(promises::verdict(found.promise));
    }
    let link = found.link().or_else(|| link_without_comments(&found, source));
    Verdict::Fails { sentences, fits_link: link.is_some(), run: link.unwrap_or_else(|| found.file()) }
}

/// Shortens a run that is too long for a link by removing the comment lines from its code.
fn link_without_comments(found: &Shrunk, source: &str) -> Option<String> {
    let is_comment = |line: &str| line.trim_start().starts_with('#') || line.trim_start().starts_with("//");
    // A line that looks like a comment could close a block comment.
    let lines: Vec<&str> = source.lines().filter(|line| !is_comment(line) || line.contains("*/")).collect();
    let mut shared = share::open(&found.file()).ok()?;
    *shared.start.rules.iter_mut().find(|rule| matches!(rule, Rule::Written(_)))? =
        Rule::compile_user_code(&lines.join("\n")).ok()?;
    share::encode(&shared)
}
