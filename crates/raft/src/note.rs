//! Notes: reports of what a server decided, and why. They have no effect on the protocol. The event
//! list, the explanations, the promise checkers and the test scripts read them.

use model::check::Check;
use model::ids::{ClientId, EntryId, Index, ReadNumber, RequestNumber, ServerId, Term};
use model::shop::ReadTarget;
use model::time::Span;

use super::members::{Change, Members};
use super::write_ahead_log::Entry;
use crate::shop::Outcome;

/// A decision of one server. In the comments below, "it" is that server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// Its election timer has fired, and it tries to become leader.
    TimesOut {
        /// The votes that it had, if it was a candidate already.
        votes: Option<u8>,
        servers: u8,
    },
    /// Its election timeout passed without a message from a leader. It asks its peers whether they would
    /// vote for it.
    StartsPreVote,
    /// It starts a new term and asks for votes.
    Campaigns { term: Term },
    /// It votes for a candidate. The vote is on its way to the disk.
    Votes {
        candidate: ServerId,
        /// Its vote in this term before the request.
        earlier: Option<ServerId>,
        /// The last entries of its own log and of the candidate's.
        mine: EntryId,
        theirs: EntryId,
        /// The leader has told the candidate to take over.
        is_transfer: bool,
    },
    /// It answers a pre-vote with yes.
    WouldVote {
        candidate: ServerId,
        /// The last entries of its own log and of the candidate's.
        mine: EntryId,
        theirs: EntryId,
    },
    /// It refuses a vote or a pre-vote.
    RefusesVote {
        candidate: ServerId,
        why: VoteRefusal,
        /// The term of the request.
        asked: Term,
        is_pre_vote: bool,
    },
    /// It counts a vote or a pre-vote for itself.
    CountsVote {
        from: ServerId,
        /// All votes so far, its own included.
        votes: u8,
        needed: u8,
        servers: u8,
        is_pre_vote: bool,
    },
    /// It has won the election.
    Leads {
        term: Term,
        /// The number of votes that it won with.
        votes: u8,
    },
    /// It was leader or candidate, and becomes a follower.
    StepsDown { why: StepDown },
    /// As leader, it fails the quorum check.
    MissesQuorum {
        /// The members that have answered since the last check, itself included.
        reached: u8,
        servers: u8,
    },
    /// As leader, it falls silent, because no majority acknowledges its entries.
    MakesWay {
        /// The members that have acknowledged them in time, itself included.
        working: u8,
        servers: u8,
    },
    /// It has heard of a newer term and joins it.
    AdoptsTerm { from: ServerId, term: Term },
    /// It rejects a message from an older term, and answers with its own.
    RejectsOldTerm { from: ServerId, theirs: Term, mine: Term },
    /// It acts on a message from another term. Only a wrong rule lets that happen.
    IgnoresTerm { from: ServerId, theirs: Term },
    /// An append has passed the consistency check, and it acknowledges the log up to `upto`.
    AcceptsAppend {
        leader: ServerId,
        prev: EntryId,
        found: Found,
        upto: Index,
        /// The acknowledgement waits for the disk.
        waits: bool,
    },
    /// The leader has an entry of this term where its own log has another one.
    FindsConflict { term: Term },
    /// It appends entries to its log. They are on their way to the disk.
    Appends { first: Index, last: Index },
    /// It removes entries from the end of its log.
    Truncates {
        /// The first removed entry, by index and term: another entry will take its place.
        from: EntryId,
        /// The last removed entry.
        to: Index,
        /// The term of the leader whose entries replace them.
        term: Term,
        /// They conflict with the leader's. Only a wrong rule removes other entries.
        is_conflict: bool,
    },
    /// It lacks the entry that an append should follow.
    RefusesAppend { leader: ServerId, prev: EntryId, found: Found },
    /// It lacks an entry that it had acknowledged. Only a wrong rule lets that happen.
    MissesEntry { entry: EntryId },
    /// As leader, it learns that a follower has the same log up to an entry.
    Matched {
        follower: ServerId,
        upto: Index,
        /// How many servers have that entry on disk, as far as the leader knows.
        holders: u8,
        /// The follower's match index before and after the acknowledgement.
        before: Index,
        matched: Index,
    },
    /// As leader, it lowers a follower's next index, because the follower lacks the entry at `refused`.
    GoesBack { follower: ServerId, refused: Index, hint: EntryId, from: Index, to: Index },
    /// As leader, it ignores the refusal of an earlier append.
    IgnoresRefusal { follower: ServerId, refused: Index },
    /// As leader, it has waited too long for an acknowledgement and sends the append again.
    SendsAgain { follower: ServerId },
    /// As leader, it finds that it may commit an entry.
    CountsCopies {
        entry: EntryId,
        /// The members that are known to have the entry on disk.
        holders: Members,
        servers: u8,
    },
    /// As follower, it finds that the leader's commit index lets it raise its own.
    LearnsCommitIndex {
        leaders: Index,
        /// Both logs are known to agree up to here.
        agree_upto: Index,
    },
    /// Its commit index rises: all entries up to `commit_index` are committed.
    CommitIndexRises {
        commit_index: Index,
        /// It made that decision itself, as leader. Otherwise the leader told it.
        decided: bool,
        /// How many servers are known to have the entry at `commit_index` on disk. Only a leader knows.
        holders: u8,
    },
    /// It treats its own entry as committed without replicating it first (`writes=any-server` only).
    CommitsAlone { upto: Index },
    /// It applies an entry.
    Applies {
        entry: Entry,
        /// `None` if the entry holds no request, or if the request has expired or was abandoned.
        outcome: Option<Outcome>,
        /// The request had been applied before. It gets the saved reply, and nothing changes.
        duplicate: bool,
    },
    /// It answers a repeated request with the saved reply, without appending it again.
    AnswersFromCache { client: ClientId, number: RequestNumber },
    /// It does not append a repeated request, because the first copy is still on its way.
    KnowsRequest { client: ClientId, number: RequestNumber },
    /// It rejects a request, because the queue is full.
    QueueFull { client: ClientId, number: RequestNumber },
    /// It puts a request into the update queue.
    Queues {
        client: ClientId,
        number: RequestNumber,
        /// The length of the queue, this request included.
        waiting: u32,
    },
    /// It decides a request before it appends it (`queue=many-writers` only).
    DecidesBeforeWriting { client: ClientId, number: RequestNumber, outcome: Outcome },
    /// It rejects a request permanently, because the client's session has expired.
    RefusesExpired { client: ClientId, number: RequestNumber },
    /// It rejects a request, because the client has already received the reply or given up on it.
    RefusesGivenUp { client: ClientId, number: RequestNumber },
    /// It closes the session of a client that has been idle for too long.
    SessionExpires { client: ClientId },
    /// As leader, it has to confirm that it still leads before it answers a read.
    ConfirmsLead { client: ClientId, number: ReadNumber },
    /// As leader, it has enough answers to a round of heartbeats to serve a read.
    ConfirmsRead {
        /// The members that have answered, itself included.
        answers: u8,
        servers: u8,
    },
    /// It answers a read.
    Shows {
        client: ClientId,
        number: ReadNumber,
        /// The last entry that it had applied.
        as_of: Index,
        /// It claims that this is the latest value. Otherwise the value may be old.
        latest: bool,
        target: ReadTarget,
    },
    /// It has started and read its disk.
    Recovers {
        /// The last entry that the snapshot covers.
        snapshot: Index,
        /// The last entry of the log.
        last: Index,
    },
    /// It drops a record that was torn by the crash.
    CutsTornRecord { index: Index },
    /// It must not start with the disk that it found.
    RefusesToStart { why: StartRefusal },
    /// It replaces a prefix of its log with a snapshot.
    TakesSnapshot {
        /// The last entry that the snapshot covers.
        upto: EntryId,
        /// The stable hash of the snapshot.
        state: u64,
    },
    /// As leader, it sends a snapshot, because the follower lacks entries that are no longer in the
    /// leader's log.
    SendsSnapshot {
        follower: ServerId,
        upto: Index,
        /// The next entry that the follower needs.
        needed: Index,
    },
    /// It replaces its own state with the leader's snapshot.
    InstallsSnapshot {
        /// The last entry that the snapshot covers.
        upto: EntryId,
        /// The stable hash of the snapshot.
        state: u64,
    },
    /// It ignores a snapshot that is older than its own state.
    IgnoresSnapshot { upto: EntryId },
    /// It stays leader although it has heard from another leader (`generation=ignored` only).
    IgnoresRival { from: ServerId },
    /// It has overwritten accounts on disk (`log=in-place` only).
    OverwritesInPlace {
        client: ClientId,
        number: RequestNumber,
        /// 1: the customer's money. 2: everything else.
        step: u8,
    },
    /// As leader, it begins to send the log to a server that wants to join.
    CatchesUp { newcomer: ServerId },
    /// As leader, it appends a membership change.
    ChangesMembers {
        change: Change,
        /// The number of members after the change.
        members: u8,
    },
    /// It refuses a membership change.
    RefusesChange { why: ChangeRefusal },
    /// It is not the leader, and redirects the client to the leader if it knows one.
    Redirects { client: ClientId, leader: Option<ServerId> },
    /// As leader, it tells the target of a leadership transfer to start an election.
    SendsTimeoutNow { target: ServerId },
    /// As leader, it gives up a leadership transfer that has taken an election timeout.
    AbortsTransfer { target: ServerId },
    /// As leader, it may answer a read at once, because it holds a lease.
    UsesLease {
        /// The time left, by its own clock.
        left: Span,
    },
    /// Its election timer has fired early. It does not campaign, because a leader may still hold a lease.
    DefersElection,
    /// Because of a wrong rule, it skips a check on the way to another decision.
    Skips(Check),
}

/// The content of a follower's log at the index that an append follows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Found {
    /// An entry of this term.
    Entry(Term),
    /// A snapshot has replaced the entry.
    InSnapshot,
    /// The log ends before that index.
    Nothing,
}

/// Why a server refuses a membership change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ChangeRefusal {
    NoLeader,
    /// The previous change is not committed yet.
    AnotherChange,
    /// No entry of this leader's own term is committed yet.
    NothingCommittedYet,
    /// The last member cannot be removed.
    LastMember,
    /// A leadership transfer is in progress.
    Transfer,
}

/// Why a server must not start.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum StartRefusal {
    /// It cannot read a record that had been synced, so it may have lost an entry that it once
    /// acknowledged.
    Damaged { index: Index },
    /// Its disk is empty. It may have voted or acknowledged entries, and forgotten it.
    NoIdentity,
}

/// Why a server refuses its vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum VoteRefusal {
    /// The candidate is in an older term.
    OldTerm,
    /// The server has voted for another candidate in this term.
    VotedFor(ServerId),
    /// The candidate's log is less up to date than the server's. These are their last entries.
    LogBehind { mine: EntryId, theirs: EntryId },
    /// The server leads, or has heard from a leader within the shortest election timeout.
    LeaderAlive,
    /// A leader may still hold a lease that depends on this server.
    Lease,
}

/// Why a leader or candidate becomes a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum StepDown {
    /// A newer term has begun.
    NewerTerm,
    /// Another server has won the election in this term.
    AnotherLeads(ServerId),
    /// The leader has not heard from a majority for an election timeout.
    NoMajority,
    /// The leader's disk has completed no write for an election timeout.
    DiskHangs,
    /// It has left the cluster, or has not joined it yet.
    Left,
}
