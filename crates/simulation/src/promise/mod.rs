//! Promises: the invariants of the whole system, checked from outside the servers after every event.
//!
//! A checker sees each event ([`TraceEvent`]) and the state of the servers. It calls none of their
//! decisions, because a mistake in a decision would then excuse itself. Once broken, a promise stays broken
//! and keeps the clause and the time of its first violation.
//!
//! Each checker records facts as they happen, such as which server led and which entries were committed.
//! It never derives them from the logs later, because a wrong log is exactly the kind of bug that it is
//! looking for.

mod at_most_once;
mod availability;
mod commit_history;
mod committed_stays;
mod done_is_kept;
#[cfg(test)]
mod fixture;
mod latest_is_latest;
mod leader_appends_only;
mod lease_is_exclusive;
mod logs_match;
mod money_and_goods;
mod one_leader_per_term;
mod queue_is_bounded;
mod same_accounts;
mod same_order;
mod servers_keep_committed;
mod serves_again;
pub mod trade_outcome;

use crate::sim::{Detail, Sim, TraceEvent};
use model::clause::Clause;
use model::ids::{EntryId, ServerId};
use model::promise::{NotChecked, PromiseId};
use model::time::Time;

use at_most_once::AtMostOnce;
pub use availability::{can_make_progress, excuse, is_majority, members_in_log};
use committed_stays::CommittedStays;
use done_is_kept::DoneIsKept;
pub use done_is_kept::{has_entry_or_request, has_request, retains_entry};
use latest_is_latest::LatestIsLatest;
use leader_appends_only::LeaderAppendsOnly;
use lease_is_exclusive::LeaseIsExclusive;
use logs_match::LogsMatch;
use money_and_goods::MoneyAndGoods;
use one_leader_per_term::OneLeaderPerTerm;
use queue_is_bounded::QueueIsBounded;
use same_accounts::SameAccounts;
use same_order::SameOrder;
use servers_keep_committed::ServersKeepCommitted;
use serves_again::ServesAgain;
pub use serves_again::{nothing_waits, serving};
pub use trade_outcome::trade_outcome;

fn ensure(holds: bool, otherwise: Clause) -> Result<(), Clause> {
    if holds { Ok(()) } else { Err(otherwise) }
}

/// Whether a running server holds an entry, in its log or covered by its snapshot.
fn holds(sim: &Sim, server: ServerId, entry: EntryId) -> bool {
    let log = sim.node(server).map(|node| node.log());
    log.is_some_and(|log| entry.index <= log.start().index || log.holds(entry))
}

/// Checks one promise. `see` and `after` return the clause that has failed, if any.
trait Check {
    /// Called for each detail of an event, in order.
    fn see(&mut self, _sim: &Sim, _detail: &Detail) -> Result<(), Clause> {
        Ok(())
    }

    /// Called once after all details of an event.
    fn after(&mut self, _sim: &Sim, _event: &TraceEvent) -> Result<(), Clause> {
        Ok(())
    }

    /// Whether a liveness promise is currently pending, neither fulfilled nor broken.
    fn is_waiting(&self) -> bool {
        false
    }

    /// Why this check could not notice a violation now, if that is so.
    fn excuse(&self, _sim: &Sim) -> Option<NotChecked> {
        None
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    Kept,
    /// A liveness promise is pending, for example while the cluster has no leader.
    Waiting,
    /// The promise first broke at this time. It stays broken.
    Broken(Time),
}

/// A check, and how and when its promise first broke.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct TrackedCheck<C> {
    check: C,
    violation: Option<(Clause, Time)>,
}

impl<C: Check> TrackedCheck<C> {
    fn see(&mut self, sim: &Sim, event: &TraceEvent) {
        for detail in &event.details {
            if let Err(clause) = self.check.see(sim, detail) {
                self.violation.get_or_insert((clause, event.at));
            }
        }
        if let Err(clause) = self.check.after(sim, event) {
            self.violation.get_or_insert((clause, event.at));
        }
    }

    fn verdict(&self) -> Verdict {
        match self.violation {
            Some((_, at)) => Verdict::Broken(at),
            None if self.check.is_waiting() => Verdict::Waiting,
            None => Verdict::Kept,
        }
    }
}

macro_rules! promises {
    ($($field:ident: $check:ident,)*) => {
        /// All promises, and whether they have been kept so far.
        #[derive(Clone, Debug, Default, PartialEq, Eq)]
        pub struct Promises {
            $($field: TrackedCheck<$check>,)*
        }

        impl Promises {
            /// Checks all promises. Call this after every event, while `sim` is in the state
            /// that the event has led to.
            pub fn see(&mut self, sim: &Sim, event: &TraceEvent) {
                $(self.$field.see(sim, event);)*
                self.latest_is_latest.check.has_several_logs = self.same_order.violation.is_some();
            }

            pub fn is_any_broken(&self) -> bool {
                $(self.$field.violation.is_some())||*
            }

            pub fn verdicts(&self) -> Vec<(PromiseId, Verdict)> {
                vec![$((PromiseId::$check, self.$field.verdict()),)*]
            }

            /// Why a promise has no verdict now. `None` if it is being checked, or is broken.
            pub fn not_checked(&self, sim: &Sim, promise: PromiseId) -> Option<NotChecked> {
                match promise {
                    $(PromiseId::$check if self.$field.violation.is_none() => self.$field.check.excuse(sim),)*
                    _ => None,
                }
            }

            fn violation(&self, promise: PromiseId) -> Option<(Clause, Time)> {
                match promise {
                    $(PromiseId::$check => self.$field.violation,)*
                    PromiseId::WaitsLonger
                    | PromiseId::OneVotePerTerm
                    | PromiseId::CommitIndexNeverFalls
                    | PromiseId::OldLeadersAreRefused
                    | PromiseId::RestartsForgetNothing
                    | PromiseId::MajorityHasCommitted => None,
                }
            }
        }
    };
}

promises! {
    one_leader_per_term: OneLeaderPerTerm,
    leader_appends_only: LeaderAppendsOnly,
    logs_match: LogsMatch,
    committed_stays: CommittedStays,
    same_order: SameOrder,
    done_is_kept: DoneIsKept,
    at_most_once: AtMostOnce,
    money_and_goods: MoneyAndGoods,
    same_accounts: SameAccounts,
    latest_is_latest: LatestIsLatest,
    serves_again: ServesAgain,
    servers_keep_committed: ServersKeepCommitted,
    lease_is_exclusive: LeaseIsExclusive,
    queue_is_bounded: QueueIsBounded,
}

impl Promises {
    /// When the promise first broke, if it did.
    pub fn broken_at(&self, promise: PromiseId) -> Option<Time> {
        self.violation(promise).map(|(_, at)| at)
    }

    /// How the promise first broke, if it did.
    pub fn failed_clause(&self, promise: PromiseId) -> Option<Clause> {
        self.violation(promise).map(|(clause, _)| clause)
    }

    /// The broken promises, each with the time at which it first broke.
    pub fn broken(&self) -> impl Iterator<Item = (PromiseId, Time)> {
        self.verdicts().into_iter().filter_map(|(name, verdict)| match verdict {
            Verdict::Broken(at) => Some((name, at)),
            Verdict::Kept | Verdict::Waiting => None,
        })
    }
}
