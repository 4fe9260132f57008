//! The sentences in which a run's rules differ from Raft's. A changed word means nothing without its sentence.

use model::frame::{Frame, Server};
use model::rules::{Reads, Rule, Rules, WebState};
use model::words::{Words, particle_after, plain};

use super::note::mistakes;
use super::{Change, RulebookState, SLOTS, Segment, book_of, named_bugs};
use crate::text::labels::args;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Changes {
    pub pieces: Vec<Piece>,
    /// False for a correct variant.
    pub is_mistake: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Piece {
    Text(String),
    /// A named bug and user code replace no word.
    Changed {
        old: Option<String>,
        new: String,
    },
}

impl Changes {
    pub fn of_frame(frame: &Frame, words: &Words) -> Changes {
        let servers = frame.servers.iter().filter(|server| server.has_vote).count();
        let mut changes = Changes::of(&frame.rules, servers, &frame.function_names, words);

        // Without this condition, a lease would look simply wrong.
        let breaks_lease =
            |server: &&Server| frame.rules.has(Reads::Lease) && !server.clock_rate.is_within_bound();
        for server in frame.servers.iter().filter(breaks_lease) {
            let values =
                args([("server", plain(server.id)), ("percent", plain(server.clock_rate.percent()))]);
            changes.pieces.push(Piece::Text(format!(" {}", words.fill("comparison.clock", &values))));
        }
        changes
    }

    /// `code` names the user's code, if there is any. A variant is left out beside a mistake, which it would bury.
    pub fn of(rules: &Rules, servers: usize, code: &str, words: &Words) -> Changes {
        let is_mistake = !mistakes(rules).is_empty();
        let book = book_of(&rules.non_default(), servers);
        let mut pieces = Vec::new();
        for segments in book.single_sentences(words) {
            let sentence = pieces_of_sentence(&book, segments, is_mistake, words);
            if sentence.iter().any(|piece| matches!(piece, Piece::Changed { .. })) {
                pieces.extend(sentence);
            }
        }

        // The rulebook has no web servers, but a URL can have their rule.
        let bugs = named_bugs().into_iter().chain([Rule::WebState(WebState::InWebServers)]);
        for bug in bugs.filter(|bug| rules.has(*bug)) {
            let text = |part: &str| words.text(&format!("bug.{}.{part}", bug.value())).to_string();
            pieces.push(Piece::Text(" ".into()));
            pieces.push(Piece::Changed { old: None, new: text("name") });
            pieces.push(Piece::Text(format!(" {}", text("what"))));
        }
        if rules.written.is_some() {
            pieces.push(Piece::Text(format!(" {} ", words.text("comparison.code"))));
            pieces.push(Piece::Changed { old: None, new: code.to_string() });
        }
        Changes { pieces, is_mistake }
    }

    /// The sentences as they now read.
    pub fn text(&self) -> String {
        let texts =
            self.pieces.iter().map(|(Piece::Text(text) | Piece::Changed { new: text, .. })| text.as_str());
        texts.collect::<String>().trim().to_string()
    }
}

/// The sentence begins with a space.
fn pieces_of_sentence(
    book: &RulebookState,
    segments: Vec<Segment>,
    marks_only_mistakes: bool,
    words: &Words,
) -> Vec<Piece> {
    let mut pieces = vec![Piece::Text(" ".into())];
    for segment in segments {
        match segment {
            Segment::Text(text) => pieces.push(Piece::Text(text)),
            Segment::Slot { slot, particle, tail } => {
                let slot = &SLOTS[slot];
                let chosen = book.chosen(slot);
                let new = book.word(slot, chosen, words);
                let after = [particle_after(&new, &particle), &tail].concat();

                let is_changed = matches!(chosen.change, Change::Rule(_)) && chosen != slot.choices[0];
                if is_changed && (chosen.is_mistake() || !marks_only_mistakes) {
                    pieces.push(Piece::Changed { old: Some(book.word(slot, slot.choices[0], words)), new });
                } else {
                    pieces.push(Piece::Text(new));
                }
                pieces.push(Piece::Text(after));
            }
        }
    }
    pieces
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests::words;

    #[test]
    fn every_wrong_rule_has_a_whole_sentence() {
        for words in ["en", "ko"].map(words) {
            for rule in Rule::all_wrong() {
                let text = Changes::of(&rule.into(), 5, "", &words).text();
                assert!(text.trim_end_matches(['”', ')']).ends_with('.'), "{rule}: {text}");
            }
        }
    }
}
