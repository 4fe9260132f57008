//! Converts a traced call to user code into an evaluation for the editor: which server called which
//! function, with what inputs, and the value of each subexpression.

use raft::decisions::Heard;
use written::Program;

use super::frame::last_entries;
use crate::sim::{Cause, Detail, Sim, TraceEvent};
use model::decisions::Decision;
use model::frame::{Entry, Thought, Worth};
use model::ids::{Endpoint, Index, ServerId};

/// Describes one call to user code during an event. `None` if the event cannot be attributed to a
/// server.
pub fn thought(code: Program, event: &TraceEvent, heard: &Heard, logs: Logs) -> Option<Thought> {
    let parts = heard.explain(code).into_iter();
    let worth =
        |part: written::Part| Worth { begin: part.place.begin, end: part.place.end, value: part.value };
    Some(Thought {
        at: event.at,
        server: decider(event)?,
        decision: heard.decision,
        knows: heard.knows(),
        parts: parts.map(worth).collect(),
        logs,
    })
}

/// The newest log entries of the servers involved in a call.
pub type Logs = Vec<(ServerId, Vec<Entry>)>;

/// For decisions that compare logs, captures the logs of the candidate and voter, or of the leader and
/// follower. Call this right after the event, before the logs change.
pub fn logs(sim: &Sim, event: &TraceEvent, heard: &Heard) -> Logs {
    let Cause::Arrived(message) = &event.cause else { return Vec::new() };
    let compares = matches!(heard.decision, Decision::GrantsVote | Decision::FollowerCommit);
    let ends = [message.from, message.to].into_iter().filter(|_| compares);
    let log = |end| match end {
        Endpoint::Server(server) => {
            Some((server, last_entries(sim.node(server)?.log().entries_from(Index(1)))))
        }
        Endpoint::Client(_) => None,
    };
    ends.filter_map(log).collect()
}

/// The server that handled the event.
fn decider(event: &TraceEvent) -> Option<ServerId> {
    match &event.cause {
        Cause::Arrived(message) => match message.to {
            Endpoint::Server(server) => Some(server),
            _ => None,
        },
        Cause::TimerFired { server, .. }
        | Cause::CaughtUp { server }
        | Cause::Synced { server, .. }
        | Cause::SyncReported { server } => Some(*server),
        _ => event.details.iter().find_map(|detail| match detail {
            Detail::Noted { server, .. } => Some(*server),
            _ => None,
        }),
    }
}
