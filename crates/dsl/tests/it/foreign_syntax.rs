//! Checks that syntax from other languages, and typographic characters, are accepted and behave like
//! their Rust equivalents.

use dsl::Program;

use crate::rng::Rng;
use crate::signatures::{SIGNATURES, nth, wrap_body};

/// Each case is a function name, a body that must compile as it is, and the equivalent in plain Rust.
const FOREIGN_BODIES: &[(&str, &str, &str)] = &[
    // JavaScript
    ("is_majority", "return count === servers", "count == servers"),
    ("is_majority", "return count !== servers;", "count != servers"),
    ("is_majority", "const half = servers / 2; return count > half;", "count > servers / 2"),
    ("is_majority", "count > servers ? true : false", "count > servers"),
    ("is_majority", "if (count > servers) return true; else return false;", "count > servers"),
    ("is_majority", "if (count > servers) { return true }\nreturn false", "count > servers"),
    (
        "on_message",
        "message.term > me.term ? 'join' : 'obey'",
        r#"if message.term > me.term { "join" } else { "obey" }"#,
    ),
    ("committed", "copies.length", "copies.len()"),
    ("already_done", "client.done.includes(request.number)", "client.done.contains(request.number)"),
    // Python
    ("is_majority", "count > 1 and servers > 1 or count == 3", "count > 1 && servers > 1 || count == 3"),
    ("is_majority", "not count == servers # a comment\n", "count != servers"),
    ("is_majority", "if count > 3 { True } elif count > 2 { False } else { True }", "count != 3"),
    ("committed", "len(copies)", "copies.len()"),
    ("is_majority", "1 < count < servers", "1 < count && count < servers"),
    ("is_majority", "half = servers / 2\ncount > half", "count > servers / 2"),
    // C
    ("is_majority", "count => servers", "count >= servers"),
    // Rust
    ("committed", "copies[copies.len() as usize / 2] as i64", "copies[copies.len() / 2]"),
    ("already_done", "client.done.contains(&request.number)", "client.done.contains(request.number)"),
    ("is_majority", "let half: i64 = servers / 2; return count > half;", "count > servers / 2"),
    ("is_majority", "let mut half = servers; let half = half / 2; count > half", "count > servers / 2"),
    ("follower_commit", "leader_commit.min(me.same_upto)", "min(leader_commit, me.same_upto)"),
    // An omitted `return`, and extra or missing semicolons.
    ("is_majority", "let half = servers / 2\ncount > half;", "count > servers / 2"),
    ("is_majority", "if count > servers { true }\nfalse", "count > servers"),
    // Full-width and typographic characters, and unusual whitespace
    ("is_majority", "count\u{a0}＞＝\u{3000}（servers）；", "count >= servers"),
    ("on_message", "“join”", r#""join""#),
    ("on_message", "‘join’", r#""join""#),
    ("election_timeout", "shortest − random", "shortest - random"),
    ("is_majority", "\r\n\tcount > servers // 과반수?\r\n", "count > servers"),
];

/// Complete functions, all equivalent to `count > servers`.
const FOREIGN_FUNCTIONS: &[&str] = &[
    "\u{feff}fn is_majority(count, servers) { count > servers }",
    "pub fn is_majority(count: i64, servers: i64) -> bool { count > servers }",
    "function is_majority(count, servers) { return count > servers; }",
    "function is_majority(count: number, servers: number): boolean { return count > servers; }",
    "def is_majority(count, servers) { return count > servers }",
    "Fn is_majority(votes, count) {\r\nReturn Votes > count // 3 of 5\r\n}",
    "def is_majority(count, servers):\n  return -(-count // 1) > servers and -1 // 2 == -1",
    "/* Is that enough? */ fn is_majority(yes, all,) { yes > all }",
];

fn assert_same(name: &str, foreign: &str, rust: &str) {
    let program = |text: &str| {
        assert_eq!(Program::check(text, &SIGNATURES), Ok(None), "{text}");
        Program::compile(text, &SIGNATURES).expect(text)
    };
    let (foreign, rust) = (program(foreign), program(rust));
    let mut rng = Rng(7);
    for _ in 0..200 {
        let list = rng.list();
        let arguments = rng.arguments(&SIGNATURES[nth(name)], &list);
        assert_eq!(
            foreign.call(nth(name), &arguments),
            rust.call(nth(name), &arguments),
            "{foreign:?} {arguments:?}"
        );
    }
}

#[test]
fn foreign_syntax_is_accepted() {
    for (name, foreign, rust) in FOREIGN_BODIES {
        assert_same(name, &wrap_body(name, foreign), &wrap_body(name, rust));
    }
    for head in FOREIGN_FUNCTIONS {
        assert_same("is_majority", head, &wrap_body("is_majority", "count > servers"));
    }
}
