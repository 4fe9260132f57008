//! Checks which parts of a text count as function definitions.

use dsl::Argument::List;
use dsl::{Program, find_definitions};

use crate::signatures::{SIGNATURES, nth};

#[test]
fn comments_and_prose_are_not_definitions() {
    let code = "fn confirmed(log) { /* } */ log.synced_index // no } here\n}";
    for around in [
        "// fn confirmed(log) { 1 }",
        "# fn confirmed(log) { 1 }",
        "/*\nfn fits(previous, me) { true }\n*/",
        "\"\"\"\ndef fits(previous, me):\n    return True\n\"\"\"",
        "My function confirmed(log) returns the index. I'm sure that `fn confirmed(log)` is right.",
        "The function f(x) = x grows {",
        "I checked that is_majority(3, 5) = true.",
    ] {
        for line_end in ["\n", "\r\n", "\r"] {
            let text = [around, code, around].join("\n").replace('\n', line_end);
            let found = find_definitions(&text, &SIGNATURES);
            let found: Vec<&str> = found.iter().map(|definition| &text[definition.range.clone()]).collect();
            assert_eq!(found, [code.replace('\n', line_end)], "{text}");
        }
    }
}

#[test]
fn a_broken_definition_ends_at_the_next_one_and_reports_its_position() {
    let text = "Hello,\n  my answer: fn fits(previous, me) { tru\nfn comitted(copies) { 1 }";
    let error = |definition: &dsl::Definition| {
        definition.checked_source(text, &SIGNATURES).expect_err(text).to_string()
    };
    assert_eq!(
        find_definitions(text, &SIGNATURES).iter().map(error).collect::<Vec<_>>(),
        [
            "2:38: Unknown name `tru`. Available: previous, me.",
            "3:4: Unknown name `comitted`. Did you mean `committed`?"
        ]
    );
}

#[test]
fn a_function_with_a_foreign_head_is_found_and_gets_an_error() {
    for text in [
        "bool may_commit(const Entry& entry, const Me& me) { return entry.term == me.term; }",
        "bool Raft::is_majority(int count, int servers) const { return count > servers / 2; }",
        "boolean isMajority(@Positive int count, int servers) { return count > servers / 2; }",
        "public bool IsMajority(int count, int servers) => count > servers / 2;",
        "fun isMajority(count: Int, servers: Int): Boolean = count > servers / 2",
        "function is_majority(count, servers)\n  return count > servers / 2\nend",
    ] {
        let [definition] = &find_definitions(text, &SIGNATURES)[..] else { panic!("one function: {text}") };
        assert!(
            definition.signature.is_some() && definition.checked_source(text, &SIGNATURES).is_err(),
            "{text}"
        );
    }
}

#[test]
fn calls_and_variables_named_like_a_function_are_not_definitions() {
    for line in [
        "let is_majority = count >= servers / 2 + 1;",
        "fits = (me.term_there) >= 0",
        "let committed = (copies.len() - 1) / 2;",
        "if is_majority(votes, servers) { return true }",
    ] {
        let text = format!("fn committed(copies) {{\n  {line}\n  1\n}}");
        let found = find_definitions(&text, &SIGNATURES);
        assert!(found.len() == 1 && found[0].range == (0..text.len()), "{line}: {found:?}");
    }
}

#[test]
fn swapped_parameters_keep_their_meaning_under_the_standard_names() {
    for (text, body) in [
        ("fn is_majority(servers, count) {count > servers / 2}", "count > servers / 2"),
        ("fn is_majority(num_peers, votes) {votes > num_peers / 2}", "count > servers / 2"),
        ("fn is_majority(a, count) {a > count / 2}", "count > servers / 2"),
        ("fn may_buy(shop, customer, cost) {customer.money >= cost}", "customer.money >= price"),
    ] {
        let definition = &find_definitions(text, &SIGNATURES)[0];
        assert_eq!(definition.standard_body(text, &SIGNATURES[definition.signature.unwrap()]), body);
    }
}

/// Before files were normalized, such code could get into a link.
#[test]
fn a_lone_carriage_return_ends_a_comment_in_a_file_but_not_in_stored_code() {
    let text = "fn committed(copies) { // old\rreturn 1;\n2 }";
    let answer = |code: &str| Program::load(code, &SIGNATURES).unwrap().call(nth("committed"), &[List(&[])]);
    let from_file = find_definitions(text, &SIGNATURES)[0].checked_source(text, &SIGNATURES).unwrap().source;
    assert_eq!([answer(&from_file), answer(text)], [Some(1), Some(2)]);
}

#[test]
fn a_lambda_keeps_its_floor_division() {
    let text = "is_majority = lambda yes, n: yes > n // 2\nThanks";
    let [definition] = &find_definitions(text, &SIGNATURES)[..] else { panic!("one function") };
    assert_eq!(definition.standard_body(text, &SIGNATURES[0]), " count > servers // 2");
}

/// With quadratic time, each of these would take minutes.
#[test]
fn long_repetitive_texts_are_quick() {
    for piece in ["fn a(){}\n", "fn a({", "fn fits(a, ", "def fits():\n", "a/*", "'", "static ", "fits(a) b "]
    {
        let text = piece.repeat(50_000);
        assert!(find_definitions(&text, &SIGNATURES).len() <= 50_000);
    }
}
