//! Chooses the position and size of each customer, depending on the form and the number of customers.

use model::frame::DETAILED_CLIENTS_MAX;

use super::form::{CROWD_COLUMN, CROWD_ROW, Form, RUN_LABEL_HEIGHT};
use super::space::Space;
use crate::graphics::geometry::Point;

/// The size and arrangement of a customer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CustomerStyle {
    /// Text beside the face, in a low row as wide as a phone, with the customer's items at the right
    /// end.
    Row,
    /// The balance below the face, and the newest item beside it.
    Corner,
    /// The same for a phone, without the name.
    SmallCorner,
    /// Text below the face.
    Tall,
    Small,
    /// Only a number and status symbols, for crowds.
    Crowd,
}

/// The position of a customer.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Seat {
    pub style: CustomerStyle,
    /// The scale factor, where 1 is the default size.
    pub scale: f64,
    /// The upper left corner of the drawing. For [`CustomerStyle::Crowd`], the centre of the disc.
    pub corner: Point,
    /// The point at which messages start and end.
    pub anchor: Point,
}

/// The position of a customer: in a column on the left, or in rows at the bottom of a narrow
/// picture.
pub(super) fn seat(space: &Space, nth: usize, of: usize) -> Seat {
    let seat = |style, x, y, anchor: (f64, f64)| Seat {
        style,
        scale: 1.0,
        corner: Point::new(x, y),
        anchor: Point::new(x + anchor.0, y + anchor.1),
    };
    let (row, column) = (nth as f64, |columns: usize| ((nth % columns) as f64, (nth / columns) as f64));
    let (form, bottom) = (space.form, space.height);
    match form {
        Form::Home => seat(CustomerStyle::Corner, 10.0, 6.0, (180.0, 70.0)),
        Form::HomePhone => seat(CustomerStyle::SmallCorner, 4.0, 2.0, (126.0, 52.0)),
        Form::Wide if of == 1 => seat(CustomerStyle::Tall, 20.0, 66.0, (190.0, 40.0)),
        Form::Wide if of == 2 => Seat {
            scale: 1.3,
            ..seat(CustomerStyle::Small, 4.0, (0.12 + 0.42 * row) * bottom, (240.0, 26.0))
        },
        Form::Wide if of <= DETAILED_CLIENTS_MAX => {
            let step = space.height / of as f64;
            let scale = f64::min(1.0, step / 76.0);
            Seat {
                scale,
                ..seat(CustomerStyle::Small, 8.0, step * (row + 0.5) - 36.0 * scale, (250.0, 26.0))
            }
        }
        Form::Wide => {
            let (row, column) = column(CROWD_COLUMN);
            seat(CustomerStyle::Crowd, 26.0 + 48.0 * column, 40.0 + 0.19 * bottom * row, (0.0, 0.0))
        }
        Form::SideBySide if of == 1 => {
            let scale = f64::min(1.0, (bottom - 64.0) / 250.0);
            Seat { scale, ..seat(CustomerStyle::Tall, 24.0, bottom - 262.0 * scale, (170.0 * scale, 40.0)) }
        }
        Form::SideBySide if of <= DETAILED_CLIENTS_MAX => {
            let step = (space.height - 70.0) / of as f64;
            let scale = f64::min(1.0, step / 76.0);
            Seat { scale, ..seat(CustomerStyle::Small, 12.0, 70.0 + step * row, (170.0 * scale, 20.0)) }
        }
        // Messages start between the two runs' halves.
        Form::Stacked => {
            let (top, step) = (bottom + RUN_LABEL_HEIGHT, 90.0 / of as f64);
            let seat = seat(CustomerStyle::Small, 10.0, top + 0.1 * step + step * row, (0.0, 0.0));
            Seat { scale: f64::min(1.12, step / 73.0), anchor: Point::new(200.0, bottom), ..seat }
        }
        Form::SideBySide => {
            let (row, column) = column(CROWD_COLUMN);
            let step = (space.height - 30.0) / CROWD_COLUMN as f64;
            seat(CustomerStyle::Crowd, 24.0 + 36.0 * column, 40.0 + step * row, (0.0, 0.0))
        }
        Form::Narrow if of == 1 => seat(CustomerStyle::Row, 8.0, bottom + 6.0, (190.0, -2.0)),
        Form::Narrow if of <= DETAILED_CLIENTS_MAX => {
            let (column, row) = column(2);
            seat(CustomerStyle::Small, 8.0 + 200.0 * column, bottom + 12.0 + 78.0 * row, (90.0, -4.0))
        }
        Form::Narrow => {
            let (column, row) = column(CROWD_ROW);
            seat(CustomerStyle::Crowd, 20.0 + 40.0 * column, bottom + 20.0 + 52.0 * row, (0.0, 0.0))
        }
    }
}
