//! Turns input files into plain text. It unpacks gzip, decodes UTF-16, removes terminal colors and
//! enforces the size limits that `docs/your-raft.md` states.

use std::borrow::Cow;
use std::io::Read as _;

use encoding_rs::UTF_8;
use flate2::read::MultiGzDecoder;
use model::frame::recording::LocalizedText;
use model::text_file;
use model::words::grouped;

use crate::text::localized;

/// The maximum size of all files together, after unpacking.
pub const BYTES_MAX: usize = 300_000_000;

/// The maximum number of files.
pub const FILES_MAX: usize = 1_000;

/// The maximum number of trace records or election lines in all files together. Each takes more memory
/// than its text.
pub(crate) const RECORDS_MAX: usize = 1_000_000;

/// One input file. Its contents may be compressed.
pub struct File {
    pub name: String,
    pub bytes: Vec<u8>,
}

#[derive(Default)]
pub(crate) struct FileText<'a> {
    /// Empty if the file is binary.
    pub text: Cow<'a, str>,
    pub is_binary: bool,
    pub is_cut_off: bool,
}

/// The error for the file with which the input exceeds [`BYTES_MAX`].
pub fn too_large(file: &str) -> LocalizedText {
    localized(
        "refused.too-large",
        &[("file", file.to_string()), ("most", (BYTES_MAX / 1_000_000).to_string())],
    )
}

/// The error for the file with which the input exceeds [`RECORDS_MAX`].
pub(crate) fn too_many_records(file: &str) -> LocalizedText {
    localized("refused.too-many-lines", &[("file", file.to_string()), ("most", grouped(RECORDS_MAX as i64))])
}

/// Decodes all files, which may hold `bytes_max` bytes together.
pub(crate) fn decode(files: &[File], mut bytes_max: usize) -> Result<Vec<FileText<'_>>, LocalizedText> {
    if files.len() > FILES_MAX {
        return Err(localized("refused.too-many-files", &[("most", grouped(FILES_MAX as i64))]));
    }
    let mut texts = Vec::new();
    for file in files {
        let (bytes, is_cut_off) = unpack(&file.bytes, bytes_max + 1);
        bytes_max = bytes_max.checked_sub(bytes.len()).ok_or_else(|| too_large(&file.name))?;
        texts.push(match bytes {
            _ if is_binary(&bytes) => FileText { is_binary: true, ..FileText::default() },
            Cow::Borrowed(bytes) => FileText { text: plain_text(bytes), is_binary: false, is_cut_off },
            Cow::Owned(bytes) => {
                FileText { text: plain_text(&bytes).into_owned().into(), is_binary: false, is_cut_off }
            }
        });
    }
    Ok(texts)
}

/// Unpacks at most `limit` bytes. Also returns whether the archive is damaged, in which case the part
/// before the damage is kept.
fn unpack(bytes: &[u8], limit: usize) -> (Cow<'_, [u8]>, bool) {
    if !bytes.starts_with(&[0x1f, 0x8b]) {
        return (bytes.into(), false);
    }
    let mut unpacked = Vec::new();
    let is_damaged = MultiGzDecoder::new(bytes).take(limit as u64).read_to_end(&mut unpacked).is_err();
    (unpacked.into(), is_damaged)
}

/// A log that was truncated while its server kept writing begins with zeros.
fn without_leading_zeros(bytes: &[u8]) -> &[u8] {
    &bytes[bytes.iter().position(|byte| *byte != 0).unwrap_or(0)..]
}

/// A power failure can leave zeros in a log, so they do not count if the rest is text.
fn is_binary(bytes: &[u8]) -> bool {
    let bytes = without_leading_zeros(bytes);
    let start = &bytes[..bytes.len().min(4_000)];
    let is_text = |byte: &u8| !byte.is_ascii_control() || b"\0\t\n\r\x1b".contains(byte);
    // Archives and UTF-16 have many separate runs of zeros.
    let runs = start.chunk_by(|one, next| (*one == 0) == (*next == 0)).filter(|run| run[0] == 0).count();
    let is_damaged_text = runs <= 3 && start.iter().all(is_text) && bytes.contains(&b'\n');
    runs > 0 && !is_utf16(bytes) && !is_damaged_text
}

/// Older versions of PowerShell write UTF-16.
fn is_utf16(bytes: &[u8]) -> bool {
    matches!(bytes, [0xff, 0xfe, ..] | [0xfe, 0xff, ..])
}

/// A byte order mark takes precedence over UTF-8.
fn plain_text(bytes: &[u8]) -> Cow<'_, str> {
    text_file::normalize(UTF_8.decode(without_leading_zeros(bytes)).0)
}
