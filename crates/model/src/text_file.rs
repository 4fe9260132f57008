//! Cleans up texts as editors and terminals save them. Scripts, traces and logs share this code.

use std::borrow::Cow;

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
    fn colors_and_line_ends_give_the_same_text() {
        for text in ["철수\rb", "\x1b[1;36m철수\x1b[0m\x1b[K\nb"] {
            assert_eq!(normalize(text.into()), "철수\nb", "{text:?}");
        }
    }
}
