//! A period in which a vendor log shows no leader: why it began, how long it lasted, and how many
//! elections failed. [`mod@super::story`] decides when one begins and ends.
//!
//! One server's log cannot show what the others did. An outage is therefore reported for the whole
//! cluster only if the leader itself stepped down or a majority lost it, and otherwise for one server.
//!
//! A missing line proves nothing, so an outage counts only for as long as the files would have shown its end.
//! Beyond that, the report says "at least", or gives no duration.

use std::collections::BTreeMap;

use model::frame::Role;
use model::frame::recording::LocalizedText;
use model::words::{plain, word};

use crate::event::{Event, Hint, Member, Members, SymptomKind};
use crate::text::{format_seconds, localized};

/// A server without a leader logs that at least this often. After a longer silence it may have a leader
/// that its log does not mention.
pub(crate) const SILENCE_US: i64 = 30_000_000;

/// The same limit after a line that explicitly reports no leader. Failed requests cause such lines, and
/// may be retried only about once a minute.
const ERROR_SILENCE_US: i64 = 120_000_000;

/// The same limit for a server whose latest line says that it is campaigning.
const CAMPAIGN_SILENCE_US: i64 = 300_000_000;

/// Lines of one server within this time describe the same moment. Some logs have only whole seconds.
pub(crate) const SAME_MOMENT_US: i64 = 2_000_000;

/// A candidacy within this time after a pre-vote belongs to the same election.
const PRE_VOTE_US: i64 = 3_000_000;

/// A server that waits less than this for a new leader has seen an ordinary election.
const ORDINARY_WAIT_US: i64 = 5_000_000;

/// Servers that lose the same leader notice that within this time of each other.
pub(crate) const NOTICE_US: i64 = 10_000_000;

/// A leader that is replaced within this time has handed over, which the takeover's sentence reports.
pub(crate) const HANDOVER_US: i64 = 900_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    /// The leader stepped down, after logging this symptom.
    StepsDown(Option<SymptomKind>),
    /// The leader's next line is a start.
    Restarts,
    /// A follower lost this leader.
    LosesLeader(Member),
    /// A server has no leader, and the log does not say which it had.
    NoLeader,
}

/// The event that ends an outage.
#[derive(Clone, Copy)]
pub(crate) enum End {
    /// A server logs its win or, if `is_own` is false, another server names it. The term may be 0 for
    /// unknown.
    NewLeader { at: i64, has_timestamp: bool, term: u64, is_own: bool },
    /// The previous leader turns out to be still leading.
    SameLeader { at: i64, has_timestamp: bool },
    /// The log stops reporting the lack of a leader.
    Silence,
    /// `is_covered` says that the files would have shown a leader up to this time.
    LogEnds { at: i64, is_covered: bool },
}

/// The state of the cluster at the end of an outage.
#[derive(Clone, Copy)]
pub(crate) struct Circumstances {
    /// The number of servers that form a majority.
    pub majority: u32,
    /// The leader stayed in office.
    pub is_led: bool,
    /// The log of the outage's server can show a win.
    pub shows_own_wins: bool,
    /// Every server has such a log.
    pub shows_all_wins: bool,
}

/// The evidence in the files for the time from the previous event to this one.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Proof {
    /// There has been no leader since the outage began.
    SinceStart,
    /// The outage's server has found no leader since its previous event.
    SinceOwnEvent,
    /// It may have found one that its log does not mention.
    None,
}

/// One server's attempt to become leader.
#[derive(Clone, Copy)]
struct Attempt {
    server: Member,
    at: i64,
    term: u64,
    is_pre_vote: bool,
}

/// An outage that has not ended yet.
pub(crate) struct OpenOutage {
    /// The index of the event with which it began.
    pub nth: usize,
    pub server: Member,
    pub cause: Cause,
    pub since: i64,
    is_since_known: bool,
    /// The term of the leader before, or 0 if that is unknown.
    term: u64,
    /// That leader was no longer in office when the outage began.
    pub is_leader_gone: bool,
    /// The time of the latest line that shows the lack of a leader.
    pub latest: i64,
    is_latest_known: bool,
    /// Whether that line says so explicitly.
    pub is_explicit: bool,
    /// Up to this time, the files rule out that `server` had a leader.
    pub proven_until: i64,
    /// The time of the latest event of `server`.
    latest_own_event: i64,
    /// The servers that have no leader.
    pub affected: Members,
    /// Those of them that lost it when the outage began.
    pub first_affected: Members,
    campaigning: Members,
    /// The other servers that may have found a leader without a line about it, and since when.
    out_of_sight: BTreeMap<Member, i64>,
    attempts: Vec<Attempt>,
    /// By server: the index of its latest attempt.
    latest_attempts: BTreeMap<Member, usize>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Outage {
    pub nth: usize,
    server: Member,
    cause: Cause,
    length: Length,
    failed_elections: usize,
    is_cluster_wide: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Length {
    Exactly(i64),
    AtLeast(i64),
    /// It has ended, but its first or its last line has no timestamp.
    Untimed,
    UntilLogEnds,
    /// The log ends during the first election.
    Undecided,
    Unknown,
    /// The log cannot show a win, which a remark says once for all outages.
    Hidden,
    /// Another leader had already taken over.
    Zero,
}

impl OpenOutage {
    pub(crate) fn new(
        nth: usize,
        event: &Event,
        cause: Cause,
        term: u64,
        is_leader_gone: bool,
    ) -> OpenOutage {
        let (server, affected) = (event.server, [event.server].into_iter().collect());
        OpenOutage {
            nth,
            server,
            cause,
            since: event.at,
            is_since_known: event.has_timestamp,
            term,
            is_leader_gone,
            latest: event.at,
            is_latest_known: event.has_timestamp,
            is_explicit: false,
            proven_until: event.at,
            latest_own_event: event.at,
            affected,
            first_affected: affected,
            campaigning: Members::default(),
            out_of_sight: BTreeMap::new(),
            attempts: Vec::new(),
            latest_attempts: BTreeMap::new(),
        }
    }

    /// Lets the outage begin with the leader's step-down instead of a follower's earlier suspicion.
    pub(crate) fn begin_again(&mut self, nth: usize, event: &Event, cause: Cause) {
        (self.nth, self.server, self.cause, self.since) = (nth, event.server, cause, event.at);
        self.is_since_known = event.has_timestamp;
        self.is_leader_gone = true;
        self.proven_until = event.at;
        self.latest_own_event = event.at;
        // The earlier campaigns failed while there was a leader.
        (self.attempts, self.latest_attempts) = Default::default();
        self.add_sign(event, false);
    }

    /// Moves on to the time `at`, at which `writer` has an event or the files end.
    pub(crate) fn extend(&mut self, at: i64, writer: Option<Member>, proof: Proof) {
        let is_own = writer == Some(self.server);
        let has_gap = self.proven_until < self.latest_own_event;
        let is_proven = match proof {
            Proof::SinceStart => true,
            Proof::SinceOwnEvent => !has_gap,
            Proof::None => !has_gap && is_own && at - self.proven_until <= SAME_MOMENT_US,
        };
        if is_proven {
            self.proven_until = at;
        }
        if is_own {
            self.latest_own_event = at;
        }
    }

    /// Whether this server's loss of a leader may begin another outage, because this one may have ended.
    pub(crate) fn may_be_over(&self, loss: &Event) -> bool {
        let is_same_loss = loss.server != self.server && loss.at - self.since <= NOTICE_US;
        loss.at - self.proven_until > SAME_MOMENT_US && !is_same_loss
    }

    /// Whether the term of this event leaves no room for a leader since the step-down.
    pub(crate) fn is_in_same_election(&self, event: &Event) -> bool {
        let term = match event.role {
            Role::Leader => self.term.checked_add(1),
            Role::Candidate if event.server == self.server => self.term.checked_add(1),
            Role::PreCandidate if event.server == self.server => Some(self.term),
            _ => None,
        };
        // Other lines may repeat an outdated term.
        let gives_term = event.role == Role::Leader || event.hint == Some(Hint::Campaigns);
        matches!(self.cause, Cause::StepsDown(_)) && self.term > 0 && gives_term && term == Some(event.term)
    }

    /// Records that the event's server has no leader.
    pub(crate) fn add_sign(&mut self, event: &Event, is_explicit: bool) {
        (self.latest, self.is_explicit) = (event.at, is_explicit);
        self.is_latest_known = event.has_timestamp;
        self.affected.add(event.server);
        self.out_of_sight.remove(&event.server);
        if event.at - self.since <= NOTICE_US {
            self.first_affected.add(event.server);
        }
    }

    /// `may_follow_pre_vote` says that a candidacy has a line of its own after its pre-vote.
    pub(crate) fn add_campaign(&mut self, event: &Event, may_follow_pre_vote: bool) {
        let (server, at, term) = (event.server, event.at, event.term);
        let attempt = Attempt { server, at, term, is_pre_vote: event.role == Role::PreCandidate };
        let continues = |before: &Attempt| {
            may_follow_pre_vote && before.is_pre_vote && !attempt.is_pre_vote && at - before.at <= PRE_VOTE_US
        };
        match self.latest_attempts.get(&server).filter(|nth| continues(&self.attempts[**nth])) {
            Some(nth) => self.attempts[*nth] = attempt,
            None => {
                self.latest_attempts.insert(server, self.attempts.len());
                self.attempts.push(attempt);
            }
        }
        self.campaigning.add(server);
    }

    /// Records that the files would not show it if this server found a leader from now on.
    pub(crate) fn lose_sight_of(&mut self, event: &Event) {
        if event.server != self.server {
            self.out_of_sight.entry(event.server).or_insert(event.at);
        }
    }

    pub(crate) fn stop_campaign(&mut self, server: Member) {
        self.campaigning = self.campaigning.without([server].into_iter().collect());
    }

    /// Whether the log has stopped reporting the outage by the time `at`.
    pub(crate) fn has_expired(&self, at: i64) -> bool {
        let limit = match () {
            () if self.campaigning.count() > 0 => CAMPAIGN_SILENCE_US,
            () if self.is_explicit => ERROR_SILENCE_US,
            () => SILENCE_US,
        };
        at - self.latest > limit
    }

    /// Counts the failed elections. Servers that campaign in the same term take part in the same
    /// election.
    fn failed_elections(&self, end: End) -> usize {
        let mut counts: BTreeMap<(u64, bool), BTreeMap<Member, usize>> = BTreeMap::new();
        for (nth, attempt) in self.attempts.iter().enumerate() {
            let is_latest = self.latest_attempts[&attempt.server] == nth;
            let may_have_a_winner = match end {
                End::NewLeader { term, .. } => attempt.is_pre_vote || attempt.term >= term,
                // A candidate that becomes a follower has usually met the winner.
                End::Silence | End::LogEnds { .. } => !attempt.is_pre_vote && !self.is_ongoing(),
                End::SameLeader { .. } => false,
            };
            if !(is_latest && may_have_a_winner) {
                let election = counts.entry((attempt.term, attempt.is_pre_vote)).or_default();
                *election.entry(attempt.server).or_default() += 1;
            }
        }
        counts.values().filter_map(|by_server| by_server.values().max()).sum()
    }

    fn is_ongoing(&self) -> bool {
        self.is_explicit || self.campaigning.count() > 0
    }

    /// Whether a new leader came as quickly as it usually does.
    fn is_ordinary(&self, end: End) -> bool {
        let (End::NewLeader { at, .. } | End::SameLeader { at, .. }) = end else { return false };
        let is_quick = match self.cause {
            Cause::StepsDown(Some(SymptomKind::NoMajority | SymptomKind::Resigns)) => false,
            Cause::StepsDown(_) => at - self.since < HANDOVER_US,
            Cause::Restarts => true,
            Cause::LosesLeader(_) | Cause::NoLeader => at - self.since < ORDINARY_WAIT_US,
        };
        is_quick && self.failed_elections(end) == 0
    }

    /// Leaves out the part of the outage that is not proven, and returns the end of the rest.
    fn keep_proven_part(&mut self, end: End) -> End {
        let until = match end {
            End::NewLeader { at, .. } | End::SameLeader { at, .. } => at,
            End::LogEnds { at, .. } if self.is_ongoing() => at,
            End::LogEnds { .. } | End::Silence => self.latest,
        };
        let is_proven = match end {
            // The last line of a filtered log may be long before its real end.
            End::LogEnds { is_covered: false, .. } => false,
            _ => until - self.proven_until <= SAME_MOMENT_US,
        };
        if is_proven {
            return end;
        }

        self.latest = self.latest.min(self.proven_until);
        self.attempts.truncate(self.attempts.iter().take_while(|it| it.at <= self.proven_until).count());
        self.latest_attempts = self.attempts.iter().enumerate().map(|(nth, it)| (it.server, nth)).collect();
        self.is_explicit = false;
        self.campaigning = Members::default();
        End::Silence
    }

    /// The other servers that may have had a leader before the end.
    fn perhaps_led(&self, end: End) -> Members {
        let before = match end {
            End::NewLeader { at, .. } | End::SameLeader { at, .. } => at - SAME_MOMENT_US,
            End::Silence | End::LogEnds { .. } => i64::MAX,
        };
        self.out_of_sight.iter().filter(|(_, at)| **at < before).map(|(server, _)| *server).collect()
    }

    /// Ends the outage. Returns `None` for an ordinary election, which is not worth a sentence.
    pub(crate) fn close(mut self, end: End, circumstances: Circumstances) -> Option<Outage> {
        let Circumstances { majority, is_led, shows_own_wins, shows_all_wins } = circumstances;
        if self.is_ordinary(end) {
            return None;
        }

        let end = self.keep_proven_part(end);
        let mut failed_elections = self.failed_elections(end);
        let is_lasting = self.is_since_known && self.is_latest_known && self.latest - self.since >= 1_000_000;
        let length = match end {
            End::NewLeader { at, .. } | End::SameLeader { at, .. } => Length::Exactly(at - self.since),
            End::LogEnds { .. }
                if self.campaigning.count() > 0 && failed_elections == 1 && !self.is_explicit =>
            {
                failed_elections = 0;
                Length::Undecided
            }
            End::LogEnds { .. } if self.is_ongoing() => Length::UntilLogEnds,
            End::Silence | End::LogEnds { .. } if is_lasting => Length::AtLeast(self.latest - self.since),
            End::Silence | End::LogEnds { .. } => Length::Unknown,
        };
        // After a step-down, a gap in the terms leaves room for a leader that the files do not mention.
        let follows_step_down = matches!(self.cause, Cause::StepsDown(_))
            && match end {
                End::NewLeader { term, is_own, .. } => {
                    is_own && (term.saturating_sub(self.term) <= 1 || failed_elections > 0)
                }
                // A leader that is cut off does not hear of its successor.
                End::LogEnds { .. } => length == Length::UntilLogEnds && shows_all_wins,
                End::SameLeader { .. } | End::Silence => false,
            };
        let leaderless = self.first_affected.without(self.perhaps_led(end));
        let is_cluster_wide = follows_step_down || (leaderless.count() >= majority && !is_led);
        let length = match end {
            End::NewLeader { has_timestamp, .. } | End::SameLeader { has_timestamp, .. }
                if !(has_timestamp && self.is_since_known) =>
            {
                Length::Untimed
            }
            _ => length,
        };
        let length = if shows_own_wins { length } else { Length::Hidden };
        let OpenOutage { nth, server, cause, .. } = self;
        Some(Outage { nth, server, cause, length, failed_elections, is_cluster_wide })
    }
}

impl Outage {
    /// The step-down of a leader that had already been replaced.
    pub(crate) fn late_step_down(nth: usize, server: Member, cause: Cause) -> Outage {
        Outage { nth, server, cause, length: Length::Zero, failed_elections: 0, is_cluster_wide: false }
    }

    /// Whether the outage lasts until the log ends, and may concern the whole cluster.
    pub(crate) fn is_unconfirmed(&self) -> bool {
        let follows_step_down = matches!(self.cause, Cause::StepsDown(_));
        (self.is_cluster_wide || follows_step_down) && self.length == Length::UntilLogEnds
    }

    pub(crate) fn follows_shutdown(&self) -> bool {
        self.cause == Cause::StepsDown(Some(SymptomKind::Stops))
    }

    /// How long the whole cluster had no leader, if that is longer than an ordinary election.
    pub(crate) fn downtime_us(&self) -> Option<i64> {
        let us = match self.length {
            Length::Exactly(us) | Length::AtLeast(us) => us,
            Length::UntilLogEnds if !self.follows_shutdown() => i64::MAX,
            _ => 0,
        };
        (self.is_cluster_wide && us >= ORDINARY_WAIT_US).then_some(us)
    }

    /// Says how the outage began. `name` returns a server's display name.
    pub(crate) fn describe_cause(&self, clock: String, name: impl Fn(Member) -> String) -> LocalizedText {
        let mut args = vec![("clock", clock), ("server", name(self.server))];
        let key = match self.cause {
            Cause::StepsDown(symptom) => symptom.map_or("steps-down", SymptomKind::name),
            Cause::Restarts => "restarts",
            Cause::LosesLeader(leader) => {
                args.push(("leader", name(leader)));
                "loses-leader"
            }
            Cause::NoLeader => "no-leader",
        };
        localized(&format!("loss.{key}"), &args)
    }

    /// Says how long the outage lasted and how many elections failed.
    pub(crate) fn describe_length(&self, name: impl Fn(Member) -> String) -> Option<LocalizedText> {
        let scope = if self.is_cluster_wide { "cluster" } else { "server" };
        let (key, us) = match self.length {
            Length::Exactly(us) => (format!("{scope}.for"), us),
            Length::AtLeast(us) => (format!("{scope}.at-least"), us),
            Length::Untimed => ("untimed".to_string(), 0),
            Length::UntilLogEnds => (format!("{scope}.to-end"), 0),
            Length::Undecided => ("undecided".to_string(), 0),
            Length::Unknown
                if self.failed_elections == 0
                    && matches!(self.cause, Cause::StepsDown(_) | Cause::Restarts) =>
            {
                ("no-successor".to_string(), 0)
            }
            Length::Unknown => ("unknown".to_string(), 0),
            Length::Hidden | Length::Zero => return None,
        };
        let failed = if self.failed_elections > 0 { "-failed" } else { "" };
        let args = [("server", name(self.server)), ("count", self.failed_elections.to_string())];
        let mut text = localized(&format!("outage.{key}{failed}"), &args);
        let (amount, unit) = match us / 1_000_000 {
            0..120 => (format_seconds(us.max(10_000)), "seconds"),
            seconds @ 120..7_200 => ((seconds / 60).to_string(), "minutes"),
            seconds => (format_seconds(seconds / 360 * 100_000), "hours"),
        };
        text.args.insert("amount".to_string(), plain(amount));
        text.args.insert("unit".to_string(), word(format!("recording.unit.{unit}")));
        Some(text)
    }
}
