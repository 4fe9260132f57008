//! The two destinations that copy a text: code for a deck or a page, and the link.

use leptos::html;
use leptos::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;

use super::destinations::Parts;
use super::form::Form;
use super::slide_files;
use crate::browser::site::{self, Embedding};
use crate::browser::{files, fresh_seed};
use crate::widgets::Icon;
use crate::widgets::shapes::StaticPicture;
use model::words::plain;
use player::host::embed_code::{EmbedTarget, SIZE, SIZE_BELOW_HEADING};
use player::host::offer::{Choices, Destination, Export, Kind, Offer};
use scene::export::pptx;
use scene::graphics::qr;
use scene::text::labels::args;

const SIZES: [(u32, u32); 4] = [SIZE, SIZE_BELOW_HEADING, (480, 270), (1280, 720)];

pub fn code(form: Form) -> Parts {
    let target = Memo::new(move |_| form.choices.read().target);
    let embedding = Memo::new(move |_| embedding_of(&form.offer.read(), form.choices.get()));
    let needs_files = move || !embedding.read().files.is_empty();
    let fill = move |key: &str| {
        let Embedding { page, files, .. } = embedding.get();
        let host = page.split('/').nth(2).unwrap_or_default();
        form.words.read_value().fill(key, &args([("files", plain(files.join(", "))), ("host", plain(host))]))
    };
    let copy_number = RwSignal::new(fresh_seed());
    let renumber = Callback::new(move |()| copy_number.set(fresh_seed()));
    let code = Signal::derive(move || {
        let (offer, choices) = (form.offer.read().numbered(copy_number.get()), form.choices.get());
        let needs = fill(if needs_files() { "share.needs-files" } else { "share.needs-site" });
        let code = |slide: &Offer| {
            let Embedding { page, script, .. } = embedding_of(slide, choices);
            slide.code(page, choices, &script, &needs)
        };
        match offer.kind {
            Kind::Lecture => Vec::from_iter(offer.parts.iter().map(code)).join("\n\n"),
            _ => code(&offer),
        }
    });
    let note = move || {
        let target = target.get();
        let keys = [
            form.offer.read().is_too_long.then_some("share.code-from-start"),
            needs_files().then_some(if target.folder().is_empty() {
                "share.beside"
            } else {
                "share.in-public"
            }),
            Some(&format!("share.note-{}", target.name())),
            target.is_deck().then(|| operation_key(form)),
            (!target.is_document() && !site::has_public_address()).then_some("share.local-link"),
        ];
        keys.into_iter().flatten().map(fill).collect::<Vec<_>>().join(" ")
    };
    let save_files = move |_| {
        let results = (Some("share.saved"), "share.not-exported");
        form.run(results, |progress| Box::pin(slide_files::save_deck_files(progress)));
    };
    let first_step = view! {
        <Show when=needs_files>
            <button type="button" class="btn outline large" on:click=save_files>
                <Icon name="download"/>"1. "{form.text("share.deck-files")}
            </button>
        </Show>
    };
    let name = move || format!("{}{}", if needs_files() { "2. " } else { "" }, form.text("share.copy-code"));
    Parts {
        details: view! { {program(form)} <p prop:textContent=note></p> {code_options(form, target)} }
            .into_any(),
        buttons: view! { {first_step} {copy_field(form, "share.snippet", code, Signal::derive(name), Some(renumber))} }
            .into_any(),
    }
}

fn embedding_of(offer: &Offer, choices: Choices) -> Embedding {
    Embedding::new(offer.page.as_deref(), choices.target, offer.has_script(choices), choices.is_offline)
}

fn program(form: Form) -> AnyView {
    let is_possible = |target: &EmbedTarget| match form.kind {
        Kind::Lecture => target.is_deck(),
        _ => target.is_document() || site::link(None).is_some(),
    };
    let targets: Vec<_> = EmbedTarget::ALL.into_iter().filter(is_possible).collect();
    let names = targets
        .iter()
        .map(|it| (it.name().into(), form.text(&format!("share.place-{}", it.name()))))
        .collect();
    let choose = Callback::new(move |nth: usize| form.choices.write().target = targets[nth]);
    form.select("share.place", names, form.choices.get().target.name(), choose)
}

/// Only the options that change the chosen program's code.
fn code_options(form: Form, target: Memo<EmbedTarget>) -> AnyView {
    let of_deck = move || match form.kind.has_presses() {
        true => form.tick("share.plain", |choices| &mut choices.is_plain),
        false => form.tick("share.fill-slide", |choices| &mut choices.fills_slide),
    };
    let size = move || {
        let named = |(width, height)| (format!("{width}×{height}"), format!("{width} × {height}"));
        let choose = Callback::new(move |nth: usize| form.choices.write().size = SIZES[nth]);
        form.select(
            "share.size",
            SIZES.map(named).into(),
            &named(form.choices.get_untracked().size).0,
            choose,
        )
    };
    let others = view! {
        <Show when=move || target.get().is_deck()>{of_deck()}</Show>
        <Show when=move || target.get().is_document() && !form.offer.read().fills_slide(form.choices.get())>{size()}</Show>
        <Show when=move || target.get().is_document() && site::is_local_copy()>
            {form.tick("share.offline", |choices| &mut choices.is_offline)}
        </Show>
    };
    form.options(others.into_any())
}

pub fn link(form: Form) -> Parts {
    if form.kind == Kind::Run && form.link().is_none() {
        let why = if form.offer.read().is_too_long { "share.too-much" } else { "share.on-disk" };
        return Parts {
            details: view! { <p>{form.text(why)}</p> }.into_any(),
            buttons: form.main_button("download", "share.save-run", Export::Run.into()),
        };
    }
    let link = Signal::<String>::from(Memo::new(move |_| form.link_to_copy()));
    let about = (form.kind == Kind::Lecture).then(|| view! { <p>{form.text("share.gets.lecture-link")}</p> });
    let code = move || {
        let code = qr::code(&form.link().map(|_| link.get())?)?;
        let size = (code.size, code.size);
        Some(view! {
            <div class="qr" role="img" aria-label=form.text("share.code") style=("--modules", code.size.to_string())>
                <StaticPicture size shapes=code.shapes()/>
            </div>
        })
    };
    let warning = (!site::has_public_address())
        .then(|| view! { <p class="local-link">{form.text("share.local-link")}</p> });
    Parts {
        details: view! { {about} {warning} {move || length_note(form, link.read().len())} {code} }.into_any(),
        buttons: copy_field(
            form,
            if form.kind == Kind::Run { "share.link" } else { "share.to.link" },
            link,
            form.text("share.copy-link").into(),
            None,
        ),
    }
}

/// Says where a link does not fit, and leads to the file, which has no limit.
fn length_note(form: Form, length: usize) -> Option<AnyView> {
    if length <= qr::BYTES_MAX {
        return None;
    }
    let key = if length > pptx::LINK_MAX { "share.too-long-for-office" } else { "share.too-long-for-qr" };
    let to_file = move |_| form.choices.write().destination = Some(Destination::File);
    let note = view! {
        <p class="too-long">{form.text(key)}</p>
        <button type="button" class="btn" on:click=to_file>{form.text("share.file-instead")}</button>
    };
    Some(note.into_any())
}

/// A text and the main button that copies it. If the browser forbids that, the text is selected instead.
/// `renew` changes a text that must not be handed out twice.
fn copy_field(
    form: Form,
    key: &str,
    text: Signal<String>,
    name: Signal<String>,
    renew: Option<Callback<()>>,
) -> AnyView {
    let field = NodeRef::<html::Textarea>::new();
    let is_handed_out = StoredValue::new(false);
    let hand_out = move || {
        if is_handed_out.get_value()
            && let Some(renew) = renew
        {
            renew.run(());
        }
        is_handed_out.set_value(true);
        text.get()
    };
    // The browser copies the selection after this event.
    let copy_by_hand = move |field: HtmlTextAreaElement| {
        let text = hand_out();
        if text != field.value() {
            field.set_value(&text);
            field.select();
        }
    };
    let copy = move |_| {
        let text = hand_out();
        let field = field.get();
        spawn_local(async move {
            if files::copy_text(text).await.is_ok() {
                return form.report("share.copied");
            }
            field.inspect(|field| drop(field.focus())).inspect(|field| field.select());
            form.report("share.by-hand");
        });
    };
    view! {
        <textarea
            class="field"
            readonly
            rows="1"
            spellcheck="false"
            aria-label=form.text(key)
            node_ref=field
            prop:value=text
            on:copy:target=move |event| copy_by_hand(event.target())
            on:focus:target=|event| event.target().select()
        ></textarea>
        <button type="button" class="btn main large" on:click=copy><Icon name="copy"/><span prop:textContent=name></span></button>
    }
    .into_any()
}

/// The text that says how the presenter operates the pasted slides.
fn operation_key(form: Form) -> &'static str {
    if form.kind.has_presses() { "share.by-clicker" } else { "share.by-buttons" }
}
