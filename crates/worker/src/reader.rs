//! The web worker that plays back trace files and logs from the user's own Raft servers. It speaks the
//! same protocol as the simulation worker, so the same views can show either. Only the recording page
//! loads it.

mod port;

use js_sys::{Array, Uint8Array};
use model::wire::{Abilities, FromWorker};
use model::words::Words;
use recording::{File, Recording};
use wasm_bindgen::prelude::*;
use web_sys::MessagePort;

/// Empty, because `www/boot.js` calls [`start`] instead.
fn main() {}

/// Parses `files`, an array of `[name, bytes]` pairs, and serves the recording on `port`. If there are
/// no files, it serves a built-in example. `words` holds the page's translations as JSON.
///
/// # Errors
/// Returns a localized message for the user if the files cannot be played.
#[wasm_bindgen]
pub fn start(port: MessagePort, files: Array, words: &str) -> Result<(), JsValue> {
    let files = files.iter().map(|file| {
        let file = Array::from(&file);
        let name = file.get(0).as_string().unwrap_or_default();
        File { name, bytes: Uint8Array::new(&file.get(1)).to_vec() }
    });
    let files: Vec<File> = files.collect();
    let recording = if files.is_empty() { Ok(Recording::example()) } else { Recording::open(&files) };
    let mut recording = recording.map_err(|why| {
        let words: Words = serde_json::from_str(words).unwrap_or_default();
        words.fill(&why.text, &why.args)
    })?;
    // A recording is read-only, so it has none of the simulation's abilities.
    let hello = FromWorker::Hello { engine: 0, can: Abilities::default() };
    port::serve(port, &hello, move |request| recording.receive(request));
    Ok(())
}
