//! Keeps the sandbox's run in `sessionStorage`, so that the page can offer it back after a reload.

use super::page_config::{attribute, pack_base64, unpack_base64};
use super::session_storage;
use model::stable_hash::stable_hash;
use player::{Action, Bookmark, Source};

const BOOKMARK_KEY: &str = "playground.sandbox";
const SHARE_KEY: &str = "playground.sandbox-run";

/// The action that brings the run back. A bookmark also has the view and the step of a task, but a share string
/// outlives a deployment.
pub fn read() -> Option<Action> {
    if let Some(bookmark) = read_bookmark() {
        return Some(Action::Restore(bookmark));
    }
    let share = session_storage()?.get_item(SHARE_KEY).ok()??;
    Some(Action::Open(Source::EarlierSession(share)))
}

fn read_bookmark() -> Option<Box<Bookmark>> {
    let text = session_storage()?.get_item(BOOKMARK_KEY).ok()??;
    let (stored_checksum, packed) = text.split_once(' ')?;
    if stored_checksum != checksum(packed) {
        return None;
    }
    unpack_base64(packed)
}

pub fn write(bookmark: &Bookmark, share: &str) {
    if let (Some(storage), Some(packed)) = (session_storage(), pack_base64(bookmark)) {
        // If the storage is full, the older run stays.
        let _ = storage.set_item(BOOKMARK_KEY, &format!("{} {packed}", checksum(&packed)));
        let _ = storage.set_item(SHARE_KEY, share);
    }
}

/// The worker trusts a bookmark, so it must be undamaged and come from this build.
fn checksum(packed: &str) -> String {
    stable_hash(&(attribute("data-build"), packed)).to_string()
}
