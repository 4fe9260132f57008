//! Recognizes file formats, and converts those that can be read reliably to plain text.

mod indentation;
pub(crate) mod mail;
mod markup;
mod rtf;

use crate::encoding::decode_text;
use crate::file::File;
use markup::Dialect;

/// The bytes at the start of a file that are enough to recognize zip files and binary data.
pub(crate) const HEAD_BYTES: u64 = 4_096;

const READABLE: [&str; 24] = [
    "txt", "text", "md", "markdown", "rs", "go", "py", "java", "js", "ts", "c", "cpp", "log", "html", "htm",
    "xml", "eml", "mht", "rtf", "docx", "odt", "hwpx", "zip", "url",
];

/// Files with these extensions are not opened. Some of them contain text, but not as it was typed.
const UNREADABLE: [&str; 37] = [
    "pdf", "ps", "doc", "hwp", "pages", "ppt", "pptx", "odp", "key", "xls", "xlsx", "ods", "ipynb", "msg",
    "jpg", "jpeg", "png", "gif", "heic", "webp", "svg", "mp4", "mov", "mkv", "avi", "webm", "7z", "rar",
    "tar", "gz", "egg", "jar", "exe", "json", "diff", "patch", "gdoc",
];

fn extension(path: &str) -> String {
    path.rsplit_once('.').map(|(_, extension)| extension.to_lowercase()).unwrap_or_default()
}

pub(crate) fn has_unreadable_extension(path: &str) -> bool {
    UNREADABLE.contains(&extension(path).as_str())
}

pub(crate) fn has_known_extension(path: &str) -> bool {
    has_unreadable_extension(path) || READABLE.contains(&extension(path).as_str())
}

pub(crate) fn is_zip(head: &[u8]) -> bool {
    head.starts_with(b"PK\x03\x04") || head.starts_with(b"PK\x05\x06")
}

/// The kind of a zip file.
pub(crate) enum Package<'a> {
    Archive,
    /// A Word, OpenDocument or Hangul document, with the XML files that hold its text and links.
    Document(Vec<&'a File>),
    /// Another office format.
    Other,
}

pub(crate) fn package(files: &[File]) -> Package<'_> {
    if !files
        .iter()
        .any(|file| ["[Content_Types].xml", "mimetype", "word/document.xml"].contains(&&*file.path))
    {
        return Package::Archive;
    }
    let starts = ["word/document", "word/_rels/document", "content.xml", "Contents/section"];
    let is_part = |file: &&File| starts.iter().any(|start| file.path.starts_with(start));
    let parts: Vec<&File> = files.iter().filter(is_part).collect();
    if parts.is_empty() { Package::Other } else { Package::Document(parts) }
}

/// The contents of one file.
pub(crate) struct Document {
    pub text: String,
    /// Whether the text comes from a program that capitalizes the start of each paragraph.
    pub is_autocorrected: bool,
    /// The text with its markup, which contains the targets of hyperlinks.
    pub source: String,
}

impl Document {
    pub(crate) fn plain(text: String) -> Document {
        Document { text, is_autocorrected: false, source: String::new() }
    }

    pub(crate) fn from_xml(source: String) -> Document {
        Document { text: markup::to_text(&source, Dialect::Xml), is_autocorrected: true, source }
    }

    fn from_html(source: String) -> Document {
        let is_preformatted = source.contains("white-space: pre") || source.contains("white-space:pre");
        let dialect = if is_preformatted { Dialect::PreformattedHtml } else { Dialect::Html };
        Document { text: markup::to_text(&source, dialect), is_autocorrected: true, source }
    }

    /// Converts plain text, HTML, XML or RTF.
    pub(crate) fn from_bytes(path: &str, bytes: &[u8]) -> Document {
        let text = decode_text(bytes);
        if bytes.starts_with(b"{\\rtf") {
            return Document { text: rtf::to_text(bytes), is_autocorrected: true, source: text };
        }
        let contains = |parts: &[&str]| parts.iter().any(|part| text.contains(part));
        if text.starts_with("<?xml") && contains(&["<w:p", "<text:p"]) {
            return Document::from_xml(text);
        }
        let start: String = text.trim_start().chars().take(9).flat_map(char::to_lowercase).collect();
        let is_page = start.starts_with("<html") || start == "<!doctype";
        if is_page || (["html", "htm", "xhtml"].contains(&extension(path).as_str()) && start.starts_with('<'))
        {
            return Document::from_html(text);
        }
        let source = without_html_comments(&text);
        if !["</", "<br", "&gt;", "&lt;", "&amp;", "&nbsp;", "&#"].iter().any(|part| source.contains(part)) {
            return Document::plain(source);
        }
        Document { text: markup::to_text(&source, Dialect::Mixed), is_autocorrected: false, source }
    }
}

/// Removes the `<!-- … -->` comments of Markdown, but keeps their line breaks for the line numbers.
fn without_html_comments(mut text: &str) -> String {
    let mut visible = String::new();
    while let Some((before, rest)) = text.split_once("<!--")
        && let Some((comment, after)) = rest.split_once("-->")
    {
        visible += before;
        visible.extend(comment.matches('\n'));
        text = after;
    }
    visible + text
}
