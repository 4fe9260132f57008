//! The editor page, "Write it yourself". The user implements a server's decision functions one task at a
//! time, and a hunt searches for a run that the code breaks. The code is compiled and run in the worker.
//! `player::editor` decides what happens, `EditorState` connects it to the browser, and
//! `EditorLayout` lays out the page.

mod buttons;
mod code_input;
mod code_panel;
mod completion;
mod heading;
mod hunts;
mod layout;
mod reference;
mod run_crowd;
mod snippets;
mod state;
mod storage;
mod task_bar;
mod text;
mod url;
mod workspace_buttons;

use leptos::prelude::*;

use super::mounting::announce_ready;
use crate::browser::mount;
use crate::store::Store;
use layout::EditorLayout;
use player::editor::{Input, Outcome};

pub use buttons::Buttons;
pub use code_panel::CodePanel;
pub use completion::Completion;
pub use heading::Heading;
pub use run_crowd::RunCrowd;
pub use snippets::Snippets;
pub use state::{EditorState, first_code};
pub use storage::{saved_body, saved_body_for_url, solved_line};

/// Mounts the editor and installs its listeners. Called once the first frame is available.
pub fn show(store: Store) {
    let editor = EditorState::new(store);
    if !store.is_embedded() {
        mount("lesson", move || view! { <Heading editor/> });
    }
    mount("stage", move || view! { <EditorLayout editor/> });
    editor.listen();
    leptos::task::spawn_local(async move {
        leptos::task::tick().await;
        announce_ready(store);
        editor.input(Input::Start);
    });
}
