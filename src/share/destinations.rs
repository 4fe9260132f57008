//! The right side of the share dialog: the destinations, the details of the chosen one, and its main button.

use leptos::prelude::*;

use super::form::Form;
use super::{copying, gif};
use crate::browser::site;
use crate::widgets::Icon;
use crate::widgets::focus::keep_focus;
use model::words::plain;
use player::host::offer::{Destination, Export, Kind};
use scene::graphics::qr;
use scene::text::labels::args;

/// What a destination shows. The details may scroll, and the buttons stay in sight.
pub struct Parts {
    pub details: AnyView,
    pub buttons: AnyView,
}

#[component]
pub fn Destinations(
    form: Form,
    /// The kinds of file that the exporter can save.
    files: Vec<Export>,
) -> impl IntoView {
    let chosen = Memo::new(move |_| form.destination());
    let has_pictures = form.kind.has_presses() || files.contains(&Export::Png);
    let offered =
        form.kind.destinations().iter().copied().filter(|it| has_pictures || *it != Destination::PowerPoint);
    let choices = offered.map(|destination| choice(form, destination, &files)).collect_view();
    let parts = move || {
        let chosen = chosen.get();
        let Parts { details, buttons } = untrack(|| match chosen {
            Destination::Present => present(form),
            Destination::PowerPoint => powerpoint(form),
            Destination::Gif => gif::parts(form),
            Destination::Code => copying::code(form),
            Destination::Link => copying::link(form),
            Destination::Print => print(form),
            Destination::File => file(form, files.clone()),
        });
        view! { <div class="particulars">{details}</div> <div class="go">{buttons}</div> }
    };
    let is_exporting = Memo::new(move |_| form.progress.read().is_some());
    view! {
        <div class="picks" role="group" aria-label=form.text("share.where")>{choices}</div>
        {parts}
        <div class="outcome-of-press">
            <Show when=move || is_exporting.get()><Exporting form/></Show>
            <p aria-live="polite" prop:textContent=form.status></p>
        </div>
    }
}

#[component]
fn Exporting(form: Form) -> impl IntoView {
    // "Cancel" may have the focus when it disappears.
    on_cleanup(|| keep_focus(&["dialog.share[open] .go .main"]));
    view! {
        <div class="exporting">
            <progress value=move || form.progress.get() aria-label=form.text("share.exporting")></progress>
            <button type="button" class="btn" on:click=move |_| form.cancel()>{form.text("share.cancel")}</button>
        </div>
    }
}

fn choice(form: Form, destination: Destination, files: &[Export]) -> AnyView {
    let about = match destination {
        Destination::PowerPoint if !form.kind.has_presses() => "picture",
        Destination::File if files.contains(&Export::Html) => "offline",
        Destination::File if !files.contains(&Export::Run) => "picture",
        Destination::Link if !site::has_public_address() => "local",
        other => other.into_str(),
    };
    let about = move || {
        let lacks_code = about == "link" && form.link_to_copy().len() > qr::BYTES_MAX;
        form.text(&format!("share.about.{}", if lacks_code { "long-link" } else { about }))
    };
    view! {
        <button
            type="button"
            aria-pressed=move || (form.destination() == destination).to_string()
            on:click=move |_| form.choices.write().destination = Some(destination)
        >
            <b>{form.text(&format!("share.to.{}", destination.into_str()))}</b>
            <small prop:textContent=about></small>
        </button>
    }
    .into_any()
}

fn present(form: Form) -> Parts {
    let url = move || {
        let offer = form.offer.read();
        offer.link_in_theme(&site::own_url(offer.page.as_deref()), form.theme())
    };
    Parts {
        details: view! { <p>{form.text("share.gets.present")}</p> <p>{form.text("share.gets.in-room")}</p> {form.options(().into_any())} }.into_any(),
        buttons: view! { <a id="play-lecture" class="btn main large" href=url><Icon name="play"/>{form.text("share.start")}</a> }.into_any(),
    }
}

fn powerpoint(form: Form) -> Parts {
    if !form.kind.has_presses() {
        return Parts {
            details: view! { <p>{form.text("share.gets.no-buttons")} " " {picture_note(form)}</p> }
                .into_any(),
            buttons: form.main_button("copy", "share.copy-picture", Export::CopiedPicture.into()),
        };
    }
    let key = match form.kind {
        Kind::Question => "share.gets.question",
        Kind::Lecture => "share.gets.lecture",
        _ => "share.gets.slides",
    };
    let gets = form.words.read_value().fill(key, &args([("count", plain(form.offer.read().presses + 1))]));
    // The pictures of a question are always light.
    let options = (form.kind != Kind::Question).then(|| form.options(().into_any()));
    Parts {
        details: view! { <p>{gets}</p> {options} }.into_any(),
        buttons: form.main_button("download", "share.powerpoint", Export::Pptx.into()),
    }
}

fn picture_note(form: Form) -> String {
    let has_link = form.link().is_some() && form.kind != Kind::Exercise;
    form.text(if has_link { "share.gets.linked-picture" } else { "share.gets.picture" })
}

fn print(form: Form) -> Parts {
    // The styles for paper read this checkbox.
    let answers = view! { <div id="with-answers">{form.tick("share.answers", |choices| &mut choices.with_answers)}</div> };
    let is_handout = move || form.choices.read().is_handout;
    let gets = move || form.text(if is_handout() { "share.gets.handout" } else { "share.gets.print" });
    let export = Signal::derive(move || if is_handout() { Export::Handout } else { Export::Print });
    let handout = form.tick("share.handout", |choices| &mut choices.is_handout);
    Parts {
        details: view! { <p prop:textContent=gets></p> {handout} {form.options(answers.into_any())} }
            .into_any(),
        buttons: form.main_button("print", "share.print", export),
    }
}

fn file(form: Form, files: Vec<Export>) -> Parts {
    let chosen = RwSignal::new(files[0]);
    if files == [Export::Html] {
        return Parts {
            details: view! { <p>{form.text("share.gets.html")}</p> {form.options(().into_any())} }.into_any(),
            buttons: form.main_button("download", "share.save-html", chosen.into()),
        };
    }
    let named = |it: &Export| (it.into_str().into(), form.text(&format!("share.file.{}", it.into_str())));
    let (names, has_picture) = (files.iter().map(named).collect(), files.contains(&Export::Png));
    let note = move || match chosen.get() {
        Export::Png | Export::Svg => picture_note(form),
        other => form.text(&format!("share.gets.{}", other.into_str())),
    };
    let choose = Callback::new(move |nth: usize| {
        chosen.set(files[nth]);
        form.status.set(String::new());
    });
    let details = view! {
        {form.select("share.save-as", names, "", choose)}
        <p prop:textContent=note></p>
        {has_picture.then(|| view! {
            <button type="button" class="btn" on:click=move |_| form.export(Export::CopiedPicture)>{form.text("share.copy-picture")}</button>
        })}
    };
    Parts {
        details: details.into_any(),
        buttons: form.main_button("download", "share.download", chosen.into()),
    }
}
