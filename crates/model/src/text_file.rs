//! Reads text files as editors and terminals save them. Scripts, traces and logs share this code.

use std::borrow::Cow;

/// Decodes UTF-8 or, if there is a byte order mark for it, UTF-16. Invalid bytes are replaced.
pub fn decode(bytes: &[u8]) -> Cow<'_, str> {
    let utf16 = |bytes: &[u8], unit: fn([u8; 2]) -> u16| {
        let units = char::decode_utf16(bytes.as_chunks().0.iter().copied().map(unit));
        units.map(|character| character.unwrap_or(char::REPLACEMENT_CHARACTER)).collect()
    };
    match bytes {
        [0xff, 0xfe, text @ ..] => utf16(text, u16::from_le_bytes),
        [0xfe, 0xff, text @ ..] => utf16(text, u16::from_be_bytes),
        [0xef, 0xbb, 0xbf, text @ ..] | text => String::from_utf8_lossy(text),
    }
}

/// Removes a terminal's color codes, and converts the line ends of a text that has only carriage
/// returns.
pub fn normalize(mut text: Cow<'_, str>) -> Cow<'_, str> {
    if text.contains("\x1b[") {
        let mut parts = text.split("\x1b[");
        let first = parts.next().unwrap_or_default();
        let rest = parts.map(|part| {
            let command =
                part.trim_start_matches(|character: char| character.is_ascii_digit() || character == ';');
            command.strip_prefix(['m', 'K']).unwrap_or(part)
        });
        text = std::iter::once(first).chain(rest).collect::<String>().into();
    }
    if !text.trim_end().contains('\n') && text.contains('\r') {
        text = text.replace('\r', "\n").into();
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn encodings_colors_and_line_ends_give_the_same_text() {
        let text = "철수\nb";
        let utf16 =
            |bytes: fn(u16) -> [u8; 2]| format!("\u{feff}{text}").encode_utf16().flat_map(bytes).collect();
        let others = ["\u{feff}철수\nb", "철수\rb", "\x1b[1;36m철수\x1b[0m\x1b[K\nb"].map(Vec::from);
        for bytes in [utf16(u16::to_le_bytes), utf16(u16::to_be_bytes)].iter().chain(&others) {
            assert_eq!(normalize(decode(bytes)), text, "{bytes:?}");
        }
    }
}
