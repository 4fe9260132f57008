//! Tests logs from which lines were removed, as by `grep`.

use model::frame::recording::MissingLeader;
use model::frame::{Role, Verdict};
use model::time::Time;
use model::wire::ToWorker;

use super::maintenance::{log, mongodb, plain, report};
use super::{Recording, file, frame, open};
use crate::FromWorker;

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
            let report = report(std::slice::from_ref(&log));
            let clocks: Vec<&str> = report[1..].iter().map(|line| &line[3..8]).collect();
            assert_eq!(clocks, ["00:01", "03:00", "03:08", "05:00", "05:07"], "{log}{report:#?}");
            assert!(report[2].contains(" 8 s") && report[4].contains(" 7 s"), "{log}{report:#?}");
            assert!(report[4].contains("A cannot reach a majority and steps down."), "{log}{report:#?}");
        }
    }
}

#[test]
fn a_win_takes_the_term_of_a_campaign_only_if_no_other_fits_in_between() {
    for (won, expected) in [("00:01", "10:00:01: A wins term 4."), ("00:09", "10:00:09: A wins an election.")]
    {
        let lines = ["00:00 entering candidate state: term=4", &format!("{won} election won: tally=2")];
        assert_eq!(report(&[log(&lines, plain)]).last().unwrap(), expected);
    }
}

#[test]
fn a_follower_proves_a_win_that_the_leaders_log_lacks() {
    let leader = ["00:00 a1 became candidate at term 2", "05:00 a1 became follower at term 2"];
    let follower = ["00:01 b2 elected leader a1 at term 2"];
    assert_eq!(
        report(&[log(&leader, plain), log(&follower, plain)])[1],
        "10:00:01: B names A as its leader in term 2."
    );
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
    let report = report(&[log(&lines.each_ref().map(String::as_str), plain)]);
    assert!(report[1].contains("Another line shows B without a leader 5 s later."), "{report:?}");
    assert!(
        report[2].starts_with("10:01:00: B loses its leader, A. The next win in these files is 1 s later")
    );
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
    assert_eq!(report(&[log(&lines, plain)]), report(&[log(&without, plain)]));
}

fn warning(time: &str, text: &str) -> String {
    let (server, message) = text.split_once(' ').unwrap();
    format!("{server} | {time} [WARN]  raft: {message}")
}

#[test]
fn warnings_show_who_leads_but_no_outage() {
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
        "10:00:00: A has no leader. These files next show a new leader 4 s later.",
        "10:00:04: A acts as the leader.",
        "10:00:06: B loses its leader, A. These files next show a new leader 4.9 min later.",
        "10:05:00: C acts as the leader. Before that, B stopped hearing from A.",
    ];
    assert_eq!(report(std::slice::from_ref(&text)), expected);

    let mut recording = open(text);
    assert!(recording.promises().iter().all(|promise| promise.verdict == Verdict::NotVisible));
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
    let expected = [
        "A = n1, B = n2",
        "10:05:00: A cannot reach a majority and steps down. These files don’t show how long this lasts.",
        "10:05:04: B names A as its leader.",
    ];
    assert_eq!(report(&[log(&lines, warning)]), expected);
}

#[test]
fn a_leader_whose_win_is_before_its_log_is_no_second_server() {
    let leader = log(&["00:00 failed to contact: server-id=n3", "00:01 compacting logs"], plain);
    let follower = log(&["00:05 rejecting vote request since we have a leader: leader=10.0.0.1:1"], plain);
    assert_eq!(report(&[leader, follower])[0], "A = log0, B = log1");
}

#[test]
fn the_views_tell_an_unknown_leader_from_none() {
    let lines = [
        "00:00 a1 became leader at term 2",
        "01:00 a1 stepped down to follower since quorum is not active",
        "01:10 a1 became leader at term 3",
        "02:00 a1 became follower at term 7",
        "02:10 a1 became leader at term 9",
    ];
    let mut recording = Recording::open(&[file(log(&lines, plain))]).unwrap();
    for (second, role, missing) in [
        (30, Role::Leader, None),
        (65, Role::Follower, Some(MissingLeader::Nobody)),
        (90, Role::Unknown, Some(MissingLeader::Unknown)),
        (125, Role::Unknown, Some(MissingLeader::Unknown)),
    ] {
        let at = Time::from_ms(1_000 * second);
        let frame = frame(&mut recording, ToWorker::Seek { at });
        assert_eq!(
            (frame.servers[0].role, frame.recorded.unwrap().missing_leader),
            (role, missing),
            "{second}"
        );

        let FromWorker::Timeline(timeline) = recording.receive(ToWorker::Timeline) else { panic!() };
        let step = timeline.steps.iter().rfind(|step| step.at <= at).unwrap();
        assert_eq!(step.state.unwrap().0, role, "{second}");
        let is_outage = timeline.outages.iter().any(|outage| outage.contains(&at));
        assert_eq!(is_outage, missing == Some(MissingLeader::Nobody), "{second}");
        assert_eq!(
            timeline.clock.unwrap().after(at, 1),
            format!("10:{:02}:{:02}.0", second / 60, second % 60)
        );
    }
}
