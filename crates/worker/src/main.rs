//! The web worker that runs the simulation, off the page's main thread. It passes each request from the
//! page to the [`Driver`] and posts the response back. `www/boot.js` loads it and supplies the message
//! port.

mod port;

use driver::Driver;
use js_sys::Date;
use model::wire::{FromWorker, ToWorker};
use wasm_bindgen::prelude::*;
use web_sys::MessagePort;

/// Empty, because `www/boot.js` calls [`start`] instead.
fn main() {}

#[wasm_bindgen]
pub fn start(port: MessagePort) {
    let mut driver = Driver::new();
    port::serve(port, &driver.hello(), move |request| answer(&mut driver, request));
}

/// How long a hunt runs before it reports progress, in milliseconds. Keep this short: where web workers
/// are unavailable, the hunt runs on the main thread and blocks the page.
const HUNT_SLICE_MS: f64 = 40.0;

fn answer(driver: &mut Driver, request: ToWorker) -> FromWorker {
    let end = Date::now() + HUNT_SLICE_MS;
    let mut answer = driver.receive(request);
    while matches!(&answer, FromWorker::HuntStatus(status) if !status.is_over()) && Date::now() < end {
        answer = driver.receive(ToWorker::ContinueHunt);
    }
    answer
}
