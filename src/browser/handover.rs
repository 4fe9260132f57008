//! Takes the input over from `www/early.js`, which has kept it while the app was loading.

use leptos::prelude::*;
use wasm_bindgen::prelude::*;

use crate::store::Store;
use model::wire::ToWorker;
use player::Early;

#[wasm_bindgen]
extern "C" {
    pub type Handover;

    /// Stops the recording. Input is still queued until [`replay`] has emptied the queue.
    #[wasm_bindgen(js_namespace = loader, js_name = takeOver)]
    pub fn take_over() -> Handover;

    #[wasm_bindgen(method, getter, js_name = position)]
    fn raw_position(this: &Handover) -> JsValue;

    #[wasm_bindgen(method, js_name = replayNext)]
    fn replay_next(this: &Handover) -> bool;
}

impl Handover {
    pub fn position(&self) -> Early {
        serde_wasm_bindgen::from_value(self.raw_position()).expect("the script is from the same build")
    }
}

/// Sends the queued input through the page's own listeners, so that it means the same as on a loaded page. A button
/// may change with each press, so each waits until the one before is on the screen.
pub fn replay(store: Store) {
    let runtime = store.runtime.get_value().expect("the page has started");
    if runtime.handover.replay_next() {
        // This request changes nothing, and is answered after all earlier actions.
        store.ask(ToWorker::Marks, move |_| set_timeout(move || replay(store), std::time::Duration::ZERO));
    }
}
