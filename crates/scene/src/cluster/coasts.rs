//! The two coasts of the GitHub incident. The picture groups the servers by coast and names each group.

use model::frame::Frame;
use model::ids::ServerId;
use model::lesson::LessonId;

use crate::graphics::geometry::Point;

const WEST: [ServerId; 3] = [ServerId::new(2), ServerId::new(3), ServerId::new(4)];

/// The positions of A to E, as fractions of the picture's width and height. They keep the order of the ring,
/// because the line that marks a partition relies on it, and leave room for the names above.
pub(super) const POSITIONS: [(f64, f64); 5] =
    [(0.86, 0.34), (0.86, 0.84), (0.3, 0.84), (0.11, 0.59), (0.3, 0.34)];

/// The distance from a server's center to a label that clears its crown, before scaling.
const CLEARANCE: f64 = 72.0;

/// The servers on the West Coast. `None` outside the incident, or if a link has changed the cluster's size.
pub fn west(frame: &Frame) -> Option<&'static [ServerId]> {
    let is_incident = frame.game.as_ref()?.lesson == LessonId::GitHub2018;
    (is_incident && frame.servers.len() == POSITIONS.len()).then_some(&WEST)
}

/// The text key and the position of a coast's name, above the highest of its servers.
pub(super) fn label(is_west: bool, servers: &[Point], scale: f64) -> Option<(&'static str, Point)> {
    let highest = servers.iter().min_by(|one, other| one.y.total_cmp(&other.y))?;
    let key = if is_west { "github-2018.game.west" } else { "github-2018.game.east" };
    Some((key, Point::new(highest.x, highest.y - CLEARANCE * scale - 4.0)))
}
