//! Shows the message in `Store::notice`, such as the reason why an action was refused, until the user
//! dismisses it. Screen readers announce it without interrupting.

use std::time::Duration;

use leptos::prelude::*;

use super::Icon;
use crate::store::Store;
use player::{Action, NoticeKind};

/// How long the notice offers a replaced run, and covers other buttons. The overflow menu goes on offering it.
const UNDO_OFFER: Duration = Duration::from_secs(10);

/// The live region always exists, so that screen readers announce new text in it.
#[component]
pub fn Notice(store: Store) -> impl IntoView {
    let shown = Memo::new(move |_| {
        let kept_run = || player::Notice { text: store.text("setup.restarted"), kind: NoticeKind::KeptRun };
        store.notice.get().or_else(|| store.mentions_kept_run.get().then(kept_run))
    });
    let is_kept_run = move || shown.read().as_ref().is_some_and(|it| it.kind == NoticeKind::KeptRun);
    let dismiss =
        move || if is_kept_run() { store.mentions_kept_run.set(false) } else { store.notice.set(None) };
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
            NoticeKind::Plain | NoticeKind::MissingPart { is_gone: false } => return None,
            NoticeKind::MissingPart { is_gone: true } => "card.reload",
            NoticeKind::TooLong(_) => "share.open-anyway",
            NoticeKind::KeptRun => "setup.undo",
            NoticeKind::Replaced => {
                set_timeout(move || drop(store.notice.write().take_if(|shown| *shown == notice)), UNDO_OFFER);
                "setup.undo"
            }
        };
        let class = (!matches!(kind, NoticeKind::MissingPart { .. })).then_some("link");
        let press = move |_| match kind.clone() {
            NoticeKind::TooLong(action) => {
                store.notice.set(None);
                store.dispatch(action);
            }
            NoticeKind::KeptRun => store.open_kept_run(),
            NoticeKind::Replaced => store.dispatch(Action::UndoRun),
            NoticeKind::Plain | NoticeKind::MissingPart { .. } => _ = window().location().reload(),
        };
        Some(view! { <button type="button" class=class on:click=press>{store.text(key)}</button> })
    };
    view! {
        <div class="notice" class:shown=move || shown.with(Option::is_some) class:kept-run=is_kept_run>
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
