//! Bindings to `www/documents.js`, the store of the user's work.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_wasm_bindgen::{from_value, to_value};
use wasm_bindgen::prelude::*;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Document<Body> {
    pub id: String,
    /// In milliseconds since 1970.
    pub changed: f64,
    pub body: Body,
    /// False if the storage has refused it, so that only this page has it.
    pub is_stored: bool,
}

/// The newest comes first. One with a form of a later release is left out.
pub fn list<Body: DeserializeOwned>(kind: &str) -> Vec<Document<Body>> {
    js::list(kind).into_iter().filter_map(|document| from_value(document).ok()).collect()
}

/// Replaces `seen`, unless that has changed since. Returns whether the storage has taken the document.
pub fn save<Body: Serialize + DeserializeOwned>(
    kind: &str,
    body: &Body,
    seen: Option<&Document<Body>>,
) -> bool {
    let saved = from_value::<Document<Body>>(js::save(kind, to_js(body), to_js(&seen)));
    saved.is_ok_and(|document| document.is_stored)
}

/// Moves something that an earlier release has stored. Returns whether its old key can go.
pub fn adopt(kind: &str, body: &impl Serialize) -> bool {
    from_value::<Document<serde::de::IgnoredAny>>(js::adopt(kind, to_js(body))).is_ok_and(|it| it.is_stored)
}

/// Undoes [`remove`].
pub fn restore<Body: Serialize>(kind: &str, document: &Document<Body>) {
    js::restore(kind, to_js(document));
}

fn to_js(value: &impl Serialize) -> JsValue {
    to_value(value).expect("a document is plain data")
}

pub use js::{describe_time, has_unsaved, remove};

mod js {
    use super::*;

    #[wasm_bindgen(js_namespace = documents)]
    extern "C" {
        pub fn list(kind: &str) -> Vec<JsValue>;
        pub fn save(kind: &str, body: JsValue, seen: JsValue) -> JsValue;
        pub fn adopt(kind: &str, body: JsValue) -> JsValue;
        pub fn restore(kind: &str, document: JsValue);
        pub fn remove(kind: &str, id: &str);

        #[wasm_bindgen(js_name = hasUnsaved)]
        pub fn has_unsaved() -> bool;

        /// For example "today 14:02", in the page's language.
        #[wasm_bindgen(js_name = describeTime)]
        pub fn describe_time(ms: f64) -> String;
    }
}
