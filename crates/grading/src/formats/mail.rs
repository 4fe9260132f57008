//! Reads saved emails.

use mail_parser::{MessageParser, MessagePart, MimeHeaders, PartType};

use super::{Document, extension};
use crate::file::File;
use crate::problem::Reason;

/// The parser's result is a tree, which is dropped recursively. This bounds its depth.
const PARTS_MAX: usize = 200;

pub(crate) fn is_mail(path: &str, bytes: &[u8]) -> bool {
    let name_length = bytes.iter().take_while(|byte| byte.is_ascii_alphanumeric() || **byte == b'-').count();
    let starts_with_header = bytes[name_length..].starts_with(b": ") || bytes.starts_with(b"From ");
    let lines = bytes.split(|byte| *byte == b'\n');
    let mut headers = lines.take_while(|line| !line.trim_ascii().is_empty());
    starts_with_header && (extension(path) == "eml" || headers.any(is_content_type))
}

fn is_content_type(line: &[u8]) -> bool {
    line.get(..12).is_some_and(|name| name.eq_ignore_ascii_case(b"content-type"))
}

/// Returns the body and the attachments.
pub(crate) fn read(bytes: &[u8]) -> Result<(Document, Vec<File>), Reason> {
    if bytes.split(|byte| *byte == b'\n').filter(|line| is_content_type(line.trim_ascii())).count()
        > PARTS_MAX
    {
        return Err(Reason::TooManyFiles(PARTS_MAX));
    }
    let message = MessageParser::default().parse(bytes).ok_or(Reason::Damaged)?;
    let html = message.html_bodies().filter_map(|part| match &part.body {
        PartType::Html(html) => Some(format!("{html}<br>")),
        _ => None,
    });
    let text = message.text_bodies().filter_map(|part| match &part.body {
        PartType::Text(text) => Some(format!("{text}\n")),
        _ => None,
    });
    let (html, text): (String, String) = (html.collect(), text.collect());
    // Prefer the HTML version, because mail programs wrap the long lines of the plain one.
    let body = if html.is_empty() {
        Document { is_autocorrected: true, ..Document::plain(text) }
    } else {
        Document::from_html(html)
    };
    let file = |part: &MessagePart| {
        File::from_bytes(part.attachment_name().unwrap_or("attachment").as_bytes(), part.contents())
    };
    Ok((body, message.attachments().map(file).collect()))
}
