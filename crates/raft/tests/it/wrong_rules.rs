//! Tests edge cases of wrong rules on a single server. They occur too rarely for a simulated run to
//! cover them.

use model::ids::{ClientId, Index, RequestNumber, Term};
use model::rules::{Bug, Dedupe, LogRule, Quorum, Reads, Rules, TermRule, Writes};
use model::shop::Item;
use raft::shop::{Goods, Outcome, Trade};
use raft::{Body, Config, Entry, Note, Payload, Reply, TimerKind};

use crate::harness::{Disk, ROUND, Server, append, entries, entry_id, id};
use crate::paper::heartbeat;

fn start_under(rules: Rules, servers: u8) -> Server {
    let config = Config { rules, ..Server::config('A', servers) };
    Server::start_with(config, Disk { term: 1, ..Disk::default() })
}

#[test]
fn a_server_that_ignores_terms_adopts_any_term() {
    let rules = Rules { term: TermRule::Ignored, ..Rules::default() };
    let mut follower = start_under(rules, 3);
    follower.receive('B', 7, heartbeat(0, entry_id(0, 0)));
    assert_eq!(follower.term(), 7);
    let mut candidate = start_under(rules, 3);
    candidate.campaign();
    candidate.receive('B', 1, Body::RequestVoteReply { granted: true });
    assert_eq!(candidate.role(), "candidate", "but a vote counts only in its own election");
}

#[test]
fn a_server_that_joins_elections_late_remembers_its_vote_in_the_current_one() {
    let mut server = start_under(Rules { bug: Bug::AdoptsTermLate, ..Rules::default() }, 3);
    server.receive('B', 1, Body::RequestVote { last: entry_id(0, 0) });
    assert_eq!(server.node.voted_for(), Some(id('B')));
}

/// Each wrong rule injects exactly one bug. These skip the leadership check for reads, but must still
/// wait until the leader knows all earlier commits.
#[test]
fn a_leader_that_takes_its_lead_for_granted_still_waits_for_its_first_commit() {
    let right = Rules::default();
    for rules in
        [Rules { reads: Reads::Unconfirmed, ..right }, Rules { bug: Bug::TrustsLastQuorumCheck, ..right }]
    {
        let mut leader = start_under(rules, 3);
        leader.win_election();
        leader.receive_read();
        assert_eq!(leader.take_replies(), []);
        leader.receive_ack('B', 1);
        assert!(matches!(leader.take_replies()[..], [Reply::Read(_)]), "no follower has confirmed its lead");
    }
}

/// A server that refuses its vote also counts as living.
#[test]
fn a_majority_of_the_living_wins_elections() {
    let mut server = start_under(Rules { quorum: Quorum::OfTheLiving, ..Rules::default() }, 5);
    server.fire(TimerKind::Election);
    for (term, granted, role) in [(1, false, "pre-candidate"), (1, true, "candidate")] {
        server.receive('B', term, Body::PreVoteReply { granted, asked: Term(term), round: ROUND });
        server.fire(TimerKind::Election);
        assert_eq!(server.role(), role);
    }
    server.receive('B', 2, Body::RequestVoteReply { granted: false });
    server.fire(TimerKind::Election);
    assert_eq!(server.role(), "pre-candidate", "one vote of two is no majority");
    server.receive('B', 2, Body::PreVoteReply { granted: true, asked: Term(2), round: ROUND });
    server.fire(TimerKind::Election);
    server.receive('B', 3, Body::RequestVoteReply { granted: true });
    server.fire(TimerKind::Election);
    assert_eq!(server.role(), "leader", "two of two, although the cluster has five servers");
}

#[test]
fn where_every_server_writes_an_append_still_names_the_leader() {
    let mut follower = start_under(Rules { writes: Writes::AnyServer, ..Rules::default() }, 3);
    follower.receive('B', 1, append(entry_id(0, 0), &[], 0));
    assert_eq!(follower.node.leader(), Some(id('B')));
}

/// The request is in the log twice, and the shop refuses it because it has only ten swords.
#[test]
fn a_repeat_has_the_outcome_of_the_first_time_or_always_succeeds() {
    let (client, number) = (ClientId::of_customer(1), RequestNumber(1));
    let trade = Trade::Buy(Goods { item: Item::LegendarySword, count: 11 });
    let dedupe = Dedupe::Replicated;
    let buy = Payload::Request { client, number, trade, first_outstanding: number, dedupe, decided: None };
    let payloads = [Payload::Open { client }, buy, buy];
    let log: Vec<Entry> = entries(1, &[1; 3])
        .into_iter()
        .zip(payloads)
        .map(|(entry, payload)| Entry { payload, ..entry })
        .collect();
    for (bug, repeat) in [(Bug::None, Outcome::SoldOut), (Bug::RepeatsAlwaysSucceed, Outcome::Done)] {
        let mut follower = start_under(Rules { bug, ..Rules::default() }, 3);
        follower.receive(
            'B',
            1,
            Body::AppendEntries { prev: entry_id(0, 0), entries: log.clone(), leader_commit: Index(3) },
        );
        let outcome = |note| if let Note::Applies { outcome, .. } = note { outcome } else { None };
        let outcomes: Vec<Outcome> = follower.take_notes().into_iter().filter_map(outcome).collect();
        assert_eq!(outcomes, [Outcome::SoldOut, repeat], "{bug:?}");
    }
}

#[test]
fn without_a_log_a_purchase_waits_for_the_writes_that_came_first() {
    let mut server = start_under(Rules { log: LogRule::InPlace, ..Rules::default() }, 3);
    server.win_election();
    server.receive_request(1);
    server.slow_disk = true;
    let _ = server.take_notes();
    // The disk writes the new term first, and then the purchase.
    server.receive('B', 3, heartbeat(3, entry_id(2, 3)));
    server.sync_oldest();
    let wrote = |note: &Note| matches!(note, Note::OverwritesInPlace { .. });
    assert!(!server.take_notes().iter().any(wrote), "only the term is durable");
}

#[test]
fn without_a_log_a_purchase_can_still_be_refused() {
    let mut server = start_under(Rules { log: LogRule::InPlace, ..Rules::default() }, 1);
    server.win_election();
    (1..=11).for_each(|number| server.receive_request(number));
    let done = Reply::Outcome(Outcome::Done);
    let replies = server.take_replies();
    assert_eq!(replies.iter().filter(|reply| **reply == done).count(), 10, "{replies:?}");
}
