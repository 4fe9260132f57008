//! Crashes each server at each stop of a lesson, follows the main button from there, and checks the words and the
//! buttons against the run.

use driver::Driver;
use lessons::Lesson;
use model::command::Command;
use model::frame::{Answer, Fact, Frame, MainButton};
use model::ids::ServerId;
use model::lesson::LessonId;
use model::words::Words;
use player::Action;
use scene::lesson_prompt::prompt;
use scene::selection::focus_target;
use search::{Rng, parallel_for_each};
use tests::{World, sample_size, words};

use crate::support::hands::id;
use crate::support::screen::Screen;

/// No chapter has more stops.
const STOPS_MAX: usize = 10;

/// The frame at each further stop of the chapter.
fn stops_after_crash(mut screen: Screen, server: ServerId) -> Vec<Frame> {
    screen.press(Action::Commands(vec![Command::Crash { server }]));
    screen.press(Action::Pause);
    let mut stops = vec![screen.frame.clone()];
    while let Some(press @ (Action::MakeMove(_) | Action::Play | Action::Step)) = screen.main_press()
        && stops.len() < STOPS_MAX
    {
        screen.press(if press == Action::Step { Action::Play } else { press });
        screen.press(Action::SkipToStop);
        stops.push(screen.frame.clone());
        if screen.frame.game.as_ref().is_some_and(|game| game.main_button.is_none()) {
            break;
        }
    }
    stops
}

fn told(frame: &Frame, words: &Words) -> String {
    prompt(frame, words).unwrap_or_default().into_texts().join(" ")
}

/// Phrases of prompts, endings and buttons, each with whether it would be true of this frame.
fn claims(frame: &Frame) -> Vec<(String, bool)> {
    let facts = || frame.episode.iter().flat_map(|episode| &episode.lines).map(|line| &line.fact);
    let down = frame.server_ids().filter(|id| frame.is_down(*id)).count();
    let refusers: usize = facts()
        .map(|fact| if let Fact::RefusesOldTerm { servers, .. } = fact { servers.len() } else { 0 })
        .sum();
    let mut claims = vec![
        ("survived two crashes".to_string(), down >= 2),
        ("told everyone".to_string(), down == 0),
        ("in its reply cache".to_string(), facts().any(|fact| matches!(fact, Fact::FindsInCache { .. }))),
        (" is the new leader".to_string(), frame.leader().is_some()),
        ("A tells her that the sword is sold out".to_string(), false),
        ("The followers do not know yet".to_string(), down == 0),
        ("Each follower has told".to_string(), down == 0),
        ("Each follower applies".to_string(), down == 0),
        ("B, C, D and E refuse".to_string(), refusers == 4),
        ("The refusal made".to_string(), refusers > 0),
        ("{".to_string(), false),
    ];
    for id in frame.server_ids() {
        let is_up = !frame.is_down(id);
        let leads = frame.leader().is_some_and(|leader| leader.id == id);
        let said = |wanted| {
            facts().any(|fact| matches!(*fact, Fact::Tells { server, answer, .. } if (server, answer) == (id, wanted)))
        };
        let has_found =
            facts().any(|fact| matches!(*fact, Fact::FindsInCache { server, .. } if server == id));
        claims.extend([
            (format!("{id} has crashed"), !is_up),
            (format!("{id}, which lost power"), !is_up),
            (format!("{id} sold the"), said(Answer::Done)),
            (format!("{id}’s sale"), said(Answer::Done)),
            (format!("{id} refused"), said(Answer::NotEnoughMoney)),
            (format!("{id}, which handled"), said(Answer::Done) && said(Answer::NotEnoughMoney)),
            (format!("{id} recognized the retry"), has_found),
            (format!("{id} follows"), is_up),
            (format!("follows {id}"), leads),
            (format!("new leader {id}"), leads),
        ]);
        for state in [
            "is the leader",
            "sends a heartbeat",
            "leads term",
            "answers reads",
            "may answer reads",
            "measures its",
            "cannot reach",
            "has no lease",
            "still thinks",
            "has stored",
            "has applied",
            "has committed",
        ] {
            claims.push((format!("{id} {state}"), is_up));
        }
        for button in ["Pick", "Crash", "swords from", "asks", "Retry with", "Cut"] {
            claims.push((format!("{button} {id}"), is_up));
        }
    }
    claims
}

fn check(frame: &Frame, words: &Words, case: &str) {
    let game = frame.game.as_ref().expect("a game");
    let labels = game.moves.iter().filter_map(|name| words.get(&game.text_key(&format!("move-{name}"))));
    let mut shown: Vec<String> = labels.map(str::to_string).collect();
    shown.push(told(frame, words));
    for (claim, is_true) in claims(frame) {
        assert!(is_true || !shown.iter().any(|text| text.contains(&claim)), "{case}: “{claim}” in {shown:?}");
    }
}

#[test]
fn no_crash_makes_a_prompt_an_ending_or_a_button_false() {
    let few = [LessonId::LeaderAndFollowers, LessonId::GenerationClock, LessonId::MajorityQuorum];
    let lessons = sample_size(&few[..], LessonId::ALL);
    let words = words("en");
    parallel_for_each(0..lessons.len() as u32, |nth| {
        let lesson = lessons[nth as usize];
        for (stop, screen) in (0..).map_while(|stop| Screen::at_stop(lesson, stop)).enumerate() {
            for server in focus_target::ids(&screen.frame) {
                let again = Screen::at_stop(lesson, stop).expect("the same stop");
                for frame in stops_after_crash(again, server) {
                    check(&frame, &words, &format!("{lesson}, {server} crashed at stop {stop}"));
                }
            }
        }
    });
}

#[test]
fn an_ending_names_the_servers_of_the_run_or_offers_another_try() {
    let after_crash = |lesson: LessonId, server: &str| {
        let stops = stops_after_crash(Screen::at(lesson.name()), server.parse().expect("a server"));
        stops.last().expect("a stop").clone()
    };
    let words = words("en");
    let rerouted = told(&after_crash(LessonId::LeaderAndFollowers, "B"), &words);
    assert!(rerouted.starts_with("C refused") && rerouted.contains("D’s sale"), "{rerouted}");

    let leaderless = after_crash(LessonId::MajorityQuorum, "A");
    assert!(told(&leaderless, &words).starts_with("This run took a different turn."));
    assert_eq!(leaderless.game.expect("a game").main_button, Some(MainButton::Again));
}

#[test]
fn a_lessons_own_moves_stay_on_course() {
    parallel_for_each(0..sample_size(1, 20), |nth| {
        for lesson in Lesson::ALL {
            for walkthrough in lesson.endings().filter_map(|ending| ending.walkthrough) {
                let frame = World::of(Driver::play(lesson.id, walkthrough, LessonId::SEED + nth)).frame();
                assert!(
                    !frame.game.expect("a game").is_off_course,
                    "{}, try {nth}: {walkthrough}",
                    lesson.id
                );
            }
        }
    });
}

/// Each try leaves the main path at some stop. It presses at stops, after single steps, and while the run plays.
#[test]
fn any_sequence_of_a_lessons_buttons_stays_on_course() {
    // Lessons 1 and 2 simulate up to a million customers, and their transcripts have every branch.
    let lessons = &LessonId::ALL[2..];
    parallel_for_each(0..sample_size(10, 300) * lessons.len() as u32, |seed| {
        let lesson = lessons[seed as usize % lessons.len()];
        let mut rng = Rng::new(seed, 155);
        let mut screen =
            Screen::at_stop(lesson, rng.below(16) as usize).unwrap_or_else(|| Screen::at(lesson.name()));
        screen.frame_ms = 100.0;
        for _ in 0..12 {
            let mut presses = screen.other_presses();
            presses.push(screen.main_press().unwrap_or(Action::PlayAgain));
            screen.press(presses.swap_remove(rng.below(presses.len() as u64) as usize));
            match rng.below(4) {
                0 => (0..rng.below(40)).for_each(|_| _ = screen.tick()),
                1 if screen.player.is_playing() => _ = screen.press(Action::Step),
                _ => _ = screen.press(Action::SkipToStop),
            }
            let game = screen.frame.game.as_ref().expect("a game");
            assert!(!game.is_off_course, "{lesson}, seed {seed}: {:?}", screen.driver.commands());
        }
    });
}

#[test]
fn a_lesson_says_that_it_waits_for_a_majority_until_a_restart() {
    let words = words("en");
    let servers = ['C', 'D', 'E'].map(id);
    for lesson in [LessonId::Heartbeat, LessonId::UpdateQueue, LessonId::IdempotentReceiver] {
        let mut screen = Screen::at(lesson.name());
        screen.press(Action::Commands(servers.map(|server| Command::Crash { server }).into()));
        while let Some(press @ Action::MakeMove(_)) = screen.main_press() {
            screen.press(press);
        }
        assert!(told(&screen.frame, &words).starts_with("Too few servers are running."), "{lesson}");

        screen.press(Action::Commands(servers.map(|server| Command::Restart { server }).into()));
        assert!(!told(&screen.frame, &words).starts_with("Too few"), "{lesson}");
    }
}
