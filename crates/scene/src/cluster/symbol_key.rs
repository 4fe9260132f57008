//! The key to the symbols of the stage and the time slider. Each sample is drawn by the code that draws
//! the real symbol.

use model::ids::{Endpoint, ServerId};
use model::shop::Item;

use super::message::{acknowledgement, heart, receipt, request_number};
use crate::cluster::server_paint::{CROWN, timer_ring};
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, circle, group, path_shape, rounded_square, term_class, text, translate};
use crate::graphics::tile::Tile;
use crate::playback::slider::Icon;

/// The width and height of a sample.
pub const SAMPLE_SIZE: u32 = 32;

/// The text key and the sample of each symbol.
pub fn items() -> Vec<(String, Shape)> {
    let entry = |is_committed, is_unsynced| {
        Tile { term: Some(1), item: Some(Item::LegendarySword), is_committed, is_unsynced, ..Tile::default() }
            .square(27.0)
    };
    let crown = path_shape("crown", CROWN);
    let timer =
        timer_ring().class("timer").with("stroke-dasharray", "70 30").with("transform", "scale(0.28)");
    let term = group("log-owner follower", vec![rounded_square("body", Point::default(), 12.0, 8.0)]);
    let socket = |outline| group("majority", vec![outline, text("bold", 5.5, "A")]);
    let on_stage = [
        ("leader", crown),
        ("timer", timer),
        ("heartbeat", heart()),
        ("term", term),
        ("votes", socket(circle("socket full", 12.5))),
        ("copies", socket(rounded_square("socket full", Point::default(), 12.5, 4.0))),
        ("acknowledgement", group("", acknowledgement(Endpoint::Server(ServerId::new(1))))),
        ("not-durable", entry(false, true)),
        ("uncommitted", entry(false, false)),
        ("committed", entry(true, false)),
        ("cached-reply", receipt(request_number(1), false)),
    ];
    let on_slider = Icon::ALL.map(|icon| {
        let shape = group(&icon.class(), vec![icon.path()]).with("transform", "scale(1.6) translate(0 -6)");
        (format!("symbols.slider-{}", icon.name), group("track", vec![shape]))
    });
    let center = translate(Point::new(f64::from(SAMPLE_SIZE) / 2.0, f64::from(SAMPLE_SIZE) / 2.0));
    let class = format!("cluster {}", term_class(1));
    let on_stage = on_stage.into_iter().map(|(name, shape)| (format!("symbols.{name}"), shape));
    let centered = |(key, shape)| (key, group(&class, vec![shape]).with("transform", &center));
    on_stage.chain(on_slider).map(centered).collect()
}
