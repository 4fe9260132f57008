//! Packages the translations that the app needs at run time as JSON. Most go into two cacheable files per
//! language, and the rest are embedded in the pages. The texts of other lessons and slides load last. A key without a
//! text logs an error, which fails every browser test.

use std::collections::BTreeMap;

use anyhow::Result;
use maud::{Html, html};
use model::lesson::LessonId;
use model::words::CODE;
use model::words::toml_loader::Language;

use crate::Files;
use crate::routes::PageKind;

/// The texts to embed in a page. They are needed either on this page only, or before the files from
/// [`language_files`] have loaded.
pub(crate) fn own(language: &Language, kind: PageKind) -> Result<Html> {
    let own = match kind {
        PageKind::Editor => "write.".to_string(),
        PageKind::YourRaft => "recording.".to_string(),
        PageKind::Sandbox => "sandbox.try.".to_string(),
        PageKind::Lecture => "lecture.".to_string(),
        PageKind::Lesson(id) => format!("{id}.game."),
        _ => "card.".to_string(),
    };
    let is_own = |key: &str| {
        [CODE, "button.play", "button.pause", "slide.click", "button.back", "button.step"].contains(&key)
            || key.starts_with("card.")
            || key.starts_with(&own)
    };
    let own = language.words.iter().filter(|(key, _)| is_own(key));
    let instead =
        language.words.iter().filter_map(|(key, text)| Some((key.strip_prefix("recording.instead.")?, text)));
    let texts: BTreeMap<&str, &str> = own.chain(instead.filter(|_| kind == PageKind::YourRaft)).collect();
    json_script("words", &texts)
}

/// A `<script>` element with texts as JSON. Every `<` is escaped, so that a text cannot close the element.
pub(crate) fn json_script(id: &str, texts: &BTreeMap<&str, &str>) -> Result<Html> {
    let json = serde_json::to_string(texts)?.replace('<', "\\u003c");
    Ok(html! { script type="application/json" id=(id) { (Html::from_already_escaped(json)) } })
}

/// A language's common texts, and those of all lessons' games and prepared slides. A page that opens with its own run
/// starts without the second file.
pub(crate) fn language_files(language: &Language) -> Result<Files> {
    let is_of_run = |key: &str| {
        [".game.", ".asked-"].iter().any(|part| key.contains(part))
            || [".aloud", ".why", ".how"].iter().any(|end| is_of_lesson(key) && key.ends_with(end))
            || key.starts_with("topic.")
    };
    let (of_runs, common): (BTreeMap<_, _>, BTreeMap<_, _>) =
        language.live.iter().partition(|(key, _)| is_of_run(key));
    Ok(Files::from([
        (format!("{}.json", language.lang), serde_json::to_vec(&common)?),
        (format!("runs-{}.json", language.lang), serde_json::to_vec(&of_runs)?),
    ]))
}

fn is_of_lesson(key: &str) -> bool {
    key.split('.').next().is_some_and(|table| table.parse::<LessonId>().is_ok())
}

/// The name and contents of the file with the texts that only the solver's worker needs.
pub(crate) fn solver_file(language: &Language) -> Result<(String, Vec<u8>)> {
    let texts = language.words.iter().filter(|(key, _)| *key == CODE || key.starts_with("solver."));
    Ok((format!("solver-{}.json", language.lang), serde_json::to_vec(&texts.collect::<BTreeMap<_, _>>())?))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_text_cannot_close_its_script_element() {
        let script = super::json_script("words", &[("key", "</script><img>")].into()).unwrap().into_string();
        assert_eq!(script.matches('<').count(), 2, "{script}");
    }
}
