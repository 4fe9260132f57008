//! Turns lesson 6's picture into shapes, and into words for a screen reader.

use model::ids::ServerId;
use model::words::{Words, plain};

use super::{A, Content, Exchange, Fate, TwoLeaders};
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::Anchor;
use crate::graphics::shape::{Shape, group, line, path_shape, rectangle, term_class};
use crate::story_view::lesson_pictures::parts::{alarm, label, text};
use crate::text::labels::{args, money, server_list};

fn term_name(term: u64, words: &Words) -> String {
    words.fill("shop.term", &args([("term", plain(term))]))
}

impl TwoLeaders {
    pub(in crate::story_view::lesson_pictures) fn paint(&self, words: &Words) -> Vec<Shape> {
        let shapes = vec![
            group("", self.floor_shapes(words)),
            group("", self.terms.iter().map(|(server, term)| self.tag(*server, *term, words)).collect()),
            group("", self.balances.iter().map(|(server, won)| self.bubble(*server, *won, words)).collect()),
            group("", self.exchange.iter().map(|exchange| self.card(exchange, words)).collect()),
        ];
        vec![group("two-leaders", shapes)]
    }

    /// The two floors are joined while both sides have the same leader.
    fn floor_shapes(&self, words: &Words) -> Vec<Shape> {
        let (plan, [of_a, of_others]) = (self.plan, self.floors);
        let [mut left, right] = plan.floors;
        let gap = left.right().midpoint(right.left);
        if of_a == of_others && !self.is_a_cut_off {
            left.width = right.right();
        }
        let floor = |area, term: Option<u64>| {
            rectangle(&format!("floor {}", term.map_or("dark".to_string(), term_class)), area, plan.font)
        };
        let mut shapes = vec![floor(left, of_a), floor(right, of_others)];
        if self.is_a_cut_off {
            let ends = [left.top + 4.0, left.bottom() - 4.0].map(|y| Point::new(gap, y));
            let name = label(words.text("part.cut-off"), Point::new(plan.card.left, plan.card.center().y));
            shapes.push(path_shape("cut-line", &line(&ends)));
            shapes.push(alarm(name).anchor(Anchor::Start).size(1.2 * plan.font).shape());
        }
        shapes
    }

    fn tag(&self, server: ServerId, term: u64, words: &Words) -> Shape {
        let (at, font) = self.plan.tag(server);
        let name = label(term_name(term, words), at).size(font).bold();
        let plate = Rect::around(at, name.width() + 0.8 * font, 1.4 * font);
        group(&term_class(term), vec![rectangle("plate", plate, 0.4 * font), name.shape()])
    }

    fn bubble(&self, server: ServerId, won: i64, words: &Words) -> Shape {
        let plan = self.plan;
        let body = plan.balances[usize::from(server.index())];
        let (base, side) = (body.at(0.5, 0.98), 0.55 * plan.font);
        let tail = [(-side, 0.0), (0.0, side), (side, 0.0)].map(|(x, y)| Point::new(base.x + x, base.y + y));
        let name = label(text("balance-of", words), body.at(0.5, 0.26)).size(plan.font);
        let amount = label(money(won, words), body.at(0.5, 0.69)).size(0.9 * plan.large_font).bold();
        let shapes = vec![
            path_shape("bubble", &line(&tail)),
            rectangle("bubble", body, 0.6 * plan.font),
            name.class("on-ink").shape(),
            amount.class("on-ink").shape(),
        ];
        group(if self.have_diverged { "alarmed" } else { "" }, shapes)
    }

    /// The message with its term, the lines on which it travels, and a word on what became of it.
    fn card(&self, exchange: &Exchange, words: &Words) -> Shape {
        let plan = self.plan;
        let is_to_a = matches!(exchange.content, Content::NewerTerm { .. });
        let way = |server, has_tip: bool| match plan.way_from_card(server).to_vec() {
            path if has_tip => Arrow { kind: ArrowKind::Solid, path }.shape(),
            path => path_shape("arrow", &line(&path)),
        };
        // A refusal stands at the end of its line.
        let has_arrived = !is_to_a && exchange.fate() != Some(Fate::Refused);
        let mut shapes = vec![way(A, is_to_a)];
        shapes.extend(exchange.others.iter().map(|other| way(*other, has_arrived)));

        let name = label(message_name(exchange.content, words), plan.card.at(0.5, 0.26)).size(plan.font);
        let term = label(term_name(exchange.term, words), plan.card.at(0.5, 0.66)).size(plan.large_font);
        shapes.push(rectangle("message-card", plan.card, 0.7 * plan.font));
        shapes.extend([name, term].map(|line| line.bold().class("on-gen").shape()));

        let above = Point::new(plan.card.center().x, plan.card.top - plan.font);
        let verdict = match exchange.fate() {
            Some(Fate::Obeyed) => Some(alarm(label(text("obeyed", words), above))),
            Some(Fate::Refused) => Some(label(text("refused", words), above).bold()),
            _ => None,
        };
        shapes.extend(verdict.map(|verdict| verdict.size(1.25 * plan.font).shape()));
        group(&format!("announcement {}", term_class(exchange.term)), shapes)
    }

    pub(in crate::story_view::lesson_pictures) fn describe(&self, words: &Words) -> Vec<String> {
        let mut sentences = Vec::new();
        if let Some(exchange) = &self.exchange {
            let key = match exchange.content {
                Content::Heartbeat | Content::Order { fate: Fate::Flying, .. } => "described.sent",
                Content::Order { fate: Fate::Obeyed, .. } => "described.obeyed",
                Content::Order { fate: Fate::Refused, .. } => "described.refused",
                Content::NewerTerm { .. } => "described.told-term",
            };
            let others = server_list(&exchange.others, |id| id.to_string(), words);
            let values = [("server", plain(A)), ("servers", plain(others)), ("term", plain(exchange.term))];
            sentences.push(words.fill(key, &args(values)));
        }
        for (server, won) in &self.balances {
            let values = [("server", plain(server)), ("money", plain(money(*won, words)))];
            sentences.push(words.fill("described.balance-at", &args(values)));
        }
        sentences
    }
}

fn message_name(content: Content, words: &Words) -> String {
    match content {
        Content::Heartbeat => words.text("part.heartbeat").to_string(),
        Content::NewerTerm { is_refusal: true } => text("refusal", words).to_string(),
        Content::NewerTerm { is_refusal: false } => text("message", words).to_string(),
        Content::Order { item, count, .. } => {
            words.fill(&format!("shop.sell-{}", item.name()), &args([("count", plain(count))]))
        }
    }
}
