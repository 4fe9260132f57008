//! The link from a lesson's last ending to the next lesson or, at the end of the course, to the sandbox.

use leptos::prelude::*;
use leptos::web_sys::MouseEvent;

use crate::store::Store;
use crate::widgets::frame_memo;
use crate::widgets::tap_guard::TapGuard;
use model::frame::MainButton;
use model::lesson::LessonId;

#[component]
pub fn NextLesson(store: Store) -> impl IntoView {
    let finished = frame_memo(store, move |frame| {
        let game = frame.game.as_ref()?;
        let is_in_course = LessonId::ALL.contains(&game.lesson) && !store.is_embedded();
        (is_in_course && game.main_button == Some(MainButton::Explanation)).then_some(game.lesson)
    });
    move || finished.get().map(|lesson| link_after(store, lesson))
}

fn link_after(store: Store, lesson: LessonId) -> impl IntoView {
    let (href, label) = match lesson.next() {
        Some(next) => (format!("../{next}/"), store.text("goal.next")),
        None => ("../sandbox/?paper=1".to_string(), store.text("game.to-sandbox")),
    };

    // The link appears where "Skip ahead" has just been.
    let guard = TapGuard::new();
    guard.close();
    let on_click = move |event: MouseEvent| {
        if !guard.allows(&event) {
            event.prevent_default();
            event.stop_propagation();
        }
    };
    view! {
        <a class="to-next" href=href aria-disabled=move || (!guard.is_enabled()).then_some("true") on:click=on_click>
            {label}
            <span aria-hidden="true">"→"</span>
        </a>
    }
}
