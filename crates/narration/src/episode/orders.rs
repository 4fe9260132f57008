//! Follows the customers' orders in free play: which of them a line is about, and which have been sent twice.

use model::command::Command;
use model::frame::{Fact, Orders};
use model::ids::{Ask, ClientId, Endpoint, Index, RequestNumber};
use raft::Note;
use raft::shop::{Outcome, Trade};
use simulation::order_tracker::OrderId;
use simulation::sim::{Cause, Content, Detail, MessageId, Sim, TraceEvent};

use super::takeaway::newest_request;
use crate::ledger::purchase_of;

/// The replies that are on their way. The event that loses one does not say which order it answers.
#[derive(Clone, Debug, Default)]
pub(super) struct Replies {
    flying: Vec<(MessageId, OrderId)>,
    /// Only later messages are new. A run can have too many in flight to read them all after each event.
    newest_seen: Option<MessageId>,
}

impl Replies {
    /// Returns the order whose reply has left the network since the last call.
    pub(super) fn update(&mut self, sim: &Sim) -> Option<OrderId> {
        let is_flying = |id: &MessageId| sim.network().flight(*id).is_some();
        let gone = self.flying.iter().find(|(id, _)| !is_flying(id)).map(|(_, order)| *order);
        self.flying.retain(|(id, _)| is_flying(id));

        let seen = self.newest_seen;
        for (id, flight) in sim.network().flights().rev().take_while(|(id, _)| Some(*id) > seen) {
            self.newest_seen = self.newest_seen.max(Some(id));
            if let (Endpoint::Client(client), Content::Reply { ask: Ask::Request(number), .. }) =
                (flight.to, &flight.content)
            {
                self.flying.push((id, (client, *number)));
            }
        }
        gone
    }
}

/// The order with which a command has repeated a purchase. `sim` has executed the command.
pub(super) fn repeated_by(sim: &Sim, command: &Command) -> Option<OrderId> {
    let (client, number, trade) = match *command {
        Command::Retry { client } | Command::RetryAsNew { client } => {
            let request = newest_request(sim, client)?;
            (client, request.number, request.trade)
        }
        Command::Duplicate { message } => {
            let flight = sim.network().flight(MessageId(message))?;
            let (Endpoint::Client(client), Content::Request(request)) = (flight.from, &flight.content) else {
                return None;
            };
            (client, request.number, request.trade)
        }
        _ => return None,
    };
    matches!(trade, Trade::Buy(_)).then_some((client, number))
}

/// The fact of an event that repeats an order or recognizes a repetition, where the headline has only general words.
pub(super) fn repetition(sim: &Sim, event: &TraceEvent) -> Option<Fact> {
    if let Cause::Command(command) = &event.cause {
        let (client, RequestNumber(number)) = repeated_by(sim, command)?;
        return match command {
            Command::RetryAsNew { .. } => Some(Fact::ResendsAsNew { client, number }),
            Command::Duplicate { .. } => Some(Fact::Duplicates { client, number }),
            _ => None,
        };
    }
    event.details.iter().find_map(|detail| match *detail {
        Detail::Noted { server, note: Note::KnowsRequest { client, number } } => {
            Some(Fact::KnowsOrder { server, client, number: number.0 })
        }
        _ => None,
    })
}

/// The orders that a fact of this event is about.
pub(super) fn of_fact(sim: &Sim, event: &TraceEvent, fact: &Fact) -> Option<Orders> {
    match *fact {
        Fact::Orders { client, number, .. }
        | Fact::Retries { client, number, .. }
        | Fact::Tells { client, number, .. }
        | Fact::LosesReply { client, number }
        | Fact::FindsInCache { client, number, .. }
        | Fact::AnswersRetry { client, number, .. }
        | Fact::ChargesAsNew { client, number } => Some(Orders { client, numbers: vec![number] }),
        Fact::Copies { .. } => of_last_customer(appended(sim, event)),
        Fact::Commits { .. } | Fact::ChargesAgain { .. } => of_last_customer(applied(event)),
        Fact::Deletes { ref trades, .. } => {
            let orders = trades.iter().filter_map(|trade| trade.client.zip(trade.number.map(RequestNumber)));
            of_last_customer(orders.collect())
        }
        _ => None,
    }
}

fn appended(sim: &Sim, event: &TraceEvent) -> Vec<OrderId> {
    let mut orders = Vec::new();
    for detail in &event.details {
        if let Detail::Noted { server, note: Note::Appends { first, last } } = *detail
            && let Some(node) = sim.node(server)
        {
            orders.extend((first.0..=last.0).filter_map(|index| purchase_of(node.log().get(Index(index))?)));
        }
    }
    orders
}

fn applied(event: &TraceEvent) -> Vec<OrderId> {
    let orders = event.details.iter().filter_map(|detail| match detail {
        Detail::Noted { note: Note::Applies { entry, outcome: Some(Outcome::Done), .. }, .. } => {
            purchase_of(entry)
        }
        _ => None,
    });
    orders.collect()
}

/// A line names the orders of only one customer.
fn of_last_customer(orders: Vec<OrderId>) -> Option<Orders> {
    let client: ClientId = orders.last()?.0;
    let mut numbers: Vec<u64> =
        orders.iter().filter(|(owner, _)| *owner == client).map(|(_, number)| number.0).collect();
    numbers.sort_unstable();
    numbers.dedup();
    Some(Orders { client, numbers })
}
