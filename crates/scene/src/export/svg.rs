//! Serializes shapes and scenes as SVG text. The site generator uses it for the still pictures that
//! pages show before any script has run, and `replay` for exported timelines.

use std::fmt::Write;

use model::escape::Escaped;
use model::frame::Frame;
use model::words::Words;

use crate::Scene;
use crate::graphics::geometry::Point;
use crate::graphics::inline_styles::inline;
use crate::graphics::shape::{Content, Shape, group, units};
use crate::paint;
use crate::story_view::describe_story;

/// The Story view's scene of this frame as an inline `<svg>` element. It needs the rules of `stage.css`. All text is
/// escaped.
pub fn svg(frame: &Frame, scene: &Scene, words: &Words) -> String {
    let picture = still("cluster still")
        .with("xmlns", "http://www.w3.org/2000/svg")
        .with("viewBox", format!("0 0 {} {}", scene.width, scene.height))
        .with("role", "img")
        .with("aria-label", describe_story(frame, scene, words).join(" "))
        .with_children(paint::picture(scene, words));
    text(&picture)
}

/// An `<svg>` element for a still picture. Without the page's styles it would be all black, so it has
/// `display="none"`, which the style sheet overrides.
pub fn still(class: &str) -> Shape {
    Shape::new("svg").class(class).with("display", "none")
}

/// A standalone file in the page's light theme, with a margin around the shapes.
pub fn file(shapes: Vec<Shape>, width: f64, height: f64, margin: f64) -> String {
    let (width, height) = (units(width + 2.0 * margin), units(height + 2.0 * margin));
    let background = Shape::new("rect").class("ground").with("width", &width).with("height", &height);
    let picture = group("cluster", shapes);
    let picture = if margin > 0.0 { picture.at(Point::new(margin, margin)) } else { picture };
    let file = Shape::new("svg")
        .with("xmlns", "http://www.w3.org/2000/svg")
        .with("viewBox", format!("0 0 {width} {height}"))
        .with("width", width)
        .with("height", height)
        .with_children(vec![background, picture]);
    text(&inline(&file))
}

/// Renders a shape and its children.
pub fn text(shape: &Shape) -> String {
    let mut markup = String::new();
    write_shape(&mut markup, shape);
    markup
}

fn write_shape(text: &mut String, shape: &Shape) {
    text.push('<');
    text.push_str(shape.tag);
    for (name, value) in &shape.attributes {
        let _ = write!(text, " {name}=\"{}\"", Escaped(value));
    }
    text.push('>');
    match &shape.content {
        Content::Text(content) => {
            let _ = write!(text, "{}", Escaped(content));
        }
        Content::Shapes(shapes) => shapes.iter().for_each(|shape| write_shape(text, shape)),
    }
    let _ = write!(text, "</{}>", shape.tag);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::layout::{Form, Layout};
    use crate::cluster::tests::{self, words};
    use crate::story_view::draw;

    #[test]
    fn picture_has_no_missing_translations() {
        let frames = [tests::frame(), tests::one_machine(), tests::web_servers()];
        for (lang, frame) in
            ["en", "ko"].iter().flat_map(|lang| frames.iter().map(move |frame| (lang, frame)))
        {
            // The words of a test panic on a missing text.
            svg(frame, &draw(frame, &Layout::of(frame, Form::Wide)), &words(lang));
        }
    }

    #[test]
    fn texts_are_escaped() {
        let hostile = "<script>\"&'</text>";
        let texts = ["described.server", "role.leader", "role.follower", "name.Cheolsu"];
        let words = Words::new(texts.map(|key| (key.to_string(), hostile.to_string())).into());
        let frame = tests::frame();
        let text = svg(&frame, &draw(&frame, &Layout::of(&frame, Form::Wide)), &words);
        assert!(!text.contains("<script"), "{text}");
        assert!(text.contains("&lt;script&gt;&quot;&amp;'&lt;/text&gt;"));
    }
}
