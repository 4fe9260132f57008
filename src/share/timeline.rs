//! Saves the timeline as a picture, or as text for Mermaid or ShiViz.

use leptos::prelude::*;
use wasm_bindgen::JsValue;

use crate::browser::{files, image_export};
use crate::store::Store;
use player::host::offer::Export;
use scene::timeline::text_formats::{MERMAID_MAX, mermaid, shiviz};

/// Saves one of the two text formats. `warn` gets the key of a warning, if there is one.
pub fn save(store: Store, format: Export, warn: impl Fn(&str)) -> Result<(), JsValue> {
    let (timeline, words) = (store.timeline.get_untracked().ok_or("there is no timeline")?, store.words());
    let (name, text) = match format {
        Export::Mermaid => ("run.mmd", mermaid(&timeline, &words)),
        _ => ("run.log", shiviz(&timeline, &words)),
    };
    if format == Export::Mermaid && text.chars().count() > MERMAID_MAX {
        warn("history.mermaid-long");
    }
    files::download(name, &files::text_blob(&text, "text/plain")?)
}

/// The exports of a recording, which has no share dialog. They do nothing if the browser forbids downloads.
#[component]
pub fn ExportButtons(store: Store) -> impl IntoView {
    let save_text = move |format| drop(save(store, format, |key| store.notify(store.text(key))));
    let save_picture = move |_| {
        let titles = vec![recording_headline(store), document().title()];
        let captioned = image_export::captioned(".long svg.cluster", titles, None);
        let saved = captioned.and_then(|(svg, _)| files::text_blob(&svg, "image/svg+xml").ok());
        saved.into_iter().for_each(|blob| drop(files::download("run.svg", &blob)));
    };
    view! {
        <p class="take">
            <span>{store.text("history.export")}</span>
            <button type="button" on:click=save_picture>{store.text("share.file.svg")}</button>
            <button type="button" on:click=move |_| save_text(Export::Mermaid)>"Mermaid"</button>
            <button type="button" on:click=move |_| save_text(Export::Shiviz)>"ShiViz"</button>
        </p>
    }
}

/// The localized headline of a recorded run, which states its main finding.
fn recording_headline(store: Store) -> String {
    let headline = store.frame.with_untracked(|frame| Some(frame.recorded.as_ref()?.headline.clone()));
    headline.map(|headline| store.fill(&headline.text, &headline.args)).unwrap_or_default()
}
