//! Extracts the visible text from HTML, and from the XML of Word (`w:`), OpenDocument (`text:`) and Hangul
//! (`hp:`). It makes one pass without building a tree, so nesting costs nothing.

use html_escape::decode_html_entities;

use super::indentation;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Dialect {
    /// As in a browser: outside `<pre>`, each sequence of whitespace is one space. Pasted code keeps its
    /// lines.
    Html,
    PreformattedHtml,
    /// Plain text with some HTML, as in Markdown and Blackboard's receipts. Only common tags are tags.
    Mixed,
    /// Whitespace counts, except for the line breaks and indentation between tags.
    Xml,
}

const INLINE: [&str; 14] =
    ["a", "b", "i", "u", "em", "strong", "span", "code", "br", "font", "ul", "ol", "script", "style"];

const BLOCKS: [&str; 20] = [
    "p",
    "div",
    "li",
    "tr",
    "td",
    "pre",
    "blockquote",
    "section",
    "table",
    "hr",
    "h1",
    "h2",
    "h3",
    "h4",
    "h5",
    "h6",
    "w:p",
    "text:p",
    "text:h",
    "hp:p",
];

/// Elements whose content is deleted, struck out, or not part of the text.
const HIDDEN: [&str; 12] = [
    "del",
    "s",
    "strike",
    "title",
    "w:del",
    "w:deltext",
    "w:movefrom",
    "w:instrtext",
    "w:tabs",
    "mc:fallback",
    "text:tracked-changes",
    "office:annotation",
];

/// The most spaces that one `<text:s>` expands to.
const SPACES_MAX: usize = 40;

/// Blocks that are nested deeper add no indentation.
const DEPTH_MAX: usize = 40;

struct Tag<'a> {
    /// In lowercase.
    name: String,
    attributes: &'a str,
    is_end: bool,
    is_empty: bool,
}

#[derive(Default)]
struct Converter {
    text: String,
    /// The number of open elements from `HIDDEN`.
    hidden: usize,
    /// The number of open `<pre>` elements.
    preformatted: usize,
    /// Whether Word's current run of text is struck out or hidden.
    is_struck: bool,
    /// Whether the text ends with collapsed whitespace, or at the start of a line.
    is_after_space: bool,
    /// Whether the current block has code that was pasted with its line breaks.
    has_pasted_code: bool,
    /// The name of each open block, and the number of spaces by which it indents its lines.
    blocks: Vec<(String, usize)>,
}

pub(super) fn to_text(markup: &str, dialect: Dialect) -> String {
    let mut converter = Converter { is_after_space: true, ..Converter::default() };
    let mut rest = markup;
    while let Some(at) = find_tag(rest, dialect) {
        converter.push_text(&rest[..at], dialect);
        rest = &rest[at + 1..];
        if let Some(comment) = rest.strip_prefix("!--") {
            rest = comment.split_once("-->").map_or("", |(_, after)| after);
            continue;
        }
        let tag;
        (tag, rest) = parse_tag(rest);
        if ["script", "style"].contains(&tag.name.as_str()) && !tag.is_end && !tag.is_empty {
            rest = skip_to_end_tag(rest, &tag.name);
        }
        converter.push_tag(&tag);
    }
    converter.push_text(rest, dialect);
    converter.text.replace('\u{a0}', " ")
}

/// As in a browser, a `<` that is followed by a space or a digit is text.
fn find_tag(text: &str, dialect: Dialect) -> Option<usize> {
    let begins_tag = |rest: &str| match dialect {
        Dialect::Mixed => begins_common_tag(rest),
        _ => rest.starts_with(|next: char| next.is_ascii_alphabetic() || "/!?".contains(next)),
    };
    text.match_indices('<').map(|(at, _)| at).find(|at| begins_tag(&text[at + 1..]))
}

/// Tells `<b>` and `<p class=…>` from `a <b && c > d` and `List<Integer>`, given the text after `<`.
fn begins_common_tag(text: &str) -> bool {
    fn split_name(text: &str) -> (&str, &str) {
        text.split_at(
            text.find(|next: char| !next.is_ascii_alphanumeric() && next != '-').unwrap_or(text.len()),
        )
    }
    let (name, rest) = split_name(text.trim_start_matches('/'));
    let is_common = BLOCKS.iter().chain(&INLINE).chain(&HIDDEN).any(|tag| tag.eq_ignore_ascii_case(name));
    let (attribute, after) = split_name(rest.trim_start());
    let has_attribute = !attribute.is_empty() && after.starts_with('=');
    is_common && (rest.starts_with('>') || rest.trim_start().starts_with("/>") || has_attribute)
}

/// Whether a line of this text opens a function's body, which continues on the next line.
fn has_lines_of_code(text: &str) -> bool {
    let opens_body = |line: &str| line.ends_with('{') || (line.ends_with(':') && line.contains('('));
    text.trim_end().rsplit('\n').skip(1).any(|line| opens_body(line.trim_end()))
}

/// Parses the text after `<`. Returns the tag and the text after it.
fn parse_tag(text: &str) -> (Tag<'_>, &str) {
    let (mut quote, mut previous) = (None, 0);
    let end = text.bytes().position(|byte| {
        match quote {
            Some(open) if byte == open => quote = None,
            None if previous == b'=' && b"\"'".contains(&byte) => quote = Some(byte),
            _ => {}
        }
        previous = byte;
        quote.is_none() && byte == b'>'
    });
    let (tag, rest) = end.map_or((text, ""), |end| (&text[..end], &text[end + 1..]));
    let inner = tag.trim_matches('/');
    let (name, attributes) = inner.split_once(char::is_whitespace).unwrap_or((inner, ""));
    let name = name.to_ascii_lowercase();
    (Tag { name, attributes, is_end: tag.starts_with('/'), is_empty: tag.ends_with('/') }, rest)
}

fn skip_to_end_tag<'a>(text: &'a str, name: &str) -> &'a str {
    let has_name =
        |at: &usize| text[at + 2..].get(..name.len()).is_some_and(|end| end.eq_ignore_ascii_case(name));
    text.match_indices("</").map(|(at, _)| at).find(has_name).map_or("", |at| &text[at..])
}

impl Tag<'_> {
    fn attribute(&self, name: &str) -> Option<&str> {
        let (_, rest) = self.attributes.split_once(name)?;
        let value = &rest[rest.find(['"', '\''])?..];
        value[1..].split(&value[..1]).next()
    }
}

impl Converter {
    fn push(&mut self, text: &str) {
        if self.hidden == 0 && !self.is_struck && !text.is_empty() {
            if !text.starts_with('\n') && (self.text.is_empty() || self.text.ends_with('\n')) {
                self.text += &" ".repeat(SPACES_MAX.min(self.blocks.iter().map(|(_, spaces)| spaces).sum()));
            }
            self.text += text;
            self.is_after_space = text.ends_with([' ', '\n']);
        }
    }

    fn push_text(&mut self, source: &str, dialect: Dialect) {
        let text = decode_html_entities(source);
        self.has_pasted_code |= has_lines_of_code(&text);
        match dialect {
            Dialect::Xml if source.contains('\n') && source.trim_ascii().is_empty() => {}
            Dialect::Html if self.preformatted == 0 && !self.has_pasted_code => {
                for (nth, word) in text.split(|character: char| character.is_ascii_whitespace()).enumerate() {
                    if nth > 0 && !self.is_after_space {
                        self.push(" ");
                    }
                    self.push(word);
                }
            }
            _ => self.push(&text),
        }
    }

    fn nest_block(&mut self, tag: &Tag) {
        // The start of any block also ends a paragraph.
        let ended = if tag.is_end { &tag.name } else { "p" };
        if let Some(open) = self.blocks.iter().rposition(|(name, _)| name == ended) {
            self.blocks.truncate(open);
        }
        if !tag.is_end && !tag.is_empty && tag.name != "hr" && self.blocks.len() < DEPTH_MAX {
            let spaces = tag.attribute("style=").map_or(0, indentation::of_style);
            self.blocks.push((tag.name.clone(), spaces));
        }
    }

    fn push_tag(&mut self, tag: &Tag) {
        let nest = |depth: usize| match (tag.is_empty, tag.is_end) {
            (true, _) => depth,
            (false, true) => depth.saturating_sub(1),
            (false, false) => depth + 1,
        };
        match tag.name.as_str() {
            name if HIDDEN.contains(&name) => self.hidden = nest(self.hidden),
            "pre" | "textarea" => self.preformatted = nest(self.preformatted),
            "w:r" | "w:p" => self.is_struck = false,
            _ if tag.is_end => {}
            "w:strike" | "w:dstrike" | "w:vanish" => {
                self.is_struck = !matches!(tag.attribute("w:val"), Some("0" | "false" | "off"))
            }
            "hp:deletebegin" => self.hidden += 1,
            "hp:deleteend" => self.hidden = self.hidden.saturating_sub(1),
            "br" | "w:br" | "w:cr" | "text:line-break" | "hp:linebreak" => self.push("\n"),
            "w:tab" | "text:tab" | "hp:tab" => self.push("\t"),
            "hp:nbspace" | "hp:fwspace" => self.push(" "),
            "w:ind" => {
                let twips = ["w:left=", "w:start=", "w:firstLine="].map(|side| tag.attribute(side));
                if let Some((_, spaces)) = self.blocks.last_mut() {
                    *spaces = twips.into_iter().flatten().map(indentation::of_twips).sum();
                }
            }
            "w:nobreakhyphen" => self.push("-"),
            "text:s" => {
                let count = tag.attribute("text:c").and_then(|count| count.parse().ok()).unwrap_or(1);
                self.push(&" ".repeat(SPACES_MAX.min(count)));
            }
            _ => {}
        }
        self.has_pasted_code &= tag.name != "br";
        if BLOCKS.contains(&tag.name.as_str()) {
            self.has_pasted_code = false;
            self.nest_block(tag);
            // An empty paragraph of a document is a line, and counts in the positions of errors.
            let ends_paragraph = tag.name.contains(':') && (tag.is_end || tag.is_empty);
            if ends_paragraph || !(self.text.is_empty() || self.text.ends_with('\n')) {
                self.push("\n");
            }
        }
    }
}
