//! The form of "Split network", which puts the servers into any groups. The picture previews their walls.

use leptos::prelude::*;

use super::buttons::Buttons;
use crate::store::Store;
use crate::widgets::frame_memo;
use model::command::Command;
use model::ids::ServerId;
use model::words::plain;
use scene::cluster::partition;
use scene::selection::focus_target;
use scene::selection::{Button, Press};
use scene::text::labels::args;

#[component]
pub fn Split(store: Store) -> impl IntoView {
    let members = store.planned_groups;
    let servers = frame_memo(store, focus_target::ids);
    // The groups begin anew if a server joins or leaves.
    Effect::new(move |_| {
        let _ = servers.get();
        let groups = store.frame.with_untracked(partition::suggested_groups).into_iter().enumerate();
        let mut suggested: Vec<_> =
            groups.flat_map(|(nth, group)| group.into_iter().map(move |id| (id, nth))).collect();
        suggested.sort_unstable();
        members.set(suggested);
    });
    // There is always an empty group to move a server to, unless each server has its own.
    let rows =
        move || members.with(|all| all.iter().map(|(_, group)| group + 2).max().unwrap_or(0).min(all.len()));
    let buttons = Memo::new(move |_| {
        let group =
            |nth| members.get().into_iter().filter(|(_, group)| *group == nth).map(|(id, _)| id).collect();
        let groups = (0..rows()).map(group).filter(|group: &Vec<ServerId>| !group.is_empty()).collect();
        let button = |key, command, is_harmful| Button {
            label: store.text(key),
            name: None,
            press: Press::Runs(vec![command]),
            is_harmful,
        };
        vec![
            button("setup.split-now", Command::Partition { groups, customers: None }, true),
            button("setup.heal", Command::HealAll, false),
        ]
    });
    view! {
        <div class="details">
            <For each=move || 0..rows() key=|group| *group children=move |group| view! { <Group store members group/> }/>
        </div>
        <div class="verbs"><div class="major"><Buttons store buttons/></div></div>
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
        <div class="detail" role="group" aria-label=name.clone()>
            <span>{name.clone()}</span>
            <div><For each=move || members.get().into_iter().map(|(id, _)| id) key=|id| *id children=server/></div>
        </div>
    }
}
