//! A submission that exceeds a limit or is damaged gets the true reason, and the others are still graded.

use std::io::Cursor;

use grading::{Class, File, limits};

use crate::{MAJORITY, assert_rows, file, zip};

#[track_caller]
fn assert_row(files: Vec<File>, expected: &str) {
    let files = files.into_iter().chain([file("lee.txt", MAJORITY)]);
    assert_rows(&Class::read(files.collect()).unwrap(), &[expected, "lee 1"]);
}

/// A zip file with one entry, whose record in the central directory has `bytes` at `offset`.
fn patched_zip(offset: usize, bytes: &[u8]) -> Vec<File> {
    let mut zip = zip(&[("a.txt", MAJORITY)]);
    let record = zip.windows(4).position(|magic| magic == b"PK\x01\x02").unwrap();
    zip[record + offset..][..bytes.len()].copy_from_slice(bytes);
    vec![file("kim.zip", zip)]
}

#[test]
fn unreadable_zip_files_name_the_cause() {
    let (flags, method, checksum, size) = (8, 10, 16, 24);
    assert_row(patched_zip(flags, &[1]), "kim 0 a.txt: This file has a password.");
    assert_row(patched_zip(method, &[14]), "kim 0 a.txt: This compression method is not supported.");
    assert_row(patched_zip(checksum, &[0; 4]), "kim 0 a.txt: This file is damaged");
    assert_row(patched_zip(size, &[9]), "kim 0 a.txt: This file is damaged");
    let truncated = &zip(&[("a.txt", MAJORITY)])[..50];
    assert_row(vec![file("kim.zip", truncated)], "kim 0 kim.zip: This file is damaged");
    assert!(Class::read(vec![file("class.zip", truncated)]).is_err());
}

#[test]
fn large_files_are_skipped_by_their_size() {
    let large = |path: &str, head: &'static [u8]| {
        File::new(path.as_bytes(), 2_000 * limits::MB, move || Ok(Box::new(Cursor::new(head))))
    };
    let answer = || file("kim/a.txt", MAJORITY);
    assert_row(vec![answer(), large("kim/demo.mp4", b"video"), large("kim/core", &[0; 99])], "kim 1");
    assert_row(vec![answer(), large("kim/b.txt", b"text")], "kim 1 b.txt: This file is larger than 50 MB.");

    let mut nested = zip(&[("inner.zip", zip(&[("a.txt", MAJORITY.repeat(100))]))]);
    let record = nested.windows(4).rposition(|magic| magic == b"PK\x01\x02").unwrap();
    nested[record + 24..][..4].copy_from_slice(&2_000_000_000_u32.to_le_bytes());
    assert_row(vec![file("kim.zip", nested)], "kim 0 inner.zip: The submission unpacks to more than 500 MB.");
}

#[test]
fn the_amount_of_text_and_functions_is_limited() {
    let padding = " ".repeat(limits::TEXT_BYTES as usize);
    assert_row(vec![file("kim/a.txt", MAJORITY), file("kim/b.log", format!("log{padding}"))], "kim 1");
    assert_row(
        vec![file("kim.txt", padding + MAJORITY)],
        "kim 0 kim.txt: The submission has more than 5 MB of text.",
    );
    let functions = |count| vec![file("kim.txt", format!("{MAJORITY}\n").repeat(count))];
    assert_row(functions(limits::FUNCTIONS), "kim 1");
    assert_row(
        functions(limits::FUNCTIONS + 1),
        "kim 0 kim.txt: The submission has more than 1,000 functions.",
    );
}

#[test]
fn the_number_of_files_is_limited() {
    let with_files = |folder: &str| {
        let files = (0..limits::FILES).map(|nth| file(&format!("kim/{folder}/{nth:05}.png"), ""));
        files.chain([file("kim/z.txt", MAJORITY)]).collect()
    };
    assert_row(with_files("frames"), "kim 1 09999.png: There are more than 10,000 files.");
    assert_row(with_files("node_modules"), "kim 1");
}

#[test]
fn nesting_is_limited() {
    let folders = |depth| vec![file("kim.zip", zip(&[("a/".repeat(depth) + "my.txt", MAJORITY)]))];
    assert_row(folders(limits::FOLDER_DEPTH), "kim 1");
    assert_row(folders(30_000), "kim 0 a: Folders are nested more than 64 deep.");
    let zips = |depth| {
        vec![file("kim.zip", (0..depth).fold(MAJORITY.into(), |inner: Vec<u8>, _| zip(&[("a", inner)])))]
    };
    assert_row(zips(limits::ZIP_DEPTH), "kim 1");
    assert_row(zips(limits::ZIP_DEPTH + 1), "kim 0 a: Zip files are nested more than 10 deep.");
    let mails = "Content-Type: message/rfc822\n\n".repeat(50_000);
    assert_row(vec![file("kim.eml", mails)], "kim 0 kim.eml: There are more than 200 files.");
}
