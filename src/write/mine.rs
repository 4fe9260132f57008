//! The editor's completion screen, shown once every task has passed. It draws a card with the user's
//! code, and has buttons to share the card, download the code, or submit it as homework.

use leptos::prelude::*;
use wasm_bindgen_futures::spawn_local;

use super::Desk;
use crate::controls::parts::Big;
use crate::share::{address_of, files, pass_on, picture};
use crate::stage::Painted;
use model::words::plain;
use scene::caption::{args, grouped};
use scene::tasks::TASKS;
use scene::{Form, Layout, own_card};

#[component]
pub fn Mine(desk: Desk) -> impl IntoView {
    let store = desk.store;
    let code = desk.program();
    let shown = desk.looked_up();
    let shapes = Signal::derive(move || {
        let says = says(desk);
        store.frame.with(|frame| {
            let Some(frame) = frame else { return Vec::new() };
            let servers = scene::draw(frame, &Layout::of(frame, Form::Home)).servers;
            store.words.with_value(|words| own_card::card(&code, &shown, &servers, &says, words))
        })
    });
    view! {
        <div class="own" node_ref=desk.card>
            <svg class="cluster still" viewBox=format!("0 0 {} {}", own_card::WIDTH, own_card::HEIGHT) role="img" aria-label=move || says(desk)>
                <Painted class="my-code" shapes=shapes/>
            </svg>
            // Omit this link in homework, because the first task may not be part of the assignment.
            {(!desk.is_homework()).then(|| view! { <a class="gold" href=format!("#{}", TASKS[0].name())>{store.text("write.yours")}</a> })}
        </div>
    }
}

/// The card's caption, with the live number of runs that the background hunt has completed.
fn says(desk: Desk) -> String {
    let runs = desk.patient.survived(None).unwrap_or(0);
    desk.store.fill("write.survived", &args([("runs", plain(grouped(runs.into())))]))
}

/// Downloads all functions as a file.
fn save(desk: Desk) {
    let saved =
        files::text_blob(&desk.program(), "text/plain").and_then(|blob| files::save("my-raft.txt", &blob));
    if saved.is_ok() && desk.is_homework() {
        desk.store.notice.set(Some(desk.store.text("write.saved")));
    }
}

#[component]
pub fn SaveCode(desk: Desk) -> impl IntoView {
    let name = desk.store.text("write.save");
    view! { <button type="button" class="link" id="save-code" on:click=move |_| save(desk)>{name}</button> }
}

#[component]
pub fn PassOn(desk: Desk) -> impl IntoView {
    let store = desk.store;
    let send = Callback::new(move |()| {
        let svg = desk.card.get_untracked().and_then(|card| card.query_selector("svg").ok().flatten());
        let Some(svg) = svg else { return };
        let text = untrack(|| says(desk));
        spawn_local(async move {
            let picture = match picture::alone(&svg) {
                Some((svg, size)) => picture::png(&svg, size).await.ok(),
                None => None,
            };
            // The link does not contain the code, which would give the answers away.
            pass_on(store, text, address_of("write/"), picture).await;
        });
    });
    let copy = move |_| {
        desk.share(move |shared| {
            let link = shared.link().unwrap_or(shared.file);
            spawn_local(async move {
                let is_copied = files::copy_text(link.clone()).await.is_ok();
                store.notice.set(Some(if is_copied { store.text("share.copied") } else { link }));
            });
        })
    };
    let copy = view! { <button type="button" class="link" id="copy-code" on:click=copy>{store.text("write.copy-code")}</button> };
    match desk.is_homework() {
        true => {
            let hand_in = Callback::new(move |()| save(desk));
            view! { <Big id="hand-in".to_string() sign="share" name=store.text("write.hand-in") press=hand_in/>{copy} }.into_any()
        }
        false => view! {
            <Big id="send".to_string() sign="share" name=store.text("write.send") press=send/>
            <SaveCode desk/>
            {copy}
        }
        .into_any(),
    }
}
