//! Says what copied code needs if it does not use a public address, and offers those files.

use leptos::prelude::*;

use super::local_link_note;
use super::status::{Status, set_status};
use crate::browser::site::{self, Embedding};
use crate::slides::export;
use crate::store::Store;
use model::words::plain;
use player::host::embed_code::EmbedTarget;
use scene::text::labels::args;

#[component]
pub fn Needs(
    store: Store,
    target: RwSignal<EmbedTarget>,
    embedding: Memo<Embedding>,
    status: Status,
) -> impl IntoView {
    let save = move |_| {
        let names = embedding.get().files;
        leptos::task::spawn_local(async move {
            let saved = export::save_deck_files(names).await;
            set_status(store, status, if saved.is_ok() { "share.saved" } else { "share.not-saved" });
        });
    };
    let files = move || {
        let key = if target.get().folder().is_empty() { "share.beside" } else { "share.in-public" };
        fill(store, key, &embedding.read())
    };
    let link_note = move || local_link_note(store).filter(|_| !target.get().is_document());
    view! {
        <Show when=move || !embedding.read().files.is_empty()>
            <p class="deck-files">
                <span prop:textContent=files></span>
                <button type="button" on:click=save>{store.text("share.deck-files")}</button>
            </p>
        </Show>
        {move || link_note().map(|note| view! { <p class="local-link">{note}</p> })}
    }
}

/// In a local copy of a published site, chooses which of the two the code names.
#[component]
pub fn OfflineSwitch(store: Store, is_offline: RwSignal<bool>) -> impl IntoView {
    site::is_local_copy().then(|| {
        view! {
            <label class="switch">
                <input type="checkbox" on:change:target=move |event| is_offline.set(event.target().checked())/>
                <span>{store.text("share.offline")}</span>
            </label>
        }
    })
}

/// The sentence that a slide shows if it cannot load.
pub fn fallback_text(store: Store, embedding: &Embedding) -> String {
    fill(store, if embedding.files.is_empty() { "share.needs-site" } else { "share.needs-files" }, embedding)
}

fn fill(store: Store, key: &str, Embedding { page, files, .. }: &Embedding) -> String {
    let host = page.split('/').nth(2).unwrap_or_default();
    store.words.read_value().fill(key, &args([("files", plain(files.join(", "))), ("host", plain(host))]))
}
