//! Tells the starts of servers. A crash leaves no line, so they may be the only sign of a power failure.

use model::frame::recording::LocalizedText;

use crate::event::{Event, Kind, Member, Standing};
use crate::text::localized;

/// Starts within this time share a sentence.
const TOGETHER_US: i64 = 10_000_000;

/// The starts of different servers, as the indexes of their events. It is never empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Starts(pub Vec<usize>);

pub(super) fn find(events: &[Event]) -> Vec<Starts> {
    let mut found: Vec<Starts> = Vec::new();
    for (nth, event) in events.iter().enumerate().filter(|(_, event)| event.kind == Kind::Starts) {
        match found.last_mut().filter(|starts| starts.can_take(event, events)) {
            Some(starts) => starts.0.push(nth),
            None => found.push(Starts(vec![nth])),
        }
    }
    found
}

impl Starts {
    fn can_take(&self, start: &Event, events: &[Event]) -> bool {
        let first = &events[self.0[0]];
        start.at - first.at <= TOGETHER_US
            && self.0.iter().all(|nth| events[*nth].server != start.server)
            && [first, start].iter().all(|event| event.standing != Some(Standing::HasStarted))
    }

    /// `clock` returns the time of the event with an index, and `name` a server's display name.
    pub(crate) fn describe(
        &self,
        events: &[Event],
        clock: impl Fn(usize) -> String,
        name: impl Fn(Member) -> String,
    ) -> LocalizedText {
        let (first, last) = (self.0[0], self.0[self.0.len() - 1]);
        let mut servers: Vec<String> = self.0.iter().map(|nth| name(events[*nth].server)).collect();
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
