//! The list of the messages in flight, each with Drop and Delay. `scene::sandbox::queue` supplies its rows.

use leptos::html::Div;
use leptos::prelude::*;
use leptos::web_sys::MouseEvent;

use super::queue_input::QueueInput;
use crate::browser::page_config::matches_media;
use crate::store::Store;
use crate::widgets::focus::focus_without_scroll;
use crate::widgets::shapes::ShapeGroup;
use crate::widgets::tap_guard::ClickSeries;
use crate::widgets::{around_target, frame_memo};
use model::command::Command;
use model::words::plain;
use player::Action;
use scene::cluster::message::Look;
use scene::sandbox::queue::{Fate, Queue, Row, RowId, remark};
use scene::selection::Selection;
use scene::text::labels::args;

/// With more rows than this, the hint makes room.
const ROWS_WITH_HINT: usize = 1;

#[component]
pub fn MessageQueue(store: Store, place: NodeRef<Div>) -> impl IntoView {
    let queue = Memo::new(move |previous: Option<&Queue>| {
        store.tick.track();
        let (frame, words) = (store.frame.read(), store.words());
        let look = if store.shows_raft() { Look::Numbers } else { Look::Items };
        // With nothing to unfold, the heartbeats' row must not vanish under the mouse or the focus.
        let is_between_heartbeats =
            frame.packets.is_empty() && frame.dropped.is_empty() && store.playing.get();
        if store.is_moving() || is_between_heartbeats {
            Queue::moving(&frame, look, &words)
        } else {
            Queue::standing(&frame, previous.unwrap_or(&Queue::default()), look, &words)
        }
    });
    let row_ids = Memo::new(move |_| queue.read().rows.iter().map(|row| row.row_id).collect::<Vec<_>>());
    let input = QueueInput::new(store, queue);
    let remark = frame_memo(store, move |frame| remark(frame, &store.words()));
    // A finger that moves up or down scrolls the page.
    let drag = if matches_media("(any-pointer: coarse)") { "queue.hint-swipe" } else { "queue.hint-drag" };
    let hint = ["queue.hint-press", drag, "queue.hint-waits"].map(|key| store.text(key)).join("\n");
    let foot = Memo::new(move |_| {
        remark.get().or_else(|| (row_ids.read().len() <= ROWS_WITH_HINT).then(|| hint.clone()))
    });
    let count = Memo::new(move |_| queue.read().count.filter(|count| *count > 0));
    let is_empty = Memo::new(move |_| row_ids.read().is_empty());
    view! {
        <div class="queue" class:empty=is_empty node_ref=place>
            <p class="named" aria-hidden="true">
                <b prop:textContent=move || store.text(if is_empty.get() { "queue.empty" } else { "stage.messages" })></b>" "
                <span prop:textContent=move || count.get().map(|count| count.to_string())></span>
            </p>
            <ul
                class="message-list"
                aria-label=store.text("stage.messages")
                tabindex="-1"
                on:pointermove=move |event| input.point(&event)
                on:pointerdown=move |event| input.point(&event)
                on:pointerleave=move |event| if event.pointer_type() == "mouse" { input.stop_pointing() }
                on:focusin=move |event| input.focus_in(&event)
                on:focusout=move |event| input.focus_out(&event)
                on:keydown=move |event| input.on_key(store, &event)
            >
                <For each=move || row_ids.get() key=|row_id| *row_id children=move |row_id| view! { <Item store queue row_id input/> }/>
            </ul>
            <p class="foot" prop:textContent=move || foot.get().unwrap_or_default()></p>
        </div>
    }
}

#[component]
fn Item(store: Store, queue: Memo<Queue>, row_id: RowId, input: QueueInput) -> impl IntoView {
    let row = Memo::new(move |_| queue.read().rows.iter().find(|row| row.row_id == row_id).cloned());
    // The rows are computed on every tick. Writing an unchanged text would replace its node, and the browser would
    // then match every `:has()` rule of the page again.
    let text = move |of: fn(&Row) -> &str| {
        Memo::new(move |_| row.read().as_ref().map(of).unwrap_or_default().to_string())
    };
    let route = text(|row| &row.route);
    let status = text(|row| &row.status);
    // Nobody can listen to a running countdown. Time waits as soon as a row has the focus.
    let is_silent = move || store.is_moving().then_some("true");
    let fate = text(|row| row.fate.into());
    let id = Memo::new(move |_| row.read().as_ref()?.message());
    let clicks = ClickSeries::new();
    let pressed = move |event: MouseEvent| id.get_untracked().filter(|_| clicks.began_here(&event));
    let fault = move |label, name, command: fn(u64) -> Command| {
        let name = store.fill(name, &args([("route", plain(route.get_untracked()))]));
        let press = move |event: MouseEvent| {
            // The keyboard's focus goes on to the next row.
            if event.detail() > 0 {
                around_target(&event, ".stage").iter().for_each(focus_without_scroll);
            }
            pressed(event).into_iter().for_each(|id| store.dispatch(Action::Commands(vec![command(id)])));
        };
        view! { <button type="button" class="fault" tabindex="-1" aria-label=name on:click=press>{store.text(label)}</button> }
    };
    let select = move |event| {
        if let Some(id) = pressed(event) {
            store.selected.set(Some(Selection::Message(id)));
            input.stop_pointing();
        }
    };
    let class = move || {
        let is_outlined = id.get().is_some() && store.outlined() == id.get().map(Selection::Message);
        format!("{}{}", fate.get(), if is_outlined { " pointed" } else { "" })
    };
    view! {
        <li class=class data-message=move || id.get()>
            <button
                type="button"
                class="pick"
                aria-description=text(|row| &row.description)
                aria-haspopup=move || id.get().map(|_| "dialog")
                disabled=move || row.read().as_ref().is_some_and(|row| row.fate == Fate::Dropped)
                tabindex=move || if input.tab_stop.get() == Some(row_id) { "0" } else { "-1" }
                on:click=select
            >
                <svg class="symbol" viewBox="-16 -16 32 32" aria-hidden="true">
                    <ShapeGroup class="" shapes=Signal::derive(move || Vec::from_iter(row.get().map(|row| row.symbol)))/>
                </svg>
                <b prop:textContent=route></b>
                <span prop:textContent=text(|row| &row.content)></span>
                <small translate="no" aria-hidden=is_silent hidden=move || status.read().is_empty()>{status}</small>
            </button>
            <Show when=move || id.get().is_some() && store.abilities().act && !store.settings.read_value().only_steps && store.selected.read().is_none()>
                {fault("button.drop", "queue.drop-this", |message| Command::Drop { message })}
                {fault("queue.delay", "queue.delay-this", |message| Command::Delay { message, ms: None })}
            </Show>
        </li>
    }
}
