//! In presentation mode, draws a ring around the mouse pointer so that it is visible from the back of a
//! lecture hall. When the pointer is idle the ring is hidden, and with it the controls that only the
//! lecturer needs.

use std::cell::Cell;
use std::time::Duration;

use leptos::prelude::*;
use leptos::web_sys::{HtmlElement, PointerEvent};
use wasm_bindgen::JsCast;

use crate::browser::page_config::{attribute, set_attribute};

/// The ring is hidden after the pointer has been still for this long.
const IDLE_TIMEOUT: Duration = Duration::from_millis(2_500);

/// Adds the ring to the page. It is driven by pointer events, so an idle pointer costs nothing.
pub fn install() {
    let Ok(ring) = document().create_element("div") else { return };
    ring.set_class_name("pointer-ring");
    let hidden = ring.set_attribute("aria-hidden", "true");
    let body = document().body().map(|body| body.append_child(&ring));
    if hidden.is_err() || !matches!(body, Some(Ok(_))) {
        return;
    }
    let ring: HtmlElement = ring.unchecked_into();
    set_idle();
    let idle_timer = Cell::new(None::<TimeoutHandle>);
    window_event_listener_untyped("pointermove", move |event| {
        if attribute("data-present").is_some() {
            move_ring(&ring, event.unchecked_ref());
            let next = set_timeout_with_handle(set_idle, IDLE_TIMEOUT).ok();
            if let Some(last) = idle_timer.replace(next) {
                last.clear();
            }
        }
    });
    window_event_listener_untyped("pointerout", move |event| {
        let event: &PointerEvent = event.unchecked_ref();
        if event.related_target().is_none() {
            set_idle();
        }
    });
}

fn move_ring(ring: &HtmlElement, event: &PointerEvent) {
    let style = HtmlElement::style(ring);
    let to = format!("translate({}px, {}px)", event.client_x(), event.client_y());
    // The property name is valid, so this cannot fail.
    let _ = style.set_property("transform", &to);
    set_attribute("data-pointer", None);
}

fn set_idle() {
    set_attribute("data-pointer", Some("idle"));
}
