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
            "Line 3: “x” is not a term. Write numbers, “-” for an empty log or “?” for an unknown one.",
        ),
        ("1 / 1122 / 1", "Line 2: A term can be at most 99. Separate the entries with spaces or commas."),
        (
            "1 / 1",
            "Give at least 3 logs, one per line or separated by “/”. Write “?” for a log that is not shown.",
        ),
        ("0 1 / 0 1 / 0", "Terms begin at 1. Leave out the placeholder at the beginning of each log."),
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
