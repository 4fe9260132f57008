//! Tests the sentences that vendor logs produce: leaders, step-downs, outages, and the remarks on lines
//! that were left out.

use std::sync::LazyLock;

use model::words::{Words, toml_loader};

use super::maintenance::{log, plain};
use super::*;

const CONSUL_LOSES_MAJORITY: &str = r#"
2026-03-01T10:00:00.000Z [INFO] raft: entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]" term=2
2026-03-01T10:00:00.001Z [DEBUG] raft: voting for self: term=2 id=0a-1
2026-03-01T10:00:00.002Z [DEBUG] raft: vote granted: from=0a-1 term=2 tally=1
2026-03-01T10:00:00.003Z [INFO] raft: entering leader state: leader="Node at 10.0.0.1:8300 [Leader]"
2026-03-01T10:00:00.004Z [INFO] agent.server: New leader elected: payload=one
2026-03-01T10:05:00.000Z [WARN] raft: failed to contact quorum of nodes, stepping down
2026-03-01T10:05:00.000Z [INFO] raft: entering follower state: follower="Node at 10.0.0.1:8300 [Follower]" leader-address= leader-id=
2026-03-01T10:05:10.000Z [INFO] raft: entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]" term=3
2026-03-01T10:06:10.000Z [INFO] raft: entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]" term=4
2026-03-01T10:07:10.000Z [INFO] raft: entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]" term=5
"#;

const CONSUL_FOLLOWER: &str = r#"
2017/03/01 10:00:00 [INFO] raft: Node at 10.0.0.1:8300 [Follower] entering Follower state (Leader: "")
2017/03/01 10:00:00 [INFO] consul: Adding LAN server two (Addr: tcp/10.0.0.2:8300) (DC: dc1)
2017/03/01 10:00:02 [INFO] consul: New leader elected: two
2017/03/01 10:20:00 [WARN] raft: Heartbeat timeout from "10.0.0.2:8300" reached, starting election
2017/03/01 10:20:00 [INFO] raft: Node at 10.0.0.1:8300 [Candidate] entering Candidate state in term 8
2017/03/01 10:20:04 [ERR] agent: coordinate update error: No cluster leader
2017/03/01 10:20:08 [INFO] raft: Node at 10.0.0.1:8300 [Candidate] entering Candidate state in term 9
2017/03/01 10:20:12 [INFO] raft: Node at 10.0.0.1:8300 [Follower] entering Follower state (Leader: "10.0.0.3:8300")
2017/03/01 10:20:13 [INFO] consul: New leader elected: three
"#;

const MONGODB: &str = r#"
{"t":{"$date":"2026-03-01T10:00:00.000+00:00"},"c":"REPL","msg":"Found self in config","attr":{"hostAndPort":"db-1:27017"}}
{"t":{"$date":"2026-03-01T10:00:10.000+00:00"},"c":"ELECTION","msg":"Election succeeded, assuming primary role","attr":{"term":1}}
{"t":{"$date":"2026-03-01T10:04:57.000+00:00"},"c":"CONTROL","msg":"Received signal","attr":{"signal":10,"error":"User defined signal 1"}}
{"t":{"$date":"2026-03-01T10:05:00.000+00:00"},"c":"REPL","msg":"Replica set state transition","attr":{"newState":"SECONDARY","oldState":"PRIMARY"}}
{"t":{"$date":"2026-03-01T10:05:02.000+00:00"},"c":"REPL","msg":"Member is in new state","attr":{"hostAndPort":"db-2:27017","newState":"PRIMARY"}}
{"t":{"$date":"2026-03-01T10:09:00.000+00:00"},"c":"ELECTION","msg":"Election succeeded, assuming primary role","attr":{"term":3}}
"#;

const MONGODB_SECONDARY: &str = "
2019-03-01T10:00:00.000+0000 I REPL [replexec-1] Member db-2:27017 is now in state PRIMARY
2019-03-01T10:05:00.000+0000 I REPL [replexec-1] Member db-2:27017 is now in state RS_DOWN
2019-03-01T10:05:10.000+0000 I REPL [replexec-1] Not starting an election, since we are not electable due to: no majority
2019-03-01T10:05:20.000+0000 I REPL [replexec-1] Member db-3:27017 is now in state PRIMARY
";

const KAFKA_PRE_VOTES: &str = "
[2026-03-01 10:00:00,000] INFO [RaftManager id=1] Completed transition to FollowerState(epoch=5, leader=2, voters=[1, 2, 3]) from Unattached(epoch=5)
[2026-03-01 10:05:00,000] INFO [RaftManager id=1] Completed transition to ProspectiveState(epoch=5, leaderId=OptionalInt[2]) from FollowerState(epoch=5)
[2026-03-01 10:05:02,000] INFO [RaftManager id=1] Completed transition to FollowerState(epoch=5, leader=2, voters=[1, 2, 3]) from ProspectiveState(epoch=5)
[2026-03-01 10:05:04,000] INFO [RaftManager id=1] Completed transition to ProspectiveState(epoch=5, leaderId=OptionalInt[2]) from FollowerState(epoch=5)
[2026-03-01 10:05:06,000] INFO [RaftManager id=1] Completed transition to FollowerState(epoch=5, leader=2, voters=[1, 2, 3]) from ProspectiveState(epoch=5)
[2026-03-01 10:05:08,000] INFO [RaftManager id=1] Completed transition to ProspectiveState(epoch=5, leaderId=OptionalInt[2]) from FollowerState(epoch=5)
";

const KAFKA_RESIGNS: &str = "
[2026-03-01 10:00:00,000] INFO [RaftManager id=1] Completed transition to Leader(localId=1, epoch=5) from CandidateState(epoch=5)
[2026-03-01 10:05:00,000] INFO [RaftManager id=1] Did not receive fetch request from the majority of the voters within 3000ms.
[2026-03-01 10:05:00,001] INFO [RaftManager id=1] Completed transition to ResignedState(epoch=5, voters=[1, 2, 3]) from Leader(epoch=5)
[2026-03-01 10:05:02,000] INFO [RaftManager id=2] Completed transition to Leader(localId=2, epoch=6) from CandidateState(epoch=6)
";

const TIKV: &str = r#"
[2026/03/01 10:00:00.100 +09:00] [INFO] [raft.rs:1] [newRaft] ["last term"=4] [term=5] [raft_id=5] [region_id=2]
[2026/03/01 10:00:00.104 +09:00] [INFO] [raft.rs:1] ["[logterm: 5, index: 9, vote: 0] cast vote for 3 [logterm: 5, index: 9] at term 6"] ["msg type"=MsgRequestVote] [raft_id=5] [region_id=2]
[2026/03/01 10:00:00.105 +09:00] [INFO] [raft.rs:1] ["became leader at term 6"] [raft_id=3] [region_id=2]
[2026/03/01 10:05:00.100 +09:00] [INFO] [raft.rs:1] ["starting a new election"] [term=6] [raft_id=4] [region_id=2]
[2026/03/01 10:05:00.101 +09:00] [INFO] [raft.rs:1] ["became pre-candidate at term 6"] [raft_id=4] [region_id=2]
[2026/03/01 10:05:00.102 +09:00] [INFO] [raft.rs:1] ["[logterm: 5, index: 9, vote: 3] cast vote for 4 [logterm: 5, index: 9] at term 6"] ["msg type"=MsgRequestPreVote] [raft_id=5] [region_id=2]
[2026/03/01 10:05:00.103 +09:00] [INFO] [raft.rs:1] ["became candidate at term 7"] [raft_id=4] [region_id=2]
[2026/03/01 10:05:00.105 +09:00] [INFO] [raft.rs:1] ["[logterm: 5, index: 9, vote: 0] cast vote for 4 [logterm: 5, index: 9] at term 7"] ["msg type"=MsgRequestVote] [raft_id=5] [region_id=2]
[2026/03/01 10:05:00.106 +09:00] [INFO] [raft.rs:1] ["became leader at term 7"] [raft_id=4] [region_id=2]
"#;

const VAULT_JOURNAL: &str = r#"
Mar 01 10:00:00 v1 vault[8]: 2026-03-01T10:00:00.200+0900 [INFO] storage.raft: entering leader state: leader="Node at 10.0.0.1:8201 [Leader]"
Mar 01 10:05:07 v2 vault[8]: 2026-03-01T10:05:07.000+0900 [WARN] storage.raft: heartbeat timeout reached, starting election: last-leader-addr=10.0.0.1:8201
Mar 01 10:05:07 v2 vault[8]: 2026-03-01T10:05:07.001+0900 [INFO] storage.raft: entering candidate state: node="Node at 10.0.0.2:8201 [Candidate]" term=3
Mar 01 10:05:07 v2 vault[8]: 2026-03-01T10:05:07.100+0900 [INFO] storage.raft: entering leader state: leader="Node at 10.0.0.2:8201 [Leader]"
Mar 01 10:05:00 v1 vault[8]: ==> Vault shutdown triggered
"#;

/// A leads, then B and C split the vote once.
const ETCD_SPLIT_VOTE: &str = "
10:00:00.000 a1 became leader at term 2
10:00:00.001 raft.node: b2 elected leader a1 at term 2
10:00:00.001 raft.node: c3 elected leader a1 at term 2
10:05:00.000 b2 is starting a new election at term 2
10:05:00.000 b2 became candidate at term 3
10:05:00.000 raft.node: b2 lost leader a1 at term 3
10:05:00.001 c3 became candidate at term 3
10:05:01.500 b2 became candidate at term 4
10:05:01.501 c3 became follower at term 4
10:05:01.502 b2 became leader at term 4
10:05:01.503 raft.node: c3 elected leader b2 at term 4
";

pub(super) const SAMPLES: [&str; 9] = [
    CONSUL_LOSES_MAJORITY,
    CONSUL_FOLLOWER,
    MONGODB,
    MONGODB_SECONDARY,
    KAFKA_PRE_VOTES,
    KAFKA_RESIGNS,
    TIKV,
    VAULT_JOURNAL,
    ETCD_SPLIT_VOTE,
];

pub(super) fn english(text: &LocalizedText) -> String {
    static WORDS: LazyLock<Words> =
        LazyLock::new(|| toml_loader::load(&toml_loader::folder()).unwrap().remove(0).words);
    WORDS.fill(&text.text, &text.args)
}

/// Returns each run's server names and report. None of these logs may be accused of a violation.
pub(super) fn report_of(files: &[&str]) -> Vec<String> {
    let file =
        |(nth, text): (usize, &&str)| File { name: format!("log{nth}.txt"), bytes: text.as_bytes().to_vec() };
    let recording = Recording::open(&files.iter().enumerate().map(file).collect::<Vec<_>>()).unwrap();
    assert_eq!(recording.findings().concat(), []);
    let mut report = Vec::new();
    for (remarks, changes) in recording.run_remarks().iter().zip(recording.leader_changes()) {
        let names = english(&remarks[0]).replace("Names in your file: ", "");
        let without_files = names.split(['(', ')']).filter(|part| !part.contains(".txt"));
        report.push(without_files.map(str::trim_end).collect());
        for change in changes {
            let sentences = std::iter::once(&change.message).chain(&change.detail);
            report.push(sentences.map(english).collect::<Vec<_>>().join(" "));
        }
    }
    report
}

/// Returns a log without its blank first line and the following `count` lines.
fn skip(log: &str, count: usize) -> String {
    log.split_inclusive('\n').skip(count + 1).collect()
}

fn take(log: &str, count: usize) -> String {
    log.split_inclusive('\n').take(count + 1).collect()
}

#[test]
fn a_step_down_is_told_with_the_outage_after_it() {
    let gap = "10:05:00: A cannot reach a majority and steps down. Another line shows A without a leader 2.1 min later. These files don’t show whether it has one in between.";
    assert_eq!(report_of(&[CONSUL_LOSES_MAJORITY]), ["A = 10.0.0.1:8300", "10:00:00: A wins term 2.", gap]);
    assert_eq!(report_of(&[&skip(CONSUL_LOSES_MAJORITY, 5)])[1..], [gap]);
    let opens_with = frame(&mut open(CONSUL_LOSES_MAJORITY), ToWorker::State).servers;
    assert_eq!(opens_with[0].role, Role::Follower);
    assert_eq!(
        report_of(&[KAFKA_RESIGNS])[2..],
        [
            "10:05:00: A cannot reach a majority and steps down. There is no leader for at least 1.9 s.",
            "10:05:02: B wins term 6 and takes over from A. Before that, A lost its majority."
        ]
    );
    let fault = KAFKA_RESIGNS
        .replace("Did not receive fetch request from the majority", "Received user request to resign");
    assert!(report_of(&[&fault])[3].ends_with("Before that, A resigned after an error."));
}

#[test]
fn a_gap_has_a_length_only_between_two_timestamps() {
    let begins =
        "[RaftManager id=3] Did not receive fetch request from the majority of the voters within 3000ms.";
    let ends = "[RaftManager id=5] Completed transition to Leader(localId=5, epoch=8)";
    let (early, late) = ("[2026-03-01 10:00:00,000] INFO ", "[2026-03-01 10:00:07,000] INFO ");
    for (first, last, end) in [
        (early, late, "7 s later, in term 8."),
        ("", "", "how long this lasts."),
        (early, "", "how long this lasts."),
        ("", late, "how long this lasts."),
    ] {
        // Among lines that mostly have a time, one without would count as damaged.
        let untimed = "[RaftManager id=5] Beginning graceful shutdown";
        let report = report_of(&[&format!("{first}{begins}\n{last}{ends}\n{untimed}\n")]);
        assert!(report[1].ends_with(end), "{report:?}");
        assert_eq!(report[2].starts_with("??:??:??"), first != last && last.is_empty(), "{report:?}");
    }
}

#[test]
fn a_loss_is_told_once_for_all_followers() {
    assert_eq!(
        report_of(&[ETCD_SPLIT_VOTE])[1..],
        [
            "10:00:00: A wins term 2.",
            "10:05:00: B loses its leader, A. The next win in these files is 1.5 s later, in term 4.",
            "10:05:01: B wins term 4. Before that, B heard nothing from a leader.",
        ]
    );
}

/// The other servers may have a leader, so the sentence is only about the server that wrote the log.
#[test]
fn one_followers_outage_is_not_blamed_on_the_cluster() {
    assert_eq!(
        report_of(&[KAFKA_PRE_VOTES])[1..],
        [
            "10:00:00: A names B as its leader in term 5.",
            "10:05:00: A asks for votes. Another line shows A without a leader 8 s later. These files don’t show whether it has one in between."
        ]
    );
    let rejoins = take(ETCD_SPLIT_VOTE, 3)
        + "10:05:00 c3 became pre-candidate at term 2\n10:05:09 raft.node: c3 elected leader a1 at term 2\n";
    assert_eq!(
        report_of(&[&rejoins])[2..],
        ["10:05:00: C asks for votes. In these files, C next names a leader 9 s later."]
    );
}

#[test]
fn a_server_loses_only_a_leader_that_it_followed() {
    let cut_off = "
09:00:00 a1 became leader at term 5
10:00:01 b2 became candidate at term 6
10:00:01 b2 became leader at term 6
10:00:03 a1 became follower at term 5
10:00:10 a1 is starting a new election at term 5
10:00:10 a1 became pre-candidate at term 5
10:00:20 a1 became pre-candidate at term 5
";
    let report = report_of(&[cut_off]);
    assert!(report.last().unwrap().starts_with("10:00:10: A has no leader."), "{report:#?}");
}

#[test]
fn a_step_down_lasts_until_the_win_in_the_next_term() {
    let log = "
10:00:00 a1 became leader at term 5
10:00:50 a1 stepped down to follower since quorum is not active
10:00:50 a1 became follower at term 5
10:01:30 a1 became candidate at term 6
10:01:30 a1 became leader at term 6
";
    assert_eq!(
        report_of(&[log])[2],
        "10:00:50: A cannot reach a majority and steps down. There is no leader for at least 40 s."
    );
    let with_gap = report_of(&[&log.replace("term 6", "term 7")]);
    assert!(with_gap[2].ends_with("The next win in these files is 40 s later, in term 7."), "{with_gap:#?}");
}

#[test]
fn kafka_names_the_lost_leader_in_the_previous_state() {
    let line = |second: u32, to: &str, from: &str| {
        format!(
            "[2026-03-01 10:00:0{second},000] [RaftManager id=1] Completed transition to {to} from {from}\n"
        )
    };
    for (to, from) in [
        ("CandidateState(epoch=6)", "FollowerState(epoch=5, leaderId=2)"),
        ("ProspectiveState(epoch=5, leaderId=OptionalInt[2])", "FollowerState(epoch=5, leader=2)"),
    ] {
        let log = line(0, to, from) + &line(9, "Leader(epoch=6)", "CandidateState(epoch=6)");
        assert_eq!(
            report_of(&[&log]),
            [
                "A = 1, B = 2",
                "10:00:00: A loses its leader, B. The next win in these files is 9 s later, in term 6.",
                "10:00:09: A wins term 6. Before that, A lost its leader, B.",
            ]
        );
    }
}

#[test]
fn an_outage_is_not_assumed_where_the_log_is_silent() {
    let follows = take(CONSUL_LOSES_MAJORITY, 7).replace("failed to contact quorum", "");
    assert_eq!(
        report_of(&[&follows])[2..],
        ["10:05:00: A is no longer the leader. These files don’t show how long this lasts."]
    );
    let errors = "2026/03/01 10:00:00 [ERR] agent: No cluster leader\n2026/03/01 10:00:50 [ERR] agent: No cluster leader\n";
    assert_eq!(
        report_of(&[errors])[1..],
        [
            "10:00:00: A has no leader. Another line shows A without a leader 50 s later. These files don’t show whether it has one in between."
        ]
    );
}

#[test]
fn leaders_that_a_file_only_mentions_are_told() {
    assert_eq!(
        report_of(&[MONGODB]),
        [
            "A = db-1:27017, B = db-2:27017",
            "10:00:10: A wins term 1.",
            "10:05:00: A steps down. In these files, A next names a leader 2 s later.",
            "10:05:02: A names B as its leader.",
            "10:09:00: A wins term 3.",
        ]
    );
    assert_eq!(
        report_of(&[MONGODB_SECONDARY]),
        [
            "A = db-2:27017, B = db-3:27017, C = log0",
            "10:00:00: C names A as its leader.",
            "10:05:00: C no longer sees A as the leader. In these files, C next names a leader 20 s later.",
            "10:05:20: C names B as its leader.",
        ]
    );
    assert_eq!(
        report_of(&[CONSUL_FOLLOWER]),
        [
            "A = 10.0.0.1:8300, B = 10.0.0.2:8300, C = 10.0.0.3:8300",
            "10:00:02: A names B as its leader.",
            "10:20:00: A loses its leader, B. In these files, A next names a leader 12 s later.",
            "10:20:12: A names C as its leader. Before that, A stopped hearing from B.",
        ]
    );
}

#[test]
fn a_leader_that_may_be_the_writer_itself_gets_no_letter() {
    for message in [
        "rejecting vote request since we have a leader: from=10.0.0.2:8300 leader=10.0.0.1:8300",
        "Rejecting vote from 10.0.0.2:8300 since we have a leader: 10.0.0.1:8300",
    ] {
        let report = report_of(&[&format!("2026-03-01T10:00:00Z [WARN] raft: {message}")]);
        assert_eq!(report, ["A = log0", "10:00:00: A names 10.0.0.1:8300 as its leader."], "{message}");
    }
}

#[test]
fn a_brokers_log_counts_only_if_there_is_no_controllers() {
    let broker = take(KAFKA_PRE_VOTES, 1).replace("id=1", "id=9");
    assert_eq!(
        report_of(&[&broker]),
        ["A = 1, B = 2, C = 3, D = 9", "10:00:00: D names B as its leader in term 5."]
    );
    let recording = Recording::open(&[file(broker), file(KAFKA_PRE_VOTES)]).unwrap();
    assert_eq!(*recording.log.names, ["1", "2", "3"]);
    assert!(remarks(&recording).contains(&"observers".to_string()));
}

#[test]
fn a_pre_vote_of_tikv_is_not_a_vote() {
    assert_eq!(
        report_of(&[TIKV])[2..],
        [
            "10:00:00: A wins term 6.",
            "10:05:00: B wins term 7 and takes over from A. Before that, B heard nothing from a leader."
        ]
    );
    let recording = open(TIKV);
    assert!(english(&recording.file_remarks()[0]).contains("TiKV"));
    assert_eq!((recording.run().events[0].kind, recording.run().events[0].term), (event::Kind::Starts, 5));
    let findings = open(TIKV.replace("MsgRequestPreVote", "MsgRequestVote")).findings().concat();
    assert_eq!(findings[0].promise, PromiseId::OneVotePerTerm);
}

#[test]
fn a_time_without_a_zone_takes_that_of_the_other_lines() {
    let in_utc = VAULT_JOURNAL.replace("T10:", "T01:").replace("+0900", "Z");
    for (log, hour) in [(VAULT_JOURNAL, "10"), (&in_utc, "01")] {
        assert_eq!(
            report_of(&[log])[2],
            format!("{hour}:05:07: B wins term 3. Before that, A was told to shut down.")
        );
    }
}

#[test]
fn each_run_has_its_names_and_times_have_dates_if_the_files_span_days() {
    let log = |day: &str, id: u32| {
        format!(
            "{day} 10:00:00 [RaftManager id={id}] Completed transition to Leader(epoch=1) from CandidateState(epoch=1)"
        )
    };
    assert_eq!(
        report_of(&[&log("2026-03-03", 8), &log("2026-03-01", 7)]),
        ["A = 7", "2026-03-01 10:00:00: A wins term 1.", "A = 8", "2026-03-03 10:00:00: A wins term 1."]
    );
    assert_eq!(report_of(&[&log("Mar 03", 8), &log("Mar 01", 7)])[1], "03-01 10:00:00: A wins term 1.");
}

#[test]
fn older_versions_show_a_restart_only_by_their_banner() {
    let nomad = |minute: u32| {
        let states =
            ["[Follower] entering Follower", "[Candidate] entering Candidate", "[Leader] entering Leader"];
        let line =
            |state| format!("2017/03/01 10:0{minute}:00 [INFO] raft: Node at 10.0.0.1:4647 {state} state\n");
        "==> Starting Nomad agent...\n".to_string() + &states.map(line).concat()
    };
    let kafka = |minute: u32| {
        let states = [format!("CandidateState(epoch={minute})"), format!("Leader(epoch={minute})")];
        let line = |state| {
            format!(
                "[2023-03-01 10:0{minute}:00,000] [RaftManager nodeId=1] Completed transition to {state}\n"
            )
        };
        "Registered kafka:type=kafka.Log4jController MBean\n".to_string() + &states.map(line).concat()
    };
    for log in [nomad(1) + &nomad(5), kafka(1) + &kafka(5)] {
        assert!(report_of(&[&log])[3].starts_with("10:05:00: A has started by now."));
    }
}

#[test]
fn joined_logs_are_separated_or_refused() {
    let other =
        take(MONGODB, 2).replace("db-1", "db-2").replace("10:00:10", "10:05:01").replace(":1}", ":2}");
    let joined = format!("{MONGODB}{other}");
    assert_eq!(report_of(&[&joined]), report_of(&[MONGODB, &other]));
    assert!(remarks(&open(joined.clone())).contains(&"joined".to_string()));

    let mut sorted: Vec<&str> = joined.lines().collect();
    sorted.sort_unstable();
    let why = Recording::open(&[file(sorted.join("\n"))]).err().unwrap();
    assert_eq!(why.text, "recording.refused.mixed");
}

#[test]
fn lines_and_files_that_are_left_out_are_reported() {
    let files = [file(CONSUL_LOSES_MAJORITY), file(take(ETCD_SPLIT_VOTE, 1) + "hello\n"), file(b"\x7fELF\0")];
    let remarks =
        Recording::open(&files).unwrap().file_remarks().iter().map(english).collect::<Vec<_>>().join("\n");
    for expected in
        ["Skipped 1 line from another program.", "Skipped 3 other lines.", "Found nothing usable in 2 files"]
    {
        assert!(remarks.contains(expected), "{remarks}");
    }
}

#[test]
fn an_excerpt_without_a_change_of_role_tells_the_outage() {
    for message in [
        "[WARN] raft: Election timeout reached, restarting election",
        "[WARN] raft: heartbeat timeout reached, not part of a stable configuration or a non-voter",
        "[WARN] raft: no known peers, aborting election",
        "[RaftManager id=4] Election timed out before receiving sufficient vote responses",
        r#""msg":"failed to get read index","error":"etcdserver: no leader""#,
    ] {
        let report = report_of(&[&format!("2026-03-01T10:00:00Z {message}")]);
        assert_eq!(
            report[1..],
            ["10:00:00: A has no leader. These files don’t show how long this lasts."],
            "{message}"
        );
    }
    let report = report_of(&["2026-03-01T10:00:00Z raft.node: 1a lost leader 1a at term 9"]);
    assert!(report[1].starts_with("10:00:00: A steps down."), "{report:?}");
}

#[test]
fn zeros_from_a_power_failure_do_not_hide_the_report() {
    let damaged = CONSUL_LOSES_MAJORITY.replace("payload=one\n", "payload=one\n\0\0\0\n");
    assert_eq!(report_of(&[&damaged]), report_of(&[CONSUL_LOSES_MAJORITY]));
}

/// A transition of a Kafka controller, at a minute and second.
pub(super) fn kafka(time: &str, id: u32, to: &str, from: &str) -> String {
    format!("[2026-03-01 10:{time},000] [RaftManager id={id}] Completed transition to {to} from {from}\n")
}

const FOLLOWS_1: &str = "FollowerState(epoch=5, leader=1, voters=[1, 2, 3])";

#[test]
fn a_kafka_server_returns_to_its_leader_only_if_its_pre_vote_was_refused() {
    for (result, end) in [
        ("Insufficient remaining votes to become candidate", "next names a leader 1 s later."),
        ("Election timed out", "don’t show whether it has one in between."),
    ] {
        let log = kafka("05:00", 2, "ProspectiveState(epoch=5)", FOLLOWS_1)
            + &format!("[2026-03-01 10:05:01,000] [RaftManager id=2] {result}\n")
            + &kafka("05:01", 2, FOLLOWS_1, "ProspectiveState(epoch=5)");
        let report = report_of(&[&log]);
        assert!(
            report[1].starts_with("10:05:00: B loses its leader, A.") && report[1].ends_with(end),
            "{report:?}"
        );
    }
}

#[test]
fn a_leader_that_is_remembered_from_disk_may_be_gone() {
    assert_eq!(
        report_of(&[&kafka("00:00", 2, FOLLOWS_1, "null")]),
        ["A = 1, B = 2, C = 3", "10:00:00: B starts."]
    );
}

#[test]
fn a_catchup_takeover_loses_no_leader() {
    let lines = [
        "Starting an election for a catchup takeover",
        "conducting a dry run election, current term: 1",
        "election succeeded, assuming primary role in term 2",
    ];
    let lines = lines.map(|line| format!("2019-03-01T10:00:30.000+0000 I REPL [replexec-1] {line}\n"));
    assert_eq!(
        report_of(&[&(take(MONGODB_SECONDARY, 1) + &lines.concat())])[2..],
        ["10:00:30: B wins term 2. B campaigned because its log was newer."]
    );
}

#[test]
fn a_date_in_a_banner_is_not_its_time() {
    let log = |detail: &str| {
        let process = format!("==> Starting Consul agent...\n{detail}{}", take(CONSUL_LOSES_MAJORITY, 4));
        (process.clone() + &process.replace("T10", "T11").replace("term=2", "term=3")).replace("Z ", "+0530 ")
    };
    assert_eq!(report_of(&[&log("Build Date: '2024-03-26 21:59:08 +0000 UTC'")]), report_of(&[&log("")]));
}

#[test]
fn a_log_opens_at_its_longest_outage_and_ends_with_the_server_shut_down() {
    let mut recording = open(
        "10:00:00 a1 became leader at term 5
         10:00:50 a1 stepped down to follower since quorum is not active
         10:01:00 a1 became leader at term 6
         10:09:00 received signal; shutting down",
    );
    let headline = frame(&mut recording, ToWorker::State).recorded.unwrap().headline;
    assert_eq!(english(&headline), "10:00:50: A cannot reach a majority and steps down.");
    let at = recording.run().end();
    assert_eq!(frame(&mut recording, ToWorker::Seek { at }).servers[0].role, Role::Down);
}

#[test]
fn kafkas_controller_log_is_read_unless_the_raft_layer_tells_the_same() {
    let lines = [
        ("00:00", "Becoming the active controller at epoch 7, next write offset 9."),
        (
            "05:00",
            "Renouncing the leadership due to a metadata log event. We were the leader at epoch 7, but in the new epoch 8, the leader is (none).",
        ),
        ("05:07", "In the new epoch 8, the leader is 3."),
        ("07:00", "Creating new QuorumController with clusterId a."),
        ("07:01", "In the new epoch 8, the leader is 3."),
        ("09:00", "In the new epoch 19, the leader is 2."),
    ];
    let line =
        |(time, message)| format!("[2026-03-01 10:{time},100] INFO [QuorumController id=1] {message}\n");
    let controller = lines.map(line).concat();
    assert_eq!(
        report_of(&[&controller])[1..],
        [
            "10:00:00: A acts as the leader of term 7.",
            "10:05:00: A steps down. In these files, A next names a leader 7 s later.",
            "10:05:07: A names C as its leader in term 8.",
            "10:07:01: A has started by now. Before that, these files are silent for 113 s, from 10:05:07 on.",
            "10:09:00: A names B as its leader in term 19.",
        ]
    );

    let server = kafka("00:00", 1, "Leader(epoch=7)", "CandidateState(epoch=7)")
        + &kafka("05:00", 1, "FollowerState(epoch=8, leader=3)", "Leader(epoch=7)");
    assert_eq!(report_of(&[&server, &controller]), report_of(&[&server]));
}

#[test]
fn a_deposed_leader_is_told_as_such() {
    let etcd = [
        "00:00 1a became leader at term 7",
        "30:00 1a [term: 7] received a MsgHeartbeatResp message with higher term from 3c [term: 9]",
        "30:00 1a became follower at term 9",
        "30:00 raft.node: 1a lost leader 1a at term 9",
        "30:03 raft.node: 1a elected leader 2b at term 10",
    ];
    let hashicorp = [
        r#"00:00 entering leader state: leader="Node at 10.0.0.1:1 [Leader]""#,
        "30:00 peer has newer term, stopping replication",
        "30:00 entering follower state",
        "30:03 rejecting vote request since we have a leader: leader=10.0.0.2:1",
    ];
    let kafka = [
        "00:00 [RaftManager id=1] Completed transition to Leader(epoch=7) from CandidateState(epoch=7)",
        "30:00 [RaftManager id=1] Completed transition to Unattached(epoch=9) from Leader(epoch=7)",
        "30:03 [RaftManager id=1] Completed transition to FollowerState(epoch=9, leader=2) from Unattached",
    ];
    let mongodb = [
        "00:00 I REPL [a] This node is a:1 in the config",
        "00:00 I REPL [a] election succeeded, assuming primary role in term 7",
        "30:00 I REPL [a] stepping down from primary, because a new term has begun: 9",
        "30:00 I REPL [a] transition to SECONDARY from PRIMARY",
        "30:03 I REPL [a] Member b:1 is now in state PRIMARY",
    ];
    for lines in [&etcd[..], &hashicorp, &kafka, &mongodb] {
        let report = report_of(&[&log(lines, plain)]);
        assert!(report[2].starts_with("10:30:00: A hears of a newer term and steps down."), "{report:#?}");
        assert!(report[3].ends_with("Before that, the old leader, A, heard of a newer term."), "{report:#?}");
    }

    let at_once =
        [etcd[0], "30:00 1a [term: 7] received a MsgApp message with higher term from 2b [term: 9]"];
    assert!(report_of(&[&log(&at_once, plain)])[2].ends_with("the old leader, A, heard of a newer term."));
}

#[test]
fn no_server_loses_itself() {
    let etcd = "00:00 1a became leader at term 7";
    let hashicorp = r#"00:00 entering leader state: leader="Node at 10.0.0.1:1 [Leader]""#;
    for lines in [
        [
            etcd,
            "30:00 raft.node: 1a lost leader 1a at term 9",
            "30:03 raft.node: 1a elected leader 2b at term 9",
        ],
        [
            etcd,
            "30:00 raft.node: 1a changed leader from 1a to 2b at term 9",
            "30:03 2b became leader at term 10",
        ],
        [
            hashicorp,
            "30:00 heartbeat timeout reached, starting election: last-leader-addr=10.0.0.1:1",
            "30:03 rejecting vote request since we have a leader: leader=10.0.0.2:1",
        ],
    ] {
        let mut recording = open(log(&lines, plain));
        let at = recording.run().end();
        let listed = frame(&mut recording, ToWorker::Seek { at }).lines;
        let mut sentences = report_of(&[&log(&lines, plain)]);
        sentences.extend(
            listed.into_iter().map(|line| english(&LocalizedText { text: line.text, args: line.args })),
        );
        let text = sentences.join("\n");
        assert!(["its leader, A", "from A", "follows A"].iter().all(|it| !text.contains(it)), "{text}");
    }
}
