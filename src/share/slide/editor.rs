//! "Edit steps and title", which takes the place of the destinations until the lecturer is done.

use leptos::html;
use leptos::prelude::*;

use crate::store::Store;
use scene::panels::slide_draft::{Draft, Shown};
use scene::slide::panels::Panels;

#[component]
pub fn Steps(store: Store, draft: RwSignal<Draft>) -> impl IntoView {
    let title = Memo::new(move |_| draft.read().title(&store.words()));
    view! {
        <label class="labelled">
            <span>{store.text("make-slide.title")}</span>
            <input
                class="field"
                maxlength="90"
                value=title
                on:focus=move |_| draft.write().shown = Shown::Title
                on:input:target=move |event| draft.write().own_title = Some(event.target().value())
            />
        </label>
        <StepList store draft/>
        <input
            class="field"
            maxlength="90"
            aria-label=store.text("make-slide.point")
            placeholder=store.text("make-slide.point")
            value=draft.read_untracked().point.clone()
            on:focus=move |_| draft.write().shown = Shown::Point
            on:input:target=move |event| draft.write().point = event.target().value()
        />
    }
}

/// A row for each step: its tick, and its sentence, which previews it.
#[component]
fn StepList(store: Store, draft: RwSignal<Draft>) -> impl IntoView {
    let sentences = draft.read_untracked().sentences(&store.words());
    let first = draft.read_untracked().ends().0;
    let row = move |(nth, sentence): (usize, String)| {
        let button = NodeRef::<html::Button>::new();
        // This also scrolls the list to the slide's first step.
        if nth == first {
            button.on_load(|button| drop(button.focus()));
        }
        let show = move || draft.write().shown = Shown::Step(nth);
        let toggle = move |_| {
            draft.write().toggle(nth);
            show();
        };
        let is_shown = move || (draft.read().shown == Shown::Step(nth)).to_string();
        view! {
            <li class="tick">
                <input type="checkbox" aria-label=sentence.clone() prop:checked=move || draft.read().is_ticked(nth) on:change=toggle/>
                <button type="button" aria-pressed=is_shown node_ref=button on:click=move |_| show()>{sentence}</button>
            </li>
        }
    };
    view! { <ol class="slide-steps">{sentences.into_iter().enumerate().map(row).collect_view()}</ol> }
}

/// The controls below the preview. They end the slide at the step in it, and choose its panels.
#[component]
pub fn PictureControls(store: Store, draft: RwSignal<Draft>) -> impl IntoView {
    let step = move || if let Shown::Step(nth) = draft.read().shown { Some(nth) } else { None };
    let limit = move |key: &str, change: fn(&mut Draft, usize)| {
        view! {
            <button
                type="button"
                class="btn"
                aria-disabled=move || step().is_none().to_string()
                on:click=move |_| _ = step().map(|nth| change(&mut draft.write(), nth))
            >
                {store.text(key)}
            </button>
        }
    };
    view! {
        {limit("make-slide.first", Draft::start_at)}
        {limit("make-slide.last", Draft::end_at)}
        <PanelChoice store draft/>
    }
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
            <label class="tick">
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
        <div class="panel-choice" role="group" aria-label=store.text("make-slide.panels")>
            {switch("make-slide.ring", |panels| &mut panels.ring)}
            {switch("make-slide.logs", |panels| &mut panels.logs)}
            {switch("make-slide.caches", |panels| &mut panels.caches)}
        </div>
    }
}
