//! Tests sections 5.1 to 5.4 of the Raft paper, sentence by sentence, on a single server.
//!
//! Votes are tested in `votes.rs`, figure 7 in `log_repair.rs`, and the randomness of timeouts in
//! `crates/simulation/src/sim/rng.rs`. The top of `crates/raft/src/lib.rs` lists where we
//! depart from the paper.

use model::ids::{EntryId, Index, Round, Term};
use model::sorted::SortedSet;
use model::time::{Span, Time};
use raft::shop::{Outcome, Shop};
use raft::{AppendResult, Body, Config, Entry, Note, Payload, Reply, Snapshot, StepDown, TimerKind, Write};

use crate::harness::{Disk, ELECTION, HEARTBEAT, ROUND, Server, append, entries, entry_id, id, last_of};

const START: EntryId = entry_id(0, 0);

pub(crate) fn heartbeat(commit_index: u64, matched: EntryId) -> Body {
    Body::Heartbeat { leader_commit: Index(commit_index), matched, round: Round(0) }
}

pub(crate) fn snapshot(last: EntryId) -> Body {
    let shop = Shop::open(1, 1, 1);
    let snapshot =
        Snapshot { last, stamp: Time::ZERO, shop, sessions: Default::default(), members: Default::default() };
    Body::InstallSnapshot { snapshot: snapshot.into() }
}

fn refused(prev: u64, hint: EntryId) -> Body {
    Body::AppendEntriesReply(AppendResult::Refused { prev: Index(prev), hint })
}

pub(crate) fn matched(upto: u64) -> Body {
    Body::AppendEntriesReply(AppendResult::Matched { upto: Index(upto) })
}

/// Server A of three as follower, pre-candidate, candidate and leader. The first two are in
/// term 1, the others in term 2.
fn in_each_role() -> [Server; 4] {
    let roles: [fn(&mut Server); 4] =
        [|_| (), |server| server.fire(TimerKind::Election), Server::campaign, Server::win_election];
    roles.map(|take_role| {
        let mut server = Server::start('A', 3, Disk { term: 1, ..Disk::default() });
        take_role(&mut server);
        let _ = (server.take_sent(), server.take_notes(), server.take_timers(TimerKind::Election));
        server
    })
}

// Section 5.1: terms.

#[test]
fn a_newer_term_makes_any_server_a_follower() {
    for body in [append(START, &[], 0), heartbeat(0, START), snapshot(entry_id(1, 1))] {
        for mut server in in_each_role() {
            let before = server.role();
            server.receive('B', 7, body.clone());
            assert_eq!((server.role(), server.term()), ("follower", 7), "was {before}");
            assert_eq!(server.node.leader(), Some(id('B')));
            assert_eq!(server.node.voted_for(), None, "it has not voted in the new term");
            let steps_down = Note::StepsDown { why: StepDown::NewerTerm };
            let must_step_down = ["leader", "candidate"].contains(&before);
            assert_eq!(server.take_notes().contains(&steps_down), must_step_down, "was {before}");
        }
    }
}

#[test]
fn a_vote_from_an_earlier_election_does_not_count() {
    let [_, _, mut candidate, _] = in_each_role();
    candidate.receive('B', 1, Body::RequestVoteReply { granted: true });
    assert_eq!((candidate.role(), candidate.node.votes()), ("candidate", SortedSet::from_iter([id('A')])));
}

/// This is how a leader that was cut off learns that it has been replaced.
#[test]
fn a_newer_term_in_an_answer_makes_a_leader_step_down() {
    let answers = [
        matched(1),
        refused(1, START),
        Body::HeartbeatReply { round: Some(Round(0)) },
        Body::RequestVoteReply { granted: false },
        Body::PreVoteReply { granted: false, asked: Term(1), round: ROUND },
    ];
    for answer in answers {
        for mut server in in_each_role() {
            server.receive('B', 7, answer.clone());
            assert_eq!((server.role(), server.term(), server.node.leader()), ("follower", 7, None));
        }
    }
}

#[test]
fn a_message_from_an_older_term_is_answered_with_the_newer_one() {
    let out_of_date = Body::AppendEntriesReply(AppendResult::OutOfDate);
    let last = last_of(&[1, 1, 1]);
    for (body, answer) in [
        (append(entry_id(1, 1), &[2, 2], 2), out_of_date.clone()),
        (snapshot(entry_id(2, 4)), out_of_date),
        (heartbeat(2, entry_id(1, 2)), Body::HeartbeatReply { round: None }),
        (Body::RequestVote { last }, Body::RequestVoteReply { granted: false }),
    ] {
        let mut server = Server::start('A', 3, Disk { term: 5, log: &[1, 1], ..Disk::default() });
        let before = server.node.clone();
        server.receive('B', 4, body);
        assert_eq!(server.node, before, "{answer:?}");
        assert_eq!(server.take_only_message(), ('B', 5, answer));
        assert_eq!(server.take_timers(TimerKind::Election).len(), 1, "it does not restart the timer");
    }
}

#[test]
fn an_answer_from_an_older_term_changes_nothing() {
    let mut leader = Server::start('A', 3, Disk { term: 1, ..Disk::default() });
    leader.win_election();
    let heard = Body::HeartbeatReply { round: Some(Round(0)) };
    for late in [matched(1), refused(0, START), heard, Body::RequestVoteReply { granted: true }] {
        let before = leader.node.clone();
        let _ = leader.take_sent();
        leader.receive('B', 1, late);
        assert_eq!(leader.node, before);
        assert_eq!(leader.take_sent(), []);
    }
}

/// Otherwise the server could forget the term in a crash, and vote in it a second time.
#[test]
fn a_newer_term_is_durable_before_the_server_sends_anything_in_it() {
    let mut server = Server::new(3);
    let _ = server.take_writes();
    server.slow_disk = true;
    server.receive('B', 7, heartbeat(0, START));
    assert_eq!(server.take_sent(), []);
    assert!(matches!(server.take_writes()[..], [Write::Vote { term, voted_for: None }] if term.0 == 7));
    server.sync();
    assert_eq!(server.take_only_message(), ('B', 7, Body::HeartbeatReply { round: Some(Round(0)) }));
}

// Section 5.2: elections.

#[test]
fn a_server_starts_as_a_follower_without_a_leader() {
    for disk in [Disk::default(), Disk { term: 4, voted_for: Some(id('A')), log: &[1, 4], ..Disk::default() }]
    {
        let mut server = Server::start('A', 3, disk);
        assert_eq!((server.role(), server.node.leader()), ("follower", None));
        assert_eq!(server.term(), disk.term);
        assert_eq!(server.take_sent(), [], "it waits for a leader");
        assert_eq!(server.take_timers(TimerKind::Election), [(ELECTION, ELECTION.doubled())]);
    }
}

#[test]
fn a_leader_sends_heartbeats_at_once_and_then_regularly() {
    let mut leader = Server::new(5);
    leader.campaign();
    let _ = (leader.take_sent(), leader.take_timers(TimerKind::Heartbeat));
    for from in ['B', 'C'] {
        leader.receive(from, 1, Body::RequestVoteReply { granted: true });
    }
    let first = leader.take_sent();
    let heartbeats = ['B', 'C', 'D', 'E'].map(|to| (to, heartbeat(0, START)));
    assert_eq!(first[..4], heartbeats, "before anything else");
    assert_eq!(leader.node.leader(), Some(id('A')));
    assert_eq!(leader.take_timers(TimerKind::Heartbeat), [(HEARTBEAT, HEARTBEAT)]);
    leader.fire(TimerKind::Heartbeat);
    assert_eq!(leader.take_sent(), heartbeats);
    assert_eq!(leader.take_timers(TimerKind::Heartbeat), [(HEARTBEAT, HEARTBEAT)]);
}

/// This ensures that a follower applies only entries that it is known to share with the leader.
#[test]
fn a_heartbeat_names_the_last_entry_that_the_follower_has_acknowledged() {
    let mut leader = Server::start('A', 3, Disk { term: 1, log: &[1, 1], ..Disk::default() });
    leader.win_election();
    leader.receive_ack('B', 3);
    let _ = leader.take_sent();
    leader.fire(TimerKind::Heartbeat);
    let expected = [('B', heartbeat(3, entry_id(2, 3))), ('C', heartbeat(3, START))];
    assert_eq!(leader.take_sent(), expected);
}

#[test]
fn a_server_without_a_leader_starts_a_pre_vote_and_then_campaigns() {
    let [follower, pre_candidate, candidate, _] = in_each_role();
    for mut server in [follower, pre_candidate, candidate] {
        let (before, term) = (server.role(), server.term());
        let _ = server.take_writes();
        server.fire(TimerKind::Election);
        assert_eq!((server.role(), server.term()), ("pre-candidate", term), "was {before}");
        assert_eq!(
            server.take_sent(),
            ['B', 'C'].map(|to| (to, Body::PreVote { last: START, round: ROUND }))
        );
        assert_eq!(server.take_writes(), [], "a pre-vote changes nothing");
        assert_eq!(server.take_timers(TimerKind::Election), [(ELECTION, ELECTION.doubled())]);

        let asked = server.node.term();
        server.receive('C', term, Body::PreVoteReply { granted: true, asked, round: ROUND });
        assert_eq!((server.role(), server.term()), ("candidate", term + 1), "was {before}");
        assert_eq!(server.node.voted_for(), Some(id('A')));
        assert_eq!(server.node.votes(), SortedSet::from_iter([id('A')]));
        assert_eq!(server.take_sent(), ['B', 'C'].map(|to| (to, Body::RequestVote { last: START })));
        assert_eq!(server.take_timers(TimerKind::Election), [(ELECTION, ELECTION.doubled())]);
    }
}

/// The server stays in its term, so it does not disrupt the others when it reconnects.
#[test]
fn a_server_that_cannot_win_does_not_campaign() {
    let mut server = Server::new(5);
    for _ in 0..10 {
        server.fire(TimerKind::Election);
        let asked = server.node.term();
        for (from, granted) in [('B', true), ('B', true), ('C', false), ('D', false), ('E', false)] {
            server.receive(from, 0, Body::PreVoteReply { granted, asked, round: ROUND });
        }
        assert_eq!((server.role(), server.term()), ("pre-candidate", 0));
        assert_eq!(server.node.votes(), SortedSet::from_iter([id('A'), id('B')]), "these would vote for it");
    }
}

/// A pre-vote granted in term 1 applies to the next election, not to the one after term 2.
#[test]
fn an_answer_to_an_earlier_pre_vote_does_not_count() {
    let [_, _, mut server, _] = in_each_role();
    server.fire(TimerKind::Election);
    for (asked, role) in [(1, "pre-candidate"), (2, "candidate")] {
        server.receive('B', 2, Body::PreVoteReply { granted: true, asked: Term(asked), round: ROUND });
        assert_eq!(server.role(), role);
    }
}

/// From section 6.2 of the dissertation, not from the paper. Without this check, a leader that receives
/// no replies would lead forever.
#[test]
fn a_leader_that_reaches_no_majority_steps_down() {
    for (heard, role) in [("", "follower"), ("B", "follower"), ("BB", "follower"), ("BC", "leader")] {
        let mut leader = Server::new(5);
        leader.win_election();
        for from in heard.chars() {
            leader.receive(from, 1, Body::HeartbeatReply { round: Some(Round(0)) });
        }
        leader.fire(TimerKind::CheckQuorum);
        assert_eq!((leader.role(), leader.term()), (role, 1), "heard {heard:?}");
        leader.fire(TimerKind::CheckQuorum);
        assert_eq!(leader.role(), "follower", "only answers since the last check count");
    }
}

/// Each case: the cluster size, the servers that grant their vote, those that refuse, and the
/// candidate's resulting role.
const ELECTIONS: [(u8, &str, &str, &str); 20] = [
    (1, "", "", "leader"),
    (2, "", "", "candidate"),
    (2, "", "B", "candidate"),
    (2, "B", "", "leader"),
    (3, "", "", "candidate"),
    (3, "B", "", "leader"),
    (3, "B", "C", "leader"),
    (3, "BC", "", "leader"),
    (3, "", "BC", "candidate"),
    (4, "B", "", "candidate"),
    (4, "B", "CD", "candidate"),
    (4, "BC", "D", "leader"),
    (5, "", "", "candidate"),
    (5, "B", "", "candidate"),
    (5, "", "BC", "candidate"),
    (5, "B", "CDE", "candidate"),
    (5, "BC", "DE", "leader"),
    (5, "BCDE", "", "leader"),
    (9, "BCD", "", "candidate"),
    (9, "BCDE", "FGHI", "leader"),
];

#[test]
fn a_majority_of_votes_wins_the_election() {
    for (servers, yes, no, role) in ELECTIONS {
        let mut candidate = Server::new(servers);
        candidate.campaign();
        let answers = no.chars().map(|from| (from, false)).chain(yes.chars().map(|from| (from, true)));
        for (from, granted) in answers {
            candidate.receive(from, 1, Body::RequestVoteReply { granted });
        }
        assert_eq!((candidate.role(), candidate.term()), (role, 1), "{yes:?} of {servers} vote for it");
    }
}

#[test]
fn a_candidates_own_vote_counts_once_it_is_durable() {
    let mut candidate = Server::new(3);
    candidate.slow_disk = true;
    candidate.campaign();
    candidate.receive('B', 1, Body::RequestVoteReply { granted: true });
    assert_eq!((candidate.role(), candidate.node.votes()), ("candidate", SortedSet::from_iter([id('B')])));
    candidate.sync();
    assert_eq!(candidate.role(), "leader");
}

/// The disk is slow and still has older writes to finish.
#[test]
fn a_vote_is_not_durable_before_the_writes_that_came_first() {
    let mut candidate = Server::new(3);
    candidate.slow_disk = true;
    candidate.receive('B', 1, append(START, &[1], 0));
    candidate.campaign();
    candidate.receive('C', 2, Body::RequestVoteReply { granted: true });
    for _ in ["the term that B leads", "its entry"] {
        candidate.sync_oldest();
        assert_eq!(
            (candidate.role(), candidate.node.votes()),
            ("candidate", SortedSet::from_iter([id('C')]))
        );
        let is_vote = |(_, body): &(char, Body)| matches!(body, Body::RequestVote { .. });
        assert!(!candidate.take_sent().iter().any(is_vote), "it has not asked for votes yet");
    }
    candidate.sync_oldest();
    assert_eq!(candidate.role(), "leader");
}

#[test]
fn a_candidate_follows_the_leader_of_its_term() {
    for body in [append(START, &[2], 0), heartbeat(0, START), snapshot(entry_id(1, 1))] {
        for term in [2, 3] {
            let [_, _, mut candidate, _] = in_each_role();
            candidate.receive('B', term, body.clone());
            assert_eq!((candidate.role(), candidate.term()), ("follower", term));
            assert_eq!(candidate.node.leader(), Some(id('B')));
            let own_vote = (term == 2).then(|| id('A'));
            assert_eq!(candidate.node.voted_for(), own_vote, "its vote stays given in this term");
        }
    }
}

/// Even an append that is refused shows that the leader is alive.
#[test]
fn every_message_from_the_leader_restarts_the_election_timer() {
    for body in [append(START, &[], 0), append(entry_id(1, 5), &[], 0), heartbeat(0, START)] {
        let [mut follower, ..] = in_each_role();
        follower.receive('B', 1, body);
        assert_eq!(follower.take_timers(TimerKind::Election), [(ELECTION, ELECTION.doubled())]);
    }
}

// Section 5.3: the log.

#[test]
fn a_leader_appends_a_request_and_sends_it_to_all_followers() {
    let mut leader = Server::new(3);
    leader.win_election();
    acknowledged_by_both(&mut leader, 1);
    let _ = (leader.take_sent(), leader.take_writes());
    leader.receive_request(1);
    assert_eq!((leader.log(), leader.commit_index()), (vec![1, 1, 1], 1), "appended, but not committed");
    let new = leader.node.log().entries_from(Index(2)).to_vec();
    assert!(matches!(new[0].payload, Payload::Open { .. }), "first an entry opens the session");
    assert!(matches!(new[1].payload, Payload::Request { .. }));
    let body = Body::AppendEntries { prev: entry_id(1, 1), entries: new.clone(), leader_commit: Index(1) };
    assert_eq!(leader.take_sent(), ['B', 'C'].map(|to| (to, body.clone())), "to all, at once");
    let [Write::Records { truncate_from: None, records }] = &leader.take_writes()[..] else {
        panic!("one write")
    };
    assert!(records.iter().map(|record| record.entry).eq(new));
    assert_eq!(leader.take_replies(), []);
}

fn acknowledged_by_both(leader: &mut Server, upto: u64) {
    leader.receive_ack('B', upto);
    leader.receive_ack('C', upto);
}

#[test]
fn a_committed_entry_is_applied_and_answered_and_followers_learn_of_it() {
    let mut leader = Server::new(3);
    leader.win_election();
    acknowledged_by_both(&mut leader, 1);
    leader.receive_request(1);
    let _ = (leader.take_sent(), leader.take_notes());
    leader.receive_ack('B', 3);
    assert_eq!(leader.commit_index(), 3);
    assert_eq!(leader.take_applied(), [entry_id(1, 2), entry_id(1, 3)]);
    assert_eq!(leader.take_replies(), [Reply::Outcome(Outcome::Done)]);
    leader.fire(TimerKind::Heartbeat);
    let expected = [('B', heartbeat(3, entry_id(1, 3))), ('C', heartbeat(3, entry_id(1, 1)))];
    assert_eq!(leader.take_sent(), expected);
    leader.receive_request(2);
    for (_, body) in leader.take_sent() {
        assert!(matches!(body, Body::AppendEntries { leader_commit: Index(3), .. }), "{body:?}");
    }
}

/// Each case: the cluster size, the followers that have acknowledged an entry, whether it is on the
/// leader's disk, and whether it is committed.
const ACKNOWLEDGEMENTS: [(u8, &str, bool, bool); 20] = [
    (1, "", false, false),
    (1, "", true, true),
    (2, "", true, false),
    (2, "B", false, false),
    (2, "B", true, true),
    (3, "", true, false),
    (3, "B", false, false),
    (3, "B", true, true),
    (3, "BC", false, true),
    (3, "BC", true, true),
    (4, "B", true, false),
    (4, "BC", false, false),
    (4, "BC", true, true),
    (5, "", true, false),
    (5, "B", true, false),
    (5, "BC", false, false),
    (5, "BC", true, true),
    (5, "BCD", false, true),
    (9, "BCD", true, false),
    (9, "BCDE", true, true),
];

#[test]
fn an_entry_is_committed_once_a_majority_has_it_on_disk() {
    for (servers, acknowledged, on_own_disk, committed) in ACKNOWLEDGEMENTS {
        let mut leader = Server::new(servers);
        leader.win_election();
        for peer in leader.peers() {
            leader.receive_ack(peer.letter(), 1);
        }
        assert_eq!(leader.commit_index(), 1);
        leader.slow_disk = true;
        leader.receive_request(1);
        for from in acknowledged.chars() {
            leader.receive_ack(from, 3);
        }
        if on_own_disk {
            leader.sync();
        }
        let commit_index = if committed { 3 } else { 1 };
        assert_eq!(
            leader.commit_index(),
            commit_index,
            "{acknowledged:?} of {servers}, own disk: {on_own_disk}"
        );
        assert_eq!(
            leader.take_replies().len(),
            usize::from(committed),
            "the client hears of it then, and not before"
        );
    }
}

/// Acknowledgements may arrive late, or twice.
#[test]
fn a_late_acknowledgement_does_not_lower_what_the_leader_knows() {
    let mut leader = Server::start('A', 5, Disk { term: 1, log: &[1, 1, 1], ..Disk::default() });
    leader.win_election();
    for (from, upto, commit_index) in [('B', 4, 0), ('B', 1, 0), ('C', 2, 0), ('C', 4, 4), ('C', 3, 4)] {
        leader.receive_ack(from, upto);
        assert_eq!(leader.commit_index(), commit_index, "{from} up to {upto}");
    }
}

#[test]
fn committing_an_entry_commits_all_entries_before_it() {
    for log in [&[][..], &[2], &[1, 2], &[1], &[1, 1, 2, 2]] {
        let mut leader = Server::start('A', 3, Disk { term: 2, log, ..Disk::default() });
        leader.win_election();
        assert_eq!(leader.take_applied(), []);
        let own = log.len() as u64 + 1;
        leader.receive_ack('C', own);
        let all: Vec<EntryId> = entries(1, &[log, &[3]].concat()).iter().map(|entry| entry.id).collect();
        assert_eq!(
            (leader.commit_index(), leader.take_applied()),
            (own, all),
            "{log:?}, once each, in order"
        );
    }
}

/// The follower's log; the previous entry (term, index) of the append; the terms of its
/// entries; the leader's commit index; the follower's resulting mark.
type CommitCase = (&'static [u64], (u64, u64), &'static [u64], u64, u64);

const MARKS: [CommitCase; 9] = [
    (&[], (0, 0), &[1], 0, 0),
    (&[], (0, 0), &[1], 1, 1),
    (&[], (0, 0), &[1, 1], 1, 1),
    (&[], (0, 0), &[1, 1], 2, 2),
    // The leader has committed more than it has sent.
    (&[], (0, 0), &[1, 1], 9, 2),
    // Entry 3 may differ from the leader's.
    (&[1, 1, 1], (1, 1), &[1], 3, 2),
    (&[1, 1, 1], (1, 2), &[], 3, 2),
    (&[1, 1, 1], (0, 0), &[], 3, 0),
    // The append is refused, so the follower's mark stays.
    (&[1], (1, 2), &[1], 3, 0),
];

#[test]
fn a_follower_applies_committed_entries_that_it_shares_with_the_leader() {
    for (log, (term, index), sent, leader_commit, commit_index) in MARKS {
        let mut follower = Server::start('A', 3, Disk { term: 2, log, ..Disk::default() });
        follower.receive('B', 2, append(entry_id(term, index), sent, leader_commit));
        let applied: Vec<u64> = follower.take_applied().iter().map(|id| id.index.0).collect();
        let expected = (commit_index, (1..=commit_index).collect());
        assert_eq!((follower.commit_index(), applied), expected, "{log:?} {sent:?} {leader_commit}");
    }
}

/// Each case: the follower's log, the last entry that it shares with the leader, the leader's high-water
/// mark, and the follower's resulting mark.
#[test]
fn a_heartbeat_raises_the_commit_index_up_to_the_last_shared_entry() {
    for (log, shared, leader_commit, commit_index) in [
        (&[1, 1, 1][..], (1, 3), 3, 3),
        (&[1, 1, 1], (1, 3), 2, 2),
        (&[1, 1, 1], (1, 2), 3, 2),
        (&[1, 1, 1], (0, 0), 3, 0),
        (&[1, 1, 1], (2, 3), 3, 0),
        (&[1], (1, 3), 3, 0),
    ] {
        let mut follower = Server::start('A', 3, Disk { term: 2, log, ..Disk::default() });
        follower.receive('B', 2, heartbeat(leader_commit, entry_id(shared.0, shared.1)));
        assert_eq!(follower.commit_index(), commit_index, "{log:?} {shared:?} {leader_commit}");
    }
}

/// The follower's log has one entry of term 1 and one of term 2.
#[test]
fn a_follower_refuses_an_append_if_it_lacks_the_entry_before() {
    for (prev, answer) in [
        (START, matched(0)),
        (entry_id(1, 1), matched(1)),
        (entry_id(2, 2), matched(2)),
        // The follower has a different entry there. The hint is the last entry that both logs may
        // contain.
        (entry_id(1, 2), refused(2, entry_id(1, 1))),
        (entry_id(3, 2), refused(2, entry_id(2, 2))),
        (entry_id(2, 1), refused(1, entry_id(1, 1))),
        // The follower has no entry there.
        (entry_id(3, 3), refused(3, entry_id(2, 2))),
        (entry_id(1, 3), refused(3, entry_id(1, 1))),
        (entry_id(3, 9), refused(9, entry_id(2, 2))),
    ] {
        let mut follower = Server::start('A', 3, Disk { term: 3, log: &[1, 2], ..Disk::default() });
        let _ = follower.take_writes();
        follower.receive('B', 3, append(prev, &[], 0));
        assert_eq!(follower.take_only_message(), ('B', 3, answer), "after {prev}");
        assert_eq!((follower.log(), follower.node.leader()), (vec![1, 2], Some(id('B'))));
    }
}

/// The previous entry (term, index) of the append; the terms of its entries; the follower's
/// resulting log; the last index that it acknowledges; the first index that it truncates.
type AppendCase = ((u64, u64), &'static [u64], &'static [u64], u64, Option<u64>);

const APPENDS: [AppendCase; 9] = [
    // At the end of the log.
    ((2, 3), &[3], &[1, 2, 2, 3], 4, None),
    ((2, 3), &[3, 4], &[1, 2, 2, 3, 4], 5, None),
    // A conflict: all entries from there on are removed.
    ((2, 2), &[3], &[1, 2, 3], 3, Some(3)),
    ((1, 1), &[3, 4], &[1, 3, 4], 3, Some(2)),
    ((0, 0), &[4], &[4], 1, Some(1)),
    // The log has some of the entries already, or all of them. A late message removes nothing.
    ((0, 0), &[1], &[1, 2, 2], 1, None),
    ((1, 1), &[2], &[1, 2, 2], 2, None),
    ((1, 1), &[2, 2, 4], &[1, 2, 2, 4], 4, None),
    ((1, 1), &[2, 4], &[1, 2, 4], 3, Some(3)),
];

#[test]
fn a_follower_appends_new_entries_and_removes_only_conflicting_ones() {
    for ((term, index), sent, log, acknowledged, removed) in APPENDS {
        let disk = Disk { term: 4, log: &[1, 2, 2], ..Disk::default() };
        let mut follower = Server::start('A', 3, disk);
        let _ = follower.take_writes();
        follower.slow_disk = true;
        follower.receive('B', 4, append(entry_id(term, index), sent, 0));
        assert_eq!(follower.log(), log);
        let wrote = !follower.take_writes().iter().all(|write| {
            let Write::Records { truncate_from, records } = write else { panic!("only records: {write:?}") };
            assert_eq!(*truncate_from, removed.map(Index), "{sent:?}");
            records.is_empty()
        });
        assert_eq!(
            follower.take_sent().is_empty(),
            wrote,
            "it acknowledges new entries once they are durable"
        );
        follower.sync();
        if wrote {
            assert_eq!(follower.take_only_message(), ('B', 4, matched(acknowledged)), "{sent:?}");
        }
    }
}

// Section 5.4: safety.

#[test]
fn a_candidate_sends_the_id_of_its_last_entry() {
    for log in [&[][..], &[1], &[1, 2], &[1, 2, 2, 2]] {
        let mut server = Server::start('A', 3, Disk { term: 2, log, ..Disk::default() });
        let last = last_of(log);
        server.campaign();
        let asked = [Body::PreVote { last, round: ROUND }, Body::RequestVote { last }];
        let expected: Vec<_> =
            asked.iter().flat_map(|body| ['B', 'C'].map(|to| (to, body.clone()))).collect();
        assert_eq!(server.take_sent(), expected);
        assert_eq!(server.term(), 3);
    }
}

/// Figure 8: an entry from an earlier term may be on a majority and still be replaced.
#[test]
fn a_leader_commits_only_entries_of_its_own_term_by_counting() {
    for (acknowledged, commit_index) in [(1, 0), (2, 0), (3, 3)] {
        let mut leader = Server::start('A', 3, Disk { term: 2, log: &[1, 2], ..Disk::default() });
        leader.win_election();
        assert_eq!((leader.log(), leader.term()), (vec![1, 2, 3], 3));
        acknowledged_by_both(&mut leader, acknowledged);
        assert_eq!(leader.commit_index(), commit_index, "all have entry {acknowledged}");
    }
}

/// An entry that was written after the last sync may survive one crash and be lost in the next.
#[test]
fn after_a_restart_a_follower_acknowledges_an_unsynced_entry_only_after_a_sync() {
    let disk = Disk { term: 1, log: &[1, 1], unsynced: 1, slow: true, ..Disk::default() };
    let mut follower = Server::start('A', 3, disk);
    assert_eq!(follower.node.log().durable(), Index(1));
    follower.receive('B', 1, append(last_of(&[1]), &[1], 0));
    assert_eq!(follower.take_sent(), [], "it has the entry, but a crash may take it");
    follower.sync();
    assert_eq!(follower.take_only_message(), ('B', 1, matched(2)));
}

// Not from the paper: the update queue.

#[test]
fn requests_that_arrive_while_a_batch_is_prepared_join_it() {
    let config = Config { queue_time: Span::from_ms(50), ..Server::config('A', 1) };
    let mut leader = Server::start_with(config, Disk::default());
    leader.win_election();
    for number in 1..=3 {
        leader.receive_request(number);
    }
    assert_eq!(leader.take_timers(TimerKind::UpdateQueue).len(), 1, "a later request does not restart it");
    leader.fire(TimerKind::UpdateQueue);
    let replies = leader.take_replies();
    assert_eq!(replies.len(), 3, "one batch: {replies:?}");
    leader.receive_request(4);
    assert_eq!(leader.take_timers(TimerKind::UpdateQueue).len(), 1, "the next batch");
}

// Not from the paper: late messages, clocks and lost snapshots.

#[test]
fn a_late_refusal_changes_nothing() {
    let mut leader = Server::start('A', 3, Disk { term: 1, log: &[1, 1], ..Disk::default() });
    leader.win_election();
    leader.receive_ack('B', 3);
    let before = leader.node.clone();
    leader.receive('B', 2, refused(2, entry_id(1, 1)));
    assert_eq!(leader.node, before);
}

#[test]
fn the_time_in_a_log_never_goes_back() {
    let late = Time::from_ms(5);
    let sent = vec![Entry { stamp: late, ..entries(1, &[1])[0] }];
    let mut server = Server::start('A', 3, Disk { term: 1, ..Disk::default() });
    server.receive('B', 1, Body::AppendEntries { prev: START, entries: sent, leader_commit: Index(0) });
    server.win_election();
    let stamp = server.node.log().get(Index(2)).map(|entry| entry.stamp);
    assert_eq!(stamp, Some(late), "although its own clock says 0");
}

#[test]
fn a_lost_snapshot_is_sent_again() {
    let config = Config { snapshot_every: 1, ..Server::config('A', 3) };
    let mut leader = Server::start_with(config, Disk::default());
    leader.win_election();
    leader.receive_ack('C', 1);
    leader.fire(TimerKind::Resend(id('B')));
    leader.take_sent();
    leader.receive('B', 1, Body::HeartbeatReply { round: Some(Round(0)) });
    assert!(matches!(&leader.take_sent()[..], [('B', Body::InstallSnapshot { .. })]));
}
