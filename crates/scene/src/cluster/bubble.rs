//! The text and the shape of the speech bubbles that `speech.rs` has chosen.

use model::words::{Words, plain};

use super::Speech;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{FONT, Label, bold_width};
use crate::graphics::shape::{Shape, path_shape, rectangle, units};
use crate::text::labels::{args, grouped, money};
use crate::text::machines::whole_ms;

impl Speech {
    pub fn text(&self, words: &Words) -> String {
        match self {
            Speech::Slogan(key) => words.text(key).to_string(),
            Speech::Balance(won) => grouped(*won),
            Speech::Read { server, won } => words.fill(
                "client.sees-old",
                &args([("server", plain(server)), ("money", plain(money(*won, words)))]),
            ),
            Speech::Sword { server, has_sword } => {
                let key = if *has_sword { "client.sees-sword" } else { "client.sees-no-sword" };
                words.fill(key, &args([("server", plain(server))]))
            }
            Speech::Wait(us) => words.fill("say.it-takes", &args([("ms", plain(whole_ms(*us)))])),
            Speech::GivesUp(seconds) => words.fill("say.gives-up", &args([("count", plain(seconds))])),
            Speech::Left(swords) => {
                words.fill("say.answer-stock", &args([("count", plain(grouped(*swords)))]))
            }
            Speech::Stock { server, swords: 0 } => {
                words.fill("client.sees-sold-out", &args([("server", plain(server))]))
            }
            Speech::Stock { server, swords } => words.fill(
                "client.sees-stock",
                &args([("count", plain(grouped(*swords))), ("server", plain(server))]),
            ),
        }
    }
}

/// Draws a speech bubble centred on the origin. `tail_offset` shifts its tail horizontally, towards the
/// speaker.
pub fn bubble(text: &str, tail_offset: f64) -> Vec<Shape> {
    bubble_with(path_shape("bubble", "M-16 14 L-22 30 L2 16 Z").at(Point::new(tail_offset, 0.0)), text)
}

/// Draws a speech bubble centred on the origin. `side` is 1 if it stands to the right of its speaker, and -1
/// if it stands to the left.
pub(crate) fn side_bubble(text: &str, side: f64) -> Vec<Shape> {
    let transform = format!("scale({side} 1) translate({} 0)", units(-bubble_half_width(text)));
    bubble_with(path_shape("bubble", "M8 -9 L-14 2 L8 9 Z").with("transform", transform), text)
}

/// Draws a tight bubble without a tail around the origin. Also returns its size.
pub(crate) fn tag(text: &str) -> (Vec<Shape>, Point) {
    let size = Point::new(bold_width(text, FONT) + 12.0, 24.0);
    let said = Shape::new("text").class("said").with("y", 6).with_text(text);
    (vec![rectangle("bubble", Rect::around(Point::default(), size.x, size.y), 9.0), said], size)
}

fn bubble_with(point: Shape, text: &str) -> Vec<Shape> {
    let body = Rect::around(Point::default(), 2.0 * bubble_half_width(text), 34.0);
    vec![point, rectangle("bubble", body, 14.0), Label::new(text, 0.0, 0.0).bold().class("said").shape()]
}

pub(crate) fn bubble_half_width(text: &str) -> f64 {
    bold_width(text, FONT) / 2.0 + 13.0
}
