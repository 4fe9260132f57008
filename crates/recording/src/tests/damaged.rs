//! Tests that a damaged line is skipped and counted, or its file refused, and that whole lines are not.

use super::maintenance::{log, plain, report};
use super::reports::english;
use super::{Recording, file};

const WHOLE: [&str; 3] = [
    "00:00 1a became leader at term 11",
    "01:00 1a became follower at term 12",
    "01:00 raft.node: 1a elected leader 2b3c at term 12",
];

fn damage_remark(text: &str) -> Option<String> {
    let recording = Recording::open(&[file(text)]).unwrap();
    recording.file_remarks().iter().find(|remark| remark.text.ends_with("damaged")).map(english)
}

#[test]
fn a_damaged_line_changes_nothing_but_a_remark() {
    let whole = log(&WHOLE, plain);
    let time = "2026-03-01T10:05:00.000Z";
    let first_lines = [
        "a became leader at term 3\n".to_string(),
        "26-03-01T09:00:00.000Z 1a became leader at term 3\n".to_string(),
        "9:00:00.000Z 1a became leader at term 3\n".to_string(),
        format!("456789Z {time} 1a became leader at term 3\n"),
        format!(r#"a became leader at term 3","expires":"{time}"}}"#) + "\n",
    ];
    let last_lines = [
        format!("{time} 1a became leader at term 1"),
        format!("{time} 1a became leader at term 1\0\0\0\n"),
        format!("{time} 1a [term 12] starts to transfer leadership to 2b"),
        format!("{time} 1a switched to configuration voters=(26 110"),
        r#"{"msg":"1a became leader at term 13","ts":"2026"#.to_string(),
        format!(r#"{{"msg":"1a became leader at term 13","ts":"2026{{"msg":"hello","ts":"{time}"}}"#) + "\n",
        format!(r#"{{"ts":"{time}","msg":"1a became leader at term 13"#) + "\n",
    ];
    let at_start = first_lines.into_iter().map(|line| (line + &whole, 1));
    for (text, number) in at_start.chain(last_lines.into_iter().map(|line| (whole.clone() + &line, 4))) {
        assert_eq!(report(std::slice::from_ref(&text)), report(std::slice::from_ref(&whole)), "{text}");
        let remark = damage_remark(&text).unwrap_or_default();
        assert!(
            remark.starts_with("Skipped 1 line") && remark.contains(&format!("line {number} of")),
            "{text}"
        );
    }
}

#[test]
fn a_whole_last_line_needs_no_line_break() {
    for last in [
        "1a became leader at term 13",
        "1a became follower at term 12",
        "1a [term 12] starts to transfer leadership to 2b3c",
        "1a [term 12] starts to transfer leadership to 4d",
    ] {
        let text = log(&WHOLE, plain) + &plain("2026-03-01T10:05:00.000Z", last);
        assert_eq!(damage_remark(&text), None, "{last}");
    }
}

#[test]
fn no_cut_turns_the_refusal_of_an_export_into_a_verdict() {
    let hit = |line: &str| serde_json::json!({ "_source": { "message": line } });
    let whole = log(&WHOLE, plain);
    let export = serde_json::json!({ "hits": whole.lines().map(hit).collect::<Vec<_>>() }).to_string();
    for position in 0..export.len() {
        for part in [&export[..position], &export[position..]] {
            // What follows the opening bracket is an array, whose whole records are read with their own times.
            let Ok(recording) = Recording::open(&[file(part)]) else { continue };
            assert!(recording.run().events.iter().all(|event| event.has_timestamp), "{part}");
            assert!(part.trim_start_matches([',', '[']).starts_with("{\"_source"), "{part}");
        }
    }
    let beside_another = Recording::open(&[file(whole), file(&export[..export.len() - 8])]);
    assert_eq!(beside_another.err().unwrap().text, "recording.refused.damaged");
}
