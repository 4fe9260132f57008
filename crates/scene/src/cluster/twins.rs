//! Lines up a duplicated message behind its original. Both have the same route and the same times, so one would hide the
//! other all the way.

use model::frame::Packet;

use super::{PacketShape, message};
use crate::graphics::geometry::length;

/// The distance between two twins, if their path is long enough.
const SPACING: f64 = 2.0 * message::RADIUS + 2.0;

/// The place of a message in a line of identical ones. Both lengths are fractions of their path.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Twin {
    /// The length of the line ahead of this message, and behind it.
    ahead: f64,
    behind: f64,
}

impl Twin {
    /// Where this message is drawn when the first has covered a fraction. The line starts with its last at the sender.
    pub(super) fn apply(self, fraction: f64) -> f64 {
        (fraction - self.ahead).max(self.behind)
    }
}

/// Gives each message that has twins its place among them.
pub(crate) fn lined_up(mut shapes: Vec<PacketShape>) -> Vec<PacketShape> {
    for nth in 0..shapes.len() {
        shapes[nth].twin = place_in_line(&shapes[nth], &shapes[..nth], &shapes[nth + 1..]);
    }
    shapes
}

fn place_in_line(shape: &PacketShape, earlier: &[PacketShape], later: &[PacketShape]) -> Option<Twin> {
    let ahead = count_twins(shape, earlier) as f64;
    let behind = count_twins(shape, later) as f64;
    if ahead + behind == 0.0 {
        return None;
    }

    let spacing = f64::min(SPACING / length(&shape.path), 1.0 / (ahead + behind));
    Some(Twin { ahead: ahead * spacing, behind: behind * spacing })
}

/// Messages with different stops already have their own places in the queue before a gate.
fn count_twins(shape: &PacketShape, others: &[PacketShape]) -> usize {
    others.iter().filter(|other| is_copy(&shape.packet, &other.packet) && shape.stop == other.stop).count()
}

/// A copy that has since been delayed or lost goes its own way.
fn is_copy(one: &Packet, other: &Packet) -> bool {
    let has_same_route = one.from == other.from && one.to == other.to;
    let has_same_fate = one.sent == other.sent && one.delays == other.delays && one.cut == other.cut;
    // The copy of a message that has long been held is due at once.
    let is_due_together = one.due == other.due || one.held || other.held;
    has_same_route
        && has_same_fate
        && is_due_together
        && one.kind == other.kind
        && one.number == other.number
        && one.rpc == other.rpc
}
