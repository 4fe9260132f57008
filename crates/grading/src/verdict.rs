//! Judges one function with a hunt, in a cluster that makes all other decisions correctly.

use driver::counterexample::{Judgment, blame, explain, reasons, verdict};
use model::clause::Clause;
use model::promise::PromiseId;
use model::rules::{Rule, Rules, WRITTEN};
use model::wire::Reason;
use search::Shrunk;
use serde::{Deserialize, Serialize};
use simulation::share;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    Passes {
        abandoned_runs: u32,
    },
    Fails {
        clause: Clause,
        /// For a delay or an outage: which result was late, and why.
        reasons: Vec<Reason>,
        /// The share string of the shrunk counterexample.
        run: String,
        fits_link: bool,
    },
}

/// `source` is one of [`Class::sources`](crate::Class::sources).
pub fn judge(source: &str) -> Verdict {
    let rules: Rules = Rule::read_from(WRITTEN, source).into_iter().collect();
    let Judgment { counterexample, abandoned_runs } = verdict(rules);
    let Some(found) = counterexample else { return Verdict::Passes { abandoned_runs } };
    let clause = found.clause().expect("a counterexample breaks its promise");
    let reasons = match found.promise {
        PromiseId::WaitsLonger => explain(&found),
        _ => reasons(&found, blame(&found).as_ref()),
    };
    let link = found.link().or_else(|| link_without_comments(&found, source));
    Verdict::Fails { clause, reasons, fits_link: link.is_some(), run: link.unwrap_or_else(|| found.file()) }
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
