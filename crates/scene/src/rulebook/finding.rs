//! The words of the rulebook's card about a run that the search has found. A correct variant or a slow rule has a
//! cost, and only a harmful one has a counterexample.

use model::rules::Reads;
use model::wire::Counterexample;
use model::words::{Words, plain};

use super::RulebookState;
use super::note::{is_cost, mistakes};
use crate::text::labels::{args, grouped};
use crate::text::promises::violation;

#[derive(Debug)]
pub struct Finding {
    /// Introduces the run's steps.
    pub introduction: String,
    /// Follows the verdict.
    pub explanation: String,
}

impl Finding {
    pub fn of(book: &RulebookState, found: &Counterexample, runs: u32, words: &Words) -> Finding {
        let key = match (is_cost(&book.rules, found.clause), found.is_prepared) {
            (true, true) => "search.cost-prepared",
            (true, false) => "search.cost-found",
            (false, true) => "search.prepared",
            (false, false) => "search.found",
        };
        let blames_clock = book.rules.has(Reads::Lease)
            && mistakes(&book.rules).is_empty()
            && !is_cost(&book.rules, found.clause);
        Finding {
            introduction: words.fill(key, &args([("runs", plain(grouped(runs.into())))])),
            explanation: if blames_clock {
                words.text("search.idle-leases").to_string()
            } else {
                violation(found.clause, words).detail
            },
        }
    }
}
