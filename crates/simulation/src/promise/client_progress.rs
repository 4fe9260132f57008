//! The customer's side of `serves-again`: a client that keeps trying must get through to a working leader.
//! From then on, the leader's progress is checked.

use std::collections::BTreeMap;

use model::ids::{Ask, ClientId, Endpoint};
use model::time::Time;
use raft::Note;

use super::availability::reaches_majority;
use crate::sim::{Cause, Detail, Loss, Sim, TraceEvent};

/// How often a client may time out, per server. Asking each server once should be enough.
const TIMEOUTS_PER_SERVER: usize = 2;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClientProgress {
    /// For each request or read, how often it has timed out in a row although a leader was within reach, and
    /// when that began.
    timeouts: BTreeMap<(ClientId, Ask), (usize, Time)>,
}

impl ClientProgress {
    pub fn see(&mut self, detail: &Detail) {
        let got_through = match *detail {
            Detail::Learned { client, number, from: Some(_), .. }
            | Detail::Noted {
                note:
                    Note::Queues { client, number, .. }
                    | Note::KnowsRequest { client, number }
                    | Note::QueueFull { client, number },
                ..
            } => (client, Ask::Request(number)),
            Detail::Saw { client, number, .. } => (client, Ask::Read(number)),
            _ => return,
        };
        self.timeouts.remove(&got_through);
    }

    /// If this event is one timeout too many, the time of the first one.
    pub fn starving_since(&mut self, sim: &Sim, event: &TraceEvent) -> Option<Time> {
        match event.cause {
            Cause::Lost { message, why: Loss::Chance | Loss::AnswerLost | Loss::Full } => {
                self.timeouts.retain(|(client, _), _| {
                    ![message.from, message.to].contains(&Endpoint::Client(*client))
                });
                None
            }
            Cause::ClientTimedOut { client, ask }
                if needs_leader(sim, client, ask) && can_reach_leader(sim, client) =>
            {
                let (count, since) = self.timeouts.entry((client, ask)).or_insert((0, event.at));
                *count += 1;
                (*count > TIMEOUTS_PER_SERVER * sim.servers().count()).then_some(*since)
            }
            Cause::ClientTimedOut { client, ask } => {
                self.timeouts.remove(&(client, ask));
                None
            }
            _ => None,
        }
    }
}

/// A read of one server's own copy stays with that server.
fn needs_leader(sim: &Sim, client: ClientId, ask: Ask) -> bool {
    let reads_latest =
        || sim.clients().iter().any(|it| it.id == client && it.reading.is_some_and(|read| read.latest));
    matches!(ask, Ask::Request(_)) || reads_latest()
}

fn can_reach_leader(sim: &Sim, client: ClientId) -> bool {
    let (network, client) = (sim.network(), Endpoint::Client(client));
    // A delayed message holds up later ones on its link.
    let is_held_up = network.flights().any(|(_, flight)| {
        [flight.from, flight.to].contains(&client) && flight.due.since(flight.sent) > sim.options().election
    });
    !is_held_up
        && sim.leaders().any(|(id, node)| {
            let leader = Endpoint::Server(id);
            network.is_open(client, leader) && network.is_open(leader, client) && reaches_majority(sim, node)
        })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::promise::fixture::{CHEOLSU, FIRST, execute, fixture};
    use model::command::Command;

    /// The numbers of the timeouts, out of ten, that count as too many.
    fn too_many(sim: &Sim) -> Vec<u32> {
        let cause = Cause::ClientTimedOut { client: CHEOLSU, ask: Ask::Request(FIRST) };
        let event = TraceEvent { number: 1, at: sim.now(), cause, details: Vec::new() };
        let mut progress = ClientProgress::default();
        (1..=10).filter(|_| progress.starving_since(sim, &event).is_some()).collect()
    }

    #[test]
    fn a_client_may_time_out_twice_per_server_unless_it_cannot_reach_the_leader() {
        let mut fixture = fixture();
        assert_eq!(too_many(&fixture.sim), [7, 8, 9, 10]);
        let groups = vec![vec![fixture.leader, fixture.follower]];
        execute(&mut fixture.sim, Command::Partition { groups, customers: Some(fixture.lagging) });
        assert_eq!(too_many(&fixture.sim), []);
    }
}
