//! The page's choices of words and buttons that no transcript shows.

use model::lesson::LessonId;
use player::host::url_params::{FREE_PLAY, StageView};
use player::lesson_buttons::SKIP;
use player::{Action, ExperimentPage, episode, rule_note};
use scene::sandbox::experiments::{Experiment, NUMBERS, watched};

use crate::support::hands::WORDS;
use crate::support::screen::Screen;
use crate::support::tasks::{TASKS, chosen};

fn names_rule(screen: &Screen) -> bool {
    rule_note::names_rule(&screen.frame, screen.player.situation())
}

fn play_to_ending(screen: &mut Screen) {
    while !screen.frame.has_ended() {
        screen.press(screen.main_press().expect("a main button"));
        screen.press(Action::SkipToStop);
    }
}

#[test]
fn a_note_never_gives_away_a_lessons_answer() {
    let mut lesson = Screen::at("leader-and-followers");
    assert!(!names_rule(&lesson));
    play_to_ending(&mut lesson);
    assert!(!names_rule(&lesson), "the page explains the rule");

    let mut slide = Screen::at("leader-and-followers?embed=1");
    assert!(!names_rule(&slide));
    play_to_ending(&mut slide);
    assert!(names_rule(&slide), "a slide has no other explanation");

    let mut question = Screen::at("leader-and-followers?embed=1&ask=1");
    assert!(question.frame.has_ended() && !names_rule(&question), "the answer is open behind the question");
    question.press(Action::ShowPress(2));
    question.press(Action::FinishAnswer);
    assert!(names_rule(&question));

    assert!(names_rule(&Screen::at("leader-and-followers?rule=quorum:one")));
    assert!(names_rule(&Screen::at("sandbox?rule=quorum:one")));
}

#[test]
fn the_sandbox_invites_until_a_press_asks_a_question() {
    let said = |screen: &Screen| {
        let situation = screen.player.situation();
        let shown = episode::shown(&screen.frame, situation, &WORDS);
        [episode::title(&shown, situation, &WORDS).heading, episode::hint(&shown, situation, &WORDS)]
    };
    let mut screen = Screen::visited(FREE_PLAY, 1);
    assert_eq!(said(&screen), ["what-if.invitation", "queue.hint-press"].map(|key| WORDS.text(key)));

    screen.press(Action::Crash);
    screen.press(Action::Play);
    assert_eq!(
        said(&screen),
        ["episode.question.takeover", "episode.hint.reasons"].map(|key| WORDS.text(key))
    );
    screen.press(Action::Pause);
    assert_eq!(said(&screen)[1], "", "the reasons are in sight");
}

#[test]
fn the_main_button_skips_while_a_chapter_plays() {
    let mut screen = Screen::at("heartbeat");
    screen.press(screen.main_press().unwrap());
    assert!(screen.player.is_playing());
    assert_eq!(screen.buttons().main.unwrap().id, SKIP);
}

#[test]
fn a_move_on_a_server_gets_a_button_in_the_timeline() {
    let has_touch = |screen: &Screen| screen.frame.game.as_ref().is_some_and(|game| game.touch.len() > 1);
    let mut stops = (0..).map_while(|stop| Screen::at_stop(LessonId::Heartbeat, stop));
    let mut screen = stops.find(has_touch).expect("the lesson asks for a server");
    let before = screen.buttons().others.len();
    screen.press(Action::ShowView(StageView::Timeline));
    assert!(screen.buttons().others.len() > before);
}

#[test]
fn only_a_lessons_last_ending_links_to_the_next_page() {
    let stops: Vec<Screen> = (0..).map_while(|stop| Screen::at_stop(LessonId::Heartbeat, stop)).collect();
    let links: Vec<_> = stops.iter().map(|screen| screen.buttons().next_page.map(|link| link.href)).collect();
    let (last, earlier) = links.split_last().unwrap();
    assert_eq!(last.as_deref(), Some("../generation-clock/"));
    assert!(earlier.iter().all(Option::is_none));
}

#[test]
fn the_line_that_an_experiment_asks_to_watch_for_is_the_last_to_give_way() {
    for (number, task) in NUMBERS.zip(TASKS) {
        let mut screen = chosen();
        task(&mut screen).expect("the task works");
        let step = Experiment::read(number, &WORDS).unwrap().steps.len() - 1;
        screen.press(Action::ShowExperiment(Some(ExperimentPage { number, step })));
        screen.watch_for(&WORDS, 20);

        let shown = episode::shown(&screen.frame, screen.player.situation(), &WORDS);
        let lines = &screen.frame.episode.as_ref().unwrap().lines;
        for kind in watched(number, step) {
            let nth = lines.iter().rposition(|line| line.kind == *kind);
            let nth = nth.unwrap_or_else(|| panic!("experiment {number} has no line of {kind:?}"));
            let is_deciding = shown.deciding_line() == Some(&shown.lines[nth]);
            assert!(is_deciding || shown.dispensable_lines().last() == Some(&nth), "{number}: {kind:?}");
        }
    }
}
