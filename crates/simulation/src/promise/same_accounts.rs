//! Checks that servers that have applied the same number of entries have the same accounts, so that a
//! customer would get the same balance from each.
//!
//! `same-order` detects divergent entries earlier, but those may be invisible to customers, like the
//! empty entries of two different leaders.

use super::{Check, ensure};
use crate::sim::{Detail, Sim};
use model::clause::Clause;
use model::promise::PromiseId;
use model::shop::Item;
use raft::{Node, Note};

const CLAUSE: Clause = Clause::Whole(PromiseId::SameAccounts);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct SameAccounts;

impl Check for SameAccounts {
    fn see(&mut self, sim: &Sim, detail: &Detail) -> Result<(), Clause> {
        let Detail::Noted { server, note: Note::Applies { .. } | Note::InstallsSnapshot { .. } } = detail
        else {
            return Ok(());
        };
        let Some(node) = sim.node(*server) else { return Ok(()) };
        let mut equals =
            sim.nodes().filter(|(id, other)| id != server && other.last_applied() == node.last_applied());
        ensure(equals.all(|(_, other)| accounts(other).eq(accounts(node))), CLAUSE)
    }
}

/// The money and items of every account.
fn accounts(node: &Node) -> impl Iterator<Item = (i64, [i64; Item::ALL.len()])> {
    node.shop().accounts().values().map(|account| (account.money, Item::ALL.map(|item| account.count(item))))
}
