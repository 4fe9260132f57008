//! Gives the editor the browser's `localStorage`. The rulebook and the home page also read the user's code from here.

use crate::browser::{local_storage, own_code_in_url};
use model::decisions::Decision;
use player::editor::{self, Storage};

pub struct BrowserStorage;

impl Storage for BrowserStorage {
    fn get(&self, key: &str) -> Option<String> {
        local_storage()?.get_item(key).ok()?
    }

    fn set(&mut self, key: &str, value: &str) -> bool {
        local_storage().is_some_and(|storage| storage.set_item(key, value).is_ok())
    }

    fn remove(&mut self, key: &str) {
        _ = local_storage().map(|storage| storage.remove_item(key));
    }

    fn keys(&self) -> Vec<String> {
        let Some(storage) = local_storage() else { return Vec::new() };
        (0..storage.length().unwrap_or(0)).filter_map(|nth| storage.key(nth).ok()?).collect()
    }

    fn now_ms(&self) -> u64 {
        js_sys::Date::now() as u64
    }
}

pub fn saved_body(decision: Decision) -> Option<String> {
    editor::saved_body(&BrowserStorage, decision)
}

/// The same for a page that puts the body into its URL.
pub fn saved_body_for_url(decision: Decision) -> Option<String> {
    let body = saved_body(decision)?;
    own_code_in_url::allow().then_some(body)
}

pub fn solved_line(decision: Decision) -> Option<String> {
    editor::solved_line(&BrowserStorage, decision)
}
