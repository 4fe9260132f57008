//! Connects `player::editor` to the browser. It passes inputs to the editor, performs its effects, and offers its state
//! to the components as signals.

use leptos::html::{Div, Textarea};
use leptos::prelude::*;

use super::hunts::{Hunt, LONG_BUDGET, TASK_BUDGET};
use super::storage::BrowserStorage;
use super::url;
use crate::browser::files;
use crate::browser::page_config::is_framed;
use crate::store::Store;
use crate::store::hunt::HuntClient;
use crate::widgets::clock_memo;
use model::decisions::Decision;
use model::frame::Evaluation;
use model::rules::Rule;
use model::time::Time;
use model::wire::{CodeError, FromWorker};
use player::editor::{self, Edit, Editor, Findings, HuntNews, Input, Outcome, Setup};
use player::host::url_params::Settings;
use player::{Action, Source};
use scene::editor::tasks::Task;
use scene::queries::worst;

#[derive(Clone, Copy)]
pub struct EditorState {
    pub store: Store,
    machine: RwSignal<Editor>,
    pub task: Signal<&'static Task>,
    /// The body of the function that is being edited.
    pub body: Memo<String>,
    pub code_error: Memo<Option<CodeError>>,
    pub outcome: Memo<Outcome>,
    task_hunt: Hunt,
    long_hunt: Hunt,
    /// The text area that holds the code.
    pub textarea: NodeRef<Textarea>,
    /// The completion card.
    pub card: NodeRef<Div>,
}

impl EditorState {
    pub fn new(store: Store) -> EditorState {
        let setup = setup(store);
        if let Some(parts) = setup.link_parts() {
            store.input(parts);
        }
        let machine = RwSignal::new(Editor::new(setup, &BrowserStorage));
        let decision = Memo::new(move |_| machine.read().task().decision);
        store
            .share_request
            .set_value(Some(Callback::new(move |()| machine.read_untracked().share_request())));
        EditorState {
            store,
            machine,
            task: Signal::derive(move || Task::of(decision.get())),
            body: Memo::new(move |_| machine.read().body()),
            code_error: Memo::new(move |_| machine.read().code_error().cloned()),
            outcome: Memo::new(move |_| machine.read().outcome().clone()),
            task_hunt: Hunt::new(store.hunt_client.get_value(), TASK_BUDGET),
            long_hunt: Hunt::new(HuntClient::new(), LONG_BUDGET),
            textarea: NodeRef::new(),
            card: NodeRef::new(),
        }
    }

    /// A signal for one value of the editor, so that a view is updated only by what it shows.
    pub fn watch<T: PartialEq + Send + Sync + 'static>(&self, value: fn(&Editor) -> T) -> Memo<T> {
        let machine = self.machine;
        Memo::new(move |_| machine.with(value))
    }

    /// Whether a lecturer has selected the tasks in the URL.
    pub fn is_homework(&self) -> bool {
        self.machine.read_untracked().is_homework()
    }

    pub fn tasks(&self) -> Vec<&'static Task> {
        self.machine.read_untracked().tasks()
    }

    pub fn input(&self, input: Input) {
        let effects = self.machine.write().handle(input, &mut BrowserStorage);
        untrack(|| effects.into_iter().for_each(|effect| self.perform(effect)));
    }

    pub fn edit(&self, edit: Edit) {
        self.input(Input::Edit(edit));
    }

    fn perform(&self, effect: editor::Effect) {
        let (state, store) = (*self, self.store);
        match effect {
            editor::Effect::Dispatch(action) => store.dispatch(action),
            editor::Effect::RunCode { ticket, code, counterexample } => {
                let on_reply = move |reply| state.input(Input::Reply(ticket, Box::new(findings(reply))));
                store.dispatch_for_reply(Action::RunCode { code, counterexample }, Box::new(on_reply));
            }
            editor::Effect::SetTimer(ticket, delay) => {
                set_timeout(move || state.input(Input::Timer(ticket)), delay)
            }
            editor::Effect::Hunt(ticket, start) => self.task_hunt.begin(ticket, start),
            editor::Effect::CancelHunt => self.task_hunt.cancel(),
            editor::Effect::LongHunt(ticket, start) => self.long_hunt.begin(ticket, start),
            editor::Effect::CancelLongHunt => self.long_hunt.cancel(),
            editor::Effect::SetAddress(address) => url::set_address(address),
            editor::Effect::DropLink => {
                store.input(player::Input::LinkDropped);
                url::drop_shared_run();
            }
            editor::Effect::Download(code) => {
                let saved =
                    files::text_blob(&code, "text/plain").and_then(|it| files::download("my-raft.txt", &it));
                saved.expect("a page can make a link to a text");
            }
            editor::Effect::Notify(notice) => store.notify(notice.text(&store.words())),
        }
    }

    /// Installs the listeners for the hunts, the run, the URL and the storage. Call this after the views are mounted.
    pub fn listen(&self) {
        let state = *self;
        self.task_hunt.watch(move |ticket, news| state.input(Input::Hunt(ticket, news)));
        self.long_hunt.watch(move |ticket, news| {
            if let HuntNews::Found(counterexample) = news {
                state.input(Input::LongHuntFound(ticket, counterexample));
            }
        });
        self.watch_run();
        files::on_file_drop(move |file| state.input(Input::OpenFile(file)));
        window_event_listener_untyped("hashchange", move |_| state.input(Input::Navigate(url::address())));

        // A page that is frozen, or in the back-forward cache, misses the `storage` event.
        for event in ["storage", "pageshow", "visibilitychange", "focus"] {
            window_event_listener_untyped(event, move |_| state.input(Input::StorageChanged));
        }
        // A deck unloads its frames, and must not be stopped by a question.
        window_event_listener_untyped("beforeunload", move |event| {
            if state.machine.read_untracked().has_unsaved_edits() && !is_framed() {
                event.prevent_default();
            }
        });
    }

    fn watch_run(&self) {
        let state = *self;
        let now = clock_memo(self.store, |frame| frame.at);
        Effect::new(move |before: Option<Time>| {
            let now = now.get();
            if state.machine.read_untracked().pauses_between(before, now) {
                state.store.dispatch(Action::Pause);
            }
            now
        });

        let broken = clock_memo(self.store, |frame| Some((worst(&frame.promises)?.failed_clause?, frame.at)));
        Effect::new(move |_| {
            if let Some((clause, now)) = broken.get()
                && state.outcome.with_untracked(Outcome::is_unbroken)
            {
                state.input(Input::BrokenPromise(clause, now));
            }
        });
    }

    /// The total number of runs that this task has passed, or all functions together for `None`. Returns `None`
    /// unless the long hunt is testing that code.
    pub fn long_hunt_runs(&self, task: Option<Decision>) -> Option<u32> {
        Some(self.machine.read().runs_before_long_hunt(task)? + self.long_hunt.runs())
    }

    /// The evaluation to show: the one that caused the violation, or else the newest. `None` until the
    /// servers have run the latest code.
    pub fn evaluation(&self) -> Memo<Option<Evaluation>> {
        let (editor, newest) = (*self, clock_memo(self.store, |frame| (frame.at, frame.evaluation.clone())));
        let is_current = self.watch(Editor::is_body_running);
        Memo::new(move |_| {
            let (now, newest) = newest.get();
            let evaluation = match editor.outcome.get() {
                Outcome::Violated(violation) if now >= violation.at || editor.store.stop().is_some() => {
                    violation.evaluation.or(newest)
                }
                _ => newest,
            };
            evaluation
                .filter(|evaluation| is_current.get() && evaluation.decision == editor.task.get().decision)
        })
    }

    /// Passes on the contents of the text area after the user has changed them.
    pub fn on_typing(&self) {
        let Some(textarea) = self.textarea.get_untracked() else { return };
        self.edit(Edit::Type(textarea.value()));
        // A pasted function is reduced to its body, which may be the same as before, and then no signal changes.
        let body = self.body.get_untracked();
        if textarea.value() != body {
            textarea.set_value(&body);
        }
    }

    /// Inserts a name at the caret.
    pub fn insert(&self, name: &str) {
        let Some(textarea) = self.textarea.get_untracked() else { return };
        let caret = textarea.selection_start().ok().flatten().unwrap_or(0);
        let end = textarea.selection_end().ok().flatten().unwrap_or(caret);
        if textarea.set_range_text_with_start_and_end_and_mode(name, caret, end, "end").is_ok() {
            self.on_typing();
            let _ = textarea.focus();
        }
    }
}

fn setup(store: Store) -> Setup {
    let player = store.player.read_value();
    let (visit, run) = (player.visit(), player.opening());
    // A link that cannot be opened is replaced by a prepared run.
    let is_shared = visit.link.is_some() && !matches!(player.source(), Source::Prepared(_));
    let code = run.rules.iter().find(|rule| is_shared && matches!(rule, Rule::Written(_)));
    let link = code.map(|rule| rule.value().to_string());
    Setup { seed: run.seed, link, ..Setup::new(&visit.settings, url::address()) }
}

fn findings(reply: FromWorker) -> Result<Findings, CodeError> {
    match reply {
        FromWorker::UserCodeApplied { violation, lint, .. } => Ok(Findings { violation, lint }),
        FromWorker::CodeError(code_error) => Err(code_error),
        _ => panic!("RunUserCode is answered by UserCodeApplied or CodeError"),
    }
}

/// The code with which the page opens.
pub fn first_code(settings: &Settings) -> Rule {
    Rule::written(&Editor::new(Setup::new(settings, url::address()), &BrowserStorage).code())
}
