//! The ways in which a promise can break. A verdict is worded from its clause, because one sentence cannot be true of
//! all violations of a promise: an overdrawn account breaks `money-and-goods` although the totals add up.

use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantNames};

use crate::promise::PromiseId;

/// The clause of a promise that has failed. Those of one promise are ordered with the worst first.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, IntoStaticStr, VariantNames,
)]
#[strum(serialize_all = "kebab-case")]
pub enum Clause {
    /// The promise has only one clause, or is checked in a recording, whose findings have their own texts.
    Whole(PromiseId),

    /// Two entries have the same index and term, but different contents.
    ContentsDiffer,
    /// The same entry follows different entries in two logs.
    PrefixesDiffer,

    LeaderLacksEntry,
    /// Two different entries were committed at one index.
    IndexCommittedTwice,

    /// Two different entries were applied at one index.
    EntriesDiffer,
    /// One entry was applied with two different results.
    ResultsDiffer,
    SnapshotsDiffer,

    PurchaseLost,
    SaleLost,
    /// An order was answered before it was applied, and then had another result.
    ReplyContradicted,
    /// The entry of a refused order is lost.
    RefusalLost,

    AppliedTwice,
    /// An order was refused, and a copy of it succeeded.
    AppliedAfterRefusal,
    /// A running server applied the same index again.
    IndexReapplied,

    TotalsChanged,
    Overdrawn,
    /// The shop or a customer has a negative number of items.
    Oversold,

    WronglyConfirmed,
    WronglyRefused,
    WrongReason,
    ExpiredButApplied,
    /// An order was applied before something that a customer had seen when it was sent.
    OutOfOrder,
    /// A read shows a value that had been replaced when it began.
    StaleRead,
    /// A read shows another value than the log gives at its index.
    WrongRead,
    /// A read comes from an outdated state, but its own value need not have changed since.
    OutdatedCopy,

    NothingCommitted,
    /// The shop refuses orders without cause. It may still commit entries.
    OrdersRefused,

    /// An order that was never applied was taken for a duplicate.
    OrderDropped,
    /// A server has answered an order without a result, for example with "busy".
    OrderTurnedAway,
    LateReply,
    /// A read of one server's copy shows an older balance than under the correct rules.
    OldBalance,
}

impl Clause {
    pub const fn promise(self) -> PromiseId {
        use Clause::*;
        match self {
            Whole(promise) => promise,
            ContentsDiffer | PrefixesDiffer => PromiseId::LogsMatch,
            LeaderLacksEntry | IndexCommittedTwice => PromiseId::CommittedStays,
            EntriesDiffer | ResultsDiffer | SnapshotsDiffer => PromiseId::SameOrder,
            PurchaseLost | SaleLost | ReplyContradicted | RefusalLost => PromiseId::DoneIsKept,
            AppliedTwice | AppliedAfterRefusal | IndexReapplied => PromiseId::AtMostOnce,
            TotalsChanged | Overdrawn | Oversold => PromiseId::MoneyAndGoods,
            WronglyConfirmed | WronglyRefused | WrongReason | ExpiredButApplied | OutOfOrder | StaleRead
            | WrongRead | OutdatedCopy => PromiseId::LatestIsLatest,
            NothingCommitted | OrdersRefused => PromiseId::ServesAgain,
            OrderDropped | OrderTurnedAway | LateReply | OldBalance => PromiseId::WaitsLonger,
        }
    }

    /// The last part of its text keys, as in `violation.overdrawn`.
    pub fn name(self) -> &'static str {
        match self {
            Clause::Whole(promise) => promise.into_str(),
            clause => clause.into(),
        }
    }
}
