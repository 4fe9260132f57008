//! Exports the timeline of a run as text for other tools: a Mermaid sequence diagram, or a log with
//! vector clocks for ShiViz. Both the page and `replay` offer these formats.

use model::frame::EventKind;
use model::time::Time;
use model::timeline::{Message, Timeline};
use model::words::Words;

use super::contents::ListedStep;
use super::messages::message_name;
use crate::text::labels;

/// Mermaid refuses longer texts, and a diagram cannot raise the limit itself.
pub const MERMAID_MAX: usize = 50_000;

/// The first line is the regular expression that parses the two lines of each event. The second is the delimiter
/// between executions, which is empty here.
const SHIVIZ_HEADER: &str = "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})\n\n";

/// An arrow or a note of a Mermaid diagram.
struct Statement {
    at: Time,
    /// The index of the step to which it belongs, which orders the statements of one instant.
    step: usize,
    text: String,
}

/// The timeline as a Mermaid sequence diagram.
pub fn mermaid(timeline: &Timeline, words: &Words) -> String {
    let mut statements = Vec::new();
    for message in &timeline.messages {
        if timeline.shows(message) {
            statements.push(mermaid_arrow(timeline, message, words));
        }
    }
    for listed in ListedStep::all(timeline) {
        // Arrivals get no note, because the arrow already shows them.
        if listed.line.kind != EventKind::Arrives {
            statements.push(mermaid_note(listed, words));
        }
    }
    // The sort is stable, so each arrow stays before the note of the step that it caused.
    statements.sort_by_key(|statement| (statement.at, statement.step));

    let mut diagram = String::from("sequenceDiagram\n");
    for (lane, endpoint) in timeline.lanes.iter().enumerate() {
        let name = escape_mermaid(&labels::place(*endpoint, words));
        diagram += &format!("  participant P{lane} as {name}\n");
    }
    for statement in statements {
        diagram += &format!("  {}\n", statement.text);
    }
    diagram
}

fn mermaid_arrow(timeline: &Timeline, message: &Message, words: &Words) -> Statement {
    let from = timeline.steps[message.from].lane;
    let arrow = if message.is_lost { "-x" } else { "->>" };
    let name = escape_mermaid(message_name(message, words));
    Statement {
        at: message.ends,
        // A message that has caused no step comes last.
        step: message.caused.unwrap_or(usize::MAX),
        text: format!("P{from}{arrow}P{}: {} {name}", message.to, message.ends),
    }
}

fn mermaid_note(listed: ListedStep, words: &Words) -> Statement {
    let note = escape_mermaid(&describe(listed, words));
    Statement {
        at: listed.step.at,
        step: listed.index,
        text: format!("Note over P{}: {note}", listed.step.lane),
    }
}

/// Escapes text for Mermaid, where `;` ends a line and `#` starts a character code.
fn escape_mermaid(text: &str) -> String {
    let mut escaped = String::new();
    for character in text.chars() {
        match character {
            '#' | ';' => escaped += &format!("#{};", u32::from(character)),
            _ => escaped.push(character),
        }
    }
    escaped
}

/// The timeline as a ShiViz log. Each event has a line with its text, and one with its host and its vector clock.
pub fn shiviz(timeline: &Timeline, words: &Words) -> String {
    let hosts: Vec<String> =
        timeline.lanes.iter().map(|endpoint| labels::place(*endpoint, words).replace(' ', "-")).collect();

    // The history's clocks count all steps, but those of the log may count only the exported ones. To convert them,
    // collect the values that each lane's own clock has at its exported steps.
    let mut exported: Vec<Vec<u32>> = vec![Vec::new(); hosts.len()];
    for ListedStep { step, .. } in ListedStep::all(timeline) {
        exported[step.lane].push(step.vector_clock[step.lane]);
    }

    let mut log = String::from(SHIVIZ_HEADER);
    for listed in ListedStep::all(timeline) {
        let host = &hosts[listed.step.lane];
        let clock = shiviz_clock(&listed.step.vector_clock, &exported, &hosts);
        log += &format!("{}\n{host} {clock}\n", describe(listed, words));
    }
    log
}

/// A vector clock as JSON, such as `{"A":2,"B":1}`. It counts only the `exported` steps of each lane.
fn shiviz_clock(vector_clock: &[u32], exported: &[Vec<u32>], hosts: &[String]) -> String {
    let mut fields = Vec::new();
    for (lane, known) in vector_clock.iter().enumerate() {
        let count = exported[lane].partition_point(|value| value <= known);
        if count > 0 {
            fields.push(format!("{:?}:{count}", hosts[lane]));
        }
    }
    format!("{{{}}}", fields.join(","))
}

/// The time of a step, and its line of the event list.
fn describe(ListedStep { step, line, .. }: ListedStep, words: &Words) -> String {
    format!("{} {}", step.at, words.fill(&line.text, &line.args))
}
