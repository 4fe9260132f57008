//! Four short kinds of random run, for bugs that the usual mix of faults hides or hardly reaches. A batch plays one of
//! them beside each of its runs under the correct rules.
//!
//! A quarter of these runs are `busy`, where the leader must stay in office and answer every request at the first
//! attempt. An eighth are `joining` or `leaving`, and the others `contested`.

use model::command::Command;
use model::ids::{ClientId, ServerId};
use model::rules::Rules;
use model::shop::Item;
use model::time::Span;
use simulation::sim::{Answer, Client, Options};

use crate::faults::FaultGenerator;
use crate::random_run::{begin, options, result};
use crate::world::World;
use crate::{Rng, RunResult};

pub(crate) fn run(seed: u32, rules: Rules) -> RunResult {
    // Callers choose the rules by the seed's last bits.
    let mut rng = Rng::new(seed, 23);
    match rng.below(8) {
        0 | 1 => busy(seed, rules, &mut rng),
        2 if rng.below(5) == 0 => leaving(seed, rules, &mut rng),
        2 => joining(seed, rules, &mut rng),
        _ => contested(seed, rules, &mut rng),
    }
}

/// Overlapping purchases and reads without any fault. Elsewhere, a needless election breaks no promise, and a retry
/// hides a lost answer. In half of the runs, only a bare majority is up, so that the leader needs every follower.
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
    if rng.below(2) == 0 {
        let ids = world.sim.server_ids();
        for &server in &ids[ids.len() / 2 + 1..] {
            world.execute(Command::Crash { server });
        }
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
    result_with(world, complaint)
}

/// A server with a slow disk joins a busy cluster. It never has all committed entries, so only a round that it
/// finishes in time can admit it. In half of the runs, the leader then hears it, but no majority.
fn joining(seed: u32, rules: Rules, rng: &mut Rng) -> RunResult {
    let servers = rng.pick(&[3, 4, 5]);
    let latency = Span::from_ms(1 + rng.below(20));
    let options = Options { servers, latency, jitter: Span::ZERO, customers: 1, ..Options::default() };
    let election_ms = options.election.ms();
    let sync = options.sync;
    let mut world = begin(seed, options, rules);
    let members = world.sim.server_ids();
    let leader = members[0];
    let newcomer = ServerId::new(servers);
    // Ten purchases for each timeout.
    let sell_for = |world: &mut World, timeouts: u64| {
        for _ in 0..10 * timeouts {
            world.execute(buy(ClientId::of_customer(1)));
            wait(world, Span::from_ms(election_ms / 10));
        }
    };
    world.execute(Command::TimeOut { server: leader });
    sell_for(&mut world, 1);
    world.execute(Command::AddServer);
    // Its disk hangs once it has stored the term, without which it would answer nothing.
    while !world.is_abandoned()
        && world.sim.node(newcomer).is_some_and(|node| node.leader().is_none())
        && world.counters.events < 1_000
    {
        wait(&mut world, Span::from_ms(1));
    }
    wait(&mut world, sync);
    world.execute(Command::SlowDisk { server: newcomer, ms: None });
    if rng.below(2) == 0 {
        // With the newcomer, those that it still hears would be a majority.
        for &from in &members[members.len() / 2..] {
            world.execute(Command::Cut { from, to: leader, both: false });
        }
        wait(&mut world, Span::from_ms(5 * election_ms));
        return result(world, None);
    }
    sell_for(&mut world, 2);
    world.execute(Command::SpeedUpDisk { server: newcomer });
    world.execute(Command::SlowDisk { server: newcomer, ms: Some(election_ms as u32 / 5) });
    sell_for(&mut world, 3);
    let is_admitted = world.sim.members().contains(newcomer);
    result_with(world, (!is_admitted).then_some("a slow server that keeps up gets no vote"))
}

/// A leader removes itself, and then hears one server too few. Its own vote no longer counts.
fn leaving(seed: u32, rules: Rules, rng: &mut Rng) -> RunResult {
    let options = Options { servers: rng.pick(&[3, 4, 5]), customers: 1, ..Options::default() };
    let election = options.election;
    let mut world = begin(seed, options, rules);
    let servers = world.sim.server_ids();
    let leader = servers[0];
    let others = &servers[1..];
    world.execute(Command::TimeOut { server: leader });
    wait(&mut world, election);
    world.execute(Command::RemoveServer { server: leader });
    for &from in &others[others.len() / 2..] {
        world.execute(Command::Cut { from, to: leader, both: false });
    }
    wait(&mut world, Span::from_ms(5 * election.ms()));
    result(world, None)
}

fn result_with(world: World, complaint: Option<&str>) -> RunResult {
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
    while !world.is_abandoned() && world.sim.event_count() < 1_000 {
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
    Command::buy(client, Item::LegendarySword)
}

fn is_reading(client: &Client) -> bool {
    client.reading.is_some_and(|read| read.waiting.is_some())
}
