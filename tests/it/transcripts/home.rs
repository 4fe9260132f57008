//! The home page's four buttons.

use super::Transcript;
use crate::support::home_presses::Button::{self, Back, Buy, Crash, Retry};
use crate::support::home_presses::sequences;
use crate::support::screen::Screen;

#[test]
fn home_is_up_to_date() {
    let mut transcript =
        Transcript::new("A case prints only its last episode, because a shorter case has the others.");
    transcript.begin_case("Arrival");
    transcript.visit(&after(&[]));

    for buttons in (1..=3).flat_map(sequences) {
        let (last, earlier) = buttons.split_last().expect("a press");
        let mut screen = after(earlier);
        screen.press(last.action());
        screen.read_answer();
        transcript.begin_case(&names(&buttons));
        transcript.visit(&screen);
    }

    // Two servers campaign in vain, and the return falls into different rounds.
    for seconds in [10.0, 60.0] {
        pair(&mut transcript, &[Crash, Crash], &[Crash, Back], seconds);
    }
    for buttons in sequences(2) {
        pair(&mut transcript, &[], &buttons, 1.5);
    }
    for second in [Crash, Retry, Buy] {
        pair(&mut transcript, &[Crash], &[Back, second], 1.5);
    }
    // The leader crashes while it copies the order, and after the commit.
    for seconds in [3.0, 5.0] {
        pair(&mut transcript, &[], &[Buy, Crash], seconds);
    }
    transcript.compare("home");
}

/// The second button of the pair comes after this many seconds, with or without an answer.
fn pair(transcript: &mut Transcript, earlier: &[Button], pair: &[Button], seconds: f64) {
    let mut screen = after(earlier);
    screen.press(pair[0].action());
    screen.wait_ms(seconds * 1_000.0);
    screen.press(pair[1].action());
    screen.read_answer();
    transcript.begin_case(&format!("{} after {seconds} s", names(&[earlier, pair].concat())));
    transcript.visit(&screen);
}

/// The page after a visitor has pressed these buttons, and has waited for each answer.
fn after(buttons: &[Button]) -> Screen {
    let mut screen = Screen::at("home");
    screen.frame_ms = 100.0;
    screen.read_answer();
    for button in buttons {
        screen.press(button.action());
        screen.read_answer();
    }
    screen.presses.clear();
    screen
}

fn names(buttons: &[Button]) -> String {
    buttons.iter().map(|button| format!("{button:?}")).collect::<Vec<_>>().join(", ")
}
