//! The buttons of the panel. A button keeps its element when its action changes, so that it keeps the focus.

use leptos::prelude::*;
use leptos::web_sys::{KeyboardEvent, MouseEvent};

use super::details::DETAILS_ID;
use crate::store::Store;
use crate::store::selection::end_choice;
use crate::widgets::focus::{elements, move_among};
use crate::widgets::tap_guard::ClickSeries;
use player::Action;
use scene::selection::{Button, Inspection, Press, Selection};
use scene::text::labels;

/// The main actions, and the minor ones after them. Those of a server are its menu.
#[component]
pub fn Actions(store: Store, target: Selection, shown: Memo<Inspection>) -> impl IntoView {
    let menu = match target {
        Selection::Server(id) => Some(labels::menu(id, &store.words())),
        _ => None,
    };
    let is_menu = menu.is_some();
    let on_key = move |event: KeyboardEvent| {
        if is_menu {
            move_among(
                &elements(".selection [role=menuitem]"),
                &event,
                &["ArrowUp", "ArrowLeft"],
                &["ArrowDown", "ArrowRight"],
            );
        }
    };
    view! {
        <div class="verbs" role=is_menu.then_some("menu") aria-label=menu aria-describedby=is_menu.then_some(DETAILS_ID) on:keydown=on_key>
            <div class="major"><Buttons store is_menu has_tab_stop=true buttons=Memo::new(move |_| shown.read().main.clone())/></div>
            <div class="minor"><Buttons store is_menu buttons=Memo::new(move |_| shown.read().minor.clone())/></div>
        </div>
    }
}

#[component]
pub fn Buttons(
    store: Store,
    buttons: Memo<Vec<Button>>,
    #[prop(optional)] is_menu: bool,
    /// The Tab key reaches a menu only at its first item.
    #[prop(optional)]
    has_tab_stop: bool,
) -> impl IntoView {
    let button = move |nth: usize| {
        let button = move || buttons.read().get(nth).cloned();
        let reason =
            move || if let Press::Impossible(reason) = button()?.press { Some(reason) } else { None };
        let clicks = ClickSeries::new();
        let on_click = move |event: MouseEvent| {
            if let Some(button) = untrack(button).filter(|_| clicks.began_here(&event)) {
                press(store, button.press);
            }
        };
        view! {
            <button
                type="button"
                role=is_menu.then_some("menuitem")
                tabindex=(is_menu && !(has_tab_stop && nth == 0)).then_some("-1")
                class:harmful=move || button().is_some_and(|button| button.is_harmful)
                aria-label=move || button()?.name
                aria-disabled=move || reason().map(|_| "true")
                title=reason
                on:click=on_click
                prop:textContent=move || button().map(|button| button.label).unwrap_or_default()
            ></button>
        }
    };
    view! { <For each=move || 0..buttons.read().len() key=|nth| *nth children=button/> }
}

fn press(store: Store, press: Press) {
    match press {
        Press::Runs(commands) => {
            store.dispatch(Action::Commands(commands));
            end_choice(store);
        }
        Press::Selects(target) => store.selected.set(Some(target)),
        Press::Impossible(reason) => store.notify(reason),
    }
}
