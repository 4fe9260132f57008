//! Follows the leadership of a cluster through a vendor log, in one pass. The result is its report: the
//! [leader changes](super::leader_changes), the [gaps](super::gap) between them, and the
//! [starts].
//!
//! Any line may be missing, so each sentence restates lines or follows from their terms. The report therefore
//! goes by what a line itself says, [`Event::standing`], and never by the role that is carried forward. Its time
//! limits only choose what is worth a sentence.

use std::collections::{BTreeMap, BTreeSet};

use super::gap::{Cause, End, Gap};
use super::leader_changes::{LeaderChange, find_symptom};
use super::starts::{self, Starts};
use crate::event::{Event, Hint, Kind, Member, Members, SAME_MOMENT_US, Standing, SymptomKind};
use crate::parse::logs::{Kind as LogKind, LogInfo};

/// Servers that lose the same leader notice that within this time of each other.
const NOTICE_US: i64 = 10_000_000;

/// The other servers learn of a new leader within this time after its win.
const ANNOUNCEMENT_US: i64 = 1_000_000;

/// A leader steps down within this time after it is told to shut down.
const SHUTDOWN_US: i64 = 30_000_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Turn {
    Starts(Starts),
    Gap(Gap),
    Leader(LeaderChange),
}

impl Turn {
    /// The index of the event that shows it.
    pub(crate) fn nth(&self) -> usize {
        match self {
            Turn::Starts(starts) => starts.events[0],
            Turn::Gap(gap) => gap.nth,
            Turn::Leader(change) => change.nth,
        }
    }

    /// The length of its gap or its silence, if that is marked.
    pub(crate) fn marked_us(&self, events: &[Event]) -> Option<i64> {
        match self {
            Turn::Starts(Starts { silence: Some(silence), is_marked: true, .. }) => {
                Some(silence.end - silence.start)
            }
            Turn::Gap(gap) if gap.is_marked => gap.length_us(events),
            _ => None,
        }
    }
}

/// The turn to show first: the longest that is marked, or else the last that is no start and no shutdown.
pub(crate) fn highlight<'s>(report: &'s [Turn], events: &[Event]) -> Option<&'s Turn> {
    report.iter().max_by_key(|turn| {
        let is_routine = matches!(turn, Turn::Starts(_) | Turn::Gap(Gap { cause: Cause::Leaves(_), .. }));
        (turn.marked_us(events), !is_routine)
    })
}

/// A server's state, according to the lines read so far.
#[derive(Clone, Default)]
struct Writer {
    /// The term in which it last led, unless a later line shows another role. It is 0 if it is unknown.
    leads: Option<u64>,
    /// When it last won.
    won_at: Option<i64>,
    /// Its latest gap as a former leader, unless it has campaigned since.
    step_down: Option<usize>,
    /// Its latest gap.
    gap: Option<usize>,
    /// The time and kind of its latest symptom that explains a step-down.
    trouble: Option<(i64, SymptomKind)>,
    /// The leader that it last named.
    follows: Option<Member>,
}

/// A leader as the report names it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Named<'a> {
    Server(Member),
    Other(&'a str),
}

struct Report<'a> {
    events: &'a [Event],
    other_names: &'a [String],
    /// The indexes of all wins.
    wins: Vec<usize>,
    /// The servers and terms that need no further sentence, unless it is that of their win.
    known_terms: BTreeSet<(Member, u64)>,
    /// By term, as far as the report has come.
    leaders: BTreeMap<u64, Member>,
    writers: Vec<Writer>,
    /// The latest leader that a term or its own line shows, with the index of that event.
    in_office: Option<(Member, usize)>,
    /// The latest leader that the report has told, unless it has stepped down.
    told: Option<Named<'a>>,
    /// The latest leader that any line has shown.
    previous: Option<Member>,
    /// When that leader went missing.
    lost_at: Option<i64>,
    /// The symptoms before this index belong to earlier leaders.
    searched_to: usize,
    /// The index of the win that ends the latest outage.
    outage_end: usize,
    changes: Vec<LeaderChange>,
    gaps: Vec<Gap>,
    /// The gaps before this index have ended.
    first_open: usize,
}

pub(crate) fn report(events: &[Event], info: &LogInfo) -> Vec<Turn> {
    let wins: Vec<usize> =
        (0..events.len()).filter(|nth| events[*nth].standing == Some(Standing::Wins)).collect();
    let mut report = Report {
        events,
        other_names: &info.other_names,
        known_terms: wins.iter().filter_map(|nth| events[*nth].shown_leader()).collect(),
        wins,
        leaders: BTreeMap::new(),
        writers: vec![Writer::default(); Members::MAX],
        in_office: None,
        told: None,
        previous: None,
        lost_at: None,
        searched_to: 0,
        outage_end: 0,
        changes: Vec::new(),
        gaps: Vec::new(),
        first_open: 0,
    };
    for (nth, event) in events.iter().enumerate().filter(|(_, event)| !event.is_inferred) {
        report.see(nth, event);
    }

    let writers: Members =
        events.iter().filter(|event| !event.is_inferred).map(|event| event.server).collect();
    let members = count_members(events, info);
    let majority = members / 2 + 1;
    if writers.count() < majority {
        report.withdraw_guessed_outages();
    }
    // A follower of HashiCorp's library rarely names its leader, so a server without a file could lead unseen.
    let would_show_leader =
        writers.count() >= if info.log == LogKind::Hashicorp { members } else { majority };

    let mut turns: Vec<Turn> =
        starts::find(events, info, majority, would_show_leader).into_iter().map(Turn::Starts).collect();
    turns.extend(notable(report.gaps, events, would_show_leader).into_iter().map(Turn::Gap));
    turns.extend(report.changes.into_iter().map(Turn::Leader));
    turns.sort_by_key(Turn::nth);
    turns
}

/// It is at least two, because a lone log may not mention its peers.
fn count_members(events: &[Event], info: &LogInfo) -> u32 {
    let mut mentioned = Members::default();
    events.iter().for_each(|event| mentioned.join(event.mentioned_servers()));
    let members = if info.voters_max > 0 { info.voters_max as u32 } else { mentioned.count() };
    members.max(2)
}

/// Leaves out ordinary elections, and the followers that only notice what another gap tells.
///
/// It also marks the long gaps. A server that is cut off has no leader while the others have one. So unless the terms
/// prove an outage, a mark needs files that would show any leader, and the word of the former one or of two followers.
fn notable(mut gaps: Vec<Gap>, events: &[Event], would_show_leader: bool) -> Vec<Gap> {
    gaps.retain(|gap| gap.is_worth_telling(events));
    for gap in &mut gaps {
        let is_of_cluster =
            matches!(gap.end, End::Outage(_)) || (would_show_leader && gap.cause.is_of_leader());
        gap.is_marked = is_of_cluster && gap.is_long(events);
    }

    gaps.sort_by_key(|gap| gap.nth);
    gaps.dedup_by(|gap, before| {
        let apart = events[gap.nth].at - events[before.nth].at;
        if gap.ended_by() != before.ended_by() || matches!(before.end, End::Replaced(_)) {
            return false;
        }
        if !gap.cause.is_of_leader() {
            let is_same_loss = apart <= NOTICE_US;
            let has_two_views = is_same_loss && events[gap.nth].server != events[before.nth].server;
            before.is_marked |=
                would_show_leader && has_two_views && gap.is_long(events) && before.is_long(events);
            return is_same_loss;
        }
        // A follower's campaign has caused this step-down.
        let is_better = !before.cause.is_of_leader() && apart <= ANNOUNCEMENT_US && gap.ended_by().is_some();
        if is_better {
            *before = *gap;
        }
        is_better
    });
    gaps
}

impl<'a> Report<'a> {
    fn writer(&mut self, server: Member) -> &mut Writer {
        &mut self.writers[usize::from(server)]
    }

    /// An outage is proven only if the server that steps down is the one that has won. A file that is given without
    /// those of its peers may hold their lines too.
    fn withdraw_guessed_outages(&mut self) {
        for gap in &mut self.gaps {
            let End::Outage(win) = gap.end else { continue };
            let earlier = &self.changes[..self.changes.partition_point(|change| change.nth < gap.nth)];
            let mut proof = earlier.last().map(|change| change.nth).into_iter().chain([gap.nth]);
            if proof.any(|nth| self.events[nth].is_writer_guessed) {
                gap.end = End::Win(win);
            }
        }
    }

    fn see(&mut self, nth: usize, event: &Event) {
        self.see_trouble(nth, event);
        match event.standing {
            Some(Standing::Wins) => return self.see_win(nth, event),
            Some(Standing::Leads) => return self.see_sign_of_office(nth, event),
            Some(Standing::DoesNotLead | Standing::HasStarted) => self.see_other_role(nth, event),
            None => {}
        }
        match (event.named_leader(), event.hint) {
            (Some(leader), _) => self.see_named_leader(nth, event, Named::Server(leader)),
            (_, Some(Hint::UnknownLeader(name))) => {
                self.see_named_leader(nth, event, Named::Other(&self.other_names[name as usize]));
            }
            _ => self.see_missing_leader(nth, event),
        }
    }

    fn see_trouble(&mut self, nth: usize, event: &Event) {
        use SymptomKind::{NewerTerm, NoMajority, Resigns, Sealed, Stops, TransfersLeadership};
        let Some(mut kind) = event.symptom.map(|symptom| symptom.kind) else { return };
        // Vault also seals itself when it shuts down.
        if kind == Sealed && self.trouble(event) == Some(Stops) {
            kind = Stops;
        }
        // A newer term also follows a transfer, and is then no news.
        let is_deposed = kind == NewerTerm && self.trouble(event).is_none();
        if is_deposed || matches!(kind, NoMajority | Resigns | Sealed | Stops | TransfersLeadership) {
            self.writer(event.server).trouble = Some((event.at, kind));
        }

        if !matches!(kind, Sealed | Stops) {
            return;
        }
        if !self.is_in_office(event.server) {
            self.let_loss_lapse(event.server);
        } else if event.has_timestamp && self.open_gap(event.server).is_none() {
            self.lost_at = Some(event.at);
            self.add_gap(Gap::open(nth, Cause::Leaves(kind)));
        }
    }

    /// The symptom that has just come before this event.
    fn trouble(&mut self, event: &Event) -> Option<SymptomKind> {
        let (since, kind) = self.writer(event.server).trouble?;
        let limit = match kind {
            SymptomKind::Stops | SymptomKind::Sealed => SHUTDOWN_US,
            _ => SAME_MOMENT_US,
        };
        (event.at - since <= limit).then_some(kind)
    }

    fn is_in_office(&self, server: Member) -> bool {
        self.in_office.is_some_and(|(leader, _)| leader == server)
    }

    fn see_win(&mut self, nth: usize, event: &Event) {
        let (server, term) = (event.server, event.term);
        let writer = self.writer(server);
        let is_recent = writer.won_at.replace(event.at).is_some_and(|at| event.at - at <= SAME_MOMENT_US);
        let is_repeated = match term {
            0 => is_recent && writer.leads.is_some(),
            _ => self.leaders.get(&term) == Some(&server),
        };
        if !is_repeated {
            self.take_office(nth, server, term, End::Win(nth));
        }
    }

    fn see_sign_of_office(&mut self, nth: usize, event: &Event) {
        let Some((server, term)) = event.shown_leader() else { return };
        let is_new = match term {
            0 => self.writer(server).leads.is_none(),
            _ => self.known_terms.insert((server, term)),
        };
        if is_new {
            self.take_office(nth, server, term, End::Leader(nth));
        }
    }

    /// Tells a new leader, and ends all gaps.
    fn take_office(&mut self, nth: usize, leader: Member, term: u64, end: End) {
        let before = term.checked_sub(1).and_then(|before| self.leaders.get(&before));
        let predecessor = before.copied().filter(|before| *before != leader && end == End::Win(nth));
        self.tell_leader(nth, Named::Server(leader), predecessor);
        if term > 0 {
            self.leaders.insert(term, leader);
        }
        self.in_office = Some((leader, nth));
        *self.writer(leader) =
            Writer { leads: Some(term), won_at: self.writer(leader).won_at, ..Writer::default() };

        for gap in &mut self.gaps[self.first_open..] {
            if matches!(gap.end, End::Open(_)) {
                gap.end = end;
            }
        }
        self.first_open = self.gaps.len();
    }

    fn tell_leader(&mut self, nth: usize, named: Named<'a>, predecessor: Option<Member>) {
        let leader = match named {
            Named::Server(leader) => Some(leader),
            Named::Other(_) => None,
        };
        let since = std::mem::replace(&mut self.searched_to, nth);
        let lost_at = self.lost_at.take().unwrap_or(self.events[nth].at);
        let symptom = leader.and_then(|it| find_symptom(self.events, since..nth, lost_at, self.previous, it));
        self.changes.push(LeaderChange { nth, predecessor, symptom });
        self.told = Some(named);
        self.previous = leader;
    }

    /// Without a term, nothing tells a current leader from one that is long gone. Then the line ends only its
    /// own server's gap.
    fn see_named_leader(&mut self, nth: usize, event: &Event, named: Named<'a>) {
        if let Some(gap) = self.open_gap(event.server) {
            gap.end = End::Named(nth);
        }
        self.writer(event.server).follows = event.named_leader();

        match event.shown_leader() {
            Some((leader, term @ 1..)) => {
                let is_latest = self.leaders.last_key_value().is_none_or(|(latest, _)| *latest <= term);
                if self.known_terms.insert((leader, term)) && is_latest {
                    self.take_office(nth, leader, term, End::Leader(nth));
                }
            }
            _ => self.see_follower_view(nth, named),
        }
    }

    fn see_follower_view(&mut self, nth: usize, named: Named<'a>) {
        if self.told == Some(named) {
            return;
        }
        if self.previous.map(Named::Server) == Some(named) {
            // The follower has not heard of the step-down.
            self.changes.push(LeaderChange { nth, predecessor: None, symptom: None });
            self.told = Some(named);
        } else {
            self.tell_leader(nth, named, None);
        }
    }

    /// Handles a line that a leader does not write, which ends the server's tenure if it had one.
    fn see_other_role(&mut self, nth: usize, event: &Event) {
        let server = event.server;
        let cause =
            if event.steps_down() { Cause::StepsDown(self.trouble(event)) } else { Cause::NoLongerLeads };
        let led = self.writer(server).leads;
        // If the clocks differ, a follower may name the winner before that has logged its campaign.
        let campaigns = event.hint == Some(Hint::Campaigns) || event.message.is_some();
        if event.states_term && (Some(event.term) < led || campaigns && Some(event.term) == led) {
            return;
        }

        // One step-down has several lines, and the first may only give the new role.
        let latest = self.writer(server).step_down.map(|gap| &mut self.gaps[gap]);
        let latest = latest.filter(|gap| event.at - self.events[gap.nth].at <= NOTICE_US);
        if let Some(gap) = latest {
            let first = &self.events[gap.nth];
            let is_same_moment = event.at - first.at <= SAME_MOMENT_US && first.kind != Kind::Starts;
            if gap.cause == Cause::NoLongerLeads && is_same_moment {
                gap.cause = cause;
            }
            // The gap begins when the role changes, and not with the announcement of that.
            let is_announced = first.symptom.is_some_and(|symptom| symptom.kind == SymptomKind::NoMajority);
            if is_announced && is_same_moment && event.symptom.is_none() {
                gap.begin_later(nth);
            }
        } else if led.is_some() || event.steps_down() {
            self.end_tenure(nth, event, cause);
        }
        if event.hint == Some(Hint::Campaigns) && !event.steps_down() {
            self.writer(server).step_down = None;
        }
    }

    fn end_tenure(&mut self, nth: usize, event: &Event, cause: Cause) {
        let server = event.server;
        let led = self.writer(server).leads.take();
        let next_win = self.wins.get(self.wins.partition_point(|win| *win < nth)).copied();
        // Raft has one leader per term, so no line can show another one between these two.
        let is_next_term = |win: &usize| {
            led.is_some_and(|led| led > 0 && self.events[*win].term.checked_sub(1) == Some(led))
        };
        let end = match (self.in_office, next_win.filter(is_next_term)) {
            (Some((leader, successor)), _) if leader != server && led.is_some() => End::Replaced(successor),
            (_, Some(win)) => End::Outage(win),
            (_, None) => End::Open(nth),
        };
        if let End::Outage(win) = end {
            self.outage_end = win;
        }
        if !matches!(end, End::Replaced(_)) {
            self.in_office = None;
            self.told = None;
            self.previous = Some(server);
            self.lost_at = Some(event.at);
        }

        // One sentence is enough for a shutdown, unless the next line is that of the restart.
        let gap = Gap { end, ..Gap::open(nth, cause) };
        let is_shutdown = matches!(self.trouble(event), Some(SymptomKind::Stops | SymptomKind::Sealed))
            && event.kind != Kind::Starts;
        match self.open_gap(server).filter(|before| is_shutdown && matches!(before.cause, Cause::Leaves(_))) {
            Some(before) => *before = gap,
            None => {
                self.let_loss_lapse(server);
                self.add_gap(gap);
            }
        }
        self.writer(server).step_down = self.writer(server).gap;
    }

    /// Handles the lines that show that a server has no leader, and ignores all others.
    fn see_missing_leader(&mut self, nth: usize, event: &Event) {
        let Some(cause) = self.loss(event) else { return };
        let is_late =
            self.in_office.is_some_and(|(_, since)| event.at - self.events[since].at < ANNOUNCEMENT_US);
        if is_late || nth < self.outage_end || event.steps_down() {
            return;
        }
        if let Cause::LosesLeader(leader) | Cause::DropsLeader(leader) = cause {
            self.previous = self.previous.or(Some(leader));
            self.writer(event.server).follows = None;
        }

        let events = self.events;
        if let Some(gap) = self.open_gap(event.server) {
            let is_same_moment = event.at - events[gap.nth].at <= SAME_MOMENT_US;
            let names_leader = matches!(cause, Cause::LosesLeader(_));
            if names_leader && is_same_moment && matches!(gap.cause, Cause::NoLeader | Cause::Campaigns) {
                gap.cause = cause;
            }
            if !names_leader || is_same_moment || matches!(gap.cause, Cause::DropsLeader(_)) {
                gap.end = End::Open(nth);
                return;
            }
            // The server had a leader again, although no line says since when.
            if let End::Open(latest) = gap.end {
                gap.end = End::Lapsed(latest);
            }
        }
        if self.in_office.is_some() || self.lost_at.is_none() {
            self.lost_at = Some(event.at);
        }
        self.add_gap(Gap::open(nth, cause));
    }

    /// Returns the reason why the event's server has no leader, if the event gives one.
    fn loss(&mut self, event: &Event) -> Option<Cause> {
        if let Some(symptom) = event.symptom.filter(|symptom| symptom.kind.is_loss()) {
            return Some(symptom.other.map_or(Cause::NoLeader, Cause::LosesLeader));
        }
        match event.hint? {
            Hint::NoLeader => Some(Cause::NoLeader),
            Hint::Campaigns => Some(Cause::Campaigns),
            Hint::NotLeader(other) => {
                let is_current = self.in_office.is_none() || self.is_in_office(other);
                (is_current && self.writer(event.server).follows == Some(other))
                    .then_some(Cause::DropsLeader(other))
            }
            _ => None,
        }
    }

    fn add_gap(&mut self, gap: Gap) {
        self.writer(self.events[gap.nth].server).gap = Some(self.gaps.len());
        self.gaps.push(gap);
    }

    /// The server's latest gap, unless it has ended.
    fn open_gap(&mut self, server: Member) -> Option<&mut Gap> {
        let latest = self.writer(server).gap?;
        Some(&mut self.gaps[latest]).filter(|gap| matches!(gap.end, End::Open(_)))
    }

    /// A follower that stops, or turns out to have led, no longer waits for a leader.
    fn let_loss_lapse(&mut self, server: Member) {
        if let Some(gap) = self.open_gap(server).filter(|gap| !gap.cause.is_of_leader())
            && let End::Open(latest) = gap.end
        {
            gap.end = End::Lapsed(latest);
        }
    }
}
