//! The button for one action on the inspected object. The inspector and its disk section share it.

use leptos::prelude::*;

use crate::store::Store;
use player::Action;
use scene::selection::actions::MenuAction;

/// A button for an action. An unavailable action stays focusable, and explains why it is unavailable
/// when pressed.
#[component]
pub fn CommandButton(
    store: Store,
    /// The action. If it is impossible, it carries the text key of the reason.
    item: MenuAction,
) -> impl IntoView {
    let label = store.words.with_value(|words| item.label(words));
    let MenuAction { commands, disabled_reason, .. } = item;
    let reason = disabled_reason.map(|key| store.text(&key));
    let why = reason.clone();
    let press = move |_| match &why {
        None => store.dispatch(Action::Commands(commands.clone())),
        Some(why) => store.notify(why.clone()),
    };
    view! {
        <button type="button" aria-disabled=reason.is_some().then_some("true") title=reason on:click=press>
            {label}
        </button>
    }
}
