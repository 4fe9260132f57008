//! Reads the page's data and its URL at startup, and gives access to the attributes of `<html>`. These hold the look
//! and the display state, for the start script and the style sheets.

use leptos::prelude::{document, window};
use serde::Serialize;
use serde::de::DeserializeOwned;
use web_sys::UrlSearchParams;

use super::{fresh_seed, own_code_in_url, session_state, start_script};
use model::wire::{pack, unpack};
use player::host::url_params::{PageContext, read, shared_run};
use player::{Early, PageData, Visit};

/// Invalid values in the URL are reported in the console.
pub fn read_visit(lang: &str, early: Early) -> Visit {
    let (data, location) = (page_data().expect("the page comes from the same build"), window().location());
    let search = start_script::search();
    // `embed.js` puts the run into the fragment, which no server sees.
    let link = shared_run(&location.hash().unwrap_or_default()).or_else(|| shared_run(&search));
    let context = PageContext {
        lang: lang.to_string(),
        page: data.page,
        framed: is_framed(),
        shared: link.is_some(),
        prefers_reduced_motion: matches_media("(prefers-reduced-motion: reduce)"),
    };
    let (mut settings, warnings) = read(&pairs(&search), &context);
    warnings.iter().for_each(|warning| web_sys::console::info_1(&warning.into()));
    // Include the URL in the session key, so that editing the URL opens the new run rather than the
    // saved one.
    settings.id = settings.id.map(|id| format!("{id} {}", location.href().unwrap_or_default()));
    let visit = Visit {
        session: None,
        data,
        settings,
        link,
        random_seed: fresh_seed(),
        early,
        code: None,
        url_may_have_own_code: own_code_in_url::is_possible(),
    };
    Visit { session: session_state::read(&visit), ..visit }
}

fn page_data() -> Option<PageData> {
    unpack_base64(&attribute(PageData::ATTRIBUTE)?)
}

/// Reads a value in the worker's wire format.
pub fn unpack_base64<T: DeserializeOwned>(base64: &str) -> Option<T> {
    let text = window().atob(base64).ok()?;
    unpack(&text.chars().map(|character| character as u8).collect::<Vec<u8>>()).ok()
}

pub fn pack_base64(value: &impl Serialize) -> Option<String> {
    window().btoa(&pack(value).into_iter().map(char::from).collect::<String>()).ok()
}

pub fn is_framed() -> bool {
    matches!(window().parent(), Ok(Some(parent)) if parent != window())
}

/// Evaluates a media query.
pub fn matches_media(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|query| query.matches())
}

/// Sets an attribute of `<html>`, or removes it.
pub fn set_attribute(name: &str, value: Option<&str>) {
    let Some(html) = document().document_element() else { return };
    let done = match value {
        Some(value) => html.set_attribute(name, value),
        None => html.remove_attribute(name),
    };
    done.expect("the name of the attribute is a good one");
}

/// An attribute of `<html>`, set by the static page or the start script.
pub fn attribute(name: &str) -> Option<String> {
    document().document_element()?.get_attribute(name)
}

fn pairs(search: &str) -> Vec<(String, String)> {
    let Ok(parameters) = UrlSearchParams::new_with_str(search) else { return Vec::new() };
    parameters.entries().into_iter().flatten().filter_map(pair).collect()
}

fn pair(entry: wasm_bindgen::JsValue) -> Option<(String, String)> {
    let entry: js_sys::Array = entry.into();
    Some((entry.get(0).as_string()?, entry.get(1).as_string()?))
}
