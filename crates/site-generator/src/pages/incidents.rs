//! Generates the "It really happened" page, which lists playable real-world incidents and common Raft
//! implementation bugs. Each bug also gets its own page, which links to a run in the rulebook that
//! reproduces it.

use anyhow::{Result, bail};
use maud::{Html, html};
use model::lesson::LessonId;
use model::words::Words;

use crate::lesson_table::{Illustration, ROWS, row};
use crate::routes::{BUGS, Bug};
use crate::stills;

/// The page's content: a card for each incident, and a link for each bug.
pub(super) fn cards(words: &Words) -> Html {
    let incidents = ROWS.iter().map(|row| row.id).filter(|id| LessonId::INCIDENTS.contains(id));
    html! {
        ul.incidents { @for id in incidents { (card(id, words)) } }
        h2 #bugs { (words.text("happened.bugs")) }
        p { (words.text("happened.bugs-how")) }
        ul.symptoms {
            @for Bug { id, .. } in BUGS.iter() {
                li { a href={ "../" (id) "/" } { (words.text(&format!("{id}.link"))) } }
            }
        }
    }
}

/// The still picture of an incident, for the card of its question on the lecturers' page.
pub(super) fn picture(id: LessonId, words: &Words) -> Result<Html> {
    let Illustration::Still(time) = row(id).illustration else { bail!("{id} is no incident") };
    stills::of_incident(id, time, words)
}

fn card(id: LessonId, words: &Words) -> Html {
    let text = |part: &str| words.text(&format!("{id}.{part}"));
    let source = words.get(&format!("{id}.source"));
    html! {
        li {
            h2 { (text("system")) " " small { (text("year")) } }
            a href={ "../" (id) "/" } { (text("link")) }
            p { (text("description")) @if let Some(source) = source { " (" (source) ")" } }
        }
    }
}

pub(super) fn bug_page(bug: &Bug, words: &Words) -> Html {
    let text = |part: &str| words.text(&format!("{}.{part}", bug.id));
    let part = |name| html! { h2 { (words.text(&format!("happened.{name}"))) } (with_code(text(name))) };
    let run = format!("../rulebook/?rule={}&seed={}&find=1&cause=1", bug.rule, bug.seed);
    html! {
        p { a.big href=(run) { (words.text("happened.watch")) } }
        (part("missed"))
        p class="where" { (text("where")) }
        (part("log"))
        (part("fix"))
        p { a href="../happened/#bugs" { (words.text("happened.others")) } }
    }
}

/// A paragraph in which text between backticks becomes `<code>`.
fn with_code(text: &str) -> Html {
    let segments = text.split('`').enumerate();
    html! { p { @for (nth, text) in segments { @if nth % 2 == 1 { code { (text) } } @else { (text) } } } }
}

#[cfg(test)]
mod tests {
    use super::*;
    use driver::{Driver, counterexample};
    use model::wire::{Counterexample, Start, ToWorker};
    use recording::{File, Recording};

    /// Exports a counterexample as a trace file and opens it as a recording.
    fn to_recording(found: &Counterexample) -> Recording {
        let mut driver = Driver::new();
        driver.receive(ToWorker::Load(Start { at: found.at, ..found.start.clone() }));
        let file = File { name: "raft.ndjson".to_string(), bytes: driver.export_trace().into_bytes() };
        Recording::open(&[file]).expect("a run that was just written")
    }

    /// The page uses the same seeds, so it finds the same runs. For some of the bugs, the analysis of
    /// the run's trace file also links to the bug's page.
    #[test]
    #[ignore = "slow; `cargo xtask test --full` runs it"]
    fn each_bug_breaks_the_promise_that_its_page_is_about() {
        let mut named = Vec::new();
        for bug in BUGS {
            let mut hunt =
                counterexample::hunt(&Start { seed: bug.seed, rules: vec![bug.rule], ..Start::default() });
            let found = std::iter::repeat_with(|| hunt.advance()).find_map(|status| {
                assert!(status.runs < 20_000, "{}: nothing found", bug.id);
                status.counterexample.filter(|counterexample| counterexample.is_minimal)
            });
            let found = found.expect("an endless search");
            assert_eq!(found.clause.promise(), bug.breaks, "{}", bug.id);
            let recording = to_recording(&found);
            let page = recording.findings()[0].first().and_then(|finding| finding.page.clone());
            named.extend((page.as_deref() == Some(bug.id)).then_some(bug.id));
        }
        let by_file = [
            "two-leaders-in-one-term",
            "old-leader-keeps-leading-after-a-partition",
            "new-leader-is-missing-committed-entries",
            "committed-entries-disappear-after-a-restart",
            "servers-apply-different-commands-at-one-index",
        ];
        assert_eq!(named, by_file);
    }
}
