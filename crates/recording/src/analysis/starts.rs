//! Tells the starts of servers. A crash leaves no line, so they may be the only sign of a power failure.

use std::ops::Range;

use model::frame::recording::LocalizedText;

use super::gap::{LONG_US, ORDINARY_US};
use crate::event::{Event, Kind, Member, Members, SAME_MOMENT_US, Standing};
use crate::parse::logs::LogInfo;
use crate::text::{localized, with_length};

/// Starts within this time share a sentence.
const TOGETHER_US: i64 = 10_000_000;

/// A process writes other lines for up to this long before its Raft starts.
const STARTUP_US: i64 = 60_000_000;

/// After a power failure, the servers come back within this time of each other.
const RECOVERY_US: i64 = 600_000_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Starts {
    /// The indexes of the starts of different servers. It is never empty.
    pub events: Vec<usize>,
    /// The time without any line before them, if it is marked or one of the servers has led.
    pub silence: Option<Range<i64>>,
    pub is_marked: bool,
}

/// `majority` is a number of servers. Unless the files `would_show_leader`, one may lead between two distant starts.
pub(super) fn find(events: &[Event], info: &LogInfo, majority: u32, would_show_leader: bool) -> Vec<Starts> {
    let within_us = if would_show_leader { RECOVERY_US } else { TOGETHER_US };
    let mut found: Vec<Starts> = Vec::new();
    let mut former_leaders = Members::default();
    for (nth, event) in events.iter().enumerate() {
        if let Some((leader, _)) = event.shown_leader() {
            former_leaders.add(leader);
        }
        if event.kind != Kind::Starts {
            continue;
        }

        if !found.last().is_some_and(|starts| starts.can_take(event, events)) {
            let is_long = silence_before(events, nth, info).is_some_and(|it| it.end - it.start >= LONG_US);
            let is_marked = is_long && count_restarts(&events[nth..], within_us) >= majority;
            found.push(Starts { events: Vec::new(), silence: None, is_marked });
        }
        let starts = found.last_mut().expect("there are starts");
        starts.events.push(nth);
        if starts.is_marked || former_leaders.has(event.server) {
            starts.silence = silence_before(events, starts.events[0], info);
        }
    }
    found
}

/// The longest time without a line, between the previous sign of a running server and the start at `nth`.
fn silence_before(events: &[Event], nth: usize, info: &LogInfo) -> Option<Range<i64>> {
    let start = &events[nth];
    let previous =
        events[..nth].iter().rfind(|event| event.is_news() && start.at - event.at > SAME_MOMENT_US)?;
    let silence = info.longest_silence(previous.at.max(start.at - STARTUP_US), start.at)?;
    (start.has_timestamp && silence.end - silence.start >= ORDINARY_US).then_some(silence)
}

/// An idle cluster is silent too. So this counts the servers that start after a silence, before a line shows a leader
/// or a server that has kept running.
fn count_restarts(after: &[Event], within_us: i64) -> u32 {
    let mut started = Members::default();
    for event in after.iter().take_while(|event| event.at - after[0].at <= within_us) {
        if event.kind == Kind::Starts {
            started.add(event.server);
        } else if event.shown_leader().is_some() || (event.is_news() && !started.has(event.server)) {
            break;
        }
    }
    started.count()
}

impl Starts {
    fn can_take(&self, start: &Event, events: &[Event]) -> bool {
        let first = &events[self.events[0]];
        start.at - first.at <= TOGETHER_US
            && self.events.iter().all(|nth| events[*nth].server != start.server)
            && [first, start].iter().all(|event| event.standing != Some(Standing::HasStarted))
    }

    pub(crate) fn describe_silence(&self, info: &LogInfo) -> Option<LocalizedText> {
        let Range { start, end } = self.silence.clone()?;
        Some(with_length(localized("starts.silence", &[("since", info.format_time(start)?)]), end - start))
    }

    /// `clock` returns the time of the event with an index, and `name` a server's display name.
    pub(crate) fn describe(
        &self,
        events: &[Event],
        clock: impl Fn(usize) -> String,
        name: impl Fn(Member) -> String,
    ) -> LocalizedText {
        let (first, last) = (self.events[0], self.events[self.events.len() - 1]);
        let mut servers: Vec<String> = self.events.iter().map(|nth| name(events[*nth].server)).collect();
        servers.sort();
        let mut args = vec![("clock", clock(first)), ("server", servers.pop().expect("there is a start"))];
        if servers.is_empty() {
            let is_earlier = events[first].standing == Some(Standing::HasStarted);
            return localized(if is_earlier { "starts.earlier" } else { "starts.one" }, &args);
        }

        args.push(("others", servers.join(", ")));
        if clock(last) == clock(first) {
            return localized("starts.together", &args);
        }
        args.push(("until", clock(last)));
        localized("starts.between", &args)
    }
}
