//! Describes the rows of logs with the terms that they show.

use model::frame::Frame;
use model::words::{Words, plain, word};

use super::row_notes;
use super::rows::{Columns, Row, Rows};
use crate::text::description::{Detail, describe_network, describe_server, describe_servers};
use crate::text::labels::args;

pub(super) fn describe(picture: &Rows, frame: &Frame, words: &Words) -> Vec<String> {
    if picture.columns == Columns::Indexes {
        return describe_servers(frame, Detail::Entries, words);
    }
    let mut all = describe_network(frame, words);
    for (nth, (row, server)) in picture.rows.iter().zip(&frame.servers).enumerate() {
        let mut sentences = vec![describe_server(frame, server, Detail::Roles, words)];
        sentences.extend(entries(picture, row, words));
        sentences.extend(row_notes::text_of(&picture.notes, nth, words).map(|note| format!("({note})")));
        all.push(sentences.join(" "));
    }
    all
}

fn entries(picture: &Rows, row: &Row, words: &Words) -> Vec<String> {
    let mut sentences = Vec::new();
    for (nth, (tile, _)) in row.entries.iter().enumerate() {
        let item = tile.item.map(|item| format!("item.{}", item.name()));
        let values = args([
            ("term", plain(tile.term.unwrap_or(0))),
            ("entry", word(item.unwrap_or("described.no-item".to_string()))),
            ("state", word(if nth < row.committed { "log.committed" } else { "log.uncommitted" })),
        ]);
        sentences.push(words.fill("described.entry-of-term", &values));
    }
    if row.entries.is_empty() {
        let has_older = picture.grid.hidden + row.snapshot > 0;
        sentences.push(
            words.text(if has_older { "described.only-older" } else { "described.no-orders" }).to_string(),
        );
    }
    sentences
}
