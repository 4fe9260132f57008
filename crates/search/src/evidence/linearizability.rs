//! A black-box linearizability checker (Herlihy and Wing 1990): could a single-server shop have given
//! the responses that the clients received?
//!
//! It looks only at client requests and responses, never at a log. It searches for an order of all
//! purchases, sales and latest-value reads in which every response is correct and no operation precedes
//! one that completed before it began. The algorithm is that of Wing and Gong (1993).
//!
//! All clients are checked together, because they share the stock.

use std::collections::{BTreeMap, BTreeSet};

use model::ids::{Ask, ClientId};
use model::rules::Rules;
use model::shop::ReadTarget;
use model::stable_hash::stable_hash;
use model::time::Time;

use crate::Plan;
use raft::shop::{Account, Outcome, Shop, Trade};
use simulation::promise::trade_outcome;
use simulation::sim::{Answer, Detail, TraceEvent};

/// The search gives up on a history after visiting this many states.
const TRIALS_MAX: u32 = 5_000;

struct Operation {
    client: ClientId,
    /// `None` for a read.
    trade: Option<Trade>,
    /// The number of the event in which the request was first sent.
    begins: u64,
    /// The number of the event in which the client received the response. An operation without a
    /// response may take effect at any later time, or never.
    ends: Option<u64>,
    outcome: Option<Outcome>,
    /// The subject and the result of a read.
    view: Option<(ReadTarget, Account)>,
}

impl Operation {
    fn may_change_shop(&self) -> bool {
        self.trade.is_some() && self.outcome.is_none_or(|outcome| outcome == Outcome::Done)
    }
}

/// Replays a run and collects its client operations.
fn history(plan: &Plan, end: Time) -> Vec<Operation> {
    let mut operations: BTreeMap<(ClientId, Ask), Operation> = BTreeMap::new();
    let mut see = |event: &TraceEvent| {
        let begin = |client, trade| Operation {
            client,
            trade,
            begins: event.number,
            ends: None,
            outcome: None,
            view: None,
        };
        for detail in &event.details {
            match detail {
                Detail::Asked { client, number, trade, .. } => {
                    let key = (*client, Ask::Request(*number));
                    operations.entry(key).or_insert_with(|| begin(*client, Some(*trade)));
                }
                Detail::Learned { client, number, answer: Answer::Outcome(outcome), .. } => {
                    let operation =
                        operations.get_mut(&(*client, Ask::Request(*number))).expect("it was asked");
                    if operation.ends.is_none() {
                        (operation.ends, operation.outcome) = (Some(event.number), Some(*outcome));
                    }
                }
                Detail::AskedRead { client, number, latest: true, .. } => {
                    let key = (*client, Ask::Read(*number));
                    operations.entry(key).or_insert_with(|| begin(*client, None));
                }
                Detail::Saw { client, number, latest: true, view, .. } => {
                    let operation = operations.get_mut(&(*client, Ask::Read(*number))).expect("it was asked");
                    operation.ends = operation.ends.or(Some(event.number));
                    operation.view.get_or_insert_with(|| (view.target, view.account.clone()));
                }
                // The request was not accepted and never will be.
                Detail::Learned { client, number, answer: Answer::Expired, .. } => {
                    operations.remove(&(*client, Ask::Request(*number)));
                }
                _ => {}
            }
        }
    };
    crate::play(&mut plan.sim(), &plan.commands, end, |_, event| {
        see(event);
        None::<()>
    });
    // A read without a response constrains nothing.
    operations
        .into_values()
        .filter(|operation| operation.trade.is_some() || operation.ends.is_some())
        .collect()
}

struct Search<'a> {
    history: &'a [Operation],
    /// Hashes of the search states already visited, each a set of completed operations and the resulting
    /// shop. None of them led to a valid order.
    visited: BTreeSet<u64>,
    trials: u32,
}

impl Search<'_> {
    /// Whether the remaining operations can be linearized after those in `done`. `None` if the search
    /// gives up.
    fn can_linearize(&mut self, done: &mut BTreeSet<usize>, shop: &Shop) -> Option<bool> {
        let rest = || (0..self.history.len()).filter(|nth| !done.contains(nth));
        let Some(first_end) = rest().filter_map(|nth| self.history[nth].ends).min() else {
            return Some(true);
        };
        if !self.visited.insert(stable_hash(&(&*done, shop))) {
            return Some(false);
        }
        self.trials += 1;
        if self.trials > TRIALS_MAX {
            return None;
        }
        let mut next: Vec<usize> = rest().filter(|nth| self.history[*nth].begins < first_end).collect();
        // Try the operations that completed earliest first. Of several identical operations, only the
        // first needs to be tried.
        next.sort_by_key(|nth| self.history[*nth].ends.unwrap_or(u64::MAX));
        let mut tried = BTreeSet::new();
        next.retain(|nth| {
            let Operation { client, trade, outcome, view, .. } = &self.history[*nth];
            tried.insert(stable_hash(&(client, trade, outcome, view)))
        });
        // An operation that changes nothing cannot harm the later ones, so if it fits, it needs no
        // alternatives.
        let fits_now =
            |nth: &usize| !self.history[*nth].may_change_shop() && apply(&self.history[*nth], shop).is_some();
        if let Some(nth) = next.iter().copied().find(fits_now) {
            next = vec![nth];
        }
        for nth in next {
            let Some(shop) = apply(&self.history[nth], shop) else { continue };
            done.insert(nth);
            if self.can_linearize(done, &shop)? {
                return Some(true);
            }
            done.remove(&nth);
        }
        Some(false)
    }
}

/// Applies an operation to the shop. Returns `None` if the result differs from the response that the
/// client received.
fn apply(operation: &Operation, shop: &Shop) -> Option<Shop> {
    let (owner, mut shop) = (operation.client.owner(), shop.clone());
    let is_right = match operation.trade {
        Some(trade) => {
            let outcome = trade_outcome(&shop, owner, trade);
            if outcome == Outcome::Done {
                shop.transfer(owner, trade);
            }
            // A trade without a response that would be refused may as well never take effect.
            outcome == operation.outcome.unwrap_or(Outcome::Done)
        }
        None => operation
            .view
            .as_ref()
            .is_some_and(|(target, shown)| shop.accounts().get(&target.owner(owner)) == Some(shown)),
    };
    is_right.then_some(shop)
}

/// Whether the client history of this seed's random run is linearizable. `None` if the search gives up.
pub fn is_linearizable(seed: u32, rules: Rules) -> Option<bool> {
    let run = crate::run(seed, 400, rules);
    has_linearizable_history(&run.plan, run.end)
}

/// The same for any run, up to `end`.
pub fn has_linearizable_history(plan: &Plan, end: Time) -> Option<bool> {
    let history = history(plan, end);
    Search { history: &history, visited: BTreeSet::new(), trials: 0 }
        .can_linearize(&mut BTreeSet::new(), &plan.options.shop())
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::shop::{Item, Owner};
    use raft::shop::Goods;

    /// Cheolsu buys the last sword between events 10 and 20. Yeonghui is shown that it is still in stock.
    #[test]
    fn one_clients_purchase_constrains_anothers_read_of_the_stock() {
        let shop = Shop::open(2, 100_000, 1);
        for (begins, is_linearizable) in [(15, true), (25, false)] {
            let purchase = Operation {
                client: ClientId::of_customer(1),
                trade: Some(Trade::Buy(Goods { item: Item::LegendarySword, count: 1 })),
                begins: 10,
                ends: Some(20),
                outcome: Some(Outcome::Done),
                view: None,
            };
            let read = Operation {
                client: ClientId::of_customer(2),
                trade: None,
                begins,
                ends: Some(30),
                outcome: None,
                view: Some((ReadTarget::Stock, shop.accounts()[&Owner::Shop].clone())),
            };
            let mut search = Search { history: &[purchase, read], visited: BTreeSet::new(), trials: 0 };
            assert_eq!(search.can_linearize(&mut BTreeSet::new(), &shop), Some(is_linearizable), "{begins}");
        }
    }
}
