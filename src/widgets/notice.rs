//! Shows the message in `Store::notice`, such as the reason why an action was refused, until the user
//! dismisses it. Screen readers announce it without interrupting.

use std::time::Duration;

use leptos::prelude::*;

use super::Icon;
use crate::store::Store;
use player::NoticeKind;

/// How long a replaced run can be brought back. The offer covers other buttons meanwhile.
const UNDO_OFFER: Duration = Duration::from_secs(10);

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
        let notice = store.notice.get()?;
        let (key, action) = match notice.kind.clone() {
            NoticeKind::Plain | NoticeKind::MissingPart { is_gone: false } => return None,
            NoticeKind::MissingPart { is_gone: true } => ("card.reload", None),
            NoticeKind::TooLong(action) => ("share.open-anyway", Some(action)),
            NoticeKind::KeptRun(action) => ("setup.undo", Some(action)),
            NoticeKind::Replaced(action) => {
                set_timeout(move || drop(store.notice.write().take_if(|shown| *shown == notice)), UNDO_OFFER);
                ("setup.undo", Some(action))
            }
        };
        let class = action.is_some().then_some("link");
        let press = move |_| match action.clone() {
            Some(action) => {
                store.notice.set(None);
                store.dispatch(action);
            }
            None => _ = window().location().reload(),
        };
        Some(view! { <button type="button" class=class on:click=press>{store.text(key)}</button> })
    };
    let is_kept_run =
        move || store.notice.read().as_ref().is_some_and(|it| matches!(it.kind, NoticeKind::KeptRun(_)));
    view! {
        <div class="notice" class:shown=move || store.notice.with(Option::is_some) class:kept-run=is_kept_run>
            <p aria-live="polite" prop:textContent=move || store.notice.get().map(|notice| notice.text)></p>
            {offer}
            {move || store.notice.with(Option::is_some).then(close)}
        </div>
    }
}

/// Shows a notice that answers a press. On some pages the notice is part of the first screen, and the button may stand
/// far below it.
pub fn answer_press(store: Store, text: String) {
    store.notify(text);
    request_animation_frame(|| {
        let Ok(Some(notice)) = document().query_selector(".notice.shown") else { return };
        if notice.get_bounding_client_rect().top() < 0.0 {
            window().scroll_to_with_x_and_y(0.0, 0.0);
        }
    });
}
