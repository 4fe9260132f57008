//! The two coasts of the GitHub incident. The picture groups the servers by coast and names each group.

use model::frame::Frame;
use model::ids::ServerId;
use model::lesson::LessonId;

const WEST: [ServerId; 3] = [ServerId::new(2), ServerId::new(3), ServerId::new(4)];

/// The text keys of their names, from left to right.
pub(super) const NAMES: [&str; 2] = ["github-2018.game.west", "github-2018.game.east"];

/// The servers on the West Coast. `None` outside the incident, or if a link has changed the cluster's size.
pub(crate) fn west(frame: &Frame) -> Option<&'static [ServerId]> {
    let is_incident = frame.game.as_ref()?.lesson == LessonId::GitHub2018;
    (is_incident && frame.servers.len() == 5).then_some(&WEST)
}
