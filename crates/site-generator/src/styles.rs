//! Joins the style sheets of `www/css/` into the two files that pages load.

use std::path::Path;

use anyhow::Result;

use crate::{Files, assets, read_text};

/// The styles of a page that is mostly its stage. They are the others without those of single pages.
pub(crate) const STAGE_STYLES: &str = "stage.css";

/// The `@supports` condition around all styles. Older browsers get no styles, because partial styling
/// would be worse than plain text. `launch.js` shows their users a notice.
pub(crate) const REQUIRED_CSS_FEATURES: &str =
    "selector(&) and selector(:has(a)) and (grid-template-rows: subgrid)";

/// The style sheets that home, the lessons and the sandbox do without.
const NOT_FOR_STAGES: [&str; 12] = [
    "article.css",
    "exercises.css",
    "handouts.css",
    "homework.css",
    "layout/editor.css",
    "layout/rulebook.css",
    "lecture-shell.css",
    "lecturers.css",
    "outline.css",
    "task-bar.css",
    "write.css",
    "your-raft.css",
];

pub(crate) fn files() -> Result<Files> {
    let folder = assets::source("css");
    Ok(Files::from([
        ("style.css".to_string(), joined(&folder, &[])?.into_bytes()),
        (STAGE_STYLES.to_string(), joined(&folder, &NOT_FOR_STAGES)?.into_bytes()),
    ]))
}

/// Concatenates the style sheets that `style.css` imports, so that browsers need only one request.
fn joined(folder: &Path, left_out: &[&str]) -> Result<String> {
    let list = read_text(&folder.join("style.css"))?;
    let names = list.lines().filter_map(|line| line.strip_circumfix("@import \"", "\";"));
    let names = names.filter(|name| !left_out.contains(name));
    let sheets: String = names.map(|name| read_text(&folder.join(name))).collect::<Result<_>>()?;
    let light = only_light(&read_text(&folder.join("tokens.css"))?);
    Ok(format!(
        "@supports {REQUIRED_CSS_FEATURES} {{\n{sheets}}}\n\
         @supports {REQUIRED_CSS_FEATURES} and (not (color: light-dark(red, red))) {{\n{light}}}\n"
    ))
}

/// Replaces each `light-dark()` with its light colour, for browsers that lack the function.
fn only_light(sheet: &str) -> String {
    let mut parts = sheet.split("light-dark(");
    let before = parts.next().unwrap_or_default().to_string();
    parts.fold(before, |sheet, pair| {
        let (light, rest) = pair.split_once(',').unwrap_or((pair, ""));
        let (_dark, rest) = rest.split_once(')').unwrap_or((rest, ""));
        sheet + light + rest
    })
}
