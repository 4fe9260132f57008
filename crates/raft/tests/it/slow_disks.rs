//! Tests our own three mechanisms for slow disks.

use model::ids::Term;
use model::time::Time;
use raft::{Body, PreVoteRound, TimerKind};

use crate::harness::{ELECTION, ROUND, Server, append, entry_id};

const VOTE: Body = Body::RequestVoteReply { granted: true };

/// A, one of five, has B's vote and then times out twice.
fn timed_out_candidate(now: Time) -> Server {
    let mut server = Server::new(5);
    server.campaign();
    server.receive('B', 1, VOTE);
    server.now = now;
    (0..2).for_each(|_| server.fire(TimerKind::Election));
    server
}

#[test]
fn only_a_new_vote_of_the_same_term_resumes_an_election() {
    let mut server = timed_out_candidate(Time::ZERO + ELECTION);
    server.receive(
        'D',
        1,
        Body::PreVoteReply { granted: true, asked: Term(1), round: PreVoteRound(server.now) },
    );
    server.receive('B', 1, VOTE);
    server.receive('E', 0, VOTE);
    server.receive('E', 1, Body::RequestVoteReply { granted: false });
    assert_eq!(server.role(), "pre-candidate");
    server.take_notes();
    server.receive('C', 1, VOTE);
    assert!(server.take_notes().contains(&raft::Note::Leads { term: Term(1), votes: 3 }));
}

#[test]
fn a_forced_timeout_abandons_the_election() {
    let mut server = timed_out_candidate(Time::ZERO);
    server.receive('C', 1, VOTE);
    assert_eq!(server.role(), "pre-candidate");
}

#[test]
fn a_candidates_own_vote_may_be_late_too() {
    let mut server = Server::new(3);
    server.slow_disk = true;
    server.campaign();
    server.now = Time::ZERO + ELECTION;
    server.fire(TimerKind::Election);
    server.sync();
    assert_eq!((server.role(), server.node.votes().len()), ("candidate", 1));
}

#[test]
fn pre_votes_wait_for_the_disk_but_refusals_do_not() {
    let mut server = Server::new(3);
    server.receive('B', 1, append(entry_id(0, 0), &[1], 0));
    server.slow_disk = true;
    server.receive('B', 1, append(entry_id(1, 1), &[1], 0));
    server.take_sent();
    server.fire(TimerKind::Election);
    for index in [1, 2] {
        server.receive('C', 1, Body::PreVote { last: entry_id(1, index), round: ROUND });
    }
    assert!(matches!(server.take_only_message(), ('C', 1, Body::PreVoteReply { granted: false, .. })));
    server.sync();
    assert_eq!(server.take_sent().len(), 4, "the acknowledgement, two requests and the granted pre-vote");
}

/// A, one of three, hears heartbeat replies from these followers, but gets no acknowledgement.
fn leader_that_hears(followers: &str) -> Server {
    let mut server = Server::new(3);
    server.win_election();
    for _ in 0..2 {
        assert!(!server.node.is_making_way());
        followers.chars().for_each(|from| server.receive(from, 1, Body::HeartbeatReply { round: None }));
        server.fire(TimerKind::CheckQuorum);
    }
    server
}

fn silent_checks(server: &mut Server) -> usize {
    let is_silent = |_: &u8| {
        server.take_sent();
        server.fire(TimerKind::Heartbeat);
        let is_silent = server.take_sent().is_empty();
        server.fire(TimerKind::CheckQuorum);
        is_silent
    };
    (0..10).take_while(is_silent).count()
}

#[test]
fn a_leader_makes_way_for_three_timeouts_if_others_might_commit() {
    assert_eq!(silent_checks(&mut leader_that_hears("BC")), 0, "no majority has a working disk");
    let mut server = leader_that_hears("B");
    server.take_sent();
    server.receive('C', 1, Body::PreVote { last: entry_id(1, 1), round: ROUND });
    assert!(matches!(server.take_only_message(), ('C', 1, Body::PreVoteReply { granted: true, .. })));
    assert_eq!(silent_checks(&mut server), 3);
}

#[test]
fn a_commit_ends_the_silence_at_the_next_check() {
    let mut server = leader_that_hears("B");
    server.receive_ack('B', 1);
    assert_eq!(silent_checks(&mut server), 1);
}
