//! The logs panel of "Look inside", with a row per server and a column per index. It has the stage's
//! marks: a cell's number and color show the entry's term, ✓ that it is committed, and ● and ▲ the leader's
//! matchIndex and nextIndex.
//!
//! Long logs are shown through a fixed-width window, which follows the newest entries until the user
//! moves it.

use leptos::prelude::*;
use leptos::web_sys::KeyboardEvent;

use super::commit_rule::CommitRule;
use crate::store::Store;
use crate::widgets::frame_memo;
use model::frame::{Entry, Frame, LOG_COLUMNS, Progress, Server};
use model::ids::ServerId;
use player::Action;
use scene::graphics::icons;
use scene::paint;
use scene::selection::Selection;
use scene::text::labels;

/// The last index of the longest log.
fn max_last_index(frame: &Frame) -> u64 {
    frame.servers.iter().map(|server| server.last_index).max().unwrap_or(0)
}

/// The first index of the window that shows the newest entries. It stays at 1 until a log fills all
/// columns.
fn newest_window_start(frame: &Frame) -> u64 {
    (max_last_index(frame) + 1).saturating_sub(COLUMNS).max(1)
}

const COLUMNS: u64 = LOG_COLUMNS as u64;

/// The number of columns is fixed, so that nothing moves when a log grows.
#[component]
pub fn Logs(store: Store) -> impl IntoView {
    let first = frame_memo(store, |frame| frame.first_column.unwrap_or(newest_window_start(frame)));
    let first = Signal::from(first);
    let ids = frame_memo(store, |frame| frame.server_ids().collect::<Vec<_>>());
    let headings =
        (0..COLUMNS).map(|nth| view! { <Heading store index=Signal::derive(move || first.get() + nth)/> });
    follow_selection(store, first);
    let scroll = NodeRef::new();
    scroll_to_newest(store, first, scroll);
    view! {
        <section class="panel logs">
            <Pager store first/>
            <div
                class="scroll"
                node_ref=scroll
                role="group"
                tabindex="0"
                aria-label=store.text("table.logs")
                on:keydown=move |event| on_key(store, &event)
            >
                <table>
                    <caption>{store.text("table.logs")}</caption>
                    <thead>
                        <tr>
                            <th scope="col"><span class="unseen">{store.text("table.server")}</span></th>
                            {headings.collect_view()}
                        </tr>
                    </thead>
                    <tbody>
                        <For
                            each=move || ids.get()
                            key=|id| *id
                            children=move |id| view! { <LogRow store id first/> }
                        />
                    </tbody>
                </table>
            </div>
            <p class="nothing" aria-hidden="true">{store.text("inspect.logs-legend")}</p>
            <CommitRule store/>
        </section>
    }
}

/// The buttons that page through a long log.
#[component]
fn Pager(
    store: Store,
    /// The index of the first column.
    first: Signal<u64>,
) -> impl IntoView {
    let newest = frame_memo(store, newest_window_start);
    let earlier = Memo::new(move |_| (first.get() > 1).then(|| first.get().saturating_sub(COLUMNS).max(1)));
    let later = Memo::new(move |_| (first.get() < newest.get()).then(|| first.get() + COLUMNS));
    let is_needed = move || newest.get() > 1;
    // Paging forward to the newest entries makes the window follow them again.
    let go = move |to: Option<u64>| {
        if to.is_some() {
            store.dispatch(Action::ScrollLogs(to.filter(|to| *to < newest.get_untracked())));
        }
    };
    view! {
        <div class="window" class:is-needed=is_needed>
            <button
                type="button"
                aria-disabled=move || earlier.get().is_none().then_some("true")
                on:click=move |_| go(earlier.get_untracked())
            >
                {store.text("logs.earlier")}
            </button>
            <button
                type="button"
                aria-disabled=move || later.get().is_none().then_some("true")
                on:click=move |_| go(later.get_untracked())
            >
                {store.text("logs.later")}
            </button>
        </div>
    }
}

/// If the table is wider than its panel, scrolls to the newest column when a log grows.
fn scroll_to_newest(store: Store, first: Signal<u64>, scroll: NodeRef<leptos::html::Div>) {
    let newest = frame_memo(store, max_last_index);
    Effect::new(move |before: Option<u64>| {
        let now = newest.get();
        if before < Some(now)
            && let Some(scroll) = scroll.get()
        {
            // The first column holds the names of the servers, and `nth-child` counts from 1.
            let column = now.saturating_sub(first.get_untracked()) + 2;
            let heading = scroll.query_selector(&format!("thead th:nth-child({column})"));
            if let Ok(Some(heading)) = heading {
                let hidden =
                    heading.get_bounding_client_rect().right() - scroll.get_bounding_client_rect().right();
                scroll.set_scroll_left(scroll.scroll_left() + hidden.max(0.0).ceil() as i32);
            }
        }
        now
    });
}

/// Moves the window to the selected index.
fn follow_selection(store: Store, first: Signal<u64>) {
    Effect::new(move |_| {
        let Some(Selection::Entry(index)) = store.selected.get() else { return };
        let first = first.get_untracked();
        let newest = store.frame.with_untracked(newest_window_start);
        let to = match index {
            _ if (first..first + COLUMNS).contains(&index) => return,
            _ if index >= newest => None,
            _ => Some(index.saturating_sub(COLUMNS / 2).clamp(1, newest)),
        };
        store.dispatch(Action::ScrollLogs(to));
    });
}

/// A column heading, which is a button that inspects this index in all logs. Keyboard users press Left
/// and Right in the table instead.
#[component]
fn Heading(
    store: Store,
    /// The log index of this column.
    index: Signal<u64>,
) -> impl IntoView {
    let is_selected = move || store.selected.get() == Some(Selection::Entry(index.get()));
    view! {
        <th scope="col" class:is-chosen=is_selected>
            <button
                type="button"
                tabindex="-1"
                on:click=move |_| store.selected.set(Some(Selection::Entry(index.get())))
                prop:textContent=move || index.get().to_string()
            ></button>
        </th>
    }
}

/// Left and Right inspect the next index in that direction, beginning with the newest.
fn on_key(store: Store, event: &KeyboardEvent) {
    let last = store.frame.with_untracked(max_last_index);
    let current = match store.selected.get_untracked() {
        Some(Selection::Entry(index)) => Some(index),
        _ => None,
    };
    let next_index = match (event.key().as_str(), current) {
        ("ArrowLeft", Some(index)) => index.saturating_sub(1).max(1),
        ("ArrowRight", Some(index)) => (index + 1).min(last),
        ("ArrowLeft" | "ArrowRight" | "Enter", None) => last,
        ("Escape", Some(_)) => return store.selected.set(None),
        _ => return,
    };
    event.prevent_default();
    if last > 0 {
        store.selected.set(Some(Selection::Entry(next_index)));
    }
}

#[derive(Clone, PartialEq)]
struct Cell {
    class: String,
    term: u64,
    icon: &'static str,
    text: String,
}

fn cell(store: Store, server: &Server, found: &Entry) -> Cell {
    Cell {
        class: paint::entry_class(server, found),
        term: found.term,
        icon: found.item.map_or("", |item| item.name()),
        text: labels::cell(server, found, &store.words()),
    }
}

/// The replication progress of this server, as tracked by the leader with the highest term.
fn leader_progress(frame: &Frame, id: ServerId) -> Option<Progress> {
    frame.leader()?.progress.iter().find(|progress| progress.server == id).cloned()
}

#[component]
fn LogRow(
    store: Store,
    id: ServerId,
    /// The index of the first column.
    first: Signal<u64>,
) -> impl IntoView {
    let server = frame_memo(store, move |frame| frame.server(id).cloned());
    let known = frame_memo(store, move |frame| leader_progress(frame, id));
    let with = move |nth: u64, select: fn(Store, &Server, u64) -> Option<Cell>| {
        server.with(|server| select(store, server.as_ref()?, first.get() + nth))
    };
    let cells = (0..COLUMNS).map(|nth| {
        let shown = Memo::new(move |_| {
            with(nth, |store, server, index| {
                server.entry(index).map(|entry| cell(store, server, entry))
            })
        });
        let known = move |select: fn(&Progress) -> u64| {
            Memo::new(move |_| known.with(|known| known.as_ref().map(select)) == Some(first.get() + nth))
        };
        view! { <LogCell shown matched=known(|progress| progress.matched) next=known(|progress| progress.next)/> }
    });
    view! {
        <tr>
            <th scope="row" translate="no">{id.to_string()}</th>
            {cells.collect_view()}
        </tr>
    }
}

#[component]
fn LogCell(
    shown: Memo<Option<Cell>>,
    /// The leader knows that the logs match up to here.
    matched: Memo<bool>,
    /// The leader will send this entry next.
    next: Memo<bool>,
) -> impl IntoView {
    let class =
        move || shown.with(|cell| cell.as_ref().map_or("no-entry".to_string(), |cell| cell.class.clone()));
    let icon = Signal::derive(move || shown.with(|cell| cell.as_ref().map_or("", |cell| cell.icon)));
    view! {
        <td class:is-matched=matched class:is-next=next>
            <span class=class aria-hidden="true" translate="no">
                {move || shown.with(|cell| cell.as_ref().map(|cell| cell.term.to_string()))}
                <EntryIcon name=icon/>
            </span>
            <span class="unseen" prop:textContent=move || shown.with(|cell| cell.as_ref().map(|cell| cell.text.clone()))></span>
        </td>
    }
}

/// The icon of an entry or item. It is hidden from screen readers, because the adjacent text says the
/// same.
#[component]
pub fn EntryIcon(
    /// A name that [`icons::entry`] knows. The empty name draws nothing.
    #[prop(into)]
    name: Signal<&'static str>,
) -> impl IntoView {
    let data = move || icons::entry(name.get());
    view! {
        <svg class="entry-sign" viewBox="-8 -8 16 16" aria-hidden="true"><path class="edge" d=data></path></svg>
    }
}
