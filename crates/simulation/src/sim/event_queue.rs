//! The simulator's event queue: message deliveries, timers, disk syncs and other scheduled events,
//! ordered by time. Events with the same time keep their insertion order, so that runs are
//! deterministic.

use std::collections::VecDeque;

use model::ids::{Ask, ClientId, ServerId, WriteId};
use model::time::Time;
use raft::TimerKind;

use super::network::MessageId;

/// A scheduled event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Scheduled {
    Deliver(MessageId),
    Timer(ServerId, TimerKind),
    /// A sync has ended. This write and all before it are durable.
    SyncDone(ServerId, WriteId),
    /// The server learns that this write and all before it are durable.
    SyncReport(ServerId, WriteId),
    /// A resumed process handles the oldest event of its backlog.
    CatchUp(ServerId),
    /// A client's request times out.
    ClientTimeout(ClientId, Ask),
    /// An anonymous user sends a request to the machines.
    UserRequest,
    /// A resource of a machine finishes its current job.
    Served(ServerId),
}

/// A handle to a scheduled event, used to cancel it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EventHandle {
    pub due: Time,
    number: u64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct EventQueue {
    /// Sorted. There are usually a few dozen entries, for which this is faster than a tree.
    entries: VecDeque<(EventHandle, Scheduled)>,
    last_number: u64,
}

impl EventQueue {
    /// Schedules an event after any others that are due at the same time.
    pub fn add(&mut self, due: Time, event: Scheduled) -> EventHandle {
        self.last_number += 1;
        let slot = EventHandle { due, number: self.last_number };
        let position = self.entries.partition_point(|(other, _)| other.due <= due);
        self.entries.insert(position, (slot, event));
        slot
    }

    /// Cancels an event. Does nothing if it is no longer queued.
    pub fn cancel(&mut self, slot: EventHandle) {
        if let Ok(position) = self.entries.binary_search_by_key(&slot, |(other, _)| *other) {
            self.entries.remove(position);
        }
    }

    /// Cancels the completion of a server's running sync.
    pub(crate) fn cancel_sync(&mut self, server: ServerId) {
        self.entries.retain(|(_, event)| !matches!(event, Scheduled::SyncDone(id, _) if *id == server));
    }

    /// Cancels a server's pending sync reports, because the process that was waiting for them has
    /// stopped.
    pub(crate) fn cancel_sync_report(&mut self, server: ServerId) {
        self.entries.retain(|(_, event)| !matches!(event, Scheduled::SyncReport(id, _) if *id == server));
    }

    /// The number of events that were ever added.
    pub(crate) fn added(&self) -> u64 {
        self.last_number
    }

    pub fn pending(&self) -> usize {
        self.entries.len()
    }

    pub fn next_due(&self) -> Option<Time> {
        self.entries.front().map(|(slot, _)| slot.due)
    }

    pub fn pop(&mut self) -> Option<(Time, Scheduled)> {
        self.entries.pop_front().map(|(slot, event)| (slot.due, event))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn items_come_out_by_time_and_then_in_the_order_in_which_they_were_added() {
        let mut queue = EventQueue::default();
        let later = Time::from_ms(2);
        let cancelled = queue.add(Time::from_ms(1), Scheduled::Deliver(MessageId(0)));
        queue.add(later, Scheduled::Deliver(MessageId(1)));
        queue.add(Time::from_ms(1), Scheduled::Deliver(MessageId(2)));
        queue.add(later, Scheduled::Deliver(MessageId(3)));
        queue.cancel(cancelled);
        let order: Vec<Scheduled> = std::iter::from_fn(|| queue.pop()).map(|(_, event)| event).collect();
        assert_eq!(order, [2, 1, 3].map(|id| Scheduled::Deliver(MessageId(id))));
    }
}
