//! Describes the machines of lessons 1 and 2, and formats their response times.

use model::frame::Host;
use model::words::{Words, plain, word};

use super::labels::{self, args, grouped};

/// The description for screen readers: "Web server 1, running: CPU 20 %, …".
pub(crate) fn name(host: &Host, words: &Words) -> String {
    let state = if host.up { "machine-state.up" } else { "machine-state.down" };
    let args = args([
        ("machine", plain(labels::title(host.id, words))),
        ("state", word(state)),
        ("cpu", plain(host.cpu)),
        ("memory", plain(host.memory)),
        ("disk", plain(host.disk)),
        ("network", plain(host.network)),
        ("queue", plain(grouped(host.queue.into()))),
    ]);
    words.fill("gauge.all", &args)
}

/// Formats the median and the 99th percentile: "half within 2.6 ms, 99 % within 8 ms".
pub fn latency(p50_us: Option<u64>, p99_us: Option<u64>, words: &Words) -> String {
    let (Some(p50), Some(p99)) = (p50_us, p99_us) else { return words.text("load.no-latency").to_string() };
    words.fill(
        "load.latency",
        &args([("p50", plain(duration(p50, words))), ("p99", plain(duration(p99, words)))]),
    )
}

/// At least 1.
pub(crate) fn whole_ms(us: u64) -> u64 {
    ((us + 500) / 1_000).max(1)
}

/// Formats a duration given in microseconds: "1.5 ms", "230 ms", "1.2 s", "12 s".
pub(crate) fn duration(us: u64, words: &Words) -> String {
    let (key, number) = match us {
        0..10_000 => ("load.ms", format!("{}.{}", us / 1_000, us % 1_000 / 100)),
        10_000..1_000_000 => ("load.ms", grouped(((us + 500) / 1_000) as i64)),
        1_000_000..10_000_000 => ("load.s", format!("{}.{}", us / 1_000_000, us % 1_000_000 / 100_000)),
        _ => ("load.s", grouped(((us + 500_000) / 1_000_000) as i64)),
    };
    words.fill(key, &args([("number", plain(number))]))
}
