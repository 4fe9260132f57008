//! Makes large frames, and measures them.

use model::command::Command;
use model::wire::pack;
use tests::World;

/// At 60 frames per second and double speed, the page advances in steps of this length.
pub const FRAME_MS: i64 = 33;

/// The largest values among some frames.
#[derive(Default)]
pub struct Peak {
    pub bytes: usize,
    pub messages: usize,
    pub entries: usize,
}

/// Plays this many frames, as the page would.
pub fn measure(world: &mut World, frames: usize) -> Peak {
    let mut peak = Peak::default();
    for _ in 0..frames {
        let frame = world.frame();
        peak.bytes = peak.bytes.max(pack(&frame).len());
        peak.messages = peak.messages.max(frame.packets.len());
        peak.entries = peak.entries.max(frame.servers.iter().map(|server| server.log.len()).sum());
        world.advance(frame.at.ms() + FRAME_MS);
    }
    peak
}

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
