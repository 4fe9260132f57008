//! Exports the timeline of a run as text for other tools: a Mermaid sequence diagram, or a log with
//! vector clocks for ShiViz. Both the page and `replay` offer these formats.

use model::frame::EventKind;
use model::timeline::{History, LaneStep};
use model::words::Words;

use super::message_name;
use crate::text::labels;

/// Mermaid refuses longer texts, and a diagram cannot raise the limit itself.
pub const MERMAID_MAX: usize = 50_000;

/// The timeline as a Mermaid sequence diagram.
pub fn mermaid(timeline: &History, words: &Words) -> String {
    let lanes = timeline.lanes.iter().enumerate();
    let actors = lanes.map(|(lane, endpoint)| {
        format!("  participant P{lane} as {}\n", escape_mermaid(&labels::place(*endpoint, words)))
    });
    // The sort key puts each message before the step that it caused.
    let messages = timeline.messages.iter().filter(|message| timeline.shows(message)).map(|message| {
        let arrow = if message.is_lost { "-x" } else { "->>" };
        let from = timeline.steps[message.from].lane;
        let (ends, text) = (message.ends, escape_mermaid(message_name(message, words)));
        let line = format!("  P{from}{arrow}P{}: {ends} {text}\n", message.to);
        ((message.ends, message.caused.unwrap_or(usize::MAX), 0), line)
    });
    // Arrivals get no note, because the arrow already shows them.
    let needs_note = |step: &LaneStep| step.line.as_ref().is_some_and(|line| line.kind != EventKind::Arrives);
    let steps =
        described_steps(timeline).filter(|(_, step, _)| needs_note(step)).map(|(index, step, text)| {
            ((step.at, index, 1), format!("  Note over P{}: {}\n", step.lane, escape_mermaid(&text(words))))
        });
    let mut lines: Vec<_> = messages.chain(steps).collect();
    lines.sort_by_key(|(order, _)| *order);
    let lines = lines.into_iter().map(|(_, line)| line);
    ["sequenceDiagram\n".to_string()].into_iter().chain(actors).chain(lines).collect()
}

/// Escapes text for Mermaid, where `;` ends a line and `#` starts a character code.
fn escape_mermaid(text: &str) -> String {
    let code = |character: char| match character {
        '#' | ';' => format!("#{};", u32::from(character)),
        _ => character.to_string(),
    };
    text.chars().map(code).collect()
}

/// The timeline as a ShiViz log. The first line is the regular expression that parses the two lines of
/// each event. The second is the delimiter between executions, which is empty here.
pub fn shiviz(timeline: &History, words: &Words) -> String {
    // Only events with a text are exported, so the clocks count only those.
    let mut listed: Vec<Vec<u32>> = vec![Vec::new(); timeline.lanes.len()];
    for step in timeline.steps.iter().filter(|step| step.line.is_some()) {
        listed[step.lane].push(step.vector_clock[step.lane]);
    }
    let host = |lane: usize| labels::place(timeline.lanes[lane], words).replace(' ', "-");
    let events = described_steps(timeline).map(|(_, step, text)| {
        let known = step
            .vector_clock
            .iter()
            .enumerate()
            .map(|(lane, known)| (lane, listed[lane].partition_point(|own| own <= known)));
        let known = known.filter(|(_, known)| *known > 0);
        let clock: Vec<String> = known.map(|(lane, known)| format!("{:?}:{known}", host(lane))).collect();
        format!("{}\n{} {{{}}}\n", text(words), host(step.lane), clock.join(","))
    });
    let expression = "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})\n\n".to_string();
    std::iter::once(expression).chain(events).collect()
}

/// The steps that have an event list line, each with its index and a function that formats its time and
/// text.
fn described_steps(
    timeline: &History,
) -> impl Iterator<Item = (usize, &LaneStep, impl Fn(&Words) -> String)> {
    let steps = timeline.steps.iter().enumerate();
    steps.filter_map(|(index, step)| {
        let line = step.line.as_ref()?;
        Some((index, step, move |words: &Words| {
            format!("{} {}", step.at, words.fill(&line.text, &line.args))
        }))
    })
}
