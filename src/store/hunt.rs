//! The client side of a hunt, the randomized search for a counterexample. The hunt runs in a separate
//! worker so that playback stays smooth. `HuntClient` requests one batch of runs after another and publishes
//! the progress in a signal, which the home page, the rulebook and the editor watch.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use js_sys::{Function, Promise};
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::MessagePort;

use crate::browser::worker::WorkerClient;
use model::wire::{FromWorker, HuntStatus, Start, ToWorker};

thread_local! {
    static WORKER_FACTORY: RefCell<Option<Function>> = const { RefCell::new(None) };
}

/// Registers the JavaScript function that starts another simulation worker and returns a `Promise` of
/// its port. Must be called before the first hunt.
pub fn set_worker_factory(start: Function) {
    WORKER_FACTORY.set(Some(start));
}

/// The limits at which a hunt that has found nothing pauses.
#[derive(Clone, Copy, Debug)]
pub struct HuntBudget {
    /// The maximum number of runs.
    pub runs: u32,
    /// The time limit in milliseconds. It applies only once `MIN_RUNS` runs are done.
    pub ms: f64,
}

impl Default for HuntBudget {
    fn default() -> HuntBudget {
        HuntBudget { runs: 20_000, ms: f64::INFINITY }
    }
}

/// A hunt completes at least this many runs, even if its time limit has passed.
const MIN_RUNS: u32 = 3_000;

#[derive(Clone, Debug, Default, PartialEq)]
pub enum HuntState {
    #[default]
    Idle,
    /// Searching for a counterexample, or shrinking one.
    Running(HuntStatus),
    /// Stopped by the user, or suspended because the tab is hidden.
    Stopped(HuntStatus),
    /// Found a counterexample, or used up the budget without finding one.
    Ended(HuntStatus),
}

pub struct HuntClient {
    worker: RefCell<Option<Rc<WorkerClient>>>,
    start: RefCell<Start>,
    /// Incremented whenever a hunt starts, resumes or stops, so that stale responses can be ignored.
    request_id: Cell<u32>,
    pub state: RwSignal<HuntState>,
    budget: Cell<HuntBudget>,
    /// The run count and the wall-clock deadline (next field) at which the current hunt pauses.
    max_runs: Cell<u32>,
    deadline_ms: Cell<f64>,
    /// The hunt was suspended because the tab is hidden, and resumes when the tab is visible again.
    is_hidden: Cell<bool>,
}

impl HuntClient {
    /// The number of runs after which the current hunt pauses.
    pub fn goal(&self) -> u32 {
        self.max_runs.get()
    }

    pub fn new() -> Rc<HuntClient> {
        let client = Rc::new(HuntClient {
            worker: RefCell::default(),
            start: RefCell::default(),
            request_id: Cell::default(),
            state: RwSignal::default(),
            budget: Cell::default(),
            max_runs: Cell::default(),
            deadline_ms: Cell::default(),
            is_hidden: Cell::default(),
        });
        let listener = Rc::clone(&client);
        window_event_listener_untyped("visibilitychange", move |_| {
            if !document().hidden() && listener.is_hidden.take() {
                listener.resume();
            }
        });
        client
    }

    /// Starts a new hunt, replacing any current one.
    pub fn begin(self: &Rc<Self>, start: Start, budget: HuntBudget) {
        self.budget.set(budget);
        self.renew_budget(0);
        self.state.set(HuntState::Running(HuntStatus::default()));
        self.start.replace(start.clone());
        self.connect_and_send(ToWorker::Hunt(start));
    }

    /// Resumes a stopped or ended hunt with a fresh budget.
    pub fn resume(self: &Rc<Self>) {
        if let HuntState::Stopped(status) | HuntState::Ended(status) = self.state.get_untracked() {
            self.renew_budget(status.runs);
            // If the hunt was stopped before the worker received it, it must be started rather than
            // resumed.
            let is_known = status.runs > 0;
            self.state.set(HuntState::Running(status));
            self.connect_and_send(if is_known {
                ToWorker::ContinueHunt
            } else {
                ToWorker::Hunt(self.start.borrow().clone())
            });
        }
    }

    fn renew_budget(&self, runs: u32) {
        let HuntBudget { runs: more, ms } = self.budget.get();
        self.max_runs.set(runs + more);
        self.deadline_ms.set(js_sys::Date::now() + ms);
    }

    pub fn stop(&self) {
        self.request_id.set(self.request_id.get() + 1);
        if let HuntState::Running(status) = self.state.get_untracked() {
            self.state.set(HuntState::Stopped(status));
        }
    }

    pub fn reset(&self) {
        self.request_id.set(self.request_id.get() + 1);
        self.state.set(HuntState::Idle);
    }

    fn connect_and_send(self: &Rc<Self>, request: ToWorker) {
        let request_id = self.request_id.get() + 1;
        self.request_id.set(request_id);
        let client = Rc::clone(self);
        leptos::task::spawn_local(async move {
            let worker = client.worker.borrow().clone();
            let worker = match worker {
                Some(worker) => worker,
                None => {
                    let port = spawn_worker().await;
                    // An earlier request may have opened a connection while this one was waiting.
                    Rc::clone(
                        client.worker.borrow_mut().get_or_insert_with(|| WorkerClient::open(port, drop)),
                    )
                }
            };
            client.send(&worker, &request, request_id);
        });
    }

    /// Sends a request, and keeps requesting batches until the hunt ends, is superseded, or the tab is
    /// hidden.
    fn send(self: &Rc<Self>, worker: &Rc<WorkerClient>, request: &ToWorker, request_id: u32) {
        if self.request_id.get() != request_id {
            return;
        }
        if document().hidden() {
            self.is_hidden.set(true);
            return self.stop();
        }
        let (client, worker_clone) = (Rc::clone(self), Rc::clone(worker));
        worker.send(request, move |answer| {
            let FromWorker::HuntStatus(status) = answer else { panic!("Hunt is answered by Hunted") };
            if client.request_id.get() != request_id {
                return;
            }
            let is_late = js_sys::Date::now() > client.deadline_ms.get() && status.runs >= MIN_RUNS;
            let gives_up =
                status.counterexample.is_none() && (is_late || status.runs >= client.max_runs.get());
            if status.is_over() || gives_up {
                return client.state.set(HuntState::Ended(status));
            }
            client.state.set(HuntState::Running(status));
            client.send(&worker_clone, &ToWorker::ContinueHunt, request_id);
        });
    }
}

async fn spawn_worker() -> MessagePort {
    let started = WORKER_FACTORY.with_borrow(|start| {
        let start = start.as_ref().expect("the page was started with it");
        start.call0(&JsValue::NULL).expect("starting returns a promise")
    });
    let port = JsFuture::from(Promise::from(started)).await.expect("it has started once before");
    port.unchecked_into()
}
