//! Shows the shop's goods where a story is about them: the last sword on each leader's shelf, or the prices.

use model::frame::{Fact, Frame, Question, Role};
use model::ids::{Endpoint, ServerId};
use model::shop::{Item, Owner};
use model::words::{Words, plain};

use crate::cluster::layout::Layout;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::items::draw_item;
use crate::graphics::label::{Anchor, LINE, Label};
use crate::graphics::shape::{Shape, group, line, path_shape};
use crate::text::description::labelled;
use crate::text::labels::{args, money};

/// The stock of swords, as one leader knows it.
#[derive(Clone, Debug, PartialEq)]
pub struct Shelf {
    leader: ServerId,
    pub place: Rect,
    pub swords: i64,
    /// The middle of its label, which is wider than a small shelf and must stay inside the picture.
    label_x: f64,
}

/// The price of each item in won, in the top right corner.
#[derive(Clone, Debug, PartialEq)]
pub struct PriceList {
    corner: Point,
    step: f64,
    won: [i64; 2],
}

fn swords_at(frame: &Frame, server: ServerId) -> Option<i64> {
    let shop = frame.accounts.iter().find(|it| it.server == server && it.owner == Owner::Shop.name())?;
    shop.items.get(&Item::LegendarySword).copied()
}

/// True if the shop has at most one sword, and the story does not need the reply caches in the shelves' place.
pub fn is_about_last_sword(frame: &Frame) -> bool {
    let is_about_retry = frame.episode.as_ref().is_some_and(|episode| {
        let is_retry = |fact: &Fact| matches!(fact, Fact::Resends { .. } | Fact::FindsInCache { .. });
        matches!(episode.question, Question::Retry(_))
            || frame.game.is_none() && episode.newest_fact().is_some_and(is_retry)
    });
    let most = frame.servers.iter().filter_map(|server| swords_at(frame, server.id)).max();
    most.is_some_and(|swords| swords <= 1) && !is_about_retry
}

pub(super) fn shelves(frame: &Frame, layout: &Layout) -> Vec<Shelf> {
    let size = if layout.form.is_small() { Point::new(70.0, 56.0) } else { Point::new(80.0, 76.0) };
    let mut shelves: Vec<Shelf> = Vec::new();
    for leader in frame.servers.iter().filter(|server| server.role == Role::Leader) {
        let taken: Vec<Rect> = shelves.iter().map(|shelf| shelf.place).collect();
        // It stands outside the outline of a server that is cut off, unless that takes too much room.
        // Between two customers on a phone, only its board fits, and its label stands out below them.
        let narrowest = if layout.form.is_small() { Point::new(46.0, size.y) } else { size };
        let attempts = [(size, 16.0), (size, 2.0), (narrowest, 16.0)];
        let beside =
            |at| attempts.into_iter().find_map(|(size, gap)| layout.place_beside(at, size, gap, &taken));
        let place = layout.at(Endpoint::Server(leader.id)).and_then(beside);
        if let Some((place, swords)) = place.zip(swords_at(frame, leader.id)) {
            let label_x = place.center().x.clamp(42.0, layout.width - 42.0);
            shelves.push(Shelf { leader: leader.id, place, swords, label_x });
        }
    }
    shelves
}

/// The prices matter if the only customer could afford one sword, but never two.
pub(super) fn price_list(frame: &Frame, layout: &Layout) -> Option<PriceList> {
    let [customer] = frame.clients.as_slice() else { return None };
    let won = Item::ALL.map(|item| frame.prices.of(item));
    let owned = customer.account.items.iter().map(|(item, count)| frame.prices.of(*item) * count);
    let wealth = customer.account.money + owned.sum::<i64>();
    let step = if layout.form.is_small() { 24.0 } else { 32.0 };
    let list = PriceList { corner: Point::new(layout.width - 6.0, 16.0), step, won };
    let is_lone_lesson_picture = frame.game.is_some() && !layout.form.is_comparison();
    (is_lone_lesson_picture && (won[0]..2 * won[0]).contains(&wealth)).then_some(list)
}

impl Shelf {
    pub(crate) fn describe(&self, words: &Words) -> String {
        words.fill(
            "described.stock",
            &args([("server", plain(self.leader)), ("count", plain(self.swords.max(0)))]),
        )
    }

    pub fn paint(&self, words: &Words) -> Shape {
        let x = self.place.center().x;
        let board = self.place.bottom() - LINE - 3.0;
        let size = board - self.place.top - 3.0;
        let sword = draw_item(Item::LegendarySword, Point::new(x, self.place.top + size / 2.0), size);
        let (class, text) = match self.swords {
            ..=0 => ("sold", words.text("goods.sold-out").to_string()),
            count => ("", words.fill("goods.in-stock", &args([("count", plain(count))]))),
        };
        let shapes = vec![
            group(class, vec![sword]),
            path_shape(
                "board",
                &line(&[Point::new(x - 0.6 * size, board), Point::new(x + 0.6 * size, board)]),
            ),
            Label::new(text, self.label_x, self.place.bottom() - LINE / 2.0 + 2.0).bold().shape(),
        ];
        group("stock", shapes)
    }
}

impl PriceList {
    pub(crate) fn describe(&self, words: &Words) -> String {
        let price = |(item, won): (Item, i64)| {
            format!("{} {}", words.text(&format!("item.{}", item.name())), money(won, words))
        };
        labelled(words.text("goods.prices"), &Vec::from_iter(Item::ALL.into_iter().zip(self.won).map(price)))
    }

    pub fn paint(&self, words: &Words) -> Shape {
        let Point { x, y } = self.corner;
        let heading = Label::new(words.text("goods.prices"), x, y).anchor(Anchor::End).faint();
        let mut shapes = vec![heading.shape()];
        for (nth, (item, won)) in Item::ALL.into_iter().zip(self.won).enumerate() {
            let y = y + self.step * (nth + 1) as f64;
            let price = Label::new(money(won, words), x, y).anchor(Anchor::End).bold();
            let at = Point::new(price.rect().left - self.step / 2.0 - 2.0, y);
            shapes.extend([draw_item(item, at, self.step - 3.0), price.shape()]);
        }
        group("prices", shapes)
    }
}
