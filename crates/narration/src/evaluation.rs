//! Converts a traced call to user code into an evaluation for the editor: which server called which
//! function, with what inputs, and the value of each subexpression.

use dsl::Program;
use raft::decisions::TracedCall;

use super::frame::last_entries;
use model::decisions::Decision;
use model::frame::{Entry, Evaluation, ExprValue};
use model::ids::{Endpoint, Index, ServerId};
use simulation::sim::{Cause, Detail, Sim, TraceEvent};

/// Describes one call to user code during an event. `None` if the event cannot be attributed to a
/// server.
pub fn evaluation(code: Program, event: &TraceEvent, call: &TracedCall, logs: Logs) -> Option<Evaluation> {
    let parts = call.explain(code).into_iter();
    let expr_value =
        |part: dsl::TracedExpr| ExprValue { begin: part.range.begin, end: part.range.end, value: part.value };
    Some(Evaluation {
        at: event.at,
        server: decider(event)?,
        decision: call.decision,
        arguments: call.named_arguments(),
        expressions: parts.map(expr_value).collect(),
        logs,
    })
}

/// The newest log entries of the servers involved in a call.
pub type Logs = Vec<(ServerId, Vec<Entry>)>;

/// For decisions that compare logs, captures the logs of the candidate and voter, or of the leader and
/// follower. Call this right after the event, before the logs change.
pub fn logs(sim: &Sim, event: &TraceEvent, call: &TracedCall) -> Logs {
    let Cause::Arrived(message) = &event.cause else { return Vec::new() };
    let compares = matches!(call.decision, Decision::GrantsVote | Decision::FollowerCommit);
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
