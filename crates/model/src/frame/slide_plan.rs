//! The facts about all pictures of a slide that each of them needs, so that nothing moves from press to press.

use serde::{Deserialize, Serialize};

use super::{ChangeKind, Entry, Frame, Pin};
use crate::ids::ClientId;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SlidePlan {
    /// The entries up to this index are the slide's *past*: they are equal in all logs, and no step concerns them.
    pub past: u64,
    /// The highest index in any log.
    pub last_index: u64,
    /// The customer of the newest order. `None` if no entry holds an order.
    pub customer: Option<ClientId>,
}

impl SlidePlan {
    /// The plan of a slide that has only its first picture. The newest order that all logs share stays in sight.
    pub fn opening_with(first: &Frame) -> SlidePlan {
        let agreed = agreed_index(first);
        let shared_orders = orders(first).map(|order| order.index).filter(|index| *index <= agreed);
        let past = shared_orders.max().map_or(0, |newest| newest - 1);
        SlidePlan { past, ..SlidePlan::default() }.with_logs_of(first)
    }

    /// The plan of a slide with these pictures.
    pub fn of<'a>(pictures: impl IntoIterator<Item = &'a Frame>) -> SlidePlan {
        let mut pictures = pictures.into_iter();
        let opening = pictures.next().map(SlidePlan::opening_with).unwrap_or_default();
        pictures.fold(opening, SlidePlan::including)
    }

    /// Makes room for the picture of one more press.
    pub fn including(self, frame: &Frame) -> SlidePlan {
        let before_step = indexes_of_step(frame).into_iter().map(|index| index.saturating_sub(1));
        SlidePlan { past: before_step.fold(self.past, u64::min), ..self }.with_logs_of(frame)
    }

    /// Makes room for a frame's logs, whatever its step is.
    pub fn with_logs_of(self, frame: &Frame) -> SlidePlan {
        let last_indexes = frame.servers.iter().map(|server| server.last_index);
        let newest_order = orders(frame).max_by_key(|order| order.index);
        SlidePlan {
            past: self.past.min(agreed_index(frame)),
            last_index: last_indexes.fold(self.last_index, u64::max),
            customer: newest_order.and_then(|order| order.client).or(self.customer),
        }
    }
}

fn orders(frame: &Frame) -> impl Iterator<Item = &Entry> {
    frame.servers.iter().flat_map(|server| &server.log).filter(|entry| entry.item.is_some())
}

/// The index up to which all logs are equal. A snapshot counts as a difference, because it must stay in sight.
fn agreed_index(frame: &Frame) -> u64 {
    if frame.servers.iter().any(|server| server.snapshot > 0) {
        return 0;
    }

    let mut agreed = frame.servers.iter().map(|server| server.last_index).min().unwrap_or(0);
    for entry in frame.servers.iter().flat_map(|server| &server.log) {
        let mut others = frame.servers.iter().filter_map(|server| server.entry(entry.index));
        if entry.index <= agreed && others.any(|other| other != entry) {
            agreed = entry.index - 1;
        }
    }
    agreed
}

/// The entries that the frame's step cites or changes.
fn indexes_of_step(frame: &Frame) -> Vec<u64> {
    let mut indexes = Vec::new();
    for ground in frame.explanation().into_iter().flat_map(|explanation| &explanation.grounds) {
        for pin in &ground.pins {
            if let Pin::Entry { index, .. } = pin {
                indexes.push(*index);
            }
        }
    }

    for server in &frame.servers {
        for change in frame.changes(server.id) {
            match change {
                ChangeKind::Appended { first, .. } => indexes.push(*first),
                ChangeKind::Committed => indexes.push(server.commit_index),
                _ => {}
            }
        }
    }
    indexes
}
