//! Notes what each command has acted on.

use model::command::{Command, Timed, partition_sides};
use model::frame::{ActionObject, PastAction};
use simulation::sim::{Cause, Detail, Sim, TraceEvent};

/// `None` unless the event is a command. `sim` has executed it.
pub fn past_action(sim: &Sim, event: &TraceEvent) -> Option<PastAction> {
    let Cause::Command(command) = &event.cause else { return None };
    let object = match command {
        Command::Partition { groups, .. } => {
            Some(ActionObject::Sides(partition_sides(groups, &sim.server_ids())))
        }
        _ => event.details.iter().find_map(object_of),
    };
    let timed = Timed { at: event.at, command: command.clone() };
    Some(PastAction { event_number: event.number, timed, object })
}

fn object_of(detail: &Detail) -> Option<ActionObject> {
    match detail {
        Detail::Crashed { server } => Some(ActionObject::Server(*server)),
        Detail::Intercepted(message) => Some(ActionObject::Message { from: message.from, to: message.to }),
        Detail::Asked { number, .. } => Some(ActionObject::Request { number: number.0 }),
        _ => None,
    }
}
