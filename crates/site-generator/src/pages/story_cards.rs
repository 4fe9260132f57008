//! Generates a card for the main path of home, of each lesson and of each incident. Its presses are counted by playing it.

use std::sync::LazyLock;

use driver::Driver;
use lessons::Lesson;
use model::frame::Frame;
use model::lesson::LessonId;
use model::story::{Screen, Story};
use model::words::{Words, plain};
use player::host::offer::Offer;
use player::story::name;
use scene::cluster::layout::Form;
use scene::story_slide::{StoryItem, StoryPage};
use scene::text::labels::args;

use super::card::Card;
use super::lectures::minutes_of_slide;
use crate::stills;

/// Every page for which "Make a slide" offers a main path. A lecture can hold it only if it has a card.
fn pages() -> impl Iterator<Item = StoryPage> {
    let lessons = LessonId::ALL.iter().chain(LessonId::INCIDENTS).copied().map(StoryPage::Lesson);
    [StoryPage::Home].into_iter().chain(lessons)
}

pub(super) fn cards(words: &Words) -> Vec<Card<'static>> {
    pages().map(|page| card(&StoryItem::main(page), words)).collect()
}

/// Home's story from the lost reply on, with which a lecture on Raft opens.
pub(super) fn two_buttons(words: &Words) -> Card<'static> {
    let mut card = card(&StoryItem::TWO_BUTTONS, words);
    card.offer.title = words.text("lecturers.two-buttons").to_string();
    card
}

/// The talk's finale with all patterns.
pub(super) fn finale(words: &Words) -> Card<'static> {
    card(&StoryItem::whole_finale(), words)
}

pub(super) fn presses(item: &StoryItem) -> u16 {
    screens(item).len() as u16 - 1 - item.first
}

fn card(item: &StoryItem, words: &Words) -> Card<'static> {
    let (all, presses) = (screens(item), presses(item));
    let last = all.last().expect("a main path has screens");
    let title = name(&story_of(item), words);
    let mut line = words.fill("step-by-step.steps", &args([("count", plain(presses))]));
    let (about, shown) = match item.page {
        StoryPage::Lesson(lesson) => {
            if lesson.is_pattern() {
                line = words.fill(
                    "lecturers.pattern-line",
                    &args([("number", plain(lesson.number())), ("steps", plain(line))]),
                );
            }
            let stops = &Lesson::of(lesson).summary;
            let is_outcome = |frame: &&Frame| {
                frame
                    .game
                    .as_ref()
                    .is_some_and(|game| game.ending.as_deref() == stops.fix.or(Some(stops.failure)))
            };
            let outcome = all.iter().map(|screen| &screen.frame).find(is_outcome);
            (words.text(&format!("{lesson}.game.summary")).to_string(), outcome.unwrap_or(&last.frame))
        }
        _ => (words.text("lecturers.point.two-buttons").to_string(), &last.frame),
    };
    // A lecture's summary has room for two short lines.
    let point = words.get(&format!("lecturers.point.{}", item.page.name())).unwrap_or(&about).to_string();
    Card {
        id: item.to_string(),
        offer: Offer::of_story(title, item, presses),
        picture: stills::picture(shown, Form::Wide, words),
        line,
        about,
        in_lecture: Some((item.to_string(), minutes_of_slide(presses))),
        point: Some(point),
        ..Card::default()
    }
}

fn story_of(item: &StoryItem) -> Story {
    Story::untitled(item.page.main_start(), item.path.clone())
}

/// Several pages in each language have the cards, so each story is played only once.
fn screens(item: &StoryItem) -> &'static [Screen] {
    static PLAYED: LazyLock<Vec<(Story, Vec<Screen>)>> = LazyLock::new(|| {
        let stories =
            pages().map(StoryItem::main).chain([StoryItem::whole_finale()]).map(|item| story_of(&item));
        stories.map(|story| (story.clone(), Driver::new().screens(story))).collect()
    });
    let story = story_of(item);
    let (_, screens) = PLAYED.iter().find(|(played, _)| *played == story).expect("the story has a card");
    screens
}
