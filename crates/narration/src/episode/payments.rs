//! Counts how often a customer has paid for one purchase.
//!
//! A retry as a new request gives the purchase a further order number. No server can link the two, so a second
//! charge breaks no promise, and only the narration knows of it.

use std::ops::RangeInclusive;

use model::command::Command;
use model::frame::{Fact, Takeaway};
use model::ids::{EntryId, RequestNumber};
use raft::Note;
use raft::shop::Outcome;
use simulation::order_tracker::OrderId;
use simulation::sim::{Cause, Detail, TraceEvent};

use crate::ledger::{Ledger, purchase_of};

#[derive(Clone, Debug, Default)]
pub(super) struct Payments {
    /// Each of these orders repeats the one before it.
    renumbered: Vec<OrderId>,
    /// The entries that have charged for a purchase that was paid already.
    extra_charges: Vec<(OrderId, EntryId)>,
}

impl Payments {
    /// Returns the fact of a further charge, if the event has made one. The ledger must have seen the event.
    pub(super) fn see(&mut self, ledger: &Ledger, event: &TraceEvent) -> Option<Fact> {
        let mut charge = None;
        for detail in &event.details {
            match detail {
                Detail::Asked { client, number, .. }
                    if matches!(event.cause, Cause::Command(Command::RetryAsNew { .. })) =>
                {
                    self.renumbered.push((*client, *number));
                }
                Detail::Noted {
                    note: Note::Applies { entry, outcome: Some(Outcome::Done), duplicate: false },
                    ..
                } if let Some(order) = purchase_of(entry) => {
                    charge = self.record_charge(ledger, order, entry.id).or(charge);
                }
                _ => {}
            }
        }
        charge
    }

    /// Every server applies the entry, but only the first makes news.
    fn record_charge(&mut self, ledger: &Ledger, order: OrderId, entry: EntryId) -> Option<Fact> {
        let (client, RequestNumber(number)) = order;
        let sales = self.numbers(order).filter_map(|number| sale(ledger, (client, RequestNumber(number))));
        let is_first = sales.min()? >= entry;
        if is_first || self.extra_charges.contains(&(order, entry)) {
            return None;
        }

        self.extra_charges.push((order, entry));
        if sale(ledger, order) == Some(entry) {
            Some(Fact::ChargesAsNew { client, number })
        } else {
            Some(Fact::ChargesAgain { client })
        }
    }

    /// All order numbers of this order's purchase.
    pub(super) fn numbers(&self, (client, RequestNumber(number)): OrderId) -> RangeInclusive<u64> {
        let is_renumbered = |number| self.renumbered.contains(&(client, RequestNumber(number)));
        let mut first = number;
        while is_renumbered(first) {
            first -= 1;
        }
        let mut last = number;
        while is_renumbered(last + 1) {
            last += 1;
        }
        first..=last
    }

    /// The order that was charged again most recently.
    pub(super) fn newest_overpaid(&self) -> Option<OrderId> {
        self.extra_charges.last().map(|(order, _)| *order)
    }

    /// `None` unless this order's purchase was charged more than once.
    pub(super) fn overpayment(&self, ledger: &Ledger, order: OrderId) -> Option<Takeaway> {
        let (client, _) = order;
        let numbers = self.numbers(order);
        let extra = self
            .extra_charges
            .iter()
            .filter(|((payer, number), _)| *payer == client && numbers.contains(&number.0));
        let times = 1 + extra.count() as u32;
        if times == 1 {
            return None;
        }

        let mut sold = numbers.filter(|number| sale(ledger, (client, RequestNumber(*number))).is_some());
        let first = sold.next()?;
        let last = sold.next_back().unwrap_or(first);
        Some(Takeaway::PaidAgain { client, first, last, times })
    }
}

/// The entry that has first charged for an order, unless a wrong rule has lost it.
pub(super) fn sale(ledger: &Ledger, order: OrderId) -> Option<EntryId> {
    let order = ledger.order(order).filter(|order| !order.is_lost || order.is_paid_twice)?;
    Some(order.sale.as_ref()?.entry)
}
