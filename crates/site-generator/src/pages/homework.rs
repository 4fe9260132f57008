//! Generates the homework page: a checkbox for each function to assign, and
//! the place to grade the submissions. In the browser, `lecturers.js` copies the link to the assignment.

use anyhow::Result;
use model::decisions::Decision;
use model::words::Words;
use scene::text::concepts::Concept;

use super::grading;
use crate::html::Html;

/// The functions that are checked by default, which make a good first assignment.
const DEFAULT_FUNCTIONS: [Decision; 5] = [
    Decision::IsMajority,
    Decision::Confirmed,
    Decision::AlreadyDone,
    Decision::OnMessage,
    Decision::GrantsVote,
];

pub fn section(words: &Words) -> Result<Html> {
    let text_of = |key: &str| Html::text(words.text(&format!("homework.{key}")));
    let choice = |decision: Decision| {
        let name = decision.signature().name;
        let question = format!("write.about.{name}");
        let attributes = [("type", "checkbox"), ("value", name), ("checked", "")];
        let count = if DEFAULT_FUNCTIONS.contains(&decision) { 3 } else { 2 };
        let title = Html::element("b", &[], Html::text(&Concept::of_decision(decision).name(words)));
        let function = Html::element("code", &[("translate", "no")], Html::text(name));
        let label = [Html::void("input", &attributes[..count]), title, Html::text(" "), function];
        Html::element("label", &[("title", words.text(&question))], Html::concat(label))
    };
    let choices =
        Html::element("div", &[("class", "functions live")], Html::concat(Decision::ALL.map(choice)));
    let copy = [
        ("type", "button"),
        ("id", "copy-homework"),
        ("class", "big live"),
        ("data-copied", words.text("share.copied")),
    ];
    let send = Html::concat([
        Html::element("p", &[], text_of("how")),
        choices,
        Html::element("button", &copy, text_of("copy")),
    ]);
    let send = Html::element("div", &[("class", "assign")], send);
    let content = Html::concat([send, grading::drop_zone(words)?, grading::results(words)]);
    Ok(Html::element("div", &[("class", "homework")], content))
}
