//! The machines panel of "Look inside", for runs without a cluster. A table shows each machine's
//! utilization, with a button to crash or restart it. Below it, a chart shows the measured load, with
//! the same data available as a table.

use leptos::prelude::*;

use crate::store::Store;
use crate::widgets::frame_memo;
use crate::widgets::shapes::ShapeGroup;
use model::command::Command;
use model::frame::Host;
use model::ids::ServerId;
use player::Action;
use scene::graphics::chart;
use scene::panels::load_chart;
use scene::text::labels::{self, grouped};
use scene::text::machines;

/// The text key of the heading, and the cell's text for a machine.
type Column = (&'static str, fn(Store, &Host) -> String);

fn percent(store: Store, percent: u8) -> String {
    labels::percent(percent, &store.words())
}

const COLUMNS: [Column; 7] = [
    ("gauge.cpu", |store, host| percent(store, host.cpu)),
    ("gauge.memory", |store, host| percent(store, host.memory)),
    ("gauge.disk", |store, host| percent(store, host.disk)),
    ("gauge.network", |store, host| percent(store, host.network)),
    ("table.queue", |_, host| grouped(host.queue.into())),
    ("table.answered", |_, host| grouped(host.answered.into())),
    ("table.latency", |store, host| machines::latency(host.p50_us, host.p99_us, &store.words())),
];

#[component]
pub fn Machines(store: Store) -> impl IntoView {
    view! {
        <MachinesTable store/>
        <Chart store/>
    }
}

#[component]
fn MachinesTable(store: Store) -> impl IntoView {
    let ids = frame_memo(store, |frame| frame.hosts.iter().map(|host| host.id).collect::<Vec<_>>());
    let headings = COLUMNS.map(|(key, _)| view! { <th scope="col">{store.text(key)}</th> });
    view! {
        <section class="panel machines-table">
            <div class="scroll" role="group" tabindex="0" aria-label=store.text("table.machines")>
                <table>
                    <caption>{store.text("table.machines")}</caption>
                    <thead>
                        <tr>
                            <th scope="col">{store.text("table.machine")}</th>
                            <th scope="col">{store.text("table.state")}</th>
                            {headings.collect_view()}
                        </tr>
                    </thead>
                    <tbody>
                        <For
                            each=move || ids.get()
                            key=|id| *id
                            children=move |id| view! { <MachineRow store id/> }
                        />
                    </tbody>
                </table>
            </div>
        </section>
    }
}

#[component]
fn MachineRow(
    store: Store,
    /// The machine in this row.
    id: ServerId,
) -> impl IntoView {
    let host = frame_memo(store, move |frame| frame.hosts.iter().find(|host| host.id == id).cloned());
    let of = move |select: fn(Store, &Host) -> String| {
        host.with(|host| host.as_ref().map(|host| select(store, host)))
    };
    let up = Memo::new(move |_| host.read().as_ref().is_some_and(|host| host.up));
    let press = move |_| {
        let command =
            if up.get_untracked() { Command::Crash { server: id } } else { Command::Restart { server: id } };
        store.dispatch(Action::Command(command));
    };
    let cells =
        COLUMNS.map(|(_, select)| view! { <td prop:textContent=Memo::new(move |_| of(select))></td> });
    view! {
        <tr class:down=move || !up.get()>
            <th scope="row">{labels::title(id, &store.words())}</th>
            <td>
                <button
                    type="button"
                    on:click=press
                    prop:textContent=move || store.text(if up.get() { "button.crash" } else { "button.restart" })
                ></button>
            </td>
            {cells.collect_view()}
        </tr>
    }
}

#[component]
fn Chart(store: Store) -> impl IntoView {
    let measured = frame_memo(store, |frame| frame.load.clone());
    let now = move || measured.get();
    let title = Memo::new(move |_| now().map(|now| store.text(load_chart::title(&now))));
    let hint = Memo::new(move |_| now().map(|now| store.text(load_chart::hint(&now))));
    let picture = Signal::derive(move || {
        let shapes = now().map(|now| load_chart::chart(&now, &store.words()).shapes());
        shapes.unwrap_or_default()
    });
    let table = Memo::new(move |_| {
        let table = now().map(|now| load_chart::table(&now, &store.words()));
        table.unwrap_or_default()
    });
    let headings = move || {
        let heading = |text: String| view! { <th scope="col" prop:textContent=text></th> };
        table.get().0.into_iter().map(heading).collect_view()
    };
    let rows = move || {
        let cell = |text: String| view! { <td>{text}</td> };
        let row = |row: Vec<String>| view! { <tr>{row.into_iter().map(cell).collect_view()}</tr> };
        table.get().1.into_iter().map(row).collect_view()
    };
    view! {
        <section class="panel measured">
            <h3 prop:textContent=title></h3>
            <p class="quiet" prop:textContent=hint></p>
            <svg class="chart" viewBox=format!("0 0 {} {}", chart::WIDTH, chart::HEIGHT) aria-hidden="true">
                <ShapeGroup class="drawing" shapes=picture/>
            </svg>
            <details>
                <summary>{store.text("chart.table")}</summary>
                <div class="scroll" role="group" tabindex="0" aria-label=store.text("chart.table")>
                    <table>
                        <caption>{store.text("chart.table")}</caption>
                        <thead><tr>{headings}</tr></thead>
                        <tbody translate="no">{rows}</tbody>
                    </table>
                </div>
            </details>
        </section>
    }
}
