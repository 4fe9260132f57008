//! The page spares the worker and the battery while nothing happens.

use model::command::Command;
use model::ids::ServerId;
use model::wire::ToWorker;
use player::host::url_params::StageView;
use player::{Action, Input};

use crate::support::screen::Screen;

fn playing(url: &str) -> Screen {
    let mut screen = Screen::at(url);
    screen.press(Action::Play);
    screen
}

fn pass_seconds(screen: &mut Screen, seconds: u32) {
    for _ in 0..(f64::from(seconds) * 1_000.0 / screen.frame_ms) as u32 {
        screen.tick();
    }
}

#[test]
fn most_animation_frames_send_no_request() {
    for url in ["home", "home?view=raft", "sandbox", "sandbox?speed=0.1", "heartbeat"] {
        let mut screen = playing(url);
        pass_seconds(&mut screen, 10);
        assert!(screen.player.is_animating(), "{url}");
        assert!(screen.sent < 300, "{url}: {} requests in 600 frames", screen.sent);
    }
}

#[test]
fn an_action_between_two_events_happens_at_the_time_on_the_screen() {
    let actions = [
        Action::Command(Command::Crash { server: ServerId::new(1) }),
        Action::Ask(ToWorker::Share),
        Action::ShowView(StageView::Raft),
        Action::SetSpeed(Some(0.5)),
    ];
    for action in actions {
        let mut screen = playing("sandbox");
        pass_seconds(&mut screen, 3);
        let is_ahead = |screen: &Screen| screen.player.now() > screen.driver.sim().now();
        while !is_ahead(&screen) {
            screen.tick();
        }
        let shown = screen.player.now();
        screen.press(action.clone());
        // A command gets the next whole millisecond.
        let expected = if matches!(action, Action::Command(_)) { shown.round_up_to_ms() } else { shown };
        assert_eq!((screen.driver.sim().now(), screen.player.now()), (expected, expected), "{action:?}");
    }
}

#[test]
fn playback_goes_on_after_a_change_that_has_crossed_a_reply() {
    for action in [Action::SetSpeed(None), Action::ShowView(StageView::Raft)] {
        for frames in 1..12 {
            let mut screen = playing("sandbox?speed=0.1");
            for _ in 0..frames {
                screen.tick();
            }
            screen.now_ms += screen.frame_ms;
            screen.input(Input::Tick(screen.now_ms));
            screen.press(action.clone());
            let before = screen.player.now();
            pass_seconds(&mut screen, 3);
            assert!(screen.player.now().since(before).us() > 5_000, "{action:?} after {frames} frames");
        }
    }
}

#[test]
fn an_untouched_page_with_only_heartbeats_stops_drawing_until_any_input() {
    let animates_after = |url: &str, seconds| {
        let mut screen = playing(url);
        screen.frame_ms = 100.0;
        pass_seconds(&mut screen, seconds);
        (screen.player.is_animating(), screen)
    };
    assert!(animates_after("home", 150).0);
    assert!(animates_after("sandbox?embed=1", 240).0, "an audience watches a frame without touching it");
    for url in ["home", "heartbeat"] {
        let (is_animating, mut screen) = animates_after(url, 240);
        assert!(!is_animating && screen.player.is_playing(), "{url}");
        let stopped_at = screen.player.now();
        screen.input(Input::Touched { is_projected: false });
        pass_seconds(&mut screen, 1);
        assert!(screen.player.now() > stopped_at, "{url}");
    }
}
