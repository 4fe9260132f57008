//! The tab "Make a slide" of the share dialog. The lecturer chooses the first and the last step and the
//! panels, and gets the code of a slide for the clicker. `simulation::slide` lists the steps.

use std::sync::Arc;

use leptos::html;
use leptos::prelude::*;

use super::embed::Choice;
use super::public_url_of;
use super::status::{StatusMessage, copy_text};
use crate::browser::page_config::attribute;
use crate::player::step_slide::stride_of_new_slide;
use crate::store::types::SharedRun;
use crate::store::{Store, UiAction};
use model::host::embed_code::{EmbedCode, EmbedTarget, with_parameters};
use model::host::panels::Panels;
use model::host::presses::Presses;
use model::host::url_params::DeckSlide;
use model::wire::{SlideStep, SlideSteps};
use model::words::{Words, plain};
use scene::raft_view;
use scene::text::explanation::rule_line;
use scene::text::headline::headline;
use scene::text::labels::args;

#[component]
pub fn SlideTab(store: Store, shared: SharedRun) -> impl IntoView {
    store.slide_steps.set(None);
    store.dispatch(UiAction::ListSlideSteps(shared.file));
    let refusal = move |key| view! { <p>{store.text(key)}</p> }.into_any();
    let content = move || {
        store.slide_steps.get().map(|listed| match &listed.steps[..] {
            [] => refusal("make-slide.no-steps"),
            steps if steps.iter().all(|step| step.share.is_none()) => refusal("share.too-much"),
            _ => view! { <Editor store listed/> }.into_any(),
        })
    };
    view! { <div class="slide-tab">{content}</div> }
}

/// The steps of the slide, both ends included, and the one in the preview.
#[derive(Clone, Copy, PartialEq)]
struct Range {
    first: usize,
    last: usize,
    shown: usize,
}

impl Range {
    /// Moves the first step. If no slide can begin there, it goes on in the direction of the move.
    fn with_first(self, wanted: usize, steps: &[SlideStep]) -> Range {
        let can_begin = |nth: &usize| steps[*nth].share.is_some();
        let (earlier, later) = ((0..=wanted).rfind(can_begin), (wanted..steps.len()).find(can_begin));
        let first = if wanted > self.first { later.or(earlier) } else { earlier.or(later) }.unwrap_or(wanted);
        Range { first, last: self.last.max(first), shown: first }
    }

    fn with_last(self, last: usize, steps: &[SlideStep]) -> Range {
        let range = if last < self.first { self.with_first(last, steps) } else { self };
        Range { last: last.max(range.first), shown: last, ..range }
    }
}

#[component]
fn Editor(store: Store, listed: Arc<SlideSteps>) -> impl IntoView {
    let SlideSteps { first, last, .. } = *listed;
    let range = RwSignal::new(Range { first, last, shown: first }.with_first(first, &listed.steps));
    let listed = StoredValue::new(listed);
    let panels = RwSignal::new(store.settings.with_value(|settings| settings.panels));
    let preview = move || {
        let (listed, words) = (listed.read_value(), store.words.read_value());
        raft_view::still(&listed.steps[range.get().shown].frame, None, panels.get(), &words)
    };
    view! {
        <StepList store listed range/>
        <div>
            <div class="slide-preview" inner_html=preview></div>
            <PanelChoice store panels/>
            <Export store listed range panels/>
        </div>
    }
}

fn sentence(step: &SlideStep, words: &Words) -> String {
    let state = || headline(&step.frame, words).map(|[sentence, _]| sentence);
    rule_line(&step.frame, words).map(|line| line.decision).or_else(state).unwrap_or_default()
}

/// The sentences of the steps. Two vertical sliders beside them mark the first and the last.
#[component]
fn StepList(store: Store, listed: StoredValue<Arc<SlideSteps>>, range: RwSignal<Range>) -> impl IntoView {
    let sentences: Vec<String> =
        listed.read_value().steps.iter().map(|step| sentence(step, &store.words.read_value())).collect();
    let (count, sentences) = (sentences.len(), StoredValue::new(sentences));
    let sentence = move |nth: usize| sentences.read_value()[nth].clone();
    let item = move |nth: usize| {
        view! {
            <li class:chosen=move || range.with(|range| (range.first..=range.last).contains(&nth))>
                <button
                    type="button"
                    tabindex="-1"
                    aria-pressed=move || (range.get().shown == nth).to_string()
                    on:click=move |_| range.update(|range| range.shown = nth)
                >
                    {sentence(nth)}
                </button>
            </li>
        }
    };
    let list = NodeRef::<html::Div>::new();
    Effect::new(move |was_placed: Option<bool>| {
        let (Some(list), shown) = (list.get(), range.get().shown) else { return false };
        // Keep the shown step in view, with one more on either side.
        let row = list.scroll_height() / count as i32;
        let top = row * (shown as i32 - 1);
        let before = if was_placed == Some(true) { list.scroll_top() } else { top };
        list.set_scroll_top(before.max(top + 3 * row - list.client_height()).min(top));
        true
    });
    let marker = move |[name, label]: [&str; 2],
                       of: fn(Range) -> usize,
                       change: fn(Range, usize, &[SlideStep]) -> Range| {
        let nth = move || of(range.get());
        let choose = move |value: String| {
            value.parse().into_iter().for_each(|nth| {
                range.update(|range| *range = change(*range, nth, &listed.read_value().steps))
            });
        };
        view! {
            <div class="marker" style=("--nth", move || nth().to_string())>
                <input
                    type="range"
                    min="0"
                    max=count - 1
                    aria-label=store.text(name)
                    aria-valuetext=move || sentence(nth())
                    prop:value=move || nth().to_string()
                    on:input:target=move |event| choose(event.target().value())
                />
                <span aria-hidden="true">{store.text(label)}</span>
            </div>
        }
    };
    view! {
        <div class="slide-steps" node_ref=list>
            <ol>{(0..count).map(item).collect_view()}</ol>
            {marker(["make-slide.first-step", "make-slide.first"], |range| range.first, Range::with_first)}
            {marker(["make-slide.last-step", "make-slide.last"], |range| range.last, Range::with_last)}
        </div>
    }
}

#[component]
fn PanelChoice(store: Store, panels: RwSignal<Panels>) -> impl IntoView {
    let switch = move |key: &str, of: fn(&mut Panels) -> &mut bool| {
        let is_on = move || *of(&mut panels.get());
        let is_alone = move || {
            let mut others = panels.get();
            *of(&mut others) = false;
            !others.ring && !others.has_rows()
        };
        view! {
            <label class="switch">
                <input
                    type="checkbox"
                    prop:checked=is_on
                    disabled=is_alone
                    on:change:target=move |event| panels.update(|panels| *of(panels) = event.target().checked())
                />
                <span>{store.text(key)}</span>
            </label>
        }
    };
    view! {
        <div class="row panel-choice" role="group" aria-label=store.text("make-slide.panels")>
            {switch("make-slide.ring", |panels| &mut panels.ring)}
            {switch("make-slide.logs", |panels| &mut panels.logs)}
            {switch("make-slide.caches", |panels| &mut panels.caches)}
        </div>
    }
}

/// The code for each program, and the links that play the slide or download its pictures.
#[component]
fn Export(
    store: Store,
    listed: StoredValue<Arc<SlideSteps>>,
    range: RwSignal<Range>,
    panels: RwSignal<Panels>,
) -> impl IntoView {
    let presses = move || {
        let Range { first, last, .. } = range.get();
        Presses { count: (last - first + 1) as u16, stride: stride_of_new_slide(store), topic: None }
    };
    // Without a public address, a document can still load the single file from its own folder.
    let beside = format!("playground.html?page={}/sandbox/", attribute("lang").unwrap_or_default());
    let public = public_url_of("sandbox/");
    let is_offered =
        |target: &EmbedTarget| *target != EmbedTarget::Office && (public.is_some() || target.is_document());
    let targets: Vec<EmbedTarget> = [EmbedTarget::Reveal]
        .into_iter()
        .chain(EmbedTarget::ALL.into_iter().filter(|it| *it != EmbedTarget::Reveal))
        .filter(is_offered)
        .collect();
    let page = StoredValue::new(public.unwrap_or(beside));
    let share = move || listed.read_value().steps[range.get().first].share.clone().unwrap_or_default();
    let code = move || {
        EmbedCode::of_slide(page.get_value(), store.text("raft.name"), &presses(), panels.get(), share())
    };
    let lecture = move || {
        let slide = DeckSlide::Run { presses: presses(), panels: panels.get(), share: share() };
        let title = sentence(&listed.read_value().steps[range.get().last], &store.words.read_value());
        let [root, lang] = ["data-root", "lang"].map(|name| attribute(name).unwrap_or_default());
        format!(
            "{root}{lang}/lecturers/?slide={slide}&title={}#own-slides",
            js_sys::encode_uri_component(&title)
        )
    };
    let (target, status) = (RwSignal::new(EmbedTarget::Reveal), RwSignal::new(None));
    let names =
        targets.iter().map(|it| (it.name(), store.text(&format!("share.place-{}", it.name())))).collect();
    let text = NodeRef::<html::Textarea>::new();
    let copy = move |_| {
        text.get().inspect(|text| text.select());
        copy_text(store, status, code().slide(target.get()));
    };
    let url = move || code().url(EmbedTarget::Address);
    // One picture shows the state before the first step.
    let pictures = move || store.fill("make-slide.pictures", &args([("count", plain(presses().count + 1))]));
    view! {
        <div class="row">
            <Choice name=store.text("share.place") options=names choose=move |nth| target.set(targets[nth])/>
            <button type="button" class="main" on:click=copy>{store.text("make-slide.copy")}</button>
            <a href=url target="_blank">{store.text("make-slide.try")}</a>
            <a href=move || with_parameters(&url(), "pictures=1") target="_blank">{pictures}</a>
            <a href=lecture target="_blank">{store.text("make-slide.add")}</a>
        </div>
        <label class="copied">
            <span class="unseen">{store.text("share.snippet")}</span>
            <textarea readonly rows="1" spellcheck="false" node_ref=text prop:value=move || code().slide(target.get())></textarea>
        </label>
        <StatusMessage status/>
    }
}
