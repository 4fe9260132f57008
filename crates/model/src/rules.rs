//! Every pattern has a right rule and some wrong ones. A wrong rule exists so that people can watch
//! it break a promise. The code of the pattern, in `crates/raft/src`, looks up the rule at the
//! point where it decides.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;
use written::{Mistake, Program};

use crate::decisions::SIGNATURES;
use crate::plain::{Fields, Plain};

/// The table of all rules. The first value of each pattern is the right one. In messages, addresses and
/// texts, a value has its name in kebab-case.
macro_rules! rules {
    ($(
        $(#[doc = $doc:literal])*
        $field:ident $name:literal: $type:ident {
            $(#[doc = $right_doc:literal])* $right:ident,
            $($(#[doc = $wrong_doc:literal])* $wrong:ident,)*
        }
    )*) => {
        $(
            $(#[doc = $doc])*
            #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr)]
            #[strum(serialize_all = "kebab-case", const_into_str)]
            pub enum $type {
                #[default]
                $(#[doc = $right_doc])* $right,
                $($(#[doc = $wrong_doc])* $wrong,)*
            }
        )*

        /// One value of a pattern. Its text is `dedupe:off`.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        #[serde(into = "Named", try_from = "Named")]
        pub enum Rule {
            $($(#[doc = $doc])* $type($type),)*
            /// Decisions that a visitor has written himself. Their text is the value.
            Written(Option<Program>),
        }

        impl Rule {
            /// All that have a name. Of each pattern, the right one comes first.
            pub const ALL: &[Rule] =
                &[$(Rule::$type($type::$right), $(Rule::$type($type::$wrong),)*)*];

            pub const fn pattern(self) -> &'static str {
                match self {
                    $(Rule::$type(_) => $name,)*
                    Rule::Written(_) => WRITTEN,
                }
            }

            pub const fn value(self) -> &'static str {
                match self {
                    $(Rule::$type(value) => value.into_str(),)*
                    Rule::Written(Some(program)) => program.text(),
                    Rule::Written(None) => "",
                }
            }

            /// The right value of the same pattern.
            pub const fn right(self) -> Rule {
                match self {
                    $(Rule::$type(_) => Rule::$type($type::$right),)*
                    Rule::Written(_) => Rule::Written(None),
                }
            }
        }

        /// The rules in force: a value for each pattern.
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(into = "Vec<Rule>", from = "Vec<Rule>")]
        pub struct Rules {
            $($(#[doc = $doc])* pub $field: $type,)*
            /// Decisions that a visitor has written himself. They count before all other rules.
            pub written: Option<Program>,
        }

        /// Without written decisions, a run has the same hash as before there were any.
        impl Hash for Rules {
            fn hash<H: Hasher>(&self, state: &mut H) {
                $(self.$field.hash(state);)*
                self.written.iter().for_each(|program| program.hash(state));
            }
        }

        impl Rules {
            pub fn in_force(&self) -> impl Iterator<Item = Rule> + use<> {
                let written = self.written.map(|program| Rule::Written(Some(program)));
                [$(Rule::$type(self.$field),)*].into_iter().chain(written)
            }

            pub fn set(&mut self, rule: Rule) {
                match rule {
                    $(Rule::$type(value) => self.$field = value,)*
                    Rule::Written(program) => self.written = program,
                }
            }
        }

        /// What each pattern is about, and what its values mean.
        #[cfg(not(target_arch = "wasm32"))]
        pub const MEANINGS: &[(&str, &str, &[&str])] = &[$((
            $name,
            concat!($($doc),*),
            &[concat!($($right_doc),*), $(concat!($($wrong_doc),*),)*],
        ),)*];
    };
}

/// The pattern of decisions that a visitor has written.
pub const WRITTEN: &str = "written";

/// There is no such pattern, or it has no such value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UnknownRule;

impl fmt::Display for UnknownRule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("there is no such rule")
    }
}

/// The numbers that the mistakes had in the first release, whose addresses and links still use them.
pub const FIRST_BUGS: [(&str, &str); 27] = [
    ("m10", "leader-counts-unsynced"),
    ("m12", "no-entry-after-election"),
    ("m13", "always-truncates"),
    ("m14", "progress-goes-backwards"),
    ("m15", "ack-covers-everything"),
    ("m16", "unsorted-indexes"),
    ("m17", "read-quorum-too-small"),
    ("m18", "backs-up-one-by-one"),
    ("m19", "late-sync-vouches"),
    ("m22", "vote-forgotten-on-step-down"),
    ("m23", "refusal-resets-timer"),
    ("m24", "mismatch-is-silence"),
    ("m25", "duplicate-votes-count"),
    ("m26", "candidate-ignores-leader"),
    ("m28", "fixed-election-timeout"),
    ("m30", "pre-vote-hides-generation"),
    ("m31", "pre-vote-raises-generation"),
    ("m32", "deaf-leader-stays"),
    ("m40", "old-snapshot-wins"),
    ("m41", "snapshot-drops-later-entries"),
    ("m42", "snapshot-forgets-generation"),
    ("m44", "snapshot-without-sessions"),
    ("m45", "refuses-before-snapshot"),
    ("m47", "damage-taken-for-torn"),
    ("m62", "repeats-always-succeed"),
    ("m64", "expired-session-reopens"),
    ("m68", "trusts-last-quorum-check"),
];

rules! {
    /// How entries get to disk, and when they count as durable.
    log "log": LogRule {
        /// Write-ahead log: an entry is synced before it counts, and applied after that.
        Ahead,
        /// No log. The accounts are overwritten on disk, one record after the other.
        InPlace,
        /// An entry counts as durable as soon as it is handed to the disk.
        AckBeforeSync,
        /// Recovery applies the log again without knowing which client sent each request.
        ReplayAnonymous,
    }
    /// The servers that accept writes.
    writes "writes": Writes {
        /// Only the leader. The others say who that is.
        LeaderOnly,
        /// Each server appends what it is asked to its own log.
        AnyServer,
    }
    /// How a client reads the latest value.
    reads "reads": Reads {
        /// From the leader, after a round of heartbeats has confirmed that it still leads (Raft
        /// dissertation, section 6.4).
        Confirmed,
        /// From the leader, which does not check whether it still leads.
        Unconfirmed,
        /// From whichever server the client asks.
        AnyServer,
    }
    /// The votes that a server may give.
    votes "votes": Votes {
        /// One per generation, written to disk before it is sent.
        OneDurable,
        /// One to every candidate that asks.
        Many,
        /// One per generation, but a crash erases the vote and the generation.
        ForgottenByCrash,
    }
    /// The log that a candidate needs to get a vote.
    log_check "log-check": LogCheck {
        /// At least as up to date as the voter's: the generation of the last entry decides, then
        /// its index (Raft paper, section 5.4.1).
        GenerationThenIndex,
        /// At least as long as the voter's.
        LengthOnly,
        /// Anything.
        Off,
    }
    /// The reaction to a message about the log from another generation.
    generation "generation": GenerationRule {
        /// A server rejects a lower generation and adopts a higher one.
        Checked,
        /// A server obeys the message in any case, and a leader goes on leading.
        Ignored,
    }
    /// Whether a server asks its peers before it campaigns.
    pre_vote "pre-vote": PreVote {
        /// It campaigns only if a majority would vote for it (Raft dissertation, section 9.6).
        On,
        /// It campaigns at once, as in the Raft paper. This is safe.
        Off,
    }
    /// Whether a leader that reaches no majority steps down. If so, a follower that hears a leader
    /// refuses to vote for anybody else.
    check_quorum "check-quorum": CheckQuorum {
        /// Raft dissertation, section 6.2.
        On,
        /// The leader goes on believing that it leads, as in the Raft paper. This is safe.
        Off,
    }
    /// How many servers must have an entry on disk to commit it.
    quorum "quorum": Quorum {
        /// More than half of all servers.
        Majority,
        /// Any one server. That is usually the leader itself.
        One,
        /// All servers.
        All,
        /// More than half of the servers that have answered recently. Elections use this rule too.
        OfTheLiving,
    }
    /// The entries that a leader may commit.
    commit "commit": Commit {
        /// Entries of its own generation that a quorum has. They commit all entries before them
        /// (Raft paper, section 5.4.2).
        OwnGeneration,
        /// Any entry that a quorum has.
        IndexOnly,
        /// The leader sorts the servers' last indexes in ascending order and takes element n / 2,
        /// which is wrong for an even n.
        NthAscending,
    }
    /// How a follower learns the high-water mark from its leader.
    mark "mark": Mark {
        /// It follows the leader's mark up to the last entry that the two logs are known to share.
        Matched,
        /// It follows the leader's mark up to its own last entry, matching or not.
        Blind,
        /// Nobody waits for the mark: every server, the leader too, applies entries as soon as they
        /// are appended.
        ApplyOnAppend,
        /// The leader never sends its mark.
        NeverTold,
    }
    /// How the leader handles concurrent requests.
    queue "queue": Queue {
        /// In order. All requests that have piled up are appended together.
        Batched,
        /// In order, each one after the previous one is committed.
        OneAtATime,
        /// In order, but the client hears "done" as soon as its request is in the queue.
        AnswerOnEnqueue,
        /// Without a queue. Each request has its own writer, which reads the accounts, decides, and
        /// only then writes.
        ManyWriters,
    }
    /// How a repeated request is recognized.
    dedupe "dedupe": Dedupe {
        /// The answer is saved in the replicated state, and a repeated request gets it again.
        Replicated,
        /// Not at all: it is applied again.
        Off,
        /// Only the leader remembers it.
        LeaderMemory,
        /// Only when it arrives, and not when it is applied.
        AtPropose,
        /// Each client has only its last five answers saved.
        LastFive,
    }
    /// The clock that decides when a session expires.
    expiry "expiry": Expiry {
        /// The time that the leader writes into the log, which is the same for all servers.
        LoggedTime,
        /// Each server's own clock at the moment when it applies an entry.
        LocalClock,
    }
    /// The reaction of a server to an empty disk.
    disk "disk": DiskRule {
        /// It refuses to start, because it may have forgotten a vote or an entry.
        Identity,
        /// It starts as if it were new.
        Amnesia,
    }
    /// How many servers may join or leave at once.
    members "members": MemberRule {
        /// One. The next change waits until the last one is final (Raft dissertation, section 4.1).
        OneByOne,
        /// Any number. The leader does not wait, and does not use joint consensus (Raft paper, section 6),
        /// which would make this safe.
        Several,
    }
    /// When a new leader may let servers join or leave.
    first_change "first-change": FirstChange {
        /// Once an entry of its own generation is final.
        AfterOwnEntry,
        /// At once. So it said in the Raft dissertation, until its author put that right in 2015.
        AtOnce,
    }
    /// Where web servers keep the accounts.
    web_state "web-state": WebState {
        /// Nowhere. They ask the database.
        None,
        /// Each in its own memory.
        InWebServers,
    }
    /// A common mistake in Raft implementations, or a design with a known weakness.
    bug "bug": Bug {
        /// None.
        None,
        /// The leader counts its own copy before it is on disk. Breaks `committed-stays`. Happened
        /// in etcd (#14370).
        LeaderCountsUnsynced,
        /// A new leader writes no entry of its own generation, so older purchases never become
        /// final.
        NoEntryAfterElection,
        /// Every append cuts the log after `prev`, so a late, shorter one removes entries that were
        /// fine. Breaks `committed-stays`. Happened in async-raft (9540c904).
        AlwaysTruncates,
        /// A late acknowledgement makes the leader forget what the follower has; entries are sent
        /// again.
        ProgressGoesBackwards,
        /// An acknowledgement also covers what was sent since.
        AckCoversEverything,
        /// The leader does not sort the indexes before it picks the majority's. Happened in
        /// openraft (#1802).
        UnsortedIndexes,
        /// A read is confirmed by one server too few. Happened in openraft (d60f1e85).
        ReadQuorumTooSmall,
        /// Where logs differ, the leader goes back one entry at a time. Happened in async-raft
        /// (6d53aa12).
        BacksUpOneByOne,
        /// A late sync marks an entry durable that has been replaced since.
        LateSyncVouches,
        /// A server that hears the leader forgets its vote, and may vote again in the same generation.
        /// Breaks `one-leader-per-generation`.
        VoteForgottenOnStepDown,
        /// Refusing a vote or a pre-vote restarts the election timer, so a hopeless candidate keeps the
        /// good ones waiting.
        RefusalResetsTimer,
        /// An append that does not fit the log does not count as a sign of the leader, so needless
        /// elections follow.
        MismatchIsSilence,
        /// A vote that arrives twice counts twice. Breaks `one-leader-per-generation`.
        DuplicateVotesCount,
        /// A candidate hears the winner of its own election and keeps campaigning.
        CandidateIgnoresLeader,
        /// All election timeouts are equal, so all servers campaign at the same moment and split
        /// the vote again and again.
        FixedElectionTimeout,
        /// Answers to a pre-vote do not pass on a newer generation. Left clusters without a leader
        /// in openraft (#1796), canonical/raft (#279) and rabbitmq/ra (#439).
        PreVoteHidesGeneration,
        /// Asking for a pre-vote already raises the generation, so no answer fits.
        PreVoteRaisesGeneration,
        /// A leader whose heartbeats arrive, but which hears no answers, goes on: nobody can
        /// replace it.
        DeafLeaderStays,
        /// A candidate whose timer fires does not campaign again. From the Students' Guide to Raft.
        CandidateCampaignsOnce,
        /// A server answers a vote request of a newer generation before it adopts that generation.
        /// From the Students' Guide to Raft.
        AdoptsGenerationLate,
        /// A heartbeat is answered "success" without the log check, and the leader takes the logs
        /// for equal. Breaks `committed-stays`. From the Students' Guide to Raft.
        HeartbeatVouchesForLog,
        /// A late snapshot sets a server back to an earlier state. Breaks `committed-stays`.
        OldSnapshotWins,
        /// Installing a snapshot also drops the entries after it. Breaks `committed-stays`.
        SnapshotDropsLaterEntries,
        /// The generation of a snapshot's last entry is lost, so nothing fits after it.
        SnapshotForgetsGeneration,
        /// A snapshot keeps money and swords, but not the saved replies. Breaks `same-order`.
        SnapshotWithoutSessions,
        /// An append that starts before the snapshot counts as a conflict. Breaks `serves-again`.
        RefusesBeforeSnapshot,
        /// A damaged record is cut off like a torn one, with everything after it, synced or not.
        DamageTakenForTorn,
        /// A repeated request hears "bought", even if it was refused. Breaks `latest-is-latest`.
        RepeatsAlwaysSucceed,
        /// An expired session starts afresh, so its old requests count as new. Breaks
        /// `at-most-once`.
        ExpiredSessionReopens,
        /// The leader answers a read on the strength of its last quorum check.
        TrustsLastQuorumCheck,
        /// A leader whose disk hangs goes on leading. Its heartbeats need no disk, so nobody replaces
        /// it. Breaks `serves-again`. Happened in hashicorp/raft (#503).
        LeadsWithoutDisk,
        /// A leader that steps down answers "done" to all clients that still wait. Breaks
        /// `done-is-kept`. Happened in redpanda (#3003).
        SaysDoneOnStepDown,
        /// A server counts by a new list of members only once it has applied it. If the last message of
        /// a server that leaves is lost, the other of two waits for it forever. This is etcd's
        /// documented design, and that is its known weakness (etcd #10563, also nebula #4472).
        CountsMembersOnceApplied,
        /// A newcomer gets its vote before it has the log. As long as nobody hears from it, its silence
        /// counts against the others. Happened in redisraft (#125) and logcabin (#244).
        NewcomerVotesAtOnce,
    }
}

/// A rule in share strings, in messages between the programs and in those of host pages.
#[derive(Serialize, Deserialize)]
struct Named {
    pattern: String,
    value: String,
}

impl From<Rule> for Named {
    fn from(rule: Rule) -> Named {
        Named { pattern: rule.pattern().to_string(), value: rule.value().to_string() }
    }
}

impl TryFrom<Named> for Rule {
    type Error = UnknownRule;

    fn try_from(Named { pattern, value }: Named) -> Result<Rule, UnknownRule> {
        match pattern.as_str() {
            // The sender has read it.
            WRITTEN => Ok(Rule::written(&value)),
            _ => Rule::named(&pattern, &value),
        }
    }
}

impl fmt::Display for Rule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.pattern(), self.value())
    }
}

impl FromStr for Rule {
    type Err = UnknownRule;

    fn from_str(text: &str) -> Result<Rule, UnknownRule> {
        let (pattern, value) = text.split_once(':').ok_or(UnknownRule)?;
        if pattern == WRITTEN { Ok(Rule::written(value)) } else { Rule::named(pattern, value) }
    }
}

impl Rule {
    /// Not for written decisions, which have no name.
    pub fn named(pattern: &str, value: &str) -> Result<Rule, UnknownRule> {
        let renamed = FIRST_BUGS.iter().find(|(number, _)| *number == value);
        let value = renamed.map_or(value, |(_, name)| name);
        let found = Rule::ALL.iter().find(|rule| rule.pattern() == pattern && rule.value() == value);
        found.copied().ok_or(UnknownRule)
    }

    /// Decisions that the simulation will read, or has read.
    pub fn written(code: &str) -> Rule {
        Rule::Written(Some(Program::unread(code, &SIGNATURES)))
    }

    /// The same, and it also reads written decisions.
    ///
    /// # Errors
    /// A message for the author.
    pub fn read_from(pattern: &str, value: &str) -> Result<Rule, String> {
        if pattern != WRITTEN {
            return Rule::named(pattern, value).map_err(|UnknownRule| Rule::why_not(pattern, value));
        }
        Rule::read_written(value).map_err(|mistake| mistake.to_string())
    }

    /// # Errors
    /// The first mistake in the code.
    pub fn read_written(code: &str) -> Result<Rule, Mistake> {
        // Whether a file ends with a new line makes no difference.
        let text = code.trim_end();
        let program = (!text.is_empty()).then(|| Program::read(text, &SIGNATURES));
        program.transpose().map(Rule::Written)
    }

    /// Reads the fields `pattern` and `value`.
    ///
    /// # Errors
    /// A message for their author.
    pub fn read(fields: &Fields) -> Result<Rule, String> {
        let (pattern, value) = (fields.get::<String>("pattern")?, fields.get::<String>("value")?);
        Rule::named(&pattern, &value).map_err(|UnknownRule| Rule::why_not(&pattern, &value))
    }

    pub fn fields(self) -> [(&'static str, Option<Plain>); 2] {
        [("pattern", self.pattern()), ("value", self.value())]
            .map(|(name, text)| (name, Some(Plain::Text(text.to_string()))))
    }

    pub fn is_wrong(self) -> bool {
        self != self.right()
    }

    pub fn all_wrong() -> impl Iterator<Item = Rule> {
        Rule::ALL.iter().copied().filter(|rule| rule.is_wrong())
    }

    /// Whether it can change only at the start of a run. Mostly, the data on disk depends on it.
    pub const fn needs_reset(self) -> bool {
        matches!(self, Rule::LogRule(_) | Rule::DiskRule(_) | Rule::WebState(_) | Rule::Written(_))
    }

    /// Says why [`Rule::named`] finds nothing.
    pub fn why_not(pattern: &str, value: &str) -> String {
        let values = Rule::ALL.iter().filter(|rule| rule.pattern() == pattern).map(|rule| rule.value());
        let values: Vec<&str> = values.collect();
        if values.is_empty() {
            let patterns: Vec<&str> = Rules::default().in_force().map(Rule::pattern).collect();
            return format!("there is no pattern {pattern:?}, only {}", patterns.join(", "));
        }
        format!("{pattern} cannot be {value:?}, only {}", values.join(", "))
    }
}

impl Rules {
    /// The wrong rules in force.
    pub fn wrong(&self) -> Vec<Rule> {
        self.in_force().filter(|rule| rule.is_wrong()).collect()
    }

    pub fn has(&self, rule: Rule) -> bool {
        self.in_force().any(|in_force| in_force == rule)
    }
}

impl Extend<Rule> for Rules {
    fn extend<Rules: IntoIterator<Item = Rule>>(&mut self, rules: Rules) {
        rules.into_iter().for_each(|rule| self.set(rule));
    }
}

impl FromIterator<Rule> for Rules {
    /// All other patterns have their right value.
    fn from_iter<Iter: IntoIterator<Item = Rule>>(rules: Iter) -> Rules {
        let mut all = Rules::default();
        all.extend(rules);
        all
    }
}

impl From<Rule> for Rules {
    fn from(rule: Rule) -> Rules {
        [rule].into_iter().collect()
    }
}

impl From<Vec<Rule>> for Rules {
    fn from(wrong: Vec<Rule>) -> Rules {
        wrong.into_iter().collect()
    }
}

impl From<Rules> for Vec<Rule> {
    fn from(rules: Rules) -> Vec<Rule> {
        rules.wrong()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_rule_can_be_named_and_put_in_force() {
        for rule in Rule::ALL.iter().copied() {
            assert_eq!(rule.to_string().parse(), Ok(rule));
            let rules = Rules::from(rule);
            assert!(rules.has(rule));
            assert_eq!(rules.wrong(), if rule.is_wrong() { vec![rule] } else { vec![] });
        }
        assert_eq!(Rules::default().wrong(), []);
        for (number, name) in FIRST_BUGS {
            assert_eq!(Rule::named("bug", number).map(Rule::value), Ok(name));
        }
        for text in ["dedupe:perhaps", "luck:on", "dedupe", "off"] {
            assert_eq!(text.parse::<Rule>(), Err(UnknownRule), "{text}");
        }
    }
}
