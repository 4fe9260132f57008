//! The page "Could these logs occur?": what it shows for the logs that a user has typed, and for an exercise.

mod picture;

use model::words::Words;
use serde::Serialize;
use solver::future::Future;
use solver::practice::{Exercise, Question};
use solver::sentences::{Sentences, VerdictText};
use solver::{Picture, Verdict};

use crate::export::svg;
use crate::graphics::shape::{term_class, units};
use picture::{HEAD, Marks, PITCH};

/// The picture is scaled within these bounds. The lower one gives type of 14 px.
const ZOOMS: (f64, f64) = (0.875, 1.7);

/// The width of a picture that is saved as a file, unless its logs need more.
const FILE_WIDTH: f64 = 1_600.0;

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
    pub word: String,
    pub is_bad: bool,
    pub detail: String,
    pub rounds: Vec<[String; 3]>,
    pub warnings: Vec<String>,
    pub notes: Vec<String>,
    pub run_notes: Vec<String>,
    pub spoken: Vec<String>,
    pub run: Option<String>,
    pub logs: String,
    pub question: &'static str,
    pub choices: Vec<Choice>,
}

#[derive(Debug, Serialize)]
pub struct Choice {
    pub label: String,
    /// Empty until the answer is checked, and for a choice that was rightly left out.
    pub mark: String,
    pub is_mistake: bool,
}

/// The answers for typed logs. With `round`, the picture shows the logs after that line of the history.
pub fn check(picture: &Picture, round: Option<usize>, room: Room, words: &Words) -> Screen {
    answered(picture, None, round, room, words)
}

/// The answer to one question, or to all three.
fn answered(
    picture: &Picture,
    question: Option<Question>,
    round: Option<usize>,
    room: Room,
    words: &Words,
) -> Screen {
    let (text, verdict) = (Sentences { picture, words }, &picture.verdict());
    let asks = |wanted| question.is_none_or(|question| question == wanted);
    let VerdictText { word, detail, rounds, warning } =
        if asks(Question::Occur) { text.verdict(verdict) } else { VerdictText::default() };
    let (history, future) = match verdict {
        Verdict::Possible(history) => (&history[..], Future::of(picture, history)),
        _ => (&[][..], None),
    };
    let fates = future.as_ref().filter(|_| asks(Question::Safe));
    let marks = match verdict {
        _ if let Some(round) = round.and_then(|nth| history.get(nth)) => Marks::Round(round),
        Verdict::Possible(_) => Marks::Future { fates, has_votes: asks(Question::Winners) },
        Verdict::Impossible(flaw) | Verdict::NotElected(flaw) => Marks::Flaw(flaw),
        Verdict::NotFound { .. } => Marks::None,
    };
    let line =
        |([term, what], round): ([String; 2], &solver::Round)| [term, what, term_class(round.term.into())];
    let mut screen = Screen {
        word,
        is_bad: matches!(marks, Marks::Flaw(_)),
        detail,
        rounds: rounds.into_iter().zip(history).map(line).collect(),
        warnings: warning.into_iter().chain(fates.and_then(|future| text.proviso(future))).collect(),
        notes: fates.map(|future| text.reasons(future)).unwrap_or_default(),
        ..drawn(picture, marks, room, words)
    };
    if matches!(verdict, Verdict::Possible(_)) {
        let answers = [text.winners(), fates.and_then(|future| text.fates(future))].into_iter().flatten();
        screen.spoken.extend(answers.flat_map(|(question, lines)| [vec![question], lines].concat()));
        if question != Some(Question::Occur) {
            let unknown = || Some(text.fill("solver.unknown-logs", &[]));
            screen.notes.extend(if future.is_some() { text.appending_leader() } else { unknown() });
        }
        screen.run_notes = text.remarks(history);
        screen.run = Some(picture.to_string());
    }
    screen
}

/// An exercise. `given` holds the positions of the student's choices, once they are to be checked.
pub fn practice(
    exercise: &Exercise,
    given: Option<&[usize]>,
    round: Option<usize>,
    room: Room,
    words: &Words,
) -> Screen {
    let Exercise { question, picture } = exercise;
    let (text, answer) = (Sentences { picture, words }, exercise.answer());
    let say = |key: &str| text.fill(&format!("solver.practice.{key}"), &[]);
    let longest = (0..picture.servers.len()).map(|server| text.log(server).len()).max().unwrap_or(0);
    let labels: Vec<String> = match question {
        Question::Winners => picture.servers.iter().map(|server| server.name.clone()).collect(),
        Question::Safe => {
            [say("none")].into_iter().chain((1..=longest).map(|index| index.to_string())).collect()
        }
        Question::Occur => vec![say("yes"), say("no")],
    };
    let choice = |(nth, label)| {
        let mark = given.and_then(|given| match (given.contains(&nth), answer.contains(&nth)) {
            (true, true) => Some("correct"),
            (true, false) => Some("wrong"),
            (false, true) => Some(if *question == Question::Winners { "missed" } else { "correct" }),
            (false, false) => None,
        });
        Choice {
            label,
            mark: mark.map(say).unwrap_or_default(),
            is_mistake: matches!(mark, Some("wrong" | "missed")),
        }
    };
    let mut screen = match given {
        None => drawn(picture, Marks::None, room, words),
        Some(_) => answered(picture, Some(*question), round, room, words),
    };
    if let Some(given) = given {
        screen.is_bad = given != answer;
        let verdict =
            std::mem::replace(&mut screen.word, say(if screen.is_bad { "not-quite" } else { "right" }));
        match question {
            Question::Occur => screen.detail = format!("{verdict} {}", screen.detail),
            Question::Winners => {
                let winners = text.fill("solver.practice.winners-are", &[("servers", &text.names(&answer))]);
                screen.detail = if answer.is_empty() { say("nobody-wins") } else { winners };
                screen.notes.push(say("voting-rule"));
            }
            Question::Safe => {
                let key = if answer == [0] {
                    "solver.practice.nothing-is-safe"
                } else {
                    "solver.practice.safe-up-to"
                };
                screen.detail = text.fill(key, &[("index", &answer[0])]);
            }
        }
    }
    Screen {
        heading: say(&format!("{}-heading", question.name())),
        task: task(&text, *question),
        logs: picture.to_string(),
        question: question.name(),
        choices: labels.into_iter().enumerate().map(choice).collect(),
        run: None,
        run_notes: Vec::new(),
        ..screen
    }
}

/// How to answer, and the premises that the drawing does not spell out.
fn task(text: &Sentences, question: Question) -> String {
    let Picture { servers, leader } = text.picture;
    let mut parts = vec![text.fill(&format!("solver.practice.{}-task", question.name()), &[])];
    parts.extend(leader.map(|(server, term)| {
        text.fill("solver.practice.leader", &[("server", &servers[server].name), ("term", &term)])
    }));
    let down: Vec<usize> = (0..servers.len()).filter(|server| servers[*server].is_down).collect();
    if !down.is_empty() {
        parts.push(text.fill("solver.practice.down", &[("servers", &text.names(&down))]));
    } else if question == Question::Winners {
        parts.push(text.fill("solver.practice.all-up", &[]));
    }
    parts.extend((question == Question::Safe).then(|| text.fill("solver.practice.no-unseen-leader", &[])));
    parts.join(" ")
}

/// A screen with only the picture. Its scale does not depend on the marks, so that the rows keep their
/// places.
fn drawn(picture: &Picture, marks: Marks, room: Room, words: &Words) -> Screen {
    let Room::Page { width, height } = room else {
        let drawing = picture::draw(picture, marks, FILE_WIDTH, words);
        return Screen {
            picture: svg::file(drawing.shapes, drawing.width, drawing.height, 12.0),
            ..Screen::default()
        };
    };
    let rows = HEAD + PITCH * (picture.servers.len().max(5) + 1) as f64;
    let zoom = (height / rows).min(width / 600.0).clamp(ZOOMS.0, ZOOMS.1);
    let drawing = picture::draw(picture, marks, width / zoom - 2.0, words);
    let inline = svg::still("cluster still")
        .with("viewBox", format!("0 0 {} {}", units(drawing.width), units(drawing.height)))
        .with("width", units(zoom * drawing.width))
        .with("height", units(zoom * drawing.height))
        .with("aria-hidden", "true");
    let text = Sentences { picture, words };
    Screen {
        picture: svg::text(&inline.with_children(drawing.shapes)),
        zoom,
        spoken: (0..picture.servers.len()).map(|server| text.server(server)).collect(),
        ..Screen::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests::words;

    const PHONE: Room = Room::Page { width: 358.0, height: 300.0 };

    #[test]
    fn course_sized_pictures_fit_a_phone_in_both_languages() {
        let figure_7 = "1 1 1 4 4 5 5 6 6 6 / 1 1 1 4 4 5 5 6 6 / 1 1 1 4 / 1 1 1 4 4 5 5 6 6 6 6 / 1 1 1 4 4 5 5 6 6 6 7 7 \
            / 1 1 1 4 4 4 4 / 1 1 1 2 2 2 3 3 3 3 3";
        for logs in [
            figure_7,
            "1 1 1 1 / 1 1 2 2 / 1 1 3 / 1 1 4 / 1 1",
            "1 / 2 / 3",
            "1 3 / 2 3 / ?",
            "1 leader 2 / 1 down / -",
        ] {
            for words in [words("en"), words("ko")] {
                let screen = check(&Picture::read(logs).unwrap(), None, PHONE, &words);
                let width: f64 = screen
                    .picture
                    .split("width=\"")
                    .nth(1)
                    .unwrap()
                    .split('"')
                    .next()
                    .unwrap()
                    .parse()
                    .unwrap();
                assert!(width <= 358.0, "{logs}: {width}");
            }
        }
    }

    #[test]
    fn an_exercise_gives_nothing_away_until_it_is_checked_and_then_marks_the_mistakes() {
        let exercise =
            Exercise { question: Question::Winners, picture: Picture::read("1 1 1 / 1 2 / 1 2").unwrap() };
        let asked = practice(&exercise, None, None, PHONE, &words("en"));
        assert!(!asked.picture.contains("yes") && asked.spoken.len() == 3 && asked.word.is_empty());
        let checked = practice(&exercise, Some(&[0, 1]), None, PHONE, &words("en"));
        let marks: Vec<&str> = checked.choices.iter().map(|choice| choice.mark.as_str()).collect();
        assert_eq!((checked.word.as_str(), marks), ("Not quite.", vec!["wrong", "correct", "missed"]));
        assert_eq!(practice(&exercise, Some(&[1, 2]), None, PHONE, &words("en")).word, "Right.");
    }

    #[test]
    fn an_entry_that_an_unseen_leader_endangers_has_a_star_and_a_warning() {
        let screen =
            check(&Picture::read("1 2 4 leader 4 / 1 2 / 1 2 / 1 / 1").unwrap(), None, PHONE, &words("en"));
        assert_eq!(screen.picture.matches("proviso").count(), 4, "three copies and the legend");
        assert!(screen.warnings[0].starts_with("D may be an unseen leader: if it won term 3"));
    }

    #[test]
    fn a_name_stays_text() {
        for room in [PHONE, Room::File] {
            let screen = check(&Picture::read("a&b\u{ffff}: 1 1 / 1 / 1").unwrap(), None, room, &words("en"));
            assert!(screen.picture.contains("a&amp;b\u{fffd}"));
        }
    }
}
