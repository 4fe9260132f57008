//! Tests when a server grants or refuses a vote or pre-vote (Raft paper, sections 5.2 and 5.4.1).

use model::ids::{EntryId, Index, ServerId};
use raft::{Body, Note, TimerKind, VoteRefusal, Write};

use crate::harness::{Disk, ROUND, Server, entry_id, id, last_of};

/// Sends server A a vote or pre-vote request from candidate B. Returns `Ok` if it is granted, and
/// otherwise the reason.
fn ask_for_vote(voter: &mut Server, term: u64, question: Body) -> Result<(), VoteRefusal> {
    let _ = (voter.take_sent(), voter.take_notes());
    voter.receive('B', term, question);
    let why = voter.take_notes().into_iter().find_map(|note| match note {
        Note::RefusesVote { candidate, why, .. } if candidate == id('B') => Some(why),
        _ => None,
    });
    let (to, _, answer) = voter.take_only_message();
    let (Body::RequestVoteReply { granted } | Body::PreVoteReply { granted, .. }) = answer else {
        panic!("expected a vote, not {answer:?}")
    };
    assert_eq!((to, granted), ('B', why.is_none()), "the answer is what the server has decided: {why:?}");
    why.map_or(Ok(()), Err)
}

/// Each case: the voter's log, the candidate's last entry (term, index), and whether the
/// candidate's log is at least as up to date.
const UP_TO_DATE: [(&[u64], (u64, u64), bool); 15] = [
    (&[], (0, 0), true),
    (&[], (1, 1), true),
    (&[1], (0, 0), false),
    // Equal terms: the longer log is more up to date. An equal log is enough.
    (&[1], (1, 1), true),
    (&[1], (1, 2), true),
    (&[1, 1], (1, 1), false),
    // The candidate's last entry has a newer term, so the lengths do not matter.
    (&[1], (2, 1), true),
    (&[1], (2, 2), true),
    (&[1, 1], (2, 1), true),
    (&[1, 1, 1, 1], (4, 2), true),
    // The voter's last entry has a newer term, so the lengths do not matter.
    (&[2], (1, 1), false),
    (&[2], (1, 2), false),
    (&[1, 2], (1, 9), false),
    // Only the last entries count.
    (&[1, 3, 3], (3, 3), true),
    (&[2, 2, 3], (3, 2), false),
];

#[test]
fn only_a_candidate_with_an_up_to_date_log_gets_a_vote() {
    for (log, (term, index), granted) in UP_TO_DATE {
        let theirs = entry_id(term, index);
        let expected =
            if granted { Ok(()) } else { Err(VoteRefusal::LogBehind { mine: last_of(log), theirs }) };
        for question in [Body::RequestVote { last: theirs }, Body::PreVote { last: theirs, round: ROUND }] {
            let mut voter = Server::start('A', 3, Disk { term: 5, log, ..Disk::default() });
            assert_eq!(ask_for_vote(&mut voter, 6, question), expected, "{log:?}, asked with {theirs}");
        }
    }
}

/// Server A is in term 5, and B asks for its vote.
struct Case {
    voted_for: Option<char>,
    /// A has just heard from the leader, C.
    hears_leader: bool,
    /// The term of B's request.
    asked: u64,
    answer: Result<(), VoteRefusal>,
    /// A's resulting term and vote.
    after: (u64, Option<char>),
}

fn case(
    (voted_for, hears_leader, asked): (Option<char>, bool, u64),
    answer: Result<(), VoteRefusal>,
    after: (u64, Option<char>),
) -> Case {
    Case { voted_for, hears_leader, asked, answer, after }
}

fn vote_cases() -> [Case; 13] {
    let (old, alive) = (Err(VoteRefusal::OldTerm), Err(VoteRefusal::LeaderAlive));
    let voted_for_c = Err(VoteRefusal::VotedFor(id('C')));
    [
        case((None, false, 4), old, (5, None)),
        case((Some('B'), false, 4), old, (5, Some('B'))),
        case((None, true, 4), old, (5, None)),
        case((None, false, 5), Ok(()), (5, Some('B'))),
        // B may repeat its request because the reply was lost. It gets the same vote.
        case((Some('B'), false, 5), Ok(()), (5, Some('B'))),
        case((Some('C'), false, 5), voted_for_c, (5, Some('C'))),
        case((Some('C'), true, 5), voted_for_c, (5, Some('C'))),
        // C has already won this term with a majority, so this vote is harmless.
        case((None, true, 5), Ok(()), (5, Some('B'))),
        case((None, false, 6), Ok(()), (6, Some('B'))),
        case((Some('C'), false, 6), Ok(()), (6, Some('B'))),
        case((Some('C'), false, 9), Ok(()), (9, Some('B'))),
        // B must not depose a healthy leader, so A does not even adopt the newer term.
        case((None, true, 6), alive, (5, None)),
        case((Some('C'), true, 9), alive, (5, Some('C'))),
    ]
}

fn in_term_5(voted_for: Option<char>, hears_leader: bool) -> Server {
    let disk = Disk { term: 5, voted_for: voted_for.map(id), log: &[1], ..Disk::default() };
    let mut voter = Server::start('A', 3, disk);
    if hears_leader {
        voter.receive('C', 5, heartbeat());
    }
    voter
}

fn heartbeat() -> Body {
    Body::Heartbeat { leader_commit: Index(0), matched: EntryId::default(), round: Default::default() }
}

fn voted_for(voter: &Server) -> Option<char> {
    voter.node.voted_for().map(ServerId::letter)
}

#[test]
fn a_server_votes_once_in_a_term_and_never_deposes_a_healthy_leader() {
    for Case { voted_for: before, hears_leader, asked, answer, after } in vote_cases() {
        let mut voter = in_term_5(before, hears_leader);
        let what = format!("voted for {before:?}, hears a leader: {hears_leader}, asked for {asked}");
        assert_eq!(
            ask_for_vote(&mut voter, asked, Body::RequestVote { last: last_of(&[1]) }),
            answer,
            "{what}"
        );
        assert_eq!((voter.term(), voted_for(&voter)), after, "{what}");
    }
}

#[test]
fn a_leader_that_has_fallen_silent_can_be_replaced() {
    let mut voter = in_term_5(Some('C'), true);
    voter.fire(TimerKind::LeaderSilent);
    assert_eq!(ask_for_vote(&mut voter, 6, Body::RequestVote { last: last_of(&[1]) }), Ok(()));
    assert_eq!((voter.term(), voted_for(&voter)), (6, Some('B')));
}

/// Each case: A's vote so far, whether it hears a leader, B's term, and A's answer.
#[test]
fn a_pre_vote_changes_nothing_and_ignores_the_vote_so_far() {
    for (before, hears_leader, asked, answer) in [
        (None, false, 4, Err(VoteRefusal::OldTerm)),
        (None, false, 5, Ok(())),
        (Some('C'), false, 5, Ok(())),
        (None, false, 9, Ok(())),
        (None, true, 5, Err(VoteRefusal::LeaderAlive)),
        (None, true, 9, Err(VoteRefusal::LeaderAlive)),
    ] {
        let mut voter = in_term_5(before, hears_leader);
        let node = voter.node.clone();
        let _ = (voter.take_writes(), voter.take_timers(TimerKind::Election));
        assert_eq!(
            ask_for_vote(&mut voter, asked, Body::PreVote { last: last_of(&[1]), round: ROUND }),
            answer
        );
        assert_eq!(voter.node, node, "no change in memory");
        assert_eq!(
            (voter.take_writes(), voter.take_timers(TimerKind::Election)),
            (vec![], vec![]),
            "no change on disk, and the timer runs on"
        );
    }
}

#[test]
fn a_vote_is_durable_before_the_candidate_hears_of_it() {
    let mut voter = in_term_5(None, false);
    let _ = (voter.take_sent(), voter.take_writes());
    voter.slow_disk = true;
    voter.receive('B', 6, Body::RequestVote { last: last_of(&[1]) });
    assert_eq!(voter.take_sent(), [], "no answer yet");
    let written = voter.take_writes().pop().expect("the vote is on its way");
    assert!(matches!(written, Write::Vote { term, voted_for: Some(b) } if term.0 == 6 && b == id('B')));
    voter.sync();
    assert_eq!(voter.take_only_message(), ('B', 6, Body::RequestVoteReply { granted: true }));
}

/// Otherwise a candidate with a stale log, which can never win, would keep the others from campaigning.
#[test]
fn only_a_vote_that_is_granted_restarts_the_election_timer() {
    for (log, timers) in [(&[1][..], 1), (&[], 0)] {
        let mut voter = in_term_5(None, false);
        let _ = voter.take_timers(TimerKind::Election);
        voter.receive('B', 6, Body::RequestVote { last: last_of(log) });
        assert_eq!(voter.take_timers(TimerKind::Election).len(), timers, "asked with {log:?}");
    }
}
