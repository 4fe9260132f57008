//! The tab "Make a slide" of the share dialog. The lecturer ticks steps, chooses panels, and may add a title and a
//! closing sentence. `driver::slide` lists the steps.

mod export;

use leptos::html;
use leptos::prelude::*;

use crate::store::Store;
use crate::store::types::SharedRun;
use export::Export;
use model::frame::Stride;
use model::wire::{FromWorker, ToWorker};
use scene::panels::slide_draft::{Draft, Shown};
use scene::slide::panels::Panels;

#[component]
pub fn SlideTab(
    store: Store,
    shared: SharedRun,
    /// The dialog owns the draft, which therefore outlasts a visit to another tab.
    draft: StoredValue<Option<ArcRwSignal<Draft>>>,
) -> impl IntoView {
    if draft.read_value().is_none() {
        store.slide_steps.set(None);
        // A counterexample is listed whole, however far it has played.
        match store.counterexample.get_untracked() {
            Some(found) => store.ask(ToWorker::ShareCounterexample(found), move |reply| {
                list_steps(store, SharedRun::from(reply).file)
            }),
            None => list_steps(store, shared.file),
        }
    }
    let refusal = if shared.share.is_some() { "make-slide.no-steps" } else { "share.too-much" };
    let panels = store.settings.with_value(|settings| settings.panels);
    let content = move || {
        let listed = store.slide_steps.get()?;
        if draft.read_value().is_none() {
            draft.set_value(Draft::new(listed, stride_of_new_slide(store), panels).map(ArcRwSignal::new));
        }
        Some(match draft.get_value() {
            Some(draft) => view! { <Editor store draft=RwSignal::from(draft)/> }.into_any(),
            None => view! { <p>{store.text(refusal)}</p> }.into_any(),
        })
    };
    view! { <div class="slide-tab">{content}</div> }
}

fn list_steps(store: Store, file: String) {
    let opened_at = store.player.read_value().opening().at;
    store.ask(ToWorker::SlideSteps { file, opened_at, stride: stride_of_new_slide(store) }, move |reply| {
        let FromWorker::SlideSteps(steps) = reply else { panic!("SlideSteps is answered by SlideSteps") };
        store.slide_steps.set(Some(steps.into()));
    });
}

/// A history that is shown a term at a time stays so.
fn stride_of_new_slide(store: Store) -> Stride {
    if store.player.read_value().stride() == Stride::Term { Stride::Term } else { Stride::Raft }
}

#[component]
fn Editor(store: Store, draft: RwSignal<Draft>) -> impl IntoView {
    let is_typing = RwSignal::new(false);
    let field = move |key: &str, shown: Shown, of: fn(&mut Draft) -> &mut String| {
        let typed = of(&mut draft.write_untracked()).clone();
        view! {
            <label class="own-words">
                <span>{store.text(key)}</span>
                <input
                    maxlength="90"
                    value=typed
                    on:focus=move |_| draft.write().shown = shown
                    on:input:target=move |event| {
                        is_typing.set(true);
                        draft.update(|draft| *of(draft) = event.target().value());
                    }
                    on:blur=move |_| is_typing.set(false)
                />
            </label>
        }
    };
    view! {
        <div>
            {field("make-slide.title", Shown::Title, |draft| &mut draft.title)}
            <StepList store draft/>
            {field("make-slide.point", Shown::Point, |draft| &mut draft.point)}
        </div>
        <div>
            <div class="slide-preview" inner_html=move || draft.read().preview(&store.words.read_value())></div>
            <PanelChoice store draft/>
            <Export store draft is_typing/>
        </div>
    }
}

/// A row for each step: its tick, its sentence, which previews it, and the buttons that end the slide there.
#[component]
fn StepList(store: Store, draft: RwSignal<Draft>) -> impl IntoView {
    let sentences = draft.read_untracked().sentences(&store.words.read_value());
    let (count, list) = (sentences.len() as i32, NodeRef::<html::Ol>::new());
    Effect::new(move |_| {
        let first = draft.read_untracked().ends().0 as i32;
        list.get().inspect(|list| list.set_scroll_top(list.scroll_height() / count * (first - 1)));
    });
    let row = move |(nth, sentence): (usize, String)| {
        let edit = move |change: fn(&mut Draft, usize)| {
            draft.update(|draft| {
                change(draft, nth);
                draft.shown = Shown::Step(nth);
            });
        };
        let is_shown = move || (draft.read().shown == Shown::Step(nth)).to_string();
        view! {
            <li>
                <input type="checkbox" aria-label=sentence.clone() prop:checked=move || draft.read().is_ticked(nth) on:change=move |_| edit(Draft::toggle)/>
                <button type="button" aria-pressed=is_shown on:click=move |_| edit(|_, _| ())>{sentence}</button>
                <button type="button" class="limit" on:click=move |_| edit(Draft::start_at)>{store.text("make-slide.first")}</button>
                <button type="button" class="limit" on:click=move |_| edit(Draft::end_at)>{store.text("make-slide.last")}</button>
            </li>
        }
    };
    view! { <ol class="slide-steps" node_ref=list>{sentences.into_iter().enumerate().map(row).collect_view()}</ol> }
}

#[component]
fn PanelChoice(store: Store, draft: RwSignal<Draft>) -> impl IntoView {
    let switch = move |key: &str, of: fn(&mut Panels) -> &mut bool| {
        let is_on = move || *of(&mut draft.with(|it| it.panels));
        let is_alone = move || {
            let mut others = draft.read().panels;
            *of(&mut others) = false;
            !others.ring && !others.has_rows()
        };
        view! {
            <label class="switch">
                <input
                    type="checkbox"
                    prop:checked=is_on
                    disabled=is_alone
                    on:change:target=move |event| draft.update(|it| *of(&mut it.panels) = event.target().checked())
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
