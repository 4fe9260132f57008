//! The state and logic of the editor page: the current task, its code, and the outcome of testing it.
//! All editor components share one `EditorState`, which coordinates the `UndoHistory`, the saved
//! `Progress` and the `TaskHunt`.
//!
//! Each edit is saved and sent to the simulation. A hunt then either finds a counterexample, against
//! which further edits are tested, or finds none, which passes the task.

use std::time::Duration;

use leptos::html::{Div, Textarea};
use leptos::leptos_dom::helpers::TimeoutHandle;
use leptos::prelude::*;
use wasm_bindgen::JsValue;

use super::background_hunt::BackgroundHunt;
use super::progress::{Bodies, Progress};
use super::storage::{self, StoredItem};
use super::task_hunt::TaskHunt;
use super::undo::UndoHistory;
use crate::store::Store;
use crate::store::hunt::HuntState;
use crate::widgets::clock_memo;
use model::decisions::Decision;
use model::frame::Evaluation;
use model::rules::Rule;
use model::time::Time;
use model::wire::{CodeError, Counterexample, FromWorker, HuntStatus, Start, Violation};
use player::host::url_params::Settings;
use player::{Action, Source, TextFile};
use scene::editor::tasks::{TASKS, Task, bodies, source_file};
use scene::queries::worst;

/// The debounce delay before typed code is compiled, so that errors do not appear in the middle of a
/// word.
const DEBOUNCE: Duration = Duration::from_millis(600);

pub const FAILURES_BEFORE_ANSWER: u32 = 3;

#[derive(Clone, Debug, PartialEq)]
pub enum Outcome {
    /// The cluster is running the code, and no violation has been found.
    Running,
    Searching,
    /// The code breaks a promise in the run that is shown.
    Violated(Violation),
    /// The code was edited after a failure, and now passes that counterexample.
    Fixed,
    /// A hunt of this many runs found no violation.
    Passed(u32),
    /// Every task has passed, and the cluster runs all of the user's functions together.
    AllPassed,
}

/// The findings about code that compiles.
struct Findings {
    violation: Option<Violation>,
    lint: Option<CodeError>,
}

#[derive(Clone, Copy)]
pub struct EditorState {
    pub store: Store,
    pub task: RwSignal<&'static Task>,
    /// The body of the function that is being edited.
    pub body: RwSignal<String>,
    /// The body that the servers are running. It lags behind `body` while the user types.
    running_body: RwSignal<String>,
    pub history: UndoHistory,
    pub progress: Progress,
    pub code_error: RwSignal<Option<CodeError>>,
    /// A hint about code that compiles. It never keeps the code from being tested.
    pub lint: RwSignal<Option<CodeError>>,
    pub outcome: RwSignal<Outcome>,
    pub has_hint: RwSignal<bool>,
    pub hunt: TaskHunt,
    /// Keeps testing code that has passed.
    pub background_hunt: BackgroundHunt,
    /// The text area that holds the code.
    pub textarea: NodeRef<Textarea>,
    /// The completion card.
    pub card: NodeRef<Div>,
    /// The debounce timer, which is set while the user types.
    debounce_timer: StoredValue<Option<TimeoutHandle>>,
    /// Incremented on every change of the code or the task, so that stale worker responses can be
    /// ignored.
    revision: StoredValue<u32>,
}

impl EditorState {
    pub fn new(store: Store) -> EditorState {
        let imported = store.player.with_value(|player| {
            // A link to the user's own code imports nothing.
            let (visit, rules) = (player.visit(), &player.opening().rules);
            if visit.link.is_some() && rules != visit.code.as_slice() {
                bodies_in_rules(rules)
            } else {
                Bodies::new()
            }
        });
        let task = imported.keys().next().map(|decision| Task::of(*decision));
        let task = task.unwrap_or_else(|| store.settings.with_value(first_task));
        let progress = Progress::new(imported);
        EditorState {
            store,
            task: RwSignal::new(task),
            body: RwSignal::new(progress.body_of(task)),
            running_body: RwSignal::default(),
            history: UndoHistory::new(),
            progress,
            code_error: RwSignal::new(None),
            lint: RwSignal::new(None),
            outcome: RwSignal::new(Outcome::Running),
            has_hint: RwSignal::new(false),
            hunt: TaskHunt::new(store),
            background_hunt: BackgroundHunt::new(),
            textarea: NodeRef::new(),
            card: NodeRef::new(),
            debounce_timer: StoredValue::new(None),
            revision: StoredValue::new(0),
        }
    }

    /// Installs the effects and listeners that react to hunts, violations and URL changes. Call this
    /// after the views are mounted.
    pub fn install_effects(&self) {
        let editor = *self;
        self.hunt.watch(move |runs| editor.pass_task(runs), move || editor.open_found_counterexample());
        self.background_hunt.watch(editor);
        self.pause_at_violation();
        self.watch_for_violations();
        if self.progress.is_imported.get_untracked() {
            self.store.notify(self.store.text("write.opened"));
        }
        window_event_listener_untyped("hashchange", move |_| {
            let is_shown = |task: &Task| {
                editor.task.get_untracked().decision == task.decision
                    && editor.outcome.get_untracked() != Outcome::AllPassed
            };
            let task = task_in_url().filter(|task| !is_shown(task));
            task.into_iter().for_each(|task| editor.open_task(task, None));
        });
    }

    /// Starts running the code. A user who has passed every task sees the completion card, unless the
    /// URL names a task or the page is embedded.
    pub fn begin(&self) {
        let is_done = !self.store.is_embedded() && task_in_url().is_none() && self.next_task().is_none();
        if is_done { self.finish() } else { self.recompile() }
    }

    /// Imports the functions from a saved file.
    pub fn import_file(&self, TextFile { name, text }: TextFile) {
        let imported = Bodies::from_iter(bodies(&text.unwrap_or_default()));
        let Some(decision) = imported.keys().next().copied() else {
            return self
                .store
                .notify(format!("{name}: {}", self.store.text("written.no-function").replace('`', "")));
        };
        // A counterexample to the replaced code would be opened with the imported code.
        self.background_hunt.cancel();
        self.progress.import(imported);
        self.store.notify(self.store.text("write.opened"));
        self.open_task(Task::of(decision), None);
    }

    /// The source code of all tasks on this page.
    pub fn program(&self) -> String {
        let all = self.tasks().into_iter().map(|task| (task, self.progress.body_of(task)));
        source_file(&all.collect::<Vec<_>>())
    }

    /// The current function with its signature, as it is sent to the simulation.
    fn code(&self) -> String {
        self.body.with_untracked(|body| self.task.get_untracked().function(body))
    }

    /// The evaluation to show: the one that caused the violation, or else the newest. `None` until the
    /// servers have run the latest code.
    pub fn evaluation(&self) -> Memo<Option<Evaluation>> {
        let (editor, newest) = (*self, clock_memo(self.store, |frame| (frame.at, frame.evaluation.clone())));
        Memo::new(move |_| {
            let (now, newest) = newest.get();
            let evaluation = match editor.outcome.get() {
                Outcome::Violated(violation) if now >= violation.at || editor.store.stop().is_some() => {
                    violation.evaluation.or(newest)
                }
                _ => newest,
            };
            let is_current =
                editor.body.with(|body| editor.running_body.with(|running_body| body == running_body));
            evaluation.filter(|evaluation| is_current && evaluation.decision == editor.task.get().decision)
        })
    }

    /// Cancels the debounce timer and the hunt, and returns a new revision, which makes all pending
    /// responses stale.
    fn invalidate_pending(&self) -> u32 {
        if let Some(timer) = self.debounce_timer.try_update_value(Option::take).flatten() {
            timer.clear();
        }
        self.hunt.cancel();
        self.revision.update_value(|revision| *revision += 1);
        self.revision.get_value()
    }

    fn set_body(&self, body: String) {
        self.invalidate_pending();
        let decision = self.task.get_untracked().decision;
        if !self.progress.set_body(decision, &body) {
            self.store.notify(self.store.text("write.storage-full"));
        }
        self.code_error.set(None);
        self.lint.set(None);
        self.body.set(body);
    }

    /// Saves the edit and recompiles after a debounce.
    pub fn on_input(&self, body: String) {
        if self.debounce_timer.with_value(Option::is_none) {
            self.history.record(self.body.get_untracked());
        }
        // The field holds only the body, but people paste whole functions.
        self.set_body(self.task.get_untracked().body_of(&body).unwrap_or(body));
        let editor = *self;
        self.debounce_timer.set_value(set_timeout_with_handle(move || editor.recompile(), DEBOUNCE).ok());
    }

    /// Replaces the body and recompiles immediately. Used for edits made with a button.
    pub fn replace_body(&self, body: String) {
        if self.body.with_untracked(|before| *before != body) {
            self.history.record(self.body.get_untracked());
            self.set_body(body);
            self.recompile();
        }
    }

    /// Inserts a name at the caret.
    pub fn insert(&self, name: &str) {
        let Some(textarea) = self.textarea.get_untracked() else { return };
        let caret = textarea.selection_start().ok().flatten().unwrap_or(0);
        let end = textarea.selection_end().ok().flatten().unwrap_or(caret);
        if textarea.set_range_text_with_start_and_end_and_mode(name, caret, end, "end").is_ok() {
            let _ = textarea.focus();
            self.on_input(textarea.value());
        }
    }

    pub fn undo(&self) {
        if let Some(before) = self.history.undo(self.body.get_untracked()) {
            self.set_body(before);
            self.recompile();
        }
    }

    pub fn redo(&self) {
        if let Some(after) = self.history.redo(self.body.get_untracked()) {
            self.set_body(after);
            self.recompile();
        }
    }

    /// Resets the body to the task's starter code. This can be undone.
    pub fn reset_to_starter(&self) {
        self.replace_body(self.task.get_untracked().starter_code());
    }

    pub fn show_answer(&self) {
        let task = self.task.get_untracked();
        self.progress.mark_revealed(task.decision);
        self.replace_body(task.solution());
    }

    /// Compiles the code and has the servers run it, in the counterexample if there is one and otherwise
    /// in the current run.
    pub fn recompile(&self) {
        self.run_code(self.code(), self.hunt.counterexample.get_untracked(), |editor, result| {
            let Findings { violation, lint } = match result {
                Ok(findings) => findings,
                Err(code_error) => {
                    editor.store.dispatch(Action::Pause);
                    return editor.code_error.set(Some(code_error));
                }
            };
            editor.lint.set(lint);
            let body = editor.body.get_untracked();
            let is_fixed = editor.hunt.is_edited_since_failure(&body);
            editor.code_error.set(None);
            editor.running_body.set(body);
            editor.store.dispatch(match violation.as_ref().map(|violation| violation.chain.clone()) {
                Some(Some(chain)) => Action::GoToStop(chain.into(), 0),
                Some(None) => Action::Pause,
                None => Action::Play,
            });
            editor.outcome.set(match violation {
                Some(violation) => Outcome::Violated(violation),
                None if is_fixed => Outcome::Fixed,
                None => Outcome::Running,
            });
        });
    }

    /// The compile error, or else the lint.
    pub fn diagnostic(&self) -> Option<CodeError> {
        self.code_error.get().or_else(|| self.lint.get())
    }

    /// Starts a hunt for a counterexample, provided that the code compiles.
    pub fn start_hunt(&self) {
        let code = self.code();
        self.store.dispatch(Action::Pause);
        self.run_code(code.clone(), None, move |editor, result| match result {
            Err(code_error) => editor.code_error.set(Some(code_error)),
            Ok(_) => {
                editor.outcome.set(Outcome::Searching);
                editor.hunt.begin(&code, editor.task.get_untracked().seed);
            }
        });
    }

    /// Records that the current body has passed a hunt of this many runs.
    fn pass_task(&self, runs: u32) {
        self.progress.mark_passed(self.task.get_untracked().decision, self.body.get_untracked());
        self.outcome.set(Outcome::Passed(runs));
    }

    /// Opens the counterexample that the hunt found. Called after a short delay, or immediately on a
    /// click.
    pub fn open_found_counterexample(&self) {
        if let HuntState::Ended(HuntStatus { counterexample: Some(counterexample), .. }) = self.hunt.state() {
            self.hunt.failures.update(|failures| *failures += 1);
            self.load_counterexample(counterexample);
        }
    }

    /// Stops the hunt, but keeps any counterexample that it has found.
    pub fn stop_hunt(&self) {
        match self.hunt.state() {
            HuntState::Ended(HuntStatus { counterexample: Some(_), .. }) => self.open_found_counterexample(),
            // The counterexample is being shrunk and will open shortly.
            HuntState::Running(HuntStatus { counterexample: Some(_), .. }) => {}
            _ => self.recompile(),
        }
    }

    fn load_counterexample(&self, counterexample: Counterexample) {
        self.hunt.set_counterexample(counterexample, self.body.get_untracked());
        self.recompile();
    }

    /// Pauses a replayed counterexample when it reaches the violation.
    fn pause_at_violation(&self) {
        let (editor, now) = (*self, clock_memo(self.store, |frame| frame.at));
        Effect::new(move |before: Option<Time>| {
            let now = now.get();
            if let Outcome::Violated(Violation { at, .. }) = editor.outcome.get_untracked()
                && before < Some(at)
                && now >= at
            {
                editor.store.dispatch(Action::Pause);
            }
            now
        });
    }

    /// Reports a violation that occurs during ordinary playback, outside a hunt.
    fn watch_for_violations(&self) {
        let (editor, worst) =
            (*self, clock_memo(self.store, |frame| Some((worst(&frame.promises)?.failed_clause?, frame.at))));
        Effect::new(move |_| {
            let Some((clause, now)) = worst.get() else { return };
            if matches!(editor.outcome.get_untracked(), Outcome::Running | Outcome::Fixed) {
                let at = now + clause.promise().display_delay();
                let violation = Violation { clause, at, evaluation: None, reasons: Vec::new(), chain: None };
                editor.outcome.set(Outcome::Violated(violation));
            }
        });
    }

    /// Switches to a task. Pass a counterexample to reopen a task that had passed but failed in the
    /// background hunt.
    pub fn open_task(&self, task: &'static Task, counterexample: Option<Counterexample>) {
        self.task.set(task);
        self.body.set(self.progress.body_of(task));
        self.code_error.set(None);
        self.lint.set(None);
        self.hunt.clear_failures();
        self.has_hint.set(false);
        self.history.clear();
        self.outcome.set(Outcome::Running);
        set_url_fragment(task.name());
        if let Some(counterexample) = counterexample {
            return self.load_counterexample(counterexample);
        }
        self.open_run(&self.code());
        self.recompile();
    }

    fn open_run(&self, code: &str) {
        let seed = self.store.player.read_value().opening().seed;
        self.store.dispatch(Action::Open(Source::Prepared(Start {
            rules: vec![Rule::written(code)],
            ..Start::home(seed)
        })));
    }

    /// Makes the servers run this code, in the counterexample or else in the current run. The result is dropped if the
    /// code or the task has changed meanwhile.
    fn run_code(
        &self,
        code: String,
        counterexample: Option<Counterexample>,
        on_result: impl FnOnce(EditorState, Result<Findings, CodeError>) + 'static,
    ) {
        let (editor, revision) = (*self, self.invalidate_pending());
        let on_reply = move |reply| match reply {
            _ if editor.revision.get_value() != revision => {}
            FromWorker::UserCodeApplied { violation, lint, .. } => {
                on_result(editor, Ok(Findings { violation, lint }))
            }
            FromWorker::CodeError(code_error) => on_result(editor, Err(code_error)),
            _ => panic!("RunUserCode is answered by UserCodeApplied or CodeError"),
        };
        self.store.dispatch_for_reply(Action::RunCode { code, counterexample }, Box::new(on_reply));
    }

    /// Runs all functions together, starts a background hunt on them, and shows the completion card.
    pub fn finish(&self) {
        let code = self.program();
        set_url_fragment("");
        self.open_run(&code);
        self.run_code(code.clone(), None, move |editor, result| match result {
            Err(code_error) => editor.open_task(task_at(&code, code_error.range.0 as usize), None),
            Ok(_) => {
                editor.background_hunt.begin(&code, None, 0);
                editor.outcome.set(Outcome::AllPassed);
                editor.store.dispatch(Action::Play);
            }
        });
    }

    /// Replays a counterexample for the combined functions, and opens the task whose function caused the
    /// violation.
    pub fn open_failing_task(&self, counterexample: Counterexample) {
        self.run_code(self.program(), Some(counterexample.clone()), |editor, result| {
            if let Some(evaluation) = result.ok().and_then(|findings| findings.violation?.evaluation) {
                editor.open_task(Task::of(evaluation.decision), Some(counterexample));
            }
        });
    }

    pub fn tasks(&self) -> Vec<&'static Task> {
        self.store.settings.with_value(assigned_tasks)
    }

    /// The first task, starting from the current one, whose code has not passed. `None` if all have
    /// passed.
    pub fn next_task(&self) -> Option<&'static Task> {
        let (all, here) = (self.tasks(), self.task.get_untracked().decision);
        let is_open = |task: &&&Task| !self.progress.has_passed(task);
        let index = all.iter().position(|task| task.decision == here).unwrap_or(0);
        all[index..].iter().chain(&all[..index]).find(is_open).copied()
    }

    /// The number of tasks whose current code has passed.
    pub fn passed_count(&self) -> usize {
        self.tasks().into_iter().filter(|task| self.progress.has_passed(task)).count()
    }

    /// The one-based number of the current task, and the number of tasks.
    pub fn task_position(&self) -> (usize, usize) {
        let (all, here) = (self.tasks(), self.task.get().decision);
        (
            all.iter().position(|task| task.decision == here).map_or(1, |task_position| task_position + 1),
            all.len(),
        )
    }

    /// Whether a lecturer has selected the tasks in the URL. Answers cannot be revealed then.
    pub fn is_homework(&self) -> bool {
        self.store.settings.with_value(|settings| !settings.tasks.is_empty())
    }
}

/// Extracts the function bodies from a shared run's rules.
fn bodies_in_rules(rules: &[Rule]) -> Bodies {
    let code = rules.iter().find(|rule| matches!(rule, Rule::Written(_)));
    code.map(|rule| bodies(rule.value())).into_iter().flatten().collect()
}

/// All tasks, unless a lecturer has chosen some.
fn assigned_tasks(settings: &Settings) -> Vec<&'static Task> {
    let assigned_tasks = &settings.tasks;
    TASKS.iter().filter(|task| assigned_tasks.is_empty() || assigned_tasks.contains(&task.decision)).collect()
}

/// The task named by the URL fragment.
fn task_in_url() -> Option<&'static Task> {
    let hash = window().location().hash().ok()?;
    Decision::named(hash.trim_start_matches('#')).map(Task::of)
}

/// Writes the task's name into the URL fragment, so that a reload returns to it. An empty name returns
/// to the completion card.
fn set_url_fragment(name: &str) {
    if let Ok(history) = window().history() {
        // This fails in a sandboxed iframe without an origin.
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(&format!("#{name}")));
    }
}

/// The task named in the URL, or else the first one that has not passed.
fn first_task(settings: &Settings) -> &'static Task {
    let all = assigned_tasks(settings);
    let named = task_in_url().filter(|named| all.iter().any(|task| task.decision == named.decision));
    let is_open = |task: &&&'static Task| {
        let passed = storage::read(StoredItem::Passed, task.decision);
        passed.is_none() || passed != storage::read(StoredItem::Body, task.decision)
    };
    named.or_else(|| all.iter().find(is_open).or(all.first()).copied()).unwrap_or(&TASKS[0])
}

/// The task whose function contains this byte offset of `code`.
fn task_at(code: &str, at: usize) -> &'static Task {
    let begins = |task: &&Task| code.find(&task.decision.signature().header()).filter(|begin| *begin <= at);
    TASKS.iter().filter(|task| begins(task).is_some()).max_by_key(begins).unwrap_or(&TASKS[0])
}

/// The code with which the page opens.
pub fn first_code(settings: &Settings) -> Rule {
    let task = first_task(settings);
    let body = storage::read(StoredItem::Body, task.decision).unwrap_or_else(|| task.starter_code());
    Rule::written(&task.function(&body))
}
