//! Follows Cheolsu's orders into the leader's [`Books`].

use model::frame::{BookedOrder, Booking, Books};
use model::ids::{ClientId, EntryId, RequestNumber, ServerId, Term};
use model::sorted::SortedMap;
use raft::shop::{Outcome, Trade};
use raft::{Entry, Note, Payload};
use simulation::promise::retains_entry;
use simulation::sim::{Detail, Sim, TraceEvent};

use crate::ledger::newest_shop;

const CHEOLSU: ClientId = ClientId::of_customer(1);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct BooksTracker {
    /// The term of the newest entry that any server has applied.
    newest_term: Term,
    last_order: Option<(EntryId, BookedOrder)>,
    /// The entries that have charged each purchase.
    charges: SortedMap<RequestNumber, Vec<EntryId>>,
}

impl BooksTracker {
    pub(crate) fn see(&mut self, sim: &Sim, event: &TraceEvent) {
        for detail in &event.details {
            let Detail::Noted { server, note: Note::Applies { entry, outcome, duplicate } } = detail else {
                continue;
            };
            self.newest_term = self.newest_term.max(entry.id.term);
            if !duplicate && let Some(outcome) = outcome {
                self.record_order(sim, *server, entry, *outcome);
            }
        }
    }

    /// Every server applies an entry, and does so again after a restart. Only the first time counts.
    fn record_order(&mut self, sim: &Sim, server: ServerId, entry: &Entry, outcome: Outcome) {
        let Payload::Request { client: CHEOLSU, number, trade, .. } = entry.payload else { return };
        if self.last_order.is_some_and(|(last, _)| last >= entry.id) {
            return;
        }

        let booking = match (outcome, trade) {
            (Outcome::Done, Trade::Buy(_)) => {
                let charges = self.charges.get_or_default(number);
                // A wrong rule can lose an applied entry, and its charge with it.
                charges.retain(|earlier| retains_entry(sim, server, *earlier));
                charges.push(entry.id);
                Booking::Paid { times: charges.len() as u32 }
            }
            (Outcome::Done, Trade::Sell(_)) => Booking::Refunded,
            _ => Booking::Refused,
        };
        self.last_order = Some((entry.id, BookedOrder { number: number.0, booking }));
    }

    pub(crate) fn books(&self, sim: &Sim) -> Option<Books> {
        let leader = sim.leader()?;
        let term = sim.node(leader)?.term();
        // A leader that is cut off can outlast its successor, whose sales it lacks.
        if term < self.newest_term {
            return None;
        }

        let money = newest_shop(sim)?.accounts().get(&CHEOLSU.owner())?.money;
        let last_order = self.last_order.filter(|(entry, _)| retains_entry(sim, leader, *entry));
        Some(Books { leader, term: term.0, money, last_order: last_order.map(|(_, order)| order) })
    }
}
