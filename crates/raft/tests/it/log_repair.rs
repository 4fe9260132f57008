//! Tests that the leader makes any follower's log match its own (Raft paper, section 5.3), and how many
//! refused appends that takes.

use std::collections::{BTreeSet, VecDeque};

use model::ids::ServerId;
use raft::{AppendResult, Body, Config, Message, TimerKind};

use crate::harness::{Disk, Server, id};

/// The leader's log in figure 7 of the paper, just before it wins term 8.
const LEADERS: [u64; 10] = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];

/// The followers' logs in figure 7, and how many appends each of them refuses until the leader has
/// found where the logs agree.
const FIGURE_7: [(&str, &[u64], usize); 6] = [
    ("a: one entry is missing", &[1, 1, 1, 4, 4, 5, 5, 6, 6], 1),
    ("b: many entries are missing", &[1, 1, 1, 4], 1),
    ("c: one extra entry, of the leader's last term", &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6], 0),
    ("d: two extra entries, of a later term", &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7], 0),
    ("e: some entries are missing, and two are extra", &[1, 1, 1, 4, 4, 4, 4], 1),
    ("f: only the beginning agrees", &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3], 1),
];

/// Server A wins the election after `term` and repairs the log of its follower B. All messages
/// between them are delivered. Returns both servers and the number of appends that B refused.
fn repair_log(
    leaders: &[u64],
    followers: &[u64],
    term: u64,
    entries_per_append: u16,
) -> (Server, Server, usize) {
    let config = |letter| Config { entries_per_append, ..Server::config(letter, 3) };
    let mut leader = Server::start_with(config('A'), Disk { term, log: leaders, ..Disk::default() });
    let mut follower = Server::start_with(config('B'), Disk { term, log: followers, ..Disk::default() });
    // C votes for A and is down afterwards. B might refuse its vote, because its log may be more up to
    // date.
    leader.win_election();
    let refusals = exchange_messages(&mut leader, &mut follower);
    // The next heartbeat tells the follower what is committed.
    leader.fire(TimerKind::Heartbeat);
    exchange_messages(&mut leader, &mut follower);
    (leader, follower, refusals)
}

/// Delivers messages until none are left. Returns the number of appends that the follower refused.
fn exchange_messages(leader: &mut Server, follower: &mut Server) -> usize {
    let (a, b) = (id('A'), id('B'));
    let mut refusals = 0;
    let mut in_flight: VecDeque<(ServerId, Message)> = VecDeque::new();
    for _ in 0..1_000 {
        in_flight.extend(leader.take_messages());
        in_flight.extend(follower.take_messages());
        match in_flight.pop_front() {
            Some((to, message)) if to == a => {
                let refused = matches!(message.body, Body::AppendEntriesReply(AppendResult::Refused { .. }));
                refusals += usize::from(refused);
                leader.receive_message(b, message);
            }
            Some((to, message)) if to == b => follower.receive_message(a, message),
            Some(_) => {} // C is down.
            None => return refusals,
        }
    }
    panic!("they never stop");
}

/// How many terms have an entry that is in only one of the logs.
fn differing_terms(one: &[u64], other: &[u64]) -> usize {
    let ids = |log: &[u64]| log.iter().copied().enumerate().collect::<BTreeSet<_>>();
    let terms: BTreeSet<u64> = ids(one).symmetric_difference(&ids(other)).map(|(_, term)| *term).collect();
    terms.len()
}

#[test]
fn the_leader_repairs_the_six_followers_of_figure_7() {
    for (what, followers, refusals) in FIGURE_7 {
        for entries_per_append in [1, 64] {
            let (leader, follower, refused) = repair_log(&LEADERS, followers, 7, entries_per_append);
            assert_eq!(leader.log(), [&LEADERS[..], &[8]].concat(), "a leader only appends to its own log");
            assert_eq!(follower.log(), leader.log(), "{what}");
            assert_eq!(follower.commit_index(), 11, "{what}: leader and follower are a majority");
            assert_eq!(refused, refusals, "{what}");
            assert!(refused <= differing_terms(&LEADERS, followers), "{what}");
        }
    }
}

/// Tries all pairs of logs with up to four entries from three terms that can exist in one
/// cluster.
#[test]
fn a_repair_takes_at_most_one_refusal_for_each_differing_term() {
    let (logs, mut pairs) = (small_logs(), 0);
    for leaders in &logs {
        for followers in logs.iter().filter(|followers| can_coexist(leaders, followers)) {
            let (leader, follower, refused) = repair_log(leaders, followers, 3, 64);
            assert_eq!(follower.log(), leader.log(), "{followers:?} repaired to {leaders:?}");
            let differing = differing_terms(leaders, followers);
            assert!(refused <= differing, "{followers:?} refused {refused} appends of {leaders:?}");
            pairs += 1;
        }
    }
    assert_eq!((logs.len(), pairs), (35, 919));
}

/// All logs with up to four entries from three terms. Terms never decrease within a log.
fn small_logs() -> Vec<Vec<u64>> {
    let mut logs = vec![Vec::new()];
    let mut done = 0;
    while done < logs.len() {
        let log: Vec<u64> = logs[done].clone();
        if log.len() < 4 {
            let lowest = log.last().copied().unwrap_or(1);
            logs.extend((lowest..=3).map(|term| [&log[..], &[term]].concat()));
        }
        done += 1;
    }
    logs
}

/// Two logs that share an entry also share all entries before it (Raft paper, section 5.3, Log
/// Matching).
fn can_coexist(one: &[u64], other: &[u64]) -> bool {
    let last_shared = one.iter().zip(other).rposition(|(one, other)| one == other);
    last_shared.is_none_or(|last| one[..last] == other[..last])
}

#[test]
fn a_stale_acknowledgement_does_not_end_the_probing() {
    let config = Config { entries_per_append: 1, ..Server::config('A', 3) };
    let mut leader = Server::start_with(config, Disk { term: 7, log: &LEADERS, ..Disk::default() });
    leader.win_election();
    leader.receive_ack('B', 3);
    leader.fire(TimerKind::Resend(id('B')));
    leader.take_messages();

    for stale in [2, 3] {
        leader.receive_ack('B', stale);
        assert_eq!(leader.take_sent(), [], "the acknowledgement of entry {stale}");
    }
    leader.receive_ack('B', 4);
    assert!(leader.take_sent().len() > 1, "the probe's own answer ends it");
}
