//! The tab "Make a slide" of the share dialog. The lecturer ticks steps, chooses panels, and may add a title and a
//! closing sentence. `driver::slide` lists the steps.

mod editor;
mod export;

use leptos::html;
use leptos::prelude::*;

use super::destinations::Destinations;
use super::dialog::{Pager, PresentLink, refusal, too_long};
use super::form::Form;
use super::kept_edits::{OF_STEPS, Slot};
use super::to_lecture::{Card, SaveChanges, edited_item};
use crate::store::Store;
use crate::widgets::Icon;
use model::frame::Stride;
use model::stable_hash::stable_hash;
use model::wire::{ExportedRun, FromWorker, ToWorker};
use player::host::offer::{Choices, Export, Offer};
use scene::panels::slide_draft::Draft;
use scene::slide::presses::Presses;

#[component]
pub fn SlideTab(
    store: Store,
    shared: ExportedRun,
    choices: RwSignal<Choices>,
    other_kind: ViewFn,
) -> impl IntoView {
    // The draft, or the reason why there is none.
    let listed = RwSignal::new(None);
    let slide = store.player.read_value().presses_of_untouched_slide();
    // Slides of one run keep their edits apart.
    let run = slide.as_ref().map_or(shared.identity, |it| stable_hash(&(shared.identity, it.parameters())));
    let edits_slot = Slot { kind: OF_STEPS, run };
    let list = move |request, slide: Option<Presses>| {
        store.ask(request, move |reply| _ = listed.try_set(Some(first_draft(store, reply, slide))));
    };
    let list_run = move |file| {
        let opened_at = store.player.read_value().opening().at;
        list(ToWorker::SlideSteps { file, opened_at, stride: stride_of_new_slide(store, None) }, None);
    };
    match (slide, store.counterexample.get_untracked()) {
        (Some(presses), _) => {
            let start = store.player.read_value().opening().clone();
            list(
                ToWorker::StepsOfSlide { start, stride: presses.stride, shown: presses.shown() },
                Some(presses),
            );
        }
        // A counterexample is listed whole, however far it has played.
        (None, Some(found)) => {
            store.ask(ToWorker::ShareCounterexample(found), move |reply| list_run(reply.into_shared().so_far))
        }
        (None, None) => list_run(shared.so_far),
    }
    move || {
        Some(match listed.get()? {
            Ok(draft) => {
                view! { <NewSlide store draft=kept(draft, edits_slot) edits_slot choices other_kind=other_kind.clone()/> }
                    .into_any()
            }
            Err(why) => refusal(why, &other_kind),
        })
    }
}

/// `slide` is present if the page shows one, from which the draft then starts.
fn first_draft(store: Store, reply: FromWorker, slide: Option<Presses>) -> Result<Draft, String> {
    let steps = match reply {
        FromWorker::SlideSteps(steps) => steps,
        FromWorker::TooLongForSlide { actions } => return Err(too_long(store, actions)),
        _ => panic!("the reply does not fit SlideSteps"),
    };
    let (panels, lesson) = store.settings.with_value(|settings| (settings.panels, settings.lesson));
    let draft = Draft::new(steps.into(), stride_of_new_slide(store, slide.as_ref()), panels, lesson);
    let mut draft = draft.ok_or_else(|| store.text("make-slide.no-steps"))?;
    if let Some(presses) = slide {
        draft = draft.with_words_of(&presses, &store.words());
    }
    // A title that the lecturer has deleted stays so.
    if edited_item().is_some() {
        draft.own_title.get_or_insert_default();
    }
    Ok(draft)
}

/// Gives a draft the earlier edits of this run, and keeps each further one.
fn kept(mut draft: Draft, edits_slot: Slot) -> RwSignal<Draft> {
    if let Some(edits) = edits_slot.read() {
        draft.resume(edits);
    }
    let draft = RwSignal::new(draft);
    edits_slot.follow(Memo::new(move |_| draft.read().edits()));
    draft
}

/// A slide keeps its stride, and a history that is shown a term at a time stays so.
fn stride_of_new_slide(store: Store, slide: Option<&Presses>) -> Stride {
    match slide {
        Some(presses) => presses.stride.min(Stride::Raft),
        None if store.player.read_value().stride() == Stride::Term => Stride::Term,
        None => Stride::Raft,
    }
}

#[component]
fn NewSlide(
    store: Store,
    draft: RwSignal<Draft>,
    edits_slot: Slot,
    choices: RwSignal<Choices>,
    other_kind: ViewFn,
) -> impl IntoView {
    let replaces_slide = edited_item().is_some();
    let is_editing = RwSignal::new(replaces_slide);
    // A poster takes too long to draw for every key, so the offer waits for "Done".
    let offer = Memo::new(move |before: Option<&Offer>| match before.filter(|_| is_editing.get()) {
        Some(before) => before.clone(),
        None => {
            is_editing.track();
            export::offer(&draft.read_untracked(), choices.get(), &store.words())
        }
    });
    let form = Form::new(store.words, offer.into(), choices, move |form, what, progress| {
        export::export(&draft.read(), form, what, progress)
    });
    let card = move |Offer { title, poster, .. }| Card {
        item: draft.read_untracked().slide(&store.words()).to_string(),
        title,
        poster,
    };
    let lecture = move || card(offer.get()).url();
    let edited_card =
        Callback::new(move |()| card(export::offer(&draft.read(), choices.get(), &store.words())));
    let edit = NodeRef::<html::Button>::new();
    let done = move |_| {
        is_editing.set(false);
        let edit = edit.get();
        request_animation_frame(move || _ = edit.map(|edit| edit.focus()));
    };
    let main_button = move || {
        match replaces_slide {
        true => view! { <SaveChanges store card=edited_card edits_slot/> }.into_any(),
        false => view! {
            <div class="go"><button type="button" class="btn main large" on:click=done>{store.text("make-slide.done")}</button></div>
        }
        .into_any(),
    }
    };
    let destinations = move || view! { <Destinations form files=vec![Export::Png, Export::Svg]/> };
    view! {
        <div class="what">
            <div class="preview" style:color-scheme=move || form.theme() inner_html=move || draft.read().preview(&store.words())></div>
            <div class="preview-bar">
                <Stepper store draft/>
                <button type="button" class="btn edit" hidden=is_editing node_ref=edit on:click=move |_| is_editing.set(true)>
                    {store.text("make-slide.edit")}
                </button>
                <Show when=move || !is_editing.get() fallback=move || view! { <editor::PictureControls store draft/> }>
                    {other_kind.run()}
                    <a class="btn plain adds" href=lecture target="_blank" hidden=move || lecture().is_none()><Icon name="new"/>{store.text("make-slide.add")}</a>
                    <PresentLink form/>
                </Show>
            </div>
        </div>
        <div class="destinations">
            <Show when=move || is_editing.get() fallback=destinations><editor::Steps store draft/>{main_button()}</Show>
        </div>
    }
}

/// Turns the preview from press to press.
#[component]
fn Stepper(store: Store, draft: RwSignal<Draft>) -> impl IntoView {
    let position = Signal::derive(move || {
        let (press, count) = draft.read().position();
        format!("{} / {count}", press.map_or("–".to_string(), |press| press.to_string()))
    });
    let adjacent = move |is_forward| draft.read().adjacent(is_forward);
    let can_turn = Callback::new(move |is_forward| adjacent(is_forward).is_some());
    let turn =
        Callback::new(move |is_forward| _ = adjacent(is_forward).map(|shown| draft.write().shown = shown));
    view! { <Pager store position can_turn turn/> }
}
