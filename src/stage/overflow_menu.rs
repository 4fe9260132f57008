//! The overflow menu ("···") beside the time slider. It holds the less common controls: stepping, undo,
//! speed, display options and the list of shortcuts. Its contents are loaded lazily.

use leptos::prelude::*;
use leptos::web_sys::KeyboardEvent;

use super::bar_items::{Clock, IconButton};
use super::recent_runs::RecentRuns;
use super::view_switch::ViewSwitch;
use crate::browser::page_config::{attribute, set_attribute};
use crate::browser::start_script::choose_theme;
use crate::browser::toggle_full_screen;
use crate::controls::dropdowns::{Customer, ItemChoice, Speed};
use crate::controls::{AddServer, MakeSlide};
use crate::lazy::{SharedView, shared_view};
use crate::slides::lecture;
use crate::store::Store;
use crate::widgets::focus::focus;
use crate::widgets::shapes::StaticPicture;
use crate::widgets::{Icon, on_press_outside};
use player::Action;
use player::host::url_params::{Page, StageView, Theme};
use scene::cluster::symbol_key::{self, SAMPLE_SIZE};
use scene::graphics::shape::Shape;
use scene::selection::Selection;

const KEYS: [&str; 7] = ["play", "step", "undo", "servers", "actions", "speed", "more"];

#[component]
pub fn OverflowMenu(store: Store) -> impl IntoView {
    let name = store.text("button.more");
    let open = store.overflow_open;
    let button = NodeRef::<leptos::html::Button>::new();
    let close_on_escape = move |event: KeyboardEvent| {
        if event.key() == "Escape" && open.get_untracked() {
            event.prevent_default();
            event.stop_propagation();
            open.set(false);
            // Closing the menu removes the focused element, so focus the menu button.
            if let Some(button) = button.get_untracked() {
                focus(&button);
            }
        }
    };
    view! {
        <div class="view" on:keydown=close_on_escape>
            <button
                type="button"
                class="press"
                node_ref=button
                aria-label=name.clone()
                title=name
                aria-expanded=move || open.get().to_string()
                on:click=move |_| open.update(|open| *open = !*open)
            >
                <Icon name="more"/>
            </button>
            {move || open.get().then(|| shared_view(store, SharedView::OverflowMenu))}
        </div>
    }
}

#[component]
pub fn Opened(store: Store) -> impl IntoView {
    on_press_outside(move |_| store.overflow_open.set(false));
    // The Raft view and the sandbox have their step buttons in the playback bar.
    let is_raft = attribute("data-raft").is_some();
    let is_sandbox = store.is_full(Page::Sandbox);
    let has_recent_runs = store.player.read_value().has_recent_runs();
    let theme = attribute("data-theme").unwrap_or_else(|| "auto".to_string());
    let options = Theme::ALL.map(Theme::name).map(|name| {
        let chosen = name == theme;
        view! { <option value=name prop:selected=chosen>{store.text(&format!("view.{name}"))}</option> }
    });
    let keys = KEYS
        .into_iter()
        .filter(move |name| store.abilities().act || ["play", "step", "speed"].contains(name));
    let lines = keys.map(|name| view! { <li>{key_help(store, name)}</li> });
    let attribute_switch = move |name: &'static str, on: &'static str, key: &str| {
        let is_on = attribute(name).as_deref() == Some(on);
        view! {
            <label class="switch">
                <input
                    type="checkbox"
                    prop:checked=is_on
                    on:change:target=move |event| set_attribute(name, event.target().checked().then_some(on))
                />
                <span>{store.text(key)}</span>
            </label>
        }
    };
    view! {
        <div class="popup">
            <div class="steps">
                {(!is_raft && !is_sandbox && !lecture::is_in_lecture(store)).then(|| view! {
                    <IconButton store key="button.back" icon="back" action=|_| Action::Back/>
                    <IconButton store key="button.step" icon="step" action=|_| Action::Step/>
                })}
                {store.abilities().act.then(|| view! {
                    <IconButton store key="button.undo" icon="undo" action=|_| Action::Undo possible=|frame| frame.history.can_undo() class:undo=true/>
                    <IconButton store key="button.redo" icon="redo" action=|_| Action::Redo possible=|frame| frame.history.can_redo/>
                    <IconButton store key="button.start-over" icon="start-over" action=|_| Action::StartOver class:start-over=true/>
                })}
                <FullScreen store/>
                {(store.shows_episode() && store.page() == Page::Home).then(|| view! { <Clock store/> })}
            </div>
            {has_recent_runs.then(|| view! { <RecentRuns store/> })}
            // Where the switch beside the picture has no room for it.
            {store.abilities().act.then(|| view! { <ViewSwitch store views=&[StageView::Timeline]/> })}
            {(!is_sandbox || !store.shows_episode()).then(|| view! { <AddServer store/> })}
            // Where the playback bar has no room for it.
            {is_sandbox.then(|| view! { <MakeSlide store/> })}
            {store.offers_experiments().then(|| view! { <OpenExperiments store/> })}
            <SymbolKey store/>
            <Speed store/>
            {(is_raft && store.abilities().customers).then(|| view! { <Customer store/> })}
            {store.abilities().customers.then(|| view! { <ItemChoice store/> })}
            <label>
                <span>{store.text("view.theme")}</span>
                <select on:change:target=move |event| choose_theme(&event.target().value())>
                    {options.collect_view()}
                </select>
            </label>
            {attribute_switch("data-present", "1", "view.present")}
            {attribute_switch("data-faces", "0", "view.plain")}
            <label class="switch">
                <input
                    type="checkbox"
                    prop:checked=move || store.letter_shortcuts.get()
                    on:change:target=move |event| crate::controls::shortcuts::switch_characters(store, event.target().checked())
                />
                <span>{store.text("view.letters")}</span>
            </label>
            <p class="title">{store.text("view.keys")}</p>
            <ul>{lines.collect_view()}</ul>
        </div>
    }
}

/// On a slide, Space belongs to the clicker.
fn key_help(store: Store, name: &str) -> String {
    if name == "play" && store.presses().is_some() {
        return store.text("view.key-press");
    }
    store.text(&format!("view.key-{name}"))
}

/// A narrow window has room for the offer only until the first action.
#[component]
fn OpenExperiments(store: Store) -> impl IntoView {
    let open = move |_| {
        store.overflow_open.set(false);
        store.selected.set(Some(Selection::Experiments));
    };
    view! { <button type="button" class="big open-experiments" on:click=open>{store.text("experiment.name")}</button> }
}

#[component]
fn SymbolKey(store: Store) -> impl IntoView {
    let item = move |(key, sample): (String, Shape)| {
        view! { <p><StaticPicture size=(SAMPLE_SIZE, SAMPLE_SIZE) shapes=vec![sample]/><span>{store.text(&key)}</span></p> }
    };
    view! {
        <details class="symbols">
            <summary>{store.text("symbols.name")}</summary>
            {symbol_key::items().into_iter().map(item).collect_view()}
        </details>
    }
}

#[component]
fn FullScreen(store: Store) -> impl IntoView {
    let name = store.text("button.full-screen");
    // Full screen is unavailable on iPhones and in iframes without permission.
    document().fullscreen_enabled().then(|| view! {
        <button type="button" class="press" aria-label=name.clone() title=name on:click=|_| toggle_full_screen()>
            <Icon name="full-screen"/>
        </button>
    })
}
