//! "Things to try" below the sandbox. It prints as a lab sheet, with the answers on a page of their own.

use maud::{Html, html};
use model::words::Words;
use player::host::url_params::FREE_PLAY;
use scene::sandbox::experiments::Experiment;

pub(super) fn section(words: &Words) -> Html {
    let experiments = Experiment::all(words);
    let answers = html! {
        ol { @for experiment in &experiments { li { b { (experiment.answer) } " " (experiment.reason) } } }
    };
    html! {
        section.lab-sheet id="things-to-try" {
            h2 { (words.text("experiment.name")) }
            p { (words.text("sandbox.sheet.before")) }
            ol.experiments {
                @for experiment in &experiments {
                    li {
                        a href={ (FREE_PLAY) "&try=" (experiment.number) } { (experiment.question) }
                        ol { @for step in &experiment.steps { li { (step) } } }
                    }
                }
            }
            details { summary { (words.text("sandbox.sheet.answers")) } (answers) }
            // Not every browser can print the contents of a closed `<details>`.
            div.printed-answers { h2 { (words.text("sandbox.sheet.answers")) } (answers) }
        }
    }
}
