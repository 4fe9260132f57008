//! Makes large frames, and measures them.

use model::command::Command;
use tests::World;

/// Fills the logs and the network with thirty quick purchases over slow links.
pub fn busy() -> World {
    let mut world = World::new(7);
    world.until_led();
    world.act(Command::Network {
        loss_percent: None,
        latency_ms: Some(1_000),
        jitter_ms: Some(1_000),
        reorder: None,
    });
    for _ in 0..30 {
        world.buy();
        let now = world.frame().at.ms();
        world.advance(now + 150);
    }
    world
}
