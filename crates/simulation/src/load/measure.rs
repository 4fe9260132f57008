//! Produces the points of the load chart. A measurement runs as long as the load and the machines stay
//! the same. Each change turns it into a point and starts the next one.

use model::frame::Point;
use model::time::{Span, Time};

use super::meter::Histogram;

/// A shorter measurement is too inaccurate for a point.
const MIN_SPAN: Span = Span::from_ms(2_000);

/// The chart keeps this many points and drops the oldest ones.
pub(crate) const POINTS_MAX: usize = 48;

/// Request statistics since the last change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Measurement {
    pub since: Time,
    pub users: u32,
    /// The number of web servers that are running.
    pub web_servers: u8,
    /// Requests that came in.
    pub arrived: u64,
    /// Requests that failed or were refused.
    pub failed: u64,
    /// The response times of the requests that were answered.
    pub response_times: Histogram,
}

impl Measurement {
    /// The result so far. `None` if the measurement is too short, or no request was answered.
    pub fn point(&self, now: Time) -> Option<Point> {
        let span = now.since(self.since);
        if span < MIN_SPAN {
            return None;
        }
        let per_second = |count: u64| ((count * 1_000_000 + span.us() / 2) / span.us()) as u32;
        Some(Point {
            users: self.users,
            web_servers: self.web_servers,
            ms: span.ms(),
            arrived: per_second(self.arrived),
            answered: per_second(self.response_times.count()),
            failed: self.failed,
            mean_us: self.response_times.mean().us(),
            p50_us: self.response_times.percentile(50)?.us(),
            p99_us: self.response_times.percentile(99)?.us(),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn measure() -> Measurement {
        let mut response_times = Histogram::default();
        (0..500).for_each(|_| response_times.add(Span::from_ms(3)));
        Measurement {
            since: Time::ZERO,
            users: 10_000,
            web_servers: 0,
            arrived: 510,
            failed: 2,
            response_times,
        }
    }

    #[test]
    fn a_point_has_throughput_per_second_and_response_times() {
        let point = measure().point(Time::from_ms(5_000)).expect("five seconds are long enough");
        assert_eq!((point.arrived, point.answered, point.failed), (102, 100, 2));
        assert_eq!(point.mean_us, 3_000);
        assert_eq!(measure().point(Time::from_ms(1_999)), None, "too short");
        let idle = Measurement { response_times: Histogram::default(), ..measure() };
        assert_eq!(idle.point(Time::from_ms(5_000)), None, "no request was answered");
    }
}
