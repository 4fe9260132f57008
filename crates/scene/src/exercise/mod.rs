//! The page "Could these logs occur?": what it shows for the logs that a user has typed, and for an exercise.
//!
//! The page asks three questions about a picture of logs: whether they can occur, who can win the next election, and
//! which entries are safe. The solver answers them. `answer.rs` puts the answers into words, and `picture/` draws them.

mod answer;
mod picture;
mod practice;

use std::collections::BTreeMap;

use model::words::Words;
use serde::Serialize;
use solver::future::Future;
use solver::practice::Question;
use solver::sentences::Sentences;
use solver::{Picture, Round, Verdict};

use answer::Answer;
use picture::Marks;
pub use practice::{Choice, practice};

/// Where the picture goes.
#[derive(Clone, Copy)]
pub enum Room {
    /// Into this many pixels of the page.
    Page { width: f64, height: f64 },
    /// Into a standalone SVG file.
    File,
}

/// `www/exercises.js` describes each field.
#[derive(Debug, Default, Serialize)]
pub struct Screen {
    pub heading: String,
    pub task: String,
    pub picture: String,
    pub zoom: f64,
    /// Where the first column begins, and its width. The page reads them by position.
    pub columns: (f64, f64),
    #[serde(flatten)]
    pub answer: Answer,
    pub short_answers: BTreeMap<&'static str, String>,
    pub is_bad: bool,
    pub terms: usize,
    pub run_notes: Vec<String>,
    pub spoken: Vec<String>,
    pub run: Option<String>,
    pub logs: String,
    pub question: &'static str,
    pub choices: Vec<Choice>,
}

/// The solver's results for a picture.
struct Solution {
    verdict: Verdict,
    /// `None` if the logs cannot occur, or if one of them is unknown.
    future: Option<Future>,
}

/// The answer to one question about typed logs, and the short answers to all. Without a question, the picture has the
/// marks of all three. With `round`, it shows the logs after that line of the history.
pub fn check(
    picture: &Picture,
    question: Option<Question>,
    round: Option<usize>,
    room: Room,
    words: &Words,
) -> Screen {
    let text = Sentences { picture, words };
    let solution = Solution::of(picture);
    let answered = question.unwrap_or(Question::Occur);

    let run_notes = match solution.history() {
        Some(history) if answered == Question::Occur => text.remarks(history),
        _ => Vec::new(),
    };

    Screen {
        heading: heading(&text, answered),
        question: answered.name(),
        answer: Answer::to(answered, &text, &solution),
        short_answers: answer::in_short(&text, &solution),
        is_bad: matches!(solution.verdict, Verdict::Impossible(_) | Verdict::NotElected(_)),
        run_notes,
        ..solution.illustrate(&text, question, round, room)
    }
}

impl Solution {
    fn of(picture: &Picture) -> Solution {
        let verdict = picture.verdict();
        let future = match &verdict {
            Verdict::Possible(history) => Future::of(picture, history),
            _ => None,
        };
        Solution { verdict, future }
    }

    /// The terms that lead to the logs, if those can occur.
    fn history(&self) -> Option<&[Round]> {
        match &self.verdict {
            Verdict::Possible(history) => Some(history),
            _ => None,
        }
    }

    /// A screen whose picture answers a question, or all three.
    fn illustrate(
        &self,
        text: &Sentences,
        question: Option<Question>,
        round: Option<usize>,
        room: Room,
    ) -> Screen {
        let has_votes = matches!(question, None | Some(Question::Winners));
        let has_fates = matches!(question, None | Some(Question::Safe));
        let fates = if has_fates { self.future.as_ref() } else { None };

        let marks = match &self.verdict {
            Verdict::Possible(history) => match round.and_then(|nth| history.get(nth)) {
                Some(round) => Marks::Round(round),
                None => Marks::Future { fates, has_votes },
            },
            Verdict::Impossible(flaw) | Verdict::NotElected(flaw) => Marks::Flaw(flaw),
            Verdict::NotFound { .. } => Marks::None,
        };
        let mut screen = with_picture(text, marks, room);

        // A screen reader says the fates after the logs.
        if let Some(future) = fates
            && let Some((_, lines)) = text.fates(future)
        {
            screen.spoken.extend(lines);
        }
        // The sandbox can play the history of logs that can occur.
        screen.run = self.history().map(|_| text.picture.to_string());
        Screen { terms: self.history().unwrap_or_default().len(), ..screen }
    }
}

/// A screen with nothing but the picture and its description.
fn with_picture(text: &Sentences, marks: Marks, room: Room) -> Screen {
    let Room::Page { width, height } = room else {
        return Screen { picture: picture::file(text, marks), ..Screen::default() };
    };

    let inline = picture::inline(text, marks, width, height);
    Screen {
        picture: inline.svg,
        zoom: inline.zoom,
        columns: (inline.columns_left, inline.column_width),
        spoken: (0..text.picture.servers.len()).map(|server| text.server(server)).collect(),
        ..Screen::default()
    }
}

fn heading(text: &Sentences, question: Question) -> String {
    text.fill(&format!("solver.practice.{}-heading", question.name()), &[])
}

/// The number of entries in the longest known log.
fn longest_log(picture: &Picture) -> usize {
    let logs = picture.servers.iter().filter_map(|server| server.log.as_ref());
    logs.map(Vec::len).max().unwrap_or(0)
}

#[cfg(test)]
mod tests;
