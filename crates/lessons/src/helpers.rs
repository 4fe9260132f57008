//! Building blocks that several lessons use: constants for servers and customers, predicates for
//! `LessonStep::After`, and common commands.

use model::command::Command;
use model::ids::{ClientId, ServerId};
use model::rules::{Quorum, Rule};
use model::shop::Item;
use raft::{Note, TimerKind};
use simulation::sim::{Cause, Detail, Sim, TraceEvent};

use super::LessonStep;

pub(crate) const CHEOLSU: ClientId = ClientId::of_customer(1);
pub(crate) const YEONGHUI: ClientId = ClientId::of_customer(2);

/// The initial leader, or the only server.
pub(crate) const A: ServerId = ServerId::new(0);
pub(crate) const B: ServerId = ServerId::new(1);
pub(crate) const C: ServerId = ServerId::new(2);
pub(crate) const D: ServerId = ServerId::new(3);
pub(crate) const E: ServerId = ServerId::new(4);

/// A client has learned the outcome of a request.
pub(crate) fn client_got_reply(_: &Sim, event: &TraceEvent) -> bool {
    event.details.iter().any(|detail| matches!(detail, Detail::Learned { .. }))
}

/// The leader has appended something to its log.
pub(crate) fn appended(sim: &Sim, event: &TraceEvent) -> bool {
    event.details.iter().any(|detail| {
        matches!(detail, Detail::Noted { server, note: Note::Appends { .. } } if sim.leader() == Some(*server))
    })
}

/// A leader's heartbeat timer has fired.
pub(crate) fn heartbeat_fired(_: &Sim, event: &TraceEvent) -> bool {
    matches!(event.cause, Cause::TimerFired { kind: TimerKind::Heartbeat, .. })
}

/// Cheolsu buys one item from `server` or, if that is `None`, from the server that he believes to be the
/// leader.
pub(crate) const fn buy(item: Item, server: Option<ServerId>) -> Command {
    Command::Buy { client: CHEOLSU, item, count: None, server }
}

/// Cheolsu buys `count` of an item and sends the request to this server.
pub(crate) const fn buy_at(server: ServerId, item: Item, count: u32) -> Command {
    Command::Buy { client: CHEOLSU, item, count: Some(count), server: Some(server) }
}

/// From here on, a message takes up to this many milliseconds longer than the latency.
pub(crate) const fn jitter(ms: u32) -> LessonStep {
    LessonStep::Do(Command::Network {
        loss_percent: None,
        latency_ms: None,
        jitter_ms: Some(ms),
        reorder: None,
    })
}

/// The rack with A and B loses power, and their messages in flight are lost. E is restarted if necessary, so that the
/// remaining three can elect a leader.
pub(crate) fn rack_fails() -> Vec<LessonStep> {
    vec![
        LessonStep::Do(Command::Partition { groups: vec![vec![A, B], vec![C, D, E]], customers: None }),
        LessonStep::Do(Command::Crash { server: A }),
        LessonStep::Do(Command::Crash { server: B }),
        LessonStep::Do(Command::Restart { server: E }),
        LessonStep::Later(1_500),
        LessonStep::Do(Command::HealAll),
    ]
}

/// From here on, the leader commits by itself.
pub(crate) const COUNT_MAJORITY: LessonStep = LessonStep::Do(Command::Rule(Rule::Quorum(Quorum::Majority)));
