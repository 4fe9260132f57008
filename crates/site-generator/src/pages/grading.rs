//! Generates the part of the homework page that grades a class: a drop zone, and an empty table that
//! `grading.js` fills.

use std::collections::BTreeMap;

use anyhow::Result;
use maud::{Html, html};
use model::words::{CODE, Words};

use crate::words::json_script;

/// The prefixes of the texts that the crate `grading` and `grading.js` use.
const TEXTS: [&str; 6] = ["grading.", "name.", "written.", "violation.", "verdict.", "concept."];

pub(super) fn drop_zone(words: &Words) -> Result<Html> {
    let text = |key: &str| words.text(&format!("grading.{key}"));
    let is_used = |key: &str| key == CODE || TEXTS.iter().any(|start| key.starts_with(start));
    let texts: BTreeMap<&str, &str> = words.iter().filter(|(key, _)| is_used(key)).collect();
    Ok(html! {
        div #class-drop .live {
            h3 { (text("drop")) }
            p.quiet { (text("about")) }
            div.choosers {
                label.big { input.unseen type="file" multiple; (text("choose-files")) }
                label.big { input.unseen type="file" webkitdirectory; (text("choose-folder")) }
            }
            p #grading-status role="status" {}
            p #grading-progress translate="no" {}
            p.only-single { (text("not-in-single-file")) }
            (json_script("grading-words", &texts)?)
        }
    })
}

pub(super) fn results(words: &Words) -> Html {
    html! {
        div #grades hidden {
            p.quiet { (words.text("grading.legend")) }
            a #grades-csv .big download="grades.csv" { (words.text("grading.download")) }
            table #grades-table aria-label=(words.text("grading.results")) {}
        }
    }
}
