//! The simulator's state for one server: its Raft process, which may be down or paused, its disk, its
//! clock and its timers. `Sim` delivers events to the process and performs its effects.

use std::collections::VecDeque;

use model::ids::ServerId;
use model::sorted::SortedMap;
use model::time::Time;
use raft::{Event, Node, TimerKind};

use super::clock::Clock;
use super::disk::Disk;
use super::event_queue::EventHandle;
use super::rng::Stream;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    /// The Raft process. `None` while the server is down.
    pub node: Option<Node>,
    /// The disk survives a crash of the process.
    pub disk: Disk,
    /// Whether the process is frozen with its state intact, as during a long garbage collection pause.
    pub paused: bool,
    /// Events that arrived while the process was paused. It handles them when it resumes.
    pub(super) backlog: VecDeque<Event>,
    pub(super) timers: SortedMap<TimerKind, RunningTimer>,
    /// Whether the server has been removed from the cluster and switched off.
    pub(super) has_left: bool,
    /// The random stream for election timeouts.
    pub(super) rng: Stream,
    pub clock: Clock,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RunningTimer {
    pub set: Time,
    /// The timer's entry in the event queue.
    pub slot: EventHandle,
}

impl Server {
    /// A server that has not been started yet.
    pub fn new(id: ServerId, rng: Stream) -> Server {
        Server {
            node: None,
            disk: Disk::new(id),
            paused: false,
            backlog: VecDeque::new(),
            timers: SortedMap::default(),
            has_left: false,
            rng,
            clock: Clock::default(),
        }
    }

    /// The number of events in the backlog of a process that is paused, or has just resumed.
    pub fn backlog_len(&self) -> usize {
        self.backlog.len()
    }

    /// The election timer, if it is running.
    pub fn election_timer(&self) -> Option<RunningTimer> {
        self.timers.get(&TimerKind::Election).copied()
    }
}
