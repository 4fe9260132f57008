//! The page's connection to a worker, over a `MessagePort`. Every request gets exactly one response, in
//! order, so a queue of callbacks is enough to match them up. The player and each hunt client have their
//! own connection.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;

use js_sys::Uint8Array;
use wasm_bindgen::prelude::*;
use web_sys::{MessageEvent, MessagePort};

use super::start_script;
use model::wire::{FromWorker, ToWorker, pack, unpack};

pub type OnReply = Box<dyn FnOnce(FromWorker)>;

pub struct WorkerClient {
    port: RefCell<MessagePort>,
    on_hello: Cell<Option<OnReply>>,
    pending: RefCell<VecDeque<OnReply>>,
}

impl WorkerClient {
    /// The worker's first message is its `Hello`. Requests may be sent before that, because the port queues them.
    pub fn open(port: MessagePort, on_hello: impl FnOnce(FromWorker) + 'static) -> Rc<WorkerClient> {
        let client = Rc::new(WorkerClient {
            port: RefCell::new(port),
            on_hello: Cell::new(Some(Box::new(on_hello))),
            pending: RefCell::default(),
        });
        client.listen();
        client
    }

    /// Goes on with another worker as soon as this one has answered all requests, which keeps the answers in order.
    pub fn move_to(self: &Rc<Self>, port: MessagePort, on_hello: OnReply) {
        if !self.pending.borrow().is_empty() {
            // This request changes nothing, and is answered after all earlier ones.
            let client = Rc::clone(self);
            return self.send(&ToWorker::Marks, move |_| client.move_to(port, on_hello));
        }
        self.port.replace(port).close();
        self.on_hello.set(Some(on_hello));
        self.listen();
    }

    fn listen(self: &Rc<Self>) {
        let client = Rc::clone(self);
        let on_message = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
            client.on_message(&event.data())
        });
        self.port.borrow().set_onmessage(Some(on_message.as_ref().unchecked_ref()));
        on_message.forget();
    }

    pub fn send(&self, request: &ToWorker, on_reply: impl FnOnce(FromWorker) + 'static) {
        self.pending.borrow_mut().push_back(Box::new(on_reply));
        let bytes = Uint8Array::from(pack(request).as_slice());
        self.port.borrow().post_message(&bytes).expect("bytes can be posted");
    }

    fn on_message(&self, data: &JsValue) {
        if let Some(panic) = panic_text(data) {
            // After a panic the worker's state is unreliable, so ignore anything that it still
            // sends.
            self.port.borrow().set_onmessage(None);
            return start_script::fail(&format!("worker: {panic}"));
        }
        // Page and worker come from the same build, so an unreadable answer is a bug.
        let bytes = data.dyn_ref::<Uint8Array>().unwrap_or_else(|| panic!("not an answer"));
        let reply = unpack(&bytes.to_vec()).expect("the worker is of the same build");
        let on_reply = match reply {
            FromWorker::Hello { .. } => self.on_hello.take(),
            _ => self.pending.borrow_mut().pop_front(),
        };
        on_reply.expect("the worker only answers")(reply);
    }
}

fn panic_text(data: &JsValue) -> Option<String> {
    data.is_object().then(|| js_sys::Reflect::get(data, &"panic".into()).ok()?.as_string()).flatten()
}
