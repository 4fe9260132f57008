//! Generates the lecturers' page: its decks, its cards, and its dialog's left side. `lecturers.js` makes it work.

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
use super::{
    class_questions, gallery, heading, lectures, list_items, my_lectures, prepared_slides, story_cards, talk,
};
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
            (share_dialog::dialog(words, previews(words), my_lectures::saving(words)))
            main #lecturers {
                header { (heading(words, PageKind::Lecturers)) }
                (my_lectures::question(words))
                (my_lectures::list(words))
                div.decks { (ten_patterns(&stories, words)) (raft_paper(words)) }
                div.lecture-parts {
                    // It is drawn below the cards, but the keyboard reaches it first.
                    (my_lectures::bar(words))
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
    let deck = lectures::TEN_PATTERNS;
    let ids = deck.items();
    let parts = cards.iter().filter(|card| ids.contains(&card.id.as_str()));
    let minutes = parts.filter_map(|card| Some(card.in_lecture.as_ref()?.1)).sum::<u16>()
        + lectures::minutes_of_bridges(&ids);
    html! {
        section #ten-patterns .comes-first {
            h2 { (text("name")) }
            p { (text("about")) }
            small { (words.fill("lecturers.patterns.length", &args([("minutes", plain(minutes))]))) }
            span.thumb aria-hidden="true" { (talk::shop_without_words(words)) }
            div.ways {
                a.btn.main href={ "../lecture/?embed=1&deck=" (deck.name) "&theme=light" }
                    data-present=(words.text("share.present")) data-original=(text("original")) {
                    (icon("play")) span { (words.text("share.present")) }
                }
                button.btn.live type="button" aria-haspopup="dialog" data-lecture=(deck.name) data-name=(text("name"))
                    data-destination="powerpoint" { (text("more")) }
            }
        }
    }
}

fn raft_paper(words: &Words) -> Html {
    let text = |key: &str| words.text(&format!("lecturers.{key}"));
    let button = |deck: lectures::Deck, name: &str| {
        let whole_name = format!("{} · {name}", text("paper"));
        html! { button.btn type="button" aria-haspopup="dialog" data-lecture=(deck.name) data-name=(whole_name) { (name) } }
    };
    html! {
        section #raft-paper {
            h2 { (text("paper")) }
            p { (text("paper-about")) }
            div.ways.live {
                @for (minutes, deck) in lectures::BY_MINUTES {
                    (button(deck, &words.fill("lecturers.minutes", &args([("minutes", plain(minutes))]))))
                }
                (button(lectures::RAFT_ALL, text("all-slides")))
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
            template #own-slide data-steps=(text("own-steps")) {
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
        "damaged": text("damaged"),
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
        div data-for="lecture" { p #no-slides { (text("no-slides")) } }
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
