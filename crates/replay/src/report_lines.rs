//! Formats the lines that the reports of runs and of recordings share: events and verdicts.

use model::clause::Clause;
use model::frame::{Line, Promise, Verdict};
use model::words::{Words, plain};
use scene::text::concepts::Concept;
use scene::text::promises::{not_checked_text, violation};

pub fn line_text(line: &Line, words: &Words) -> String {
    format!("{} {}\n", line.at, words.fill(&line.text, &line.args))
}

/// Says whether safety or liveness is violated, and then what has happened.
pub fn violation_lines(clause: Clause, words: &Words) -> String {
    let text = violation(clause, words);
    format!("{}\n{} {}\n", text.classification, text.headline, text.detail)
}

/// Formats the verdict on each promise. `texts` is the prefix of the promises' text keys. Promises
/// that a recording cannot show share one line.
pub fn verdicts(promises: &[Promise], texts: &str, words: &Words) -> String {
    let verdict = |promise: &Promise| {
        let key = format!("{texts}.{}", promise.name);
        let text = format!("{} – {}", words.text(&key), Concept::of_promise(promise.name).label(words));
        match (promise.verdict, promise.broken_at) {
            _ if let Some(why) = promise.not_checked => {
                format!("-        {text} ({})\n", not_checked_text(why, words))
            }
            (Verdict::Kept, _) => format!("kept     {text}\n"),
            (Verdict::Waiting, _) => format!("waiting  {text}\n"),
            (Verdict::NotVisible, _) => String::new(),
            (Verdict::Broken, at) => {
                let at = at.map(|at| format!(" (at {at})")).unwrap_or_default();
                format!("broken   {text}{at}\n")
            }
        }
    };
    let unseen = promises.iter().filter(|promise| promise.verdict == Verdict::NotVisible).count();
    let unseen = (unseen > 0)
        .then(|| words.fill("recording.not-visible", &[("count".into(), plain(unseen))].into()) + "\n");
    promises.iter().map(verdict).chain(unseen).collect()
}
