//! The questions of a lecture (`?deck=…`), whose answers the class must see to their ends.

use lessons::Lesson;
use player::{Action, Input};
use scene::heading::{Context, Replay, heading, is_replay_over};
use tests::words;

use crate::support::screen::Screen;

const ANSWER: u16 = 2;

#[test]
fn a_forward_press_finishes_each_answer_and_leaves_no_question_open() {
    for (lesson, _) in Lesson::with_questions() {
        let mut screen = Screen::at(&format!("{0}?ask=1&deck={0}", lesson.id));
        assert!(!screen.player.has_answer_to_finish());
        screen.press(Action::ShowPress(ANSWER));
        assert!(screen.player.has_answer_to_finish(), "{}", lesson.id);

        screen.press(Action::FinishAnswer);
        assert!(is_replay_over(&screen.frame) && !screen.player.has_answer_to_finish(), "{}", lesson.id);
        assert_eq!(screen.player.press(), Some(ANSWER));

        let replay = Some(Replay::Answer(String::new()));
        let context = Context { lesson: Some(lesson.id), replay, is_in_lecture: true, ..Context::default() };
        for lang in ["en", "ko"] {
            let texts = heading(&screen.frame, &context, &words(lang)).into_texts().join(" ");
            assert!(!texts.contains('?'), "{texts}");
        }
    }
}

#[test]
fn a_single_question_has_no_answer_to_finish() {
    let mut screen = Screen::at("heartbeat?ask=1");
    screen.press(Action::ShowPress(ANSWER));
    assert!(screen.player.is_playing() && !screen.player.has_answer_to_finish());
}

#[test]
fn one_press_finishes_an_answer_however_late_the_worker_replies() {
    // The press comes while the answer opens, and at last while it plays.
    for replies_before_press in 0..8 {
        let mut screen = Screen::at("heartbeat?ask=1&deck=heartbeat");
        screen.input(Input::Action(Action::ShowPress(ANSWER)));
        for _ in 0..replies_before_press {
            screen.reply();
        }
        assert!(screen.player.has_answer_to_finish(), "after {replies_before_press} replies");

        screen.input(Input::Action(Action::FinishAnswer));
        loop {
            assert!(!screen.player.has_answer_to_finish(), "the next press would be lost");
            if !screen.reply() {
                break;
            }
        }
        assert!(is_replay_over(&screen.frame));
    }
}
