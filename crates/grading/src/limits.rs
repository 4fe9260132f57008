//! The limits on submissions. `docs/judge.md` lists them.

pub const MB: u64 = 1_000_000;

/// The size of a text file, web page or email, and of the XML in a document.
pub(crate) const FILE_BYTES: u64 = 50 * MB;

/// The bytes that are unpacked for one student. Pictures and videos are skipped, so they count only as
/// part of a zip file that is inside another zip file.
pub(crate) const UNPACKED_BYTES: u64 = 500 * MB;

/// The text that is searched for one student's functions, without markup and attachments.
pub const TEXT_BYTES: u64 = 5 * MB;

/// The function definitions of one student.
pub const FUNCTIONS: usize = 1_000;

/// The files of one student.
pub const FILES: usize = 10_000;

/// The entries of a student's zip file, including ignored ones such as `node_modules`.
pub(crate) const ZIP_ENTRIES: usize = 100_000;

/// The files of the whole class.
pub const CLASS_FILES: usize = 500_000;

/// The nesting of folders.
pub const FOLDER_DEPTH: usize = 64;

/// The nesting of zip files and emails.
pub const ZIP_DEPTH: usize = 10;
