//! The page's player. It opens runs, plays them, and carries out what the user and a host page ask for.
//!
//! Like a server, it is a state machine without I/O: [`Player::handle`] takes an [`Input`] and returns [`Effect`]s.
//! The page (`src/runtime/`) performs them and draws, and tests connect them to a `Driver`.
//!
//! It handles one [`Action`] at a time. An action becomes a few tasks, and each task waits for the worker's reply to
//! the one before. So the order of the actions decides what is shown, however slow the worker is.
//!
//! Plain functions of the frame and the [`Situation`] choose what the page says and offers: [`lesson_buttons`],
//! [`episode`] and [`rule_note`]. The page, the transcripts, the still pictures and the films all call them.
//!
//! [`editor`] is a second state machine, for the page "Write it yourself".

mod action;
mod bookmark;
mod clock;
mod counterexample;
mod earlier_session;
pub mod editor;
pub mod episode;
mod experiment;
mod history;
pub mod host;
pub mod keys;
pub mod lesson_buttons;
mod mode;
mod notice;
mod opening;
pub mod pacer;
mod page;
mod question;
mod recent_run;
mod repetitions;
pub mod rule_note;
mod situation;
mod slide;
pub mod steady_playback;
mod steps;
pub mod story;
mod task;
mod worker;

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use model::frame::{Frame, Line, SliderTrack};
use model::rules::Rule;
use model::time::Time;
use model::timeline::{Timeline, TimelineChange};
use model::wire::{FromWorker, Start, ToWorker};
use model::words::Words;

pub use action::Action;
pub use bookmark::Bookmark;
use bookmark::RunContext;
use clock::Clock;
pub use experiment::ExperimentPage;
use history::Offer;
use host::commands::{Answer, HostState};
use host::supplied_code::SuppliedCode;
use host::url_params::StageView;
pub use mode::{ChangedWord, ChosenLine, Hold, Mode};
pub use notice::{Notice, NoticeKind};
pub use opening::{Source, TextFile};
pub use page::{ClassQuestion, Early, EarlyButton, PageData, PreparedSlide, Session, Visit};
use question::AnswerMotion;
pub use question::{Question, QuestionStep};
pub use recent_run::RecentRun;
pub use situation::Situation;
pub use steps::press_request;
use task::Task;
use worker::WorkerState;

#[derive(Debug)]
pub enum Input {
    /// Opens the page's run. It comes first.
    Start,
    Action(Action),
    /// The worker answers each request once, in order.
    Worker(Box<FromWorker>),
    /// Answers [`Effect::Solve`] with a script, or with the reason why there is none.
    Solved(Result<String, String>),
    /// An animation frame, at this real time in milliseconds. Needed while [`Player::is_animating`].
    Tick(f64),
    Visible(bool),
    /// Any input of the user, also one that is no action. Without any, the page falls asleep unless it is projected.
    Touched {
        is_projected: bool,
    },
    /// The editor has split the code of the page's link into its functions.
    CodeParts {
        whole: Rule,
        parts: Vec<Rule>,
    },
    /// The editor has left that code.
    LinkDropped,
}

#[derive(Debug)]
pub enum Effect {
    Send(ToWorker),
    /// Asks the solver for a history that leads to these logs.
    Solve(String),
    /// Starts the hunt for a counterexample, or with `None` abandons it.
    Hunt(Option<Start>),
    Save(Session),
    /// Stores the sandbox's run under "Recent runs". `file` is its start as a saved file.
    SaveRecentRun {
        start: Start,
        file: String,
    },
    /// The first run is open, so the page can show its stage.
    Ready,
    /// Another run has replaced the previous one.
    Opened,
    Frame(Box<Frame>),
    /// Only the time of the frame has changed.
    Time(Time),
    /// Moves the messages and the timers to this time.
    Draw(Time),
    Marks(SliderTrack),
    Timeline(Option<Timeline>),
    TimelineChange(TimelineChange),
    Notice(Option<Notice>),
    /// Lets the browser's Back button leave the counterexample.
    AddHistoryEntry,
    /// Answers the oldest [`Action::Ask`] or [`Action::RunCode`].
    Reply(Box<FromWorker>),
    /// These two go to the host page.
    Events(Vec<Line>),
    Answer(Answer),
}

pub struct Player {
    visit: Visit,
    words: Arc<Words>,
    /// Where the run came from, and the run as it was when it opened.
    source: Source,
    opening: Start,
    mode: Mode,
    hold: Option<Hold>,
    view: StageView,
    experiment: Option<ExperimentPage>,
    /// Whether the user has acted on the run since that page was shown.
    has_acted_in_experiment: bool,
    /// Whether the presenter has acted since a slide showed its last press.
    is_what_if: bool,
    /// Whether the user has acted since the run was last saved.
    has_unsaved_action: bool,
    /// The other runs of the history, by their numbers.
    left_runs: BTreeMap<u32, RunContext>,
    /// Present while the run that is opening replaces the user's.
    replacing: Option<Offer>,
    /// The newest frame. It is empty until the first run is open.
    frame: Frame,
    story: story::StoryState,
    answer_motion: AnswerMotion,
    clock: Clock,
    worker: WorkerState,
    host: HostState,
    supplied_code: SuppliedCode,
    /// What remains of the current action, and the actions that wait for it.
    tasks: VecDeque<Task>,
    actions: VecDeque<Action>,
    /// How many of the tasks the current task or reply has added.
    added_tasks: usize,
    effects: Vec<Effect>,
}

impl Player {
    pub fn new(visit: Visit, words: Arc<Words>) -> Player {
        let visit = visit.checked(&words);
        Player {
            source: visit.source(),
            opening: visit.start(),
            mode: visit.mode(),
            hold: None,
            left_runs: BTreeMap::new(),
            replacing: None,
            view: visit.settings.view,
            experiment: visit.settings.experiment.map(ExperimentPage::first),
            has_acted_in_experiment: false,
            is_what_if: false,
            has_unsaved_action: false,
            frame: Frame::default(),
            story: story::StoryState::default(),
            answer_motion: AnswerMotion::Rests,
            clock: Clock::new(visit.settings.speed),
            worker: WorkerState::default(),
            host: HostState::default(),
            supplied_code: SuppliedCode::new(&visit),
            tasks: VecDeque::new(),
            actions: VecDeque::new(),
            added_tasks: 0,
            effects: Vec::new(),
            visit,
            words,
        }
    }

    pub fn handle(&mut self, input: Input) -> Vec<Effect> {
        let was_animating = self.is_animating();
        self.added_tasks = 0;
        match input {
            Input::Start => self.open_page(),
            Input::Action(action) => self.accept(action),
            Input::Worker(reply) => self.receive(*reply),
            Input::Solved(history) => self.open_history(history),
            Input::Tick(now_ms) => self.tick(now_ms),
            Input::Visible(is_visible) => {
                self.clock.is_visible = is_visible;
                self.clock.idle_since_ms = None;
            }
            Input::Touched { is_projected } => {
                self.clock.is_projected = is_projected;
                self.clock.idle_since_ms = None;
            }
            Input::CodeParts { whole, parts } => self.supplied_code.add_parts(whole, parts),
            Input::LinkDropped => self.supplied_code.forget_url(),
        }
        self.work();
        if was_animating && !self.is_animating() {
            self.come_to_rest();
            self.work();
        }
        self.note_end_of_answer();
        std::mem::take(&mut self.effects)
    }

    pub fn visit(&self) -> &Visit {
        &self.visit
    }

    pub fn source(&self) -> &Source {
        &self.source
    }

    pub fn opening(&self) -> &Start {
        &self.opening
    }

    pub fn mode(&self) -> &Mode {
        &self.mode
    }

    pub fn hold(&self) -> Option<&Hold> {
        self.hold.as_ref()
    }

    pub fn view(&self) -> StageView {
        self.view
    }

    fn emit(&mut self, effect: Effect) {
        self.effects.push(effect);
    }
}
