//! The finale's pane: a row for each pattern that has acted, with the mark that the pattern has in the shop's picture.

use model::frame::{Act, Finale};
use model::shop::Item;
use model::words::{Words, plain};

use super::PaneForm;
use crate::cluster::message::{heart, receipt, request_number};
use crate::cluster::server_paint::CROWN;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::{Shape, circle, group, line, path_shape, rectangle, term_class, translate};
use crate::graphics::tile::Tile;
use crate::text::labels::{args, pattern_name, server_list};

const WIDTH: f64 = 474.0;
const OVERHANG: f64 = 10.0;
const PADDING: f64 = 8.0;
const ROW: f64 = 62.0;
const FAILURES_ROW: f64 = 42.0;

/// A phone shows the newest rows, in the width of a program's excerpt.
const EXCERPT_ROWS: usize = 2;
const EXCERPT_SCALE: f64 = 400.0 / (WIDTH + OVERHANG);

const NUMBER_X: f64 = 56.0;
const TEXT_X: f64 = 86.0;
const MARK_X: f64 = 432.0;
const FONT: f64 = 22.0;

pub(super) fn size(form: PaneForm) -> Point {
    let of_rows = |height: f64| Point::new(WIDTH + OVERHANG, height + 2.0 * PADDING);
    match form {
        PaneForm::Excerpt => of_rows(ROW * EXCERPT_ROWS as f64).scaled(EXCERPT_SCALE),
        _ => of_rows(ROW * Finale::PATTERNS as f64 + FAILURES_ROW),
    }
}

pub(super) fn describe(finale: &Finale, words: &Words) -> Vec<String> {
    let row = |act: &Act| match act.pattern() {
        Some(pattern) => format!("{}: {}", pattern_name(pattern, words), sentence(act, words)),
        None => sentence(act, words),
    };
    finale.listed().map(row).collect()
}

fn sentence(act: &Act, words: &Words) -> String {
    let (name, values) = match *act {
        Act::Takes { leader, number } => {
            ("takes", args([("server", plain(leader)), ("number", plain(number))]))
        }
        Act::Writes { leader } => ("writes", args([("server", plain(leader))])),
        Act::Commits { holders, servers } => {
            ("commits", args([("count", plain(holders)), ("of", plain(servers))]))
        }
        Act::Crashes { server } => ("crashes", args([("server", plain(server))])),
        Act::TimesOut { server } => ("times-out", args([("server", plain(server))])),
        Act::Leads { server, term } => ("leads", args([("server", plain(server)), ("term", plain(term))])),
        Act::Applies { ref followers, number } => {
            let servers = server_list(followers, |id| id.to_string(), words);
            (
                "applies",
                args([
                    ("servers", plain(servers)),
                    ("count", plain(followers.len())),
                    ("number", plain(number)),
                ]),
            )
        }
        Act::AnswersRetry { leader, .. } => ("answers", args([("server", plain(leader))])),
    };
    words.fill(&format!("finale.act.{name}"), &values)
}

pub(super) fn paint(finale: &Finale, form: PaneForm, words: &Words) -> Shape {
    let listed = Vec::from_iter(finale.listed());
    let first = if form == PaneForm::Excerpt { listed.len().saturating_sub(EXCERPT_ROWS) } else { 0 };
    // On a slide, the ground reaches the left edge.
    let left = if form == PaneForm::Slide { -ROW } else { 0.0 };
    let across = |top: f64, height: f64| Rect { left, top, width: WIDTH - left, height };

    let (mut rows, mut top) = (Vec::new(), PADDING);
    for act in &listed[first..] {
        let area = across(top, if act.pattern().is_some() { ROW } else { FAILURES_ROW });
        rows.push(row(act, area, listed.last() == Some(act), words));
        top = area.bottom();
    }
    let ground = (!rows.is_empty()).then(|| rectangle("pane-ground", across(0.0, top + PADDING), 17.0));
    let pane = group("pane acts", vec![group("", Vec::from_iter(ground)), group("", rows)]);
    if form == PaneForm::Excerpt {
        pane.with("transform", format!("scale({EXCERPT_SCALE:.3})"))
    } else {
        pane
    }
}

fn row(act: &Act, area: Rect, is_lit: bool, words: &Words) -> Shape {
    let y = area.center().y;
    let text = |text: &str, y: f64| Label::new(text, TEXT_X, y).anchor(Anchor::Start).size(FONT);
    let Some(pattern) = act.pattern() else {
        let texts = [Label::new("✕", NUMBER_X, y).size(FONT), text(&sentence(act, words), y)];
        let texts = texts.map(|text| text.bold().class("alarm").shape());
        return group("act", [vec![rectangle("harm-ground", area, 0.0)], texts.into()].concat());
    };

    let band = is_lit.then(|| rectangle("code-ink", Rect { width: area.width + OVERHANG, ..area }, OVERHANG));
    let shapes = vec![
        group("", Vec::from_iter(band)),
        circle("pin", 18.0).at(Point::new(NUMBER_X, y)),
        Label::new(pattern.number(), NUMBER_X, y).size(20.0).bold().class("on-pin").shape(),
        text(pattern_name(pattern, words), y - 13.0).bold().class(if is_lit { "on-ink" } else { "" }).shape(),
        text(&sentence(act, words), y + 14.0)
            .size(20.0)
            .class(if is_lit { "on-ink" } else { "faint" })
            .shape(),
        mark(act).at(Point::new(MARK_X, y)),
    ];
    group(if is_lit { "act lit" } else { "act" }, shapes)
}

/// The pattern's mark around the origin.
fn mark(act: &Act) -> Shape {
    let enlarged =
        |shape: Shape, scale: f64| group("", vec![shape]).with("transform", format!("scale({scale})"));
    let plate = |text: String, width: f64, term: u64| {
        let paper = rectangle("term-plate", Rect::around(Point::default(), width, 36.0), 10.0);
        group(&term_class(term), vec![paper, Label::new(text, 0.0, 0.0).size(FONT).bold().shape()])
    };
    let sword = |is_committed| {
        Tile { term: Some(1), item: Some(Item::LegendarySword), is_committed, ..Tile::default() }.square(36.0)
    };
    let shapes = match *act {
        Act::Takes { .. } => {
            let crown = path_shape("worn-crown", CROWN).with("transform", translate(Point::new(0.0, 39.0)));
            vec![enlarged(crown, 1.2)]
        }
        Act::Writes { .. } => vec![sword(false)],
        Act::Commits { holders, servers } => vec![plate(format!("{holders}/{servers}"), 52.0, 1)],
        Act::Crashes { .. } => Vec::new(),
        Act::TimesOut { .. } => vec![group(&term_class(1), vec![enlarged(heart(), 1.3)])],
        Act::Leads { term, .. } => vec![plate(term.to_string(), 36.0, term)],
        Act::Applies { .. } => {
            let mark = path_shape("shop-mark", &line(&[-18.0, 18.0].map(|y| Point::new(22.0, y))));
            vec![sword(true).at(Point::new(-6.0, 0.0)), mark]
        }
        Act::AnswersRetry { number, .. } => vec![enlarged(receipt(request_number(number), false), 1.35)],
    };
    group("", shapes)
}
