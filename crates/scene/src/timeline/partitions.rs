//! Shades the lanes of the servers that a partition has cut off, for as long as it lasts.

use std::ops::Range;

use model::frame::Role;
use model::ids::{Endpoint, ServerId};
use model::timeline::Cuts;

use super::Diagram;
use super::lanes::{ClippedBand, State};
use crate::cluster::partition::cut_off_among;
use crate::graphics::geometry::Rect;
use crate::graphics::shape::{Shape, rectangle};

impl Diagram {
    pub(super) fn draw_partitions(&self, span: &Range<f64>) -> Vec<Shape> {
        let mut shapes = Vec::new();
        for ClippedBand { lane, span, .. } in self.cut_off_in(span) {
            let center = self.point(span.start.midpoint(span.end), self.cross_axis.at(lane));
            let size = self.point(span.end - span.start, self.cross_axis.lane_width);
            shapes.push(rectangle("cut-off-lane", Rect::around(center, size.x, size.y), 0.0));
        }
        shapes
    }

    /// The parts of lanes within a span that are cut off, the earliest first.
    pub(super) fn cut_off_in(&self, span: &Range<f64>) -> Vec<ClippedBand> {
        let timeline = &self.timeline;
        let mut parts = Vec::new();
        for (nth, cuts) in timeline.cuts.iter().enumerate() {
            let end = timeline.cuts.get(nth + 1).map_or(timeline.end, |next| next.at);
            let overlap = self.axis.at(cuts.at).max(span.start)..self.axis.at(end).min(span.end);
            if overlap.is_empty() {
                continue;
            }

            let is_cut = |from, to| cuts.links.contains(&(Endpoint::Server(from), Endpoint::Server(to)));
            let cut_off = cut_off_among(&self.servers_during(cuts), &is_cut);
            for (lane, endpoint) in timeline.lanes.iter().enumerate() {
                if matches!(endpoint, Endpoint::Server(id) if cut_off.contains(id)) {
                    parts.push(ClippedBand { lane, span: overlap.clone(), state: State::UNKNOWN });
                }
            }
        }
        parts
    }

    /// A server that joins later has a lane already, but no cut links. It must not seem to connect the groups.
    fn servers_during(&self, cuts: &Cuts) -> Vec<ServerId> {
        let mut servers = Vec::new();
        for (lane, endpoint) in self.timeline.lanes.iter().enumerate() {
            let Endpoint::Server(id) = endpoint else { continue };
            let is_up = self.state_at(lane, self.axis.at(cuts.at)).role != Role::Down;
            if is_up || cuts.links.iter().any(|(from, _)| from == endpoint) {
                servers.push(*id);
            }
        }
        servers
    }
}
