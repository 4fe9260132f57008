//! The marks in a picture agree with the words beside it.

use model::frame::ProgressMarks;
use scene::slide::presses::Presses;

use super::*;

/// C misses a purchase, and the next leader repairs its log.
const REPAIR: &str = "world seed=4 customers=1 sync-ms=40 jitter-ms=100 pre-vote=off check-quorum=off
    time-out server=A
    until A mark=1
    crash server=C
    buy client=Cheolsu item=magic-shield
    until Cheolsu 1=done
    crash server=A
    restart server=C
    time-out server=B
    until C mark=4";

fn from_start(script: &str) -> Start {
    Start { at: Time::ZERO, ..Script::read(script).unwrap().run() }
}

#[test]
fn a_slide_marks_only_what_its_own_presses_cite() {
    let start = from_start(REPAIR);
    let mut steps = driver::slide::pictures(&start, Stride::Raft);
    let cites_next_index =
        steps.position(|frame| pins(&frame).any(|pin| matches!(pin, Pin::NextIndex { .. })));
    let cites_next_index = cites_next_index.unwrap() as u16;
    let cites_nothing = steps.position(|frame| {
        pins(&frame).all(|pin| ProgressMarks::default().with(&pin) == ProgressMarks::default())
    });
    let cites_nothing = cites_next_index + 1 + cites_nothing.unwrap() as u16;

    for (stop, next_index) in [(cites_next_index, true), (cites_nothing, false)] {
        let presses = Presses { stops: vec![stop], ..Presses::new(1, Stride::Raft) };
        let first_picture = World::new(1).ask(player::press_request(&start, &presses, 0)).frame;
        assert_eq!(first_picture.cited_progress, ProgressMarks { match_index: false, next_index });
    }
}
