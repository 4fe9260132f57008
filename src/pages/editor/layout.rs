//! The layout of the editor page: the user's code on the left, and the cluster that runs it on the
//! right. On a phone, the cluster comes first. Both are replaced by the crowd of runs during and after a
//! hunt that finds nothing, and by the completion card once every task has passed.

use leptos::prelude::*;

use super::{Buttons, CodePanel, Completion, EditorState, Heading, Outcome, RunCrowd, Snippets};
use crate::browser::page_config::{is_embedded, matches_media};
use crate::controls::shortcuts;
use crate::later;
use crate::share::ShareDialog;
use crate::stage::playback::Playback;
use crate::stage::view_switch::{ViewSwitch, mark_raft_view};
use crate::stage::{Picture, layout, ratio, scene_of};
use crate::widgets::aspect_ratio;
use crate::widgets::notice::Notice;
use model::host::url_params::StageView;
use scene::editor::thought_bubble::evaluation_shapes;

/// Whether the code is laid out below the picture. The style sheets use the same media queries.
fn is_below() -> bool {
    matches_media("(max-width: 700px) and (orientation: portrait)")
        || !is_embedded() && matches_media("(min-width: 560px) and (max-height: 480px)")
}

#[component]
pub fn EditorLayout(editor: EditorState) -> impl IntoView {
    let store = editor.store;
    mark_raft_view(store);
    let is_hidden = Memo::new(move |_| {
        editor
            .outcome
            .with(|outcome| matches!(outcome, Outcome::Searching | Outcome::Passed(_) | Outcome::AllPassed))
    });
    let all_passed = Memo::new(move |_| editor.outcome.with(|outcome| *outcome == Outcome::AllPassed));
    // A search and its result replace the run, and the next task needs the code again.
    Effect::new(move |_| {
        if is_hidden.get() {
            store.view.set(StageView::Ring);
        }
    });
    let press = move |event: leptos::ev::KeyboardEvent| match event.key().as_str() {
        "Enter" if event.ctrl_key() || event.meta_key() => editor.start_hunt(),
        "Escape" if editor.outcome.with_untracked(|outcome| *outcome == Outcome::Searching) => {
            editor.stop_hunt()
        }
        _ => shortcuts::on_key(store, &event),
    };
    view! {
        <div class="stage" tabindex="-1" on:keydown=press>
            {move || match store.shows_raft() {
                true => later::raft_view(store, false).into_any(),
                false => view! { <CodeAndRun editor is_hidden/> }.into_any(),
            }}
            <Show when=move || is_hidden.get()>
                {move || match all_passed.get() {
                    true => view! { <Completion editor/> }.into_any(),
                    false => view! { <RunCrowd editor/> }.into_any(),
                }}
            </Show>
            <Show when=move || !store.shows_raft()>
                {is_embedded().then(|| view! { <div class="headline"><Heading editor/></div> })}
                <Show when=move || !is_hidden.get()><Snippets editor/></Show>
            </Show>
            <Buttons editor/>
            <Playback store/>
            <Show when=move || !is_hidden.get()><ViewSwitch store views=&[StageView::Ring, StageView::Raft]/></Show>
            <Notice store/>
            <ShareDialog store/>
        </div>
    }
}

#[component]
fn CodeAndRun(editor: EditorState, is_hidden: Memo<bool>) -> impl IntoView {
    let store = editor.store;
    let shop = NodeRef::new();
    let layout = layout(store, aspect_ratio::ratio(shop));
    let scene = scene_of(store, layout);
    let list = NodeRef::new();
    let evaluation = editor.evaluation();
    let has_violation = move || editor.outcome.with(|outcome| matches!(outcome, Outcome::Violated(..)));
    let dots = Signal::derive(move || {
        let Some(evaluation) = evaluation.get() else { return Vec::new() };
        let (is_below, caused_violation) = (is_below(), has_violation());
        layout.with(|layout| {
            store
                .words
                .with_value(|words| evaluation_shapes(&evaluation, layout, is_below, caused_violation, words))
        })
    });
    view! {
        <div
            class="pictures thinks"
            class:harms=has_violation
            class:puzzles=move || editor.code_error.with(Option::is_some)
            hidden=move || is_hidden.get()
        >
            <CodePanel editor evaluation/>
            <div class="shop" node_ref=shop>
                <div class="picture" style=("--ratio", move || layout.with(ratio))>
                    <Picture store scene layout menu=None list cluster_label="stage.name" machines_label="stage.machines" bubble=dots/>
                </div>
            </div>
        </div>
        <ul class="unseen" aria-label=store.text("stage.messages") node_ref=list></ul>
    }
}
