//! Measures the speed of the simulator. Run it with `cargo bench`.
//!
//! `minute` simulates one minute of five servers and checks all promises. Heartbeats are sent every
//! 50 ms and messages take 10 to 15 ms, as in well-known Raft visualizations, so that the figures
//! can be compared.

// Benchmarks run natively only.
#[cfg(target_arch = "wasm32")]
fn main() {}

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    divan::main();
}

#[cfg(not(target_arch = "wasm32"))]
mod minute {
    use divan::Bencher;
    use model::command::Command;
    use model::ids::ClientId;
    use model::rules::Rules;
    use model::shop::Item;
    use model::time::{Span, Time};
    use simulation::promise::Promises;
    use simulation::sim::{Options, Sim};

    const MINUTE_MS: i64 = 60_000;

    fn world() -> (Sim, Promises) {
        let options = Options {
            heartbeat: Span::from_ms(50),
            election: Span::from_ms(150),
            sync: Span::from_ms(1),
            latency: Span::from_ms(10),
            jitter: Span::from_ms(5),
            ..Options::default()
        };
        let mut world = (Sim::new(options, Rules::default(), 1, Time::from_ms(-2_000)), Promises::default());
        run_to(&mut world, Time::ZERO);
        assert!(world.0.leader().is_some(), "a leader was elected before the minute begins");
        world
    }

    fn run_to((sim, promises): &mut (Sim, Promises), to: Time) {
        while let Some(event) = sim.step_until(to) {
            promises.see(sim, &event);
        }
        sim.advance_to(to);
    }

    /// An idle cluster that only exchanges heartbeats.
    #[divan::bench]
    fn idle(bencher: Bencher) {
        bencher.with_inputs(world).bench_values(|mut world| {
            run_to(&mut world, Time::from_ms(MINUTE_MS));
            world.0.event_count()
        });
    }

    /// Four purchases or sales per second.
    #[divan::bench]
    fn four_requests_a_second(bencher: Bencher) {
        bencher.with_inputs(world).bench_values(|mut world| {
            let (client, item) = (ClientId::of_customer(1), Item::MagicShield);
            for (turn, ms) in (0..MINUTE_MS).step_by(250).enumerate() {
                run_to(&mut world, Time::from_ms(ms));
                let command = match turn % 2 {
                    0 => Command::buy(client, item),
                    _ => Command::Sell { client, item, count: None, server: None },
                };
                world.0.execute(&command).expect("a client can always send a request");
            }
            run_to(&mut world, Time::from_ms(MINUTE_MS));
            world.0.event_count()
        });
    }
}

/// One second with a million users. They send 10,000 requests, and the single server can serve
/// 1,000 of them, so the queue grows.
#[cfg(not(target_arch = "wasm32"))]
mod load {
    use divan::Bencher;
    use model::rules::Rules;
    use model::time::Time;
    use simulation::promise::Promises;
    use simulation::sim::{Options, Sim};

    fn world(web_servers: u8, users: u32) -> (Sim, Promises) {
        let options = Options { servers: 0, web_servers, users, queue_limit: u32::MAX, ..Options::default() };
        let mut sim = Sim::new(options, Rules::default(), 1, Time::ZERO);
        run_to(&mut sim, &mut Promises::default(), 5_000);
        (sim, Promises::default())
    }

    fn run_to(sim: &mut Sim, promises: &mut Promises, ms: i64) {
        while let Some(event) = sim.step_until(Time::from_ms(ms)) {
            promises.see(sim, &event);
        }
    }

    fn bench_one_second(bencher: Bencher, web_servers: u8, users: u32) {
        let before = world(web_servers, users).0.event_count();
        let (mut sim, mut promises) = world(web_servers, users);
        run_to(&mut sim, &mut promises, 6_000);
        let events = sim.event_count() - before;
        bencher
            .counter(divan::counter::ItemsCount::new(events))
            .with_inputs(|| world(web_servers, users))
            .bench_values(|(mut sim, mut promises)| {
                run_to(&mut sim, &mut promises, 6_000);
                sim.event_count()
            });
    }

    /// One machine handles all requests.
    #[divan::bench]
    fn a_million_users(bencher: Bencher) {
        bench_one_second(bencher, 0, 1_000_000);
    }

    /// Eight web servers and a database. They receive the same load and serve three times as many
    /// requests.
    #[divan::bench]
    fn eight_web_servers(bencher: Bencher) {
        bench_one_second(bencher, 8, 1_000_000);
    }

    /// Measures the cost of a checkpoint by cloning a simulation with 45,000 queued requests.
    #[divan::bench]
    fn checkpoint(bencher: Bencher) {
        bencher.with_inputs(|| world(0, 1_000_000)).bench_refs(|(sim, _)| sim.clone());
    }
}
