//! Tests the generated exercises.

use std::collections::BTreeSet;

use solver::practice::{Exercise, Question};
use solver::{Picture, Verdict};

#[test]
fn each_question_has_traps_and_varied_answers() {
    for question in Question::ALL {
        let exercises: Vec<Exercise> = (0..90).map(|seed| Exercise::new(seed, Some(question))).collect();
        let answers: BTreeSet<_> = exercises.iter().map(Exercise::answer).collect();
        assert!(answers.len() >= if question == Question::Occur { 2 } else { 3 }, "{question:?}");
        assert!(exercises.iter().filter(|exercise| exercise.has_trap()).count() >= 50, "{question:?}");
        let is_possible = |exercise: &Exercise| matches!(exercise.picture.verdict(), Verdict::Possible(_));
        assert_eq!(exercises.iter().all(is_possible), question != Question::Occur);
    }
}

#[test]
fn own_logs_become_a_question_only_if_it_has_an_answer() {
    for (logs, question, expected) in [
        ("1 1 / 1 down / 1 down", Question::Winners, Ok(vec![])),
        ("2 1 / 1 / ?", Question::Occur, Ok(vec![1])),
        ("2 1 / 1 / 1", Question::Safe, Err("ask-impossible")),
        ("1 / 1 / ?", Question::Winners, Err("ask-unknown")),
        ("1 / 1 / 2 2 / 2 3", Question::Occur, Err("ask-undecided")),
    ] {
        let exercise = Exercise::about(Picture::read(logs).unwrap(), question);
        assert_eq!(exercise.map(|it| it.answer()).map_err(|mistake| mistake.name), expected, "{logs}");
    }
}
