//! The state of the dialog's right side, and the controls that its destinations have in common. It needs no `Store`,
//! because the pages without a stage show it too.

use std::pin::Pin;
use std::sync::Arc;

use leptos::prelude::*;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;

use super::progress::Progress;
use super::slide_frames::DAMAGED;
use crate::browser::site;
use crate::widgets::Icon;
use crate::widgets::focus::scroll_into_view;
use model::words::Words;
use player::host::offer::{Choices, Destination, Export, Kind, Offer};

/// An export that is under way.
pub type Work = Pin<Box<dyn Future<Output = Result<(), JsValue>>>>;

type Exporter = Box<dyn Fn(Form, Export, Progress) -> Work>;

#[derive(Clone, Copy)]
pub struct Form {
    pub words: StoredValue<Arc<Words>>,
    pub kind: Kind,
    pub offer: Signal<Offer>,
    pub choices: RwSignal<Choices>,
    /// The result of the last press.
    pub status: RwSignal<String>,
    /// The finished share of the export that is under way.
    pub progress: RwSignal<Option<f64>>,
    /// The exports that have ended or were cancelled. One that has begun at a lower count is no longer wanted.
    ended_exports: StoredValue<u32>,
    exporter: StoredValue<Exporter, LocalStorage>,
}

impl Form {
    pub fn new(
        words: StoredValue<Arc<Words>>,
        offer: Signal<Offer>,
        choices: RwSignal<Choices>,
        exporter: impl Fn(Form, Export, Progress) -> Work + 'static,
    ) -> Form {
        let status = RwSignal::new(String::new());
        // "Copied." must not stand beside a text that has changed since.
        Effect::watch(
            move || (offer.track(), choices.track()),
            move |_, _, _| status.set(String::new()),
            false,
        );
        let (kind, exporter) =
            (offer.read_untracked().kind, StoredValue::new_local(Box::new(exporter) as Exporter));
        Form {
            words,
            kind,
            offer,
            choices,
            status,
            progress: RwSignal::new(None),
            ended_exports: StoredValue::new(0),
            exporter,
        }
    }

    pub fn text(self, key: &str) -> String {
        self.words.read_value().text(key).to_string()
    }

    pub fn destination(self) -> Destination {
        self.choices.read().destination.unwrap_or(self.kind.first_destination())
    }

    pub fn theme(self) -> &'static str {
        self.offer.read().theme(self.choices.get()).name()
    }

    /// The link for other people. `None` if the run is too long, or if the site is a file on this computer.
    pub fn link(self) -> Option<String> {
        let offer = self.offer.read();
        site::link(offer.page.as_deref()).filter(|_| !offer.is_too_long).map(|page| offer.link(&page))
    }

    /// The link that the destination "Link" shows, which may work only on this computer.
    pub fn link_to_copy(self) -> String {
        let offer = self.offer.read();
        let page = site::any_link(offer.page.as_deref());
        match &offer.elsewhere {
            Some(lecture) => lecture.link_in_theme(&page, self.theme()),
            None => offer.link(&page),
        }
    }

    /// Shows a result, unless the dialog has closed meanwhile.
    pub fn report(self, key: &str) {
        if !self.status.is_disposed() {
            self.status.set(self.text(key));
        }
    }

    pub fn export(self, export: Export) {
        let results = match export {
            Export::CopiedPicture => (Some("share.copied"), "share.no-clipboard"),
            Export::Print | Export::Handout => (None, "share.not-exported"),
            _ => (Some("share.saved"), "share.not-exported"),
        };
        self.run(results, |progress| (self.exporter.read_value())(self, export, progress));
    }

    /// Runs one export at a time. `done` and `failed` are the keys of its two results.
    pub fn run(
        self,
        (done, failed): (Option<&'static str>, &'static str),
        begin: impl FnOnce(Progress) -> Work,
    ) {
        if self.progress.get_untracked().is_some() {
            return;
        }
        self.status.set(String::new());
        self.progress.set(Some(0.0));
        let (done, failed) = (done.map(|key| self.text(key)).unwrap_or_default(), self.text(failed));

        // Closing the dialog disposes of the form.
        let ended_before = self.ended_exports.get_value();
        let is_wanted = move || self.ended_exports.try_get_value() == Some(ended_before);
        let work = begin(Progress::new(move |done| {
            if is_wanted() {
                self.progress.set(Some(done));
            }
            is_wanted()
        }));
        spawn_local(async move {
            let result = match work.await.map_err(JsValue::dyn_into::<js_sys::Error>) {
                Ok(()) => done,
                Err(Ok(error)) if error.name() == DAMAGED => error.message().into(),
                Err(Ok(error)) => format!("{failed} ({})", String::from(error.message())),
                Err(Err(_)) => failed,
            };
            if is_wanted() {
                // The exporter may have left a warning.
                self.end_export(format!("{result} {}", self.status.get_untracked()).trim().to_string());
            }
        });
    }

    /// The form is free at once, and the export ends at its next step.
    pub fn cancel(self) {
        if self.progress.try_get_untracked().flatten().is_some() {
            self.end_export(self.text("share.cancelled"));
        }
    }

    fn end_export(self, status: String) {
        *self.ended_exports.write_value() += 1;
        self.progress.set(None);
        self.status.set(status);
    }

    /// The black button at the bottom.
    pub fn main_button(self, icon: &'static str, key: &str, export: Signal<Export>) -> AnyView {
        self.main_button_for(icon, key, move || self.export(export.get()))
    }

    /// It never turns into "Cancel", or a late press would start the export again.
    pub fn main_button_for(
        self,
        icon: &'static str,
        key: &str,
        press: impl Fn() + Send + 'static,
    ) -> AnyView {
        let is_busy = move || self.progress.read().is_some().then_some("true");
        view! {
            <button type="button" class="btn main large" aria-disabled=is_busy on:click=move |_| press()>
                <Icon name=icon/>{self.text(key)}
            </button>
        }
        .into_any()
    }

    pub fn tick(self, key: &str, of: fn(&mut Choices) -> &mut bool) -> AnyView {
        view! {
            <label class="tick">
                <input
                    type="checkbox"
                    prop:checked=move || *of(&mut self.choices.get())
                    on:change:target=move |event| *of(&mut self.choices.write()) = event.target().checked()
                />
                {self.text(key)}
            </label>
        }
        .into_any()
    }

    /// Each option has a value and a text. `choose` gets the position of the chosen one.
    pub fn select(
        self,
        key: &str,
        options: Vec<(String, String)>,
        chosen: &str,
        choose: Callback<usize>,
    ) -> AnyView {
        let options = options.into_iter().map(|(value, text)| {
            let is_chosen = value == chosen;
            view! { <option value=value selected=is_chosen>{text}</option> }
        });
        view! {
            <label class="labelled">
                <span>{self.text(key)}</span>
                <select on:change:target=move |event| choose.run(event.target().selected_index().max(0) as usize)>
                    {options.collect_view()}
                </select>
            </label>
        }
        .into_any()
    }

    /// The folded options: the theme, and any others.
    pub fn options(self, others: AnyView) -> AnyView {
        let themes = self.kind.themes();
        let names =
            themes.iter().map(|it| (it.name().into(), self.text(&format!("view.{}", it.name())))).collect();
        let choose = Callback::new(move |nth: usize| self.choices.write().theme = Some(themes[nth]));
        // The dialog's buttons would cover the options.
        let fold = NodeRef::<leptos::html::Details>::new();
        let reveal = move |_| {
            if let Some(fold) = fold.get() {
                scroll_into_view(&fold);
            }
        };
        view! {
            <details class="fold" node_ref=fold on:toggle=reveal>
                <summary>{self.text("share.options")}</summary>
                {self.select("view.theme", names, untrack(|| self.theme()), choose)}
                {others}
            </details>
        }
        .into_any()
    }
}
