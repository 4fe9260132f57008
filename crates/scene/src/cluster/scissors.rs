//! A button on a link or a wall, which cuts or repairs it. `ring_and_logs/scissors.rs` chooses where they stand.

use model::command::Command;
use model::words::Words;

use crate::graphics::geometry::Point;
use crate::graphics::icons;
use crate::graphics::shape::{Shape, circle, group, path_shape};

/// The size of the icon relative to that on a button.
const ICON_SCALE: f64 = 0.8;

#[derive(Clone, Debug, PartialEq)]
pub struct Scissors {
    pub at: Point,
    pub repairs: bool,
    /// The commands that a press sends.
    pub commands: Vec<Command>,
}

impl Scissors {
    /// Lost messages stop beside the scissors, so `SCISSORS_DISTANCE` in `ring_and_logs/stops.rs` must grow with this.
    pub const RADIUS: f64 = 15.0;

    pub(crate) fn paint(&self, words: &Words) -> Shape {
        let class = if self.repairs { "scissors repairs" } else { "scissors" };
        let tooltip = words.text(if self.repairs { "button.heal" } else { "button.cut" });

        let half = icons::BUTTON_SIZE / 2.0;
        let centered = format!("scale({ICON_SCALE}) translate(-{half} -{half})");
        let icon = path_shape("", icons::button("scissors")).with("transform", centered);

        let parts = vec![Shape::new("title").with_text(tooltip), circle("", Scissors::RADIUS), icon];
        group(class, parts).at(self.at)
    }
}
