//! The overall arrangement of the picture, and how it divides the space between servers and customers.

use model::frame::DETAILED_CLIENTS_MAX;

/// The arrangement of the picture, which depends on the page and the shape of the window.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Form {
    /// Five servers beside an episode, with Cheolsu in the upper left corner.
    Home,
    /// The same on a phone.
    HomePhone,
    /// Customers on the left.
    #[default]
    Wide,
    /// For a phone held upright: customers below.
    Narrow,
    /// One of two compared runs, side by side. The run's name goes in the corner above the customers.
    SideBySide,
    /// One of two compared runs on a phone. They share the space for the ring, and each has its
    /// customers in its own half below.
    Stacked,
}

impl Form {
    pub fn is_home(self) -> bool {
        matches!(self, Form::Home | Form::HomePhone)
    }

    /// True for a comparison of two runs. It omits most text and numbers, which would distract from the
    /// difference.
    pub fn is_comparison(self) -> bool {
        matches!(self, Form::SideBySide | Form::Stacked)
    }
}

/// A crowd of customers forms columns of this length in a wide picture, and rows in a narrow one.
pub(super) const CROWD_COLUMN: usize = 5;
pub(super) const CROWD_ROW: usize = 10;
/// The height of the label that names each of two compared runs on a phone.
pub const RUN_LABEL_HEIGHT: f64 = 44.0;

/// The height of the rows of customers below the ring.
pub(super) fn customer_rows_height(form: Form, clients: usize) -> f64 {
    match (form, clients) {
        (Form::Narrow, 1) => 92.0,
        (Form::Narrow, few @ ..=DETAILED_CLIENTS_MAX) => 12.0 + 78.0 * few.div_ceil(2) as f64,
        (Form::Narrow, many) => 24.0 + 52.0 * many.div_ceil(CROWD_ROW) as f64,
        (Form::Stacked, _) => RUN_LABEL_HEIGHT + 92.0,
        _ => 0.0,
    }
}
