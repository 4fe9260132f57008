//! The servers panel of "Look inside". It shows each server's Raft state as a table: role, term,
//! vote, and the last, durable, committed and applied indexes.

use leptos::prelude::*;

use crate::store::Store;
use crate::widgets::frame_memo;
use model::frame::Server;
use model::ids::ServerId;
use scene::graphics::shape;
use scene::text::labels;

/// The text key of the heading, and the cell's text for a server.
type Column = (&'static str, fn(Store, &Server) -> String);

const COLUMNS: [Column; 7] = [
    ("table.role", |store, server| labels::role(server.role, server.paused, &store.words())),
    ("table.generation", |_, server| server.term.to_string()),
    ("table.voted-for", |store, server| {
        server.voted_for.map_or_else(|| store.text("table.nothing"), |id| id.to_string())
    }),
    ("table.last", |_, server| server.last_index.to_string()),
    ("table.durable", |_, server| server.durable_index.to_string()),
    ("table.mark", |_, server| server.commit_index.to_string()),
    ("table.applied", |_, server| server.applied.to_string()),
];

#[component]
pub fn Servers(store: Store) -> impl IntoView {
    let ids = frame_memo(store, |frame| frame.server_ids().collect::<Vec<_>>());
    let headings = COLUMNS.map(|(key, _)| view! { <th scope="col">{store.text(key)}</th> });
    view! {
        <section class="panel servers-table">
            <div class="scroll" role="group" tabindex="0" aria-label=store.text("table.servers")>
                <table>
                    <caption>{store.text("table.servers")}</caption>
                    <thead>
                        <tr>
                            <th scope="col">{store.text("table.server")}</th>
                            {headings.collect_view()}
                        </tr>
                    </thead>
                    <tbody>
                        <For
                            each=move || ids.get()
                            key=|id| *id
                            children=move |id| view! { <ServerRow store id/> }
                        />
                    </tbody>
                </table>
            </div>
        </section>
    }
}

#[component]
fn ServerRow(
    store: Store,
    /// The server in this row.
    id: ServerId,
) -> impl IntoView {
    let server = frame_memo(store, move |frame| frame.server(id).cloned());
    let of = move |select: fn(Store, &Server) -> String| {
        server.with(|server| server.as_ref().map(|server| select(store, server)))
    };
    let class = move || of(|_, server| format!("{} {}", server.role.name(), shape::term_class(server.term)));
    let cells =
        COLUMNS.map(|(_, select)| view! { <td prop:textContent=Memo::new(move |_| of(select))></td> });
    view! {
        <tr class=class>
            <th scope="row" translate="no">{id.to_string()}</th>
            {cells.collect_view()}
        </tr>
    }
}
