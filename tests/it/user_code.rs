//! Tests user code on simulated clusters. No code
//! may cause a panic, and the hunt must find typical bugs and blame the right call.

use driver::Driver;
use driver::counterexample;
use driver::script::{self, Script};
use dsl::{ParameterType, Program, Signature, Type};
use model::decisions::SIGNATURES;
use model::rules::{Rule, Rules};
use model::wire::{FromWorker, Start, ToWorker};
use scene::editor::tasks::{TASKS, Task};
use search::{Progress, Rng, Shrunk, parallel_for_each};
use simulation::share::{self, SharedRun};
use simulation::sim::ENGINE;
use tests::{World, sample_size};

fn user_code(text: &str) -> Rules {
    Rule::read_from("written", text).unwrap().into()
}

/// Generates a function that returns an extreme value, or one that depends on its input.
fn any_answer(signature: &Signature, rng: &mut Rng) -> String {
    let (name, shape) = signature.parameters[0];
    let number = match shape {
        ParameterType::Value(Type::List) => format!("{name}.len()"),
        ParameterType::Value(_) => name.to_string(),
        ParameterType::Record(fields) => format!("{name}.{}", fields[0].0),
    };
    let answers = match signature.answer {
        Type::Flag => vec!["true".into(), "false".into(), format!("{number} % 2 == 0")],
        Type::Number | Type::List => {
            vec![
                "0".into(),
                "-1".into(),
                i64::MAX.to_string(),
                (-i64::MAX).to_string(),
                format!("{number} * 3 - 7"),
            ]
        }
        Type::Word(words) => words
            .iter()
            .map(|word| format!("{word:?}"))
            .chain([format!("if {number} % 2 == 0 {{ {:?} }} else {{ {:?} }}", words[0], words[1])])
            .collect(),
    };
    format!("{} {{ {} }}\n", signature.header(), answers[rng.below(answers.len() as u64) as usize])
}

#[test]
fn whatever_the_code_answers_no_assertion_fails() {
    parallel_for_each(0..100, |seed| {
        let mut rng = Rng::new(seed, 9);
        let all = SIGNATURES.iter().filter_map(|signature| {
            let answer = any_answer(signature, &mut rng);
            (rng.below(3) == 0).then_some(answer)
        });
        let code: String = all.collect();
        let run = std::panic::catch_unwind(|| search::run(seed, 400, user_code(&code)));
        assert!(run.is_ok(), "seed {seed} with {code}");
    });
}

const HALF: &str = "// Half is enough.\n\nfn is_majority(count, servers) {\n    count >= servers / 2\n}";

#[test]
fn links_files_and_scripts_contain_the_code_of_a_run() {
    let start = Start { rules: user_code(HALF).non_default(), ..Start::home(1) };
    let mut world = World::start(start.clone());
    assert_ne!(world.hash(), World::start(Start::home(1)).hash(), "the state depends on the code");
    let shared = SharedRun { engine: ENGINE, start };
    assert_eq!(share::decode(&share::encode(&shared).expect("a short run")), Ok(shared.clone()));
    let text = script::write(&shared);
    assert!(text.contains("\nwritten\n    // Half is enough.\n\n    fn is_majority"), "{text}");
    assert_eq!(Script::read(&text).expect("it was just written").run().rules, shared.start.rules);
    // An action and its undo leave the code unchanged.
    let before = world.hash();
    world.buy();
    assert_eq!(world.ask(ToWorker::Undo).hash, before);
}

#[test]
fn a_code_error_in_a_script_reports_its_position() {
    let text = "world seed=7\n\nwritten\n    fn is_majority(count, servers) {\n        cuont > 1\n    }\n";
    let refused = Driver::new().receive(ToWorker::open_file(text.to_string()));
    assert_eq!(
        refused,
        FromWorker::FileError("line 5:9: Unknown name `cuont`. Did you mean `count`?".to_string())
    );
}

/// In this code, `// 2` is a comment. Earlier releases accepted it, so stored runs may contain it.
#[test]
fn code_with_a_lint_runs_and_its_links_and_scripts_open() {
    let code = "fn is_majority(count, servers) {\n    count > servers // 2\n}";
    let reply = Driver::new().receive(ToWorker::RunUserCode { code: code.to_string(), counterexample: None });
    assert!(matches!(reply, FromWorker::UserCodeApplied { lint: Some(_), .. }));
    let shared =
        SharedRun { engine: ENGINE, start: Start { rules: vec![Rule::written(code)], ..Start::home(1) } };
    assert_eq!(share::decode(&share::encode(&shared).expect("a short run")), Ok(shared.clone()));
    assert_eq!(Script::read(&script::write(&shared)).expect("a script").run().rules, shared.start.rules);
}

/// The other functions in `variants.txt` are compared with the reference in `crates/dsl`.
#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn election_timeouts_that_meet_the_requirement_pass() {
    let variants = include_str!("../../crates/dsl/tests/variants.txt").split("\n--- ").skip(1);
    let sources = variants.filter_map(|variant| Some(variant.split_once('\n')?.1));
    let sources = sources.filter(|source| Program::check(source, &SIGNATURES) == Ok(None));
    let programs = sources.filter_map(|source| Program::compile(source, &SIGNATURES).ok());
    let all = programs.map(|program| Rules::from(Rule::Written(Some(program))));
    let timeouts: Vec<Rules> = all.filter(counterexample::needs_only_verdict_runs).collect();
    assert_eq!(timeouts.len(), 6);
    parallel_for_each(0..sample_size(2, timeouts.len() as u32), |nth| {
        let rules = timeouts[nth as usize];
        assert_eq!(
            counterexample::verdict(rules),
            counterexample::Judgment { counterexample: None, abandoned_runs: 0 }
        );
        for run in (0..20).map(|seed| search::run(seed, 2_000, rules)) {
            assert_eq!(
                (run.broken, run.stuck),
                (Vec::new(), None),
                "{:?}, seed {}",
                rules.written,
                run.plan.seed
            );
        }
    });
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_liveness_verdict_says_what_was_slower_and_why() {
    let timeout = |body| format!("fn election_timeout(shortest, random) {{ {body} }}");
    for (code, expected) in [
        (timeout("shortest / 6 + random / 10"), &["waits", "timeout-short"][..]),
        (timeout("shortest + random / 100"), &["timeout-even"]),
        (timeout("100 * shortest + random"), &["timeout-long"]),
        (r#"fn on_request(queue) { "busy" }"#.to_string(), &["waits", "answer"]),
    ] {
        let reasons = counterexample::explain(&found(&code));
        let keys: Vec<&str> =
            reasons.iter().map(|reason| reason.key.trim_start_matches("written.why.")).collect();
        assert_eq!(keys, expected, "{code}");
    }
}

/// The hunt finds the violation from the code alone, without a hint about the bug.
#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_search_finds_bugs_in_user_code() {
    for (code, promise) in [
        (HALF, "done-is-kept"),
        // A known counterexample shows this bug before the search finds it.
        ("fn may_commit(entry, me) { true }", "done-is-kept"),
        ("fn grants_vote(candidate, me) { candidate.last_index >= me.last_index }", "done-is-kept"),
        ("fn fits(previous, me) { me.term_there == previous.term || me.term_there == -1 }", "done-is-kept"),
        ("fn is_majority(count, servers) { count >= (servers + 1) / 2 }", "one-leader-per-generation"),
        // These two need a stock of one sword and a full queue, respectively.
        ("fn may_buy(customer, price, shop) { customer.money >= price }", "money-and-goods"),
        (
            r#"fn on_request(queue) { if queue.waiting < queue.limit { "wait" } else { "done" } }"#,
            "done-is-kept",
        ),
    ] {
        assert_eq!(found(code).promise.to_string(), promise, "{code}");
    }
}

/// Returns the counterexample for this code. It must be found before the page would give up.
fn found(code: &str) -> Shrunk {
    let mut hunt =
        counterexample::hunt(&Start { seed: 1, rules: user_code(code).non_default(), ..Start::default() });
    loop {
        match hunt.step() {
            Progress::Done(found) => return found,
            _ => assert!(hunt.runs() < 3_000, "{code}"),
        }
    }
}

/// In figure 8, most of A's calls commit nothing or its own entry. Only one commits an old entry, and
/// that call must be blamed.
#[test]
fn blame_falls_on_the_call_that_makes_the_violation_inevitable() {
    for (code, server, answer, right) in [
        ("fn may_commit(entry, me) { entry.index > 0 }", "A", "true", "false"),
        ("fn grants_vote(candidate, me) { candidate.last_index >= me.last_index }", "D", "true", "false"),
    ] {
        let blamed = counterexample::blame(&found(code)).expect("a wrong answer");
        assert_eq!(
            (
                blamed.evaluation.server.to_string(),
                blamed.evaluation.return_value().to_string(),
                blamed.correct_answer
            ),
            (server.into(), answer.into(), right.into())
        );
    }
}

/// Otherwise a task would be impossible to fail or to solve.
#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn in_each_task_only_the_right_snippet_passes() {
    let snippets: Vec<(&Task, &str)> =
        TASKS.iter().flat_map(|task| task.snippets.iter().map(move |snippet| (task, *snippet))).collect();
    parallel_for_each(0..snippets.len() as u32, |nth| {
        let (task, snippet) = snippets[nth as usize];
        let body = task.body_with(snippet);
        let rules = user_code(&task.function(&body)).non_default();
        let mut hunt = counterexample::hunt(&Start { seed: task.seed, rules, ..Start::default() });
        // The page may stop after this many runs.
        let mut found = None;
        let runs = if body == task.solution() { sample_size(300, 3_000) } else { 3_000 };
        while hunt.runs() < runs && found.is_none() {
            found = if let Progress::Done(found) = hunt.step() { found.clause() } else { None };
        }
        assert_eq!(found.is_none(), body == task.solution(), "{body}");
        assert!(body != task.starter_code() || found == Some(task.breaks), "{body} breaks {found:?}");
    });
}
