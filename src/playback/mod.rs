//! The player, which connects the playback clock (`Playback`) to the simulation worker
//! (`SimulationClient`). On each animation frame it asks the worker to advance the run, and writes the
//! resulting frame to the `Store`. It also loads and shares runs, and handles user actions.
//!
//! While the run is paused or the page is hidden, it requests no animation frames and does not poll the
//! worker.

mod actions;
mod chain;
mod clock;
mod episode;
pub mod simulation_client;
pub mod step_slide;
mod stepping;

use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::sync::Arc;

use leptos::prelude::*;

use crate::browser::files::TextFile;
use crate::browser::session_state::SessionState;
use crate::browser::worker::WorkerClient;
use crate::browser::{page_config, solver};
use crate::store::types::ChosenLine;
use crate::store::types::QuestionStep;
use crate::store::types::SharedRun;
use crate::store::{Store, UiAction};
use clock::Playback;
use model::frame::{Frame, Line};
use model::ids::ClientId;
use model::lesson::LessonId;
use model::time::Time;
use model::wire::{Abilities, CodeError, Counterexample, FrameReply, PrecomputedReplies, Start, ToWorker};
use scene::editor::annotations::error_message;
pub use simulation_client::Findings;
use simulation_client::{Advanced, OpenError, OpenedRun, SimulationClient};
use stepping::Stepping;

/// The page keeps only the newest lines of the event list.
const LINES_MAX: usize = 1_000;

/// While the run plays, the marks on the slider are refreshed at this interval, in milliseconds of
/// real time.
const MARKS_MS: f64 = 500.0;

type OnLines = Box<dyn Fn(&[Line])>;

pub struct Player {
    store: Store,
    pub simulation: SimulationClient,
    playback: Playback,
    stepping: Stepping,
    start: RefCell<Start>,
    /// The newest run from a link or a file, with its commands.
    opened: RefCell<Option<Start>>,
    /// Another run has replaced the one in the URL, so a slide's own words no longer apply.
    is_replaced: Cell<bool>,
    /// The user's own run in saved-file format, kept while the home page shows a counterexample.
    own_run: RefCell<Option<String>>,
    /// The simulated time at which the run was opened.
    opened_at: Cell<Time>,
    /// The number of events up to the newest frame.
    event_count: Cell<u64>,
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
            simulation: SimulationClient::new(worker),
            playback: Playback::new(store),
            stepping: Stepping::default(),
            start: RefCell::new(start),
            opened: RefCell::default(),
            is_replaced: Cell::default(),
            own_run: RefCell::default(),
            opened_at: Cell::default(),
            event_count: Cell::default(),
            marks_event_count: Cell::default(),
            marks_ms: Cell::default(),
            pending_seek: Cell::default(),
            is_seeking: Cell::default(),
            on_lines: RefCell::default(),
            early_actions: RefCell::default(),
        });
        player.register_action_handler();
        let handle = Rc::clone(&player);
        player.playback.set_on_frame(move |now_ms| handle.on_animation_frame(now_ms));
        player
    }

    pub fn store(&self) -> Store {
        self.store
    }

    /// The start of the current run.
    pub fn start(&self) -> Start {
        self.start.borrow().clone()
    }

    /// Starts a new run from the same start. `then` is called with its first frame. If its time is beyond
    /// the limits, the run opens at its beginning.
    pub fn load(self: &Rc<Self>, then: impl FnOnce(&FrameReply) + 'static) {
        let (player, store) = (Rc::clone(self), self.store);
        self.send(ToWorker::LoadWithinLimits(self.start()), move |done| {
            if done.refused.is_some() {
                let at = std::mem::replace(&mut player.start.borrow_mut().at, Time::ZERO);
                store.offer(store.text("share.endless"), "share.open-anyway", UiAction::Seek(at));
            }
            then(done);
        });
    }

    /// Like `load`, but immediately shows a precomputed first frame from the static page. If the worker
    /// is still loading, requests queue up in the port until it is ready.
    pub fn load_with_first_frame(
        self: &Rc<Self>,
        first: &PrecomputedReplies,
        then: impl FnOnce(&FrameReply) + 'static,
    ) {
        self.simulation.load_precomputed(&first.hello, self.start());
        self.apply_response(&first.done, true);
        self.refresh_marks();
        then(&first.done);
    }

    /// Opens the run in a share link. If it cannot be read, shows an error and loads the page's default
    /// run instead. `then` is called in both cases.
    pub fn open(self: &Rc<Self>, share: String, then: impl FnOnce(&FrameReply) + 'static) {
        let player = Rc::clone(self);
        self.open_run(&ToWorker::Open { share }, then, move |then| player.load(then));
    }

    /// Opens the history of the parameter `logs`: at its end, or at its beginning if a clicker steps through
    /// it.
    pub fn open_logs(self: &Rc<Self>, logs: &str, then: impl FnOnce(&FrameReply) + 'static) {
        let (player, opener, logs) = (Rc::clone(self), Rc::clone(self), logs.to_string());
        let opened = move |done: &FrameReply| {
            if step_slide::presses(player.store).is_none() {
                return then(done);
            }
            player.opened_at.set(Time::ZERO);
            player.opened.borrow_mut().iter_mut().for_each(|run| run.at = Time::ZERO);
            player.send(ToWorker::Seek { at: Time::ZERO }, then);
        };
        wasm_bindgen_futures::spawn_local(async move {
            match solver::history(logs).await {
                Ok(text) => {
                    let fallback = Rc::clone(&opener);
                    opener
                        .open_run(&ToWorker::OpenFile { text }, opened, move |opened| fallback.load(opened));
                }
                Err(why) => {
                    opener.store.notice.set(Some(format!("{why} {}", opener.store.text("share.fresh-run"))));
                    opener.load(opened);
                }
            }
        });
    }

    /// Loads a counterexample and shows it beside the same run under the correct rules.
    pub fn show_counterexample(self: &Rc<Self>, run: Start, then: impl FnOnce() + 'static) {
        self.adopt(Start { commands: Vec::new(), at: Time::ZERO, ..run.clone() });
        let player = Rc::clone(self);
        self.send(ToWorker::Load(run), move |_| player.compare(then));
    }

    pub fn compare(self: &Rc<Self>, then: impl FnOnce() + 'static) {
        page_config::show_run(true);
        self.send(ToWorker::CompareRight, move |_| then());
    }

    /// Restores the run that this iframe had when it was unloaded. If it cannot be read, loads the
    /// page's default run.
    pub fn restore_session(self: &Rc<Self>, state: SessionState, then: impl FnOnce(&FrameReply) + 'static) {
        self.set_speed(state.speed);
        let player = Rc::clone(self);
        self.open_run(&ToWorker::OpenLongFile { text: state.run }, then, move |then| player.load(then));
    }

    /// Opens a saved run or a script. If it cannot be read, the current run stays.
    fn open_file(self: &Rc<Self>, file: TextFile, has_limits: bool) {
        self.store.shared.set(None);
        self.pause();
        self.finish_step();
        let (player, store) = (Rc::clone(self), self.store);
        let Some(text) = file.text.clone() else {
            return store.notice.set(Some(format!("{}: {}", file.name, store.text("share.too-large"))));
        };
        store.notice.set((!has_limits).then(|| store.text("share.opening")));
        let request = if has_limits { ToWorker::OpenFile { text } } else { ToWorker::OpenLongFile { text } };
        self.simulation.open(&request, move |result| match result {
            Ok(opened) => {
                store.notice.set(None);
                let done = player.show_opened(opened);
                if page_config::capabilities().has_rulebook {
                    store.counterexample.set(None);
                    page_config::show_run(true);
                    if !done.frame.rules.non_default().is_empty() {
                        player.send(ToWorker::CompareRight, |_| ());
                    }
                }
            }
            Err(error) => {
                let is_long = error.is_too_long();
                let notice = format!("{}: {}", file.name, player.describe_open_error(error, true));
                match is_long {
                    true => store.offer(notice, "share.open-anyway", UiAction::OpenLongFile(file)),
                    false => store.notice.set(Some(notice)),
                }
            }
        });
    }

    /// Opens a shared run at the host's request. If it cannot be read, the current run stays and `then`
    /// gets the error message.
    pub fn open_for_host(
        self: &Rc<Self>,
        share: String,
        then: impl FnOnce(Result<&FrameReply, String>) + 'static,
    ) {
        self.finish_step();
        let player = Rc::clone(self);
        self.simulation.open(&ToWorker::Open { share }, move |result| match result {
            Ok(opened) => {
                player.adopt_opened(opened.start);
                player.apply_response(&opened.done, true);
                player.refresh_marks();
                then(Ok(&opened.done));
            }
            Err(OpenError::Unreadable { reason }) => then(Err(player.store.text(&format!("share.{reason}")))),
            Err(OpenError::File(why)) => then(Err(why)),
            Err(OpenError::Code(code_error)) => then(Err(player.describe_code_error(&code_error))),
        });
    }

    /// Formats an error in a shared run's user code, with its line and column.
    fn describe_code_error(&self, code_error: &CodeError) -> String {
        let message = self.store.words.with_value(|words| error_message(code_error, words)).concat();
        format!(
            "{} {}:{}: {message}",
            self.store.text("share.code-error"),
            code_error.line,
            code_error.column
        )
    }

    /// Records the start of a new run, and updates the parts of the page that depend on its lesson.
    fn adopt(&self, start: Start) {
        page_config::set_page_kind(start.lesson);
        self.store.lesson.set(start.lesson);
        self.start.replace(start);
        self.opened.take();
        self.is_replaced.set(true);
    }

    fn adopt_opened(&self, run: Start) {
        self.adopt(Start { commands: Vec::new(), at: Time::ZERO, ..run.clone() });
        self.opened.replace(Some(run));
    }

    /// Replaces the run with another lesson, or with the sandbox.
    pub fn switch_lesson(
        self: &Rc<Self>,
        lesson: Option<LessonId>,
        then: impl FnOnce(&FrameReply) + 'static,
    ) {
        let seed = lesson.map_or_else(|| self.start.borrow().seed, |_| LessonId::SEED);
        self.load_from(Start { lesson, seed, ..Start::default() }, then);
    }

    /// Replaces the run with a new one.
    pub fn load_from(self: &Rc<Self>, start: Start, then: impl FnOnce(&FrameReply) + 'static) {
        self.adopt(start);
        self.load(then);
    }

    /// Opens a run from a link or a file. If it cannot be read, shows an error and passes `then` to
    /// `otherwise`.
    fn open_run<T: FnOnce(&FrameReply) + 'static>(
        self: &Rc<Self>,
        request: &ToWorker,
        then: T,
        otherwise: impl FnOnce(T) + 'static,
    ) {
        self.finish_step();
        let player = Rc::clone(self);
        let link = if let ToWorker::Open { share } = request { Some(share.clone()) } else { None };
        self.simulation.open(request, move |result| match result {
            Ok(opened) => then(&player.show_opened(opened)),
            Err(error) => {
                let (store, is_long) = (player.store, error.is_too_long());
                let notice = player.describe_open_error(error, link.is_none());
                match link.filter(|_| is_long) {
                    Some(share) => {
                        let file = TextFile { name: store.text("share.link"), text: Some(share) };
                        store.offer(notice, "share.open-anyway", UiAction::OpenLongFile(file));
                    }
                    None => store.notice.set(Some(notice)),
                }
                otherwise(then);
            }
        });
    }

    fn show_opened(self: &Rc<Self>, opened: OpenedRun) -> FrameReply {
        self.adopt_opened(opened.start);
        self.apply_response(&opened.done, true);
        self.refresh_marks();
        if let Some(first) = opened.failed_expectations.first() {
            let count = [("count".to_string(), model::words::plain(opened.failed_expectations.len()))];
            self.store.notice.set(Some(format!(
                "{} {first}",
                self.store.fill("share.expectations-failed", &count.into())
            )));
        }
        opened.done
    }

    fn describe_open_error(&self, error: OpenError, is_file: bool) -> String {
        let text = |key: &str| self.store.text(key);
        match error {
            OpenError::Unreadable { reason } if !is_file => {
                format!("{} {}", text(&format!("share.{reason}")), text("share.fresh-run"))
            }
            OpenError::Unreadable { reason } if ["endless", "too-large"].contains(&reason.as_str()) => {
                text(&format!("share.{reason}"))
            }
            OpenError::Unreadable { .. } => text("share.no-file"),
            OpenError::File(why) => format!("{} {why}", text("share.script-error")),
            OpenError::Code(code_error) => self.describe_code_error(&code_error),
        }
    }

    /// Exports the run at its current time as a share string, a file and a script.
    pub fn share(&self, then: impl FnOnce(SharedRun) + 'static) {
        self.simulation.share(&ToWorker::Share, then);
    }

    fn show_notice(&self, key: &str) {
        self.store.notice.set(Some(self.store.text(key)));
    }

    /// Sends a request that is answered by `FrameReply`. Shows the frame in the answer, then calls
    /// `then`.
    pub fn send(self: &Rc<Self>, request: ToWorker, then: impl FnOnce(&FrameReply) + 'static) {
        self.finish_step();
        let player = Rc::clone(self);
        let is_new_run =
            matches!(request, ToWorker::Load(_) | ToWorker::LoadWithinLimits(_) | ToWorker::Recorded { .. });
        let moves = !matches!(request, ToWorker::State | ToWorker::Columns { .. } | ToWorker::Disk { .. });
        if moves {
            self.leave_stop();
        }
        self.simulation.send(&request, move |done| {
            if moves && done.refused.is_none() {
                player.store.slide_caption.set(None);
            }
            player.apply_response(&done, is_new_run);
            player.refresh_marks();
            then(&done);
        });
    }

    /// Makes the servers run this user code, either in the counterexample `before` or in the current
    /// run. `then` gets the findings, or else the compile error.
    pub fn run_user_code(
        self: &Rc<Self>,
        code: String,
        before: Option<Counterexample>,
        then: impl FnOnce(Result<Findings, CodeError>) + 'static,
    ) {
        self.finish_step();
        let player = Rc::clone(self);
        self.simulation.run_user_code(code, before, move |result| match result {
            Ok((findings, done)) => {
                player.apply_response(&done, false);
                player.refresh_marks();
                then(Ok(findings));
            }
            Err(code_error) => then(Err(code_error)),
        });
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
        self.simulation.marks(move |marks| {
            if player.store.marks.with_untracked(|shown| *shown != marks) {
                player.store.marks.set(marks);
            }
        });
    }

    fn refresh_history(&self) {
        let store = self.store;
        let is_shown = move || store.history.with_untracked(Option::is_some);
        let was_shown = is_shown();
        self.simulation.history(move |history| {
            // Drop the response if the user has switched views since the request.
            if is_shown() == was_shown {
                if history.is_cut && !was_shown {
                    store.notice.set(Some(store.text("history.cut")));
                }
                store.history.set(Some(Arc::new(history)));
            }
        });
    }

    /// Starts playback, except while a question slide is shown. Time advances only while the page is
    /// visible.
    pub fn play(self: &Rc<Self>) {
        if self.store.slide_step.get_untracked() == Some(QuestionStep::Question) || self.leave_chosen_line() {
            return;
        }
        self.finish_step();
        self.store.slide_caption.set(None);
        self.leave_stop();
        self.store.playing.set(true);
        self.playback.start();
    }

    /// Starts playback, unless the lesson's game is waiting for a move or has ended, or a slide is waiting
    /// for the clicker.
    pub fn play_unless_waiting(self: &Rc<Self>) {
        let waits =
            |frame: &Frame| frame.game.as_ref().is_some_and(|game| game.waits || game.ending.is_some());
        let game_waits = self.store.frame.with_untracked(|frame| frame.as_ref().is_some_and(waits));
        if !game_waits && step_slide::presses(self.store).is_none() {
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
        self.finish_step();
        self.stop_animation();
    }

    /// Sets the speed in simulated seconds per real second. `None` selects automatic speed.
    pub fn set_speed(&self, speed: Option<f64>) {
        self.store.speed.set(speed);
    }

    pub fn set_visible(self: &Rc<Self>, visible: bool) {
        self.playback.set_visible(visible);
        if visible {
            return self.playback.start();
        }
        self.finish_step();
        self.stop_animation();
    }

    /// Calls `listener` with each batch of new lines for the event list.
    pub fn on_lines(&self, listener: impl Fn(&[Line]) + 'static) {
        self.on_lines.replace(Some(Box::new(listener)));
    }

    /// Draws the moving parts at the latest time that the worker has reported.
    pub fn draw(&self) {
        self.playback.draw();
    }

    pub fn abilities(&self) -> Abilities {
        self.simulation.abilities()
    }

    pub fn engine(&self) -> u32 {
        self.simulation.engine()
    }

    /// Shows the frame that results from an action or a seek, and sets the clock to its time.
    fn apply_response(self: &Rc<Self>, done: &FrameReply, is_new_run: bool) {
        // Force a refresh of the marks: after an action or a seek, the same event count may belong to a
        // different run.
        self.marks_event_count.set(u64::MAX);
        if is_new_run {
            self.store.slide_caption.set(None);
            self.leave_stop();
            // Do not report the events that a new run starts with to the host.
            self.event_count.set(done.frame.event_count);
            self.opened_at.set(done.frame.at);
            let here = self.store.client.get_untracked();
            if !done.frame.clients.iter().any(|client| client.id == here) {
                self.store.client.set(ClientId::of_customer(1));
            }
        }
        self.show(done.frame.clone());
        self.playback.sync_clock();
    }

    fn show(self: &Rc<Self>, mut frame: Frame) {
        self.playback.set_newest(frame.at);
        self.report_lines(&frame);
        let other = frame.comparison.take().map(|other| *other);
        if other.is_some() || self.store.comparison.with_untracked(Option::is_some) {
            self.store.comparison.set(other);
        }
        if frame.game.as_ref().is_some_and(|game| game.pauses) {
            self.cancel_step();
            self.pause();
        }
        let has_left = |chosen: &ChosenLine| chosen.event_number != frame.event_count;
        if self.store.chosen_line.with_untracked(|chosen| chosen.as_ref().is_some_and(has_left)) {
            self.store.chosen_line.set(None);
        }
        if frame.lines_reset || !frame.lines.is_empty() {
            self.store.lines.update(|lines| append_lines(lines, &frame));
        }
        self.store.frame.set(Some(frame));
        self.store.redraw.notify();
        if !self.playback.is_animating() {
            self.playback.draw_soon();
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

    fn stop_animation(self: &Rc<Self>) {
        if self.playback.is_animating() {
            self.refresh_marks();
            self.playback.stop();
        }
    }

    fn on_animation_frame(self: &Rc<Self>, now_ms: f64) {
        let to = self.playback.tick(now_ms);
        if self.playback.has_glide_ended() {
            return self.finish_step();
        }
        let Some(to) = to else { return };
        if self.simulation.is_idle() {
            self.advance(to, now_ms);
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
        if shows_timeline { MARKS_MS.max(self.playback.newest().ms() as f64 / 100.0) } else { MARKS_MS }
    }

    fn advance(self: &Rc<Self>, to: Time, now_ms: f64) {
        let player = Rc::clone(self);
        self.simulation.advance(&self.playback.request(to), move |result| match result {
            Advanced::Frame(frame) => {
                let stopped_early = frame.at < to;
                player.show(frame);
                if stopped_early {
                    player.playback.sync_clock();
                }
            }
            Advanced::Unchanged { at } => {
                player.playback.on_unchanged(at, now_ms);
                // Pause at the end of a recording. A simulation has no end.
                if at < to && player.playback.is_recording() {
                    player.pause();
                }
            }
        });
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
