//! The accounts panel of "Look inside". It shows money and items as each server or machine records them,
//! with a row per server and a column per owner. Accounts that differ from the most up-to-date server
//! are highlighted.

use std::cmp::Reverse;

use leptos::prelude::*;

use crate::store::Store;
use crate::widgets::frame_memo;
use model::frame::{Account, Client, DETAILED_CLIENTS_MAX, Frame};
use model::ids::ServerId;
use model::shop::Item;
use scene::text::labels;

use super::logs::EntryIcon;

/// One server's accounts. The flag in each cell is true if the account differs from the most up-to-date
/// server.
#[derive(Clone, PartialEq)]
struct Row {
    server: ServerId,
    down: bool,
    cells: Vec<Option<(Account, bool)>>,
}

/// With more than `DETAILED_CLIENTS_MAX` customers, only this many get a column.
const MAX_CROWD_COLUMNS: usize = 2;

/// The account owners in column order. If there are too many customers, prefers those in debt, then
/// those whose requests were accepted most recently.
fn owners(frame: &Frame) -> Vec<String> {
    let mut clients: Vec<&Client> = frame.clients.iter().collect();
    if clients.len() > DETAILED_CLIENTS_MAX {
        let owes =
            |name: &str| frame.accounts.iter().any(|account| account.owner == name && account.money < 0);
        let accepted =
            |client: &Client| client.requests.first().and_then(|request| request.timeline.accepted_at);
        clients.sort_by_key(|client| Reverse((owes(&client.name), accepted(client))));
        clients.truncate(MAX_CROWD_COLUMNS);
        clients.sort_by_key(|client| client.id);
    }
    let mut owners: Vec<String> = clients.into_iter().map(|client| client.name.clone()).collect();
    owners.push("shop".to_string());
    owners
}

fn rows(frame: &Frame) -> Vec<Row> {
    let newest = scene::queries::newest(frame);
    let account = |server: ServerId, owner: &str| {
        frame.accounts.iter().find(|account| account.server == server && account.owner == owner)
    };
    let cell = |server: ServerId, owner: &str| {
        let account = account(server, owner)?;
        let same = newest.and_then(|newest| self::same(account, frame, newest)).unwrap_or(true);
        Some((account.clone(), !same))
    };
    let row = |server: ServerId| Row {
        server,
        down: frame.is_down(server),
        cells: owners(frame).iter().map(|owner| cell(server, owner)).collect(),
    };
    scene::queries::servers_with_accounts(frame).into_iter().map(row).collect()
}

/// Whether `server` has the same money and items for this account, or `None` if it has no such account.
fn same(account: &Account, frame: &Frame, server: ServerId) -> Option<bool> {
    let other = frame.accounts.iter().find(|other| other.server == server && other.owner == account.owner)?;
    Some((account.money, &account.items) == (other.money, &other.items))
}

#[component]
pub fn Accounts(store: Store) -> impl IntoView {
    let columns = frame_memo(store, owners);
    let rows = frame_memo(store, rows);
    let has_cluster = frame_memo(store, Frame::has_cluster);
    let heading = move |owner: String| {
        view! { <th scope="col">{store.words().name(&owner)}</th> }
    };
    view! {
        <section class="panel accounts" class:of-machines=move || !has_cluster.get()>
            <table>
                <caption>{store.text("table.accounts")}</caption>
                <thead>
                    <tr>
                        <th scope="col"><span class="unseen">{store.text("table.server")}</span></th>
                        <For each=move || columns.get() key=Clone::clone children=heading/>
                    </tr>
                </thead>
                <tbody>
                    <For
                        each=move || rows.get()
                        key=|row| (row.server, row.cells.len())
                        children=move |row| view! { <AccountRow store server=row.server columns=row.cells.len() rows/> }
                    />
                </tbody>
            </table>
        </section>
    }
}

#[component]
fn AccountRow(
    store: Store,
    server: ServerId,
    columns: usize,
    /// The rows of all servers.
    rows: Memo<Vec<Row>>,
) -> impl IntoView {
    let row = Memo::new(move |_| rows.read().iter().find(|row| row.server == server).cloned());
    let down = move || row.with(|row| row.as_ref().is_some_and(|row| row.down));
    let cells = (0..columns).map(|nth| {
        let cell = Memo::new(move |_| row.with(|row| row.as_ref()?.cells.get(nth)?.clone()));
        view! { <AccountCell store cell/> }
    });
    view! {
        <tr class:is-down=down>
            <th scope="row">{labels::title(server, &store.words())}</th>
            {cells.collect_view()}
        </tr>
    }
}

#[component]
fn AccountCell(
    store: Store,
    /// `None` while the server is down. The flag is true if the account differs from the most up-to-date
    /// server.
    cell: Memo<Option<(Account, bool)>>,
) -> impl IntoView {
    let money = Memo::new(move |_| cell.with(|cell| cell.as_ref().map(|(account, _)| account.money)));
    let amount = move || {
        money.get().map_or_else(|| store.text("table.is-down"), |won| labels::money(won, &store.words()))
    };
    let item_counts = Item::ALL.map(|item| {
        let count = Memo::new(move |_| {
            cell.with(|cell| cell.as_ref().map(|(account, _)| account.items.get(&item).copied().unwrap_or(0)))
        });
        view! { <ItemCount store item count/> }
    });
    view! {
        <td class:differs=move || cell.with(|cell| cell.as_ref().is_some_and(|(_, differs)| *differs))>
            <span class="money" prop:textContent=amount></span>" "
            <span class="goods">{item_counts.collect_view()}</span>
        </td>
    }
}

#[component]
fn ItemCount(
    store: Store,
    item: Item,
    /// `None` while the server is down.
    count: Memo<Option<i64>>,
) -> impl IntoView {
    let name = store.text(&format!("item.{}", item.name()));
    view! {
        <span class="count" class:none=move || count.get().unwrap_or(0) == 0>
            <EntryIcon name=item.name()/>
            <span class="unseen" prop:textContent=move || count.get().map(|count| format!("{name} {count}"))></span>
            <span aria-hidden="true" prop:textContent=move || count.get().map(|count| format!("×{}", labels::grouped(count)))></span>
        </span>
    }
}
