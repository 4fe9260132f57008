//! The editor page, "Write it yourself". The user implements a server's decision functions one task at a
//! time, and a hunt searches for a run that the code breaks. The code is compiled and run in the worker.
//! `Desk` holds the state, and `Written` lays out the page.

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

use super::playhead::Playhead;
use super::settings::is_embedded;
use super::share::files::open_what_is_dropped;
use super::stage::Written;
use super::state::Store;
use super::{carry_over, follow_links, mount, ready, visibility};

pub use buttons::Buttons;
pub use crowd::Crowd;
pub use desk::{Desk, Outcome, first_start};
pub use heading::Heading;
pub use kept::{own_body, own_line};
pub use mind::Mind;
pub use mine::Mine;
pub use pieces::Pieces;

/// Mounts the editor and installs its listeners. Called once the first frame is available.
pub fn show(store: Store, playhead: Rc<Playhead>) {
    let desk = Desk::new(store, Rc::clone(&playhead));
    if !is_embedded() {
        mount("lesson", move || view! { <Heading desk/> });
    }
    mount("stage", move || view! { <Written desk/> });
    desk.follow();
    open_what_is_dropped(move |text| desk.open_text(text));
    visibility::watch(Rc::clone(&playhead));
    follow_links();
    carry_over(store, &playhead);
    leptos::task::spawn_local(async move {
        leptos::task::tick().await;
        playhead.draw();
        ready(store, playhead);
        desk.begin();
    });
}
