//! The saved runs of a search. For each feature and each configuration, the corpus keeps the shortest
//! run that has reached the feature, because short runs make counterexamples that are easy to follow.

use std::sync::Arc;

use crate::plan::Plan;
use crate::rng::Rng;
use crate::world::World;
use model::command::Timed;

use super::configurations::CONFIGURATIONS;
use super::features::{Feature, Group, VALUES};
use super::trial::Divergence;

/// The weight of an ordinary command in [`SavedRun::length`].
pub(super) const COMMAND_LENGTH: u32 = 4;

/// A run that the search can continue.
#[derive(Clone)]
pub(super) struct SavedRun {
    pub world: World,
    /// The number of the configuration in which it started.
    pub configuration: usize,
    /// A weighted count of the commands after the opening. A repeated command counts less than
    /// [`COMMAND_LENGTH`], and a member change more.
    pub length: u32,
    /// The last divergence, if there was one.
    pub divergence: Option<Divergence>,
}

impl SavedRun {
    pub(super) fn new(plan: Plan, configuration: usize) -> SavedRun {
        SavedRun { world: World::new(plan), configuration, length: 0, divergence: None }
    }
}

pub(super) struct Corpus {
    groups: [Vec<Slot>; Group::COUNT],
    /// For each group and value, the position of the feature's slot.
    positions: Vec<Option<u16>>,
}

/// The runs that have one feature.
#[derive(Default)]
struct Slot {
    runs: [Option<Bookmark>; CONFIGURATIONS],
    /// How often the feature was reached.
    hits: u32,
    /// How often one of its runs was continued.
    picks: u32,
}

/// A point in a run, stored as the way there from an earlier point. Most are never continued, and a copy
/// of the simulation for each would cost more than playing the runs.
struct Bookmark {
    base: Arc<SavedRun>,
    commands: Vec<Timed>,
    event_count: u64,
    length: u32,
    divergence: Option<Divergence>,
}

impl Bookmark {
    fn new(base: &Arc<SavedRun>, run: &SavedRun) -> Bookmark {
        Bookmark {
            base: Arc::clone(base),
            commands: run.world.plan.commands[base.world.plan.commands.len()..].to_vec(),
            event_count: run.world.sim.event_count(),
            length: run.length,
            divergence: run.divergence,
        }
    }

    /// Replays the way to the point, once.
    fn open(&mut self) -> Arc<SavedRun> {
        if self.base.world.sim.event_count() < self.event_count {
            let run = Arc::make_mut(&mut self.base);
            run.world.replay(std::mem::take(&mut self.commands));
            while run.world.sim.event_count() < self.event_count
                && let Some(due) = run.world.sim.next_due()
            {
                run.world.step(due);
            }
            (run.length, run.divergence) = (self.length, self.divergence);
        }
        Arc::clone(&self.base)
    }
}

impl Corpus {
    pub(super) fn new() -> Corpus {
        Corpus { groups: Default::default(), positions: vec![None; Group::COUNT * VALUES] }
    }

    /// Saves a run that consists only of the opening.
    pub(super) fn add_start(&mut self, run: SavedRun) {
        let run = Arc::new(run);
        self.offer(Feature { group: Group::Start, value: 0 }, &run, &run);
    }

    /// Saves `run`, which continues `base`, unless a shorter run has the feature already.
    pub(super) fn offer(&mut self, Feature { group, value }: Feature, base: &Arc<SavedRun>, run: &SavedRun) {
        let slots = &mut self.groups[group as usize];
        let position = *self.positions[group as usize * VALUES + value].get_or_insert_with(|| {
            slots.push(Slot::default());
            slots.len() as u16 - 1
        });
        let slot = &mut slots[usize::from(position)];
        slot.hits += 1;
        // Runs with the same feature still differ, so now and then a slightly longer one takes over.
        let slack = if slot.hits.is_multiple_of(8) { 2 * COMMAND_LENGTH } else { 0 };
        let saved = &mut slot.runs[run.configuration];
        if saved.as_ref().is_none_or(|saved| run.length < saved.length + slack) {
            *saved = Some(Bookmark::new(base, run));
        }
    }

    /// Picks a run to continue. Short runs with a feature that was seldom reached and seldom continued are
    /// preferred.
    pub(super) fn choose(&mut self, rng: &mut Rng) -> Arc<SavedRun> {
        let weights: [u64; Group::COUNT] =
            std::array::from_fn(
                |group| if self.groups[group].is_empty() { 0 } else { Group::WEIGHTS[group] },
            );
        let slots = &mut self.groups[rng.weighted(&weights)];
        let candidates = (0..3).map(|_| rng.below(slots.len() as u64) as usize);
        let penalty = |position: &usize| {
            let slot = &slots[*position];
            let length = slot.runs.iter().flatten().map(|run| run.length).min().unwrap_or(0);
            3 * (slot.picks + slot.hits.ilog2()) + length
        };
        let position = candidates.min_by_key(penalty).expect("there is a candidate");
        let slot = &mut slots[position];
        slot.picks += 1;
        let mut runs: Vec<&mut Bookmark> = slot.runs.iter_mut().flatten().collect();
        let nth = rng.below(runs.len() as u64) as usize;
        runs[nth].open()
    }
}
