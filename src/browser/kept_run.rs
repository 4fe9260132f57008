//! Keeps the sandbox's run in `sessionStorage`, so that the page can offer it back after a reload.

use super::page_config::{attribute, pack_base64, unpack_base64};
use super::session_storage;
use model::stable_hash::stable_hash;
use player::Bookmark;

const KEY: &str = "playground.sandbox";

pub fn read() -> Option<Box<Bookmark>> {
    let text = session_storage()?.get_item(KEY).ok()??;
    let (stored_checksum, packed) = text.split_once(' ')?;
    if stored_checksum != checksum(packed) {
        return None;
    }
    unpack_base64(packed)
}

pub fn write(bookmark: &Bookmark) {
    if let (Some(storage), Some(packed)) = (session_storage(), pack_base64(bookmark)) {
        // If the storage is full, the older run stays.
        let _ = storage.set_item(KEY, &format!("{} {packed}", checksum(&packed)));
    }
}

/// The worker trusts a bookmark, so it must be undamaged and come from this build.
fn checksum(packed: &str) -> String {
    stable_hash(&(attribute("data-build"), packed)).to_string()
}
