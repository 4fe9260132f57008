//! The destination "Animation (GIF)": a story as a GIF.

use std::cell::OnceCell;
use std::rc::Rc;

use leptos::prelude::*;
use model::words::plain;
use player::story::gif::{self, SHOTS_MAX, Shot};
use scene::export::gif::GifEncoder;
use scene::export::palette::ColorCounts;
use scene::story_slide::StoryItem;
use scene::text::labels::args;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use super::destinations::Parts;
use super::form::Form;
use super::slide_pictures::{download, file_name, in_theme, open_story, reply, screens};
use crate::browser::worker::WorkerClient;
use crate::browser::{image_export, start_script};
use crate::widgets::Icon;

const WIDTH: u16 = 1_280;
const HEIGHT: u16 = 720;

/// The palette is chosen for the screens at rest, and for this many of the other shots.
const MOVING_SAMPLES: usize = 8;

const UNENCODED: &str = "the GIF cannot be encoded";

pub fn parts(form: Form) -> Parts {
    // Closing the dialog or choosing another destination disposes of it, which cancels too.
    let is_running = RwSignal::new(false);
    let press = move |_| {
        if is_running.get() {
            return is_running.set(false);
        }
        form.run((None, "share.not-exported"), || {
            is_running.set(true);
            Box::pin(async move {
                let saved = save(form, move || is_running.try_get_untracked() == Some(true)).await;
                is_running.try_set(false);
                saved
            })
        });
    };
    let label = move || form.text(if is_running.get() { "share.cancel" } else { "share.save-gif" });
    let icon = move || view! { <Icon name=if is_running.get() { "close" } else { "download" }/> };
    Parts {
        details: view! { <p>{form.text("share.gets.gif")}</p> {form.options(().into_any())} }.into_any(),
        buttons: view! { <button type="button" class="btn main large" on:click=press>{icon}<span prop:textContent=label></span></button> }
            .into_any(),
    }
}

async fn save(form: Form, is_wanted: impl Fn() -> bool) -> Result<(), JsValue> {
    let (offer, theme, words) =
        (form.offer.get_untracked(), untrack(|| form.theme()), form.words.get_value());
    let item = offer.story.as_deref().and_then(StoryItem::parse).ok_or("the story cannot be read")?;
    let worker = simulation().await?;
    let send = |request, on_reply| worker.send(&request, on_reply);
    let story = open_story(&send, &item).await?;
    let screens = screens(&send, &story).await?.split_off(item.first.into());
    let ask = async |request| reply(&send, request).await.expect("the worker answers each request");
    let Some(shots) = gif::record(&story, screens, ask).await else {
        form.status.try_set(words.fill("share.gif-too-long", &args([("frames", plain(SHOTS_MAX))])));
        return Ok(());
    };

    let pixels = async |shot: &Shot| {
        let svg =
            in_theme(Some(theme), || image_export::export_markup(&shot.svg(&story, item.page, &words)))?;
        image_export::pixels(&svg, (WIDTH.into(), HEIGHT.into())).await
    };
    let mut counts = ColorCounts::default();
    let moving = shots.iter().step_by(shots.len().div_ceil(MOVING_SAMPLES));
    for shot in shots.iter().filter(|shot| shot.is_at_rest()).chain(moving) {
        counts.add(&pixels(shot).await?);
    }
    let mut encoder = GifEncoder::new(WIDTH, HEIGHT, counts).map_err(|_| UNENCODED)?;
    for (nth, shot) in shots.iter().enumerate() {
        if !is_wanted() {
            return Ok(());
        }
        form.progress.try_set(Some(nth as f64 / shots.len() as f64));
        encoder.add(pixels(shot).await?, shot.ms).map_err(|_| UNENCODED)?;
    }
    download(&file_name(&offer.title, "gif"), &encoder.finish().map_err(|_| UNENCODED)?)?;
    form.report("share.saved");
    Ok(())
}

/// Recording replaces a simulation's run, so it has its own.
async fn simulation() -> Result<Rc<WorkerClient>, JsValue> {
    thread_local! {
        static STARTED: OnceCell<Rc<WorkerClient>> = const { OnceCell::new() };
    }
    if let Some(worker) = STARTED.with(|started| started.get().cloned()) {
        return Ok(worker);
    }
    let port = JsFuture::from(start_script::start_simulation()).await?.unchecked_into();
    Ok(STARTED.with(|started| Rc::clone(started.get_or_init(|| WorkerClient::open(port, drop)))))
}
