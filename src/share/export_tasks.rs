//! The ways into the code that exports slides, which `lazy::export` loads when it is first needed.

use js_sys::Function;
use model::words::Words;
use scene::graphics::qr;
use wasm_bindgen::prelude::*;
use web_sys::HtmlElement;

use super::progress::Progress;
use super::slide_files::{save_pictures, save_powerpoint};
use super::slide_pictures::{Picture, draw_item, draw_shown};
use super::static_page::{self, Subject};
use crate::lazy;
use crate::store::Store;

/// The entry point for `lecture-export.js`, whose page has no stage.
#[wasm_bindgen(js_name = drawSlide)]
pub async fn draw_slide(
    words: JsValue,
    item: String,
    is_prepared: bool,
    theme: String,
    on_progress: Function,
) -> Result<JsValue, JsValue> {
    lazy::export(Task::Draw { words, item, is_prepared, theme, on_progress }).await
}

/// Another entry point for `lecture-export.js`.
#[wasm_bindgen(js_name = savePowerPoint)]
pub async fn save_lecture(
    pictures: JsValue,
    name: String,
    on_progress: Function,
) -> Result<JsValue, JsValue> {
    lazy::export(Task::PowerPoint { pictures, name, on_progress }).await
}

/// The entry point for `share.js`.
#[wasm_bindgen(js_name = showDestinations)]
pub async fn show_destinations(
    words: JsValue,
    parent: HtmlElement,
    subject: Subject,
) -> Result<JsValue, JsValue> {
    lazy::export(Task::Destinations { words, parent, subject }).await
}

/// The entry point for `lecture-talk.js`. It returns the size and the path data of a QR code.
#[wasm_bindgen(js_name = encodeLink)]
pub async fn encode_link(link: String) -> Result<JsValue, JsValue> {
    lazy::export(Task::Code(link)).await
}

pub enum Task {
    Code(String),
    Draw {
        words: JsValue,
        item: String,
        is_prepared: bool,
        theme: String,
        on_progress: Function,
    },
    PowerPoint {
        pictures: JsValue,
        name: String,
        on_progress: Function,
    },
    Destinations {
        words: JsValue,
        parent: HtmlElement,
        subject: Subject,
    },
    /// These two take the slide that the page shows.
    DrawShown(Store),
    Zip(Store),
}

pub async fn run(task: Task) -> Result<JsValue, JsValue> {
    let mut drawn = Vec::new();
    match task {
        Task::Draw { words, item, is_prepared, theme, on_progress } => {
            let words = Words::new(serde_wasm_bindgen::from_value(words)?);
            drawn = draw_item(&item, is_prepared, &theme, &words, &Progress::of_script(on_progress)).await?;
        }
        Task::DrawShown(store) => {
            // A host gets only the keys of `docs/reference/host-api.md`.
            let pictures = draw_shown(store, &Progress::unseen()).await?;
            drawn.extend(pictures.into_iter().map(|picture| Picture { heading: None, ..picture }));
        }
        Task::PowerPoint { pictures, name, on_progress } => {
            let pictures = serde_wasm_bindgen::from_value(pictures)?;
            save_powerpoint(pictures, &name, &Progress::of_script(on_progress)).await?;
        }
        Task::Destinations { words, parent, subject } => {
            return static_page::show(Words::new(serde_wasm_bindgen::from_value(words)?), parent, subject);
        }
        Task::Code(link) => {
            let code = qr::code(&link).ok_or("the address is too long for a QR code")?;
            return Ok(serde_wasm_bindgen::to_value(&(code.size, code.path))?);
        }
        Task::Zip(store) => save_pictures(store).await,
    }
    Ok(serde_wasm_bindgen::to_value(&drawn)?)
}
