//! Turns lesson 6's picture into shapes, and into words for a screen reader.

use model::words::{Words, grouped, plain};

use super::{A, Balance, Cut, Exchange, Purchase, Stage, TwoLeaders};
use crate::cluster::message::SIGN_RADIUS;
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::LINE;
use crate::graphics::shape::{Shape, circle, group, line, path_shape, rectangle, term_class, units};
use crate::graphics::tile::Tile;
use crate::story_view::lesson_pictures::parts::{SMALL_FONT, alarm, label, text};
use crate::story_view::strip::Mark;
use crate::text::labels::{args, money, server_list};

/// Half the width of a bubble's tail at its base.
const TAIL_BASE: f64 = 9.0;

/// The space around the words in the message's name.
const NAME_PADDING: f64 = 9.0;

/// The space on each side of the line that cuts A off.
const CUT_GAP: f64 = 8.0;

/// The comparison of two terms, in multiples of the type size.
const TERM_DISC_RADIUS: f64 = 0.8;
const TERM_DISTANCE: f64 = 1.45;
const COMPARISON_SIZE: Point = Point::new(5.4, 2.4);

fn floor_class(term: Option<u64>) -> String {
    format!("floor {}", term.map_or("dark".to_string(), term_class))
}

impl TwoLeaders {
    pub(in crate::story_view::lesson_pictures) fn paint(&self, words: &Words) -> Vec<Shape> {
        let floor = match self.cut {
            Some(cut) => self.divided_floor(cut, words),
            None => vec![
                circle(&floor_class(self.newest_term), self.plan.floor_radius).at(self.plan.floor_middle),
            ],
        };
        let shapes = vec![
            group("", floor),
            group("", self.tiles()),
            group("", self.balances.iter().map(|balance| self.bubble(*balance, words)).collect()),
            group("", self.exchange.iter().flat_map(|exchange| self.exchange(exchange, words)).collect()),
        ];
        vec![group("two-leaders", shapes)]
    }

    /// The two parts of the floor, and a line in the gap between them.
    fn divided_floor(&self, cut: Cut, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let radius = units(plan.floor_radius);
        let part = |term, y, arc_flags: &str| {
            let [left, right] = plan.floor_chord(y);
            let arc = format!("A{radius} {radius} 0 {arc_flags} {} {}", units(right.x), units(y));
            path_shape(&floor_class(term), &format!("{} {arc} Z", line(&[left])))
        };
        let name =
            label(words.text("part.cut-off"), Point::new(plan.port.x, plan.cut_y + CUT_GAP + plan.font));
        vec![
            part(cut.term_of_a, plan.cut_y - CUT_GAP, "0 1"),
            part(cut.term_of_others, plan.cut_y + CUT_GAP, "1 0"),
            path_shape("cut-line", &line(&plan.floor_chord(plan.cut_y))),
            alarm(name).size(plan.font).shape(),
        ]
    }

    fn tiles(&self) -> Vec<Shape> {
        let plan = self.plan;
        let mut shapes = Vec::new();
        for (server, purchases) in self.purchases.iter().enumerate() {
            for (nth, Purchase { order, is_deleted }) in purchases.iter().enumerate() {
                let at = plan.tile_at(server, nth, purchases.len());
                let cross = is_deleted.then(|| Mark::Deleted.shape(plan.tile));
                shapes.push(
                    group("", std::iter::once(order.tile.square(plan.tile)).chain(cross).collect()).at(at),
                );

                let count = order.count_label(plan.count_at(at, nth + 1 == purchases.len()));
                shapes.extend(count.map(|count| count.size(plan.font).shape()));
            }
        }
        shapes
    }

    /// Once the copies differ, each shows how it has come about.
    fn bubble(&self, balance: Balance, words: &Words) -> Shape {
        let (body, tip) = self.plan.bubbles[usize::from(balance.server.index())];
        let (base, across) = if tip.y > body.bottom() {
            (Point::new(tip.x, body.bottom() - 2.0), Point::new(1.0, 0.0))
        } else {
            (Point::new(body.left + 2.0, body.center().y), Point::new(0.0, 1.0))
        };
        let tail = line(&[base.plus(across, -TAIL_BASE), tip, base.plus(across, TAIL_BASE)]);

        let name = match balance.spent {
            Some(spent) => format!("{} − {}", grouped(balance.money + spent), grouped(spent)),
            None => text("balance-of", words).to_string(),
        };
        let font = self.plan.font;
        let name = label(name, body.at(0.5, 0.28)).size((font - 2.0).max(SMALL_FONT)).class("on-ink");
        let amount =
            label(money(balance.money, words), body.at(0.5, 0.7)).size(font + 1.0).bold().class("on-ink");
        let shapes =
            vec![path_shape("bubble", &tail), rectangle("bubble", body, 10.0), name.shape(), amount.shape()];
        group(if balance.spent.is_some() { "balance disputed" } else { "balance" }, shapes)
    }

    fn exchange(&self, exchange: &Exchange, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let mut shapes = Vec::new();
        for other in &exchange.others {
            let [at_a, at_other] = plan.way_from_a(*other);
            let path = match exchange.stage {
                Stage::Deposed { .. } => vec![at_other, at_a],
                // The refusal stands at the end of the way.
                Stage::Refused { .. } => {
                    vec![at_a, at_other.plus(at_other.direction_to(at_a), SIGN_RADIUS + 4.0)]
                }
                _ => vec![at_a, at_other],
            };
            shapes.push(Arrow { kind: ArrowKind::Solid, path }.shape());
        }

        let verdict = match exchange.stage {
            Stage::Obeyed => Some(text("obeyed", words)),
            Stage::Refused { .. } => Some(text("refused", words)),
            _ => None,
        };
        shapes.push(match exchange.stage {
            Stage::Refused { newer_term } => self.comparison(exchange.term, newer_term),
            _ => self.message_name(exchange, words),
        });
        shapes.extend(verdict.map(|verdict| alarm(label(verdict, plan.verdict)).size(plan.font).shape()));
        vec![group(&format!("announcement {}", term_class(exchange.term)), shapes)]
    }

    /// The reason for a refusal, such as "1 < 2", with each term in its colour.
    fn comparison(&self, older_term: u64, newer_term: u64) -> Shape {
        let font = self.plan.font;
        let term = |term: u64, side: f64| {
            let number = label(term, Point::default()).size(font + 1.0).bold().class("on-gen");
            let shapes = vec![circle("term-disc", TERM_DISC_RADIUS * font), number.shape()];
            group(&term_class(term), shapes).at(Point::new(side * TERM_DISTANCE * font, 0.0))
        };
        let frame = Rect::around(Point::default(), COMPARISON_SIZE.x * font, COMPARISON_SIZE.y * font);
        let shapes = vec![
            rectangle("frame-of-reason", frame, 0.5 * font),
            term(older_term, -1.0),
            alarm(label("<", Point::default())).size(font + 3.0).shape(),
            term(newer_term, 1.0),
        ];
        group("", shapes).at(self.plan.message)
    }

    /// A wide tile with the order and the term. A message to A has its name beside its arrow.
    fn message_name(&self, exchange: &Exchange, words: &Words) -> Shape {
        let plan = self.plan;
        let key = if exchange.stage == (Stage::Deposed { by_refusal: true }) {
            "shop.no-newer-term"
        } else {
            "shop.term"
        };
        let name = words.fill(key, &args([("term", plain(exchange.term))]));
        let order = if plan.has_room_for_order { exchange.order } else { None };
        let order = order.map(|order| order.content(plan.tile));
        let icon = order.as_ref().map_or(0.0, |(_, width)| width + NAME_PADDING / 2.0);
        let name = label(name, Point::new(icon / 2.0, 0.0)).size(plan.font).bold();
        let size = Point::new(name.width() + icon + 2.0 * NAME_PADDING, plan.font + LINE - 4.0);

        let icon_at = Point::new((NAME_PADDING + icon - size.x) / 2.0, 0.0);
        let icons = order.map(|(content, _)| content.at(icon_at));
        let tile = Tile { term: Some(exchange.term), ..Tile::default() };
        let tile = tile.with_content(size.x, size.y, icons.into_iter().chain([name.shape()]).collect());

        let Stage::Deposed { .. } = exchange.stage else { return tile.at(plan.message) };
        let [at_a, at_other] = plan.way_from_a(exchange.others[0]);
        let middle = at_a.middle(at_other);
        // Further left, it would seem to be said by the server on that side.
        let x = (middle.x - size.x / 2.0 + NAME_PADDING).max(plan.port.x);
        tile.at(Point::new(x, middle.y + size.y + NAME_PADDING / 2.0))
    }

    pub(in crate::story_view::lesson_pictures) fn describe(&self, words: &Words) -> Vec<String> {
        let mut sentences = Vec::new();
        if let Some(exchange) = &self.exchange {
            let key = match exchange.stage {
                Stage::Flying => "described.sent",
                Stage::Obeyed => "described.obeyed",
                Stage::Refused { .. } => "described.refused",
                Stage::Deposed { .. } => "described.told-term",
            };
            let others = server_list(&exchange.others, |id| id.to_string(), words);
            let values = [("server", plain(A)), ("servers", plain(others)), ("term", plain(exchange.term))];
            sentences.push(words.fill(key, &args(values)));
            if let Stage::Refused { newer_term } = exchange.stage {
                let values = args([("term", plain(exchange.term)), ("newer", plain(newer_term))]);
                sentences.push(words.fill("described.older-term", &values));
            }
        }
        for balance in &self.balances {
            let values = [("server", plain(balance.server)), ("money", plain(money(balance.money, words)))];
            sentences.push(words.fill("described.balance-at", &args(values)));
        }
        sentences
    }
}
