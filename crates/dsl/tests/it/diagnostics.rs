//! Checks the message and position of diagnostics, and that applying a suggested fix yields code that
//! compiles.

use dsl::{Argument, Program};

use crate::signatures::{SIGNATURES, wrap_body};

/// Marks a case that has no suggested fix.
const NONE: &str = "";

/// Each case is a function name, an invalid body, the start of the expected message, and the body after
/// applying the fix.
const BODIES: &[(&str, &str, &str, &str)] = &[
    // Names
    (
        "is_majority",
        "count > servrs / 2",
        "Unknown name `servrs`. Did you mean `servers`?",
        "count > servers / 2",
    ),
    ("grants_vote", "me.last_trem > 3", "Unknown name `last_trem`. Did", "me.last_term > 3"),
    ("grants_vote", "me.voted == 0", "Unknown name `voted`. Did", "me.voted_for == 0"),
    ("grants_vote", "votedFor == 0", "Unknown name `votedFor`. Did", "me.voted_for == 0"),
    (
        "grants_vote",
        "me.last == 0",
        "Unknown name `last`. Available: voted_for, last_term, last_index.",
        NONE,
    ),
    ("grants_vote", "me.voted_for == candidate", "`candidate` is a record. Choose a field: id,", NONE),
    ("confirmed", "log.", "`log` is a record.", NONE),
    ("on_message", r#""jion""#, "Unknown name `jion`. Did", r#""join""#),
    ("on_message", "JOIN", "Unknown name `JOIN`. Did", r#""join""#),
    ("committed", "copies.sortd()[0]", "Unknown name `sortd`. Did", "copies.sorted()[0]"),
    ("committed", "mim(1, 2)", "Unknown name `mim`. Did", "min(1, 2)"),
    ("committed", "mix(1, 2)", "Unknown function `mix`. Available: min, max,", NONE),
    ("committed", "copies.find(1)", "Unknown function `find`", NONE),
    ("committed", "copies[mid]", "Unknown name `mid`. Available: copies.", NONE),
    ("committed", "Maths.min(1, 2)", "Unknown name `Maths`. Available: copies.", NONE),
    ("committed", "max(copies)", "Wrong number of arguments. Write `max(a, b)`.", NONE),
    ("committed", "min(1, 2, 3)", "Wrong number of arguments.", NONE),
    ("may_buy", "price < customer", "Unknown name `customer`. Did", "price < customer.money"),
    // Brackets
    ("committed", "min(copies[0], copies[1]", "This `(` is never closed.", "min(copies[0], copies[1])"),
    ("committed", "copies[0", "This `[` is never closed.", "copies[0]"),
    ("committed", "copies[(copies.len() - 1 / 2]", "This `(` is never closed.", NONE),
    ("committed", "copies.len() - 1) / 2", "This `)` has no opening bracket.", NONE),
    (
        "is_majority",
        "if (count > 1 { return true; } false",
        "This `(`",
        "if (count > 1) { return true; } false",
    ),
    ("is_majority", "count > 1)", "This `)` has no opening bracket.", "count > 1"),
    ("on_message", r#""join"#, r#"This `"` is never closed."#, r#""join""#),
    ("committed", "min(copies[0] copies[1])", "Expected `,` here.", "min(copies[0], copies[1])"),
    // Operators
    (
        "is_majority",
        "if count = 1 { true } else { false }",
        "`=` defines",
        "if count == 1 { true } else { false }",
    ),
    ("is_majority", "count = servers", "`=` defines a variable. To compare, write `==`", "count == servers"),
    ("is_majority", "count is not servers", "There is no `is not` operator.", "count != servers"),
    ("is_majority", "(count > 1 & servers > 1)", "There is no `&` operator.", "(count > 1 && servers > 1)"),
    ("is_majority", "count > 1 | servers > 1", "There is no `|` operator.", "count > 1 || servers > 1"),
    ("is_majority", "count == servers & 1", "There is no `&` operator. Use", NONE),
    // Statements
    ("is_majority", "let x = 0; if true { x = 1; } x > 0", "`x` cannot be changed here.", NONE),
    ("is_majority", "let x = 0; x += 1; x > 0", "`x` cannot be changed here.", NONE),
    ("is_majority", "if true { let x = 1; } x > 0", "`x` exists only inside its branch.", NONE),
    ("is_majority", "let x; x > 0", "`x` needs a value.", NONE),
    ("is_majority", "let x = 0; { let x = 1; } x > 0", "Expected a value here.", NONE),
    ("is_majority", "count > 1\nservers > 1", "This value is never used.", NONE),
    ("is_majority", "while count > 0 { }", "There are no loops, so `while`", NONE),
    ("is_majority", "switch (count) { }", "`switch` is not supported.", NONE),
    ("is_majority", "count servers", "Unexpected `servers`.", NONE),
    ("is_majority", "count >", "Expected a value here.", NONE),
    ("is_majority", "else { true }", "Unexpected `else`.", NONE),
    ("is_majority", "count > 1 @", "Unexpected `@`.", NONE),
    ("is_majority", "\nif count > 1:\nreturn true", "Expected an indented line", NONE),
    // Constructs of other languages
    ("grants_vote", "me.voted_for is None", "There is no null value. `voted_for` is 0", "me.voted_for == 0"),
    ("grants_vote", "me.voted_for !== null", "There is no null value. `voted_for` is 0", "me.voted_for != 0"),
    ("grants_vote", "me.voted_for.is_none()", "There is no null value. `voted_for` is 0", NONE),
    ("grants_vote", "me.last_term == nil", "There is no null value.", NONE),
    ("fits", "me.term_there == nil", "There is no null value. If there is no entry", "me.term_there == -1"),
    ("grants_vote", "me.voted_for in [0, candidate.id]", "There are no list literals.", NONE),
    ("grants_vote", "me.voted_for in (0, candidate.id)", "There are no list literals.", NONE),
    ("is_majority", "(count, 1) >= (servers, 2)", "There are no tuples.", NONE),
    ("committed", "copies.sorted()[::-1][2]", "Lists can only be sorted in ascending order", NONE),
    ("committed", "copies.sort((a, b) => b - a)[2]", "Lists can only be sorted", NONE),
    ("committed", "copies.sort(reverse=True); copies[2]", "Lists can only be sorted", NONE),
    ("committed", "copies[1:][0]", "There are no slices.", NONE),
    ("committed", "copies.sort(); copies[2]", "A list cannot", "let copies = copies.sorted(); copies[2]"),
    ("committed", "copies[copies.len() // 2]\n", "`//` begins a comment.", NONE),
    // Types
    ("is_majority", "!count", "Expected `true` or `false`, but this is a number.", NONE),
    ("is_majority", r#""yes""#, "Expected `true` or `false` here.", NONE),
    ("committed", "copies", "Expected a number here.", NONE),
    ("committed", "copies[0].len()", "Expected a list here.", NONE),
    ("on_message", "true", "Expected one of these words in quotation marks: obey, join, refuse.", NONE),
    ("is_majority", "if count > 1 { return true; }", "The function can end without a result.", NONE),
    ("is_majority", "", "The function can end without a result.", NONE),
    ("is_majority", "return", "Expected a value here.", NONE),
    // Numbers and non-ASCII characters
    ("is_majority", "count > servers * 0.5", "There are no fractions", NONE),
    ("is_majority", "count > 99999999999999999999", "This number is too large.", NONE),
    ("is_majority", "ㄱㄷ셔구 count", "Unexpected `ㄱㄷ셔구`. Outside comments", NONE),
];

/// Cases with complete sources: the invalid source, the start of the expected message, and the source
/// after applying the fix.
const SOURCES: &[(&str, &str, &str)] = &[
    ("fn confirmed() { 1 }", "Wrong number of parameters. Write `(log)`", "fn confirmed(log) { 1 }"),
    ("fn confirmed(log { 1 }", "This `(` is never closed.", "fn confirmed(log) { 1 }"),
    ("fn confirmed(log) { 1", "This `{` is never closed.", "fn confirmed(log) { 1}"),
    ("fn confirmed(log) { 1 }}", "This `}` has no opening bracket.", "fn confirmed(log) { 1 }"),
    ("fn confirmed(log) { return 1; } 2 }", "The function ends here", NONE),
    ("fn follower_commit(me, n) { me.same_upto }", "`leader_commit` comes first.", NONE),
    ("fn confirmed(log) 1 }", "Expected `{` here.", "fn confirmed(log) { 1 }"),
    ("const NOBODY = 0; fn confirmed(log) { 1 }", "`const` is outside any function.", NONE),
    ("fn confirm(log) { 1 }", "Unknown name `confirm`. Did you mean `confirmed`?", "fn confirmed(log) { 1 }"),
    ("fn confirmed(log) { 1 } fn confirmed(log) { 2 }", "`confirmed` is defined twice.", NONE),
    ("// nothing yet", "There is no function here.", NONE),
];

/// Each case is a source with a lint, the start of the message, and the result for the arguments 3, 5, 7 and
/// so on.
const LINTS: &[(&str, &str, i64)] = &[
    ("fn is_majority(a, b) { a > b // 2\n}", "`//` begins", 0),
    ("fn confirmed(log) { let two = 2; 8 //two + 1 # half\n}", "`//` begins", 8),
    (
        "fn grants_vote(c, me) { me.voted_for != -1 }",
        "`voted_for` is never -1. It is 0 if the server has not voted.",
        1,
    ),
    ("fn grants_vote(c, me) { me.voted_for < 0 }", "`voted_for` is never -1.", 0),
    ("fn confirmed(log) { let a = 1; if true { let a = 2; } a }", "This `a` is never used", 1),
    ("fn confirmed(log) { var a = 1; if (false) var a = 2; a }", "This `a` is never used", 0),
    ("fn committed(all) { all.sorted()[-(all.len() / 2 + 1)] }", "A list has no index below 0.", 0),
    ("fn committed(all) { all[all.len() / 2 - all.len()] }", "A list has no index below 0.", 0),
    ("fn is_majority(servers, count) { count > servers }", "`count` comes first.", 1),
    ("fn is_majority(a, b) { a as f64 > b / 2 }", "There are no fractions", 1),
    ("fn is_majority(a, b) { a > Math.ceil(b / 2 + 1) }", "There are no fractions", 0),
];

#[test]
fn each_error_has_the_expected_message_and_fix() {
    let bodies = BODIES.iter().map(|(name, body, message, fixed)| {
        (wrap_body(name, body), *message, (*fixed != NONE).then(|| wrap_body(name, fixed)))
    });
    let sources = SOURCES.iter().copied().map(|(source, message, fixed)| {
        (source.to_string(), message, (fixed != NONE).then(|| fixed.to_string()))
    });
    let mut wrong = String::new();
    for (source, message, expected_fix) in bodies.chain(sources) {
        let diagnostic = Program::compile(&source, &SIGNATURES).expect_err(&source);
        let fixed = diagnostic.fix.as_ref().map(|fix| fix.apply(&source));
        let compiles = fixed.iter().all(|fixed| Program::compile(fixed, &SIGNATURES).is_ok());
        if !diagnostic.message().starts_with(message) || fixed != expected_fix || !compiles {
            wrong += &format!("{source}\n  {diagnostic}\n  {fixed:?}\n");
        }
    }
    assert!(wrong.is_empty(), "\n{wrong}");
}

#[test]
fn code_with_a_lint_runs_as_written_and_gets_no_fix() {
    for (source, message, result) in LINTS {
        let lint = Program::check(source, &SIGNATURES).expect(source).expect(source);
        assert!(lint.message().starts_with(message) && lint.fix.is_none(), "{source}: {lint}");
        let program = Program::compile(source, &SIGNATURES).expect(source);
        let arguments = [3, 5, 7, 9, 11, 13].map(Argument::Number);
        assert_eq!(
            (0..SIGNATURES.len()).find_map(|nth| program.call(nth, &arguments)),
            Some(*result),
            "{source}"
        );
    }
}

#[test]
fn stored_code_may_have_no_function() {
    assert_eq!(Program::load("// nothing yet", &SIGNATURES).expect("a program").call(0, &[]), None);
}

#[test]
fn a_method_with_typed_parameters_divides_integers() {
    let has_lint = |parameters| {
        let source = format!("isMajority({parameters}) {{ return count >= servers / 2 + 1; }}");
        Program::check(&source, &SIGNATURES).expect(&source).is_some()
    };
    assert_eq!(["int count, int servers", "count: number, servers: number"].map(has_lint), [false, true]);
}

#[test]
fn a_variable_may_be_named_like_a_capitalized_keyword() {
    for name in
        ["If", "Else", "Elif", "Return", "Let", "Const", "Var", "Fn", "Def", "Func", "Function", "Pub"]
    {
        let variable =
            format!("fn is_majority(count, servers) {{\nlet {name} = count * 2;\n{name} > servers\n}}");
        let parameter = format!("fn is_majority({name}, servers) {{\n{name} * 2 > servers\n}}");
        for source in [variable, parameter] {
            let program = Program::load(&source, &SIGNATURES).expect(&source);
            let answers = [2, 3].map(|count| {
                (0..SIGNATURES.len()).find_map(|nth| program.call(nth, &[count, 5].map(Argument::Number)))
            });
            assert_eq!(answers, [Some(0), Some(1)], "{source}");
        }
    }
}

#[test]
fn the_terminal_format_shows_the_source_line_and_the_fix() {
    let source =
        &dsl::normalize_line_breaks("// old Mac\rfn committed(copies) {\r\t/* 정렬 \u{1b} */ copeis[0]\r}");
    let expected = "\
error: Unknown name `copeis`. Did you mean `copies`?
 --> my.txt:3:13
  |
3 |     /* 정렬 \u{fffd} */ copeis[0]
  |                  ^^^^^^
  = help: /* 정렬 \u{fffd} */ copies[0]";
    assert_eq!(
        Program::compile(source, &SIGNATURES).expect_err("a typo").render("error", "my.txt", source),
        expected
    );
}

#[test]
fn a_diagnostic_has_a_line_and_column() {
    let diagnostic =
        Program::compile("fn committed(목록) {\n  // 정렬\n  copeis[0]\n}", &SIGNATURES).expect_err("a typo");
    assert_eq!((diagnostic.line, diagnostic.column), (1, 14));
    let source = "fn committed(copies) {\r\n  /* 정렬 */ copeis[0]\r\n}";
    let diagnostic = Program::compile(source, &SIGNATURES).expect_err("a typo");
    assert_eq!((diagnostic.line, diagnostic.column, &source[diagnostic.range.to_range()]), (2, 12, "copeis"));
}

#[test]
fn interning_invalid_source_does_not_hide_its_error() {
    let text = "fn is_majority(count, servers) { coumt > 1 }";
    let interned = Program::intern(text, &SIGNATURES);
    assert_eq!(interned.call(0, &[]), None);
    assert!(Program::compile(text, &SIGNATURES).is_err());
}

#[test]
fn halving_the_servers_is_recognized_even_if_a_remark_follows() {
    let has_lint = |body| {
        let source = format!("fn is_majority(count, servers) {{ {body}\n}}");
        Program::check(&source, &SIGNATURES).expect(&source).is_some()
    };
    assert!(has_lint("count > servers // 2 (rounded down)"));
    assert!(!has_lint("count * 2 > servers // 2 of 3 are enough"));
}
