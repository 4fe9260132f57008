//! Judges one function with a hunt, in a cluster that makes all other decisions correctly.

use model::decisions::Decision;
use model::rules::{Rule, Rules, WRITTEN};
use model::wire::Start;
use model::words::Args;
use scene::editor::tasks::Task;
use serde::{Deserialize, Serialize};
use simulation::hunt::{Hunt, Progress, Shrunk};
use simulation::share;

/// A function passes if it breaks no promise in this many runs, which takes about a second.
pub const RUNS: u32 = 5_000;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    Passes,
    Fails {
        /// The key and arguments of the text that describes the failure.
        text: String,
        args: Args,
        /// The share string of the shrunk counterexample.
        run: String,
        fits_link: bool,
    },
}

/// `source` is one of [`Class::sources`](crate::Class::sources).
pub fn judge(source: &str) -> Verdict {
    let rules: Rules = Rule::read_from(WRITTEN, source).into_iter().collect();
    let program = rules.written.expect("the class's sources compile");
    let (_, decision) = Decision::ALL
        .into_iter()
        .enumerate()
        .find(|(nth, _)| program.source(*nth).is_some())
        .expect("each source is a function");
    let mut hunt = Hunt::of(&Start { seed: 1, rules: rules.wrong(), ..Start::default() });
    while hunt.runs() < RUNS {
        if let Progress::Done(found) = hunt.step() {
            let specific = Task::of(decision).specific_verdict(found.promise);
            let text = specific.map_or_else(|| format!("disaster.{}", found.promise), str::to_string);
            let link = found.link().or_else(|| link_without_comments(&found, source));
            let fits_link = link.is_some();
            return Verdict::Fails {
                text,
                args: Args::new(),
                run: link.unwrap_or_else(|| found.file()),
                fits_link,
            };
        }
    }
    Verdict::Passes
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
