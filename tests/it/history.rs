//! A run has one history. Its steps are actions and replaced runs, and Undo and Redo pass both in both directions.

use model::command::{Command, Timed};
use model::ids::ServerId;
use model::time::{Span, Time};
use model::wire::{Start, ToWorker};
use player::{Action, Source};
use search::Rng;

use crate::support::opening::{ELECTION, SCRIPT, drop_file, reloaded};
use crate::support::screen::Screen;

/// Everything that makes a run the same run, at the same moment.
#[derive(Debug, PartialEq)]
struct State {
    hash: String,
    at: Time,
    commands: Vec<Timed>,
    source: Source,
    opening: Start,
}

fn state(screen: &mut Screen) -> State {
    State {
        hash: screen.hash(),
        at: screen.frame.at,
        commands: commands(screen),
        source: screen.player.source().clone(),
        opening: screen.player.opening().clone(),
    }
}

fn commands(screen: &Screen) -> Vec<Timed> {
    screen.driver.commands().to_vec()
}

fn crash(server: u8) -> Command {
    Command::Crash { server: ServerId::new(server) }
}

/// Lets a second pass, acts, and pauses.
fn act(screen: &mut Screen, action: Action) {
    screen.press(Action::Seek(screen.frame.at + Span::from_ms(1_000)));
    screen.press(action);
    screen.press(Action::Pause);
}

/// The page after two steps. The second has two commands.
fn with_two_steps(url: &str) -> Screen {
    let mut screen = Screen::at(url);
    act(&mut screen, Action::Command(crash(1)));
    act(&mut screen, Action::Commands(vec![crash(2), crash(3)]));
    screen
}

/// Returns the number of steps.
fn undo_all(screen: &mut Screen) -> usize {
    (0..1_000)
        .find(|_| {
            let is_done = !screen.frame.history.can_undo();
            screen.press(Action::Undo);
            is_done
        })
        .expect("the history has a beginning")
}

fn any_step(rng: &mut Rng, screen: &mut Screen) -> Action {
    let server = ServerId::new(rng.below(3) as u8);
    match rng.below(16) {
        0 => Action::StartOver,
        1 => drop_file(SCRIPT),
        2 => drop_file(&screen.driver.receive(ToWorker::Share).into_shared().file),
        3 => Action::SetUp { servers: rng.pick(&[3, 5]), is_paper: None },
        4 => Action::StartExperiment(1),
        5 => drop_file("This replaces nothing."),
        6 => Action::Seek(Time::from_ms(rng.below(6_000) as i64)),
        7 | 8 => Action::Undo,
        9 => Action::Redo,
        10 => Action::Undo,
        11..14 => Action::Command(Command::Crash { server }),
        _ => Action::Command(Command::Restart { server }),
    }
}

#[test]
fn undoing_steps_and_redoing_them_gives_the_same_run() {
    for seed in 0..24 {
        let mut rng = Rng::new(seed, 200);
        let mut screen = Screen::at(["sandbox", "home", "heartbeat"][seed as usize % 3]);
        for _ in 0..6 {
            for _ in 0..rng.below(8) {
                let step = any_step(&mut rng, &mut screen);
                act(&mut screen, step);
            }
            let mut passed = Vec::new();
            for _ in 0..rng.below(12) {
                if screen.frame.history.can_undo() {
                    passed.push(state(&mut screen));
                    screen.press(Action::Undo);
                }
            }
            while let Some(expected) = passed.pop() {
                screen.press(Action::Redo);
                assert_eq!(state(&mut screen), expected, "seed {seed}");
            }
        }
    }
}

#[test]
fn undo_passes_every_kind_of_replacement() {
    let set_up = Action::SetUp { servers: 3, is_paper: None };
    for (url, replacements) in [
        ("sandbox", vec![Action::StartOver, Action::StartOver, set_up, Action::StartEmpty]),
        ("sandbox", vec![Action::StartExperiment(1)]),
        ("home", vec![Action::StartOver]),
        ("heartbeat", vec![Action::StartOver]),
    ] {
        let mut screen = with_two_steps(url);
        let before = state(&mut screen);
        replacements.iter().for_each(|action| _ = screen.press(action.clone()));
        screen.press(drop_file("This replaces nothing."));
        replacements.iter().for_each(|_| _ = screen.press(Action::Undo));
        assert_eq!(state(&mut screen), before, "{url}: {replacements:?}");
        assert_eq!(undo_all(&mut screen), 2, "{url}: {replacements:?}");
    }
}

#[test]
fn the_actions_of_a_run_that_comes_back_are_undone_down_to_its_opening() {
    for url in ["sandbox", "sandbox?paper=1", "sandbox?servers=4", "home"] {
        let opening = commands(&Screen::at(url));
        let mut before = with_two_steps(url);
        let run = before.driver.receive(ToWorker::Share).into_shared();
        let mut ways = vec![
            drop_file(&run.file),
            drop_file(&run.script),
            Action::Open(Source::Link(run.share.unwrap())),
        ];
        ways.extend(before.recent_runs.iter().map(|row| row.open(String::new())));
        for way in ways {
            let mut screen = Screen::at(url);
            screen.press(way.clone());
            screen.press(Action::Undo);
            assert_eq!(commands(&screen), commands(&before)[..commands(&before).len() - 2], "{url}: {way:?}");
            screen.press(Action::Undo);
            assert_eq!(commands(&screen), opening, "{url}: {way:?}");
            assert!(!screen.frame.history.has_actions, "{url}: {way:?}");
        }
    }
}

#[test]
fn more_actions_than_the_driver_has_versions_are_undone() {
    let mut screen = with_two_steps("sandbox");
    screen.press(Action::StartOver);
    for _ in 0..30 {
        act(&mut screen, Action::Command(crash(4)));
        act(&mut screen, Action::Command(Command::Restart { server: ServerId::new(4) }));
    }
    assert_eq!(undo_all(&mut screen), 2 + 1 + 60);
    assert_eq!(commands(&screen), commands(&Screen::at("sandbox")));
}

#[test]
fn undo_leaves_what_was_prepared() {
    for url in [
        "home?embed=1&id=one",
        "heartbeat",
        "generation-clock",
        ELECTION,
        "heartbeat?embed=1&id=one&story=main",
    ] {
        let opening = commands(&Screen::at(url));
        let mut before = Screen::at(url);
        act(&mut before, Action::Command(crash(3)));
        assert_ne!(commands(&before), opening, "{url}");
        for mut screen in [reloaded(url, &before), before] {
            undo_all(&mut screen);
            assert_eq!(commands(&screen), opening, "{url}");
        }
    }
}

#[test]
fn the_link_of_a_lesson_or_an_incident_keeps_its_opening() {
    for (url, steps) in [("heartbeat", 1), ("cloudflare-2020", 0)] {
        let mut before = Screen::at(url);
        let opening = commands(&before);
        act(&mut before, Action::Command(crash(3)));
        let link = before.driver.receive(ToWorker::Share).into_shared().share.unwrap();
        let mut screen = Screen::at(&format!("{url}?s={link}"));
        assert_eq!((undo_all(&mut screen), commands(&screen)), (steps, opening), "{url}");
    }
}

#[test]
fn undo_stops_at_the_start_of_a_chapter() {
    let mut screen = with_two_steps("heartbeat");
    screen.press(Action::StartOver);
    screen.press(Action::LoadChapter(Box::new(Start {
        chapter: 1,
        ..screen.player.opening().without_commands()
    })));
    assert!(!screen.frame.history.can_undo());
}
