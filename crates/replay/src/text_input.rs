//! Decodes a table or a file of code.

use anyhow::{Result, ensure};
use grading::Language;

/// Refuses zeros, which a parser would show as invisible mistakes in a correct text.
pub fn decode(bytes: &[u8], language: Language) -> Result<String> {
    let text = grading::decode(bytes, language);
    ensure!(!text.contains('\0'), "this is not plain text. If it is UTF-16, save it as UTF-8.");
    Ok(text.into_owned())
}
