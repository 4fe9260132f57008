//! The Raft view with its rule line as one 1280 by 720 picture, for slides in other programs.

use model::frame::Frame;
use model::words::Words;

use super::canvas::PIN_SYMBOLS;
use super::label::{Anchor, BASELINE, Label, text_width};
use super::{RaftForm, RaftLayout, RaftScene, ring};
use crate::export::svg;
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, group, path_shape, translate, units};
use crate::rulebook::note::named_note;
use crate::stage::paint;
use crate::text::explanation::{Reason, RuleLine, rule_line};
use crate::text::headline::headline;

const MARGIN: f64 = 32.0;
const WIDTH: f64 = 1_280.0 - 2.0 * MARGIN;

/// The picture as an inline `<svg>` element. It needs the page's style sheet, so to save it as a file, insert it
/// into the page and export it with its computed styles. A `caption` takes the place of the rule line.
pub fn still(frame: &Frame, caption: Option<RuleLine>, words: &Words) -> String {
    let is_explained = caption.is_none();
    let state = || headline(frame, words).map(|[sentence, detail]| RuleLine::plain(sentence, detail));
    let line = caption.or_else(|| rule_line(frame, words)).or_else(state);
    let layout = RaftLayout::new(frame, RaftForm::Slide, WIDTH / 510.0);
    let (ring, scene) = (ring(frame, &layout), RaftScene::new(frame, &layout, words, is_explained));
    let servers = ring.servers.iter().map(|server| {
        group(&paint::server_class(server), paint::server(server, words))
            .with("transform", translate(server.at))
    });
    let layers =
        [paint::floors(&ring, words), paint::links(&ring, words), scene.shapes.clone(), servers.collect()];
    let layers = [layers.concat(), scene.moving_shapes(frame.at, false, None), scene.pins];
    let mut shapes = vec![group("", layers.concat()).with("transform", translate(Point::new(MARGIN, 168.0)))];
    shapes.extend(line.iter().flat_map(heading));
    shapes.extend(named_note(frame, words).map(|note| {
        let label = Label::new(note.text, MARGIN, 698.0, 22.0).anchor(Anchor::Start);
        let label = if note.is_warning { label.bold().colour("alarm") } else { label.stress(false) };
        label.fit(WIDTH).shape()
    }));
    let picture = svg::still("cluster still raft")
        .with("xmlns", "http://www.w3.org/2000/svg")
        .with("viewBox", "0 0 1280 720")
        .with("role", "img")
        .with("aria-label", line.map_or_else(|| words.text("stage.still").to_string(), |line| line.decision));
    svg::text(&picture.with_children(shapes))
}

fn heading(line: &RuleLine) -> Vec<Shape> {
    let source = line.source.as_ref().map(|source| {
        Label::new(&source.label, MARGIN + WIDTH, 48.0, 22.0).anchor(Anchor::End).stress(false)
    });
    let room = WIDTH - source.as_ref().map_or(0.0, |source| source.width() + 20.0);
    let decision = Label::new(&line.decision, MARGIN, 44.0, 38.0).anchor(Anchor::Start).bold().fit(room);
    let labels = [decision].into_iter().chain(source).map(Label::shape);
    let reasons = line.reasons.iter().zip(PIN_SYMBOLS).zip([94.0, 131.0]);
    labels.chain(reasons.flat_map(|((text, symbol), y)| reason(text, symbol, y))).collect()
}

fn reason(reason: &Reason, symbol: &str, y: f64) -> [Shape; 2] {
    let width: f64 = reason.parts.iter().map(|(text, is_bold)| text_width(text, 26.0, *is_bold)).sum();
    let size = 26.0 * ((WIDTH - 36.0) / width).min(1.0);
    let part = |(text, is_bold): &(String, bool)| {
        Shape::new("tspan").class(if *is_bold { "bold" } else { "" }).with_text(text)
    };
    let mut text =
        Shape::new("text").class("starts").with("x", MARGIN + 36.0).with("y", units(y + BASELINE * size));
    if reason.is_skipped {
        text = text.with("text-decoration", "line-through");
    }
    [
        path_shape("pin", symbol)
            .with("transform", format!("{} scale(1.3)", translate(Point::new(MARGIN + 13.0, y)))),
        text.with("font-size", units(size)).with_children(reason.parts.iter().map(part).collect()),
    ]
}
