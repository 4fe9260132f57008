//! Generates the homework section of the lecturers' page: a checkbox for each function to assign, and
//! sample output of `replay judge`. In the browser, `lecturers.js` copies the link to the assignment.

use model::decisions::Decision;
use model::words::Words;

use crate::html::Html;

/// The functions that are checked by default, which make a good first assignment.
const DEFAULT_FUNCTIONS: [Decision; 5] = [
    Decision::IsMajority,
    Decision::Confirmed,
    Decision::AlreadyDone,
    Decision::OnMessage,
    Decision::GrantsVote,
];

/// Sample results. For each submission that fails: the index of the failing function in `DEFAULT_FUNCTIONS`, and
/// the promise that it breaks.
const EXAMPLE: [Option<(usize, &str)>; 8] = [
    None,
    Some((4, "done-is-kept")),
    None,
    Some((2, "at-most-once")),
    None,
    None,
    Some((3, "serves-again")),
    Some((1, "done-is-kept")),
];

pub fn section(words: &Words) -> Html {
    let text_of = |key: &str| Html::text(words.text(&format!("homework.{key}")));
    let choice = |decision: Decision| {
        let name = decision.signature().name;
        let question = format!("write.about.{name}");
        let attributes = [("type", "checkbox"), ("value", name), ("checked", "")];
        let count = if DEFAULT_FUNCTIONS.contains(&decision) { 3 } else { 2 };
        let label = Html::concat([Html::void("input", &attributes[..count]), Html::text(name)]);
        Html::element("label", &[("title", words.text(&question)), ("translate", "no")], label)
    };
    let choices =
        Html::element("div", &[("class", "functions live")], Html::concat(Decision::ALL.map(choice)));
    let copy = [
        ("type", "button"),
        ("id", "copy-homework"),
        ("class", "big live"),
        ("data-copied", words.text("share.copied")),
    ];
    let manual = Html::element("p", &[("class", "quiet")], text_of("how"));
    let send = Html::concat([
        Html::element("h2", &[("id", "homework")], text_of("heading")),
        choices,
        Html::element("button", &copy, text_of("copy")),
        manual,
    ]);
    let table = Html::element(
        "pre",
        &[("translate", "no"), ("aria-label", words.text("homework.example"))],
        Html::text(&table(words)),
    );
    let content = Html::concat([Html::element("div", &[], send), table]);
    Html::element("section", &[("class", "homework"), ("aria-labelledby", "homework")], content)
}

/// Formats the sample results as `replay judge` prints them.
fn table(words: &Words) -> String {
    let line = |(nth, violation): (usize, &Option<(usize, &str)>)| {
        let passes = |index: usize| violation.is_none_or(|(broken, _)| broken != index);
        let marks: String =
            (0..DEFAULT_FUNCTIONS.len()).map(|index| if passes(index) { "✓ " } else { "✕ " }).collect();
        let count = (0..DEFAULT_FUNCTIONS.len()).filter(|index| passes(*index)).count();
        let details = violation.map(|(index, promise)| {
            format!(
                " {}: {}",
                DEFAULT_FUNCTIONS[index].signature().name,
                words.text(&format!("disaster.{promise}"))
            )
        });
        format!("team-{:02}   {count}  {marks}{}", nth + 1, details.unwrap_or_default())
            .trim_end()
            .to_string()
            + "\n"
    };
    "$ replay judge homework/\n\n".to_string() + &EXAMPLE.iter().enumerate().map(line).collect::<String>()
}
