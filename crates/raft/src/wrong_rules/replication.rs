//! Mistakes in storing and copying the log, and in deciding what is committed.

use std::sync::Arc;

use model::check::Check;
use model::ids::{Index, ServerId, Term};
use model::rules::Bug;

use super::skip;
use crate::{Change, Effect, Entry, Log, Node, Outbox, Role, Sessions, Snapshot, TimerKind, Write};

/// When this timer fires, the leader presumes the follower dead.
pub(crate) fn restart_silence_timer(node: &Node, follower: ServerId, out: &mut Outbox) {
    let span = node.config.election_timeout;
    out.push(Effect::SetTimer { kind: TimerKind::FollowerSilent(follower), between: (span, span) });
}

/// Stops counting a silent follower, so the entries that wait for it may be committed now.
pub(crate) fn presume_dead(node: &mut Node, follower: ServerId, out: &mut Outbox) {
    if let Role::Leader(leader) = &mut node.role {
        leader.living.remove(&follower);
        node.commit(out);
    }
}

/// Treats the reply to a heartbeat as a match, although a heartbeat does not check the follower's log.
pub(crate) fn take_heartbeat_for_match(node: &mut Node, follower: ServerId, out: &mut Outbox) {
    skip(Check::OnlyConfirmed, out);
    if let Some(progress) = node.progress_of(follower) {
        node.follower_matches(follower, progress.next_index.before(), out);
    }
}

/// The index that the leader records for a follower that has acknowledged `upto`.
pub(crate) fn match_index(node: &Node, upto: Index, out: &mut Outbox) -> Index {
    if node.has_wrong_rule(Bug::AckCoversEverything) {
        skip(Check::OnlyConfirmed, out);
        return node.log.last().index;
    }
    upto
}

/// Removes the entries after `prev`, whether or not they conflict with the new ones.
pub(crate) fn truncate_blindly(node: &mut Node, prev: Index, entries: Vec<Entry>, out: &mut Outbox) {
    node.append(Some(prev.next()), entries, out);
}

/// Lets pending writes still cover the indexes of the removed entries.
pub(crate) fn truncate_but_keep_pending_writes(log: &mut Log, first: Index, out: &mut Outbox) {
    let pending = log.unsynced.clone();
    log.truncate_from(first);
    if pending != log.unsynced {
        skip(Check::ForgetRemoved, out);
        log.unsynced = pending;
    }
}

pub(crate) fn apply_uncommitted(node: &mut Node, out: &mut Outbox) {
    skip(Check::CommitFirst, out);
    node.raise_commit_index(node.log.last().index, false, out);
}

pub(crate) fn commit_without_quorum(node: &mut Node, index: Index, out: &mut Outbox) {
    if node.is_leader() {
        node.raise_commit_index(index.min(node.log.last().index), true, out);
        node.run_worker(out);
    }
}

/// Starts like a new server, although it may have forgotten votes and entries.
pub(crate) fn adopt_empty_disk(node: &mut Node, out: &mut Outbox) {
    skip(Check::CheckIdentity, out);
    let id = node.next_write_id();
    out.push(Effect::Persist { id, write: Write::Identity(node.config.id) });
}

/// Gives a joining server its vote before it has the log.
pub(crate) fn admit_at_once(node: &mut Node, newcomer: ServerId, out: &mut Outbox) {
    skip(Check::CatchUpFirst, out);
    if node.reason_to_wait().is_none() {
        node.write_members(Change::Add(newcomer), out);
    }
}

pub(crate) fn drop_sessions(snapshot: &mut Snapshot, out: &mut Outbox) {
    skip(Check::SnapshotCache, out);
    snapshot.sessions = Sessions::default();
}

pub(crate) fn install_old_snapshot(node: &mut Node, snapshot: Arc<Snapshot>, out: &mut Outbox) {
    skip(Check::NewerSnapshot, out);
    node.install_snapshot(snapshot, out);
}

pub(crate) fn forget_term(snapshot: &mut Arc<Snapshot>, out: &mut Outbox) {
    skip(Check::SnapshotTerm, out);
    Arc::make_mut(snapshot).last.term = Term(0);
}
