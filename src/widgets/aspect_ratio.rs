//! Measures the area available to the picture. The stage uses it to choose a layout
//! that fits.

use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::{Element, ResizeObserver};

/// Tracks an element's width divided by its height. The value is `None` while the element is hidden.
pub fn ratio(element: NodeRef<Div>) -> Signal<Option<f64>> {
    let size = size(element);
    Memo::new(move |_| size.get().map(|(width, height)| width / height)).into()
}

/// Tracks an element's width and height in pixels. The value is `None` while the element is hidden.
pub fn size(element: NodeRef<Div>) -> Signal<Option<(f64, f64)>> {
    let size = RwSignal::new(None);
    // An effect owns the value that it returns until it runs again or its view is closed.
    Effect::new(move |_: Option<Option<Observer>>| {
        let element = element.get()?;
        let observed = element.clone();
        let measure = move || {
            let (width, height) = (f64::from(element.client_width()), f64::from(element.client_height()));
            // The effect drops the observer a moment after the signal is gone.
            size.try_set((width > 0.0 && height > 0.0).then_some((width, height)));
        };
        measure();
        Observer::new(&observed, measure)
    });
    size.into()
}

/// Watches an element's size until it is dropped. A callback that outlived its view would keep all of its nodes alive.
struct Observer {
    observer: ResizeObserver,
    _callback: Closure<dyn Fn()>,
}

impl Observer {
    fn new(element: &Element, on_resize: impl Fn() + 'static) -> Option<Observer> {
        let callback = Closure::<dyn Fn()>::new(on_resize);
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(Observer { observer, _callback: callback })
    }
}

impl Drop for Observer {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
