//! Remembers whether the shortcuts of single characters are turned off.

use super::local_storage;

/// Present in `localStorage` while they are off.
const CHARACTERS_OFF: &str = "playground.shortcuts-off";

pub fn are_on() -> bool {
    local_storage().and_then(|storage| storage.get_item(CHARACTERS_OFF).ok()?).is_none()
}

/// Without storage, the choice lasts until the page is left.
pub fn save(is_on: bool) {
    if let Some(storage) = local_storage() {
        let _ =
            if is_on { storage.remove_item(CHARACTERS_OFF) } else { storage.set_item(CHARACTERS_OFF, "1") };
    }
}
