//! Splits source code into tokens. Spellings from other languages, such as `===`, `and` or `def`, and
//! typographic characters are normalized to their Rust equivalents here, so the parser never sees them.

use crate::diagnostic::{TextRange, is_line_break};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// An operator or punctuation such as `&&`, or a keyword such as `if`.
    Symbol,
    Name,
    Number,
    /// A quoted word. The token's text excludes the quotation marks.
    Quoted,
    /// A quotation mark that has no partner.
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
    /// The indentation of the token's line.
    pub indent: u16,
}

impl Token<'_> {
    /// Whether this is the given symbol or name. A quoted word never matches.
    pub(crate) fn is(&self, text: &str) -> bool {
        self.kind != Kind::Quoted && self.text == text
    }

    pub(crate) fn is_any(&self, texts: &[&str]) -> bool {
        texts.iter().any(|text| self.is(text))
    }

    /// Whether an expression can end with this token.
    pub(crate) fn ends_value(&self) -> bool {
        matches!(self.kind, Kind::Name | Kind::Number) || self.is_any(&[")", "]"])
    }
}

/// The source with typographic and full-width characters replaced by their ASCII equivalents.
pub(crate) struct NormalizedSource {
    text: String,
    /// For each byte of `text`, its offset in the original source.
    origin: Vec<u32>,
    /// Whether words such as `If` are keywords. Otherwise they are names.
    has_capitalized_keywords: bool,
}

impl NormalizedSource {
    pub(crate) fn new(source: &str) -> NormalizedSource {
        let (mut text, mut origin) = (String::new(), Vec::new());
        for (at, character) in source.char_indices() {
            text.push(normalize_char(character));
            origin.resize(text.len(), at as u32);
        }
        origin.push(source.len() as u32);
        NormalizedSource { text, origin, has_capitalized_keywords: true }
    }

    /// Reads words such as `If` and `Return` as names. Stored code may have variables with these names.
    pub(crate) fn without_capitalized_keywords(self) -> NormalizedSource {
        NormalizedSource { has_capitalized_keywords: false, ..self }
    }

    fn range(&self, begin: usize, end: usize) -> TextRange {
        TextRange { begin: self.origin[begin], end: self.origin[end] }
    }

    /// The tokens, followed by a `Kind::End` token.
    pub(crate) fn tokens(&self) -> Vec<Token<'_>> {
        let (mut tokens, mut at) = (Vec::<Token>::new(), 0);
        let (mut begins_line, mut indent) = (true, indentation(&self.text));
        let last_comment_end = self.text.rfind("*/");
        let mut python = Python::No;
        while let Some(first) = self.text[at..].chars().next() {
            let rest = &self.text[at..];
            // A formatter may move `// 2` to a line of its own.
            let continues_line = || !begins_line || rest[2..].trim_start().starts_with(char::is_numeric);
            let follows_value = tokens.last().is_some_and(Token::ends_value);
            let (kind, length) = match first {
                '/' if python == Python::Body
                    && follows_value
                    && rest.starts_with("//")
                    && continues_line() =>
                {
                    (Some(Kind::Symbol), 2)
                }
                // In the prose around the code, a path such as `src/*.rs` must not hide what follows.
                '/' if rest.starts_with("/*")
                    && self.text[..at].ends_with(|last: char| last.is_alphanumeric() || last == '.')
                    && last_comment_end.is_none_or(|end| end < at) =>
                {
                    (Some(Kind::Symbol), 1)
                }
                _ => scan_token(rest, first),
            };
            let (begin, text) = (at, &rest[..length]);
            at += length;
            let (kind, word) = match capitalized_keyword(text) {
                Some(keyword) if self.has_capitalized_keywords => (word_kind(keyword), keyword),
                _ => (kind, text),
            };
            let Some(kind) = kind else {
                if let Some(line_break) = text.rfind('\n').filter(|_| first != '\\') {
                    (begins_line, indent) = (true, indentation(&rest[line_break + 1..]));
                }
                continue;
            };
            python = python.after(word, tokens.last(), begins_line, indent);
            let token = |text| Token { kind, text, range: self.range(begin, at), begins_line, indent };
            match normalize_word(word) {
                "elif" => tokens.extend([token("else"), Token { begins_line: false, ..token("if") }]),
                _ if kind == Kind::Quoted => tokens.push(token(text.trim_matches('"'))),
                normalized => tokens.push(token(normalized)),
            }
            begins_line = false;
        }
        let range = self.range(at, at);
        tokens.push(Token { kind: Kind::End, text: "", range, begins_line: true, indent: 0 });
        tokens
    }
}

/// Tracks whether the lexer is in a function that begins with `def …:`. Only there is `//` a division.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Python {
    No,
    /// After `def`, with the number of open parentheses.
    Head(u32),
    Body,
}

impl Python {
    fn after(self, text: &str, previous: Option<&Token>, begins_line: bool, indent: u16) -> Python {
        let is_dedent = begins_line && indent == 0 && previous.is_some_and(|previous| previous.indent > 0);
        match (self, text) {
            (_, "def") => Python::Head(0),
            (_, "{") => Python::No,
            (Python::Head(open), "(") => Python::Head(open + 1),
            (Python::Head(open), ")") => Python::Head(open.saturating_sub(1)),
            (Python::Head(0), ":") => Python::Body,
            (Python::Body, _) if is_dedent || normalize_word(text) == "fn" => Python::No,
            _ => self,
        }
    }
}

fn indentation(line: &str) -> u16 {
    let widths = line.bytes().map_while(|byte| match byte {
        b' ' => Some(1),
        b'\t' => Some(4),
        _ => None,
    });
    widths.fold(0, u16::saturating_add)
}

/// Changes the line breaks of a file to `\n`, except for `\r\n`, and keeps all byte offsets.
///
/// The lexer reads other line breaks as spaces, because the code in stored runs must keep its meaning.
pub fn normalize_line_breaks(text: &str) -> String {
    let mut normalized = String::with_capacity(text.len());
    for (at, character) in text.char_indices() {
        if is_line_break(character) && !text[at..].starts_with("\r\n") {
            normalized += &"  \n"[3 - character.len_utf8()..];
        } else {
            normalized.push(character);
        }
    }
    normalized
}

/// The tokens of a source without its comments and whitespace, for comparing two versions of a function.
pub fn bare_code(source: &str) -> String {
    let normalized = NormalizedSource::new(&normalize_line_breaks(source));
    normalized.tokens().iter().map(|token| token.text).collect()
}

/// Maps full-width characters, typographic quotes and dashes, and all kinds of whitespace to ASCII.
fn normalize_char(character: char) -> char {
    match character {
        '\t' | '\n' => character,
        '\u{ff01}'..='\u{ff5e}' => normalize_char(char::from(b'!' + (character as u32 - 0xff01) as u8)),
        '\'' | '‘' | '’' | '“' | '”' | '„' => '"',
        '−' | '–' => '-',
        '\u{feff}' | '\u{200b}'..='\u{200f}' | '\u{2060}' => ' ',
        _ if character.is_whitespace() => ' ',
        _ => character,
    }
}

/// Operators and punctuation. The first match wins, so each must come before its own prefixes.
const SYMBOLS: [&str; 37] = [
    "===", "!==", "&&", "||", "==", "!=", "<=", ">=", "=<", "=>", "+=", "-=", "->", ":=", "::", "(", ")",
    "{", "}", "[", "]", ",", ";", ".", ":", "?", "<", ">", "=", "+", "-", "*", "/", "%", "!", "&", "|",
];

/// The keywords, as normalized by `normalize_word`.
const KEYWORDS: [&str; 15] = [
    "fn", "let", "if", "else", "elif", "return", "true", "false", "&&", "||", "not", "for", "while", "loop",
    "match",
];

/// Maps `If` to `if`, and so on, because word processors capitalize the start of each line.
fn capitalized_keyword(word: &str) -> Option<&'static str> {
    let keywords =
        ["fn", "def", "func", "function", "let", "const", "var", "if", "else", "elif", "return", "pub"];
    let (first, rest) = word.split_at_checked(1).filter(|_| word.starts_with(char::is_uppercase))?;
    keywords.into_iter().find(|keyword| keyword[..1].eq_ignore_ascii_case(first) && keyword[1..] == *rest)
}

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
        ' ' | '\t' | '\n' => (None, until(|character| !matches!(character, ' ' | '\t' | '\n'))),
        // Python's line continuation.
        '\\' if text[1..].trim_start_matches(' ').starts_with('\n') => {
            (None, text.len() - text[1..].trim_start().len())
        }
        '#' => (None, until(|character| character == '\n')),
        '/' if text.starts_with("//") => (None, until(|character| character == '\n')),
        '/' if text.starts_with("/*") => (None, text[2..].find("*/").map_or(text.len(), |end| end + 4)),
        '0'..='9' => (Some(Kind::Number), until(|character| !character.is_ascii_digit() && character != '_')),
        '"' => scan_quoted(text),
        _ if first.is_ascii_alphabetic() || first == '_' => {
            let length = until(|character| !character.is_ascii_alphanumeric() && character != '_');
            (word_kind(&text[..length]), length)
        }
        _ => match SYMBOLS.iter().find(|symbol| text.starts_with(**symbol)) {
            Some(symbol) => (Some(Kind::Symbol), symbol.len()),
            None if first.is_ascii() => (Some(Kind::Symbol), 1),
            None => (Some(Kind::NonAscii), until(|character| character.is_ascii())),
        },
    }
}

fn word_kind(word: &str) -> Option<Kind> {
    match word {
        // These Rust keywords have no meaning here, so skip them.
        "pub" | "mut" => None,
        _ if KEYWORDS.contains(&normalize_word(word)) => Some(Kind::Symbol),
        _ => Some(Kind::Name),
    }
}

/// Scans a quoted word, or a Python docstring, which counts as a comment. A quoted word never contains
/// brackets or comments, so that an apostrophe in prose cannot hide the code after it.
fn scan_quoted(text: &str) -> (Option<Kind>, usize) {
    if let Some(end) = text.strip_prefix("\"\"\"").and_then(|inside| inside.find("\"\"\"")) {
        // The docstring may itself end with a quoted word.
        return (None, text.len() - text[end + 6..].trim_start_matches('"').len());
    }
    let inside = &text[1..];
    match inside.find(['"', '\n', '(', ')', '{', '}', '/', '#']) {
        Some(end) if inside[end..].starts_with('"') => (Some(Kind::Quoted), end + 2),
        _ => (Some(Kind::UnterminatedQuote), 1),
    }
}
