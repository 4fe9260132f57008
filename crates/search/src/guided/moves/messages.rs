//! Moves that delay, reorder, duplicate or drop single messages.

use crate::plan::DELAY_THRESHOLD;
use model::command::Command;
use model::frame::MessageKind;
use model::ids::{Endpoint, ServerId};
use model::sort::SortFew;
use model::time::Span;
use simulation::sim::{Flight, Sim};

use super::{Mover, buy_sword};

impl Mover<'_> {
    /// Delays, duplicates or drops a message. Rare kinds of messages come first. Otherwise each kind is
    /// equally likely, however many heartbeats are in flight.
    pub(super) fn intercept(&mut self) {
        let network = self.trial.sim().network();
        let held = network.faulty_links().find(|(.., link)| link.held);
        if let Some((Endpoint::Server(from), Endpoint::Server(to), _)) = held {
            return self.trial.execute(Command::Release { from, to });
        }
        let mut flights: Vec<_> = network.flights().filter(|(_, flight)| flight.loss.is_none()).collect();
        self.rng.shuffle(&mut flights);
        flights.sort_few_by_key(|(_, flight)| flight.content.kind() as u8);
        flights.dedup_by_key(|(_, flight)| flight.content.kind());
        if flights.iter().any(|(_, flight)| is_rare(flight.content.kind())) {
            flights.retain(|(_, flight)| is_rare(flight.content.kind()));
        }
        if flights.is_empty() {
            return;
        }
        let (id, flight) = self.rng.pick(&flights);
        let message = id.0;
        let ms = self.rng.pick(&[300, 1_000, 5_000, 12_000]);
        let late = Command::Delay { message, ms: Some(ms) };
        let commands = match (self.rng.below(8), flight.from, flight.to) {
            (0 | 1, Endpoint::Server(from), Endpoint::Server(to)) => vec![Command::Hold { from, to }],
            (2, ..) => vec![Command::Drop { message }],
            (3, ..) => vec![Command::Duplicate { message }],
            (4 | 5, ..) => vec![Command::Duplicate { message }, late],
            _ => vec![late],
        };
        let is_late = matches!(commands.last(), Some(Command::Delay { .. }));
        self.execute_all(commands);
        if is_late && ms > 1_000 && self.rng.below(3) > 0 {
            self.keep_buying(Span::from_ms(ms.into()));
        }
    }

    /// Holds a link while up to five messages from other senders arrive. It may drop the appends or the
    /// heartbeats among them.
    pub(super) fn reorder(&mut self, from: ServerId, to: ServerId) {
        self.trial.execute(Command::Hold { from, to });
        let overtakes = |flight: &Flight| {
            let is_arriving = flight.loss.is_none() && !flight.is_held();
            is_arriving && flight.to == Endpoint::Server(to) && flight.from != Endpoint::Server(from)
        };
        let next =
            |sim: &Sim| sim.network().flights().find(|(_, flight)| overtakes(flight)).map(|(id, _)| id);
        let lost = self.rng.pick(&[None, Some(MessageKind::Append), Some(MessageKind::Heartbeat)]);
        for _ in 0..=self.rng.below(5) {
            self.trial.wait_until(DELAY_THRESHOLD, |sim| next(sim).is_some());
            let Some(id) = next(self.sim()) else { break };
            if self.sim().network().flight(id).map(|flight| flight.content.kind()) == lost {
                self.trial.execute(Command::Drop { message: id.0 });
            } else {
                self.trial.wait_until(DELAY_THRESHOLD, |sim| sim.network().flight(id).is_none());
            }
        }
        self.trial.execute(Command::Release { from, to });
    }

    /// Lets a customer buy a few times, so that the cluster has moved on when this much time has passed.
    fn keep_buying(&mut self, span: Span) {
        let quarter = span.halved().halved();
        let customer = self.any_customer();
        for _ in 0..3 {
            self.trial.wait(quarter);
            let count = self.rng.pick(&[0, 0, 1, 3]);
            self.execute_all(vec![buy_sword(customer, None); count]);
        }
        self.trial.wait(quarter);
    }
}

pub(super) fn is_rare(kind: MessageKind) -> bool {
    matches!(
        kind,
        MessageKind::Snapshot | MessageKind::Vote | MessageKind::VoteAnswer | MessageKind::TimeoutNow
    )
}
