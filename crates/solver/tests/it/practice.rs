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
fn a_seed_keeps_its_exercise() {
    for (seed, question, logs, answer) in [
        (3, Question::Winners, "1 1 1/1 2/1 2/1 2 3/1", vec![1, 2, 3]),
        (4, Question::Safe, "1 1 2 2 2 4/1 1 2 2 2/1/1 1 2 2 2 4/1 1 2 2 3 3", vec![4]),
        (5, Question::Occur, "1 4 4/1 2 2/1 5 5/1 2 2/1 3", vec![1]),
    ] {
        let exercise = Exercise::new(seed, None);
        assert_eq!(exercise, Exercise { question, picture: Picture::read(logs).unwrap() });
        assert_eq!(exercise.answer(), answer);
    }
}
