//! The middle of the panel, which scrolls: values, rows and sentences.

use leptos::prelude::*;

use super::buttons::Buttons;
use crate::store::Store;
use scene::selection::{Inspection, Value};

pub const DETAILS_ID: &str = "selection-details";

#[component]
pub fn Details(store: Store, shown: Memo<Inspection>, children: Children) -> impl IntoView {
    let values = move || {
        // Without the spaces, a screen reader runs the names and the values together.
        let value = |it: Value| view! { <div><dt>{it.name}"\u{a0}"</dt><dd><b class:cited=it.is_marked>{it.text}</b>"\u{a0}"</dd></div> };
        let values = shown.read().values.clone();
        (!values.is_empty())
            .then(|| view! { <dl translate="no">{values.into_iter().map(value).collect_view()}</dl> })
    };
    let row = move |nth: usize| {
        let row = Memo::new(move |_| shown.read().rows.get(nth).cloned().unwrap_or_default());
        view! {
            <div class="detail">
                <span prop:textContent=move || row.get().name></span>
                <div><b prop:textContent=move || row.get().text></b><Buttons store buttons=Memo::new(move |_| row.get().buttons)/></div>
            </div>
        }
    };
    view! {
        <div id=DETAILS_ID class="details" tabindex="0">
            {values}
            {move || followers(&shown.read().followers)}
            <For each=move || 0..shown.read().rows.len() key=|nth| *nth children=row/>
            {move || shown.read().sentences.iter().map(|text| view! { <p prop:textContent=text.clone()></p> }).collect_view()}
            {children()}
        </div>
    }
}

fn followers(followers: &[[Value; 2]]) -> Option<impl IntoView + use<>> {
    let row = |(nth, name): (usize, &'static str)| {
        let cell = |values: &[Value; 2]| {
            let Value { name, text, is_marked } = values[nth].clone();
            view! { <td>{name}" "<b class:cited=is_marked>{text}</b></td> }
        };
        view! { <tr><th scope="row">{name}</th>{followers.iter().map(cell).collect_view()}</tr> }
    };
    let rows = ["matchIndex", "nextIndex"].into_iter().enumerate().map(row).collect_view();
    (!followers.is_empty())
        .then(|| view! { <table class="followers" translate="no"><tbody>{rows}</tbody></table> })
}
