//! The stage of a story slide: the Story view's picture, its words, and no buttons. `player::story` chooses the words.

use leptos::prelude::*;
use model::frame::Frame;
use player::story;
use scene::graphics::label::bold_width;
use scene::story_slide::Caption;
use scene::text::announcement::Sentence;

use super::code_pane::LivePane;
use super::{Picture, customers, layout, ratio, scene_of};
use crate::lazy::{SharedView, shared_view};
use crate::selection::SelectionPanel;
use crate::share::{PrintFooter, ShareDialog};
use crate::slides::stepping::Stepper;
use crate::store::Store;
use crate::store::types::Speaker;
use crate::widgets::announcer::speak;
use crate::widgets::frame_memo;
use crate::widgets::notice::Notice;
use crate::widgets::screen_state::state_on_screen;

#[component]
pub fn StorySlide(store: Store) -> impl IntoView {
    state_on_screen("data-words", || Some("story"));
    let is_what_if = Memo::new(move |_| store.situation.get().is_what_if);
    state_on_screen("data-what-if", move || is_what_if.get().then_some(""));
    let layout = layout(store, Signal::stored(None), customers(store));
    let scene = scene_of(store, layout);
    let caption = frame_memo(store, move |frame| caption(store, frame));
    speak(store, Speaker::Headline, move || {
        let Caption { headline, sentence, .. } = caption.get();
        if store.situation.get().shows_summary {
            Vec::new()
        } else {
            [headline, sentence].map(Sentence::plain).into()
        }
    });
    let text = move |of: fn(&Caption) -> &String| move || of(&caption.read()).clone();
    // The style sheet shrinks a line that would be too long.
    let ems = move |of: fn(&Caption) -> &String| {
        move || format!("{:.1}", bold_width(of(&caption.read()), 1.0).max(1.0))
    };
    let note = move || {
        let note = caption.read().note.clone()?;
        Some(view! { <p class=note.class() role="note" prop:textContent=note.text></p> })
    };
    let place = Memo::new(move |_| caption.with(|it| (it.nth, it.last)));
    let dots = move || {
        let (nth, last) = place.get();
        (0..=last).map(|it| view! { <i class:reached={it <= nth}></i> }).collect_view()
    };
    let has_clicker = store.player.read_value().has_clicker();
    view! {
        <div class="stage story-slide" role="group" aria-label=store.text("stage.whole") class:plays=move || store.playing.get() tabindex="-1">
            <div class="story-heading" role="status" aria-live="off">
                <Show when=move || is_what_if.get()><b class="what-if">{store.text("story.what-if")}</b></Show>
                <h1 class:alarm=move || caption.read().is_alarmed style=("--ems", ems(|it| &it.headline)) prop:textContent=text(|it| &it.headline)></h1>
                <p class:answer=move || caption.read().is_answer style=("--ems", ems(|it| &it.sentence)) prop:textContent=text(|it| &it.sentence)></p>
            </div>
            <div class="banners">{note}</div>
            <div class="signpost">
                <p class="name" prop:textContent=text(|it| &it.name)></p>
                <p class="dots-of-story" aria-hidden="true">{dots}</p>
            </div>
            <div class="pictures">
                <div class="picture" style=("--ratio", move || layout.with(ratio))><Picture store scene layout/></div>
            </div>
            <LivePane store/>
            <SelectionPanel store/>
            <Show when=move || store.situation.get().shows_summary>{shared_view(store, SharedView::Summary)}</Show>
            {has_clicker.then(|| view! { <Stepper store/> })}
            <Notice store/>
            <PrintFooter store/>
            <ShareDialog store/>
        </div>
    }
}

fn caption(store: Store, frame: &Frame) -> Caption {
    // Reading the player tracks nothing.
    let situation = store.situation.get();
    let (player, words) = (store.player.read_value(), store.words());
    let Some((story, place)) = player.story().zip(player.story_place()) else { return Caption::default() };
    if situation.is_what_if {
        story::caption_of_what_if(&story, place, frame, &words)
    } else if player.story_goal().is_some() {
        story::caption_on_the_way(&story, place, frame, &words)
    } else {
        story::caption(&story, place, frame, situation.shows_summary, &words)
    }
}
