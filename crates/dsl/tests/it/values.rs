//! Tests of evaluation: arithmetic edge cases, lists and subexpression values. Also checks that programs
//! compare by their text.

use std::collections::BTreeSet;

use dsl::{Argument, Program};

use crate::signatures::{SIGNATURES, nth, wrap_body};

fn program(name: &str, body: &str) -> Program {
    Program::load(&wrap_body(name, body), &SIGNATURES)
        .unwrap_or_else(|diagnostic| panic!("{body}\n{diagnostic}"))
}

/// Arithmetic saturates instead of overflowing, and division by zero yields 0.
#[test]
fn every_operation_has_a_result() {
    let (most, least) = (i64::MAX, i64::MIN);
    for (body, shortest, random, expected) in [
        ("shortest + random", most, 1, most),
        ("shortest - random", least, 1, least),
        ("shortest * random", most, -2, least),
        ("shortest / random", least, -1, most),
        ("shortest % random", least, -1, 0),
        ("shortest / random", 7, 0, 0),
        ("shortest % random", 7, 0, 0),
        ("shortest / random", -7, 2, -3),
        ("shortest % random", -7, 2, -1),
        ("-shortest", least, 0, most),
        ("2 + 3 * shortest - -random", 4, 1, 15),
        ("(2 + 3) * shortest", 4, 1, 20),
        ("max(shortest, random)", 4, 1, 4),
        ("if shortest > 3 { 1_000 } else if random > 3 { 2 } else { 3 }", 3, 3, 3),
        ("let x = if shortest > 3 { random } else { 0 }; x + 1", 4, 1, 2),
    ] {
        let arguments = [Argument::Number(shortest), Argument::Number(random)];
        assert_eq!(
            program("election_timeout", body).call(nth("election_timeout"), &arguments),
            Some(expected),
            "{body}"
        );
    }
}

#[test]
fn lists_can_be_read_but_not_changed() {
    let copies = [5, -2, 9, 5, i64::MIN, i64::MAX];
    for (body, expected) in [
        ("copies[0]", 5),
        ("copies[6]", 0),
        ("copies[-1]", 0),
        ("copies.len()", 6),
        ("copies.sorted()[0]", i64::MIN),
        ("copies.sorted()[1]", -2),
        ("copies.sorted()[2]", 5),
        ("copies.sorted()[3]", 5),
        ("copies.sorted()[4]", 9),
        ("copies.sorted()[5]", i64::MAX),
        ("copies.sorted()[6]", 0),
        ("let sorted = copies.sorted(); copies[1] + sorted.len()", 4),
    ] {
        let answer = program("committed", body).call(nth("committed"), &[Argument::List(&copies)]);
        assert_eq!(answer, Some(expected), "{body}");
    }
    assert_eq!(
        program("committed", "copies.sorted()[0]").call(nth("committed"), &[Argument::List(&[])]),
        Some(0)
    );
}

/// If the caller passes too few arguments, the rest default to 0 or an empty list.
#[test]
fn missing_arguments_get_default_values() {
    assert_eq!(
        program("election_timeout", "shortest + random + 1").call(nth("election_timeout"), &[]),
        Some(1)
    );
    assert_eq!(program("committed", "copies.len()").call(nth("committed"), &[Argument::Number(3)]), Some(0));
    assert_eq!(program("committed", "1").call(nth("confirmed"), &[]), None);
    assert_eq!(program("committed", "1").call(99, &[]), None);
}

fn explained(name: &str, body: &str, arguments: &[Argument]) -> Vec<String> {
    let program = program(name, body);
    let parts = program.explain(nth(name), arguments).expect("the function");
    parts.iter().map(|part| format!("{} = {}", &program.text()[part.range.to_range()], part.value)).collect()
}

#[test]
fn each_evaluated_expression_has_a_value() {
    let (two, five) = (Argument::Number(2), Argument::Number(5));
    assert_eq!(
        explained("is_majority", "count > servers / 2", &[two, five]),
        ["count = 2", "servers = 5", "2 = 2", "servers / 2 = 2", "count > servers / 2 = false"]
    );
    let body = r#"if message.term > me.term { return "join"; } if message.term < me.term { "refuse" } else { "obey" }"#;
    assert_eq!(
        explained("on_message", body, &[two, five]),
        [
            "message.term = 2",
            "me.term = 5",
            "message.term > me.term = false",
            "message.term = 2",
            "me.term = 5",
            "message.term < me.term = true",
            "\"refuse\" = \"refuse\"",
        ]
    );
    assert_eq!(
        explained(
            "committed",
            "let sorted = copies.sorted(); sorted[(1 + 1) / 2]",
            &[Argument::List(&[3, 1, 2])]
        ),
        [
            "copies = [3, 1, 2]",
            "copies.sorted() = [1, 2, 3]",
            "sorted = [1, 2, 3]",
            "1 = 1",
            "1 = 1",
            "1 + 1 = 2",
            "2 = 2",
            "(1 + 1) / 2 = 1",
            "sorted[(1 + 1) / 2] = 2",
        ]
    );
    // An unused variable must not make a skipped branch appear to have been evaluated.
    assert_eq!(
        explained(
            "election_timeout",
            "if shortest > 3 { let x = random; } else { let y = random; } 1",
            &[two, five]
        ),
        ["shortest = 2", "3 = 3", "shortest > 3 = false", "random = 5", "1 = 1"]
    );
}

#[test]
fn programs_are_compared_by_their_text() {
    let (one, other) = (program("committed", "1"), program("committed", "2"));
    assert_eq!(one, program("committed", "1"));
    assert_eq!(BTreeSet::from([other, one, program("committed", "2")]).len(), 2);
    assert!(one < other);
    assert_eq!(one.source(nth("committed")), Some("fn committed(copies) { 1 }"));
    assert_eq!(one.body(nth("committed")), Some(" 1 "));
    assert_eq!(one.source(nth("confirmed")), None);
}
