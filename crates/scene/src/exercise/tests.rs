//! Checks the screens of typed logs and of exercises.

use solver::practice::Exercise;

use super::*;
use crate::cluster::tests::words;

const PHONE: Room = Room::Page { width: 358.0, height: 300.0 };

/// The `width` attribute of the SVG element.
fn width_px(screen: &Screen) -> f64 {
    let (_, rest) = screen.picture.split_once("width=\"").unwrap();
    let (value, _) = rest.split_once('"').unwrap();
    value.parse().unwrap()
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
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
        let picture = Picture::read(logs).unwrap();
        for lang in ["en", "ko"] {
            for question in Question::ALL {
                let width = width_px(&check(&picture, Some(question), None, PHONE, &words(lang)));
                assert!(width <= 358.0, "{logs}: {width}");
            }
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
    let picture = Picture::read("1 1 3 3 / 1 1 2 2 2 / 1 1 3 / 1 1 3 / 1 1").unwrap();
    let words = words("en");

    for room in [PHONE, Room::Page { width: 740.0, height: 440.0 }] {
        let screens = Question::ALL.map(|question| check(&picture, Some(question), None, room, &words));
        for (screen, question) in screens.iter().zip(Question::ALL) {
            assert_eq!(screen.picture.contains("socket"), question == Question::Winners);
            assert_eq!(screen.picture.contains("fence"), question == Question::Safe);
            assert_eq!(screen.answer.rounds.is_empty(), question != Question::Occur);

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
