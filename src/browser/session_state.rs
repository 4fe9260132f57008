//! Saves and restores the run of an embedded page that has an `id` parameter. Slide decks unload the
//! iframes of distant slides, so the player saves the run in `sessionStorage`, which lasts as long as
//! the tab. It is restored at startup. A change of language takes the same way, and so does a
//! lesson, a slide or the sandbox that is reloaded.

use js_sys::{JSON, Reflect};
use leptos::prelude::*;
use wasm_bindgen::JsValue;

use super::page_config::{attribute, pack_base64, unpack_base64};
use super::session_storage;
use player::{Session, Visit};

/// The storage key of this iframe or page. `None` if the page keeps no session.
fn storage_key(visit: &Visit) -> Option<String> {
    if let Some(id) = &visit.settings.id {
        return Some(format!("playground {id}"));
    }
    let location = window().location();
    let page = [location.pathname().ok()?, location.search().ok()?].concat();
    visit
        .keeps_place()
        .then(|| format!("playground.place {page} {}", visit.link.as_deref().unwrap_or_default()))
}

/// Whether the browser has reloaded the page, or returned to it. A link to a lesson opens its beginning.
fn is_return() -> bool {
    let entry = window().performance().map(|it| it.get_entries_by_type("navigation").get(0));
    let kind = entry.and_then(|entry| Reflect::get(&entry, &"type".into()).ok()?.as_string());
    matches!(kind.as_deref(), Some("reload" | "back_forward"))
}

/// The property that holds the bookmark. No other build can read it, so it is named after this one.
fn bookmark_key() -> JsValue {
    format!("bookmark-{}", attribute("data-build").unwrap_or_default()).into()
}

pub fn read(visit: &Visit) -> Option<Session> {
    let resumes = visit.settings.id.is_some() || is_return();
    let stored = || session_storage()?.get_item(&storage_key(visit).filter(|_| resumes)?).ok()?;
    from_json(&take_passed_on().or_else(stored)?)
}

pub fn write(visit: &Visit, session: &Session) {
    if let Some(key) = storage_key(visit) {
        store(&key, session);
    }
}

/// If the storage is full, the older session stays.
fn store(key: &str, session: &Session) -> Option<()> {
    session_storage()?.set_item(key, &to_json(session)?).ok()
}

/// Leaves a session for the next visit of this URL, which is the same page in another language.
pub fn pass_on(url: &str, session: &Session) {
    store(&passed_on_key(url), session);
}

fn take_passed_on() -> Option<String> {
    let key = passed_on_key(&window().location().href().ok()?);
    let text = session_storage()?.get_item(&key).ok()??;
    session_storage()?.remove_item(&key).ok()?;
    Some(text)
}

fn passed_on_key(url: &str) -> String {
    format!("playground.next {url}")
}

pub(super) fn from_json(text: &str) -> Option<Session> {
    let value = JSON::parse(text).ok()?;
    let bookmark = Reflect::get(&value, &bookmark_key()).ok().and_then(|it| unpack_base64(&it.as_string()?));
    Some(Session { bookmark, ..serde_wasm_bindgen::from_value(value).ok()? })
}

fn to_json(session: &Session) -> Option<String> {
    let value = serde_wasm_bindgen::to_value(session).ok()?;
    Reflect::set(&value, &bookmark_key(), &pack_base64(session.bookmark.as_deref()?)?.into()).ok()?;
    JSON::stringify(&value).ok()?.as_string()
}
