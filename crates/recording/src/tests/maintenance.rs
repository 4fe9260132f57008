//! Tests that routine maintenance, and the ways in which logs are collected, lead to no false statement, and
//! that real violations are still found.

use super::reports::report_of;
use super::*;
use crate::parse::logs::{json_layout, selection};

/// Gives each line, which begins with its minute and second, a date.
pub(super) fn log(lines: &[&str], format: fn(&str, &str) -> String) -> String {
    let line = |line: &&str| {
        let (time, text) = line.split_once(' ').unwrap();
        format(&format!("2026-03-01T10:{time}.000Z"), text) + "\n"
    };
    lines.iter().map(line).collect()
}

pub(super) fn plain(time: &str, text: &str) -> String {
    format!("{time} [INFO]  raft: {text}")
}

/// A line of Vault or Nomad in JSON. Its message and its fields are separated by `|`.
fn json(time: &str, text: &str) -> String {
    let (message, fields) = text.split_once('|').unwrap_or((text, r#""node":{}"#));
    format!(r#"{{"@message":"{message}","@module":"raft","@timestamp":"{time}",{fields}}}"#)
}

pub(super) fn mongodb(time: &str, text: &str) -> String {
    let (message, fields) = text.split_once('|').unwrap_or((text, ""));
    format!(
        r#"{{"t":{{"$date":"{time}"}},"s":"I","c":"REPL","ctx":"a","msg":"{message}","attr":{{{fields}}}}}"#
    )
}

pub(super) fn report(files: &[String]) -> Vec<String> {
    report_of(&files.iter().map(String::as_str).collect::<Vec<_>>())
}

/// The report without the names and the starts.
pub(super) fn changes(files: &[String]) -> Vec<String> {
    report(files).into_iter().skip(1).filter(|line| !line.contains(" start")).collect()
}

fn violations(files: &[String]) -> Vec<PromiseId> {
    let recording =
        Recording::open(&files.iter().map(|text| file(text.as_str())).collect::<Vec<_>>()).unwrap();
    recording.findings().concat().iter().map(|finding| finding.promise).collect()
}

/// A wins term 2. Then the servers in `restored` start at term 1, and B wins term 2 with C's vote.
pub(super) fn second_term_2(restored: &[&str]) -> [String; 3] {
    let before = [
        vec!["00:01 a1 became leader at term 2"],
        vec!["00:00 b2 became follower at term 1", "00:00 raft.node: b2 elected leader a1 at term 1"],
        vec!["00:01 c3 [logterm: 1, index: 3, vote: 0] cast MsgVote for a1 [logterm: 1, index: 3] at term 2"],
    ];
    let after = [
        vec![],
        vec!["05:02 b2 became candidate at term 2", "05:03 b2 became leader at term 2"],
        vec!["05:02 c3 [logterm: 1, index: 3, vote: 0] cast MsgVote for b2 [logterm: 1, index: 3] at term 2"],
    ];
    let mut files = [0, 1, 2].map(|nth| log(&before[nth], plain));
    files[2].insert_str(0, &log(&["00:01 c3 became follower at term 2"], plain));
    for (nth, id) in ["a1", "b2", "c3"].into_iter().enumerate() {
        let start = format!("05:00 newRaft {id} [peers: [a1,b2,c3], term: 1, commit: 3]");
        let lines: Vec<&str> =
            restored.contains(&id).then_some(start.as_str()).into_iter().chain(after[nth].clone()).collect();
        files[nth] += &log(&lines, plain);
    }
    files
}

#[test]
fn a_restore_begins_a_new_history_but_one_forgetful_server_is_a_contradiction() {
    let report = report(&second_term_2(&["a1", "b2", "c3"]));
    assert!(
        report.iter().any(|line| line.ends_with("A wins term 2."))
            && report.contains(&"10:05:03: B wins term 2.".to_string()),
        "{report:?}"
    );
    assert!(violations(&second_term_2(&["c3"])).contains(&PromiseId::OneLeaderPerTerm));
}

const CONFIGURATION: &str = r#"00:00 initial configuration|"index":1,"servers":"[{Suffrage:Voter ID:a Address:10.0.0.1:1} {Suffrage:Voter ID:b Address:10.0.0.2:1} {Suffrage:Voter ID:c Address:10.0.0.3:1}]""#;
const EMPTY: &str = r#"09:00 initial configuration|"index":0,"servers":"[]""#;

/// The first server leads and is shut down, and the second takes over.
fn handover_in_json() -> [String; 3] {
    let follows = "00:00 entering follower state";
    let first = [
        CONFIGURATION,
        follows,
        r#"00:01 entering candidate state|"term":2"#,
        "00:02 entering leader state",
        "05:00 shutting down server",
    ];
    let timeout = r#"05:01 heartbeat timeout reached, starting election|"last-leader-addr":"10.0.0.1:1""#;
    let second = [
        CONFIGURATION,
        follows,
        timeout,
        r#"05:01 entering candidate state|"term":3"#,
        "05:02 entering leader state",
    ];
    [log(&first, json), log(&second, json), log(&[CONFIGURATION, follows], json)]
}

const HANDOVER: [&str; 4] = [
    "10:00:00: A, B and C start.",
    "10:00:02: A wins term 2.",
    "10:05:00: A is told to shut down. The next win in these files is 2 s later, in term 3.",
    "10:05:02: B wins term 3 and takes over from A. Before that, A was told to shut down.",
];

#[test]
fn servers_that_never_name_themselves_count_once() {
    let report = report(&handover_in_json());
    assert_eq!(report[0], "A = log0, B = log1, C = log2");
    assert_eq!(report[1..], HANDOVER);
}

#[test]
fn a_cluster_that_is_set_up_again_may_repeat_a_term_and_a_wiped_follower_changes_nothing() {
    let mut files = handover_in_json();
    files[2] += &log(&[EMPTY], json);
    assert_eq!(report(&files)[1..], [&HANDOVER[..], &["10:09:00: C starts."]].concat());
    files[2] += &log(&[r#"09:01 entering candidate state|"term":2"#, "09:02 entering leader state"], json);
    files[..2].iter_mut().for_each(|file| *file += &log(&[EMPTY], json));
    assert_eq!(report(&files).last().unwrap(), "10:09:02: C wins term 2.");
}

#[test]
fn a_combined_file_needs_a_prefix_of_any_kind() {
    let combined = |prefix: fn(usize) -> String| {
        let files = handover_in_json();
        let mut lines: Vec<(usize, &str)> = files
            .iter()
            .enumerate()
            .flat_map(|(nth, file)| file.lines().map(move |line| (nth, line)))
            .collect();
        lines.sort_by_key(|(_, line)| line.split("@timestamp").nth(1).map(|rest| &rest[..27]));
        lines.into_iter().map(|(nth, line)| format!("{}{line}\n", prefix(nth))).collect::<String>()
    };
    assert_eq!(report(&[combined(|nth| format!("vault-{nth} vault "))])[1..], HANDOVER);
    assert_eq!(
        Recording::open(&[file(combined(|_| String::new()))]).err().unwrap().text,
        "recording.refused.mixed"
    );
}

#[test]
fn a_line_in_two_files_counts_once() {
    let files = handover_in_json();
    assert_eq!(report(&[&files[..], &files[..2]].concat()), report(&files));
}

/// The line in which the HashiCorp server at `10.0.0.<host>` takes a role.
fn role(time: &str, role: &str, host: u8) -> String {
    format!(r#"{time} entering {role} state: node="Node at 10.0.0.{host}:1 [x]""#)
}

#[test]
fn a_server_keeps_its_letter_when_two_swap_their_addresses() {
    let restart = "05:10 initial configuration: index=1 servers=[]";
    let first =
        [&role("00:02", "leader", 1), "05:00 shutting down server", restart, &role("05:10", "follower", 2)];
    let second =
        [&role("00:00", "follower", 2), restart, &role("05:10", "follower", 1), &role("05:12", "leader", 1)];
    let third = [
        &role("00:00", "follower", 3),
        "09:00 rejecting vote request since we have a leader: leader=10.0.0.1:1",
    ];
    let report = report(&[log(&first, plain), log(&second, plain), log(&third, plain)]);
    assert_eq!(
        (report.len(), report[0].as_str()),
        (6, "A = 10.0.0.1:1, B = 10.0.0.2:1, C = 10.0.0.3:1"),
        "{report:?}"
    );
    assert_eq!(report[5], "10:05:12: B wins an election. Before that, A was told to shut down.");
}

#[test]
fn a_merged_log_may_call_a_server_by_its_new_address() {
    let restart = "05:10 initial configuration: index=1 servers=[]";
    let moved =
        [&role("00:02", "leader", 1), "05:00 shutting down server", restart, &role("05:10", "follower", 9)];
    let merged = [role("06:00", "follower", 2), role("06:01", "candidate", 9), role("06:02", "leader", 9)];
    let report = report(&[log(&moved, plain), log(&merged.each_ref().map(String::as_str), plain)]);
    assert_eq!(report[0], "A = 10.0.0.1:1, B = 10.0.0.2:1", "{report:?}");
}

#[test]
fn a_mongodb_vote_goes_to_the_host_that_had_this_position_then() {
    let members = |time, version, hosts: &[&str]| {
        let hosts: Vec<String> = hosts.iter().map(|host| format!(r#"{{"host":"{host}:1"}}"#)).collect();
        format!(
            r#"{time} New replica set config in use|"config":{{"version":{version},"members":[{}]}}"#,
            hosts.join(",")
        )
    };
    let vote = |time, position, version| {
        format!(
            r#"{time} Responding to vote request|"request":"{{ dryRun: false, term: 1, candidateIndex: {position}, configVersion: {version} }}","response":"{{ voteGranted: true }}""#
        )
    };
    let voter = |second_position| {
        let own = r#"00:00 Found self in config|"hostAndPort":"d:1""#;
        let (before, after) =
            (members("00:00", 1, &["a", "b", "c", "d"]), members("05:00", 2, &["b", "c", "d"]));
        [log(
            &[
                &before,
                own,
                "00:00 transition to SECONDARY from STARTUP2",
                &vote("00:01", 1, 1),
                &after,
                &vote("05:01", second_position, 2),
            ],
            mongodb,
        )]
    };
    assert_eq!(violations(&voter(0)), []);
    assert_eq!(violations(&voter(1)), [PromiseId::OneVotePerTerm]);
}

#[test]
fn words_inside_another_message_are_no_statement() {
    let quoted = r#"apply request took too long","took":"1s","request":"key:\"b2 became leader at term 2\""#;
    for file in [
        log(
            &[
                r#"00:01 Election succeeded, assuming primary role|"term":1"#,
                "05:00 Added a field. Upon transition to SECONDARY, it is removed",
            ],
            mongodb,
        ),
        log(
            &[
                "00:01 entering leader state",
                "05:00 a check failed while entering follower state",
                "05:00 not shutting down server",
            ],
            plain,
        ),
        log(&["00:01 a1 became leader at term 2", &format!("05:00 {quoted}")], plain),
    ] {
        let report = report(&[file]);
        assert!(report.len() == 2 && report[1].starts_with("10:00:01: A wins"), "{report:?}");
    }
}

#[test]
fn a_broker_that_does_not_know_the_voters_yet_is_no_server() {
    let line = |id, state| format!("00:01 [RaftManager id={id}] Completed transition to {state} from null");
    let files = [
        line(1, "FollowerState(epoch=1, leader=2, voters=[1, 2, 3])"),
        line(101, "UnattachedState(epoch=0, voters=[])"),
    ];
    assert!(!report(&files.map(|line| log(&[&line], plain)))[0].contains("101"));
}

#[test]
fn handovers_and_seals_are_named() {
    let (leads, wins) = (
        r#"00:01 entering leader state: leader="Node at 10.0.0.1:1 [Leader]""#,
        r#"05:00 entering leader state: leader="Node at 10.0.0.2:1 [Leader]""#,
    );
    for (line, expected) in [
        (
            "05:00 transferred leadership: from_peer_addr=10.0.0.1:1 to_peer_addr=10.0.0.2:1",
            "A began to transfer leadership to B.",
        ),
        ("04:59 core: marked as sealed", "A was sealed."),
    ] {
        let report = changes(&[
            log(&[wins], plain),
            log(&[leads, line, "06:00 initial configuration: index=1"], plain),
        ]);
        assert_eq!(report.last().unwrap(), &format!("10:05:00: B wins an election. Before that, {expected}"));
    }
    let excerpt = log(
        &[
            "05:00 b2 [term 5] received MsgTimeoutNow from a1 and starts an election",
            "05:00 b2 became leader at term 6",
        ],
        plain,
    );
    assert_eq!(
        report(&[excerpt])[1..],
        ["10:05:00: B wins term 6. Before that, A asked B to become leader."]
    );
    let excerpt = log(
        &[
            "00:00 Adding LAN server one (Addr: tcp/10.0.0.1:1)",
            "00:00 voting for self: id=one",
            "05:00 rejecting vote request since we have a leader: leader=10.0.0.1:1",
        ],
        plain,
    );
    assert_eq!(report(&[excerpt])[1..], ["10:05:00: A acts as the leader."]);
}

#[test]
fn slow_requests_are_thinned_out() {
    let slow = |ms| format!(r#"00:05 apply request took too long","took":"{ms}ms""#);
    let lines: Vec<String> = ["00:01 a1 became leader at term 2".to_string()]
        .into_iter()
        .chain([300, 200, 300, 900, 400].map(slow))
        .collect();
    let text = log(&lines.iter().map(String::as_str).collect::<Vec<_>>(), plain);
    let flattened = [json_layout::flatten(&text)];
    assert_eq!(selection::election_lines(&["a"], &flattened, &mut Default::default()).unwrap().len(), 3);
}

#[test]
fn a_failed_transfer_changes_nothing_in_the_report() {
    type Format = fn(&str, &str) -> String;
    // The old leader's win and its request, and the new leader's timeout and its win.
    let products: [(Format, [&str; 4]); 3] = [
        (
            plain,
            [
                "a1 became leader at term 2",
                "a1 [term 2] starts to transfer leadership to b2",
                "b2 is starting a new election at term 2",
                "b2 became leader at term 3",
            ],
        ),
        (
            plain,
            [
                r#"entering leader state: leader="Node at 10.0.0.1:1 [Leader]""#,
                "starting leadership transfer: id=<nil> address=<nil>",
                "heartbeat timeout reached, starting election: last-leader-addr=10.0.0.1:1",
                r#"entering leader state: leader="Node at 10.0.0.2:1 [Leader]""#,
            ],
        ),
        (
            mongodb,
            [
                r#"Election succeeded, assuming primary role|"term":2"#,
                "Handing off election",
                "Starting an election, since we've seen no PRIMARY in election timeout period",
                r#"Election succeeded, assuming primary role|"term":3"#,
            ],
        ),
    ];
    for (format, [leads, asks, times_out, wins]) in products {
        let (leads, asks) = (format!("00:01 {leads}"), format!("05:00 {asks}"));
        for at in ["05:03", "05:20"] {
            let new = log(&[&format!("{at} {times_out}"), &format!("{at} {wins}")], format);
            let told = report(&[log(&[&leads, &asks], format), new.clone()]);
            assert_eq!(told, report(&[log(&[&leads], format), new]));
            assert!(told.concat().contains("Before that, B "), "{told:?}");
        }
        let told = report(&[log(&[&leads, &asks], format), log(&[&format!("05:00 {wins}")], format)]);
        assert!(told.concat().contains("transfer leadership"), "{told:?}");
    }
}

#[test]
fn a_leader_that_removes_itself_steps_down() {
    let removed = r#"05:00 Replica set state transition|"newState":"REMOVED","oldState":"PRIMARY""#;
    for file in [
        log(&["00:01 entering leader state", "05:00 removed ourself, shutting down"], plain),
        log(&["00:01 entering leader state", "05:00 removed ourself, transitioning to follower"], plain),
        log(&[r#"00:01 Election succeeded, assuming primary role|"term":1"#, removed], mongodb),
    ] {
        let report = report(&[file]);
        assert!(report.last().unwrap().starts_with("10:05:00: A steps down."), "{report:?}");
    }
}

#[test]
fn mongodb_declines_an_election_also_while_it_has_a_primary() {
    let follows = r#"00:01 Member is in new state|"hostAndPort":"b:1","newState":"PRIMARY""#;
    for (reason, is_outage) in
        [("not an electable single node", false), ("shutting down", false), ("not electable", true)]
    {
        let declines = format!("05:00 Not starting an election, since we are {reason}");
        let report = report(&[log(&[follows, &declines], mongodb)]);
        assert_eq!(report.concat().contains("no leader"), is_outage, "{report:?}");
    }
}

#[test]
fn starts_are_told_with_their_times_and_a_later_member_changes_nothing() {
    let start = |(id, time): (&str, &str)| {
        log(&[&format!("{time} newRaft {id} [peers: [], term: 2, commit: 3]")], plain)
    };
    let files = [("a1", "05:00"), ("b2", "05:02"), ("c3", "05:04"), ("d4", "06:00")].map(start);
    let expected = ["10:05:00: A, B and C start between 10:05:00 and 10:05:04.", "10:06:00: D starts."];
    assert_eq!(report(&files[..3])[1..], expected[..1]);
    assert_eq!(report(&files)[1..], expected);
}

#[test]
fn a_prefix_that_several_servers_have_is_not_their_name() {
    let prefixed = |prefix: &str, file: &String| -> String {
        file.lines().map(|line| format!("{prefix} | {line}\n")).collect()
    };
    let [first, second, third] = handover_in_json();
    let second = second.replace("00:00.000Z", "00:00.500Z");
    let all = [&first, &second, &third].map(|file| prefixed("vault-1", file));
    assert_eq!(report(&all), report(&handover_in_json()));

    let some = [prefixed("vault-1", &first), prefixed("vault-1", &second), prefixed("vault-2", &third)];
    assert_eq!(report(&some)[0], "A = log0, B = log1, C = log2");

    let later = log(&["09:00 initial configuration|\"index\":9,\"servers\":\"[]\""], json);
    let rotated = [prefixed("vault-1", &first), prefixed("vault-1", &later), prefixed("vault-2", &second)];
    assert_eq!(report(&rotated)[0], "A = log0, B = log2");
}
