//! Reads classes in the forms that students, mail programs and learning platforms deliver.

mod formats;
mod fuzz;
mod limits;
mod students;
mod table;

use std::io::{Cursor, Write as _};
use std::sync::LazyLock;

use grading::{Class, File, Table, Verdict};
use model::words::toml_loader::{self, Language};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

const MAJORITY: &str = "fn is_majority(count, servers) { count > servers / 2 }";
const HALF: &str = "fn is_majority(count, servers) { count >= servers / 2 }";
const COMMIT: &str = "fn may_commit(entry, me) { entry.term == me.term }";

/// English comes first.
static LANGUAGES: LazyLock<Vec<Language>> =
    LazyLock::new(|| toml_loader::load(&toml_loader::folder()).unwrap());

/// A name that ends with `/` is a folder.
fn zip(files: &[(impl AsRef<str>, impl AsRef<[u8]>)]) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    let options = SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored);
    for (name, bytes) in files {
        zip.start_file(name.as_ref(), options).unwrap();
        zip.write_all(bytes.as_ref()).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

fn file(path: &str, bytes: impl AsRef<[u8]>) -> File {
    File::from_bytes(path.as_bytes(), bytes.as_ref())
}

/// A class in the folder `class`.
fn folder(files: &[(&str, impl AsRef<[u8]>)]) -> Class {
    Class::read(files.iter().map(|(path, bytes)| file(&format!("class/{path}"), bytes)).collect()).unwrap()
}

fn zipped(files: &[(&str, impl AsRef<[u8]>)]) -> Class {
    Class::read(vec![file("class.zip", zip(files))]).unwrap()
}

/// The table if no function fails. Tests of the reader use this to avoid the slow search.
fn unjudged(class: &Class, language: &Language) -> Table {
    let verdicts =
        class.sources().into_iter().map(|source| (source, Verdict::Passes { abandoned_runs: 0 })).collect();
    Table::new(class, &verdicts, &language.words)
}

/// Each student's name, number of readable functions, and reason.
fn rows(class: &Class) -> Vec<String> {
    for row in LANGUAGES.iter().flat_map(|language| unjudged(class, language).rows) {
        assert!(!row.reason.contains("grading.") && !row.reason.contains("written."), "{}", row.reason);
    }
    let rows = unjudged(class, &LANGUAGES[0]).rows.into_iter();
    rows.map(|row| format!("{} {} {}", row.name, row.passed, row.reason).trim_end().to_string()).collect()
}

/// Checks that each row begins as expected. An expected row without a reason must match exactly.
#[track_caller]
fn assert_rows(class: &Class, expected: &[&str]) {
    let rows = rows(class);
    let fits =
        |(row, start): (&String, &&str)| row == start || (start.contains(':') && row.starts_with(start));
    assert!(rows.len() == expected.len() && rows.iter().zip(expected).all(fits), "{rows:#?}");
}
