//! The card that opens when the user selects a message in flight. `scene::selection::message` supplies its
//! contents.

use leptos::prelude::*;

use super::server_menu::clamp_to_window;
use crate::store::Store;
use crate::widgets::focus::focus_without_scroll;
use player::Action;
use scene::graphics::geometry::Point;
use scene::selection::actions::MenuAction;
use scene::selection::message::{MessageCard as Contents, message_card};

#[component]
pub fn MessageCard(
    store: Store,
    id: u64,
    /// The position of the message, as fractions of the picture's width and height.
    at: Point,
    close: Callback<()>,
) -> impl IntoView {
    let contents = store
        .frame
        .with_untracked(|frame| store.words.with_value(|words| message_card(frame.as_ref()?, id, words)));
    let card = NodeRef::<leptos::html::Div>::new();
    Effect::new(move |_| {
        if let Some(card) = card.get() {
            clamp_to_window(&card);
            focus_without_scroll(&card);
        }
    });
    let field =
        |(name, value): (&'static str, String)| view! { <dt translate="no">{name}</dt><dd>{value}</dd> };
    let button = move |action: MenuAction| {
        let name = store.text(action.key);
        let press = move |_| {
            store.dispatch(Action::Commands(action.commands.clone()));
            close.run(());
        };
        view! { <button type="button" on:click=press>{name}</button> }
    };
    contents.map(|Contents { title, route, fields, actions }| {
        view! {
            <div
                class="message-card"
                class:leftwards={at.x > 0.72}
                role="dialog"
                aria-label=title.clone()
                tabindex="-1"
                node_ref=card
                style:left=format!("{}%", at.x * 100.0)
                style:top=format!("{}%", at.y * 100.0)
            >
                <p><b>{title.clone()}</b>" "<span>{route}</span></p>
                <dl>{fields.into_iter().map(field).collect_view()}</dl>
                <div>{actions.into_iter().map(button).collect_view()}</div>
            </div>
        }
    })
}
