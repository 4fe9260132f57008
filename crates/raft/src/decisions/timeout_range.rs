//! The range from which a server draws its election timeout, and the requirement that the task
//! `election_timeout` states for it. Any range that meets the requirement is correct, although a longer
//! or narrower one makes failover slower. The liveness checks allow for that.

use model::rules::Rules;
use model::time::Span;

use super::user_code::TIMEOUT_MAX;
use super::{ElectionTimeout, ask, without_tracing};

/// The timeout must vary by at least `shortest` divided by this number.
const SPREAD_DIVISOR: i64 = 10;

/// All times are in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeoutRange {
    pub shortest: i64,
    pub least: i64,
    pub most: i64,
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

impl TimeoutRange {
    /// Evaluates the decision at eight values of `random`. The two extremes would not be enough, because
    /// user code may compute something like `random % 100`.
    pub(crate) fn ask(rules: &Rules, shortest: Span) -> TimeoutRange {
        let shortest = shortest.ms() as i64;
        let with = |sevenths| ask(rules, ElectionTimeout { shortest, random: shortest * sevenths / 7 });
        let mut timeouts = [0, 1, 2, 3, 4, 5, 6, 7].map(with);
        timeouts.sort_unstable();
        TimeoutRange { shortest, least: timeouts[0], most: timeouts[7] }
    }

    /// The range that servers use under these rules. The calls to user code are not traced.
    pub fn of(rules: &Rules, shortest: Span) -> TimeoutRange {
        without_tracing(|| TimeoutRange::ask(rules, shortest))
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
        let TimeoutRange { shortest, least, most } = self;
        let own =
            if self.flaw().is_none() { most * shortest / (most - least).min(shortest).max(1) } else { 0 };
        Span::from_ms(own.max(2 * shortest) as u64)
    }
}
