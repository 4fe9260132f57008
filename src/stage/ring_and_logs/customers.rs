//! The controls that lie over the drawn customers: a button that selects each, and in the Story view the choice of
//! the one who buys.

use leptos::prelude::*;

use crate::controls::dropdowns::Customer;
use crate::store::Store;
use crate::store::selection::toggle;
use crate::widgets::{Icon, frame_memo};
use model::ids::ClientId;
use scene::graphics::geometry::Rect;
use scene::ring_and_logs::{RaftLayout, Seat, seated};
use scene::selection::Selection;

#[component]
pub fn Customers(store: Store, layout: Memo<RaftLayout>) -> impl IntoView {
    // Lessons keep their own buttons for the customer.
    let can_act = move || store.has_menus() && store.lesson.get().is_none() && store.presses().is_none();
    let seats =
        frame_memo(store, move |frame| if can_act() { seated(frame, &layout.read()) } else { Vec::new() });
    let seats = move || seats.get();
    let inset = move |id: ClientId, part: fn(&Seat) -> Rect| {
        let seats = seats();
        let rect = part(&seats.iter().find(|(seated, _)| *seated == id).or(seats.last())?.1);
        let (width, height) = layout.with(|layout| (layout.stage.width, layout.stage.height));
        let edges =
            [rect.top / height, 1.0 - rect.right() / width, 1.0 - rect.bottom() / height, rect.left / width];
        Some(edges.map(|edge| format!("{:.2}%", 100.0 * edge)).join(" "))
    };
    let button = move |id: ClientId| {
        let target = Selection::Customer(id);
        view! {
            <button
                type="button"
                id=format!("customer-{id}")
                class="over-customer"
                style:inset=move || inset(id, |seat| seat.area)
                aria-label=store.words().customer(id)
                aria-expanded=move || (store.selected.get() == Some(target)).to_string()
                on:click=move |_| toggle(store, target)
            ></button>
        }
    };
    view! {
        <For each=move || seats().into_iter().map(|(id, _)| id) key=|id| *id children=button/>
        <Show when=move || !store.shows_raft()>
            <div class="over-name" style:inset=move || inset(store.client.get(), Seat::choice)><Customer store/><Icon name="chevron"/></div>
        </Show>
    }
}
