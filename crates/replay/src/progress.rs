//! Shows the progress of long work on standard error, so that standard output contains only results.

use std::time::Duration;

use indicatif::{ProgressBar, ProgressStyle};

use crate::print_stderr;

/// Prints `heading`, which should state the limit of the work, and starts a bar of `limit` steps.
///
/// The bar is hidden unless standard error is a terminal. Clear it before printing anything else.
pub fn start_bar(heading: &str, limit: u64) -> ProgressBar {
    print_stderr(heading);
    let style =
        ProgressStyle::with_template("{elapsed_precise} [{bar:24}] {human_pos}/{human_len} {wide_msg}");
    let style = style.expect("the template is valid").progress_chars("=> ");
    let bar = ProgressBar::new(limit).with_style(style);
    if !bar.is_hidden() {
        // Keep the clock running, because a single step can take a minute.
        bar.enable_steady_tick(Duration::from_millis(100));
    }
    bar
}
