//! An exercise: its task, the choices that it offers, and the marks for those that the student has made.
//!
//! An answer is a list of positions among the choices.

use model::words::Words;
use serde::Serialize;
use solver::practice::{Exercise, Question};
use solver::sentences::Sentences;

use super::answer::Answer;
use super::picture::Marks;
use super::{Room, Screen, Solution, heading, longest_log, with_picture};

#[derive(Debug, Serialize)]
pub struct Choice {
    pub label: String,
    /// Empty until the answer is checked, and for a choice that was rightly left out.
    pub mark: String,
    pub is_mistake: bool,
}

/// A student's answer, and the correct one.
struct Attempt<'a> {
    question: Question,
    given: &'a [usize],
    correct: Vec<usize>,
}

#[derive(Clone, Copy, PartialEq)]
enum Mark {
    Correct,
    Wrong,
    Missed,
}

/// The screen of an exercise. It gives nothing away until the student's answer is `given`, in rising order.
/// `round` selects the round of the solution's history to draw.
pub fn practice(
    exercise: &Exercise,
    given: Option<&[usize]>,
    round: Option<usize>,
    room: Room,
    words: &Words,
) -> Screen {
    let question = exercise.question;
    let text = Sentences { picture: &exercise.picture, words };
    let attempt = given.map(|given| Attempt { question, given, correct: exercise.answer() });

    let screen = match &attempt {
        Some(attempt) => graded(&text, attempt, round, room),
        None => with_picture(&text, Marks::None, room),
    };
    Screen {
        heading: heading(&text, question),
        task: task(&text, question),
        logs: exercise.picture.to_string(),
        question: question.name(),
        choices: choices(&text, question, attempt.as_ref()),
        ..screen
    }
}

/// A screen with the marked picture, the grade and the solution.
fn graded(text: &Sentences, attempt: &Attempt, round: Option<usize>, room: Room) -> Screen {
    let solution = Solution::of(text.picture);
    let Answer { word, detail, rounds, warnings, mut notes } = Answer::to(attempt.question, text, &solution);

    // Each server has a line that says whether it can win. Keep only those that the student has misjudged.
    if attempt.question == Question::Winners
        && let Some((_, lines)) = text.winners()
    {
        for (server, line) in lines.iter().enumerate() {
            if !attempt.is_mistake(server) {
                notes.retain(|note| note != line);
            }
        }
    }

    // The grade is the verdict here, and the solution follows it as the detail.
    let is_right = attempt.given == attempt.correct;
    let grade = if is_right { "solver.practice.right" } else { "solver.practice.not-quite" };
    let detail = format!("{word} {detail}").trim().to_string();
    Screen {
        answer: Answer { word: text.fill(grade, &[]), detail, rounds, warnings, notes },
        is_bad: !is_right,
        ..solution.illustrate(text, Some(attempt.question), round, room)
    }
}

/// How to answer, and the premises that the drawing does not spell out.
fn task(text: &Sentences, question: Question) -> String {
    let servers = &text.picture.servers;
    let mut sentences = vec![text.fill(&format!("solver.practice.{}-task", question.name()), &[])];

    if let Some((leader, term)) = text.picture.leader {
        let name = &servers[leader].name;
        sentences.push(text.fill("solver.practice.leader", &[("server", name), ("term", &term)]));
    }

    let down: Vec<usize> = (0..servers.len()).filter(|server| servers[*server].is_down).collect();
    if !down.is_empty() {
        sentences.push(text.fill("solver.practice.down", &[("servers", &text.names(&down))]));
    } else if question == Question::Winners {
        sentences.push(text.fill("solver.practice.all-up", &[]));
    }

    if question == Question::Safe {
        sentences.push(text.fill("solver.practice.no-unseen-leader", &[]));
    }
    sentences.join(" ")
}

fn choices(text: &Sentences, question: Question, attempt: Option<&Attempt>) -> Vec<Choice> {
    let mut choices = Vec::new();
    for (position, label) in choice_labels(text, question).into_iter().enumerate() {
        let mark = match attempt.and_then(|attempt| attempt.mark(position)) {
            Some(Mark::Correct) => text.fill("solver.practice.correct", &[]),
            Some(Mark::Wrong) => text.fill("solver.practice.wrong", &[]),
            Some(Mark::Missed) => text.fill("solver.practice.missed", &[]),
            None => String::new(),
        };
        let is_mistake = attempt.is_some_and(|attempt| attempt.is_mistake(position));
        choices.push(Choice { label, mark, is_mistake });
    }
    choices
}

fn choice_labels(text: &Sentences, question: Question) -> Vec<String> {
    match question {
        Question::Winners => text.picture.servers.iter().map(|server| server.name.clone()).collect(),
        Question::Safe => {
            let mut labels = vec![text.fill("solver.practice.none", &[])];
            labels.extend((1..=longest_log(text.picture)).map(|index| index.to_string()));
            labels
        }
        Question::Occur => vec![text.fill("solver.practice.yes", &[]), text.fill("solver.practice.no", &[])],
    }
}

impl Attempt<'_> {
    fn mark(&self, choice: usize) -> Option<Mark> {
        let is_chosen = self.given.contains(&choice);
        if !self.correct.contains(&choice) {
            return is_chosen.then_some(Mark::Wrong);
        }

        // Where only one choice can be made, the wrong one is the mistake, and the right one is merely pointed out.
        let allows_several = self.question == Question::Winners;
        Some(if allows_several && !is_chosen { Mark::Missed } else { Mark::Correct })
    }

    fn is_mistake(&self, choice: usize) -> bool {
        matches!(self.mark(choice), Some(Mark::Wrong | Mark::Missed))
    }
}
