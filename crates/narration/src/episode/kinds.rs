//! The kinds under which facts are listed.

use model::frame::EventKind::{self, *};
use model::frame::Fact;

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
