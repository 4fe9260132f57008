//! The controls that split the network into any groups, and heal it.

use leptos::html::Dialog;
use leptos::prelude::*;

use crate::store::Store;
use crate::widgets::tap_guard::TapGuard;
use crate::widgets::{BigButton, frame_memo};
use model::command::Command;
use model::ids::ServerId;
use model::words::plain;
use player::Action;
use scene::cluster::partition;
use scene::text::labels::args;

#[component]
pub fn SplitNetwork(store: Store) -> impl IntoView {
    let dialog = NodeRef::<Dialog>::new();
    // Each server with the number of its group.
    let members = RwSignal::new(Vec::<(ServerId, usize)>::new());
    let open = move |_| {
        let groups = store.frame.with_untracked(|frame| frame.as_ref().map(partition::suggested_groups));
        let groups = groups.into_iter().flatten().enumerate();
        let mut now: Vec<_> =
            groups.flat_map(|(nth, group)| group.into_iter().map(move |id| (id, nth))).collect();
        now.sort_unstable();
        members.set(now);
        let _ = dialog.get().map(|dialog| dialog.show_modal());
    };
    let close = move || dialog.get().into_iter().for_each(|dialog| dialog.close());
    let apply = move |command| {
        store.dispatch(Action::Command(command));
        close();
    };
    // There is always an empty group to move a server to, unless each server has its own.
    let rows =
        move || members.with(|all| all.iter().map(|(_, group)| group + 2).max().unwrap_or(0).min(all.len()));
    let split = move |_| {
        let group =
            |nth| members.get().into_iter().filter(|(_, group)| *group == nth).map(|(id, _)| id).collect();
        let groups = (0..rows()).map(group).filter(|group: &Vec<ServerId>| !group.is_empty()).collect();
        apply(Command::Partition { groups, customers: None });
    };
    let row = move |group: usize| view! { <Group store members group/> };
    view! {
        <button type="button" class="big" aria-haspopup="dialog" on:click=open>{store.text("setup.split")}</button>
        <dialog class="split" node_ref=dialog aria-label=store.text("setup.split")>
            <p>{store.text("setup.split-how")}</p>
            <For each=move || 0..rows() key=|group| *group children=row/>
            <div class="row">
                <button type="button" class="main" on:click=split>{store.text("setup.split-now")}</button>
                <button type="button" on:click=move |_| apply(Command::HealAll)>{store.text("setup.heal")}</button>
                <button type="button" on:click=move |_| close()>{store.text("setup.cancel")}</button>
            </div>
        </dialog>
    }
}

#[component]
pub fn HealNetwork(store: Store) -> impl IntoView {
    let is_cut = frame_memo(store, |frame| frame.links.iter().any(|link| link.cut));
    let press = Callback::new(move |()| store.dispatch(Action::Command(Command::HealAll)));
    view! {
        <Show when=move || is_cut.get() == Some(true)>
            <BigButton id="button-heal".to_string() icon="" name=store.text("setup.heal-network") press guard=TapGuard::open()/>
        </Show>
    }
}

/// A row with a radio button for each server. The buttons of one server belong together across the rows.
#[component]
fn Group(store: Store, members: RwSignal<Vec<(ServerId, usize)>>, group: usize) -> impl IntoView {
    let name = store.fill("setup.group", &args([("number", plain(group + 1))]));
    let server = move |id: ServerId| {
        let choose = move |_| {
            members.update(|all| all.iter_mut().filter(|(it, _)| *it == id).for_each(|it| it.1 = group))
        };
        view! {
            <label>
                <input type="radio" class="unseen" name=format!("group-of-{id}") prop:checked=move || members.read().contains(&(id, group)) on:change=choose/>
                {id.to_string()}
            </label>
        }
    };
    view! {
        <div class="group" role="group" aria-label=name.clone()>
            <b>{name.clone()}</b>
            <For each=move || members.get().into_iter().map(|(id, _)| id) key=|id| *id children=server/>
        </div>
    }
}
