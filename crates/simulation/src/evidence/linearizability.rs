//! A black-box linearizability checker (Herlihy and Wing 1990): could a single-server shop have given
//! the responses that the clients received?
//!
//! It looks only at client requests and responses, never at a log. It searches for an order of all
//! purchases, sales and latest-value reads in which every response is correct and no operation precedes
//! one that completed before it began. The algorithm is that of Wing and Gong (1993).

use std::collections::{BTreeMap, BTreeSet};

use model::ids::{Ask, ClientId};
use model::rules::Rules;
use model::time::Time;

use crate::hunt::{self, Plan};
use crate::sim::{Answer, Detail, Options, TraceEvent};
use raft::shop::{Account, Outcome, Shop, Trade};
use raft::stable_hash::stable_hash;

/// The search gives up on a history after visiting this many states.
const TRIALS_MAX: u32 = 5_000;

struct Operation {
    client: ClientId,
    /// `None` for a read of the account.
    trade: Option<Trade>,
    /// The number of the event in which the request was first sent.
    begins: u64,
    /// The number of the event in which the client received the response. An operation without a
    /// response may take effect at any later time, or never.
    ends: Option<u64>,
    outcome: Option<Outcome>,
    account: Option<Account>,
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
            account: None,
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
                Detail::AskedView { client, number, latest: true, .. } => {
                    let key = (*client, Ask::View(*number));
                    operations.entry(key).or_insert_with(|| begin(*client, None));
                }
                Detail::Saw { client, number, latest: true, view, .. } => {
                    let operation = operations.get_mut(&(*client, Ask::View(*number))).expect("it was asked");
                    operation.ends = operation.ends.or(Some(event.number));
                    operation.account.get_or_insert_with(|| view.account.clone());
                }
                // The request was not accepted and never will be.
                Detail::Learned { client, number, answer: Answer::Expired, .. } => {
                    operations.remove(&(*client, Ask::Request(*number)));
                }
                _ => {}
            }
        }
    };
    hunt::play(&mut plan.sim(), &plan.commands, end, |_, event| {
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
            let Operation { trade, outcome, account, .. } = &self.history[*nth];
            tried.insert(stable_hash(&(trade, outcome, account)))
        });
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
            let outcome = shop.apply(owner, trade);
            operation.outcome.is_none_or(|reported| reported == outcome)
        }
        None => operation.account.as_ref() == shop.accounts().get(&owner),
    };
    is_right.then_some(shop)
}

/// Whether the client history of this seed's random run is linearizable. `None` if the search gives up.
pub fn is_linearizable(seed: u32, rules: Rules) -> Option<bool> {
    let run = hunt::run(seed, 400, rules);
    let mut by_client: BTreeMap<ClientId, Vec<Operation>> = BTreeMap::new();
    for operation in history(&run.plan, run.end) {
        by_client.entry(operation.client).or_default().push(operation);
    }
    // Each client trades with its own money, so with unlimited stock the clients are independent and can
    // be checked separately.
    let shop = Options { stock: u64::MAX / 2, ..run.plan.options.clone() }.shop();
    let histories = by_client.into_values().map(|history| {
        Search { history: &history, visited: BTreeSet::new(), trials: 0 }
            .can_linearize(&mut BTreeSet::new(), &shop)
    });
    let verdicts: Vec<Option<bool>> = histories.collect();
    match verdicts.contains(&Some(false)) {
        true => Some(false),
        false => (!verdicts.contains(&None)).then_some(true),
    }
}
