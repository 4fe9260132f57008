//! Checks the quorum sizes in frames, and the diagnosis of why a cluster is stuck, against the cluster's
//! actual behavior.

use std::collections::BTreeSet;

use model::command::Command;
use model::frame::{Frame, MessageKind, Quorum, Stuck};
use model::ids::{Endpoint, ServerId};
use model::rules::Rules;
use model::shop::Item;
use model::time::{Span, Time};
use model::wire::Start;
use simulation::sim::{self, Cause, Options, Sim};
use tests::{CHEOLSU, World, rule};

/// A cluster with this quorum rule and a leader.
fn led(servers: u8, quorum: &str) -> World {
    let rules = vec![rule(quorum)];
    let mut world = World::start(Start { seed: 7, servers: Some(servers), rules, ..Start::default() });
    world.until_led();
    world.advance(world.frame().at.ms() + 1_500);
    world
}

fn quorum(frame: &Frame) -> &Quorum {
    frame.quorum.as_ref().expect("a cluster")
}

/// Crashes one follower after another and tries to buy a sword after each crash. Returns how many
/// servers were up at the last purchase that succeeded.
fn fewest_servers_that_commit(mut world: World, servers: u8) -> u8 {
    let leading = world.frame().leader().expect("a leader").id;
    let followers: Vec<ServerId> = ServerId::all(servers).filter(|id| *id != leading).collect();
    let mut up = servers;
    for server in followers {
        world.act(Command::Crash { server });
        let frame = world.frame();
        let stuck = quorum(&frame).stuck;
        world.buy();
        // Wait no longer, because a leader without a majority soon steps down.
        world.advance(frame.at.ms() + 1_000);
        let after = world.frame();
        let sold = after.clients[0].requests[0].answer.is_some();
        let few = Stuck::FewRunning { running: up - 1, of: servers };
        assert_eq!(stuck, (!sold).then_some(few), "{servers} servers, {} up", up - 1);
        if !sold {
            break;
        }
        up -= 1;
    }
    up
}

#[test]
fn majority_needs_more_than_half_of_all_servers() {
    for (servers, needed) in [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3), (6, 4), (7, 4), (8, 5), (9, 5)] {
        let world = led(servers, "quorum:majority");
        let frame = world.frame();
        assert_eq!((quorum(&frame).votes, quorum(&frame).copies), (needed, needed), "of {servers}");
        assert_eq!(fewest_servers_that_commit(world, servers), needed, "of {servers}");
    }
}

#[test]
fn all_needs_every_server() {
    for servers in 1..=9 {
        let world = led(servers, "quorum:all");
        assert_eq!(quorum(&world.frame()).copies, servers);
        assert_eq!(fewest_servers_that_commit(world, servers), servers);
    }
}

#[test]
fn one_needs_only_the_leader() {
    for servers in 1..=9 {
        let world = led(servers, "quorum:one");
        let frame = world.frame();
        assert_eq!((quorum(&frame).votes, quorum(&frame).copies), (servers / 2 + 1, 1));
        assert_eq!(fewest_servers_that_commit(world, servers), 1);
    }
}

#[test]
fn of_the_living_needs_fewer_as_servers_go_silent() {
    let mut world = led(5, "quorum:of-the-living");
    assert_eq!(quorum(&world.frame()).copies, 3);
    let leading = world.frame().leader().expect("a leader").id;
    for server in ServerId::all(5).filter(|id| *id != leading).take(3) {
        world.act(Command::Crash { server });
    }
    assert!(quorum(&world.frame()).stuck.is_some(), "the leader still counts the crashed servers");
    world.advance(world.frame().at.ms() + 4_000);
    let frame = world.frame();
    assert_eq!((quorum(&frame).copies, quorum(&frame).stuck), (2, None), "it has given up on them");
}

#[test]
fn a_partition_without_a_majority_decides_nothing() {
    let mut world = led(5, "quorum:majority");
    let id = ServerId::new;
    world.act(Command::Partition {
        groups: vec![vec![id(0), id(1)], vec![id(2), id(3)], vec![id(4)]],
        customers: None,
    });
    assert_eq!(quorum(&world.frame()).stuck, Some(Stuck::NoMajority { together: 2 }));
    world.act(Command::HealAll);
    assert_eq!(quorum(&world.frame()).stuck, None);
}

fn act(sim: &mut Sim, command: Command) {
    assert!(sim.execute(&command).is_ok(), "{command:?}");
}

fn run(sim: &mut Sim, ms: u64) {
    let end = sim.now() + Span::from_ms(ms);
    while sim.step_until(end).is_some() {}
    sim.advance_to(end);
}

/// Five servers without a leader. Of three purchases, A has the first and B the first two.
fn leaderless() -> Sim {
    let [a, b, .., e] = [0, 1, 2, 3, 4].map(ServerId::new);
    let options = Options {
        latency: Span::from_ms(1),
        jitter: Span::ZERO,
        sync: Span::from_ms(1),
        ..Options::default()
    };
    let mut sim = Sim::new(options, Rules::default(), 1, Time::ZERO);
    act(&mut sim, Command::TimeOut { server: e });
    run(&mut sim, 100);
    for behind in [None, Some(a), Some(b)] {
        if let Some(server) = behind {
            act(&mut sim, Command::Cut { from: e, to: server, both: true });
        }
        act(
            &mut sim,
            Command::Buy { client: CHEOLSU, item: Item::LegendarySword, count: None, server: Some(e) },
        );
        run(&mut sim, 100);
    }
    ServerId::all(5).for_each(|server| act(&mut sim, Command::Crash { server }));
    ServerId::all(5).for_each(|server| act(&mut sim, Command::Restart { server }));
    act(&mut sim, Command::HealAll);
    let lengths: BTreeSet<_> = sim.nodes().map(|(_, node)| node.log().last()).collect();
    assert_eq!((lengths.len(), sim.leader()), (3, None));
    sim
}

/// Fires each server's election timer in turn, and infers from the replies why no server wins. Returns
/// `None` if one does.
fn stuck_by_trial(sim: &Sim) -> Option<Stuck> {
    let running: Vec<ServerId> =
        sim.servers().filter(|(_, it)| it.node.is_some() && !it.paused).map(|(id, _)| id).collect();
    let mut heard = Vec::new();
    for candidate in running.iter().copied() {
        let mut sim = sim.clone();
        let mut answered = BTreeSet::from([Endpoint::Server(candidate)]);
        // Under `quorum=of-the-living`, a server counts the replies only at its next timeout.
        for _ in 0..3 {
            act(&mut sim, Command::TimeOut { server: candidate });
            let end = sim.now() + Span::from_ms(20);
            while let Some(event) = sim.step_until(end) {
                if let Cause::Arrived(message) = event.cause
                    && matches!(message.kind, MessageKind::PreVoteAnswer | MessageKind::VoteAnswer)
                {
                    answered.insert(message.from);
                }
            }
            sim.advance_to(end);
        }
        if sim.leader().is_some() {
            return None;
        }
        heard.push((answered.len() as u8, candidate));
    }
    let with_majority: Vec<ServerId> =
        heard.iter().filter(|(answers, _)| *answers >= 3).map(|(_, id)| *id).collect();
    Some(match with_majority[..] {
        _ if running.len() < 3 => Stuck::FewRunning { running: running.len() as u8, of: 5 },
        [] => Stuck::NoMajority { together: heard.iter().map(|(answers, _)| *answers).max().unwrap_or(0) },
        [only] => Stuck::LogBehind { only: Some(only) },
        _ => Stuck::LogBehind { only: None },
    })
}

/// Tries all subsets of the ten links between five servers, cut in both directions.
#[test]
fn the_stuck_reason_is_right_for_any_cut_links() {
    let sim = leaderless();
    let pairs: Vec<(ServerId, ServerId)> =
        ServerId::all(5).flat_map(|from| ServerId::all(5).map(move |to| (from, to))).collect();
    let pairs: Vec<_> = pairs.into_iter().filter(|(from, to)| from < to).collect();
    let mut reasons = BTreeSet::new();
    for cuts in 0..1_u32 << pairs.len() {
        let mut sim = sim.clone();
        let cut = pairs.iter().enumerate().filter(|(nth, _)| cuts >> nth & 1 == 1).map(|(_, pair)| *pair);
        cut.clone().for_each(|(from, to)| act(&mut sim, Command::Cut { from, to, both: true }));
        let stuck = sim::stuck(&sim);
        assert_eq!(stuck, stuck_by_trial(&sim), "cut: {:?}", cut.collect::<Vec<_>>());
        reasons.insert(format!("{stuck:?}"));
    }
    // The six results: a server wins; A, B or both reach a majority but have stale logs; the largest
    // group has one or two servers.
    assert_eq!(reasons.len(), 6, "{reasons:?}");
}

/// Tries every set of hanging disks, with no server or one server isolated.
#[test]
fn the_stuck_reason_is_right_for_any_hanging_disks() {
    let sim = leaderless();
    for alone in std::iter::once(None).chain(ServerId::all(5).map(Some)) {
        for hanging in 0..1_u32 << 5 {
            let mut sim = sim.clone();
            for server in ServerId::all(5) {
                if let Some(alone) = alone.filter(|alone| *alone != server) {
                    act(&mut sim, Command::Cut { from: alone, to: server, both: true });
                }
                if hanging >> server.index() & 1 == 1 {
                    act(&mut sim, Command::SlowDisk { server, ms: None });
                }
            }
            let expected = stuck_by_trial(&sim).map(|_| Stuck::DisksHang);
            assert_eq!(sim::stuck(&sim), expected, "{alone:?} alone, disks {hanging:05b} hang");
        }
    }
}

/// Tries random mixes of one-way cuts, held links, crashed or paused servers, and rules.
#[test]
fn the_stuck_reason_is_right_for_mixed_faults() {
    let sim = leaderless();
    let rules = [
        "pre-vote:on",
        "pre-vote:off",
        "check-quorum:off",
        "log-check:length-only",
        "log-check:off",
        "quorum:one",
        "quorum:of-the-living",
    ];
    for world in 0..700_u64 {
        let mut sim = sim.clone();
        let wrong = rules[world as usize % rules.len()];
        act(&mut sim, Command::Rule(rule(wrong)));
        // Seed a small generator from the case number.
        let mut bits = (world + 1).wrapping_mul(0x9E37_79B9_7F4A_7C15);
        let mut is = |one_in: u64| {
            bits = bits.rotate_left(11).wrapping_mul(0xD134_2543_DE82_EF95).wrapping_add(1);
            (bits >> 40).is_multiple_of(one_in)
        };
        for from in ServerId::all(5) {
            for to in ServerId::all(5).filter(|to| *to != from) {
                match (is(4), is(6)) {
                    (true, _) => act(&mut sim, Command::Cut { from, to, both: false }),
                    (_, true) => act(&mut sim, Command::Hold { from, to }),
                    _ => {}
                }
            }
        }
        for server in ServerId::all(5) {
            match (is(8), is(8)) {
                (true, _) => act(&mut sim, Command::Crash { server }),
                (_, true) => act(&mut sim, Command::PauseServer { server }),
                _ => {}
            }
        }
        assert_eq!(sim::stuck(&sim), stuck_by_trial(&sim), "world {world}, {wrong}");
    }
}
