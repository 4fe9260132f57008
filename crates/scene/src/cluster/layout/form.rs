//! The sizes in which the picture exists. The page chooses one, and scales it to its place.
//!
//! Most labels have one type size and fixed places. A picture is scaled as a whole, so that its type has at least 20 px
//! on a 1280×720 slide and 14 px on a phone. A text that does not fit is replaced by a shorter one or left out.
//!
//! ```text
//!  Wide, Low and Narrow       Side                         SmallSide
//! ┌──────────┬─────────┐     ┌─────────────┬─────────┐    ┌──────────┐
//! │ customer │         │     │ customer    │         │    │ customer │
//! ├──────────┘         │     ├─────────────┤ servers │    ├──────────┤
//! │       servers      │     │ WORLD_LINES │         │    │ servers  │
//! └────────────────────┘     └─────────────┴─────────┘    └──────────┘
//! ```

use crate::graphics::geometry::{Point, Rect};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Form {
    /// For a page whose captions stand beside the picture.
    #[default]
    Wide,
    /// For an iframe that is much wider than high.
    Low,
    /// For a phone.
    Narrow,
    /// One of two compared runs. Its captions stand below the customer.
    Side,
    /// The same on a phone, where the captions stand below the picture.
    SmallSide,
}

/// The place of a compared run's captions. `comparison.css` puts them there.
pub(super) const WORLD_LINES: Rect = Rect { left: 0.0, top: 170.0, width: 228.0, height: 218.0 };

/// The margins around the servers of a compared run.
const WORLD_RIGHT_MARGIN: f64 = 6.0;
const SMALL_SIDE_HORIZONTAL_MARGIN: f64 = 4.0;
const SMALL_SIDE_TOP_MARGIN: f64 = 84.0;
/// It is negative to win back most of the margin that a ring keeps below itself.
const SMALL_SIDE_BOTTOM_MARGIN: f64 = -8.0;

impl Form {
    /// A comparison omits most text and numbers, which would distract from the difference.
    pub fn is_comparison(self) -> bool {
        matches!(self, Form::Side | Form::SmallSide)
    }

    /// Whether this form is for a phone.
    pub fn is_small(self) -> bool {
        matches!(self, Form::Narrow | Form::SmallSide)
    }

    /// The width and the height of the view box. Some forms grow if they are full of customers or servers.
    pub(super) fn size(self, is_full: bool) -> Point {
        match (self, is_full) {
            (Form::Wide, false) => Point::new(640.0, 490.0),
            (Form::Wide, true) => Point::new(730.0, 490.0),
            (Form::Low, _) => Point::new(840.0, 370.0),
            (Form::Narrow, false) => Point::new(400.0, 312.0),
            (Form::Narrow, true) => Point::new(400.0, 348.0),
            (Form::Side, _) => Point::new(592.0, 388.0),
            (Form::SmallSide, _) => Point::new(204.0, 292.0),
        }
    }

    /// The part of the picture in which the servers may stand, unless a crowd takes some of it.
    pub(super) fn server_area(self, picture: Rect) -> Rect {
        match self {
            Form::Wide | Form::Low | Form::Narrow => picture,
            Form::Side => Rect {
                left: WORLD_LINES.width,
                width: picture.width - WORLD_LINES.width - WORLD_RIGHT_MARGIN,
                ..picture
            },
            Form::SmallSide => Rect {
                left: SMALL_SIDE_HORIZONTAL_MARGIN,
                top: SMALL_SIDE_TOP_MARGIN,
                width: picture.width - 2.0 * SMALL_SIDE_HORIZONTAL_MARGIN,
                height: picture.height - SMALL_SIDE_TOP_MARGIN - SMALL_SIDE_BOTTOM_MARGIN,
            },
        }
    }

    /// The scale factor of the servers, unless there are too many.
    pub(super) fn server_scale(self) -> f64 {
        match self {
            Form::Wide => 1.0,
            Form::Low | Form::Side => 0.9,
            Form::Narrow => 0.76,
            Form::SmallSide => 0.62,
        }
    }
}
