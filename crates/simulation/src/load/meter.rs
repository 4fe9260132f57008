//! Live metrics over a sliding two-second window: utilization, throughput and response times. Each
//! machine has a `Meter` for its gauges, and one more covers the whole system.

use model::sorted::SortedMap;
use model::time::{Span, Time};

/// The window advances in steps of this length.
const BUCKET: Span = Span::from_ms(200);

/// The histogram's upper limit, which is over four hours. Longer times go into the last bin.
const LONGEST_US: u64 = (1 << 34) - 1;

/// The length of the window, in buckets.
const BUCKETS: usize = 10;

/// A ring buffer of counters that covers the window.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Meter {
    buckets: [Bucket; BUCKETS],
}

/// The counters for one 200 ms interval.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Bucket {
    /// The interval's number, counted from time zero.
    number: i64,
    arrived: u32,
    answered: u32,
    failed: u32,
    busy_us: u64,
    response_times: Histogram,
}

/// A meter's values at one point in time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    /// Requests that came in, per second.
    pub arrived: u32,
    /// Requests that were answered, per second.
    pub answered: u32,
    /// Requests that failed or were refused, per second.
    pub failed: u32,
    /// The utilization, in percent.
    pub busy: u8,
    /// The response times of the requests that were answered.
    pub response_times: Histogram,
}

impl Meter {
    pub(super) fn arrived(&mut self, now: Time) {
        self.bucket(now).arrived += 1;
    }

    /// Records a reply with the response time `took`.
    pub(super) fn answered(&mut self, now: Time, took: Span) {
        let bucket = self.bucket(now);
        bucket.answered += 1;
        bucket.response_times.add(took);
    }

    /// Records a failed or refused request.
    pub(super) fn failed(&mut self, now: Time) {
        self.bucket(now).failed += 1;
    }

    /// Records that the machine was busy for `span`, ending now.
    pub(super) fn worked(&mut self, now: Time, span: Span) {
        self.bucket(now).busy_us += span.us();
    }

    /// Returns the values for the last two seconds, or for the time since `began` if that is shorter.
    pub(super) fn read(&self, now: Time, began: Time) -> Reading {
        let last = bucket_number(now);
        let first = last - BUCKETS as i64 + 1;
        let start = Time::from_us(first * BUCKET.us() as i64).max(began);
        let window = now.since(start).us().max(1);
        let mut sum = Bucket::default();
        for bucket in self.buckets.iter().filter(|bucket| (first..=last).contains(&bucket.number)) {
            sum.arrived += bucket.arrived;
            sum.answered += bucket.answered;
            sum.failed += bucket.failed;
            sum.response_times.merge(&bucket.response_times);
            sum.busy_us += bucket.busy_us;
        }
        let per_second = |count: u32| ((u64::from(count) * 1_000_000 + window / 2) / window) as u32;
        Reading {
            arrived: per_second(sum.arrived),
            answered: per_second(sum.answered),
            failed: per_second(sum.failed),
            // Cap at 100: work is recorded when it completes, so it may have started before the window.
            busy: ((sum.busy_us * 100 + window / 2) / window).min(100) as u8,
            response_times: sum.response_times,
        }
    }

    fn bucket(&mut self, now: Time) -> &mut Bucket {
        let number = bucket_number(now);
        let bucket = &mut self.buckets[number.rem_euclid(BUCKETS as i64) as usize];
        if bucket.number != number {
            *bucket = Bucket { number, ..Bucket::default() };
        }
        bucket
    }
}

fn bucket_number(now: Time) -> i64 {
    now.us().div_euclid(BUCKET.us() as i64)
}

/// A logarithmic histogram of durations. Each power of two is divided into eight bins, so percentiles
/// are accurate to about 6%.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Histogram {
    counts: SortedMap<u8, u32>,
    count: u64,
    sum_us: u64,
}

impl Histogram {
    pub fn add(&mut self, span: Span) {
        *self.counts.get_or_default(bin(span.us())) += 1;
        self.count += 1;
        self.sum_us += span.us();
    }

    /// Adds all times of another histogram.
    pub(crate) fn merge(&mut self, other: &Histogram) {
        for (bin, count) in other.counts.iter() {
            *self.counts.get_or_default(*bin) += count;
        }
        self.count += other.count;
        self.sum_us += other.sum_us;
    }

    pub fn count(&self) -> u64 {
        self.count
    }

    /// The average time. Zero if the histogram is empty.
    pub fn mean(&self) -> Span {
        Span::from_us(self.sum_us / self.count.max(1))
    }

    /// The time that `percent` of all times do not exceed. `None` if the histogram is empty.
    pub fn percentile(&self, percent: u64) -> Option<Span> {
        let rank = (self.count * percent).div_ceil(100).max(1);
        let mut seen = 0;
        for (bin, count) in self.counts.iter() {
            seen += u64::from(*count);
            if seen >= rank {
                return Some(Span::from_us(middle(*bin)));
            }
        }
        None
    }
}

/// Returns a duration's bin, which encodes the position of the highest set bit and the next three bits.
fn bin(us: u64) -> u8 {
    let us = us.min(LONGEST_US);
    let highest = us.max(1).ilog2();
    if highest < 3 { us as u8 } else { ((highest - 2) * 8 + ((us >> (highest - 3)) & 7) as u32) as u8 }
}

/// The middle of a bin, in microseconds.
fn middle(bin: u8) -> u64 {
    let (octave, eighth) = (u64::from(bin / 8), u64::from(bin % 8));
    if octave == 0 { eighth } else { ((8 + eighth) << (octave - 1)) + (1 << (octave - 1)) / 2 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_is_at_most_a_sixteenth_away_from_the_middle_of_its_bin() {
        for us in (0..5_000).chain((0..34).map(|power| (1 << power) + 12_345).filter(|us| *us <= LONGEST_US))
        {
            let off = middle(bin(us)).abs_diff(us);
            assert!(off * 16 <= us, "{us}: {off}");
        }
        assert!((0..100_000_u64).map(bin).is_sorted());
    }

    #[test]
    fn percentiles_and_mean_are_those_of_the_added_times() {
        let mut histogram = Histogram::default();
        assert_eq!((histogram.percentile(50), histogram.mean()), (None, Span::ZERO));
        (1..=1_000).for_each(|ms| histogram.add(Span::from_ms(ms)));
        assert_eq!(histogram.mean(), Span::from_us(500_500));
        for (percent, ms) in [(50, 500), (99, 990), (100, 1_000)] {
            let measured = histogram.percentile(percent).expect("it is not empty").ms();
            assert!(measured.abs_diff(ms) * 16 <= ms, "{percent} %: {measured} ms");
        }
    }

    #[test]
    fn a_meter_covers_the_last_two_seconds() {
        let mut meter = Meter::default();
        for ms in (0..9_000).step_by(10) {
            let now = Time::from_ms(ms);
            meter.arrived(now);
            // Nothing is answered before the fifth second.
            if ms >= 5_000 {
                meter.answered(now, Span::from_ms(3));
                meter.worked(now, Span::from_ms(5));
            }
        }
        let reading = meter.read(Time::from_ms(9_000), Time::ZERO);
        assert!((95..=110).contains(&reading.answered) && reading.answered == reading.arrived, "{reading:?}");
        assert!((48..=55).contains(&reading.busy), "{reading:?}");
        let reading = meter.read(Time::from_ms(20_000), Time::ZERO);
        assert_eq!(reading, Reading::default(), "everything happened long ago");
        let mut young = Meter::default();
        (0..10).for_each(|ms| young.arrived(Time::from_ms(ms)));
        assert_eq!(
            young.read(Time::from_ms(10), Time::ZERO).arrived,
            1_000,
            "the world has existed for 10 ms"
        );
    }
}
