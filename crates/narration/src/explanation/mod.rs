//! Explains the decision behind a line of the event list: what the server decided, up to two reasons
//! with the values that it used, and the section that describes the rule.
//!
//! The decision and its inputs come from the server's notes. A reason is chosen by those values, so it is
//! true under any rules. If the server notes that it has skipped a check, or if its values contradict a
//! requirement, the explanation states the requirement and marks it as skipped.
//!
//! Each reason lists the values that it cites (`Pin`), and the Raft view outlines those.

mod clients;
mod draft;
mod elections;
mod members;
mod replication;
mod restart_and_snapshot;

use model::check::Check;
use model::command::Command;
use model::decisions::Decision;
use model::frame::Pin;
use model::ids::{Index, ServerId};
use model::rules::Rules;
use raft::{Node, Note};

use super::changes::{ChangeTracker, Remembered};
use super::event_list::priority;
use draft::Draft;
use simulation::sim::{Cause, Detail, Sim, TraceEvent};

pub use draft::Decided;
pub(crate) use replication::withholds_commit;

/// The most telling decision of an event, if it has one. `tracker` must not have seen the event yet.
pub fn decision(sim: &Sim, event: &TraceEvent, tracker: &ChangeTracker) -> Option<Decided> {
    decision_among(sim, event, tracker, |_| true)
}

/// Like [`decision`], but chooses only among the wanted details of the event.
pub fn decision_among(
    sim: &Sim,
    event: &TraceEvent,
    tracker: &ChangeTracker,
    is_wanted: impl Fn(&Detail) -> bool,
) -> Option<Decided> {
    let wanted = event.details.iter().filter(|detail| is_wanted(detail));
    let Detail::Noted { server, note } = wanted.min_by_key(|detail| priority(detail))? else {
        return None;
    };
    if !server.is_in_a_cluster() || is_users_decision(&event.cause, note) {
        return None;
    }
    let (server, before) = (*server, tracker.remembered(*server));
    let mut previous_term = None;
    let draft = if let Note::RefusesToStart { why } = note {
        restart_and_snapshot::refusal_to_start(*why)
    } else {
        let node = sim.node(server)?;
        let context = Context { sim, server, node, before, rules: sim.rules(), event, tracker };
        let has_restarted = context.has_note(|note| matches!(note, Note::Recovers { .. }));
        previous_term = Some(before.term).filter(|old| *old != node.term() && !has_restarted);
        context.explain(note)?
    };
    let draft = draft.with("server", server).naming_user_code(sim.rules().written);
    Some(Decided { server, previous_term, draft })
}

/// Whether the event is a command whose own line says more than the server's reaction to it.
fn is_users_decision(cause: &Cause, note: &Note) -> bool {
    match cause {
        Cause::Command(Command::Restart { .. } | Command::TransferLeadership { .. }) => false,
        Cause::Command(Command::AddServer | Command::RemoveServer { .. } | Command::ReplaceServer { .. }) => {
            matches!(note, Note::Recovers { .. })
        }
        Cause::Command(_) => true,
        _ => false,
    }
}

/// A server right after an event.
struct Context<'a> {
    sim: &'a Sim,
    server: ServerId,
    node: &'a Node,
    before: &'a Remembered,
    rules: &'a Rules,
    event: &'a TraceEvent,
    tracker: &'a ChangeTracker,
}

impl Context<'_> {
    fn explain(&self, note: &Note) -> Option<Draft> {
        let topics =
            [Self::election, Self::term, Self::replication, Self::client, Self::storage, Self::members];
        let draft = topics.into_iter().find_map(|topic| topic(self, note))?;
        let skipped = self.notes().filter_map(|note| match note {
            // These cite the values of one decision, which adds them itself.
            Note::Skips(Check::LogCheck | Check::LogsAgree | Check::OwnTerm) => None,
            Note::Skips(check) => Some(check.into()),
            _ => None,
        });
        let draft = skipped.fold(draft, |draft, key| draft.skipping(key, [])).with("term", self.node.term());
        let stale = self.find(|note| match *note {
            Note::IgnoresTerm { theirs, .. } => Some(theirs),
            _ => None,
        });
        Some(match stale {
            Some(theirs) => {
                let check = if theirs > self.node.term() { "newer-term" } else { "same-term" };
                draft
                    .with("message-term", theirs)
                    .skipping(check, [Pin::Term(self.server)])
                    .decided_by(Decision::OnMessage)
            }
            None => draft,
        })
    }

    /// The notes that the server made in this event.
    fn notes(&self) -> impl Iterator<Item = &Note> {
        self.event.notes().filter(|(server, _)| *server == self.server).map(|(_, note)| note)
    }

    fn find<T>(&self, pick: impl Fn(&Note) -> Option<T>) -> Option<T> {
        self.notes().find_map(pick)
    }

    fn has_note(&self, is_it: impl Fn(&Note) -> bool) -> bool {
        self.notes().any(is_it)
    }

    fn skips(&self, check: Check) -> bool {
        self.has_note(|note| *note == Note::Skips(check))
    }

    fn own_entry(&self, index: Index) -> Option<Pin> {
        entry_pin(self.server, index)
    }
}

/// `None` for index 0, which stands for the start of the log.
fn entry_pin(server: ServerId, index: Index) -> Option<Pin> {
    (index > Index(0)).then_some(Pin::Entry { server, index: index.0 })
}

/// Marks the majority as skipped if `count` of `servers` is less than one.
fn requiring_majority(draft: Draft, count: u8, servers: u8) -> Draft {
    let majority = raft::majority(servers);
    let draft = draft.with("servers", servers).with("majority", majority);
    if count < majority { draft.skipping("majority", []) } else { draft }
}
