//! Suspends playback while the run cannot be seen: in a hidden tab, or with less than a tenth of its stage and panels on
//! screen, as in an iframe that is scrolled away or on another slide. It also reports every input, which keeps the page awake.

use std::cell::Cell;
use std::rc::Rc;

use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::{IntersectionObserver, IntersectionObserverEntry, IntersectionObserverInit};

use crate::browser::page_config::attribute;
use crate::slides::clicker::take_clicker;
use crate::store::Store;
use player::Input;
use player::host::url_params::Page;

/// The page counts as visible if this fraction of its width and height is on screen. If the page is
/// taller than the window, the window's height is used instead.
const MIN_VISIBLE_FRACTION: f64 = 0.1;

/// The `IntersectionObserver` fires when the visible fraction of the page crosses one of these
/// thresholds.
const THRESHOLDS: [f64; 8] = [0.0, 0.005, 0.01, 0.02, 0.04, 0.06, 0.08, 0.1];

/// A screen reader may cause only the last two.
const INPUT_EVENTS: [&str; 6] = ["pointerdown", "pointermove", "keydown", "scroll", "focusin", "click"];

pub fn report_input(store: Store) {
    let report = move || store.input(Input::Touched { is_projected: attribute("data-present").is_some() });
    report();
    for name in INPUT_EVENTS {
        window_event_listener_untyped(name, move |_| report());
    }
}

/// Reports the page's visibility to the player, now and after every change.
pub fn watch(store: Store) {
    // Lists and articles below the stage show nothing of the run.
    let has_text_below =
        !store.is_embedded() && matches!(store.page(), Page::Home | Page::Lesson(_) | Page::Sandbox);
    let selectors: &[&str] = if has_text_below { &[".screen", "#panels"] } else { &["main"] };
    let on_screen: Vec<_> = selectors.iter().map(|_| Rc::new(Cell::new(true))).collect();
    let report = {
        let on_screen = on_screen.clone();
        Rc::new(move || {
            store.input(Input::Visible(on_screen.iter().any(|it| it.get()) && !document().hidden()))
        })
    };
    report();
    for (selector, on_screen) in selectors.iter().zip(on_screen) {
        watch_screen(store, selector, on_screen, Rc::clone(&report));
    }
    let changed = Closure::<dyn FnMut()>::new(move || report());
    let added =
        document().add_event_listener_with_callback("visibilitychange", changed.as_ref().unchecked_ref());
    added.expect("documents have listeners");
    changed.forget();
}

fn watch_screen(store: Store, selector: &str, on_screen: Rc<Cell<bool>>, report: Rc<impl Fn() + 'static>) {
    let on_intersection = Closure::<dyn FnMut(js_sys::Array)>::new(move |entries: js_sys::Array| {
        let Some(newest) = entries.iter().last() else { return };
        on_screen.set(is_on_screen(&newest.unchecked_into()));
        let is_slide = store.settings.with_value(|settings| settings.slides) == Some(true);
        if on_screen.get() && is_slide && (store.settings.read_value().is_in_silent_deck() || is_painted()) {
            take_clicker(store);
        }
        report();
    });
    let options = IntersectionObserverInit::new();
    options.set_threshold(
        &THRESHOLDS.iter().map(|fraction| JsValue::from_f64(*fraction)).collect::<js_sys::Array>(),
    );
    let observer = IntersectionObserver::new_with_options(on_intersection.as_ref().unchecked_ref(), &options);
    let watched = document().query_selector(selector).ok().flatten();
    if let (Ok(observer), Some(watched)) = (observer, watched) {
        observer.observe(&watched);
    }
    on_intersection.forget();
}

/// Whether the browser has painted this page. A deck preloads the iframes of upcoming slides, but only
/// the visible one is painted.
fn is_painted() -> bool {
    let paints = window().performance().map(|performance| performance.get_entries_by_type("paint"));
    paints.is_some_and(|paints| paints.length() > 0)
}

fn is_on_screen(entry: &IntersectionObserverEntry) -> bool {
    let (whole, visible) = (entry.bounding_client_rect(), entry.intersection_rect());
    let window_height =
        window().inner_height().ok().and_then(|height| height.as_f64()).unwrap_or(whole.height());
    let enough = |visible: f64, whole: f64| visible > 0.0 && visible >= MIN_VISIBLE_FRACTION * whole;
    enough(visible.height(), whole.height().min(window_height)) && enough(visible.width(), whole.width())
}
