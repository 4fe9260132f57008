//! A presenter's own action on a story slide gets home's verdict as its headline.

use model::command::Command;
use model::frame::Frame;
use model::ids::ServerId;
use model::lesson::LessonId;
use player::Action;
use player::story::caption_of_what_if;
use scene::queries::all_accept_writes;

use crate::support::hands::WORDS;
use crate::support::screen::Screen;

fn headline(screen: &Screen) -> String {
    let (story, place) = (screen.player.story().unwrap(), screen.player.story_place().unwrap());
    caption_of_what_if(&story, place, &screen.frame, &WORDS).headline
}

fn running(frame: &Frame) -> Vec<ServerId> {
    frame.server_ids().filter(|id| !frame.is_down(*id)).collect()
}

/// A story slide at each of its screens before the last, if it has five servers under a leader's rules.
fn screens() -> impl Iterator<Item = (String, u16, Screen)> {
    let of_lesson = |lesson: LessonId| {
        let url = format!("{lesson}?story=main");
        (0..Screen::at(&url).player.last_press().unwrap()).map(move |press| {
            let mut screen = Screen::at(&url);
            screen.frame_ms = 100.0;
            screen.press(Action::ShowPress(press));
            screen.press(Action::FinishPress);
            (format!("{lesson} at {press}"), press, screen)
        })
    };
    LessonId::patterns().flat_map(of_lesson).filter(|(.., screen)| screen.frame.servers.len() == 5)
}

/// Plays until the question has its answer, for which an audience does not wait long.
fn verdict(screen: &mut Screen, origin: &str) -> String {
    let start_ms = screen.now_ms;
    while headline(screen).ends_with('?') {
        assert!(screen.now_ms - start_ms < 25_000.0, "{origin}: “{}” stays open", headline(screen));
        screen.tick();
    }
    headline(screen)
}

#[test]
fn two_of_five_are_told_to_be_too_few_and_one_press_returns_to_the_talk() {
    for (origin, press, mut screen) in screens() {
        let hash = screen.hash();
        let leader = screen.frame.leader().map(|it| it.id);
        while let [server, _, _, ..] = running(&screen.frame)[..] {
            let server = leader.filter(|it| running(&screen.frame).contains(it)).unwrap_or(server);
            screen.press(Action::Command(Command::Crash { server }));
        }
        let expected = match all_accept_writes(&screen.frame) {
            true => "Without a leader, 2 of 5 sell on their own.",
            false => "No leader: 2 of 5 is no majority.",
        };
        assert_eq!(verdict(&mut screen, &origin), expected, "{origin}");

        screen.press(Action::ShowPress(press));
        screen.press(Action::FinishPress);
        assert!(!screen.player.situation().is_what_if && screen.frame.what_if.is_none(), "{origin}");
        assert_eq!(screen.hash(), hash, "{origin}");
    }
}

#[test]
fn a_crashed_leader_gets_a_verdict_that_is_true_of_the_picture() {
    let mut takeovers = 0;
    for (origin, _, mut screen) in screens().filter(|(.., screen)| !all_accept_writes(&screen.frame)) {
        let Some(server) = screen.frame.leader().map(|it| it.id) else { continue };
        screen.press(Action::Command(Command::Crash { server }));
        let verdict = verdict(&mut screen, &origin);
        let leader = screen.frame.leader().map(|it| it.id);
        if verdict.starts_with("New leader") {
            assert!(leader.is_some_and(|it| it != server), "{origin}: {verdict}");
            takeovers += 1;
        } else if verdict.starts_with("No leader") {
            assert!(leader.is_none() && running(&screen.frame).len() < 3, "{origin}: {verdict}");
        }
    }
    assert!(takeovers > 15, "only {takeovers}");
}
