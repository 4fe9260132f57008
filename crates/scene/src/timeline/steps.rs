//! Draws each step of the timeline as a symbol on its lane.
//!
//! ```text
//!                                           ╭───╮ selection ring
//! ═══●═══════(✓)═══════[†]══════[#1]════════│[A]│═══
//!   dot     ballot     tile    receipt      ╰───╯ server
//! ```

use std::ops::Range;

use model::frame::{EventKind, Line, Role};
use model::ids::{Endpoint, ServerId};
use model::timeline::LaneStep;
use model::words::Words;

use super::Diagram;
use super::contents::ListedStep;
use super::heads::Figures;
use super::lanes::State;
use crate::cluster::message::{CHECK, receipt};
use crate::graphics::geometry::Point;
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, circle, group, path_shape, term_class};
use crate::graphics::tile::Tile;

pub(super) const DOT_RADIUS: f64 = 4.5;
/// The radius of a ballot or a tile.
const ICON_RADIUS: f64 = 11.0;
/// The radius of the invisible circle that takes the clicks.
const TARGET_RADIUS: f64 = 13.0;

/// The corners of a square symbol reach this many times as far as its sides.
pub(super) const CORNER_FACTOR: f64 = 1.3;
/// The space between those corners and the selection ring.
const SELECTION_GAP: f64 = 10.0;

/// A receipt is enlarged to fill a radius above this one. It never shrinks, so that its number stays legible.
const RECEIPT_RADIUS: f64 = 16.0;
/// A wider number is left out.
const RECEIPT_NUMBER_WIDTH_MAX: f64 = 29.0;

enum Symbol<'a> {
    /// A server crashes, or becomes the leader.
    Server(ServerId, State),
    /// A server answers the request of this line from its reply cache.
    Receipt(&'a Line),
    /// A server votes.
    Ballot {
        term: u64,
    },
    /// A purchase reaches a server's disk.
    Tile(Tile),
    Dot,
}

struct PlacedStep<'a> {
    index: usize,
    symbol: Symbol<'a>,
    at: Point,
    radius: f64,
    /// `None` unless the step is selected.
    selection_radius: Option<f64>,
    is_dim: bool,
}

impl Diagram {
    pub(super) fn draw_steps(&self, span: &Range<f64>, words: &Words) -> Vec<Shape> {
        // Large symbols are painted over small ones, and the selected one over all.
        let mut steps = self.steps_in(span);
        steps.sort_by_key(|listed| {
            let is_selected = self.view.selected == Some(listed.index);
            (is_selected, self.symbol_radius(listed.step) as u32)
        });
        steps.into_iter().map(|listed| self.place_step(listed).paint(self.figures(), words)).collect()
    }

    /// How far the symbol of a step reaches from its centre.
    pub(super) fn symbol_radius(&self, step: &LaneStep) -> f64 {
        match self.symbol(step) {
            Symbol::Server(..) | Symbol::Receipt(_) => self.figures().radius(),
            Symbol::Ballot { .. } | Symbol::Tile(_) => ICON_RADIUS,
            Symbol::Dot => DOT_RADIUS,
        }
    }

    fn symbol<'a>(&self, step: &'a LaneStep) -> Symbol<'a> {
        let Some(line) = &step.line else { return Symbol::Dot };
        let Endpoint::Server(id) = self.timeline.lanes[step.lane] else { return Symbol::Dot };

        let term = State::after(step).map_or(0, |state| state.term);
        match (line.kind, step.item) {
            (EventKind::Crash, _) => Symbol::Server(id, State { role: Role::Down, term: 0 }),
            (EventKind::Leads, _) => Symbol::Server(id, State { role: Role::Leader, term }),
            (EventKind::AnswersFromCache, _) => Symbol::Receipt(line),
            (EventKind::Votes, _) => Symbol::Ballot { term },
            (_, Some(item)) => Symbol::Tile(Tile { term: Some(term), item: Some(item), ..Tile::default() }),
            (_, None) => Symbol::Dot,
        }
    }

    fn place_step<'a>(&self, ListedStep { index, step, .. }: ListedStep<'a>) -> PlacedStep<'a> {
        let radius = self.symbol_radius(step);
        let is_selected = self.view.selected == Some(index);
        PlacedStep {
            index,
            symbol: self.symbol(step),
            at: self.position_of(step),
            radius,
            selection_radius: is_selected.then_some(CORNER_FACTOR * radius + SELECTION_GAP),
            is_dim: self.is_dim(index),
        }
    }
}

impl PlacedStep<'_> {
    fn paint(&self, figures: Figures, words: &Words) -> Shape {
        let mut shapes = vec![circle("target", TARGET_RADIUS)];
        if let Some(radius) = self.selection_radius {
            shapes.push(circle("chosen", radius));
        }
        shapes.push(match self.symbol {
            Symbol::Server(id, state) => figures.paint_server(id, state),
            Symbol::Receipt(line) => paint_receipt(line, self.radius, words),
            Symbol::Ballot { term } => {
                group(&term_class(term), vec![circle("ballot", self.radius), path_shape("mark", CHECK)])
            }
            Symbol::Tile(tile) => tile.square(2.0 * self.radius),
            Symbol::Dot => circle("dot", self.radius),
        });

        let class = if self.is_dim { "step dim" } else { "step" };
        group(class, shapes).at(self.at).with("data-step", self.index)
    }
}

fn paint_receipt(line: &Line, radius: f64, words: &Words) -> Shape {
    let number = words.fill("history.request", &line.args);
    let label = Label::fitting([number], Point::default(), RECEIPT_NUMBER_WIDTH_MAX);
    let scale = (radius / RECEIPT_RADIUS).max(1.0);

    let content = label.map(|label| label.bold().class("saved").shape());
    let is_hit = true;
    receipt(content, is_hit).with("transform", format!("scale({scale:.2})"))
}
