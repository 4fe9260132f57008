//! Saves and restores the run of an embedded page that has an `id` parameter. Slide decks unload the
//! iframes of distant slides, so the player saves the run in `sessionStorage`, which lasts as long as
//! the tab. It is restored at startup.

use leptos::prelude::*;
use web_sys::Storage;

use player::Session;
use player::host::url_params::Settings;

/// The storage key of this iframe, or `None` if it has no `id`.
fn storage_key(settings: &Settings) -> Option<String> {
    settings.id.as_ref().map(|id| format!("playground {id}"))
}

/// Returns `None` in a sandboxed iframe without storage access, in which case nothing is saved.
fn storage() -> Option<Storage> {
    window().session_storage().ok().flatten()
}

pub fn read(settings: &Settings) -> Option<Session> {
    let text = storage()?.get_item(&storage_key(settings)?).ok()??;
    let value = js_sys::JSON::parse(&text).ok()?;
    serde_wasm_bindgen::from_value(value).ok()
}

pub fn write(settings: &Settings, state: &Session) {
    let (Some(storage_key), Some(storage)) = (storage_key(settings), storage()) else { return };
    let value = serde_wasm_bindgen::to_value(state).ok();
    let text = value.and_then(|value| js_sys::JSON::stringify(&value).ok());
    if let Some(text) = text.and_then(|text| text.as_string()) {
        // If the storage is full, the older run stays.
        let _ = storage.set_item(&storage_key, &text);
    }
}
