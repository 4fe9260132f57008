//! Generates the top of the lecturers' page and its three sections, one for each errand: show an
//! animation, ask a question, and set homework.

use anyhow::Result;
use model::words::Words;

use super::class_questions::{self, ClassQuestion};
use super::{homework, prepared_slides};
use crate::html::Html;

/// The id of each errand's heading, which is also the last segment of its text keys.
const ERRANDS: [&str; 3] = ["animation", "questions", "homework"];

pub fn errands(questions: &[ClassQuestion], words: &Words, lang: &str, site: Option<&str>) -> Result<Html> {
    let title = |id: &str| Html::text(words.text(&format!("lecturers.errand.{id}")));
    let link = |id: &str| {
        let about = Html::text(words.text(&format!("lecturers.errand.{id}-about")));
        let content =
            [Html::element("b", &[], title(id)), Html::text(" "), Html::element("span", &[], about)];
        Html::element("a", &[("href", &format!("#{id}"))], Html::concat(content))
    };
    let section = |(id, content): (&str, Html)| {
        let heading = Html::element("h2", &[("id", id)], title(id));
        let attributes = [("class", "errand"), ("aria-labelledby", id)];
        Html::element("section", &attributes, Html::concat([heading, content]))
    };
    let contents = [
        animations(words)?,
        class_questions::question_list(questions, words, lang, site)?,
        homework::section(words)?,
    ];
    let label = [("class", "errands"), ("aria-label", words.text("lecturers.errands"))];
    let links = Html::element("nav", &label, Html::concat(ERRANDS.map(link)));
    Ok(Html::concat([links, Html::concat(ERRANDS.into_iter().zip(contents).map(section))]))
}

fn animations(words: &Words) -> Result<Html> {
    let text_of = |key: &str| Html::text(words.text(key));
    let (picture, links) = prepared_slides::overview(words)?;
    let open = [("class", "big"), ("href", "../step-by-step/")];
    let gallery = Html::element("a", &[("href", "../gallery/")], text_of("lecturers.gallery"));
    let share = Html::concat([text_of("lecturers.any-moment"), Html::text(" "), gallery]);
    let text = Html::concat([
        Html::element("p", &[], text_of("step-by-step.goal")),
        links,
        Html::element("a", &open, text_of("lecturers.open-slides")),
        Html::element("p", &[("class", "quiet")], share),
    ]);
    let content = Html::concat([Html::element("div", &[], text), picture]);
    Ok(Html::element("div", &[("class", "animations")], content))
}
