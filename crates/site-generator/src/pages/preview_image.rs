//! Draws the PNG image with which other sites preview a link to a home page counterexample. Only a site
//! with a URL has link previews, so this module and its large dependency need the feature `previews`.

use anyhow::{Context, Result};
use model::frame::Frame;
use model::ids::ClientId;
use model::shop::Item;
use model::time::Span;
use model::wire::ToWorker;
use model::words::Words;
use resvg::{tiny_skia, usvg};
use scene::cluster::customer::face;
use scene::cluster::layout::{Form, Layout};
use scene::cluster::server_paint;
use scene::export::svg;
use scene::graphics::geometry::Point;
use scene::graphics::inline_styles::{inline, light};
use scene::graphics::items::draw_item;
use scene::graphics::shape::{Shape, group, rounded_square, translate};
use scene::paint;
use scene::playback::counterexample::is_violation_shown;
use scene::queries::Mood;
use scene::story_view::draw;

use super::home_counterexample::{HomeCounterexample, both_frames};
use crate::preview::PICTURE_SIZE;

impl HomeCounterexample {
    /// The PNG for link previews, with the outcome of both runs side by side. It needs no translation,
    /// so all languages share it.
    pub(crate) fn picture(&self) -> Result<Vec<u8>> {
        let mut driver = self.open();
        let mut at = self.counterexample.at;
        let both_frames = loop {
            let [right, wrong] = both_frames(&mut driver, ToWorker::Seek { at })?;
            if is_violation_shown(&self.counterexample, at, Some(&right)) {
                break [right, wrong];
            }
            at += Span::from_ms(100);
        };
        let (width, height) = PICTURE_SIZE;
        let halves = both_frames.iter().zip(["--soft", "--harm-soft"]).enumerate().map(
            |(nth, (frame, background))| {
                let shapes = half(frame, background);
                group("world", shapes).with("transform", translate(Point::new(606.0 * nth as f64, 0.0)))
            },
        );
        let preview_png = Shape::new("svg")
            .with("xmlns", "http://www.w3.org/2000/svg")
            .with("viewBox", format!("0 0 {width} {height}"))
            .with("width", width)
            .with("height", height)
            .with_children(halves.collect());
        png(&svg::text(&inline(&preview_png)))
    }
}

/// Draws one half of the preview image: the servers above, and Cheolsu with his sword or an empty slot
/// below.
fn half(frame: &Frame, background: &str) -> Vec<Shape> {
    let layout = Layout::new(Form::Narrow, frame.servers.len() as u8, &[ClientId::of_customer(1)]);
    let scene = draw(frame, &layout);
    let words = Words::default();
    let servers = scene.servers.iter().map(|server| {
        group(
            &server_paint::server_class(server),
            server_paint::server(&server.clone().without_text(), &words),
        )
        .with("transform", translate(server.at))
    });
    let ring = paint::floors(&scene, &words).into_iter().chain(servers).collect();
    let customer = &scene.clients[0];
    let mood = if customer.mood == Mood::Calm { Mood::Waiting } else { customer.mood };
    let owns = customer.account.items.get(&Item::LegendarySword).is_some_and(|count| *count > 0);
    let item = match owns {
        true => group("large", vec![draw_item(Item::LegendarySword, Point::default(), 150.0)]),
        false => rounded_square("empty", Point::default(), 62.0, 34.0),
    };
    vec![
        Shape::new("rect").with("fill", light(background)).with("width", 594).with("height", 630),
        group("ring", ring).with("transform", "translate(92 6) scale(1.02)"),
        group("man", vec![face(ClientId::of_customer(1), mood, 2.3)]).with("transform", "translate(64 374)"),
        group("thing", vec![item]).with("transform", "translate(430 496)"),
    ]
}

fn png(svg: &str) -> Result<Vec<u8>> {
    let tree = usvg::Tree::from_str(svg, &usvg::Options::default(), &usvg::Resolvers::default())?;
    let (width, height) = PICTURE_SIZE;
    let mut pixels = tiny_skia::Pixmap::new(width, height).context("a picture has a size")?;
    pixels.fill(tiny_skia::Color::WHITE);
    resvg::render(&tree, tiny_skia::Transform::identity(), &mut pixels.as_mut());
    Ok(pixels.encode_png()?)
}
