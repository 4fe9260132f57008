//! Reads and writes the parts of the URL that belong to the editor.

use leptos::prelude::*;
use wasm_bindgen::JsValue;
use web_sys::Url;

use player::editor::Address;

pub fn address() -> Address {
    Address::parse(&window().location().hash().unwrap_or_default())
}

pub fn set_address(address: Address) {
    replace(&address.to_string());
}

/// A run in the fragment needs no removal, because the next address replaces it.
pub fn drop_shared_run() {
    let Ok(url) = window().location().href().and_then(|href| Url::new(&href)) else { return };
    if url.search_params().has("s") {
        url.search_params().delete("s");
        replace(&url.href());
    }
}

fn replace(url: &str) {
    if let Ok(history) = window().history() {
        // This fails in a sandboxed iframe without an origin.
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(url));
    }
}
