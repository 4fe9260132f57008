//! Wrappers for browser APIs: the URL, storage, files and the connection to the worker. They contain no
//! views.

pub mod character_shortcuts;
pub mod documents;
pub mod files;
pub mod handover;
pub mod history;
pub mod image_export;
pub mod own_code_in_url;
pub mod page_config;
pub mod recent_runs;
pub mod session_state;
pub mod site;
pub mod solver;
pub mod start_script;
pub mod viewport;
pub mod worker;

use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::{HtmlElement, Storage};

pub fn fresh_seed() -> u32 {
    getrandom::u32().unwrap_or(1)
}

/// A seed for a new game of "Spot the saboteur". It is short because it appears in shared links.
pub fn fresh_saboteur_seed() -> u32 {
    fresh_seed() % 100_000
}

/// `None` where the browser forbids storage, as in a sandboxed frame.
pub fn local_storage() -> Option<Storage> {
    window().local_storage().ok().flatten()
}

/// The same for the storage that lasts as long as the tab.
pub fn session_storage() -> Option<Storage> {
    window().session_storage().ok().flatten()
}

pub fn mount<V: IntoView + 'static>(id: &str, view: impl FnOnce() -> V + 'static) {
    let element = document().get_element_by_id(id).expect("the static page has this section");
    element.set_text_content(None);
    leptos::mount::mount_to(element.unchecked_into::<HtmlElement>(), view).forget();
}

/// Enters or leaves full screen. Does nothing if the browser refuses.
pub fn toggle_full_screen() {
    if page_config::attribute("data-in-lecture").is_some() {
        // A frame's own full screen would end with its slide.
        start_script::tell_lecture("full-screen", None);
    } else if document().fullscreen_element().is_some() {
        document().exit_fullscreen();
    } else if let Some(html) = document().document_element() {
        let _ = html.request_fullscreen();
    }
}

#[wasm_bindgen]
extern "C" {
    /// The milliseconds since the page has opened.
    #[wasm_bindgen(js_namespace = performance, js_name = now)]
    pub fn real_ms() -> f64;
}
