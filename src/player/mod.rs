//! The player, which owns the playback clock and the connection to the simulation worker. On each
//! animation frame it asks the worker to advance the run, writes the resulting frame to the `Store`, and
//! redraws the moving parts. It also loads and shares runs, and handles user actions.
//!
//! While the run is paused or the page is hidden, it requests no animation frames and does not poll the
//! worker.

mod actions;
pub mod host;
pub mod question_slide;
pub mod visibility;

use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::sync::Arc;

use leptos::prelude::*;
use wasm_bindgen::prelude::*;

use crate::browser::session_state::SessionState;
use crate::browser::settings;
use crate::browser::worker::WorkerClient;
use crate::store::types::SharedRun;
use crate::store::types::Step;
use crate::store::{Store, UiAction};
use model::frame::recording::Recorded;
use model::frame::{Frame, Line};
use model::ids::ClientId;
use model::lesson::LessonId;
use model::time::Time;
use model::wire::{
    Abilities, CodeError, Counterexample, Done, FromWorker, PrecomputedReplies, Start, ToWorker, Violation,
};
use scene::editor::annotations::error_message;
use scene::playback::auto_speed::auto_speed;
use scene::playback::clock::{self, PlaybackClock};

/// The page keeps only the newest lines of the event list.
const LINES_MAX: usize = 1_000;

/// While the run plays, the marks on the slider are refreshed at this interval, in milliseconds of
/// real time.
const MARKS_MS: f64 = 500.0;

/// While nothing but the time changes, the clock on screen is refreshed at this interval, in
/// milliseconds of real time.
const CLOCK_SHOWN_MS: f64 = 100.0;

type OnLines = Box<dyn Fn(&[Line])>;
type OnFrame = Closure<dyn FnMut(f64)>;

pub struct Player {
    store: Store,
    worker: Rc<WorkerClient>,
    start: RefCell<Start>,
    /// The user's own run in saved-file format, kept while the home page shows a counterexample.
    own_run: RefCell<Option<String>>,
    /// The simulated time at which the run was opened.
    opened_at: Cell<Time>,
    /// The latest simulated time that the worker has reported.
    newest: Cell<Time>,
    /// The playback time. It runs slightly ahead of `newest` while the worker catches up.
    clock: Cell<Time>,
    /// The number of events up to the newest frame.
    event_count: Cell<u64>,
    pace: RefCell<PlaybackClock>,
    visible: Cell<bool>,
    on_frame: RefCell<Option<OnFrame>>,
    animation_request: Cell<Option<i32>>,
    clock_shown_ms: Cell<f64>,
    /// The event count and the real time (next field) at the last request for slider marks.
    marks_event_count: Cell<u64>,
    marks_ms: Cell<f64>,
    /// The latest position of a dragged slider. It is sent once the previous seek has been answered.
    pending_seek: Cell<Option<Time>>,
    is_seeking: Cell<bool>,
    on_lines: RefCell<Option<OnLines>>,
    /// The actions sent before the worker had loaded, kept to detect repeats.
    early_actions: RefCell<Vec<UiAction>>,
}

impl Player {
    /// Starts paused and without a run; call [`Player::load`] next.
    pub fn new(store: Store, worker: Rc<WorkerClient>, start: Start) -> Rc<Player> {
        let player = Rc::new(Player {
            store,
            worker,
            start: RefCell::new(start),
            own_run: RefCell::default(),
            opened_at: Cell::default(),
            newest: Cell::default(),
            clock: Cell::default(),
            event_count: Cell::default(),
            pace: RefCell::default(),
            visible: Cell::new(true),
            on_frame: RefCell::default(),
            animation_request: Cell::default(),
            clock_shown_ms: Cell::default(),
            marks_event_count: Cell::default(),
            marks_ms: Cell::default(),
            pending_seek: Cell::default(),
            is_seeking: Cell::default(),
            on_lines: RefCell::default(),
            early_actions: RefCell::default(),
        });
        player.register_action_handler();
        player.install_animation_callback();
        player
    }

    pub fn store(&self) -> Store {
        self.store
    }

    /// The start of the current run.
    pub fn start(&self) -> Start {
        self.start.borrow().clone()
    }

    /// Starts a new run from the same start. `then` is called with its first frame.
    pub fn load(self: &Rc<Self>, then: impl FnOnce(&Done) + 'static) {
        self.send(ToWorker::Load(self.start()), then);
    }

    /// Like `load`, but immediately shows a precomputed first frame from the static page. If the worker
    /// is still loading, requests queue up in the port until it is ready.
    pub fn load_with_first_frame(
        self: &Rc<Self>,
        first: &PrecomputedReplies,
        then: impl FnOnce(&Done) + 'static,
    ) {
        self.worker.apply_hello(&first.hello);
        self.worker.send(&ToWorker::Load(self.start()), |_| ());
        self.apply_response(&first.done, true);
        self.refresh_marks();
        then(&first.done);
    }

    /// Opens the run in a share link. If it cannot be read, shows an error and loads the page's default
    /// run instead. `then` is called in both cases.
    pub fn open(self: &Rc<Self>, share: String, then: impl FnOnce(&Done) + 'static) {
        let player = Rc::clone(self);
        self.open_run(&ToWorker::Open { share }, then, move |then| player.load(then));
    }

    /// Loads a counterexample and shows it beside the same run under the correct rules.
    pub fn show_counterexample(self: &Rc<Self>, run: Start, then: impl FnOnce() + 'static) {
        self.adopt(Start { commands: Vec::new(), at: Time::ZERO, ..run.clone() });
        let player = Rc::clone(self);
        self.send(ToWorker::Load(run), move |_| player.compare(then));
    }

    pub fn compare(self: &Rc<Self>, then: impl FnOnce() + 'static) {
        settings::show_run(true);
        self.send(ToWorker::CompareRight, move |_| then());
    }

    /// Restores the run that this iframe had when it was unloaded. If it cannot be read, loads the
    /// page's default run.
    pub fn restore_session(self: &Rc<Self>, state: SessionState, then: impl FnOnce(&Done) + 'static) {
        self.set_speed(state.speed);
        let player = Rc::clone(self);
        self.open_run(&ToWorker::OpenFile { text: state.run }, then, move |then| player.load(then));
    }

    /// Opens a saved run. If it cannot be read, the current run stays.
    fn open_file(self: &Rc<Self>, text: Option<String>) {
        self.store.shared.set(None);
        self.pause();
        let player = Rc::clone(self);
        let show = move |done: &Done| {
            if settings::is_rulebook() {
                player.store.counterexample.set(None);
                settings::show_run(true);
                if !done.frame.rules.wrong().is_empty() {
                    player.send(ToWorker::CompareRight, |_| ());
                }
            }
        };
        match text {
            Some(text) => self.open_run(&ToWorker::OpenFile { text }, show, |_| ()),
            None => self.show_notice("share.no-file"),
        }
    }

    /// Opens a shared run at the host's request. If it cannot be read, the current run stays and `then`
    /// gets the error message.
    pub fn open_for_host(self: &Rc<Self>, share: String, then: impl FnOnce(Result<&Done, String>) + 'static) {
        let player = Rc::clone(self);
        self.worker.send(&ToWorker::Open { share }, move |answer| match answer {
            FromWorker::Opened { start, done, .. } => {
                player.adopt(start);
                player.apply_response(&done, true);
                player.refresh_marks();
                then(Ok(&done));
            }
            FromWorker::Unreadable { reason } => then(Err(player.store.text(&format!("share.{reason}")))),
            FromWorker::FileError(why) => then(Err(why)),
            FromWorker::CodeError(code_error) => then(Err(player.describe_code_error(&code_error))),
            _ => panic!("Open is answered by Opened, Unreadable, Mistake or Misread"),
        });
    }

    /// Formats an error in a shared run's user code, with its line and column.
    fn describe_code_error(&self, code_error: &CodeError) -> String {
        let message = self.store.words.with_value(|words| error_message(code_error, words)).concat();
        format!("{} {}:{}: {message}", self.store.text("share.misread"), code_error.line, code_error.column)
    }

    /// Records the start of a new run, and updates the parts of the page that depend on its lesson.
    fn adopt(&self, start: Start) {
        settings::set_page_kind(start.lesson);
        self.store.lesson.set(start.lesson);
        self.start.replace(start);
    }

    /// Replaces the run with another lesson, or with the sandbox.
    pub fn switch_lesson(self: &Rc<Self>, lesson: Option<LessonId>, then: impl FnOnce(&Done) + 'static) {
        let seed = lesson.map_or_else(|| self.start.borrow().seed, |_| LessonId::SEED);
        self.load_from(Start { lesson, seed, ..Start::default() }, then);
    }

    /// Replaces the run with a new one.
    pub fn load_from(self: &Rc<Self>, start: Start, then: impl FnOnce(&Done) + 'static) {
        self.adopt(start);
        self.load(then);
    }

    /// Opens a run from a link or a file. If it cannot be read, shows an error and passes `then` to
    /// `otherwise`.
    fn open_run<T: FnOnce(&Done) + 'static>(
        self: &Rc<Self>,
        request: &ToWorker,
        then: T,
        otherwise: impl FnOnce(T) + 'static,
    ) {
        let player = Rc::clone(self);
        let is_file = matches!(request, ToWorker::OpenFile { .. });
        self.worker.send(request, move |answer| match answer {
            FromWorker::Opened { start, replays_identically: plays_alike, done } => {
                player.adopt(start);
                player.apply_response(&done, true);
                player.refresh_marks();
                if !plays_alike {
                    player.show_notice("share.other-engine");
                }
                then(&done);
            }
            FromWorker::Unreadable { reason } => {
                let text = |key: &str| player.store.text(key);
                let message = match is_file {
                    true => text("share.no-file"),
                    false => format!("{} {}", text(&format!("share.{reason}")), text("share.fresh-run")),
                };
                player.store.notice.set(Some(message));
                otherwise(then);
            }
            FromWorker::FileError(why) => {
                player.store.notice.set(Some(format!("{} {why}", player.store.text("share.mistake"))));
                otherwise(then);
            }
            FromWorker::CodeError(code_error) => {
                player.store.notice.set(Some(player.describe_code_error(&code_error)));
                otherwise(then);
            }
            _ => panic!("Open is answered by Opened, Unreadable, Mistake or Misread"),
        });
    }

    /// Exports the run at its current time as a share string, a file and a script.
    pub fn share(&self, then: impl FnOnce(SharedRun) + 'static) {
        self.request_share(&ToWorker::Share, then);
    }

    fn request_share(&self, request: &ToWorker, then: impl FnOnce(SharedRun) + 'static) {
        self.worker.send(request, move |answer| {
            let FromWorker::Shared { share, file, script } = answer else {
                panic!("Share is answered by Shared")
            };
            then(SharedRun { share, file, script });
        });
    }

    fn show_notice(&self, key: &str) {
        self.store.notice.set(Some(self.store.text(key)));
    }

    /// Sends a request that is answered by `Done`. Shows the frame in the answer, then calls
    /// `then`.
    pub fn send(self: &Rc<Self>, request: ToWorker, then: impl FnOnce(&Done) + 'static) {
        let player = Rc::clone(self);
        let is_new_run = matches!(request, ToWorker::Load(_) | ToWorker::Recorded { .. });
        self.worker.send(&request, move |answer| {
            let FromWorker::Done(done) = answer else { panic!("this request is answered by Done") };
            player.apply_response(&done, is_new_run);
            player.refresh_marks();
            then(&done);
        });
    }

    /// Makes the servers run this user code, either in the counterexample `before` or in the current
    /// run. `then` gets the resulting violation, if any, with the evaluation that caused it, or else the
    /// compile error.
    pub fn run_user_code(
        self: &Rc<Self>,
        code: String,
        before: Option<Counterexample>,
        then: impl FnOnce(Result<Option<Violation>, CodeError>) + 'static,
    ) {
        let player = Rc::clone(self);
        self.worker.send(
            &ToWorker::RunUserCode { code, counterexample: before },
            move |answer| match answer {
                FromWorker::UserCodeApplied { violation, done } => {
                    player.apply_response(&done, false);
                    player.refresh_marks();
                    then(Ok(violation));
                }
                FromWorker::CodeError(code_error) => then(Err(code_error)),
                _ => panic!("Decide is answered by Decided or Misread"),
            },
        );
    }

    /// Refreshes the marks on the slider if anything has happened since the last request.
    fn refresh_marks(self: &Rc<Self>) {
        let event_count = self.event_count.get();
        if self.marks_event_count.replace(event_count) == event_count {
            return;
        }
        if self.store.history.with_untracked(Option::is_some) {
            self.refresh_history();
        }
        let player = Rc::clone(self);
        self.worker.send(&ToWorker::Marks, move |answer| {
            let FromWorker::Marks(marks) = answer else { panic!("Marks is answered by Marks") };
            if player.store.marks.with_untracked(|shown| *shown != marks) {
                player.store.marks.set(marks);
            }
        });
    }

    fn refresh_history(&self) {
        let store = self.store;
        let is_shown = move || store.history.with_untracked(Option::is_some);
        let was_shown = is_shown();
        self.worker.send(&ToWorker::History, move |answer| {
            let FromWorker::History(history) = answer else { panic!("History is answered by History") };
            // Drop the response if the user has switched views since the request.
            if is_shown() == was_shown {
                store.history.set(Some(Arc::new(history)));
            }
        });
    }

    /// Starts playback, except while a question slide is shown. Time advances only while the page is
    /// visible.
    pub fn play(self: &Rc<Self>) {
        if self.store.slide_step.get_untracked() == Some(Step::Question) {
            return;
        }
        self.store.playing.set(true);
        self.start_animation();
    }

    /// Starts playback, unless the lesson's game is waiting for a move or has ended.
    pub fn play_unless_waiting(self: &Rc<Self>) {
        let waits =
            |frame: &Frame| frame.game.as_ref().is_some_and(|game| game.waits || game.ending.is_some());
        if !self.store.frame.with_untracked(|frame| frame.as_ref().is_some_and(waits)) {
            self.play();
        }
    }

    /// Rewinds to where the run was opened, and plays. Used when a deck reports its slide after autoplay
    /// has started, so that the audience does not miss the beginning.
    pub fn play_from_opening(self: &Rc<Self>) {
        let player = Rc::clone(self);
        self.send(ToWorker::Seek { at: self.opened_at.get() }, move |_| player.play_unless_waiting());
    }

    pub fn is_playing(&self) -> bool {
        self.store.playing.get_untracked()
    }

    pub fn pause(self: &Rc<Self>) {
        self.store.playing.set(false);
        self.stop_animation();
    }

    /// Sets the speed in simulated seconds per real second. `None` selects automatic speed.
    pub fn set_speed(&self, speed: Option<f64>) {
        self.store.speed.set(speed);
    }

    pub fn set_visible(self: &Rc<Self>, visible: bool) {
        self.visible.set(visible);
        if visible { self.start_animation() } else { self.stop_animation() }
    }

    /// Calls `listener` with each batch of new lines for the event list.
    pub fn on_lines(&self, listener: impl Fn(&[Line]) + 'static) {
        self.on_lines.replace(Some(Box::new(listener)));
    }

    /// Draws the moving parts at the latest time that the worker has reported.
    pub fn draw(&self) {
        draw(self.store, self.newest.get());
    }

    pub fn abilities(&self) -> Abilities {
        self.worker.abilities()
    }

    pub fn engine(&self) -> u32 {
        self.worker.engine()
    }

    /// Shows the frame that results from an action or a seek, and sets the clock to its time.
    fn apply_response(self: &Rc<Self>, done: &Done, is_new_run: bool) {
        // Force a refresh of the marks: after an action or a seek, the same event count may belong to a
        // different run.
        self.marks_event_count.set(u64::MAX);
        if is_new_run {
            // Do not report the events that a new run starts with to the host.
            self.event_count.set(done.frame.event_count);
            self.opened_at.set(done.frame.at);
            let here = self.store.client.get_untracked();
            if !done.frame.clients.iter().any(|client| client.id == here) {
                self.store.client.set(ClientId::of_customer(1));
            }
        }
        self.show(done.frame.clone());
        self.clock.set(self.newest.get());
    }

    fn show(self: &Rc<Self>, mut frame: Frame) {
        self.newest.set(frame.at);
        self.report_lines(&frame);
        let other = frame.comparison.take().map(|other| *other);
        if other.is_some() || self.store.comparison.with_untracked(Option::is_some) {
            self.store.comparison.set(other);
        }
        if frame.game.as_ref().is_some_and(|game| game.pauses) {
            self.pause();
        }
        if frame.lines_reset || !frame.lines.is_empty() {
            self.store.lines.update(|lines| append_lines(lines, &frame));
        }
        self.store.frame.set(Some(frame));
        if self.animation_request.get().is_none() {
            self.draw_soon();
        }
    }

    /// Passes new event lines to the listener. After a rewind, the frame repeats earlier lines, which
    /// are not reported again.
    fn report_lines(&self, frame: &Frame) {
        let known = self.event_count.replace(frame.event_count);
        if let Some(listener) = self.on_lines.borrow().as_ref() {
            let first = frame.lines.partition_point(|line| line.event_number <= known);
            listener(&frame.lines[first..]);
        }
    }

    /// Draws once, after the stage has rendered the new frame. That is enough while paused. Does nothing
    /// before the stage is mounted.
    fn draw_soon(&self) {
        let (store, at) = (self.store, self.newest.get());
        if store.animator.with_value(Option::is_some) {
            leptos::task::spawn_local(async move {
                leptos::task::tick().await;
                draw(store, at);
            });
        }
    }

    fn install_animation_callback(self: &Rc<Self>) {
        let player = Rc::clone(self);
        let on_frame = Closure::new(move |now_ms| player.on_animation_frame(now_ms));
        self.on_frame.replace(Some(on_frame));
    }

    fn is_advancing(&self) -> bool {
        self.store.playing.get_untracked() && self.visible.get()
    }

    fn start_animation(&self) {
        if self.is_advancing() && self.animation_request.get().is_none() {
            self.pace.borrow_mut().reset();
            self.clock.set(self.newest.get());
            self.request_frame();
        }
    }

    fn stop_animation(self: &Rc<Self>) {
        if let Some(id) = self.animation_request.take() {
            self.refresh_marks();
            // The callback may have run already. Cancelling it is then harmless.
            let _ = window().cancel_animation_frame(id);
            self.show_clock();
            self.draw_soon();
        }
    }

    fn request_frame(&self) {
        let on_frame = self.on_frame.borrow();
        let Some(on_frame) = on_frame.as_ref() else { return };
        let id = window().request_animation_frame(on_frame.as_ref().unchecked_ref());
        self.animation_request.set(id.ok());
    }

    fn on_animation_frame(self: &Rc<Self>, now_ms: f64) {
        self.animation_request.set(None);
        if !self.is_advancing() {
            return;
        }
        self.request_frame();
        self.advance_clock(now_ms);
        draw(self.store, self.clock.get().min(self.newest.get()));
        if self.clock.get() > self.newest.get() && self.worker.is_idle() {
            self.advance(self.clock.get(), now_ms);
            if now_ms - self.marks_ms.get() >= self.marks_interval_ms() {
                self.marks_ms.set(now_ms);
                self.refresh_marks();
                self.autosave_session();
            }
        }
    }

    /// Building the timeline replays the whole run, so refresh it less often as the run gets longer.
    fn marks_interval_ms(&self) -> f64 {
        let shows_timeline = self.store.history.with_untracked(Option::is_some);
        if shows_timeline { MARKS_MS.max(self.newest.get().ms() as f64 / 100.0) } else { MARKS_MS }
    }

    /// Advances the playback clock. It never gets far ahead of the worker, so a slow simulation slows
    /// playback instead of building up a backlog.
    fn advance_clock(&self, now_ms: f64) {
        let wanted = self.store.speed.get_untracked();
        let auto_speed = |frame: &Frame| {
            self.store.counterexample.with_untracked(|counterexample| match counterexample {
                Some(counterexample) => scene::playback::counterexample::speed(counterexample, frame),
                None => auto_speed(frame),
            })
        };
        let speed = wanted.unwrap_or_else(|| {
            self.store.frame.with_untracked(|frame| frame.as_ref().map_or(1.0, auto_speed))
        });
        // Slow down recordings so that messages are visible.
        let slowdown = self.with_recording(|recorded| recorded.slowdown).unwrap_or(1);
        let speed = speed / f64::from(slowdown);
        let step_us = self.pace.borrow_mut().step_us(now_ms, speed);
        let furthest_us = self.newest.get().us() + clock::simulated_us(clock::STEP_MS_MAX, speed);
        // A recording skips idle periods, so the worker's time may be ahead of the clock.
        let clock = self.clock.get().max(self.newest.get());
        let clock_us = (clock.us() + step_us).min(furthest_us);
        self.clock.set(Time::from_us(clock_us));
    }

    fn advance(self: &Rc<Self>, to: Time, now_ms: f64) {
        let player = Rc::clone(self);
        self.worker.send(&ToWorker::Advance { to }, move |answer| match answer {
            FromWorker::Frame(frame) => player.show(frame),
            FromWorker::Unchanged { at } => {
                player.on_unchanged(at, now_ms);
                // Pause at the end of a recording. A simulation has no end.
                if at < to && player.with_recording(|_| ()).is_some() {
                    player.pause();
                }
            }
            _ => panic!("Advance is answered by Frame or Unchanged"),
        });
    }

    /// Reads a value from the recording's metadata. Returns `None` for a simulated run.
    fn with_recording<T>(&self, select: fn(&Recorded) -> T) -> Option<T> {
        self.store.frame.with_untracked(|frame| frame.as_ref()?.recorded.as_ref().map(select))
    }

    fn on_unchanged(&self, at: Time, now_ms: f64) {
        self.newest.set(at);
        let due = now_ms - self.clock_shown_ms.get() >= CLOCK_SHOWN_MS;
        if due || self.animation_request.get().is_none() {
            self.clock_shown_ms.set(now_ms);
            self.show_clock();
        }
    }

    /// Updates only the time in the current frame.
    fn show_clock(&self) {
        let at = self.newest.get();
        let behind = |frame: &Option<Frame>| frame.as_ref().is_some_and(|frame| frame.at < at);
        if self.store.frame.with_untracked(behind) {
            self.store.frame.update(|frame| {
                if let Some(frame) = frame {
                    frame.at = at;
                    frame.end = frame.end.max(at);
                }
            });
        }
    }
}

/// Moves the messages and timers of both pictures to their positions at this time.
fn draw(store: Store, at: Time) {
    let is_compared = store.comparison.with_untracked(Option::is_some);
    let other = store.comparison_animator.get_value().filter(|_| is_compared);
    for stage in [store.animator.get_value(), other].into_iter().flatten() {
        stage.run(at);
    }
}

fn append_lines(lines: &mut Vec<Line>, frame: &Frame) {
    if frame.lines_reset {
        lines.clear();
    }
    lines.extend(frame.lines.iter().cloned());
    let surplus = lines.len().saturating_sub(LINES_MAX);
    lines.drain(..surplus);
}
