//! Detects when an element nears the viewport, so that its views can rest until then.

use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::{IntersectionObserver, IntersectionObserverEntry, IntersectionObserverInit};

/// Calls `then` once, when the element with this ID comes within 40% of a screen of the viewport.
pub fn when_near(id: &str, then: impl FnOnce() + 'static) {
    let mut then = Some(then);
    let on_intersection = move |entries: js_sys::Array, observer: IntersectionObserver| {
        let is_near = |entry: JsValue| entry.unchecked_into::<IntersectionObserverEntry>().is_intersecting();
        if entries.iter().any(is_near) {
            observer.disconnect();
            then.take().into_iter().for_each(|then| then());
        }
    };
    let on_intersection = Closure::<dyn FnMut(js_sys::Array, IntersectionObserver)>::new(on_intersection);
    let options = IntersectionObserverInit::new();
    options.set_root_margin("40%");
    let observer = IntersectionObserver::new_with_options(on_intersection.as_ref().unchecked_ref(), &options);
    if let (Ok(observer), Some(element)) = (observer, document().get_element_by_id(id)) {
        observer.observe(&element);
    }
    on_intersection.forget();
}
