//! The workflow of "Write it yourself": the current task, its code, and the outcome of testing it.
//!
//! Like the [`Player`](crate::Player), it is a state machine: [`Editor::handle`] takes an [`Input`] and returns
//! [`Effect`]s, which `src/pages/editor/` performs. It is a separate type, so that only its own page downloads it.
//!
//! The code belongs to the [`Storage`], which other tabs change too. So each input is handled between a read of the
//! storage and a write, and never acts on code that has been replaced meanwhile.

mod address;
mod editing;
mod long_hunt;
mod other_code;
mod storage;
mod testing;
mod undo;
mod workspace;

use std::collections::BTreeMap;
use std::time::Duration;

use model::clause::Clause;
use model::decisions::Decision;
use model::rules::Rule;
use model::time::Time;
use model::wire::{CodeError, Counterexample, Start, ToWorker, Violation};
use model::words::{Words, plain};
use scene::editor::tasks::{TASKS, Task, bodies, source_file};
use scene::text::labels::args;

use crate::host::url_params::Settings;
use crate::{Action, TextFile};
pub use address::Address;
pub use editing::Edit;
use long_hunt::LongHunt;
pub use other_code::OtherCode;
use storage::{Cache, Item, OLD_LAST_OPENED, key, time_key};
pub use storage::{Storage, saved_body, solved_line};
use testing::{Failure, Waiting};
pub use testing::{Findings, HuntNews, Ticket};
use undo::History;
pub use workspace::{OpenedId, Workspace};

/// The settings that the page gives the editor.
#[derive(Clone, Debug, Default)]
pub struct Setup {
    /// The tasks that a lecturer has chosen as homework. Without any, the page has all.
    pub homework: Vec<Decision>,
    pub is_embedded: bool,
    pub reduces_motion: bool,
    /// The seed of the run beside the code.
    pub seed: u32,
    pub address: Address,
    /// The code in the shared run that the URL holds.
    pub link: Option<String>,
}

impl Setup {
    pub fn new(settings: &Settings, address: Address) -> Setup {
        Setup {
            homework: settings.tasks.clone(),
            is_embedded: settings.is_embedded,
            reduces_motion: settings.reduced_motion,
            address,
            ..Setup::default()
        }
    }

    /// Tells the player in which form the editor runs the link's code, which a host may thus see.
    pub fn link_parts(&self) -> Option<crate::Input> {
        let code = self.link.as_deref()?;
        let function =
            |(decision, body): (Decision, String)| Rule::written(&Task::of(decision).function(&body));
        let parts = bodies(code).into_iter().map(function).collect();
        Some(crate::Input::CodeParts { whole: Rule::written(code), parts })
    }
}

#[derive(Clone, Debug)]
pub enum Input {
    /// Starts running the code, once the page is on the screen.
    Start,
    Edit(Edit),
    OpenFile(TextFile),
    /// Makes the opened code the user's own.
    Adopt,
    OpenOwnCode,
    /// Opens one of [`Editor::other_code`].
    OpenOtherCode(OpenedId),
    ChooseTask(Decision),
    NextTask,
    /// The URL's fragment has changed.
    Navigate(Address),
    RunTests,
    StopHunt,
    /// Opens the counterexample without the usual delay.
    OpenFound,
    /// Starts the long hunt for code that has passed.
    KeepTesting,
    ShowHint,
    Download,
    /// Another tab may have written to the storage.
    StorageChanged,
    Timer(Ticket),
    Reply(Ticket, Box<Result<Findings, CodeError>>),
    Hunt(Ticket, HuntNews),
    LongHuntFound(Ticket, Counterexample),
    /// The run on the screen breaks a promise at this time.
    BrokenPromise(Clause, Time),
}

#[derive(Debug)]
pub enum Effect {
    /// An action for the player.
    Dispatch(Action),
    /// Has the servers run this code, in the counterexample or else in the current run. Answered by [`Input::Reply`].
    RunCode {
        ticket: Ticket,
        code: String,
        counterexample: Option<Counterexample>,
    },
    SetTimer(Ticket, Duration),
    Hunt(Ticket, Start),
    CancelHunt,
    LongHunt(Ticket, Start),
    CancelLongHunt,
    SetAddress(Address),
    /// Removes the shared run from the URL.
    DropLink,
    /// Saves this source code as a file.
    Download(String),
    Notify(Notice),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Notice {
    StorageRefused,
    ChangedElsewhere,
    Opened,
    OpenedWithEdits,
    /// The URL names opened code that this browser does not have.
    OpenedIsMissing,
    NoFunction {
        file: String,
    },
    Adopted,
    /// The adopted code has replaced some of the user's own.
    Replaced,
    Submitted {
        passed: usize,
        of: usize,
    },
}

impl Notice {
    pub fn text(&self, words: &Words) -> String {
        match self {
            Notice::StorageRefused => words.text("write.storage-full").into(),
            Notice::ChangedElsewhere => words.text("write.changed-elsewhere").into(),
            Notice::Opened => words.text("write.opened").into(),
            Notice::OpenedWithEdits => words.text("write.opened-with-edits").into(),
            Notice::OpenedIsMissing => words.text("write.opened-is-missing").into(),
            Notice::NoFunction { file } => {
                format!("{file}: {}", words.text("written.no-function").replace('`', ""))
            }
            Notice::Adopted => words.text("write.adopted").into(),
            Notice::Replaced => words.text("write.replaced").into(),
            Notice::Submitted { passed, of } => {
                words.fill("write.saved", &args([("passed", plain(passed)), ("of", plain(of))]))
            }
        }
    }
}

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

impl Outcome {
    /// Whether the run is on the screen, and has broken no promise so far.
    pub fn is_unbroken(&self) -> bool {
        matches!(self, Outcome::Running | Outcome::Fixed)
    }

    /// Whether a hunt or its result takes the place of the code and the run.
    pub fn hides_code(&self) -> bool {
        matches!(self, Outcome::Searching | Outcome::Passed(_) | Outcome::AllPassed)
    }
}

pub struct Editor {
    setup: Setup,
    cache: Cache,
    workspace: Workspace,
    other_code: Vec<OtherCode>,
    /// The workspace of the URL's shared run, for as long as the URL has that.
    link: Option<Workspace>,
    task: &'static Task,
    histories: BTreeMap<(Workspace, Decision), History>,
    /// Whether the user has changed any code: with the current input, and since the page has opened.
    has_new_edit: bool,
    has_edited: bool,
    /// The body that the servers are running. It lags behind while the user types.
    running_body: Option<String>,
    code_error: Option<CodeError>,
    /// A hint about code that compiles. It never keeps the code from being tested.
    lint: Option<CodeError>,
    outcome: Outcome,
    failure: Option<Failure>,
    /// The number of hunts that the current task has failed.
    failures: u32,
    has_hint: bool,
    waiting: Waiting,
    awaited: Ticket,
    last_ticket: Ticket,
    long_hunt: Option<LongHunt>,
    effects: Vec<Effect>,
}

impl Editor {
    /// Only reads the storage. Any notice about the URL's code comes with the first input.
    pub fn new(setup: Setup, storage: &dyn Storage) -> Editor {
        let (address, link) = (setup.address, setup.link.clone());
        let mut editor = Editor {
            setup,
            cache: Cache::default(),
            workspace: Workspace::Own,
            other_code: Vec::new(),
            link: None,
            task: &TASKS[0],
            histories: BTreeMap::new(),
            has_new_edit: false,
            has_edited: false,
            running_body: None,
            code_error: None,
            lint: None,
            outcome: Outcome::Running,
            failure: None,
            failures: 0,
            has_hint: false,
            waiting: Waiting::Nothing,
            awaited: Ticket::default(),
            last_ticket: Ticket::default(),
            long_hunt: None,
            effects: Vec::new(),
        };
        let first_of_link = link.and_then(|code| editor.open_link(&code, storage));
        editor.enter_named(address.opened, storage);

        let tasks = editor.tasks();
        editor.task = tasks[0];
        let named = tasks.iter().copied().find(|task| Some(task.decision) == address.task);
        editor.task = named.or(first_of_link).or(editor.next_task()).unwrap_or(tasks[0]);
        editor
    }

    pub fn handle(&mut self, input: Input, storage: &mut dyn Storage) -> Vec<Effect> {
        let was_outdated = self.follow(storage);
        self.cancel_outdated_long_hunt();
        // These come many times a second, and cannot change the list of other code.
        let is_frequent = matches!(input, Input::Edit(Edit::Type(_)) | Input::Hunt(..));

        match input {
            Input::Start => {
                storage.remove(OLD_LAST_OPENED);
                self.start();
            }
            Input::Edit(edit) if was_outdated => self.set_edit_aside(edit),
            Input::Edit(edit) => self.edit(edit, storage),
            Input::OpenFile(file) => self.open_file(file, storage),
            Input::Adopt => self.adopt(storage),
            Input::OpenOwnCode => self.open_own_code(),
            Input::OpenOtherCode(id) => self.open_other_code(id, storage),
            Input::ChooseTask(decision) => self.open_task(Task::of(decision)),
            Input::NextTask => self.go_to_next_task(),
            Input::Navigate(address) => self.navigate(address, storage),
            Input::RunTests => self.run_tests(),
            Input::StopHunt => self.stop_hunt(),
            Input::OpenFound => self.open_found(),
            Input::KeepTesting => self.keep_testing(),
            Input::ShowHint => self.has_hint = true,
            Input::Download => self.download(),
            Input::StorageChanged => {}
            Input::Timer(ticket) => self.on_timer(ticket),
            Input::Reply(ticket, reply) => self.on_reply(ticket, *reply),
            Input::Hunt(ticket, news) => self.on_hunt(ticket, news),
            Input::LongHuntFound(ticket, counterexample) => self.on_long_hunt_found(ticket, counterexample),
            Input::BrokenPromise(clause, now) => self.on_broken_promise(clause, now),
        }

        self.cancel_outdated_long_hunt();
        self.save(storage);
        if !is_frequent {
            self.list_other_code(storage);
        }
        std::mem::take(&mut self.effects)
    }

    /// A user who has passed every task sees the completion card, unless the URL names a task or the page is embedded.
    fn start(&mut self) {
        let may_finish = !self.setup.is_embedded && self.setup.address.task.is_none();
        if may_finish && self.next_task().is_none() { self.go_to_next_task() } else { self.recompile() }
    }

    fn save(&mut self, storage: &mut dyn Storage) {
        if let Workspace::Opened(id) = self.workspace
            && self.has_new_edit
        {
            self.cache.set(&time_key(id, storage::Time::Changed), &storage.now_ms().to_string());
        }
        self.cache.write(storage);
        if std::mem::take(&mut self.has_new_edit) {
            self.has_edited = true;
            if self.cache.has_unsaved() {
                self.notify(Notice::StorageRefused);
            }
        }
    }

    fn download(&mut self) {
        self.emit(Effect::Download(self.program()));
        if self.is_homework() {
            let tasks = self.tasks();
            let passed = tasks.iter().filter(|task| self.has_passed(task)).count();
            self.notify(Notice::Submitted { passed, of: tasks.len() });
        }
    }

    pub fn task(&self) -> &'static Task {
        self.task
    }

    /// All tasks, unless a lecturer has chosen some.
    pub fn tasks(&self) -> Vec<&'static Task> {
        let is_shown = |task: &&Task| !self.is_homework() || self.setup.homework.contains(&task.decision);
        TASKS.iter().filter(is_shown).collect()
    }

    /// The first task, starting from the current one, whose code has not passed. `None` if all have passed.
    pub fn next_task(&self) -> Option<&'static Task> {
        let tasks = self.tasks();
        let here = tasks.iter().position(|task| task.decision == self.task.decision).unwrap_or(0);
        tasks[here..].iter().chain(&tasks[..here]).copied().find(|task| !self.has_passed(task))
    }

    pub fn is_homework(&self) -> bool {
        !self.setup.homework.is_empty()
    }

    /// The body of the function that is being edited.
    pub fn body(&self) -> String {
        self.body_of(self.task)
    }

    /// The body for this task, or else its starter code.
    pub fn body_of(&self, task: &Task) -> String {
        self.body_in(self.workspace, task)
    }

    fn body_in(&self, workspace: Workspace, task: &Task) -> String {
        let body = self.cache.get(&key(workspace, Item::Body, task.decision));
        body.map_or_else(|| task.starter_code(), str::to_string)
    }

    fn item(&self, item: Item, decision: Decision) -> Option<&str> {
        self.cache.get(&key(self.workspace, item, decision))
    }

    /// The current function with its signature, as it is sent to the simulation.
    pub fn code(&self) -> String {
        self.task.function(&self.body())
    }

    /// The source code of all tasks on this page.
    pub fn program(&self) -> String {
        source_file(&Vec::from_iter(self.tasks().into_iter().map(|task| (task, self.body_of(task)))))
    }

    /// The request for "Share". A homework's link is a submission, so it has all tasks. The open one comes first.
    pub fn share_request(&self) -> ToWorker {
        if !self.is_homework() {
            return ToWorker::Share;
        }
        let mut tasks = self.tasks();
        tasks.sort_by_key(|task| task.decision != self.task.decision);
        let function = |task: &'static Task| (task.decision, source_file(&[(task, self.body_of(task))]));
        ToWorker::ShareWithCode(Vec::from_iter(tasks.into_iter().map(function)))
    }

    /// Whether the task's current body is the one that last passed a hunt.
    pub fn has_passed(&self, task: &Task) -> bool {
        self.has_passed_in(self.workspace, task)
    }

    fn has_passed_in(&self, workspace: Workspace, task: &Task) -> bool {
        self.cache.get(&key(workspace, Item::Passed, task.decision)) == Some(&self.body_in(workspace, task))
    }

    /// The names of the functions whose answers the user has revealed.
    pub fn revealed_names(&self) -> Vec<&'static str> {
        let revealed = Decision::ALL.into_iter().filter(|it| self.item(Item::Revealed, *it).is_some());
        revealed.map(|decision| decision.signature().name).collect()
    }

    /// Whether leaving the page would lose an edit, because the storage is full or blocked.
    pub fn has_unsaved_edits(&self) -> bool {
        self.has_edited && self.cache.has_unsaved()
    }

    /// Whether the servers have run the latest body.
    pub fn is_body_running(&self) -> bool {
        self.running_body == Some(self.body())
    }

    pub fn outcome(&self) -> &Outcome {
        &self.outcome
    }

    pub fn code_error(&self) -> Option<&CodeError> {
        self.code_error.as_ref()
    }

    /// The compile error, or else the lint.
    pub fn diagnostic(&self) -> Option<&CodeError> {
        self.code_error.as_ref().or(self.lint.as_ref())
    }

    pub fn has_hint(&self) -> bool {
        self.has_hint
    }

    fn notify(&mut self, notice: Notice) {
        self.emit(Effect::Notify(notice));
    }

    fn emit(&mut self, effect: Effect) {
        self.effects.push(effect);
    }
}
