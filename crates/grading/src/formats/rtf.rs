//! Extracts the visible text from Rich Text Format, the default format of TextEdit and WordPad.

use encoding_rs::{EUC_KR, Encoding, WINDOWS_1252};

/// Groups that begin with one of these control words are not part of the text.
const DESTINATIONS: [&str; 8] =
    ["fonttbl", "colortbl", "stylesheet", "info", "pict", "object", "listtext", "pntext"];

/// The state that a group inherits, and that ends with the group.
#[derive(Clone, Copy)]
struct Group {
    is_destination: bool,
    is_deleted: bool,
    /// How many characters follow each `\u` as a replacement for older readers.
    replacement_length: u8,
}

struct Converter {
    text: String,
    /// Text in `encoding` that has not been decoded yet.
    pending: Vec<u8>,
    encoding: &'static Encoding,
    group: Group,
    /// The remaining replacement characters of the last `\u`.
    skip: u8,
}

pub(super) fn to_text(mut rest: &[u8]) -> String {
    let group = Group { is_destination: false, is_deleted: false, replacement_length: 1 };
    let mut converter =
        Converter { text: String::new(), pending: Vec::new(), encoding: WINDOWS_1252, group, skip: 0 };
    let mut outer = Vec::new();
    while let Some(byte) = rest.split_off_first() {
        match byte {
            b'{' => outer.push(converter.group),
            b'}' => converter.group = outer.pop().unwrap_or(group),
            b'\r' | b'\n' => {}
            b'\\' if rest.first().is_some_and(u8::is_ascii_alphabetic) => {
                let word = take_while(&mut rest, |byte| byte.is_ascii_alphabetic());
                let number = take_while(&mut rest, |byte| byte.is_ascii_digit() || byte == b'-').parse().ok();
                rest = rest.strip_prefix(b" ").unwrap_or(rest);
                if word == "bin" {
                    let length = number.and_then(|length| usize::try_from(length).ok()).unwrap_or(0);
                    rest = rest.get(length..).unwrap_or_default();
                }
                converter.apply(word, number);
            }
            b'\\' => match rest.split_off_first() {
                Some(b'\'') => {
                    let digits = rest.split_off(..2).and_then(|digits| std::str::from_utf8(digits).ok());
                    converter.push_byte(
                        digits.and_then(|digits| u8::from_str_radix(digits, 16).ok()).unwrap_or(b'?'),
                    );
                }
                Some(b'*') => converter.group.is_destination = true,
                Some(b'\n' | b'\r') => converter.push('\n'),
                Some(b'~') => converter.push(' '),
                Some(b'_') => converter.push('-'),
                Some(escaped @ (b'{' | b'}' | b'\\')) => converter.push_byte(*escaped),
                _ => {}
            },
            _ => converter.push_byte(*byte),
        }
    }
    converter.flush();
    converter.text
}

/// Splits off the ASCII characters at the start of `rest` that `accepts` accepts.
fn take_while<'a>(rest: &mut &'a [u8], accepts: fn(u8) -> bool) -> &'a str {
    let taken;
    (taken, *rest) = rest.split_at(rest.iter().take_while(|byte| accepts(**byte)).count());
    std::str::from_utf8(taken).unwrap_or_default()
}

impl Converter {
    fn apply(&mut self, word: &str, number: Option<i32>) {
        match word {
            "par" | "line" | "cell" | "page" => self.push('\n'),
            "tab" => self.push('\t'),
            "lquote" | "rquote" => self.push('\''),
            "ldblquote" | "rdblquote" => self.push('"'),
            "endash" => self.push('-'),
            "u" => {
                // The number is a signed 16-bit value.
                let code = number.unwrap_or(0) as u16;
                self.push(char::from_u32(code.into()).unwrap_or(char::REPLACEMENT_CHARACTER));
                self.skip = self.group.replacement_length;
            }
            "uc" => self.group.replacement_length = number.unwrap_or(1) as u8,
            "ansicpg" if number == Some(949) => self.encoding = EUC_KR,
            "deleted" | "strike" => self.group.is_deleted = number != Some(0),
            "plain" => self.group.is_deleted = false,
            _ if DESTINATIONS.contains(&word) => self.group.is_destination = true,
            _ => {}
        }
    }

    fn is_visible(&self) -> bool {
        !self.group.is_destination && !self.group.is_deleted
    }

    fn push_byte(&mut self, byte: u8) {
        if self.skip > 0 {
            self.skip -= 1;
        } else if self.is_visible() {
            self.pending.push(byte);
        }
    }

    fn push(&mut self, character: char) {
        if self.is_visible() {
            self.flush();
            self.text.push(character);
        }
    }

    fn flush(&mut self) {
        self.text += &self.encoding.decode_without_bom_handling(&self.pending).0;
        self.pending.clear();
    }
}
