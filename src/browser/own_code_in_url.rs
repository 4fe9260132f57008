//! Remembers that a frame has put the visitor's stored code into its own URL, as the rulebook does. After a reload or
//! in the other language, that code would otherwise count as the host's, and be told to it.

use super::page_config::is_framed;
use super::session_storage;

const KEY: &str = "playground.own-code-in-url";

/// Returns false if the storage refuses. Then the code must stay out of the URL.
pub fn allow() -> bool {
    !is_framed() || session_storage().is_some_and(|storage| storage.set_item(KEY, "1").is_ok())
}

pub fn is_possible() -> bool {
    session_storage().and_then(|storage| storage.get_item(KEY).ok()?).is_some()
}
