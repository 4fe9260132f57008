//! Generates the parts of the lecturers' page that show the user's own lectures. `lecture-list.js` fills them.

use maud::{Html, html};
use model::words::{Words, plain};
use scene::text::labels::args;

use super::lectures::{BY_MINUTES, TEN_PATTERNS};
use super::share_dialog::icon;

/// "My lectures", and the templates of its rows.
pub(super) fn list(words: &Words) -> Html {
    let text = |key: &str| words.text(&format!("lecturers.{key}"));
    html! {
        section #my-lectures .lecture-rows hidden {
            header {
                h2 { (text("mine")) } small { (text("only-here")) }
                button #new-lecture .link type="button" { (text("new")) }
            }
            ul {}
            details #older-lectures data-count=(text("older")) hidden { summary {} ul {} }
            template #lecture-row {
                li data-not-saved=(text("not-saved")) {
                    div { b {} small {} }
                    div.ways {
                        a.btn data-does="present" { (icon("play")) (words.text("share.present")) }
                        button.btn type="button" data-does="edit" aria-haspopup="dialog" { (text("patterns.more")) }
                        button.btn.plain type="button" data-does="delete" { (text("delete")) }
                    }
                }
            }
            template #deleted-row {
                li.deleted {
                    div { (text("deleted")) " " b {} }
                    div.ways { button.btn type="button" data-does="restore" { (icon("undo")) (words.text("button.undo")) } }
                }
            }
        }
    }
}

/// Asks for the lecture of a slide that comes from "Add to my lecture".
pub(super) fn question(words: &Words) -> Html {
    let text = |key: &str| words.text(&format!("lecturers.{key}"));
    let start_from =
        |deck: &str, name: &str| html! { button.btn type="button" data-lecture=(deck) { (name) } };
    html! {
        p #not-added .warning role="alert" hidden { (text("not-added")) }
        section #which-lecture .lecture-rows aria-labelledby="which-heading" data-asks=(text("which")) hidden {
            span.thumb {}
            div {
                h2 #which-heading {}
                ul {}
                p { span.if-any { (text("or-start-from")) } span.if-none { (text("start-from")) } }
                div.ways {
                    (start_from("", text("empty")))
                    (start_from(TEN_PATTERNS.name, text("patterns.name")))
                    @for (minutes, deck) in BY_MINUTES {
                        (start_from(deck.name, &words.fill("lecturers.minutes", &args([("minutes", plain(minutes))]))))
                    }
                    button.btn.plain.cancel type="button" { (words.text("share.cancel")) }
                }
            }
            template #choice-row {
                li data-not-saved=(text("not-saved")) {
                    div { b {} small {} }
                    button.btn type="button" { (icon("new")) (text("add")) }
                }
            }
        }
    }
}

/// Names the open lecture, which the ticks on the cards change.
pub(super) fn bar(words: &Words) -> Html {
    let text = |key: &str| words.text(&format!("lecturers.{key}"));
    html! {
        section.lecture.live data-count=(text("count")) data-minutes=(text("short-minutes")) data-estimate=(text("estimate"))
            data-unnamed=(text("new")) {
            p #not-stored .warning role="alert" hidden {
                span { (text("not-stored")) }
                button.btn type="button" { (text("save-file")) }
            }
            p #not-opened .warning role="alert" hidden { span { q {} ": " (text("not-opened")) } }
            @for id in ["altered", "incomplete"] { p id=(id) .warning role="alert" hidden { span { (text(id)) } } }
            div.history hidden { (undo_and_redo(words)) }
            button #my-lecture .btn.main type="button" aria-haspopup="dialog" hidden { b {} " " span {} }
        }
    }
}

/// Says whether the lecture is saved, above the main button of its dialog.
pub(super) fn saving(words: &Words) -> Html {
    let text = |key: &str| words.text(&format!("lecturers.{key}"));
    html! {
        div.saving data-for="lecture" {
            p role="status" data-saved=(text("saved")) data-unsaved=(text("unsaved")) data-refused=(text("not-stored")) {}
            div.history {
                (undo_and_redo(words))
                button.btn.plain type="button" data-does="copy" { (text("copy")) }
            }
        }
    }
}

fn undo_and_redo(words: &Words) -> Html {
    let redo = words.text("button.redo");
    html! {
        button.btn type="button" data-does="undo" { (icon("undo")) (words.text("button.undo")) }
        button.btn.icon type="button" data-does="redo" aria-label=(redo) title=(redo) { (icon("redo")) }
    }
}
