//! Tests how frames report the records on a server's disk as written, synced, torn or damaged, and what
//! a crash does to them. In a cluster, a frame contains only the disk that the page has requested.

use model::command::Command;
use model::frame::{Disk, DiskSpeed, FRAME_BYTES_MAX, Frame, InPlace, RecordState, Role, Stride, Verdict};
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::shop::Item;
use model::time::Span;
use model::wire::{Part, Start, ToWorker};

use crate::support::frame_size::{Peak, busy, measure};
use tests::{World, rule};

/// Starts lesson 3, which has one server. `log` selects a wrong rule for its log.
fn single_server(log: Option<&str>) -> World {
    let rules = log.into_iter().map(|value| rule(&format!("log:{value}"))).collect();
    let lesson = LessonId::WriteAheadLog;
    World::start(Start { lesson: Some(lesson), part: Part::Challenge, rules, ..Start::default() })
}

fn a() -> model::ids::ServerId {
    "A".parse().expect("a server")
}

fn disk(frame: &Frame) -> &Disk {
    frame.servers[0].disk.as_ref().expect("a single server always shows its disk")
}

fn states(frame: &Frame) -> Vec<(u64, RecordState)> {
    disk(frame).records.iter().map(|record| (record.entry.index, record.state)).collect()
}

/// Buys a sword and lets `ms` milliseconds pass. The request takes 100 ms to arrive, and a sync takes
/// another 100 ms.
fn buy_and_wait(world: &mut World, ms: i64) -> Frame {
    world.buy();
    let now = world.frame().at.ms();
    world.advance(now + ms);
    world.frame()
}

fn last(frame: &Frame) -> (u64, RecordState) {
    *states(frame).last().expect("a record")
}

#[test]
fn a_record_is_written_then_synced_and_a_crash_loses_it_if_it_was_only_written() {
    let mut world = single_server(None);
    assert_eq!(states(&world.frame()), [1, 2].map(|index| (index, RecordState::Synced)));
    let frame = buy_and_wait(&mut world, 150);
    assert_eq!((last(&frame), disk(&frame).synced), ((3, RecordState::Written), 2));
    world.advance(210);
    assert_eq!((last(&world.frame()), disk(&world.frame()).synced), ((3, RecordState::Synced), 3));
    let frame = buy_and_wait(&mut world, 150);
    assert_eq!(last(&frame), (4, RecordState::Written));
    world.act(Command::Crash { server: a() });
    let frame = world.frame();
    assert_eq!((frame.servers[0].role, last(&frame)), (Role::Down, (3, RecordState::Synced)));
}

#[test]
fn a_hanging_disk_finishes_its_sync_once_it_is_fast_again() {
    let mut world = single_server(None);
    let server = a();
    for (slow, speed) in [(Some(60_000), DiskSpeed::Slow(Span::from_ms(60_000))), (None, DiskSpeed::Hangs)] {
        world.act(Command::SlowDisk { server, ms: slow });
        let frame = buy_and_wait(&mut world, 50_000);
        assert_eq!((last(&frame).1, frame.servers[0].disk_speed), (RecordState::Written, speed));
    }
    world.act(Command::SpeedUpDisk { server });
    let now = world.frame().at.ms();
    world.advance(now + 250);
    let frame = world.frame();
    assert_eq!((last(&frame).1, frame.servers[0].disk_speed), (RecordState::Synced, DiskSpeed::Usual));
}

#[test]
fn a_torn_record_is_cut_off_but_a_damaged_one_keeps_the_server_down() {
    let mut world = single_server(None);
    buy_and_wait(&mut world, 150);
    world.act(Command::Tear { server: a(), index: None });
    assert_eq!(last(&world.frame()), (3, RecordState::Torn));
    world.act(Command::Restart { server: a() });
    assert_eq!(last(&world.frame()), (2, RecordState::Synced), "nobody was told that entry 3 is durable");
    // Removing the torn record takes a sync.
    let now = world.frame().at.ms();
    world.advance(now + 150);
    world.act(Command::Crash { server: a() });
    assert!(!world.frame().servers[0].stays_down);
    world.act(Command::Damage { server: a(), index: None });
    assert_eq!(
        (last(&world.frame()), world.frame().servers[0].stays_down),
        ((2, RecordState::Damaged), true)
    );
    world.act(Command::Restart { server: a() });
    assert_eq!(world.frame().servers[0].role, Role::Down, "the server refuses to start");
    world.act(Command::Damage { server: a(), index: Some(0) });
    assert!(
        !disk(&world.frame()).has_identity && states(&world.frame()).is_empty(),
        "index 0 wipes the whole disk"
    );
}

#[test]
fn without_a_log_a_crash_can_fall_between_the_money_and_the_item() {
    let mut world = single_server(Some("in-place"));
    assert_eq!((states(&world.frame()), disk(&world.frame()).accounts.len()), (vec![], 0));
    let of = |frame: &Frame| -> InPlace {
        disk(frame).accounts.iter().find(|account| account.owner == "Cheolsu").expect("his account").clone()
    };
    let frame = buy_and_wait(&mut world, 150);
    assert_eq!((of(&frame).money, of(&frame).money_durable), (90_000, false));
    world.advance(210);
    let half = of(&world.frame());
    assert_eq!((half.money, half.money_durable, half.items[&Item::LegendarySword]), (90_000, true, 0));
    world.act(Command::Crash { server: a() });
    world.act(Command::Restart { server: a() });
    let frame = world.frame();
    let broken =
        frame.promises.iter().find(|promise| promise.name == PromiseId::MoneyAndGoods).expect("a promise");
    assert_eq!(broken.verdict, Verdict::Broken);
    let account = frame.accounts.iter().find(|account| account.owner == "Cheolsu").expect("his account");
    assert_eq!((account.money, account.items[&Item::LegendarySword]), (90_000, 0), "he paid for nothing");
}

#[test]
fn without_a_log_a_crash_in_a_purchase_leaves_earlier_items_alone() {
    let mut world = single_server(Some("in-place"));
    buy_and_wait(&mut world, 1_000);
    buy_and_wait(&mut world, 210);
    world.act(Command::Crash { server: a() });
    world.act(Command::Restart { server: a() });
    let frame = world.frame();
    let account = frame.accounts.iter().find(|account| account.owner == "Cheolsu").expect("his account");
    assert_eq!((account.money, account.items[&Item::LegendarySword]), (80_000, 1));
}

#[test]
fn the_second_write_makes_a_purchase_in_place_complete() {
    let mut world = single_server(Some("in-place"));
    let frame = buy_and_wait(&mut world, 270);
    let rest = disk(&frame).accounts.iter().map(|account| account.items_durable).collect::<Vec<_>>();
    assert_eq!(rest, [false, false], "the second write, with the sword, is not durable yet");
    world.advance(520);
    let frame = world.frame();
    assert!(disk(&frame).accounts.iter().all(|account| account.money_durable && account.items_durable));
    assert_eq!(frame.clients[0].requests[0].answer.map(|answer| answer.name()), Some("done"));
}

/// Commands run at whole milliseconds, and messages arrive in between. If a user steps to a line of the
/// event list and crashes the server, the crash must still directly follow that event.
#[test]
fn a_crash_after_a_step_comes_right_after_the_event_of_that_step() {
    let step_to = |world: &mut World, text: &str| {
        for _ in 0..20 {
            world.ask(ToWorker::Step(Stride::Line));
            if world.lines.last().is_some_and(|line| line.text == text) {
                return;
            }
        }
        panic!("the line {text} does not appear: {}", world.event_list());
    };
    let mut world = single_server(None);
    world.buy();
    step_to(&mut world, "event.appends.one");
    world.act(Command::Tear { server: a(), index: None });
    assert_eq!(last(&world.frame()), (3, RecordState::Torn));

    let mut world = single_server(None);
    world.buy();
    step_to(&mut world, "event.start");
    world.act(Command::CrashLeader);
    assert_eq!(last(&world.frame()), (3, RecordState::Synced));

    let mut world = single_server(Some("in-place"));
    world.buy();
    step_to(&mut world, "event.overwrites-in-place.money");
    world.act(Command::CrashLeader);
    world.act(Command::Restart { server: a() });
    let broken = |promise: &model::frame::Promise| promise.verdict == Verdict::Broken;
    let names: Vec<PromiseId> =
        world.frame().promises.into_iter().filter(broken).map(|promise| promise.name).collect();
    assert_eq!(names, [PromiseId::MoneyAndGoods], "the crash came between the two writes");
}

#[test]
fn in_a_cluster_only_the_requested_disk_is_sent() {
    let mut world = World::new(7);
    world.until_led();
    let with_disk = |frame: &Frame| -> Vec<String> {
        let found = frame.servers.iter().filter(|server| server.disk.is_some());
        found.map(|server| server.id.to_string()).collect()
    };
    assert_eq!(with_disk(&world.frame()), Vec::<String>::new());
    let frame = world.ask(ToWorker::Disk { of: Some("C".parse().expect("a server")) }).frame;
    assert_eq!(with_disk(&frame), ["C"]);
    let now = world.frame().at.ms();
    world.advance(now + 5_000);
    assert_eq!(with_disk(&world.frame()), ["C"], "until somebody looks elsewhere");
    let frame = world.ask(ToWorker::Disk { of: None }).frame;
    assert_eq!(with_disk(&frame), Vec::<String>::new());
}

#[test]
fn a_busy_frame_with_a_disk_stays_small() {
    let mut world = busy();
    world.ask(ToWorker::Disk { of: Some(a()) });
    let Peak { bytes, .. } = measure(&mut world, 200);
    assert_eq!(world.frame().servers[0].disk.as_ref().map(|disk| disk.records.len()), Some(24));
    assert!(bytes <= FRAME_BYTES_MAX, "{bytes} bytes");
    println!("the largest frame with a disk: {bytes} bytes");
}

#[test]
fn a_long_log_shows_its_newest_records() {
    let mut world = single_server(None);
    for _ in 0..30 {
        buy_and_wait(&mut world, 400);
    }
    let frame = world.frame();
    let indexes: Vec<u64> = states(&frame).into_iter().map(|(index, _)| index).collect();
    assert_eq!((disk(&frame).earlier, indexes.len(), indexes.last()), (8, 24, Some(&32)));
}
