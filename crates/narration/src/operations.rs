//! Tracks the last two purchases or reads of the stock that clients have completed, and checks both orders
//! of a purchase and a read. This is the linearizability check of `crate::evidence`, small enough to draw.

use std::collections::{BTreeMap, BTreeSet};

use model::frame::{Operation, OperationPair, OperationResult, OrderVerdict};
use model::ids::{Ask, ClientId, ServerId};
use model::shop::{Item, ReadTarget};
use model::sort::SortFew;
use model::time::Time;
use raft::Note;
use raft::shop::{Outcome, Trade};

use simulation::sim::{Answer, Detail, Sim, TraceEvent};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct OperationTracker {
    /// When each pending operation was first sent.
    begins: BTreeMap<(ClientId, Ask), Time>,
    /// The pending reads that a leader has answered from its lease.
    leased: BTreeSet<(ClientId, Ask)>,
    /// The older one first.
    last: [Option<Operation>; 2],
}

impl OperationTracker {
    pub(crate) fn see(&mut self, event: &TraceEvent) {
        let mut uses_lease = false;
        for detail in &event.details {
            match *detail {
                Detail::Asked { client, number, trade: Trade::Buy(_), attempt: 1, .. } => {
                    self.begins.insert((client, Ask::Request(number)), event.at);
                }
                Detail::AskedRead { client, number, target: ReadTarget::Stock, attempt: 1, .. } => {
                    self.begins.insert((client, Ask::Read(number)), event.at);
                }
                Detail::Noted { note: Note::UsesLease { .. }, .. } => uses_lease = true,
                Detail::Noted { note: Note::Shows { client, number, .. }, .. } if uses_lease => {
                    self.leased.insert((client, Ask::Read(number)));
                }
                Detail::Learned {
                    client,
                    number,
                    answer: Answer::Outcome(Outcome::Done),
                    from: Some(server),
                    ..
                } => self.complete((client, Ask::Request(number)), server, event.at, OperationResult::Bought),
                Detail::Saw { client, number, server, ref view, .. } => {
                    let read = (client, Ask::Read(number));
                    let (swords, is_leased) =
                        (view.account.count(Item::LegendarySword), self.leased.remove(&read));
                    self.complete(read, server, event.at, OperationResult::Stock { swords, is_leased });
                }
                _ => {}
            }
        }
    }

    fn complete(&mut self, key: (ClientId, Ask), server: ServerId, ends: Time, result: OperationResult) {
        if let Some(begins) = self.begins.remove(&key) {
            self.last = [self.last[1], Some(Operation { client: key.0, server, begins, ends, result })];
        }
    }

    /// The last two operations, once there are two.
    pub(crate) fn pair(&self, sim: &Sim) -> Option<OperationPair> {
        let mut operations = [self.last[0]?, self.last[1]?];
        operations.sort_few_by_key(|operation| operation.result != OperationResult::Bought);
        Some(OperationPair { operations, orders: orders(sim, operations) })
    }
}

/// `None` unless these are a purchase and a read, and no other trade can have changed the stock.
fn orders(sim: &Sim, [purchase, read]: [Operation; 2]) -> Option<[OrderVerdict; 2]> {
    let trades: Vec<Trade> =
        sim.clients().iter().flat_map(|client| &client.requests).map(|request| request.trade).collect();
    let ([Trade::Buy(goods)], OperationResult::Bought, OperationResult::Stock { swords: shown, .. }) =
        (&trades[..], purchase.result, read.result)
    else {
        return None;
    };
    let before = sim.options().stock as i64;
    let after = before - if goods.item == Item::LegendarySword { i64::from(goods.count) } else { 0 };
    let verdict = |first: Operation, second: Operation, swords: i64| {
        if second.ends < first.begins {
            OrderVerdict::AgainstTime
        } else if swords != shown {
            OrderVerdict::OtherValue { swords }
        } else {
            OrderVerdict::Fits
        }
    };
    Some([verdict(purchase, read, after), verdict(read, purchase, before)])
}
