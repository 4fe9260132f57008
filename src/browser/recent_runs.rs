//! Reads and writes the documents of "Recent runs". `player::RecentRun` decides which row a run replaces.

use model::wire::Start;
use player::RecentRun;

use super::documents::{self, Document};
use super::page_config::is_framed;
use super::{session_state, session_storage};

pub const KIND: &str = "run";

/// As many as `www/documents.js` keeps.
pub const COUNT_MAX: usize = 100;

/// Up to 3.0.0, a tab kept one run: as a session, and in 1.9.0 as a share string.
const OLD_SESSION: &str = "playground.sandbox";
const OLD_SHARE: &str = "playground.sandbox-run";

pub fn list() -> Vec<Document<RecentRun>> {
    documents::list(KIND)
}

/// Returns whether the storage has taken the run.
pub fn save(start: &Start, file: String, name: String) -> bool {
    let rows = list();
    let replaced = RecentRun::replaced_by(start, rows.iter().map(|row| &row.body));
    documents::save(KIND, &RecentRun::new(start, file, name), replaced.map(|position| &rows[position]))
}

/// The old keys end with their tab, so this runs when the sandbox opens, and not only when the list does.
pub fn migrate() {
    if is_framed() {
        return;
    }
    let Some(storage) = session_storage() else { return };
    let stored = |key| storage.get_item(key).ok().flatten();
    let of_session = stored(OLD_SESSION).and_then(|text| session_state::from_json(&text)).map(|it| it.run);
    for (key, file) in [(OLD_SHARE, stored(OLD_SHARE)), (OLD_SESSION, of_session)] {
        if file.is_some_and(|file| documents::adopt(KIND, &RecentRun::of_file(file))) {
            let _ = storage.remove_item(key);
        }
    }
}
