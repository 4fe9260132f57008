//! The range from which a server draws its election timeout, and the requirement that the task
//! `election_timeout` states for it. Any range that meets the requirement is correct, although a longer
//! or narrower one makes failover slower. The liveness checks allow for that.

use dsl::Argument;
use model::decisions::Decision;
use model::rules::Rules;
use model::time::Span;

use super::user_code::TIMEOUT_MAX;
use super::{ElectionTimeout, ask, without_tracing};

/// The timeout must vary by at least `shortest` divided by this number.
const SPREAD_DIVISOR: i64 = 10;

/// The number of steps in which `random` is varied to judge a timeout.
const FINE_STEPS: i64 = 7 * 37;

/// All times are in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeoutRange {
    pub shortest: i64,
    pub least: i64,
    pub most: i64,
    /// The width of the range that servers use. It can be less than `most - least`, see `timer_range`.
    timer_spread: i64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeoutFlaw {
    /// The timeout can be below `shortest`.
    TooShort,
    /// The timeout varies by less than `needed`.
    TooEven { needed: i64 },
    /// The timeout varies too little because it is clamped to `limit`.
    TooLong { limit: i64 },
}

/// The least and the greatest timeout for `steps + 1` evenly spaced values of `random`.
fn sample(rules: &Rules, shortest: Span, steps: i64) -> (i64, i64) {
    let shortest = shortest.ms() as i64;
    let with = |step| ask(rules, ElectionTimeout { shortest, random: shortest * step / steps });
    (0..=steps).map(with).fold((i64::MAX, i64::MIN), |(least, most), ms| (least.min(ms), most.max(ms)))
}

/// The range that a server passes to its timer, from eight values of `random`. The two extremes would not
/// be enough, because user code may compute something like `random % 100`. Stored runs depend on these
/// eight values.
pub(crate) fn timer_range(rules: &Rules, shortest: Span) -> (i64, i64) {
    sample(rules, shortest, 7)
}

impl TimeoutRange {
    /// The range of the timeouts under these rules. It uses more values of `random` than a server does,
    /// because those reach only half of `random % 400`. The calls to user code are not traced.
    pub fn of(rules: &Rules, shortest: Span) -> TimeoutRange {
        let ((least, most), timer) =
            without_tracing(|| (sample(rules, shortest, FINE_STEPS), timer_range(rules, shortest)));
        TimeoutRange { shortest: shortest.ms() as i64, least, most, timer_spread: timer.1 - timer.0 }
    }

    /// The least value that user code returns. It is below `least` if servers clamp it.
    pub fn least_returned(self, rules: &Rules) -> i64 {
        let with = |step| {
            let arguments = [self.shortest, self.shortest * step / FINE_STEPS].map(Argument::Number);
            rules.written?.call(Decision::ElectionTimeout as usize, &arguments)
        };
        (0..=FINE_STEPS).filter_map(with).min().unwrap_or(self.least)
    }

    /// The requirement that this range misses, if any.
    pub fn flaw(self) -> Option<TimeoutFlaw> {
        let needed = (self.shortest / SPREAD_DIVISOR).max(1);
        if self.least < self.shortest {
            Some(TimeoutFlaw::TooShort)
        } else if self.most - self.least >= needed {
            None
        } else if self.most == TIMEOUT_MAX {
            Some(TimeoutFlaw::TooLong { limit: TIMEOUT_MAX })
        } else {
            Some(TimeoutFlaw::TooEven { needed })
        }
    }

    /// The time to allow for one election. It is the longest timeout, multiplied by how much more often
    /// a narrow range splits the vote. A range with a flaw gets only the time of the built-in one.
    pub fn election_time(self) -> Span {
        let TimeoutRange { shortest, most, timer_spread, .. } = self;
        let own = if self.flaw().is_none() { most * shortest / timer_spread.min(shortest).max(1) } else { 0 };
        Span::from_ms(own.max(2 * shortest) as u64)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::rules::Rule;

    #[test]
    fn the_least_returned_value_is_not_clamped() {
        let rules = Rule::written("fn election_timeout(shortest, random) { 150 + random % 150 }").into();
        let range = TimeoutRange::of(&rules, Span::from_ms(3_000));
        assert_eq!((range.least, range.least_returned(&rules)), (300, 150));
    }

    #[test]
    fn a_remainder_counts_with_its_whole_range() {
        let flaw = |modulus: i64| {
            let code = format!("fn election_timeout(shortest, random) {{ shortest + random % {modulus} }}");
            TimeoutRange::of(&Rule::written(&code).into(), Span::from_ms(3_000)).flaw()
        };
        assert_eq!([400, 150].map(flaw), [None, Some(TimeoutFlaw::TooEven { needed: 300 })]);
    }
}
