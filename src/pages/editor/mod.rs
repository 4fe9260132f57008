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

use std::rc::Rc;

use leptos::prelude::*;

use crate::browser::files::on_file_drop;
use crate::browser::page_config::capabilities;
use crate::browser::visibility;
use crate::browser::{mount, reload_on_run_fragment};
use crate::playback::Player;
use crate::store::Store;
use crate::{announce_ready, keep_run_on_language_switch};
use layout::EditorLayout;

pub use buttons::Buttons;
pub use code_panel::CodePanel;
pub use completion::Completion;
pub use heading::Heading;
pub use run_crowd::RunCrowd;
pub use snippets::Snippets;
pub use state::{EditorState, Outcome, initial_start};
pub use storage::{saved_body, solved_line};

/// Mounts the editor and installs its listeners. Called once the first frame is available.
pub fn show(store: Store, player: Rc<Player>) {
    let editor = EditorState::new(store, Rc::clone(&player));
    if !capabilities().is_embedded {
        mount("lesson", move || view! { <Heading editor/> });
    }
    mount("stage", move || view! { <EditorLayout editor/> });
    editor.install_effects();
    on_file_drop(move |file| editor.import_file(file));
    visibility::watch(Rc::clone(&player));
    reload_on_run_fragment();
    keep_run_on_language_switch(store, &player);
    leptos::task::spawn_local(async move {
        leptos::task::tick().await;
        player.draw();
        announce_ready(store, player);
        editor.begin();
    });
}
