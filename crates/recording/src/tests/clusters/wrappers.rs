//! Puts the text of log tools around each line of the real clusters.

use serde_json::{Value, json};

use super::report;
use super::truth::{Cluster, Logs, clock_of, clusters, files, seconds};
use crate::Recording;
use crate::tests::file;
use crate::tests::reports::english;

/// Takes the host's name, the tool's time of day, and the line.
type Wrapper = fn(&str, &str, &str) -> String;

/// These name the host in a way that the reader understands, or not at all.
const PREFIXES: [Wrapper; 9] = [
    |_, time, line| format!("2027-01-04T{time}Z stderr F {line}"),
    |_, time, line| format!("2027-01-04T{time}Z {line}"),
    |_, time, line| {
        json!({ "log": format!("{line}\n"), "stream": "stderr", "time": format!("2027-01-04T{time}Z") })
            .to_string()
    },
    |host, time, line| format!("Jan 04 {} {host} server[812]: {line}", &time[..8]),
    |host, time, line| format!("2027-01-04T{}+0000 {host} server[812]: {line}", &time[..15]),
    |host, _, line| format!("{host}  | {line}"),
    |host, _, line| format!("[pod/{host}/server] {line}"),
    |host, _, line| format!("{host} server {line}"),
    |_, time, line| format!("1799061733000\t2027-01-04T{time}Z\t{line}"),
];

/// These name the host in a column or in a field.
const COLUMNS: [Wrapper; 9] = [
    |host, _, line| format!("\"{host}\",\"{}\"", line.replace('"', "\"\"")),
    |host, time, line| format!("2027-01-04T{time}Z,info,{host},\"{}\"", line.replace('"', "\"\"")),
    |host, _, line| format!("\"{}\",{host}", line.replace('"', "\"\"")),
    |host, _, line| format!("{line}\t{host}"),
    |host, _, line| format!("{line} pod={host}"),
    |host, _, line| format!("[{host}] {line}"),
    |host, _, line| format!("{host}.log:{line}"),
    |host, _, line| json!({ "_HOSTNAME": host, "MESSAGE": line }).to_string(),
    |host, _, line| {
        let mut record = serde_json::from_str::<Value>(line).unwrap_or_else(|_| json!({ "message": line }));
        record["kubernetes"] = json!({ "pod_name": host });
        record.to_string()
    },
];

/// Names with the words of levels and filters, and in another order than the files.
const HOSTS: [&str; 3] = ["vote-db1", "raspberrypi1", "leader-warn"];

/// Each server's wrapped lines, with their times. A tool sees a line a little after it was written.
fn wrap(cluster: &Cluster, wrapper: Wrapper) -> Vec<Vec<(f64, String)>> {
    let wrap_log = |(log, host): (&String, &str)| {
        let mut lines = Vec::new();
        let mut at = log.lines().filter_map(clock_of).map(seconds).next_back().unwrap();
        for line in log.lines().rev() {
            at = clock_of(line).map_or(at, seconds);
            let seen = at + 0.123_456_789;
            let time = format!(
                "{:02}:{:02}:{:012.9}",
                (seen / 3_600.0).floor(),
                (seen / 60.0).floor() % 60.0,
                seen % 60.0
            );
            lines.push((at, wrapper(host, &time, line) + "\n"));
        }
        lines.reverse();
        lines
    };
    cluster.logs.values().zip(HOSTS).map(wrap_log).collect()
}

#[test]
fn text_around_the_lines_leaves_the_whole_report_unchanged() {
    let mut failures = Vec::new();
    for cluster in clusters() {
        let expected = report(&Recording::open(&files(&cluster.logs)).unwrap());
        for wrapper in PREFIXES.into_iter().chain(COLUMNS) {
            let texts = wrap(&cluster, wrapper)
                .into_iter()
                .map(|lines| lines.into_iter().map(|(_, line)| line).collect());
            let logs: Logs = cluster.logs.keys().cloned().zip(texts).collect();
            let told =
                Recording::open(&files(&logs)).map_or_else(|why| vec![english(&why)], |it| report(&it));
            if told != expected {
                let new: Vec<&String> = told.iter().filter(|line| !expected.contains(line)).take(3).collect();
                failures.push(format!(
                    "{}, {}: {new:?}",
                    cluster.name,
                    wrapper("host", "10:00:00.000000000", "line")
                ));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn a_column_with_several_hosts_is_refused() {
    for cluster in clusters() {
        for wrapper in COLUMNS {
            let mut lines = wrap(&cluster, wrapper).concat();
            lines.sort_by(|one, other| other.0.total_cmp(&one.0));
            let merged: String = lines.into_iter().map(|(_, line)| line).collect();
            let why = Recording::open(&[file(merged)]).err().map(|why| english(&why)).unwrap_or_default();
            let example = wrapper("host", "10:00:00.000000000", "line");
            assert!(why.contains("“grep -w leader-warn"), "{}, {example}: {why}", cluster.name);
        }
    }
}

/// A pod's lines may come from several hosts, and each line may have a level, a stream and an ID of its own.
#[test]
fn values_that_name_no_server_are_no_reason_to_refuse() {
    let wrappers: [Wrapper; 3] = [
        |_, time, line| {
            format!("2027-01-04T{time}Z,{},\"{line}\"", ["info,stdout", "warn,stderr"][line.len() % 2])
        },
        |_, time, line| {
            json!({ "pod": "vault-0", "host": format!("node-{}", &time[4..5]), "log": line }).to_string()
        },
        |_, time, line| format!("{line}\tevent-{}-{}", time.replace(':', ""), line.len()),
    ];
    for cluster in clusters() {
        for (nth, wrapper) in wrappers.into_iter().enumerate() {
            let text: String = wrap(&cluster, wrapper).remove(1).into_iter().map(|(_, line)| line).collect();
            assert_eq!(Recording::open(&[file(text)]).err(), None, "{}, {nth}", cluster.name);
        }
    }
}

#[test]
fn merged_lines_without_any_name_are_refused() {
    let cluster = clusters().into_iter().find(|cluster| cluster.name.ends_with("vault-json")).unwrap();
    let mut lines = wrap(&cluster, |_, _, line| line.to_string()).concat();
    lines.sort_by(|one, other| one.0.total_cmp(&other.0));
    lines.retain(|(_, line)| !line.contains("initial configuration"));
    let merged: String = lines.into_iter().map(|(_, line)| line).collect();
    assert_eq!(Recording::open(&[file(merged)]).err().unwrap().text, "recording.refused.mixed");
}

#[test]
fn a_file_is_not_split_into_more_servers_than_the_cluster_has_had() {
    let cluster = clusters().into_iter().find(|cluster| cluster.name.ends_with("vault-json")).unwrap();
    let refusal = |text: String| Recording::open(&[file(text)]).err().map(|why| why.text);
    let unordered = Some("recording.refused.unordered".to_string());
    for log in cluster.logs.values() {
        let mut lines: Vec<&str> = log.split_inclusive('\n').collect();
        lines.sort_unstable();
        assert_eq!(refusal(lines.concat()), unordered);
    }

    let joined: String = cluster.logs.values().cloned().collect();
    assert_eq!(refusal(joined.clone()), None);
    let fourth = r#"{"@message":"entering follower state","@module":"raft","@timestamp":"2027-01-04T11:43:30.123456Z"}"#;
    assert_eq!(refusal(format!("{joined}{fourth}\n")), unordered);
    let replacement = fourth.replace(
        r#""entering follower state""#,
        r#""updating configuration","servers":"[{Suffrage:Voter ID:vault-4 Address:127.0.0.1:4}]""#,
    );
    assert_eq!(refusal(format!("{joined}{replacement}\n{fourth}\n")), None);
}
