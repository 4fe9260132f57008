//! A link that appears where a button has just been, and so ignores the taps that were meant for that button.

use leptos::prelude::*;
use leptos::web_sys::MouseEvent;

use super::tap_guard::TapGuard;

#[component]
pub fn GuardedLink(class: &'static str, href: String, children: Children) -> impl IntoView {
    let guard = TapGuard::new();
    guard.close();
    let on_click = move |event: MouseEvent| {
        if !guard.allows(&event) {
            event.prevent_default();
            event.stop_propagation();
        }
    };
    view! {
        <a class=class href=href aria-disabled=move || (!guard.is_enabled()).then_some("true") on:click=on_click>
            {children()}
        </a>
    }
}
