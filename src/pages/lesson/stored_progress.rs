//! Saves the endings that the user has found and the lessons that they have finished in `localStorage`, and shows that
//! progress on the home page.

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

const FINISHED_KEY: &str = "playground.finished";

/// Saves each ending that the user reaches, and keeps `Store::found_endings` up to date. A lesson is finished at its fix.
pub fn track_progress(store: Store) {
    let ending = frame_memo(store, |frame| {
        let game = frame.game.as_ref()?;
        Some((game.lesson, game.ending.clone()?, game.is_complete()))
    });
    let lesson = frame_memo(store, |frame| frame.game.as_ref().map(|game| game.lesson));
    Effect::new(move |_| {
        if let Some(lesson) = lesson.get() {
            store.found_endings.set(stored_endings(lesson));
        }
    });
    Effect::new(move |_| {
        let Some((lesson, ending, is_fix)) = ending.get() else { return };
        // The question and answer steps show a prepared run, so its ending is not the user's.
        if matches!(
            store.slide_step.get_untracked(),
            Some(QuestionStep::Question | QuestionStep::Answer | QuestionStep::Fix)
        ) {
            return;
        }
        // This comes first, because a missing list is filled from the endings.
        let mut finished = finished_lessons();
        finished.extend(is_fix.then(|| lesson.to_string()));
        write(FINISHED_KEY, &finished);

        // Merge with the stored endings, because another tab may have added some.
        store.found_endings.update(|known| known.extend(stored_endings(lesson).into_iter().chain([ending])));
        write(&key(lesson), &store.found_endings.read_untracked());
    });
}

fn key(lesson: LessonId) -> String {
    format!("playground.{lesson}")
}

/// Loads the names of the endings that the user has found in a lesson.
pub fn stored_endings(lesson: LessonId) -> BTreeSet<String> {
    read(&key(lesson)).iter().flatten().map(|name| lesson.renamed_ending(name).to_string()).collect()
}

/// The names of the finished lessons. Before this list existed, any ending gave a lesson its tick.
fn finished_lessons() -> BTreeSet<String> {
    read(FINISHED_KEY).unwrap_or_else(|| {
        let played = LessonId::ALL.iter().filter(|lesson| !stored_endings(**lesson).is_empty());
        played.map(LessonId::to_string).collect()
    })
}

fn read(key: &str) -> Option<BTreeSet<String>> {
    let stored = local_storage()?.get_item(key).ok()??;
    Some(stored.split_whitespace().map(str::to_string).collect())
}

/// If storage is unavailable, progress is simply not saved.
fn write(key: &str, names: &BTreeSet<String>) {
    let text = Vec::from_iter(names.iter().map(String::as_str)).join(" ");
    let _ = local_storage().map(|storage| storage.set_item(key, &text));
}

/// Shows how many endings were found for each lesson on the home page, ticks the finished ones, and marks
/// the lesson after the last of them as next.
pub fn show_progress() {
    let Ok(elements) = document().query_selector_all("[data-found]") else { return };
    let elements = (0..elements.length()).filter_map(|nth| elements.get(nth)?.dyn_into::<Element>().ok());
    let elements: Vec<Element> = elements.collect();
    let finished = finished_lessons();
    let is_finished =
        |element: &Element| element.get_attribute("data-found").is_some_and(|it| finished.contains(&it));
    let next = elements.iter().rposition(is_finished).map_or(0, |last| last + 1);
    for (nth, element) in elements.iter().enumerate() {
        let (count, of) = count(element);
        element.set_text_content((count > 0).then(|| format!("{count} / {of}")).as_deref());
        if let Some(list_item) = element.parent_element() {
            list_item.set_class_name(if is_finished(element) {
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
