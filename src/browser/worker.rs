//! The page's connection to a worker, over a `MessagePort`. Every request gets exactly one response, in
//! order, so a queue of callbacks is enough to match them up. The player and each hunt client have their
//! own connection.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;

use js_sys::Uint8Array;
use wasm_bindgen::prelude::*;
use web_sys::{MessageEvent, MessagePort};

use super::page_config::set_attribute;
use super::start_script;
use model::wire::{Abilities, FromWorker, ToWorker, pack, unpack};

type OnResponse = Box<dyn FnOnce(FromWorker)>;

/// Requests may be sent before the worker's `Hello`: the port queues them.
pub struct WorkerClient {
    port: MessagePort,
    pending: RefCell<VecDeque<OnResponse>>,
    engine: Cell<u32>,
    abilities: Cell<Abilities>,
    /// Whether the worker's `Hello` has arrived.
    is_ready: Cell<bool>,
}

impl WorkerClient {
    pub fn open(port: MessagePort) -> Rc<WorkerClient> {
        let client = Rc::new(WorkerClient {
            port,
            pending: RefCell::default(),
            engine: Cell::default(),
            abilities: Cell::default(),
            is_ready: Cell::default(),
        });
        let listening = Rc::clone(&client);
        let on_message = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
            listening.on_message(&event.data())
        });
        client.port.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
        on_message.forget();
        client
    }

    pub fn send(&self, request: &ToWorker, on_response: impl FnOnce(FromWorker) + 'static) {
        self.pending.borrow_mut().push_back(Box::new(on_response));
        let bytes = Uint8Array::from(pack(request).as_slice());
        self.port.post_message(&bytes).expect("bytes can be posted");
    }

    /// Whether every request has been answered.
    pub fn is_idle(&self) -> bool {
        self.pending.borrow().is_empty()
    }

    /// The version of the simulation; 0 before the worker's `Hello`.
    pub fn engine(&self) -> u32 {
        self.engine.get()
    }

    /// The actions that the run allows; none before the worker's `Hello`.
    pub fn abilities(&self) -> Abilities {
        self.abilities.get()
    }

    pub fn is_ready(&self) -> bool {
        self.is_ready.get()
    }

    /// Applies a `Hello`. The page also calls this with a precomputed one while the worker is still
    /// loading.
    pub fn apply_hello(&self, hello: &FromWorker) {
        if let FromWorker::Hello { engine, can: abilities } = hello {
            self.engine.set(*engine);
            self.abilities.set(*abilities);
        }
    }

    fn on_message(&self, data: &JsValue) {
        if let Some(panic) = panic_text(data) {
            // After a panic the worker's state is unreliable, so ignore anything that it still
            // sends.
            self.port.set_onmessage(None);
            return start_script::fail(&format!("worker: {panic}"));
        }
        // Page and worker come from the same build, so an unreadable answer is a bug.
        let bytes = data.dyn_ref::<Uint8Array>().unwrap_or_else(|| panic!("not an answer"));
        match unpack(&bytes.to_vec()).unwrap_or_else(|error| panic!("not an answer: {error}")) {
            hello @ FromWorker::Hello { .. } => {
                self.is_ready.set(true);
                set_attribute("data-waits", None);
                self.apply_hello(&hello);
            }
            answer => self.on_worker_response(answer),
        }
    }

    fn on_worker_response(&self, answer: FromWorker) {
        let on_response = self.pending.borrow_mut().pop_front().expect("the worker only answers");
        on_response(answer);
    }
}

fn panic_text(data: &JsValue) -> Option<String> {
    data.is_object().then(|| js_sys::Reflect::get(data, &"panic".into()).ok()?.as_string()).flatten()
}
