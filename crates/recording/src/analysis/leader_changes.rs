//! Explains each leader change in a vendor log in one sentence, since "why did the leader
//! change?" is the first question after an incident. An explanation names the symptom that preceded the
//! change and does not claim that it was the cause.

use std::ops::Range;

use model::frame::recording::LocalizedText;
use model::words::{plain, word};

use crate::event::{Event, Kind, Member, Symptom, SymptomKind};
use crate::text::format_seconds;
use crate::text::localized;

/// Symptoms more than this long before a leader change are considered unrelated.
const SYMPTOM_WINDOW_US: i64 = 30_000_000;

/// The old leader may report a handover this long after it.
const REPORT_US: i64 = 1_000_000;

/// A candidate wins within this time after it gets a vote.
const VOTE_US: i64 = 2_000_000;

/// A transfer to a named server leads to its election within this time, or is given up.
const TRANSFER_US: i64 = 5_000_000;

/// Other requests may take longer. Vault first ends its own work, and MongoDB first holds a trial election.
const REQUEST_US: i64 = 10_000_000;

/// etcd announces a requested election in the words of a timeout, within this time.
const ANNOUNCEMENT_US: i64 = 100_000;

/// An election win, with its likely reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LeaderChange {
    /// The index of the event that shows the new leader.
    pub nth: usize,
    pub leader: Member,
    before: Option<Member>,
    reason: Reason,
    /// The log shows only when another server learned of the win, which can be much later.
    pub is_learned: bool,
    /// The index of the event that shows the reason, if there is one.
    pub shown_by: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Reason {
    /// The previous leader is unknown.
    First,
    /// The previous leader was reelected.
    Reelected,
    Restarted,
    Symptom {
        kind: SymptomKind,
        duration_us: Option<i64>,
    },
    /// This follower lost the previous leader.
    LostBy(Member),
    Unknown,
}

/// Finds the reasons for leader changes.
pub(crate) struct Reasons<'a> {
    events: &'a [Event],
    /// For each server, the indexes of the events that it wrote itself.
    own_events: Vec<Vec<usize>>,
}

impl<'a> Reasons<'a> {
    pub(crate) fn new(events: &'a [Event], servers: usize) -> Reasons<'a> {
        let mut own_events = vec![Vec::new(); servers];
        for (nth, event) in events.iter().enumerate().filter(|(_, event)| !event.is_inferred) {
            own_events[usize::from(event.server)].push(nth);
        }
        Reasons { events, own_events }
    }

    /// Returns the index of the first event from `nth` on that a server wrote itself.
    pub(crate) fn next_own_event(&self, server: Member, nth: usize) -> Option<usize> {
        let own = &self.own_events[usize::from(server)];
        own.get(own.partition_point(|own| *own < nth)).copied()
    }

    /// Explains the event `nth`, which shows a new leader. `before` is the previous leader with the first
    /// event of its tenure, and `lost_at` is when it went missing. `loss` is the leader that a follower
    /// lost most recently, with the event that shows it.
    pub(crate) fn explain(
        &self,
        nth: usize,
        leader: Member,
        before: Option<(Member, usize)>,
        lost_at: i64,
        loss: Option<(Member, usize)>,
    ) -> LeaderChange {
        let (reason, shown_by) = match before {
            None => (Reason::First, None),
            Some((before, since)) => {
                let loss = loss.filter(|(lost, _)| *lost == before).map(|(_, shown)| shown);
                reason(self, since..nth, lost_at, leader, before, loss)
            }
        };
        let is_learned = self.events[nth].server != leader && !self.has_just_voted(nth, leader);
        LeaderChange { nth, leader, before: before.map(|(before, _)| before), reason, is_learned, shown_by }
    }

    /// Whether the win of `leader`, which the event `nth` shows, can be the effect of the event `request`. It is not if
    /// something else has caused an election in between.
    fn follows_request(&self, request: usize, nth: usize, leader: Member) -> bool {
        let (asked, win) = (&self.events[request], &self.events[nth]);
        let is_named = asked.symptom.is_some_and(|symptom| symptom.other.is_some());
        let has_crashed = self
            .next_own_event(asked.server, request + 1)
            .is_some_and(|next| self.events[next].kind == Kind::Starts);
        let limit = match () {
            () if has_crashed => REPORT_US,
            () if is_named => TRANSFER_US,
            () => REQUEST_US,
        };
        let mut asked_at = asked.at;
        for event in &self.events[request..nth] {
            // Without the winner's own log, the timeout of any server shows that the leader was gone.
            let is_witness = event.server == leader || win.server != leader;
            match event.symptom.map(|symptom| symptom.kind) {
                Some(SymptomKind::AskedToLead) => asked_at = event.at,
                Some(SymptomKind::ElectionTimeout) if is_witness && event.at - asked_at > ANNOUNCEMENT_US => {
                    return false;
                }
                Some(SymptomKind::NoMajority) => return false,
                _ => {}
            }
        }
        win.at - asked.at <= limit
    }

    /// Whether the server of the event `nth` has just cast its vote for this leader.
    fn has_just_voted(&self, nth: usize, leader: Member) -> bool {
        let event = &self.events[nth];
        let own = &self.own_events[usize::from(event.server)];
        let earlier = own[..own.partition_point(|own| *own < nth)].iter().rev().map(|own| &self.events[*own]);
        let with_vote = earlier.take_while(|it| it.term == event.term && it.vote == Some(leader));
        // Stop at the first event that is too old, which keeps the time linear.
        let mut are_recent =
            with_vote.map(|it| event.at - it.at <= VOTE_US && it.kind != Kind::Starts).peekable();
        are_recent.peek().is_some() && are_recent.all(|is_recent| is_recent)
    }
}

/// Searches the previous leader's tenure for a reason. Handovers that have worked rank first, then restarts, then
/// the old leader's symptoms, then the new leader's, and last the event `loss`, in which any follower
/// lost the old leader.
fn reason(
    reasons: &Reasons,
    led: Range<usize>,
    lost_at: i64,
    leader: Member,
    before: Member,
    loss: Option<usize>,
) -> (Reason, Option<usize>) {
    let (events, nth) = (reasons.events, led.end);
    let begins = events.partition_point(|event| event.at < lost_at - SYMPTOM_WINDOW_US).max(led.start);
    let symptoms = |server: Member| {
        let recent = (begins..nth).rev().filter(move |nth| events[*nth].server == server);
        recent.filter_map(|nth| Some((nth, events[nth].symptom?)))
    };
    let find = |server: Member, kind: SymptomKind| symptoms(server).find(|(_, symptom)| symptom.kind == kind);
    let to_reason = |(shown, Symptom { kind, duration_us, .. }): (usize, Symptom)| {
        (Reason::Symptom { kind, duration_us }, Some(shown))
    };
    // If the old leader's next own line is a start, it was already down.
    let next = reasons.next_own_event(before, nth);
    // A leader that is elected again may have been down for any length of time.
    let earlier = if leader == before { led.start..nth } else { begins..nth };
    let earlier =
        earlier.rev().find(|nth| events[*nth].server == before && events[*nth].kind == Kind::Starts);
    let restarts = next.filter(|nth| events[*nth].kind == Kind::Starts).or(earlier);
    let request =
        |server, kind| find(server, kind).filter(|(shown, _)| reasons.follows_request(*shown, nth, leader));
    let asked = request(leader, SymptomKind::AskedToLead).map(|(shown, symptom)| match symptom.other {
        Some(other) if other == before => {
            (shown, Symptom { kind: SymptomKind::TransfersLeadership, ..symptom })
        }
        _ => (shown, symptom),
    });
    let transfer = request(before, SymptomKind::TransfersLeadership);
    let planned = transfer
        .filter(|(_, symptom)| symptom.other.is_none_or(|target| target == leader))
        .or_else(|| find(before, SymptomKind::Stops));
    // Nomad logs a transfer once it is complete.
    let is_transfer =
        |symptom: &Symptom| (symptom.kind, symptom.other) == (SymptomKind::TransfersLeadership, Some(leader));
    let soon = (nth..events.len()).take_while(|later| events[*later].at - events[nth].at <= REPORT_US);
    let reported = soon
        .filter(|later| events[*later].server == before)
        .find_map(|later| Some((later, events[later].symptom.filter(is_transfer)?)));
    let planned = planned
        .or_else(|| find(before, SymptomKind::Sealed))
        .or(reported)
        .or(asked)
        .or_else(|| request(leader, SymptomKind::PriorityTakeover))
        .or_else(|| request(leader, SymptomKind::CatchupTakeover));
    if let Some(found) = planned.filter(|_| leader != before) {
        return to_reason(found);
    }
    // Unsealing starts Raft again, but the server has not restarted.
    let has = |kind| {
        led.clone()
            .any(|nth| events[nth].server == before && events[nth].symptom.is_some_and(|it| it.kind == kind))
    };
    if leader == before && has(SymptomKind::Sealed) && !has(SymptomKind::Stops) {
        return (Reason::Reelected, None);
    }
    if let Some(restarts) = restarts {
        return (Reason::Restarted, Some(restarts));
    }
    if leader == before {
        // Older versions log a shutdown, but no start.
        let stops = (led.start..nth).find(|nth| {
            events[*nth].server == before
                && events[*nth].symptom.is_some_and(|symptom| symptom.kind == SymptomKind::Stops)
        });
        return (if stops.is_some() { Reason::Restarted } else { Reason::Reelected }, stops);
    }
    let worst =
        [SymptomKind::Resigns, SymptomKind::SlowDisk, SymptomKind::LateHeartbeat, SymptomKind::NoMajority];
    if let Some(found) = worst.into_iter().find_map(|kind| find(before, kind)) {
        return to_reason(found);
    }
    let timeout = find(leader, SymptomKind::ElectionTimeout);
    let lost = symptoms(leader)
        .find(|(_, symptom)| symptom.kind == SymptomKind::LosesPeer && symptom.other == Some(before));
    let timed = timeout.filter(|(_, symptom)| symptom.duration_us.is_some());
    let found = timed.or(lost).or_else(|| find(before, SymptomKind::SlowRequest)).or(timeout);
    let loss = loss.filter(|shown| *shown >= begins);
    found
        .map_or((loss.map_or(Reason::Unknown, |shown| Reason::LostBy(events[shown].server)), loss), to_reason)
}

impl LeaderChange {
    /// Explains the leader change in one sentence. `name` returns a server's display name.
    pub(crate) fn describe(&self, clock: String, name: impl Fn(Member) -> String) -> LocalizedText {
        let (key, duration_us) = match self.reason {
            Reason::First => ("first", None),
            Reason::Reelected => ("again", None),
            Reason::Restarted if self.before == Some(self.leader) => ("restarted-itself", None),
            Reason::Restarted => ("restarted", None),
            Reason::LostBy(follower) if follower == self.leader => ("loses-leader", None),
            Reason::LostBy(_) => ("other-loses-leader", None),
            Reason::Unknown => ("unknown", None),
            Reason::Symptom { kind, duration_us } => (kind.name(), duration_us),
        };
        let before = self.before.map(|before| ("before", name(before)));
        let other = match self.reason {
            Reason::LostBy(follower) if follower != self.leader => Some(("other", name(follower))),
            _ => None,
        };
        let for_how_long = if duration_us.is_some() { "-for" } else { "" };
        let duration_us = duration_us.map(|us| ("seconds", format_seconds(us)));
        let args = [("clock", clock), ("server", name(self.leader))]
            .into_iter()
            .chain(before)
            .chain(other)
            .chain(duration_us);
        let mut text = localized(&format!("leader-change.{key}{for_how_long}"), &args.collect::<Vec<_>>());
        let by = if self.is_learned { word("recording.leader-change.by") } else { plain("") };
        text.args.insert("by".to_string(), by);
        text
    }
}
