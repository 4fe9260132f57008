//! Finds and parses timestamps in the many formats that traces and vendor logs use. It also formats the
//! time of day for explanations of leader changes.

/// How much of the date a timestamp gives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Calendar {
    TimeOnly,
    NoYear,
    Full,
}

/// A timestamp parsed from a log line.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Timestamp {
    /// Microseconds since 1970 on the writer's clock. If the line has no year, 2001 is assumed.
    local_us: i64,
    month_and_day: (i64, i64),
    pub calendar: Calendar,
    /// The UTC offset in microseconds, if the timestamp has one.
    pub utc_offset: Option<i64>,
    /// If a tool put its own time without a zone before this one: how far that is ahead.
    pub prefix_lead: Option<i64>,
    /// The number of fractional digits in the seconds.
    digits: usize,
}

pub(super) const DAY: i64 = 86_400_000_000;

/// Time zones differ by multiples of a quarter of an hour.
const QUARTER: i64 = DAY / 96;

/// A tool adds its time at most this long after a line was written.
const SHIPPING_US: i64 = 10_000_000;

/// No real time is further from 1970, and differences between such times cannot overflow.
const US_MAX: i64 = 10_000 * 365 * DAY;

impl Timestamp {
    /// Returns microseconds since 1970. A missing year or day is chosen closest to the previous line's
    /// time, `before`. `default_offset` applies if the timestamp has no zone.
    pub(crate) fn resolve(self, before: Option<i64>, default_offset: i64) -> i64 {
        let us = self.local_us - self.utc_offset.unwrap_or(default_offset);
        match (self.calendar, before) {
            (Calendar::Full, _) | (_, None) => us,
            (Calendar::NoYear, Some(before)) => {
                let (year, (month, day)) = (1970 + before / (365 * DAY + DAY / 4), self.month_and_day);
                let in_year = |year| us + (days(year, month, day) - days(2001, month, day)) * DAY;
                let years = (year - 1..=year + 1).map(in_year).filter(|us| us.abs() <= US_MAX);
                years.min_by_key(|us| (us - before).abs()).unwrap_or(us)
            }
            (Calendar::TimeOnly, Some(before)) => before + (us - before + DAY / 2).rem_euclid(DAY) - DAY / 2,
        }
    }

    /// Whether it gives a day, and no year that has lost its first digits.
    pub(crate) fn has_date(self) -> bool {
        self.calendar > Calendar::TimeOnly && self.local_us >= 0
    }

    /// Chooses between this time, which the program wrote, and one that a tool has put around the line. The tool's
    /// counts only if it says more about the date. It may also reveal the program's zone.
    pub(crate) fn or_wrapping(self, outer: Timestamp) -> Timestamp {
        if outer.calendar > self.calendar {
            return outer;
        }
        let ahead = Timestamp { utc_offset: None, ..self }.resolve(Some(outer.local_us), 0)
            - outer.resolve(Some(self.local_us), 0);
        let zone = (ahead + QUARTER / 2).div_euclid(QUARTER) * QUARTER;
        if zone.abs() > DAY || (ahead - zone).abs() > SHIPPING_US {
            return self;
        }
        match outer.utc_offset {
            Some(_) => Timestamp { utc_offset: self.utc_offset.or(Some(zone)), ..self },
            None => Timestamp { prefix_lead: Some(-zone), ..self },
        }
    }
}

/// Parses a date or a Unix time into microseconds since 1970. The unit of a number, from seconds to
/// nanoseconds, is guessed from its size.
pub(super) fn timestamp(text: &str) -> Option<i64> {
    // Try an integer first, because `f64` would lose the microseconds of a large number.
    if let Ok(number) = text.parse::<i64>() {
        return Some(match number.unsigned_abs().checked_ilog10().unwrap_or(0) + 1 {
            0..=11 => number * 1_000_000,
            12..=14 => number * 1_000,
            15..=17 => number,
            _ => number / 1_000,
        });
    }
    let Ok(number) = text.parse::<f64>() else { return date(text).map(|time| time.resolve(None, 0)) };
    let mut units = [1e6, 1e3, 1.0, 1e-3].into_iter().map(|unit| number * unit);
    units.find(|us| us.abs() < 1e17).map(|us| us.round() as i64)
}

/// Finds a line's timestamp. Tools often prepend their own, so prefer one with a year, and then the most
/// precise.
pub(super) fn find(line: &str) -> Option<Timestamp> {
    // If a tool has sorted MongoDB's keys, the dates in the attributes come first.
    let line = line.find(r#""t":{"$date""#).map_or(line, |at| &line[at..]);
    let bytes = line.as_bytes();
    let before = |at: usize| at.checked_sub(1).map_or(b' ', |before| bytes[before]);
    let begins = |at: &usize| match bytes[*at] {
        b'0'..=b'9' => !before(*at).is_ascii_digit(),
        b'A'..=b'Z' => !before(*at).is_ascii_alphabetic(),
        _ => false,
    };
    let mut dates = (0..bytes.len()).filter(begins).filter_map(|at| date(&line[at..]));
    let Some(first) = dates.next() else {
        // Skip the groups of a MAC or IPv6 address.
        let mut starts = (0..bytes.len()).filter(begins).filter(|at| before(*at) != b':');
        return number(line).or_else(|| starts.find_map(|at| Cursor(&line[at..]).time(None, None)));
    };
    let rank = |timestamp: &Timestamp| (timestamp.calendar, timestamp.digits);
    let best = dates.fold(first, |best, next| if rank(&next) > rank(&best) { next } else { best });
    let lead = first.resolve(Some(best.local_us), 0) - best.local_us;
    let has_prefix = first != best && first.utc_offset.is_none() && lead.abs() <= DAY;
    Some(Timestamp {
        prefix_lead: has_prefix.then(|| (lead + QUARTER / 2).div_euclid(QUARTER) * QUARTER),
        ..best
    })
}

/// Whether a text begins with a date.
pub(super) fn begins(text: &str) -> bool {
    date(text).is_some()
}

/// Finds a Unix time at the start of a line or after a key such as `"ts":`.
fn number(line: &str) -> Option<Timestamp> {
    const NAMES: [&str; 4] = ["\"ts\":", "\"time\":", "\"timestamp\":", "TIMESTAMP\":"];
    let after = |name: &&str| line.split_once(*name).map(|(_, rest)| rest);
    std::iter::once(line).chain(NAMES.iter().filter_map(after)).find_map(|text| {
        let text = text.trim_start_matches([' ', '"', '[']);
        let ends = text
            .find(|character: char| !character.is_ascii_digit() && character != '.')
            .unwrap_or(text.len());
        // A number with fewer than ten digits is not a recent Unix time.
        let is_unix_time = text[..ends].split('.').next()?.len() >= 10;
        let local_us = timestamp(&text[..ends]).filter(|_| is_unix_time)?;
        let (calendar, utc_offset) = (Calendar::Full, Some(0));
        Some(Timestamp {
            local_us,
            month_and_day: (1, 1),
            calendar,
            utc_offset,
            prefix_lead: None,
            digits: 6,
        })
    })
}

pub(super) const MONTHS: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/// Parses a date such as `2024-04-05T15:08:49.602Z`, `Apr  5 15:08:49` or `April 5th 2024, 15:08:49` at
/// the start of `text`.
fn date(text: &str) -> Option<Timestamp> {
    let mut rest = Cursor(text);
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let month = MONTHS.iter().position(|month| digits == 0 && text.starts_with(month));
    let (year, month, day) = match (month, digits) {
        (Some(month), _) => {
            rest.0 = text[3..].trim_start_matches(char::is_lowercase).trim_start();
            let day = rest.number(2)?;
            // Kibana writes `April 5th 2024, 15:08:49` or `Apr 5, 2024 @ 15:08:49`.
            let mut with_year =
                Cursor(rest.0.trim_start_matches(char::is_lowercase).trim_start_matches([',', ' ']));
            let year = with_year.number(4).filter(|year| *year >= 1970);
            if year.is_some() {
                rest.0 =
                    with_year.0.strip_prefix(" @").or(with_year.0.strip_prefix(',')).unwrap_or(with_year.0);
            }
            (year, month as i64 + 1, day)
        }
        // Kubernetes components write the level and the date as `I0405`.
        (None, 0) => {
            rest.skip(&['I', 'W', 'E', 'F'])?;
            let date = rest.number(4)?;
            (None, date / 100, date % 100)
        }
        // CockroachDB writes `240405`.
        (None, 6) => {
            let date = rest.number(6)?;
            (Some(2_000 + date / 10_000), date / 100 % 100, date % 100)
        }
        _ => {
            let year = rest.number(4)?;
            rest.skip(&['-', '/'])?;
            let month = rest.number(2)?;
            rest.skip(&['-', '/'])?;
            (Some(year), month, rest.number(2)?)
        }
    };
    rest.skip(&['T', ' ', '-'])?;
    let is_valid = (1..=12).contains(&month) && (1..=31).contains(&day);
    rest.time(year, Some((month, day))).filter(|_| is_valid)
}

/// Returns the number of days from 1970-01-01 to this date.
fn days(year: i64, month: i64, day: i64) -> i64 {
    // Start the year in March, so that the leap day comes last.
    let (year, month) = if month > 2 { (year, month - 3) } else { (year - 1, month + 9) };
    365 * year + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day - 719_469
}

/// Formats the time of day, such as `03:12:05`, preceded by as much of the date as `calendar` says.
pub(super) fn format_clock(us: i64, calendar: Calendar) -> String {
    let (day, second) = (us.div_euclid(DAY), us.rem_euclid(DAY) / 1_000_000);
    let time = format!("{:02}:{:02}:{:02}", second / 3_600, second / 60 % 60, second % 60);
    let year = (1_970 + day / 366..).take_while(|year| days(*year, 1, 1) <= day).last();
    let date = year.and_then(|year| {
        let month = (1..=12).rfind(|month| days(year, *month, 1) <= day)?;
        let day = day - days(year, month, 1) + 1;
        match calendar {
            Calendar::Full => Some(format!("{year}-{month:02}-{day:02} ")),
            Calendar::NoYear => Some(format!("{month:02}-{day:02} ")),
            Calendar::TimeOnly => None,
        }
    });
    date.unwrap_or_default() + &time
}

/// The unparsed remainder of a string.
struct Cursor<'a>(&'a str);

impl Cursor<'_> {
    /// Consumes a number. Fails if it has more than `max_digits` digits.
    fn number(&mut self, max_digits: usize) -> Option<i64> {
        let digits = self.0.bytes().take_while(u8::is_ascii_digit).count();
        let (number, rest) = self.0.split_at(digits);
        self.0 = rest;
        (digits <= max_digits).then(|| number.parse().ok()).flatten()
    }

    fn skip(&mut self, characters: &[char]) -> Option<()> {
        self.0 = self.0.strip_prefix(characters)?;
        Some(())
    }

    /// Consumes a time of day with its zone, and combines it with the date before it.
    fn time(&mut self, year: Option<i64>, month_and_day: Option<(i64, i64)>) -> Option<Timestamp> {
        let hour = self.number(2).filter(|hour| *hour <= 24)?;
        self.skip(&[':'])?;
        let minute = self.number(2).filter(|minute| *minute < 60)?;
        self.skip(&[':'])?;
        // A line that ends after one digit of its seconds has lost the other.
        if self.0.len() == 1 {
            return None;
        }
        let second = self.number(2).filter(|second| *second <= 60)?;
        let digits = match self.skip(&['.', ',']) {
            Some(()) => self.0.bytes().take_while(u8::is_ascii_digit).count(),
            None => 0,
        };
        let fraction: i64 = format!("{:0<6}", &self.0[..digits.min(6)]).parse().ok()?;
        self.0 = &self.0[digits..];
        let calendar = match (year, month_and_day) {
            (Some(_), _) => Calendar::Full,
            (None, Some(_)) => Calendar::NoYear,
            (None, None) => Calendar::TimeOnly,
        };
        let month_and_day @ (month, day) = month_and_day.unwrap_or((1, 1));
        let seconds = (days(year.unwrap_or(2001), month, day) * 24 + hour) * 3_600 + minute * 60 + second;
        let (local_us, utc_offset) = (seconds * 1_000_000 + fraction, self.utc_offset());
        Some(Timestamp { local_us, month_and_day, calendar, utc_offset, prefix_lead: None, digits })
    }

    /// Parses a UTC offset such as `+09:00` or `Z` into microseconds.
    fn utc_offset(&mut self) -> Option<i64> {
        let text = self.0.trim_start();
        if self.0.starts_with('Z') || text.starts_with("UTC") {
            return Some(0);
        }
        let sign = if text.starts_with('+') { 1 } else { -1 };
        let digits: String =
            text.strip_prefix(['+', '-'])?.chars().filter(|character| *character != ':').take(4).collect();
        let number: i64 = digits.parse().ok().filter(|_| digits.len() == 4)?;
        Some(sign * (number / 100 * 60 + number % 100) * 60_000_000)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timestamps_parse_in_many_formats() {
        for text in [
            "1712329729.602453",
            "1712329729602453",
            "1712329729602453000",
            "2024-04-05T15:08:49.602453Z",
            "2024/04/05 15:08:49.602453",
            "2024-04-06 00:08:49,602453 +09:00",
            "2024-04-05T08:08:49.602453-0700",
            "240405 15:08:49.602453",
            "April 5th 2024, 15:08:49.602453",
            "Apr 5, 2024 @ 15:08:49.602453",
        ] {
            assert_eq!(timestamp(text), Some(1_712_329_729_602_453), "{text}");
        }
        assert_eq!(timestamp("2024-04-05 15:08:49"), Some(1_712_329_729_000_000));
        assert_eq!(timestamp("1712329729602"), Some(1_712_329_729_602_000));
        assert_eq!(timestamp("1712329729602.5"), Some(1_712_329_729_602_500));
        assert_eq!(["yesterday", "1e300", "NaN", "2024-04-05 15:08:4"].map(timestamp), [None; 4]);
    }

    #[test]
    fn a_clock_shows_the_day_if_it_matters() {
        let us = timestamp("2024-02-29 03:12:05.9").expect("a date");
        assert_eq!(
            [Calendar::TimeOnly, Calendar::NoYear, Calendar::Full].map(|calendar| format_clock(us, calendar)),
            ["03:12:05", "02-29 03:12:05", "2024-02-29 03:12:05"]
        );
    }

    #[test]
    fn the_most_precise_time_of_a_line_counts() {
        for line in [
            "1712329729602\t2024-04-05T15:08:49.602Z\tbecame leader",
            "etcd1  | raft2024/04/05 15:08:49 INFO: became leader 2024-04-05T15:08:49.602000001Z",
            r#"{"level":"info","ts":1712329729.602,"msg":"became leader"}"#,
            r#"{"__REALTIME_TIMESTAMP":"1712329729602000","MESSAGE":"became leader"}"#,
            "Apr  5 15:08:49 host etcd[7]: 2024-04-05 15:08:49.602000 I | became leader",
        ] {
            assert_eq!(
                find(line).map(|timestamp| timestamp.resolve(None, 0)),
                Some(1_712_329_729_602_000),
                "{line}"
            );
        }
        for line in ["8e9e05c52164694d became leader at term 2", "term 2000-12 of 1234567890123456789"] {
            assert_eq!(find(line), None, "{line}");
        }
    }

    #[test]
    fn a_missing_year_or_day_comes_from_the_previous_line() {
        let at = |text: &str, before| find(text).expect("a date").resolve(before, 0);
        let before = timestamp("2023-12-31 23:59:59");
        for text in ["Jan 01 00:00:01 host", "I0101 00:00:01.000 7 raft.go", "[00:00:01] raft"] {
            assert_eq!(Some(at(text, before)), timestamp("2024-01-01 00:00:01"), "{text}");
        }
        assert_eq!(
            Some(at("Dec 31 23:59:58 host", timestamp("2024-01-01 00:00:01"))),
            timestamp("2023-12-31 23:59:58")
        );
        assert_eq!(
            Some(at("Mar 01 00:00:00 host", timestamp("2024-02-29 23:59:59"))),
            timestamp("2024-03-01 00:00:00")
        );
    }
}
