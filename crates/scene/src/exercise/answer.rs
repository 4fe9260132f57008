//! The words that answer each of the three questions about a picture of logs.

use std::collections::BTreeMap;

use serde::Serialize;
use solver::Verdict;
use solver::future::{Fate, Future};
use solver::practice::{Exercise, Question};
use solver::sentences::{Sentences, VerdictText};

use super::Solution;
use crate::graphics::shape::term_class;

/// `www/exercises.js` describes each field.
#[derive(Debug, Default, Serialize)]
pub struct Answer {
    pub word: String,
    pub detail: String,
    /// For each line of the history: its term, its text and the class of its colour. The page reads them by position.
    pub rounds: Vec<[String; 3]>,
    pub warnings: Vec<String>,
    pub notes: Vec<String>,
}

impl Answer {
    pub(super) fn to(question: Question, text: &Sentences, solution: &Solution) -> Answer {
        // Logs that cannot occur have no future, so then every question gets that verdict.
        if solution.history().is_none() {
            return whether_logs_occur(text, solution);
        }

        match (question, &solution.future) {
            (Question::Occur, _) => whether_logs_occur(text, solution),
            (Question::Winners, Some(_)) => who_can_win(text),
            (Question::Safe, Some(future)) => which_entries_are_safe(text, future),
            (Question::Winners | Question::Safe, None) => {
                Answer { detail: text.fill("solver.unknown-logs", &[]), ..Answer::default() }
            }
        }
    }
}

fn whether_logs_occur(text: &Sentences, solution: &Solution) -> Answer {
    let VerdictText { word, detail, rounds: lines, warning } = text.verdict(&solution.verdict);

    let mut rounds = Vec::new();
    for ([term, events], round) in lines.into_iter().zip(solution.history().unwrap_or_default()) {
        rounds.push([term, events, term_class(round.term.into())]);
    }
    Answer { word, detail, rounds, warnings: warning.into_iter().collect(), notes: Vec::new() }
}

fn who_can_win(text: &Sentences) -> Answer {
    let word = match winner_names(text) {
        Some(names) => text.fill("solver.practice.winners-are", &[("servers", &names)]),
        None => text.fill("solver.practice.nobody-wins", &[]),
    };

    let mut notes = Vec::new();
    if let Some((_, line_per_server)) = text.winners() {
        notes.extend(line_per_server);
    }
    notes.push(text.fill("solver.practice.voting-rule", &[]));
    notes.extend(text.appending_leader());
    Answer { word, notes, ..Answer::default() }
}

fn which_entries_are_safe(text: &Sentences, future: &Future) -> Answer {
    let word = match future.safe_index() {
        0 => text.fill("solver.practice.nothing-is-safe", &[]),
        index => text.fill("solver.practice.safe-up-to", &[("index", &index)]),
    };

    let mut notes = text.reasons(future);
    notes.extend(text.appending_leader());
    Answer { word, warnings: text.proviso(future).into_iter().collect(), notes, ..Answer::default() }
}

/// A few words for each question that has an answer, by the question's name.
pub(super) fn in_short(text: &Sentences, solution: &Solution) -> BTreeMap<&'static str, String> {
    let occurs = match solution.verdict {
        Verdict::Possible(_) => "solver.short.yes",
        Verdict::Impossible(_) | Verdict::NotElected(_) => "solver.short.no",
        Verdict::NotFound { .. } => "solver.short.undecided",
    };
    let mut answers = BTreeMap::new();
    answers.insert(Question::Occur.name(), text.fill(occurs, &[]));

    if let Some(future) = &solution.future {
        let winners = winner_names(text).unwrap_or_else(|| text.fill("solver.short.nobody", &[]));
        answers.insert(Question::Winners.name(), winners);
        answers.insert(Question::Safe.name(), safe_entries_in_short(text, future));
    }
    answers
}

fn safe_entries_in_short(text: &Sentences, future: &Future) -> String {
    let index = future.safe_index();
    if index == 0 {
        return text.fill("solver.short.nothing", &[]);
    }

    // As in the picture, a star warns that an unseen leader could change the answer.
    let answer = text.fill("solver.short.up-to", &[("index", &index)]);
    let is_provisional = future.provisional.iter().any(|entry| future.fates[entry] == Fate::Safe);
    if is_provisional { answer + " ★" } else { answer }
}

/// The servers that can win the next election. `None` if none can.
fn winner_names(text: &Sentences) -> Option<String> {
    let winners = Exercise { question: Question::Winners, picture: text.picture.clone() }.answer();
    if winners.is_empty() {
        return None;
    }
    Some(text.names(&winners))
}
