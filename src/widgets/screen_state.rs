//! Lets a component tell the style sheets what it shows, where that changes the layout of the whole first screen.
//! `www/css/style.css` lists the attributes.

use leptos::prelude::*;

/// Keeps an attribute of `.screen` up to date for as long as the calling component exists. `None` removes it.
pub fn state_on_screen(name: &'static str, value: impl Fn() -> Option<&'static str> + Send + Sync + 'static) {
    let value = Memo::new(move |_| value());
    Effect::new(move |_| set(name, value.get()));
    on_cleanup(move || set(name, None));
}

fn set(name: &str, value: Option<&str>) {
    let Ok(Some(screen)) = document().query_selector(".screen") else { return };
    let done = match value {
        Some(value) => screen.set_attribute(name, value),
        None => screen.remove_attribute(name),
    };
    done.expect("the name of the attribute is valid");
}
