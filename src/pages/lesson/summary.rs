//! Draws a lesson's last screen, which takes the place of the stage. `scene::lesson_summary` has its words.

use std::sync::Arc;

use leptos::prelude::*;
use model::frame::Frame;
use model::lesson::LessonId;
use model::wire::Start;
use player::Action;
use scene::cluster::layout::{Form, Layout};
use scene::lesson_summary::{self, Figure};
use scene::text::announcement::Sentence;
use scene::{paint, story_view};

use crate::controls::MakeSlide;
use crate::store::Store;
use crate::store::types::Speaker;
use crate::widgets::announcer::speak;
use crate::widgets::focus::{focus, keep_focus};
use crate::widgets::guarded_link::GuardedLink;
use crate::widgets::progress_steps::ProgressSteps;
use crate::widgets::screen_state::state_on_screen;
use crate::widgets::shapes::ShapeGroup;

#[component]
pub fn Summary(store: Store, frames: Arc<[Frame]>) -> impl IntoView {
    let lesson = frames.first()?.lesson?;
    let summary = lesson_summary::summary(lesson, &frames, &store.words());
    state_on_screen("data-summary", || Some(""));
    let spoken = [summary.name.clone(), summary.sentence.clone()];
    speak(store, Speaker::Summary, move || spoken.clone().map(Sentence::plain).into());
    keep_focus(&[".summary a", ".summary button"]);
    on_cleanup(|| keep_focus(&[".moves .main"]));

    let figures = frames.iter().zip(summary.figures).map(|(frame, words)| figure(store, frame, words));
    Some(view! {
        <section class="summary">
            <ProgressSteps store/>
            <h1>{summary.name}</h1>
            <p>{summary.sentence}</p>
            <div class="figures">{figures.collect_view()}</div>
            {(!store.is_embedded()).then(|| next_page(store, lesson))}
            {(!store.is_story()).then(|| view! { <Links store lesson/> })}
        </section>
    })
}

fn figure(store: Store, frame: &Frame, words: Figure) -> impl IntoView + use<> {
    let layout = Layout::of(frame, Form::Narrow);
    let shapes = paint::picture(&story_view::draw_at_rest(frame, &layout), &store.words());
    let view_box = format!("0 0 {} {}", layout.width, layout.height);
    view! {
        <figure class:failure=words.is_failure>
            <svg class="cluster still" role="img" aria-label=words.description viewBox=view_box>
                <ShapeGroup class="" shapes=Signal::stored(shapes)/>
            </svg>
            <figcaption>{words.caption}</figcaption>
        </figure>
    }
}

/// The next lesson or, at the end of the course, the sandbox. An incident leads back to the list.
fn next_page(store: Store, lesson: LessonId) -> impl IntoView {
    let (href, key) = match lesson.next() {
        Some(next) => (format!("../{next}/"), "goal.next"),
        None if LessonId::INCIDENTS.contains(&lesson) => ("../happened/".to_string(), "game.to-incidents"),
        None => ("../sandbox/?paper=1".to_string(), "game.to-sandbox"),
    };
    view! {
        <div class="moves">
            <GuardedLink class="big main" href>{store.text(key)}<span aria-hidden="true">"→"</span></GuardedLink>
        </div>
    }
}

#[component]
fn Links(store: Store, lesson: LessonId) -> impl IntoView {
    let load = move |start: Start| move |_| store.dispatch(Action::LoadChapter(Box::new(start.clone())));
    let extra = store.frame.read_untracked().game.as_ref().and_then(|game| game.extra.clone()).map(|start| {
        let label = store.text(&format!("{lesson}.game.to-extra"));
        view! { <button type="button" id="extra" on:click=load(*start)>{label}</button> }
    });
    // A link to `#why` would replace the fragment, which may hold a shared run.
    let explanation = document().get_element_by_id("why").filter(|_| !store.is_embedded()).map(|article| {
        let show = move |_| {
            focus(&article);
            article.scroll_into_view();
        };
        view! { <button type="button" id="explain" on:click=show>{store.text("game.explain")}</button> }
    });
    view! {
        <p class="links">
            {extra}
            {explanation}
            {(!store.is_embedded()).then(|| view! { <MakeSlide store/> })}
            <button type="button" id="replay" on:click=load(Start::of_lesson(lesson))>{store.text("button.start-over")}</button>
        </p>
    }
}
