//! Renders the timeline as a standalone SVG file with a white background, for `replay --as svg`.

use model::words::Words;
use scene::history::Picture;
use scene::looks::plain;
use scene::shape::{Shape, group, units};
use scene::svg::text;

/// Renders the whole timeline in the page's light theme.
pub fn svg(picture: &Picture, words: &Words) -> String {
    let (width, height) = (units(picture.ruler.length), units(picture.breadth()));
    let whole = 0.0..picture.ruler.length;
    let shapes = [picture.lanes(words), picture.part(&whole), picture.heads(words)].concat();
    let ground = Shape::new("rect").class("ground").with("width", &width).with("height", &height);
    let file = Shape::new("svg")
        .with("xmlns", "http://www.w3.org/2000/svg")
        .with("viewBox", format!("0 0 {width} {height}"))
        .with("width", width)
        .with("height", height)
        .holding(vec![ground, group("cluster", shapes)]);
    text(&plain(&file))
}
