//! Tests the generated exercises.

use std::collections::BTreeSet;

use solver::Verdict;
use solver::practice::{Exercise, Question};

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
