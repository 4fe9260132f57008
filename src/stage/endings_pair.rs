//! After a lesson's fix, shows the last picture of its failure beside the present one.

use leptos::prelude::*;

use crate::browser::page_config::matches_media;
use crate::lazy::{SharedView, shared_view};
use crate::store::Store;
use crate::widgets::frame_memo;
use crate::widgets::shapes::ShapeGroup;
use model::frame::Frame;
use scene::cluster::layout::{Form, Layout};
use scene::paint;
use scene::text::Wording;

#[component]
pub fn EndingsPair(store: Store) -> impl IntoView {
    let ending = frame_memo(store, |frame| {
        let game = frame.game.as_ref().filter(|game| game.ending.is_some() && frame.has_cluster())?;
        let leads_on = game.main_button.as_ref()?.start().is_some();
        Some((game.part, leads_on && game.chapter.as_deref() == Some("failure"), game.is_complete()))
    });
    let (failure, pair) = (StoredValue::new(None), RwSignal::new(None));
    Effect::new(move |_| {
        let (ending, frame) = (ending.get(), store.frame.get_untracked());
        if let Some((part, true, _)) = ending {
            failure.set_value(Some((part, frame.clone())));
        }
        let before = failure.get_value().filter(|(part, _)| ending == Some((*part, false, true)));
        pair.set(before.map(|(_, before)| (before, frame)));
    });
    let (dialog, is_open) = (NodeRef::<leptos::html::Dialog>::new(), RwSignal::new(false));
    let open = move |_| is_open.set(dialog.get().is_some_and(|it| it.show_modal().is_ok()));
    let figures = move || {
        let (before, after) = pair.get().filter(|_| is_open.get())?;
        Some(shared_view(store, SharedView::Endings(Box::new([before, after]))))
    };
    view! {
        <Show when=move || pair.with(Option::is_some)>
            <button type="button" id="compare-endings" aria-haspopup="dialog" on:click=open>{store.text("game.compare")}</button>
            <dialog class="endings-pair" aria-labelledby="compare-endings" node_ref=dialog on:close=move |_: leptos::web_sys::Event| is_open.set(false)>
                <form method="dialog"><button class="press" aria-label=store.text("game.close")>"✕"</button></form>
                {figures}
            </dialog>
        </Show>
    }
}

pub fn figure(store: Store, frame: &Frame) -> AnyView {
    let words = store.words();
    let layout = Layout::of(frame, if matches_media(super::WIDE) { Form::Wide } else { Form::Narrow });
    let shapes = paint::picture(&scene::story_view::draw(frame, &layout), &words);
    let Wording { sentence: title, explanation } =
        scene::lesson_prompt::prompt(frame, &words).unwrap_or_default();
    view! {
        <figure>
            <figcaption>{title}</figcaption>
            <svg class="cluster" role="img" aria-label=explanation viewBox=format!("0 0 {} {}", layout.width, layout.height)>
                <ShapeGroup class="" shapes=Signal::stored(shapes)/>
            </svg>
        </figure>
    }
    .into_any()
}
