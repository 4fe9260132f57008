//! The two sides of a comparison, as the page tells them.

use driver::counterexample;
use driver::counterexample::decisions_until;
use model::command::Command;
use model::frame::{Frame, Role};
use model::wire::{Start, ToWorker};
use player::Action;
use scene::playback::counterexample::{is_violation_shown, with_customer};
use scene::rulebook::home_rule::WRONG_CHOICES;
use scene::text::comparison;
use scene::text::turning_point::{Decision, Side, decision};
use tests::{World, words};

use crate::support::hands::id;
use crate::support::screen::Screen;
use crate::support::wrong_words::{COMPARISONS, Comparison, opened};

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
        comparison::lines(own, other, &words).iter().map(|line| line.text()).collect()
    };
    let [correct, changed] = frames.last().unwrap();
    assert_eq!(lines(correct, changed)[1..], ["B commits with 3 of 5 copies.", "B tells Cheolsu: “Bought!”"]);
    let lost =
        ["A commits with 1 of 5 copies.", "A tells Cheolsu: “Bought!”", "B wins, but lacks Cheolsu’s sword."];
    assert_eq!(lines(changed, correct), lost);
    let broken = comparison::broken(changed, None).unwrap();
    assert_eq!(comparison::kept(correct, changed, broken, &words).unwrap().sentence, "He gets his sword.");

    let mut later = changed.clone();
    later.servers[1].role = Role::Down;
    assert_eq!(lines(&later, correct)[2], "B won without Cheolsu’s sword, and no longer leads.");

    // The sale is lost before Raft's rule has served him, and until then that side claims nothing.
    let [correct, changed] =
        frames.iter().find(|[_, changed]| comparison::broken(changed, None).is_some()).unwrap();
    assert_eq!(comparison::kept(correct, changed, broken, &words), None);
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn each_side_of_a_comparison_has_made_the_decision_that_it_shows() {
    let words = words("en");
    let mut shown = 0;
    for Comparison { rule, found, last, .. } in COMPARISONS.iter() {
        for (side, rules) in [(Side::Correct, Vec::new()), (Side::Changed, found.start.rules.clone())] {
            let Some(point) = &last.turning_point else { continue };
            // The words that introduce a check claim no decision.
            let Some(Decision { line, is_introduction: false, .. }) = decision(point, last, side, &words)
            else {
                continue;
            };
            shown += 1;
            let text = line.text();
            let made = decisions_until(&Start { rules, ..found.start.clone() }, point.at);
            assert!(
                made.iter().any(|it| words.fill(&it.decision, &it.args) == text),
                "{rule}, {side:?}: {text}"
            );
        }
    }
    assert!(shown > COMPARISONS.len());
}

#[test]
fn playback_holds_at_the_decision_until_a_rewind_or_an_action_takes_it_away() {
    let words = words("en");
    let pinned = |Screen { frame, .. }: &Screen, side| {
        Some(decision(frame.turning_point.as_ref()?, frame, side, &words)?.line.text())
    };
    let mut screen = opened(tests::rule("votes:many"));
    assert!(screen.player.is_playing() && screen.frame.turning_point.is_none());
    assert!((0..600).any(|_| screen.tick() && pinned(&screen, Side::Changed).is_some()));
    assert_eq!(pinned(&screen, Side::Correct).unwrap(), "D refuses to vote for C.");
    assert_eq!(pinned(&screen, Side::Changed).unwrap(), "D grants its vote to C.");

    let lines = screen.episode(&words).lines;
    screen.watch_for(&words, 1);
    assert_eq!(screen.episode(&words).lines, lines);

    let later = screen.frame.at;
    screen.press(Action::Seek(screen.player.opening().at));
    assert_eq!(pinned(&screen, Side::Changed), None);
    screen.press(Action::Command(Command::Crash { server: id('A') }));
    screen.press(Action::Seek(later));
    assert_eq!(pinned(&screen, Side::Changed), None);
}

/// "Story" leaves the last stop of "Why?" at that instant, before Raft's side has served its customer.
#[test]
fn a_paused_comparison_has_a_verdict_on_both_sides() {
    let words = words("en");
    let mut screen = opened(tests::rule("quorum:all"));
    let found = screen.player.counterexample().unwrap().clone();
    screen.press(Action::Seek(found.at + found.clause.promise().display_delay()));

    let correct = screen.frame.comparison.as_deref().unwrap();
    assert_eq!(comparison::kept(correct, &screen.frame, found.clause, &words), None);
    let kept = comparison::kept_so_far(correct, found.clause, &words).unwrap();
    assert_eq!(kept.verdict.as_deref(), Some("Availability holds."));
    assert_eq!(comparison::kept_so_far(&screen.frame, found.clause, &words), None);
}
