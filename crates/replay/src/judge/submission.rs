//! Collects the functions that one student or team submitted. They are extracted from the submission's
//! files or, if there are none, from a share link.

use dsl::Program;
use model::decisions::SIGNATURES;
use model::rules::Rule;
use simulation::share::{self, Unreadable};

use super::extract::functions;
use super::files::Entry;
use crate::report::decode_text;

pub struct Submission {
    pub name: String,
    /// The source of each function, in the order of `SIGNATURES`. `None` if it is missing, duplicated or
    /// does not compile.
    pub functions: Vec<Option<&'static str>>,
    /// The first error message.
    pub error: Option<String>,
}

impl Submission {
    /// Returns `None` if the entry contains no code.
    pub fn read(name: &str, entry: &Entry) -> Option<Submission> {
        let files = entry.files(name).into_iter().map(|(file, bytes)| (file, decode_text(bytes)));
        let files: Vec<(&str, String)> = files.collect();
        let mut codes = read(&files);
        if codes.is_empty() {
            codes.push(files.iter().find_map(|(_, text)| code_from_link(text))?);
        }
        let mut error = codes.iter().find_map(|code| code.clone().err());
        let mut functions = Vec::new();
        for (nth, signature) in SIGNATURES.iter().enumerate() {
            let sources = codes.iter().flatten().filter_map(|program| program.source(nth));
            let sources: Vec<&str> = sources.collect();
            if sources.len() > 1 {
                error.get_or_insert(format!("{} is here twice. Which one counts?", signature.name));
            }
            functions.push(if let [source] = sources[..] { Some(source) } else { None });
        }
        Some(Submission { name: author(name, entry), functions, error })
    }
}

/// Compiles each function separately. If several files contain functions, errors are prefixed with the
/// file name.
fn read(files: &[(&str, String)]) -> Vec<Result<Program, String>> {
    let extracted = files.iter().map(|(file, text)| (file, functions(text)));
    let extracted: Vec<_> = extracted.filter(|(_, functions)| !functions.is_empty()).collect();
    let mut codes = Vec::new();
    for (file, functions) in &extracted {
        let file = if extracted.len() > 1 { format!("{file}:") } else { String::new() };
        let read = |function: &String| {
            Program::compile(function, &SIGNATURES).map_err(|error| format!("{file}{error}"))
        };
        codes.extend(functions.iter().map(read));
    }
    codes
}

/// Extracts the user code from a share link in `text`.
fn code_from_link(text: &str) -> Option<Result<Program, String>> {
    let shared = match share::open(text) {
        Ok(shared) => shared,
        Err(Unreadable::Mistake(error)) => return Some(Err(error.to_string())),
        Err(Unreadable::NoShare) => return None,
        // Unrelated text can resemble a share string, so report the error only for an actual link.
        Err(why) => return text.contains("?s=v").then(|| Err(why.to_string())),
    };
    shared.start.rules.iter().find_map(|rule| match rule {
        Rule::Written(code) => code.map(Ok),
        _ => None,
    })
}

/// Derives the student's name from the file or folder name, without the extension or Moodle's suffix.
fn author(name: &str, entry: &Entry) -> String {
    let name = name.split("_assignsubmission").next().unwrap_or(name);
    match (entry, name.rsplit_once('.')) {
        (Entry::File(_), Some((name, _))) => name.to_string(),
        (Entry::Folder(_), Some((name, "zip" | "docx"))) => name.to_string(),
        _ => name.to_string(),
    }
}
