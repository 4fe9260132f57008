//! Simulation options: cluster size, timing, network behavior and client settings. A table gives each
//! option of `model::options` its field, so that links, scripts and commands can set it by name.

use std::ops::RangeInclusive;

use model::clock::ClockRate;
use model::command::Refusal;
use model::ids::ServerId;
use model::options;
use model::rules::Rules;
use model::shop::Prices;
use model::sorted::SortedSet;
use model::time::Span;
use model::wire::Start;
use raft::shop::Shop;
use raft::{Config, Members};

use super::regions::{self, Regions};

/// The options of a simulation. The default timings are slow enough to watch.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Options {
    /// The size of the cluster, 1 to 9. With 0, machines under load are simulated instead of a cluster
    /// (lessons 1 and 2).
    pub servers: u8,
    /// Without a cluster: the number of web servers in front of the database, 1 to 8. With 0 one
    /// machine does everything.
    pub web_servers: u8,
    /// Without a cluster: the number of users. Each sends a request every 100 s on average.
    pub users: u32,
    /// The number of named customers. Each has one client.
    pub customers: u8,
    /// Each customer's initial balance, in won.
    pub money: u64,
    /// The shop's initial stock of each item.
    pub stock: u64,
    /// Only a lesson can change the prices, so they are not in `TABLE`.
    pub prices: Prices,
    /// The time between two heartbeats.
    pub heartbeat: Span,
    /// The shortest election timeout. The longest is twice as long.
    pub election: Span,
    /// How long a sync of a disk takes.
    pub sync: Span,
    /// The initial sync time of server A's disk. Zero means the same as the other disks.
    pub slow_disk: Span,
    /// The minimum message delay.
    pub latency: Span,
    /// A random delay of up to this much is added to `latency`.
    pub jitter: Span,
    /// Servers that are far away from the others.
    pub regions: Regions,
    pub loss_percent: u8,
    /// Whether messages on the same link may overtake each other.
    pub reorder: bool,
    pub duplicate_percent: u8,
    /// The largest number of entries in one append message.
    pub entries_per_append: u16,
    /// How many requests may wait at the leader or, without a cluster, at each machine.
    pub queue_limit: u32,
    /// How long the leader works on a batch of requests before it appends them to its log.
    pub queue_time: Span,
    /// The number of entries after which a snapshot replaces the log. 0 means never.
    pub snapshot_every: u32,
    /// How long a client may be silent before its session expires.
    pub session: Span,
    /// The delay between the end of a sync and the moment at which the server learns about it.
    pub sync_report: Span,
    /// How long a client waits for a reply before it retries at the next server.
    pub client_timeout: Span,
    /// How many times a client tries before it gives up.
    pub tries: u32,
    /// Whether the leader sends "accepted" as soon as a request is in its queue. The outcome
    /// follows later.
    pub tells_accepted: bool,
    /// The initial rate of server A's clock.
    pub clock_rate: ClockRate,
}

impl Default for Options {
    fn default() -> Options {
        Options {
            servers: 5,
            web_servers: 0,
            users: 0,
            customers: 2,
            money: 100_000,
            stock: 100,
            prices: Prices::default(),
            heartbeat: Span::from_ms(1_000),
            election: Span::from_ms(3_000),
            sync: Span::from_ms(20),
            slow_disk: Span::ZERO,
            latency: Span::from_ms(100),
            jitter: Span::from_ms(100),
            regions: Regions::default(),
            loss_percent: 0,
            reorder: false,
            duplicate_percent: 0,
            entries_per_append: 16,
            queue_limit: 100,
            queue_time: Span::ZERO,
            snapshot_every: 0,
            session: Span::from_ms(24 * 60 * 60 * 1_000),
            sync_report: Span::ZERO,
            client_timeout: Span::from_ms(4_000),
            tries: 3,
            tells_accepted: false,
            clock_rate: ClockRate::EXACT,
        }
    }
}

impl Options {
    /// The Raft configuration for one server.
    pub fn config(&self, id: ServerId, rules: Rules) -> Config {
        Config {
            id,
            servers: self.servers,
            heartbeat_interval: self.heartbeat,
            election_timeout: self.election,
            entries_per_append: self.entries_per_append,
            queue_time: self.queue_time,
            queue_limit: self.queue_limit,
            tells_accepted: self.tells_accepted,
            snapshot_every: self.snapshot_every,
            session_timeout: self.session,
            rules,
        }
    }

    /// The shop at the start, before any purchase.
    pub fn shop(&self) -> Shop {
        Shop::open(self.customers, self.money, self.stock).with_prices(self.prices)
    }

    /// The options of a sandbox run. Unknown or out-of-range ones are ignored.
    pub fn of(start: &Start) -> Options {
        let mut options = Options::default();
        for (name, value) in &start.options {
            let _ = options.set(name, *value);
        }
        Options { servers: start.servers.unwrap_or(options.servers), ..options }
    }

    /// Sets an option. Times are in milliseconds; for a flag, 1 means on.
    pub fn set(&mut self, name: &str, value: u32) -> Result<(), Refusal> {
        if !options::is_valid(name, value) {
            return Err(Refusal::BadMessage);
        }
        if let Some(servers) = regions::servers(name) {
            self.regions.set(servers, Span::from_ms(value.into()));
            return Ok(());
        }
        let row = TABLE.iter().find(|row| row.name == name).expect("each option has a field");
        (row.set)(self, value);
        Ok(())
    }

    /// The error message for an option name or value that [`Options::set`] rejects.
    pub fn error_message(name: &str) -> String {
        match options::range(name) {
            Some(range) => format!("{name} goes from {} to {}", range.start(), range.end()),
            None => {
                let names: Vec<&str> = Options::table().map(|(name, _)| name).collect();
                format!(
                    "there is no option {name:?}, only {}, and regions such as region-DE",
                    names.join(", ")
                )
            }
        }
    }

    /// The names and values of the options that differ from the defaults.
    pub fn non_default(&self) -> Vec<(String, u32)> {
        self.differences(&Options::default())
    }

    /// The names and values of the options that differ from those in `others`.
    pub fn differences(&self, others: &Options) -> Vec<(String, u32)> {
        let changed = TABLE.iter().filter(|row| (row.get)(self) != (row.get)(others));
        let changed = changed.map(|row| (row.name.to_string(), (row.get)(self)));
        let regions: SortedSet<Members> = [self, others]
            .into_iter()
            .flat_map(|options| options.regions.iter())
            .map(|(servers, _)| servers)
            .collect();
        let moved = regions
            .into_iter()
            .filter(|servers| self.regions.ping(*servers) != others.regions.ping(*servers));
        changed
            .chain(moved.map(|servers| {
                (regions::option_name(servers.iter()), self.regions.ping(servers).ms() as u32)
            }))
            .collect()
    }

    /// The name and valid range of every option except the regions.
    pub fn table() -> impl Iterator<Item = (&'static str, RangeInclusive<u32>)> {
        options::RANGES.iter().cloned()
    }

    /// The value of an option, in the units of [`Options::set`].
    pub fn get(&self, name: &str) -> Option<u32> {
        let ping = regions::servers(name).map(|servers| self.regions.ping(servers).ms() as u32);
        ping.or_else(|| TABLE.iter().find(|row| row.name == name).map(|row| (row.get)(self)))
    }

    /// The maximum delay of a message between two servers, not counting time spent behind earlier
    /// messages.
    pub fn slowest_message(&self) -> Span {
        self.latency
            + self.jitter
            + self.regions.max_extra_delay(ServerId::all(model::ids::SERVERS_MAX).collect())
    }
}

/// Options that cannot be changed during a run. `slow-disk-ms`, `clock-percent`, `users` and
/// `web-servers` have their own commands instead.
pub(crate) const NEEDS_RESET: [&str; 9] = [
    "servers",
    "customers",
    "money",
    "stock",
    "session-ms",
    "slow-disk-ms",
    "clock-percent",
    "users",
    "web-servers",
];

struct Row {
    name: &'static str,
    get: fn(&Options) -> u32,
    set: fn(&mut Options, u32),
}

macro_rules! rows {
    ($($name:literal $field:ident: $kind:ident;)*) => {
        &[$(Row {
            name: $name,
            get: |options| rows!(@get $kind options.$field),
            set: |options, value| options.$field = rows!(@set $kind value),
        },)*]
    };
    (@get ms $place:expr) => { $place.ms() as u32 };
    (@set ms $value:expr) => { Span::from_ms(u64::from($value)) };
    (@get flag $place:expr) => { u32::from($place) };
    (@set flag $value:expr) => { $value == 1 };
    (@get rate $place:expr) => { $place.percent() };
    (@set rate $value:expr) => { ClockRate::from_percent($value).unwrap_or_default() };
    (@get number $place:expr) => { $place as u32 };
    (@set number $value:expr) => { $value.try_into().unwrap_or_default() };
}

/// The field of each option.
const TABLE: &[Row] = rows! {
    "servers" servers: number;
    "heartbeat-ms" heartbeat: ms;
    "election-ms" election: ms;
    "sync-ms" sync: ms;
    "latency-ms" latency: ms;
    "jitter-ms" jitter: ms;
    "loss-percent" loss_percent: number;
    "reorder" reorder: flag;
    "entries-per-append" entries_per_append: number;
    "queue-limit" queue_limit: number;
    "snapshot-every" snapshot_every: number;
    "queue-ms" queue_time: ms;
    "session-ms" session: ms;
    "sync-report-ms" sync_report: ms;
    "duplicate-percent" duplicate_percent: number;
    "patience-ms" client_timeout: ms;
    "tries" tries: number;
    "customers" customers: number;
    "money" money: number;
    "stock" stock: number;
    "tells-accepted" tells_accepted: flag;
    "web-servers" web_servers: number;
    "users" users: number;
    "slow-disk-ms" slow_disk: ms;
    "clock-percent" clock_rate: rate;
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_option_can_be_set_within_its_bounds_and_read_again() {
        assert_eq!(TABLE.len(), options::RANGES.len());
        for (name, range) in Options::table() {
            for value in [*range.start(), *range.end()] {
                let mut options = Options::default();
                assert_eq!(options.set(name, value), Ok(()), "{name}");
                assert_eq!(options.get(name), Some(value), "{name}");
            }
            let mut options = Options::default();
            assert_eq!(options.set(name, range.end() + 1), Err(Refusal::BadMessage), "{name}");
            assert_eq!(options, Options::default(), "{name}: a refused value changes nothing");
        }
        assert_eq!(Options::default().set("luck", 1), Err(Refusal::BadMessage));
        assert_eq!(Options::default().get("luck"), None);
    }
}
