//! Tests how a leader handles requests that are reordered or retried, also after it has stepped down.

use raft::shop::Outcome;
use raft::{Reply, Role};

use crate::harness::{Server, entry_id};
use crate::paper::heartbeat;

fn step_down(leader: &mut Server) {
    leader.receive('B', 2, heartbeat(0, entry_id(0, 0)));
    assert_eq!(leader.role(), "follower");
}

#[test]
fn an_outstanding_request_that_a_later_one_overtook_is_applied() {
    let mut leader = Server::new(3);
    leader.win_election();
    for (number, index) in [(2, 3), (1, 4)] {
        leader.receive_request(number);
        leader.receive_ack('B', index);
        assert_eq!(leader.take_replies(), [Reply::Outcome(Outcome::Done)], "request {number}");
    }
}

#[test]
fn a_new_leader_replies_to_a_retry_of_a_request_that_it_has_in_its_log() {
    let mut server = Server::new(3);
    server.win_election();
    server.receive_request(1);
    step_down(&mut server);
    // The request is still in the log, but the reelected leader does not know that a client is waiting
    // for it.
    server.win_election();
    server.receive_request(1);
    assert_eq!(server.take_replies(), []);
    server.receive_ack('B', 4);
    assert_eq!(server.take_replies(), [Reply::Outcome(Outcome::Done)]);
}

#[test]
fn a_leader_that_steps_down_redirects_the_clients_in_its_update_queue() {
    let mut leader = Server::new(3);
    leader.win_election();
    leader.slow_disk = true;
    for number in 1..=3 {
        leader.receive_request(number);
    }
    assert_eq!(leader.take_replies(), []);
    // A retry of a queued request is not queued a second time.
    leader.receive_request(3);
    assert!(matches!(leader.node.role(), Role::Leader(role) if role.queue().len() == 2));
    step_down(&mut leader);
    let replies = leader.take_replies();
    assert_eq!(replies.len(), 2, "request 1 is in the log and may still be committed: {replies:?}");
    assert!(replies.iter().all(|reply| matches!(reply, Reply::NotLeader { .. })), "{replies:?}");
}
