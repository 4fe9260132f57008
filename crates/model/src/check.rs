//! The requirements of Raft that a wrong rule makes a server skip.

use strum::IntoStaticStr;

/// The variant names are the keys of `explain.skipped` in `locales/en/explanations.toml`, which says what
/// each one requires.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Check {
    AdoptFirst,
    CatchUpFirst,
    CheckIdentity,
    CheckOnApply,
    CommitFirst,
    CountOnce,
    ForgetRemoved,
    KeepRest,
    KeepTimer,
    KeepVote,
    LeaderContact,
    LogCheck,
    LogFirst,
    LoggedTime,
    LogsAgree,
    LookInCache,
    MembersAtOnce,
    NewerSnapshot,
    NoEarlyReply,
    NoOp,
    OneChange,
    OneVote,
    OnlyConfirmed,
    OnlyUnsynced,
    OwnEntryFirst,
    OwnTerm,
    PreVoteKeepsTerm,
    RandomTimeout,
    RememberExpiry,
    ReplicatedCache,
    SameReply,
    SnapshotCache,
    SnapshotTerm,
    SyncFirst,
    VoteOnDisk,
}
