//! Two short kinds of random run, for bugs that the usual mix of faults hides or hardly reaches. A batch plays one of
//! them beside each of its runs under the correct rules.

use model::command::Command;
use model::ids::ClientId;
use model::rules::Rules;
use model::shop::Item;
use model::time::Span;
use simulation::sim::{Answer, Client, Options};

use crate::faults::FaultGenerator;
use crate::random_run::{begin, options, result};
use crate::world::World;
use crate::{Rng, RunResult};

pub fn run(seed: u32, rules: Rules) -> RunResult {
    // Callers choose the rules by the seed's last bits.
    let mut rng = Rng::new(seed, 23);
    if rng.below(4) == 0 { busy(seed, rules, &mut rng) } else { contested(seed, rules, &mut rng) }
}

/// Overlapping purchases and reads without any fault. Elsewhere, a needless election breaks no promise, and a retry
/// hides a lost answer.
fn busy(seed: u32, rules: Rules, rng: &mut Rng) -> RunResult {
    let Options { queue_limit, session, .. } = Options::default();
    let (customers, client_timeout) = (3, Span::from_ms(600_000));
    let options =
        Options { loss_percent: 0, customers, client_timeout, queue_limit, session, ..options(seed) };
    let election = options.election;
    let mut world = begin(seed, options, rules);
    let leader = world.sim.server_ids()[0];
    world.execute(Command::TimeOut { server: leader });
    wait(&mut world, election.doubled());
    // With tight timing, another server may have timed out before the first heartbeat.
    if world.counters.campaigns > 1 || world.sim.nodes().any(|(_, node)| node.leader() != Some(leader)) {
        return result(world, None);
    }
    for _ in 0..40 {
        let customer = &world.sim.clients()[rng.below(customers.into()) as usize];
        let client = customer.id;
        world.execute(if rng.below(3) == 0 && !is_reading(customer) {
            Command::View { client, server: None }
        } else {
            buy(client)
        });
        wait(&mut world, Span::from_ms(1 + rng.below(election.ms() / 5)));
    }
    let is_served = |client: &Client| {
        !is_reading(client) && client.requests.iter().all(|it| matches!(it.answer, Some(Answer::Outcome(_))))
    };
    let are_served = (0..50).any(|_| {
        wait(&mut world, election);
        world.sim.clients().iter().all(is_served)
    });
    let complaint = if world.counters.campaigns > 1 || world.sim.leader() != Some(leader) {
        Some("without any fault, a busy leader loses its office")
    } else {
        (!are_served).then_some("without any fault, a request or a read gets no answer")
    };
    let run = result(world, None);
    RunResult { mistake: run.mistake.or(complaint.map(String::from)), ..run }
}

/// One election after another, with messages that outlive their term and disks that outlast a timeout.
fn contested(seed: u32, rules: Rules, rng: &mut Rng) -> RunResult {
    let options = Options { servers: rng.pick(&[3, 3, 4, 5, 5]), reorder: true, ..options(seed) };
    let election_ms = options.election.ms();
    let mut world = begin(seed, options, rules);
    let mut clients = FaultGenerator::new(seed, 100);
    let (late_percent, mut last_message) = (rng.pick(&[10, 30, 50]), 0);
    while world.sim.event_count() < 1_000 {
        let servers = world.sim.server_ids();
        let server = world.decider.filter(|_| rng.below(2) == 0).unwrap_or(rng.pick(&servers));
        let mut commands = match rng.below(100) {
            0..=3 => vec![Command::TimeOut { server }],
            4 | 5 => vec![Command::Crash { server }, Command::Restart { server }],
            6 | 7 => vec![Command::TransferLeadership { server }],
            8 => vec![Command::SlowDisk { server, ms: Some(1 + rng.below(3 * election_ms) as u32) }],
            9..=11 => vec![Command::SpeedUpDisk { server }],
            12 if servers.len() > 3 => vec![Command::RemoveServer { server }],
            13 if servers.len() < 5 => vec![Command::AddServer],
            14..=23 => clients.client_commands(&world.sim),
            _ => Vec::new(),
        };
        for (id, _) in world.sim.network().flights() {
            if id.0 > last_message && rng.below(100) < late_percent {
                commands.push(Command::Delay { message: id.0, ms: Some(rng.below(4 * election_ms) as u32) });
            }
            last_message = last_message.max(id.0);
        }
        commands.into_iter().for_each(|command| drop(world.execute(command)));
        wait(&mut world, Span::from_ms(1 + rng.below(election_ms / 8)));
    }
    result(world, None)
}

fn wait(world: &mut World, span: Span) {
    world.advance_before(world.sim.now() + span);
}

fn buy(client: ClientId) -> Command {
    Command::Buy { client, item: Item::LegendarySword, count: None, server: None }
}

fn is_reading(client: &Client) -> bool {
    client.reading.is_some_and(|read| read.waiting.is_some())
}
