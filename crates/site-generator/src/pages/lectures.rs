//! The ready lectures, and the minutes that their slides take. The minutes are an estimate, and nobody has timed them.

use std::collections::BTreeMap;

use model::lesson::LessonId;
use scene::slide::topics::predecessors;
use scene::story_slide::{StoryItem, StoryPage};

use super::prepared_slides;

/// A ready lecture. Links have its name and positions in its list, so **a name's list never changes**. To offer other
/// slides, add a deck with a new name, and keep the old one in `NAMED`.
pub(super) struct Deck {
    pub name: &'static str,
    /// The ids of its cards, and the items around them.
    list: &'static str,
}

pub(super) const TEN_PATTERNS: Deck = Deck {
    name: "ten-patterns",
    list: "problems story.single-server bridge.stateless-web-servers story.stateless-web-servers \
           bridge.write-ahead-log story.write-ahead-log bridge.leader-and-followers story.leader-and-followers \
           bridge.heartbeat story.heartbeat bridge.generation-clock story.generation-clock \
           bridge.majority-quorum story.majority-quorum bridge.high-water-mark story.high-water-mark \
           bridge.update-queue story.update-queue bridge.idempotent-receiver story.idempotent-receiver \
           finale principles end",
};

/// A question comes before the slides that explain its answer, and a wrong rule is followed by the right one.
const RAFT_45: Deck = Deck {
    name: "raft-45",
    list: "opening two-buttons leader-and-followers same-log roles majority-commit takeover catch-up partition \
           longer-log overwrite unanswered summary end",
};

const RAFT_90: Deck = Deck {
    name: "raft-90",
    list: "opening two-buttons leader-and-followers same-log roles majority-commit takeover catch-up partition \
           longer-log overwrite unanswered split-vote forgotten-vote majority-quorum even-split log-repair boss \
           old-term-entry own-term-entry confirmed-read summary end",
};

pub(super) const RAFT_ALL: Deck = Deck {
    name: "raft-all",
    list: "opening same-log roles majority-commit takeover catch-up partition longer-log overwrite unanswered election \
           split-vote forgotten-vote election-timeout even-split log-repair leader-completeness old-term-entry \
           own-term-entry reply-cache forgotten-reply confirmed-read add-server two-at-once snapshot summary end",
};

const NAMED: [Deck; 4] = [TEN_PATTERNS, RAFT_45, RAFT_90, RAFT_ALL];

/// The lectures on the Raft paper, each with the minutes of the lesson that it is meant for.
pub(super) const BY_MINUTES: [(u16, Deck); 2] = [(45, RAFT_45), (90, RAFT_90)];

impl Deck {
    pub(super) fn items(&self) -> Vec<&'static str> {
        self.list.split(' ').collect()
    }
}

/// `LECTURES` in `www/globals.d.ts`.
pub(crate) fn for_scripts() -> serde_json::Value {
    let mut successors = BTreeMap::new();
    for topic in prepared_slides::topics() {
        successors.extend(predecessors(topic).into_iter().map(|former| (former, topic)));
    }
    serde_json::json!({
        "decks": BTreeMap::from_iter(NAMED.iter().map(|deck| (deck.name, deck.items()))),
        "patterns": Vec::from_iter(LessonId::patterns().map(story_of)),
        "successors": successors,
    })
}

fn story_of(pattern: LessonId) -> String {
    StoryItem::main(StoryPage::Lesson(pattern)).to_string()
}

/// A bridge is one screen, and has no card. `www/lecture-offer.js` counts alike.
pub(super) fn minutes_of_bridges(items: &[&str]) -> u16 {
    items.iter().filter(|item| item.starts_with("bridge.")).count().div_ceil(2) as u16
}

/// Half a minute for each screen, rounded up. `www/lecture-cards.js` counts the lecturer's own slides alike.
pub(super) fn minutes_of_slide(presses: u16) -> u16 {
    (presses + 1).div_ceil(2)
}

pub(super) fn minutes_of_question(has_fix: bool) -> u16 {
    if has_fix { 5 } else { 4 }
}

#[cfg(test)]
mod tests {
    use super::super::class_questions::ClassQuestion;
    use super::super::story_cards;
    use super::*;

    /// The opening, the summary and the last screen of the longer lecture, as `www/lecture-offer.js` counts them.
    const MINUTES_OF_ENDS: u16 = 6;

    #[test]
    fn each_lecture_fits_its_name() {
        let questions = ClassQuestion::all().unwrap();
        let minutes = |id: &str| match questions.iter().find(|it| it.lesson.id.name() == id) {
            Some(question) => minutes_of_question(question.fix.is_some()),
            None => minutes_of_slide(match StoryItem::parse(id) {
                Some(story) => story_cards::presses(&story),
                None => prepared_slides::presses(id).expect(id),
            }),
        };
        for (minutes_max, deck) in BY_MINUTES {
            let total = cards_of(&deck).into_iter().map(minutes).sum::<u16>() + MINUTES_OF_ENDS;
            assert!(total <= minutes_max, "“{minutes_max} minutes” takes {total}");
        }
    }

    fn cards_of(deck: &Deck) -> Vec<&'static str> {
        deck.items().into_iter().filter(|item| !["opening", "summary", "end"].contains(item)).collect()
    }

    #[test]
    fn the_offered_decks_have_every_pattern_and_every_prepared_slide() {
        let stories = TEN_PATTERNS.items().into_iter().filter(|item| item.starts_with("story."));
        assert_eq!(Vec::from_iter(stories), Vec::from_iter(LessonId::patterns().map(story_of)), "add a deck");
        assert_eq!(cards_of(&RAFT_ALL), prepared_slides::topics(), "add a deck");
    }

    #[test]
    fn a_released_name_keeps_its_list() {
        for line in
            include_str!("../../../../tests/released/decks.txt").lines().filter(|it| !it.starts_with('#'))
        {
            let (name, list) = line.split_once(" | ").expect(line);
            assert_eq!(NAMED.iter().find(|deck| deck.name == name).map(|deck| deck.list), Some(list));
        }
    }

    #[test]
    fn the_ten_patterns_fit_45_minutes() {
        // No slide without a story has more than two screens.
        let presses = |id: &str| StoryItem::parse(id).map_or(1, |story| story_cards::presses(&story));
        let screens: u16 = TEN_PATTERNS.items().iter().map(|item| presses(item) + 1).sum();
        let total = screens.div_ceil(2);
        assert!(total <= 45, "it takes {total}");
    }
}
