//! The frame of the share dialog on a page without a stage. `www/share.js` opens it at once, and the app then puts its
//! destinations in place of the stand-in.

use maud::{Html, html};
use model::words::Words;
use scene::graphics::icons;

/// `left` shows what the user gets, and `note` stands above the main button.
pub(super) fn dialog(words: &Words, left: Html, note: Html) -> Html {
    // The main button with which each kind of offer opens.
    let buttons = [
        ("slide story question", "download", "powerpoint"),
        ("page", "copy", "copy-code"),
        ("exercise", "copy", "copy-link"),
    ];
    html! {
        dialog.share aria-labelledby="dialog-title" {
            header {
                h2 #dialog-title {}
                small #dialog-about {}
                button.btn.icon.close type="button" aria-label=(words.text("share.close")) { (icon("close")) }
            }
            div.what { (left) }
            div.destinations {
                (note)
                div.stand-in {
                    div.particulars {
                        p role="status" data-loading=(words.text("lecturers.loading")) data-failed=(words.text("lecturers.not-loaded")) {}
                        button.btn.again type="button" hidden { (words.text("lecturers.again")) }
                    }
                    div.go {
                        @for (kinds, sign, key) in buttons {
                            button.btn.main.large type="button" data-for=(kinds) { (icon(sign)) (words.text(&format!("share.{key}"))) }
                        }
                        a #play-lecture .btn.main.large data-presents data-for="lecture" { (icon("play")) (words.text("share.start")) }
                    }
                }
            }
        }
    }
}

pub(super) fn present(words: &Words) -> Html {
    html! { a.btn.present data-presents { (icon("play")) (words.text("share.present")) } }
}

pub(super) fn icon(name: &str) -> Html {
    html! { svg.sign aria-hidden="true" viewBox="0 0 24 24" width="20" height="20" { path d=(icons::button(name)) {} } }
}
