//! The sandbox's controls for a situation of one's own: the number of servers, the rules of the Raft paper, and
//! the buttons "Set-up" and "Make a slide".

use leptos::prelude::*;

use super::AddServer;
use super::dropdowns::Choice;
use crate::store::Store;
use crate::store::types::ShareTab;
use crate::widgets::frame_memo;
use model::ids::SERVERS_MAX;
use model::rules::PAPER;
use model::words::plain;
use player::Action;
use scene::text::labels::args;

#[component]
pub fn Setup(store: Store) -> impl IntoView {
    let servers = frame_memo(store, |frame| frame.servers.len() as u8);
    let is_paper = frame_memo(store, |frame| PAPER.iter().all(|rule| frame.rules.has(*rule)));
    let (servers, is_paper) = (move || servers.get().unwrap_or(1), move || is_paper.get() == Some(true));
    let option =
        |count: u8| (count.to_string(), store.fill("setup.servers", &args([("count", plain(count))])));
    let options: Vec<_> = (1..=SERVERS_MAX).map(option).collect();
    let choose = Callback::new(move |count: String| {
        if let Ok(servers) = count.parse() {
            store.dispatch(Action::SetUp { servers, is_paper: None });
        }
    });
    view! {
        <div class="setup">
            <Choice store key="setup.cluster-size" options value=Signal::derive(move || servers().to_string()) choose/>
            <AddServer store/>
            <button type="button" class="big" on:click=move |_| store.dispatch(Action::StartEmpty)>{store.text("setup.empty")}</button>
            <label class="switch">
                <input
                    type="checkbox"
                    prop:checked=is_paper
                    on:change:target=move |event| store.dispatch(Action::SetUp { servers: servers(), is_paper: Some(event.target().checked()) })
                />
                <span>{store.text("variant.paper")}</span>
            </label>
        </div>
    }
}

#[component]
pub fn MakeSlide(store: Store) -> impl IntoView {
    view! {
        <button type="button" class="big make-slide" aria-haspopup="dialog" on:click=move |_| crate::share::open_dialog(store, ShareTab::Slide)>
            {store.text("make-slide.name")}
        </button>
    }
}

#[component]
pub fn SetupButton(store: Store) -> impl IntoView {
    let open = store.setup_open;
    view! {
        <button type="button" id="button-setup" class="big" aria-expanded=move || open.get().to_string() on:click=move |_| open.update(|open| *open = !*open)>
            {store.text("setup.name")}
        </button>
    }
}
