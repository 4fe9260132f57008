//! A gap: the time from a line that shows the loss of a leader to the next line that shows one.
//! [`mod@super::report`] decides where one begins and ends.
//!
//! A leader whose lines are missing may have come in between, so a gap is an outage only if the terms leave no
//! room for one. Otherwise its sentence gives the distance between two lines of these files.

use model::frame::recording::LocalizedText;

use crate::event::{Event, Member, SAME_MOMENT_US, SymptomKind};
use crate::text::{localized, with_length};

/// A shorter gap is an ordinary handover or election, and is not listed.
pub(super) const ORDINARY_US: i64 = 900_000;

/// Only a gap or a silence of this length can be marked.
pub(super) const LONG_US: i64 = 5_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Gap {
    /// The index of the event with which it begins.
    pub nth: usize,
    pub cause: Cause,
    pub end: End,
    /// It is long, and more than one follower's view. [`mod@super::report`] decides that at its end.
    pub is_marked: bool,
}

/// The reason why a server has no leader, according to the first line of a gap.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    /// It steps down, after logging this symptom.
    StepsDown(Option<SymptomKind>),
    /// It has led, and now has another role or starts again.
    NoLongerLeads,
    /// It has led, and is told to shut down or is sealed. It may lead a little longer.
    Leaves(SymptomKind),
    LosesLeader(Member),
    /// It has named this leader, and now sees it in another state.
    DropsLeader(Member),
    NoLeader,
    Campaigns,
}

/// Each variant has the index of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum End {
    /// The win of the term after the one that has ended.
    Outage(usize),
    /// Any other win.
    Win(usize),
    /// A line that shows a new leader, but not its win.
    Leader(usize),
    /// The gap's own server names a leader.
    Named(usize),
    /// No line has ended the gap so far. This is its server's latest line without a leader.
    Open(usize),
    /// The same, but the server has since stopped or lost another leader.
    Lapsed(usize),
    /// There is no gap, because this earlier event shows a successor.
    Replaced(usize),
}

impl Cause {
    /// Whether the line is a former leader's. The others give only one follower's view.
    pub(crate) fn is_of_leader(self) -> bool {
        matches!(self, Cause::StepsDown(_) | Cause::NoLongerLeads | Cause::Leaves(_))
    }
}

impl Gap {
    pub(crate) fn open(nth: usize, cause: Cause) -> Gap {
        Gap { nth, cause, end: End::Open(nth), is_marked: false }
    }

    /// Moves its beginning to a later event, unless it has ended by then.
    pub(crate) fn begin_later(&mut self, nth: usize) {
        if matches!(self.end, End::Open(_)) {
            self.end = End::Open(nth);
        }
        if self.last().is_none_or(|last| last >= nth) {
            self.nth = nth;
        }
    }

    /// The index of the event that ends it.
    pub(crate) fn ended_by(&self) -> Option<usize> {
        match self.end {
            End::Outage(nth) | End::Win(nth) | End::Leader(nth) | End::Named(nth) => Some(nth),
            End::Open(_) | End::Lapsed(_) | End::Replaced(_) => None,
        }
    }

    /// The index of its last event, whether or not that ends it.
    pub(crate) fn last(&self) -> Option<usize> {
        match self.end {
            End::Open(latest) | End::Lapsed(latest) => Some(latest),
            _ => self.ended_by(),
        }
    }

    /// The distance between its first and its last line. `None` if one of them has no timestamp.
    pub(crate) fn length_us(&self, events: &[Event]) -> Option<i64> {
        let (first, last) = (&events[self.nth], &events[self.last()?]);
        (first.has_timestamp && last.has_timestamp).then_some(last.at - first.at)
    }

    /// Whether it is long, and no line of its own server has ended it. Such a line says nothing about the others.
    pub(crate) fn is_long(&self, events: &[Event]) -> bool {
        !matches!(self.end, End::Named(_) | End::Lapsed(_)) && self.length_us(events) >= Some(LONG_US)
    }

    pub(crate) fn is_worth_telling(&self, events: &[Event]) -> bool {
        let at = events[self.nth].at;
        let lasts = |us: i64| self.ended_by().is_none_or(|end| events[end].at - at >= us);
        match (self.cause, self.end) {
            (Cause::StepsDown(Some(SymptomKind::NoMajority | SymptomKind::Resigns)), _) => true,
            (Cause::StepsDown(_), End::Replaced(successor)) => at - events[successor].at >= ORDINARY_US,
            (_, End::Replaced(_)) => false,
            (Cause::NoLeader | Cause::Campaigns, _) => lasts(SAME_MOMENT_US),
            _ => lasts(ORDINARY_US),
        }
    }

    /// Restates the first line. `name` returns a server's display name.
    pub(crate) fn describe_cause(
        &self,
        events: &[Event],
        clock: String,
        name: impl Fn(Member) -> String,
    ) -> LocalizedText {
        let (key, leader) = match self.cause {
            Cause::StepsDown(None) => ("steps-down".to_string(), None),
            Cause::StepsDown(Some(symptom)) => (format!("steps-down-{}", symptom.name()), None),
            Cause::NoLongerLeads => ("no-longer-leads".to_string(), None),
            Cause::Leaves(symptom) => (symptom.name().to_string(), None),
            Cause::LosesLeader(leader) => ("loses-leader".to_string(), Some(leader)),
            Cause::DropsLeader(leader) => ("drops-leader".to_string(), Some(leader)),
            Cause::NoLeader => ("no-leader".to_string(), None),
            Cause::Campaigns => ("campaigns".to_string(), None),
        };
        let mut args = vec![("clock", clock), ("server", name(events[self.nth].server))];
        args.extend(leader.map(|leader| ("leader", name(leader))));
        localized(&format!("loss.{key}"), &args)
    }

    /// Says what comes next in the files, and how much later.
    pub(crate) fn describe_end(
        &self,
        events: &[Event],
        name: impl Fn(Member) -> String,
    ) -> Option<LocalizedText> {
        let length_us = self.length_us(events);
        let mut args = vec![("server", name(events[self.nth].server))];
        let key = match self.end {
            End::Replaced(_) => return None,
            End::Open(_) | End::Lapsed(_) if length_us < Some(ORDINARY_US) => {
                return Some(localized("gap.unended", &[]));
            }
            End::Open(_) | End::Lapsed(_) => "again",
            End::Outage(_) => "outage",
            End::Win(win) if events[win].term == 0 => "win",
            End::Win(win) => {
                args.push(("term", events[win].term.to_string()));
                "win-in-term"
            }
            End::Leader(_) => "leader",
            End::Named(_) => "named",
        };

        let Some(length_us) = length_us else { return Some(localized("gap.untimed", &[])) };
        Some(with_length(localized(&format!("gap.{key}"), &args), length_us))
    }
}
