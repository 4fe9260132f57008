//! Suspends playback while the page cannot be seen: in a hidden tab, or with less than a tenth of it on
//! screen, as in an iframe that is scrolled away or on another slide. It also detects when a section
//! nears the viewport, so that the panels can load lazily.

use std::cell::Cell;
use std::rc::Rc;

use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::{IntersectionObserver, IntersectionObserverEntry, IntersectionObserverInit};

use super::playhead::Playhead;
use super::slide::{is_silent_deck, take_clicker};

/// The page counts as visible if this fraction of its width and height is on screen. If the page is
/// taller than the window, the window's height is used instead.
const SHARE_MIN: f64 = 0.1;

/// The `IntersectionObserver` fires when the visible fraction of the page crosses one of these
/// thresholds.
const SHARES_TOLD: [f64; 8] = [0.0, 0.005, 0.01, 0.02, 0.04, 0.06, 0.08, 0.1];

/// Reports the page's visibility to the player, now and after every change.
pub fn watch(playhead: Rc<Playhead>) {
    let on_screen = Rc::new(Cell::new(true));
    let tell = {
        let (playhead, on_screen) = (Rc::clone(&playhead), Rc::clone(&on_screen));
        Rc::new(move || playhead.set_visible(on_screen.get() && !document().hidden()))
    };
    tell();
    watch_screen(playhead, on_screen, Rc::clone(&tell));
    let changed = Closure::<dyn FnMut()>::new(move || tell());
    let added =
        document().add_event_listener_with_callback("visibilitychange", changed.as_ref().unchecked_ref());
    added.expect("documents have listeners");
    changed.forget();
}

fn watch_screen(playhead: Rc<Playhead>, on_screen: Rc<Cell<bool>>, tell: Rc<impl Fn() + 'static>) {
    let seen = Closure::<dyn FnMut(js_sys::Array)>::new(move |entries: js_sys::Array| {
        let Some(newest) = entries.iter().last() else { return };
        on_screen.set(is_on_screen(&newest.unchecked_into()));
        let store = playhead.store();
        let is_slide = store.settings.with_value(|settings| settings.slides) == Some(true);
        if on_screen.get() && is_slide && (is_silent_deck(store) || is_painted()) {
            take_clicker(store);
        }
        tell();
    });
    let options = IntersectionObserverInit::new();
    options
        .set_threshold(&SHARES_TOLD.iter().map(|share| JsValue::from_f64(*share)).collect::<js_sys::Array>());
    let observer = IntersectionObserver::new_with_options(seen.as_ref().unchecked_ref(), &options);
    let main = document().query_selector("main").ok().flatten();
    if let (Ok(observer), Some(main)) = (observer, main) {
        observer.observe(&main);
    }
    seen.forget();
}

/// Calls `then` once, when the element with this ID comes within 40% of a screen of the viewport.
pub fn when_near(id: &str, then: impl FnOnce() + 'static) {
    let mut then = Some(then);
    let told = move |entries: js_sys::Array, observer: IntersectionObserver| {
        let is_near = |entry: JsValue| entry.unchecked_into::<IntersectionObserverEntry>().is_intersecting();
        if entries.iter().any(is_near) {
            observer.disconnect();
            then.take().into_iter().for_each(|then| then());
        }
    };
    let told = Closure::<dyn FnMut(js_sys::Array, IntersectionObserver)>::new(told);
    let options = IntersectionObserverInit::new();
    options.set_root_margin("40%");
    let observer = IntersectionObserver::new_with_options(told.as_ref().unchecked_ref(), &options);
    if let (Ok(observer), Some(place)) = (observer, document().get_element_by_id(id)) {
        observer.observe(&place);
    }
    told.forget();
}

/// Whether the browser has painted this page. A deck preloads the iframes of upcoming slides, but only
/// the visible one is painted.
fn is_painted() -> bool {
    let paints = window().performance().map(|performance| performance.get_entries_by_type("paint"));
    paints.is_some_and(|paints| paints.length() > 0)
}

fn is_on_screen(entry: &IntersectionObserverEntry) -> bool {
    let (whole, seen) = (entry.bounding_client_rect(), entry.intersection_rect());
    let window_height =
        window().inner_height().ok().and_then(|height| height.as_f64()).unwrap_or(whole.height());
    let enough = |seen: f64, whole: f64| seen > 0.0 && seen >= SHARE_MIN * whole;
    enough(seen.height(), whole.height().min(window_height)) && enough(seen.width(), whole.width())
}
