//! A footer that appears only in print. It gives the simulated time of the printed picture, and a link
//! and QR code that reopen the run at that time. The link comes from the worker, so it is prepared in
//! advance whenever playback pauses.

use leptos::prelude::*;

use super::local_link_note;
use crate::browser::site;
use crate::lazy::{SharedView, shared_view};
use crate::store::Store;
use crate::widgets::clock_memo;
use crate::widgets::shapes::StaticPicture;
use model::wire::{ExportedRun, FromWorker, ToWorker};
use scene::graphics::qr;
use scene::text::labels;

/// Prepare the footer only after the run has been paused for this many milliseconds, so that stepping
/// through a run does not export it at every step.
const PREPARE_DELAY_MS: u64 = 250;

#[component]
pub fn PrintFooter(store: Store) -> impl IntoView {
    let position = clock_memo(store, |frame| (frame.event_count, frame.at));
    Effect::new(move |pending: Option<Option<TimeoutHandle>>| {
        if let Some(Some(pending)) = pending {
            pending.clear();
        }
        let asked = position.get();
        if store.print_run.with_untracked(Option::is_some) {
            store.print_run.set(None);
        }
        if store.playing.get() {
            return None;
        }
        let show = move |reply: FromWorker| {
            if position.get_untracked() == asked && !store.playing.get_untracked() {
                store.print_run.set(Some(reply.into_shared()));
            }
        };
        let prepare = move || store.ask(ToWorker::Share, show);
        set_timeout_with_handle(prepare, std::time::Duration::from_millis(PREPARE_DELAY_MS)).ok()
    });
    view! { <aside class="on-paper" aria-hidden="true" translate="no">{move || shared_view(store, SharedView::Print(store.print_run.get()))}</aside> }
}

pub fn footer_content(store: Store, shared: Option<ExportedRun>) -> impl IntoView {
    // While the run plays there is no prepared link, so link to the page instead.
    let link = shared.and_then(|shared| crate::share::link_to(&shared)).or_else(|| site::link(None));
    let note = local_link_note(store).filter(|_| link.is_some());
    let at = store.frame.read_untracked().at;
    let moment = labels::time_short(at, &store.words());
    let code = link.as_deref().and_then(qr::code);
    view! {
        <p>{format!("{} · {moment}", document().title())} <br/> <a tabindex="-1" href=link.clone()>{link.clone()}</a> <br/> {note}</p>
        {code.map(|code| view! {
            <div style=("--modules", code.size.to_string())><StaticPicture size=(code.size, code.size) shapes=code.shapes()/></div>
        })}
    }
}
