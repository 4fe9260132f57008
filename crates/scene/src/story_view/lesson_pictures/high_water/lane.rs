//! The lane beside lesson 8's rows, on which the heartbeat carries the mark to the followers.

use model::frame::{Frame, MessageKind, Packet};
use model::ids::Endpoint;

use super::{CHEOLSU, HighWater, MarkLine, last_purchase};
use crate::cluster::PacketShape;
use crate::cluster::message::{self, Look};
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, group, term_class};
use crate::graphics::tile::Tile;
use crate::story_view::lesson_pictures::row_grid::Plan;

/// The side of an entry on its way, in multiples of the type size.
const ENTRY_SIDE: f64 = 1.6;

impl HighWater {
    /// The way that the mark has taken, with the heart that has carried it.
    pub(super) fn announcement(&self, mark: MarkLine) -> Shape {
        let plan = self.grid.plan;
        let from_leader = plan.row_to_lane(mark.leader_row);
        let arrow = |row: &usize| {
            let [follower, on_lane] = plan.row_to_lane(*row);
            Arrow { kind: ArrowKind::Solid, path: [from_leader, [on_lane, follower]].concat() }.shape()
        };
        let mut shapes = Vec::from_iter(self.told_rows.iter().map(arrow));
        let between = self.told_rows.first().map(|row| from_leader[1].middle(plan.row_to_lane(*row)[1]));
        if self.has_heart {
            shapes.extend(between.map(|at| heart(mark.number, plan).at(at)));
        }
        group(&format!("announcement {}", term_class(mark.term)), shapes)
    }

    /// `None` for a message that the lesson is not about.
    pub(super) fn message(&self, packet: &Packet, frame: &Frame) -> Option<PacketShape> {
        let plan = self.grid.plan;
        let is_read =
            packet.number.is_none() && [packet.from, packet.to].contains(&Endpoint::Client(CHEOLSU));
        let symbol = match packet.kind {
            _ if packet.cut => return None,
            _ if is_read => message::symbol(packet, None, Look::Items),
            MessageKind::Vote | MessageKind::VoteAnswer => message::symbol(packet, None, Look::Items),
            MessageKind::Heartbeat if self.mark.is_some() && self.told_rows.is_empty() => {
                vec![heart(last_purchase(frame.leader()?, packet.rpc.leader_commit?, &self.grid), plan)]
            }
            MessageKind::Append if packet.item.is_some() => {
                let last = packet.rpc.prev?.index + u64::from(packet.entries);
                vec![entry(self.grid.number(last), packet.term, plan)]
            }
            _ => return None,
        };
        let mut path = plan.to_lane(packet.from);
        path.extend(plan.to_lane(packet.to).into_iter().rev());
        Some(PacketShape::new(packet, path, symbol))
    }
}

/// A heartbeat with the number that it carries.
fn heart(number: usize, plan: &Plan) -> Shape {
    let heart = message::heart().with("transform", format!("scale({:.2})", plan.note_font / message::RADIUS));
    let number = Label::new(number, 0.0, -1.5).size(plan.note_font).bold().class("on-gen");
    group("", vec![heart, number.shape()])
}

/// An append, with the number of its last entry.
fn entry(number: usize, term: Option<u64>, plan: &Plan) -> Shape {
    let side = ENTRY_SIDE * plan.note_font;
    let number = Label::new(number, 0.0, 0.0).size(plan.note_font).bold();
    Tile { term, ..Tile::default() }.with_content(side, side, vec![number.shape()])
}
