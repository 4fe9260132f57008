//! Measures the area available to the picture. The stage uses it to choose a layout
//! that fits.

use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::ResizeObserver;

/// Tracks an element's width divided by its height. The value is `None` while the element is hidden.
pub fn ratio(element: NodeRef<Div>) -> Signal<Option<f64>> {
    let size = size(element);
    Memo::new(move |_| size.get().map(|(width, height)| width / height)).into()
}

/// Tracks an element's width and height in pixels. The value is `None` while the element is hidden.
pub fn size(element: NodeRef<Div>) -> Signal<Option<(f64, f64)>> {
    let size = RwSignal::new(None);
    Effect::new(move |_| {
        let Some(element) = element.get() else { return };
        let observed = element.clone();
        let measure = move || {
            let (width, height) = (f64::from(element.client_width()), f64::from(element.client_height()));
            // The observer reports once more when the element is removed, after the signal is gone.
            size.try_set((width > 0.0 && height > 0.0).then_some((width, height)));
        };
        measure();
        let changed = Closure::<dyn Fn()>::new(measure);
        if let Ok(observer) = ResizeObserver::new(changed.as_ref().unchecked_ref()) {
            observer.observe(&observed);
        }
        changed.forget();
    });
    size.into()
}
