//! Checks that every right and wrong sample solution gives the same results in the interpreter as when
//! it is compiled as Rust.

use dsl::Program;

use crate::rng::Rng;
use crate::rust_reference::{Arguments, twins};
use crate::signatures::{SIGNATURES, nth};

/// The name and source of each function in `right.txt` and `decisions.toml`.
pub(crate) fn sample_solutions() -> Vec<(String, String)> {
    let right = Program::compile(include_str!("../right.txt"), &SIGNATURES).expect("a right program");
    let right = SIGNATURES.iter().enumerate().map(|(nth, signature)| {
        (signature.name.to_string(), right.source(nth).expect(signature.name).to_string())
    });
    let table: toml::Table = include_str!("../decisions.toml").parse().expect("it is TOML");
    let text = |table: &toml::Value, key: &str| table[key].as_str().expect(key).to_string();
    let functions = table["function"].as_array().expect("functions");
    let wrong = functions.iter().flat_map(|function| {
        let wrong = function["wrong"].as_array().expect("wrong answers");
        wrong.iter().map(|wrong| (text(function, "name"), text(wrong, "code")))
    });
    right.chain(wrong).collect()
}

fn without_space(text: &str) -> String {
    text.split_whitespace().collect()
}

#[test]
fn every_sample_solution_matches_its_rust_version() {
    let sample_solutions = sample_solutions();
    assert!(sample_solutions.len() > 40, "{}", sample_solutions.len());
    for (name, code) in sample_solutions {
        let program =
            Program::compile(&code, &SIGNATURES).unwrap_or_else(|diagnostic| panic!("{code}\n{diagnostic}"));
        let body = format!("{{{}}}", program.body(nth(&name)).expect("a body"));
        let same = |reference: &str| without_space(reference) == without_space(&body);
        let twins = twins(&name);
        let (_, reference) =
            twins.iter().find(|(reference, _)| same(reference)).unwrap_or_else(|| panic!("no twin: {code}"));
        let mut rng = Rng(1);
        for _ in 0..1_000 {
            let list = rng.list();
            let arguments = rng.arguments(&SIGNATURES[nth(&name)], &list);
            let parts = program.explain(nth(&name), &arguments).expect("the function");
            assert_eq!(
                parts.last().expect("an answer").value,
                reference(Arguments::new(&arguments)),
                "{code}\n{arguments:?}"
            );
        }
    }
}
