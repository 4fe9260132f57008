//! Tests that the headline reports what happens to a purchase and to the cluster. `sentences.rs` checks its
//! words.

use model::command::Command;
use model::frame::{Fact, Stuck};
use model::ids::{ClientId, RequestNumber, ServerId};
use model::rules::Rules;
use model::shop::Item;
use model::time::Time;
use model::wire::Start;
use narration::fact;
use narration::ledger::Ledger;
use raft::Node;
use raft::shop::{Goods, Trade};
use search::Plan;
use simulation::sim::{Answer, Cause, Detail, Options, Sim, TraceEvent};
use tests::{CHEOLSU, World, rule};

/// Returns a cluster of five that has had a leader for two seconds.
fn led(rules: &[&str]) -> World {
    let rules = rules.iter().map(|text| rule(text)).collect();
    let mut world = World::start(Start { seed: 7, rules, ..Start::default() });
    world.until_led();
    world.advance(world.frame().at.ms() + 2_000);
    world
}

/// Advances by `ms` and returns the names of the headlines in order, without consecutive repeats.
fn headlines(world: &mut World, ms: i64) -> Vec<&'static str> {
    let from = world.frame().at;
    let mut shown = Vec::new();
    for step in 0..=ms / 5 {
        world.advance(from.ms() + step * 5);
        shown.extend(world.frame().headline.map(|(kind, _)| kind.name()));
    }
    shown.dedup();
    shown
}

fn leading(world: &World) -> ServerId {
    world.frame().leader().expect("it is led").id
}

#[test]
fn a_run_has_a_headline_before_its_first_step() {
    assert_eq!(headlines(&mut World::new(1), 0), ["no-leader"]);
}

#[test]
fn a_lost_reply_and_a_retry_charge_once() {
    let mut world = led(&[]);
    world.act(Command::LoseAnswer { client: CHEOLSU });
    world.buy();
    let shown = headlines(&mut world, 900);
    assert!(shown.contains(&"loses-reply"), "{shown:?}");
    world.retry();
    assert_eq!(headlines(&mut world, 1_000)[..3], ["resends", "finds-in-cache", "tells"]);
}

#[test]
fn without_saved_replies_the_same_clicks_charge_twice() {
    let mut world = led(&["dedupe:off"]);
    world.act(Command::LoseAnswer { client: CHEOLSU });
    world.buy();
    headlines(&mut world, 900);
    world.retry();
    let shown = headlines(&mut world, 3_000);
    assert!(shown.contains(&"charges-again"), "{shown:?}");
}

#[test]
fn a_retry_of_a_lost_write_is_not_reported_as_paid_twice() {
    let rules = vec![rule("log:in-place")];
    let options = vec![("sync-ms".to_string(), 500)];
    let mut world = World::start(Start { seed: 7, servers: Some(1), rules, options, ..Start::default() });
    world.until_led();
    let server = leading(&world);
    world.advance(world.frame().at.ms() + 2_000);
    world.buy();
    world.advance(world.frame().at.ms() + 500);
    let disk = world.frame().servers[0].disk.clone().expect("a lone server shows its disk");
    let account = disk.accounts.iter().find(|it| it.owner == "Cheolsu").expect("the payment is written");
    assert!(!account.money_durable, "the payment has not reached the disk");
    world.act(Command::Crash { server });
    world.act(Command::Restart { server });
    let shown = headlines(&mut world, 15_000);
    assert!(shown.contains(&"tells"), "{shown:?}");
    assert!(!shown.contains(&"charges-again"), "{shown:?}");
}

#[test]
fn a_customer_who_has_paid_twice_is_not_said_to_be_charged_once() {
    let mut world = led(&["dedupe:leader-memory"]);
    world.buy();
    headlines(&mut world, 2_000);
    world.act(Command::CrashLeader);
    world.until_led();
    world.retry();
    let shown = headlines(&mut world, 12_000);
    assert!(shown.contains(&"charges-again"), "{shown:?}");
    world.retry();
    assert!(!headlines(&mut world, 1_000).contains(&"tells"));
}

#[test]
fn a_leader_that_is_cut_off_falls_silent() {
    let mut world = led(&[]);
    let others = ServerId::all(5).filter(|id| *id != leading(&world)).collect();
    world.act(Command::Partition { groups: vec![others], customers: None });
    assert_eq!(headlines(&mut world, 1_500), ["cut-off", "silence"]);
}

#[test]
fn nobody_answers_a_customer_who_is_cut_off() {
    let mut world = led(&[]);
    let server = ServerId::all(5).find(|id| *id != leading(&world)).expect("it has followers");
    let others = ServerId::all(5).filter(|id| *id != server).collect();
    world.act(Command::Partition { groups: vec![others], customers: Some(server) });
    world.buy();
    let shown = headlines(&mut world, 15_000);
    assert!(shown.contains(&"gives-up"), "{shown:?}");
}

/// Once a session has expired, no server can tell whether the purchase was made.
#[test]
fn an_unknown_outcome_is_not_reported_as_no_answer() {
    let sim = Sim::new(Options::default(), Rules::default(), 7, Time::ZERO);
    let headline_after_answer = |from: Option<ServerId>| {
        let trade = Trade::Buy(Goods { item: Item::LegendarySword, count: 1 });
        let (client, number, answer) = (CHEOLSU, RequestNumber(1), Answer::Unknown);
        let details = vec![Detail::Learned { client, number, trade, answer, from }];
        let cause = Cause::SyncReported { server: ServerId::new(0) };
        fact::of(
            &sim,
            &TraceEvent { number: 1, at: Time::ZERO, cause, details },
            None,
            &Default::default(),
            &mut Ledger::default(),
        )
        .map(|told| told.fact)
    };
    assert_eq!(headline_after_answer(None), Some(Fact::GivesUp { client: CHEOLSU }));
    assert_eq!(headline_after_answer(Some(ServerId::new(0))), None);
}

#[test]
fn a_stuck_cluster_says_why_between_all_other_steps() {
    let mut world = led(&[]);
    world.act(Command::Partition { groups: Vec::new(), customers: None });
    assert_eq!(headlines(&mut world, 2_000), ["event", "no-majority"]);
    world.act(Command::HealAll);
    let crash = |server| {
        world.act(Command::Crash { server });
        world.frame().headline.map(|(fact, _)| fact)
    };
    let shown: Vec<_> = ServerId::all(5).map(crash).collect();
    let few = |running| Fact::Stuck(Stuck::FewRunning { running, of: 5 });
    assert_eq!(shown[2..], [2, 1, 0].map(|running| Some(few(running))));
    world.act(Command::Restart { server: ServerId::new(0) });
    assert_eq!(headlines(&mut world, 15_000), ["restarts", "few-running"], "its elections lead nowhere");
}

#[test]
fn a_single_server_has_no_replication_headline() {
    let mut world = World::start(Start { seed: 7, servers: Some(1), ..Start::default() });
    world.buy();
    let shown = headlines(&mut world, 10_000);
    assert!(shown.ends_with(&["event", "tells", "alone"]) && !shown.contains(&"copies"), "{shown:?}");
}

#[test]
fn a_leader_that_was_cut_off_still_thinks_that_it_leads() {
    let mut world = led(&["check-quorum:off"]);
    let old = leading(&world);
    let others = ServerId::all(5).filter(|id| *id != old).collect();
    world.act(Command::Partition { groups: vec![vec![old], others], customers: None });
    let shown = headlines(&mut world, 15_000);
    assert!(shown.contains(&"old-leader"), "{shown:?}");
}

#[test]
fn votes_can_be_split() {
    let plan = (0..400).find(|seed| {
        let mut world = World::start(Start { seed: *seed, servers: Some(4), ..Start::default() });
        ServerId::all(2).for_each(|server| world.act(Command::TimeOut { server }));
        headlines(&mut world, 900).contains(&"split-vote")
    });
    assert!(plan.is_some(), "two candidates at once sometimes get two votes each");
}

#[test]
fn a_sale_that_only_the_leader_had_is_lost_with_it() {
    for rule in ["quorum:one", "queue:answer-on-enqueue"] {
        let mut world = led(&[rule]);
        let old = leading(&world);
        for server in ServerId::all(5).filter(|id| *id != old) {
            world.act(Command::Cut { from: old, to: server, both: true });
        }
        let (client, item) = (CHEOLSU, Item::LegendarySword);
        world.act(Command::Buy { client, item, count: None, server: Some(old) });
        headlines(&mut world, 500);
        world.act(Command::Crash { server: old });
        let shown = headlines(&mut world, 10_000);
        assert!(shown.contains(&"sale-lost"), "{rule:?}: {shown:?}");
        world.retry();
        headlines(&mut world, 10_000);
        assert_eq!(world.frame().score.paid_twice, 0, "{rule:?}: he has paid for his only sword");
    }
}

/// Replays a random run and checks each headline against the servers' state.
fn check(plan: &Plan, end: Time) {
    let mut sim: Sim = plan.sim();
    let mut ledger = Ledger::default();
    let mut answered: Vec<(ClientId, RequestNumber)> = Vec::new();
    let mut commands = plan.commands.iter().peekable();
    while sim.now() < end {
        let due = sim.next_due().unwrap_or(end);
        let event = match commands.next_if(|timed| timed.at <= due) {
            Some(timed) => {
                sim.advance_to(timed.at);
                sim.execute(&timed.command).ok()
            }
            None => sim.step(),
        };
        let Some(event) = event else { continue };
        for detail in &event.details {
            if let Detail::Learned { client, number, answer: Answer::Outcome(_), .. } = detail {
                answered.push((*client, *number));
            }
        }
        match fact::of(&sim, &event, None, &Default::default(), &mut ledger).map(|told| told.fact) {
            Some(Fact::Commits { have, .. }) => {
                let committed = |node: &Node| node.has_committed_in_own_term();
                assert!(have > 0 && sim.leaders().any(|(_, node)| committed(node)), "at {}", event.at);
            }
            Some(Fact::Wins { leader, .. }) => {
                let log = sim.node(leader).expect("it leads").log();
                let entries = log.entries_from(log.start().index.next());
                let has = |(client, number): &(ClientId, RequestNumber)| {
                    entries.iter().any(|entry| entry.payload.is_request(*client, *number))
                };
                let covered = log.start().index.0 > 0;
                assert!(
                    covered || answered.iter().all(has),
                    "{leader} lacks a purchase at {} of seed {}",
                    event.at,
                    plan.seed
                );
            }
            Some(Fact::ChargesAgain { .. } | Fact::SaleLost { .. }) => {
                panic!("no harm comes of right rules, but at {} of seed {}", event.at, plan.seed)
            }
            _ => {}
        }
    }
}

#[test]
fn headlines_of_random_runs_are_true() {
    let seeds = std::env::var("HUNT_SEEDS").map_or(100, |seeds| seeds.parse().expect("a number"));
    // With seed 1014, delayed votes elect a server after a newer leader has committed a sale.
    for seed in (0..seeds).chain([1_014]) {
        let run = search::run(seed, 1_500, Rules::default());
        check(&run.plan, run.end);
    }
}
