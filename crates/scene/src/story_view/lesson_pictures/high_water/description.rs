//! Describes lesson 8's rows with the numbers that they show. A covered row stays covered.

use model::frame::Frame;
use model::words::{Words, plain};

use super::grid::SWORD;
use super::{HighWater, Row, Sword, is_cut_off};
use crate::story_view::lesson_pictures::parts::counted;
use crate::text::description::{Detail, describe_network, describe_server};
use crate::text::labels::args;

impl HighWater {
    pub(in crate::story_view::lesson_pictures) fn describe(
        &self,
        frame: &Frame,
        words: &Words,
    ) -> Vec<String> {
        let mut all = describe_network(frame, words);
        for (nth, (row, server)) in self.rows.iter().zip(&frame.servers).enumerate() {
            let mut sentences = vec![describe_server(frame, server, Detail::Roles, words)];
            sentences.extend(entries(row, words));
            sentences.extend(is_cut_off(frame, server.id).then(|| aside(words.text("part.cut-off"))));
            let lost = self.sword.filter(|sword| *sword == Sword::Lost { row: nth });
            sentences.extend(lost.map(|sword| aside(&HighWater::sword_text(sword, words))));
            all.push(sentences.join(" "));
        }

        let of_column = |number: usize, note: String| {
            words.fill(
                "described.trade",
                &args([("index", plain(number)), ("entry", plain(note.replace('\n', " ")))]),
            )
        };
        let waiting = self.sword.filter(|sword| !matches!(sword, Sword::Lost { .. }));
        all.extend(waiting.map(|sword| of_column(SWORD, HighWater::sword_text(sword, words))));
        if let Some(mark) = self.mark {
            all.extend(self.count_text(mark, words).map(|count| of_column(mark.number, count)));
            all.push(aside(&counted("high-water-mark", mark.number as u32, words)));
            all.extend(
                (!self.told_rows.is_empty()).then(|| about("described.heartbeat", mark.number, words)),
            );
        }
        all.extend(self.speech.iter().map(|speech| speech.text(words)));
        all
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
    let applied = purchases.rfind(|(_, tile)| tile.is_committed);
    sentences.extend(applied.map(|(number, _)| about("described.applied", number, words)));
    sentences.extend(row.sword().map(|sword| about("described.sword", sword.number, words)));
    sentences
}

fn about(key: &str, number: usize, words: &Words) -> String {
    words.fill(key, &args([("index", plain(number))]))
}

fn aside(label: &str) -> String {
    format!("({label})")
}
