//! Tells the rest of the app which page it is on and how it is configured. Settings come from the URL
//! and are parsed by [`player::host::url_params`]. The page type and display state are attributes of
//! `<html>`, shared with the start script and the style sheets.

use std::cell::Cell;

use leptos::prelude::{document, window};
use web_sys::UrlSearchParams;

use model::lesson::LessonId;
use player::host::url_params::{Page, PageContext, read};

pub use player::host::url_params::Settings;

/// Parses the settings in the page's URL, and reports invalid values in the console.
pub fn from_browser() -> Settings {
    let search = window().location().search().unwrap_or_default();
    let (mut settings, warnings) = read(&pairs(&search), &page_context());
    warnings.iter().for_each(|warning| web_sys::console::info_1(&warning.into()));
    // Include the URL in the session key, so that editing the URL opens the new run rather than the
    // saved one.
    let address = window().location().href().unwrap_or_default();
    settings.id = settings.id.map(|id| format!("{id} {address}"));
    settings
}

pub fn is_framed() -> bool {
    matches!(window().parent(), Ok(Some(parent)) if parent != window())
}

/// The features that differ from page to page.
#[derive(Clone, Copy)]
pub struct Capabilities {
    /// Only the stage is shown, for example in a slide.
    pub is_embedded: bool,
    /// The page's main heading shows the live headline.
    pub has_live_heading: bool,
    /// The home page, embedded or not. It tells its run in episodes.
    pub is_home: bool,
    /// The page is for a first visit: it has a rule to change, and crashes a server that is tapped.
    pub is_guided: bool,
    /// Servers can be added and removed, and links and clocks can be changed.
    pub has_all_actions: bool,
    /// The sandbox's own page, with an episode in every view and the "Set-up" panel.
    pub has_what_if: bool,
    /// The rules take the place of the stage until a run is shown.
    pub has_rulebook: bool,
    pub has_editor: bool,
}

thread_local!(static CAPABILITIES: Cell<Capabilities> = Cell::new(Capabilities::read()));

impl Capabilities {
    fn read() -> Capabilities {
        let is_embedded =
            document().document_element().is_some_and(|html| html.class_list().contains("embed"));
        let page = attribute("data-page").unwrap_or_default();
        Capabilities {
            is_embedded,
            has_live_heading: ["home", "lesson", "sandbox"].contains(&page.as_str()) && !is_embedded,
            is_home: page == "home",
            is_guided: page == "home" && !is_embedded,
            has_all_actions: page == "sandbox",
            has_what_if: page == "sandbox" && !is_embedded,
            has_rulebook: page == "rulebook",
            has_editor: page == "write",
        }
    }
}

pub fn capabilities() -> Capabilities {
    CAPABILITIES.get()
}

/// The relative path to the current language's folder, from the home page or from one of its wrong-word
/// variants.
pub fn language_root() -> String {
    let folder = attribute("data-choose").map(|lang| format!("{lang}/"));
    folder.unwrap_or_else(|| if attribute("data-word").is_some() { "../" } else { "" }.to_string())
}

/// Updates `data-page` when a run of another kind is loaded, because the style sheets lay out lessons
/// differently.
pub fn set_page_kind(lesson: Option<LessonId>) {
    let page = match (attribute("data-page").as_deref(), lesson) {
        (Some("home"), Some(_)) => "lesson",
        (Some("sandbox"), Some(_)) => "lesson",
        (Some("lesson"), None) => "home",
        _ => return,
    };
    set_attribute("data-page", Some(page));
    CAPABILITIES.set(Capabilities::read());
}

/// On the rulebook page, switches between the stage and the rules.
pub fn show_run(shown: bool) {
    set_attribute("data-view", shown.then_some("run"));
    window().scroll_to_with_x_and_y(0.0, 0.0);
}

/// Evaluates a media query.
pub fn matches_media(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|query| query.matches())
}

/// Sets an attribute of `<html>`, or removes it.
pub fn set_attribute(name: &str, value: Option<&str>) {
    let Some(html) = document().document_element() else { return };
    let done = match value {
        Some(value) => html.set_attribute(name, value),
        None => html.remove_attribute(name),
    };
    done.expect("the name of the attribute is a good one");
}

/// An attribute of `<html>`, set by the static page or the start script.
pub fn attribute(name: &str) -> Option<String> {
    document().document_element()?.get_attribute(name)
}

fn page_context() -> PageContext {
    PageContext {
        lang: attribute("lang").unwrap_or_else(|| "en".to_string()),
        page: page(),
        framed: is_framed(),
        shared: super::shared_run().is_some(),
        prefers_reduced_motion: matches_media("(prefers-reduced-motion: reduce)"),
    }
}

fn page() -> Page {
    let lesson = attribute("data-lesson").and_then(|name| name.parse().ok());
    match (lesson, attribute("data-page").as_deref()) {
        (Some(lesson), _) => Page::Lesson(lesson),
        (None, Some("sandbox")) => Page::Sandbox,
        (None, Some("rulebook")) => Page::Rulebook,
        (None, Some("write")) => Page::Write,
        (None, _) => Page::Home,
    }
}

fn pairs(search: &str) -> Vec<(String, String)> {
    let Ok(parameters) = UrlSearchParams::new_with_str(search) else { return Vec::new() };
    parameters.entries().into_iter().flatten().filter_map(pair).collect()
}

fn pair(entry: wasm_bindgen::JsValue) -> Option<(String, String)> {
    let entry: js_sys::Array = entry.into();
    Some((entry.get(0).as_string()?, entry.get(1).as_string()?))
}
