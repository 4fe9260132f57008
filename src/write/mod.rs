//! The editor page, "Write it yourself". The user implements a server's decision functions one task at a
//! time, and a hunt searches for a run that the code breaks. The code is compiled and run in the worker.
//! `EditorState` holds the state, and `EditorLayout` lays out the page.

mod buttons;
mod crowd;
mod desk;
mod heading;
mod kept;
mod mind;
mod mine;
mod paper;
mod patient;
mod pieces;
mod sentence;

use std::rc::Rc;

use leptos::prelude::*;

use super::playhead::Player;
use super::settings::is_embedded;
use super::share::files::on_file_drop;
use super::stage::EditorLayout;
use super::state::Store;
use super::{announce_ready, keep_run_on_language_switch, mount, reload_on_run_fragment, visibility};

pub use buttons::Buttons;
pub use crowd::RunCrowd;
pub use desk::{EditorState, Outcome, initial_start};
pub use heading::Heading;
pub use kept::{saved_body, solved_line};
pub use mind::CodePanel;
pub use mine::Completion;
pub use pieces::Snippets;

/// Mounts the editor and installs its listeners. Called once the first frame is available.
pub fn show(store: Store, player: Rc<Player>) {
    let editor = EditorState::new(store, Rc::clone(&player));
    if !is_embedded() {
        mount("lesson", move || view! { <Heading editor/> });
    }
    mount("stage", move || view! { <EditorLayout editor/> });
    editor.install_effects();
    on_file_drop(move |text| editor.import_file(text));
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
