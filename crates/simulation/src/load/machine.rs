//! The state and resource costs of one machine. It has a queue of requests and serves them one at a
//! time; `route.rs` moves requests between machines.

use model::ids::ServerId;
use model::time::Span;

use super::Request;
use super::ledger::Ledger;
use super::meter::Meter;
use super::queue::Queue;
use crate::sim::event_queue::EventHandle;
use crate::sim::rng::Stream;

/// The memory of a machine, in KB.
pub const MEMORY_KB: u64 = 16_000_000;

/// The memory used by each connected user, in KB.
pub(crate) const USER_KB: u64 = 5;

/// The memory used by a request from its arrival until its reply, in KB.
pub(crate) const REQUEST_KB: u64 = 50;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    /// Runs the business logic and stores the data.
    AllInOne,
    /// Runs the business logic and leaves the data to the database.
    Web,
    Database,
}

/// The mean CPU and disk time of one purchase.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Work {
    pub cpu: Span,
    pub disk: Span,
}

impl Kind {
    /// With these costs, the single server can serve 1,000 purchases per second, a web server 2,000, and
    /// the database 3,000.
    pub const fn work(self) -> Work {
        let (cpu, disk) = match self {
            Kind::AllInOne => (1_000, 500),
            Kind::Web => (500, 0),
            Kind::Database => (100, 333),
        };
        Work { cpu: Span::from_us(cpu), disk: Span::from_us(disk) }
    }
}

impl Work {
    /// The mean service time. The CPU and the disk work in parallel, so the slower one determines it.
    pub fn slowest(self) -> Span {
        self.cpu.max(self.disk)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Machine {
    pub id: ServerId,
    pub kind: Kind,
    pub up: bool,
    /// The queued requests. The first is being served.
    pub(super) backlog: Queue<Request>,
    /// The service time of the current request, and the slot of its completion in the event queue.
    pub(super) busy: Option<(Span, EventHandle)>,
    pub(super) rng: Stream,
    /// `None` if the machine keeps no data.
    pub ledger: Option<Ledger>,
    pub(super) meter: Meter,
}

impl Machine {
    pub(super) fn new(seed: u32, id: ServerId, kind: Kind, ledger: Option<Ledger>) -> Machine {
        let rng = Stream::of_work(seed, id);
        let (backlog, meter) = (Queue::default(), Meter::default());
        Machine { id, kind, up: true, backlog, busy: None, rng, ledger, meter }
    }

    /// The number of waiting requests, excluding the one being served.
    pub fn queue(&self) -> usize {
        self.backlog.len().saturating_sub(1)
    }

    /// The number of requests in memory, including the one being served.
    pub fn requests(&self) -> usize {
        self.backlog.len()
    }
}
