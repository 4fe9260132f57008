//! Describes the rows of logs with the numbers of their columns, which are not the indexes of the log.

use model::frame::Frame;
use model::words::{Words, plain, word};

use super::row_notes;
use super::rows::{Columns, Row, Rows};
use crate::text::description::{Detail, describe_network, describe_server, describe_servers};
use crate::text::labels::args;

pub(super) fn describe(picture: &Rows, frame: &Frame, words: &Words) -> Vec<String> {
    if picture.grid.columns == Columns::Indexes {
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
    let is_numbered = picture.grid.columns == Columns::Purchases;
    let mut sentences = Vec::new();
    let mut last_committed = None;
    for (nth, (tile, _)) in row.entries.iter().enumerate() {
        let number = picture.grid.hidden + row.snapshot + nth + 1;
        let item = tile.item.map(|item| format!("item.{}", item.name()));
        let values = args([
            ("index", plain(number)),
            ("term", plain(tile.term.unwrap_or(0))),
            ("entry", word(item.unwrap_or("described.no-item".to_string()))),
            ("state", word(if nth < row.committed { "log.committed" } else { "log.uncommitted" })),
        ]);
        let key = match (is_numbered, tile.item) {
            (true, Some(_)) => "described.trade",
            (true, None) => "described.blank-entry",
            (false, _) => "described.entry-of-term",
        };
        sentences.push(words.fill(key, &values));
        if is_numbered && tile.item.is_some() && nth < row.committed {
            last_committed = Some(values);
        }
    }
    if row.entries.is_empty() {
        let has_older = picture.grid.hidden + row.snapshot > 0;
        sentences.push(
            words.text(if has_older { "described.only-older" } else { "described.no-orders" }).to_string(),
        );
    }
    let bar = if picture.flag == "applied" { "described.applied" } else { "described.committed" };
    sentences.extend(last_committed.map(|values| words.fill(bar, &values)));
    sentences
}
