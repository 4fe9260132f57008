//! The editor's reference: the inputs of each decision function with their types, and examples of the
//! language's syntax.

use model::decisions::{Decision, ParameterType, Type};
use model::frame::Evaluation;

/// A parameter of a decision function, or one field of a parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Input {
    pub parameter: &'static str,
    pub field: Option<&'static str>,
    pub kind: Type,
}

impl Input {
    pub fn all(decision: Decision) -> Vec<Input> {
        let inputs = |&(parameter, shape): &(&'static str, ParameterType)| match shape {
            ParameterType::Value(kind) => vec![Input { parameter, field: None, kind }],
            ParameterType::Record(fields) => {
                fields.iter().map(|&(field, kind)| Input { parameter, field: Some(field), kind }).collect()
            }
        };
        decision.signature().parameters.iter().flat_map(inputs).collect()
    }

    /// The name in code, such as `me.term`.
    pub fn name(&self) -> String {
        self.field.map_or_else(|| self.parameter.to_string(), |field| format!("{}.{field}", self.parameter))
    }

    pub fn description_key(&self) -> String {
        format!("write.input.{}", self.name())
    }

    /// The value in this call. A list gets brackets, because with one item it would look like a number.
    pub fn value(&self, evaluation: &Evaluation) -> Option<String> {
        let name = self.name();
        let (_, value) = evaluation.arguments.iter().find(|(known, _)| *known == name)?;
        Some(if self.kind == Type::List { format!("[{value}]") } else { value.clone() })
    }
}

pub fn type_name(kind: Type) -> String {
    match kind {
        Type::Number => "number".to_string(),
        Type::Flag => "bool".to_string(),
        Type::List => "list".to_string(),
        Type::Word(words) => words.iter().map(|word| format!("\"{word}\"")).collect::<Vec<_>>().join(" | "),
    }
}

/// The function's name, parameters and return type, such as `confirmed(log) -> number`.
pub fn signature(decision: Decision) -> String {
    let signature = decision.signature();
    format!("{} -> {}", signature.header().trim_start_matches("fn "), type_name(signature.answer))
}

/// The rows of the syntax card: the text key of the label, and the examples.
pub const SYNTAX: [(&str, &[&str]); 7] = [
    ("write.syntax.arithmetic", &["a + b", "a - b", "a * b", "a / b", "a % b", "min(a, b)", "max(a, b)"]),
    ("write.syntax.comparison", &["a == b", "a != b", "a < b", "a <= b", "a > b", "a >= b"]),
    ("write.syntax.logic", &["a > 0 && b > 0", "a > 0 || b > 0", "!(a > b)"]),
    ("write.syntax.lists", &["list[0]", "list.len()", "list.contains(a)", "list.sorted()"]),
    ("write.syntax.variables", &["let half = a / 2;"]),
    ("write.syntax.branches", &["if a > b { a } else { b }"]),
    ("write.syntax.return", &["if a > b { return a; }"]),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests::words;
    use model::ids::ServerId;
    use model::rules::{Rule, WRITTEN};
    use model::time::Time;

    #[test]
    fn every_input_and_syntax_row_has_a_text() {
        let inputs = Decision::ALL.into_iter().flat_map(Input::all).map(|input| input.description_key());
        let words = words("en");
        for key in inputs.chain(SYNTAX.map(|(key, _)| key.to_string())) {
            assert!(words.get(&key).is_some(), "{key}");
        }
    }

    #[test]
    fn a_list_with_one_item_differs_from_a_number() {
        let arguments = ["request.number", "client.done", "client.last"];
        let evaluation = Evaluation {
            at: Time::ZERO,
            server: ServerId::new(0),
            decision: Decision::AlreadyDone,
            arguments: arguments.map(|name| (name.to_string(), "2".to_string())).into(),
            expressions: Vec::new(),
            logs: Vec::new(),
        };
        let values = Input::all(evaluation.decision).into_iter().filter_map(|input| input.value(&evaluation));
        assert_eq!(values.collect::<Vec<_>>(), ["2", "[2]", "2"]);
    }

    #[test]
    fn every_syntax_example_compiles() {
        for example in SYNTAX.iter().flat_map(|(_, examples)| *examples) {
            let statement =
                if example.contains(';') { example.to_string() } else { format!("let value = {example};") };
            let code = format!("fn committed(list) {{ let a = list[0]; let b = list[1]; {statement} a }}");
            Rule::read_from(WRITTEN, &code).unwrap_or_else(|why| panic!("{example}: {why}"));
        }
    }
}
