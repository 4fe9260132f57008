//! Shows where the user is in a lesson: at the problem, the fix or the pattern.

use leptos::prelude::*;
use model::frame::LessonPart;

use crate::store::Store;
use crate::widgets::frame_memo;

#[component]
pub fn ProgressSteps(store: Store) -> impl IntoView {
    let progress = frame_memo(store, move |frame| {
        let game = frame.game.as_ref()?;
        let current =
            if store.situation.get().shows_summary { LessonPart::Pattern } else { game.current_part };
        Some((game.parts.clone(), current))
    });
    move || progress.get().map(|(parts, current)| progress_steps(store, parts, current))
}

fn progress_steps(store: Store, parts: Vec<LessonPart>, current: LessonPart) -> AnyView {
    let step = |part: LessonPart| {
        let name = store.text(&format!("progress.{}", <&str>::from(part)));
        view! { <li aria-current=(part == current).then_some("step")>{name}</li> }
    };
    let steps = parts.into_iter().map(step).collect_view();
    view! { <ol class="progress-steps" aria-label=store.text("progress.name")>{steps}</ol> }.into_any()
}
