//! Searches for a bug in our own servers, under the correct rules.

use model::rules::{CheckQuorum, PreVote, Reads, Rules};
use model::wire::Start;
use simulation::work::Budget;

use crate::RequestedOptions;
use crate::guided::Search;
use crate::shrink::{Shrinker, Shrunk};
use crate::thresholds::RUNS_PER_SEARCH;

/// One of the eight correct settings. Successive numbers switch pre-vote, check-quorum and leases on and off,
/// because each can mask a bug.
pub fn correct_rules(number: u32) -> Rules {
    Rules {
        pre_vote: [PreVote::On, PreVote::Off][number as usize % 2],
        check_quorum: [CheckQuorum::On, CheckQuorum::Off][number as usize / 2 % 2],
        reads: [Reads::Confirmed, Reads::Lease][number as usize / 4 % 2],
        ..Rules::default()
    }
}

/// Whether these are our own decisions, in one of the [`correct_rules`].
pub(crate) fn are_correct(rules: &Rules) -> bool {
    (0..8).any(|number| correct_rules(number) == *rules)
}

/// The work after which a run under these rules is abandoned.
pub(crate) fn budget_under(rules: &Rules) -> Budget {
    if are_correct(rules) { Budget::for_correct_search() } else { Budget::for_search() }
}

/// Plays one search of [`RUNS_PER_SEARCH`] runs under [`correct_rules`], and returns its first violation.
pub fn search_correct_rules(seed: u32) -> Option<Shrunk> {
    let rules = correct_rules(seed);
    let requested = RequestedOptions::of(&Start::default());
    let search = Search::new(seed.wrapping_mul(100), &requested, rules, true).without_reference();
    let broken = search.take(RUNS_PER_SEARCH as usize).find_map(|run| {
        assert!(!run.is_abandoned, "search {seed} floods under the correct rules");
        run.violation
    })?;
    Some(Shrinker::new(broken, &[], requested).finish())
}
