//! A user's run is not lost: its links and files have all its actions, and the edits of its slide stay.

use model::command::{Command, Timed};
use model::frame::Stride;
use model::ids::ServerId;
use model::time::Time;
use model::wire::{ExportedRun, FromWorker, ToWorker};
use player::Action;
use scene::panels::slide_draft::Draft;
use scene::slide::panels::Panels;
use simulation::share;

use crate::support::hands::CRASH;
use crate::support::opening::drop_file;
use crate::support::screen::Screen;

/// The page after crashes at 5 and at 7 seconds, rewound to between them.
fn rewound(url: &str) -> Screen {
    let mut screen = Screen::at(url);
    for (ms, server) in [(5_000, 1), (7_000, 2)] {
        screen.press(Action::Seek(Time::from_ms(ms)));
        screen.press(Action::Command(Command::Crash { server: ServerId::new(server) }));
    }
    screen.press(Action::Pause);
    screen.press(Action::Seek(Time::from_ms(6_000)));
    screen
}

fn export(screen: &mut Screen) -> ExportedRun {
    screen.driver.receive(ToWorker::Share).into_shared()
}

fn crashes(commands: &[Timed]) -> usize {
    commands.iter().filter(|timed| matches!(timed.command, Command::Crash { .. })).count()
}

#[test]
fn only_the_code_for_a_story_lacks_later_actions() {
    // The number of crashes and the opening time, at this moment and from the beginning.
    let whole = [Some((2, 6_000)), Some((2, 0))];
    for (url, is_code, expected) in [
        ("sandbox", false, whole),
        ("sandbox", true, whole),
        ("home", false, whole),
        ("home", true, [Some((1, 6_000)), None]),
    ] {
        let mut screen = rewound(url);
        let run = export(&mut screen);
        let found = [true, false].map(|is_at_moment| {
            let start =
                share::decode(&screen.player.share_string(&run, is_code, is_at_moment)?).unwrap().start;
            Some((crashes(&start.commands), start.at.ms()))
        });
        assert_eq!(found, expected, "{url}, code: {is_code}");
    }
}

#[test]
fn a_saved_run_and_a_script_have_the_later_actions() {
    let run = export(&mut rewound("sandbox"));
    for text in [run.file, run.script] {
        let mut screen = Screen::at("sandbox");
        screen.press(drop_file(&text));
        assert_eq!(crashes(screen.driver.commands()), 2, "{text}");
    }
}

#[test]
fn a_rewound_link_lists_its_later_actions() {
    let mut before = rewound("sandbox");
    let mut screen = Screen::at(&format!("sandbox?s={}", export(&mut before).share.unwrap()));
    let actions = |screen: &mut Screen| match screen.driver.receive(ToWorker::Marks) {
        FromWorker::Marks(track) => track.actions,
        _ => panic!("there are no marks"),
    };
    assert_eq!(actions(&mut screen), actions(&mut before));
    assert_eq!(screen.hash(), before.hash());
}

#[test]
fn an_untouched_page_needs_no_share_string() {
    for url in ["home", "sandbox", "heartbeat"] {
        let mut screen = Screen::at(url);
        let run = export(&mut screen);
        assert_eq!(screen.player.share_string(&run, false, false), None, "{url}");
    }
}

#[test]
fn the_edits_of_a_slide_outlast_the_playing_of_its_run() {
    let mut screen = rewound("sandbox");
    let draft = |screen: &mut Screen| {
        let run = export(screen);
        let request = ToWorker::SlideSteps { file: run.so_far, opened_at: Time::ZERO, stride: Stride::Raft };
        let FromWorker::SlideSteps(steps) = screen.driver.receive(request) else { panic!("no steps") };
        (run.identity, Draft::new(steps.into(), Stride::Raft, Panels::ALL, None).unwrap())
    };
    let (run, mut edited) = draft(&mut screen);
    edited.own_title = Some("Mine".into());
    edited.end_at(edited.ends().0 + 1);

    screen.press(Action::Seek(Time::from_ms(9_000)));
    let (same_run, mut later) = draft(&mut screen);
    later.resume(edited.edits());
    assert_eq!((same_run, later.edits()), (run, edited.edits()));

    screen.press(CRASH);
    assert_ne!(draft(&mut screen).0, run);
}
