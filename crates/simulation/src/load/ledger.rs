//! A machine's data: the shop's accounts, and the cached replies to the purchases that it has applied.
//!
//! Purchases are numbered like log entries, so that the promises, which are written for clusters, can
//! check machines too.
//!
//! The single server and the database keep their ledger on disk. A purchase is applied when the machine
//! finishes serving it and is answered only then, so a crash loses no answered purchase. Web servers
//! that keep a ledger (the wrong rule `web-state=in-web-servers`) hold it in memory and lose it in a
//! crash.

use model::ids::{Ask, ClientId, EntryId, Index, RequestNumber, Term};
use model::rules::Dedupe;
use model::shop::ReadTarget;
use model::time::Time;
use raft::shop::{Outcome, Shop};
use raft::{Entry, Note, Payload, ReadResult, Reply, Request};
use std::collections::BTreeMap;

use super::CustomerRequest;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Ledger {
    shop: Shop,
    /// The number of the last purchase.
    applied: Index,
    /// The reply cache. A repeated request gets the cached reply and is not applied again.
    replies: BTreeMap<(ClientId, RequestNumber), Outcome>,
}

impl Ledger {
    pub fn open(shop: Shop) -> Ledger {
        Ledger { shop, applied: Index(0), replies: BTreeMap::new() }
    }

    pub fn shop(&self) -> &Shop {
        &self.shop
    }

    /// The cached replies, ordered by client and request number.
    pub fn saved_replies(&self) -> impl Iterator<Item = (ClientId, RequestNumber, Outcome)> {
        self.replies.iter().map(|((client, number), outcome)| (*client, *number, *outcome))
    }

    /// Applies a named customer's request. Returns a note for the trace, the request's ID and the reply.
    pub(super) fn apply(
        &mut self,
        now: Time,
        client: ClientId,
        request: CustomerRequest,
    ) -> (Note, Ask, Reply) {
        match request {
            CustomerRequest::Trade(request) => {
                let (note, outcome) = self.trade(now, client, request);
                (note, Ask::Request(request.number), Reply::Outcome(outcome))
            }
            CustomerRequest::View(number) => {
                let (as_of, target) = (self.applied, ReadTarget::Account);
                let account = self.shop.accounts().get(&client.owner()).cloned().unwrap_or_default();
                let note = Note::Shows { client, number, as_of, latest: true, target };
                (note, Ask::Read(number), Reply::Read(ReadResult { as_of, account, target }))
            }
        }
    }

    fn trade(&mut self, now: Time, client: ClientId, request: Request) -> (Note, Outcome) {
        let Request { number, first_outstanding, trade } = request;
        if let Some(outcome) = self.replies.get(&(client, number)) {
            return (Note::AnswersFromCache { client, number }, *outcome);
        }
        self.applied = self.applied.next();
        let outcome = self.shop.apply(client.owner(), trade);
        self.replies.insert((client, number), outcome);
        let dedupe = Dedupe::Replicated;
        let payload = Payload::Request { client, number, trade, first_outstanding, dedupe, decided: None };
        let id = EntryId { term: Term(0), index: self.applied };
        let entry = Entry { id, stamp: now, payload };
        (Note::Applies { entry, outcome: Some(outcome), duplicate: false }, outcome)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::ids::ReadNumber;
    use model::shop::Item;
    use raft::shop::{Goods, Trade};

    const CHEOLSU: ClientId = ClientId::of_customer(1);

    fn buy(number: u64) -> CustomerRequest {
        let trade = Trade::Buy(Goods { item: Item::LegendarySword, count: 1 });
        let number = RequestNumber(number);
        CustomerRequest::Trade(Request { number, first_outstanding: number, trade })
    }

    fn money(ledger: &mut Ledger) -> (Index, i64) {
        let request = CustomerRequest::View(ReadNumber(1));
        let (_, _, reply) = ledger.apply(Time::ZERO, CHEOLSU, request);
        let Reply::Read(view) = reply else { panic!("{reply:?} is not a view") };
        (view.as_of, view.account.money)
    }

    #[test]
    fn a_purchase_is_applied_once_and_visible_at_once() {
        let mut ledger = Ledger::open(Shop::open(2, 100_000, 100));
        assert_eq!(money(&mut ledger), (Index(0), 100_000));
        let (note, ask, reply) = ledger.apply(Time::ZERO, CHEOLSU, buy(1));
        assert!(matches!(note, Note::Applies { duplicate: false, .. }));
        assert_eq!((ask, reply), (Ask::Request(RequestNumber(1)), Reply::Outcome(Outcome::Done)));
        let (note, _, reply) = ledger.apply(Time::ZERO, CHEOLSU, buy(1));
        assert!(matches!(note, Note::AnswersFromCache { .. }));
        assert_eq!(reply, Reply::Outcome(Outcome::Done));
        assert_eq!(money(&mut ledger), (Index(1), 90_000));
    }
}
