//! Draws a lesson's last screen, which takes the place of the stage. `scene::lesson_summary` has its words.

use leptos::prelude::*;
use model::lesson::LessonId;
use model::wire::Start;
use player::Action;
use scene::code_pane::PaneForm;
use scene::lesson_summary::{Summary, SummaryForm};
use scene::text::announcement::Sentence;

use crate::controls::MakeSlide;
use crate::stage::code_pane::CodePane;
use crate::store::Store;
use crate::store::types::Speaker;
use crate::widgets::announcer::speak;
use crate::widgets::focus::{focus, keep_focus};
use crate::widgets::guarded_link::GuardedLink;
use crate::widgets::progress_steps::ProgressSteps;
use crate::widgets::screen_state::state_on_screen;
use crate::widgets::shapes::ShapeGroup;

#[component]
pub fn LastScreen(store: Store) -> impl IntoView {
    let words = store.words();
    let (lesson, summary) =
        store.frame.with_untracked(|frame| frame.lesson.zip(Summary::of(frame, &words)))?;
    state_on_screen("data-summary", || Some(""));
    let spoken = [summary.name.clone(), summary.sentence.clone()];
    speak(store, Speaker::Summary, move || spoken.clone().map(Sentence::plain).into());
    keep_focus(&[".summary a", ".summary button"]);
    on_cleanup(|| keep_focus(&[".moves .main"]));

    let pane = summary
        .pane
        .clone()
        .map(|pane| view! { <CodePane store pane=Signal::stored(Some(pane)) small=PaneForm::Listing/> });
    let drawing = |class: &'static str, form| {
        let shapes = Signal::stored(vec![summary.paint(form, &words)]);
        view! {
            <svg class=class viewBox=summary.size(form).view_box() preserveAspectRatio="xMidYMin" aria-hidden="true">
                <ShapeGroup class="cluster" shapes/>
            </svg>
        }
    };
    let outcomes = summary.describe(&words).into_iter().map(|text| view! { <li>{text}</li> });
    // A slide has the name and the sentence in its own heading.
    let heading = (!store.is_story()).then(|| {
        view! { <ProgressSteps store/><h1>{summary.name.clone()}</h1><p class="sentence">{summary.sentence.clone()}</p> }
    });
    Some(view! {
        <section class="summary" class:has-code=summary.pane.is_some()>
            {heading}
            {pane}
            <div class="two-outcomes">
                {drawing("lettering large-form", SummaryForm::Large)}
                {drawing("lettering small-form", SummaryForm::Phone)}
                <ul class="unseen">{outcomes.collect_view()}</ul>
            </div>
            {(!store.is_embedded()).then(|| next_page(store, lesson))}
            {(!store.is_story()).then(|| view! { <Links store lesson/> })}
        </section>
    })
}

/// The next lesson or, at the end of the course, the sandbox. An incident leads back to the list.
fn next_page(store: Store, lesson: LessonId) -> impl IntoView {
    let (href, key) = match lesson.next() {
        Some(next) => (format!("../{next}/"), scene::lesson_summary::link_key(next)),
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
    let load = move |start: Start| {
        move |_| {
            store.dispatch(Action::LoadChapter(Box::new(start.clone())));
            // On a short phone, these links are below the first screen.
            window().scroll_to_with_x_and_y(0.0, 0.0);
        }
    };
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
