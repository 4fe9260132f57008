//! The schedule of a hunt: all numbers of runs at which it changes its behavior, in ascending order.

use std::ops::Range;

use model::promise::{PromiseId, PromiseKind};
use model::rules::Rules;

/// Most bugs show with simple moves. Member changes and other elaborate moves take longer to play and make
/// counterexamples harder to follow, so the first runs of a search have none.
pub(crate) const RUNS_BEFORE_ELABORATE_MOVES: u32 = 200;

/// After the first violation, the hunt plays at least this many more runs, which may find a shorter one.
pub(crate) const RUNS_AFTER_FIRST: u32 = 200;

/// During these runs, user code is also tried against all prepared counterexamples, one per step.
pub const RUNS_WITH_ALL_PREPARED: Range<u32> = 200..300;

/// After this many runs, the hunt falls back on a prepared counterexample.
pub const RUNS_BEFORE_PREPARED: u32 = 500;

/// For user code, a violation that no customer notices is reported only after this many runs.
const RUNS_BEFORE_INTERNAL: u32 = 1_000;

/// After this many runs, the search restarts with new seeds and options.
pub const RUNS_PER_SEARCH: u32 = 2_500;

/// A function passes if it breaks no promise in this many runs, which takes about a second.
pub const VERDICT_RUNS: u32 = 5_000;

/// A verdict replaces abandoned runs with further ones, up to this many runs in all.
pub const VERDICT_RUNS_MAX: u32 = 6_000;

/// After this many runs, the search may also vary the options that the user chose. The result then lists
/// the options that differ from the requested ones.
pub const RUNS_BEFORE_OTHER_OPTIONS: u32 = 10_000;

/// Without prepared counterexamples, only the search can show that a rule breaks safety. So an outage is
/// reported only after this many runs, and a delay only if there is no outage either.
pub const RUNS_FOR_SAFETY: u32 = 20_000;

/// The number of runs to play before reporting a violation of this promise, in case a worse one turns
/// up. For user code, the search spends longer looking for a violation that directly affects a customer.
pub(crate) fn runs_before_reporting(promise: PromiseId, rules: &Rules, uses_prepared: bool) -> u32 {
    if !uses_prepared && promise.kind() != PromiseKind::Safety {
        return RUNS_FOR_SAFETY + u32::from(promise.kind() == PromiseKind::Latency);
    }
    let for_user_code = match rules.written {
        Some(_) if promise.needs_cluster() => RUNS_BEFORE_INTERNAL,
        Some(_) if !PromiseId::COSTLY.contains(&promise) => RUNS_WITH_ALL_PREPARED.end,
        _ => 0,
    };
    let for_promise = match promise {
        PromiseId::DoneIsKept | PromiseId::AtMostOnce | PromiseId::MoneyAndGoods => 0,
        PromiseId::WaitsLonger => 2_000,
        // A different order is invisible to users as long as the accounts agree.
        PromiseId::SameOrder => 3_000,
        // The stale read that it allows is easier to understand.
        PromiseId::LeaseIsExclusive => 3_000,
        _ => 200,
    };
    for_promise.max(for_user_code)
}
