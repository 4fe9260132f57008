//! Bindings to `www/start.js` and `www/launch.js`. They run before the wasm module loads and keep working
//! after a panic, so they buffer early host messages and show fatal errors.

use wasm_bindgen::prelude::*;

/// Stops everything and shows the error card. Only the first call has an effect.
pub fn fail(text: &str) {
    fail_as("broken", text);
}

pub fn search() -> String {
    SEARCH.with(String::clone)
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = playground, js_name = fail)]
    fn fail_as(kind: &str, text: &str);

    /// The page's query. That of a lecture's slide is not in `location.search`.
    #[wasm_bindgen(thread_local_v2, js_namespace = playground, js_name = search)]
    static SEARCH: String;

    /// The markup of the picture with which the page opened.
    #[wasm_bindgen(js_namespace = playground, js_name = stillPicture)]
    pub fn still_picture() -> String;

    /// Resolves once a deck shows the slide that it has preloaded.
    #[wasm_bindgen(js_namespace = playground, js_name = whenShown)]
    pub fn when_shown() -> js_sys::Promise;

    /// Shows the theme that the visitor has chosen, and remembers it (`www/theme.js`).
    #[wasm_bindgen(js_namespace = pageTheme, js_name = choose)]
    pub fn choose_theme(name: &str);

    /// Sends a message to the lecture's shell. `www/lecture-frame.js` lists the names.
    #[wasm_bindgen(js_namespace = loader, js_name = tellLecture)]
    pub fn tell_lecture(name: &str, press: Option<u16>);

    /// Whether the last wasm file that failed to load is missing from the server.
    #[wasm_bindgen(js_namespace = loader, js_name = isPartGone)]
    pub fn is_part_gone() -> bool;

    /// Resolves once the browser has had its turn to paint and to take input.
    #[wasm_bindgen(js_namespace = loader, js_name = nextTask)]
    pub fn next_task() -> js_sys::Promise;

    /// Resolves to the port of a new worker.
    #[wasm_bindgen(js_namespace = loader, js_name = startSimulation)]
    pub fn start_simulation() -> js_sys::Promise;

    /// Passes the host's messages to `on_message`, beginning with those that have already arrived.
    #[wasm_bindgen(js_namespace = playground)]
    pub fn listen(on_message: &Closure<dyn FnMut(JsValue)>);
}
