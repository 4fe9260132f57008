//! The reply cache panel of "Look inside". It shows the responses that each server has stored to answer
//! retries, with a row per request and a column per server.

use leptos::prelude::*;

use crate::store::Store;
use crate::widgets::frame_memo;
use model::frame::{Answer, Frame};
use model::ids::{ClientId, ServerId};
use model::words::plain;
use scene::queries::servers_with_accounts;
use scene::text::labels;
use std::collections::BTreeSet;

/// The table shows only the newest requests.
const ROWS_SHOWN: usize = 3;

/// A client and the number of its request.
type Key = (ClientId, u64);

/// The newest requests for which any server has a stored response, oldest first.
fn requests(frame: &Frame) -> Vec<Key> {
    let keys: BTreeSet<(u64, ClientId)> =
        frame.answers.iter().map(|stored_answer| (stored_answer.number, stored_answer.client)).collect();
    let first = keys.len().saturating_sub(ROWS_SHOWN);
    keys.iter().skip(first).map(|(number, client)| (*client, *number)).collect()
}

fn stored_answer(frame: &Frame, (client, number): Key, server: ServerId) -> Option<Answer> {
    let found = frame.answers.iter().find(|stored_answer| {
        stored_answer.server == server && stored_answer.client == client && stored_answer.number == number
    });
    found.map(|stored_answer| stored_answer.answer)
}

#[component]
pub fn ReplyCache(store: Store) -> impl IntoView {
    let servers = frame_memo(store, servers_with_accounts);
    let has_cluster = frame_memo(store, Frame::has_cluster);
    let rows = frame_memo(store, requests);
    let heading = move |id: ServerId| {
        view! { <th scope="col">{labels::title(id, &store.words())}</th> }
    };
    let row = move |(key, servers): (Key, Vec<ServerId>)| view! { <AnswerRow store row_key=key servers/> };
    let keyed = move || {
        let servers = servers.get();
        rows.get().into_iter().map(|key| (key, servers.clone())).collect::<Vec<_>>()
    };
    let has_asked = frame_memo(store, |frame| frame.clients.iter().any(|client| !client.requests.is_empty()));
    let nothing = move || if has_asked.get() { "table.no-answers-now" } else { "table.no-answers" };
    let empty = move || {
        rows.get()
            .is_empty()
            .then(|| view! { <p class="nothing" prop:textContent=move || store.text(nothing())></p> })
    };
    view! {
        <section class="panel answers" class:of-machines=move || !has_cluster.get()>
            <table>
                <caption>{store.text("table.answers")}</caption>
                <thead>
                    <tr>
                        <th scope="col">{store.text("table.request")}</th>
                        <For each=move || servers.get() key=|id| *id children=heading/>
                    </tr>
                </thead>
                <tbody>
                    <For each=keyed key=Clone::clone children=row/>
                </tbody>
            </table>
            {empty}
        </section>
    }
}

#[component]
fn AnswerRow(
    store: Store,
    row_key: Key,
    /// The servers in column order.
    servers: Vec<ServerId>,
) -> impl IntoView {
    let (client, number) = row_key;
    let who = store.words().customer(client);
    let name =
        store.fill("table.kept-answer", &labels::args([("who", plain(who)), ("number", plain(number))]));
    let cell = move |server: ServerId| {
        let answer = frame_memo(store, move |frame| stored_answer(frame, row_key, server));
        view! { <AnswerCell store answer/> }
    };
    view! {
        <tr>
            <th scope="row">{name}</th>
            {servers.into_iter().map(cell).collect_view()}
        </tr>
    }
}

/// A tick for a purchase, a cross for a refusal.
#[component]
fn AnswerCell(
    store: Store,
    /// The response that the server has stored, if any.
    answer: Memo<Option<Answer>>,
) -> impl IntoView {
    let text = move || match answer.get() {
        Some(answer) => store.text(&format!("answer.{}", answer.name())),
        None => store.text("table.not-kept"),
    };
    let icon = move || match answer.get() {
        Some(Answer::Done) => "M-5 0 L-1.5 4 L5.5 -4.5",
        Some(_) => "M-4 -4 L4 4 M4 -4 L-4 4",
        None => "M-3 0 H3",
    };
    view! {
        <td class:kept=move || answer.get().is_some()>
            <svg class="entry-sign" viewBox="-8 -8 16 16" aria-hidden="true"><path class="edge" d=icon></path></svg>
            <span class="unseen" prop:textContent=text></span>
        </td>
    }
}
