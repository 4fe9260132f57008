//! Wrappers around the browser's clipboard and file APIs. The share dialog, the timeline and the editor
//! use them to copy text and images, download files, and read files that the user selects or drops.

use std::time::Duration;

use js_sys::{Array, Object, Promise, Reflect, Uint8Array};
use leptos::prelude::*;
use player::TextFile;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, future_to_promise, spawn_local};
use web_sys::{
    Blob, BlobPropertyBag, Clipboard, ClipboardItem, DragEvent, File, FileList, FilePropertyBag, FileReader,
    HtmlAnchorElement, Url,
};

/// A saved run takes a few kilobytes, so a larger file must be something else.
const BYTES_MAX: f64 = 1_000_000.0;

/// Downloads `blob` as a file.
pub fn download(name: &str, blob: &Blob) -> Result<(), JsValue> {
    let url = Url::create_object_url_with_blob(blob)?;
    let link: HtmlAnchorElement = document().create_element("a")?.unchecked_into();
    link.set_href(&url);
    link.set_download(name);
    link.click();
    // Revoke the URL after a delay, because Safari does not start reading it immediately.
    set_timeout(move || drop(Url::revoke_object_url(&url)), Duration::from_secs(10));
    Ok(())
}

/// Wraps a blob in a `File` with this name.
pub fn to_file(name: &str, blob: &Blob) -> Result<File, JsValue> {
    let options = FilePropertyBag::new();
    options.set_type(&blob.type_());
    File::new_with_blob_sequence_and_options(&Array::of1(blob), name, &options)
}

/// `kind` is the MIME type.
pub fn text_blob(text: &str, kind: &str) -> Result<Blob, JsValue> {
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    Blob::new_with_str_sequence_and_options(&Array::of1(&text.into()), &options)
}

pub fn bytes_blob(bytes: &[u8]) -> Result<Blob, JsValue> {
    Blob::new_with_u8_array_sequence(&Array::of1(&Uint8Array::from(bytes)))
}

/// Copies text to the clipboard. Browsers may forbid this in an iframe.
pub async fn copy_text(text: String) -> Result<(), JsValue> {
    JsFuture::from(clipboard()?.write_text(&text)).await.map(drop)
}

/// Copies a PNG image to the clipboard. Call this directly from a click handler, as Safari requires; the
/// image itself may finish rendering later. Not every browser supports it.
pub fn copy_picture(png: impl Future<Output = Result<Blob, JsValue>> + 'static) -> Result<Promise, JsValue> {
    let content = Object::new();
    let png = future_to_promise(async { png.await.map(JsValue::from) });
    Reflect::set(&content, &"image/png".into(), &png)?;
    let item = ClipboardItem::new_with_record_from_str_to_blob_promise(&content)?;
    Ok(clipboard()?.write(&Array::of1(&item)))
}

/// Fails on pages served without HTTPS, which have no clipboard API.
fn clipboard() -> Result<Clipboard, JsValue> {
    let clipboard = window().navigator().clipboard();
    if clipboard.is_undefined() { Err("there is no clipboard".into()) } else { Ok(clipboard) }
}

/// Reads the first file.
pub fn read_first(files: Option<FileList>, then: impl FnOnce(TextFile) + 'static) {
    let Some(file) = files.and_then(|files| files.get(0)) else { return };
    spawn_local(async move { then(TextFile { name: file.name(), text: read(&file).await }) });
}

async fn read(file: &File) -> Option<String> {
    if file.size() > BYTES_MAX {
        return None;
    }
    // Unlike `Blob::text`, this obeys a byte order mark.
    let reader = FileReader::new().ok()?;
    let ended = Promise::new(&mut |resolve, _| reader.set_onloadend(Some(&resolve)));
    reader.read_as_text(file).ok()?;
    JsFuture::from(ended).await.ok()?;
    reader.result().ok()?.as_string()
}

/// Calls `open` with any file that is dropped onto the page.
pub fn on_file_drop(open: impl Fn(TextFile) + Clone + 'static) {
    let has_files = |event: &DragEvent| {
        event.data_transfer().is_some_and(|data| data.types().includes(&"Files".into(), 0))
    };
    let over = move |event: DragEvent| {
        if has_files(&event) {
            event.prevent_default();
        }
    };
    window_event_listener_untyped("dragover", move |event| over(event.unchecked_into()));
    let dropped = move |event: DragEvent| {
        if has_files(&event) {
            event.prevent_default();
            read_first(event.data_transfer().and_then(|data| data.files()), open.clone());
        }
    };
    window_event_listener_untyped("drop", move |event| dropped(event.unchecked_into()));
}
