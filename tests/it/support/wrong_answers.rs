//! The typical wrong answers to the homework's tasks.

use std::sync::LazyLock;

use driver::counterexample::verdict;
use model::rules::Rule;
use search::Shrunk;

/// The code of each answer, and the grader's counterexample. Several tests share these searches.
pub static GRADED: LazyLock<Vec<(&str, Option<Shrunk>)>> = LazyLock::new(|| {
    wrong_answers().map(|code| (code, verdict(Rule::written(code).into()).counterexample)).collect()
});

pub fn wrong_answers() -> impl Iterator<Item = &'static str> {
    let table = include_str!("../../../crates/dsl/tests/decisions.toml");
    table.split("[[function.wrong]]").skip(1).filter_map(|it| it.split("code = '").nth(1)?.split('\'').next())
}
