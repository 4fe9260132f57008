//! Text with an estimated size. SVG text cannot be measured without a browser, but a picture must know where
//! its labels end to keep them apart.

use super::geometry::{Point, Rect};
use super::shape::{Shape, units};

/// The type size of labels. A picture is scaled as a whole, so that this size is legible on its screen.
pub const FONT: f64 = 16.0;

/// The height of a line of labels.
pub(crate) const LINE: f64 = 19.0;

/// The distance from the middle of a line to its baseline, relative to the type size.
const BASELINE: f64 = 0.36;

/// Bold type is this many times as wide as regular type.
const BOLD_FACTOR: f64 = 1.05;

const REMARK_GAP: f64 = 8.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Anchor {
    Start,
    Middle,
    End,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Label {
    text: String,
    /// The anchor point, halfway up the line.
    at: Point,
    size: f64,
    anchor: Anchor,
    is_bold: bool,
    class: &'static str,
    /// A grey text that follows on the same line.
    remark: Option<String>,
}

impl Label {
    pub(crate) fn new(text: impl ToString, x: f64, y: f64) -> Label {
        let (text, at) = (text.to_string(), Point::new(x, y));
        Label { text, at, size: FONT, anchor: Anchor::Middle, is_bold: false, class: "", remark: None }
    }

    pub(crate) fn at(text: impl ToString, at: Point) -> Label {
        Label::new(text, at.x, at.y)
    }

    /// The first of these texts that is at most `width` wide in bold type.
    pub(crate) fn fitting(texts: impl IntoIterator<Item = String>, at: Point, width: f64) -> Option<Label> {
        let text = texts.into_iter().find(|text| bold_width(text, FONT) <= width)?;
        Some(Label::new(text, at.x, at.y))
    }

    pub(crate) fn anchor(self, anchor: Anchor) -> Label {
        Label { anchor, ..self }
    }

    pub(crate) fn size(self, size: f64) -> Label {
        Label { size, ..self }
    }

    pub(crate) fn bold(self) -> Label {
        Label { is_bold: true, ..self }
    }

    /// Grey, for a text of less importance.
    pub(crate) fn faint(self) -> Label {
        self.class("faint")
    }

    pub(crate) fn class(self, class: &'static str) -> Label {
        Label { class, ..self }
    }

    pub(crate) fn remark(self, remark: impl ToString) -> Label {
        Label { remark: Some(remark.to_string()), ..self }
    }

    /// Bold if `is_important`, and grey otherwise.
    pub(crate) fn bold_or_faint(self, is_important: bool) -> Label {
        if is_important { self.bold() } else { self.faint() }
    }

    pub(crate) fn width(&self) -> f64 {
        let remark = self.remark.as_ref().map_or(0.0, |remark| REMARK_GAP + regular_width(remark, self.size));
        let width_of = if self.is_bold { bold_width } else { regular_width };
        width_of(&self.text, self.size) + remark
    }

    pub(crate) fn rect(&self) -> Rect {
        let width = self.width();
        let offset = match self.anchor {
            Anchor::Start => width / 2.0,
            Anchor::Middle => 0.0,
            Anchor::End => -width / 2.0,
        };
        Rect::around(Point::new(self.at.x + offset, self.at.y), width, self.size)
    }

    pub(crate) fn shape(self) -> Shape {
        let anchor = match self.anchor {
            Anchor::Start => "starts",
            Anchor::Middle => "",
            Anchor::End => "ends",
        };
        let classes = [anchor, if self.is_bold { "bold" } else { "" }, self.class];
        let classes: Vec<&str> = classes.into_iter().filter(|class| !class.is_empty()).collect();
        let line = Shape::new("text")
            .class(classes.join(" "))
            .with("x", units(self.at.x))
            .with("y", units(self.at.y + BASELINE * self.size))
            .with("font-size", units(self.size));
        let Some(remark) = self.remark else { return line.with_text(self.text) };
        let remark = Shape::new("tspan").class("remark").with("dx", REMARK_GAP).with_text(remark);
        line.with_children(vec![Shape::new("tspan").with_text(self.text), remark])
    }
}

/// Estimates the width of a text in a typical sans-serif font.
pub fn regular_width(text: &str, size: f64) -> f64 {
    // The `sum` of no floats is -0.0, and a type size that is divided by that would be -∞.
    text.chars().map(character_width).fold(0.0, |width, more| width + more) * size
}

pub fn bold_width(text: &str, size: f64) -> f64 {
    regular_width(text, size) * BOLD_FACTOR
}

/// Relative to the type size.
fn character_width(character: char) -> f64 {
    match character {
        'i' | 'l' | 'j' | 'I' | '.' | ',' | ':' | '!' | ' ' | '’' => 0.28,
        'f' | 'r' | 't' | '-' | '(' | ')' => 0.38,
        'm' | 'w' | 'M' | 'W' => 0.88,
        'A'..='Z' => 0.66,
        '–' | '≤' => 0.6,
        // The rest of ASCII.
        ..='\u{7f}' => 0.57,
        // Combining accents.
        '\u{300}'..='\u{36f}' => 0.0,
        // The letters of alphabets, such as accented Latin, Greek and Cyrillic.
        ..'\u{1100}' | '\u{1e00}'..'\u{2000}' if character.is_alphabetic() => {
            if character.is_uppercase() {
                0.68
            } else {
                0.58
            }
        }
        // Hangul, Chinese, Japanese and symbols.
        _ => 0.94,
    }
}

/// Breaks a text into lines of bold type that are at most `width` times as wide as the type size.
pub fn wrap(text: &str, width: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split(' ') {
        match lines.last_mut() {
            Some(line) if bold_width(&format!("{line} {word}"), 1.0) <= width => {
                line.extend([" ", word]);
            }
            _ => lines.push(word.to_string()),
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accented_and_cyrillic_letters_are_as_narrow_as_latin_ones() {
        let width = |text| regular_width(text, 1.0);
        for text in ["éèôã", "ведо", "λόγο", "e\u{301}e\u{300}oa"] {
            assert!((width(text) - width("eeoa")).abs() < 0.1, "{text}");
        }
        assert!(width("하트비트") > 1.5 * width("eeoa"));
    }
}
