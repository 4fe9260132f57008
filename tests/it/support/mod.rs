//! The helpers that several test files share. No test file imports from another.

pub mod claims;
pub mod editor_tab;
pub mod frame_size;
pub mod hands;
pub mod home_presses;
pub mod legibility;
pub mod lessons;
pub mod opening;
pub mod random_input;
pub mod random_runs;
pub mod screen;
pub mod sources;
pub mod tasks;
pub mod vendor_logs;
pub mod waiting;
pub mod wrong_answers;
pub mod wrong_words;

use percent_encoding::percent_decode_str;

/// Reads a number from an environment variable.
pub fn from_env(name: &str, default: u32) -> u32 {
    std::env::var(name).map_or(default, |value| value.parse().expect("a number"))
}

/// The decoded names and values of a URL's query.
pub fn parameters(url: &str) -> Vec<(String, String)> {
    let query = url.split(['?', '#']).nth(1).expect("a query");
    let pairs = query
        .split('&')
        .filter(|pair| !pair.is_empty())
        .map(|pair| pair.split_once('=').expect("a name and a value"));
    pairs
        .map(|(name, value)| (name.to_string(), percent_decode_str(value).decode_utf8_lossy().into_owned()))
        .collect()
}
