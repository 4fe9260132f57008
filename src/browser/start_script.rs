//! Bindings to the start script, `www/start.js`. It runs before the wasm module loads and keeps working
//! after a panic, so it is the one that buffers early host messages and shows fatal errors.

use wasm_bindgen::prelude::*;
use web_sys::UrlSearchParams;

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

    /// The page's query. That of a saved lecture is not in `location.search`.
    #[wasm_bindgen(thread_local_v2, js_namespace = playground, js_name = search)]
    static SEARCH: String;

    /// Goes to another page of the same language.
    #[wasm_bindgen(js_namespace = playground, js_name = openPage)]
    pub fn open_page(name: &str, parameters: &UrlSearchParams);

    /// Passes the host's messages to `on_message`, beginning with those that have already arrived.
    #[wasm_bindgen(js_namespace = playground)]
    pub fn listen(on_message: &Closure<dyn FnMut(JsValue)>);
}
