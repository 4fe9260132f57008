//! Checks that every right and wrong sample solution gives the same results in the interpreter as when
//! it is compiled as Rust.

use written::Program;

use crate::chance::Chance;
use crate::signatures::{SIGNATURES, nth};
use crate::twins::{Given, twins};

/// The name and source of each function in `right.txt` and `decisions.toml`.
pub fn codes() -> Vec<(String, String)> {
    let right = Program::read(include_str!("../right.txt"), &SIGNATURES).expect("a right program");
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
fn every_answer_computes_what_it_computes_in_rust() {
    let codes = codes();
    assert!(codes.len() > 40, "{}", codes.len());
    for (name, code) in codes {
        let program = Program::read(&code, &SIGNATURES).unwrap_or_else(|mistake| panic!("{code}\n{mistake}"));
        let body = format!("{{{}}}", program.body(nth(&name)).expect("a body"));
        let same = |twin: &str| without_space(twin) == without_space(&body);
        let twins = twins(&name);
        let (_, twin) =
            twins.iter().find(|(twin, _)| same(twin)).unwrap_or_else(|| panic!("no twin: {code}"));
        let mut chance = Chance(1);
        for _ in 0..1_000 {
            let list = chance.list();
            let given = chance.slots(&SIGNATURES[nth(&name)], &list);
            let parts = program.explain(nth(&name), &given).expect("the function");
            assert_eq!(parts.last().expect("an answer").value, twin(Given::new(&given)), "{code}\n{given:?}");
        }
    }
}
