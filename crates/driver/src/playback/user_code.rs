//! Handles the editor's `RunUserCode` request: compiles the user's code and replays the run with it. If the
//! request carries an earlier counterexample, that run is replayed instead, to check whether the new
//! code still breaks a promise.
//!
//! Each frame then has the latest call of that code, as an `Evaluation`. Only the worker parses the code; the editor
//! uses only the lexer.

use dsl::{Diagnostic, Fix, Program, TextRange};

use super::Driver;
use crate::counterexample::{blame, chain, reasons};
use model::decisions::SIGNATURES;
use model::promise::PromiseId;
use model::rules::Rule;
use model::time::Time;
use model::wire::{CodeError, Counterexample, FromWorker, Start, Violation};
use search::{Plan, Shrunk};

impl Driver {
    pub(super) fn apply_user_code(&mut self, code: &str, before: Option<Counterexample>) -> FromWorker {
        let lint = Program::check(code, &SIGNATURES).ok().flatten().map(code_error);
        let code = match Program::compile(code, &SIGNATURES) {
            Ok(code) => code,
            Err(diagnostic) => return FromWorker::CodeError(code_error(diagnostic)),
        };
        let rule = Rule::Written(Some(code));
        let rules = vec![rule];
        let Some(Counterexample { start, clause, at, .. }) = before else {
            let now = self.run.sim.now();
            *self = self.with_rules(rules);
            let refused = self.within_budget(|driver| driver.seek(now)).err();
            return FromWorker::UserCodeApplied { rule, violation: None, lint, done: self.done(refused) };
        };
        *self = Driver::of(&Start { rules, ..start });
        let promise = clause.promise();
        // With different code, the same violation may occur slightly later.
        let at = at + promise.display_delay();
        let violation = self.violation(promise, at).and_then(|run| {
            let blamed = blame(&run);
            Some(Violation {
                clause: run.clause()?,
                at: run.at + run.promise.display_delay(),
                reasons: reasons(&run, blamed.as_ref()),
                evaluation: blamed.map(|blamed| blamed.evaluation),
                chain: chain(&run),
            })
        });
        let shown_at = violation.as_ref().map_or(at, |violation| violation.at);
        let refused = self.within_budget(|driver| driver.seek(shown_at)).err();
        FromWorker::UserCodeApplied { rule, violation, lint, done: self.done(refused) }
    }

    /// Replays the run up to `until` and returns its worst violation, considering `promise` and the
    /// promises that cost a customer money or items.
    fn violation(&self, promise: PromiseId, until: Time) -> Option<Shrunk> {
        let plan = Plan::of(&Start { commands: self.commands.clone(), ..self.start.clone() });
        let worst = PromiseId::COSTLY.into_iter().filter(|costly| *costly != promise);
        let promises: Vec<PromiseId> = worst.chain([promise]).collect();
        let (promise, at) = plan.breaks(&promises, until)?;
        Some(Shrunk { plan, promise, at, trials: 0 })
    }
}

pub(super) fn code_error(Diagnostic { range, line, column, key, args, fix }: Diagnostic) -> CodeError {
    let bytes = |TextRange { begin, end }| (begin, end);
    CodeError {
        range: bytes(range),
        line,
        column,
        key: key.to_string(),
        args: args.into_iter().map(|(name, value)| (name.to_string(), value)).collect(),
        fix: fix.map(|Fix { range, text }| (bytes(range), text)),
    }
}
