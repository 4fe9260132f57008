//! Generates the lecturers' page: its decks, its cards, the lecture's bar, and its dialog's left side. `lecturers.js`
//! makes it work.

use anyhow::Result;
use maud::{Html, html};
use model::wire::VERSION;
use model::words::{Words, plain};
use player::host::url_params::FREE_PLAY;
use scene::export::pptx::Heading;
use scene::text::labels::args;

use super::card::Card;
use super::share_dialog::{self, icon};
use super::text_pages::TextPage;
use super::{class_questions, gallery, heading, lectures, list_items, prepared_slides, story_cards, talk};
use crate::routes::PageKind;

impl TextPage<'_> {
    pub(super) fn lecturers(&self) -> Result<Html> {
        let words = self.words;
        let text = |key: &str| words.text(&format!("lecturers.{key}"));
        let counted = |key: &str, count: usize| words.fill(key, &args([("count", plain(count))]));
        let slides = prepared_slides::cards(words)?;
        let mut stories = story_cards::cards(words);
        stories.extend(talk::cards(words));
        let summary = |name: &str, about: &str| html! { summary { h3 { (text(&format!("errand.{name}"))) } " " span { (about) } } };
        Ok(html! {
            // It comes first, so that a card can open it while the rest of the page is still on its way.
            (share_dialog::dialog(words, previews(words), keeping(words)))
            main #lecturers {
                header { (heading(words, PageKind::Lecturers)) }
                div.decks { (ten_patterns(&stories, words)) (raft_paper(words)) }
                div.lecture-parts {
                    // It is drawn below the cards, but the keyboard reaches it first.
                    (lecture_bar(words))
                    div.build {
                        h2 { (text("build")) }
                        button #open-lecture .link.live type="button" { (text("open-file")) }
                        input #lecture-file type="file" accept=".html,.htm" hidden;
                    }
                    details #stories .shelved {
                        (summary("stories", text("stories-count")))
                        ul.cards { @for story in stories { (story.markup(words)) } }
                    }
                    details #animation .shelved {
                        (summary("animation", &counted("lecturers.animations-count", slides.len())))
                        ul.cards {
                            (story_cards::two_buttons(words).markup(words))
                            (gallery::live_run(words)?)
                            (gallery::free_play(words)?)
                            @for slide in slides { (slide.markup(words)) }
                            (own_slides(words))
                        }
                    }
                    details #questions .shelved {
                        (summary("questions", &counted("lecturers.questions-count", self.class_questions.len())))
                        p.goal { (text("questions")) }
                        (class_questions::question_list(self.class_questions, words, self.lang, self.site)?)
                    }
                }
                details #gallery .shelved {
                    (summary("gallery", text("gallery-count")))
                    p.goal { (words.text("gallery.goal")) }
                    ul.cards { (gallery::examples(words)?) }
                }
                (notes(words))
                (outline_words(words))
                (talk::sheets(words))
            }
        })
    }
}

fn ten_patterns(cards: &[Card], words: &Words) -> Html {
    let text = |key: &str| words.text(&format!("lecturers.patterns.{key}"));
    let ids = lectures::ten_patterns();
    let parts = cards.iter().filter(|card| ids.contains(&card.id));
    let minutes = parts.filter_map(|card| Some(card.in_lecture.as_ref()?.1)).sum::<u16>()
        + lectures::minutes_of_bridges(&ids);
    html! {
        section #ten-patterns {
            h2 { (text("name")) }
            p { (text("about")) }
            small { (words.fill("lecturers.patterns.length", &args([("minutes", plain(minutes))]))) }
            span.thumb aria-hidden="true" { (talk::shop_without_words(words)) }
            div.ways {
                a.btn.main href={ "../lecture/?embed=1&deck=" (ids.join(",")) "&theme=light" } {
                    (icon("play")) (words.text("share.present"))
                }
                button.btn.live type="button" aria-haspopup="dialog" data-lecture=(ids.join(",")) data-destination="powerpoint" { (text("more")) }
            }
        }
    }
}

fn raft_paper(words: &Words) -> Html {
    let text = |key: &str| words.text(&format!("lecturers.{key}"));
    let button = |cards: &str, name: &str| {
        let deck = format!("opening,{},summary,end", cards.replace(' ', ","));
        html! { button.btn type="button" aria-haspopup="dialog" data-lecture=(deck) { (name) } }
    };
    html! {
        section #raft-paper {
            h2 { (text("paper")) }
            p { (text("paper-about")) }
            div.ways.live {
                @for lecture in lectures::READY {
                    (button(lecture.cards, &words.fill("lecturers.minutes", &args([("minutes", plain(lecture.minutes))]))))
                }
                (button(&prepared_slides::topics().join(" "), text("all-slides")))
            }
        }
    }
}

/// The way to "Make a slide", and a template for the cards of the slides that were made there.
fn own_slides(words: &Words) -> Html {
    let text = |key: &str| words.text(&format!("lecturers.{key}"));
    let card = Card {
        about: text("own-kept").to_string(),
        picture: icon("play"),
        in_lecture: Some((String::new(), 0)),
        more: html! { button.link.edit-slide type="button" { (text("edit")) } },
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

/// The words of a lecture's summary and of its slides' titles, for `lecture-outline.js`.
pub(super) fn outline_words(words: &Words) -> Html {
    let text = |key: &str| words.text(&format!("lecturers.outline.{key}"));
    let all = serde_json::json!({
        "summary": text("summary"),
        "footer": text("end"),
        "next": words.text("story.next"),
        "notes": words.text("share.handout"),
        "minute": text("minute"),
        "ending": text("ending"),
        "preview": text("preview"),
        "story": words.text("story.own"),
        "untitled": words.text("slide.untitled"),
        "heading": Heading::new(words),
    });
    html! { template #outline-words data-words=(all) { span.thumb { (icon("play")) } } }
}

fn notes(words: &Words) -> Html {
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
fn previews(words: &Words) -> Html {
    let text = |key: &str| words.text(&format!("lecturers.{key}"));
    html! {
        div.preview data-for="page slide story question" {}
        div.preview-bar.of-card data-for="page slide story question" {
            div.pager {
                button.btn.icon type="button" data-turn="-1" aria-label=(words.text("share.previous")) { (icon("previous")) }
                span aria-live="polite" {}
                button.btn.icon type="button" data-turn="1" aria-label=(words.text("share.next")) { (icon("next")) }
            }
            button.btn.plain.edit-slide type="button" { (text("edit")) }
            button.btn.plain.remove type="button" { (text("remove")) }
            label.tick.adds data-for="slide story question" { input type="checkbox"; span { (words.text("make-slide.add")) } }
            (share_dialog::present(words))
        }
        div.talk-fields data-for="lecture" {
            @for (name, length) in [("talk", 80), ("speaker", 40)] {
                label.labelled {
                    span { (text(name)) }
                    input.field name=(name) type="text" maxlength=(length) autocomplete="off" placeholder=(text("optional"));
                }
            }
        }
        ol.cards.order data-for="lecture" {}
        p #no-address data-for="lecture" { small hidden { (text("no-address")) } }
        div.preview-bar.of-lecture data-for="lecture" {
            button.btn.plain type="button" data-move="-1" { (icon("previous")) (text("earlier")) }
            button.btn.plain type="button" data-move="1" { (text("later")) (icon("next")) }
            button.btn.plain.edit-slide type="button" { (text("edit")) }
            button.btn.plain.take-out type="button" { (text("move-out")) }
            label.tick.bridges { input type="checkbox"; (text("with-bridges")) }
            label.tick.ends { input type="checkbox"; (text("with-ends")) }
        }
    }
}

/// "Keep as my lecture" and its Undo, above the main button of a lecture's dialog.
fn keeping(words: &Words) -> Html {
    let text = |key: &str| words.text(&format!("lecturers.{key}"));
    html! {
        div.keeping data-for="lecture" {
            (last_change(words))
            p.of-draft hidden {
                small { (text("is-draft")) }
                button.btn type="button" { (text("keep")) }
            }
        }
    }
}

fn last_change(words: &Words) -> Html {
    html! {
        p.last-change role="status" hidden {
            span {} q {}
            button.btn type="button" { (words.text("button.undo")) }
        }
    }
}

/// The bar of the lecturer's own lecture and of the draft. It shows once there is either.
fn lecture_bar(words: &Words) -> Html {
    let text = |key: &str| words.text(&format!("lecturers.{key}"));
    html! {
        section.lecture.live data-count=(text("count")) data-minutes=(text("short-minutes")) data-estimate=(text("estimate"))
            data-add=(words.text("make-slide.add")) data-add-to-draft=(text("add-to-draft"))
            data-removed=(text("removed")) data-edited=(text("edited")) data-kept=(text("kept")) data-drafted=(text("drafted")) {
            p #not-stored .warning role="alert" hidden {
                span { (text("not-stored")) }
                button.btn type="button" { (text("save-file")) }
            }
            p #not-added .warning role="alert" hidden { span { (text("not-added")) } }
            p #not-opened .warning role="alert" hidden { span { q {} ": " (text("not-opened")) } }
            p #incomplete .warning role="alert" hidden { span { (text("incomplete")) } }
            (last_change(words))
            button #draft .btn type="button" aria-haspopup="dialog" hidden { b { (text("draft")) } " " span {} }
            button #my-lecture .btn.main type="button" aria-haspopup="dialog" hidden { b { (text("mine")) } " " span {} }
        }
    }
}
