//! Bindings to `www/site.js`, which decides where the site is. A `page` is a path in the current language's folder,
//! such as `sandbox/`, and `None` is the current page.

use player::host::embed_code::EmbedTarget;
use serde::Deserialize;
use wasm_bindgen::prelude::*;

/// The URLs for code that embeds a page.
#[derive(Clone, Default, PartialEq, Deserialize)]
pub struct Embedding {
    pub page: String,
    /// The URL of `embed.js`.
    pub script: String,
    /// The names of the files that must be beside the deck.
    pub files: Vec<String>,
}

impl Embedding {
    pub fn new(page: Option<&str>, target: EmbedTarget, has_script: bool, is_offline: bool) -> Embedding {
        if !target.is_document() {
            return Embedding { page: any_link(page), ..Embedding::default() };
        }
        serde_wasm_bindgen::from_value(embedding(page, has_script, is_offline, target.folder()))
            .expect("site.js returns these fields")
    }
}

/// The URL of a page for other people. `None` if it would be the path of a file on this computer.
pub fn link(page: Option<&str>) -> Option<String> {
    Some(any_link(page)).filter(|link| link.starts_with("http"))
}

#[wasm_bindgen(js_namespace = site)]
extern "C" {
    /// Like [`link`], but also for a file on this computer.
    #[wasm_bindgen(js_name = link)]
    pub fn any_link(page: Option<&str>) -> String;

    fn embedding(page: Option<&str>, has_script: bool, is_offline: bool, folder: &str) -> JsValue;

    /// The URL of a page in the copy of the site that is open.
    #[wasm_bindgen(js_name = ownUrl)]
    pub fn own_url(page: Option<&str>) -> String;

    #[wasm_bindgen(js_name = hasPublicAddress)]
    pub fn has_public_address() -> bool;

    #[wasm_bindgen(js_name = isLocalCopy)]
    pub fn is_local_copy() -> bool;

    /// The names of all files that any code may need beside the deck.
    #[wasm_bindgen(js_name = deckFiles)]
    pub fn deck_files() -> Vec<String>;

    /// The text of one of the [`deck_files`].
    #[wasm_bindgen(js_name = readFile)]
    pub fn read_file(name: &str) -> js_sys::Promise;
}
