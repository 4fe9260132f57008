//! Fuzz tests: no input may make the compiler or the interpreter panic, suggested fixes must not loop,
//! and the size limits must hold.

use dsl::{Argument, DEPTH_MAX, LIST_MAX, Program, SOURCE_MAX, STEPS_MAX, find_definitions};

use crate::decisions::sample_solutions;
use crate::rng::Rng;
use crate::signatures::{SIGNATURES, nth, wrap_body};

/// Separated by spaces.
const FRAGMENTS: &str = "fn def lambda func function let const int if else elif return true not in is None while switch class import \
    self count servers copies me voted_for is_majority Math min sort sorted ceil len x 0 1 2 9999999999999999999999 \"join\" ' “ \
    \"\"\" ( ) { } [ ] , ; . ... : :: := ? < > = == => + - * / % ! & || -> \n \r \n\t :\n\t\t \t // /* */ # \u{feff} ＝ ； ／ 과 🙂 \
    @ \\ \0 _ 0.5";

/// Applies suggested fixes until the source compiles, and then calls its functions. Returns false if it
/// reaches an error without a fix.
fn compiles_after_fixes(mut source: String, rng: &mut Rng) -> bool {
    for definition in find_definitions(&source, &SIGNATURES) {
        definition.standard_body(&source, &SIGNATURES[definition.signature.unwrap_or(0)]);
        if let Err(diagnostic) = definition.checked_source(&source, &SIGNATURES) {
            assert!(!diagnostic.render("", "", &source).contains(|c: char| c.is_control() && c != '\n'));
        }
    }
    let mut already_fixed = Vec::new();
    loop {
        let diagnostic = match Program::compile(&source, &SIGNATURES) {
            Ok(program) => {
                call_all_functions(program, rng);
                return true;
            }
            Err(diagnostic) => diagnostic,
        };
        assert!(source.get(diagnostic.range.to_range()).is_some(), "{source:?} {diagnostic:?}");
        assert!(!diagnostic.to_string().ends_with(": "), "{diagnostic:?} has no text");
        let Some(fix) = diagnostic.fix else { return false };
        source = fix.apply(&source);
        assert!(already_fixed.len() < 100 && !already_fixed.contains(&source), "the fixes loop: {source:?}");
        already_fixed.push(source.clone());
    }
}

fn call_all_functions(program: Program, rng: &mut Rng) {
    let extremes = [i64::MIN, -1, 0, 1, 2, i64::MAX];
    for nth in 0..SIGNATURES.len() {
        let arguments: Vec<Argument> = (0..8)
            .map(|_| match rng.below(4) {
                0 => Argument::List(&extremes[..rng.below(7)]),
                _ => Argument::Number(extremes[rng.below(6)]),
            })
            .collect();
        assert_eq!(program.call(nth, &arguments).is_some(), program.explain(nth, &arguments).is_some());
    }
}

/// A fifth of `many`, or all of them if `ALL` is set, as by `cargo xtask test --all`.
fn sample_size(many: usize) -> usize {
    if std::env::var_os("ALL").is_some() { many } else { many / 5 }
}

#[test]
fn random_sources_do_not_panic() {
    let (mut rng, fragments) = (Rng(3), FRAGMENTS.split(' ').collect::<Vec<_>>());
    for _ in 0..sample_size(20_000) {
        let soup: Vec<&str> = (0..rng.below(30)).map(|_| rng.choose(&fragments)).collect();
        compiles_after_fixes(wrap_body("is_majority", &soup.join(" ")), &mut rng);
        compiles_after_fixes(soup.concat(), &mut rng);
    }
}

/// Many edits mangle a name beyond recognition, so only some of the edited sources can be fixed.
#[test]
fn random_edits_do_not_panic_and_are_often_fixed() {
    let (mut rng, fragments, mut right) = (Rng(4), FRAGMENTS.split(' ').collect::<Vec<_>>(), 0);
    let variants = include_str!("../variants.txt").split("\n--- ").skip(1);
    let variants = variants.filter_map(|variant| Some(variant.split_once('\n')?.1.to_string()));
    let codes: Vec<String> = sample_solutions().into_iter().map(|(_, code)| code).chain(variants).collect();
    let edits = sample_size(40_000);
    for _ in 0..edits {
        let code = &codes[rng.below(codes.len())];
        let (begin, end) = (rng.below(code.len()), rng.below(code.len()));
        let mut edited = code.clone();
        match rng.below(4) {
            0 => drop(edited.remove(begin)),
            1 => edited.insert_str(begin, rng.choose(&fragments)),
            2 => edited.insert_str(begin, &code[end..(end + 5).min(code.len())]),
            _ => edited.replace_range(begin..(begin + 3).min(code.len()), ""),
        }
        right += usize::from(compiles_after_fixes(edited, &mut rng));
    }
    assert!(right > edits / 4, "{right} of {edits}");
}

#[test]
fn limits_hold() {
    let read = |text: &str| Program::compile(text, &SIGNATURES).map_err(|diagnostic| diagnostic.key);
    let too_deep = Err("written.too-deep");
    assert_eq!(read(&"과".repeat(SOURCE_MAX)), Err("written.too-long"));
    for (open, close) in [
        ("(", ")"),
        ("!", ""),
        ("- ", ""),
        ("min(1, ", ")"),
        ("true ? ", ": 1"),
        ("if true {", "}"),
        ("1 if true else ", ""),
        ("(int) ", ""),
    ] {
        let deep = |count: usize| {
            read(&wrap_body("is_majority", &[&open.repeat(count), "1", &close.repeat(count)].concat()))
        };
        assert_eq!(deep(SOURCE_MAX / 16), too_deep, "{open}");
        assert_ne!(deep(DEPTH_MAX as usize / 2), too_deep, "{open}");
    }
    let sum = |count: usize| wrap_body("committed", &["0", &" + 1".repeat(count)].concat());
    assert_eq!(read(&sum(STEPS_MAX)), Err("written.too-complex"));
    let program = read(&sum(STEPS_MAX / 2 - 1)).expect("just short enough");
    assert_eq!(program.call(nth("committed"), &[]), Some(STEPS_MAX as i64 / 2 - 1));
    let (long, program) =
        (vec![1; 2 * LIST_MAX], read(&wrap_body("committed", "copies.len()")).expect("right"));
    assert_eq!(program.call(nth("committed"), &[Argument::List(&long)]), Some(LIST_MAX as i64));
}
