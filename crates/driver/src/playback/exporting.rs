//! Exports a run as a link, a file and a script.

use model::decisions::Decision;
use model::rules::Rule;
use model::time::Time;
use model::wire::{Counterexample, ExportedRun, FromWorker, Start};
use simulation::share::{self, SharedRun};
use simulation::sim::ENGINE;

use super::game::game_of;
use super::{Driver, chapter};
use crate::script;

impl Driver {
    /// The run's commands and time, with this set-up.
    pub(super) fn share(&self, start: &Start) -> ExportedRun {
        let now = self.run.sim.now();
        let with_first =
            |count| Start { commands: self.commands[..count].to_vec(), at: now, ..start.clone() };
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

    /// A run with a mistake in its code does not open, so such a function is left out.
    pub(super) fn share_with_code(&self, functions: Vec<(Decision, String)>) -> FromWorker {
        let (whole, mistaken): (Vec<_>, Vec<_>) =
            functions.into_iter().partition(|(_, code)| Rule::compile_user_code(code).is_ok());
        let code = Vec::from_iter(whole.into_iter().map(|(_, code)| code)).join("\n");
        let mut start = self.start.clone();
        start.rules.retain(|rule| !matches!(rule, Rule::Written(_)));
        start.rules.extend(Rule::compile_user_code(&code).ok());
        // A slide and a script show the run on the screen.
        let ExportedRun { so_far, script, .. } = self.share(&self.start);
        let left_out = Vec::from_iter(mistaken.into_iter().map(|(decision, _)| decision));
        FromWorker::Shared(ExportedRun { so_far, script, left_out, ..self.share(&start) })
    }
}

pub(super) fn counterexample(Counterexample { start, at, .. }: Counterexample) -> FromWorker {
    FromWorker::Shared(export(&start, &start, Time::ZERO, at))
}

/// The script plays at least up to `end`.
fn export(run: &Start, so_far: &Start, beginning: Time, end: Time) -> ExportedRun {
    let opening_at = |run: &Start, at| SharedRun { engine: ENGINE, start: Start { at, ..run.clone() } };
    ExportedRun {
        share: share::encode(&opening_at(run, run.at)),
        chapter: game_of(run).map(|_| run.chapter),
        file: chapter::in_file(share::save(&opening_at(run, run.at)), run),
        script: script::write(&opening_at(run, run.commands.last().map_or(end, |last| last.at.max(end)))),
        share_from_beginning: share::encode(&opening_at(run, beginning)),
        so_far: share::save(&opening_at(so_far, so_far.at)),
        identity: run.identity(),
        left_out: Vec::new(),
    }
}
