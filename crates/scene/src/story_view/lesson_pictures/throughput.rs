//! Measures how fast a crowd is served in the lesson on the update queue.

use model::frame::Frame;
use model::time::{Span, Time};
use model::words::{Args, Words, plain};

use super::rounds;
use crate::text::labels::{self, args};

/// The committed purchases, and the time from the first arrival to the last commit.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Throughput {
    committed: u64,
    elapsed: Span,
}

impl Throughput {
    /// Counts each customer's newest request. `None` before the first commit.
    pub fn of(frame: &Frame) -> Option<Throughput> {
        let timelines = || frame.clients.iter().filter_map(|client| Some(client.requests.first()?.timeline));
        let commits = || timelines().filter_map(|timeline| timeline.committed_at);
        let start = timelines().filter_map(|timeline| timeline.accepted_at).min()?;
        Some(Throughput { committed: commits().count() as u64, elapsed: commits().max()?.since(start) })
    }

    pub fn per_second(self) -> u64 {
        (self.committed as f64 * 1e6 / self.elapsed.us().max(1) as f64).round() as u64
    }
}

/// The measurements that the lesson's texts quote.
pub(crate) fn text_args(frame: &Frame, words: &Words) -> Args {
    let throughput = Throughput::of(frame).unwrap_or(Throughput { committed: 0, elapsed: Span::ZERO });
    args([
        ("customers", plain(frame.clients.len())),
        ("committed", plain(throughput.committed)),
        ("elapsed", plain(labels::time_short(Time::ZERO + throughput.elapsed, words))),
        ("rate", plain(throughput.per_second())),
        ("round", plain((frame.latency + frame.sync + frame.latency).ms())),
        ("batch", plain(rounds::newest_round(frame))),
        ("thousand", plain(1_000 / throughput.per_second().max(1))),
    ])
}
