//! Splits source code into tokens. Spellings from other languages, such as `===`, `and` or `def`, and
//! typographic characters are normalized to their Rust equivalents here, so the parser never sees them.

use crate::diagnostic::TextRange;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// An operator or punctuation such as `&&`, or a keyword such as `if`.
    Symbol,
    Name,
    Number,
    /// A quoted word. The token's text excludes the quotation marks.
    Quoted,
    /// A quoted word whose closing quotation mark is missing.
    UnterminatedQuote,
    /// A sequence of non-ASCII characters.
    NonAscii,
    End,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Token<'a> {
    pub kind: Kind,
    pub text: &'a str,
    pub range: TextRange,
    /// Whether this is the first token on its line.
    pub begins_line: bool,
}

/// The source with typographic and full-width characters replaced by their ASCII equivalents.
pub(crate) struct NormalizedSource {
    text: String,
    /// For each byte of `text`, its offset in the original source.
    origin: Vec<u32>,
}

impl NormalizedSource {
    pub fn new(source: &str) -> NormalizedSource {
        let (mut text, mut origin) = (String::new(), Vec::new());
        for (at, character) in source.char_indices() {
            text.push(normalize_char(character));
            origin.resize(text.len(), at as u32);
        }
        origin.push(source.len() as u32);
        NormalizedSource { text, origin }
    }

    fn range(&self, begin: usize, end: usize) -> TextRange {
        TextRange { begin: self.origin[begin], end: self.origin[end] }
    }

    pub fn tokens(&self) -> Vec<Token<'_>> {
        let (mut tokens, mut at, mut begins_line) = (Vec::new(), 0, true);
        while let Some(first) = self.text[at..].chars().next() {
            let (kind, length) = scan_token(&self.text[at..], first);
            let (begin, text) = (at, &self.text[at..at + length]);
            at += length;
            let Some(kind) = kind else {
                begins_line |= text.contains('\n');
                continue;
            };
            let token = |text| Token { kind, text, range: self.range(begin, at), begins_line };
            match normalize_word(text) {
                "elif" => tokens.extend([token("else"), token("if")]),
                _ if kind == Kind::Quoted => tokens.push(token(text.trim_matches('"'))),
                normalized => tokens.push(token(normalized)),
            }
            begins_line = false;
        }
        let range = self.range(at, at);
        tokens.push(Token { kind: Kind::End, text: "", range, begins_line: true });
        tokens
    }
}

/// Maps full-width characters, typographic quotes and dashes, and all kinds of whitespace to ASCII.
fn normalize_char(character: char) -> char {
    match character {
        '\n' => '\n',
        '\u{ff01}'..='\u{ff5e}' => normalize_char(char::from(b'!' + (character as u32 - 0xff01) as u8)),
        '\'' | '‘' | '’' | '“' | '”' | '„' => '"',
        '−' | '–' => '-',
        '\u{feff}' | '\u{200b}' => ' ',
        _ if character.is_whitespace() => ' ',
        _ => character,
    }
}

/// Operators and punctuation. The first match wins, so each must come before its own prefixes.
const SYMBOLS: [&str; 35] = [
    "===", "!==", "&&", "||", "==", "!=", "<=", ">=", "=<", "=>", "+=", "-=", "->", "(", ")", "{", "}", "[",
    "]", ",", ";", ".", ":", "?", "<", ">", "=", "+", "-", "*", "/", "%", "!", "&", "|",
];

/// The keywords, as normalized by `normalize_word`.
const KEYWORDS: [&str; 15] = [
    "fn", "let", "if", "else", "elif", "return", "true", "false", "&&", "||", "not", "for", "while", "loop",
    "match",
];

fn normalize_word(text: &str) -> &str {
    match text {
        "===" => "==",
        "!==" => "!=",
        "=<" => "<=",
        "=>" => ">=",
        "and" => "&&",
        "or" => "||",
        "def" | "func" | "function" => "fn",
        "const" | "var" => "let",
        "elsif" | "elseif" => "elif",
        "True" => "true",
        "False" => "false",
        "switch" => "match",
        _ => text,
    }
}

/// The kind and length of the first token in `text`. Whitespace and comments have no kind.
fn scan_token(text: &str, first: char) -> (Option<Kind>, usize) {
    let until = |end: fn(char) -> bool| text.find(end).unwrap_or(text.len());
    match first {
        ' ' | '\n' => (None, until(|character| character != ' ' && character != '\n')),
        '#' => (None, until(|character| character == '\n')),
        '/' if text.starts_with("//") => (None, until(|character| character == '\n')),
        '/' if text.starts_with("/*") => (None, text[2..].find("*/").map_or(text.len(), |end| end + 4)),
        '0'..='9' => (Some(Kind::Number), until(|character| !character.is_ascii_digit() && character != '_')),
        '"' => scan_quoted(text),
        _ if first.is_ascii_alphabetic() || first == '_' => {
            let length = until(|character| !character.is_ascii_alphanumeric() && character != '_');
            match &text[..length] {
                // These Rust keywords have no meaning here, so skip them.
                "pub" | "mut" => (None, length),
                word if KEYWORDS.contains(&normalize_word(word)) => (Some(Kind::Symbol), length),
                _ => (Some(Kind::Name), length),
            }
        }
        _ => match SYMBOLS.iter().find(|symbol| text.starts_with(**symbol)) {
            Some(symbol) => (Some(Kind::Symbol), symbol.len()),
            None if first.is_ascii() => (Some(Kind::Symbol), 1),
            None => (Some(Kind::NonAscii), until(|character| character.is_ascii())),
        },
    }
}

/// Scans a quoted word. If the closing quotation mark is missing, the token ends where the word ends.
fn scan_quoted(text: &str) -> (Option<Kind>, usize) {
    let inside = &text[1..];
    match inside.find(['"', '\n']) {
        Some(end) if inside[end..].starts_with('"') => (Some(Kind::Quoted), end + 2),
        _ => {
            let is_outside = |character: char| {
                character.is_ascii() && !character.is_ascii_alphanumeric() && character != '_'
            };
            (Some(Kind::UnterminatedQuote), inside.find(is_outside).unwrap_or(inside.len()) + 1)
        }
    }
}
