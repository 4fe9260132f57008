//! Keeps `docs/reference/` in sync with the code. Its tables of rules, promises and options are
//! generated here, and its table of events is checked for completeness.

use model::frame::EventKind;
use model::rules::{MEANINGS, Rule};
use model::words::grouped;
use simulation::promise::Promises;
use simulation::sim::Options;
use strum::VariantNames;
use tests::words;

use tests::golden::{IF_ON_PURPOSE, difference};

const RULES: &str = include_str!("../../docs/reference/rules.md");
const HOST_API: &str = include_str!("../../docs/reference/host-api.md");

/// Replaces the rows of the Markdown table with this header.
fn with_rows(text: &str, head: &str, rows: impl IntoIterator<Item = String>) -> String {
    let (before, table) = text.split_once(head).expect("the reference has this table");
    let line = table.lines().nth(1).expect("a line follows the head");
    let after = table.find("\n\n").map_or("", |end| &table[end..]);
    let rows: String = rows.into_iter().map(|row| format!("\n{row}")).collect();
    format!("{before}{head}\n{line}{rows}{after}")
}

#[test]
fn the_reference_is_up_to_date() {
    let rules = MEANINGS.iter().flat_map(|(pattern, about, values)| {
        let of_pattern = Rule::ALL.iter().filter(move |rule| rule.pattern() == *pattern);
        let values = of_pattern.zip(*values).map(|(rule, means)| format!("| `{rule}` |{means} |"));
        [format!("| **`{pattern}`** |{about} |")].into_iter().chain(values)
    });
    let words = words("en");
    let promises = Promises::default().verdicts().into_iter();
    let promises =
        promises.map(|(name, _)| format!("| `{name}` | {} |", words.text(&format!("promise.{name}"))));
    let number = |number: u32| grouped(number.into());
    let usual = Options::default();
    let options = Options::table().map(|(name, range)| {
        let usual = usual.get(name).expect("an option of the table");
        let usual = if range.contains(&usual) { number(usual) } else { "none".to_string() };
        // The meaning is written in the manual itself.
        let row = RULES.lines().find(|line| line.starts_with(&format!("| `{name}` |")));
        let meaning = row.and_then(|row| row.split('|').nth(4)).filter(|cell| !cell.trim().is_empty());
        let meaning = meaning.unwrap_or_else(|| panic!("add a row with the meaning of `{name}`"));
        format!("| `{name}` | {} to {} | {usual} |{meaning}|", number(*range.start()), number(*range.end()))
    });
    let text = with_rows(RULES, "| rule | meaning |", rules);
    let text = with_rows(&text, "| name | promise |", promises);
    let text = with_rows(&text, "| option | values | default | meaning |", options);
    assert_eq!(difference("docs/reference/rules.md", &text), None, "{IF_ON_PURPOSE}");
}

#[test]
fn the_reference_has_every_kind_of_event() {
    let (_, events) = HOST_API.split_once("| kind of event |").expect("a table");
    let missing = EventKind::VARIANTS.iter().filter(|name| !events.contains(&format!("`{name}`")));
    assert_eq!(missing.collect::<Vec<_>>(), Vec::<&&str>::new());
}
