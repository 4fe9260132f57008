//! Generates the part of the homework page that grades a class: a drop zone, and an empty table that
//! `grading.js` fills.

use std::collections::BTreeMap;

use anyhow::Result;
use model::words::{CODE, Words};

use crate::html::Html;

/// The prefixes of the texts that the crate `grading` and `grading.js` use.
const TEXTS: [&str; 7] =
    ["grading.", "name.", "written.", "violation.", "verdict.", "concept.", "write.order-dropped"];

fn text(words: &Words, key: &str) -> Html {
    Html::text(words.text(&format!("grading.{key}")))
}

pub fn drop_zone(words: &Words) -> Result<Html> {
    let chooser = |key: &str, kind: &str| {
        let input = Html::void("input", &[("type", "file"), ("class", "unseen"), (kind, "")]);
        Html::element("label", &[("class", "big")], Html::concat([input, text(words, key)]))
    };
    let choosers =
        Html::concat([chooser("choose-files", "multiple"), chooser("choose-folder", "webkitdirectory")]);
    let is_used = |key: &str| key == CODE || TEXTS.iter().any(|start| key.starts_with(start));
    let texts: BTreeMap<&str, &str> = words.iter().filter(|(key, _)| is_used(key)).collect();
    let content = Html::concat([
        Html::element("h3", &[], text(words, "drop")),
        Html::element("p", &[("class", "quiet")], text(words, "about")),
        Html::element("div", &[("class", "choosers")], choosers),
        Html::element("p", &[("id", "grading-status"), ("role", "status")], Html::default()),
        Html::element("p", &[("id", "grading-progress"), ("translate", "no")], Html::default()),
        Html::element("p", &[("class", "only-single")], text(words, "not-in-single-file")),
        Html::json_script("grading-words", &serde_json::to_string(&texts)?),
    ]);
    Ok(Html::element("div", &[("id", "class-drop"), ("class", "live")], content))
}

pub fn results(words: &Words) -> Html {
    let download = [("id", "grades-csv"), ("class", "big"), ("download", "grades.csv")];
    let table = [("id", "grades-table"), ("aria-label", words.text("grading.results"))];
    let content = Html::concat([
        Html::element("p", &[("class", "quiet")], text(words, "legend")),
        Html::element("a", &download, text(words, "download")),
        Html::element("table", &table, Html::default()),
    ]);
    Html::element("div", &[("id", "grades"), ("hidden", "")], content)
}
