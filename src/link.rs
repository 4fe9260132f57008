//! The page's connection to a worker, over a `MessagePort`. Every request gets exactly one response, in
//! order, so a queue of callbacks is enough to match them up. The player and each hunt client have their
//! own connection.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;

use js_sys::Uint8Array;
use wasm_bindgen::prelude::*;
use web_sys::{MessageEvent, MessagePort};

use super::settings::set_attribute;
use super::start_script;
use model::wire::{Abilities, FromWorker, ToWorker, pack, unpack};

type OnAnswer = Box<dyn FnOnce(FromWorker)>;

/// Requests may be sent before the worker's `Hello`: the port queues them.
pub struct Link {
    port: MessagePort,
    awaited: RefCell<VecDeque<OnAnswer>>,
    engine: Cell<u32>,
    can: Cell<Abilities>,
    /// Whether the worker's `Hello` has arrived.
    is_there: Cell<bool>,
}

impl Link {
    pub fn open(port: MessagePort) -> Rc<Link> {
        let link = Rc::new(Link {
            port,
            awaited: RefCell::default(),
            engine: Cell::default(),
            can: Cell::default(),
            is_there: Cell::default(),
        });
        let listening = Rc::clone(&link);
        let hear =
            Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| listening.hear(&event.data()));
        link.port.set_onmessage(Some(hear.as_ref().unchecked_ref()));
        hear.forget();
        link
    }

    pub fn ask(&self, request: &ToWorker, on_answer: impl FnOnce(FromWorker) + 'static) {
        self.awaited.borrow_mut().push_back(Box::new(on_answer));
        let bytes = Uint8Array::from(pack(request).as_slice());
        self.port.post_message(&bytes).expect("bytes can be posted");
    }

    /// Whether every request has been answered.
    pub fn is_idle(&self) -> bool {
        self.awaited.borrow().is_empty()
    }

    /// The version of the simulation; 0 before the worker's `Hello`.
    pub fn engine(&self) -> u32 {
        self.engine.get()
    }

    /// The actions that the run allows; none before the worker's `Hello`.
    pub fn can(&self) -> Abilities {
        self.can.get()
    }

    pub fn is_there(&self) -> bool {
        self.is_there.get()
    }

    /// Applies a `Hello`. The page also calls this with a precomputed one while the worker is still
    /// loading.
    pub fn greet(&self, hello: &FromWorker) {
        if let FromWorker::Hello { engine, can } = hello {
            self.engine.set(*engine);
            self.can.set(*can);
        }
    }

    fn hear(&self, data: &JsValue) {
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
                self.is_there.set(true);
                set_attribute("data-waits", None);
                self.greet(&hello);
            }
            answer => self.answered(answer),
        }
    }

    fn answered(&self, answer: FromWorker) {
        let on_answer = self.awaited.borrow_mut().pop_front().expect("the worker only answers");
        on_answer(answer);
    }
}

fn panic_text(data: &JsValue) -> Option<String> {
    data.is_object().then(|| js_sys::Reflect::get(data, &"panic".into()).ok()?.as_string()).flatten()
}
