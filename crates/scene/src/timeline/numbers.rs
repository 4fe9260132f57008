//! Marks the event of each line of the episode with the number of that line.
//!
//! ```text
//!  on a dot    beside a symbol    beside a loss    on no lane
//! ═══(1)═══════════[A]═════════════════✕═══════════════┊═════
//!               (2)                 (3)               (4)
//! ═════════════════════════════════════════════════════┊═════
//! ```

use model::time::Time;

use super::steps::DOT_RADIUS;
use super::{Diagram, TEXT_SIZE, ToldLine};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, circle, group, path_shape};

const RADIUS: f64 = 11.5;

/// The room that the cross of a lost message gets.
const LOSS_RADIUS: f64 = 9.0;

/// Beside a symbol, a number moves left and down by these shares of the two radii, so that they overlap slightly.
const SYMBOL_RADIUS_SHARE: f64 = 0.75;
const OWN_RADIUS_SHARE: f64 = 0.6;

/// A number that would overlap an earlier one moves to the right in steps of this length.
const NUDGE: f64 = 2.0;

pub(super) struct Number {
    value: usize,
    at: Point,
    event: Event,
}

/// How the event of a line appears in the timeline.
#[derive(Clone, Copy)]
enum Event {
    Step {
        index: usize,
    },
    /// A message to this lane is lost.
    Loss {
        time: Time,
        lane: usize,
    },
    /// An event that belongs to no lane, such as a partition. It gets a line across all lanes.
    Global {
        time: Time,
    },
}

impl Diagram {
    pub(super) fn draw_numbers(&self) -> Vec<Shape> {
        let numbers = self.place_numbers();

        // The lines come first, so that none of them crosses out a number.
        let mut shapes = Vec::new();
        for number in numbers.iter().rev() {
            if let Event::Global { time } = number.event {
                shapes.push(path_shape("everywhere", &self.across_lanes(time)));
            }
        }
        shapes.extend(numbers.iter().map(Number::paint));
        shapes
    }

    pub(super) fn place_numbers(&self) -> Vec<Number> {
        let mut numbers: Vec<Number> = Vec::new();
        for &line in &self.view.told.lines {
            let event = self.event_of(line);
            let preferred = self.preferred_position(event);

            // Stay clear of the picture's left edge, and of the earlier numbers.
            let mut at = Point::new(preferred.x.max(RADIUS), preferred.y);
            while numbers.iter().any(|earlier| earlier.at.distance(at) < 2.0 * RADIUS) {
                at.x += NUDGE;
            }
            numbers.push(Number { value: numbers.len() + 1, at, event });
        }
        numbers
    }

    fn event_of(&self, ToldLine { event_number, at: time }: ToldLine) -> Event {
        let steps = &self.timeline.steps;
        let mut same_instant =
            steps.partition_point(|step| step.at < time)..steps.partition_point(|step| step.at <= time);
        let step = same_instant
            .find(|&index| steps[index].line.as_ref().is_some_and(|line| line.event_number == event_number));
        if let Some(index) = step {
            return Event::Step { index };
        }

        match self.timeline.messages.iter().rfind(|message| message.is_lost && message.ends == time) {
            Some(message) => Event::Loss { time, lane: message.to },
            None => Event::Global { time },
        }
    }

    fn preferred_position(&self, event: Event) -> Point {
        match event {
            Event::Step { index } => {
                let step = &self.timeline.steps[index];
                let center = self.position_of(step);
                let radius = self.symbol_radius(step);
                if radius > DOT_RADIUS { beside(center, radius) } else { center }
            }
            Event::Loss { time, lane } => beside(self.point_on_lane(time, lane), LOSS_RADIUS),
            Event::Global { time } => {
                let after_first_lane = self.cross_axis.lanes.start + self.cross_axis.lane_width;
                self.point(self.axis.at(time), after_first_lane)
            }
        }
    }
}

fn beside(symbol: Point, symbol_radius: f64) -> Point {
    let shift = SYMBOL_RADIUS_SHARE * symbol_radius + OWN_RADIUS_SHARE * RADIUS;
    Point::new(symbol.x - shift, symbol.y + shift)
}

impl Number {
    pub(super) fn area(&self) -> Rect {
        Rect::around(self.at, 2.0 * RADIUS, 2.0 * RADIUS)
    }

    fn paint(&self) -> Shape {
        let digits = Label::new(self.value, 0.0, 0.0).size(TEXT_SIZE).bold().shape();
        let disc = group("line-number", vec![circle("", RADIUS), digits]).at(self.at);
        match self.event {
            // A click on the number selects its step.
            Event::Step { index } => disc.with("data-step", index),
            Event::Loss { .. } | Event::Global { .. } => disc,
        }
    }
}
