//! The setup that all parts of lesson 9 share: slow disks, and customers next to the servers. Share strings
//! store only their differences from it, so it is part of their format.

use model::ids::{ClientId, Endpoint, ServerId};
use model::time::Span;
use simulation::sim::Options;

use super::{Setup, led_by_a};

/// The number of customers in a crowd.
pub(super) const BUYERS: u8 = 20;

/// How many requests may wait in the leader's queue in the challenge.
pub(super) const QUEUE_LIMIT: u32 = 5;

/// Each customer can afford one sword. A sale takes about 300 ms, and the customers' links have a delay
/// of 1 ms.
pub(super) fn shop_with(customers: u8) -> Setup {
    let options = Options {
        customers,
        money: 10_000,
        sync: Span::from_ms(100),
        latency: Span::from_ms(50),
        jitter: Span::ZERO,
        entries_per_append: 64,
        queue_limit: QUEUE_LIMIT,
        tells_accepted: customers > 1,
        ..Options::default()
    };
    let near = |client: ClientId, server: ServerId| {
        let (client, server) = (Endpoint::Client(client), Endpoint::Server(server));
        [(client, server, Span::from_ms(1)), (server, client, Span::from_ms(1))]
    };
    let buyers = || (1..=customers).map(ClientId::of_customer);
    let delays = buyers()
        .flat_map(|client| ServerId::all(options.servers).flat_map(move |server| near(client, server)));
    let delays = delays.collect();
    Setup { delays, sessions: buyers().collect(), ..led_by_a(options) }
}
