//! Wrappers for browser APIs: the URL, storage, files and the connection to the worker. They contain no
//! views.

pub mod files;
pub mod history;
pub mod image_export;
pub mod page_config;
pub mod session_state;
pub mod site;
pub mod solver;
pub mod start_script;
pub mod visibility;
pub mod worker;

use leptos::prelude::*;
use player::host::url_params::contains_shared_run;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

/// The query or fragment of the URL, if it contains a shared run. The worker extracts the run from it.
pub fn shared_run() -> Option<String> {
    let location = window().location();
    // Links from the first releases have the run in the fragment.
    let mut parts = [location.hash(), location.search()].into_iter().flatten();
    let part = parts.find(|part| contains_shared_run(part))?;
    // The worker opens the first run that it finds. `deck` can list other runs, and a text can look like one.
    let is_other =
        |parameter: &str| ["deck=", "title=", "point="].iter().any(|name| parameter.starts_with(name));
    let parameters = part.split('&').filter(|parameter| !is_other(parameter.trim_start_matches('?')));
    Some(parameters.collect::<Vec<_>>().join("&"))
}

pub fn fresh_seed() -> u32 {
    getrandom::u32().unwrap_or(1)
}

/// A seed for a new game of "Spot the saboteur". It is short because it appears in shared links.
pub fn fresh_saboteur_seed() -> u32 {
    fresh_seed() % 100_000
}

pub fn mount<V: IntoView + 'static>(id: &str, view: impl FnOnce() -> V + 'static) {
    let element = document().get_element_by_id(id).expect("the static page has this section");
    element.set_text_content(None);
    leptos::mount::mount_to(element.unchecked_into::<HtmlElement>(), view).forget();
}

/// Reloads the page when the URL fragment changes to or from a shared run. Browsers do not reload for a
/// fragment change, so the old run would otherwise stay open.
pub fn reload_on_run_fragment() {
    window_event_listener(leptos::ev::hashchange, |event| {
        if [event.old_url(), event.new_url()].iter().any(|url| contains_shared_run(url)) {
            let _ = window().location().reload();
        }
    });
}

/// Enters or leaves full screen. Does nothing if the browser refuses.
pub fn toggle_full_screen() {
    if document().fullscreen_element().is_some() {
        document().exit_fullscreen();
    } else if let Some(html) = document().document_element() {
        let _ = html.request_fullscreen();
    }
}
