//! The inspector shows details of the selected server, link, message or log index: its state with an
//! explanation, the available actions, and its latest events. It appears above the open panel while
//! `Store::chosen` is set. `scene::inspect` produces the content.

use leptos::prelude::*;
use leptos::web_sys::{KeyboardEvent, ScrollIntoViewOptions, ScrollLogicalPosition};

use crate::controls::keys::{focus_in_place, focus_server};
use crate::controls::parts::Sign;
use crate::state::{Click, Store};
use model::frame::{Frame, Line};
use model::ids::ServerId;
use scene::caption;
use scene::inspect::{Chosen, Inspected, inspect};
use scene::menu::Item;

use super::disk::{DiskTable, Harm, chosen_server};

/// The inspector lists only the latest events of a server.
const LAST_SHOWN: usize = 4;

/// Renders the inspector while something is selected.
#[component]
pub fn Inspector(store: Store) -> impl IntoView {
    let found = Memo::new(move |_| {
        let chosen = store.chosen.get()?;
        store.frame.with(|frame| {
            let frame = frame.as_ref()?;
            Some(store.words.with_value(|words| inspect(frame, chosen, words)))
        })
    });
    let is_open = Memo::new(move |_| store.chosen.with(Option::is_some));
    // The user may have selected something before the panels finished loading.
    if is_open.get_untracked() {
        focus_it();
    }
    move || is_open.get().then(|| view! { <Opened store found/> })
}

/// Whether the panels are displayed. They are hidden on embedded pages, in presentation mode and in the
/// rulebook.
pub fn has_room() -> bool {
    document().get_element_by_id("panels").is_some_and(|panels| panels.client_width() > 0)
}

/// Focuses the inspector once it has rendered. Scrolls only far enough to show its first buttons, so
/// that as much of the stage as possible stays visible.
pub fn focus_it() {
    leptos::task::spawn_local(async {
        leptos::task::tick().await;
        let find = |selector| document().query_selector(selector).ok().flatten();
        let (Some(text), Some(buttons)) = (find(".inspector .scroll"), find(".inspector .do")) else {
            // The panels are not loaded yet. Scrolling them into view loads them.
            return find("#panels").iter().for_each(|panels| panels.scroll_into_view());
        };
        focus_in_place(&text);
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        buttons.scroll_into_view_with_scroll_into_view_options(&options);
    });
}

fn close_on_escape(store: Store, event: &KeyboardEvent) {
    if event.key() != "Escape" {
        return;
    }
    event.prevent_default();
    event.stop_propagation();
    close(store);
}

/// Closes the inspector and returns the focus to the inspected server.
fn close(store: Store) {
    let looked_at = store.chosen.get_untracked();
    store.chosen.set(None);
    if let Some(Chosen::Server(id)) = looked_at {
        focus_server(id);
    }
}

#[component]
fn Opened(
    store: Store,
    /// The inner `None` means that the selected object no longer exists.
    found: Memo<Option<Option<Inspected>>>,
) -> impl IntoView {
    let of = move |look: fn(&Inspected) -> Vec<String>| {
        Memo::new(move |_| {
            found.with(|found| found.as_ref().and_then(Option::as_ref).map(look).unwrap_or_default())
        })
    };
    let title = of(|found| vec![found.title.clone()]);
    let sentences = of(|found| found.sentences.clone());
    let heading = move || title.get().pop().unwrap_or_else(|| store.text("inspect.gone"));
    let actions = Memo::new(move |_| {
        found.with(|found| {
            found.as_ref().and_then(Option::as_ref).map(|found| found.actions.clone()).unwrap_or_default()
        })
    });
    let others = Memo::new(move |_| {
        found.with(|found| {
            found.as_ref().and_then(Option::as_ref).map(|found| found.others.clone()).unwrap_or_default()
        })
    });
    let last = Memo::new(move |_| last_lines(store));
    let disk = Memo::new(move |_| looked_at(store));
    let action = move |item: Item| view! { <Do store item/> };
    let other = move |(chosen, name): (Chosen, String)| {
        view! { <li><button type="button" on:click=move |_| store.chosen.set(Some(chosen))>{name}</button></li> }
    };
    let line = move |line: Line| view! { <Last store line/> };
    view! {
        <section
            class="panel inspector"
            aria-label=store.text("inspect.heading")
            on:keydown=move |event| close_on_escape(store, &event)
        >
            <header>
                <h2 prop:textContent=heading></h2>
                <button
                    type="button"
                    class="close"
                    aria-label=store.text("inspect.close")
                    on:click=move |_| close(store)
                >
                    <Sign name="close"/>
                </button>
            </header>
            <div class="scroll" role="group" tabindex="0" aria-label=heading>
                <ul class="sentences">
                    <For each=move || sentences.get() key=Clone::clone children=|sentence| view! { <li>{sentence}</li> }/>
                </ul>
                <div class="do">
                    <For each=move || actions.get() key=Clone::clone children=action/>
                </div>
                <Part store key="disk.heading" shown=Signal::derive(move || disk.with(Option::is_some))>
                    {move || disk.get().map(|id| view! {
                        <DiskTable store id/>
                        <Harm store/>
                    })}
                </Part>
                <Part store key="inspect.last" shown=Signal::derive(move || last.with(|last| !last.is_empty()))>
                    <ol><For each=move || last.get() key=|line| (line.happened, line.at, line.text.clone()) children=line/></ol>
                </Part>
                <Part store key="inspect.around" shown=Signal::derive(move || others.with(|others| !others.is_empty()))>
                    <ul class="others"><For each=move || others.get() key=Clone::clone children=other/></ul>
                </Part>
            </div>
        </section>
    }
}

/// A section with a heading, hidden while it has nothing to show.
#[component]
fn Part(store: Store, key: &'static str, shown: Signal<bool>, children: Children) -> impl IntoView {
    view! {
        <div class="part" hidden=move || !shown.get()>
            <h3>{store.text(key)}</h3>
            {children()}
        </div>
    }
}

/// The inspected server, if it is a cluster member. The machines of the load simulation have no disk to
/// show.
fn looked_at(store: Store) -> Option<ServerId> {
    let id = chosen_server(store)?;
    let shows_disk = |frame: &Frame| frame.servers.iter().any(|server| server.id == id);
    store.frame.with(|frame| frame.as_ref().is_some_and(shows_disk).then_some(id))
}

/// The latest events of the inspected server.
fn last_lines(store: Store) -> Vec<Line> {
    let Some(id) = chosen_server(store) else { return Vec::new() };
    store.lines.with(|lines| {
        let here = lines.iter().rev().filter(|line| line.server == Some(id));
        here.take(LAST_SHOWN).cloned().collect()
    })
}

/// A button for an action. An unavailable action stays focusable, and explains why it is unavailable
/// when pressed.
#[component]
pub fn Do(
    store: Store,
    /// The action. If it is impossible, it carries the text key of the reason.
    item: Item,
) -> impl IntoView {
    let label = store.words.with_value(|words| item.label(words));
    let Item { command, impossible, .. } = item;
    let reason = impossible.map(|key| store.text(&key));
    let why = reason.clone();
    let press = move |_| match &why {
        None => store.click(Click::Do(command.clone())),
        Some(why) => store.notice.set(Some(why.clone())),
    };
    view! {
        <button type="button" aria-disabled=reason.is_some().then_some("true") title=reason on:click=press>
            {label}
        </button>
    }
}

/// A button that seeks to a recent event of the inspected server.
#[component]
fn Last(store: Store, line: Line) -> impl IntoView {
    let time = store.words.with_value(|words| caption::time(line.at, words));
    let text = store.fill(&line.text, &line.args);
    view! {
        <li>
            <button type="button" on:click=move |_| store.click(Click::GoTo(line.happened))>
                <time>{time}</time>" "<span>{text}</span>
            </button>
        </li>
    }
}
