//! Derives the current step of a recording: its latest line, and what that has changed.

use model::frame::{Change, ChangeKind, LOG_COLUMNS, Step};

use super::entries;
use crate::analysis::Run;
use crate::analysis::server_state::ServerState;
use crate::event::Kind;

/// The latest line among the first `upto` events.
pub(super) fn step(run: &Run, upto: usize) -> Option<Step> {
    let line = run.lines(0..upto, 1).pop()?;
    let changes = changes(run, line.event_number as usize - 1).unwrap_or_default();
    Some(Step { past_grounds: Vec::new(), line, explanation: None, changes, arrival: None })
}

fn changes(run: &Run, nth: usize) -> Option<Vec<Change>> {
    let member = Some(&run.events[nth]).filter(|event| event.kind != Kind::Starts)?.server;
    let server = run.shown_servers.id(member)?;
    let kinds = differences(run.known(member, nth)?, run.known(member, nth + 1)?);
    Some(kinds.into_iter().flatten().map(|kind| Change { server, kind }).collect())
}

fn differences(before: &ServerState, after: &ServerState) -> [Option<ChangeKind>; 4] {
    let is_new_vote = after.vote.is_some() && (after.term, after.vote) != (before.term, before.vote);
    let lost = before.first_lost(after).filter(|first| *first <= before.log.last);
    let oldest_shown = (before.log.last + 1).saturating_sub(LOG_COLUMNS as u64);
    let (first, last) = (lost.unwrap_or(before.log.last + 1), after.log.last);
    [
        is_new_vote.then_some(ChangeKind::Voted),
        lost.map(|first| ChangeKind::Truncated { removed: entries(&before.log, first.max(oldest_shown)) }),
        (first <= last).then_some(ChangeKind::Appended { first, last }),
        (after.commit > before.commit).then_some(ChangeKind::Committed),
    ]
}
