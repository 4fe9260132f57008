//! The leader's books: a speech bubble in the middle of the ring, with Cheolsu's balance as the leader keeps it. The
//! card never moves, so that an amount that stays is seen to stay.
//!
//! ```text
//!          ╱╲ tail, towards the leader
//!   ╭─────╯  ╰─────╮
//!   │  A's books   │
//!   │ ☺ ₩90,000    │
//!   │   #1 paid    │ last row
//!   ╰──────────────╯
//! ```

use model::frame::{BookedOrder, Booking, Books, Episode, Fact, Frame};
use model::ids::{ClientId, Endpoint};
use model::words::{Words, plain};

use crate::cluster::customer::head_icon;
use crate::cluster::layout::Layout;
use crate::cluster::majority::{Counted, Majority};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{FONT, Label};
use crate::graphics::ring::REACH;
use crate::graphics::shape::{Shape, group, line, path_shape, rectangle, term_class};
use crate::text::labels::{args, money};

const CHEOLSU: ClientId = ClientId::of_customer(1);

/// The measures of a card.
#[derive(Debug, PartialEq)]
struct Style {
    font: f64,
    amount_font: f64,
    /// The distance between the middles of two rows.
    row_step: f64,
    face_width: f64,
    socket_side: f64,
    corner_radius: f64,
    /// The width of the tail at the card, and its greatest length.
    tail_width: f64,
    tail_length: f64,
}

const LARGE: Style = Style {
    font: 18.0,
    amount_font: 25.0,
    row_step: 30.0,
    face_width: 26.0,
    socket_side: 23.0,
    corner_radius: 16.0,
    tail_width: 24.0,
    tail_length: 48.0,
};

const SMALL: Style = Style {
    font: FONT,
    amount_font: 18.0,
    row_step: 20.5,
    face_width: 18.0,
    socket_side: 18.0,
    corner_radius: 11.0,
    tail_width: 16.0,
    tail_length: 26.0,
};

/// The space between two parts of a row, and between a row and the side of the card.
const GAP: f64 = 5.0;

/// The tail begins this far inside the card, to cover the border there.
const TAIL_OVERLAP: f64 = 1.2;

/// The space around the word "unchanged" on its dark label.
const UNCHANGED_PADDING: Point = Point::new(9.0, 1.5);

#[derive(Clone, Debug, PartialEq)]
pub struct BooksCard {
    pub books: Books,
    pub last_row: Option<LastRow>,
    pub place: Rect,
    /// From the card to the tip, and back.
    tail: [Point; 3],
    style: &'static Style,
    /// The talk has not introduced the word "books".
    title_key: &'static str,
}

#[derive(Clone, Debug, PartialEq)]
pub enum LastRow {
    /// An order waits for these copies.
    Tally {
        number: u64,
        copies: Majority,
    },
    Booked(BookedOrder),
    /// The reply cache has answered a retry.
    Unchanged,
}

impl BooksCard {
    pub(super) fn of(frame: &Frame, layout: &Layout) -> Option<BooksCard> {
        let place = layout.books?;
        let books = frame.books?;
        let style = if layout.has_large_books() { &LARGE } else { &SMALL };
        let leader = layout.at(Endpoint::Server(books.leader))?;
        let tail = tail(place, leader, REACH * layout.scale, style);
        let title_key = if frame.finale.is_some() { "finale.books" } else { "books.title" };
        Some(BooksCard { books, last_row: last_row(frame, books), place, tail, style, title_key })
    }

    fn title(&self, words: &Words) -> String {
        words.fill(self.title_key, &args([("server", plain(self.books.leader))]))
    }

    fn is_overcharged(&self) -> bool {
        matches!(self.books.last_order, Some(BookedOrder { booking: Booking::Paid { times: 2.. }, .. }))
    }

    pub(super) fn describe(&self, words: &Words) -> String {
        let values =
            args([("title", plain(self.title(words))), ("money", plain(money(self.books.money, words)))]);
        let balance = words.fill("described.books", &values);
        let last_row = match &self.last_row {
            Some(LastRow::Tally { number, copies }) => {
                format!("#{number}: {}", copies.caption_beside(f64::MAX, words))
            }
            Some(LastRow::Booked(order)) => booking_text(*order, words),
            Some(LastRow::Unchanged) => words.text("books.unchanged").to_string(),
            None => return balance,
        };
        format!("{balance} ({last_row})")
    }

    pub(crate) fn paint(&self, words: &Words) -> Shape {
        let style = self.style;
        let middle = self.place.center();
        let title = Label::new(self.title(words), middle.x, middle.y - style.row_step);
        let last_row = self.last_row.as_ref().map(|row| self.paint_last_row(row, words));

        let shapes = vec![
            rectangle("page-of-books", self.place, style.corner_radius),
            path_shape("page-of-books", &line(&self.tail)),
            title.size(style.font).faint().shape(),
            self.paint_amount(words).at(middle),
            group("", Vec::from_iter(last_row)).at(Point::new(middle.x, middle.y + style.row_step)),
        ];
        group(&format!("books {}", term_class(self.books.term)), shapes)
    }

    /// Cheolsu's face and his balance, around the origin.
    fn paint_amount(&self, words: &Words) -> Shape {
        let style = self.style;
        let amount = Label::new(money(self.books.money, words), (style.face_width + GAP) / 2.0, 0.0);
        let amount = amount.size(style.amount_font).bold();
        let amount = if self.is_overcharged() { amount.class("alarm") } else { amount };

        let face_x = amount.rect().left - (style.face_width + GAP) / 2.0;
        let face_x = face_x.max(GAP + (style.face_width - self.place.width) / 2.0);
        group("", vec![head_icon(CHEOLSU, Point::new(face_x, 0.0), style.face_width), amount.shape()])
    }

    /// The row around the origin.
    fn paint_last_row(&self, row: &LastRow, words: &Words) -> Shape {
        let style = self.style;
        let label = |text: String, x: f64| Label::new(text, x, 0.0).size(style.font);
        match row {
            LastRow::Tally { number, copies } => {
                let number_width = label(format!("#{number}"), 0.0).bold().width();
                let room = self.place.width - number_width - 3.0 * GAP;
                let (sockets, width) = copies.unframed_sockets(style.socket_side, room);
                let number = label(format!("#{number}"), -(width + GAP) / 2.0).bold();
                group("", vec![number.shape(), sockets.at(Point::new((number_width + GAP) / 2.0, 0.0))])
            }
            LastRow::Booked(order) => {
                let text = label(booking_text(*order, words), 0.0);
                if self.is_overcharged() { text.bold().class("alarm").shape() } else { text.faint().shape() }
            }
            LastRow::Unchanged => {
                let text = label(words.text("books.unchanged").to_string(), 0.0).bold().class("on-ink");
                let width = text.width() + 2.0 * UNCHANGED_PADDING.x;
                let ground = Rect::around(Point::default(), width, style.socket_side + UNCHANGED_PADDING.y);
                group("unchanged", vec![rectangle("bubble", ground, 8.0), text.shape()])
            }
        }
    }
}

fn last_row(frame: &Frame, books: Books) -> Option<LastRow> {
    if let Some(tally) = tally(frame) {
        return Some(tally);
    }
    let marked_fact = frame.episode.as_ref().and_then(Episode::marked_fact);
    if matches!(marked_fact, Some(Fact::FindsInCache { server, .. }) if *server == books.leader) {
        return Some(LastRow::Unchanged);
    }
    books.last_order.map(LastRow::Booked)
}

/// The copies of the newest order, until it is committed.
fn tally(frame: &Frame) -> Option<LastRow> {
    let leader = frame.leader()?;
    let copies = Majority::of_drawn_purchase(frame)?;
    let Counted::Copies(index) = copies.counted else { return None };
    if index <= leader.commit_index {
        return None;
    }
    Some(LastRow::Tally { number: leader.entry(index)?.number?, copies })
}

fn booking_text(order: BookedOrder, words: &Words) -> String {
    let (key, times) = match order.booking {
        Booking::Paid { times: ..=1 } => ("books.paid", 1),
        Booking::Paid { times: 2 } => ("books.paid-twice", 2),
        Booking::Paid { times } => ("books.paid-often", times),
        Booking::Refunded => ("books.refunded", 1),
        Booking::Refused => ("books.refused", 1),
    };
    words.fill(key, &args([("number", plain(order.number)), ("count", plain(times))]))
}

/// The tail leaves the side of the card that faces the leader, and ends outside the leader's `reach`.
fn tail(card: Rect, leader: Point, reach: f64, style: &Style) -> [Point; 3] {
    let middle = card.center();
    let offset = middle.vector_to(leader);
    let inner = card.grown(-TAIL_OVERLAP);
    // The base keeps clear of the rounded corners.
    let straight = card.grown(-(style.corner_radius + style.tail_width / 2.0));

    let is_beside = offset.x.abs() / card.width > offset.y.abs() / card.height;
    let (base, along_side) = if is_beside {
        let x = if offset.x > 0.0 { inner.right() } else { inner.left };
        let y = middle.y + offset.y * (x - middle.x) / offset.x;
        (Point::new(x, y.clamp(straight.top, straight.bottom())), Point::new(0.0, 1.0))
    } else {
        let y = if offset.y > 0.0 { inner.bottom() } else { inner.top };
        let x = middle.x + offset.x * (y - middle.y) / offset.y;
        (Point::new(x.clamp(straight.left, straight.right()), y), Point::new(1.0, 0.0))
    };

    let length = (base.distance(leader) - reach).clamp(GAP, style.tail_length);
    let tip = base.plus(base.direction_to(leader), length);
    [base.plus(along_side, -style.tail_width / 2.0), tip, base.plus(along_side, style.tail_width / 2.0)]
}
