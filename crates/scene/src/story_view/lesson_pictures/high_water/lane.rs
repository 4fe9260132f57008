//! The lane beside lesson 8's rows. It has room for one thing: the heartbeat with the mark, the entries that the leader
//! resends, or Cheolsu's read.

use model::frame::{Frame, MessageKind, Packet};
use model::ids::{Endpoint, ServerId};
use model::words::{Words, plain};

use super::{CHEOLSU, HighWater, MarkLine, News, Row, has_told_followers, last_purchase};
use crate::cluster::PacketShape;
use crate::cluster::message::{self, Look};
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::graphics::geometry::Point;
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::{Shape, group, term_class};
use crate::graphics::tile::Tile;
use crate::story_view::lesson_pictures::parts::label;
use crate::story_view::lesson_pictures::row_grid::{Plan, ROWS};
use crate::text::labels::args;

/// The space between the lane and a name beside it, which entries pass.
const NAME_GAP: f64 = 22.0;

/// The side of a resent entry, in multiples of the type size.
const ENTRY_SIDE: f64 = 1.6;

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Lane {
    Heartbeat(MarkLine),
    /// The followers in these rows lack entries. They do not ask for them: the leader resends whatever they have not
    /// acknowledged.
    Resends {
        leader: ServerId,
        leader_row: usize,
        term: u64,
        rows: Vec<usize>,
    },
}

impl Lane {
    /// `None` if the leader has nothing more to tell.
    pub(super) fn of(frame: &Frame, rows: &[Row], mark: MarkLine) -> Option<Lane> {
        let MarkLine { leader_row, term, .. } = mark;
        let leader = &frame.servers[leader_row];
        if frame.servers.iter().all(|server| server.commit_index >= leader.last_index) {
            return None;
        }

        let behind: Vec<usize> =
            (0..rows.len()).filter(|row| rows[*row].end() < rows[leader_row].end()).collect();
        if !has_told_followers(frame) {
            Some(Lane::Heartbeat(mark))
        } else if !behind.is_empty() {
            Some(Lane::Resends { leader: leader.id, leader_row, term, rows: behind })
        } else if mark.news != News::Heard {
            Some(Lane::Heartbeat(mark))
        } else {
            None
        }
    }

    pub(super) fn paint(&self, plan: &Plan, words: &Words) -> Shape {
        match self {
            Lane::Heartbeat(mark) => {
                let followers: Vec<usize> = (0..ROWS).filter(|row| *row != mark.leader_row).collect();
                let mut shapes = arrows(plan, mark.leader_row, &followers);
                let holders = match mark.news {
                    News::Unsent => vec![mark.leader_row],
                    News::Flying => Vec::new(),
                    News::Heard => followers,
                };
                shapes.extend(
                    holders.into_iter().map(|row| heart(mark.number, plan).at(plan.row_to_lane(row)[1])),
                );
                shapes.push(heading(words.text("part.heartbeat"), plan).shape());
                group(&format!("announcement {}", term_class(mark.term)), shapes)
            }
            Lane::Resends { leader, leader_row, term, rows } => {
                let mut shapes = arrows(plan, *leader_row, rows);
                let name = words.fill("shop.resends", &args([("server", plain(leader))]));
                let beside = Point::new(plan.lane - NAME_GAP, plan.y(rows[rows.len() / 2]));
                let beside = label(&name, beside).size(plan.note_font).bold().anchor(Anchor::End);
                shapes.push(if beside.rect().left >= 0.0 { beside } else { heading(&name, plan) }.shape());
                group(&format!("announcement {}", term_class(*term)), shapes)
            }
        }
    }
}

impl HighWater {
    /// `None` for a message that the lane is not about.
    pub(super) fn message(&self, packet: &Packet, frame: &Frame) -> Option<PacketShape> {
        let plan = self.grid.plan;
        let mut path = plan.to_lane(packet.from);
        path.extend(plan.to_lane(packet.to).into_iter().rev());

        let is_read =
            packet.number.is_none() && [packet.from, packet.to].contains(&Endpoint::Client(CHEOLSU));
        if is_read && self.mark.is_none() {
            return Some(PacketShape::new(packet, path, message::symbol(packet, None, Look::Items)));
        }

        let symbol = match (self.lane.as_ref()?, packet.kind) {
            (Lane::Heartbeat(MarkLine { news: News::Flying, .. }), MessageKind::Heartbeat) if !packet.cut => {
                heart(last_purchase(frame.leader()?, packet.rpc.leader_commit?, &self.grid), plan)
            }
            (Lane::Resends { .. }, MessageKind::Append) if !packet.cut && packet.entries > 0 => {
                let last = packet.rpc.prev?.index + u64::from(packet.entries);
                entry(self.grid.number(last), packet.term, plan)
            }
            _ => return None,
        };
        // These stay on the lane, where a number waits before it sets out and after it has arrived.
        Some(PacketShape::new(packet, path[1..path.len() - 1].to_vec(), vec![symbol]))
    }
}

fn arrows(plan: &Plan, leader_row: usize, rows: &[usize]) -> Vec<Shape> {
    let arrow = |row: &usize| {
        let [follower, on_lane] = plan.row_to_lane(*row);
        let path = [plan.row_to_lane(leader_row), [on_lane, follower]].concat();
        Arrow { kind: ArrowKind::Solid, path }.shape()
    };
    rows.iter().map(arrow).collect()
}

/// A name above the lane, as far as the edge of the picture allows.
fn heading(name: &str, plan: &Plan) -> Label {
    let styled = |at| label(name, at).size(plan.note_font).bold();
    let x = plan.lane.max(styled(Point::default()).width() / 2.0 + 1.0);
    styled(Point::new(x, plan.heading_y()))
}

/// A heartbeat with the number that it carries.
fn heart(number: usize, plan: &Plan) -> Shape {
    let heart = message::heart().with("transform", format!("scale({:.2})", plan.font / message::RADIUS));
    let number = Label::new(number, 0.0, -1.5).size(plan.font).bold().class("on-gen");
    group("", vec![heart, number.shape()])
}

/// An append, with the number of its last entry.
fn entry(number: usize, term: Option<u64>, plan: &Plan) -> Shape {
    let side = ENTRY_SIDE * plan.font;
    let number = Label::new(number, 0.0, 0.0).size(plan.font).bold();
    Tile { term, ..Tile::default() }.with_content(side, side, vec![number.shape()])
}
