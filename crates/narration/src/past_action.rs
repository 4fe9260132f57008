//! Notes what each command has acted on.

use model::command::Timed;
use model::frame::{ActionObject, PastAction};
use simulation::sim::{Cause, Detail, TraceEvent};

/// `None` unless the event is a command.
pub fn past_action(event: &TraceEvent) -> Option<PastAction> {
    let Cause::Command(command) = &event.cause else { return None };
    let object = event.details.iter().find_map(|detail| match detail {
        Detail::Crashed { server } => Some(ActionObject::Server(*server)),
        Detail::Intercepted(message) => Some(ActionObject::Message { from: message.from, to: message.to }),
        Detail::Asked { number, .. } => Some(ActionObject::Request { number: number.0 }),
        _ => None,
    });
    let timed = Timed { at: event.at, command: command.clone() };
    Some(PastAction { event_number: event.number, timed, object })
}
