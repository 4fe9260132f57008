//! Chooses what a screen reader is told. The visible words change piece by piece, so the page hands over whole
//! sentences instead, and only the new ones are announced.

use super::episode::EpisodeView;

/// A sentence on the screen. Equal ones about different events differ in their number.
pub type Sentence = (u64, String);

/// The sentences that have appeared, in their order.
pub fn news(before: &[Sentence], now: &[Sentence]) -> String {
    let is_new = |(nth, it): &(usize, &Sentence)| {
        !it.1.is_empty() && !before.contains(it) && !now[..*nth].contains(it)
    };
    now.iter().enumerate().filter(is_new).map(|(_, (_, text))| text.as_str()).collect::<Vec<_>>().join(" ")
}

/// The question, the lines, the reasons of the current step, and the takeaway.
pub fn of_episode(episode: &EpisodeView) -> Vec<Sentence> {
    let (first, last) = (episode.lines.first(), episode.lines.last());
    let [first, last] = [first, last].map(|line| line.map_or(0, |line| line.event_number));
    let reasons = episode.reasons.iter().filter(|reason| !reason.is_skipped);
    let reasons = reasons.map(|reason| (last, reason.parts.iter().map(|(text, _)| text.as_str()).collect()));
    let lines = episode.lines.iter().map(|line| (line.event_number, line.text()));
    let question = episode.question.clone().map(|question| (first, question));
    question.into_iter().chain(lines).chain(reasons).chain([(first, episode.takeaway.clone())]).collect()
}
