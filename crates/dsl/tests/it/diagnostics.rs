//! Checks the message and position of diagnostics, and that applying a suggested fix yields code that
//! compiles.

use dsl::Program;

use crate::signatures::{SIGNATURES, wrap_body};

/// Marks a case that has no suggested fix.
const NONE: &str = "";

/// Each case is a function name, an invalid body, the expected message, and the body after applying the
/// fix.
const BODIES: &[(&str, &str, &str, &str)] = &[
    // Names
    ("is_majority", "count > servrs / 2", "servrs? You mean servers?", "count > servers / 2"),
    ("grants_vote", "candidate.lastTerm > 3", "lastTerm? You mean last_term?", "candidate.last_term > 3"),
    ("grants_vote", "candidate.last_trem > 3", "last_trem? You mean last_term?", "candidate.last_term > 3"),
    ("grants_vote", "me.voted == 0", "voted? You mean voted_for?", "me.voted_for == 0"),
    ("grants_vote", "voted_for == 0", "voted_for? You mean me.voted_for?", "me.voted_for == 0"),
    ("grants_vote", "me.money == 0", "money? I only know voted_for, last_term, last_index.", NONE),
    ("grants_vote", "me.voted_for == candidate", "candidate’s what? I know id, last_term, last_index.", NONE),
    ("confirmed", "log.", "log’s what? I know last_index, synced_index.", NONE),
    ("on_message", r#""jion""#, r#"jion? You mean "join"?"#, r#""join""#),
    ("on_message", "join", r#"join? You mean "join"?"#, r#""join""#),
    ("committed", "copies.sortd()[0]", "sortd? You mean sorted?", "copies.sorted()[0]"),
    ("committed", "mim(1, 2)", "mim? You mean min?", "min(1, 2)"),
    ("may_buy", "price < customer", "customer? You mean customer.money?", "price < customer.money"),
    // Brackets
    ("committed", "min(copies[0], copies[1]", "This ( never closes. Here: )", "min(copies[0], copies[1])"),
    ("committed", "copies[0", "This [ never closes. Here: ]", "copies[0]"),
    (
        "is_majority",
        "if (count > 1 { return true; } false",
        "This ( never closes. Here: )",
        "if (count > 1) { return true; } false",
    ),
    (
        "is_majority",
        "if count > 1) { return true; } false",
        "One ) too many. Take it out",
        "if count > 1 { return true; } false",
    ),
    ("is_majority", "count > 1)", "One ) too many. Take it out", "count > 1"),
    ("on_message", r#""join"#, r#"This " never closes. Here: ""#, r#""join""#),
    ("committed", "min copies[0], copies[1])", "Missing here: (", "min( copies[0], copies[1])"),
    ("committed", "min(copies[0] copies[1])", "Missing here: ,", "min(copies[0], copies[1])"),
    // Comparisons
    (
        "is_majority",
        "if count = servers { true } else { false }",
        "= gives a name. To compare: ==",
        "if count == servers { true } else { false }",
    ),
    ("is_majority", "count = servers", "= gives a name. To compare: ==", "count == servers"),
    (
        "is_majority",
        "1 < count < servers",
        "One question at a time: && count",
        "1 < count && count < servers",
    ),
    ("is_majority", "(count > 1 & servers > 1)", "&? You mean &&?", "(count > 1 && servers > 1)"),
    ("is_majority", "count > 1 | servers > 1", "|? You mean ||?", "count > 1 || servers > 1"),
    // Statements
    (
        "is_majority",
        "half = servers / 2; count > half",
        "half is new? Then say let",
        "let half = servers / 2; count > half",
    ),
    ("is_majority", "let x = 0; x = 1; x > 0", "x stays what it is. Give the new value a new name.", NONE),
    ("is_majority", "let x = 0; x += 1; x > 0", "x stays what it is. Give the new value a new name.", NONE),
    ("is_majority", "let x 0; x > 0", "Missing here: =", "let x = 0; x > 0"),
    (
        "is_majority",
        "count > 1; servers > 1",
        "Nobody hears this. You mean return?",
        "return count > 1; servers > 1",
    ),
    ("is_majority", "while count > 0 { }", "while? I think everything through just once.", NONE),
    ("is_majority", "for (;;) { }", "for? I think everything through just once.", NONE),
    ("is_majority", "count servers", "Something is missing here.", NONE),
    ("is_majority", "count >", "Something is missing here.", NONE),
    ("is_majority", "else { true }", "else? Not here.", NONE),
    ("is_majority", "count > 1 : 2", ":? Not here.", NONE),
    ("is_majority", "if count > 1: return true", ":? Not here.", NONE),
    ("is_majority", "count > 1 @", "@? Not here.", NONE),
    // Types
    ("is_majority", "count", "Yes or no? This is a number.", NONE),
    ("is_majority", "!count", "Yes or no? This is a number.", NONE),
    ("is_majority", r#""yes""#, "Yes or no? This is neither.", NONE),
    ("committed", "copies[0] > 1", "How many? This is no number.", NONE),
    ("committed", "copies", "How many? This is no number.", NONE),
    ("committed", "copies[0].len()", "This is no list.", NONE),
    ("on_message", "message.term > me.term", "obey, join, refuse? This is none of them.", NONE),
    ("is_majority", "if count > 1 { return true; }", "And then? I have no answer yet.", NONE),
    ("is_majority", "", "And then? I have no answer yet.", NONE),
    ("is_majority", "return", "Something is missing here.", NONE),
    // Numbers and non-ASCII characters
    ("is_majority", "count > servers * 0.5", "I only count in whole numbers.", NONE),
    ("is_majority", "count > 99999999999999999999", "I can’t count that far.", NONE),
    ("is_majority", "ㄱㄷ셔구 count", "ㄱㄷ셔구? I only read English letters.", NONE),
];

/// Cases with complete sources: the invalid source, the expected message, and the source after applying
/// the fix.
const SOURCES: &[(&str, &str, &str)] = &[
    ("fn is_majority(count servers) { true }", "Missing here: ,", "fn is_majority(count, servers) { true }"),
    (
        "fn is_majority(count) { true }",
        "This is what I know: (count, servers)",
        "fn is_majority(count, servers) { true }",
    ),
    (
        "fn is_majority(count, servers { true }",
        "This ( never closes. Here: )",
        "fn is_majority(count, servers) { true }",
    ),
    (
        "fn is_majority(count, servers) { true",
        "This { never closes. Here: }",
        "fn is_majority(count, servers) { true}",
    ),
    (
        "fn is_majority(count, servers) { true }}",
        "One } too many. Take it out",
        "fn is_majority(count, servers) { true }",
    ),
    (
        "fn is_majority(count, servers) { let a = 1; return a > 1; } count > 1 }",
        "One } too many. Take it out",
        "fn is_majority(count, servers) { let a = 1; return a > 1;  count > 1 }",
    ),
    ("fn is_majority(count, servers) true }", "Missing here: {", "fn is_majority(count, servers) { true }"),
    ("is_majority(count, servers) { true }", "Missing here: fn", "fn is_majority(count, servers) { true }"),
    (
        "fn isMajority(count, servers) { true }",
        "isMajority? You mean is_majority?",
        "fn is_majority(count, servers) { true }",
    ),
    ("fn confirmed(log) { 1 } fn confirmed(log) { 2 }", "confirmed is here twice. Which one counts?", NONE),
];

/// Compiles the source, and returns the error message and the source with the suggested fix applied.
fn diagnosis(source: &str) -> (String, String) {
    let Err(diagnostic) = Program::compile(source, &SIGNATURES) else { return Default::default() };
    let message = diagnostic.to_string().split_once(": ").map(|(_, message)| message.to_string());
    (message.unwrap_or_default(), diagnostic.fix.map(|fix| fix.apply(source)).unwrap_or_default())
}

#[test]
fn each_error_has_the_expected_message_and_fix() {
    let bodies = BODIES.iter().map(|(name, body, expected_message, fixed)| {
        let fixed = if *fixed == NONE { NONE.to_string() } else { wrap_body(name, fixed) };
        (wrap_body(name, body), *expected_message, fixed)
    });
    let texts = SOURCES
        .iter()
        .map(|(text, expected_message, fixed)| (text.to_string(), *expected_message, fixed.to_string()));
    let mut wrong = String::new();
    for (source, expected_message, fixed) in bodies.chain(texts) {
        let diagnosis = diagnosis(&source);
        if diagnosis != (expected_message.to_string(), fixed.clone()) {
            wrong += &format!("{source}\n  {}\n  {}\n", diagnosis.0, diagnosis.1);
        }
        if let Err(diagnostic) = Program::compile(&fixed, &SIGNATURES) {
            wrong += &format!("{fixed}\n  {diagnostic}\n");
        }
    }
    assert!(wrong.is_empty(), "\n{wrong}");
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
