//! Tests that customers get through whenever the cluster can serve them.

use model::command::Command;
use model::frame::{EventKind, Role};
use model::ids::ServerId;
use model::promise::PromiseId;
use model::rules::Rules;
use model::shop::Item;
use model::time::{Span, Time};
use model::wire::Start;
use search::{Rng, parallel_for_each};
use simulation::promise::Promises;
use simulation::sim::{Answer, Options, Sim};
use tests::{CHEOLSU, World, cheolsu, sample_size};

use crate::support::from_env;

fn pass(world: &mut World, ms: u64) {
    world.advance(world.frame().at.ms() + ms as i64);
}

/// Ten rounds of "Crash leader", "Retry request" and bringing a server back, with pauses of up to ten seconds.
fn press_the_buttons(start: Start) {
    let seed = start.seed;
    let mut rng = Rng::new(seed, 0);
    let mut world = World::start(start);
    pass(&mut world, 3_000);
    let paid = cheolsu(&world.frame())[0].money;
    for round in 0..10 {
        let mut pause = |world: &mut World| pass(world, rng.pick(&[0, 1]) * rng.below(10_001));
        world.until_led();
        world.act(Command::CrashLeader);
        pause(&mut world);
        let before = world.lines.len();
        world.retry();
        pause(&mut world);
        // Every other round leaves its server down, so up to two are.
        let down: Vec<_> = world.frame().servers.into_iter().filter(|it| it.role == Role::Down).collect();
        for server in down.iter().filter(|_| round % 2 == 1) {
            world.act(Command::Restart { server: server.id });
        }
        world.until_answered(1);
        // A press at the reply's own instant would go ahead of it, and that reply would end the next round.
        pass(&mut world, 1);
        let from_cache = |kind| matches!(kind, EventKind::AnswersFromCache | EventKind::KnowsRequest);
        assert!(
            world.lines[before..].iter().any(|line| from_cache(line.kind)),
            "seed {seed}:\n{}",
            world.event_list()
        );
        assert!(world.lines[before..].iter().all(|line| line.kind != EventKind::GivesUp), "seed {seed}");
        pause(&mut world);
    }
    pass(&mut world, 10_000);
    assert!(cheolsu(&world.frame()).iter().all(|account| account.money == paid), "seed {seed}");
}

#[test]
fn on_home_and_in_the_sandbox_every_retry_ends_at_the_reply_cache() {
    parallel_for_each(0..sample_size(3, 200), |seed| {
        press_the_buttons(Start::home(seed));
        press_the_buttons(Start { seed, ..Start::lost_receipt() });
        press_the_buttons(Start::sandbox(seed));
    });
}

/// Up to four faults that stay: crashes, cut links, and disks that hang or are slow.
fn faults(seed: u32, servers: u8) -> Vec<Command> {
    let mut rng = Rng::new(seed, 0);
    let count = 1 + rng.below(4);
    let fault = |_| {
        let [server, to] = [(); 2].map(|()| ServerId::new(rng.below(servers.into()) as u8));
        match rng.below(8) {
            0 => Command::Crash { server },
            1..=4 => Command::Cut { from: server, to, both: rng.below(3) > 0 },
            _ => Command::SlowDisk { server, ms: rng.pick(&[None, None, None, Some(2_000), Some(10_000)]) },
        }
    };
    (0..count).map(fault).collect()
}

/// Whether Cheolsu, who keeps trying, gets two swords one after the other within ten minutes of these faults.
fn recovers(seed: u32, servers: u8) -> (bool, Sim) {
    let mut sim =
        Sim::new(Options { servers, tries: 100, ..Options::default() }, Rules::default(), seed, Time::ZERO);
    let mut promises = Promises::default();
    let mut play = |sim: &mut Sim, commands: &[Command], ms| {
        for command in commands {
            if let Ok(event) = sim.execute(command) {
                promises.see(sim, &event);
            }
        }
        let end = sim.now() + Span::from_ms(ms);
        while let Some(event) = sim.step_until(end) {
            promises.see(sim, &event);
        }
        sim.advance_to(end);
    };
    let buy = [Command::buy(CHEOLSU, Item::LegendarySword)];
    play(&mut sim, &[Command::TimeOut { server: ServerId::new(0) }], 2_000);
    play(&mut sim, &faults(seed, servers), 0);
    play(&mut sim, &buy, 300_000);
    play(&mut sim, &buy, 300_000);
    let broken: Vec<(PromiseId, Time)> = promises.broken().collect();
    assert_eq!(broken, [], "seed {seed}: {:?}", faults(seed, servers));
    let is_served = sim.clients()[0].requests.iter().all(|it| matches!(it.answer, Some(Answer::Outcome(_))));
    (is_served, sim)
}

/// Raft promises this only within the timing of section 5.6, and with a connected majority.
#[test]
fn the_customer_is_served_despite_lasting_faults_if_progress_is_possible() {
    parallel_for_each(0..from_env("FAULT_SETS", sample_size(60, 3_000)), |seed| {
        let servers = [3, 5][seed as usize % 2];
        let (is_served, sim) = recovers(seed, servers);
        assert!(
            is_served || !simulation::promise::can_make_progress(&sim),
            "seed {seed}: {:?}",
            faults(seed, servers)
        );
    });
}

/// These runs need `crates/raft/src/slow_disks.rs`: here the old leader's vote is needed (297, 1949), or an
/// election outlasts its timeout (460, 1074).
#[test]
fn our_own_mechanisms_still_recover_from_slow_disks() {
    for seed in [297, 1949, 460, 1074] {
        assert!(recovers(seed, [3, 5][seed as usize % 2]).0, "seed {seed}");
    }
}
