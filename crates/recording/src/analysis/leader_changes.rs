//! Finds the leader changes in a vendor log and explains each in one sentence, since "why did the leader
//! change?" is the first question after an incident. An explanation names the symptom that preceded the
//! change and does not claim that it was the cause.

use std::collections::BTreeMap;
use std::ops::Range;

use model::frame::Role;
use model::frame::recording::LocalizedText;

use crate::event::{Event, Kind, Member, Symptom, SymptomKind};
use crate::text::format_seconds;
use crate::text::localized;

/// Symptoms more than this long before a leader change are considered unrelated.
const SYMPTOM_WINDOW_US: i64 = 30_000_000;

/// An election win, with its likely reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeaderChange {
    /// The index of the event that shows the new leader.
    pub nth: usize,
    leader: Member,
    before: Option<Member>,
    reason: Reason,
    /// The index of the event that shows the reason, if there is one.
    pub shown_by: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Reason {
    /// No earlier leader is known.
    First,
    /// The previous leader was reelected.
    Reelected,
    Restarted,
    Symptom {
        kind: SymptomKind,
        duration_us: Option<i64>,
    },
    Unknown,
}

pub fn leader_changes(events: &[Event]) -> Vec<LeaderChange> {
    let (mut leader_changes, mut latest): (Vec<LeaderChange>, Option<(Member, u64)>) = (Vec::new(), None);
    let mut roles = BTreeMap::new();
    for (nth, event) in events.iter().enumerate() {
        let (leader, term) = (event.server, event.term);
        let has_led = roles.insert(leader, (event.role, term)) == Some((Role::Leader, term));
        // Ignore a stale leader that has not heard of the new one. Term 0 means that the log gives no
        // term.
        let is_over = latest.is_some_and(|(_, latest_term)| latest_term > term && term > 0);
        if event.role != Role::Leader || has_led || is_over {
            continue;
        }
        let before = latest.map(|(before, _)| before);
        latest = Some((leader, term));
        let (reason, shown_by) = match before {
            None => (Reason::First, None),
            Some(before) => reason(events, leader_changes[leader_changes.len() - 1].nth..nth, leader, before),
        };
        leader_changes.push(LeaderChange { nth, leader, before, reason, shown_by });
    }
    leader_changes
}

/// Searches the previous leader's tenure for a reason. Planned handovers rank first, then restarts, then
/// the old leader's symptoms, then the new leader's.
fn reason(events: &[Event], led: Range<usize>, leader: Member, before: Member) -> (Reason, Option<usize>) {
    let nth = led.end;
    let begins = events.partition_point(|event| event.at < events[nth].at - SYMPTOM_WINDOW_US).max(led.start);
    let symptoms = |server: Member| {
        let recent = (begins..nth).rev().filter(move |nth| events[*nth].server == server);
        recent.filter_map(|nth| Some((nth, events[nth].symptom?)))
    };
    let find = |server: Member, kind: SymptomKind| symptoms(server).find(|(_, symptom)| symptom.kind == kind);
    let to_reason = |(shown, Symptom { kind, duration_us, .. }): (usize, Symptom)| {
        (Reason::Symptom { kind, duration_us }, Some(shown))
    };
    // If the old leader's next own line is a start, it was already down.
    let next = (nth..events.len()).find(|nth| events[*nth].server == before && !events[*nth].is_inferred);
    let earlier =
        (begins..nth).rev().find(|nth| events[*nth].server == before && events[*nth].kind == Kind::Starts);
    let restarts = next.filter(|nth| events[*nth].kind == Kind::Starts).or(earlier);
    let asked = find(leader, SymptomKind::AskedToLead).map(|(shown, symptom)| match symptom.other {
        Some(other) if other == before => {
            (shown, Symptom { kind: SymptomKind::TransfersLeadership, ..symptom })
        }
        _ => (shown, symptom),
    });
    let planned = find(before, SymptomKind::TransfersLeadership).or_else(|| find(before, SymptomKind::Stops));
    let planned = planned.or(asked).or_else(|| find(leader, SymptomKind::PriorityTakeover));
    if let Some(found) = planned.filter(|_| leader != before) {
        return to_reason(found);
    }
    if let Some(restarts) = restarts {
        return (Reason::Restarted, Some(restarts));
    }
    if leader == before {
        return (Reason::Reelected, None);
    }
    let worst = [SymptomKind::SlowDisk, SymptomKind::LateHeartbeat, SymptomKind::NoMajority];
    if let Some(found) = worst.into_iter().find_map(|kind| find(before, kind)) {
        return to_reason(found);
    }
    let timeout = find(leader, SymptomKind::ElectionTimeout);
    let lost = symptoms(leader)
        .find(|(_, symptom)| symptom.kind == SymptomKind::LosesPeer && symptom.other == Some(before));
    let timed = timeout.filter(|(_, symptom)| symptom.duration_us.is_some());
    let found = timed.or(lost).or_else(|| find(before, SymptomKind::SlowRequest)).or(timeout);
    found.map_or((Reason::Unknown, None), to_reason)
}

impl LeaderChange {
    /// Explains the leader change in one sentence. `name` returns a server's display name.
    pub fn describe(&self, clock: String, name: impl Fn(Member) -> String) -> LocalizedText {
        let (key, duration_us) = match self.reason {
            Reason::First => ("first", None),
            Reason::Reelected => ("again", None),
            Reason::Restarted if self.before == Some(self.leader) => ("restarted-itself", None),
            Reason::Restarted => ("restarted", None),
            Reason::Unknown => ("unknown", None),
            Reason::Symptom { kind, duration_us } => (kind.name(), duration_us),
        };
        let before = self.before.map(|before| ("before", name(before)));
        let for_how_long = if duration_us.is_some() { "-for" } else { "" };
        let duration_us = duration_us.map(|us| ("seconds", format_seconds(us)));
        let args =
            [("clock", clock), ("server", name(self.leader))].into_iter().chain(before).chain(duration_us);
        localized(&format!("turn.{key}{for_how_long}"), &args.collect::<Vec<_>>())
    }
}
