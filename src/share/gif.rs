//! The destination "Animation (GIF)": a story as a GIF.

use leptos::prelude::*;
use model::words::plain;
use player::story::gif::{self, SHOTS_MAX, Shot};
use raster::gif::GifEncoder;
use raster::palette::ColorCounts;
use scene::story_slide::StoryItem;
use scene::text::labels::args;
use wasm_bindgen::JsValue;

use super::destinations::Parts;
use super::form::Form;
use super::progress::Progress;
use super::slide_files::file_name;
use super::slide_frames::{Simulation, open_story, reply, screens};
use crate::browser::files;
use crate::browser::image_export::{Canvas, Series};

const WIDTH: u16 = 1_280;
const HEIGHT: u16 = 720;

/// The palette is chosen for the screens at rest, and for this many of the other shots.
const MOVING_SAMPLES: usize = 8;

const UNENCODED: &str = "the GIF cannot be encoded";

/// The shares of the time at which the shots are recorded, and at which their colors are counted.
const RECORDED: f64 = 0.05;
const COUNTED: f64 = 0.1;

pub fn parts(form: Form) -> Parts {
    let press = move || form.run((None, "share.not-exported"), |progress| Box::pin(save(form, progress)));
    Parts {
        details: view! { <p>{form.text("share.gets.gif")}</p> {form.options(().into_any())} }.into_any(),
        buttons: form.main_button_for("download", "share.save-gif", press),
    }
}

async fn save(form: Form, progress: Progress) -> Result<(), JsValue> {
    let (offer, theme, words) =
        (form.offer.get_untracked(), untrack(|| form.theme()), form.words.get_value());
    let item = offer.story.as_deref().and_then(StoryItem::parse).ok_or("the story cannot be read")?;
    let worker = Simulation::ForGif.client().await?;
    let send = |request, on_reply| worker.send(&request, on_reply);
    // A cancelled export must leave the simulation to the next one.
    progress.show(0.0)?;
    let story = open_story(&send, &item).await?;
    let screens = screens(&send, &story).await?.split_off(item.first.into());
    let ask = async |request, shots: usize| {
        progress.show(RECORDED * shots as f64 / SHOTS_MAX as f64).ok()?;
        reply(&send, request).await.ok()
    };
    let shots = gif::record(&story, screens, ask).await;
    progress.show(RECORDED)?;
    let Some(shots) = shots else {
        form.status.set(words.fill("share.gif-too-long", &args([("frames", plain(SHOTS_MAX))])));
        return Ok(());
    };

    let canvas = Canvas::new((WIDTH.into(), HEIGHT.into()), 1.0)?;
    let mut series = Series::new(Some(theme));
    let mut pixels = async |shot: &Shot, progress: Progress| {
        progress.reach(0.0).await?;
        let svg = series.export(&shot.svg(&story, item.page, &words))?;
        Ok::<_, JsValue>(canvas.pixels(&svg).await?.data().0)
    };
    let moving = shots.iter().step_by(shots.len().div_ceil(MOVING_SAMPLES));
    let samples = Vec::from_iter(shots.iter().filter(|shot| shot.is_at_rest()).chain(moving));
    let mut counts = ColorCounts::default();
    for (nth, shot) in samples.iter().enumerate() {
        counts.add(&pixels(shot, progress.part(RECORDED, COUNTED).nth_part(nth, samples.len())).await?);
    }

    progress.reach(COUNTED).await?;
    let mut encoder = GifEncoder::new(WIDTH, HEIGHT, counts).map_err(|_| UNENCODED)?;
    for (nth, shot) in shots.iter().enumerate() {
        let pixels = pixels(shot, progress.part(COUNTED, 1.0).nth_part(nth, shots.len())).await?;
        encoder.add(pixels, shot.ms).map_err(|_| UNENCODED)?;
    }
    let file = files::bytes_blob(&encoder.finish().map_err(|_| UNENCODED)?)?;
    progress.download(&file_name(&offer.title, "gif"), &file).await?;
    form.report("share.saved");
    Ok(())
}
