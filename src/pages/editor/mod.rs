//! The editor page, "Write it yourself". The user implements a server's decision functions one task at a
//! time, and a hunt searches for a run that the code breaks. The code is compiled and run in the worker.
//! `EditorState` holds the state, and `EditorLayout` lays out the page.

mod background_hunt;
mod buttons;
mod code_input;
mod code_panel;
mod completion;
mod heading;
mod layout;
mod progress;
mod reference;
mod run_crowd;
mod snippets;
mod state;
mod storage;
mod task_bar;
mod task_hunt;
mod text;
mod undo;

use leptos::prelude::*;

use super::mounting::announce_ready;
use crate::browser::files::on_file_drop;
use crate::browser::mount;
use crate::store::Store;
use layout::EditorLayout;

pub use buttons::Buttons;
pub use code_panel::CodePanel;
pub use completion::Completion;
pub use heading::Heading;
pub use run_crowd::RunCrowd;
pub use snippets::Snippets;
pub use state::{EditorState, Outcome, first_code};
pub use storage::{saved_body, solved_line};

/// Mounts the editor and installs its listeners. Called once the first frame is available.
pub fn show(store: Store) {
    let editor = EditorState::new(store);
    if !store.is_embedded() {
        mount("lesson", move || view! { <Heading editor/> });
    }
    mount("stage", move || view! { <EditorLayout editor/> });
    editor.install_effects();
    on_file_drop(move |file| editor.import_file(file));
    leptos::task::spawn_local(async move {
        leptos::task::tick().await;
        announce_ready(store);
        editor.begin();
    });
}
