//! Tests logs from which lines were removed, as by `grep`.

use model::frame::Role;
use model::wire::ToWorker;

use super::maintenance::{log, mongodb, plain, story};
use super::{frame, open, remarks};

/// Each element of a log is one fact: its minute and second, and the lines that prove it.
type Facts = &'static [(&'static str, &'static [&'static str])];
type Format = fn(&str, &str) -> String;

const CONSUL: Facts = &[
    (
        "00:01",
        &["entering candidate state: term=2", "pre-vote successful, starting election: term=2 tally=2"],
    ),
    (
        "00:01",
        &[
            "election won: term=2 tally=2",
            "entering leader state",
            "added peer, starting replication: peer=b",
            "agent.server: cluster leadership acquired",
        ],
    ),
    (
        "03:00",
        &[
            "peer has newer term, stopping replication",
            "new leader elected, stepping down",
            "entering follower state",
            "cluster leadership lost",
        ],
    ),
    (
        "03:08",
        &["entering candidate state: term=3", "pre-vote successful, starting election: term=3 tally=2"],
    ),
    ("03:08", &["election won: term=3 tally=2", "entering leader state", "cluster leadership acquired"]),
    ("05:00", &["failed to contact quorum of nodes, stepping down"]),
    ("05:00", &["entering follower state", ""]),
    ("05:07", &["entering candidate state: term=4", ""]),
    ("05:07", &["election won: term=4 tally=2", "entering leader state"]),
];

const OLD_CONSUL: Facts = &[
    ("00:01", &["Election won. Tally: 2", "entering Leader state", "Added peer b, starting replication"]),
    ("03:00", &["New leader elected, stepping down", "entering Follower state"]),
    ("03:08", &["entering Candidate state"]),
    ("03:08", &["Election won. Tally: 2", "entering Leader state"]),
    ("05:00", &["Failed to contact quorum of nodes, stepping down"]),
    ("05:00", &["entering Follower state", ""]),
    ("05:07", &["Election won. Tally: 2", "entering Leader state"]),
];

const ETCD: Facts = &[
    ("00:01", &["a1 became leader at term 2", "raft.node: a1 elected leader a1 at term 2"]),
    ("03:00", &["a1 became follower at term 2", "raft.node: a1 lost leader a1 at term 2"]),
    ("03:08", &["a1 became candidate at term 3", "a1 sent MsgVote request to b2 at term 3"]),
    ("03:08", &["a1 became leader at term 3", "raft.node: a1 elected leader a1 at term 3"]),
    ("05:00", &["a1 stepped down to follower since quorum is not active"]),
    ("05:00", &["a1 became follower at term 3", "raft.node: a1 lost leader a1 at term 3", ""]),
    ("05:07", &["a1 became candidate at term 4"]),
    ("05:07", &["a1 became leader at term 4", "raft.node: a1 elected leader a1 at term 4"]),
];

const KAFKA: Facts = &[
    ("00:01", &["[RaftManager id=1] Completed transition to Leader(epoch=2) from CandidateState(epoch=2)"]),
    ("03:00", &["[RaftManager id=1] Completed transition to ResignedState(epoch=2) from Leader(epoch=2)"]),
    ("03:08", &["[RaftManager id=1] Completed transition to CandidateState(epoch=3) from Resigned(epoch=2)"]),
    (
        "03:08",
        &[
            "[RaftManager id=1] Completed transition to Leader(epoch=3) from CandidateState(epoch=3)",
            "[QuorumController id=1] Becoming the active controller at epoch 3, next write offset 9.",
        ],
    ),
    ("05:00", &["[RaftManager id=1] Did not receive fetch request from the majority of the voters"]),
    (
        "05:00",
        &["[RaftManager id=1] Completed transition to ResignedState(epoch=3) from Leader(epoch=3)", ""],
    ),
    ("05:07", &["[RaftManager id=1] Completed transition to CandidateState(epoch=4) from Resigned(epoch=3)"]),
    ("05:07", &["[RaftManager id=1] Completed transition to Leader(epoch=4) from CandidateState(epoch=4)"]),
];

const MONGODB: Facts = &[
    ("00:01", &[r#"Dry election run succeeded, running for election|"newTerm":2"#]),
    (
        "00:01",
        &[
            r#"Election succeeded, assuming primary role|"term":2"#,
            r#"Replica set state transition|"newState":"PRIMARY","oldState":"SECONDARY""#,
            "Transition to primary complete; database writes are now permitted",
        ],
    ),
    (
        "03:00",
        &[
            "Stepping down from primary, because a new term has begun",
            r#"Replica set state transition|"newState":"SECONDARY","oldState":"PRIMARY""#,
        ],
    ),
    ("03:08", &[r#"Dry election run succeeded, running for election|"newTerm":3"#]),
    (
        "03:08",
        &[
            r#"Election succeeded, assuming primary role|"term":3"#,
            r#"Transition to primary complete; database writes are now permitted|"term":3"#,
        ],
    ),
    ("05:00", &["Can't see a majority of the set, relinquishing primary"]),
    ("05:00", &[r#"Replica set state transition|"newState":"SECONDARY","oldState":"PRIMARY""#, ""]),
    ("05:07", &[r#"Conducting a dry run election|"currentTerm":3"#]),
    ("05:07", &[r#"Election succeeded, assuming primary role|"term":4"#]),
];

/// Writes a log with the lines that `keeps` accepts, given the positions of the fact and of its line.
fn write(facts: Facts, format: Format, keeps: impl Fn(usize, usize) -> bool) -> String {
    let mut text = String::new();
    for (fact, (time, lines)) in facts.iter().enumerate() {
        for (_, line) in lines.iter().enumerate().filter(|(line, _)| keeps(fact, *line)) {
            text += &log(&[&format!("{time} {line}")], format);
        }
    }
    text
}

/// An empty line stands for a fact that the lines around it prove.
#[test]
fn any_one_line_that_proves_a_fact_is_enough() {
    let expected = [
        "10:00:01: A is the leader.",
        "10:03:00: A steps down. There is no leader for 8 s.",
        "10:03:08: A is elected again.",
        "10:05:00: A cannot reach a majority and steps down. There is no leader for 7 s.",
        "10:05:07: A is elected again.",
    ];
    let products: [(Facts, Format); 5] =
        [(CONSUL, plain), (OLD_CONSUL, plain), (ETCD, plain), (KAFKA, plain), (MONGODB, mongodb)];
    for (facts, format) in products {
        let mut logs = vec![write(facts, format, |_, _| true)];
        for (chosen, (_, lines)) in facts.iter().enumerate().filter(|(_, (_, lines))| lines.len() > 1) {
            for nth in 0..lines.len() {
                logs.push(write(facts, format, |fact, line| fact != chosen || line != nth));
                logs.push(write(facts, format, |fact, line| fact != chosen || line == nth));
            }
        }
        for log in logs {
            assert_eq!(story(std::slice::from_ref(&log))[1..], expected, "{log}");
        }
    }
}

#[test]
fn a_step_down_without_its_line_is_not_dated() {
    let first = ["00:01 election won: tally=2", "09:00 election won: tally=2"];
    let second = log(&["05:00 election won: tally=2"], plain);
    let expected = [
        "10:00:01: A is the leader.",
        "10:05:00: B takes over from A. No cause was recognized.",
        "10:09:00: A takes over from B. No cause was recognized.",
    ];
    let third = log(&["00:00 entering follower state"], plain);
    assert_eq!(story(&[log(&first, plain), second.clone(), third.clone()])[1..], expected);
    let without_third = story(&[log(&first, plain), second.clone()]);
    assert_eq!(without_third[2], "10:05:00: B is the leader.", "C may have led in between");

    let with_campaign = log(&[first[0], "09:00 entering candidate state: term=4", first[1]], plain);
    assert_eq!(story(&[with_campaign, second, third])[1..], expected);

    let wins =
        |time: &str, term: u32| format!(r#"{time} Election succeeded, assuming primary role|"term":{term}"#);
    let votes = r#"07:00 Responding to vote request|"request":"{ dryRun: true, term: 3, candidateIndex: 2 }","response":"{ voteGranted: false }""#;
    let first = log(&[&wins("00:01", 2), votes, &wins("09:00", 4)], mongodb);
    assert_eq!(story(&[first, log(&[&wins("05:00", 3)], mongodb)])[1..], expected);
}

#[test]
fn a_follower_proves_a_win_that_the_leaders_log_lacks() {
    let leader = ["00:00 a1 became candidate at term 2", "05:00 a1 became follower at term 2"];
    let follower = ["00:01 b2 elected leader a1 at term 2"];
    assert_eq!(story(&[log(&leader, plain), log(&follower, plain)])[1], "10:00:01: A is the leader.");
}

#[test]
fn a_follower_that_names_a_former_leader_does_not_elect_it_again() {
    let leader = [
        r#"00:00 entering leader state: leader="Node at 10.0.0.1:1 [Leader]""#,
        "05:00 entering follower state",
        "09:00 compacting logs",
    ];
    let follower = ["05:20 rejecting vote request since we have a leader: leader=10.0.0.1:1"];
    let story = story(&[log(&leader, plain), log(&follower, plain)]);
    assert!(story.last().unwrap().starts_with("10:05:00: A steps down."), "{story:?}");
}

#[test]
fn a_server_that_loses_its_leader_twice_had_one_in_between() {
    let timeout = "heartbeat timeout reached, starting election: last-leader-addr=10.0.0.1:1";
    let lines = [
        format!("00:00 {timeout}"),
        "00:05 Election timeout reached, restarting election".to_string(),
        format!("01:00 {timeout}"),
        "01:01 election won: term=3 tally=2".to_string(),
    ];
    let story = story(&[log(&lines.each_ref().map(String::as_str), plain)]);
    assert!(story[1].ends_with("no leader for at least 5 s."), "{story:?}");
}

#[test]
fn a_late_confirmation_is_no_second_change() {
    let lines = [
        "00:00 entering leader state",
        "00:01 entering follower state",
        "00:02 cluster leadership acquired",
        "00:03 entering leader state",
        "00:04 cluster leadership lost",
    ];
    let without = [lines[0], lines[1], lines[3]];
    assert_eq!(story(&[log(&lines, plain)]), story(&[log(&without, plain)]));
}

fn warning(time: &str, text: &str) -> String {
    let (server, message) = text.split_once(' ').unwrap();
    format!("{server} | {time} [WARN]  raft: {message}")
}

#[test]
fn warnings_show_who_leads_but_no_duration() {
    let lines = [
        "00:00 n1 heartbeat timeout reached, starting election: last-leader-addr= last-leader-id=",
        "00:04 n1 failed to contact: server-id=n2 time=500ms",
        "00:06 n2 heartbeat timeout reached, starting election: last-leader-addr=10.0.0.1:1 last-leader-id=n1",
        "00:15 n2 Election timeout reached, restarting election",
        "00:16 n3 rejecting pre-vote request since we have a leader: leader=10.0.0.1:1 leader-id=n1",
        "05:00 n3 failed to contact: server-id=n1 time=500ms",
    ];
    let text = log(&lines, warning);
    let expected = [
        "A = n1, B = n2, C = n3",
        "10:00:04: A is the leader.",
        "10:00:06: B loses its leader, A.",
        "10:05:00: C is the leader.",
    ];
    assert_eq!(story(std::slice::from_ref(&text)), expected);

    let mut recording = open(text);
    assert_eq!(remarks(&recording), ["elections", "hidden-wins"]);
    let at = recording.run().end();
    let servers = frame(&mut recording, ToWorker::Seek { at }).servers;
    assert_eq!(Vec::from_iter(servers.iter().map(|it| it.role == Role::Leader)), [false, false, true]);
}

#[test]
fn a_follower_that_has_not_heard_of_a_step_down_elects_nobody() {
    let lines = [
        "05:00 n1 failed to contact quorum of nodes, stepping down",
        "05:04 n2 rejecting pre-vote request since we have a leader: leader=10.0.0.1:1 leader-id=n1",
    ];
    let expected = ["A = n1, B = n2", "10:05:00: A cannot reach a majority and steps down."];
    assert_eq!(story(&[log(&lines, warning)]), expected);
}

#[test]
fn a_leader_whose_win_is_before_its_log_is_no_second_server() {
    let leader = log(&["00:00 failed to contact: server-id=n3", "00:01 compacting logs"], plain);
    let follower = log(&["00:05 rejecting vote request since we have a leader: leader=10.0.0.1:1"], plain);
    assert_eq!(story(&[leader, follower])[0], "A = log0, B = log1");
}

#[test]
fn a_log_that_lacks_the_win_because_of_its_filter_shows_no_lasting_outage() {
    let candidates = ["00:00 entering candidate state: term=2", "01:00 entering candidate state: term=3"];
    let votes =
        ["00:00 a1 sent MsgVote request to b2 at term 2", "01:00 a1 sent MsgVote request to b2 at term 3"];
    for lines in [candidates, votes] {
        let text = log(&lines, plain);
        assert!(remarks(&open(text.clone())).contains(&"hidden-wins".to_string()));
        assert_eq!(story(&[text])[1..], ["10:00:00: A has no leader."]);
    }
}
