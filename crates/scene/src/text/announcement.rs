//! Chooses what a screen reader is told. The visible words change piece by piece, so the page hands over whole
//! sentences instead, and only the new ones are announced.

use super::episode::EpisodeView;

/// A sentence on the screen. Equal ones about different events differ in the event's number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sentence {
    /// A line of an episode.
    Line(u64, String),
    /// The Raft view's words for the current step. They give way to the event's line, which is then no news.
    Decision(u64, String),
    Other(u64, String),
}

impl Sentence {
    /// A sentence that belongs to no event.
    pub fn plain(text: String) -> Sentence {
        Sentence::Other(0, text)
    }

    pub fn text(&self) -> &str {
        let (Sentence::Line(_, text) | Sentence::Decision(_, text) | Sentence::Other(_, text)) = self;
        text
    }

    fn repeats(&self, earlier: &Sentence) -> bool {
        match (earlier, self) {
            (Sentence::Decision(decided, _), Sentence::Line(event, _)) => decided == event,
            _ => self == earlier,
        }
    }
}

/// The sentences that have appeared, in their order.
pub fn news(before: &[Sentence], now: &[Sentence]) -> String {
    let mut said = String::new();
    for (nth, sentence) in now.iter().enumerate() {
        let is_known = before.iter().chain(&now[..nth]).any(|earlier| sentence.repeats(earlier));
        if !is_known && !sentence.text().is_empty() {
            said.push_str(match said.chars().last() {
                None => "",
                // A title has no full stop, and would run into the next sentence.
                Some(last) if last.is_alphanumeric() => ". ",
                Some(_) => " ",
            });
            said.push_str(sentence.text());
        }
    }
    said
}

/// The question, the lines, the reasons of the current step, and the takeaway.
pub fn of_episode(episode: &EpisodeView) -> Vec<Sentence> {
    let last = episode.lines.last().map_or(0, |line| line.event_number);
    let has_decision = !episode.reasons.is_empty() || episode.source.is_some();
    let heading = episode.recall.iter().chain(&episode.question);
    let mut sentences = Vec::from_iter(heading.map(|text| Sentence::Other(episode.asked_by, text.clone())));
    for line in &episode.lines {
        let is_decision = has_decision && line.event_number == last;
        let kind = if is_decision { Sentence::Decision } else { Sentence::Line };
        sentences.push(kind(line.event_number, line.text()));
    }
    for reason in episode.reasons.iter().filter(|reason| !reason.is_skipped) {
        sentences.push(Sentence::Other(last, reason.parts.iter().map(|(text, _)| text.as_str()).collect()));
    }
    sentences.push(Sentence::plain(episode.extension.clone()));
    sentences.push(Sentence::Other(episode.asked_by, episode.takeaway.clone()));
    sentences
}
