//! Follows the leadership of a cluster through a vendor log, in one pass. The result is its story: the
//! [leader changes](super::leader_changes) and the [outages](super::outage) between them.

mod proof;

use std::collections::BTreeSet;

use model::frame::Role;

use super::leader_changes::{LeaderChange, Reasons};
use super::outage::{
    Cause, Circumstances, End, HANDOVER_US, NOTICE_US, OpenOutage, Outage, SAME_MOMENT_US, SILENCE_US,
};
use super::restarts;
use crate::event::{Event, Hint, Kind, Member, Members, Symptom, SymptomKind};
use crate::parse::logs::{Coverage, Kind as LogKind, LogInfo, SERVERS_MIN};

/// A win in an earlier term than the current leader's was logged late, unless it comes this much later.
/// Then the cluster was set up again and restarts its terms.
const STALE_WIN_US: i64 = 300_000_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Turn {
    Leader(LeaderChange),
    Outage(Outage),
    /// All servers restart, beginning with the event that has this index.
    Restart(usize),
}

impl Turn {
    /// The index of the event that shows it.
    pub(crate) fn nth(&self) -> usize {
        match self {
            Turn::Leader(change) => change.nth,
            Turn::Outage(outage) => outage.nth,
            Turn::Restart(nth) => *nth,
        }
    }
}

/// The turn to show first: the cluster's longest outage, or else the last turn that is not a shutdown.
pub(crate) fn highlight(story: &[Turn]) -> Option<&Turn> {
    story.iter().max_by_key(|turn| match turn {
        Turn::Leader(_) | Turn::Restart(_) => (None, true),
        Turn::Outage(outage) => (outage.downtime_us(), !outage.follows_shutdown()),
    })
}

/// The latest known leader.
#[derive(Clone, Copy)]
struct Tenure {
    leader: Member,
    /// 0 if the log gives no term.
    term: u64,
    /// The index of the first event that shows it.
    nth: usize,
    has_ended: bool,
    /// Up to this time, the files show that no other leader has followed.
    is_latest_until: i64,
}

impl Tenure {
    fn new(leader: Member, term: u64, nth: usize, event: &Event) -> Tenure {
        Tenure { leader, term, nth, has_ended: false, is_latest_until: event.at }
    }
}

/// A server's state according to its own lines so far.
#[derive(Clone, Default)]
struct Writer {
    /// The index of its latest event.
    latest: Option<usize>,
    /// It has logged a win, and no step-down since.
    has_won: bool,
    /// When it stepped down, unless it has won since.
    stepped_down: Option<i64>,
    /// The time and kind of its latest symptom that explains a step-down.
    trouble: Option<(i64, SymptomKind)>,
    /// The leader that it last named as its own, unless it has lost that leader or has won since.
    follows: Option<Member>,
    /// The first event of the latest tenure in which it lost the leader.
    lost_tenure: Option<usize>,
    /// When it last decided to replace a working leader.
    takes_over: Option<i64>,
    /// When it last timed out and named the leader that it had.
    timed_out: Option<i64>,
}

struct Story<'a> {
    events: &'a [Event],
    log: LogKind,
    reasons: Reasons<'a>,
    majority: u32,
    /// By server.
    coverage: &'a [Coverage],
    /// Every server has a log that can show a win.
    shows_all_wins: bool,
    /// The events that a server wrote as leader.
    led: Vec<&'a Event>,
    /// The servers and terms of those events.
    led_terms: BTreeSet<(Member, u64)>,
    writers: Vec<Writer>,
    /// The time of each file's last line, unless several servers write to it.
    own_file_ends: Vec<Option<i64>>,
    tenure: Option<Tenure>,
    /// The lowest term that this tenure can have, or 0 if no tenure so far has shown one.
    term_min: u64,
    outage: Option<OpenOutage>,
    /// When the current leader was last reported missing, which is where its successor's reason lies.
    lost_at: Option<i64>,
    /// The leader that a follower lost most recently, and the index of that event.
    latest_loss: Option<(Member, usize)>,
    turns: Vec<Turn>,
}

/// `ends_at` is the time of the files' last line, which need not be an event.
pub(crate) fn story(events: &[Event], coverage: &[Coverage], ends_at: i64, info: &LogInfo) -> Vec<Turn> {
    let servers = coverage.len();
    let file_ends = &info.file_ends;
    let mut of_files = vec![Members::default(); file_ends.len()];
    for event in events.iter().filter(|event| !event.is_inferred) {
        of_files[usize::from(event.position.0)].add(event.server);
    }
    let own_file_ends =
        file_ends.iter().zip(of_files).map(|(end, writers)| end.filter(|_| writers.count() == 1));
    let mut known = Members::default();
    events.iter().for_each(|event| known.join(event.mentioned_servers()));

    let writers: Members = events.iter().filter(|it| !it.is_inferred).map(|it| it.server).collect();
    let of_writers = || (0..).zip(coverage).filter(|(server, _)| writers.has(*server)).map(|(_, it)| it);
    let size = cluster_size(known, of_writers().map(|it| it.voters).max().unwrap_or(0));
    let has_all_logs = writers.count() == size;
    let restarts = if has_all_logs { restarts::of_all_servers(events, size as usize) } else { Vec::new() };

    let led = events.iter().filter(|event| event.role == Role::Leader && !event.is_inferred);
    let mut story = Story {
        events,
        log: info.log,
        reasons: Reasons::new(events, servers),
        majority: size / 2 + 1,
        coverage,
        shows_all_wins: has_all_logs && of_writers().all(|it| it.wins),
        led: led.clone().collect(),
        led_terms: led.map(|event| (event.server, event.term)).collect(),
        writers: vec![Writer::default(); servers],
        own_file_ends: own_file_ends.collect(),
        tenure: None,
        term_min: 0,
        outage: None,
        lost_at: None,
        latest_loss: None,
        turns: restarts.into_iter().map(Turn::Restart).collect(),
    };
    for (nth, event) in events.iter().enumerate().filter(|(_, event)| !event.is_inferred) {
        story.see(nth, event);
    }
    story.finish(ends_at);
    story.turns.sort_by_key(Turn::nth);
    story.turns
}

/// The files need not mention all servers. Unless they list the voters, assume the next usual size: 3, 5, 7,
/// …
fn cluster_size(mentioned: Members, voters: usize) -> u32 {
    let count = mentioned.count().max(voters.max(SERVERS_MIN) as u32);
    if voters == 0 && count.is_multiple_of(2) { count + 1 } else { count }
}

fn is_loss(symptom: &Symptom) -> bool {
    matches!(symptom.kind, SymptomKind::ElectionTimeout | SymptomKind::LosesLeader)
}

fn times_out(event: &Event) -> bool {
    event.symptom.is_some_and(|symptom| symptom.kind == SymptomKind::ElectionTimeout)
}

fn steps_down(event: &Event) -> bool {
    event.hint == Some(Hint::StepsDown) || event.symptom.is_some_and(|it| it.kind == SymptomKind::NoMajority)
}

impl Story<'_> {
    fn writer(&mut self, server: Member) -> &mut Writer {
        &mut self.writers[usize::from(server)]
    }

    fn coverage(&self, server: Member) -> Coverage {
        self.coverage[usize::from(server)]
    }

    fn see(&mut self, nth: usize, event: &Event) {
        use SymptomKind::{
            AskedToLead, CatchupTakeover, NoMajority, PriorityTakeover, Resigns, Sealed, Stops,
            TransfersLeadership,
        };
        self.expire_outage(event.at);
        self.extend_outage(event);
        // In an excerpt, a handover may be the only sign of the old leader.
        let old_leader = event.symptom.and_then(|symptom| match symptom.kind {
            AskedToLead => symptom.other,
            TransfersLeadership => Some(event.server),
            _ => None,
        });
        self.tenure = self.tenure.or(old_leader.map(|leader| Tenure::new(leader, 0, nth, event)));
        self.extend_tenure(event, old_leader);
        let (events, symptom) = (self.events, event.symptom.map(|symptom| symptom.kind));
        let writer = self.writer(event.server);
        match symptom {
            Some(kind @ (NoMajority | Resigns | Stops | TransfersLeadership)) => {
                writer.trouble = Some((event.at, kind))
            }
            // Vault also seals itself when it shuts down.
            Some(Sealed)
                if writer.trouble.is_none_or(|(at, kind)| kind != Stops || event.at - at > SILENCE_US) =>
            {
                writer.trouble = Some((event.at, Sealed))
            }
            Some(AskedToLead | PriorityTakeover | CatchupTakeover) => writer.takes_over = Some(event.at),
            _ => {}
        }
        writer.follows = match event.hint {
            Some(Hint::Leader(leader)) => Some(leader),
            Some(Hint::UnknownLeader) => None,
            _ if event.role == Role::Leader => None,
            _ => event.leader.or(writer.follows),
        };
        let before = writer.latest.replace(nth).map(|before| &events[before]);
        let led = before.filter(|before| before.role == Role::Leader);
        let leads = event.role == Role::Leader;
        if leads && !self.coverage(event.server).wins {
            return self.see_sign_of_office(nth, event);
        }
        if leads && led.is_none_or(|before| before.term != event.term) {
            return self.see_win(nth, event);
        }
        if led.is_some() && event.role == Role::Unknown {
            return self.see_unlogged_step_down(event.server);
        }
        let writer = self.writer(event.server);
        let is_repeated = writer.stepped_down.is_some_and(|at| led.is_some() || event.at - at <= SILENCE_US);
        if steps_down(event) || led.is_some() && (!leads || matches!(symptom, Some(Stops | Sealed))) {
            self.see_step_down(nth, event, is_repeated);
        }
        // The log of a server that has stopped shows nothing about the others.
        let is_alone = |outage: &OpenOutage| {
            outage.affected == Members::from_iter([event.server])
                && !matches!(outage.cause, Cause::StepsDown(_))
        };
        let has_leader =
            |outage: &OpenOutage| outage.server == event.server && event.hint == Some(Hint::UnknownLeader);
        if self.outage.as_ref().is_some_and(|it| (symptom == Some(Stops) && is_alone(it)) || has_leader(it)) {
            self.close_outage(End::Silence);
            self.lost_at = None;
        }
        match event.named_leader() {
            Some(leader) => self.see_named_leader(nth, event, leader),
            _ if leads => {}
            _ => self.see_missing_leader(nth, event, before),
        }
        self.keep_track_of(event);
        if let Some(outage) = &mut self.outage
            && !matches!(event.role, Role::Candidate | Role::PreCandidate)
        {
            outage.stop_campaign(event.server);
        }
    }

    /// Whether a leader of this term has already been replaced.
    fn is_stale(&self, term: u64) -> bool {
        term > 0 && self.tenure.is_some_and(|tenure| tenure.term > term)
    }

    fn tenure_age(&self, at: i64) -> i64 {
        self.tenure.map_or(i64::MAX, |tenure| at - self.events[tenure.nth].at)
    }

    fn see_win(&mut self, nth: usize, event: &Event) {
        let writer = self.writer(event.server);
        (writer.has_won, writer.stepped_down, writer.trouble) = (true, None, None);
        if !self.is_stale(event.term) || self.tenure_age(event.at) > STALE_WIN_US {
            self.begin_tenure(nth, event.server, event.term);
        }
    }

    /// Handles a line that only a leader writes, in a log that cannot show the win itself.
    fn see_sign_of_office(&mut self, nth: usize, event: &Event) {
        let is_known = self.tenure.is_some_and(|tenure| tenure.leader == event.server && !tenure.has_ended);
        if is_known {
            self.writer(event.server).has_won = true;
        } else {
            self.see_win(nth, event);
        }
    }

    fn see_named_leader(&mut self, nth: usize, event: &Event, leader: Member) {
        let term = if event.leader == Some(leader) { event.term } else { 0 };
        let is_same = |tenure: &Tenure| tenure.leader == leader && (term == 0 || term == tenure.term);
        match self.tenure.filter(is_same) {
            Some(tenure) if !tenure.has_ended => {
                if self.outage.as_ref().is_some_and(|outage| outage.affected.has(event.server)) {
                    self.close_outage(End::SameLeader { at: event.at, has_timestamp: event.has_timestamp });
                    (self.lost_at, self.latest_loss) = (None, None);
                }
                self.writer(event.server).lost_tenure = None;
            }
            // The follower has not yet heard of the step-down.
            Some(_) if term > 0 => {}
            _ if self.is_stale(term) => {}
            // Only one server leads a term, so its own log has lost the line of this win.
            _ if term > 0 && !self.led_terms.contains(&(leader, term)) => {
                self.begin_tenure(nth, leader, term)
            }
            _ if self.own_log_covers(leader, nth) => {}
            _ => self.begin_tenure(nth, leader, term),
        }
    }

    /// Whether a server's own log shows its role around the time of an event. That log then takes
    /// precedence over what others say about the server.
    fn own_log_covers(&self, server: Member, nth: usize) -> bool {
        let writer = &self.writers[usize::from(server)];
        if writer.latest.is_some() && !self.coverage(server).wins {
            return writer.stepped_down.is_some_and(|at| self.events[nth].at - at <= NOTICE_US);
        }

        let before = writer.latest.map(|before| &self.events[before]);
        let Some(next) = self.reasons.next_own_event(server, nth).map(|next| &self.events[next]) else {
            return before.is_some_and(|before| {
                let at = self.events[nth].at;
                let file_goes_on = self.own_file_ends[usize::from(before.position.0)] >= Some(at);
                before.role != Role::Unknown && (file_goes_on || at - before.at <= SAME_MOMENT_US)
            });
        };
        before.is_some_and(|before| before.role != Role::Unknown)
            || next.at - self.events[nth].at <= SAME_MOMENT_US
    }

    fn begin_tenure(&mut self, nth: usize, leader: Member, term: u64) {
        let event = &self.events[nth];
        self.close_outage(End::NewLeader {
            at: event.at,
            has_timestamp: event.has_timestamp,
            term,
            is_own: event.server == leader,
        });
        let before = self.tenure.filter(|it| it.leader == leader || self.is_latest(it, event));
        let before = before.map(|tenure| (tenure.leader, tenure.nth));
        let lost_at = self.lost_at.take().unwrap_or(event.at);
        let mut change = self.reasons.explain(nth, leader, before, lost_at, self.latest_loss.take());
        change.is_learned |= !self.coverage(event.server).wins;
        self.turns.push(Turn::Leader(change));
        self.set_tenure(Tenure::new(leader, term, nth, event));
    }

    fn set_tenure(&mut self, tenure: Tenure) {
        if tenure.term > 0 {
            self.term_min = tenure.term;
        } else if self.term_min > 0 && self.tenure.is_some_and(|before| before.leader != tenure.leader) {
            self.term_min = self.term_min.saturating_add(1);
        }
        self.tenure = Some(tenure);
    }

    /// A leader may report one step-down in several lines. `is_repeated` is true for all but the first.
    fn see_step_down(&mut self, nth: usize, event: &Event, is_repeated: bool) {
        let (server, at) = (event.server, event.at);
        let trouble = self.writer(server).trouble.filter(|(since, _)| at - since <= SILENCE_US);
        // A transfer that works deposes the leader at once.
        let trouble = trouble
            .filter(|&(since, kind)| kind != SymptomKind::TransfersLeadership || at - since < SAME_MOMENT_US);
        let cause = match event.kind {
            Kind::Starts => Cause::Restarts,
            _ => Cause::StepsDown(trouble.map(|(_, kind)| kind)),
        };
        if is_repeated {
            // The first line announces the step-down. The outage begins when the role changes.
            if let Some(outage) = self.outage.as_mut().filter(|outage| outage.server == server)
                && matches!((outage.cause, cause), (Cause::StepsDown(_), Cause::StepsDown(_)))
            {
                outage.begin_again(nth, event, outage.cause);
            }
            return;
        }
        let has_won = std::mem::take(&mut self.writer(server).has_won);
        self.writer(server).stepped_down = Some(at);
        let tenure = match self.tenure {
            Some(tenure) if tenure.leader == server => tenure,
            Some(_) if has_won || self.tenure_age(at) <= SILENCE_US => {
                let is_notable = cause == Cause::StepsDown(Some(SymptomKind::NoMajority))
                    || cause == Cause::StepsDown(None) && self.tenure_age(at) >= HANDOVER_US;
                self.turns
                    .extend(is_notable.then(|| Turn::Outage(Outage::late_step_down(nth, server, cause))));
                return;
            }
            // The log does not show how this server became leader.
            _ => Tenure::new(server, event.term, nth, event),
        };
        self.set_tenure(Tenure { has_ended: true, ..tenure });
        match &mut self.outage {
            // The followers noticed the crash long before the restart.
            Some(_) if cause == Cause::Restarts => {}
            Some(outage) if at - outage.since <= SILENCE_US => outage.begin_again(nth, event, cause),
            _ => self.open_outage(nth, event, cause),
        }
    }

    /// The time of the step-down is unknown, so no outage begins with it.
    fn see_unlogged_step_down(&mut self, server: Member) {
        self.writer(server).has_won = false;
        if let Some(tenure) = self.tenure.as_mut().filter(|tenure| tenure.leader == server) {
            tenure.has_ended = true;
        }
    }

    /// Handles the lines that show that a server has no leader, and ignores all others.
    fn see_missing_leader(&mut self, nth: usize, event: &Event, before: Option<&Event>) {
        let (server, at) = (event.server, event.at);
        let loss = event.symptom.filter(is_loss);
        let current = self.tenure.filter(|tenure| !tenure.has_ended).map(|tenure| tenure.leader);
        let is_takeover = self.writer(server).takes_over.is_some_and(|since| at - since <= SAME_MOMENT_US);
        let is_sign = match event.hint {
            Some(Hint::NotLeader(other)) => current == Some(other),
            Some(Hint::Campaigns) => !is_takeover || current.is_none(),
            Some(Hint::NoLeader) => true,
            _ => loss.is_some(),
        };
        let lost = loss.and_then(|loss| loss.other).filter(|lost| *lost != server);
        // The other servers learn of a new leader a moment after its win.
        let is_late = current.is_some() && self.tenure_age(at) < 1_000_000;
        if !is_sign || is_late || lost.is_some_and(|lost| !self.see_lost_leader(nth, event, before, lost)) {
            return;
        }
        let tenure = self.tenure.map(|tenure| tenure.nth);
        let had_lost = std::mem::replace(&mut self.writer(server).lost_tenure, tenure) == tenure;
        let follows = self.writer(server).follows.take();
        let was_follower = !had_lost
            && event.kind != Kind::Starts
            && before.is_none_or(|before| {
                let has_started_alone = before.kind == Kind::Starts && before.leader.is_none();
                !has_started_alone && matches!(before.role, Role::Follower | Role::Unknown)
            });
        // A server that is cut off may never have heard of the current leader.
        let is_up_to_date = self.tenure.is_some_and(|tenure| self.is_latest(&tenure, event));
        let lost = if lost.is_none() && was_follower && is_up_to_date && follows == current {
            current
        } else {
            lost
        };
        self.latest_loss = lost.map(|lost| (lost, nth)).or(self.latest_loss);
        // Where a filter hides the ends of campaigns, each of them would begin an outage.
        let campaigns = event.hint == Some(Hint::Campaigns) && self.coverage(server).lost_campaigns;
        let may_be_over = |outage: &OpenOutage| {
            (loss.is_some() || campaigns)
                && outage.may_be_over(event)
                && !self.lasts_until_next_win(outage, at)
        };
        if self.outage.as_ref().is_none_or(may_be_over) {
            self.open_outage(nth, event, lost.map_or(Cause::NoLeader, Cause::LosesLeader));
        }
        let Some(outage) = &mut self.outage else { return };
        outage.add_sign(event, event.hint == Some(Hint::NoLeader));
        if event.hint == Some(Hint::Campaigns) {
            // HashiCorp's library has one such line for a pre-vote and the election that follows it.
            outage.add_campaign(event, self.log != LogKind::Hashicorp);
        }
    }

    /// Handles a line that names the leader that its server has lost, which may be the only mention of
    /// that leader. Returns false if the line is outdated, because that leader has just been replaced.
    fn see_lost_leader(&mut self, nth: usize, event: &Event, before: Option<&Event>, lost: Member) -> bool {
        let is_known = self.tenure.is_some_and(|tenure| tenure.leader == lost);
        let is_outdated = !is_known && self.tenure_age(event.at) <= SILENCE_US;
        // A server that loses the current leader twice has followed it in between.
        let is_current = is_known && self.tenure.is_some_and(|tenure| !tenure.has_ended);
        let timed_out_before =
            if times_out(event) { self.writer(event.server).timed_out.replace(event.at) } else { None };
        let outage = self.outage.as_mut().filter(|outage| outage.affected.has(event.server));
        match outage {
            Some(outage) if event.at - outage.since <= SAME_MOMENT_US => {
                let is_vague = matches!(outage.cause, Cause::NoLeader | Cause::LosesLeader(_));
                if outage.server == event.server && is_vague {
                    outage.cause = Cause::LosesLeader(lost);
                }
            }
            // The server had a leader again, although its log did not say so.
            Some(outage) if !is_known || (is_current && timed_out_before >= Some(outage.since)) => {
                self.close_outage(End::Silence)
            }
            _ if is_outdated => return false,
            _ => {}
        }
        let is_replaced =
            before.is_some_and(|before| before.leader == Some(lost) && self.is_stale(before.term));
        // The lost leader's own log may begin with its step-down.
        let is_first = self.tenure.is_none() && self.writer(lost).latest.is_none();
        if is_first || !is_known && !is_replaced && !self.own_log_covers(lost, nth) {
            self.set_tenure(Tenure::new(lost, 0, nth, event));
        }
        true
    }

    fn open_outage(&mut self, nth: usize, event: &Event, cause: Cause) {
        self.close_outage(End::Silence);
        self.lost_at = Some(event.at);
        let term = self.tenure.map_or(0, |tenure| tenure.term);
        let is_leader_gone = self.tenure.is_some_and(|tenure| tenure.has_ended);
        self.outage = Some(OpenOutage::new(nth, event, cause, term, is_leader_gone));
    }

    /// Between a step-down and the win in the next term, there is no term left for another leader.
    fn lasts_until_next_win(&self, outage: &OpenOutage, at: i64) -> bool {
        let next_win = self.led.get(self.led.partition_point(|event| event.at < at));
        next_win.is_some_and(|win| outage.is_in_same_election(win))
    }

    fn expire_outage(&mut self, at: i64) {
        let is_over = |outage: &OpenOutage| outage.has_expired(at) && !self.lasts_until_next_win(outage, at);
        if self.outage.as_ref().is_some_and(is_over) {
            self.close_outage(End::Silence);
            self.lost_at = None;
        }
    }

    /// Whether the leader's own log goes on until this time, without a step-down or a restart.
    fn is_in_office(&self, until: i64) -> bool {
        let Some(Tenure { leader, has_ended: false, .. }) = self.tenure else { return false };
        let Some(latest) = self.writers[usize::from(leader)].latest else { return false };
        let Event { at, role, position: (file, _), .. } = self.events[latest];
        let goes_on = match self.reasons.next_own_event(leader, latest + 1) {
            Some(next) => self.events[next].kind != Kind::Starts,
            None => self.own_file_ends[usize::from(file)] >= Some(until),
        };
        role == Role::Leader && (at >= until || goes_on)
    }

    fn close_outage(&mut self, end: End) {
        let Some(outage) = self.outage.take() else { return };
        let is_led = match end {
            // A leader that is frozen or cut off learns only later that it was replaced.
            End::NewLeader { .. } => false,
            End::SameLeader { .. } => true,
            End::Silence | End::LogEnds { .. } => self.is_in_office(outage.latest),
        };
        let circumstances = Circumstances {
            majority: self.majority,
            is_led,
            shows_own_wins: self.coverage(outage.server).wins,
            shows_all_wins: self.shows_all_wins,
        };
        self.turns.extend(outage.close(end, circumstances).map(Turn::Outage));
    }
}
