//! The picture as an inline `<svg>` element that does not move: alone, as a thumbnail, or with its words as a slide.
//!
//! Each needs the page's style sheet. To save one as a file, insert it into the page and export it with its computed
//! styles.

use model::frame::Frame;
use model::words::Words;

use super::slide_text::{self, CONTENT_WIDTH, Footer, MARGIN, PICTURE_TOP, SLIDE_HEIGHT, SLIDE_WIDTH};
use super::{Focus, Playback, RaftLayout, Viewport, draw};
use crate::export::svg;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::shape::{Shape, group, translate, units};
use crate::slide::panels::{Figure, Panels};
use crate::text::description::{Detail, describe};
use crate::text::slide::{Caption, Subject};
use crate::{paint, role_diagram, state_machines};

/// A thumbnail is laid out for a viewport of this width, or for the wide one if it has all panels.
const THUMBNAIL_WIDTH: f64 = 480.0;
const WIDE_THUMBNAIL_WIDTH: f64 = 760.0;
const THUMBNAIL_HEIGHT_PER_WIDTH: f64 = 0.6;
/// Low enough for a figure to be wide.
const FIGURE_HEIGHT_PER_WIDTH: f64 = 0.4;

/// A whole slide: the picture between its heading and its footer. `slide_text.rs` has the diagram.
pub fn still(frame: &Frame, caption: &Caption, panels: Panels, words: &Words) -> String {
    let footer = Footer::new(frame, caption, words);
    let area =
        Rect { left: MARGIN, top: PICTURE_TOP, width: CONTENT_WIDTH, height: footer.top - PICTURE_TOP };
    let focus = Focus { is_explained: caption.subject == Subject::Step, ..Focus::default() };

    let mut shapes = slide_text::heading(caption);
    shapes.push(picture_in(area, frame, panels, focus, words));
    shapes.extend(footer.paint());

    let sentences = caption.whole().plain_lines().join(" ");
    let element = svg::still("cluster still raft calm")
        .with("xmlns", "http://www.w3.org/2000/svg")
        .with("viewBox", view_box(SLIDE_WIDTH, SLIDE_HEIGHT))
        .with("role", "img")
        .with("aria-label", format!("{sentences} {}", description(frame, panels, words).join(" ")));
    svg::text(&element.with_children(shapes))
}

/// The picture, scaled to fill an area of a slide.
fn picture_in(area: Rect, frame: &Frame, panels: Panels, focus: Focus, words: &Words) -> Shape {
    let layout = RaftLayout::new(frame, Viewport::of_slide(area.width, area.height, panels));
    let scene = draw(frame, &layout, focus, words);

    let zoom = f64::min(area.width / scene.width, area.height / scene.height);
    let filled = Rect::around(area.center(), zoom * scene.width, zoom * scene.height);
    let transform = format!("{} scale({zoom:.3})", translate(Point::new(filled.left, filled.top)));
    group("", paint::picture(&scene, words)).with("transform", transform)
}

/// The picture alone.
pub fn picture(frame: &Frame, viewport: Viewport, focus: Focus, words: &Words) -> String {
    let scene = draw(frame, &RaftLayout::new(frame, viewport), focus, words);
    let element = svg::still(if focus.is_story_view { "cluster still orders" } else { "cluster still raft" })
        .with("viewBox", view_box(scene.width, scene.height))
        .with("role", "img")
        .with("aria-label", description(frame, viewport.panels, words).join(" "));
    svg::text(&element.with_children(paint::picture(&scene, words)))
}

/// A small picture without a legend, for a card that has its own title.
pub fn thumbnail(frame: &Frame, panels: Panels, playback: Playback, words: &Words) -> String {
    let width = if panels == Panels::ALL { WIDE_THUMBNAIL_WIDTH } else { THUMBNAIL_WIDTH };
    let height_per_width =
        if panels.figure.is_some() { FIGURE_HEIGHT_PER_WIDTH } else { THUMBNAIL_HEIGHT_PER_WIDTH };
    let viewport = Viewport { playback, ..Viewport::of_slide(width, height_per_width * width, panels) };
    let layout = RaftLayout { footer: None, ..RaftLayout::new(frame, viewport) };

    let scene = draw(frame, &layout, Focus { is_explained: true, ..Focus::default() }, words);
    let element =
        svg::still(if playback.is_slide() { "cluster still raft calm" } else { "cluster still raft" })
            .with("viewBox", view_box(scene.width, scene.height))
            .with("aria-hidden", "true");
    svg::text(&element.with_children(paint::picture(&scene, words)))
}

/// The picture without its rule line, in words.
pub fn description(frame: &Frame, panels: Panels, words: &Words) -> Vec<String> {
    match panels.figure {
        Some(Figure::Roles) if role_diagram::can_show(frame) => role_diagram::describe(frame, words),
        Some(Figure::State) if state_machines::can_show(frame) => state_machines::describe(frame, words),
        _ => describe(frame, Detail::Entries, words),
    }
}

fn view_box(width: f64, height: f64) -> String {
    format!("0 0 {} {}", units(width), units(height))
}
