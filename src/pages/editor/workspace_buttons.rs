//! The buttons that make code from a link or a file the user's own, and that switch between the two.

use leptos::prelude::*;

use super::EditorState;
use crate::widgets::focus::focus_stage_if_lost;
use player::editor::{Editor, Input, Workspace};

#[component]
pub fn WorkspaceButtons(editor: EditorState) -> impl IntoView {
    let store = editor.store;
    let has_other = editor.watch(|it| it.other_workspace().is_some());
    let is_opened = editor.watch(|it| it.workspace() != Workspace::Own);
    let replaces = editor.watch(Editor::would_replace_own_code);

    let adopt_label = move || store.text(if replaces.get() { "write.replace-mine" } else { "write.adopt" });
    let switch_label = move || store.text(if is_opened.get() { "write.to-mine" } else { "write.to-opened" });
    let adopt = move |_| {
        editor.input(Input::Adopt);
        // The button is about to be removed.
        request_animation_frame(focus_stage_if_lost);
    };
    let switch = move |_| {
        // The notice was about the code that the user is leaving.
        store.notice.set(None);
        editor.input(Input::SwitchWorkspace);
        request_animation_frame(focus_stage_if_lost);
    };
    view! {
        <Show when=move || has_other.get()>
            <div class="workspace">
                <Show when=move || is_opened.get()>
                    <button type="button" class="link" id="adopt" on:click=adopt prop:textContent=adopt_label></button>
                </Show>
                <button type="button" class="link" id="switch-code" on:click=switch prop:textContent=switch_label></button>
            </div>
        </Show>
    }
}
