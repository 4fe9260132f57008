//! The two fixed layouts of the diagram, in units of the view box.
//!
//! ```text
//!                  wide                         upright
//!    ↓     ┌─────┐  ┌─┐  ┌─────┐            ↓
//! Follower  →  Candidate  →  Leader       Follower ←─┐
//!    ↑  ↑────────┘              │           ↓  ↑     │
//!    └──────────────────────────┘         Candidate  │
//!                                           ↓  ↺     │
//!                                         Leader ────┘
//! ```

use model::frame::Transition::{self, GivesUp, IsDeposed, Starts, TimesOut, TimesOutAgain, Wins};

use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::Anchor;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Orientation {
    Wide,
    Upright,
}

impl Orientation {
    /// The one that is drawn larger in a space of this size.
    pub fn fitting(width: f64, height: f64) -> Orientation {
        let zoom = |places: &Places| f64::min(width / places.size.x, height / places.size.y);
        if zoom(&UPRIGHT) > zoom(&WIDE) { Orientation::Upright } else { Orientation::Wide }
    }

    pub(crate) fn size(self) -> Point {
        self.places().size
    }

    pub(super) fn places(self) -> &'static Places {
        match self {
            Orientation::Wide => &WIDE,
            Orientation::Upright => &UPRIGHT,
        }
    }
}

pub(super) struct Places {
    size: Point,
    /// The box of the followers, and the way from each box to the next.
    first_box: Rect,
    box_step: Point,
    /// These three are relative to the top left corner of a box.
    pub name: Point,
    pub job: Point,
    first_seat: Point,
    seat_step: f64,

    pub name_size: f64,
    pub type_size: f64,
    pub anchor: Anchor,
    /// The right end of the key to the red bar.
    pub legend_end: Point,
    pub arrows: [Arrow; 6],
}

pub(super) struct Arrow {
    pub transition: Transition,
    /// The shaft, and then the tip.
    pub path: &'static str,
    /// The label's lines are centered on this height.
    pub label: Point,
    pub label_width: f64,
}

impl Places {
    pub(super) fn area_of(&self, nth_box: usize) -> Rect {
        let corner = Point::new(self.first_box.left, self.first_box.top).plus(self.box_step, nth_box as f64);
        Rect { left: corner.x, top: corner.y, ..self.first_box }
    }

    pub(super) fn seat(&self, nth_box: usize, nth_server: usize) -> Point {
        let area = self.area_of(nth_box);
        let x = self.first_seat.x + self.seat_step * nth_server as f64;
        Point::new(area.left + x, area.top + self.first_seat.y)
    }
}

const WIDE: Places = Places {
    size: Point::new(880.0, 366.0),
    first_box: Rect { left: 0.0, top: 88.0, width: 272.0, height: 176.0 },
    box_step: Point::new(304.0, 0.0),
    name: Point::new(136.0, 25.0),
    job: Point::new(136.0, 51.0),
    first_seat: Point::new(52.0, 126.0),
    seat_step: 84.0,
    name_size: 25.0,
    type_size: 17.0,
    anchor: Anchor::Middle,
    legend_end: Point::new(878.0, 72.0),
    arrows: [
        Arrow {
            transition: Starts,
            path: "M66 50 V82 M59 75 L66 82 L73 75",
            label: Point::new(66.0, 28.0),
            label_width: 140.0,
        },
        Arrow {
            transition: TimesOut,
            path: "M214 82 V66 Q214 50 230 50 H324 Q340 50 340 66 V82 M333 75 L340 82 L347 75",
            label: Point::new(270.0, 28.0),
            label_width: 170.0,
        },
        Arrow {
            transition: TimesOutAgain,
            path: "M414 82 V66 Q414 50 430 50 H450 Q466 50 466 66 V82 M459 75 L466 82 L473 75",
            label: Point::new(440.0, 28.0),
            label_width: 175.0,
        },
        Arrow {
            transition: Wins,
            path: "M540 82 V66 Q540 50 556 50 H674 Q690 50 690 66 V82 M683 75 L690 82 L697 75",
            label: Point::new(625.0, 28.0),
            label_width: 200.0,
        },
        Arrow {
            transition: GivesUp,
            path: "M370 270 V286 Q370 302 354 302 H230 Q214 302 214 286 V270 M207 277 L214 270 L221 277",
            label: Point::new(292.0, 320.0),
            label_width: 400.0,
        },
        Arrow {
            transition: IsDeposed,
            path: "M744 270 V334 Q744 350 728 350 H82 Q66 350 66 334 V270 M59 277 L66 270 L73 277",
            label: Point::new(620.0, 333.0),
            label_width: 240.0,
        },
    ],
};

const UPRIGHT: Places = Places {
    size: Point::new(409.0, 432.0),
    first_box: Rect { left: 0.0, top: 30.0, width: 378.0, height: 84.0 },
    box_step: Point::new(0.0, 142.0),
    name: Point::new(12.0, 34.0),
    job: Point::new(12.0, 58.0),
    first_seat: Point::new(172.0, 42.0),
    seat_step: 80.0,
    name_size: 21.0,
    type_size: 16.0,
    anchor: Anchor::Start,
    legend_end: Point::new(404.0, 13.0),
    arrows: [
        Arrow {
            transition: Starts,
            path: "M24 3 V26 M17 19 L24 26 L31 19",
            label: Point::new(38.0, 13.0),
            label_width: 220.0,
        },
        Arrow {
            transition: TimesOut,
            path: "M24 118 V168 M17 161 L24 168 L31 161",
            label: Point::new(38.0, 143.0),
            label_width: 150.0,
        },
        Arrow {
            transition: TimesOutAgain,
            path: "M186 260 V270 Q186 286 202 286 H210 Q226 286 226 270 V260 M219 267 L226 260 L233 267",
            label: Point::new(240.0, 278.0),
            label_width: 160.0,
        },
        Arrow {
            transition: Wins,
            path: "M24 260 V310 M17 303 L24 310 L31 303",
            label: Point::new(38.0, 283.0),
            label_width: 110.0,
        },
        Arrow {
            transition: GivesUp,
            path: "M206 168 V118 M199 125 L206 118 L213 125",
            label: Point::new(220.0, 143.0),
            label_width: 175.0,
        },
        Arrow {
            transition: IsDeposed,
            path: "M24 402 V412 Q24 428 40 428 H388 Q404 428 404 412 V88 Q404 72 388 72 H383 M390 65 L383 72 L390 79",
            label: Point::new(40.0, 413.0),
            label_width: 340.0,
        },
    ],
};
