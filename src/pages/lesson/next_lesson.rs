//! The link from a lesson's last ending to the next lesson or, at the end of the course, to the sandbox.

use leptos::prelude::*;
use leptos::web_sys::MouseEvent;

use crate::widgets::tap_guard::TapGuard;
use player::lesson_buttons::Link;

pub fn next_lesson(Link { href, label }: Link) -> impl IntoView {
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
