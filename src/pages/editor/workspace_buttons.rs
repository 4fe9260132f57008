//! The buttons that make code from a link or a file the user's own, and that switch between the workspaces.

use leptos::prelude::*;

use super::EditorState;
use crate::browser::documents::describe_time;
use crate::store::Store;
use crate::widgets::focus::focus_stage_if_lost;
use model::words::plain;
use player::editor::{Input, OtherCode, Workspace};
use scene::text::labels::args;

#[component]
pub fn WorkspaceButtons(editor: EditorState) -> impl IntoView {
    let store = editor.store;
    let is_opened = editor.watch(|it| it.workspace() != Workspace::Own);
    let others = editor.watch(|it| it.other_code().to_vec());

    let press = move |input| {
        // The notice was about the code that the user is leaving.
        store.notice.set(None);
        editor.input(input);
        // The control is about to be removed.
        request_animation_frame(focus_stage_if_lost);
    };
    let choose = move |position: i32| {
        // The first option is the menu's name.
        let chosen = usize::try_from(position - 1).ok().and_then(|nth| others.get().get(nth).cloned());
        if let Some(code) = chosen {
            press(Input::OpenOtherCode(code.id));
        }
    };
    let option = move |code: OtherCode| view! { <option>{name(store, &code)}</option> };
    view! {
        <Show when=move || is_opened.get()>
            <div class="workspace">
                <button type="button" class="link" id="adopt" on:click=move |_| press(Input::Adopt)>
                    {store.text("write.adopt")}
                </button>
                <button type="button" class="link" id="switch-code" on:click=move |_| press(Input::OpenOwnCode)>
                    {store.text("write.to-mine")}
                </button>
            </div>
        </Show>
        <Show when=move || !is_opened.get() && !others.read().is_empty()>
            <div class="workspace">
                <span class="link other-code">
                    <span aria-hidden="true">{store.text("write.other-code")}</span>
                    <select
                        aria-label=store.text("write.other-code")
                        on:change:target=move |event| choose(event.target().selected_index())
                    >
                        <option hidden selected>{store.text("write.other-code")}</option>
                        {move || others.get().into_iter().map(option).collect_view()}
                    </select>
                </span>
            </div>
        </Show>
    }
}

fn name(store: Store, code: &OtherCode) -> String {
    let function = code.task.signature().name;
    let Some(time) = code.time.map(|ms| describe_time(ms as f64)) else { return function.to_string() };
    let key = if code.is_copy { "write.copy-of-mine" } else { "write.edited-code" };
    store.fill(key, &args([("function", plain(function)), ("time", plain(time))]))
}
