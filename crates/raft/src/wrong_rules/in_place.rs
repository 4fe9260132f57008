//! In place: what goes wrong without a write-ahead log. Under the wrong rule `log=in-place` the server
//! overwrites the accounts directly on disk, one write after the other.
//!
//! A purchase takes two writes: first the customer's money, then everything else. If the server crashes
//! in between, the money is gone, the goods never arrive, and there is no log from which to finish the
//! purchase.

use std::collections::VecDeque;

use model::check::Check;
use model::ids::{ClientId, RequestNumber, WriteId};
use model::shop::{Item, Owner};
use model::sorted::SortedMap;

use super::skip;
use crate::shop::{Account, Outcome};
use crate::{Effect, Node, Note, Outbox, Reply, Write};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct InPlace {
    /// Purchases on their way to the disk, oldest first. Only the first one is being written.
    purchases: VecDeque<Purchase>,
    /// The accounts on disk, once all writes so far are durable.
    pub on_disk: SortedMap<Owner, Account>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Purchase {
    client: ClientId,
    number: RequestNumber,
    /// The writes that are left to do, each with the accounts that it overwrites.
    steps: VecDeque<Vec<(Owner, Account)>>,
    writing: Option<WriteId>,
}

impl InPlace {
    pub(crate) fn is_writing(&self) -> bool {
        !self.purchases.is_empty()
    }
}

/// Starts to write a purchase to disk. The client gets its answer after the last write.
pub(crate) fn overwrite(node: &mut Node, client: ClientId, number: RequestNumber, out: &mut Outbox) {
    skip(Check::LogFirst, out);
    let account = |owner: Owner| node.shop.accounts().get(&owner).cloned().unwrap_or_default();
    let (customer, shop) = (client.owner(), account(Owner::Shop));
    let paid = Account { items: items_on_disk(node, customer), ..account(customer) };
    let rest = vec![(customer, account(customer)), (Owner::Shop, shop)];
    let steps = [vec![(customer, paid)], rest].into();
    node.wrong.in_place.purchases.push_back(Purchase { client, number, steps, writing: None });
    write_next_step(node, out);
}

fn items_on_disk(node: &Node, owner: Owner) -> SortedMap<Item, i64> {
    node.wrong.in_place.on_disk.get(&owner).map(|account| account.items.clone()).unwrap_or_default()
}

fn write_next_step(node: &mut Node, out: &mut Outbox) {
    if node.wrong.in_place.purchases.front().is_none_or(|purchase| purchase.writing.is_some()) {
        return;
    }
    let id = node.next_write_id();
    let Some(purchase) = node.wrong.in_place.purchases.front_mut() else { return };
    if let Some(accounts) = purchase.steps.pop_front() {
        purchase.writing = Some(id);
        node.wrong.in_place.on_disk.extend(accounts.iter().cloned());
        out.push(Effect::Persist { id, write: Write::InPlace(accounts) });
    }
}

/// The disk has completed all writes up to `durable`. If the current step is among them, the
/// next one follows. After the last step the client gets its answer.
pub(crate) fn continue_writing(node: &mut Node, durable: WriteId, out: &mut Outbox) {
    let Some(purchase) = node.wrong.in_place.purchases.front_mut() else { return };
    if purchase.writing.is_none_or(|writing| writing > durable) {
        return;
    }
    purchase.writing = None;
    let (client, number, is_last) = (purchase.client, purchase.number, purchase.steps.is_empty());
    out.note(Note::OverwritesInPlace { client, number, step: if is_last { 2 } else { 1 } });
    if is_last {
        node.wrong.in_place.purchases.pop_front();
        node.reply_if_waiting(client, number, Reply::Outcome(Outcome::Done), out);
    }
    write_next_step(node, out);
}
