//! The sandbox's "Things to try".

use model::frame::MessageKind::Append;
use model::frame::{Extension, Frame, Role};
use player::host::url_params::FREE_PLAY;
use player::{Action, Session, Visit};
use scene::sandbox::experiments::{Experiment, NUMBERS};
use tests::words;

use crate::support::hands::{BUY, CRASH, WORDS, in_flight};
use crate::support::screen::{Screen, visit};
use crate::support::tasks::{Steps, TASKS, chosen, crash_three, cut_one_link, has_leader};

#[test]
fn each_task_shows_its_answer() {
    for (number, task) in NUMBERS.zip(TASKS) {
        assert!(task(&mut chosen()).is_some(), "task {number}");
    }
}

/// A student's own timing changes the run. Only the split vote is set up before any time passes.
#[test]
fn the_tasks_work_with_nearly_all_other_seeds() {
    const SPLIT_VOTE: u8 = 7;
    for (number, task) in NUMBERS.zip(TASKS).filter(|(number, _)| *number != SPLIT_VOTE) {
        let fails = |seed: &u32| {
            let mut screen = Screen::free_play(*seed);
            screen.push(Action::Pause).and_then(|()| task(&mut screen)).is_none()
        };
        let failed: Vec<u32> = (1..=20).filter(fails).collect();
        assert!(failed.len() <= 1, "task {number} fails with the seeds {failed:?}");
    }
}

#[test]
fn one_of_four_appends_travels_on_in_the_plain_sandbox_too() {
    for (seed, ticks) in (1..).zip([0, 1, 2, 3]) {
        let mut screen = Screen::visited("", seed);
        screen.press(BUY);
        screen.play_until(|frame| in_flight(frame, Append).len() == 4).unwrap();
        (0..ticks).for_each(|_| _ = screen.tick());
        screen.press(Action::Pause);
        for left in [3, 2, 1] {
            screen.drop_first(Append).unwrap();
            assert_eq!(in_flight(&screen.frame, Append).len(), left);
        }
    }
}

#[test]
fn the_words_name_the_extension_that_decides_an_experiment() {
    let only_check_quorum = "?paper=1&rule=check-quorum:on";
    let cases: [(&str, Steps, Extension, &str); 6] = [
        ("", |it| it.on('A', "Time out now"), Extension::PreVoteFailed, "Pre-vote kept A"),
        ("", |it| it.on('A', "Cut off"), Extension::PreVoteFailed, "Pre-vote kept A"),
        ("", cut_one_link, Extension::PreVoteFailed, "Pre-vote kept A"),
        ("", crash_three, Extension::PreVoteFailed, "Pre-vote"),
        ("", |it| it.split("ABE|CD"), Extension::QuorumMissed, "Check-quorum made C"),
        (only_check_quorum, cut_one_link, Extension::VotesWithheld, "refused A"),
    ];
    let decided_by = |frame: &Frame| frame.episode.as_ref()?.decided_by.map(|(extension, _)| extension);
    for (query, steps, extension, words) in cases {
        let mut screen = Screen::visited(query, 1);
        steps(&mut screen).unwrap();
        assert!(screen.play_until(|frame| decided_by(frame) == Some(extension)).is_some(), "{words}");
        assert!(screen.episode(&WORDS).extension.contains(words), "{words}");
    }
    let mut screen = Screen::visited("", 1);
    screen.push(CRASH).and_then(|()| screen.play_until(has_leader)).unwrap();
    assert_eq!(decided_by(&screen.frame), None, "this election ends as in the paper");
}

#[test]
fn the_steps_quote_only_the_names_of_buttons() {
    for (lang, quotes) in [("en", ['“', '”']), ("ko", ['‘', '’'])] {
        let words = words(lang);
        let buttons = words.iter().filter(|(key, _)| key.starts_with("button.") || key.starts_with("setup."));
        let names: Vec<String> = buttons
            .flat_map(|(_, name)| ["A", "B", "C", "E"].map(|it| name.replace("{server}", it)))
            .collect();
        for step in NUMBERS.flat_map(|number| Experiment::read(number, &words).unwrap().steps) {
            for quoted in step.split(quotes).skip(1).step_by(2) {
                assert!(names.iter().any(|name| name == quoted), "{quoted} in {step}");
            }
        }
    }
}

#[test]
fn a_link_opens_the_same_run_and_only_play_moves_it() {
    let mut screen =
        Screen::new(Visit { random_seed: 9, ..visit(&format!("sandbox{FREE_PLAY}&try=1&motion=reduce")) });
    assert_eq!(screen.player.opening(), chosen().player.opening());
    screen.push(CRASH).unwrap();
    assert!(!screen.player.is_playing());
}

#[test]
fn undo_and_starting_over_keep_the_experiment() {
    for action in [Action::Undo, Action::StartOver] {
        let mut screen = chosen();
        screen.push(Action::Play).and_then(|()| screen.push(action)).unwrap();
        assert!(screen.player.experiment().is_some() && !screen.player.is_playing());
    }
}

#[test]
fn undo_leaves_the_experiment_for_a_run_that_the_user_has_worked_on() {
    let mut screen = Screen::free_play(1);
    screen.push(CRASH).unwrap();
    screen.press(Action::StartExperiment(3));
    screen.press(Action::Undo);
    assert_eq!(screen.player.experiment(), None);
}

#[test]
fn a_reload_returns_to_the_run_and_another_build_opens_it_from_its_share_string() {
    for mut before in [chosen(), Screen::free_play(1), Screen::free_play(2)] {
        before.push(CRASH).unwrap();
        let reload =
            |session| Screen::new(Visit { session: Some(session), ..visit(&format!("sandbox{FREE_PLAY}")) });
        let session = before.session.unwrap();
        let same_build = reload(session.clone());
        assert_eq!(same_build.frame.servers, before.frame.servers);
        assert_eq!(same_build.player.experiment(), before.player.experiment());

        let mut screen = reload(Session { bookmark: None, ..session });
        assert_eq!(screen.frame.servers, before.frame.servers);
        assert!(screen.frame.servers.iter().any(|server| server.role == Role::Down));
        screen.push(Action::BringBack).unwrap();
        assert!(screen.frame.servers.iter().all(|server| server.role != Role::Down));
    }
}

#[test]
fn a_task_offers_the_previous_run_only_if_the_user_has_acted_in_it() {
    let mut screen = chosen();
    assert!(screen.notice.is_none());
    assert!(screen.press(Action::StartExperiment(2)));
    screen.push(CRASH).unwrap();
    screen.press(Action::StartExperiment(3));
    assert!(screen.notice.is_some());
}

#[test]
fn next_is_suggested_once_the_student_has_acted_in_a_step() {
    let mut screen = Screen::at("sandbox?view=raft&paper=1");
    screen.press(Action::StartExperiment(7));
    assert!(!screen.player.has_acted_in_experiment());
    screen.press(CRASH);
    assert!(screen.player.has_acted_in_experiment());

    screen.press(Action::ShowExperiment(Some(player::ExperimentPage { number: 7, step: 1 })));
    screen.watch_for(&tests::words("en"), 1);
    assert!(!screen.player.has_acted_in_experiment(), "time alone is no action");
}
