//! Tests the playground's basic scenario through the driver: elect a leader, buy a sword, crash the
//! leader and retry. It also covers refused commands and rule changes during a run.

use model::command::{Command, Refusal};
use model::frame::Answer;
use model::shop::Item;

use tests::{CHEOLSU, World, cheolsu, rule};

fn money_and_swords(world: &mut World) -> Vec<(i64, i64)> {
    let frame = world.frame();
    cheolsu(&frame).iter().map(|account| (account.money, account.items[&Item::LegendarySword])).collect()
}

#[test]
fn a_purchase_reaches_a_majority_and_then_every_account() {
    let mut world = World::new(7);
    let leading = world.until_led();
    world.buy();
    let frame = world.until_answered(1);
    assert_eq!(frame.clients[0].requests[0].answer, Some(Answer::Done));
    let holders = frame.servers.iter().filter(|server| server.durable_index >= 3).count();
    assert!(holders >= 3, "on {holders} disks");
    assert_eq!(frame.leader().map(|leader| leader.id), Some(leading));
    world.advance(frame.at.ms() + 2_000);
    assert_eq!(money_and_swords(&mut world), [(90_000, 1); 5]);
}

#[test]
fn after_a_crash_another_server_leads_and_nothing_is_lost() {
    let mut world = World::new(7);
    let first = world.until_led();
    world.buy();
    world.until_answered(1);
    world.act(Command::CrashLeader);
    assert_eq!(world.frame().leader().map(|leader| leader.id), None);
    let second = world.until_led();
    assert_ne!(first, second);
    world.act(Command::Restart { server: first });
    let now = world.frame().at.ms();
    world.advance(now + 5_000);
    assert_eq!(
        world.frame().leader().map(|leader| leader.id),
        Some(second),
        "a returning server does not depose a healthy leader"
    );
    assert_eq!(money_and_swords(&mut world), [(90_000, 1); 5]);
}

#[test]
fn a_retry_with_a_new_number_buys_two_swords() {
    let mut world = World::new(7);
    world.until_led();
    world.buy();
    world.until_answered(1);
    world.act(Command::RetryAsNew { client: CHEOLSU });
    let now = world.until_answered(2).at.ms();
    world.advance(now + 2_000);
    assert_eq!(money_and_swords(&mut world), [(80_000, 2); 5]);
}

#[test]
fn an_impossible_command_is_refused_and_changes_nothing() {
    let mut world = World::new(7);
    let before = world.hash();
    let a = "A".parse().expect("a server");
    let network = |loss_percent, latency_ms| Command::Network {
        loss_percent,
        latency_ms,
        jitter_ms: None,
        reorder: None,
    };
    let heartbeat = |ms| Command::Pace { heartbeat_ms: Some(ms), election_ms: None, sync_ms: None };
    for (command, refusal) in [
        (Command::CrashLeader, Refusal::NoLeader),
        (Command::Retry { client: CHEOLSU }, Refusal::NothingToRetry),
        (Command::Drop { message: 99 }, Refusal::NoSuchMessage),
        (Command::Partition { groups: vec![vec![a], vec![a]], customers: None }, Refusal::BadMessage),
        (network(Some(101), None), Refusal::BadMessage),
        (network(None, Some(60_001)), Refusal::BadMessage),
        (heartbeat(9), Refusal::BadMessage),
        (heartbeat(60_001), Refusal::BadMessage),
        (Command::Restart { server: a }, Refusal::NotDown),
        (Command::Crash { server: "F".parse().expect("a server") }, Refusal::NoSuchServer),
        (
            Command::Buy { client: CHEOLSU, item: Item::MagicShield, count: Some(0), server: None },
            Refusal::BadMessage,
        ),
    ] {
        assert_eq!(world.try_act(command.clone()), Err(refusal), "{command:?}");
    }
    assert_eq!(world.hash(), before);
    for command in [network(Some(100), None), network(None, Some(60_000)), heartbeat(10), heartbeat(60_000)] {
        assert_eq!(world.try_act(command.clone()), Ok(()), "{command:?}");
    }
}

#[test]
fn a_smaller_quorum_takes_effect_without_a_new_request() {
    let mut world = World::new(7);
    let leading = world.until_led();
    world.act(Command::Rule(rule("quorum:all")));
    let follower = world.frame().server_ids().find(|id| *id != leading);
    world.act(Command::Crash { server: follower.expect("four servers follow") });
    world.buy();
    let now = world.frame().at.ms();
    world.advance(now + 2_000);
    assert_eq!(
        world.frame().clients[0].requests[0].answer,
        None,
        "one server is down, and all must have the entry"
    );
    world.act(Command::Rule(rule("quorum:majority")));
    assert_eq!(world.until_answered(1).clients[0].requests[0].answer, Some(Answer::Done));
}

#[test]
fn a_changed_rule_does_not_change_the_past() {
    let mut world = World::new(7);
    let leading = world.until_led();
    world.act(Command::Rule(rule("dedupe:off")));
    world.buy();
    world.until_answered(1);
    world.retry();
    let now = world.frame().at.ms();
    world.advance(now + 3_000);
    world.act(Command::Rule(rule("dedupe:replicated")));
    let follower = world.frame().server_ids().find(|id| *id != leading);
    let server = follower.expect("four servers follow");
    world.act(Command::Crash { server });
    world.act(Command::Restart { server });
    let now = world.frame().at.ms();
    world.advance(now + 5_000);
    assert_eq!(
        money_and_swords(&mut world),
        [(80_000, 2); 5],
        "a restarted server replays the log under the rules of that time"
    );
}

#[test]
fn a_resumed_follower_does_not_campaign_against_a_living_leader() {
    let mut world = World::new(7);
    let leading = world.until_led();
    world.act(Command::Rule(rule("pre-vote:off")));
    let follower = world.frame().server_ids().find(|id| *id != leading);
    let server = follower.expect("four servers follow");
    world.act(Command::PauseServer { server });
    let now = world.frame().at.ms();
    world.advance(now + 8_000);
    world.act(Command::ResumeServer { server });
    world.advance(now + 12_000);
    let frame = world.frame();
    assert_eq!(frame.leader().map(|leader| leader.id), Some(leading));
    assert!(frame.servers.iter().all(|server| server.term == 1), "{}", world.event_list());
}
