//! The random commands that put a leader's lease to the test: clock drift within the bound, and the steps
//! to a stale read. The leader is isolated, the others are hurried into an election, and one customer buys
//! from the new leader while another reads the stock at the old one.
//!
//! A clock leaves the bound only through the option `clock-percent`.

use model::clock::{ClockRate, DRIFT_PERCENT_MAX};
use model::command::Command;
use model::ids::{ClientId, ServerId};
use model::shop::Item;
use simulation::sim::Sim;

use super::rng::Rng;

/// Draws the next commands, or `None` to leave the draw to the other faults.
pub(crate) fn draw(rng: &mut Rng, sim: &Sim) -> Option<Vec<Command>> {
    let (old, _) = sim.leaders().min_by_key(|(_, node)| node.term())?;
    let reader = ClientId::of_customer(sim.options().customers);
    let read = Command::ViewStock { client: reader, server: Some(old) };
    if let Some(new) = sim.leader().filter(|new| *new != old) {
        let (client, item) = (ClientId::of_customer(1), Item::LegendarySword);
        let buy = Command::Buy { client, item, count: None, server: Some(new) };
        return Some(vec![if rng.below(2) == 0 { buy } else { read }]);
    }
    let others: Vec<ServerId> = sim.server_ids().into_iter().filter(|id| *id != old).collect();
    let server = *others.get(rng.below(others.len() as u64) as usize)?;
    Some(match rng.below(20) {
        0 => drift(rng, sim, old),
        1 => vec![Command::Partition { groups: vec![vec![old], others], customers: None }],
        // The isolated side may still be a majority, whose followers the lease depends on.
        2 => vec![Command::Cut { from: old, to: server, both: true }],
        3 => vec![Command::TimeOut { server }],
        4 => vec![Command::Crash { server }, Command::Restart { server }, Command::TimeOut { server }],
        5..=7 => vec![read],
        _ => return None,
    })
}

/// Changes all clocks that are within the bound. Half of the draws are the worst case for the lease: the
/// leader's clock is as slow as allowed, and all others are as fast.
fn drift(rng: &mut Rng, sim: &Sim, leader: ServerId) -> Vec<Command> {
    let is_worst_case = rng.below(2) == 0;
    let slowest = ClockRate::SLOWEST_SAFE.percent();
    let within = sim.servers().filter(|(_, server)| server.clock.rate().is_within_bound());
    let change = |(server, _)| {
        let percent = match (is_worst_case, server == leader) {
            (true, true) => slowest,
            (true, false) => ClockRate::FASTEST_SAFE.percent(),
            (false, _) => slowest + rng.below(u64::from(2 * DRIFT_PERCENT_MAX + 1)) as u32,
        };
        Command::ClockRate { server, percent }
    };
    within.map(change).collect()
}
