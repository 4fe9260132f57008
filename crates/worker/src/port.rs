//! The worker's end of the message port to the page, shared by the simulation worker and the recording
//! worker. It decodes requests, encodes responses, and forwards panics so that the page can show an
//! error.

use std::cell::RefCell;

use js_sys::{Object, Reflect, Uint8Array};
use model::wire::{FromWorker, ToWorker, pack, unpack};
use wasm_bindgen::prelude::*;
use web_sys::{MessageEvent, MessagePort};

thread_local! {
    /// A copy of the port for the panic hook. The hook must be `Send`, so it cannot own the port.
    static PORT: RefCell<Option<MessagePort>> = const { RefCell::new(None) };
}

/// Sends `hello`, then responds to each request from the page, in order.
pub(crate) fn serve(
    port: MessagePort,
    hello: &FromWorker,
    mut answer: impl FnMut(ToWorker) -> FromWorker + 'static,
) {
    PORT.set(Some(port.clone()));
    std::panic::set_hook(Box::new(|info| report_panic(&info.to_string())));
    post(&port, hello);
    let answers = port.clone();
    let on_message = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
        // Page and worker come from the same build, so an unreadable request is a bug.
        let bytes = event.data().dyn_into::<Uint8Array>().unwrap_or_else(|_| panic!("not a request"));
        let request = unpack(&bytes.to_vec()).expect("the page is of the same build");
        post(&answers, &answer(request));
    });
    port.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
    on_message.forget();
}

fn post(port: &MessagePort, message: &FromWorker) {
    let value = Uint8Array::from(pack(message).as_slice());
    port.post_message(&value).unwrap_or_else(|error| panic!("cannot be sent: {error:?}"));
}

/// Sends a panic message to the page. Ignores errors, because a panic inside the hook would hide the
/// original one.
fn report_panic(text: &str) {
    let message = Object::new();
    let _ = Reflect::set(&message, &"panic".into(), &text.into());
    PORT.with_borrow(|port| port.as_ref().map(|port| port.post_message(&message)));
}
