//! Picks the hidden wrong rules and the decoys of the game "Spot the saboteur".

use model::rules::Rule;
use model::sort::SortFew;

use super::{Change, Choice, SLOTS, Slot};

/// The choices that the saboteur can make, as slot name, choice name and number of steps. Each soon
/// causes a violation that a customer notices. The number is the usual length of its
/// counterexample.
const SABOTAGE: [(&str, &str, u32); 12] = [
    ("reply", "off", 2),
    ("copies", "one", 2),
    ("copies", "all", 1),
    ("record", "in-place", 2),
    ("served", "many-writers", 1),
    ("reads", "any-server", 4),
    ("log", "off", 4),
    ("told", "answer-on-enqueue", 2),
    ("applies", "apply-on-append", 2),
    ("reply", "at-propose", 1),
    ("reply", "leader-memory", 2),
    ("writers", "any-server", 2),
];

/// The number of rounds in a saboteur game.
pub const ROUNDS: usize = 10;

/// A wrong choice that the saboteur may have made, with its slot.
pub type Suspect = (&'static Slot, Choice);

/// The saboteur's choice in a round. The seed determines the whole game, and rounds with shorter
/// counterexamples come first.
pub fn quiz_answer(seed: u32, round: usize) -> Suspect {
    let mut culprits = shuffled(all_suspects(), seed);
    culprits.truncate(ROUNDS);
    let steps = |(slot, choice): &Suspect| {
        SABOTAGE
            .iter()
            .find(|(slot_name, name, _)| (*slot_name, *name) == (slot.name, choice.name))
            .map(|(.., steps)| *steps)
    };
    culprits.sort_few_by_key(steps);
    culprits[round % ROUNDS]
}

/// The culprit and three decoys, shuffled. Rules in `also_blamed` would explain the failure too, so they
/// are never decoys.
pub fn suspects(seed: u32, round: usize, also_blamed: &[Rule]) -> Vec<Suspect> {
    let culprit = quiz_answer(seed, round);
    let is_innocent = |(_, choice): &Suspect| match choice.change {
        Change::Rule(rule) => *choice != culprit.1 && !also_blamed.contains(&rule),
        Change::Environment(..) => false,
    };
    let seed = seed.wrapping_mul(31).wrapping_add(round as u32);
    let innocent = shuffled(all_suspects(), seed).into_iter().filter(is_innocent).take(3);
    shuffled(innocent.chain([culprit]).collect(), seed.wrapping_add(7))
}

fn all_suspects() -> Vec<Suspect> {
    let find = |(slot_name, name, _): (&str, &str, u32)| {
        let slot = SLOTS.iter().find(|slot| slot.name == slot_name)?;
        Some((slot, *slot.choices.iter().find(|choice| choice.name == name)?))
    };
    SABOTAGE.into_iter().filter_map(find).collect()
}

/// A Fisher-Yates shuffle, driven by a linear congruential generator.
fn shuffled(mut items: Vec<Suspect>, seed: u32) -> Vec<Suspect> {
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
    use model::rules::Dedupe;
    use std::collections::BTreeSet;

    #[test]
    fn a_game_has_ten_culprits_and_each_hides_among_innocent_words() {
        for seed in 0..50 {
            let culprits: BTreeSet<(&str, &str)> = (0..ROUNDS)
                .map(|round| {
                    let culprit = quiz_answer(seed, round);
                    let blamed = [Rule::Dedupe(Dedupe::Off)];
                    let suspects = suspects(seed, round, &blamed);
                    assert_eq!(suspects.len(), 4);
                    assert_eq!(suspects.iter().filter(|(_, choice)| *choice == culprit.1).count(), 1);
                    let off =
                        suspects.iter().any(|(slot, choice)| (slot.name, choice.name) == ("reply", "off"));
                    assert_eq!(off, (culprit.0.name, culprit.1.name) == ("reply", "off"));
                    (culprit.0.name, culprit.1.name)
                })
                .collect();
            assert_eq!(culprits.len(), ROUNDS);
        }
    }
}
