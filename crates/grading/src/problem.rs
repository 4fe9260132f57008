//! The reasons why a file or a function could not be graded, and their wording.

use dsl::Diagnostic;
use model::words::{Args, Words, grouped, plain};

use crate::limits::{self, MB};

#[derive(Clone, Debug)]
pub struct Problem {
    /// The path of the file. Empty if the position of an error needs no file name.
    pub file: String,
    pub reason: Reason,
}

/// If a student has several problems, the row shows the first in this order.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reason {
    /// An error or a lint, and the function that has it.
    Code(Box<Diagnostic>, Option<&'static str>),
    /// The function is defined differently at the position `other`.
    Conflict {
        function: &'static str,
        other: String,
    },
    /// Another file has the same path.
    SameName,
    Encrypted,
    Compression,
    Damaged,
    /// The operating system's error message.
    Io(String),
    /// A symbolic link, named pipe or device.
    NotRegular,
    FileTooLarge,
    UnpackedTooLarge,
    TextTooLong,
    TooManyFunctions,
    /// The limit that was exceeded.
    TooManyFiles(usize),
    FoldersTooDeep,
    ZipsTooDeep,
    BrokenLink,
    LinkWithoutCode,
    Format,
    NoFunction,
    Empty,
}

/// Longer file names are shortened in messages.
const NAME_CHARACTERS_MAX: usize = 100;

impl Problem {
    pub fn describe(&self, words: &Words) -> String {
        let count = |limit: usize| limit as u64;
        let (key, limit) = match &self.reason {
            Reason::Code(diagnostic, function) => {
                return self.describe_diagnostic(diagnostic, *function, words);
            }
            Reason::Conflict { function, other } => {
                let args =
                    [("function", *function), ("first", &shorten(&self.file)), ("second", &shorten(other))];
                return fill(words, "grading.conflict", &args);
            }
            Reason::Io(error) => return format!("{}: {error}", self.file_name()),
            Reason::SameName => ("same-name", 0),
            Reason::Encrypted => ("encrypted", 0),
            Reason::Compression => ("compression", 0),
            Reason::Damaged => ("damaged", 0),
            Reason::NotRegular => ("not-regular", 0),
            Reason::FileTooLarge => ("file-too-large", limits::FILE_BYTES / MB),
            Reason::UnpackedTooLarge => ("unpacked-too-large", limits::UNPACKED_BYTES / MB),
            Reason::TextTooLong => ("text-too-long", limits::TEXT_BYTES / MB),
            Reason::TooManyFunctions => ("too-many-functions", count(limits::FUNCTIONS)),
            Reason::TooManyFiles(limit) => ("too-many-files", count(*limit)),
            Reason::FoldersTooDeep => ("folders-too-deep", count(limits::FOLDER_DEPTH)),
            Reason::ZipsTooDeep => ("zips-too-deep", count(limits::ZIP_DEPTH)),
            Reason::BrokenLink => ("broken-link", 0),
            Reason::LinkWithoutCode => ("link-without-code", 0),
            Reason::Format => ("format", 0),
            Reason::NoFunction => ("no-function", 0),
            Reason::Empty => ("empty", 0),
        };
        let sentence = fill(words, &format!("grading.{key}"), &[("limit", &grouped(limit as i64))]);
        format!("{}: {sentence}", self.file_name())
    }

    fn describe_diagnostic(&self, diagnostic: &Diagnostic, function: Option<&str>, words: &Words) -> String {
        let Diagnostic { line, column, key, args, fix, .. } = diagnostic;
        let mut args: Vec<(&str, &str)> = args.iter().map(|(name, value)| (*name, value.as_str())).collect();
        let repair = fix.as_ref().map(|fix| format!("`{}`", fix.text.trim()));
        args.extend(repair.as_deref().map(|repair| ("repair", repair)));
        let file = if self.file.is_empty() { String::new() } else { self.file_name() + ":" };
        let function = function.map(|name| format!("{name}: ")).unwrap_or_default();
        format!("{file}{line}:{column}: {function}{}", fill(words, key, &args))
    }

    fn file_name(&self) -> String {
        shorten(self.file.rsplit('/').next().unwrap_or_default())
    }
}

pub(crate) fn fill(words: &Words, key: &str, args: &[(&str, &str)]) -> String {
    let args: Args = args.iter().map(|(name, value)| (name.to_string(), plain(value))).collect();
    words.fill(key, &args)
}

fn shorten(name: &str) -> String {
    match name.char_indices().nth_back(NAME_CHARACTERS_MAX) {
        Some((at, _)) => format!("…{}", &name[at..]),
        None => name.to_string(),
    }
}
