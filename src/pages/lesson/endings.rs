//! The optional hunt for all endings of a game, in the article below the stage: one dot per ending, with a
//! hint for each that is still missing.

use leptos::prelude::*;

use super::game_texts::{game_text, switch_label};
use crate::store::Store;
use crate::widgets::frame_memo;
use crate::widgets::notice::answer_press;
use model::frame::{Ending, Hint};
use model::words::plain;
use scene::text::labels::args;

#[component]
pub fn Endings(store: Store) -> impl IntoView {
    let endings = frame_memo(store, |frame| frame.game.as_ref().map(|game| game.endings.clone()));
    move || {
        let endings = endings.get()?;
        let names: Vec<String> = endings.iter().map(|ending| ending.name.clone()).collect();
        let label = move || {
            let found =
                store.found_endings.with(|found| names.iter().filter(|name| found.contains(*name)).count());
            store.fill("game.endings", &args([("found", plain(found)), ("of", plain(names.len()))]))
        };
        let dots = endings.into_iter().map(|ending| view! { <EndingDot store ending/> }).collect_view();
        Some(view! { <span prop:textContent=label></span><span class="dots">{dots}</span> })
    }
}

/// The dot for one ending. Until the ending is found, pressing the dot shows a hint.
#[component]
fn EndingDot(store: Store, ending: Ending) -> impl IntoView {
    let Ending { name, hint } = ending;
    let is_found = Memo::new(move |_| store.found_endings.with(|found| found.contains(&name)));
    let hint = StoredValue::new(hint);
    let show_hint = move |_| {
        let text = hint.with_value(|hint| {
            let name = match hint {
                Hint::Move(name) => game_text(store, &format!("move-{name}")),
                Hint::Extra => game_text(store, "to-extra"),
                _ => switch_label(store),
            };
            store.fill(&format!("hint.{}", <&str>::from(hint)), &args([("name", plain(name))]))
        });
        answer_press(store, text);
    };
    move || {
        match is_found.get() {
        true => view! { <i class="found"></i> }.into_any(),
        false => {
            view! { <button type="button" aria-label=store.text("hint.name") on:click=show_hint><i></i></button> }
                .into_any()
        }
    }
    }
}
