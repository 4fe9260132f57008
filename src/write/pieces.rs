//! Buttons that fill the highlighted gap in the code with one of the task's snippets, so that phone
//! users need not type.

use leptos::prelude::*;

use super::{Desk, Outcome};

#[component]
pub fn Pieces(desk: Desk) -> impl IntoView {
    let pieces = move || {
        let task = desk.task.get();
        // An empty snippet stands for a missing line, so it gets no button.
        let pieces = task.pieces.iter().filter(|piece| !piece.is_empty());
        let piece = move |piece: &&'static str| {
            let piece = *piece;
            let is_here =
                move || desk.body.with(|body| task.piece(body).is_some_and(|(here, _)| here == piece));
            view! {
                <button
                    type="button"
                    aria-pressed=move || is_here().to_string()
                    on:click=move |_| desk.put(task.with(piece))
                >
                    {piece.split_whitespace().collect::<Vec<_>>().join(" ")}
                </button>
            }
        };
        pieces.map(piece).collect_view()
    };
    // Short snippets are laid out side by side, and the shortest, such as operators, in a large font.
    let fit = move |letters: usize| desk.task.get().pieces.iter().all(|piece| piece.len() <= letters);
    let is_harmed = move || desk.outcome.with(|outcome| matches!(outcome, Outcome::Harmed(..)));
    view! {
        <div class="pieces" class:asked=is_harmed class:beside=move || fit(17) class:short=move || fit(8) role="group" aria-label=desk.store.text("write.pieces") translate="no">
            {pieces}
        </div>
    }
}
