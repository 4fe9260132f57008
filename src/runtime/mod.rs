//! Connects the player to the browser. It passes inputs to the player, copies the player's state into the store, and
//! performs the effects.

mod read_only;

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;
use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::tick;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::MessagePort;

use crate::browser::handover::Handover;
use crate::browser::history::push_run_entry;
use crate::browser::page_config::{is_framed, set_attribute};
use crate::browser::worker::{OnReply, WorkerClient};
use crate::browser::{documents, recent_runs, session_state, solver};
use crate::store::Store;
use crate::store::hunt::HuntBudget;
use model::frame::Frame;
use model::ids::ClientId;
use model::time::Time;
use model::wire::Start;
use player::host::url_params::Page;
use player::{Effect, Input, Mode, NoticeKind, Player};
pub use read_only::ReadOnly;
use scene::sandbox::past_actions::name_of_run;
use scene::selection::Selection;

/// The page keeps only the newest lines of the event list.
const LINES_MAX: usize = 1_000;

pub struct Runtime {
    store: Store,
    pub handover: Handover,
    pub worker: Rc<WorkerClient>,
    /// An effect can cause another input, whose effects must come after these.
    effects: RefCell<VecDeque<Effect>>,
    /// The receivers of the replies to [`Store::ask`].
    pub askers: RefCell<VecDeque<OnReply>>,
    /// Gets the effects for the host page, once that part of the app has loaded.
    pub to_host: Cell<fn(Store, Effect)>,
    /// The events of the home page's film, which the host hears of once it is connected.
    pub unreported: RefCell<Vec<Effect>>,
    on_tick: Closure<dyn FnMut(f64)>,
    is_tick_requested: Cell<bool>,
}

impl Runtime {
    pub fn new(store: Store, port: MessagePort, handover: Handover) -> Runtime {
        Runtime {
            store,
            handover,
            unreported: RefCell::default(),
            worker: WorkerClient::open(port, move |hello| store.input(Input::Worker(Box::new(hello)))),
            effects: RefCell::default(),
            askers: RefCell::default(),
            to_host: Cell::new(keep_for_host),
            on_tick: Closure::new(move |now_ms| store.input(Input::Tick(now_ms))),
            is_tick_requested: Cell::default(),
        }
    }

    pub fn handle(&self, input: Input) {
        let player = self.store.player;
        if matches!(input, Input::Tick(_)) {
            self.is_tick_requested.set(false);
        }
        self.effects.borrow_mut().extend(player.writable().write_value().handle(input));
        publish(self.store, &player.read_value());
        if player.read_value().is_animating() && !self.is_tick_requested.replace(true) {
            let _ = window().request_animation_frame(self.on_tick.as_ref().unchecked_ref());
        }
        std::iter::from_fn(|| self.effects.borrow_mut().pop_front()).for_each(|effect| self.perform(effect));
    }

    fn perform(&self, effect: Effect) {
        let store = self.store;
        match effect {
            Effect::Send(request) => {
                self.worker.send(&request, move |reply| store.input(Input::Worker(Box::new(reply))))
            }
            Effect::Solve(logs) => {
                spawn_local(async move { store.input(Input::Solved(solver::history(logs).await)) })
            }
            Effect::Hunt(Some(start)) => store.hunt_client.get_value().begin(start, HuntBudget::default()),
            Effect::Hunt(None) => store.hunt_client.get_value().reset(),
            Effect::Save(session) => session_state::write(store.player.read_value().visit(), &session),
            Effect::SaveRecentRun { start, file } => save_recent_run(store, &start, file),
            Effect::Ready => crate::pages::mount_page(store),
            Effect::Opened => forget_run(store),
            Effect::Frame(frame) => show_frame(store, *frame),
            Effect::Time(at) => show_time(store, at),
            Effect::Draw(at) => draw(store, at),
            Effect::Marks(marks) => _ = set(store.marks, marks),
            Effect::Timeline(timeline) => store.timeline.writable().set(timeline.map(Arc::new)),
            Effect::TimelineChange(change) => store
                .timeline
                .writable()
                .update(|it| *it = it.take().map(|old| Arc::new(old.changed(change)))),
            Effect::Notice(notice) => store.notice.set(notice),
            Effect::AddHistoryEntry => push_run_entry(),
            Effect::Reply(reply) => {
                let asker = self.askers.borrow_mut().pop_front();
                asker.expect("the player only answers")(*reply);
            }
            Effect::Events(_) | Effect::Answer(_) => self.to_host.get()(store, effect),
        }
    }
}

fn save_recent_run(store: Store, start: &Start, file: String) {
    if is_framed() {
        return;
    }
    let name = name_of_run(store.frame.read().servers.len(), &store.marks.read().actions, &store.words());
    // A warning that the user has dismissed does not come back with each action.
    let has_warned = documents::has_unsaved();
    let is_stored = recent_runs::save(start, file, name);
    if is_stored || !has_warned {
        store.is_run_refused.set(!is_stored);
    }
}

fn keep_for_host(store: Store, effect: Effect) {
    if let Some(runtime) = store.runtime.get_value()
        && is_framed()
        && store.settings.read_value().opening.loses_receipt()
    {
        runtime.unreported.borrow_mut().push(effect);
    }
}

/// Each value has its own signal, so that a view is updated only by what it shows. The style sheets follow the
/// attributes.
fn publish(store: Store, player: &Player) {
    let (mode, hold) = (player.mode(), player.hold());
    set(store.situation, player.situation());
    set(store.playing, player.is_playing());
    set(store.waits, player.waits());
    set(store.speed, player.speed());
    set(store.pace, player.pace());
    set(store.view, player.view());
    set(store.experiment, player.experiment());
    set(store.has_acted_in_experiment, player.has_acted_in_experiment());
    set(store.shows_raft, player.shows_raft());
    set(store.shows_logs, player.shows_logs());
    set(store.shows_episode, player.shows_episode());
    set(store.lesson, player.opening().lesson);
    set(store.press, player.press().unwrap_or(0));
    set(store.counterexample, player.counterexample().cloned());
    set(store.changed_word, if let Mode::WrongWord { changed, .. } = mode { Some(*changed) } else { None });
    set(store.hold, hold.cloned());
    if set(store.page, player.page()) {
        set_attribute("data-page", Some(player.page().name()));
    }
    let step = player.question_step();
    if set(store.slide_step, step) {
        set_attribute("data-step", step.map(|step| step.into_str()));
    }
    if set(store.waits_for_worker, player.waits_for_worker()) {
        set_attribute("data-waits", player.waits_for_worker().then_some(""));
    }
    let replaces_rule = player.counterexample().is_some()
        || matches!(mode, Mode::WrongWord { .. })
        || player.page() == Page::Rulebook && !matches!(mode, Mode::Rules);
    if set(store.run_replaces_rules, replaces_rule) {
        set_attribute("data-view", replaces_rule.then_some("run"));
        window().scroll_to_with_x_and_y(0.0, 0.0);
    }
}

/// Returns whether the value has changed.
fn set<T: PartialEq + Send + Sync + 'static>(signal: ReadOnly<RwSignal<T>>, value: T) -> bool {
    let has_changed = *signal.read_untracked() != value;
    if has_changed {
        signal.writable().set(value);
    }
    has_changed
}

/// Closes whatever was about the previous run. The editor's notices are about the code.
fn forget_run(store: Store) {
    store
        .selected
        .write()
        .take_if(|selected| *selected != Selection::Setup || store.page.get_untracked() != Page::Sandbox);
    store.shared.set(None);
    store.open_condition.set(None);
    store.condition_targets.set(Default::default());
    if store.page.get_untracked() != Page::Write {
        store.notice.write().take_if(|notice| !matches!(notice.kind, NoticeKind::MissingPart { .. }));
    }
}

fn show_frame(store: Store, mut frame: Frame) {
    let was_compared = store.is_compared.get_untracked();
    set(store.is_compared, frame.comparison.is_some());
    if let Some(other) = frame.comparison.take() {
        store.comparison.writable().set(*other);
    } else if was_compared {
        // The second picture may be drawn once more before it is removed, with the new run's customers.
        store.comparison.writable().set(frame.clone());
    }

    if frame.lines_reset || !frame.lines.is_empty() {
        let signal = store.lines.writable();
        let mut lines = signal.write();
        if frame.lines_reset {
            lines.clear();
        }
        lines.extend(frame.lines.iter().cloned());
        let surplus = lines.len().saturating_sub(LINES_MAX);
        lines.drain(..surplus);
    }
    if frame.lines_reset && !frame.clients.iter().any(|client| client.id == store.client.get_untracked()) {
        store.client.set(ClientId::of_customer(1));
    }
    store.frame.writable().set(frame);
    draw_if_paused(store);
}

fn show_time(store: Store, at: Time) {
    store.frame.writable().update_untracked(|frame| {
        if frame.at < at {
            frame.at = at;
            frame.end = frame.end.max(at);
        }
    });
    if store.player.read_value().is_animating() {
        store.tick.writable().notify()
    } else {
        store.frame.writable().notify()
    }
    draw_if_paused(store);
}

/// Without ticks, the moving parts are drawn once, after the stage has rendered the frame.
fn draw_if_paused(store: Store) {
    if !store.player.read_value().is_animating() && store.animator.read_value().is_some() {
        spawn_local(async move {
            tick().await;
            draw(store, store.player.with_value(Player::now));
        });
    }
}

/// Moves the messages and timers of both pictures to their positions at this time.
pub fn draw(store: Store, at: Time) {
    let is_compared = store.is_compared.get_untracked();
    let other = store.comparison_animator.get_value().filter(|_| is_compared);
    for stage in [store.animator.get_value(), other].into_iter().flatten() {
        // The callback of a picture that has just been replaced is gone.
        stage.try_run(at);
    }
}
