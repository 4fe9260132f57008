//! Machines under load (lessons 1 and 2). Waiting times must agree with queueing theory, and
//! crashes must have the effects that the lessons describe.

use model::command::{Command, Refusal};
use model::ids::{ClientId, ServerId};
use model::rules::{Rules, WebState};
use model::shop::Item;
use model::time::{Span, Time};
use raft::Note;
use simulation::load::{Histogram, Kind, Machine, Machines};
use simulation::promise::Promises;
use simulation::sim::{Answer, Detail, Options, Sim, TraceEvent};

use tests::CHEOLSU;

const YEONGHUI: ClientId = ClientId::of_customer(2);

/// The options for one machine that does everything.
fn one_server(users: u32) -> Options {
    Options {
        servers: 0,
        users,
        queue_limit: u32::MAX,
        latency: Span::from_ms(5),
        jitter: Span::ZERO,
        ..Options::default()
    }
}

/// The options for web servers in front of a database.
fn web_servers(web_servers: u8, users: u32) -> Options {
    Options { web_servers, ..one_server(users) }
}

struct World {
    sim: Sim,
    promises: Promises,
    events: Vec<TraceEvent>,
}

impl World {
    fn new(options: Options, seed: u32) -> World {
        World::with_rules(options, seed, Rules::default())
    }

    fn with_rules(options: Options, seed: u32, rules: Rules) -> World {
        let sim = Sim::new(options, rules, seed, Time::ZERO);
        World { sim, promises: Promises::default(), events: Vec::new() }
    }

    /// Lets time pass. Trace events without details are dropped, because every request produces some.
    fn pass(&mut self, ms: u64) {
        let until = self.sim.now() + Span::from_ms(ms);
        while let Some(event) = self.sim.step_until(until) {
            self.observe(event);
        }
        self.sim.advance_to(until);
    }

    fn observe(&mut self, event: TraceEvent) {
        self.promises.see(&self.sim, &event);
        if !event.details.is_empty() {
            self.events.push(event);
        }
    }

    fn act(&mut self, command: Command) {
        let event = self.sim.execute(&command).unwrap_or_else(|why| panic!("{command:?}: {why:?}"));
        self.observe(event);
    }

    fn machines(&self) -> &Machines {
        self.sim.machines().expect("a world without a cluster")
    }

    fn machine(&self, id: ServerId) -> &Machine {
        self.machines().get(id).expect("the machine exists")
    }

    fn details<T>(&self, look: impl Fn(&Detail) -> Option<T>) -> Vec<(Time, T)> {
        let of = |event: &TraceEvent| {
            event.details.iter().filter_map(&look).map(|found| (event.at, found)).collect::<Vec<_>>()
        };
        self.events.iter().flat_map(of).collect()
    }

    fn broken(&self) -> Vec<&'static str> {
        self.promises.broken().map(|(name, _)| name.into_str()).collect()
    }

    /// Measures the response times of the next `ms` milliseconds.
    fn measure(&mut self, ms: u64) -> Histogram {
        // Any command about the load starts a new measurement.
        let users = self.sim.options().users;
        self.act(Command::Users { count: users });
        self.pass(ms);
        self.machines().measurement().response_times.clone()
    }
}

/// M/M/1: if the mean service time is 1 ms and the utilization is ρ, a request takes 1 / (1 - ρ) ms on
/// average, waiting included.
#[test]
fn the_response_time_agrees_with_m_m_1() {
    for (users, seconds) in [(50_000, 100), (80_000, 150), (90_000, 500)] {
        let theory = 1_000 * 100_000 / (100_000 - u64::from(users));
        for seed in [1, 2] {
            let mut world = World::new(one_server(users), seed);
            world.pass(20_000);
            let measured = world.measure(1_000 * seconds).mean().us();
            println!("{users} users, seed {seed}: {measured} µs, M/M/1 {theory} µs");
            let off = measured.abs_diff(theory) * 100 / theory;
            assert!(off < 10, "{users} users, seed {seed}: {measured} µs, M/M/1 says {theory}");
        }
    }
}

#[test]
fn a_thousand_users_make_a_load_of_one_percent() {
    let mut world = World::new(one_server(1_000), 1);
    world.pass(2_000);
    let took = world.measure(60_000);
    assert!((500..=700).contains(&took.count()), "about 10 requests a second: {}", took.count());
    assert!((900..=1_100).contains(&took.mean().us()), "it takes 1 ms: {:?}", took.mean());
    let reading = world.machines().reading_at(world.machine(ServerId::SINGLE), world.sim.now());
    assert!(reading.busy <= 3, "{reading:?}");
}

/// The knee of the curve. At 50 % load a request takes about twice as long as on an idle server,
/// and at 95 % more than ten times as long.
#[test]
fn response_times_rise_steeply_close_to_full_load() {
    let mut world = World::new(one_server(1_000), 3);
    world.pass(2_000);
    let idle = world.measure(100_000).mean().us();
    let mut mean = |users| {
        world.act(Command::Users { count: users });
        world.pass(10_000);
        world.measure(60_000).mean().us()
    };
    let (half, knee) = (mean(50_000), mean(95_000));
    println!("idle {idle} µs, 50 % {half} µs, 95 % {knee} µs");
    assert!((15..=25).contains(&(half * 10 / idle)), "at 50 % load {half} µs, idle {idle} µs");
    assert!(knee > 6 * half && knee > 10 * idle, "at 95 % load {knee} µs, at 50 % {half} µs");
}

#[test]
fn a_million_users_fill_the_memory_in_24_seconds() {
    let mut world = World::new(one_server(1_000_000), 1);
    world.pass(10_000);
    let queue = world.machine(ServerId::SINGLE).queue();
    assert!((88_000..=92_000).contains(&queue), "the queue grows by 9,000 a second: {queue}");
    assert!(world.machines().reading(world.sim.now()).answered.abs_diff(1_000) < 100);
    world.pass(20_000);
    let full = world.details(|detail| matches!(detail, Detail::OutOfMemory { .. }).then_some(()));
    let [(at, ())] = full[..] else { panic!("it must run out of memory exactly once: {full:?}") };
    assert!((23_000..=26_000).contains(&at.ms()), "at {at}");
    assert!(!world.machines().is_up(ServerId::SINGLE));
    let lost = world.details(|detail| match detail {
        Detail::Requests { moved: 0, lost, .. } => Some(*lost),
        _ => None,
    });
    assert!((215_000..=225_000).contains(&lost[0].1), "every waiting request is lost: {lost:?}");
    let crashed_with = world.machines().totals();
    world.pass(1_000);
    assert_eq!(world.machines().totals().answered, crashed_with.answered, "a crashed server answers nobody");
    assert_eq!(world.machines().requests(), 0);
}

#[test]
fn a_server_with_a_million_users_survives_one_burst_but_not_two() {
    let mut world = World::new(one_server(1_000), 1);
    world.act(Command::Burst { count: 100_000 });
    let server = world.machine(ServerId::SINGLE);
    assert_eq!(server.queue(), 100_000 - 1);
    assert_eq!(world.machines().memory_kb(server, world.sim.options()), 1_000 * 5 + 100_000 * 50);
    world.pass(105_000);
    assert!(world.machine(ServerId::SINGLE).queue() < 10, "it serves 1,000 a second");
    assert_eq!(world.machines().totals().failed, 0);
    world.act(Command::Users { count: 1_000_000 });
    assert!(world.machines().is_up(ServerId::SINGLE));
    world.pass(3_000);
    world.act(Command::Burst { count: 100_000 });
    assert!(world.machines().is_up(ServerId::SINGLE));
    world.act(Command::Burst { count: 100_000 });
    world.pass(1);
    assert!(!world.machines().is_up(ServerId::SINGLE));
}

#[test]
fn a_queue_limit_keeps_the_server_alive() {
    let mut world = World::new(one_server(1_000_000), 1);
    world.act(Command::Option { name: "queue-limit".into(), value: 1_000 });
    world.pass(30_000);
    assert!(world.machines().is_up(ServerId::SINGLE));
    let reading = world.machines().reading(world.sim.now());
    assert!(reading.answered.abs_diff(1_000) < 100 && reading.failed.abs_diff(9_000) < 400, "{reading:?}");
    world.act(Command::buy(CHEOLSU, Item::LegendarySword));
    world.pass(3_000);
    let learned = learned(&world);
    assert!(matches!(learned[..], [Answer::Busy | Answer::Outcome(_)]), "refused, or lucky: {learned:?}");
}

/// The highest limit is effectively none: the machine still runs out of memory.
#[test]
fn a_new_queue_limit_starts_a_new_measurement() {
    let mut world = World::new(one_server(1_000), 1);
    let limit = |value| Command::Option { name: "queue-limit".into(), value };
    world.act(limit(1_000));
    world.pass(3_000);
    world.act(limit(1_000_000));
    let (points, since) = (world.machines().points().len(), world.machines().measurement().since);
    assert_eq!((points, since), (1, world.sim.now()));
    world.act(Command::Burst { count: 400_000 });
    assert!(!world.machines().is_up(ServerId::SINGLE), "it ran out of memory");
    assert_eq!(world.sim.execute(&limit(1_000_001)), Err(Refusal::BadMessage));
}

fn learned(world: &World) -> Vec<Answer> {
    let learned = world.details(|detail| match detail {
        Detail::Learned { answer, .. } => Some(*answer),
        _ => None,
    });
    learned.into_iter().map(|(_, answer)| answer).collect()
}

/// Returns the requests answered per second with `count` web servers, and the queue lengths at the web
/// servers and at the database.
fn throughput(count: u8) -> (u64, usize, usize) {
    let mut world = World::new(web_servers(count, 400_000), 1);
    world.pass(2_000);
    let took = world.measure(3_000);
    let at_web =
        world.machines().iter().filter(|machine| machine.kind == Kind::Web).map(Machine::queue).sum();
    (took.count() / 3, at_web, world.machine(ServerId::DATABASE).queue())
}

/// 4,000 requests arrive per second, and one web server can serve 2,000. With two or more, the database
/// is the bottleneck at 3,000.
#[test]
fn more_web_servers_do_not_help_beyond_the_limit_of_the_database() {
    for (count, expected, database_is_the_bottleneck) in
        [(1, 2_000, false), (2, 3_000, true), (5, 3_000, true), (8, 3_000, true)]
    {
        let (measured, at_web, at_database) = throughput(count);
        println!(
            "{count} web servers: {measured} a second, {at_web} wait there, {at_database} at the database"
        );
        assert!(measured.abs_diff(expected) < 100, "{count}: {measured} a second");
        assert_eq!(at_database > at_web, database_is_the_bottleneck, "{count}: {at_web} and {at_database}");
    }
}

#[test]
fn a_crash_of_web_servers_loses_no_request() {
    for seed in 1..=5 {
        let mut world = World::new(web_servers(5, 150_000), seed);
        world.pass(1_000);
        world.act(Command::buy(CHEOLSU, Item::LegendarySword));
        // Depending on the seed, the request is now in the network, at a web server or at the database.
        world.pass(u64::from(4 + seed));
        for number in 1..=4 {
            world.act(Command::Crash { server: ServerId::web(number) });
        }
        world.pass(1_000);
        world.act(Command::Users { count: 0 });
        world.pass(10_000);
        let totals = world.machines().totals();
        assert_eq!((totals.failed, totals.arrived), (0, totals.answered), "seed {seed}");
        assert_eq!(world.machines().requests(), 0);
        assert_eq!(learned(&world).len(), 1, "Cheolsu gets his answer");
        assert_eq!(world.broken(), Vec::<&str>::new());
    }
}

#[test]
fn without_the_database_every_request_fails_but_no_data_is_lost() {
    let mut world = World::new(web_servers(5, 100_000), 1);
    world.act(Command::buy(CHEOLSU, Item::LegendarySword));
    world.pass(1_000);
    assert_eq!(learned(&world).len(), 1);
    world.act(Command::Crash { server: ServerId::DATABASE });
    let before = world.machines().totals().answered;
    world.pass(2_000);
    assert_eq!(world.machines().totals().answered, before);
    assert!(world.machines().reading(world.sim.now()).failed > 500);
    assert!(!world.machines().serves());
    world.act(Command::Restart { server: ServerId::DATABASE });
    world.act(Command::View { client: CHEOLSU, server: None });
    world.pass(1_000);
    let seen = world.details(|detail| match detail {
        Detail::Saw { view, latest: true, .. } => Some(view.account.money),
        _ => None,
    });
    assert_eq!(seen.last().map(|(_, money)| *money), Some(90_000), "the purchase was on disk");
    assert_eq!(world.broken(), Vec::<&str>::new());
}

/// Cheolsu buys a sword from one web server, then views his account on that one and on another.
fn buy_at_one_web_server_and_look_at_two(rules: Rules) -> World {
    let mut world = World::with_rules(web_servers(5, 100_000), 1, rules);
    let (client, item) = (CHEOLSU, Item::LegendarySword);
    world.act(Command::Buy { client, item, count: None, server: Some(ServerId::web(1)) });
    world.pass(500);
    for server in [1, 2] {
        world.act(Command::View { client, server: Some(ServerId::web(server)) });
        world.pass(500);
    }
    world
}

fn in_web_servers() -> Rules {
    Rules { web_state: WebState::InWebServers, ..Rules::default() }
}

fn seen(world: &World) -> Vec<i64> {
    let seen = world.details(|detail| match detail {
        Detail::Saw { view, .. } => Some(view.account.money),
        _ => None,
    });
    seen.into_iter().map(|(_, money)| money).collect()
}

#[test]
fn every_web_server_shows_the_data_of_the_database() {
    let world = buy_at_one_web_server_and_look_at_two(Rules::default());
    assert_eq!(seen(&world), [90_000, 90_000]);
    assert_eq!(world.broken(), Vec::<&str>::new());
}

#[test]
fn web_servers_that_keep_state_disagree() {
    let mut world = buy_at_one_web_server_and_look_at_two(in_web_servers());
    assert_eq!(seen(&world), [90_000, 100_000]);
    assert_eq!(world.broken(), ["latest-is-latest"]);
    assert_eq!(world.machine(ServerId::DATABASE).requests(), 0, "nobody asks the database");
    // Each web server has a different first purchase: Cheolsu's on one, Yeonghui's on the other.
    let (client, item) = (YEONGHUI, Item::MagicShield);
    world.act(Command::Buy { client, item, count: None, server: Some(ServerId::web(2)) });
    world.pass(500);
    assert!(world.broken().contains(&"same-order"));
    // Cheolsu's purchase was confirmed, but it exists only in this web server's memory.
    world.act(Command::Crash { server: ServerId::web(1) });
    world.act(Command::Restart { server: ServerId::web(1) });
    assert!(world.broken().contains(&"done-is-kept"));
}

#[test]
fn a_repeated_purchase_is_applied_once() {
    let mut world = World::new(web_servers(3, 100_000), 1);
    world.act(Command::LoseAnswer { client: CHEOLSU });
    world.act(Command::buy(CHEOLSU, Item::LegendarySword));
    world.pass(1_000);
    assert_eq!(learned(&world), []);
    world.act(Command::Retry { client: CHEOLSU });
    world.pass(1_000);
    assert_eq!(learned(&world).len(), 1);
    let kept = |detail: &Detail| match detail {
        Detail::Noted { note: Note::AnswersFromCache { .. }, server } => Some(*server),
        _ => None,
    };
    assert_eq!(world.details(kept).len(), 1);
    let shop = world.sim.shop(ServerId::DATABASE).expect("the database has a ledger");
    assert_eq!(shop.accounts()[&CHEOLSU.owner()].money, 90_000);
    assert_eq!(world.broken(), Vec::<&str>::new());
}

#[test]
fn adding_and_removing_web_servers_loses_no_request() {
    let mut world = World::new(web_servers(5, 150_000), 1);
    for count in [1, 8, 2, 3, 8] {
        world.pass(500);
        world.act(Command::WebServers { count });
        assert_eq!(world.machines().web_servers_up(), count);
    }
    world.act(Command::Users { count: 0 });
    world.pass(5_000);
    let totals = world.machines().totals();
    assert_eq!((totals.failed, totals.arrived), (0, totals.answered));
}

/// Returns a pseudorandom command. It uses its own generator, so that it does not depend on the
/// simulator's.
fn random_command(round: u64) -> Command {
    let dice = round.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407) >> 33;
    let web = ServerId::web(1 + (dice / 7 % 4) as u8);
    match dice % 12 {
        0 => Command::Users { count: (dice / 12 % 400_000) as u32 },
        1 => Command::Burst { count: (dice / 12 % 3_000) as u32 },
        2 | 3 => Command::Crash { server: web },
        4..=6 => Command::Restart { server: web },
        7 => Command::Crash { server: ServerId::DATABASE },
        8 | 9 => Command::Restart { server: ServerId::DATABASE },
        10 => Command::WebServers { count: 1 + (dice / 12 % 4) as u8 },
        _ => Command::buy(CHEOLSU, Item::MagicShield),
    }
}

/// At all times, each request is answered, failed or still at a machine, and in the end none is left at
/// a machine. All promises hold throughout.
#[test]
fn no_request_disappears_in_random_runs() {
    for seed in 0..40 {
        let mut world = World::new(web_servers(4, 100_000), seed);
        for round in 0..30 {
            if let Ok(event) = world.sim.execute(&random_command(u64::from(seed) * 100 + round)) {
                world.observe(event);
            }
            world.pass(40);
            let totals = world.machines().totals();
            let waiting = world.machines().requests() as u64;
            assert_eq!(totals.arrived, totals.answered + totals.failed + waiting, "seed {seed}");
        }
        world.act(Command::Users { count: 0 });
        for server in (1..=4).map(ServerId::web).chain([ServerId::DATABASE]) {
            let _ = world.sim.execute(&Command::Restart { server });
        }
        world.pass(20_000);
        let totals = world.machines().totals();
        assert_eq!(world.machines().requests(), 0, "seed {seed}");
        assert_eq!(totals.arrived, totals.answered + totals.failed, "seed {seed}");
        assert_eq!(world.broken(), Vec::<&str>::new(), "seed {seed}");
    }
}

#[test]
fn the_seed_determines_the_run() {
    let hash = |seed| {
        let mut world = World::new(web_servers(3, 200_000), seed);
        (0..10).for_each(|round| {
            let _ = world.sim.execute(&random_command(round));
            world.pass(100);
        });
        world.sim.hash()
    };
    assert_eq!(hash(1), hash(1));
    assert_ne!(hash(1), hash(2));
}

/// In a cluster, a burst comes from the named customers. With machines under load, it comes from
/// anonymous users.
#[test]
fn a_burst_comes_from_customers_in_a_cluster_and_from_users_elsewhere() {
    let burst = |mut sim: Sim, count| {
        let event = sim.execute(&Command::Burst { count }).expect("a burst is possible in every world");
        let asked = event.details.iter().filter(|detail| matches!(detail, Detail::Asked { .. })).count();
        let line = narration::line(&sim, &event).expect("the event list shows a burst");
        (asked, sim.machines().map(|machines| machines.totals().arrived), line.text)
    };
    let cluster = || Sim::new(Options::default(), Rules::default(), 1, Time::ZERO);
    assert_eq!(burst(cluster(), 2), (2, None, "event.burst.customers".to_string()));
    assert_eq!(burst(cluster(), 1), (1, None, "event.burst.customer".to_string()));
    let machines = || Sim::new(one_server(0), Rules::default(), 1, Time::ZERO);
    assert_eq!(burst(machines(), 2), (0, Some(2), "event.burst.users".to_string()));
    assert_eq!(burst(machines(), 1), (0, Some(1), "event.burst.user".to_string()));
}

#[test]
fn a_burst_needs_somebody_who_can_send_a_request() {
    let cluster = Sim::new(Options::default(), Rules::default(), 1, Time::ZERO);
    let machines = Sim::new(one_server(0), Rules::default(), 1, Time::ZERO);
    for mut sim in [cluster.clone(), machines] {
        for (count, refusal) in [(0, Refusal::BadMessage), (1_000_001, Refusal::TooLarge)] {
            let hash = sim.hash();
            assert_eq!(sim.execute(&Command::Burst { count }).map(|_| ()), Err(refusal), "{count}");
            assert_eq!(sim.hash(), hash, "a refused command changes nothing");
        }
    }
    let mut sim = cluster;
    sim.execute(&Command::Burst { count: 1_000_000 }).expect("both customers press the button");
    let again = sim.execute(&Command::Burst { count: 1 }).map(|_| ());
    assert_eq!(again, Err(Refusal::EverybodyAsked), "both are waiting for an answer");
}

#[test]
fn clusters_refuse_commands_for_machines_and_the_other_way_round() {
    let mut world = World::new(web_servers(2, 1_000), 1);
    let [a, b] = [0, 1].map(ServerId::new);
    let hash = world.sim.hash();
    for (command, refusal) in [
        (Command::Crash { server: a }, Refusal::NoSuchServer),
        (Command::Crash { server: ServerId::web(3) }, Refusal::NoSuchServer),
        (Command::Crash { server: ServerId::SINGLE }, Refusal::NoSuchServer),
        (Command::Restart { server: ServerId::web(1) }, Refusal::NotDown),
        (Command::CrashLeader, Refusal::NoLeader),
        (Command::TimeOut { server: ServerId::web(1) }, Refusal::NoSuchServer),
        (Command::PauseServer { server: ServerId::DATABASE }, Refusal::NoSuchServer),
        (Command::Cut { from: a, to: b, both: true }, Refusal::NoSuchServer),
        (Command::Damage { server: ServerId::DATABASE, index: None }, Refusal::NoSuchServer),
        (Command::View { client: CHEOLSU, server: Some(ServerId::DATABASE) }, Refusal::NoSuchServer),
        (Command::Users { count: 1_000_001 }, Refusal::TooLarge),
        (Command::WebServers { count: 9 }, Refusal::BadMessage),
        (Command::Option { name: "web-servers".into(), value: 2 }, Refusal::NeedsReset),
    ] {
        assert_eq!(world.sim.execute(&command).map(|_| ()), Err(refusal), "{command:?}");
    }
    assert_eq!(world.sim.hash(), hash, "a refused command changes nothing");
    let mut cluster = Sim::new(Options::default(), Rules::default(), 1, Time::ZERO);
    for command in [Command::Users { count: 1 }, Command::WebServers { count: 1 }] {
        assert_eq!(cluster.execute(&command).map(|_| ()), Err(Refusal::NotInThisLesson), "{command:?}");
    }
    let mut one = Sim::new(one_server(1_000), Rules::default(), 1, Time::ZERO);
    assert_eq!(one.execute(&Command::WebServers { count: 1 }).map(|_| ()), Err(Refusal::NotInThisLesson));
}
