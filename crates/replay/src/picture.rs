//! Renders the timeline as a standalone SVG file with a white background, for `replay --as svg`.

use model::words::Words;
use scene::export::svg::text;
use scene::graphics::inline_styles::inline;
use scene::graphics::shape::{Shape, group, units};
use scene::timeline::Diagram;

/// Renders the whole timeline in the page's light theme.
pub fn svg(picture: &Diagram, words: &Words) -> String {
    let (width, height) = (units(picture.axis.length), units(picture.breadth()));
    let whole = 0.0..picture.axis.length;
    let shapes = [picture.lanes(words), picture.draw_range(&whole), picture.lane_headers(words)].concat();
    let background = Shape::new("rect").class("ground").with("width", &width).with("height", &height);
    let file = Shape::new("svg")
        .with("xmlns", "http://www.w3.org/2000/svg")
        .with("viewBox", format!("0 0 {width} {height}"))
        .with("width", width)
        .with("height", height)
        .with_children(vec![background, group("cluster", shapes)]);
    text(&inline(&file))
}
