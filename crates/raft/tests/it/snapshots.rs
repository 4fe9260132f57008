//! Tests how a follower installs the leader's snapshot (Raft paper, section 7).

use model::ids::Index;
use model::rules::{Bug, Rules};
use raft::{Config, Write};

use crate::harness::{Disk, Server, append, entry_id};
use crate::paper::{heartbeat, matched, snapshot};

/// The follower's five entries conflict with the snapshot. Their being durable, already or after an
/// earlier sync, does not make the snapshot durable.
#[test]
fn a_snapshot_is_acknowledged_only_once_it_is_durable() {
    for unsynced in [0, 5] {
        let disk = Disk { term: 2, log: &[1; 5], unsynced, slow: true, ..Disk::default() };
        let mut follower = Server::start('A', 3, disk);
        follower.receive('B', 2, snapshot(entry_id(2, 3)));
        if unsynced > 0 {
            follower.sync_oldest();
            assert_eq!(follower.node.log().durable(), Index(0), "only the old entries are on disk");
        }
        assert_eq!(follower.take_messages(), [], "{unsynced} entries were not synced");
        follower.sync();
        assert_eq!(follower.take_only_message(), ('B', 2, matched(3)));
    }
}

#[test]
fn entries_after_a_snapshot_stay_only_if_the_log_agrees_with_it() {
    for (last, rest) in [(entry_id(1, 3), &[1, 1][..]), (entry_id(2, 3), &[])] {
        let disk = Disk { term: 2, log: &[1; 5], ..Disk::default() };
        let mut follower = Server::start('A', 3, disk);
        follower.receive('B', 2, snapshot(last));
        assert_eq!(follower.log(), rest, "after a snapshot up to {last}");
        let written = follower.take_writes().pop();
        let stay_on_disk = matches!(written, Some(Write::Snapshot { keep_rest: true, .. }));
        assert_eq!(stay_on_disk, !rest.is_empty(), "{written:?}");
    }
}

#[test]
fn after_a_snapshot_conflicting_entries_still_go() {
    let mut follower = Server::new(3);
    follower.receive('B', 1, snapshot(entry_id(1, 2)));
    follower.receive('B', 1, append(entry_id(1, 2), &[1, 1], 0));
    follower.receive('C', 2, append(entry_id(1, 2), &[2], 0));
    assert_eq!(follower.node.log().last(), entry_id(2, 3));
}

/// A correct follower ignores snapshots that end before its commit index. This one has a bug that
/// installs them.
#[test]
fn installing_a_snapshot_never_lowers_the_commit_index() {
    let rules = Rules { bug: Bug::OldSnapshotWins, ..Rules::default() };
    let config = Config { rules, ..Server::config('A', 3) };
    let mut follower = Server::start_with(config, Disk { term: 1, log: &[1; 4], ..Disk::default() });
    follower.receive('B', 1, heartbeat(4, entry_id(1, 4)));
    follower.receive('B', 1, snapshot(entry_id(1, 2)));
    assert_eq!(follower.node.log().start(), entry_id(1, 2), "the snapshot is installed");
    assert_eq!((follower.commit_index(), follower.node.last_applied()), (4, Index(4)));
}
