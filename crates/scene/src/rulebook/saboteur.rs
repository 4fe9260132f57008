//! Picks the hidden wrong rules and the decoys of the game "Spot the saboteur".

use model::promise::PromiseId::{self, *};
use model::sort::SortFew;

use super::{Choice, SLOTS, Slot};

/// A choice that the saboteur can make. Each soon causes a violation that a customer notices.
struct Sabotage {
    slot: &'static str,
    choice: &'static str,
    /// The usual length of its counterexample.
    steps: u32,
    /// The harms that it can cause. `LatestIsLatest` stands for a stale read, and `SameAccounts` for any disagreement
    /// between servers.
    harms: &'static [PromiseId],
}

/// The harms of a rule under which the servers' logs can diverge.
const OF_DIVERGENCE: &[PromiseId] = &[DoneIsKept, AtMostOnce, SameAccounts, LatestIsLatest];
const ANY: &[PromiseId] = &[DoneIsKept, AtMostOnce, MoneyAndGoods, SameAccounts, LatestIsLatest, ServesAgain];

#[rustfmt::skip]
const SABOTAGE: [Sabotage; 12] = [
    Sabotage { slot: "reply", choice: "off", steps: 2, harms: &[AtMostOnce] },
    Sabotage { slot: "copies", choice: "one", steps: 2, harms: OF_DIVERGENCE },
    Sabotage { slot: "copies", choice: "all", steps: 1, harms: &[ServesAgain] },
    Sabotage { slot: "record", choice: "in-place", steps: 2, harms: ANY },
    Sabotage { slot: "served", choice: "many-writers", steps: 1, harms: &[MoneyAndGoods] },
    Sabotage { slot: "reads", choice: "any-server", steps: 4, harms: &[LatestIsLatest] },
    Sabotage { slot: "log", choice: "off", steps: 4, harms: ANY },
    Sabotage { slot: "told", choice: "answer-on-enqueue", steps: 2, harms: &[DoneIsKept, LatestIsLatest] },
    Sabotage { slot: "applies", choice: "apply-on-append", steps: 2, harms: OF_DIVERGENCE },
    Sabotage { slot: "reply", choice: "at-propose", steps: 1, harms: &[AtMostOnce] },
    Sabotage { slot: "reply", choice: "leader-memory", steps: 2, harms: &[AtMostOnce] },
    Sabotage { slot: "writers", choice: "any-server", steps: 2, harms: ANY },
];

impl Sabotage {
    fn suspect(&self) -> Suspect {
        let slot = SLOTS.iter().find(|slot| slot.name == self.slot).expect("a slot of the rulebook");
        (slot, *slot.choices.iter().find(|choice| choice.name == self.choice).expect("one of its choices"))
    }
}

/// The number of rounds in a saboteur game.
pub const ROUNDS: usize = 10;

/// A wrong choice that the saboteur may have made, with its slot.
pub type Suspect = (&'static Slot, Choice);

/// The saboteur's choice in a round. The seed determines the whole game, and rounds with shorter
/// counterexamples come first.
pub fn quiz_answer(seed: u32, round: usize) -> Suspect {
    let mut culprits = shuffled(Vec::from_iter(&SABOTAGE), seed);
    culprits.truncate(ROUNDS);
    culprits.sort_few_by_key(|sabotage| sabotage.steps);
    culprits[round % ROUNDS].suspect()
}

/// The culprit and three decoys, shuffled. A rule that can also break the promise would be a fair guess, so it is never
/// a decoy.
pub fn suspects(seed: u32, round: usize, broken: PromiseId) -> Vec<Suspect> {
    let culprit = quiz_answer(seed, round);
    let harm = if broken.needs_cluster() { SameAccounts } else { broken };
    let is_innocent = |other: &&Sabotage| !other.harms.contains(&harm) && other.suspect().1 != culprit.1;

    let seed = seed.wrapping_mul(31).wrapping_add(round as u32);
    let innocent = shuffled(Vec::from_iter(&SABOTAGE), seed).into_iter().filter(is_innocent).take(3);
    shuffled(innocent.map(Sabotage::suspect).chain([culprit]).collect(), seed.wrapping_add(7))
}

/// A Fisher-Yates shuffle, driven by a linear congruential generator.
fn shuffled<T>(mut items: Vec<T>, seed: u32) -> Vec<T> {
    let mut rng = u64::from(seed).wrapping_mul(0x9e37_79b9_7f4a_7c15) | 1;
    for last in (1..items.len()).rev() {
        rng = rng.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        items.swap(last, (rng >> 33) as usize % (last + 1));
    }
    items
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    fn name((slot, choice): Suspect) -> (&'static str, &'static str) {
        (slot.name, choice.name)
    }

    #[test]
    fn a_game_has_ten_culprits_and_each_hides_among_three_other_words() {
        for seed in 0..50 {
            let culprits: BTreeSet<_> = (0..ROUNDS).map(|round| name(quiz_answer(seed, round))).collect();
            assert_eq!(culprits.len(), ROUNDS);

            for (round, &broken) in ANY.iter().enumerate() {
                let names: BTreeSet<_> = suspects(seed, round, broken).into_iter().map(name).collect();
                assert!(names.len() == 4 && names.contains(&name(quiz_answer(seed, round))), "{names:?}");
            }
        }
    }

    /// Lesson 4 explains overspending with that rule.
    #[test]
    fn an_overdraft_has_no_decoy_in_which_any_server_accepts_purchases() {
        let writers = ("writers", "any-server");
        for seed in 0..50 {
            let is_offered = suspects(seed, 0, MoneyAndGoods).into_iter().any(|it| name(it) == writers);
            assert_eq!(is_offered, name(quiz_answer(seed, 0)) == writers);
        }
    }
}
