//! Draws the timeline's messages and steps, and the number of each line of the episode at its event.

use std::ops::Range;

use model::frame::{EventKind, MessageKind, Role};
use model::ids::Endpoint;
use model::time::Time;
use model::timeline::{LaneStep, Message};
use model::words::Words;

use super::Diagram;
use crate::cluster::message::{CHECK, receipt};
use crate::graphics::geometry::Point;
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, circle, group, line, path_shape, term_class, translate, units};
use crate::graphics::tile::Tile;
use crate::paint::SERVER_HALF_SIZE;

const DOT: f64 = 4.5;
pub(super) const NUMBER: f64 = 11.5;

impl Diagram {
    pub(super) fn draw_events(&self, span: &Range<f64>, words: &Words) -> Vec<Shape> {
        let mut steps = self.steps_in(span);
        // A dot must not lie on a figure.
        steps.sort_by_key(|(index, step)| (self.selected == Some(*index), self.radius(step) as u32));
        let messages = self.messages_in(span).into_iter().map(|message| self.message(message));
        let steps = steps.into_iter().map(|(index, step)| self.step(index, step, words));
        messages.chain(steps).chain(self.draw_numbers()).collect()
    }

    /// The time after which all is faint, because the episode is over.
    fn faint_after(&self) -> Option<Time> {
        self.episode
            .as_ref()
            .filter(|_| self.told.ended_at.is_some() && self.selected.is_none())
            .map(|it| it.end)
    }

    pub(super) fn is_dim(&self, step: usize) -> bool {
        !self.is_related(step) || self.faint_after().is_some_and(|end| self.timeline.steps[step].at > end)
    }

    fn emphasis(&self, message: &Message) -> &'static str {
        let leads = |cause, effect| self.timeline.could_influence(cause, effect);
        match self.selected {
            _ if self.shows_only_proof() => "proof",
            Some(selected) if message.caused == Some(selected) => "direct",
            Some(selected)
                if leads(selected, message.from) || message.caused.is_some_and(|it| leads(it, selected)) =>
            {
                ""
            }
            None if self.faint_after().is_none_or(|end| message.ends <= end) => "",
            _ => "dim",
        }
    }

    /// Draws a message, ending in an arrowhead or, if it was lost, a cross.
    fn message(&self, message: &Message) -> Shape {
        use MessageKind::*;
        let [from, to] = self.ends_of(message);
        let (ahead, apart) = (from.direction_to(to), from.distance(to));
        let length = match message.caused {
            Some(caused) => apart - self.radius(&self.timeline.steps[caused]) - 9.0,
            None if message.is_lost => apart,
            // It is still in flight.
            None => {
                let sent = self.timeline.steps[message.from].at;
                apart
                    * (self.timeline.end.since(sent).us() as f64
                        / message.ends.since(sent).us().max(1) as f64)
                        .min(0.8)
            }
        };
        let end = from.plus(ahead, length.max(0.0));
        let symbol = match message.is_lost {
            true => path_shape("end lost", "M-5 -5 L5 5 M5 -5 L-5 5").at(end),
            false => path_shape("end", "M0 -4 L9 0 L0 4 Z")
                .with("transform", format!("{} rotate({})", translate(end), units(from.heading_to(to)))),
        };
        let is_reply = matches!(
            message.kind,
            HeartbeatAnswer | AppendAnswer | PreVoteAnswer | VoteAnswer | Redirect | Answer
        );
        let class =
            format!("message {} {}", if is_reply { "answering" } else { "asking" }, self.emphasis(message));
        group(&class, vec![path_shape("way", &line(&[from, end])), symbol])
    }

    /// How far the symbol of a step reaches from its lane.
    pub(super) fn radius(&self, step: &LaneStep) -> f64 {
        match step.line.as_ref().map(|line| line.kind) {
            Some(EventKind::Crash | EventKind::Leads | EventKind::AnswersFromCache) => {
                SERVER_HALF_SIZE * self.figure_scale()
            }
            Some(kind) if kind == EventKind::Votes || step.item.is_some() => 11.0,
            _ => DOT,
        }
    }

    fn step(&self, index: usize, step: &LaneStep, words: &Words) -> Shape {
        let line = step.line.as_ref().expect("only listed steps are drawn");
        let (term, radius) = (step.state.map_or(0, |(_, term)| term), self.radius(step));
        let symbol = match (line.kind, self.timeline.lanes[step.lane]) {
            (EventKind::Crash, Endpoint::Server(id)) => self.figure(id, (Role::Down, 0)),
            (EventKind::Leads, Endpoint::Server(id)) => self.figure(id, (Role::Leader, term)),
            (EventKind::AnswersFromCache, _) => {
                let number =
                    Label::fitting([words.fill("history.request", &line.args)], Point::default(), 29.0);
                let receipt = receipt(number.map(|it| it.bold().class("saved").shape()), true);
                receipt.with("transform", format!("scale({:.2})", (radius / 16.0).max(1.0)))
            }
            (EventKind::Votes, _) => {
                group(&term_class(term), vec![circle("ballot", radius), path_shape("mark", CHECK)])
            }
            _ if step.item.is_some() => {
                Tile { term: Some(term), item: step.item, ..Tile::default() }.square(2.0 * radius)
            }
            _ => circle("dot", radius),
        };
        let chosen = (self.selected == Some(index)).then(|| circle("chosen", 1.3 * radius + 10.0));
        let shapes = [Some(circle("target", 13.0)), chosen, Some(symbol)].into_iter().flatten().collect();
        group(if self.is_dim(index) { "step dim" } else { "step" }, shapes)
            .at(self.position_of(step))
            .with("data-step", index)
    }

    /// Where the number of each line stands. It takes the place of a dot, and stands beside any other symbol.
    pub(super) fn number_places(&self) -> Vec<Point> {
        let mut places: Vec<Point> = Vec::new();
        for &line in &self.told.lines {
            let (event, radius) = match (self.step_of(line), self.loss_at(line.1)) {
                (Some((_, step)), _) => (self.position_of(step), self.radius(step)),
                (None, Some(lost)) => (self.place(lost.ends, lost.to), 2.0 * DOT),
                (None, None) => (self.point(self.axis.at(line.1), self.lanes.start + self.lane_width), DOT),
            };
            let aside = if radius > DOT { 0.75 * radius + 0.6 * NUMBER } else { 0.0 };
            let mut place = Point::new((event.x - aside).max(NUMBER), event.y + aside);
            while places.iter().any(|other| other.distance(place) < 2.0 * NUMBER) {
                place.x += 2.0;
            }
            places.push(place);
        }
        places
    }

    fn step_of(&self, (event_number, at): (u64, Time)) -> Option<(usize, &LaneStep)> {
        let steps = &self.timeline.steps;
        let since = steps.iter().enumerate().skip(steps.partition_point(|step| step.at < at));
        let mut same_time = since.take_while(|(_, step)| step.at == at);
        same_time.find(|(_, step)| step.line.as_ref().is_some_and(|line| line.event_number == event_number))
    }

    fn loss_at(&self, at: Time) -> Option<&Message> {
        self.timeline.messages.iter().rfind(|message| message.is_lost && message.ends == at)
    }

    /// An event without a lane, such as a partition, gets a line across all lanes.
    fn draw_numbers(&self) -> Vec<Shape> {
        let mut shapes = Vec::new();
        for (nth, (&line, place)) in self.told.lines.iter().zip(self.number_places()).enumerate() {
            let digits = Label::new(nth + 1, 0.0, 0.0).size(14.0).bold().shape();
            let number = group("line-number", vec![circle("", NUMBER), digits]).at(place);
            let step = self.step_of(line);
            if step.is_none() && self.loss_at(line.1).is_none() {
                shapes.insert(0, path_shape("everywhere", &self.across_lanes(line.1)));
            }
            shapes.push(if let Some((index, _)) = step { number.with("data-step", index) } else { number });
        }
        shapes
    }
}
