//! The editor's completion screen, shown once every task has passed. It draws a card with the user's
//! code, and has buttons to share the card, download the code, or submit it as homework.

use leptos::prelude::*;
use wasm_bindgen_futures::spawn_local;

use super::{EditorState, Outcome};
use crate::browser::image_export;
use crate::browser::site;
use crate::share::{copy_with_notice, share_or_copy};
use crate::widgets::BigButton;
use crate::widgets::shapes::ShapeGroup;
use model::wire::ToWorker;
use model::words::plain;
use player::editor::{Editor, Input};
use scene::cluster::layout::{Form, Layout};
use scene::editor::share_card;
use scene::editor::tasks::TASKS;
use scene::text::labels::{args, grouped};

#[component]
pub fn Completion(editor: EditorState) -> impl IntoView {
    let store = editor.store;
    let code = editor.watch(Editor::program);
    let revealed = editor.watch(Editor::revealed_names);
    let first_task = editor.watch(|it| it.address_of(Some(TASKS[0].decision)).to_string());
    let shapes = Signal::derive(move || {
        let card_caption = card_caption(editor);
        store.frame.with(|frame| {
            let layout = Layout::new(Form::Wide, frame.servers.len() as u8, &[]);
            let servers = scene::story_view::draw(frame, &layout).servers;
            share_card::card(&code.read(), &revealed.read(), &servers, &card_caption, &store.words())
        })
    });
    view! {
        <div class="completion" node_ref=editor.card>
            <svg class="cluster still" viewBox=format!("0 0 {} {}", share_card::WIDTH, share_card::HEIGHT) role="img" aria-label=move || card_caption(editor)>
                <ShapeGroup class="my-code" shapes=shapes/>
            </svg>
            // Omit this link in homework, because the first task may not be part of the assignment.
            {(!editor.is_homework()).then(|| view! { <a class="gold" href=first_task>{store.text("write.back-to-tasks")}</a> })}
        </div>
    }
}

/// The card's caption, with the live number of runs that the background hunt has completed.
fn card_caption(editor: EditorState) -> String {
    let runs = editor.long_hunt_runs(None).unwrap_or(0);
    editor.store.fill("write.survived", &args([("runs", plain(grouped(runs.into())))]))
}

/// In homework, this submits the code as it is, however many tasks have passed.
#[component]
pub fn SaveCode(editor: EditorState) -> impl IntoView {
    let name = editor.store.text(if editor.is_homework() { "write.submit" } else { "write.save" });
    view! { <button type="button" class="link" id="save-code" on:click=move |_| editor.input(Input::Download)>{name}</button> }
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
        // Another tab may have changed the code, which then has to pass again.
        editor.input(Input::StorageChanged);
        if editor.outcome.get_untracked() != Outcome::AllPassed {
            return;
        }
        store.ask(ToWorker::Share, move |reply| {
            let shared = reply.into_shared();
            let Some(link) = crate::share::link_to(&shared) else {
                editor.input(Input::Download);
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
            let submit = Callback::new(move |()| editor.input(Input::Download));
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
