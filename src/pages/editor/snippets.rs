//! Buttons that fill the highlighted gap in the code with one of the task's snippets, so that phone
//! users need not type.

use leptos::prelude::*;

use super::{EditorState, Outcome};
use player::editor::Edit;

#[component]
pub fn Snippets(editor: EditorState) -> impl IntoView {
    let snippets = move || {
        let task = editor.task.get();
        // An empty snippet stands for a missing line, so it gets no button.
        let snippets = task.snippets.iter().filter(|snippet| !snippet.is_empty());
        let snippet = move |snippet: &&'static str| {
            let snippet = *snippet;
            let is_here =
                move || editor.body.with(|body| task.snippet(body).is_some_and(|(here, _)| here == snippet));
            view! {
                <button
                    type="button"
                    aria-pressed=move || is_here().to_string()
                    on:click=move |_| editor.edit(Edit::Replace(task.body_with(snippet)))
                >
                    {snippet.split_whitespace().collect::<Vec<_>>().join(" ")}
                </button>
            }
        };
        snippets.map(snippet).collect_view()
    };
    // Short snippets are laid out side by side, and the shortest, such as operators, in a large font.
    let fit =
        move |max_length: usize| editor.task.get().snippets.iter().all(|snippet| snippet.len() <= max_length);
    let has_violation = move || editor.outcome.with(|outcome| matches!(outcome, Outcome::Violated(..)));
    view! {
        <div class="snippets" class:suggested=has_violation class:beside=move || fit(17) class:short=move || fit(8) role="group" aria-label=editor.store.text("write.snippets") translate="no">
            {snippets}
        </div>
    }
}
