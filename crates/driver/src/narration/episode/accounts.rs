//! Makes sure that a sentence says why a customer's items or balance have changed, whatever the episode is about.

use model::frame::{AccountChange, ClientAccount, EventKind, Fact};
use model::ids::{ClientId, RequestNumber};
use model::sorted::SortedMap;
use raft::shop::{Outcome, Trade};
use simulation::sim::{Answer, Detail, Sim, TraceEvent};

use super::Episodes;
use crate::narration::initial_account;
use crate::narration::ledger::{Ledger, has_asked_to_sell};

/// The balance and the number of items that each customer saw after the previous event.
#[derive(Clone, Debug, Default)]
pub(super) struct Accounts(SortedMap<ClientId, (i64, i64)>);

/// What one event has added to an account.
#[derive(Clone, Copy)]
pub(super) struct Difference {
    client: ClientId,
    money: i64,
    items: i64,
}

impl Accounts {
    /// Returns the change of the first customer whose account differs. An event has one line, so the change of another
    /// customer waits for the next event.
    pub fn update(&mut self, sim: &Sim, ledger: &Ledger) -> Option<Difference> {
        let totals = |account: &ClientAccount| (account.money, account.items.values().sum::<i64>());
        for (&client, account) in ledger.client_accounts().iter() {
            let now = totals(account);
            let before = self.0.get_or_insert_with(client, || totals(&initial_account(sim, client)));
            if *before != now {
                let (money, items) = std::mem::replace(before, now);
                return Some(Difference { client, money: now.0 - money, items: now.1 - items });
            }
        }
        None
    }
}

impl Episodes {
    /// The line that explains a difference, which may be the event's `own` fact. `None` if another sentence does.
    pub(super) fn reason_for(
        &self,
        Difference { client, money, items }: Difference,
        sim: &Sim,
        event: &TraceEvent,
        own: Option<&Fact>,
    ) -> Option<Fact> {
        let is_charge =
            matches!(own, Some(Fact::ChargesAgain { .. } | Fact::ChargesAsNew { .. } | Fact::Commits { .. }));
        let confirmed = confirmed_trade(event, client);
        let is_told = confirmed.is_some_and(|(number, _)| self.tells_outcome(client, number.0));
        if self.is_free_play() && (is_charge || is_told) {
            return None;
        }

        let says_why = own.is_some_and(Fact::is_violation)
            || matches!(own, Some(Fact::Event(line)) if line.kind == EventKind::Complete);
        if says_why {
            return own.cloned();
        }
        let why = match confirmed {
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
