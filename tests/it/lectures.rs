//! The questions of a lecture (`?deck=…`), whose answers the class must see to their ends.

use lessons::Lesson;
use player::Action;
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
