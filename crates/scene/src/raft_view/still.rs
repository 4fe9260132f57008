//! The Raft view as a picture that does not move: alone, or with its rule line as a 1280 by 720 slide.

use crate::slide::panels::Panels;
use model::frame::Frame;
use model::words::Words;

use super::{Focus, RaftLayout, Viewport, draw};
use crate::export::svg;
use crate::graphics::label::{Anchor, Label, text_width, wrap};
use crate::graphics::shape::{Shape, group, units};
use crate::paint;
use crate::rulebook::note::slide_note;
use crate::text::description::{Detail, describe};
use crate::text::explanation::{Reason, RuleLine};
use crate::text::slide::Caption;

const MARGIN: f64 = 32.0;
const WIDTH: f64 = 1_280.0 - 2.0 * MARGIN;

/// The type sizes of the decision, of its reasons and of the footer.
const DECISION: f64 = 38.0;
const REASON: f64 = 25.0;
const FOOTER: f64 = 20.0;

/// The room for the source, in the footer of every step.
const SOURCE_WIDTH: f64 = 280.0;

/// The picture begins no higher than this, so that it keeps its place from step to step.
const PICTURE_TOP: f64 = 152.0;

/// The picture as an inline `<svg>` element. It needs the page's style sheet, so to save it as a file, insert
/// it into the page and export it with its computed styles.
pub fn still(frame: &Frame, caption: &Caption, panels: Panels, words: &Words) -> String {
    let (line, focus) = (&caption.line, Focus { is_explained: caption.is_step, ..Focus::default() });
    let (mut shapes, top) = heading(line);
    let (footer, bottom) = footer(frame, caption, words);
    let top = top.max(PICTURE_TOP);
    let viewport = Viewport::of_slide(WIDTH, bottom - top, panels);
    let scene = draw(frame, &RaftLayout::new(frame, viewport), focus, words);
    let zoom = (WIDTH / scene.width).min(viewport.height / scene.height);
    let transform = format!("translate({MARGIN} {}) scale({zoom:.3})", units(top));
    shapes.push(group("", paint::picture(&scene, words)).with("transform", transform));
    let said = line.plain_lines().join(" ");
    let picture = svg::still("cluster still raft")
        .with("xmlns", "http://www.w3.org/2000/svg")
        .with("viewBox", "0 0 1280 720")
        .with("role", "img")
        .with("aria-label", format!("{said} {}", description(frame, words)));
    svg::text(&picture.with_children([shapes, footer].concat()))
}

/// The picture alone, as an inline `<svg>` element for the page.
pub fn picture(frame: &Frame, viewport: Viewport, focus: Focus, words: &Words) -> String {
    let scene = draw(frame, &RaftLayout::new(frame, viewport), focus, words);
    let picture = svg::still(if focus.is_story { "cluster still orders" } else { "cluster still raft" })
        .with("viewBox", format!("0 0 {} {}", scene.width, scene.height))
        .with("role", "img")
        .with("aria-label", description(frame, words));
    svg::text(&picture.with_children(paint::picture(&scene, words)))
}

/// A small picture without a legend, for a card that has its own title.
pub fn thumbnail(frame: &Frame, panels: Panels, words: &Words) -> String {
    let width = if panels == Panels::ALL { 760.0 } else { 480.0 };
    let layout = RaftLayout::new(frame, Viewport::of_slide(width, 0.6 * width, panels));
    let bottom = layout.footer.filter(|_| !panels.ring).map(|footer| footer.top);
    let focus = Focus { is_explained: true, ..Focus::default() };
    let scene = draw(frame, &RaftLayout { footer: None, ..layout }, focus, words);
    let view_box = format!("0 0 {} {}", scene.width, units(bottom.unwrap_or(scene.height)));
    let picture = svg::still("cluster still raft").with("viewBox", view_box).with("aria-hidden", "true");
    svg::text(&picture.with_children(paint::picture(&scene, words)))
}

/// The picture without its rule line, in words.
pub fn description(frame: &Frame, words: &Words) -> String {
    describe(frame, Detail::Entries, words).join(" ")
}

/// The height of the words above the picture in a [`still`].
pub fn heading_height(line: &RuleLine) -> f64 {
    heading(line).1.max(PICTURE_TOP)
}

/// The decision and its reasons, and where they end.
fn heading(line: &RuleLine) -> (Vec<Shape>, f64) {
    let (mut shapes, mut y) = (Vec::new(), 22.0);
    let [large, small] = line.widths().map(|width| (WIDTH / width - 0.1).floor());
    let (large, small) = (large.clamp(REASON, DECISION), small.clamp(FOOTER, REASON));
    for text in wrap(&line.decision, WIDTH / large) {
        shapes.push(
            Label::new(text, MARGIN, y + 0.65 * DECISION).size(large).anchor(Anchor::Start).bold().shape(),
        );
        y += 1.3 * DECISION;
    }
    for reason in &line.reasons {
        for parts in wrapped(reason, small) {
            y += 1.36 * REASON;
            let text =
                Shape::new("text").class(if reason.is_skipped { "starts alarm" } else { "starts faint" });
            let text = text.with("x", MARGIN).with("y", units(y - 0.32 * REASON)).with("font-size", small);
            let text = if reason.is_skipped { text.with("text-decoration", "line-through") } else { text };
            shapes.push(text.with_children(parts));
        }
    }
    (shapes, y + 8.0)
}

/// The lines of a reason, with its values in bold.
fn wrapped(reason: &Reason, size: f64) -> Vec<Vec<Shape>> {
    let (mut lines, mut x) = (Vec::new(), WIDTH);
    for (text, is_bold) in &reason.parts {
        for word in text.split_inclusive(' ') {
            let width = text_width(word, size, *is_bold);
            if x + width > WIDTH {
                lines.push(Vec::new());
                x = 0.0;
            }
            x += width;
            let part = Shape::new("tspan").class(if *is_bold { "bold" } else { "" }).with_text(word);
            lines.last_mut().expect("the first word begins a line").push(part);
        }
    }
    lines
}

/// The note about changed rules and the source, and where they begin.
fn footer(frame: &Frame, Caption { line, topic, .. }: &Caption, words: &Words) -> (Vec<Shape>, f64) {
    let label = |text: &str, x: f64, above: usize| {
        Label::new(text, x, 694.0 - 1.3 * FOOTER * above as f64).size(FOOTER)
    };
    let source = line
        .source
        .as_ref()
        .map(|source| label(&source.label, MARGIN + WIDTH, 0).anchor(Anchor::End).stress(false));
    let note = slide_note(frame, topic.as_deref(), words);
    let lines =
        note.as_ref().map(|note| wrap(&note.text, (WIDTH - SOURCE_WIDTH) / FOOTER)).unwrap_or_default();
    let is_warning = note.is_some_and(|note| note.is_warning);
    let notes = lines.iter().rev().enumerate().map(|(above, text)| {
        let label = label(text, MARGIN, above).anchor(Anchor::Start);
        if is_warning { label.bold().class("alarm") } else { label.stress(false) }
    });
    (notes.chain(source).map(Label::shape).collect(), 700.0 - 1.3 * FOOTER * lines.len().max(1) as f64)
}
