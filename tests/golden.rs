//! A helper for golden files, which tests compare with their current output. `cargo xtask update`
//! regenerates them.

use std::path::Path;
use std::{env, fs};

pub const IF_ON_PURPOSE: &str = "If this is on purpose, run `cargo xtask update` and read the diff.";

/// Compares a file in this repository with the current output `now`, and describes the first difference.
/// Under `cargo xtask update`, it overwrites the file instead.
pub fn difference(path: &str, now: &str) -> Option<String> {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path);
    if env::var_os("UPDATE").is_some() {
        fs::write(file, now).expect("the repository can be written to");
        return None;
    }
    let before = fs::read_to_string(file).expect(path);
    let differing = before.lines().zip(now.lines()).find(|(old, new)| old != new);
    (before != now).then(|| format!("{path} is out of date: {differing:?}"))
}

/// The name and text of every script.
pub fn scripts() -> Vec<(String, String)> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/scripts");
    let files = fs::read_dir(folder).expect("the folder of the scripts");
    let mut files: Vec<(String, String)> = files
        .map(|file| file.expect("a readable folder"))
        .filter(|file| file.path().extension().is_some_and(|extension| extension == "txt"))
        .map(|file| (file.file_name(), fs::read_to_string(file.path()).expect("a script is text")))
        .map(|(name, text)| (name.to_string_lossy().into_owned(), text))
        .collect();
    files.sort();
    files
}
