//! Saves slides as files: for PowerPoint, as a zip file of pictures, and the files that belong beside a deck.

use leptos::prelude::*;
use raster::palette_png;
use scene::export::{pptx, zip};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;

use super::form::{Form, Work};
use super::progress::Progress;
use super::slide_pictures::{Picture, draw_shown};
use crate::browser::image_export::{Canvas, PNG_SCALE};
use crate::browser::{files, site};
use crate::store::Store;

/// The share of the time that drawing takes, before the pictures become PNG files. `www/lecture-export.js` has the same.
const DRAWN: f64 = 0.25;

const SLIDE_SIZE: (f64, f64) = (1_280.0, 720.0);

/// Saves the form's slide. With a public address, each picture links to the live slide.
pub(super) fn draw_and_save_powerpoint(
    form: Form,
    progress: Progress,
    draw: impl AsyncFnOnce(&Progress) -> Result<Vec<Picture>, JsValue> + 'static,
) -> Work {
    let name = form.offer.get().title;
    let link = if site::has_public_address() { form.link() } else { None };
    Box::pin(async move {
        let mut pictures = draw(&progress.part(0.0, DRAWN)).await?;
        for heading in pictures.iter_mut().filter_map(|picture| picture.heading.as_mut()) {
            heading.link.clone_from(&link);
        }
        save_powerpoint(pictures, &name, &progress.part(DRAWN, 1.0)).await
    })
}

pub(super) async fn save_powerpoint(
    pictures: Vec<Picture>,
    name: &str,
    progress: &Progress,
) -> Result<(), JsValue> {
    let count = pictures.len();
    let canvas = Canvas::new(SLIDE_SIZE, PNG_SCALE)?;
    let mut slides = Vec::new();
    for (nth, Picture { svg, text, heading }) in pictures.into_iter().enumerate() {
        let png = if svg.is_empty() {
            Vec::new()
        } else {
            png(&canvas, &svg, &progress.nth_part(nth, count)).await?
        };
        slides.push(pptx::Slide { png, text, heading: heading.unwrap_or_default() });
    }
    let file = pptx::presentation(slides);
    progress.reach(1.0).await?;
    progress.download(&file_name(name, "pptx"), &files::bytes_blob(&file)?).await
}

/// Follows `pictures=1`. There is no dialog, so a notice has the progress.
pub(super) async fn save_pictures(store: Store) {
    // `None` once the user has cancelled.
    let done = RwSignal::new(Some(0.0));
    store.notice.set(None);
    let notice = leptos::mount::mount_to(document().body().expect("the page has a body"), move || {
        view! {
            <Show when=move || done.read().is_some()>
                <div class="notice shown">
                    <p>{store.text("slide.pictures-drawing")}</p>
                    <progress value=move || done.get() aria-label=store.text("share.exporting")></progress>
                    <button type="button" class="link" on:click=move |_| done.set(None)>{store.text("share.cancel")}</button>
                </div>
            </Show>
        }
    });
    let progress = Progress::new(move |share| done.write().as_mut().map(|done| *done = share).is_some());
    let result = match zip_pictures(store, &progress).await {
        Ok(()) => "slide.pictures-saved",
        Err(_) if done.get_untracked().is_none() => "share.cancelled",
        Err(_) => "share.not-saved",
    };
    drop(notice);
    store.notify(store.text(result));
}

async fn zip_pictures(store: Store, progress: &Progress) -> Result<(), JsValue> {
    let pictures = draw_shown(store, &progress.part(0.0, DRAWN)).await?;
    let canvas = Canvas::new(SLIDE_SIZE, PNG_SCALE)?;
    let mut all = Vec::new();
    for (press, picture) in pictures.iter().enumerate() {
        let progress = progress.part(DRAWN, 1.0).nth_part(press, pictures.len());
        all.push((format!("step-{press:03}.png"), png(&canvas, &picture.svg, &progress).await?));
    }
    progress.download("raft-steps.zip", &files::bytes_blob(&zip::pack(&all))?).await
}

/// In a zip file they keep their names, even if the folder for downloads has them already.
pub(super) async fn save_deck_files(progress: Progress) -> Result<(), JsValue> {
    let names = site::deck_files();
    let mut all = Vec::new();
    for name in &names {
        let text = JsFuture::from(site::read_file(name)).await?.as_string().ok_or("it is no text")?;
        all.push((name.clone(), text.into_bytes()));
        progress.reach(all.len() as f64 / names.len() as f64).await?;
    }
    progress.download("deck-files.zip", &files::bytes_blob(&zip::pack(&all))?).await
}

pub(super) fn file_name(title: &str, extension: &str) -> String {
    format!("{}.{extension}", title.trim_end_matches(['.', '?']))
}

/// A PNG with a palette, which keeps a file of many pictures small.
async fn png(canvas: &Canvas, svg: &str, progress: &Progress) -> Result<Vec<u8>, JsValue> {
    let image = canvas.pixels(svg).await?;
    progress.reach(0.4).await?;
    let png = palette_png::encode(&image.data(), image.width(), image.height());
    progress.reach(1.0).await?;
    Ok(png.map_err(|_| "the picture cannot be encoded")?)
}
