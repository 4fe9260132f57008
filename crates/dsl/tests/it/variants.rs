//! Checks the correct functions in `variants.txt`. Each either gets the expected diagnostic or behaves
//! like the reference in `right.txt`, also after suggested fixes are applied. Election timeouts may
//! differ from the reference, so `tests/it/user_code.rs` checks them with a search.

use dsl::{Argument, Program, find_definitions, without_integer_ceil};

use crate::rng::Rng;
use crate::signatures::SIGNATURES;

/// The result of a call as a server uses it. `None` if no server ever passes these arguments.
fn result(program: Program, nth: usize, arguments: &[Argument]) -> Option<i64> {
    let number = |argument: &Argument| match argument {
        Argument::Number(number) => *number,
        Argument::List(items) => items.iter().copied().max().unwrap_or(0),
    };
    let numbers: Vec<i64> = arguments.iter().map(number).collect();
    let result = program.call(nth, arguments)?;
    let is_possible = match (SIGNATURES[nth].name, &numbers[..]) {
        ("fits", &[index, term, last, there]) => {
            term >= 0 && (index > last) == (there == -1) && (index > 0 || (index, term, there) == (0, 0, 0))
        }
        _ if numbers.contains(&-1) => false,
        ("is_majority", &[count, servers]) => (1..=servers).contains(&count),
        ("confirmed", &[last, synced]) => synced <= last,
        ("already_done", &[_, largest, last]) => largest == last,
        ("grants_vote", &[id, ..]) => id > 0,
        ("may_commit", &[_, term, own_term]) => term <= own_term,
        ("follower_commit", &[.., commit_index]) => return Some(result.max(commit_index)),
        (name, _) => name != "election_timeout",
    };
    is_possible.then_some(result)
}

#[test]
fn correct_code_keeps_its_meaning_or_gets_a_diagnostic() {
    let right = Program::compile(include_str!("../right.txt"), &SIGNATURES).expect("a right program");
    let mut wrong = String::new();
    for variant in include_str!("../variants.txt").split("\n--- ").skip(1) {
        let (heading, source) = variant.split_once('\n').expect("a heading");
        let source = &without_integer_ceil(source, &SIGNATURES);
        let expected = heading.split_once(' ').map(|(_, key)| format!("written.{key}"));
        let email = format!("Hi, here's my code (it's in src/*.txt):\n\n{source}\n\nThanks: Kim\n");
        let [definition] = &find_definitions(&email, &SIGNATURES)[..] else {
            panic!("one function: {email}")
        };
        let [alone, in_email] = [
            Program::check(source, &SIGNATURES),
            definition.checked_source(&email, &SIGNATURES).map(|checked| checked.lint),
        ]
        .map(|result| result.unwrap_or_else(Some));
        for diagnostic in [&alone, &in_email] {
            if diagnostic.as_ref().map(|diagnostic| diagnostic.key) != expected.as_deref() {
                wrong += &format!("{source}\n  {diagnostic:?}\n");
            }
        }
        let fixed = match alone.map(|diagnostic| diagnostic.fix) {
            None => source.to_string(),
            Some(Some(fix)) => fix.apply(source),
            Some(None) => continue,
        };
        let program = Program::compile(&fixed, &SIGNATURES).expect(&fixed);
        let (nth, mut rng) = (definition.signature.expect("a known name"), Rng(1));
        for _ in 0..3_000 {
            let list = rng.list();
            let arguments = rng.arguments(&SIGNATURES[nth], &list);
            assert_eq!(
                result(program, nth, &arguments),
                result(right, nth, &arguments),
                "{source}\n{arguments:?}"
            );
        }
    }
    assert!(wrong.is_empty(), "\n{wrong}");
}
