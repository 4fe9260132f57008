//! Decodes file names and texts, neither of which state their encoding.

use std::borrow::Cow;

use encoding_rs::{EUC_KR, Encoding, UTF_16BE, UTF_16LE, WINDOWS_1252};
use model::text_file;
use unicode_normalization::UnicodeNormalization;

/// The characters from 0x80 in code page 437, which Western Windows uses for names in zip files.
const CP437: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑ";

/// Decodes one component of a path. The result is composed (NFC), so that it matches a class list.
pub(crate) fn decode_name(bytes: &[u8]) -> String {
    let utf8 = std::str::from_utf8(bytes).ok();
    if let Some(name) = utf8.filter(|name| !is_misread_korean(name)) {
        return name.nfc().collect();
    }
    let western = |byte: &u8| {
        let in_cp437 = byte.checked_sub(0x80).and_then(|nth| CP437.chars().nth(nth.into()));
        in_cp437.unwrap_or(char::from(*byte))
    };
    decode_korean(bytes).or(utf8.map(str::to_string)).unwrap_or_else(|| bytes.iter().map(western).collect())
}

/// A few CP949 names are also valid UTF-8, where they read as a word of accented letters only: 홍창호 as
/// `ȫâȣ`.
fn is_misread_korean(name: &str) -> bool {
    let words = name.split(|character: char| character.is_ascii() && !character.is_ascii_alphabetic());
    let mut words = words.filter(|word| !word.is_ascii()).peekable();
    let is_accented = |character| ('\u{a1}'..='\u{23e}').contains(&character);
    words.peek().is_some() && words.all(|word| word.chars().count() > 1 && word.chars().all(is_accented))
}

/// CP949 also accepts most Western text, so require a character from its common range, where both bytes
/// are high.
fn decode_korean(bytes: &[u8]) -> Option<String> {
    let has_common = bytes.windows(2).any(|pair| pair[0] >= 0xa1 && pair[1] >= 0xa1);
    let text = has_common.then(|| EUC_KR.decode_without_bom_handling_and_without_replacement(bytes));
    text.flatten().map(String::from)
}

/// Decodes a text in UTF-8, UTF-16, CP949 or, failing these, Windows-1252.
pub fn decode(bytes: &[u8]) -> Cow<'_, str> {
    match (unicode_encoding(bytes), std::str::from_utf8(bytes)) {
        (Some(encoding), _) => encoding.decode(bytes).0,
        (None, Ok(text)) => text.into(),
        (None, Err(_)) => decode_korean(bytes).map_or_else(|| WINDOWS_1252.decode(bytes).0, Into::into),
    }
}

/// Decodes a text, removes a terminal's color codes and soft hyphens, and changes its line endings to `\n`.
pub(crate) fn decode_text(bytes: &[u8]) -> String {
    text_file::normalize(decode(bytes)).replace("\r\n", "\n").replace('\r', "\n").replace('\u{ad}', "")
}

/// Detects a byte order mark, or UTF-16 without one, where every other byte of ASCII text is zero.
fn unicode_encoding(bytes: &[u8]) -> Option<&'static Encoding> {
    let head = &bytes[..bytes.len().min(1_000)];
    let is_mostly_zero =
        |first: usize| head.iter().skip(first).step_by(2).filter(|byte| **byte == 0).count() * 4 > head.len();
    match (Encoding::for_bom(bytes), is_mostly_zero(0), is_mostly_zero(1)) {
        (Some((encoding, _)), ..) => Some(encoding),
        (None, true, false) => Some(UTF_16BE),
        (None, false, true) => Some(UTF_16LE),
        _ => None,
    }
}

/// Whether a file that begins with `head` is something other than text.
pub(crate) fn is_binary(head: &[u8]) -> bool {
    let text = decode_text(head);
    // Some programs pad a text with zeros.
    let unpadded = text.trim_end_matches('\0');
    let is_control =
        |character: &char| character.is_ascii_control() && !"\t\n\u{b}\u{c}\u{1b}".contains(*character);
    let controls = unpadded.chars().filter(is_control).count();
    let is_only_zeros = unpadded.is_empty() && !text.is_empty();
    head.starts_with(b"%PDF") || is_only_zeros || (controls > 3 && controls * 50 > head.len())
}
