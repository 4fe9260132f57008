//! Tests that the same events give the same report in every form that a log can have.

use serde_json::{Map, Value, json};

use super::maintenance::{changes, report};
use super::{Recording, file};

/// The minute and second, the message, and the fields.
type Record = (&'static str, &'static str, &'static [(&'static str, &'static str)]);

const SERVERS: &str = "[{Suffrage:Voter ID:n1 Address:10.0.0.1:1} {Suffrage:Voter ID:n2 Address:10.0.0.2:1}]";

/// The first server hands over to the second, which later loses its majority.
const HASHICORP: [&[Record]; 2] = [
    &[
        ("00:00", "initial configuration", &[("index", "1"), ("servers", SERVERS)]),
        ("00:00", "entering follower state", &[("follower", "Node at 10.0.0.1:1 [Follower]")]),
        ("00:01", "entering candidate state", &[("node", "Node at 10.0.0.1:1 [Candidate]"), ("term", "2")]),
        ("00:01", "entering leader state", &[("leader", "Node at 10.0.0.1:1 [Leader]")]),
        ("03:00", "starting leadership transfer", &[("id", "n2"), ("address", "10.0.0.2:1")]),
        (
            "03:01",
            "entering follower state",
            &[("follower", "Node at 10.0.0.1:1 [Follower]"), ("leader-address", "10.0.0.2:1")],
        ),
    ],
    &[
        ("00:00", "initial configuration", &[("index", "1"), ("servers", SERVERS)]),
        ("03:00", "entering candidate state", &[("node", "Node at 10.0.0.2:1 [Candidate]"), ("term", "3")]),
        ("03:00", "entering leader state", &[("leader", "Node at 10.0.0.2:1 [Leader]")]),
        ("05:00", "failed to contact quorum of nodes, stepping down", &[]),
        ("05:07", "election won", &[("term", "4"), ("tally", "2")]),
    ],
];

const ETCD: [&[Record]; 2] = [
    &[
        ("00:01", "a1 became leader at term 2", &[]),
        ("03:00", "a1 [term 2] starts to transfer leadership to b2", &[]),
    ],
    &[
        ("03:00", "b2 became leader at term 3", &[]),
        ("05:00", "b2 stepped down to follower since quorum is not active", &[]),
        ("05:07", "b2 became leader at term 4", &[]),
    ],
];

const KAFKA: [&[Record]; 1] = [&[
    ("03:00", "[RaftManager id=2] Completed transition to Leader(epoch=3) from CandidateState(epoch=3)", &[]),
    ("05:00", "[RaftManager id=2] Did not receive fetch request from the majority of the voters", &[]),
    ("05:07", "[RaftManager id=2] Completed transition to Leader(epoch=4) from CandidateState(epoch=4)", &[]),
]];

const MONGODB: [&[Record]; 1] = [&[
    ("00:00", "Found self in config", &[("hostAndPort", "db-1:27017")]),
    ("03:00", "Election succeeded, assuming primary role", &[("term", "3")]),
    ("05:00", "Can't see a majority of the set, relinquishing primary", &[]),
    ("05:07", "Election succeeded, assuming primary role", &[("term", "4")]),
]];

const TWO_SERVERS: [&str; 4] = [
    "10:00:01: A wins term 2.",
    "10:03:00: B wins term 3 and takes over from A. Before that, A began to transfer leadership to B.",
    "10:05:00: B cannot reach a majority and steps down. There is no leader for at least 7 s.",
    "10:05:07: B wins term 4.",
];

const ONE_SERVER: [&str; 3] = [
    "10:03:00: A wins term 3.",
    "10:05:00: A cannot reach a majority and steps down. There is no leader for at least 7 s.",
    "10:05:07: A wins term 4.",
];

fn time(record: &Record) -> String {
    format!("2026-03-01T10:{}.000Z", record.0)
}

fn text(record: &Record, logger: &str) -> String {
    let (_, message, fields) = record;
    let fields: String = fields.iter().map(|(name, value)| format!(" {name}={value:?}")).collect();
    let logger = if logger.is_empty() { String::new() } else { format!("{logger}: ") };
    format!("{} [INFO]  {logger}{message}:{fields}\n", time(record))
}

/// HashiCorp's logger writes a server as an empty object.
fn json_fields((_, _, fields): &Record) -> Map<String, Value> {
    let value = |text: &str| match text.parse::<u64>() {
        Ok(number) => json!(number),
        Err(_) if text.starts_with("Node at") => json!({}),
        Err(_) => json!(text),
    };
    fields.iter().map(|(name, text)| (name.to_string(), value(text))).collect()
}

fn hashicorp_json(record: &Record, logger: &str) -> Value {
    let mut json = json!({ "@level": "info", "@message": record.1, "@timestamp": time(record) });
    if !logger.is_empty() {
        json["@module"] = json!(logger);
    }
    json.as_object_mut().unwrap().extend(json_fields(record));
    json
}

fn plain_json(record: &Record, logger: &str) -> Value {
    json!({ "logger": logger, "msg": record.1, "ts": time(record) })
}

/// The keys are sorted, as by `jq -S`.
fn mongodb_json(record: &Record, logger: &str) -> Value {
    json!({ "attr": json_fields(record), "c": "REPL", "ctx": logger, "msg": record.1, "t": { "$date": time(record) } })
}

fn indented(records: &[Value]) -> String {
    records.iter().map(|record| format!("{record:#}\n")).collect()
}

type Layout = fn(&[Value]) -> String;

const LAYOUTS: [(&str, Layout); 7] = [
    ("one per line", |records| records.iter().map(|record| format!("{record}\n")).collect()),
    ("indented", indented),
    ("array", |records| json!(records).to_string()),
    ("indented array", |records| format!("{:#}", json!(records))),
    ("array without its end", |records| {
        json!(records).to_string().trim_end_matches(']').to_string() + ",{\"a"
    }),
    ("Windows", |records| indented(records).replace('\n', "\r\n")),
    ("banner and cut-off records", |records| {
        format!("==> Started\n{{\n  \"a\":\n{}{{\n  \"a", indented(records))
    }),
];

#[test]
fn the_same_events_give_the_same_report_in_every_form() {
    type Writer<T> = fn(&Record, &str) -> T;
    type Product<'a> = (&'a [&'a [Record]], Writer<String>, Writer<Value>, &'a [&'a str]);
    let mongodb_text: Writer<String> = |record, _| text(record, "").replace("[INFO] ", "I REPL [thread]");
    let products: [Product; 4] = [
        (&HASHICORP, text, hashicorp_json, &TWO_SERVERS),
        (&ETCD, text, plain_json, &TWO_SERVERS),
        (&KAFKA, text, plain_json, &ONE_SERVER),
        (&MONGODB, mongodb_text, mongodb_json, &ONE_SERVER),
    ];
    for (servers, to_text, to_json, expected) in products {
        for logger in ["raft", "shop", ""] {
            let text_file = |records: &&[Record]| records.iter().map(|it| to_text(it, logger)).collect();
            let files: Vec<String> = servers.iter().map(text_file).collect();
            assert_eq!(changes(&files), *expected, "{files:#?}");

            for (name, layout) in LAYOUTS {
                let json_file = |records: &&[Record]| {
                    layout(&records.iter().map(|it| to_json(it, logger)).collect::<Vec<_>>())
                };
                let files: Vec<String> = servers.iter().map(json_file).collect();
                assert_eq!(changes(&files), *expected, "{name}: {files:#?}");
            }
        }
    }
}

#[test]
fn an_export_on_one_line_is_refused_and_its_remedy_works() {
    let lines: Vec<String> =
        ETCD[1].iter().map(|record| text(record, "raft").trim_end().to_string()).collect();
    let hit = |line: &String| json!({ "_source": { "message": line, "original": line, "tags": ["a", "b"] } });
    let values: Vec<Value> = lines.iter().map(|line| json!(["1772359200000000000", line])).collect();
    for export in [
        json!({ "result": [{ "stream": { "pod": "etcd-0" }, "values": values }] }),
        json!({ "hits": { "hits": lines.iter().map(hit).collect::<Vec<_>>() } }),
        json!({ "events": ETCD[1].iter().map(|record| plain_json(record, "raft")).collect::<Vec<_>>() }),
        json!({ "lines": lines }),
    ] {
        let why = Recording::open(&[file(export.to_string())]).err().map(|why| why.text);
        assert_eq!(why.as_deref(), Some("recording.refused.export"), "{export}");
        assert_eq!(report(&[format!("{export:#}")])[1..], ONE_SERVER, "{export}");
    }

    let one_per_line: String = lines.iter().map(|line| format!("{}\n", hit(line))).collect();
    assert_eq!(report(&[one_per_line])[1..], ONE_SERVER);
}

#[test]
fn a_column_after_the_message_adds_no_server() {
    for lines in [
        ["1a became leader at term 2", "1a switched to configuration voters=(26 43)"],
        ["entering follower state: leader=", r#"entering Follower state (Leader: "") raft"#],
        ["[RaftManager id=1] Completed transition to Voted(epoch=5, votedId=1, voters=[1, 2])", ""],
        [
            "I REPL [a] transition to PRIMARY from SECONDARY",
            r#"I REPL [a] New replica set config in use: { members: [ { host: "a:1" } ] }"#,
        ],
    ] {
        let with = |column: &str| report(&[lines.map(|line| format!("10:00:00 {line}{column}\n")).concat()]);
        for column in [",1772359200000000000", "\t7", ",10.0.0.9:9100", " 10.0.0.9:9100", " host=node-1:9100"]
        {
            assert_eq!(with(column), with(""), "{lines:?}{column}");
        }
    }
}
