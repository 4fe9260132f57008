//! A whole slide as an SVG image, for the cards whose pictures the app does not draw. `lecture-export.js` adds the page's
//! style sheet.

use scene::export::pptx::Heading;
use scene::export::svg;
use scene::graphics::geometry::Point;
use scene::graphics::inline_styles::light;
use scene::graphics::shape::{Shape, translate};

pub(super) const WIDTH: u32 = 1920;
pub(super) const HEIGHT: u32 = 1080;

/// `heading` and `notes` are for PowerPoint.
pub(super) fn image(mut shapes: Vec<Shape>, heading: &Heading, notes: &str) -> String {
    shapes.insert(0, Shape::new("rect").with("width", WIDTH).with("height", HEIGHT).with("fill", "#ffffff"));
    let image = Shape::new("svg")
        .with("data-heading", serde_json::json!(heading))
        .with("role", "img")
        .with("aria-label", notes)
        .with("data-theme", "light")
        .with("data-motion", "reduce")
        .with("viewBox", format!("0 0 {WIDTH} {HEIGHT}"))
        .with("width", WIDTH)
        .with("height", HEIGHT)
        .with("font-family", light("--font"))
        .with("font-weight", 700)
        .with("fill", light("--ink"))
        .with_children(shapes);
    svg::text(&image)
}

pub(super) fn text_shape(content: &str, at: Point, size: f64) -> Shape {
    Shape::new("text").with("transform", translate(at)).with("font-size", size).with_text(content)
}
