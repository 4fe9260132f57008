//! Lines a crowd up below the chart of its purchases.

use super::space::Space;
use super::{CustomerStyle, Form, Layout, Seat};
use crate::graphics::geometry::{Point, Rect};

/// The size of a head with its hair, before scaling.
const HEAD_WIDTH: f64 = 84.0;
const HEAD_HEIGHT: f64 = 92.0;
/// The horizontal center of a head, relative to the customer's corner.
const HEAD_CENTER: f64 = 52.0;

/// If the customers' columns are narrower than this, the heads alternate between two rows.
const COLUMN_MIN: f64 = 18.0;

impl Layout {
    /// Replaces the customers' seats with one column each, and reserves the space above for the chart.
    pub(super) fn with_crowd_chart(mut self, space: &Space) -> Layout {
        let area = match self.form {
            Form::Narrow | Form::Stacked => {
                Rect { left: 6.0, top: space.height, width: 388.0, height: self.height - space.height }
            }
            Form::Wide | Form::SideBySide | Form::Home | Form::HomePhone => {
                Rect { left: 4.0, top: 12.0, width: self.area.left - 20.0, height: space.height - 24.0 }
            }
        };
        let column = area.width / self.clients.len() as f64;
        let rows = if column < COLUMN_MIN { 2 } else { 1 };
        let scale = column * rows as f64 / HEAD_WIDTH;
        let chart = Rect { height: area.height - HEAD_HEIGHT * scale * rows as f64 - 2.0, ..area };
        for (nth, (_, seat)) in self.clients.iter_mut().enumerate() {
            let anchor = Point::new(area.left + column * (nth as f64 + 0.5), chart.top + chart.height);
            let below = 2.0 + HEAD_HEIGHT * scale * (nth % rows) as f64;
            let corner = Point::new(anchor.x - HEAD_CENTER * scale, anchor.y + below);
            *seat = Seat { style: CustomerStyle::Head, scale, corner, anchor };
        }
        Layout { crowd_chart: Some(chart), ..self }
    }
}
