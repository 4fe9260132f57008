//! The page "Could these logs occur?": what it shows for the logs that a user has typed, and for an exercise.

mod answer;
mod notes;
mod picture;

use std::collections::BTreeMap;

use model::words::Words;
use serde::Serialize;
use solver::future::Future;
use solver::practice::{Exercise, Question};
use solver::sentences::Sentences;
use solver::{Picture, Verdict};

use crate::export::svg;
use crate::graphics::shape::units;
use answer::Answer;
use picture::{HEAD, Marks, PITCH};

/// The picture is scaled within these bounds. The lower one gives type of 14 px.
const ZOOMS: (f64, f64) = (0.875, 1.9);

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

#[derive(Debug, Serialize)]
pub struct Choice {
    pub label: String,
    /// Empty until the answer is checked, and for a choice that was rightly left out.
    pub mark: String,
    pub is_mistake: bool,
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
    let (text, verdict) = (Sentences { picture, words }, &picture.verdict());
    let asks = |wanted| question.is_none_or(|question| question == wanted);
    let history = if let Verdict::Possible(history) = verdict { Some(&history[..]) } else { None };
    let future = history.and_then(|history| Future::of(picture, history));
    let fates = future.as_ref().filter(|_| asks(Question::Safe));
    let marks = match verdict {
        _ if let Some(round) = round.and_then(|nth| history?.get(nth)) => Marks::Round(round),
        Verdict::Possible(_) => Marks::Future { fates, has_votes: asks(Question::Winners) },
        Verdict::Impossible(flaw) | Verdict::NotElected(flaw) => Marks::Flaw(flaw),
        Verdict::NotFound { .. } => Marks::None,
    };
    let question = question.unwrap_or(Question::Occur);
    let mut screen = Screen {
        heading: text.fill(&format!("solver.practice.{}-heading", question.name()), &[]),
        question: question.name(),
        answer: answer::to(question, &text, verdict, future.as_ref()),
        short_answers: answer::in_short(&text, verdict, future.as_ref()),
        is_bad: matches!(marks, Marks::Flaw(_)),
        run: history.map(|_| picture.to_string()),
        terms: history.map_or(0, <[_]>::len),
        run_notes: history
            .filter(|_| question == Question::Occur)
            .map(|it| text.remarks(it))
            .unwrap_or_default(),
        ..drawn(picture, marks, room, words)
    };
    screen
        .spoken
        .extend(fates.and_then(|future| text.fates(future)).into_iter().flat_map(|(_, lines)| lines));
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
        Some(_) => check(picture, Some(*question), round, room, words),
    };
    if let Some(given) = given {
        screen.is_bad = given != answer;
        let Answer { word, detail, notes, .. } = &mut screen.answer;
        *detail = format!("{word} {detail}").trim().to_string();
        *word = say(if screen.is_bad { "not-quite" } else { "right" });
        if let Some((_, lines)) = text.winners().filter(|_| *question == Question::Winners) {
            // Only the servers that the student has misjudged need their line.
            let is_right = |server: usize| given.contains(&server) == answer.contains(&server);
            notes.retain(|note| !lines.iter().position(|line| line == note).is_some_and(is_right));
        }
    }
    Screen {
        heading: say(&format!("{}-heading", question.name())),
        task: task(&text, *question),
        logs: picture.to_string(),
        question: question.name(),
        choices: labels.into_iter().enumerate().map(choice).collect(),
        short_answers: BTreeMap::new(),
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

/// A screen with only the picture. Its scale is the same for each question, so that the tiles keep their places.
fn drawn(picture: &Picture, marks: Marks, room: Room, words: &Words) -> Screen {
    let Room::Page { width, height } = room else {
        let drawing = picture::draw(picture, marks, FILE_WIDTH, words);
        return Screen {
            picture: svg::file(drawing.shapes, drawing.width, drawing.height, 12.0),
            ..Screen::default()
        };
    };
    let rows = HEAD + PITCH * (picture.servers.len().max(5) + 1) as f64;
    let zoom = (height / rows)
        .min(width / (picture::wanted_width(picture, marks, words) + 2.0).max(470.0))
        .clamp(ZOOMS.0, ZOOMS.1);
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
        columns: drawing.columns,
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
            for (lang, question) in
                ["en", "ko"].into_iter().flat_map(|lang| Question::ALL.map(|it| (lang, it)))
            {
                let screen = check(&Picture::read(logs).unwrap(), Some(question), None, PHONE, &words(lang));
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
        assert!(!asked.picture.contains("yes") && asked.spoken.len() == 3 && asked.answer.word.is_empty());
        let checked = practice(&exercise, Some(&[0, 1]), None, PHONE, &words("en"));
        let marks: Vec<&str> = checked.choices.iter().map(|choice| choice.mark.as_str()).collect();
        assert_eq!((checked.answer.word.as_str(), marks), ("Not quite.", vec!["wrong", "correct", "missed"]));
        assert_eq!(practice(&exercise, Some(&[1, 2]), None, PHONE, &words("en")).answer.word, "Right.");
    }

    #[test]
    fn an_entry_that_an_unseen_leader_endangers_has_a_star_and_a_warning() {
        let screen = check(
            &Picture::read("1 2 4 leader 4 / 1 2 / 1 2 / 1 / 1").unwrap(),
            Some(Question::Safe),
            None,
            PHONE,
            &words("en"),
        );
        assert_eq!(screen.picture.matches("proviso").count(), 4, "three copies and the legend");
        assert!(screen.answer.warnings[0].starts_with("D may be an unseen leader: if it won term 3"));
    }

    #[test]
    fn only_the_chosen_question_has_marks_and_the_tiles_stay_in_place() {
        let (picture, words) =
            (Picture::read("1 1 3 3 / 1 1 2 2 2 / 1 1 3 / 1 1 3 / 1 1").unwrap(), words("en"));
        for room in [PHONE, Room::Page { width: 740.0, height: 440.0 }] {
            let screens = Question::ALL.map(|question| check(&picture, Some(question), None, room, &words));
            for (screen, question) in screens.iter().zip(Question::ALL) {
                let has = [
                    screen.picture.contains("socket"),
                    screen.picture.contains("fence"),
                    !screen.answer.rounds.is_empty(),
                ];
                assert_eq!(has, Question::ALL.map(|other| other == question));
                assert_eq!((screen.zoom, screen.columns), (screens[0].zoom, screens[0].columns));
                assert_eq!(Vec::from_iter(screen.short_answers.values()), ["Yes", "To index 3", "A, C, D"]);
            }
        }
    }

    #[test]
    fn a_name_stays_text() {
        for room in [PHONE, Room::File] {
            let screen =
                check(&Picture::read("a&b\u{ffff}: 1 1 / 1 / 1").unwrap(), None, None, room, &words("en"));
            assert!(screen.picture.contains("a&amp;b\u{fffd}"));
        }
    }
}
