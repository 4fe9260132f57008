//! The client side of a hunt, the randomized search for a counterexample. The hunt runs in a separate
//! worker so that playback stays smooth. `Hunter` requests one batch of runs after another and publishes
//! the progress in a signal, which the home page, the rulebook and the editor watch.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use js_sys::{Function, Promise};
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::MessagePort;

use crate::link::Link;
use model::wire::{FromWorker, Hunted, Start, ToWorker};

thread_local! {
    static START_ANOTHER: RefCell<Option<Function>> = const { RefCell::new(None) };
}

/// Registers the JavaScript function that starts another simulation worker and returns a `Promise` of
/// its port. Must be called before the first hunt.
pub fn search_with(start: Function) {
    START_ANOTHER.set(Some(start));
}

/// The limits at which a hunt that has found nothing pauses.
#[derive(Clone, Copy, Debug)]
pub struct Patience {
    /// The maximum number of runs.
    pub runs: u32,
    /// The time limit in milliseconds. It applies only once `RUNS_AT_LEAST` runs are done.
    pub ms: f64,
}

impl Default for Patience {
    fn default() -> Patience {
        Patience { runs: 20_000, ms: f64::INFINITY }
    }
}

/// A hunt completes at least this many runs, even if its time limit has passed.
const RUNS_AT_LEAST: u32 = 3_000;

#[derive(Clone, Debug, Default, PartialEq)]
pub enum Search {
    #[default]
    Idle,
    /// Searching for a counterexample, or shrinking one.
    Running(Hunted),
    /// Stopped by the user, or suspended because the tab is hidden.
    Stopped(Hunted),
    /// Found a counterexample, or used up the budget without finding one.
    Ended(Hunted),
}

pub struct Hunter {
    link: RefCell<Option<Rc<Link>>>,
    start: RefCell<Start>,
    /// Incremented whenever a hunt starts, resumes or stops, so that stale responses can be ignored.
    current: Cell<u32>,
    pub search: RwSignal<Search>,
    patience: Cell<Patience>,
    /// The run count and the wall-clock deadline (next field) at which the current hunt pauses.
    runs_at_most: Cell<u32>,
    ends_ms: Cell<f64>,
    /// The hunt was suspended because the tab is hidden, and resumes when the tab is visible again.
    is_hidden: Cell<bool>,
}

impl Hunter {
    pub fn new() -> Rc<Hunter> {
        let hunter = Rc::new(Hunter {
            link: RefCell::default(),
            start: RefCell::default(),
            current: Cell::default(),
            search: RwSignal::default(),
            patience: Cell::default(),
            runs_at_most: Cell::default(),
            ends_ms: Cell::default(),
            is_hidden: Cell::default(),
        });
        let seen = Rc::clone(&hunter);
        window_event_listener_untyped("visibilitychange", move |_| {
            if !document().hidden() && seen.is_hidden.take() {
                seen.go_on();
            }
        });
        hunter
    }

    /// Starts a new hunt, replacing any current one.
    pub fn begin(self: &Rc<Self>, start: Start, patience: Patience) {
        self.patience.set(patience);
        self.have_patience(0);
        self.search.set(Search::Running(Hunted::default()));
        self.start.replace(start.clone());
        self.ask(ToWorker::Hunt(start));
    }

    /// Resumes a stopped or ended hunt with a fresh budget.
    pub fn go_on(self: &Rc<Self>) {
        if let Search::Stopped(hunted) | Search::Ended(hunted) = self.search.get_untracked() {
            self.have_patience(hunted.runs);
            // If the hunt was stopped before the worker received it, it must be started rather than
            // resumed.
            let is_known = hunted.runs > 0;
            self.search.set(Search::Running(hunted));
            self.ask(if is_known { ToWorker::HuntOn } else { ToWorker::Hunt(self.start.borrow().clone()) });
        }
    }

    fn have_patience(&self, runs: u32) {
        let Patience { runs: more, ms } = self.patience.get();
        self.runs_at_most.set(runs + more);
        self.ends_ms.set(js_sys::Date::now() + ms);
    }

    pub fn stop(&self) {
        self.current.set(self.current.get() + 1);
        if let Search::Running(hunted) = self.search.get_untracked() {
            self.search.set(Search::Stopped(hunted));
        }
    }

    pub fn forget(&self) {
        self.current.set(self.current.get() + 1);
        self.search.set(Search::Idle);
    }

    fn ask(self: &Rc<Self>, request: ToWorker) {
        let current = self.current.get() + 1;
        self.current.set(current);
        let hunter = Rc::clone(self);
        leptos::task::spawn_local(async move {
            let link = hunter.link.borrow().clone();
            let link = match link {
                Some(link) => link,
                None => {
                    let port = another_simulation().await;
                    // An earlier request may have opened a connection while this one was waiting.
                    Rc::clone(hunter.link.borrow_mut().get_or_insert_with(|| Link::open(port)))
                }
            };
            hunter.send(&link, &request, current);
        });
    }

    /// Sends a request, and keeps requesting batches until the hunt ends, is superseded, or the tab is
    /// hidden.
    fn send(self: &Rc<Self>, link: &Rc<Link>, request: &ToWorker, current: u32) {
        if self.current.get() != current {
            return;
        }
        if document().hidden() {
            self.is_hidden.set(true);
            return self.stop();
        }
        let (hunter, again) = (Rc::clone(self), Rc::clone(link));
        link.ask(request, move |answer| {
            let FromWorker::Hunted(hunted) = answer else { panic!("Hunt is answered by Hunted") };
            if hunter.current.get() != current {
                return;
            }
            let is_late = js_sys::Date::now() > hunter.ends_ms.get() && hunted.runs >= RUNS_AT_LEAST;
            let gives_up = hunted.disaster.is_none() && (is_late || hunted.runs >= hunter.runs_at_most.get());
            if hunted.is_over() || gives_up {
                return hunter.search.set(Search::Ended(hunted));
            }
            hunter.search.set(Search::Running(hunted));
            hunter.send(&again, &ToWorker::HuntOn, current);
        });
    }
}

async fn another_simulation() -> MessagePort {
    let started = START_ANOTHER.with_borrow(|start| {
        let start = start.as_ref().expect("the page was started with it");
        start.call0(&JsValue::NULL).expect("starting returns a promise")
    });
    let port = JsFuture::from(Promise::from(started)).await.expect("it has started once before");
    port.unchecked_into()
}
