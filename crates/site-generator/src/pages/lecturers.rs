//! Generates the lecturers' page: its cards, the bar of lectures, and the left side of its share dialog. `lecturers.js`,
//! `lecture.js`, `lecture-outline.js` and `lecture-export.js` make it work.

use anyhow::Result;
use maud::{Markup, html};
use model::wire::VERSION;
use model::words::{Words, plain};
use player::host::url_params::FREE_PLAY;
use scene::export::pptx::Heading;
use scene::text::labels::args;

use super::card::Card;
use super::share_dialog::{self, icon};
use super::text_pages::TextPage;
use super::{class_questions, gallery, heading, lectures, list_items, prepared_slides};
use crate::routes::PageKind;

impl TextPage<'_> {
    pub(super) fn lecturers(&self) -> Result<Markup> {
        let words = self.words;
        let text = |key: &str| words.text(&format!("lecturers.{key}"));
        let counted = |key: &str, count: usize| words.fill(key, &args([("count", plain(count))]));
        let slides = prepared_slides::cards(words)?;
        Ok(html! {
            // It comes first, so that a card can open it while the rest of the page is still on its way.
            (share_dialog::dialog(words, previews(words)))
            main #lecturers {
                header {
                    div { (heading(words, PageKind::Lecturers)) }
                    nav aria-label=(text("errands")) {
                        a href="#animation" { (counted("lecturers.animations-count", slides.len())) }
                        a href="#questions" { (counted("lecturers.questions-count", self.class_questions.len())) }
                        a href="../homework/" { (words.text("homework.link")) }
                    }
                }
                div.lecture-parts {
                    // It is drawn below the cards, but the keyboard reaches it first.
                    (lecture_bar(words))
                    section #animation {
                        h2.unseen { (text("errand.animation")) }
                        ul.cards {
                            (gallery::two_buttons(words)?.markup(words))
                            (gallery::free_play(words)?)
                            @for slide in slides { (slide.markup(words)) }
                            (own_slides(words))
                        }
                    }
                    section #questions {
                        h2 { (text("errand.questions")) }
                        p.goal { (text("questions")) }
                        (class_questions::question_list(self.class_questions, words, self.lang, self.site)?)
                    }
                }
                section #gallery {
                    h2 { (text("errand.gallery")) }
                    p.goal { (words.text("gallery.goal")) }
                    ul.cards { (gallery::examples(words)?) }
                }
                (notes(words))
                (outline_words(words))
            }
        })
    }
}

/// The way to "Make a slide", and a template for the cards of the slides that were made there.
fn own_slides(words: &Words) -> Markup {
    let text = |key: &str| words.text(&format!("lecturers.{key}"));
    let card = Card {
        about: text("own-kept").to_string(),
        picture: icon("play"),
        in_lecture: Some((String::new(), 0)),
        ..Card::default()
    };
    html! {
        li #own-slides {
            a href={ "../sandbox/" (FREE_PLAY) } { span.thumb { (icon("new")) } b { (text("own")) } " " small { (text("own-how")) } }
            template #own-slide data-untitled=(words.text("slide.untitled")) data-steps=(text("own-steps")) {
                (card.markup(words))
            }
        }
    }
}

/// The words of a lecture's opening and summary, for `lecture-outline.js`.
pub(super) fn outline_words(words: &Words) -> Markup {
    let text = |key: &str| words.text(&format!("lecturers.outline.{key}"));
    let all = serde_json::json!({
        "opening": { "title": text("opening"), "lead": [text("lead"), text("lead-more")], "footer": text("keys") },
        "summary": { "title": text("summary"), "lead": [], "footer": text("end") },
        "untitled": words.text("slide.untitled"),
        "heading": Heading::new(words),
    });
    html! { template #outline-words data-words=(all) { span.thumb { (icon("play")) } } }
}

fn notes(words: &Words) -> Markup {
    let text = |key: &str| words.text(&format!("lecturers.{key}"));
    html! {
        div.small-print {
            section #homework {
                h2 { (text("errand.homework")) }
                p { (text("errand.homework-about")) " " a href="../homework/" { (text("open-homework")) } }
            }
            section { h2 { (text("privacy")) } p { (text("privacy-text")) } }
            section #accessibility {
                h2 { (text("accessibility")) }
                p { (text("accessibility-text")) }
                details.fold { summary { (text("tested")) } p { (text("accessibility-limits")) } }
            }
        }
        details.fold { summary { (text("slides")) } ul { (list_items(words, "lecturers.tip")) } }
        details.fold {
            summary { (text("cite")) }
            p { (words.fill("lecturers.cite-text", &args([("version", plain(VERSION))]))) }
        }
    }
}

/// The left side of the dialog. `data-for` lists the kinds of offer that show an element.
fn previews(words: &Words) -> Markup {
    let text = |key: &str| words.text(&format!("lecturers.{key}"));
    html! {
        div.preview data-for="page slide question" {}
        div.preview-bar data-for="page slide question" {
            div.pager {
                button.btn.icon type="button" data-turn="-1" aria-label=(words.text("share.previous")) { (icon("previous")) }
                span aria-live="polite" {}
                button.btn.icon type="button" data-turn="1" aria-label=(words.text("share.next")) { (icon("next")) }
            }
            button.btn.plain.remove type="button" { (text("remove")) }
            label.tick.adds data-for="slide question" { input type="checkbox"; (words.text("make-slide.add")) }
            (share_dialog::present(words))
        }
        ol.cards.order data-for="lecture" {}
        div.preview-bar data-for="lecture" {
            button.btn.plain type="button" data-move="-1" { (icon("previous")) (text("earlier")) }
            button.btn.plain type="button" data-move="1" { (text("later")) (icon("next")) }
            button.btn.plain.take-out type="button" { (text("move-out")) }
            label.tick.ends { input type="checkbox"; (text("with-ends")) }
        }
    }
}

/// The buttons that open a ready lecture, or the lecturer's own. A phone shows the texts in `data-short`.
fn lecture_bar(words: &Words) -> Markup {
    let text = |key: &str| words.text(&format!("lecturers.{key}"));
    let button = |lecture: &str, name: &str, short_name: &str| {
        html! {
            button.btn type="button" aria-haspopup="dialog" aria-label=(name) data-lecture=(lecture) data-short=(short_name) { span { (name) } }
        }
    };
    html! {
        section.lecture.live data-replace=(text("replace")) data-count=(text("count")) data-minutes=(text("short-minutes")) data-estimate=(text("estimate")) {
            p #not-stored role="alert" hidden {
                span { (text("not-stored")) }
                button.btn type="button" { (text("save-file")) }
            }
            p #removed role="status" hidden {
                span { (text("removed")) " " q {} }
                button.btn type="button" { (words.text("button.undo")) }
            }
            b data-short=(text("short-lecture")) { span { (text("lecture")) } }
            @for lecture in lectures::READY {
                @let args = args([("minutes", plain(lecture.minutes))]);
                (button(lecture.cards, &words.fill("lecturers.minutes", &args), &words.fill("lecturers.short-minutes", &args)))
            }
            (button(&prepared_slides::topics().join(" "), text("all-slides"), text("all")))
            small { (text("build")) }
            button #my-lecture .btn.main type="button" aria-haspopup="dialog" hidden { b { (text("mine")) } " " span {} }
        }
    }
}
