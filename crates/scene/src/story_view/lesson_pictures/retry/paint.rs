//! Turns lesson 10's picture into shapes, and into words for a screen reader.

use model::frame::{Answer, Request};
use model::ids::ServerId;
use model::words::{Words, grouped, plain};

use super::{A, Cache, Retry, Stage};
use crate::cluster::message::{RECEIPT_SIZE, receipt};
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::items::draw_item;
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::{Shape, group, line, path_shape, rectangle, term_class, translate};
use crate::story_view::lesson_pictures::parts::{label, text};
use crate::text::labels::{args, money};

/// Where the columns of the reply cache begin, as shares of the card's width.
const COLUMNS: [f64; 3] = [0.05, 0.38, 0.63];

fn answer_text(answer: Answer, words: &Words) -> &str {
    words.text(&format!("say.answer-{}", answer.name()))
}

impl Retry {
    pub(in crate::story_view::lesson_pictures) fn paint(&self, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let wire = |follower| path_shape("trail", &line(&[A, follower].map(|id| plan.place(id).0)));
        let (first, size) = plan.sword;
        let sword = |order: &Request, nth| {
            draw_item(order.item, Point::new(first.x + size * nth as f64, first.y), size)
        };
        let swords = self.order.iter().flat_map(|order| (0..self.swords).map(move |nth| sword(order, nth)));
        let attempts = self
            .order
            .iter()
            .flat_map(|order| (0..self.attempts.len()).map(|nth| self.attempt(order, nth, words)));
        let shapes = vec![
            group("", ServerId::all(5).skip(1).map(wire).collect()),
            group("", swords.collect()),
            group("", attempts.collect()),
            self.card(words),
        ];
        vec![group("retry", shapes)]
    }

    /// An arrow is dotted while its message travels, and then gets its name.
    fn attempt(&self, order: &Request, nth: usize, words: &Words) -> Shape {
        let (plan, stage) = (self.plan, self.attempts[nth]);
        let [there, mut back] = plan.ways(nth);
        let name = |name: &str, way: &[Point], roundness: f64, class: &str| {
            let name =
                label(format!("#{} {name}", order.number), way[0].middle(way[1])).size(plan.font).bold();
            let paper = Rect::around(name.rect().center(), name.width() + plan.font, 1.6 * plan.font);
            group(class, vec![rectangle("paper", paper, roundness * plan.font), name.shape()])
        };
        let arrow = |kind, path: &[Point]| Arrow { kind, path: path.to_vec() }.shape();

        let mut shapes =
            vec![arrow(if stage == Stage::Sent { ArrowKind::Dotted } else { ArrowKind::Solid }, &there)];
        if stage != Stage::Sent {
            shapes.push(name(text(&format!("buy-{}", order.item.name()), words), &there, 0.8, "receipt"));
        }
        let is_hit = nth > 0 && self.cache.as_ref().is_some_and(|cache| cache.is_hit);
        let reply = |answer| {
            name(answer_text(answer, words), &back, 0.3, if is_hit { "receipt hit" } else { "receipt" })
        };
        match stage {
            Stage::Sent | Stage::Received => {}
            Stage::Replied => shapes.push(arrow(ArrowKind::Dotted, &back)),
            Stage::Answered(answer) => shapes.extend([arrow(ArrowKind::Solid, &back), reply(answer)]),
            Stage::ReplyLost => {
                let reply = (self.charges > 0).then(|| reply(Answer::Done));
                back[1].x += plan.font;
                let cross = path_shape("cross", "M-11 -11 L11 11 M11 -11 L-11 11");
                let cross =
                    cross.with("transform", format!("{} scale({:.2})", translate(back[1]), plan.leader.1));
                shapes.extend([path_shape("arrow", &line(&back)), cross].into_iter().chain(reply));
            }
        }
        group(if nth + 1 < self.attempts.len() { "earlier" } else { "" }, shapes)
    }

    /// The leader's books, as its speech bubble.
    fn card(&self, words: &Words) -> Shape {
        let plan = self.plan;
        let (card, (leader, scale)) = (plan.card, plan.leader);
        let tail = [(-16.0, card.top + 1.5), (0.0, leader.y + 54.0 * scale), (16.0, card.top + 1.5)];
        let tail = tail.map(|(x, y)| Point::new(leader.x + x * scale, y));
        let head = Rect { height: plan.head, ..card };
        let body = Rect { top: head.bottom(), height: card.height - plan.head, ..card };

        let amount = at_right(money(self.books.money, words), head).size(1.2 * plan.large_font).bold();
        let shapes = vec![
            rectangle("page-of-books", card, plan.font),
            path_shape("page-of-books", &line(&tail)),
            in_column(text("cheolsus-balance", words), 0, head).size(1.1 * plan.font).faint().shape(),
            if self.charges > 1 { amount.class("alarm") } else { amount }.shape(),
            path_shape("code-rule", &line(&[body.at(0.005, 0.0), body.at(0.995, 0.0)])),
            match &self.cache {
                Some(cache) => group("", self.cache_table(cache, body, words)),
                None => {
                    group("", self.order.iter().flat_map(|order| self.charge_rows(order, body)).collect())
                }
            },
        ];
        group(&term_class(self.books.term), shapes)
    }

    fn charge_rows(&self, order: &Request, body: Rect) -> Vec<Shape> {
        let font = self.plan.large_font;
        let row = |nth: u32| {
            let row = Rect {
                top: body.top + body.height / 2.0 * f64::from(nth),
                height: body.height / 2.0,
                ..body
            };
            let class = if nth > 0 { "alarm" } else { "" };
            let number = in_column(format!("#{}", order.number), 0, row).size(font).bold().class(class);
            let item =
                draw_item(order.item, Point::new(number.rect().right() + font, row.center().y), 1.2 * font);
            let price = at_right(format!("−{}", grouped(self.price)), row).size(font).class(class);
            let ground = (nth > 0).then(|| rectangle("harm-ground", row.grown(-0.18 * font), 0.35 * font));
            group("", ground.into_iter().chain([number.shape(), item, price.shape()]).collect())
        };
        (0..self.charges).map(row).collect()
    }

    fn cache_table(&self, cache: &Cache, body: Rect, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let row = |from: f64, to: f64| Rect {
            top: body.at(0.0, from).y,
            height: (to - from) * body.height,
            ..body
        };
        let (title, headings, entry) = (row(0.03, 0.29), row(0.29, 0.52), row(0.48, 1.0));

        let icon = 1.2 * plan.font;
        let icon_at = Point::new(title.at(COLUMNS[0], 0.5).x + icon / 2.0, title.center().y);
        let placement = format!("{} scale({:.2})", translate(icon_at), icon / RECEIPT_SIZE);
        let name = label(text("reply-cache", words), Point::new(icon_at.x + 0.8 * icon, icon_at.y));
        let mut shapes = vec![
            receipt(Some(path_shape("mark", "M-7 -5 H7 M-7 3 H2")), false).with("transform", placement),
            name.anchor(Anchor::Start).size(1.1 * plan.font).bold().shape(),
            at_right(holders(cache, words), title).size(plan.font).faint().shape(),
        ];
        for (nth, name) in ["client", "number", "reply"].into_iter().enumerate() {
            shapes.push(in_column(text(name, words), nth, headings).size(plan.font).faint().shape());
        }

        let ground = |class| rectangle(class, entry.grown(-0.22 * plan.large_font), 0.35 * plan.large_font);
        let Some(saved) = &cache.saved else { return [shapes, vec![ground("place")]].concat() };
        shapes.push(ground(if cache.is_hit { "bubble" } else { "added-ground" }));
        let cells = [
            words.customer(saved.client),
            format!("#{}", saved.number),
            answer_text(saved.answer, words).to_string(),
        ];
        for (nth, cell) in cells.into_iter().enumerate() {
            let cell = in_column(cell, nth, entry).size(plan.large_font).bold();
            shapes.push(cell.class(if cache.is_hit { "on-ink" } else { "" }).shape());
        }
        shapes
    }

    pub(in crate::story_view::lesson_pictures) fn describe(&self, words: &Words) -> Vec<String> {
        let mut sentences = Vec::new();
        if let Some(order) = &self.order {
            let values = args([("number", plain(order.number)), ("count", plain(self.charges))]);
            for (nth, stage) in self.attempts.iter().enumerate() {
                sentences.push(
                    words
                        .fill(if nth == 0 { "described.orders-sword" } else { "described.repeats" }, &values),
                );
                match stage {
                    Stage::ReplyLost => sentences.push(words.text("described.reply-lost").to_string()),
                    Stage::Answered(answer) => {
                        sentences.push(format!("{A}: {}", answer_text(*answer, words)))
                    }
                    _ => {}
                }
            }
            sentences.extend((self.charges > 0).then(|| words.fill("described.charged", &values)));
        }
        let values = [("server", plain(A)), ("money", plain(money(self.books.money, words)))];
        sentences.push(words.fill("described.balance-at", &args(values)));
        if let Some(cache @ Cache { saved: Some(saved), .. }) = &self.cache {
            let entry = format!(
                "{} #{}, {}",
                words.customer(saved.client),
                saved.number,
                answer_text(saved.answer, words)
            );
            sentences.push(format!("{} ({}): {entry}", text("reply-cache", words), holders(cache, words)));
        }
        sentences
    }
}

/// Says which servers have the saved reply.
fn holders(cache: &Cache, words: &Words) -> String {
    match cache.holders {
        0 => text("empty", words).to_string(),
        count if count == cache.servers => text("on-every-server", words).to_string(),
        count => {
            words.fill("shop.on-servers", &args([("count", plain(count)), ("of", plain(cache.servers))]))
        }
    }
}

fn in_column(text: impl ToString, column: usize, row: Rect) -> Label {
    label(text, row.at(COLUMNS[column], 0.5)).anchor(Anchor::Start)
}

fn at_right(text: impl ToString, row: Rect) -> Label {
    label(text, row.at(1.0 - COLUMNS[0], 0.5)).anchor(Anchor::End)
}
