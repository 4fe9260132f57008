//! The sentences of the rulebook that a run has changed, with each new word marked and the old one struck out.

use leptos::prelude::*;

use scene::rulebook::changes::{Changes, Piece};

/// Screen readers do not announce that text is struck out, so they get only the new word.
pub fn changed_rules(Changes { pieces, is_mistake }: Changes) -> impl IntoView {
    let piece = |piece| match piece {
        Piece::Text(text) => view! { <span prop:textContent=text></span> }.into_any(),
        Piece::Changed { old, new } => view! {
            {old.map(|old| view! { <s aria-hidden="true" prop:textContent=old></s>" " })}
            <mark prop:textContent=new></mark>
        }
        .into_any(),
    };
    view! { <span class="changed-rules" class:mistaken=is_mistake>{pieces.into_iter().map(piece).collect_view()}</span> }
}
