//! A file on disk, in the browser or in a zip file. Files are read on demand, so that videos cost neither
//! time nor memory.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::io::{self, Cursor, Read, Seek};
use std::rc::Rc;

use unicode_normalization::UnicodeNormalization;
use zip::read::Config;
use zip::result::ZipError;
use zip::unstable::read::ZipIterable;
use zip::{SUPPORTED_COMPRESSION_METHODS, ZipArchive};

use crate::encoding::korean_name;
use crate::problem::{Problem, Reason};
use crate::{formats, limits, platforms};

pub trait Seekable: Read + Seek {}

impl<T: Read + Seek> Seekable for T {}

#[derive(Clone)]
pub struct File {
    /// The decoded names, separated by `/`.
    pub(crate) path: String,
    /// For a file in a zip file, this is the declared size, which may be false.
    pub(crate) size: u64,
    source: Source,
}

#[derive(Clone)]
enum Source {
    External(Rc<dyn Fn() -> io::Result<Box<dyn Seekable>>>),
    Zipped(Rc<RefCell<ZipArchive<Box<dyn Seekable>>>>, usize),
    Folder,
    Unreadable(Reason),
}

/// Whether a file or folder is hidden, or was added by a program rather than by a student.
pub fn is_ignored(name: &str) -> bool {
    const NAMES: [&str; 6] =
        ["__MACOSX", "Thumbs.db", "desktop.ini", "Icon\r", "node_modules", "__pycache__"];
    // Word's lock files begin with `~$`, and the backups of text editors end with `~`.
    is_hidden(name) || name.starts_with("~$") || name.ends_with('~') || NAMES.contains(&name)
}

/// A leading dot does not hide a file that is named only `.txt`, or the submission of a student without
/// a first name, which Moodle calls `. Suharto_101_…`.
fn is_hidden(name: &str) -> bool {
    let Some(rest) = name.strip_prefix('.') else { return false };
    // macOS, LibreOffice, Vim and iCloud name their own files after the file that they belong to.
    let is_companion = rest.starts_with(['_', '~']) || rest.ends_with(".swp") || rest.ends_with(".icloud");
    let is_extension = !rest.contains('.') && formats::has_known_extension(name);
    is_companion || !(is_extension || platforms::is_unmistakable(name))
}

impl File {
    /// A file that `open` can open any number of times. `path` is in UTF-8 or CP949.
    pub fn new(path: &[u8], size: u64, open: impl Fn() -> io::Result<Box<dyn Seekable>> + 'static) -> File {
        File::with_source(&decode_path(path), size, Source::External(Rc::new(open)))
    }

    pub fn from_bytes(path: &[u8], bytes: &[u8]) -> File {
        let bytes: Rc<[u8]> = bytes.into();
        File::new(path, bytes.len() as u64, move || Ok(Box::new(Cursor::new(Rc::clone(&bytes)))))
    }

    /// A folder. It needs to be listed only so that a student with an empty folder gets a row.
    pub fn folder(path: &[u8]) -> File {
        File::with_source(&decode_path(path), 0, Source::Folder)
    }

    pub fn unreadable(path: &[u8], reason: Reason) -> File {
        File::with_source(&decode_path(path), 0, Source::Unreadable(reason))
    }

    fn with_source(path: &str, size: u64, source: Source) -> File {
        // Windows writes backslashes into zip files, and `tar` writes `./`.
        let names = path.split(['/', '\\']).filter(|name| !matches!(*name, "" | "." | ".."));
        // macOS decomposes names, which would then not match a class list.
        let names: Vec<String> =
            names.take(limits::FOLDER_DEPTH + 2).map(|name| name.nfc().collect()).collect();
        let is_too_deep = names.len() > limits::FOLDER_DEPTH + 1;
        let source = if is_too_deep { Source::Unreadable(Reason::FoldersTooDeep) } else { source };
        File { path: names.join("/"), size, source }
    }

    pub(crate) fn is_folder(&self) -> bool {
        matches!(self.source, Source::Folder)
    }

    /// True also if the file cannot be read, which [`Class::read`](crate::Class::read) reports.
    pub fn is_folder_or_zip(&self) -> bool {
        self.is_folder() || self.read(formats::HEAD_BYTES).ok().is_none_or(|head| formats::is_zip(&head))
    }

    pub(crate) fn is_zipped(&self) -> bool {
        matches!(self.source, Source::Zipped(..))
    }

    pub(crate) fn problem(&self, reason: Reason) -> Problem {
        Problem { file: self.path.clone(), reason }
    }

    /// Reads at most `limit` bytes from the start.
    pub(crate) fn read(&self, limit: u64) -> Result<Vec<u8>, Reason> {
        let mut bytes = Vec::with_capacity(self.size.min(limit) as usize);
        match &self.source {
            Source::External(open) => {
                open().and_then(|file| file.take(limit).read_to_end(&mut bytes)).map_err(io_reason)?;
            }
            Source::Zipped(archive, index) => {
                let mut archive = archive.borrow_mut();
                let file = archive.by_index(*index).map_err(zip_reason)?;
                file.take(limit).read_to_end(&mut bytes).map_err(|_| Reason::Damaged)?;
            }
            Source::Folder => {}
            Source::Unreadable(reason) => return Err(reason.clone()),
        }
        Ok(bytes)
    }

    /// Lists the contents of this zip file. If it is inside another one, it is first unpacked into memory.
    pub(crate) fn unzip(&self, entries_max: usize) -> Result<Vec<File>, Reason> {
        let mut reader: Box<dyn Seekable> = match &self.source {
            Source::External(open) => open().map_err(io_reason)?,
            _ if self.size > limits::UNPACKED_BYTES => return Err(Reason::UnpackedTooLarge),
            _ => Box::new(Cursor::new(self.read(self.size)?)),
        };
        // Count the entries first, because `ZipArchive` loads all of them.
        let mut listing = ZipIterable::try_new(&mut reader, Config::default()).map_err(zip_reason)?;
        if listing.len() > entries_max {
            return Err(Reason::TooManyFiles(entries_max));
        }
        // `ZipArchive` keeps only the last entry of each name.
        let mut counts = BTreeMap::<Vec<u8>, usize>::new();
        for entry in listing.files().map_err(zip_reason)? {
            *counts.entry(entry.map_err(zip_reason)?.name_raw().to_vec()).or_default() += 1;
        }
        let archive = Rc::new(RefCell::new(ZipArchive::new(reader).map_err(zip_reason)?));
        let entries = archive.borrow();
        let file = |index| {
            let entry = entries.by_index_data(index).map_err(zip_reason)?;
            let source = if entry.is_dir() {
                Source::Folder
            } else if counts.get(entry.name_raw()).is_some_and(|count| *count > 1) {
                Source::Unreadable(Reason::SameName)
            } else if entry.is_symlink() {
                Source::Unreadable(Reason::NotRegular)
            } else if entry.encrypted() {
                Source::Unreadable(Reason::Encrypted)
            } else if !SUPPORTED_COMPRESSION_METHODS.contains(&entry.compression()) {
                Source::Unreadable(Reason::Compression)
            } else {
                Source::Zipped(Rc::clone(&archive), index)
            };
            let path = korean_name(entry.name_raw()).map_or_else(|| entry.name(), Ok).map_err(zip_reason)?;
            Ok(File::with_source(&path, entry.size(), source))
        };
        (0..entries.len()).map(file).collect()
    }
}

/// Unpacking a Korean zip file can leave its names in CP949, below a folder in UTF-8.
fn decode_path(path: &[u8]) -> String {
    let decode = |name| korean_name(name).unwrap_or_else(|| String::from_utf8_lossy(name));
    path.split(|byte| *byte == b'/').map(decode).collect::<Vec<_>>().join("/")
}

/// Drops the files that [`is_ignored`] names, and everything in such folders. The folder around them
/// remains, because it may be a student's.
pub(crate) fn without_ignored(mut files: Vec<File>) -> Vec<File> {
    for file in &mut files {
        if let Some(kept) = file.path.split('/').position(is_ignored) {
            let path = file.path.split('/').take(kept).collect::<Vec<_>>().join("/");
            *file = File { path, size: 0, source: Source::Folder };
        }
    }
    files.retain(|file| !file.path.is_empty());
    files
}

fn io_reason(error: io::Error) -> Reason {
    Reason::Io(error.to_string())
}

fn zip_reason(error: ZipError) -> Reason {
    match error {
        ZipError::UnsupportedArchive(_) => Reason::Compression,
        _ => Reason::Damaged,
    }
}
