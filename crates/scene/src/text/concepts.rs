//! The standard names of Raft's concepts, and the sections that describe them. The rulebook, the invariants,
//! the editor's tasks and the glossary all take their names and sections from here.

use model::decisions::Decision;
use model::frame::{Document, Section};
use model::promise::PromiseId;
use model::words::Words;

use super::explanation::{Source, source};

macro_rules! concepts {
    ($($variant:ident $id:literal $(in $document:ident $numbers:literal)?,)*) => {
        /// An entry of the glossary.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Concept {
            $($variant,)*
        }

        impl Concept {
            pub const ALL: &[Concept] = &[$(Concept::$variant,)*];

            /// The suffix of its text keys, and its URL fragment in the glossary.
            pub const fn id(self) -> &'static str {
                match self {
                    $(Concept::$variant => $id,)*
                }
            }

            fn section(self) -> Option<Section> {
                let sections: &[(Document, &str)] = match self {
                    $(Concept::$variant => &[$((Document::$document, $numbers))?],)*
                };
                sections.first().map(|&(document, numbers)| Section { document, numbers: numbers.to_string() })
            }
        }
    };
}

concepts! {
    Consensus "consensus" in Paper "§2",
    Paxos "paxos" in Paper "§3",
    StateMachine "state-machine" in Paper "§2",
    Leader "leader" in Paper "§5.1",
    Follower "follower" in Paper "§5.1",
    Term "generation" in Paper "§5.1",
    Majority "majority" in Paper "§2",
    Quorum "quorum",
    Election "election" in Paper "§5.2",
    Heartbeat "heartbeat" in Paper "§5.2",
    ElectionTimeout "election-timeout" in Paper "§5.2",
    Candidate "candidate" in Paper "§5.2",
    RequestVote "request-vote" in Paper "§5.2",
    Vote "vote" in Paper "§5.2",
    SplitVote "split-vote" in Paper "§5.2",
    ElectionRestriction "election-restriction" in Paper "§5.4.1",
    PreVote "pre-vote" in Dissertation "§9.6",
    CheckQuorum "check-quorum" in Dissertation "§6.2",
    LeadershipTransfer "leadership-transfer" in Dissertation "§3.10",
    Log "log" in Paper "§5.3",
    Entry "entry" in Paper "§5.3",
    LogReplication "log-replication" in Paper "§5.3",
    AppendEntries "append-entries" in Paper "§5.3",
    ConsistencyCheck "consistency-check" in Paper "§5.3",
    Acknowledgement "acknowledgement" in Paper "§5.3",
    MatchIndex "match-index" in Paper "§5.3",
    Committed "committed" in Paper "§5.3",
    HighWaterMark "high-water-mark" in Paper "§5.3",
    CommitRule "commit-rule" in Paper "§5.4.2",
    NoOp "no-op" in Paper "§8",
    Snapshot "snapshot" in Paper "§7",
    MembershipChange "membership-change" in Dissertation "§4.1",
    JointConsensus "joint-consensus" in Paper "§6",
    FailureModel "failure-model" in Paper "§2",
    Crash "crash" in Paper "§5.5",
    TimeOut "time-out",
    Partition "partition",
    SplitBrain "split-brain",
    WriteAheadLog "write-ahead-log" in Dissertation "§3.8",
    Durable "durable" in Dissertation "§3.8",
    Sync "sync",
    Record "record",
    Client "client" in Paper "§8",
    Idempotent "idempotent",
    ReplyCache "reply-cache" in Paper "§8",
    Session "session" in Dissertation "§6.3",
    Linearizability "linearizability" in Paper "§8",
    StaleRead "stale-read" in Paper "§8",
    ReadIndex "read-index" in Dissertation "§6.4",
    Lease "lease" in Dissertation "§6.4.1",
    ClockDrift "clock-drift" in Dissertation "§6.4.1",
    Safety "safety" in Paper "§5.4",
    Liveness "liveness" in Paper "§5.6",
    Invariant "invariant",
    Availability "availability" in Paper "§5.6",
    Durability "durability" in Paper "§5.3",
    AtMostOnce "at-most-once" in Paper "§8",
    ReplicaConsistency "replica-consistency" in Paper "§2",
    ApplicationInvariant "application-invariant",
    ElectionSafety "election-safety" in Paper "§5.2",
    LeaderAppendOnly "leader-append-only" in Paper "§5.3",
    LogMatching "log-matching" in Paper "§5.3",
    LeaderCompleteness "leader-completeness" in Paper "§5.4",
    StateMachineSafety "state-machine-safety" in Paper "§5.4.3",
    Latency "latency",
    Percentile "percentile",
    Throughput "throughput",
    Load "load",
    Queue "queue",
    Bottleneck "bottleneck",
    Stateless "stateless",
    UpdateQueue "update-queue",
    Batching "batching" in Dissertation "§10.2.2",
}

impl Concept {
    /// The concept that a task of the editor implements.
    pub const fn of_decision(decision: Decision) -> Concept {
        match decision {
            Decision::IsMajority => Concept::Majority,
            Decision::Confirmed => Concept::WriteAheadLog,
            Decision::OnRequest => Concept::UpdateQueue,
            Decision::AlreadyDone => Concept::ReplyCache,
            Decision::MayBuy => Concept::StateMachine,
            Decision::ElectionTimeout => Concept::ElectionTimeout,
            Decision::OnMessage => Concept::Term,
            Decision::GrantsVote => Concept::ElectionRestriction,
            Decision::Fits => Concept::ConsistencyCheck,
            Decision::FollowerCommit => Concept::HighWaterMark,
            Decision::Committed => Concept::Committed,
            Decision::MayCommit => Concept::CommitRule,
        }
    }

    /// The property that a promise checks.
    pub const fn of_promise(promise: PromiseId) -> Concept {
        match promise {
            PromiseId::OneLeaderPerTerm => Concept::ElectionSafety,
            PromiseId::LeaderAppendsOnly => Concept::LeaderAppendOnly,
            PromiseId::LogsMatch => Concept::LogMatching,
            PromiseId::CommittedStays => Concept::LeaderCompleteness,
            PromiseId::SameOrder => Concept::StateMachineSafety,
            PromiseId::DoneIsKept => Concept::Durability,
            PromiseId::AtMostOnce => Concept::AtMostOnce,
            PromiseId::MoneyAndGoods => Concept::ApplicationInvariant,
            PromiseId::SameAccounts => Concept::ReplicaConsistency,
            PromiseId::LatestIsLatest => Concept::Linearizability,
            PromiseId::ServesAgain => Concept::Availability,
            PromiseId::ServersKeepCommitted => Concept::LogReplication,
            PromiseId::LeaseIsExclusive => Concept::Lease,
            PromiseId::QueueIsBounded => Concept::UpdateQueue,
            PromiseId::OneVotePerTerm => Concept::Vote,
            PromiseId::CommitIndexNeverFalls => Concept::HighWaterMark,
            PromiseId::OldLeadersAreRefused => Concept::Term,
            PromiseId::RestartsForgetNothing => Concept::Durable,
            PromiseId::MajorityHasCommitted => Concept::Committed,
            PromiseId::WaitsLonger => Concept::Latency,
        }
    }

    /// The text key of its name.
    pub fn key(self) -> String {
        format!("concept.{}", self.id())
    }

    pub fn name(self, words: &Words) -> String {
        words.text(&self.key()).to_string()
    }

    /// The link to its section. `None` for general concepts that neither the paper nor the dissertation
    /// defines.
    pub fn source(self, words: &Words) -> Option<Source> {
        self.section().map(|section| source(&section, words))
    }

    /// The name and the section as plain text, such as "Election restriction (Raft paper §5.4.1)".
    pub fn label(self, words: &Words) -> String {
        let section = self.source(words).map(|source| format!(" ({})", source.label));
        self.name(words) + &section.unwrap_or_default()
    }
}
