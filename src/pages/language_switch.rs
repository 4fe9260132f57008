//! Makes the link to the other language carry over the run, its current time and the URL's settings. If the run is
//! playing, it keeps playing on the new page.

use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlAnchorElement, MouseEvent, Url};

use crate::browser::{page_config, session_state};
use crate::store::Store;
use model::wire::{ExportedRun, FromWorker, ToWorker};
use player::{Action, Player};

pub fn listen(store: Store) {
    window_event_listener(leptos::ev::click, move |event| {
        if let Some(link) = language_link(&event) {
            event.prevent_default();
            switch(store, &link);
        }
    });
}

/// The link to the other language, if this click opens it in the current tab.
fn language_link(event: &MouseEvent) -> Option<HtmlAnchorElement> {
    let has_modifier = event.ctrl_key() || event.meta_key() || event.shift_key();
    let has_failed = page_config::attribute("data-failed").is_some();
    let elsewhere = event.default_prevented() || has_modifier || event.button() != 0 || has_failed;
    let target = event.target()?.dyn_into::<Element>().ok().filter(|_| !elsewhere)?;
    target.closest("a.language").ok()??.dyn_into().ok()
}

fn switch(store: Store, link: &HtmlAnchorElement) {
    let url = Url::new(&link.href()).expect("the link leads somewhere");
    // In the single-file build, the link already has its parameters.
    if url.search().is_empty() {
        url.set_search(&window().location().search().unwrap_or_default());
    }
    let parameters = url.search_params();
    if let Some(changed) = store.changed_word.get_untracked() {
        // Each language has a dedicated page that plays the counterexample for this word.
        let (folder, page) = (format!("{}/", link.hreflang()), format!("{}/", changed.word.id));
        if parameters.has("page") {
            parameters.set("page", &format!("{folder}{page}"));
        } else if let Some((root, _)) = url.pathname().rsplit_once(&folder) {
            url.set_pathname(&format!("{root}{folder}{page}"));
        }
        parameters.delete("s");
        return go(&url);
    }
    let Some(request) = store.player.with_value(Player::share_for_other_language) else {
        url.set_hash(&window().location().hash().unwrap_or_default());
        return if store.presses().is_some() { go_with_session(store, url) } else { go(&url) };
    };
    let is_playing = store.playing.get_untracked();
    store.dispatch(Action::Pause);
    store.ask(request, move |reply| {
        parameters.delete("s");
        parameters.delete("chapter");
        if let ExportedRun { share: Some(share), chapter, .. } = reply.into_shared() {
            if let Some(chapter) = chapter {
                parameters.set("chapter", &chapter.to_string());
            }
            parameters.set("s", &share);
            if is_playing && !parameters.has("autoplay") {
                parameters.append("autoplay", "1");
            }
        }
        go_with_session(store, url);
    });
}

/// The URL has the run. The session adds the view, the speed and the press.
fn go_with_session(store: Store, url: Url) {
    store.ask(ToWorker::Save, move |reply| {
        if let FromWorker::Saved { run, file } = reply {
            session_state::pass_on(&url.href(), &store.player.read_value().session(run, file));
        }
        go(&url);
    });
}

fn go(url: &Url) {
    window().location().assign(&url.href()).expect("the link leads somewhere");
}
