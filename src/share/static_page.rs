//! Puts the destinations into the share dialog of a page without a stage. `www/share.js` has opened the dialog, and the
//! page's own script fills its left side.

use std::any::Any;
use std::cell::{Cell, RefCell};
use std::sync::Arc;

use js_sys::Promise;
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::HtmlElement;

use super::destinations::Destinations;
use super::form::{Form, Work};
use super::picture;
use super::progress::Progress;
use model::words::Words;
use player::host::offer::{Choices, Destination, Export, Kind, Offer};

#[wasm_bindgen]
extern "C" {
    /// `Subject` in `www/share.js`, which describes the members.
    #[derive(Clone)]
    pub type Subject;

    #[wasm_bindgen(method, getter)]
    fn offer(this: &Subject) -> JsValue;

    #[wasm_bindgen(method)]
    fn parts(this: &Subject) -> JsValue;

    #[wasm_bindgen(method, getter)]
    fn picture(this: &Subject) -> JsValue;

    #[wasm_bindgen(method, getter)]
    fn destination(this: &Subject) -> Option<String>;

    #[wasm_bindgen(method, getter)]
    fn starts(this: &Subject) -> Option<String>;

    #[wasm_bindgen(method, js_name = onTheme)]
    fn on_theme(this: &Subject, theme: &str);

    #[wasm_bindgen(method)]
    fn save(this: &Subject, export: &str, theme: &str, on_progress: JsValue) -> Promise;
}

thread_local! {
    /// The choices last while the page is open. A lecture has other destinations than a card, so it has its own.
    static CARD_CHOICES: Cell<Choices> = Cell::default();
    static LECTURE_CHOICES: Cell<Choices> = Cell::default();
    /// Dropping this removes the destinations of the previous subject.
    static MOUNTED: RefCell<Option<Box<dyn Any>>> = RefCell::default();
}

/// Returns a JavaScript function that takes a new offer for the same subject. An export that is under way goes on.
pub fn show(words: Words, parent: HtmlElement, subject: Subject) -> Result<JsValue, JsValue> {
    let offer: Offer = serde_wasm_bindgen::from_value(subject.offer())?;
    let kept = if offer.kind == Kind::Lecture { &LECTURE_CHOICES } else { &CARD_CHOICES };
    let files = if offer.kind.has_presses() { vec![Export::Html] } else { vec![Export::Png, Export::Svg] };
    if let Some(name) = subject.destination() {
        let destination = offer.kind.destinations().iter().copied().find(|it| it.into_str() == name);
        kept.set(Choices { destination, ..kept.get() });
    }
    let dialog: HtmlElement = parent.closest("dialog")?.ok_or("there is no dialog")?.unchecked_into();
    let starts = [Export::Print, Export::Html]
        .into_iter()
        .find(|it| subject.starts().as_deref() == Some(it.into_str()));
    let offer = ArcRwSignal::new(offer);
    let changing = offer.clone();
    let change =
        move |new: JsValue| changing.set(serde_wasm_bindgen::from_value(new).expect("it is an offer"));

    MOUNTED.take();
    let mounted = leptos::mount::mount_to(parent, move || {
        let (choices, exported) = (RwSignal::new(kept.get()), subject.clone());
        let exporter = move |form, what, progress| export(form, what, &exported, progress);
        let offer = with_parts(offer, choices, subject.clone());
        let form = Form::new(StoredValue::new(Arc::new(words)), offer.into(), choices, exporter);
        let theme = Memo::new(move |_| form.theme());
        Effect::new(move |_| kept.set(choices.get()));
        Effect::new(move |_| subject.on_theme(theme.get()));
        // This dialog keeps its contents while it is closed.
        dialog.set_onclose(Some(
            Closure::<dyn Fn()>::new(move || form.cancel()).into_js_value().unchecked_ref(),
        ));
        if let Some(export) = starts {
            Effect::new(move |_| untrack(|| form.export(export)));
        }
        view! { <Destinations form files/> }
    });
    MOUNTED.set(Some(Box::new(mounted)));
    Ok(Closure::<dyn Fn(JsValue)>::new(change).into_js_value())
}

/// Only the code of a lecture needs its parts, and they take too long to make for each key in the title.
fn with_parts(offer: ArcRwSignal<Offer>, choices: RwSignal<Choices>, subject: Subject) -> Memo<Offer> {
    let subject = StoredValue::new_local(subject);
    Memo::new(move |_| {
        let mut offer = offer.get();
        if offer.kind == Kind::Lecture && choices.read().destination == Some(Destination::Code) {
            offer.parts =
                serde_wasm_bindgen::from_value(subject.read_value().parts()).expect("they are offers");
        }
        offer
    })
}

fn export(form: Form, export: Export, subject: &Subject, progress: Progress) -> Work {
    match form.kind {
        Kind::Exercise => {
            picture::export(export, serde_wasm_bindgen::from_value(subject.picture()).ok(), "logs", progress)
        }
        Kind::Page => {
            let title = form.offer.get().title;
            picture::export(
                export,
                picture::captioned(form, picture::PREVIEW, vec![title.clone()]),
                &title,
                progress,
            )
        }
        _ => {
            let saved = subject.save(export.into_str(), form.theme(), progress.for_script());
            Box::pin(async { JsFuture::from(saved).await.map(drop) })
        }
    }
}
