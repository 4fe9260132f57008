//! The tab "Make a slide" of the share dialog. The lecturer ticks steps, chooses panels, and may add a title and a
//! closing sentence. `driver::slide` lists the steps.

mod editor;
mod export;
mod kept_draft;

use leptos::html;
use leptos::prelude::*;

use super::add_to_lecture;
use super::destinations::Destinations;
use super::dialog::{Pager, PresentLink, refusal, too_long};
use super::form::Form;
use crate::store::Store;
use crate::widgets::Icon;
use model::frame::Stride;
use model::wire::{ExportedRun, FromWorker, ToWorker};
use player::host::offer::{Choices, Export, Offer};
use scene::panels::slide_draft::Draft;

#[component]
pub fn SlideTab(
    store: Store,
    shared: ExportedRun,
    choices: RwSignal<Choices>,
    other_kind: ViewFn,
) -> impl IntoView {
    // The draft, or the reason why there is none.
    let listed = RwSignal::new(None);
    let list_steps = move |file| {
        let opened_at = store.player.read_value().opening().at;
        let request = ToWorker::SlideSteps { file, opened_at, stride: stride_of_new_slide(store) };
        store.ask(request, move |reply| _ = listed.try_set(Some(first_draft(store, reply))));
    };
    // A counterexample is listed whole, however far it has played.
    match store.counterexample.get_untracked() {
        Some(found) => store
            .ask(ToWorker::ShareCounterexample(found), move |reply| list_steps(reply.into_shared().so_far)),
        None => list_steps(shared.so_far),
    }
    move || {
        Some(match listed.get()? {
            Ok(draft) => {
                view! { <NewSlide store draft=kept(draft, shared.identity) choices other_kind=other_kind.clone()/> }.into_any()
            }
            Err(why) => refusal(why, &other_kind),
        })
    }
}

fn first_draft(store: Store, reply: FromWorker) -> Result<Draft, String> {
    let steps = match reply {
        FromWorker::SlideSteps(steps) => steps,
        FromWorker::TooLongForSlide { actions } => return Err(too_long(store, actions)),
        _ => panic!("the reply does not fit SlideSteps"),
    };
    let (panels, lesson) = store.settings.with_value(|settings| (settings.panels, settings.lesson));
    Draft::new(steps.into(), stride_of_new_slide(store), panels, lesson)
        .ok_or_else(|| store.text("make-slide.no-steps"))
}

/// Gives a draft the earlier edits of this run, and keeps each further one.
fn kept(mut draft: Draft, run: u64) -> RwSignal<Draft> {
    if let Some(edits) = kept_draft::read(run) {
        draft.resume(edits);
    }
    let draft = RwSignal::new(draft);
    let edits = Memo::new(move |_| draft.read().edits());
    Effect::watch(move || edits.get(), move |edits, _, _| kept_draft::write(run, edits.clone()), false);
    draft
}

/// A history that is shown a term at a time stays so.
fn stride_of_new_slide(store: Store) -> Stride {
    if store.player.read_value().stride() == Stride::Term { Stride::Term } else { Stride::Raft }
}

#[component]
fn NewSlide(
    store: Store,
    draft: RwSignal<Draft>,
    choices: RwSignal<Choices>,
    other_kind: ViewFn,
) -> impl IntoView {
    let is_editing = RwSignal::new(false);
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
    let lecture = move || {
        let Offer { title, poster, .. } = offer.get();
        add_to_lecture(&draft.read_untracked().slide(&store.words()).to_string(), &title, poster.as_deref())
    };
    let edit = NodeRef::<html::Button>::new();
    let done = Callback::new(move |()| {
        is_editing.set(false);
        let edit = edit.get();
        request_animation_frame(move || _ = edit.map(|edit| edit.focus()));
    });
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
            <Show when=move || is_editing.get() fallback=destinations><editor::Steps store draft done/></Show>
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
