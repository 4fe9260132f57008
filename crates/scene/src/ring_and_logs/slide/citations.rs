//! Chooses the entries that a slide outlines, and the other cited values that it draws.

use model::frame::{ChangeKind, Frame, Pin, Server};

use crate::ring_and_logs::canvas::{LogPosition, progress_of};
use crate::slide::panels::Panels;
use crate::text::explanation::pins;

/// The other variables appear only in the slide's notes.
pub(in crate::ring_and_logs) fn is_drawn(pin: Pin, panels: Panels) -> bool {
    match pin {
        Pin::Snapshot(_) | Pin::CacheRow { .. } => true,
        Pin::NextIndex { .. } => panels.logs && !panels.ring,
        Pin::VotedFor(_) => !panels.has_rows(),
        _ => false,
    }
}

/// The entries that the step appends, or else those that it commits, or else those that it cites.
pub(in crate::ring_and_logs) fn outlined(frame: &Frame, leader: Option<&Server>) -> Vec<LogPosition> {
    let mut appended = Vec::new();
    let mut committed = Vec::new();
    for server in &frame.servers {
        let position = |index| LogPosition { server: server.id, index };
        for change in frame.changes(server.id) {
            match *change {
                ChangeKind::Appended { first, last } => appended.extend((first..=last).map(position)),
                ChangeKind::Committed => committed.push(position(server.commit_index)),
                _ => {}
            }
        }
    }

    let choices = [appended, committed, preceding_entries(frame, leader), cited_entries(frame)];
    choices.into_iter().find(|positions| !positions.is_empty()).unwrap_or_default()
}

/// If the leader backs up, the place where the two logs may agree.
fn preceding_entries(frame: &Frame, leader: Option<&Server>) -> Vec<LogPosition> {
    let Some(leader) = leader else { return Vec::new() };
    for pin in pins(frame) {
        if let Pin::NextIndex { follower } = pin
            && let Some(progress) = progress_of(leader, follower)
            && progress.next > 1
        {
            return [leader.id, follower]
                .map(|server| LogPosition { server, index: progress.next - 1 })
                .into();
        }
    }
    Vec::new()
}

fn cited_entries(frame: &Frame) -> Vec<LogPosition> {
    let mut positions = Vec::new();
    for pin in pins(frame) {
        if let Pin::Entry { server, index } = pin {
            positions.push(LogPosition { server, index });
        }
    }
    positions
}
