//! Checks a recorded run against the Raft safety properties (promises) that server states can reveal.
//! `Run::play` passes every event to the `Checker`, which returns the violations and the events that prove
//! them.
//!
//! As in the simulation, each check records facts as they occur, and a broken promise stays broken.

use std::collections::BTreeMap;

use model::frame::Role;
use model::frame::recording::LocalizedText;
use model::promise::PromiseId;

use super::log_terms::{LogTerms, UNKNOWN};
use super::server_state::ServerState;
use crate::event::{Event, Kind, Member, Members, Message};
use crate::text::localized;

/// The promises that a recording can be checked against.
pub(crate) const CHECKED: [PromiseId; 9] = [
    PromiseId::OneLeaderPerTerm,
    PromiseId::OneVotePerTerm,
    PromiseId::LeaderAppendsOnly,
    PromiseId::CommittedStays,
    PromiseId::ServersKeepCommitted,
    PromiseId::CommitIndexNeverFalls,
    PromiseId::OldLeadersAreRefused,
    PromiseId::RestartsForgetNothing,
    PromiseId::MajorityHasCommitted,
];

/// Promises that every Raft must keep, but whose checks need commands or client responses. A recording
/// can at most show that one of them broke, never that it was kept.
pub(crate) const UNCHECKABLE: [PromiseId; 6] = [
    PromiseId::LogsMatch,
    PromiseId::SameOrder,
    PromiseId::DoneIsKept,
    PromiseId::AtMostOnce,
    PromiseId::LatestIsLatest,
    PromiseId::ServesAgain,
];

/// How many of the latest terms are searched for a commit, so that checks take constant time.
const RECENT_TERMS: usize = 64;

/// How a promise was broken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ViolationKind {
    /// Two servers lead the same term. `witness` is a server that voted for both.
    TwoLeaders {
        term: u64,
        leaders: [Member; 2],
        witness: Option<Member>,
    },
    TwoVotes {
        term: u64,
        voter: Member,
        candidates: [Member; 2],
    },
    LeaderTruncates {
        leader: Member,
        term: u64,
        entry: u64,
    },
    /// A server truncates an entry that a leader had committed.
    TruncatesCommitted {
        server: Member,
        entry: u64,
    },
    /// A leader lacks an entry that was committed in an earlier term.
    LacksCommitted {
        leader: Member,
        term: u64,
        entry: u64,
        committed_in: u64,
    },
    /// The leaders of two terms committed different entries at the same index.
    CommittedTwice {
        entry: u64,
        terms: [u64; 2],
    },
    /// A follower commits an entry that differs from the one already committed at that index.
    CommitsOther {
        server: Member,
        entry: u64,
        /// The terms of the server's own entry and of the committed entry.
        terms: [u64; 2],
    },
    CommitFalls {
        server: Member,
        from: u64,
        to: u64,
    },
    /// A server accepts entries from a leader with a stale term.
    ObeysOldLeader {
        server: Member,
        leader: Member,
        term: u64,
    },
    /// A server acknowledged this entry, but lacks it after a restart.
    ForgetsAcknowledged {
        server: Member,
        entry: u64,
    },
    CommitsWithoutMajority {
        leader: Member,
        entry: u64,
        /// How many of the `voters` may have the entry.
        have: u32,
        voters: u32,
    },
}

impl ViolationKind {
    pub(crate) fn promise(self) -> PromiseId {
        match self {
            ViolationKind::TwoLeaders { .. } => PromiseId::OneLeaderPerTerm,
            ViolationKind::TwoVotes { .. } => PromiseId::OneVotePerTerm,
            ViolationKind::LeaderTruncates { .. } => PromiseId::LeaderAppendsOnly,
            ViolationKind::TruncatesCommitted { .. } => PromiseId::ServersKeepCommitted,
            ViolationKind::LacksCommitted { .. } | ViolationKind::CommittedTwice { .. } => {
                PromiseId::CommittedStays
            }
            ViolationKind::CommitsOther { .. } => PromiseId::SameOrder,
            ViolationKind::CommitFalls { .. } => PromiseId::CommitIndexNeverFalls,
            ViolationKind::ObeysOldLeader { .. } => PromiseId::OldLeadersAreRefused,
            ViolationKind::ForgetsAcknowledged { .. } => PromiseId::RestartsForgetNothing,
            ViolationKind::CommitsWithoutMajority { .. } => PromiseId::MajorityHasCommitted,
        }
    }

    /// Describes the violation in one sentence. `name` returns a server's display name.
    pub(crate) fn describe(self, name: impl Fn(Member) -> String) -> LocalizedText {
        let number = |number: u64| number.to_string();
        match self {
            ViolationKind::TwoLeaders { term, leaders: [one, other], .. } => {
                let args = [("term", number(term)), ("one", name(one)), ("other", name(other))];
                localized("broken.two-leaders", &args)
            }
            ViolationKind::TwoVotes { term, voter, candidates: [one, other] } => {
                let args = [("term", number(term)), ("one", name(one)), ("other", name(other))];
                localized("broken.two-votes", &[&args[..], &[("server", name(voter))]].concat())
            }
            ViolationKind::LeaderTruncates { leader, term, entry } => {
                let args = [("server", name(leader)), ("term", number(term)), ("entry", number(entry))];
                localized("broken.leader-cuts", &args)
            }
            ViolationKind::TruncatesCommitted { server, entry } => {
                localized("broken.cuts-committed", &[("server", name(server)), ("entry", number(entry))])
            }
            ViolationKind::LacksCommitted { leader, term, entry, committed_in } => {
                let args = [("server", name(leader)), ("term", number(term)), ("entry", number(entry))];
                let earlier = [("earlier", number(committed_in))];
                localized("broken.lacks-committed", &[&args[..], &earlier].concat())
            }
            ViolationKind::CommittedTwice { entry, terms: [one, other] } => {
                let args = [("entry", number(entry)), ("one", number(one)), ("other", number(other))];
                localized("broken.committed-twice", &args)
            }
            ViolationKind::CommitsOther { server, entry, terms: [own, other] } => {
                let args = [("server", name(server)), ("entry", number(entry))];
                let terms = [("own", number(own)), ("other", number(other))];
                localized("broken.commits-other", &[args, terms].concat())
            }
            ViolationKind::CommitFalls { server, from, to } => {
                let args = [("server", name(server)), ("from", number(from)), ("to", number(to))];
                localized("broken.commit-falls", &args)
            }
            ViolationKind::ObeysOldLeader { server, leader, term } => {
                let args = [("server", name(server)), ("leader", name(leader)), ("term", number(term))];
                localized("broken.obeys-old-leader", &args)
            }
            ViolationKind::ForgetsAcknowledged { server, entry } => {
                localized("broken.forgets-confirmed", &[("server", name(server)), ("entry", number(entry))])
            }
            ViolationKind::CommitsWithoutMajority { leader, entry, have, voters } => {
                let args = [("server", name(leader)), ("entry", number(entry))];
                let counts = [("have", have.to_string()), ("voters", voters.to_string())];
                localized("broken.commits-without-majority", &[args, counts].concat())
            }
        }
    }

    /// Returns the slug of the page about the bug that typically causes this violation, if there is one.
    pub(crate) fn page(self) -> Option<&'static str> {
        Some(match self {
            ViolationKind::TwoLeaders { .. } | ViolationKind::TwoVotes { .. } => "two-leaders-in-one-term",
            ViolationKind::TruncatesCommitted { .. } => "committed-entries-disappear-from-a-follower",
            ViolationKind::LacksCommitted { .. } => "new-leader-is-missing-committed-entries",
            ViolationKind::CommittedTwice { .. } => "committed-entry-is-overwritten-figure-8",
            ViolationKind::CommitsOther { .. } => "servers-apply-different-commands-at-one-index",
            ViolationKind::ObeysOldLeader { .. } => "old-leader-keeps-leading-after-a-partition",
            ViolationKind::ForgetsAcknowledged { .. } => "committed-entries-disappear-after-a-restart",
            ViolationKind::CommitsWithoutMajority { .. } => "entry-commits-without-a-majority",
            ViolationKind::LeaderTruncates { .. } | ViolationKind::CommitFalls { .. } => return None,
        })
    }
}

/// A violation, with the indexes of the events that prove it in ascending order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Violation {
    pub kind: ViolationKind,
    pub proof: Vec<usize>,
}

/// A vote: the candidate, and the first event that shows it.
type Vote = (Member, usize);

/// The state of all checks. It receives each event together with the server's state before and after.
#[derive(Default)]
pub(crate) struct Checker {
    /// Some implementations overwrite their vote with the leader's name as soon as they hear from the
    /// leader.
    may_name_leader: bool,
    /// The first leader of each term, and the first event that shows it.
    leaders: BTreeMap<u64, (Member, usize)>,
    votes: BTreeMap<(u64, Member), Vec<Vote>>,
    /// Second votes that appear only in a server's state, where they might just name the leader.
    doubtful: Vec<Violation>,
    /// By term and candidate: the voters whose votes arrived before it became leader.
    counted: BTreeMap<(u64, Member), Members>,
    /// The terms of the committed entries.
    committed: LogTerms,
    /// By term: the leader's highest commit index, and the first event that shows it.
    commits: BTreeMap<u64, (u64, usize)>,
    /// All servers that the files name.
    servers: Members,
    /// The last log index of each server.
    last_indexes: BTreeMap<Member, u64>,
    /// By server: the last message that it received and the event, if the message came from a stale
    /// leader.
    stale_messages: BTreeMap<Member, (Message, usize)>,
    /// By server: the highest index that it has acknowledged to a leader, and the event that shows it.
    acknowledged: BTreeMap<Member, (u64, usize)>,
    /// Servers with a message that was received but has no matching send, so their traces are
    /// incomplete.
    incomplete: Members,
    has_met_old_leader: bool,
    has_restarted: bool,
    has_log: bool,
    /// The first violation of each promise.
    violations: Vec<Violation>,
}

impl Checker {
    pub(crate) fn new(may_name_leader: bool) -> Checker {
        Checker { may_name_leader, ..Checker::default() }
    }

    /// Checks one event. `before` is `None` for a server's first event. `is_paired` is true if the files
    /// contain both the send and the receipt of the message.
    pub(crate) fn check_event(
        &mut self,
        nth: usize,
        event: &Event,
        is_paired: bool,
        before: Option<&ServerState>,
        after: &ServerState,
    ) {
        self.has_log |= after.log.last > 0;
        self.last_indexes.insert(event.server, after.log.last);
        self.servers.add(event.server);
        self.check_votes(nth, event);
        if let Some(message) = event.message {
            self.servers.join([message.from, message.to].into_iter().collect());
            self.check_stale_leader(nth, event, message);
            self.record_acknowledgment(nth, event, message, is_paired);
        }
        let led = before.is_some_and(|before| before.leads(after.term));
        // Term 0 means that the log line gives no term.
        if after.role == Role::Leader && !led && after.term > 0 {
            self.check_leader(nth, event.server, after);
        }
        let Some(before) = before else { return };
        if event.kind == Kind::Starts {
            self.check_restart(nth, event.server, after);
        } else {
            self.check_truncation(nth, event.server, before, after);
            if after.commit < before.commit {
                let kind = ViolationKind::CommitFalls {
                    server: event.server,
                    from: before.commit,
                    to: after.commit,
                };
                self.report(kind, vec![nth]);
            }
        }
        if led && after.role == Role::Leader && after.commit > before.commit {
            self.check_commit(nth, before.commit, after);
            self.check_majority(nth, event.server, before, after);
        } else if event.kind != Kind::Starts && after.commit > before.commit {
            self.check_follower_commit(nth, event.server, before.commit, after);
        }
    }

    fn is_broken(&self, promise: PromiseId) -> bool {
        self.violations.iter().any(|violation| violation.kind.promise() == promise)
    }

    fn report(&mut self, kind: ViolationKind, mut proof: Vec<usize>) {
        if !self.is_broken(kind.promise()) {
            proof.sort_unstable();
            proof.dedup();
            self.violations.push(Violation { kind, proof });
        }
    }

    /// Records votes, which appear both in a server's state and in its replies to candidates.
    fn check_votes(&mut self, nth: usize, event: &Event) {
        let answer = event.message.filter(|message| message.grants_vote());
        match (event.kind, answer) {
            (Kind::Receives, Some(answer)) if event.role == Role::Candidate && answer.term == event.term => {
                self.counted.entry((event.term, event.server)).or_default().add(answer.from);
            }
            // Use the reply's term: it may have waited for a disk write while the server moved to a
            // later term.
            (Kind::Sends, Some(answer)) => {
                let second = self.record_vote(nth, (answer.term, event.server), answer.to);
                second.into_iter().for_each(|violation| self.report(violation.kind, violation.proof));
            }
            _ => {}
        }
        let Some(candidate) = event.vote else { return };
        // A server cannot follow itself, so its own name in the vote field is always a real vote.
        let is_vote = candidate == event.server || !self.may_name_leader;
        let leads = self.leaders.get(&event.term).is_some_and(|(leader, _)| *leader == candidate);
        if is_vote || !leads {
            match self.record_vote(nth, (event.term, event.server), candidate) {
                Some(violation) if is_vote => self.report(violation.kind, violation.proof),
                second => self.doubtful.extend(second),
            }
        }
    }

    /// Records a vote. Returns a violation if the server already voted for another candidate in this
    /// term.
    fn record_vote(
        &mut self,
        nth: usize,
        (term, voter): (u64, Member),
        candidate: Member,
    ) -> Option<Violation> {
        let votes = self.votes.entry((term, voter)).or_default();
        if votes.iter().any(|(voted, _)| *voted == candidate) {
            return None;
        }
        votes.push((candidate, nth));
        let [(one, first), .., (other, second)] = votes[..] else { return None };
        let kind = ViolationKind::TwoVotes { term, voter, candidates: [one, other] };
        Some(Violation { kind, proof: vec![first, second] })
    }

    /// Reports the doubtful second votes, except those for the term's leader, which may only mean that
    /// the server follows it. This runs at the end because a follower can log the leader's name before
    /// the leader logs its win. Returns whether any vote was excused.
    fn resolve_doubtful_votes(&mut self) -> bool {
        let follows = |violation: &Violation| match violation.kind {
            ViolationKind::TwoVotes { term, candidates: [_, second], .. } => {
                self.leaders.get(&term).is_some_and(|(leader, _)| *leader == second)
            }
            _ => false,
        };
        let (unclear, certain): (Vec<_>, Vec<_>) =
            std::mem::take(&mut self.doubtful).into_iter().partition(follows);
        certain.into_iter().for_each(|violation| self.report(violation.kind, violation.proof));
        !unclear.is_empty()
    }

    fn check_leader(&mut self, nth: usize, leader: Member, after: &ServerState) {
        let term = after.term;
        let (first, led_at) = *self.leaders.entry(term).or_insert((leader, nth));
        if first != leader {
            let witness = self.witness(term, [first, leader]);
            let votes = witness.and_then(|witness| self.votes.get(&(term, witness))).into_iter().flatten();
            let votes = votes.filter(|(candidate, _)| [first, leader].contains(candidate)).map(|vote| vote.1);
            let proof = votes.chain([led_at, nth]).collect();
            self.report(ViolationKind::TwoLeaders { term, leaders: [first, leader], witness }, proof);
        }
        // A leader needs only the entries committed in earlier terms. A later term may already have
        // committed more if the deciding vote was delayed.
        let earlier = self
            .commits
            .range(..term)
            .rev()
            .take(RECENT_TERMS)
            .max_by_key(|(term, (upto, _))| (*upto, **term));
        let Some((committed_in, (upto, shown))) = earlier.map(|(term, commit)| (*term, *commit)) else {
            return;
        };
        let missing = (after.log.last < upto).then_some(after.log.last + 1);
        let other = self.committed.first_difference(&after.log, 1..=upto);
        if let Some(entry) = other.or(missing).filter(|_| self.has_log) {
            self.report(
                ViolationKind::LacksCommitted { leader, term, entry, committed_in },
                vec![shown, nth],
            );
        }
    }

    /// Finds a server that voted for both leaders; two majorities always overlap. Prefers one whose
    /// votes both leaders had received before they won, and then one that is not a leader itself.
    fn witness(&self, term: u64, leaders: [Member; 2]) -> Option<Member> {
        let of_term = self.votes.range((term, 0)..=(term, Member::MAX));
        let both = of_term.filter(|(_, votes)| {
            leaders.iter().all(|leader| votes.iter().any(|(candidate, _)| candidate == leader))
        });
        both.map(|((_, voter), _)| *voter).min_by_key(|voter| {
            let counted = |leader: &Member| {
                self.counted.get(&(term, *leader)).is_some_and(|counted| counted.has(*voter))
            };
            (!leaders.iter().all(counted), leaders.contains(voter))
        })
    }

    /// Checks that a server does not acknowledge an append from a leader with a stale term.
    fn check_stale_leader(&mut self, nth: usize, event: &Event, message: Message) {
        let server = event.server;
        match (event.kind, self.stale_messages.get(&server)) {
            (Kind::Receives, _) if message.term < event.term && message.is_from_leader() => {
                self.stale_messages.insert(server, (message, nth));
                self.has_met_old_leader = true;
            }
            (Kind::Receives, _) => drop(self.stale_messages.remove(&server)),
            // A reply in the append's own term is fine: it was delayed by a disk write.
            (Kind::Sends, Some((append, received)))
                if message.acknowledged_index() > 0
                    && message.to == append.from
                    && message.term > append.term =>
            {
                let kind = ViolationKind::ObeysOldLeader { server, leader: append.from, term: append.term };
                let proof = vec![*received, nth];
                self.report(kind, proof);
            }
            _ => {}
        }
    }

    /// Records which entries a server has acknowledged. A reply counts only if it arrives, because some
    /// implementations trace the send before the disk write completes, and may crash in between.
    fn record_acknowledgment(&mut self, nth: usize, event: &Event, message: Message, is_paired: bool) {
        let upto = message.acknowledged_index().min(self.last_indexes[&event.server]);
        let known = self.acknowledged.get(&event.server).map_or(0, |(upto, _)| *upto);
        match event.kind {
            Kind::Sends if is_paired && upto > known => {
                self.acknowledged.insert(event.server, (upto, nth));
            }
            Kind::Receives if !is_paired => self.incomplete.add(message.from),
            _ => {}
        }
    }

    fn check_restart(&mut self, nth: usize, server: Member, after: &ServerState) {
        let last = after.log.last;
        if let Some((upto, shown)) = self.acknowledged.get(&server).copied() {
            self.has_restarted = true;
            if last < upto {
                self.report(ViolationKind::ForgetsAcknowledged { server, entry: last + 1 }, vec![shown, nth]);
                self.acknowledged.insert(server, (last, nth));
            }
        }
    }

    fn check_truncation(&mut self, nth: usize, server: Member, before: &ServerState, after: &ServerState) {
        let Some(entry) = before.first_lost(after) else { return };
        if let Some((upto, _)) = self.acknowledged.get_mut(&server) {
            *upto = entry.saturating_sub(1).min(*upto);
        }
        if before.role == Role::Leader && after.leads(before.term) {
            self.report(
                ViolationKind::LeaderTruncates { leader: server, term: after.term, entry },
                vec![nth],
            );
        }
        let was_committed = match (before.log.at(entry), self.committed.at(entry)) {
            // Without both terms, rely on the server's own commit index.
            (UNKNOWN, _) | (_, UNKNOWN) => entry <= before.commit,
            // Ignore commits of later terms: a delayed append from an earlier leader may legitimately
            // replace the entry.
            (had, committed) => {
                let mut until_now = self.commits.range(..=after.term).rev().take(RECENT_TERMS);
                had == committed && until_now.any(|(_, (upto, _))| *upto >= entry)
            }
        };
        if was_committed {
            self.report(ViolationKind::TruncatesCommitted { server, entry }, vec![nth]);
        }
    }

    /// Records a leader's new commit index, and checks it against earlier commits.
    fn check_commit(&mut self, nth: usize, before: u64, after: &ServerState) {
        let upto = after.commit.min(after.log.last);
        if !self.is_broken(PromiseId::CommittedStays)
            && let Some(entry) = self.committed.first_difference(&after.log, before + 1..=upto)
        {
            let first = self.commits.iter().find(|(_, (upto, _))| *upto >= entry);
            let (term, shown) = first.map_or((after.term, nth), |(term, (_, shown))| (*term, *shown));
            self.report(ViolationKind::CommittedTwice { entry, terms: [term, after.term] }, vec![shown, nth]);
        }
        self.committed.extend_from(&after.log, upto);
        let latest = self.commits.entry(after.term).or_insert((0, nth));
        if upto > latest.0 {
            *latest = (upto, nth);
        }
    }

    /// Checks that a majority of the old or the new voters has the entry that a leader commits. A server
    /// counts as lacking the entry only if its trace contains all its replies, because only then is its
    /// log known to be current.
    fn check_majority(&mut self, nth: usize, leader: Member, before: &ServerState, after: &ServerState) {
        let entry = after.commit.min(after.log.last);
        let lacks = |(member, end): &(&Member, &u64)| {
            **end < entry && self.acknowledged.contains_key(*member) && !self.incomplete.has(**member)
        };
        let lack: Members = self.last_indexes.iter().filter(lacks).map(|(member, _)| *member).collect();
        let counts = [before.voters, after.voters].map(|voters| {
            let voters = if voters.count() > 0 { voters } else { self.servers };
            (voters.without(lack).count(), voters.count())
        });
        if counts.iter().all(|(have, voters)| *have <= voters / 2) {
            let [_, (have, voters)] = counts;
            self.report(ViolationKind::CommitsWithoutMajority { leader, entry, have, voters }, vec![nth]);
        }
    }

    /// Checks that the entries a follower commits match those that leaders have committed.
    fn check_follower_commit(&mut self, nth: usize, server: Member, before: u64, after: &ServerState) {
        let upto = after.commit.min(after.log.last);
        if !self.is_broken(PromiseId::SameOrder)
            && let Some(entry) = self.committed.first_difference(&after.log, before + 1..=upto)
        {
            let first = self.commits.values().find(|(upto, _)| *upto >= entry);
            let terms = [after.log.at(entry), self.committed.at(entry)];
            let proof = first.map(|(_, shown)| *shown).into_iter().chain([nth]).collect();
            self.report(ViolationKind::CommitsOther { server, entry, terms }, proof);
        }
    }

    /// Returns the violations, worst first, and the promises that the run actually exercised.
    pub(crate) fn finish(mut self) -> (Vec<Violation>, Vec<PromiseId>) {
        let is_unclear = self.resolve_doubtful_votes();
        let rank = |promise| match promise {
            PromiseId::OneLeaderPerTerm => 0,
            PromiseId::OldLeadersAreRefused | PromiseId::RestartsForgetNothing => 1,
            PromiseId::CommittedStays | PromiseId::ServersKeepCommitted | PromiseId::SameOrder => 2,
            PromiseId::MajorityHasCommitted => 3,
            PromiseId::LeaderAppendsOnly => 4,
            PromiseId::OneVotePerTerm => 5,
            _ => 6,
        };
        self.violations.sort_by_key(|violation| rank(violation.kind.promise()));
        let has_happened = |promise: &PromiseId| match promise {
            PromiseId::OldLeadersAreRefused => self.has_met_old_leader,
            PromiseId::RestartsForgetNothing => self.has_restarted,
            PromiseId::MajorityHasCommitted => !self.commits.is_empty() && !self.acknowledged.is_empty(),
            PromiseId::OneLeaderPerTerm => !self.leaders.is_empty(),
            PromiseId::OneVotePerTerm => !self.votes.is_empty() && !is_unclear,
            PromiseId::LeaderAppendsOnly => self.has_log && !self.leaders.is_empty(),
            PromiseId::LogsMatch
            | PromiseId::CommittedStays
            | PromiseId::SameOrder
            | PromiseId::DoneIsKept
            | PromiseId::AtMostOnce
            | PromiseId::MoneyAndGoods
            | PromiseId::SameAccounts
            | PromiseId::LatestIsLatest
            | PromiseId::ServesAgain
            | PromiseId::ServersKeepCommitted
            | PromiseId::LeaseIsExclusive
            | PromiseId::QueueIsBounded
            | PromiseId::CommitIndexNeverFalls
            | PromiseId::WaitsLonger => !self.commits.is_empty(),
        };
        let seen = CHECKED.into_iter().filter(has_happened).collect();
        (self.violations, seen)
    }
}
