//! Generates the homework section of the lecturers' page: a checkbox for each function to assign, and
//! sample output of `replay judge`. In the browser, `lecturers.js` copies the link to the assignment.

use model::decisions::Decision;
use model::words::Words;

use super::html::Html;

/// The functions that are checked by default, which make a good first assignment.
const CHOSEN: [Decision; 5] = [
    Decision::IsMajority,
    Decision::Confirmed,
    Decision::AlreadyDone,
    Decision::OnMessage,
    Decision::GrantsVote,
];

/// Sample results. For each submission that fails: the index of the failing function in `CHOSEN`, and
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
    let say = |key: &str| Html::text(words.text(&format!("homework.{key}")));
    let choice = |decision: Decision| {
        let name = decision.signature().name;
        let question = format!("write.about.{name}");
        let attributes = [("type", "checkbox"), ("value", name), ("checked", "")];
        let count = if CHOSEN.contains(&decision) { 3 } else { 2 };
        let label = Html::all([Html::void("input", &attributes[..count]), Html::text(name)]);
        Html::element("label", &[("title", words.text(&question)), ("translate", "no")], label)
    };
    let choices = Html::element("div", &[("class", "functions live")], Html::all(Decision::ALL.map(choice)));
    let copy = [
        ("type", "button"),
        ("id", "copy-homework"),
        ("class", "big live"),
        ("data-copied", words.text("share.copied")),
    ];
    let manual = Html::element("p", &[("class", "quiet")], say("how"));
    let send = Html::all([
        Html::element("h2", &[("id", "homework")], say("heading")),
        choices,
        Html::element("button", &copy, say("copy")),
        manual,
    ]);
    let table = Html::element(
        "pre",
        &[("translate", "no"), ("aria-label", words.text("homework.example"))],
        Html::text(&table(words)),
    );
    let inside = Html::all([Html::element("div", &[], send), table]);
    Html::element("section", &[("class", "homework"), ("aria-labelledby", "homework")], inside)
}

/// Formats the sample results as `replay judge` prints them.
fn table(words: &Words) -> String {
    let line = |(nth, harm): (usize, &Option<(usize, &str)>)| {
        let holds = |place: usize| harm.is_none_or(|(broken, _)| broken != place);
        let marks: String = (0..CHOSEN.len()).map(|place| if holds(place) { "✓ " } else { "✕ " }).collect();
        let count = (0..CHOSEN.len()).filter(|place| holds(*place)).count();
        let told = harm.map(|(place, promise)| {
            format!(" {}: {}", CHOSEN[place].signature().name, words.text(&format!("disaster.{promise}")))
        });
        format!("team-{:02}   {count}  {marks}{}", nth + 1, told.unwrap_or_default()).trim_end().to_string()
            + "\n"
    };
    "$ replay judge homework/\n\n".to_string() + &EXAMPLE.iter().enumerate().map(line).collect::<String>()
}
