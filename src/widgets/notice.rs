//! Shows the message in `Store::notice`, such as the reason why an action was refused, until the user
//! dismisses it. Screen readers announce it without interrupting.

use std::time::Duration;

use leptos::prelude::*;

use super::Icon;
use crate::store::Store;
use player::{Action, NoticeKind};

/// How long the notice offers Undo, and covers other buttons.
const UNDO_OFFER: Duration = Duration::from_secs(10);

/// The live region always exists, so that screen readers announce new text in it.
#[component]
pub fn Notice(store: Store) -> impl IntoView {
    let shown = Memo::new(move |_| {
        let warning = || player::Notice { text: store.text("recent.refused"), kind: NoticeKind::NotSaved };
        store.notice.get().or_else(|| store.is_run_refused.get().then(warning))
    });
    let is_warning = move || shown.read().as_ref().is_some_and(|it| it.kind == NoticeKind::NotSaved);
    let dismiss = move || if is_warning() { store.is_run_refused.set(false) } else { store.notice.set(None) };
    let close = move || {
        view! {
            <button type="button" class="close" aria-label=store.text("button.dismiss") on:click=move |_| dismiss()>
                <Icon name="close"/>
            </button>
        }
    };
    let offer = move || {
        let notice = shown.get()?;
        let kind = notice.kind.clone();
        let key = match kind {
            NoticeKind::Plain | NoticeKind::NotSaved | NoticeKind::MissingPart { is_gone: false } => {
                return None;
            }
            NoticeKind::MissingPart { is_gone: true } => "card.reload",
            NoticeKind::TooLong(_) => "share.open-anyway",
            NoticeKind::Replaced => {
                set_timeout(move || drop(store.notice.write().take_if(|shown| *shown == notice)), UNDO_OFFER);
                "button.undo"
            }
        };
        let class = (!matches!(kind, NoticeKind::MissingPart { .. })).then_some("link");
        let press = move |_| match kind.clone() {
            NoticeKind::TooLong(action) => {
                store.notice.set(None);
                store.dispatch(action);
            }
            NoticeKind::Replaced => store.dispatch(Action::Undo),
            NoticeKind::Plain | NoticeKind::NotSaved | NoticeKind::MissingPart { .. } => {
                _ = window().location().reload()
            }
        };
        Some(view! { <button type="button" class=class on:click=press>{store.text(key)}</button> })
    };
    view! {
        <div class="notice" class:shown=move || shown.with(Option::is_some) class:warning=is_warning>
            <p aria-live="polite" prop:textContent=move || shown.get().map(|notice| notice.text)></p>
            {offer}
            {move || shown.with(Option::is_some).then(close)}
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
