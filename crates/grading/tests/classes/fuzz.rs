//! Feeds the reader with randomly damaged submissions and file names. It must neither panic nor hang, and
//! must not lose the other students. `ALL=1` runs many more cases.

use std::panic::catch_unwind;

use grading::{Class, File, Reason};
use search::Rng;

use crate::formats::correct_files;
use crate::{MAJORITY, file, rows, zip};

const FRAGMENTS: [&str; 26] = [
    "<",
    ">",
    "</",
    "<!--",
    "<script>",
    "=\"",
    "&#",
    "&#x110000;",
    "<w:del>",
    "<text:s text:c=\"99999999999\"/>",
    "{",
    "}",
    "\\",
    "\\u-1",
    "\\'",
    "\\bin9",
    "/*",
    "//",
    "\n",
    "\0",
    "과",
    "fn ",
    "def is_majority(",
    "?s=v4",
    "Content-Type: multipart/mixed; boundary=b\n\n--b\n",
    "PK\x05\x06",
];

const NAME_PARTS: [&str; 16] = [
    "_",
    "_",
    "_",
    "1",
    "20",
    "LATE",
    "anon",
    "text.html",
    "attempt",
    "2026-03-01-10-00-00",
    "assignsubmission",
    "김",
    "/",
    ".",
    ".txt",
    ".zip",
];

fn mutate(rng: &mut Rng, mut bytes: Vec<u8>) -> Vec<u8> {
    for _ in 0..=rng.below(4) {
        let at = rng.below(bytes.len() as u64 + 1) as usize;
        let end = bytes.len().min(at + rng.below(20) as usize);
        match rng.below(8) {
            0 => bytes.truncate(at),
            1 => drop(bytes.drain(at..end)),
            2 => bytes.extend_from_within(at..),
            3 | 4 if at < bytes.len() => bytes[at] = rng.below(256) as u8,
            _ => drop(bytes.splice(at..at, rng.pick(&FRAGMENTS).bytes())),
        }
    }
    bytes
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn damaged_submissions_never_stop_the_class() {
    let mut samples = correct_files();
    samples.retain(|(_, bytes)| bytes.len() < 10_000);
    for seed in 0..if std::env::var_os("ALL").is_some() { 100_000 } else { 2_000 } {
        let rng = &mut Rng::new(seed, 0);
        let submission = |_| {
            let (name, bytes) = &samples[rng.below(samples.len() as u64) as usize];
            let bytes = mutate(rng, bytes.clone());
            let prefix: String = (0..rng.below(9)).map(|_| rng.pick(&NAME_PARTS)).collect();
            // A damaged document rarely has a valid checksum, so also pack damaged markup afresh.
            match rng.below(4) {
                0 => (prefix, zip(&[("word/document.xml", bytes)])),
                1 => (prefix.clone(), zip(&[(prefix + name, bytes)])),
                _ => (prefix + name, bytes),
            }
        };
        let submissions: Vec<(String, Vec<u8>)> = (0..3).map(submission).collect();
        let rows = catch_unwind(|| {
            let files = || submissions.iter().map(|(name, bytes)| file(name, bytes));
            let _ = Class::read(files().take(1).collect());
            let class: Vec<File> = files().chain([file("other.txt", MAJORITY)]).collect();
            Class::read(class).map(|class| rows(&class))
        });
        match rows.unwrap_or_else(|_| panic!("seed {seed}")) {
            Ok(rows) => assert!(rows.contains(&"other 1".to_string()), "seed {seed}"),
            // Two random names can be equal. Nobody can tell whose those files are.
            Err(problem) => assert_eq!(problem.reason, Reason::SameName, "seed {seed}"),
        }
    }
}
