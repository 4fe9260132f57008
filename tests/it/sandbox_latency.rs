//! Tests the sandbox's latency analysis: how long a purchase takes, and which conditions are to blame,
//! if one disk hangs and two of five servers are in another region.

use model::command::Command;
use model::frame::{Condition, SandboxMeasurements};
use model::ids::ServerId;
use model::shop::Item;
use model::time::Span;
use model::wire::{Start, ToWorker};

use tests::{CHEOLSU, World};

const C: ServerId = ServerId::new(2);

fn now(world: &World) -> SandboxMeasurements {
    world.frame().measurements.expect("this is no lesson")
}

fn pass(world: &mut World, ms: i64) {
    world.advance(world.frame().at.ms() + ms);
}

fn act(world: &mut World, command: Command) {
    assert_eq!(world.ask(ToWorker::Do(command)).refused, None);
}

fn far_away(world: &mut World, ping_ms: u32) {
    act(world, Command::Option { name: "region-DE".to_string(), value: ping_ms });
}

/// Makes a purchase. Returns its latency in milliseconds and the conditions that increased it.
fn buy(world: &mut World) -> (u64, Vec<Condition>) {
    act(world, Command::buy(CHEOLSU, Item::LegendarySword));
    pass(world, 300);
    let SandboxMeasurements { purchase, delay_causes: costly, .. } = now(world);
    let purchase = purchase.filter(|purchase| purchase.replied_at.is_some()).expect("he has his sword");
    (purchase.latency(world.frame().at).ms(), costly)
}

#[test]
fn a_condition_is_blamed_only_while_it_adds_latency() {
    let mut world = World::start(Start::sandbox(7));
    assert_eq!(now(&world).purchase.expect("the shop is open").latency(world.frame().at).ms(), 9);
    far_away(&mut world, 70);
    assert_eq!(buy(&mut world), (9, vec![]), "three servers are near");
    act(&mut world, Command::SlowDisk { server: C, ms: None });
    assert_eq!(buy(&mut world), (79, vec![Condition::Disk, Condition::Distance]));
    let SandboxMeasurements { elections, previous_latency: before, purchase, .. } = now(&world);
    assert_eq!((elections, before), (0, Some(Span::from_ms(9))));
    let copies = purchase.expect("the last one").copies;
    let times: Vec<u64> = copies.iter().map(|(_, after)| after.ms()).collect();
    assert_eq!(times, [8, 8, 78, 78], "C never saves it");

    // Electing another leader does not help, because each region has only two working disks.
    pass(&mut world, 8_000);
    let SandboxMeasurements { elections, downtime: closed, is_unavailable: is_closed, .. } = now(&world);
    assert_eq!((elections, is_closed), (1, false));
    assert!((1_000..4_000).contains(&closed.ms()), "{closed:?}");
    buy(&mut world);
    assert_eq!(buy(&mut world), (79, vec![Condition::Disk, Condition::Distance]));
    far_away(&mut world, 0);
    assert_eq!(buy(&mut world), (9, vec![]));
}

#[test]
fn the_analysis_survives_sharing() {
    let mut world = World::start(Start::sandbox(7));
    far_away(&mut world, 70);
    act(&mut world, Command::SlowDisk { server: C, ms: None });
    buy(&mut world);
    let mut other = World::new(1);
    assert_ne!(now(&other), now(&world));
    other.open(world.share());
    assert_eq!(now(&other), now(&world));
}

#[test]
fn one_undo_reverts_commands_sent_together() {
    let mut world = World::start(Start::sandbox(7));
    world.ask(ToWorker::Undo);
    let before = world.hash();
    let far = Command::Option { name: "region-DE".to_string(), value: 70 };
    let both = vec![Command::SlowDisk { server: C, ms: None }, far];
    assert_eq!(world.ask(ToWorker::Press(both)).refused, None);
    assert_ne!(world.hash(), before);
    world.ask(ToWorker::Undo);
    assert_eq!(world.hash(), before);
}

#[test]
fn jitter_does_not_change_which_condition_is_blamed() {
    for seed in 0..20 {
        let mut world = World::start(Start::paper(seed));
        far_away(&mut world, 70);
        assert_eq!(buy(&mut world).1, [], "seed {seed}");
        act(&mut world, Command::SlowDisk { server: C, ms: Some(100) });
        assert_eq!(buy(&mut world).1, [Condition::Disk, Condition::Distance], "seed {seed}");
        far_away(&mut world, 0);
        assert_eq!(buy(&mut world).1, [], "seed {seed}");
    }
}

#[test]
fn a_slowed_disk_of_the_papers_shop_can_crash_while_it_writes() {
    let mut world = World::start(Start::paper(7));
    act(&mut world, Command::SlowDisk { server: C, ms: Some(100) });
    act(&mut world, Command::buy(CHEOLSU, Item::LegendarySword));
    pass(&mut world, 50);
    assert_eq!(world.frame().servers[2].last_index, 4);
    act(&mut world, Command::Tear { server: C, index: None });
    act(&mut world, Command::Restart { server: C });
    assert_eq!(world.frame().servers[2].last_index, 3);
}
