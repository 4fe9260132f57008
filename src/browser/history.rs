//! Browser history entries, so that the Back button leaves a counterexample.

use super::page_config::is_framed;
use leptos::prelude::*;

const RUN_ENTRY: &str = "run";

/// Pushes a history entry, so that the browser's Back button returns from a run to the rules. Does
/// nothing in an iframe, where that button belongs to the host page.
pub fn push_run_entry() {
    if let Ok(history) = window().history()
        && !is_framed()
        && !is_run_entry()
    {
        let _ = history.push_state(&RUN_ENTRY.into(), "");
    }
}

/// Acts like the browser's Back button. If no history entry was pushed, calls `leave` to return to the
/// rules instead.
pub fn go_back(leave: impl Fn()) {
    match window().history() {
        Ok(history) if is_run_entry() => history.back().unwrap_or_default(),
        _ => leave(),
    }
}

/// Whether the current history entry was pushed by [`push_run_entry`].
fn is_run_entry() -> bool {
    window().history().and_then(|history| history.state()).is_ok_and(|state| state == RUN_ENTRY)
}
