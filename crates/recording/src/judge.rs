//! Checks a recorded run against the Raft safety properties (promises) that server states can reveal.
//! `Run::play` passes every event to the `Judge`, which returns the violations and the events that prove
//! them.
//!
//! As in the simulation, each check records facts as they occur, and a broken promise stays broken.

use std::collections::BTreeMap;

use model::frame::Role;
use model::promise::PromiseId;
use model::recording::Told;

use crate::event::{Event, Kind, Member, Members, Message};
use crate::known::Known;
use crate::read::told;
use crate::terms::{Terms, UNKNOWN};

/// The promises that a recording can be checked against.
pub const JUDGED: [PromiseId; 8] = [
    PromiseId::OneLeaderPerGeneration,
    PromiseId::OneVotePerGeneration,
    PromiseId::LeaderAppendsOnly,
    PromiseId::CommittedStays,
    PromiseId::MarkNeverFalls,
    PromiseId::OldLeadersAreRefused,
    PromiseId::RestartsForgetNothing,
    PromiseId::MajorityHasCommitted,
];

/// Promises that every Raft must keep, but whose checks need commands or client responses. A recording
/// can at most show that one of them broke, never that it was kept.
pub const UNSEEN: [PromiseId; 6] = [
    PromiseId::LogsMatch,
    PromiseId::SameOrder,
    PromiseId::DoneIsKept,
    PromiseId::AtMostOnce,
    PromiseId::LatestIsLatest,
    PromiseId::ServesAgain,
];

/// How a promise was broken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Breach {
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
    LeaderCuts {
        leader: Member,
        term: u64,
        entry: u64,
    },
    /// A server truncates an entry that a leader had committed.
    CutsCommitted {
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
    ForgetsConfirmed {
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

impl Breach {
    pub fn promise(self) -> PromiseId {
        match self {
            Breach::TwoLeaders { .. } => PromiseId::OneLeaderPerGeneration,
            Breach::TwoVotes { .. } => PromiseId::OneVotePerGeneration,
            Breach::LeaderCuts { .. } => PromiseId::LeaderAppendsOnly,
            Breach::CutsCommitted { .. } | Breach::LacksCommitted { .. } | Breach::CommittedTwice { .. } => {
                PromiseId::CommittedStays
            }
            Breach::CommitsOther { .. } => PromiseId::SameOrder,
            Breach::CommitFalls { .. } => PromiseId::MarkNeverFalls,
            Breach::ObeysOldLeader { .. } => PromiseId::OldLeadersAreRefused,
            Breach::ForgetsConfirmed { .. } => PromiseId::RestartsForgetNothing,
            Breach::CommitsWithoutMajority { .. } => PromiseId::MajorityHasCommitted,
        }
    }

    /// Describes the violation in one sentence. `name` returns a server's display name.
    pub fn told(self, name: impl Fn(Member) -> String) -> Told {
        let number = |number: u64| number.to_string();
        match self {
            Breach::TwoLeaders { term, leaders: [one, other], .. } => {
                let args = [("term", number(term)), ("one", name(one)), ("other", name(other))];
                told("broken.two-leaders", &args)
            }
            Breach::TwoVotes { term, voter, candidates: [one, other] } => {
                let args = [("term", number(term)), ("one", name(one)), ("other", name(other))];
                told("broken.two-votes", &[&args[..], &[("server", name(voter))]].concat())
            }
            Breach::LeaderCuts { leader, term, entry } => {
                let args = [("server", name(leader)), ("term", number(term)), ("entry", number(entry))];
                told("broken.leader-cuts", &args)
            }
            Breach::CutsCommitted { server, entry } => {
                told("broken.cuts-committed", &[("server", name(server)), ("entry", number(entry))])
            }
            Breach::LacksCommitted { leader, term, entry, committed_in } => {
                let args = [("server", name(leader)), ("term", number(term)), ("entry", number(entry))];
                let earlier = [("earlier", number(committed_in))];
                told("broken.lacks-committed", &[&args[..], &earlier].concat())
            }
            Breach::CommittedTwice { entry, terms: [one, other] } => {
                let args = [("entry", number(entry)), ("one", number(one)), ("other", number(other))];
                told("broken.committed-twice", &args)
            }
            Breach::CommitsOther { server, entry, terms: [own, other] } => {
                let args = [("server", name(server)), ("entry", number(entry))];
                let terms = [("own", number(own)), ("other", number(other))];
                told("broken.commits-other", &[args, terms].concat())
            }
            Breach::CommitFalls { server, from, to } => {
                let args = [("server", name(server)), ("from", number(from)), ("to", number(to))];
                told("broken.commit-falls", &args)
            }
            Breach::ObeysOldLeader { server, leader, term } => {
                let args = [("server", name(server)), ("leader", name(leader)), ("term", number(term))];
                told("broken.obeys-old-leader", &args)
            }
            Breach::ForgetsConfirmed { server, entry } => {
                told("broken.forgets-confirmed", &[("server", name(server)), ("entry", number(entry))])
            }
            Breach::CommitsWithoutMajority { leader, entry, have, voters } => {
                let args = [("server", name(leader)), ("entry", number(entry))];
                let counts = [("have", have.to_string()), ("voters", voters.to_string())];
                told("broken.commits-without-majority", &[args, counts].concat())
            }
        }
    }

    /// Returns the slug of the page about the bug that typically causes this violation, if there is one.
    pub fn page(self) -> Option<&'static str> {
        Some(match self {
            Breach::TwoLeaders { .. } | Breach::TwoVotes { .. } => "two-leaders-in-one-term",
            Breach::CutsCommitted { .. } => "committed-entries-disappear-from-a-follower",
            Breach::LacksCommitted { .. } => "new-leader-is-missing-committed-entries",
            Breach::CommittedTwice { .. } => "committed-entry-is-overwritten-figure-8",
            Breach::CommitsOther { .. } => "servers-apply-different-commands-at-one-index",
            Breach::ObeysOldLeader { .. } => "old-leader-keeps-leading-after-a-partition",
            Breach::ForgetsConfirmed { .. } => "committed-entries-disappear-after-a-restart",
            Breach::CommitsWithoutMajority { .. } => "entry-commits-without-a-majority",
            Breach::LeaderCuts { .. } | Breach::CommitFalls { .. } => return None,
        })
    }
}

/// A violation, with the indexes of the events that prove it in ascending order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    pub breach: Breach,
    pub proof: Vec<usize>,
}

/// A vote: the candidate, and the first event that shows it.
type Vote = (Member, usize);

/// The state of all checks. It receives each event together with the server's state before and after.
#[derive(Default)]
pub struct Judge {
    /// Some implementations overwrite their vote with the leader's name as soon as they hear from the
    /// leader.
    may_name_leader: bool,
    /// The first leader of each term, and the first event that shows it.
    leaders: BTreeMap<u64, (Member, usize)>,
    votes: BTreeMap<(u64, Member), Vec<Vote>>,
    /// Second votes that appear only in a server's state, where they might just name the leader.
    doubtful: Vec<Found>,
    /// By term and candidate: the voters whose votes arrived before it became leader.
    counted: BTreeMap<(u64, Member), Members>,
    /// The terms of the committed entries.
    committed: Terms,
    /// By term: the leader's highest commit index, and the first event that shows it.
    commits: BTreeMap<u64, (u64, usize)>,
    /// All servers that the files name.
    servers: Members,
    /// The last log index of each server.
    ends: BTreeMap<Member, u64>,
    /// By server: the last message that it received and the event, if the message came from a stale
    /// leader.
    outdated: BTreeMap<Member, (Message, usize)>,
    /// By server: the highest index that it has acknowledged to a leader, and the event that shows it.
    confirmed: BTreeMap<Member, (u64, usize)>,
    /// Servers with a message that was received but has no matching send, so their traces are
    /// incomplete.
    unseen: Members,
    has_met_old_leader: bool,
    has_restarted: bool,
    has_log: bool,
    /// The first violation of each promise.
    found: Vec<Found>,
}

impl Judge {
    pub fn new(may_name_leader: bool) -> Judge {
        Judge { may_name_leader, ..Judge::default() }
    }

    /// Checks one event. `before` is `None` for a server's first event. `is_paired` is true if the files
    /// contain both the send and the receipt of the message.
    pub fn see(&mut self, nth: usize, event: &Event, is_paired: bool, before: Option<&Known>, after: &Known) {
        self.has_log |= after.log.last > 0;
        self.ends.insert(event.server, after.log.last);
        self.servers.add(event.server);
        self.see_votes(nth, event);
        if let Some(message) = event.message {
            self.servers.join([message.from, message.to].into_iter().collect());
            self.see_old_leader(nth, event, message);
            self.see_confirmation(nth, event, message, is_paired);
        }
        let led = before.is_some_and(|before| before.leads(after.term));
        // Term 0 means that the log line gives no term.
        if after.role == Role::Leader && !led && after.term > 0 {
            self.see_leader(nth, event.server, after);
        }
        let Some(before) = before else { return };
        if event.kind == Kind::Starts {
            self.see_restart(nth, event.server, after);
        } else {
            self.see_log(nth, event.server, before, after);
            if after.commit < before.commit {
                let breach =
                    Breach::CommitFalls { server: event.server, from: before.commit, to: after.commit };
                self.find(breach, vec![nth]);
            }
        }
        if led && after.role == Role::Leader && after.commit > before.commit {
            self.see_commit(nth, before.commit, after);
            self.see_majority(nth, event.server, before, after);
        } else if event.kind != Kind::Starts && after.commit > before.commit {
            self.see_learned_commit(nth, event.server, before.commit, after);
        }
    }

    fn find(&mut self, breach: Breach, mut proof: Vec<usize>) {
        if self.found.iter().all(|found| found.breach.promise() != breach.promise()) {
            proof.sort_unstable();
            proof.dedup();
            self.found.push(Found { breach, proof });
        }
    }

    /// Records votes, which appear both in a server's state and in its replies to candidates.
    fn see_votes(&mut self, nth: usize, event: &Event) {
        let answer = event.message.filter(|message| message.grants_vote());
        match (event.kind, answer) {
            (Kind::Receives, Some(answer)) if event.role == Role::Candidate && answer.term == event.term => {
                self.counted.entry((event.term, event.server)).or_default().add(answer.from);
            }
            // Use the reply's term: it may have waited for a disk write while the server moved to a
            // later term.
            (Kind::Sends, Some(answer)) => {
                let second = self.see_vote(nth, (answer.term, event.server), answer.to);
                second.into_iter().for_each(|found| self.find(found.breach, found.proof));
            }
            _ => {}
        }
        let Some(candidate) = event.vote else { return };
        // A server cannot follow itself, so its own name in the vote field is always a real vote.
        let is_vote = candidate == event.server || !self.may_name_leader;
        let leads = self.leaders.get(&event.term).is_some_and(|(leader, _)| *leader == candidate);
        if is_vote || !leads {
            match self.see_vote(nth, (event.term, event.server), candidate) {
                Some(found) if is_vote => self.find(found.breach, found.proof),
                second => self.doubtful.extend(second),
            }
        }
    }

    /// Records a vote. Returns a violation if the server already voted for another candidate in this
    /// term.
    fn see_vote(&mut self, nth: usize, (term, voter): (u64, Member), candidate: Member) -> Option<Found> {
        let votes = self.votes.entry((term, voter)).or_default();
        if votes.iter().any(|(voted, _)| *voted == candidate) {
            return None;
        }
        votes.push((candidate, nth));
        let [(one, first), .., (other, second)] = votes[..] else { return None };
        let breach = Breach::TwoVotes { term, voter, candidates: [one, other] };
        Some(Found { breach, proof: vec![first, second] })
    }

    /// Reports the doubtful second votes, except those for the term's leader, which may only mean that
    /// the server follows it. This runs at the end because a follower can log the leader's name before
    /// the leader logs its win. Returns whether any vote was excused.
    fn weigh_second_votes(&mut self) -> bool {
        let follows = |found: &Found| match found.breach {
            Breach::TwoVotes { term, candidates: [_, second], .. } => {
                self.leaders.get(&term).is_some_and(|(leader, _)| *leader == second)
            }
            _ => false,
        };
        let (unclear, certain): (Vec<_>, Vec<_>) =
            std::mem::take(&mut self.doubtful).into_iter().partition(follows);
        certain.into_iter().for_each(|found| self.find(found.breach, found.proof));
        !unclear.is_empty()
    }

    fn see_leader(&mut self, nth: usize, leader: Member, after: &Known) {
        let term = after.term;
        let (first, led_at) = *self.leaders.entry(term).or_insert((leader, nth));
        if first != leader {
            let witness = self.witness(term, [first, leader]);
            let votes = witness.and_then(|witness| self.votes.get(&(term, witness))).into_iter().flatten();
            let votes = votes.filter(|(candidate, _)| [first, leader].contains(candidate)).map(|vote| vote.1);
            let proof = votes.chain([led_at, nth]).collect();
            self.find(Breach::TwoLeaders { term, leaders: [first, leader], witness }, proof);
        }
        // A leader needs only the entries committed in earlier terms. A later term may already have
        // committed more if the deciding vote was delayed.
        let earlier = self.commits.range(..term).max_by_key(|(_, (upto, _))| *upto);
        let Some((committed_in, (upto, shown))) = earlier.map(|(term, commit)| (*term, *commit)) else {
            return;
        };
        let missing = (after.log.last < upto).then_some(after.log.last + 1);
        let other = self.committed.first_difference(&after.log, 1..=upto);
        if let Some(entry) = other.or(missing).filter(|_| self.has_log) {
            self.find(Breach::LacksCommitted { leader, term, entry, committed_in }, vec![shown, nth]);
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
    fn see_old_leader(&mut self, nth: usize, event: &Event, message: Message) {
        let server = event.server;
        match (event.kind, self.outdated.get(&server)) {
            (Kind::Receives, _) if message.term < event.term && message.is_from_leader() => {
                self.outdated.insert(server, (message, nth));
                self.has_met_old_leader = true;
            }
            (Kind::Receives, _) => drop(self.outdated.remove(&server)),
            // A reply in the append's own term is fine: it was delayed by a disk write.
            (Kind::Sends, Some((append, received)))
                if message.confirms() > 0 && message.to == append.from && message.term > append.term =>
            {
                let breach = Breach::ObeysOldLeader { server, leader: append.from, term: append.term };
                let proof = vec![*received, nth];
                self.find(breach, proof);
            }
            _ => {}
        }
    }

    /// Records which entries a server has acknowledged. A reply counts only if it arrives, because some
    /// implementations trace the send before the disk write completes, and may crash in between.
    fn see_confirmation(&mut self, nth: usize, event: &Event, message: Message, is_paired: bool) {
        let upto = message.confirms().min(self.ends[&event.server]);
        let known = self.confirmed.get(&event.server).map_or(0, |(upto, _)| *upto);
        match event.kind {
            Kind::Sends if is_paired && upto > known => {
                self.confirmed.insert(event.server, (upto, nth));
            }
            Kind::Receives if !is_paired => self.unseen.add(message.from),
            _ => {}
        }
    }

    fn see_restart(&mut self, nth: usize, server: Member, after: &Known) {
        let last = after.log.last;
        if let Some((upto, shown)) = self.confirmed.get(&server).copied() {
            self.has_restarted = true;
            if last < upto {
                self.find(Breach::ForgetsConfirmed { server, entry: last + 1 }, vec![shown, nth]);
                self.confirmed.insert(server, (last, nth));
            }
        }
    }

    fn see_log(&mut self, nth: usize, server: Member, before: &Known, after: &Known) {
        let Some(entry) = before.first_lost(after) else { return };
        if let Some((upto, _)) = self.confirmed.get_mut(&server) {
            *upto = entry.saturating_sub(1).min(*upto);
        }
        if before.role == Role::Leader && after.leads(before.term) {
            self.find(Breach::LeaderCuts { leader: server, term: after.term, entry }, vec![nth]);
        }
        let was_committed = match (before.log.at(entry), self.committed.at(entry)) {
            // Without both terms, rely on the server's own commit index.
            (UNKNOWN, _) | (_, UNKNOWN) => entry <= before.commit,
            // Ignore commits of later terms: a delayed append from an earlier leader may legitimately
            // replace the entry.
            (had, committed) => {
                let mut until_now = self.commits.range(..=after.term);
                had == committed && until_now.any(|(_, (upto, _))| *upto >= entry)
            }
        };
        if was_committed {
            self.find(Breach::CutsCommitted { server, entry }, vec![nth]);
        }
    }

    /// Records a leader's new commit index, and checks it against earlier commits.
    fn see_commit(&mut self, nth: usize, before: u64, after: &Known) {
        let upto = after.commit.min(after.log.last);
        if let Some(entry) = self.committed.first_difference(&after.log, before + 1..=upto) {
            let first = self.commits.iter().find(|(_, (upto, _))| *upto >= entry);
            let (term, shown) = first.map_or((after.term, nth), |(term, (_, shown))| (*term, *shown));
            self.find(Breach::CommittedTwice { entry, terms: [term, after.term] }, vec![shown, nth]);
        }
        self.committed.extend_like(&after.log, upto);
        let latest = self.commits.entry(after.term).or_insert((0, nth));
        if upto > latest.0 {
            *latest = (upto, nth);
        }
    }

    /// Checks that a majority of the old or the new voters has the entry that a leader commits. A server
    /// counts as lacking the entry only if its trace contains all its replies, because only then is its
    /// log known to be current.
    fn see_majority(&mut self, nth: usize, leader: Member, before: &Known, after: &Known) {
        let entry = after.commit.min(after.log.last);
        let lacks = |(member, end): &(&Member, &u64)| {
            **end < entry && self.confirmed.contains_key(*member) && !self.unseen.has(**member)
        };
        let lack: Members = self.ends.iter().filter(lacks).map(|(member, _)| *member).collect();
        let counts = [before.voters, after.voters].map(|voters| {
            let voters = if voters.count() > 0 { voters } else { self.servers };
            (voters.without(lack).count(), voters.count())
        });
        if counts.iter().all(|(have, voters)| *have <= voters / 2) {
            let [_, (have, voters)] = counts;
            self.find(Breach::CommitsWithoutMajority { leader, entry, have, voters }, vec![nth]);
        }
    }

    /// Checks that the entries a follower commits match those that leaders have committed.
    fn see_learned_commit(&mut self, nth: usize, server: Member, before: u64, after: &Known) {
        let upto = after.commit.min(after.log.last);
        if let Some(entry) = self.committed.first_difference(&after.log, before + 1..=upto) {
            let first = self.commits.values().find(|(upto, _)| *upto >= entry);
            let terms = [after.log.at(entry), self.committed.at(entry)];
            let proof = first.map(|(_, shown)| *shown).into_iter().chain([nth]).collect();
            self.find(Breach::CommitsOther { server, entry, terms }, proof);
        }
    }

    /// Returns the violations, worst first, and the promises that the run actually exercised.
    pub fn finish(mut self) -> (Vec<Found>, Vec<PromiseId>) {
        let is_unclear = self.weigh_second_votes();
        let rank = |promise| match promise {
            PromiseId::OneLeaderPerGeneration => 0,
            PromiseId::OldLeadersAreRefused | PromiseId::RestartsForgetNothing => 1,
            PromiseId::CommittedStays | PromiseId::SameOrder => 2,
            PromiseId::MajorityHasCommitted => 3,
            PromiseId::LeaderAppendsOnly => 4,
            PromiseId::OneVotePerGeneration => 5,
            _ => 6,
        };
        self.found.sort_by_key(|found| rank(found.breach.promise()));
        let has_happened = |promise: &PromiseId| match promise {
            PromiseId::OldLeadersAreRefused => self.has_met_old_leader,
            PromiseId::RestartsForgetNothing => self.has_restarted,
            PromiseId::MajorityHasCommitted => !self.commits.is_empty() && !self.confirmed.is_empty(),
            PromiseId::OneLeaderPerGeneration => !self.leaders.is_empty(),
            PromiseId::OneVotePerGeneration => !self.votes.is_empty() && !is_unclear,
            PromiseId::LeaderAppendsOnly => self.has_log && !self.leaders.is_empty(),
            _ => !self.commits.is_empty(),
        };
        let seen = JUDGED.into_iter().filter(has_happened).collect();
        (self.found, seen)
    }
}
