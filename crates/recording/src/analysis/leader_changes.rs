//! Describes each new leader in a vendor log, and finds the symptom that came before it, since "why did the
//! leader change?" is the first question after an incident. The report does not claim that it was the cause.

use std::ops::Range;

use model::frame::recording::LocalizedText;

use crate::event::{Event, Hint, Member, Standing, Symptom, SymptomKind};
use crate::text::{format_seconds, localized};

/// Symptoms more than this long before the loss of a leader are considered unrelated.
const SYMPTOM_WINDOW_US: i64 = 30_000_000;

/// Nomad reports a transfer up to this long after the win.
const REPORT_US: i64 = 1_000_000;

/// A request to take over leads to a win within this time, or is given up.
const REQUEST_US: i64 = 10_000_000;

/// etcd announces a requested election in the words of a timeout, within this time.
const ANNOUNCEMENT_US: i64 = 100_000;

/// The first line that shows a leader: its win, a line that only a leader writes, or a follower's line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LeaderChange {
    /// The index of that event.
    pub nth: usize,
    /// The leader of the term before, if this is a win.
    pub predecessor: Option<Member>,
    /// The index of the event with the symptom that came before.
    pub symptom: Option<usize>,
}

/// Searches the events between the last leader in the files, `previous`, and the first line of `leader`.
/// `lost_at` is when a leader went missing. Handovers that have worked rank first, then the old leader's symptoms,
/// and then the new leader's.
pub(super) fn find_symptom(
    events: &[Event],
    between: Range<usize>,
    lost_at: i64,
    previous: Option<Member>,
    leader: Member,
) -> Option<usize> {
    use SymptomKind::*;
    let shown_at = events[between.end].at;
    let begins = events.partition_point(|event| event.at < lost_at - SYMPTOM_WINDOW_US).max(between.start);
    let latest = |test: &dyn Fn(&Event, Symptom) -> bool| {
        (begins..between.end).rfind(|nth| events[*nth].symptom.is_some_and(|it| test(&events[*nth], it)))
    };
    let of =
        |server: Option<Member>, kind| latest(&|event, it| Some(event.server) == server && it.kind == kind);

    // A request has failed if a timeout had to start the election.
    let timeout = of(Some(leader), ElectionTimeout);
    let asked = of(Some(leader), AskedToLead);
    let has_worked = |request: &usize| {
        let asked_at = events[asked.unwrap_or(0).max(*request)].at;
        let has_timed_out = timeout.is_some_and(|nth| events[nth].at - asked_at > ANNOUNCEMENT_US);
        shown_at - events[*request].at <= REQUEST_US && !has_timed_out
    };
    let is_transfer = |event: &Event, symptom: Symptom| {
        symptom.kind == TransfersLeadership
            && event.server != leader
            && symptom.other.is_none_or(|it| it == leader)
    };
    let reported =
        (between.end..events.len()).take_while(|nth| events[*nth].at - shown_at <= REPORT_US).find(|nth| {
            events[*nth].symptom.is_some_and(|it| it.other.is_some() && is_transfer(&events[*nth], it))
        });
    let requests =
        [latest(&is_transfer), asked, of(Some(leader), PriorityTakeover), of(Some(leader), CatchupTakeover)];
    let request = requests.into_iter().flatten().find(has_worked).or(reported);
    if previous.is_none_or(|previous| previous == leader) {
        return request;
    }

    // The old leader may hear of the term and of its leader in one line.
    let is_deposed = |nth: &usize| {
        Some(events[*nth].server) == previous && events[*nth].symptom.is_some_and(|it| it.kind == NewerTerm)
    };
    let troubles = [Resigns, SlowDisk, LateHeartbeat, NoMajority];
    (of(previous, Stops).or_else(|| of(previous, Sealed)).or(request))
        .or_else(|| troubles.into_iter().find_map(|kind| of(previous, kind)))
        .or_else(|| {
            latest(&|event, it| event.server == leader && it.kind == LosesPeer && it.other == previous)
        })
        .or_else(|| of(previous, SlowRequest))
        .or(timeout)
        .or_else(|| latest(&|_, it| matches!(it.kind, LosesLeader | ElectionTimeout) && it.other == previous))
        .or_else(|| (begins..=between.end).rfind(is_deposed))
}

impl LeaderChange {
    /// Restates the line. `name` returns a server's display name, and `other_names` are the names that
    /// [`Hint::UnknownLeader`] refers to.
    pub(crate) fn describe(
        &self,
        events: &[Event],
        clock: String,
        name: impl Fn(Member) -> String,
        other_names: &[String],
    ) -> LocalizedText {
        let event = &events[self.nth];
        let mut args = vec![("clock", clock), ("server", name(event.server))];
        let key = match (event.standing, self.predecessor) {
            (Some(Standing::Wins), Some(predecessor)) => {
                args.push(("before", name(predecessor)));
                "takes-over"
            }
            (Some(Standing::Wins), None) => "wins",
            (Some(Standing::Leads), _) => "leads",
            _ => {
                args.extend(event.named_leader().map(|leader| ("leader", name(leader))));
                if let Some(Hint::UnknownLeader(nth)) = event.hint {
                    args.push(("leader", other_names[nth as usize].clone()));
                }
                "names"
            }
        };

        match event.shown_leader() {
            Some((_, term @ 1..)) => {
                args.push(("term", term.to_string()));
                localized(&format!("leader-change.{key}-term"), &args)
            }
            _ => localized(&format!("leader-change.{key}"), &args),
        }
    }

    /// Restates the symptom's line.
    pub(crate) fn describe_symptom(
        &self,
        events: &[Event],
        name: impl Fn(Member) -> String,
    ) -> Option<LocalizedText> {
        let event = &events[self.symptom?];
        let Symptom { kind, duration_us, other } = event.symptom?;
        let mut args = vec![("server", name(event.server))];
        let variant = match (other, duration_us) {
            (Some(other), _) => {
                args.push(("other", name(other)));
                "-with"
            }
            (None, Some(us)) => {
                args.push(("seconds", format_seconds(us)));
                "-for"
            }
            (None, None) => "",
        };
        Some(localized(&format!("before.{}{variant}", kind.name()), &args))
    }
}
