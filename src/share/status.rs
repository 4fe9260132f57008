//! The status message that all tabs of the share dialog show after copying or saving something.

use leptos::prelude::*;
use wasm_bindgen_futures::spawn_local;

use crate::browser::files;
use crate::store::Store;

/// A status message with the result of the last button press.
pub type Status = RwSignal<Option<String>>;

/// Shows the status message in a live region, so that screen readers announce it.
#[component]
pub fn StatusMessage(status: Status) -> impl IntoView {
    view! { <p class="said" aria-live="polite" prop:textContent=status></p> }
}

/// Copies a text and reports the result. If the browser forbids copying, asks the user to do it by hand.
pub fn copy_text(store: Store, status: Status, text: String) {
    spawn_local(async move {
        let done = files::copy_text(text).await;
        set_status(store, status, if done.is_ok() { "share.copied" } else { "share.by-hand" });
    });
}

pub fn set_status(store: Store, status: Status, key: &str) {
    status.set(Some(store.text(key)));
}
