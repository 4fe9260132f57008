//! Renders the timeline as a standalone SVG file with a white background, for `replay --as svg`.

use model::words::Words;
use scene::export::svg::file;
use scene::timeline::Diagram;

/// Renders the whole timeline in the page's light theme.
pub fn svg(picture: &Diagram, words: &Words) -> String {
    let whole = 0.0..picture.axis.length;
    let shapes = [
        picture.draw(&whole, words),
        picture.draw_texts(&whole, &whole, words),
        vec![picture.heads(0.0, words)],
    ];
    file(shapes.concat(), picture.axis.length, picture.cross_axis.breadth, 0.0)
}
