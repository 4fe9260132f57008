//! Handles the editor's `Decide` request: compiles the user's code and replays the run with it. If the
//! request carries an earlier counterexample, that run is replayed instead, to check whether the new
//! code still breaks a promise.

use written::{Mistake, Place, Program, Repair};

use super::Driver;
use crate::hunt::{Plan, Shrunk, guilty};
use model::decisions::SIGNATURES;
use model::promise::PromiseId;
use model::rules::Rule;
use model::time::Time;
use model::wire::{Disaster, FromWorker, Harm, Misread, Start};

impl Driver {
    pub(super) fn decide(&mut self, code: &str, before: Option<Disaster>) -> FromWorker {
        let code = match Program::read(code, &SIGNATURES) {
            Ok(code) => code,
            Err(mistake) => return FromWorker::Misread(misread(mistake)),
        };
        let rules = vec![Rule::Written(Some(code))];
        let Some(Disaster { start, promise, at, .. }) = before else {
            let now = self.run.sim.now();
            *self = self.under(rules);
            self.seek(now);
            return FromWorker::Decided { harm: None, done: self.done(None) };
        };
        *self = Driver::of(&Start { rules, ..start });
        // With different code, the same violation may occur slightly later.
        let at = at + promise.shows_after();
        let harm = self.harm(promise, at).map(|run| Harm {
            promise: run.promise,
            at: run.at + run.promise.shows_after(),
            thought: guilty(&run).map(|guilty| guilty.thought),
        });
        self.seek(harm.as_ref().map_or(at, |harm| harm.at));
        FromWorker::Decided { harm, done: self.done(None) }
    }

    /// Replays the run up to `until` and returns its worst violation, considering `promise` and the
    /// promises that cost a customer money or items.
    fn harm(&self, promise: PromiseId, until: Time) -> Option<Shrunk> {
        let plan = Plan::of(&Start { commands: self.commands.clone(), ..self.start.clone() });
        let worst = PromiseId::COSTLY.into_iter().filter(|costly| *costly != promise);
        let promises: Vec<PromiseId> = worst.chain([promise]).collect();
        let (promise, at) = plan.breaks(&promises, until)?;
        Some(Shrunk { plan, promise, at, trials: 0 })
    }
}

pub(super) fn misread(Mistake { place, line, column, key, args, repair }: Mistake) -> Misread {
    let bytes = |Place { begin, end }| (begin, end);
    Misread {
        place: bytes(place),
        line,
        column,
        key: key.to_string(),
        args: args.into_iter().map(|(name, value)| (name.to_string(), value)).collect(),
        repair: repair.map(|Repair { place, text }| (bytes(place), text)),
    }
}
