//! The state and logic of the editor page: the current task, the user's code with its undo history, and
//! the outcome of testing it. All editor components share one `Desk`.
//!
//! Each edit is saved and sent to the simulation. A hunt then either finds a counterexample, against
//! which further edits are tested, or finds none, which passes the task.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::time::Duration;

use leptos::html::{Div, Textarea};
use leptos::leptos_dom::helpers::TimeoutHandle;
use leptos::prelude::*;
use wasm_bindgen::JsValue;

use super::kept::{self, Text};
use super::patient::Patient;
use crate::controls::parts::seen;
use crate::disaster::hunter::{Patience, Search};
use crate::playhead::Playhead;
use crate::settings::{Settings, is_embedded};
use crate::share::Shared;
use crate::shared_run;
use crate::state::Store;
use model::decisions::Decision;
use model::frame::Thought;
use model::rules::Rule;
use model::time::Time;
use model::wire::{Disaster, Harm, Hunted, Misread, Start};
use scene::promises::worst;
use scene::tasks::{TASKS, Task, bodies, file};

/// The debounce delay before typed code is compiled, so that errors do not appear in the middle of a
/// word.
const TYPING_PAUSE: Duration = Duration::from_millis(600);

/// How long the crowd shows the affected customer before the counterexample opens.
const CUSTOMER_SHOWN: Duration = Duration::from_millis(1_200);

const PATIENCE: Patience = Patience { runs: 20_000, ms: 6_000.0 };

pub const FAILURES_BEFORE_ANSWER: u32 = 3;

#[derive(Clone, Debug, PartialEq)]
pub enum Outcome {
    /// The cluster is running the code, and no violation has been found.
    Running,
    Searching,
    /// The code breaks a promise in the run that is shown.
    Harmed(Harm),
    /// The code was edited after a failure, and now passes that counterexample.
    Mended,
    /// A hunt of this many runs found no violation.
    Held(u32),
    /// Every task has passed, and the cluster runs all of the user's functions together.
    Mine,
}

#[derive(Clone, Copy)]
pub struct Desk {
    pub store: Store,
    playhead: StoredValue<Rc<Playhead>, LocalStorage>,
    pub task: RwSignal<&'static Task>,
    /// The body of the function that is being edited.
    pub body: RwSignal<String>,
    /// The body that the servers are running. It lags behind `body` while the user types.
    tried: RwSignal<String>,
    /// The bodies of all functions that the user has edited.
    bodies: StoredValue<BTreeMap<Decision, String>>,
    /// For each function, the last body that passed a hunt.
    held: StoredValue<BTreeMap<Decision, String>>,
    /// The functions whose answers the user has revealed.
    shown: StoredValue<BTreeSet<Decision>>,
    /// The code came from a link or a file. It is never saved, so that it cannot overwrite the user's
    /// own.
    pub is_guest: RwSignal<bool>,
    /// Saving to `localStorage` failed, so the page offers a download instead.
    pub is_unkept: RwSignal<bool>,
    pub misread: RwSignal<Option<Misread>>,
    pub outcome: RwSignal<Outcome>,
    /// The counterexample for the current task. Every edit is tested against it.
    pub disaster: RwSignal<Option<Disaster>>,
    /// The body that failed in the counterexample.
    failed: StoredValue<String>,
    pub failures: RwSignal<u32>,
    pub has_hint: RwSignal<bool>,
    /// The undo stack of bodies.
    pub earlier: RwSignal<Vec<String>>,
    /// The redo stack of bodies.
    undone: StoredValue<Vec<String>>,
    /// Keeps testing code that has passed.
    pub patient: Patient,
    /// The text area that holds the code.
    pub area: NodeRef<Textarea>,
    /// The completion card.
    pub card: NodeRef<Div>,
    /// The debounce timer, which is set while the user types.
    typing: StoredValue<Option<TimeoutHandle>>,
    /// Incremented on every change of the code or the task, so that stale worker responses can be
    /// ignored.
    revision: StoredValue<u32>,
}

impl Desk {
    pub fn new(store: Store, playhead: Rc<Playhead>) -> Desk {
        // If the link was unreadable, the page has fallen back to the user's own code, which must not be
        // treated as imported.
        let rules = playhead.start().rules;
        let own = store.settings.with_value(|settings| first_start(settings, 0).rules);
        let guest = if shared_run().is_some() && rules != own { code_of(&rules) } else { BTreeMap::new() };
        let is_guest = !guest.is_empty();
        let task = guest.keys().next().map(|decision| Task::of(*decision));
        let task = task.unwrap_or_else(|| store.settings.with_value(first_task));
        let all = |text| {
            let kept = Decision::ALL
                .into_iter()
                .filter_map(move |decision| Some((decision, kept::read(text, decision)?)));
            if is_guest { BTreeMap::new() } else { kept.collect::<BTreeMap<_, _>>() }
        };
        let bodies = if is_guest { guest } else { all(Text::Body) };
        let body = bodies.get(&task.decision).cloned().unwrap_or_else(|| task.begins());
        Desk {
            store,
            playhead: StoredValue::new_local(playhead),
            task: RwSignal::new(task),
            body: RwSignal::new(body),
            tried: RwSignal::default(),
            bodies: StoredValue::new(bodies),
            held: StoredValue::new(all(Text::Held)),
            shown: StoredValue::new(all(Text::Shown).into_keys().collect()),
            is_guest: RwSignal::new(is_guest),
            is_unkept: RwSignal::new(false),
            misread: RwSignal::new(None),
            outcome: RwSignal::new(Outcome::Running),
            disaster: RwSignal::new(None),
            failed: StoredValue::default(),
            failures: RwSignal::new(0),
            has_hint: RwSignal::new(false),
            earlier: RwSignal::new(Vec::new()),
            undone: StoredValue::default(),
            patient: Patient::new(),
            area: NodeRef::new(),
            card: NodeRef::new(),
            typing: StoredValue::new(None),
            revision: StoredValue::new(0),
        }
    }

    /// Installs the effects and listeners that react to hunts, violations and URL changes. Call this
    /// after the views are mounted.
    pub fn follow(&self) {
        self.follow_search();
        self.patient.follow(*self);
        self.stop_at_the_harm();
        self.notice_harm();
        if self.is_guest.get_untracked() {
            self.store.notice.set(Some(self.store.text("write.opened")));
        }
        let desk = *self;
        window_event_listener_untyped("hashchange", move |_| {
            let is_shown = |task: &Task| {
                desk.task.get_untracked().decision == task.decision
                    && desk.outcome.get_untracked() != Outcome::Mine
            };
            let task = named_task().filter(|task| !is_shown(task));
            task.into_iter().for_each(|task| desk.turn_to(task, None));
        });
    }

    /// Starts running the code. A user who has passed every task sees the completion card, unless the
    /// URL names a task or the page is embedded.
    pub fn begin(&self) {
        let is_done = !is_embedded() && named_task().is_none() && self.next().is_none();
        if is_done { self.finish() } else { self.try_code() }
    }

    /// Imports the functions from a saved file.
    pub fn open_text(&self, text: Option<String>) {
        let guest = BTreeMap::from_iter(bodies(&text.unwrap_or_default()));
        let Some(decision) = guest.keys().next().copied() else {
            return self.store.notice.set(Some(self.store.text("share.no-file")));
        };
        self.bodies.set_value(guest);
        self.held.set_value(BTreeMap::new());
        self.shown.set_value(BTreeSet::new());
        self.is_guest.set(true);
        self.store.notice.set(Some(self.store.text("write.opened")));
        self.turn_to(Task::of(decision), None);
    }

    fn body_of(&self, task: &Task) -> String {
        self.bodies.with_value(|bodies| bodies.get(&task.decision).cloned()).unwrap_or_else(|| task.begins())
    }

    /// The source code of all tasks on this page.
    pub fn program(&self) -> String {
        let all = self.tasks().into_iter().map(|task| (task, self.body_of(task)));
        file(&all.collect::<Vec<_>>())
    }

    /// The names of the functions whose answers the user has revealed.
    pub fn looked_up(&self) -> Vec<&'static str> {
        self.shown.with_value(|shown| shown.iter().map(|decision| decision.signature().name).collect())
    }

    /// The current function with its signature, as it is sent to the simulation.
    fn code(&self) -> String {
        self.body.with_untracked(|body| self.task.get_untracked().function(body))
    }

    /// The evaluation to show: the one that caused the violation, or else the newest. `None` until the
    /// servers have run the latest code.
    pub fn thought(&self) -> Memo<Option<Thought>> {
        let (desk, newest) = (*self, seen(self.store, |frame| (frame.at, frame.thought.clone())));
        Memo::new(move |_| {
            let (now, newest) = newest.get()?;
            let thought = match desk.outcome.get() {
                Outcome::Harmed(harm) if now >= harm.at => harm.thought.or(newest),
                _ => newest,
            };
            let is_current = desk.body.with(|body| desk.tried.with(|tried| body == tried));
            thought.filter(|thought| is_current && thought.decision == desk.task.get().decision)
        })
    }

    /// Cancels the debounce timer and the hunt, and returns a new revision, which makes all pending
    /// responses stale.
    fn renew(&self) -> u32 {
        if let Some(timer) = self.typing.try_update_value(Option::take).flatten() {
            timer.clear();
        }
        self.store.hunter.with_value(|hunter| hunter.forget());
        self.revision.update_value(|revision| *revision += 1);
        self.revision.get_value()
    }

    fn write(&self, body: String) {
        self.renew();
        let decision = self.task.get_untracked().decision;
        self.bodies.update_value(|bodies| drop(bodies.insert(decision, body.clone())));
        if !self.is_guest.get_untracked() && !kept::write(Text::Body, decision, &body) {
            self.is_unkept.set(true);
            self.store.notice.set(Some(self.store.text("write.not-kept")));
        }
        self.misread.set(None);
        self.body.set(body);
    }

    /// Saves the edit and recompiles after a debounce.
    pub fn type_in(&self, body: String) {
        if self.typing.with_value(Option::is_none) {
            self.undone.set_value(Vec::new());
            self.keep();
        }
        self.write(body);
        let desk = *self;
        self.typing.set_value(set_timeout_with_handle(move || desk.try_code(), TYPING_PAUSE).ok());
    }

    /// Replaces the body and recompiles immediately. Used for edits made with a button.
    pub fn put(&self, body: String) {
        if self.body.with_untracked(|before| *before != body) {
            self.undone.set_value(Vec::new());
            self.keep();
            self.write(body);
            self.try_code();
        }
    }

    /// Inserts a name at the caret.
    pub fn insert(&self, name: &str) {
        let Some(area) = self.area.get_untracked() else { return };
        let caret = area.selection_start().ok().flatten().unwrap_or(0);
        let end = area.selection_end().ok().flatten().unwrap_or(caret);
        if area.set_range_text_with_start_and_end_and_mode(name, caret, end, "end").is_ok() {
            let _ = area.focus();
            self.type_in(area.value());
        }
    }

    /// Pushes the current body onto the undo stack.
    fn keep(&self) {
        self.earlier.update(|earlier| earlier.push(self.body.get_untracked()));
    }

    pub fn undo(&self) {
        if let Some(before) = self.earlier.try_update(Vec::pop).flatten() {
            self.undone.update_value(|undone| undone.push(self.body.get_untracked()));
            self.write(before);
            self.try_code();
        }
    }

    pub fn redo(&self) {
        if let Some(after) = self.undone.try_update_value(Vec::pop).flatten() {
            self.keep();
            self.write(after);
            self.try_code();
        }
    }

    /// Resets the body to the task's starter code. This can be undone.
    pub fn begin_again(&self) {
        self.put(self.task.get_untracked().begins());
    }

    pub fn show_answer(&self) {
        let task = self.task.get_untracked();
        self.shown.update_value(|shown| {
            shown.insert(task.decision);
        });
        if !self.is_guest.get_untracked() {
            kept::write(Text::Shown, task.decision, "1");
        }
        self.put(task.answer());
    }

    /// Compiles the code and has the servers run it, in the counterexample if there is one and otherwise
    /// in the current run.
    pub fn try_code(&self) {
        let (desk, revision) = (*self, self.renew());
        let (playhead, before) = (self.playhead.get_value(), self.disaster.get_untracked());
        let player = Rc::clone(&playhead);
        playhead.decide(self.code(), before, move |read| {
            if desk.revision.get_value() != revision {
                return;
            }
            let harm = match read {
                Ok(harm) => harm,
                Err(misread) => {
                    player.pause();
                    return desk.misread.set(Some(misread));
                }
            };
            let body = desk.body.get_untracked();
            let is_mended = desk.disaster.with_untracked(Option::is_some) && desk.failed.get_value() != body;
            desk.misread.set(None);
            desk.tried.set(body);
            if harm.is_some() {
                player.pause()
            } else {
                player.play()
            }
            desk.outcome.set(match harm {
                Some(harm) => Outcome::Harmed(harm),
                None if is_mended => Outcome::Mended,
                None => Outcome::Running,
            });
        });
    }

    /// Starts a hunt for a counterexample, provided that the code compiles.
    pub fn search(&self) {
        let (desk, revision, code) = (*self, self.renew(), self.code());
        let playhead = self.playhead.get_value();
        playhead.pause();
        playhead.decide(code.clone(), None, move |read| match read {
            _ if desk.revision.get_value() != revision => {}
            Err(misread) => desk.misread.set(Some(misread)),
            Ok(_) => {
                let seed = desk.task.get_untracked().seed;
                let start = Start { seed, rules: vec![Rule::written(&code)], ..Start::default() };
                desk.outcome.set(Outcome::Searching);
                desk.store.hunter.with_value(|hunter| hunter.begin(start, PATIENCE));
            }
        });
    }

    fn follow_search(&self) {
        let desk = *self;
        let search = self.store.hunter.with_value(|hunter| hunter.search);
        Effect::new(move |_| match search.get() {
            Search::Ended(Hunted { disaster: Some(_), .. }) => {
                let is_calm = desk.store.settings.with_value(|settings| settings.reduced_motion);
                set_timeout(move || desk.hurry(), if is_calm { Duration::ZERO } else { CUSTOMER_SHOWN });
            }
            Search::Ended(Hunted { runs, disaster: None, .. }) => {
                let (decision, body) = (desk.task.get_untracked().decision, desk.body.get_untracked());
                if !desk.is_guest.get_untracked() {
                    kept::write(Text::Held, decision, &body);
                }
                desk.held.update_value(|held| drop(held.insert(decision, body)));
                desk.outcome.set(Outcome::Held(runs));
            }
            _ => {}
        });
    }

    /// Opens the counterexample that the hunt found. Called after a short delay, or immediately on a
    /// click.
    pub fn hurry(&self) {
        let search = self.store.hunter.with_value(|hunter| hunter.search);
        if let Search::Ended(Hunted { disaster: Some(disaster), .. }) = search.get_untracked() {
            self.failures.update(|failures| *failures += 1);
            self.fail(disaster);
        }
    }

    /// Stops the hunt, but keeps any counterexample that it has found.
    pub fn stop(&self) {
        let search = self.store.hunter.with_value(|hunter| hunter.search);
        match search.get_untracked() {
            Search::Ended(Hunted { disaster: Some(_), .. }) => self.hurry(),
            // The counterexample is being shrunk and will open shortly.
            Search::Running(Hunted { disaster: Some(_), .. }) => {}
            _ => self.try_code(),
        }
    }

    fn fail(&self, disaster: Disaster) {
        self.failed.set_value(self.body.get_untracked());
        self.disaster.set(Some(disaster));
        self.try_code();
    }

    /// Pauses a replayed counterexample when it reaches the violation.
    fn stop_at_the_harm(&self) {
        let (desk, now) = (*self, seen(self.store, |frame| frame.at));
        Effect::new(move |before: Option<Option<Time>>| {
            let now = now.get();
            if let Outcome::Harmed(Harm { at, .. }) = desk.outcome.get_untracked()
                && before.flatten() < Some(at)
                && now >= Some(at)
            {
                desk.playhead.with_value(Playhead::pause);
            }
            now
        });
    }

    /// Reports a violation that occurs during ordinary playback, outside a hunt.
    fn notice_harm(&self) {
        let (desk, worst) = (*self, seen(self.store, |frame| Some((worst(&frame.promises)?.name, frame.at))));
        Effect::new(move |_| {
            let Some((promise, now)) = worst.get().flatten() else { return };
            if matches!(desk.outcome.get_untracked(), Outcome::Running | Outcome::Mended) {
                let harm = Harm { promise, at: now + promise.shows_after(), thought: None };
                desk.outcome.set(Outcome::Harmed(harm));
            }
        });
    }

    /// Switches to a task. Pass a counterexample to reopen a task that had passed but failed in the
    /// background hunt.
    pub fn turn_to(&self, task: &'static Task, disaster: Option<Disaster>) {
        let (desk, revision) = (*self, self.renew());
        self.task.set(task);
        self.body.set(self.body_of(task));
        self.misread.set(None);
        self.disaster.set(None);
        self.failures.set(0);
        self.has_hint.set(false);
        self.earlier.set(Vec::new());
        self.undone.set_value(Vec::new());
        self.outcome.set(Outcome::Running);
        remember(task.name());
        if let Some(disaster) = disaster {
            return self.fail(disaster);
        }
        let playhead = self.playhead.get_value();
        let start = Start { rules: vec![Rule::written(&self.code())], ..Start::home(playhead.start().seed) };
        playhead.begin_from(start, move |_| {
            if desk.revision.get_value() == revision {
                desk.try_code();
            }
        });
    }

    /// Runs all functions together, starts a background hunt on them, and shows the completion card.
    pub fn finish(&self) {
        let (desk, revision, code) = (*self, self.renew(), self.program());
        let playhead = self.playhead.get_value();
        let start = Start { rules: vec![Rule::written(&code)], ..Start::home(playhead.start().seed) };
        let player = Rc::clone(&playhead);
        remember("");
        playhead.begin_from(start, move |_| {
            let playing = Rc::clone(&player);
            player.decide(code.clone(), None, move |read| match read {
                _ if desk.revision.get_value() != revision => {}
                Err(misread) => desk.turn_to(task_at(&code, misread.place.0 as usize), None),
                Ok(_) => {
                    desk.patient.begin(&code, None, 0);
                    desk.outcome.set(Outcome::Mine);
                    playing.play();
                }
            });
        });
    }

    /// Replays a counterexample for the combined functions, and opens the task whose function caused the
    /// violation.
    pub fn find_guilty(&self, disaster: Disaster) {
        let (desk, revision, run) = (*self, self.renew(), disaster.clone());
        self.playhead.get_value().decide(self.program(), Some(disaster), move |read| {
            let thought = read.ok().flatten().and_then(|harm| harm.thought);
            if let Some(thought) = thought.filter(|_| desk.revision.get_value() == revision) {
                desk.turn_to(Task::of(thought.decision), Some(run));
            }
        });
    }

    /// Exports the current run, which includes the code.
    pub fn share(&self, then: impl FnOnce(Shared) + 'static) {
        self.playhead.with_value(|playhead| playhead.share(then));
    }

    fn tasks(&self) -> Vec<&'static Task> {
        self.store.settings.with_value(chosen)
    }

    /// The first task, starting from the current one, whose code has not passed. `None` if all have
    /// passed.
    pub fn next(&self) -> Option<&'static Task> {
        let (all, here) = (self.tasks(), self.task.get_untracked().decision);
        let is_open = |task: &&&Task| {
            self.held.with_value(|held| held.get(&task.decision) != Some(&self.body_of(task)))
        };
        let place = all.iter().position(|task| task.decision == here).unwrap_or(0);
        all[place..].iter().chain(&all[..place]).find(is_open).copied()
    }

    /// The one-based number of the current task, and the number of tasks.
    pub fn place(&self) -> (usize, usize) {
        let (all, here) = (self.tasks(), self.task.get().decision);
        (all.iter().position(|task| task.decision == here).map_or(1, |place| place + 1), all.len())
    }

    /// Whether a lecturer has selected the tasks in the URL. Answers cannot be revealed then.
    pub fn is_homework(&self) -> bool {
        self.store.settings.with_value(|settings| !settings.tasks.is_empty())
    }
}

/// Extracts the function bodies from a shared run's rules.
fn code_of(rules: &[Rule]) -> BTreeMap<Decision, String> {
    let code = rules.iter().find(|rule| matches!(rule, Rule::Written(_)));
    code.map(|rule| bodies(rule.value())).into_iter().flatten().collect()
}

/// All tasks, unless a lecturer has chosen some.
fn chosen(settings: &Settings) -> Vec<&'static Task> {
    let chosen = &settings.tasks;
    TASKS.iter().filter(|task| chosen.is_empty() || chosen.contains(&task.decision)).collect()
}

/// The task named by the URL fragment.
fn named_task() -> Option<&'static Task> {
    let hash = window().location().hash().ok()?;
    Decision::named(hash.trim_start_matches('#')).map(Task::of)
}

/// Writes the task's name into the URL fragment, so that a reload returns to it. An empty name returns
/// to the completion card.
fn remember(name: &str) {
    if let Ok(history) = window().history() {
        // This fails in a sandboxed iframe without an origin.
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(&format!("#{name}")));
    }
}

/// The task named in the URL, or else the first one that has not passed.
fn first_task(settings: &Settings) -> &'static Task {
    let all = chosen(settings);
    let named = named_task().filter(|named| all.iter().any(|task| task.decision == named.decision));
    let is_open = |task: &&&'static Task| {
        let held = kept::read(Text::Held, task.decision);
        held.is_none() || held != kept::read(Text::Body, task.decision)
    };
    named.or_else(|| all.iter().find(is_open).or(all.first()).copied()).unwrap_or(&TASKS[0])
}

/// The task whose function contains this byte offset of `code`.
fn task_at(code: &str, at: usize) -> &'static Task {
    let begins = |task: &&Task| code.find(&task.decision.signature().head()).filter(|begin| *begin <= at);
    TASKS.iter().filter(|task| begins(task).is_some()).max_by_key(begins).unwrap_or(&TASKS[0])
}

/// The run with which the page opens.
pub fn first_start(settings: &Settings, seed: u32) -> Start {
    let task = first_task(settings);
    let body = kept::read(Text::Body, task.decision).unwrap_or_else(|| task.begins());
    Start { rules: vec![Rule::written(&task.function(&body))], ..Start::home(seed) }
}
