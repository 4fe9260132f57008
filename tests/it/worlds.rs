//! The two worlds of a comparison, as the page tells them.

use driver::counterexample;
use model::frame::Frame;
use model::wire::ToWorker;
use scene::playback::counterexample::{is_violation_shown, with_customer};
use scene::rulebook::home_rule::WRONG_CHOICES;
use scene::text::worlds;
use tests::{World, words};

/// The frames under Raft's rule and under "1 of 5", every 100 ms until playback pauses.
fn one_of_five() -> Vec<[Frame; 2]> {
    let mut hunt = counterexample::hunt(&WRONG_CHOICES[0].start());
    let status = std::iter::repeat_with(|| hunt.advance()).find(|status| status.is_over()).unwrap();
    let found = with_customer(status.counterexample.unwrap());
    let mut world = World::start(found.start.clone());
    world.ask(ToWorker::CompareRight);
    let mut frames = Vec::new();
    for ms in (100..60_000).step_by(100) {
        world.advance(ms);
        let mut changed = world.ask(ToWorker::State).frame;
        let correct = *changed.comparison.take().unwrap();
        let is_over = is_violation_shown(&found, changed.at, Some(&correct));
        frames.push([correct, changed]);
        if is_over {
            break;
        }
    }
    frames
}

#[test]
fn each_world_tells_its_own_run() {
    let (frames, words) = (one_of_five(), words("en"));
    let lines = |own: &Frame, other: &Frame| -> Vec<String> {
        worlds::lines(own, other, &words).iter().map(|(_, line)| line.text()).collect()
    };
    let [correct, changed] = frames.last().unwrap();
    assert_eq!(
        lines(correct, changed)[1..],
        ["3 of 5 servers have it: committed.", "B tells Cheolsu: “Bought!”"]
    );
    let lost =
        ["A commits with 1 of 5 copies.", "A tells Cheolsu: “Bought!”", "B wins, but lacks Cheolsu’s sword."];
    assert_eq!(lines(changed, correct), lost);
    let broken = worlds::broken(changed, None).unwrap();
    assert_eq!(worlds::kept(correct, changed, broken, &words).unwrap(), "He gets his sword.");

    // The sale is lost before Raft's rule has served him, and until then that side claims nothing.
    let [correct, changed] =
        frames.iter().find(|[_, changed]| worlds::broken(changed, None).is_some()).unwrap();
    assert_eq!(worlds::kept(correct, changed, broken, &words), None);
}
