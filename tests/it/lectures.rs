//! The questions of a lecture, whose answers the class must see to their ends.

use lessons::Lesson;
use model::time::Time;
use player::host::incoming::Request;
use player::{Action, Input, rule_note};
use scene::heading::{Context, Replay, heading, is_replay_over};
use tests::words;

use crate::support::hands::CRASH;
use crate::support::screen::Screen;

const ANSWER: u16 = 2;

#[test]
fn a_forward_press_finishes_each_answer_and_leaves_no_question_open() {
    for (lesson, _) in Lesson::with_questions() {
        let mut screen = Screen::at(&format!("{}?ask=1&in-lecture=", lesson.id));
        assert!(!screen.player.has_press_to_finish());
        screen.press(Action::ShowPress(ANSWER));
        assert!(screen.player.has_press_to_finish(), "{}", lesson.id);

        screen.press(Action::FinishPress);
        assert!(is_replay_over(&screen.frame) && !screen.player.has_press_to_finish(), "{}", lesson.id);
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
    assert!(screen.player.is_playing() && !screen.player.has_press_to_finish());
}

#[test]
fn one_press_finishes_an_answer_however_late_the_worker_replies() {
    // The press comes while the answer opens, and at last while it plays.
    for replies_before_press in 0..8 {
        let mut screen = Screen::at("heartbeat?ask=1&in-lecture=");
        screen.input(Input::Action(Action::Host(None, Request::Press(ANSWER.into()))));
        for _ in 0..replies_before_press {
            screen.reply();
        }
        assert!(screen.player.has_press_to_finish(), "after {replies_before_press} replies");

        screen.input(Input::Action(Action::FinishPress));
        loop {
            assert!(!screen.player.has_press_to_finish(), "the next press would be lost");
            if !screen.reply() {
                break;
            }
        }
        assert!(is_replay_over(&screen.frame));
    }
}

#[test]
fn an_answer_is_finished_by_playing_to_its_end_and_not_by_the_runs_of_earlier_presses() {
    let mut screen = Screen::at("heartbeat?ask=1&in-lecture=");
    for press in [ANSWER, 1, ANSWER] {
        screen.input(Input::Action(Action::ShowPress(press)));
    }
    while screen.reply() {
        assert!(screen.player.has_press_to_finish());
    }
    screen.frame_ms = 100.0;
    while screen.player.has_press_to_finish() {
        assert!(screen.now_ms < 1e6, "it never ends");
        // The page resumes an answer at each decision of its game.
        screen.press(Action::Play);
        screen.tick();
    }
    assert!(is_replay_over(&screen.frame));
}

#[test]
fn a_question_hides_its_answer_from_a_screen_reader_until_a_step_has_opened() {
    let mut screen = Screen::at("leader-and-followers?ask=1");
    for press in [1, ANSWER] {
        screen.input(Input::Action(Action::ShowPress(press)));
        loop {
            assert!(!screen.frame.has_ended() || screen.player.situation().hides_run, "press {press}");
            if !screen.reply() {
                break;
            }
        }
        assert!(!screen.player.situation().hides_run, "press {press}");
    }
}

#[test]
fn the_note_waits_only_after_an_opening_and_if_the_question_states_the_change() {
    let has_note = |url: &str, press| {
        let mut screen = Screen::at(url);
        screen.press(Action::ShowPress(press));
        rule_note::note(&screen.frame, screen.player.situation(), None, &words("en")).is_some()
    };
    let after_opening = "leader-and-followers?ask=1&in-lecture=opening";
    assert_eq!([has_note(after_opening, 0), has_note(after_opening, 1)], [false, true]);
    assert!(has_note("leader-and-followers?ask=1&in-lecture=", 0));
    assert!(has_note("leader-and-followers?ask=Why&in-lecture=opening", 0));
    assert!(has_note("boss?ask=1&in-lecture=opening", 0));
}

#[test]
fn the_note_names_the_sentence_that_has_caused_the_harm() {
    // With a rule from its URL, an incident's own few words would not be the whole truth.
    let mut screen = Screen::at("github-2018?rule=check-quorum:on");
    screen.press(Action::Seek(Time::from_ms(30_000)));
    let note = rule_note::note(&screen.frame, screen.player.situation(), None, &words("en")).expect("a note");
    assert!(!note.text.contains("Winning") && note.text.contains("that reply"), "{}", note.text);
}

#[test]
fn a_what_if_tells_its_result_until_the_next_press() {
    let mut screen = Screen::at("sandbox?embed=1&view=raft&purchase=1&seed=1&presses=3");
    let told =
        |screen: &Screen| heading(&screen.frame, &screen.player.heading_context(None, ""), &words("en"));
    screen.press(CRASH);
    while screen.frame.episode.as_ref().is_some_and(|episode| episode.takeaway.is_none()) {
        screen.tick();
    }
    assert!(told(&screen).sentence.contains("New leader"), "{:?}", told(&screen));
    assert!(told(&screen).explanation.contains("The next press"));

    screen.press(Action::ShowPress(1));
    assert!(!told(&screen).explanation.contains("The next press"));
}
