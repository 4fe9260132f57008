//! The sandbox's controls for a situation of one's own: the number of servers, the rules of the Raft paper, a
//! partition, and "Make a slide". They stand in the header, or in the "More" menu if it has no room.

use leptos::prelude::*;

use super::dropdowns::Choice;
use super::split::SplitNetwork;
use crate::store::types::ShareTab;
use crate::store::{Store, UiAction};
use crate::widgets::frame_memo;
use model::ids::SERVERS_MAX;
use model::words::plain;
use scene::rulebook::note::PAPER;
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
            store.dispatch(UiAction::SetUp { servers, is_paper: None });
        }
    });
    view! {
        <div class="setup">
            <Choice store key="setup.cluster-size" options value=Signal::derive(move || servers().to_string()) choose/>
            <label class="switch">
                <input
                    type="checkbox"
                    prop:checked=is_paper
                    on:change:target=move |event| store.dispatch(UiAction::SetUp { servers: servers(), is_paper: Some(event.target().checked()) })
                />
                <span>{store.text("variant.paper")}</span>
            </label>
            <SplitNetwork store/>
            <button type="button" class="make-slide" aria-haspopup="dialog" on:click=move |_| store.dispatch(UiAction::Share(ShareTab::Slide))>
                {store.text("make-slide.name")}
            </button>
        </div>
    }
}
