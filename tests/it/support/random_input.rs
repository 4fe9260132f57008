//! Acts at random, as a visitor might. Tests rely on known seeds, so keep the order of the random draws.

use std::collections::BTreeSet;

use model::command::Command;
use model::frame::{Frame, Role, Stride};
use model::ids::ServerId;
use model::shop::Item;
use model::wire::ToWorker;
use scene::cluster::partition::suggested_groups;
use scene::selection::Selection;
use search::Rng;
use tests::{CHEOLSU, World};

use super::claims::running;

pub const RETRY: Command = Command::Retry { client: CHEOLSU };

/// Presses eight times, often in mid-episode, and passes each frame after an event to `look`. Most presses are
/// buttons of the home page or the sandbox.
pub fn press_at_random(mut world: World, seed: u32, mut look: impl FnMut(&Frame)) {
    let mut rng = Rng::new(seed, 89);
    look(&world.frame());
    for _ in 0..8 {
        let longest = rng.pick(&[3, 12, 80]);
        for _ in 0..rng.below(longest) {
            look(&world.ask(ToWorker::Step(Stride::Line)).frame);
        }
        let frame = world.frame();
        let first_up = running(&frame).next().map_or(ServerId::new(0), |server| server.id);
        let command = match rng.below(5) {
            2 if !frame.links.is_empty() => Command::HealAll,
            2 if seed.is_multiple_of(2) => {
                Command::Partition { groups: suggested_groups(&frame), customers: None }
            }
            0 if frame.crash_leader_refusal.is_some() => Command::Crash { server: first_up },
            0 => Command::CrashLeader,
            1 => RETRY,
            3 if seed.is_multiple_of(3) || seed.is_multiple_of(5) => {
                let [server, other] = [(); 2].map(|()| ServerId::new(rng.below(5) as u8));
                let mut all = other_actions(&frame, server, other);
                all.swap_remove(rng.below(all.len() as u64) as usize)
            }
            _ => click(&mut rng, &frame),
        };
        look(&world.ask(ToWorker::Press(vec![command])).frame);
    }
    look(&world.ask(ToWorker::FinishEpisode).frame);
}

pub fn click(rng: &mut Rng, frame: &Frame) -> Command {
    let mut any = || ServerId::new(rng.below(frame.servers.len() as u64) as u8);
    let (server, other) = (any(), any());
    let down = frame.servers.iter().find(|one| one.role == Role::Down).map_or(server, |one| one.id);
    let pair = BTreeSet::from([server, other]);
    match rng.below(16) {
        0..4 => Command::buy(CHEOLSU, Item::LegendarySword),
        4..6 => Command::Retry { client: CHEOLSU },
        6..8 => Command::CrashLeader,
        8 => Command::Crash { server },
        9..11 => Command::Restart { server: down },
        11 => Command::TimeOut { server },
        12 => Command::LoseAnswer { client: CHEOLSU },
        13 => {
            let groups = vec![ServerId::all(5).filter(|id| !pair.contains(id)).collect()];
            Command::Partition { groups, customers: None }
        }
        14 if frame.servers[usize::from(server.index())].paused => Command::ResumeServer { server },
        14 => Command::PauseServer { server },
        _ => Command::HealAll,
    }
}

/// The actions of a server, a message and the sandbox's conditions, apart from those of `click`.
pub fn other_actions(frame: &Frame, server: ServerId, other: ServerId) -> Vec<Command> {
    let (client, item, message) =
        (CHEOLSU, Item::LegendarySword, frame.packets.last().map_or(0, |packet| packet.id));
    vec![
        Command::View { client, server: Some(server) },
        Command::View { client, server: None },
        Command::ViewStock { client, server: Some(server) },
        Command::Buy { client, item, count: None, server: Some(server) },
        Command::Sell { client, item, count: None, server: None },
        Command::RetryAsNew { client },
        Command::TimeOut { server },
        Command::TransferLeadership { server },
        Command::AddServer,
        Command::RemoveServer { server },
        Command::ReplaceServer { server },
        Command::ClockRate { server, percent: 200 },
        Command::SlowDisk { server, ms: None },
        Command::SpeedUpDisk { server },
        Command::Tear { server, index: None },
        Command::Damage { server, index: None },
        Command::Cut { from: server, to: other, both: true },
        Command::Heal { from: server, to: other, both: true },
        Command::Hold { from: server, to: other },
        Command::Release { from: server, to: other },
        Command::Drop { message },
        Command::Delay { message, ms: None },
        Command::Duplicate { message },
    ]
}

pub fn pick<T: Clone>(rng: &mut Rng, items: &[T]) -> T {
    items[rng.below(items.len() as u64) as usize].clone()
}

pub fn random_target(rng: &mut Rng, frame: &Frame) -> Selection {
    let one = rng.below(5) as u8;
    match rng.below(4) {
        0 => Selection::Link(ServerId::new(one), ServerId::new((one + 1 + rng.below(4) as u8) % 5)),
        1 | 2 if !frame.packets.is_empty() => Selection::Message(pick(rng, &frame.packets).id),
        _ => Selection::Server(ServerId::new(one)),
    }
}
