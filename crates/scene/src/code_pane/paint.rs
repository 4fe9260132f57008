//! Turns a program into shapes.

use std::ops::Range;

use model::frame::{Chip, CodeLine, CodeValue, LineKind, Ran};
use model::words::Words;

use super::program::{Program, missing, text_of};
use super::rows::{self, EXCERPT_ROWS};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, Label, bold_width};
use crate::graphics::shape::{Shape, group, line, path_shape, rectangle, rounded_square, term_class, units};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PaneForm {
    /// Its ground reaches the left edge of the slide.
    Slide,
    Page,
    /// A few rows for a phone, with the servers inside the band.
    Excerpt,
    /// All rows for a phone's last screen.
    Listing,
}

/// The measures of a form.
#[derive(Clone, Copy)]
struct Plan {
    /// The edges of the ground. The band reaches `overhang` further to the right.
    left: f64,
    right: f64,
    overhang: f64,
    /// 0 without a header.
    header: f64,
    /// The space above the first row and below the last.
    padding: f64,
    /// Where the signs and the code begin.
    sign_x: f64,
    code_x: f64,
    font: f64,
    /// The width of a character. Monospace fonts differ, so each line is stretched to it.
    pitch: f64,
    row: f64,
    /// The height of the values' row, and their usual and their smaller type size.
    values: f64,
    value_fonts: [f64; 2],
    chip: f64,
}

const LARGE: Plan = Plan {
    left: 0.0,
    right: 474.0,
    overhang: 10.0,
    header: 62.0,
    padding: 8.0,
    sign_x: 30.0,
    code_x: 56.0,
    font: 22.0,
    pitch: 13.4,
    row: 42.0,
    values: 52.0,
    value_fonts: [34.0, 26.0],
    chip: 38.0,
};

const SMALL: Plan = Plan {
    left: 0.0,
    right: 400.0,
    overhang: 0.0,
    header: 0.0,
    padding: 0.0,
    sign_x: 18.0,
    code_x: 36.0,
    font: 15.5,
    pitch: 9.3,
    row: 23.0,
    values: 28.0,
    value_fonts: [19.0, 17.0],
    chip: 21.0,
};

const CHIP_GAP: f64 = 4.0;

/// The space that a value keeps from its neighbours and from the edge.
const VALUE_GAP: f64 = 12.0;

/// A value may be this many characters wider than its name before it gets the smaller type.
const VALUE_OVERHANG: f64 = 5.0;

impl PaneForm {
    fn plan(self) -> Plan {
        match self {
            PaneForm::Slide => Plan { left: -LARGE.row, ..LARGE },
            PaneForm::Page => LARGE,
            PaneForm::Excerpt => SMALL,
            PaneForm::Listing => Plan { padding: 6.0, row: 21.0, ..SMALL },
        }
    }
}

impl Plan {
    fn column_x(&self, column: usize) -> f64 {
        self.code_x + self.pitch * column as f64
    }

    fn corner(&self) -> f64 {
        0.4 * self.row
    }

    fn across(&self, top: f64, height: f64) -> Rect {
        Rect { left: self.left, top, width: self.right - self.left, height }
    }
}

impl Program {
    pub(super) fn size(&self, form: PaneForm) -> Point {
        let plan = form.plan();
        let lines = plan.row * self.code.lines.len() as f64;
        let rows = match form {
            PaneForm::Slide | PaneForm::Page => lines + plan.values,
            PaneForm::Excerpt => plan.row * (EXCERPT_ROWS - 1) as f64 + plan.values,
            PaneForm::Listing => lines,
        };
        Point::new(plan.right + plan.overhang, plan.header + rows + 2.0 * plan.padding)
    }

    /// Each line has a group of its own, also while it is missing, so that the page can animate its arrival.
    pub(super) fn paint(&self, form: PaneForm, words: &Words) -> Shape {
        let (plan, code) = (form.plan(), &self.code);
        let rows = if form == PaneForm::Excerpt { rows::excerpt(code) } else { rows::of(code) };
        let mut lines = Vec::from_iter(code.lines.iter().map(|line| line_group(line.kind, Vec::new())));
        let (mut gaps, mut band) = (Vec::new(), Vec::new());

        let mut y = plan.header + plan.padding;
        for row in rows {
            let line = &code.lines[row.start];
            let height = if form == PaneForm::Excerpt { plan.row } else { plan.row * row.len() as f64 };
            if line.kind == LineKind::Missing {
                gaps.push(gap(&plan, line, row, plan.across(y, height), words));
            } else {
                lines[row.start] = line_group(line.kind, self.line(&plan, row.start, y));
                if let Some(ran) = code.ran.as_ref().filter(|ran| ran.lines.start == row.start) {
                    band = self.band(&plan, ran, y, words);
                    y += if ran.has_values() { plan.values } else { 0.0 };
                }
            }
            y += height;
        }

        let bottom = if form == PaneForm::Excerpt { self.size(form).y } else { y + plan.padding };
        let corner = if form == PaneForm::Excerpt { 0.0 } else { plan.corner() };
        let parts = vec![
            rectangle("pane-ground", plan.across(0.0, bottom), corner),
            group("", if plan.header > 0.0 { self.header_shapes(&plan, words) } else { Vec::new() }),
            group("", gaps),
            group("code-band", band),
            group("", lines),
        ];
        group("pane", parts)
    }

    fn header_shapes(&self, plan: &Plan, words: &Words) -> Vec<Shape> {
        let y = plan.header / 2.0;
        let x_of = |nth: usize| plan.code_x + (plan.chip + CHIP_GAP) * nth as f64;
        let (text, x) = match self.chips.len() {
            0 => (self.header(words), plan.code_x),
            count => (words.text("code.ran-this"), x_of(count) + CHIP_GAP),
        };
        let place = |(nth, it)| chip(plan, it).at(Point::new(x_of(nth) + plan.chip / 2.0, y));
        let mut shapes = Vec::from_iter(self.chips.iter().enumerate().map(place));
        shapes.push(Label::new(text, x, y).anchor(Anchor::Start).size(plan.font).faint().shape());
        let ends = [plan.left, plan.right].map(|x| Point::new(x, plan.header));
        shapes.push(path_shape("code-rule", &line(&ends)));
        shapes
    }

    fn line(&self, plan: &Plan, nth: usize, top: f64) -> Vec<Shape> {
        let (line, ran) = (&self.code.lines[nth], self.code.ran.as_ref());
        let is_lit = ran.is_some_and(|ran| ran.lines.contains(&nth));
        let class = match ran {
            _ if is_lit => "code-text lit",
            Some(ran) if ran.unreached.contains(&nth) => "code-text unreached",
            _ if line.kind == LineKind::Unreached => "code-text unreached",
            _ => "code-text",
        };
        let y = top + plan.row / 2.0;
        let text = line.text.trim_start();
        let label = Label::new(text, plan.column_x(indent(line)), y).anchor(Anchor::Start).size(plan.font);
        let mut shapes =
            vec![label.class(class).shape().with("textLength", units(plan.pitch * text.len() as f64))];

        let sign = match line.kind {
            LineKind::Added => "+",
            LineKind::Wrong => "✕",
            LineKind::Plain | LineKind::Missing | LineKind::Unreached => return shapes,
        };
        let class = if is_lit { "on-ink" } else { "code-sign" };
        shapes.push(Label::new(sign, plan.sign_x, y).size(plan.font).bold().class(class).shape());
        if !is_lit {
            shapes.insert(0, rectangle("code-tint", plan.across(top, plan.row), 0.0));
        }
        shapes
    }

    /// The ink behind the lit lines, and what stands on it besides them.
    fn band(&self, plan: &Plan, ran: &Ran, top: f64, words: &Words) -> Vec<Shape> {
        let height = plan.row * ran.lines.len() as f64 + if ran.has_values() { plan.values } else { 0.0 };
        let mut area = plan.across(top, height);
        area.width += plan.overhang;
        let mut shapes = vec![rectangle("code-ink", area, plan.overhang)];

        // Without a header, the servers stand in columns at the right end.
        let mut right = area.right();
        if plan.header == 0.0 {
            let step = plan.chip + CHIP_GAP;
            let columns = self.chips.len().div_ceil(((height + CHIP_GAP) / step) as usize);
            let rows = self.chips.len().div_ceil(columns.max(1));
            right -= step * columns as f64 + CHIP_GAP;
            let first = Point::new(right + step / 2.0, area.center().y - step * (rows as f64 - 1.0) / 2.0);
            for (nth, it) in self.chips.iter().enumerate() {
                let [column, row] = [nth % columns, nth / columns].map(|count| step * count as f64);
                shapes.push(chip(plan, it).at(Point::new(first.x + column, first.y + row)));
            }
        }

        let row = Rect { left: 0.0, top: top + plan.row, width: right, height: plan.values };
        shapes.extend(values(plan, ran, &self.code.lines[ran.lines.start], row, words));
        shapes
    }
}

fn line_group(kind: LineKind, shapes: Vec<Shape>) -> Shape {
    group(&format!("code-line {}", <&str>::from(kind)), shapes)
}

fn indent(line: &CodeLine) -> usize {
    line.text.len() - line.text.trim_start().len()
}

fn gap(plan: &Plan, first: &CodeLine, lines: Range<usize>, row: Rect, words: &Words) -> Shape {
    let left = plan.column_x(indent(first));
    let inset = 0.06 * plan.row;
    let area = Rect { left, width: plan.right - plan.corner() - left, ..row.grown(-inset) };
    let name = Label::at(missing(lines.len(), words), area.center()).size(plan.font).bold().class("alarm");
    group("", vec![rectangle("code-gap", area, plan.corner() / 2.0), name.shape()])
}

/// A server around the origin.
fn chip(plan: &Plan, chip: &Chip) -> Shape {
    let body = rounded_square("runner-body", Point::default(), plan.chip / 2.0, 0.3 * plan.chip);
    let letter = Label::new(chip.server, 0.0, 0.0).size(plan.font).bold();
    group(&format!("runner {} {}", chip.role.name(), term_class(chip.term)), vec![body, letter.shape()])
}

/// The result of the condition at the left, and each value below its name.
fn values(plan: &Plan, ran: &Ran, lit: &CodeLine, row: Rect, words: &Words) -> Vec<Shape> {
    let y = row.center().y;
    let mut shapes = Vec::new();
    let mut free_from = 0.0;
    if let Some(holds) = ran.holds {
        let width = bold_width("false", plan.font) + VALUE_GAP;
        let plate = Rect::around(Point::new(plan.sign_x / 2.0 + width / 2.0, y), width, 1.35 * plan.font);
        shapes.push(rectangle("code-result", plate, plan.corner() / 2.0));
        shapes.push(Label::at(holds, plate.center()).size(plan.font).bold().shape());
        free_from = plate.right();
    }

    let texts = Vec::from_iter(ran.values.iter().map(|(part, value)| text_of(part, value, words)));
    let [usual, smaller] = plan.value_fonts;
    let room = ran.values.iter().map(|(part, _)| plan.pitch * (part.len() as f64 + VALUE_OVERHANG));
    let is_any_long = texts.iter().zip(room).any(|(text, room)| bold_width(text, usual) > room);
    let font = if is_any_long { smaller } else { usual };

    let mut column = 0;
    for ((part, value), text) in ran.values.iter().zip(texts) {
        column += lit.text[column..].find(&**part).expect("a value belongs to a part of its line");
        let [left, right] = [column, column + part.len()].map(|column| plan.column_x(column));
        column += part.len();
        if *value != CodeValue::Operator {
            let [top, bottom] = [-0.14, 0.02].map(|share| row.top + share * plan.row);
            let corners = [(left, top), (left, bottom), (right, bottom), (right, top)];
            shapes.push(path_shape("code-brace", &line(&corners.map(|(x, y)| Point::new(x, y)))));
        }
        let half = bold_width(&text, font) / 2.0;
        let x = ((left + right) / 2.0).max(free_from + VALUE_GAP + half).min(row.right() - VALUE_GAP - half);
        shapes.push(Label::new(text, x, y).size(font).bold().class("on-ink").shape());
        free_from = x + half;
    }
    shapes
}
