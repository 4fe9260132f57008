//! Tests that the lines of different clusters and programs are never taken for one history, and how a
//! remaining contradiction is reported.

use super::maintenance::{log, mongodb, plain, report, second_term_2};
use super::reports::{english, kafka};
use super::*;

#[test]
fn a_vendor_log_contradicts_itself_but_proves_no_bug() {
    let recording = Recording::open(&second_term_2(&["c3"]).map(file)).unwrap();
    let finding = &recording.findings()[0][0];
    assert_eq!(english(&finding.message), "These lines contradict each other.");
    assert_eq!(
        english(finding.cause.as_ref().unwrap()),
        "They name both A and B as the leader of term 2. The usual causes are mixed clusters, a restore or a wiped disk."
    );
    assert_eq!(finding.page, None);
}

#[test]
fn a_forced_etcd_is_skipped_if_it_is_discarded_and_otherwise_has_its_own_history() {
    let lines = [
        "00:01 ID elected leader 1 at term 6",
        "02:00 forcing restart of member ID in cluster 9",
        "02:00 ID became follower at term 6",
        "02:00 newRaft ID [peers: [1,2,3], term: 6, commit: 9]",
        "02:00 ID switched to configuration voters=(ID)",
        "02:01 ID became leader at term 7",
        "02:02 ID became follower at term 6",
        "02:02 newRaft ID [peers: [1,2,3], term: 6, commit: 9]",
    ];
    let report = |lines: &[&str]| -> Vec<String> {
        // The lines that are skipped still end a silence.
        let report = report(&["2", "3"].map(|id| log(lines, plain).replace("ID", id)));
        report.iter().map(|line| line.split(" Before that, these files").take(1).collect()).collect()
    };
    assert_eq!(
        report(&lines)[1..],
        ["10:00:01: B names A as its leader in term 6.", "10:02:02: B and C start."]
    );
    assert_eq!(report(&[&lines[..1], &lines[2..]].concat()), report(&lines));
    assert_eq!(report(&lines[5..]), ["A = 1, B = 2, C = 3", "10:02:02: B and C start."]);
    assert_eq!(report(&lines[..6]).iter().filter(|line| line.ends_with("wins term 7.")).count(), 2);
}

#[test]
fn programs_that_share_a_journal_are_not_one_server() {
    let line = |second: u32, program: &str, text: &str| {
        format!("Mar 01 10:00:0{second} node-1 {program}[7]: [INFO] {text}\n")
    };
    let leads = |port| format!(r#"raft: entering leader state: leader="Node at 10.0.0.1:{port} [Leader]""#);
    let nomad = line(0, "nomad", "raft: entering candidate state: term=5") + &line(1, "nomad", &leads(4647));
    for (other, remark) in [
        (
            line(2, "consul", "raft: initial configuration") + &line(3, "consul", &leads(8300)),
            "other-product",
        ),
        (line(2, "consul", "agent: No cluster leader").repeat(5), "other-product"),
        (line(2, "nomad", "consul.sync: No cluster leader"), "other-product"),
        (line(2, "vault", "core: marked as sealed"), "other-product"),
        (line(2, "shop", "http: Shutting down server"), "observers"),
    ] {
        let journal = nomad.clone() + &other;
        assert!(remarks(&open(journal.clone())).contains(&remark.to_string()), "{other}");
        assert_eq!(report(&[journal]), ["A = 10.0.0.1:4647", "10:00:01: A wins term 5."], "{other}");
    }
}

#[test]
fn two_servers_with_one_id_are_refused_but_a_file_with_a_gap_is_not() {
    let wins = |minute: u32, epoch: u32| {
        kafka(&format!("0{minute}:00"), 1, &format!("Leader(epoch={epoch})"), "CandidateState")
    };
    for (files, is_refused) in [
        (vec![wins(1, 1) + &wins(3, 3), wins(2, 2)], false),
        (vec![wins(1, 1) + &wins(2, 2) + &wins(3, 3), wins(2, 2) + &wins(3, 3) + &wins(4, 4)], false),
        (vec![wins(1, 1) + &wins(3, 3), wins(2, 7)], true),
        (vec![wins(1, 1) + &wins(3, 3), wins(2, 2) + &wins(4, 4)], true),
        (vec![format!("old | {}new | {}", wins(1, 1), wins(2, 2))], false),
        (
            vec![format!("east | {}west | {}east | [2026-03-01 10:09:00,000] Hello", wins(1, 1), wins(2, 2))],
            true,
        ),
        (vec![format!("east | {}west | {}east | {}", wins(1, 1), wins(2, 2), wins(3, 3))], true),
    ] {
        let why = Recording::open(&files.iter().cloned().map(file).collect::<Vec<_>>()).err();
        assert_eq!(
            why.map(|why| why.text).as_deref(),
            is_refused.then_some("recording.refused.same-id"),
            "{files:?}"
        );
    }
}

#[test]
fn a_restore_concerns_only_its_own_cluster() {
    let restored = second_term_2(&["a1", "b2", "c3"]);
    let lines = ["00:00 ID elected leader d0 at term 8", "09:00 ID elected leader d0 at term 9"];
    let others = ["d1", "d2", "d3"].map(|id| log(&lines, plain).replace("ID", id));
    let all = [restored.clone(), others.clone()].concat();
    let [mut together, mut apart] = [report(&all), [report(&restored), report(&others)].concat()];
    together.sort();
    apart.sort();
    assert_eq!(together, apart);
    let mut recording = Recording::open(&all.into_iter().map(file).collect::<Vec<_>>()).unwrap();
    let runs = frame(&mut recording, ToWorker::State).recorded.unwrap().runs;
    assert_eq!(english(&runs[2]), "a1, b2, c3 (from 10:05:00)");
}

#[test]
fn a_mongodb_router_is_no_server() {
    let lines = [r#"00:01 Election succeeded, assuming primary role|"term":1"#, "05:00 Received signal"];
    assert_eq!(report(&lines.map(|line| log(&[line], mongodb))), ["A = log0", "10:00:01: A wins term 1."]);
}

#[test]
fn the_peers_in_a_servers_own_message_are_no_wrapper() {
    let messages = [
        r#"Adding LAN server: server="consul-PEER (Addr: tcp/10.0.0.PEER:8300) (DC: dc1)""#,
        r#"RPC failed to server: server=10.0.0.PEER:8300 error="rpc error: No cluster leader""#,
        r#"Request error: error="No cluster leader, asked host=consul-PEER in vain""#,
    ];
    let texts =
        messages.map(|message| format!("2026-03-01T10:00:0PEER.000Z [INFO]  agent.server: {message}"));
    let record = r#"{"@message":"RPC failed","@timestamp":"2026-03-01T10:00:0PEER.000Z","error":"No cluster leader","server":"10.0.0.PEER:8300"}"#;
    let wrappers: [fn(&str) -> String; 2] =
        [|line| line.to_string(), |line| serde_json::json!({ "log": line }).to_string()];
    for line in texts.iter().map(String::as_str).chain([record]) {
        for wrapper in wrappers {
            let mut lines = ["1", "2", "3"].map(|peer| line.replace("PEER", peer)).to_vec();
            lines.push(plain("2026-03-01T10:00:09.000Z", "New leader elected: payload=consul-2"));
            let text: String = lines.iter().map(|line| wrapper(line) + "\n").collect();
            assert_eq!(Recording::open(&[file(text)]).err(), None, "{}", wrapper(line));
        }
    }
}

#[test]
fn an_outage_does_not_rest_on_a_guess_of_who_wrote_a_line() {
    let wins = "00:00 election won: term=3 tally=2";
    let leads = r#"00:00 entering leader state: leader="Node at 10.0.0.1:1 [Leader]""#;
    let steps_down = "00:05 failed to contact quorum of nodes, stepping down";
    let follows = r#"00:05 entering follower state: follower="Node at 10.0.0.1:1 [Follower]""#;
    let wins_again = "20:05 election won: term=4 tally=2";
    let nameless = [wins, steps_down, wins_again];
    let peer = log(&["00:01 entering follower state"], plain);
    for (files, is_proven) in [
        (vec![log(&nameless, plain)], false),
        (vec![log(&nameless, plain), "a file without elections".to_string()], false),
        (vec![log(&[wins, leads, steps_down, wins_again], plain)], false),
        (vec![log(&[wins, steps_down, follows, wins_again], plain)], false),
        (vec![log(&[wins, leads, steps_down, follows, wins_again], plain)], true),
        (vec![log(&nameless, |time, text| format!("node-1 | {}", plain(time, text)))], true),
        (vec![log(&nameless, plain), peer], true),
    ] {
        let report = report(&files);
        let expected = if is_proven { "no leader for at least" } else { "The next win in these files" };
        assert!(report[2].contains(expected), "{files:#?} {report:#?}");
    }
}
