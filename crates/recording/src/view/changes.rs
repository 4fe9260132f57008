//! Derives the recent changes of each server by comparing its states before and after each event.

use std::mem::discriminant;

use model::frame::{CHANGE_LIFETIME, Change, ChangeKind, LOG_COLUMNS, Role};
use model::time::Time;

use super::{LOOKBACK, entries};
use crate::analysis::Run;
use crate::analysis::server_state::ServerState;
use crate::event::Kind;

/// Returns the latest change of each kind on each server among the first `upto` events, oldest first.
pub fn changes(run: &Run, upto: usize, at: Time) -> Vec<Change> {
    let mut changes: Vec<Change> = Vec::new();
    let recent = (0..upto).rev().take(LOOKBACK).take_while(|nth| at.since(run.time(*nth)) <= CHANGE_LIFETIME);
    for nth in recent.filter(|nth| run.events[*nth].kind != Kind::Starts) {
        let member = run.events[nth].server;
        let (Some(server), Some(before), Some(after)) =
            (run.shown_servers.id(member), run.known(member, nth), run.known(member, nth + 1))
        else {
            continue;
        };
        for kind in differences(run, before, after).into_iter().rev().flatten() {
            let same =
                |newer: &Change| newer.server == server && discriminant(&newer.kind) == discriminant(&kind);
            if !changes.iter().any(same) {
                changes.push(Change { at: run.time(nth), event_number: nth as u64 + 1, server, kind });
            }
        }
    }
    changes.reverse();
    changes
}

fn differences(run: &Run, before: &ServerState, after: &ServerState) -> [Option<ChangeKind>; 6] {
    let campaigns = |state: &ServerState| matches!(state.role, Role::PreCandidate | Role::Candidate);
    let is_new_vote = (after.term, after.vote) != (before.term, before.vote);
    let candidate = after.vote.filter(|_| is_new_vote).and_then(|vote| run.shown_servers.id(vote));
    let lost = before.first_lost(after).filter(|first| *first <= before.log.last);
    let oldest_shown = (before.log.last + 1).saturating_sub(LOG_COLUMNS as u64);
    let (first, last) = (lost.unwrap_or(before.log.last + 1), after.log.last);
    [
        (campaigns(after) && before.role == Role::Follower).then_some(ChangeKind::TimedOut),
        candidate.map(|candidate| ChangeKind::Voted { candidate }),
        (after.role == Role::Leader && !before.leads(after.term)).then_some(ChangeKind::Elected),
        lost.map(|first| ChangeKind::Truncated { removed: entries(&before.log, first.max(oldest_shown)) }),
        (first <= last).then_some(ChangeKind::Appended { first, last }),
        (after.commit > before.commit)
            .then_some(ChangeKind::Committed { from: before.commit, to: after.commit }),
    ]
}
