//! Finds the leader changes in a vendor log and explains each in one sentence, since "why did the leader
//! change?" is the first question after an incident. An explanation names the symptom that preceded the
//! change and does not claim that it was the cause.

use std::collections::BTreeMap;
use std::ops::Range;

use model::frame::Role;
use model::recording::Told;

use crate::event::{Event, Kind, Member, Trouble, TroubleKind};
use crate::read::told;

/// Symptoms more than this long before a leader change are considered unrelated.
const BEFORE_US: i64 = 30_000_000;

/// An election win, with its likely reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Turn {
    /// The index of the event that shows the new leader.
    pub nth: usize,
    leader: Member,
    before: Option<Member>,
    why: Why,
    /// The index of the event that shows the reason, if there is one.
    pub shown_by: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Why {
    /// No earlier leader is known.
    First,
    /// The previous leader was reelected.
    Again,
    Restarted,
    Troubled {
        kind: TroubleKind,
        lasts: Option<i64>,
    },
    Unknown,
}

pub fn turns(events: &[Event]) -> Vec<Turn> {
    let (mut turns, mut latest): (Vec<Turn>, Option<(Member, u64)>) = (Vec::new(), None);
    let mut roles = BTreeMap::new();
    for (nth, event) in events.iter().enumerate() {
        let (leader, term) = (event.server, event.term);
        let has_led = roles.insert(leader, (event.role, term)) == Some((Role::Leader, term));
        // Ignore a stale leader that has not heard of the new one. Term 0 means that the log gives no
        // term.
        let is_over = latest.is_some_and(|(_, its)| its > term && term > 0);
        if event.role != Role::Leader || has_led || is_over {
            continue;
        }
        let before = latest.map(|(before, _)| before);
        latest = Some((leader, term));
        let (why, shown_by) = match before {
            None => (Why::First, None),
            Some(before) => why(events, turns[turns.len() - 1].nth..nth, leader, before),
        };
        turns.push(Turn { nth, leader, before, why, shown_by });
    }
    turns
}

/// Searches the previous leader's tenure for a reason. Planned handovers rank first, then restarts, then
/// the old leader's symptoms, then the new leader's.
fn why(events: &[Event], led: Range<usize>, leader: Member, before: Member) -> (Why, Option<usize>) {
    let nth = led.end;
    let begins = events.partition_point(|event| event.at < events[nth].at - BEFORE_US).max(led.start);
    let troubles = |server: Member| {
        let recent = (begins..nth).rev().filter(move |nth| events[*nth].server == server);
        recent.filter_map(|nth| Some((nth, events[nth].trouble?)))
    };
    let find = |server: Member, kind: TroubleKind| troubles(server).find(|(_, trouble)| trouble.kind == kind);
    let tells =
        |(shown, Trouble { kind, lasts, .. }): (usize, Trouble)| (Why::Troubled { kind, lasts }, Some(shown));
    // If the old leader's next own line is a start, it was already down.
    let next = (nth..events.len()).find(|nth| events[*nth].server == before && !events[*nth].is_hearsay);
    let earlier =
        (begins..nth).rev().find(|nth| events[*nth].server == before && events[*nth].kind == Kind::Starts);
    let restarts = next.filter(|nth| events[*nth].kind == Kind::Starts).or(earlier);
    let asked = find(leader, TroubleKind::IsAsked).map(|(shown, trouble)| match trouble.other {
        Some(other) if other == before => (shown, Trouble { kind: TroubleKind::HandsOver, ..trouble }),
        _ => (shown, trouble),
    });
    let planned = find(before, TroubleKind::HandsOver).or_else(|| find(before, TroubleKind::Stops));
    let planned = planned.or(asked).or_else(|| find(leader, TroubleKind::IsPreferred));
    if let Some(found) = planned.filter(|_| leader != before) {
        return tells(found);
    }
    if let Some(restarts) = restarts {
        return (Why::Restarted, Some(restarts));
    }
    if leader == before {
        return (Why::Again, None);
    }
    let worst = [TroubleKind::SlowDisk, TroubleKind::LateHeartbeat, TroubleKind::NoMajority];
    if let Some(found) = worst.into_iter().find_map(|kind| find(before, kind)) {
        return tells(found);
    }
    let silence = find(leader, TroubleKind::Silence);
    let lost = troubles(leader)
        .find(|(_, trouble)| trouble.kind == TroubleKind::LosesPeer && trouble.other == Some(before));
    let timed = silence.filter(|(_, trouble)| trouble.lasts.is_some());
    let found = timed.or(lost).or_else(|| find(before, TroubleKind::SlowRequest)).or(silence);
    found.map_or((Why::Unknown, None), tells)
}

impl Turn {
    /// Explains the leader change in one sentence. `name` returns a server's display name.
    pub fn told(&self, clock: String, name: impl Fn(Member) -> String) -> Told {
        let (key, lasts) = match self.why {
            Why::First => ("first", None),
            Why::Again => ("again", None),
            Why::Restarted if self.before == Some(self.leader) => ("restarted-itself", None),
            Why::Restarted => ("restarted", None),
            Why::Unknown => ("unknown", None),
            Why::Troubled { kind, lasts } => (kind.name(), lasts),
        };
        let before = self.before.map(|before| ("before", name(before)));
        let for_how_long = if lasts.is_some() { "-for" } else { "" };
        let lasts = lasts.map(|us| ("seconds", seconds(us)));
        let args = [("clock", clock), ("server", name(self.leader))].into_iter().chain(before).chain(lasts);
        told(&format!("turn.{key}{for_how_long}"), &args.collect::<Vec<_>>())
    }
}

/// Formats microseconds as seconds, such as `1.2` or `0.25`.
pub fn seconds(us: i64) -> String {
    let digits = if us < 1_000_000 { 2 } else { 1 };
    let text = format!("{:.digits$}", us as f64 / 1e6);
    text.trim_end_matches('0').trim_end_matches('.').to_string()
}
