//! Exports a run as a link, a file and a script.

use model::time::Time;
use model::wire::{Counterexample, ExportedRun, FromWorker, Start};
use simulation::share::{self, SharedRun};
use simulation::sim::ENGINE;

use super::Driver;
use crate::script;

impl Driver {
    pub(super) fn share(&self) -> FromWorker {
        let now = self.run.sim.now();
        let with_first =
            |count| Start { commands: self.commands[..count].to_vec(), at: now, ..self.start.clone() };
        let whole = with_first(self.commands.len());
        let played = with_first(self.run.commands_done);
        if self.game().is_none() {
            return export(&whole, &played, Time::ZERO, now);
        }

        // A game's opening or a move that is still playing needs its pending commands. At a decision to which the user
        // has rewound, they would take that decision.
        let is_at_decision = now < self.end && self.possible_moves().next().is_some();
        let run = if is_at_decision { played } else { whole };
        export(&run, &run, self.opens_at, now)
    }
}

pub(super) fn counterexample(Counterexample { start, at, .. }: Counterexample) -> FromWorker {
    export(&start, &start, Time::ZERO, at)
}

/// The script plays at least up to `end`.
fn export(run: &Start, so_far: &Start, beginning: Time, end: Time) -> FromWorker {
    let opening_at = |run: &Start, at| SharedRun { engine: ENGINE, start: Start { at, ..run.clone() } };
    FromWorker::Shared(ExportedRun {
        share: share::encode(&opening_at(run, run.at)),
        file: share::save(&opening_at(run, run.at)),
        script: script::write(&opening_at(run, run.commands.last().map_or(end, |last| last.at.max(end)))),
        share_from_beginning: share::encode(&opening_at(run, beginning)),
        so_far: share::save(&opening_at(so_far, so_far.at)),
        identity: run.identity(),
    })
}
