//! A link, a saved file and a slide show the screen from which they were made.

use std::sync::Mutex;

use model::frame::Frame;
use model::lesson::LessonId;
use model::time::Time;
use model::wire::{FromWorker, ToWorker};
use player::Action;
use scene::cluster::layout::{Form, Layout};
use scene::code_pane::Pane;
use scene::{export, heading, story_view};
use search::parallel_for_each;

use crate::support::hands::WORDS;
use crate::support::opening::drop_file;
use crate::support::screen::Screen;

/// No path through a lesson has as many stops.
const STOPS_MAX: usize = 30;

/// How far the main button is followed after another one.
const STOPS_OF_SIDE_PATH: usize = 3;

/// The heading, the code, the buttons and the picture.
fn sight(screen: &Screen) -> [String; 4] {
    let frame = &screen.frame;
    let heading = heading::heading(frame, &screen.player.heading_context(None, ""), &WORDS);
    let buttons = screen.buttons();
    let labels = Vec::from_iter(buttons.main.into_iter().chain(buttons.others).map(|button| button.label));
    let part = frame.game.as_ref().map(|game| game.current_part);
    let picture = story_view::draw(frame, &Layout::of(frame, Form::Wide));
    [
        format!("{part:?}: {} {}", heading.sentence, heading.explanation),
        Pane::of(frame).map(|pane| pane.describe_briefly(&WORDS).join(" ")).unwrap_or_default(),
        labels.join(" | "),
        export::svg::svg(frame, &picture, &WORDS),
    ]
}

/// The facts that a slide must share with the page. It has other buttons, and its main path may be at another time.
fn outcome(frame: &Frame) -> String {
    let game = frame.game.as_ref().expect("a lesson");
    let servers = Vec::from_iter(frame.servers.iter().map(|it| (it.role, it.last_index, it.commit_index)));
    let money = Vec::from_iter(frame.accounts.iter().map(|account| account.money));
    format!("{:?} {:?} {:?} {servers:?} {money:?}", game.chapter, game.ending, game.variant)
}

/// The faults of all that can be shared from this screen.
fn faults(lesson: LessonId, screen: &mut Screen) -> Vec<String> {
    let shared = screen.driver.receive(ToWorker::Share).into_shared();
    let from_link = Screen::at(&format!("{lesson}?{}", shared.query(shared.share.as_ref().unwrap())));
    let mut from_file = Screen::at(&format!("{lesson}?autoplay=0"));
    from_file.press(drop_file(&shared.file));

    let mut faults = Vec::new();
    for (name, opened) in [("link", from_link), ("file", from_file)] {
        let differences = sight(screen).into_iter().zip(sight(&opened)).filter(|(one, other)| one != other);
        faults.extend(differences.map(|(one, other)| format!("the {name} has {other:.200} for {one:.200}")));
    }
    let FromWorker::Story { story, .. } =
        screen.driver.receive(ToWorker::StorySoFar { opened_at: Time::ZERO })
    else {
        panic!("the run is short")
    };
    let seen = outcome(&screen.frame);
    let slides = Vec::from_iter(screen.driver.screens(story.clone()).iter().map(|it| outcome(&it.frame)));
    let is_shown = if story.path.is_own() { slides.last() == Some(&seen) } else { slides.contains(&seen) };
    if !is_shown {
        faults.push(format!("the slide lacks {seen}, and ends with {:?}", slides.last()));
    }
    faults
}

fn press_and_rest(screen: &mut Screen, press: Action) {
    screen.press(press);
    if screen.player.is_playing() {
        screen.press(Action::SkipToStop);
    }
}

/// The presses that lead through a lesson and then through its extra.
fn main_presses(lesson: LessonId) -> Vec<Action> {
    let mut screen = Screen::at(lesson.name());
    let (mut presses, mut has_extra) = (Vec::new(), true);
    while presses.len() < STOPS_MAX {
        let extra = screen.frame.game.clone().and_then(|game| game.extra).map(Action::LoadChapter);
        let Some(press) = screen.main_press().or_else(|| extra.filter(|_| std::mem::take(&mut has_extra)))
        else {
            break;
        };
        presses.push(press.clone());
        press_and_rest(&mut screen, press);
    }
    presses
}

fn after(lesson: LessonId, presses: &[Action]) -> Screen {
    let mut screen = Screen::at(lesson.name());
    presses.iter().for_each(|press| press_and_rest(&mut screen, press.clone()));
    screen
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_link_a_file_and_a_slide_have_the_screen_of_each_stop() {
    let found = Mutex::new(Vec::new());
    parallel_for_each(0..LessonId::ALL.len() as u32, |nth| {
        let lesson = LessonId::ALL[nth as usize];
        let presses = main_presses(lesson);
        for stop in 0..=presses.len() {
            let check = |path: &str, screen: &mut Screen| {
                let named =
                    faults(lesson, screen).into_iter().map(|it| format!("{lesson}, stop {stop}{path}: {it}"));
                found.lock().unwrap().extend(named);
            };
            let mut screen = after(lesson, &presses[..stop]);
            check("", &mut screen);
            for name in screen.frame.game.clone().expect("a lesson").moves {
                let press = Action::MakeMove(name.clone());
                if presses.get(stop) == Some(&press) {
                    continue;
                }
                let (mut side, mut press) = (after(lesson, &presses[..stop]), Some(press));
                for depth in 0..STOPS_OF_SIDE_PATH {
                    let Some(action) = press else { break };
                    press_and_rest(&mut side, action);
                    check(&format!(", {depth} after {name}"), &mut side);
                    press = side.main_press();
                }
            }
        }
    });
    let found = found.into_inner().unwrap();
    assert!(found.is_empty(), "{}", found.join("\n"));
}
