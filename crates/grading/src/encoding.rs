//! Decodes file names and texts, neither of which state their encoding.

use std::borrow::Cow;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::EUC_KR;
use model::text_file;

/// The name, if it is Korean in CP949, as Korean Windows writes it into zip files. A name is too short for a guess, and
/// CP949 also accepts most Western names. But none of those has one of the 2,350 common syllables.
pub(crate) fn korean_name(bytes: &[u8]) -> Option<Cow<'_, str>> {
    if std::str::from_utf8(bytes).is_ok_and(|name| !is_misread_korean(name)) {
        return None;
    }
    let has_common_syllable = bytes.windows(2).any(|pair| matches!(pair, [0xb0..=0xc8, 0xa1..=0xfe]));
    if has_common_syllable { EUC_KR.decode_without_bom_handling_and_without_replacement(bytes) } else { None }
}

/// A few CP949 names are also valid UTF-8, where they read as a word of accented letters only: 홍창호 as
/// `ȫâȣ`.
fn is_misread_korean(name: &str) -> bool {
    let words = name.split(|character: char| character.is_ascii() && !character.is_ascii_alphabetic());
    let mut words = words.filter(|word| !word.is_ascii()).peekable();
    let is_accented = |character| ('\u{a1}'..='\u{23e}').contains(&character);
    words.peek().is_some() && words.all(|word| word.chars().count() > 1 && word.chars().all(is_accented))
}

/// The language that a text probably has beside English. A word or two are too little to tell by themselves.
#[derive(Clone, Copy)]
pub enum Language {
    /// For code, whose comments may be in any.
    Unknown,
    /// For scripts and tables, which have Korean keywords.
    Korean,
}

/// Decodes a text by its byte order mark, or else in the encoding that it most likely has.
pub fn decode(bytes: &[u8], language: Language) -> Cow<'_, str> {
    let country: Option<&[u8]> = match language {
        Language::Unknown => None,
        Language::Korean => Some(b"kr"),
    };
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    detector.guess(country, Utf8Detection::Allow).decode(bytes).0
}

/// Decodes a text, removes a terminal's color codes and soft hyphens, and changes its line endings to `\n`.
pub(crate) fn decode_text(bytes: &[u8]) -> String {
    text_file::normalize(decode(bytes, Language::Unknown))
        .replace("\r\n", "\n")
        .replace('\r', "\n")
        .replace('\u{ad}', "")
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
