//! The words that answer each of the three questions about a picture of logs.

use std::collections::BTreeMap;

use serde::Serialize;
use solver::future::{Fate, Future};
use solver::practice::{Exercise, Question};
use solver::sentences::{Sentences, VerdictText};
use solver::{Round, Verdict};

use crate::graphics::shape::term_class;

/// `www/exercises.js` describes each field.
#[derive(Debug, Default, Serialize)]
pub struct Answer {
    pub word: String,
    pub detail: String,
    pub rounds: Vec<[String; 3]>,
    pub warnings: Vec<String>,
    pub notes: Vec<String>,
}

/// Logs that cannot occur have no future, so then every question gets that verdict.
pub fn to(question: Question, text: &Sentences, verdict: &Verdict, future: Option<&Future>) -> Answer {
    let say = |key: &str| text.fill(&format!("solver.practice.{key}"), &[]);
    match (question, future) {
        (Question::Winners, Some(_)) => Answer {
            word: match winners(text) {
                Some(names) => text.fill("solver.practice.winners-are", &[("servers", &names)]),
                None => say("nobody-wins"),
            },
            notes: text
                .winners()
                .into_iter()
                .flat_map(|(_, lines)| lines)
                .chain([say("voting-rule")])
                .chain(text.appending_leader())
                .collect(),
            ..Answer::default()
        },
        (Question::Safe, Some(future)) => Answer {
            word: match future.safe_index() {
                0 => say("nothing-is-safe"),
                index => text.fill("solver.practice.safe-up-to", &[("index", &index)]),
            },
            warnings: Vec::from_iter(text.proviso(future)),
            notes: text.reasons(future).into_iter().chain(text.appending_leader()).collect(),
            ..Answer::default()
        },
        (Question::Winners | Question::Safe, None) if matches!(verdict, Verdict::Possible(_)) => {
            Answer { detail: text.fill("solver.unknown-logs", &[]), ..Answer::default() }
        }
        _ => {
            let VerdictText { word, detail, rounds, warning } = text.verdict(verdict);
            let history = if let Verdict::Possible(history) = verdict { &history[..] } else { &[] };
            let line =
                |([term, what], round): ([String; 2], &Round)| [term, what, term_class(round.term.into())];
            let rounds = rounds.into_iter().zip(history).map(line).collect();
            Answer { word, detail, rounds, warnings: Vec::from_iter(warning), notes: Vec::new() }
        }
    }
}

/// A few words for each question that has an answer, by its name.
pub fn in_short(
    text: &Sentences,
    verdict: &Verdict,
    future: Option<&Future>,
) -> BTreeMap<&'static str, String> {
    let say = |key: &str| text.fill(&format!("solver.short.{key}"), &[]);
    let occurs = match verdict {
        Verdict::Possible(_) => "yes",
        Verdict::Impossible(_) | Verdict::NotElected(_) => "no",
        Verdict::NotFound { .. } => "undecided",
    };
    let mut answers = BTreeMap::from([(Question::Occur.name(), say(occurs))]);
    if let Some(future) = future {
        let star = if future.provisional.iter().any(|entry| future.fates[entry] == Fate::Safe) {
            " ★"
        } else {
            ""
        };
        let safe = match future.safe_index() {
            0 => say("nothing"),
            index => text.fill("solver.short.up-to", &[("index", &index)]) + star,
        };
        answers.insert(Question::Safe.name(), safe);
        answers.insert(Question::Winners.name(), winners(text).unwrap_or_else(|| say("nobody")));
    }
    answers
}

fn winners(text: &Sentences) -> Option<String> {
    let winners = Exercise { question: Question::Winners, picture: text.picture.clone() }.answer();
    (!winners.is_empty()).then(|| text.names(&winners))
}
