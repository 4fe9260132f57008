//! The comparison that the rulebook shows for each wrong word.

use std::sync::LazyLock;

use model::chain::Chain;
use model::frame::Frame;
use model::lesson::LessonId;
use model::rules::Rule;
use model::wire::{Counterexample, FromWorker, Start, ToWorker};
use player::Action;
use scene::playback::counterexample::is_violation_shown;
use scene::rulebook::{Change, SLOTS};

use super::screen::{Screen, find};

pub struct Comparison {
    pub rule: Rule,
    pub found: Counterexample,
    /// The frame at which playback pauses.
    pub last: Frame,
    /// The stops of "Why?". A mere delay may have none.
    pub chain: Option<Chain>,
}

/// Several tests share these searches.
pub static COMPARISONS: LazyLock<Vec<Comparison>> = LazyLock::new(|| {
    let is_word = |rule: &Rule| {
        SLOTS
            .iter()
            .flat_map(|slot| slot.choices)
            .any(|it| it.is_mistake() && it.change == Change::Rule(*rule))
    };
    Rule::all_wrong().filter(is_word).map(play).collect()
});

/// The rulebook after "Break it for me" and "Play".
pub fn opened(rule: Rule) -> Screen {
    let mut screen = Screen::at("rulebook");
    screen.frame_ms = 100.0;
    screen.press(Action::PlayCounterexample(find(&Start {
        seed: LessonId::SEED,
        rules: vec![rule],
        ..Start::default()
    })));
    screen
}

fn play(rule: Rule) -> Comparison {
    let mut screen = opened(rule);
    let found = screen.player.counterexample().expect("it is open").clone();
    while !is_violation_shown(&found, screen.frame.at, screen.frame.comparison.as_deref()) {
        assert!(screen.now_ms < 600_000.0, "{rule} does not end");
        screen.tick();
    }

    let violation = Some((found.clause.promise(), found.at));
    let FromWorker::Chain(chain) = screen.driver.receive(ToWorker::Chain { violation }) else {
        panic!("{rule} gets another answer")
    };
    Comparison { rule, found, last: screen.frame, chain }
}
