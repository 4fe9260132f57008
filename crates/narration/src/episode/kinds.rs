//! The kinds of fact that each lesson is about. Few kinds keep a list short.

use model::frame::EventKind::{self, *};
use model::frame::Fact;
use model::lesson::LessonId;
use model::wire::Part;

/// The kind under which a fact is listed. It is usually that of the event's line.
pub(super) fn of_fact(fact: &Fact, of_line: EventKind) -> EventKind {
    match fact {
        Fact::Copies { .. } | Fact::SendsInTerm { .. } => Appends,
        Fact::Commits { .. } | Fact::ChargesAgain { .. } | Fact::ChargesAsNew { .. } => Commits,
        Fact::LosesReply { .. } => Drop,
        Fact::FindsInCache { .. } | Fact::AnswersRetry { .. } => AnswersFromCache,
        Fact::KnowsOrder { .. } => KnowsRequest,
        Fact::CatchesUp { .. } => CatchesUp,
        Fact::Deletes { .. } | Fact::ArrivesLate { .. } => Truncates,
        Fact::FollowersApply { .. } => Applies,
        Fact::AccountChanges { .. } => Learns,
        Fact::Campaigns { .. } | Fact::SplitVote => Campaigns,
        Fact::RefusesOldTerm { .. } => RejectsOldTerm,
        Fact::Detour { .. } => Redirects,
        _ => of_line,
    }
}

/// A counterexample also tells each of its actions.
pub(super) const OF_COUNTEREXAMPLE: &[EventKind] =
    &[Appends, Commits, Learns, TriesAgain, AnswersFromCache, GivesUp, Sees, Leads, Truncates];

#[rustfmt::skip]
pub(super) fn of_lesson(lesson: LessonId, part: Part) -> &'static [EventKind] {
    match lesson {
        LessonId::SingleServer | LessonId::StatelessWebServers => &[],
        LessonId::WriteAheadLog => &[Complete, Recovers, Crash, Start, Applies, OverwritesInPlace, Learns, Buy],
        LessonId::LeaderAndFollowers => &[Learns, Redirects, Buy, Sees],
        LessonId::Heartbeat => &[Leads, Votes, RefusesVote, Campaigns, Crash],
        LessonId::GenerationClock => &[RejectsOldTerm, StepsDown, Learns, HealAll, Appends, Truncates],
        LessonId::MajorityQuorum => &[Leads, RefusesVote, Commits, Crash, GivesUp, Learns],
        LessonId::HighWaterMark => &[Leads, Commits, LearnsCommitIndex, Partition, Crash, Sees],
        LessonId::UpdateQueue if part == Part::SecondGame => &[Learns, Burst, Crash, Leads],
        LessonId::UpdateQueue => &[Learns, DecidesBeforeWriting, Queues, Buy],
        LessonId::IdempotentReceiver => &[AnswersFromCache, Commits, Leads, Crash, Drop, Applies, Retry, TriesAgain, Redirects],
        LessonId::Boss => &[Leads, Truncates, Votes, Learns, RefusesVote, Restart, Crash],
        LessonId::NewMachines => &[GivesUp, Crash, SwitchedOff, ChangesMembers, Leads],
        LessonId::StaleReads => &[Sees, ConfirmsLead, ClockRate, Learns, ViewStock, Leads, Partition],
        LessonId::Cloudflare2020 => &[StepsDown, RefusesVote, StartsPreVote, Learns, GivesUp, Campaigns, Heal, Cut],
        LessonId::GitHub2018 => &[Learns, Truncates, StepsDown, Leads, HealAll, Partition],
        LessonId::Zeebe5356 => &[Votes, RefusesVote, Leads, Campaigns, Learns, Cut],
        LessonId::KafkaKip101 => &[Truncates, Leads, Learns, RefusesVote, Partition, HealAll],
        LessonId::Etcd35 => &[Sees, OverwritesInPlace, Crash, Commits, Restart, Buy],
        LessonId::MongoDbW1 => &[Truncates, Learns, Commits, Appends, Leads, HealAll, Partition],
        LessonId::RobustIrc2022 => &[StepsDown, GivesUp, SlowDisk, Leads, KnowsRequest, Learns, Buy],
        LessonId::NuRaft185 => &[RefusesToStart, Damage, Truncates, Leads, Learns, Restart, Crash, Partition, HealAll],
        LessonId::Raft2015 => &[RemoveServer, Truncates, Commits, Leads, ChangesMembers],
    }
}
