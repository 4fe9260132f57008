//! The result of an episode on a page that has a single headline instead of the list. The question, its
//! answer, the press and the deciding line take the headline's place until the next action.

use leptos::prelude::*;

use crate::browser::page_config::attribute;
use crate::store::Store;
use crate::store::types::Speaker;
use crate::widgets::announcer::speak;
use crate::widgets::frame_memo;
use model::frame::{Question, Stride};
use player::episode::detail;
use player::host::url_params::Page;
use scene::text::announcement::Sentence;
use scene::text::episode::{EpisodeView, Prominence};

/// Whether the words give the result, in a list or in the headline's place. A slide or a host has words of its own,
/// and somebody who steps by hand wants to read the step.
pub fn is_shown(store: Store) -> Memo<bool> {
    let has_own_words =
        store.player.read_value().press().is_some() || attribute("data-controls").as_deref() == Some("none");
    frame_memo(store, move |frame| {
        let Some(episode) = &frame.episode else { return false };
        let is_answered = episode.takeaway.is_some() && episode.question != Question::Arrival;
        let is_free_play = matches!(store.page(), Page::Home | Page::Sandbox) && !has_own_words;
        let stride = if store.shows_raft() { Stride::Raft } else { Stride::StoryView };
        let mut steps = frame.step.iter().chain(frame.passed_steps.iter().map(|passed| &passed.step));
        let is_at_step = !store.playing.get() && steps.any(|step| step.line.stride <= stride);
        is_answered && is_free_play && !is_at_step
    })
}

#[component]
pub fn EpisodeResult(store: Store) -> impl IntoView {
    let episode = frame_memo(store, move |frame| {
        EpisodeView::in_detail(frame, detail(store.situation.get()), &store.words()).unwrap_or_default()
    });
    let question = Memo::new(move |_| episode.read().question.clone().unwrap_or_default());
    let answer = Memo::new(move |_| episode.read().takeaway.clone());
    let summary = Memo::new(move |_| episode.read().summary());
    // The headline has told those lines when they happened.
    speak(store, Speaker::Episode, move || {
        vec![Sentence::plain(question.get()), Sentence::plain(answer.get())]
    });
    let line = |(prominence, text): (Prominence, String)| {
        view! { <span class={<&str>::from(prominence)} prop:textContent=text></span>" " }
    };
    view! {
        <div class="experiment-result">
            <p><span prop:textContent=question></span>" "<b prop:textContent=answer></b></p>
            <p>{move || summary.get().into_iter().map(line).collect_view()}</p>
        </div>
    }
}
