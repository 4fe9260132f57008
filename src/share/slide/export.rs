//! The ways out of "Make a slide": code for a deck, a PowerPoint file, and the lecturers' page.

use std::io::Write;

use base64::prelude::*;
use flate2::Compression;
use flate2::write::ZlibEncoder;
use leptos::html;
use leptos::prelude::*;

use super::Draft;
use crate::browser::page_config::attribute;
use crate::browser::site::{self, Embedding};
use crate::share::embed::Choice;
use crate::share::needs::{Needs, OfflineSwitch, fallback_text};
use crate::share::status::{Status, StatusMessage, copy_text, set_status};
use crate::slides::export;
use crate::store::Store;
use model::words::Words;
use player::host::embed_code::{EmbedCode, EmbedTarget, with_parameters};
use player::host::url_params::Theme;

const SANDBOX: Option<&str> = Some("sandbox/");

const THEMES: [Theme; 2] = [Theme::Light, Theme::Dark];

#[component]
pub fn Export(store: Store, draft: RwSignal<Draft>, is_typing: RwSignal<bool>) -> impl IntoView {
    let has_link = site::link(None).is_some();
    let is_offered = |it: &EmbedTarget| *it != EmbedTarget::Office && (has_link || it.is_document());
    let (decks, others): (Vec<_>, _) =
        EmbedTarget::ALL.into_iter().filter(is_offered).partition(|it| it.is_deck());
    let targets = [decks, others].concat();
    let (target, theme) = (RwSignal::new(targets[0]), RwSignal::new(THEMES[0]));
    let (is_plain, status) = (RwSignal::new(false), RwSignal::new(None));
    let is_offline = RwSignal::new(false);
    let embedding = Memo::new(move |_| {
        Embedding::new(SANDBOX, target.get(), target.get().is_deck() && !is_plain.get(), is_offline.get())
    });
    let name = move || draft.read().name(&store.words.read_value());
    let slide = Memo::new(move |_| draft.read().slide());
    let poster = Memo::new(move |_| {
        // A poster takes too long to draw for every key, and the code works without one.
        if is_typing.get() {
            return None;
        }
        slide.track();
        encode_poster(&draft.read_untracked(), theme.get(), &store.words.read_value())
    });
    let embed = move |page| EmbedCode {
        poster: poster.get(),
        theme: Some(theme.get().name()),
        ..EmbedCode::of_slide(page, name(), &slide.read())
    };
    let code = move || {
        let embedding = embedding.get();
        let (needs, embed) = (fallback_text(store, &embedding), embed(embedding.page));
        match is_plain.get() {
            true => embed.slide(target.get()),
            false => embed.counted_slide(target.get(), &embedding.script, slide.read().presses.count, &needs),
        }
    };
    let lecture = move || {
        let [slide, title] = [slide.read().to_string(), name()].map(|it| js_sys::encode_uri_component(&it));
        let poster = poster.get().unwrap_or_default();
        with_parameters(
            &site::own_url(Some("lecturers/")),
            &format!("slide={slide}&title={title}#poster={poster}"),
        )
    };
    // A saved lecture does not contain the lecturers' page.
    let is_saved_lecture = attribute("data-start").is_some();
    let places =
        targets.iter().map(|it| (it.name(), store.text(&format!("share.place-{}", it.name())))).collect();
    let themes = THEMES.map(|it| (it.name(), store.text(&format!("view.{}", it.name())))).to_vec();
    let text = NodeRef::<html::Textarea>::new();
    let copy = move |_| {
        // A tap on a button may leave the focus in the field.
        is_typing.set(false);
        text.get().inspect(|text| text.select());
        copy_text(store, status, code());
    };
    view! {
        <div class="row">
            <Choice name=store.text("share.place") options=places choose=move |nth| target.set(targets[nth])/>
            <Choice name=store.text("view.theme") options=themes choose=move |nth| theme.set(THEMES[nth])/>
            <label class="switch">
                <input type="checkbox" on:change:target=move |event| is_plain.set(event.target().checked())/>
                <span>{store.text("make-slide.plain")}</span>
            </label>
            <OfflineSwitch store is_offline/>
        </div>
        <div class="row">
            <button type="button" class="main" on:click=copy>{store.text("make-slide.copy")}</button>
            <PowerPoint store draft theme status/>
            <a href=move || embed(site::own_url(SANDBOX)).url(EmbedTarget::Address) target="_blank">{store.text("make-slide.try")}</a>
            <a href=lecture target="_blank" hidden=is_saved_lecture>{store.text("make-slide.add")}</a>
        </div>
        <Needs store target embedding status/>
        <label class="copied">
            <span class="unseen">{store.text("share.snippet")}</span>
            <textarea readonly rows="1" spellcheck="false" node_ref=text prop:value=code></textarea>
        </label>
        <Show when=move || target.get() == EmbedTarget::Marp><p class="quiet">{store.text("make-slide.marp")}</p></Show>
        <StatusMessage status/>
    }
}

/// The slide's first picture, in the form that `launch.js` reads from a URL before the simulation has loaded.
fn encode_poster(draft: &Draft, theme: Theme, words: &Words) -> Option<String> {
    let (frames, presses) = (draft.frames(), draft.slide().presses);
    let first = export::draw(&frames[..1], &presses, draft.panels, Some(theme.name()), words).ok()?.pop()?;
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(first.svg.as_bytes()).ok()?;
    Some(BASE64_URL_SAFE_NO_PAD.encode(encoder.finish().ok()?))
}

#[component]
fn PowerPoint(store: Store, draft: RwSignal<Draft>, theme: RwSignal<Theme>, status: Status) -> impl IntoView {
    // The finished share of the export that is under way.
    let progress = RwSignal::new(None::<f64>);
    let save = move |_| {
        let (draft, words) = (draft.read(), store.words.read_value());
        let (frames, name) = (draft.frames(), draft.name(&words));
        let pictures =
            export::draw(&frames, &draft.slide().presses, draft.panels, Some(theme.get().name()), &words);
        let page = if site::has_public_address() { site::link(SANDBOX) } else { None };
        let link = page
            .map(|page| EmbedCode::of_slide(page, String::new(), &draft.slide()).url(EmbedTarget::Address));
        let pictures = pictures.map(|all| all.into_iter().map(|it| it.with_link(link.clone())).collect());
        let advance =
            move || _ = progress.try_update(|done| *done = done.map(|done| done + 1.0 / frames.len() as f64));
        progress.set(Some(0.0));
        leptos::task::spawn_local(async move {
            let saved = async { export::save_powerpoint(pictures?, &name, advance).await };
            if saved.await.is_err() {
                set_status(store, status, "share.not-saved");
            }
            progress.try_set(None);
        });
    };
    let name = move || store.text("make-slide.powerpoint");
    view! {
        <button type="button" disabled=move || progress.get().is_some() on:click=save>{name()}</button>
        {move || progress.get().map(|done| view! { <progress value=done aria-label=name()></progress> })}
    }
}
