//! Machines and load measurements, as part of a frame. Lessons 1 and 2 simulate web servers and a
//! database under load instead of a Raft cluster, and the page draws their gauges and charts from these
//! types.

use serde::{Deserialize, Serialize};

use crate::ids::ServerId;

/// One machine. Rates and utilizations cover the last two seconds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Host {
    /// `server`, `database`, `web-1`, …
    pub id: ServerId,
    pub kind: HostKind,
    pub up: bool,
    /// How many users are connected to it.
    pub users: u32,
    /// Utilization in percent, as are `memory`, `disk` and `network`.
    pub cpu: u8,
    pub memory: u8,
    pub disk: u8,
    pub network: u8,
    /// The number of requests waiting to be admitted.
    pub queue: u32,
    /// Requests per second.
    pub arrived: u32,
    /// Requests per second.
    pub answered: u32,
    /// The median latency in microseconds; absent when nothing was answered.
    pub p50_us: Option<u64>,
    pub p99_us: Option<u64>,
    /// Present while the machine is down.
    pub crash: Option<Crash>,
}

/// The cause and the losses of a machine's crash.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Crash {
    /// The waiting requests that no other machine has taken over.
    pub lost: u32,
    pub is_out_of_memory: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum HostKind {
    /// The single server of lesson 1, which does everything.
    Server,
    /// A web server with the business logic.
    Web,
    /// The database behind the web servers.
    Database,
}

/// The parameters of the queueing model of a single server. The times are means, in microseconds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Service {
    /// How long a user waits between two requests.
    pub think_time_us: u64,
    /// How long a request keeps the server busy.
    pub service_time_us: u64,
}

impl Service {
    /// The mean latency that queueing theory predicts for this many users: in an M/M/1 queue with
    /// service time S and utilization ρ, it is S / (1 − ρ). Returns `None` if the utilization is 1 or
    /// more, because the queue then grows without bound.
    pub fn expected_latency_us(&self, users: u32) -> Option<u64> {
        let busy = u64::from(users) * self.service_time_us;
        let idle = self.think_time_us.checked_sub(busy).filter(|idle| *idle > 0)?;
        Some(self.service_time_us * self.think_time_us / idle)
    }

    /// The number of users at which utilization reaches 100%.
    pub fn users_max(&self) -> u32 {
        (self.think_time_us / self.service_time_us.max(1)) as u32
    }
}

/// The total load on all machines. Rates and latencies cover the last two seconds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Load {
    pub users: u32,
    /// How many web servers there are, running or not. 0: one machine does everything.
    pub web_servers: u8,
    /// How many requests may wait at each machine.
    pub queue_limit: u32,
    /// The queueing model of a single server; absent when there are several machines.
    pub service: Option<Service>,
    /// Requests per second.
    pub arrived: u32,
    /// Requests per second.
    pub answered: u32,
    /// Requests per second that failed or were refused.
    pub failed: u32,
    /// The median latency in microseconds; absent when nothing was answered.
    pub p50_us: Option<u64>,
    pub p99_us: Option<u64>,
    /// The number of requests that have not been answered yet.
    pub waiting: u32,
    /// The completed measurements, oldest first. Each covers a period in which neither the load nor the
    /// number of machines changed.
    pub points: Vec<Point>,
    /// The measurement in progress; absent while it is too short to mean anything.
    pub point: Option<Point>,
}

impl Load {
    /// The numbers of users at which lesson 1 measures the wait.
    pub const MEASURED_USERS: [u32; 6] = [10_000, 30_000, 50_000, 70_000, 90_000, 95_000];
}

/// A measurement, for the chart.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Point {
    pub users: u32,
    /// How many web servers were running.
    pub web_servers: u8,
    /// How long the measurement lasted.
    pub ms: u64,
    /// Requests per second.
    pub arrived: u32,
    /// Requests per second.
    pub answered: u32,
    /// The total number of requests that failed or were refused.
    pub failed: u64,
    /// The mean latency in microseconds.
    pub mean_us: u64,
    pub p50_us: u64,
    pub p99_us: u64,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn latency_grows_with_the_load_and_has_no_mean_at_full_load() {
        let service = Service { think_time_us: 100_000_000, service_time_us: 1_000 };
        let expected: [(u32, Option<u64>); 5] = [
            (0, Some(1_000)),
            (50_000, Some(2_000)),
            (95_000, Some(20_000)),
            (100_000, None),
            (1_000_000, None),
        ];
        for (users, us) in expected {
            assert_eq!(service.expected_latency_us(users), us, "{users} users");
        }
        assert_eq!(service.users_max(), 100_000);
    }
}
