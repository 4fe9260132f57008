//! Tests which gaps and silences get the mark "long gap".

use super::maintenance::{log, plain, report};
use super::reports::english;
use super::{Recording, file};

/// The marked sentences, without their details.
fn marks(files: &[String]) -> Vec<String> {
    let recording = Recording::open(&files.iter().cloned().map(file).collect::<Vec<_>>()).unwrap();
    recording
        .leader_changes()
        .concat()
        .iter()
        .filter(|it| it.is_long)
        .map(|it| english(&it.message))
        .collect()
}

/// The log of a server of three, of which `1` has led since 10:00.
fn server(id: &str, later: &[&str]) -> String {
    let first = [
        "00:00 ID switched to configuration voters=(1 2 3)",
        "00:00 raft.node: ID elected leader 1 at term 4",
    ];
    log(&[&first, later].concat(), plain).replace("ID", id)
}

fn starts(time: &str) -> String {
    format!("{time} newRaft ID [peers: [], term: 4, commit: 9]")
}

#[test]
fn one_followers_view_earns_no_mark() {
    let loses = "05:00 raft.node: ID lost leader 1 at term 5";
    let wins = "05:20 ID became leader at term 9";
    for end in [wins, "05:20 raft.node: ID elected leader 1 at term 4", "05:20 ID became candidate at term 9"]
    {
        assert_eq!(
            marks(&[server("1", &[]), server("2", &[loses, end]), server("3", &[])]),
            [""; 0],
            "{end}"
        );
    }
    let both = [server("2", &[loses, wins]), server("3", &[loses])];
    assert_eq!(marks(&both), ["10:05:00: B loses its leader, A."]);
}

#[test]
fn a_former_leaders_file_alone_earns_a_mark_only_by_its_terms() {
    let steps_down = "05:00 ID stepped down to follower since quorum is not active";
    let leader = |term| server("1", &[steps_down, &format!("05:20 ID became leader at term {term}")]);
    assert_eq!(marks(&[leader(5)]).len(), 1);
    assert_eq!(marks(&[leader(9)]).len(), 0);
    assert_eq!(marks(&[leader(9), server("2", &[])]).len(), 1);
}

#[test]
fn a_silence_is_measured_between_any_lines() {
    let lines = ["05:00 saved snapshot", "39:57 reading the configuration", &starts("40:00")];
    let expected = "10:40:00: A starts. Before that, these files are silent for 34.9 min, from 10:05:00 on.";
    assert_eq!(report(&[server("1", &lines)])[2], expected);

    // The journal's clock is nine hours ahead, and one of its lines has no other.
    let in_journal = |line: &str| format!("Mar 01 19:{} host etcd[7]: {line}\n", &line[14..19]);
    let journal: String = server("1", &lines).lines().map(in_journal).collect();
    assert_eq!(report(&[journal.replace("2026-03-01T10:05:00.000Z", "")])[2], expected);

    let busy = log(&["39:50 compacted"], plain);
    assert!(report(&[server("1", &lines), busy])[2].contains("34.8 min"));
}

#[test]
fn a_silence_earns_the_mark_if_a_majority_starts_after_it() {
    let campaigns = "40:05 ID became pre-candidate at term 4";
    let leader = server("1", &[&starts("41:00")]);
    assert_eq!(marks(std::slice::from_ref(&leader)), [""; 0]);
    assert_eq!(
        marks(&[leader.clone(), server("2", &[&starts("41:01")])]),
        ["10:41:00: A and B start between 10:41:00 and 10:41:01."]
    );
    assert_eq!(
        marks(&[leader.clone(), server("2", &[&starts("40:00"), campaigns])]),
        ["10:40:00: B starts."]
    );
    assert_eq!(
        marks(&[server("2", &[&starts("40:00")]), server("3", &[&starts("40:00")])]),
        ["10:40:00: B and C start."]
    );

    let has_kept_running = server("2", &["41:01 ID became leader at term 5"]);
    assert_eq!(marks(&[leader, has_kept_running, server("3", &[&starts("42:00")])]), [""; 0]);
}
