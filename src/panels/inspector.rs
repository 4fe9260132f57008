//! The inspector shows details of the selected server, link, message or log index: its state with an
//! explanation, the available actions, and its latest events. It appears above the open panel while
//! `Store::selected` is set. `scene::selection` produces the content.

use leptos::prelude::*;
use leptos::web_sys::{KeyboardEvent, ScrollIntoViewOptions, ScrollLogicalPosition};

use crate::store::Store;
use crate::widgets::Icon;
use crate::widgets::focus::{focus_server, focus_without_scroll};
use model::frame::{Frame, Line};
use model::ids::ServerId;
use player::Action;
use scene::selection::actions::MenuAction;
use scene::selection::{InspectTarget, Inspection, inspect};
use scene::text::labels;

use super::command_button::CommandButton;
use super::disk::{DiskFaults, DiskTable, selected_server};

/// The inspector lists only the latest events of a server.
const LAST_SHOWN: usize = 4;

/// Renders the inspector while something is selected.
#[component]
pub fn Inspector(store: Store) -> impl IntoView {
    let found = Memo::new(move |_| {
        let selected = store.selected.get()?;
        store.tick.track();
        store.frame.with(|frame| {
            let frame = frame.as_ref()?;
            Some(store.words.with_value(|words| inspect(frame, selected, words)))
        })
    });
    let is_open = Memo::new(move |_| store.selected.with(Option::is_some));
    // The user may have selected something before the panels finished loading.
    if is_open.get_untracked() {
        focus_inspector();
    }
    move || is_open.get().then(|| view! { <Opened store found/> })
}

/// Whether the panels are displayed. They are hidden on embedded pages, in presentation mode and in the
/// rulebook.
pub fn is_available() -> bool {
    document().get_element_by_id("panels").is_some_and(|panels| panels.client_width() > 0)
}

/// Focuses the inspector once it has rendered. Scrolls only far enough to show its first buttons, so
/// that as much of the stage as possible stays visible.
pub fn focus_inspector() {
    leptos::task::spawn_local(async {
        leptos::task::tick().await;
        let find = |selector| document().query_selector(selector).ok().flatten();
        let (Some(text), Some(buttons)) = (find(".inspector .scroll"), find(".inspector .do")) else {
            // The panels are not loaded yet. Scrolling them into view loads them.
            return find("#panels").iter().for_each(|panels| panels.scroll_into_view());
        };
        focus_without_scroll(&text);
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
    let inspected = store.selected.get_untracked();
    store.selected.set(None);
    if let Some(InspectTarget::Server(id)) = inspected {
        focus_server(id);
    }
}

#[component]
fn Opened(
    store: Store,
    /// The inner `None` means that the selected object no longer exists.
    found: Memo<Option<Option<Inspection>>>,
) -> impl IntoView {
    let of = move |select: fn(&Inspection) -> Vec<String>| {
        Memo::new(move |_| {
            found.with(|found| found.as_ref().and_then(Option::as_ref).map(select).unwrap_or_default())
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
    let disk = Memo::new(move |_| inspected(store));
    let action = move |item: MenuAction| view! { <CommandButton store item/> };
    let other = move |(selected, name): (InspectTarget, String)| {
        view! { <li><button type="button" on:click=move |_| store.selected.set(Some(selected))>{name}</button></li> }
    };
    let line = move |line: Line| view! { <RecentEvent store line/> };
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
                    <Icon name="close"/>
                </button>
            </header>
            <div class="scroll" role="group" tabindex="0" aria-label=heading>
                <ul class="sentences">
                    <For each=move || sentences.get() key=Clone::clone children=|sentence| view! { <li>{sentence}</li> }/>
                </ul>
                <div class="do">
                    <For each=move || actions.get() key=Clone::clone children=action/>
                </div>
                <Section store key="disk.heading" shown=Signal::derive(move || disk.with(Option::is_some))>
                    {move || disk.get().map(|id| view! {
                        <DiskTable store id/>
                        <DiskFaults store/>
                    })}
                </Section>
                <Section store key="inspect.recent-events" shown=Signal::derive(move || last.with(|last| !last.is_empty()))>
                    <ol><For each=move || last.get() key=|line| (line.event_number, line.at, line.text.clone()) children=line/></ol>
                </Section>
                <Section store key="inspect.related" shown=Signal::derive(move || others.with(|others| !others.is_empty()))>
                    <ul class="others"><For each=move || others.get() key=Clone::clone children=other/></ul>
                </Section>
            </div>
        </section>
    }
}

/// A section with a heading, hidden while it has nothing to show.
#[component]
fn Section(store: Store, key: &'static str, shown: Signal<bool>, children: Children) -> impl IntoView {
    view! {
        <div class="part" hidden=move || !shown.get()>
            <h3>{store.text(key)}</h3>
            {children()}
        </div>
    }
}

/// The inspected server, if it is a cluster member. The machines of the load simulation have no disk to
/// show.
fn inspected(store: Store) -> Option<ServerId> {
    let id = selected_server(store)?;
    let shows_disk = |frame: &Frame| frame.servers.iter().any(|server| server.id == id);
    store.frame.with(|frame| frame.as_ref().is_some_and(shows_disk).then_some(id))
}

/// The latest events of the inspected server.
fn last_lines(store: Store) -> Vec<Line> {
    let Some(id) = selected_server(store) else { return Vec::new() };
    store.lines.with(|lines| {
        let here = lines.iter().rev().filter(|line| line.server == Some(id));
        here.take(LAST_SHOWN).cloned().collect()
    })
}

/// A button that seeks to a recent event of the inspected server.
#[component]
fn RecentEvent(store: Store, line: Line) -> impl IntoView {
    let time = store.words.with_value(|words| labels::time(line.at, words));
    let text = store.fill(&line.text, &line.args);
    view! {
        <li>
            <button type="button" on:click=move |_| store.dispatch(Action::GoToEvent(line.event_number))>
                <time>{time}</time>" "<span>{text}</span>
            </button>
        </li>
    }
}
