//! Generates the page that presents a lecture. `www/lecture-shell.js` fills it with the slides of `deck`.

use anyhow::Result;
use maud::{Html, html};
use model::words::toml_loader::Language;

use super::lecturers::outline_words;
use super::share_dialog::icon;
use super::{Site, class_questions, noscript_note, prepared_slides, story_cards, talk};
use crate::routes::PageKind;
use crate::{Files, words};

pub(super) fn body(site: &Site, language: &Language) -> Result<Html> {
    let words = &language.words;
    let text = |key: &str| words.text(&format!("lecture.{key}"));
    let mut cards = story_cards::cards(words);
    cards.push(story_cards::two_buttons(words));
    cards.extend(talk::cards(words));
    cards.extend(prepared_slides::cards(words)?);
    cards.extend(class_questions::cards(site.class_questions, words)?);
    Ok(html! {
        main #slides data-files=(files_of_app(&site.template.app, language.lang).join(" ")) {
            (noscript_note(words))
            section #no-deck hidden {
                h1 #heading { (text("cut")) }
                p { (text("cut-more")) }
                p { a href="../lecturers/" { (text("choose")) } }
            }
        }
        nav.lecture-bar aria-label=(text("link")) hidden {
            progress #lecture-position aria-label=(text("progress")) {}
            a #leave-lecture .named { (icon("close")) span { (text("leave")) } }
            a #edit-lecture .named { (icon("edit")) span { (words.text("lecturers.edit")) } }
            button #lecture-slides .named type="button" aria-expanded="false" { (icon("list")) span { (text("slides")) } }
            div.popup hidden { ol {} p #how-to-edit { (text("how-to-edit")) } }
            p #lecture-hint { span hidden { (text("hint")) } }
            button #full-screen .named type="button" { (icon("full-screen")) span { (words.text("button.full-screen")) } }
            button #step-back .press type="button" aria-label=(words.text("button.back")) { (icon("back")) }
            button #step-forward .press type="button" aria-label=(words.text("button.step")) { (icon("step")) }
        }
        p.lecture-notice role="alert" {}
        dialog.blank aria-label=(text("blank")) {}
        ul hidden { @for card in cards { (card.for_shell()) } }
        (outline_words(words))
        (talk::sheets(words))
        (words::own(language, PageKind::Lecture)?)
    })
}

/// Every file that the app in a slide's frame may ask for. The shell downloads them all in advance.
fn files_of_app(app: &Files, lang: &str) -> Vec<String> {
    let always = ["page.js", "page_bg.wasm", "worker.js", "worker_bg.wasm", "boot.js"].map(String::from);
    let texts = [format!("{lang}.json"), format!("runs-{lang}.json")];
    let is_lazy_part = |name: &&String| {
        (name.starts_with("split_") || name.starts_with("chunk_")) && name.ends_with(".wasm")
    };
    always.into_iter().chain(texts).chain(app.keys().filter(is_lazy_part).cloned()).collect()
}
