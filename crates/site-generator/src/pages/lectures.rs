//! The ready lectures, and the minutes that their slides take. The minutes are an estimate, and nobody has timed them.

use model::lesson::LessonId;
use scene::story_slide::{StoryItem, StoryPage};

/// A ready lecture.
pub(super) struct Lecture {
    /// The length of the lesson that it is meant for.
    pub minutes: u16,
    /// The ids of its cards. A question comes before the slides that explain its answer, and a wrong rule is followed
    /// by the right one.
    pub cards: &'static str,
}

pub(super) const READY: [Lecture; 2] = [
    Lecture {
        minutes: 45,
        cards: "two-buttons leader-and-followers same-log roles majority-commit takeover catch-up partition longer-log \
                overwrite unanswered",
    },
    Lecture {
        minutes: 90,
        cards: "two-buttons leader-and-followers same-log roles majority-commit takeover catch-up partition longer-log \
                overwrite unanswered split-vote forgotten-vote majority-quorum even-split log-repair boss \
                old-term-entry own-term-entry confirmed-read",
    },
];

/// The items of the talk "The ten patterns".
pub(super) fn ten_patterns() -> Vec<String> {
    let mut items = vec!["problems".to_string()];
    for (nth, pattern) in LessonId::patterns().enumerate() {
        items.extend((nth > 0).then(|| format!("bridge.{pattern}")));
        items.push(StoryItem::main(StoryPage::Lesson(pattern)).to_string());
    }
    items.extend(["finale", "principles", "end"].map(String::from));
    items
}

/// A bridge is one screen, and has no card. `www/lecture-offer.js` counts alike.
pub(super) fn minutes_of_bridges(items: &[String]) -> u16 {
    items.iter().filter(|item| item.starts_with("bridge.")).count().div_ceil(2) as u16
}

/// Half a minute for each screen, rounded up. `www/lecture.js` counts the lecturer's own slides alike.
pub(super) fn minutes_of_slide(presses: u16) -> u16 {
    (presses + 1).div_ceil(2)
}

pub(super) fn minutes_of_question(has_fix: bool) -> u16 {
    if has_fix { 5 } else { 4 }
}

#[cfg(test)]
mod tests {
    use super::super::class_questions::ClassQuestion;
    use super::super::{prepared_slides, story_cards};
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
        for lecture in READY {
            let total = lecture.cards.split(' ').map(minutes).sum::<u16>() + MINUTES_OF_ENDS;
            assert!(total <= lecture.minutes, "“{} minutes” takes {total}", lecture.minutes);
        }
    }

    #[test]
    fn the_ten_patterns_fit_45_minutes() {
        // No slide without a story has more than two screens.
        let presses = |id: &String| StoryItem::parse(id).map_or(1, |story| story_cards::presses(&story));
        let screens: u16 = ten_patterns().iter().map(|item| presses(item) + 1).sum();
        let total = screens.div_ceil(2);
        assert!(total <= 45, "it takes {total}");
    }
}
