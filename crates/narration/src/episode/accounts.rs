//! Makes sure that a sentence says why a customer's items or balance have changed, whatever the episode is about.

use model::frame::{AccountChange, ClientAccount, EventKind, Fact, Orders};
use model::ids::{ClientId, RequestNumber};
use model::sorted::SortedMap;
use raft::shop::{Outcome, Trade};
use simulation::sim::{Answer, Detail, Sim, TraceEvent};

use super::Episodes;
use super::payments::sale;
use super::takeaway::requests;
use crate::initial_account;
use crate::ledger::{Ledger, has_asked_to_sell};

/// The accounts as the customers saw them after the previous event.
#[derive(Clone, Debug, Default)]
pub(super) struct Accounts(SortedMap<ClientId, Totals>);

/// An account, or what one event has added to it.
#[derive(Clone, Debug)]
pub(super) struct Totals {
    client: ClientId,
    money: i64,
    items: i64,
    /// The numbers of the orders that were sold, in rising order.
    sales: Vec<u64>,
}

impl Totals {
    fn without_sales(client: ClientId, account: &ClientAccount) -> Totals {
        Totals { client, money: account.money, items: account.items.values().sum(), sales: Vec::new() }
    }
}

impl Accounts {
    /// Returns the change of the first customer whose account differs. An event has one line, so the change of another
    /// customer waits for the next event.
    pub(super) fn update(&mut self, sim: &Sim, ledger: &Ledger) -> Option<Totals> {
        for (&client, account) in ledger.client_accounts().iter() {
            let mut now = Totals::without_sales(client, account);
            let shown = self
                .0
                .get_or_insert_with(client, || Totals::without_sales(client, &initial_account(sim, client)));
            if (shown.money, shown.items) == (now.money, now.items) {
                continue;
            }

            let items = now.items - shown.items;
            let is_new = |number: &u64| shown.sales.binary_search(number).is_err();
            now.sales = known_sales(sim, ledger, client);
            // While no server can be asked, a reply adds only its own order to the account.
            if now.sales.iter().filter(|number| is_new(number)).count() as i64 > items.max(1) {
                now.sales.retain(|number| !is_new(number) || is_confirmed(ledger, client, *number));
            }
            let sales = now.sales.iter().copied().filter(is_new).collect();
            let difference = Totals { client, money: now.money - shown.money, items, sales };
            *shown = now;
            return Some(difference);
        }
        None
    }
}

impl Episodes {
    /// The orders of a difference that the line of its `reason` names.
    pub(super) fn orders_of_reason(
        &self,
        difference: &Totals,
        event: &TraceEvent,
        reason: &Fact,
    ) -> Option<Orders> {
        let numbers = match reason {
            Fact::AccountChanges { why: AccountChange::EarlierOrder, .. } => difference.sales.clone(),
            Fact::AccountChanges { why: AccountChange::TwoOrders, .. }
                if self.tells_reply(event, difference.client) =>
            {
                self.untold_sales(difference)
            }
            _ => return None,
        };
        (self.is_free_play() && !numbers.is_empty()).then_some(Orders { client: difference.client, numbers })
    }

    fn untold_sales(&self, difference: &Totals) -> Vec<u64> {
        let sales = difference.sales.iter().copied();
        sales.filter(|number| !self.tells_outcome(difference.client, *number)).collect()
    }

    /// Whether the event confirms an order whose outcome has a line already.
    fn tells_reply(&self, event: &TraceEvent, client: ClientId) -> bool {
        confirmed_trade(event, client).is_some_and(|(number, _)| self.tells_outcome(client, number.0))
    }

    /// The line that explains a difference, which may be the event's `own` fact. `None` if other sentences do.
    pub(super) fn reason_for(
        &self,
        difference: &Totals,
        sim: &Sim,
        event: &TraceEvent,
        own: Option<&Fact>,
    ) -> Option<Fact> {
        let &Totals { client, money, items, .. } = difference;
        let is_charge =
            matches!(own, Some(Fact::ChargesAgain { .. } | Fact::ChargesAsNew { .. } | Fact::Commits { .. }));
        if self.is_free_play() && is_charge {
            return None;
        }
        if self.is_free_play() && self.tells_reply(event, client) {
            let brings_more = !self.untold_sales(difference).is_empty();
            return brings_more.then_some(Fact::AccountChanges { client, why: AccountChange::TwoOrders });
        }

        let says_why = own.is_some_and(Fact::is_violation)
            || matches!(own, Some(Fact::Event(line)) if line.kind == EventKind::Complete);
        if says_why {
            return own.cloned();
        }
        let why = match confirmed_trade(event, client) {
            Some((_, count)) if items.abs() > count => AccountChange::TwoOrders,
            Some(_) if matches!(own, Some(Fact::Tells { is_cached: true, .. })) => {
                // A lesson that lists no replies ends on its cache hit, and the picture shows the reply in his hand.
                if !self.is_free_play()
                    && matches!(self.episode.newest_fact(), Some(Fact::FindsInCache { .. }))
                {
                    return own.filter(|_| self.lists(EventKind::Learns)).cloned();
                }
                AccountChange::SavedReply
            }
            Some(_) if matches!(own, Some(&Fact::Tells { server, .. }) if !sim.is_up(server)) => {
                AccountChange::LastReply
            }
            Some(_) if own.is_some() => return own.cloned(),
            _ if money < 0 && items == 0 => AccountChange::PaymentOnly,
            _ if money > 0 && !has_asked_to_sell(sim, client) => AccountChange::Undone,
            _ => AccountChange::EarlierOrder,
        };
        Some(Fact::AccountChanges { client, why })
    }
}

/// The number of the request that this event confirms to the customer, and how many items it trades.
fn confirmed_trade(event: &TraceEvent, customer: ClientId) -> Option<(RequestNumber, i64)> {
    event.details.iter().find_map(|detail| match *detail {
        Detail::Learned {
            client,
            number,
            trade: Trade::Buy(goods) | Trade::Sell(goods),
            answer: Answer::Outcome(Outcome::Done),
            ..
        } if client == customer => Some((number, goods.count.into())),
        _ => None,
    })
}

/// The sales that a running server has applied, or that a reply has confirmed. After a crash, no server may have applied
/// the newest sale yet.
fn known_sales(sim: &Sim, ledger: &Ledger, client: ClientId) -> Vec<u64> {
    let applied = sim.nodes().map(|(_, node)| node.last_applied()).max();
    let is_known = |number: &u64| {
        let sale = sale(ledger, (client, RequestNumber(*number)));
        sale.is_some_and(|entry| Some(entry.index) <= applied || is_confirmed(ledger, client, *number))
    };
    requests(sim, client).iter().map(|request| request.number.0).filter(is_known).collect()
}

fn is_confirmed(ledger: &Ledger, client: ClientId, number: u64) -> bool {
    ledger.order((client, RequestNumber(number))).is_some_and(|order| order.is_acknowledged)
}
