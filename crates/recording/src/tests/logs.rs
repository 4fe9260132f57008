//! Tests for vendor logs, including the prefixes, wrappers and orderings that log tools produce.

use model::frame::Server;

use super::*;

const A: &str = "a1b2c3d4e5f60718";
const B: &str = "b7c8d9e0f1a20324";
const C: &str = "c9d0e1f2a3b40536";

/// Builds an etcd log with one line per second.
fn etcd(message: &[&str]) -> String {
    let line = |(second, message): (usize, &&str)| {
        format!(
            "{{\"level\":\"info\",\"ts\":\"2026-03-01T10:00:{second:02}.100Z\",\"msg\":\"{}\"}}\n",
            named(message)
        )
    };
    message.iter().enumerate().map(line).collect()
}

/// Replaces the words A, B and C with server IDs.
fn named(message: &str) -> String {
    let name = |word: &str| match word {
        "A" => A.to_string(),
        "B" => B.to_string(),
        "C" => C.to_string(),
        _ => word.to_string(),
    };
    message.split(' ').map(name).collect::<Vec<_>>().join(" ")
}

fn files(texts: &[&str]) -> Recording {
    let files: Vec<File> = texts.iter().map(|text| file(*text)).collect();
    Recording::open(&files).unwrap_or_else(|why| panic!("{why:?}"))
}

/// Returns each leader change as seconds since the first line, server name and term.
fn leaders(recording: &Recording) -> Vec<(f64, String, u64)> {
    let run = recording.run();
    let change = |turn: &Turn| {
        let Turn::Leader(change) = turn else { return None };
        let (leader, term) = run.events[change.nth].shown_leader()?;
        let name = recording.log.names[usize::from(leader)].clone();
        Some((run.time(change.nth).ms() as f64 / 1e3, name, term))
    };
    run.report.iter().filter_map(change).collect()
}

fn headline(recording: &mut Recording) -> String {
    let recorded = frame(recording, ToWorker::State).recorded.expect("a recording");
    recorded.headline.text.trim_start_matches("recording.").to_string()
}

const WINS: [&str; 2] = ["A became candidate at term 2", "A became leader at term 2"];

#[test]
fn prefixes_and_wrappers_from_log_tools_are_ignored() {
    let line = |message: &str| format!("raft2026/03/01 10:00:00 INFO: {}", named(message));
    let json = |message: &str| format!("{{\"ts\":1772359200.5,\"msg\":\"{}\"}}", named(message));
    type Form<'a> = &'a dyn Fn(&str) -> String;
    let forms: [(&str, Form); 9] = [
        ("Docker", &|message| {
            format!(
                "{{\"log\":\"{}\\n\",\"stream\":\"stderr\",\"time\":\"2026-03-01T10:00:00.1Z\"}}",
                line(message)
            )
        }),
        ("Docker, JSON", &|message| {
            format!("{{\"log\":\"{}\\n\",\"stream\":\"stderr\"}}", json(message).replace('"', "\\\""))
        }),
        ("journalctl -o json", &|message| {
            format!("{{\"__REALTIME_TIMESTAMP\":\"1772359200100000\",\"MESSAGE\":\"{}\"}}", line(message))
        }),
        ("Grafana", &|message| format!("1772359200100\t2026-03-01T10:00:00.100Z\t{}", json(message))),
        ("a host named like a container", &|message| {
            format!("Mar 01 10:00:00 0123456789ab etcd[7]: {}", named(message))
        }),
        ("compose", &|message| format!("etcd1  | {}", line(message))),
        ("kubectl --prefix", &|message| format!("[pod/etcd-0/etcd] {}", json(message))),
        ("CSV", &|message| format!("2026-03-01T10:00:00Z,\"{}\"", json(message).replace('"', "\"\""))),
        ("old", &|message| format!("2015/03/01 10:00:00 raft: {}", named(message))),
    ];
    for (tool, form) in forms {
        let recording = open(WINS.map(|message| form(message) + "\n").concat());
        assert_eq!(*recording.log.names, [A], "{tool}");
        assert_eq!(leaders(&recording).len(), 1, "{tool}");
    }
}

#[test]
fn the_newest_line_may_come_first() {
    let text =
        etcd(&["A became leader at term 1", "A became follower at term 2", "A became leader at term 3"]);
    let newest_first: String = text.lines().rev().map(|line| format!("{line}\n")).collect();
    let expected = vec![(0.0, A.to_string(), 1), (2.0, A.to_string(), 3)];
    assert_eq!(leaders(&open(text)), expected);
    assert_eq!(leaders(&open(newest_first)), expected);
    let states = ["A follower 0 A 0 0", "A candidate 1 A 0 0", "A leader 1 A 0 0"];
    let newest_first: String = lines(&states).lines().rev().map(|line| format!("{line}\n")).collect();
    let roles: Vec<Role> = open(newest_first).run().events.iter().map(|event| event.role).collect();
    assert_eq!(roles, [Role::Follower, Role::Candidate, Role::Leader]);
}

#[test]
fn the_older_part_of_a_log_may_come_last() {
    let older = etcd(&["A became leader at term 1", "A became follower at term 1"]);
    let newer = etcd(&["", "", "A became leader at term 2", "A became follower at term 3"]);
    assert_eq!(leaders(&open(newer + &older)), [(0.0, A.to_string(), 1), (2.0, A.to_string(), 2)]);
}

#[test]
fn old_dates_have_no_year() {
    let lines = [
        "Dec 31 23:50:00 node-1 etcd[7]: A became leader at term 2",
        "Jan 01 00:20:01 node-1 etcd[7]: A became follower at term 3",
    ];
    let recording = open(lines.map(|line| named(line) + "\n").concat());
    assert_eq!(recording.run().end().us() / 60_000_000, 30, "minutes");
}

#[test]
fn missing_timestamps_are_reported() {
    let recording = open(WINS.map(|message| named(message) + "\n").concat());
    assert_eq!(remarks(&recording), ["elections", "no-times"]);
}

/// Two separate clusters can each have a leader in the same term.
#[test]
fn servers_that_never_mention_each_other_are_separate_clusters() {
    let asks = "A [logterm: 1, index: 3] sent MsgVote request to B at term 2";
    let one = etcd(&[WINS[0], asks, WINS[1]]);
    let other = one.replace(A, "d1").replace(B, "d2");
    let recording = files(&[&one, &other]);
    assert_eq!(recording.findings(), [vec![], vec![]]);
    assert!(remarks(&recording).contains(&"clusters".to_string()));
    // Now both candidates ask the same server, so they belong to one cluster.
    let recording = files(&[&one, &other.replace("d2", B)]);
    assert_eq!(recording.findings().concat()[0].promise, PromiseId::OneLeaderPerTerm);
}

#[test]
fn a_server_that_starts_again_and_again_has_one_run() {
    let starts = ["A became follower at term 5", "newRaft A [peers: [], term: 5, commit: 68, applied: 60]"];
    let mut recording = open(etcd(&[starts, starts, starts].concat()));
    let at = recording.run().end();
    let lines = frame(&mut recording, ToWorker::Seek { at }).lines;
    assert_eq!(recording.findings().len(), 1);
    assert_eq!(lines.iter().map(|line| line.at.us() / 1_000_000).collect::<Vec<_>>(), [2, 4]);
}

/// Only A's log is available. It shows that B voted, and nothing about C.
#[test]
fn a_single_log_yields_only_the_state_it_shows() {
    let text = etcd(&[
        "A became candidate at term 5",
        "A [logterm: 4, index: 9] sent MsgVote request to C at term 5",
        "A [logterm: 4, index: 9] sent MsgVote request to B at term 5",
        "A received MsgVoteResp from B at term 5",
        "A became leader at term 5",
    ]);
    let mut recording = open(text);
    let FromWorker::Timeline(timeline) = recording.receive(ToWorker::Timeline) else { panic!() };
    let arrived = |lane: usize| {
        timeline.messages.iter().find(|message| message.to == lane).and_then(|message| message.caused)
    };
    assert!(arrived(1).is_some() && arrived(2).is_none());
    assert!(timeline.messages.iter().all(|message| !message.is_lost));
    let servers = frame(&mut recording, ToWorker::State).servers;
    let role = |server: &Server| (server.role, server.voted_for.map(|id| id.to_string()));
    let vote = Some("A".to_string());
    assert_eq!(
        servers.iter().map(role).collect::<Vec<_>>(),
        [(Role::Leader, vote.clone()), (Role::Follower, vote), (Role::Unknown, None)]
    );
    assert!(recording.promises().iter().all(|promise| promise.verdict == Verdict::NotVisible));
    assert_eq!(headline(&mut recording), "leader-change.wins-term");
    let mut follows = open(etcd(&["A became follower at term 5"]));
    assert_eq!(headline(&mut follows), "unjudged");
}

/// Neither B nor C has a file.
#[test]
fn followers_name_their_leader() {
    let one = etcd(&["raft.node: A elected leader B at term 5"]);
    assert_eq!(leaders(&open(one.clone())), [(0.0, B.to_string(), 5)]);
    let other = etcd(&["raft.node: d1 changed leader from B to C at term 5", "d1 became follower at term 5"]);
    let findings = files(&[&one, &other]).findings().concat();
    assert_eq!(findings[0].promise, PromiseId::OneLeaderPerTerm);
}

#[test]
fn one_raft_group_is_selected_from_many() {
    let line = |message: &str, region: u32| {
        format!(
            "[2026/03/01 10:00:00.123 +00:00] [INFO] [raft.rs:1177] [\"{message}\"] [raft_id={region}1] [region_id={region}]\n"
        )
    };
    let text = line("became leader at term 6", 4)
        + &line("became candidate at term 6", 7)
        + &line("became leader at term 6", 7);
    let recording = open(text);
    assert_eq!(
        (recording.log.names.to_vec(), remarks(&recording)),
        (vec!["71".to_string()], vec!["elections".to_string(), "group".to_string()])
    );
}

/// The evidence can be in the old or the new leader's log, and the explanation claims no more than it
/// shows.
#[test]
fn leader_changes_are_explained_from_the_logs() {
    let before =
        ["A became leader at term 2", "A [logterm: 1, index: 3] sent MsgVote request to B at term 2"];
    let after = ["B [logterm: 2, index: 9] sent MsgVote request to A at term 3", "B became leader at term 3"];
    for (of_old, of_new, expected) in [
        ("slow fdatasync\",\"took\":\"3.2s", "", "slow-disk-for"),
        ("wal: sync duration of 3.2s, expected less than 1s", "", "slow-disk-for"),
        (
            "leader failed to send out heartbeat on time\",\"exceeded-duration\":\"1.2s",
            "",
            "late-heartbeat-for",
        ),
        ("A stepped down to follower since quorum is not active", "", "no-majority"),
        (
            "apply request took too long\",\"took\":\"1.2s",
            "B is starting a new election at term 2",
            "slow-request-for",
        ),
        ("A [term 2] starts to transfer leadership to B", "", "hands-over-with"),
        ("received signal; shutting down\",\"signal\":\"terminated", "", "stops"),
        (
            "",
            "B [term 2] received MsgTimeoutNow from A and starts an election to get leadership.",
            "is-asked-with",
        ),
        ("", "B is starting a new election at term 2", "silence"),
        (
            "",
            "lost TCP streaming connection with remote peer\",\"remote-peer-id\":\"A\",\"x\":\"",
            "loses-peer-with",
        ),
    ] {
        let old = etcd(&[before[1], before[0], of_old]);
        let new = etcd(&["", "", "", "", of_new, after[0], after[1]]).replace("\"A\"", &format!("\"{A}\""));
        let recording = files(&[&old, &new]);
        let change = recording.leader_changes()[0].last().expect("B leads").clone();
        assert_eq!(change.message.args["clock"], model::words::plain("10:00:06"));
        let explanation = change.detail.expect(expected);
        assert_eq!(explanation.text, format!("recording.before.{expected}"));
        let duration = explanation.args.get("seconds").cloned();
        assert_eq!(duration.is_some(), expected.ends_with("-for"));
    }
}

#[test]
fn a_consul_server_that_loses_the_pre_vote_stays_in_its_term() {
    let log = |message: &[&str]| -> String {
        let line = |(second, message)| {
            format!("2026-03-01T10:00:{second:02}.000Z [INFO]  agent.server.raft: {message}\n")
        };
        message.iter().enumerate().map(line).collect()
    };
    let winner = log(&[
        r#"entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]" term=4"#,
        "pre-vote successful, starting election: term=4 tally=2 refused=0 votesNeeded=2",
        r#"entering leader state: leader="Node at 10.0.0.1:8300 [Leader]""#,
    ]);
    let loser = log(&[
        r#"entering candidate state: node="Node at 10.0.0.2:8300 [Candidate]" term=5"#,
        "pre-vote campaign failed, waiting for election timeout: term=5 tally=1 refused=2 votesNeeded=2",
        r#"entering follower state: follower="Node at 10.0.0.2:8300 [Follower]" leader-address=10.0.0.1:8300"#,
    ]);
    let recording = files(&[&winner, &loser]);
    let states = |name: &str| -> Vec<(Role, u64)> {
        let events = recording.run().events.iter().filter(|event| !event.is_inferred);
        let own = events.filter(|event| recording.log.names[usize::from(event.server)] == name);
        let mut states: Vec<_> = own.map(|event| (event.role, event.term)).collect();
        states.dedup();
        states
    };
    assert_eq!(states("10.0.0.1:8300"), [(Role::Candidate, 4), (Role::Leader, 4)]);
    assert_eq!(states("10.0.0.2:8300"), [(Role::PreCandidate, 4), (Role::Follower, 4)]);
}
