//! Saves the endings that the user has found in `localStorage`, and shows that progress on the home page.

use std::collections::BTreeSet;

use leptos::prelude::*;
use leptos::web_sys::Element;
use wasm_bindgen::JsCast;

use crate::browser::local_storage;
use crate::pages::editor::solved_line;
use crate::store::Store;
use crate::widgets::frame_memo;
use model::decisions::Decision;
use model::lesson::LessonId;
use player::QuestionStep;

/// Saves each ending that the user reaches in `localStorage`, and keeps `Store::found` up to date.
pub fn track_endings(store: Store) {
    let ending = frame_memo(store, |frame| {
        frame.game.as_ref().and_then(|game| Some((game.lesson, game.ending.clone()?)))
    });
    let lesson = frame_memo(store, |frame| frame.game.as_ref().map(|game| game.lesson));
    Effect::new(move |_| {
        if let Some(lesson) = lesson.get() {
            store.found_endings.set(stored_endings(lesson));
        }
    });
    Effect::new(move |_| {
        let Some((lesson, ending)) = ending.get() else { return };
        // The question and answer steps show a prepared run, so its ending is not the user's.
        if matches!(
            store.slide_step.get_untracked(),
            Some(QuestionStep::Question | QuestionStep::Answer | QuestionStep::Fix)
        ) {
            return;
        }
        // Merge with the stored endings, because another tab may have added some.
        store.found_endings.update(|known| known.extend(stored_endings(lesson).into_iter().chain([ending])));
        let all: Vec<String> = store.found_endings.with_untracked(|found| found.iter().cloned().collect());
        // If storage is unavailable, progress is simply not saved.
        let _ = local_storage().map(|storage| storage.set_item(&key(lesson), &all.join(" ")));
    });
}

fn key(lesson: LessonId) -> String {
    format!("playground.{lesson}")
}

/// Loads the names of the endings that the user has found in a lesson.
pub fn stored_endings(lesson: LessonId) -> BTreeSet<String> {
    let stored = local_storage().and_then(|storage| storage.get_item(&key(lesson)).ok().flatten());
    stored.unwrap_or_default().split_whitespace().map(str::to_string).collect()
}

/// Shows how many endings were found for each lesson on the home page, and marks the lesson after the
/// last one played as next.
pub fn show_progress() {
    let Ok(elements) = document().query_selector_all("[data-found]") else { return };
    let elements = (0..elements.length()).filter_map(|nth| elements.get(nth)?.dyn_into::<Element>().ok());
    let elements: Vec<_> = elements.map(|element| (count(&element), element)).collect();
    let next = elements.iter().rposition(|((count, _), _)| *count > 0).map_or(0, |last| last + 1);
    for (nth, ((count, of), element)) in elements.into_iter().enumerate() {
        element.set_text_content((count > 0).then(|| format!("{count} / {of}")).as_deref());
        if let Some(list_item) = element.parent_element() {
            list_item.set_class_name(if count > 0 {
                "done"
            } else if nth == next {
                "now"
            } else {
                ""
            });
        }
    }
}

/// Shows the user's own one-line solutions on the home page's lesson thumbnails.
pub fn show_own_code() {
    let Ok(elements) = document().query_selector_all("[data-own]") else { return };
    for element in (0..elements.length()).filter_map(|nth| elements.get(nth)?.dyn_into::<Element>().ok()) {
        let decision = element.get_attribute("data-own").and_then(|name| Decision::named(&name));
        if let Some(line) = decision.and_then(solved_line) {
            element.set_text_content(Some(&line));
            let _ = element.remove_attribute("hidden");
        }
    }
}

/// Returns how many of the endings listed on this element were found, and their total.
fn count(element: &Element) -> (usize, usize) {
    let lesson = element.get_attribute("data-found").and_then(|name| name.parse().ok());
    let found = lesson.map(stored_endings).unwrap_or_default();
    let endings = element.get_attribute("data-endings").unwrap_or_default();
    let endings: Vec<&str> = endings.split(' ').collect();
    (endings.iter().filter(|name| found.contains(**name)).count(), endings.len())
}
