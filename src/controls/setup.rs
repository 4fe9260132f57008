//! The sandbox's own controls around the picture.

use leptos::prelude::*;

use crate::store::Store;
use crate::store::selection::{PANEL_ID, toggle};
use crate::store::types::ShareTab;
use crate::widgets::focus::focus_without_scroll;
use crate::widgets::{Icon, around_target, frame_memo};
use model::rules::PAPER;
use player::Action;
use scene::selection::Selection;

#[component]
pub fn PaperSwitch(store: Store) -> impl IntoView {
    let is_paper = frame_memo(store, |frame| PAPER.iter().all(|rule| frame.rules.has(*rule)));
    let switch = move |is_paper| {
        let servers = store.frame.read_untracked().servers.len() as u8;
        store.dispatch(Action::SetUp { servers, is_paper: Some(is_paper) });
    };
    view! {
        <label class="switch paper-switch">
            <input type="checkbox" prop:checked=move || is_paper.get() on:change:target=move |event| switch(event.target().checked())/>
            <span>{store.text("variant.paper")}</span>
        </label>
    }
}

#[component]
pub fn StartEmpty(store: Store) -> impl IntoView {
    let press = move |event: leptos::ev::MouseEvent| {
        // Outside the panel, "Your actions" replaces this button.
        around_target(&event, ".selection, .stage").iter().for_each(focus_without_scroll);
        store.dispatch(Action::StartEmpty);
    };
    view! {
        <button type="button" class="start-empty" on:click=press>
            <Icon name="start-over"/>{store.text("setup.empty")}
        </button>
    }
}

#[component]
pub fn MakeSlide(store: Store) -> impl IntoView {
    view! {
        <button type="button" class="big make-slide" aria-haspopup="dialog" on:click=move |_| crate::share::open_dialog(store, ShareTab::Slide)>
            {store.text("make-slide.name")}
        </button>
    }
}

/// Opens a form in the panel.
#[component]
pub fn PanelButton(
    store: Store,
    target: Selection,
    id: &'static str,
    icon: &'static str,
    key: &'static str,
) -> impl IntoView {
    let is_open = move || store.selected.get() == Some(target);
    view! {
        <button
            type="button"
            id=id
            class="big"
            title=store.text(key)
            aria-expanded=move || is_open().to_string()
            aria-controls=move || is_open().then_some(PANEL_ID)
            on:click=move |_| toggle(store, target)
        >
            <Icon name=icon/><span>{store.text(key)}</span>
        </button>
    }
}
