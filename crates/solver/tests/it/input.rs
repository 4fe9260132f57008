//! Tests the notation, and the messages about mistakes in it.

use solver::Picture;
use tests::words;

#[test]
fn logs_are_read_as_people_write_them() {
    let expected = [Some(vec![1, 1, 2]), Some(vec![]), None];
    for text in [
        "1 1 2 / - / ?",
        "\u{feff}1,1,2\r\n\r\n[]\r\n?\r\n",
        "S1: [1, 1, 2]\nS2:\nS3: ?",
        "index\t1\t2\t3\n(a)\t1\t1\t2\n(b)\t-\t-\t-\n(c)\t?",
        "Server 1: 1 1 2 / Server 2: empty / Server 3: ? /",
        "| A | 1 | 1 | 2 |\n| B | | | |\n| C | ? |",
    ] {
        let logs: Vec<_> =
            Picture::read(text).unwrap().servers.into_iter().map(|server| server.log).collect();
        assert_eq!(logs, expected, "{text}");
    }
}

#[test]
fn a_leader_and_servers_that_are_down_are_named_beside_a_log_or_on_a_line_of_their_own() {
    for text in [
        "1 / 1 2 leader 3 / 1 down",
        "leader B, term 3\ndown: c\n1\n1 2\n1",
        "S1: 1\nS2 (leader, term 3): 1 2\nS3 (down): 1",
        "1 / Leader for term 3: 1 2 / 1 다운",
    ] {
        let picture = Picture::read(text).unwrap();
        let down: Vec<bool> = picture.servers.iter().map(|server| server.is_down).collect();
        assert_eq!((picture.leader, down), (Some((1, 3)), vec![false, false, true]), "{text}");
    }
}

#[test]
fn a_mistake_names_its_line_and_the_remedy() {
    let (long, many) = (format!("1 / 1 / {}", "1 ".repeat(33)), "1/".repeat(10));
    for (text, expected) in [
        (
            "1 1\n\n1 x\n1",
            "Line 3: “x” is not a term. Write one server per line and one number per entry, as in “S1: 1 1 2”. \
             Use “-” for an empty log or “?” for an unknown one.",
        ),
        ("1 / 1122 / 1", "Line 2: A term can be at most 99. Separate the entries with spaces or commas."),
        (
            "1 / 1",
            "Give at least 3 logs, one per line or separated by “/”. Write “?” for a log that is not shown.",
        ),
        (
            "0 1 / 0 1 / 0",
            "Every log begins with a dash or 0, which means a missing entry. Leave it out, as in “S1: 1 1 2”.",
        ),
        (
            "1 / 1 / 1 / down D",
            "Line 4: No server is called “D”. Servers without a name are A, B, C and so on.",
        ),
        ("1 / 1 leader / 1", "Line 2: Give the leader’s term, as in “1 1 2 leader 3” or “leader A, term 3”."),
        (&long, "Line 3: A log can have at most 32 entries."),
        (&many, "Line 10: There can be at most 9 logs."),
    ] {
        assert_eq!(Picture::read(text).unwrap_err().text(&words("en")), expected);
    }
}

const NAMED: &str = "S1: 1 1 2\nS2: 1 1\nS3: 1";

fn read(text: &str) -> Result<String, (Option<usize>, &'static str)> {
    Picture::read(text).map(|picture| picture.to_string()).map_err(|mistake| (mistake.line, mistake.name))
}

#[test]
fn titles_indexes_and_borders_are_no_servers() {
    let above = [
        "Question 3",
        "Logs:",
        "문제 3",
        "Spring 2024/25, week two",
        "  1 2 3",
        "로그 인덱스: 1 2 3",
        "# 1 2 3",
    ];
    let tables = [
        "| Server | 1 | 2 | 3 |\n|:--|---|---|---|\n| **S1** | 1 | 1 | 2 |\n| S2 | 1 | 1 | |\n| S3 | 1 | | |",
        "| Server | Log |\n|-|-|\n| Node 1 | 1 1 2 |\n| Node 2 | 1, 1 |\n| Node 3 | 1 |",
        "+--+-+\n|a|1|1|2|\n+--+-+\n│b│1│1│\n├─┼─┤\n│c│1│",
        "Replica,1,2,3\nS1,1,1,2\nS2,1,1,\nS3,1,,",
        "sep=;\r\n;1;2;3\r\n\"S1\";\"1\";\"1\";\"2\"\r\nS2;1;1;\r\nS3;1;;\r\n;;;",
        "Ｓ１：１，１，２\rＳ２：１\u{3000}１\u{2028}Ｓ３：１\u{200b}",
        "1) 1 1 2\n2) 1 1\n3) 1",
        "(1) 1 1 2\n(2) 1 1\n(3) 1\nFigure 3",
        "(1)(1)(2) / (1, 1) / (1)",
        "```\n- S1 = [1][1][2]\n- S2 = [1][1]\n- S3 = [1]\n```",
        "Seoul 1 1 2 / Busan 1 1 / Jeju 1",
        "Old: 1 1 2 / 1 1 / 1",
    ];
    for text in above.map(|line| format!("{line}\n{NAMED}")).into_iter().chain(tables.map(String::from)) {
        assert_eq!(read(&text).as_deref(), Ok("1 1 2/1 1/1"), "{text}");
    }
    let figure_7 = "1 2 3 log index\nleader for term 8 1 1 4\n(a) 1 1\n(b) 1";
    assert_eq!(read(figure_7).as_deref(), Ok("1 1 4 leader 8/1 1/1"));
}

#[test]
fn a_log_that_counts_up_is_no_index_row() {
    for text in ["1 2 3 / 1 / 1", "S1: 1 2 3 / S2: 1 / S3: 1", "L: 1 2 3 / F1: 1 / F2: 1"] {
        assert_eq!(read(text).as_deref(), Ok("1 2 3/1/1"), "{text}");
    }
    assert_eq!(read("Server 1: 2 3 / Server 2: 2 / Server 3: 2").as_deref(), Ok("2 3/2/2"));
}

#[test]
fn a_line_that_could_mean_something_else_is_refused() {
    for (line, expected) in [
        ("10 11 12", "first-index"),
        ("index: 0 1 2", "first-index"),
        ("(a)", "no-log"),
        ("Week 3", "no-log"),
        ("commitIndex = 2", "no-log"),
        ("leader 2", "no-log"),
        ("1 1", "unnamed"),
        ("Follower,1,2,3", "no-log"),
        ("Server,term,1,2", "state"),
        ("S0: 1 1 2, term=3", "state"),
        ("S0 1 (term: 3)", "state"),
        ("S0: one two", "no-term"),
        ("S0: 1/1 2/1", "no-term"),
        ("S0: (1,1) (2,2)", "groups"),
        ("S0: 1:1 2:1", "groups"),
        ("S0: 1 1 (3)", "groups"),
        ("S0: 1\t\t2", "empty-cell"),
        ("S0,,1", "empty-cell"),
    ] {
        assert_eq!(read(&format!("{line}\n{NAMED}")), Err((Some(1), expected)), "{line}");
    }
    for (text, line, expected) in [
        ("1 / 1 / / 1", 3, "empty-row"),
        ("1,1,1\n2,1,1\n3,1", 1, "row-numbers"),
        ("|1|2|\n|---|---|\n|1|1|\n|1|1|\n|1|", 1, "indexes-or-log"),
        ("City,1,2\nSeoul,1,1\nBusan,1\nJeju,1", 1, "no-log"),
        ("S1:\n1\nS2:\n1", 2, "unnamed"),
    ] {
        assert_eq!(read(text), Err((Some(line), expected)), "{text}");
    }
}

#[test]
fn a_row_that_counts_the_columns_is_a_log_only_if_its_name_is_in_the_series() {
    let series = [["A", "B", "C", "D"], ["S1", "S2", "S3", "S4"], ["Node A", "Node B", "Node C", "Node D"]];
    for [own, b, c, d] in series {
        for top in [own, "i", "k", "Follower", "Server role", "City", "순서"] {
            let read = |text: String| Picture::read(&text).map(|picture| picture.servers.len());
            for rule in ["|---|---|---|", "|-|-|-|"] {
                let table = read(format!("|{top}|1|2|\n{rule}\n|{b}|1|1|\n|{c}|1|1|\n|{d}|1||"));
                assert_eq!(table, Ok(if top == own { 4 } else { 3 }), "{top} above {b}");
            }
            let plain = read(format!("{top}: 1 2\n{b}: 1 1\n{c}: 1 1\n{d}: 1"));
            assert_eq!(plain.ok(), (top == own).then_some(4), "{top} above {b}");
        }
    }
}

#[test]
fn rows_that_are_all_pairs_in_parentheses_are_refused() {
    for (text, is_refused) in [
        ("A (3, 7) / B (2, 9) / C (3, 5) / D (3, 7) / E (1, 4)", true),
        ("(1,2) / (1,3) / (1,1) / (1,1)", true),
        ("S1: (3, 7) leader 3 / S2: (2 9) down / S3: ?", true),
        ("| A | (3, 7) |\n| B | (2, 9) |\n| C | (3, 5) |", true),
        ("A (3, 7) / B (2, 9) / C (3, 5, 5)", false),
        ("A (3) (7) / B (2) (9) / C (3) (5)", false),
        ("A [3, 7] / B [2, 9] / C [3, 5]", false),
        ("(a) 3 7 / (b) 2 9 / (c) 3 5", false),
        ("- / - / -", false),
    ] {
        let mistake = Picture::read(text).err().map(|mistake| mistake.name);
        assert_eq!(mistake, is_refused.then_some("may-be-last-entries"), "{text}");
    }
}

#[test]
fn an_ambiguous_table_suggests_spellings_that_are_accepted() {
    let below = "A: 1 1 1 / B: 1 1 2 / C: 1 1";
    for (text, spelling, respelled) in [
        (format!("i: 1 2 3 / {below}"), "index: 1 2 3", format!("index: 1 2 3 / {below}")),
        ("1 2 3 / 1 / 1 / 1".into(), "S1: 1 2 3", "S1: 1 2 3 / S2: 1 / S3: 1 / S4: 1".into()),
        ("A (3, 7) / B (4, 5) / C (4, 6)".into(), "3 7", "A 3 7 / B 4 5 / C 4 6".into()),
    ] {
        let message = Picture::read(&text).unwrap_err().text(&words("en"));
        assert!(message.starts_with("Line 1: ") && message.contains(&format!("“{spelling}”")), "{message}");
        assert!(Picture::read(&respelled).is_ok(), "{respelled}");
    }
}

/// The page passes logs to the sandbox without their names.
#[test]
fn the_logs_of_a_script_are_read_as_they_stand() {
    let script = solver::script::of_text("1 2 3 / 1 2 / 1 2 / 1 2", &words("en")).unwrap();
    assert!(script.starts_with("world servers=4 "), "{script}");
}
