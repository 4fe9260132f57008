//! Keeps the structure of the style sheets, which `www/css/style.css` describes.

const LIST: &str = include_str!("../../www/css/style.css");

/// The name and the text of each sheet.
fn sheets() -> Vec<(&'static str, String)> {
    let names = LIST.lines().filter_map(|line| line.strip_circumfix("@import \"", "\";"));
    let read =
        |name| std::fs::read_to_string(format!("{}/../www/css/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let sheets: Vec<_> = names.map(|name| (name, read(name))).collect();
    assert!(!sheets.is_empty());
    sheets
}

#[test]
fn every_media_query_uses_a_listed_breakpoint() {
    for (name, sheet) in sheets() {
        let queries = sheet.split("@media").skip(1).filter_map(|rest| rest.split('{').next());
        let conditions = queries.flat_map(|query| query.split(['(', ')']));
        for condition in conditions.filter(|it| it.contains("width") || it.contains("height")) {
            let lower_side = condition.replace(" >= ", " < ").replace(" > ", " <= ");
            assert!(
                LIST.contains(&format!("({lower_side})")),
                "{name}: replace ({condition}) with one from style.css"
            );
        }
    }
}

#[test]
fn only_the_sheets_of_pages_lay_out_the_screen() {
    for (name, sheet) in sheets() {
        assert!(
            name.starts_with("layout/") || !sheet.contains(".screen"),
            "{name}: move `.screen` to its page in layout/"
        );
    }
}

#[test]
fn a_page_does_not_restyle_the_dock_or_the_playback_row() {
    let parts = [".dock", ".playback", ".big", ".press", ".step-forward", ".moves"];
    let looks = ["background", "border", "box-shadow", "color", "font-weight"];
    for (name, sheet) in sheets().into_iter().filter(|(name, _)| name.starts_with("layout/")) {
        for (selector, declarations) in sheet.lines().filter_map(|line| line.split_once('{')) {
            let subject = selector.split_whitespace().last().unwrap_or_default();
            let is_part = subject.contains("#button-") || parts.iter().any(|part| subject.ends_with(part));
            let is_in_stage = !selector.contains("#question");
            let mut properties = declarations.split(';').map(str::trim_start);
            let look = properties.find(|it| looks.iter().any(|look| it.starts_with(look)));
            assert!(
                !is_part || !is_in_stage || look.is_none(),
                "{name}: move {look:?} of {selector} to its component"
            );
        }
    }
}
