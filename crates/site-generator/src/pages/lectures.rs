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

/// The ids of the cards of the deck "The ten patterns". Home's story comes last, when all its words have been taught.
pub(super) fn ten_patterns() -> Vec<String> {
    let lessons = LessonId::ALL.iter().copied().filter(|lesson| lesson.is_pattern()).map(StoryPage::Lesson);
    let stories = lessons.chain([StoryPage::Home]).map(|page| StoryItem::main(page).to_string());
    ["problems".to_string()].into_iter().chain(stories).chain(["principles".to_string()]).collect()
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

    /// The opening and the summary of the longer lecture, as `www/lecture.js` counts them.
    const MINUTES_OF_ENDS: u16 = 5;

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
        // The problems have one screen, and the principles two.
        let presses = |id: &String| StoryItem::parse(id).map_or(1, |story| story_cards::presses(&story));
        let total: u16 = ten_patterns().iter().map(presses).map(minutes_of_slide).sum();
        assert!(total <= 45, "it takes {total}");
    }
}
