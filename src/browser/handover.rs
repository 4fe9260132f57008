//! Takes the input over from `www/early.js`, which has kept it while the app was loading.
//!
//! | Script in `www/` | Job until then |
//! |---|---|
//! | `start.js` | Sets the look and the language, keeps the host's early messages, and shows the error card |
//! | `launch.js` | Downloads the wasm modules and the texts. A failed download is tried again when it is next needed |
//! | `early.js` | Keeps presses, shortcuts and clicker keys in one queue |
//! | `early-home.js`, `early-slide.js` | Respond to that input with a film, unless the URL changes the run or its look |
//! | `early-deck.js` | Shares the keyboard with a deck |
//! | `lecture-frame.js` | Also later: connects a lecture's slide to the shell, and passes on the lecture's keys |
//!
//! Input has one owner at a time. The app calls [`take_over`] once, seeks to the time that the film is showing, and
//! then handles the queue. An input without a film waits for that. The film pauses meanwhile, so that the input
//! applies to the picture in which it was made.
//!
//! Lessons and the sandbox have no film. They draw the first frame of the build's `PageData`, unless the URL opens
//! another run, and queue clicks until the simulation is connected.

use wasm_bindgen::prelude::*;

use player::Early;

#[wasm_bindgen]
extern "C" {
    pub type Handover;

    /// Stops the film. Input is still queued until `replay_next` has emptied the queue.
    #[wasm_bindgen(js_namespace = loader, js_name = takeOver)]
    pub fn take_over() -> Handover;

    #[wasm_bindgen(method, getter, js_name = position)]
    fn raw_position(this: &Handover) -> JsValue;

    #[wasm_bindgen(method, js_name = replayNext)]
    pub fn replay_next(this: &Handover) -> bool;
}

impl Handover {
    pub fn position(&self) -> Early {
        serde_wasm_bindgen::from_value(self.raw_position()).expect("the script is from the same build")
    }
}
