//! Finds and parses timestamps in the many formats that traces and vendor logs use. It also formats the
//! time of day for explanations of leader changes.

/// A timestamp parsed from a log line.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Timestamp {
    /// Microseconds since 1970. If the line has no year, 2001 is assumed.
    us: i64,
    /// The month and day, present only if the line has no year.
    day: Option<(i64, i64)>,
    /// The timestamp's UTC offset, in microseconds.
    pub utc_offset: i64,
    /// The number of fractional digits in the seconds.
    digits: usize,
}

const DAY: i64 = 86_400_000_000;

impl Timestamp {
    /// Returns microseconds since 1970. If the year is missing, as in syslog, it picks the year that is
    /// closest to the previous line's time, `before`.
    pub fn resolve(self, before: Option<i64>) -> i64 {
        let (Some((month, day)), Some(before)) = (self.day, before) else { return self.us };
        let year = 1970 + before / (365 * DAY + DAY / 4);
        let in_year = |year| self.us + (days(year, month, day) - days(2001, month, day)) * DAY;
        (year - 1..=year + 1).map(in_year).min_by_key(|us| (us - before).abs()).unwrap_or(self.us)
    }
}

/// Parses a date or a Unix time into microseconds since 1970. The unit of an integer, from seconds to
/// nanoseconds, is guessed from its length.
pub fn timestamp(text: &str) -> Option<i64> {
    // Try an integer first, because `f64` would lose the microseconds of a large number.
    if let Ok(number) = text.parse::<i64>() {
        let digits = number.abs().checked_ilog10().unwrap_or(0) + 1;
        return Some(match digits {
            0..=11 => number * 1_000_000,
            12..=14 => number * 1_000,
            15..=17 => number,
            _ => number / 1_000,
        });
    }
    let seconds = text.parse::<f64>().map(|seconds| (seconds * 1e6).round() as i64).ok();
    seconds.or_else(|| date(text).map(|timestamp| timestamp.us))
}

/// Finds a line's timestamp. Tools often prepend their own, so prefer one with a year, and then the most
/// precise.
pub fn find(line: &str) -> Option<Timestamp> {
    let bytes = line.as_bytes();
    let begins = |at: &usize| {
        let before = at.checked_sub(1).map_or(b' ', |before| bytes[before]);
        match bytes[*at] {
            b'0'..=b'9' => !before.is_ascii_digit(),
            b'A'..=b'Z' => !before.is_ascii_alphabetic(),
            _ => false,
        }
    };
    let dates = (0..bytes.len()).filter(begins).filter_map(|at| date(&line[at..]));
    let rank = |timestamp: &Timestamp| (timestamp.day.is_none(), timestamp.digits);
    dates.reduce(|best, next| if rank(&next) > rank(&best) { next } else { best }).or_else(|| number(line))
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
        let us = timestamp(&text[..ends]).filter(|_| is_unix_time)?;
        Some(Timestamp { us, day: None, utc_offset: 0, digits: 6 })
    })
}

const MONTHS: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/// Parses a date such as `2024-04-05T15:08:49.602Z` or `Apr  5 15:08:49` at the start of `text`.
fn date(text: &str) -> Option<Timestamp> {
    let mut rest = Cursor(text);
    let month = MONTHS.iter().position(|month| text.starts_with(month));
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let (year, month, day) = match (month, digits) {
        (Some(month), _) => {
            rest.0 = text[3..].trim_start();
            (None, month as i64 + 1, rest.number(2)?)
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
    let hour = rest.number(2)?;
    rest.skip(&[':'])?;
    let minute = rest.number(2)?;
    rest.skip(&[':'])?;
    let second = rest.number(2)?;
    let digits = match rest.skip(&['.', ',']) {
        Some(()) => rest.0.bytes().take_while(u8::is_ascii_digit).count(),
        None => 0,
    };
    let fraction = format!("{:0<6}", &rest.0[..digits]);
    rest.0 = &rest.0[digits..];
    let utc_offset = rest.utc_offset().unwrap_or(0);
    let seconds = (days(year.unwrap_or(2001), month, day) * 24 + hour) * 3_600 + minute * 60 + second;
    let us = seconds * 1_000_000 + fraction[..6].parse::<i64>().unwrap_or(0) - utc_offset;
    let day = year.is_none().then_some((month, day));
    Some(Timestamp { us, day, utc_offset, digits })
}

/// Returns the number of days from 1970-01-01 to this date.
fn days(year: i64, month: i64, day: i64) -> i64 {
    // Start the year in March, so that the leap day comes last.
    let (year, month) = if month > 2 { (year, month - 3) } else { (year - 1, month + 9) };
    365 * year + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day - 719_469
}

/// Formats the time of day, such as `03:12:05`, preceded by the date if `with_day` is set.
pub fn format_clock(us: i64, with_day: bool) -> String {
    let (day, second) = (us.div_euclid(DAY), us.rem_euclid(DAY) / 1_000_000);
    let time = format!("{:02}:{:02}:{:02}", second / 3_600, second / 60 % 60, second % 60);
    let mut years = (1_970 + day / 366..).take_while(|year| days(*year, 1, 1) <= day);
    let year = years.by_ref().last().filter(|_| with_day);
    let date = year.and_then(|year| {
        let month = (1..=12).rfind(|month| days(year, *month, 1) <= day)?;
        Some(format!("{year}-{month:02}-{:02} ", day - days(year, month, 1) + 1))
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

    /// Parses a UTC offset such as `+09:00` into microseconds.
    fn utc_offset(&mut self) -> Option<i64> {
        let text = self.0.trim_start();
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
        ] {
            assert_eq!(timestamp(text), Some(1_712_329_729_602_453), "{text}");
        }
        assert_eq!(timestamp("2024-04-05 15:08:49"), Some(1_712_329_729_000_000));
        assert_eq!(timestamp("1712329729602"), Some(1_712_329_729_602_000));
        assert_eq!(timestamp("yesterday"), None);
    }

    #[test]
    fn a_clock_shows_the_day_if_it_matters() {
        let us = timestamp("2024-02-29 03:12:05.9").expect("a date");
        assert_eq!(
            [false, true].map(|with_day| format_clock(us, with_day)),
            ["03:12:05", "2024-02-29 03:12:05"]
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
                find(line).map(|timestamp| timestamp.resolve(None)),
                Some(1_712_329_729_602_000),
                "{line}"
            );
        }
        for line in ["8e9e05c52164694d became leader at term 2", "term 2000-12 of 1234567890123456789"] {
            assert_eq!(find(line), None, "{line}");
        }
    }

    #[test]
    fn a_missing_year_comes_from_the_previous_line() {
        let at = |text: &str, before| find(text).expect("a date").resolve(before);
        let before = timestamp("2023-12-31 23:59:59");
        assert_eq!(Some(at("Jan 01 00:00:01 host", before)), timestamp("2024-01-01 00:00:01"));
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
