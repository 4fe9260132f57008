//! The embed tab of the share dialog. The user picks a target (a web page or a kind of slide deck), a
//! size and a theme, and gets a snippet to copy and a live preview. `player::host::embed_code` generates the
//! snippet.

use leptos::html;
use leptos::prelude::*;

use super::needs::{Needs, OfflineSwitch};
use super::status::{StatusMessage, copy_text};
use crate::browser::page_config::{attribute, is_framed};
use crate::browser::site::{self, Embedding};
use crate::store::Store;
use crate::store::types::SharedRun;
use player::host::embed_code::{EmbedCode, EmbedTarget, SIZE, SIZE_BELOW_HEADING};
use player::host::url_params::{Page, StageView, Theme};

const SIZES: [(u32, u32); 4] = [SIZE, SIZE_BELOW_HEADING, (480, 270), (1280, 720)];

/// URL parameters to copy into the snippet when it does not start from the shared run.
const KEPT_PARAMETERS: [&str; 5] = ["paper", "servers", "seed", "rule", "option"];

#[component]
pub fn Embed(store: Store, shared: SharedRun) -> impl IntoView {
    let status = RwSignal::new(None);
    let (place, size, theme) =
        (RwSignal::new(EmbedTarget::Html), RwSignal::new(SIZES[0]), RwSignal::new(Theme::Auto));
    let at_moment = RwSignal::new(shared.share.is_some());
    let share = StoredValue::new(shared.share.clone());
    let view = Some(store.view.get_untracked()).filter(|view| *view != StageView::default());
    let view =
        StoredValue::new(Vec::from_iter(view.map(|view| ("view".to_string(), view.name().to_string()))));
    let is_offline = RwSignal::new(false);
    let embedding = Memo::new(move |_| Embedding::new(None, place.get(), false, is_offline.get()));
    let embed_code = move || {
        let share = share.get_value().filter(|_| at_moment.get());
        EmbedCode {
            parameters: [if share.is_some() { Vec::new() } else { kept_parameters(store) }, view.get_value()]
                .concat(),
            share,
            theme: Some(theme.get()).filter(|theme| *theme != Theme::Auto).map(Theme::name),
            size: size.get(),
            autoplays: store.page() == Page::Home,
            ..EmbedCode::new(embedding.get().page, document().title())
        }
    };
    // reveal.js scales a slide's content to 960 by 700, so only a background iframe fills a wide screen.
    let fills_slide = RwSignal::new(true);
    let is_reveal = move || place.get() == EmbedTarget::Reveal;
    let snippet = move || match is_reveal() && fills_slide.get() {
        true => embed_code().slide(place.get()),
        false => embed_code().snippet(place.get()),
    };
    let text = NodeRef::<html::Textarea>::new();
    let copy = move |_| {
        if let Some(text) = text.get() {
            text.select();
        }
        copy_text(store, status, snippet());
    };
    let preview = move || {
        let (width, height) = size.get();
        let ratio = format!("{width} / {height}");
        // Skip the preview inside an iframe, where previews could nest without end, and in the
        // single-file build, which forbids iframes.
        (!is_framed() && attribute("data-path").is_none()).then(|| {
            // Create a new iframe for each URL, because changing `src` would add a history entry.
            let frame = move |url: String| {
                view! { <iframe class="preview" title=store.text("share.preview") src=url style:aspect-ratio=ratio.clone()></iframe> }
            };
            // Always preview the plain HTML variant. The slide deck variants might autoplay and take the
            // keyboard focus.
            let url = move || EmbedCode { page: site::own_url(None), autoplays: false, ..embed_code() }.url(EmbedTarget::Html);
            view! { <For each=move || [url()] key=Clone::clone children=frame/> }
        })
    };
    let possible = |place: &EmbedTarget| place.is_document() || site::link(None).is_some();
    let offered: Vec<EmbedTarget> = EmbedTarget::ALL.into_iter().filter(possible).collect();
    let named = |place: &EmbedTarget| (place.name(), store.text(&format!("share.place-{}", place.name())));
    let places: Vec<_> = offered.iter().map(named).collect();
    let choose_size = move |nth: usize| {
        size.set(SIZES[nth]);
        fills_slide.set(false);
    };
    let sizes = SIZES.map(|(width, height)| (format!("{width}×{height}"), format!("{width} × {height}")));
    let themes = Theme::ALL.map(Theme::name).map(|name| (name, store.text(&format!("view.{name}"))));
    view! {
        <div class="embed-tab">
            <div class="row choices">
                <Choice name=store.text("share.place") options=places choose=move |nth| place.set(offered[nth])/>
                <Choice name=store.text("share.size") options=sizes.to_vec() choose=choose_size/>
                <Choice name=store.text("view.theme") options=themes.to_vec() choose=move |nth| theme.set(Theme::ALL[nth])/>
                <label class="switch">
                    <input
                        type="checkbox"
                        disabled=shared.share.is_none()
                        prop:checked=move || at_moment.get()
                        on:change:target=move |event| at_moment.set(event.target().checked())
                    />
                    <span>{store.text("share.at-moment")}</span>
                </label>
                <Show when=is_reveal>
                    <label class="switch">
                        <input type="checkbox" prop:checked=fills_slide on:change:target=move |event| fills_slide.set(event.target().checked())/>
                        <span>{store.text("share.fill-slide")}</span>
                    </label>
                </Show>
                <OfflineSwitch store is_offline/>
            </div>
            <label class="copied">
                <span>{store.text("share.snippet")}</span>
                <textarea readonly rows="4" spellcheck="false" node_ref=text prop:value=snippet></textarea>
            </label>
            <p class="row"><button type="button" class="main" on:click=copy>{store.text("share.copy")}</button></p>
            <p class="quiet" prop:textContent=move || store.text(&format!("share.note-{}", place.get().name()))></p>
            <Needs store target=place embedding status/>
            <StatusMessage status/>
            {preview}
        </div>
    }
}

fn kept_parameters(store: Store) -> Vec<(String, String)> {
    let search = crate::browser::start_script::search();
    let pairs = search.trim_start_matches('?').split('&').filter_map(|pair| pair.split_once('='));
    let embed_code = pairs.filter(|(name, _)| KEPT_PARAMETERS.contains(name));
    // An embedded sandbox would otherwise begin as an empty cluster.
    let purchase =
        (store.page() == Page::Sandbox && !store.settings.read_value().is_paper).then_some(("purchase", "1"));
    embed_code.chain(purchase).map(|(name, value)| (name.to_string(), value.to_string())).collect()
}

#[component]
pub fn Choice<N: Into<String> + Clone + 'static>(
    name: String,
    options: Vec<(N, String)>,
    /// Called with the index of the chosen option.
    choose: impl Fn(usize) + 'static,
) -> impl IntoView {
    let options = options.into_iter().map(|(value, text)| {
        let value: String = value.into();
        view! { <option value=value>{text}</option> }
    });
    view! {
        <label class="choice">
            <span>{name}</span>
            <select on:change:target=move |event| choose(event.target().selected_index().max(0) as usize)>
                {options.collect_view()}
            </select>
        </label>
    }
}
