//! Shows the message in `Store::notice`, such as the reason why an action was refused, until the user
//! dismisses it. Screen readers announce it without interrupting.

use leptos::prelude::*;

use super::Icon;
use crate::later::reload_button;
use crate::store::Store;

/// The live region always exists, so that screen readers announce new text in it.
#[component]
pub fn Notice(store: Store) -> impl IntoView {
    let close = move || {
        view! {
            <button
                type="button"
                class="close"
                aria-label=store.text("button.dismiss")
                on:click=move |_| store.notice.set(None)
            >
                <Icon name="close"/>
            </button>
        }
    };
    let offer = move || {
        let (notice, key, action) = store.offer.get()?;
        let open = move |_| {
            store.notice.set(None);
            store.dispatch(action.clone());
        };
        (store.notice.get() == Some(notice))
            .then(|| view! { <button type="button" class="link" on:click=open>{store.text(key)}</button> })
    };
    view! {
        <div class="notice" class:shown=move || store.notice.with(Option::is_some)>
            <p aria-live="polite" prop:textContent=store.notice></p>
            {reload_button(store)}
            {offer}
            {move || store.notice.with(Option::is_some).then(close)}
        </div>
    }
}
