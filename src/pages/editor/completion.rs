//! The editor's completion screen, shown once every task has passed. It draws a card with the user's
//! code, and has buttons to share the card, download the code, or submit it as homework.

use leptos::prelude::*;
use wasm_bindgen_futures::spawn_local;

use super::EditorState;
use crate::browser::site;
use crate::browser::{files, image_export};
use crate::share::{copy_with_notice, share_or_copy};
use crate::widgets::BigButton;
use crate::widgets::shapes::ShapeGroup;
use model::wire::ToWorker;
use model::words::plain;
use scene::cluster::layout::{Form, Layout};
use scene::editor::share_card;
use scene::editor::tasks::TASKS;
use scene::text::labels::{args, grouped};

#[component]
pub fn Completion(editor: EditorState) -> impl IntoView {
    let store = editor.store;
    let code = editor.program();
    let revealed = editor.progress.revealed_names();
    let shapes = Signal::derive(move || {
        let card_caption = card_caption(editor);
        store.frame.with(|frame| {
            let layout = Layout::new(Form::Wide, frame.servers.len() as u8, &[]);
            let servers = scene::story_view::draw(frame, &layout).servers;
            share_card::card(&code, &revealed, &servers, &card_caption, &store.words())
        })
    });
    view! {
        <div class="completion" node_ref=editor.card>
            <svg class="cluster still" viewBox=format!("0 0 {} {}", share_card::WIDTH, share_card::HEIGHT) role="img" aria-label=move || card_caption(editor)>
                <ShapeGroup class="my-code" shapes=shapes/>
            </svg>
            // Omit this link in homework, because the first task may not be part of the assignment.
            {(!editor.is_homework()).then(|| view! { <a class="gold" href=format!("#{}", TASKS[0].name())>{store.text("write.back-to-tasks")}</a> })}
        </div>
    }
}

/// The card's caption, with the live number of runs that the background hunt has completed.
fn card_caption(editor: EditorState) -> String {
    let runs = editor.background_hunt.runs_passed(None).unwrap_or(0);
    editor.store.fill("write.survived", &args([("runs", plain(grouped(runs.into())))]))
}

/// Downloads all functions as a file.
fn save(editor: EditorState) {
    let saved = files::text_blob(&editor.program(), "text/plain")
        .and_then(|blob| files::download("my-raft.txt", &blob));
    if saved.is_ok() && editor.is_homework() {
        let counts = args([("passed", plain(editor.passed_count())), ("of", plain(editor.tasks().len()))]);
        editor.store.notify(editor.store.fill("write.saved", &counts));
    }
}

/// In homework, this submits the code as it is, however many tasks have passed.
#[component]
pub fn SaveCode(editor: EditorState) -> impl IntoView {
    let name = editor.store.text(if editor.is_homework() { "write.submit" } else { "write.save" });
    view! { <button type="button" class="link" id="save-code" on:click=move |_| save(editor)>{name}</button> }
}

#[component]
pub fn ShareAndSubmitButtons(editor: EditorState) -> impl IntoView {
    let store = editor.store;
    let send = Callback::new(move |()| {
        let svg = editor.card.get_untracked().and_then(|card| card.query_selector("svg").ok().flatten());
        let Some(svg) = svg else { return };
        let text = untrack(|| card_caption(editor));
        spawn_local(async move {
            let picture = match image_export::export_svg(&svg) {
                Some((svg, size)) => image_export::png(&svg, size).await.ok(),
                None => None,
            };
            // The link does not contain the code, which would give the answers away.
            share_or_copy(store, text, site::link(Some("write/")), picture).await;
        });
    });
    let copy = move |_| {
        store.ask(ToWorker::Share, move |reply| {
            let shared = reply.into_shared();
            let Some(link) = crate::share::link_to(&shared) else {
                save(editor);
                let why =
                    if shared.share.is_some() { "write.no-link-on-disk" } else { "write.too-long-for-link" };
                return store.notify(store.text(why));
            };
            spawn_local(copy_with_notice(store, link));
        })
    };
    let copy = view! { <button type="button" class="link" id="copy-code" on:click=copy>{store.text("write.copy-code")}</button> };
    match editor.is_homework() {
        true => {
            let submit = Callback::new(move |()| save(editor));
            view! { <BigButton id="submit".to_string() icon="share" name=store.text("write.submit") press=submit/>{copy} }.into_any()
        }
        false => view! {
            <BigButton id="send".to_string() icon="share" name=store.text("write.send") press=send/>
            <SaveCode editor/>
            {copy}
        }
        .into_any(),
    }
}
