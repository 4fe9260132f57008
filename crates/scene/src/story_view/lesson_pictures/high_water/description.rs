//! Describes lesson 8's rows with the numbers that they show. A covered row stays covered.

use model::frame::Frame;
use model::words::{Words, plain};

use super::lane::Lane;
use super::{Absence, HighWater, Row};
use crate::story_view::lesson_pictures::parts::text;
use crate::text::description::{Detail, describe_network, describe_server};
use crate::text::labels::{args, server_list};

impl HighWater {
    pub(in crate::story_view::lesson_pictures) fn describe(
        &self,
        frame: &Frame,
        words: &Words,
    ) -> Vec<String> {
        let mut all = describe_network(frame, words);
        all.extend(self.title_text(words).map(|title| format!("{title}:")));
        for (nth, (row, server)) in self.rows.iter().zip(&frame.servers).enumerate() {
            let mut sentences = vec![describe_server(frame, server, Detail::Roles, words)];
            sentences.extend(entries(row, words));
            if row.absence == Some(Absence::CutOff) {
                sentences.push(aside(text("cut-off", words)));
            }
            let own_notes = self.notes.iter().filter(|note| note.subject == Some(nth));
            sentences.extend(own_notes.map(|note| aside(&note.kind.text(words))));
            all.push(sentences.join(" "));
        }

        for note in self.notes.iter().filter(|note| note.subject.is_none()) {
            let count = note.kind.text(words).replace('\n', " ");
            all.push(
                words
                    .fill("described.trade", &args([("index", plain(note.number)), ("entry", plain(count))])),
            );
        }
        all.extend(self.mark.map(|mark| aside(&HighWater::flag_text(mark, words))));
        all.extend(self.lane.as_ref().map(|lane| self.describe_lane(lane, words)));
        all
    }

    fn describe_lane(&self, lane: &Lane, words: &Words) -> String {
        match lane {
            Lane::Heartbeat(mark) => about("described.heartbeat", mark.number, words),
            Lane::Resends { leader, rows, .. } => {
                let behind: Vec<_> = rows.iter().map(|row| self.rows[*row].server).collect();
                let behind = server_list(&behind, |id| id.to_string(), words);
                words
                    .fill("described.resends", &args([("server", plain(leader)), ("servers", plain(behind))]))
            }
        }
    }
}

fn entries(row: &Row, words: &Words) -> Vec<String> {
    if row.is_covered {
        return vec![words.text("described.covered").to_string()];
    }
    let mut purchases = row.cells.iter().filter_map(|cell| Some((cell.number, cell.tile?)));
    let Some((last, _)) = purchases.clone().next_back() else {
        return vec![words.text("described.no-orders").to_string()];
    };

    let mut sentences = vec![about("described.stored", last, words)];
    let committed = purchases.rfind(|(_, tile)| tile.is_committed);
    sentences.extend(committed.map(|(number, _)| about("described.committed", number, words)));
    let too_early = row.cells.iter().rfind(|cell| cell.is_too_early);
    sentences.extend(too_early.map(|cell| about("described.applied-too-early", cell.number, words)));
    sentences.extend(row.sword().map(|sword| about("described.sword", sword.number, words)));
    sentences
}

fn about(key: &str, number: usize, words: &Words) -> String {
    words.fill(key, &args([("index", plain(number))]))
}

fn aside(label: &str) -> String {
    format!("({})", label.replace('\n', " "))
}
