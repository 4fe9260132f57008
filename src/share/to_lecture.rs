//! Takes a slide to the lecturers' page, which asks for its lecture (`www/lecture-address.js`). "Edit" on that page opens an own slide with
//! the fragment `#edit=<item>&…`. It goes back unchanged, and says which slide of which lecture is replaced.

use js_sys::encode_uri_component;
use leptos::prelude::*;
use player::host::embed_code::with_parameters;
use web_sys::UrlSearchParams;

use super::kept_edits::Slot;
use crate::browser::page_config::attribute;
use crate::browser::site;
use crate::store::Store;

/// A slide as a card of a lecture has it.
pub struct Card {
    pub item: String,
    pub title: String,
    pub poster: Option<String>,
}

impl Card {
    /// The URL at which it is stored. A saved lecture lacks that page.
    pub fn url(&self) -> Option<String> {
        let [item, title] = [&self.item, &self.title].map(|text| encode_uri_component(text));
        let poster = self.poster.as_deref().unwrap_or_default();
        let edit = edit_fragment().map(|fragment| format!("&{fragment}")).unwrap_or_default();
        let parameters = format!("slide={item}&title={title}#poster={poster}{edit}");
        attribute("data-start").is_none().then(|| with_parameters(&lecturers_page(), &parameters))
    }
}

fn lecturers_page() -> String {
    site::own_url(Some("lecturers/"))
}

fn edit_fragment() -> Option<String> {
    let hash = window().location().hash().ok()?;
    hash.strip_prefix('#').filter(|fragment| fragment.starts_with("edit=")).map(str::to_string)
}

/// The item of the slide that this page was opened to edit.
pub fn edited_item() -> Option<String> {
    UrlSearchParams::new_with_str(&edit_fragment()?).ok()?.get("edit")
}

/// Returns to the lecturers' page without a change, if this page was opened to edit a slide.
pub fn cancel_editing() {
    if let Some(fragment) = edit_fragment() {
        _ = window().location().replace(&format!("{}#{fragment}", lecturers_page()));
    }
}

/// The main button while a slide is edited. `edits_slot` has its edits.
#[component]
pub fn SaveChanges(store: Store, card: Callback<(), Card>, edits_slot: Slot) -> impl IntoView {
    let save = move |_| {
        edits_slot.forget();
        _ = card.run(()).url().map(|url| window().location().replace(&url));
    };
    view! {
        <div class="go">
            <button type="button" class="btn main large" on:click=save>{store.text("make-slide.save")}</button>
        </div>
    }
}
