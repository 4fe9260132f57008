//! Turns one student's files into documents. It opens zip files and emails, and enforces the limits on
//! size, number and nesting.

use crate::encoding::{decode_text, is_binary};
use crate::file::{File, without_ignored};
use crate::formats::{self, Document, HEAD_BYTES, Package, mail};
use crate::limits;
use crate::problem::{Problem, Reason};

/// Passes each document with its path to `on_document`, and returns the problems of the other files.
/// Only one document is in memory at a time.
pub(crate) fn for_each_document(
    files: Vec<File>,
    on_document: &mut dyn FnMut(&str, Document),
) -> Vec<Problem> {
    let mut unpacker =
        Unpacker { on_document, problems: Vec::new(), files: 0, bytes_left: limits::UNPACKED_BYTES };
    unpacker.read_all(files, 0);
    unpacker.problems
}

struct Unpacker<'a> {
    on_document: &'a mut dyn FnMut(&str, Document),
    problems: Vec<Problem>,
    /// The number of files seen so far.
    files: usize,
    bytes_left: u64,
}

impl Unpacker<'_> {
    fn read_all(&mut self, mut files: Vec<File>, depth: usize) {
        files.retain(|file| !file.is_folder());
        // Start with the outermost files, which are the most likely to hold the answers if a limit is hit.
        files.sort_by_cached_key(|file| (file.path.matches('/').count(), file.path.clone()));
        for file in files {
            self.files += 1;
            if self.files > limits::FILES {
                return self.problems.push(file.problem(Reason::TooManyFiles(limits::FILES)));
            }
            if let Err(reason) = self.read(&file, depth) {
                self.problems.push(file.problem(reason));
            }
        }
    }

    fn read(&mut self, file: &File, depth: usize) -> Result<(), Reason> {
        if formats::has_unreadable_extension(&file.path) {
            return Err(Reason::Format);
        }
        let head = file.read(HEAD_BYTES)?;
        if formats::is_zip(&head) {
            return self.read_zip(file, depth);
        }
        let is_text = head.starts_with(b"{\\rtf") || !is_binary(&head);
        let is_too_large = file.size > limits::FILE_BYTES && formats::has_known_extension(&file.path);
        if !is_text && !is_too_large {
            return Err(Reason::Format);
        }
        let bytes = self.read_whole(file)?;
        if mail::is_mail(&file.path, &bytes) {
            let (body, attachments) = mail::read(&bytes)?;
            (self.on_document)(&file.path, body);
            return self.read_inside(file, attachments, depth);
        }
        (self.on_document)(&file.path, Document::from_bytes(&file.path, &bytes));
        Ok(())
    }

    fn read_zip(&mut self, file: &File, depth: usize) -> Result<(), Reason> {
        if file.is_zipped() {
            self.charge(file.size)?;
        }
        let files = file.unzip(limits::ZIP_ENTRIES)?;
        match formats::package(&files) {
            Package::Archive => self.read_inside(file, files, depth),
            Package::Other => Err(Reason::Format),
            Package::Document(parts) => {
                let mut xml = String::new();
                for part in parts {
                    xml += &decode_text(&self.read_whole(part)?);
                    if xml.len() as u64 > limits::FILE_BYTES {
                        return Err(Reason::FileTooLarge);
                    }
                }
                (self.on_document)(&file.path, Document::from_xml(xml));
                Ok(())
            }
        }
    }

    fn read_inside(&mut self, container: &File, files: Vec<File>, depth: usize) -> Result<(), Reason> {
        let mut files = without_ignored(files);
        if depth >= limits::ZIP_DEPTH && !files.is_empty() {
            return Err(Reason::ZipsTooDeep);
        }
        // The container's name is enough to tell files apart, and its whole path could be very long.
        let name = container.path.rsplit('/').next().unwrap_or_default();
        let name = &name[..name.floor_char_boundary(200)];
        files.iter_mut().for_each(|file| file.path = format!("{name}/{}", file.path));
        self.read_all(files, depth + 1);
        Ok(())
    }

    fn read_whole(&mut self, file: &File) -> Result<Vec<u8>, Reason> {
        if file.size > limits::FILE_BYTES {
            return Err(Reason::FileTooLarge);
        }
        self.charge(file.size)?;
        // Ask for one more byte, to notice a false size and to make the zip reader verify the checksum.
        let bytes = file.read(file.size + 1)?;
        if bytes.len() as u64 > file.size { Err(Reason::Damaged) } else { Ok(bytes) }
    }

    fn charge(&mut self, bytes: u64) -> Result<(), Reason> {
        self.bytes_left = self.bytes_left.checked_sub(bytes).ok_or(Reason::UnpackedTooLarge)?;
        Ok(())
    }
}
