//! The options of the clusters in which a search starts. Some bugs need an even number of servers, a slow
//! disk, snapshots or a full queue, so every search has some clusters with each of these.

use crate::rng::Rng;
use model::time::Span;
use simulation::sim::Options;

/// The number of configurations per search.
pub(super) const CONFIGURATIONS: usize = 8;

/// An unusual option, and how many configurations get it.
type Variation = (usize, fn(&mut Options));

const VARIATIONS: [Variation; 14] = [
    (4, |options| options.customers = 2),
    // Enough for one and a half swords, and for exactly one.
    (2, |options| options.money = 15_000),
    (1, |options| options.money = 10_000),
    (1, |options| options.stock = 1),
    (2, |options| options.sync = Span::from_ms(200)),
    (1, |options| options.sync = Span::from_ms(500)),
    (1, |options| options.sync_report = Span::from_ms(100)),
    (2, |options| (options.slow_disk, options.sync_report) = (Span::from_ms(1_000), Span::from_ms(500))),
    (2, |options| options.duplicate_percent = 50),
    (4, |options| options.entries_per_append = 1),
    (2, |options| options.snapshot_every = 3),
    (2, |options| options.snapshot_every = 2),
    (2, |options| options.session = Span::from_ms(8_000)),
    (1, |options| options.queue_limit = 2),
];

/// On a fast network, an election and a purchase fit into gaps that are otherwise too short, such as the end
/// of a lease. On a slow one, more messages are in flight when a fault strikes.
const LATENCIES: [Variation; 2] = [
    (1, |options| (options.latency, options.jitter) = (Span::from_ms(300), Span::from_ms(100))),
    (3, |options| (options.latency, options.jitter) = (Span::from_ms(10), Span::from_ms(10))),
];

/// Each configuration is `usual` with a random subset of the variations.
pub(super) fn configurations(
    usual: &Options,
    varies_latency: bool,
    rng: &mut Rng,
) -> [Options; CONFIGURATIONS] {
    // Small clusters are faster to search, and their faults are more likely to hit the right server.
    let sizes = [3, 3, 3, 3, 3, 4, 4, usual.servers];
    let mut all = sizes.map(|servers| Options { servers, ..usual.clone() });
    for (count, vary) in VARIATIONS.into_iter().chain(LATENCIES.into_iter().filter(|_| varies_latency)) {
        rng.shuffle(&mut all);
        all.iter_mut().take(count).for_each(vary);
    }
    all
}
