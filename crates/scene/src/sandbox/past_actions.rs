//! "Your actions": the user's commands, each in two or three words.

use model::command::{Command, format_sides};
use model::frame::{ActionObject, PastAction};
use model::wire::Start;
use model::words::{Words, plain};

use crate::text::labels::{self, args};

/// Each action after the sandbox's opening, with the number of its event. Equal ones in a row are counted.
pub fn listed(actions: &[PastAction], words: &Words) -> Vec<(u64, String)> {
    let shared = |opening: Start| {
        actions.iter().zip(&opening.commands).take_while(|(it, own)| it.timed == **own).count()
    };
    let own = &actions[shared(Start::sandbox(0)).max(shared(Start::home(0)))..];
    let named: Vec<(u64, String)> =
        own.iter().map(|action| (action.event_number, name(action, words))).collect();
    let counted = |equal: &[(u64, String)]| match equal {
        [only] => only.clone(),
        _ => (equal[0].0, format!("{} ×{}", equal[0].1, equal.len())),
    };
    named.chunk_by(|one, next| one.1 == next.1).map(counted).collect()
}

/// The name of a run under "Recent runs", such as "5 servers · crashed C +3".
pub fn name_of_run(servers: usize, actions: &[PastAction], words: &Words) -> String {
    let size = words.fill("setup.servers", &args([("count", plain(servers))]));
    match &listed(actions, words)[..] {
        [] => size,
        [(_, only)] => format!("{size} · {only}"),
        [(_, first), others @ ..] => format!("{size} · {first} +{}", others.len()),
    }
}

fn name(action: &PastAction, words: &Words) -> String {
    use Command::*;
    let command = &action.timed.command;
    let object = match &action.object {
        Some(ActionObject::Server(id)) => id.to_string(),
        Some(ActionObject::Message { from, to }) => {
            format!("{} → {}", labels::place(*from, words), labels::place(*to, words))
        }
        Some(ActionObject::Request { number }) => format!("#{number}"),
        Some(ActionObject::Sides(sides)) => format_sides(sides),
        None => String::new(),
    };
    let (key, object) = match command {
        Buy { server: Some(server), .. } => ("buy-at", server.to_string()),
        SlowDisk { server, ms: None } => ("stall-disk", server.to_string()),
        Crash { .. } | CrashLeader | Tear { .. } => ("crash", object),
        Restart { server }
        | PauseServer { server }
        | ResumeServer { server }
        | TimeOut { server }
        | Damage { server, .. }
        | SlowDisk { server, .. }
        | SpeedUpDisk { server }
        | RemoveServer { server }
        | ReplaceServer { server }
        | TransferLeadership { server }
        | ClockRate { server, .. } => (command.name(), server.to_string()),
        Cut { from, to, both: true } | Heal { from, to, both: true } => {
            (command.name(), format!("{from}–{to}"))
        }
        Cut { from, to, .. } | Heal { from, to, .. } | Hold { from, to } | Release { from, to } => {
            (command.name(), format!("{from} → {to}"))
        }
        Buy { .. }
        | Sell { .. }
        | Retry { .. }
        | RetryAsNew { .. }
        | View { .. }
        | ViewStock { .. }
        | LoseAnswer { .. }
        | Drop { .. }
        | Delay { .. }
        | Duplicate { .. }
        | Partition { .. }
        | HealAll
        | AddServer => (command.name(), object),
        Rule(_) | Network { .. } | Pace { .. } | Option { .. } => ("option", object),
        // Only scripts and hosts have the others, and know them by these names.
        _ => return command.name().to_string(),
    };
    words.fill(&format!("did.{key}"), &args([("it", plain(object))]))
}
