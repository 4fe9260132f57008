//! Turns lesson 9's rounds into shapes, and into words for a screen reader.

use model::time::{Span, Time};
use model::words::{Words, plain};

use super::{CHEOLSU, Order, PLACES, Rounds, place};
use crate::cluster::customer::head_icon;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::items::draw_item;
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::{Shape, group, rectangle, rounded_square};
use crate::graphics::tile::Tile;
use crate::story_view::lesson_pictures::lane::{self, Look};
use crate::story_view::lesson_pictures::parts::{Tone, alarm, bar, counted, label, saying_at, text};
use crate::text::description::labelled;
use crate::text::labels::{self, args};

/// The time bar is at least this long, so that a slow and a fast run are drawn to the same scale.
const TIME_BAR_MIN: Span = Span::from_ms(4_000);

fn ms(span: Span, words: &Words) -> String {
    words.fill("load.ms", &args([("number", plain(span.ms()))]))
}

impl Rounds {
    pub(in crate::story_view::lesson_pictures) fn describe(&self, words: &Words) -> Vec<String> {
        let mut sentences = Vec::from(
            [self.queue_heading(words), self.round_heading(words)]
                .map(|(name, remark)| labelled(name, &[remark])),
        );
        sentences.push(labelled(text("time-taken", words), &[self.elapsed(words), self.round_count(words)]));
        sentences.extend(self.speech.map(|name| words.text(&format!("say.{name}")).to_string()));
        sentences
    }

    pub(in crate::story_view::lesson_pictures) fn paint(&self, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let heading = |(name, remark): (&str, String), below: Rect| {
            let name = Label::new(name, plan.frame.left, below.top - 0.7 * plan.font).anchor(Anchor::Start);
            name.size(plan.font).bold().remark(remark).shape()
        };
        let tone = match self.queue.first() {
            Some(Order { has_failed: true, .. }) => "unlit",
            Some(_) if !self.is_batched => "jammed",
            _ => "",
        };
        let speech = |name| {
            let said = words.text(&format!("say.{name}"));
            saying_at(said, plan.chin, 1.0, plan.font, name == "at-last")
        };
        let empty =
            |nth| rounded_square("empty-slot", place(plan.round, nth), plan.tile() / 2.0, 0.24 * plan.tile());
        let shapes = vec![
            group(tone, vec![rectangle("lane-ground", plan.queue, 0.7 * plan.font)]),
            heading(self.queue_heading(words), plan.queue),
            heading(self.round_heading(words), plan.frame),
            rectangle("round", plan.frame, 0.7 * plan.font),
            group("", (self.round().len()..PLACES).map(empty).collect()),
            group("", self.phases(words)),
            group("orders", self.tiles()),
            group("", self.time_bar(words)),
            group("", self.speech.into_iter().map(speech).collect()),
        ];
        vec![group("rows", shapes)]
    }

    /// The newest round.
    fn round(&self) -> &[Order] {
        self.rounds().next_back().unwrap_or_default()
    }

    fn queue_heading<'a>(&self, words: &'a Words) -> (&'a str, String) {
        let count = self.queue.len() as u32;
        let remark = match (self.queue.first(), self.is_batched) {
            (Some(Order { has_failed: true, .. }), _) => counted("orders-lost", count, words),
            (None, false) => text("nobody", words).to_string(),
            (Some(_), false) => counted("customers", count, words),
            (None, true) => text("empty", words).to_string(),
            (Some(_), true) => counted(if self.are_accepted { "accepted" } else { "waiting" }, count, words),
        };
        (text(if self.is_batched { "update-queue" } else { "waits" }, words), remark)
    }

    fn round_heading<'a>(&self, words: &'a Words) -> (&'a str, String) {
        let time = ms(self.round_length(), words);
        let remark = match self.round().len() {
            0 => time,
            count => words.fill("shop.round-for", &args([("time", plain(time)), ("count", plain(count))])),
        };
        (text("one-round", words), remark)
    }

    fn phases(&self, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let phases = [
            ("phase-send", self.latency, 0.0),
            ("disk", self.sync, 4.1 * plan.follower_step()),
            ("phase-back", self.latency, 0.0),
        ];
        let phase = |((name, time, taken), place): ((&str, Span, f64), Rect)| {
            let at = Point::new((place.left + taken).midpoint(place.right()), place.center().y);
            let name = label(format!("{} {}", text(name, words), ms(time, words)), at);
            [rectangle("gauge-bar room", place, 0.5 * plan.font), name.size(plan.font).bold().shape()]
        };
        phases.into_iter().zip(plan.phases).flat_map(phase).collect()
    }

    /// The log's orders and then the queue's. An order keeps its number in this list when it goes from one to the other,
    /// so the page keeps its element, and the style sheet lets it glide there.
    fn tiles(&self) -> Vec<Shape> {
        let (plan, round) = (self.plan, self.round());
        let served = (round.len()..self.log.len()).map(|_| group("", Vec::new()));
        let in_rows = |orders: &[Order], rows: Rect, class: &str| {
            let tile = |(nth, order)| group(class, vec![self.tile(order)]).at(place(rows, nth));
            Vec::from_iter(orders.iter().take(PLACES).enumerate().map(tile))
        };
        let waiting = if self.is_batched { "glides" } else { "glides jammed" };
        served
            .chain(in_rows(round, plan.round, "glides"))
            .chain(in_rows(&self.queue, plan.queue, waiting))
            .collect()
    }

    fn tile(&self, order: &Order) -> Shape {
        let side = self.plan.tile();
        let content = match order.tile.item {
            _ if order.has_failed => return lane::tile(Look::Lost, side),
            _ if order.is_cheolsus => Some(head_icon(CHEOLSU, Point::default(), 0.8 * side)),
            item => item.map(|item| draw_item(item, Point::default(), 0.7 * side)),
        };
        Tile { is_unsynced: false, ..order.tile }.without_tick(side, side, Vec::from_iter(content))
    }

    fn elapsed(&self, words: &Words) -> String {
        match self.period.1.since(self.period.0) {
            short if short < Span::from_ms(50) => ms(short, words),
            long => labels::time_short(Time::ZERO + long, words),
        }
    }

    fn round_length(&self) -> Span {
        self.latency + self.sync + self.latency
    }

    fn do_rounds_overlap(&self) -> bool {
        let in_turn = Span::from_us(self.commits().len() as u64 * self.round_length().us());
        self.is_over && self.period.1.since(self.period.0) < in_turn
    }

    fn round_count(&self, words: &Words) -> String {
        let name = if self.do_rounds_overlap() { "rounds-overlap" } else { "rounds" };
        counted(name, self.commits().len() as u32, words)
    }

    /// One segment for each committed round, and a pale one for the time since. Rounds that overlap stand below each other.
    fn time_bar(&self, words: &Words) -> Vec<Shape> {
        let (plan, (start, end), commits) = (self.plan, self.period, self.commits());
        let whole = end.since(start).max(TIME_BAR_MIN);
        let x = |at: Time| plan.time.left + plan.time.width * at.since(start).us() as f64 / whole.us() as f64;
        let segment = |tone, from: Time, to: Time| {
            bar(tone, Rect { left: x(from), width: (x(to) - x(from) - 2.0).max(0.0), ..plan.time })
        };
        let is_slow = self.is_over && !self.is_batched;
        let starts = std::iter::once(start).chain(commits.iter().copied());
        let tone = if is_slow { Tone::Jammed } else { Tone::Now };
        let mut shapes = vec![
            bar(Tone::Room, plan.time),
            segment(Tone::Earlier, commits.last().copied().unwrap_or(start), end),
        ];
        if self.do_rounds_overlap() {
            shapes.pop();
            let height = plan.time.height / commits.len() as f64;
            shapes.extend(commits.iter().enumerate().map(|(nth, to)| {
                let left = x((*to - self.round_length()).max(start));
                let top = plan.time.top + height * nth as f64;
                bar(tone, Rect { left, top, width: x(*to) - left, height: 0.92 * height })
            }));
        } else {
            shapes.extend(starts.zip(&commits).map(|(from, to)| segment(tone, from, *to)));
        }

        let above = |text: &str, x: f64, font: f64| {
            Label::new(text, x, plan.time.top - 0.25 * plan.font - 0.5 * font)
                .anchor(Anchor::Start)
                .size(font)
                .bold()
        };
        if !self.is_over {
            shapes.push(
                above(text("time-taken", words), plan.time.left, plan.font)
                    .remark(self.elapsed(words))
                    .shape(),
            );
            return shapes;
        }
        let time = above(&self.elapsed(words), plan.time.left, plan.large_font);
        let rounds = above(&self.round_count(words), time.rect().right() + 0.8 * plan.font, 1.1 * plan.font);
        shapes.extend([if is_slow { alarm(time) } else { time }.shape(), rounds.shape()]);
        shapes
    }
}
