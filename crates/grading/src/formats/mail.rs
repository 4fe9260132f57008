//! Reads saved emails.

use mail_parser::{MessageParser, MessagePart, PartFlags, PartKind};

use super::{Document, extension};
use crate::file::File;
use crate::problem::Reason;

/// The limit on the number of a mail's MIME parts, and on their nesting.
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
    let parser = MessageParser::new().max_parts(PARTS_MAX).max_depth(PARTS_MAX);
    let message = parser.parse(bytes).ok_or(Reason::Damaged)?;
    if message.parts().any(|part| part.flags().contains(PartFlags::LIMIT_REACHED)) {
        return Err(Reason::TooManyFiles(PARTS_MAX));
    }
    let html = message.html_body().filter(|part| matches!(part.kind(), PartKind::Html));
    let html: String = html.filter_map(|part| part.text()).map(|html| format!("{html}<br>")).collect();
    // Prefer the HTML version, because mail programs wrap the long lines of the plain one.
    let body = if html.is_empty() {
        let text = message.text_bodies().map(|text| format!("{text}\n")).collect::<String>();
        Document { is_autocorrected: true, ..Document::plain(text) }
    } else {
        Document::from_html(html)
    };
    Ok((body, message.attachments().map(attached_file).collect()))
}

/// A text is decoded only if the mail states its encoding. Otherwise it is read like any other file.
fn attached_file(part: MessagePart) -> File {
    let name = part.attachment_name().unwrap_or("attachment").as_bytes();
    let states_encoding = part.content_type().is_some_and(|it| it.attribute("charset").is_some());
    match part.text() {
        Some(text) if states_encoding => File::from_bytes(name, text.as_bytes()),
        _ => File::from_bytes(name, &part.decoded()),
    }
}
