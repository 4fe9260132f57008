//! Saves a picture of each step of a slide (`?pictures=1`), for presentation software that cannot show web
//! pages.

use std::rc::Rc;

use js_sys::{Array, Promise, Uint8Array};
use leptos::prelude::*;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::Blob;

use super::Player;
use crate::browser::{files, image_export};
use scene::export::zip;
use scene::raft_view;

/// Steps through the slide, downloads its pictures as one zip file, and returns to the first picture.
pub async fn save(player: Rc<Player>, steps: u16) {
    let store = player.store();
    let saved = pictures(&player, steps).await.and_then(|pictures| {
        let archive = Uint8Array::from(&zip::pack(&pictures)[..]);
        files::download("raft-steps.zip", &Blob::new_with_u8_array_sequence(&Array::of1(&archive))?)
    });
    player.rewind_to_opening();
    store.notice.set(Some(store.text(if saved.is_ok() {
        "slide.pictures-saved"
    } else {
        "share.not-saved"
    })));
}

/// The name and PNG data of each picture. The run is drawn first, so that keys pressed during the slow
/// conversion to PNG cannot change it.
async fn pictures(player: &Rc<Player>, steps: u16) -> Result<Vec<(String, Vec<u8>)>, JsValue> {
    let store = player.store();
    store.notice.set(Some(store.text("slide.pictures-drawing")));
    let panels = store.settings.with_value(|settings| settings.panels);
    let draw = || {
        let caption = store.slide_caption.get_untracked();
        let still = store.words.with_value(|words| {
            Some(raft_view::still(&store.frame.get_untracked()?, caption, panels, words))
        });
        still.and_then(|still| image_export::export_markup(&still)).ok_or("the picture cannot be drawn")
    };
    let mut drawings = vec![draw()?];
    for _ in 0..steps {
        let stepped =
            Promise::new(&mut |resolve, _| player.step_at_once(move || drop(resolve.call0(&JsValue::NULL))));
        JsFuture::from(stepped).await?;
        drawings.push(draw()?);
    }
    let mut pictures = Vec::new();
    for (number, (drawing, size)) in drawings.iter().enumerate() {
        let png = JsFuture::from(image_export::png(drawing, *size).await?.array_buffer()).await?;
        pictures.push((format!("step-{number:03}.png"), Uint8Array::new(&png).to_vec()));
    }
    Ok(pictures)
}
