//! Generates the frame of the page "Could these logs occur?". `www/exercises.js` fills in the solver's
//! answers.

use maud::{Html, html};
use model::words::Words;
use solver::practice::Question;

use super::noscript_note;
use super::share_dialog::{self, icon};

/// The text key and the logs of each example. The page opens with the first.
const EXAMPLES: [(&str, &str); 7] = [
    ("longer", "1 1 3 3 / 1 1 2 2 2 / 1 1 3 / 1 1 3 / 1 1"),
    ("no-votes", "1 1 1 1 / 1 1 2 2 / 1 1 3 / 1 1 4 / 1 1"),
    ("silent", "1 1 / 1 1 / 1 2"),
    ("later", "1 1 2 5 / 1 1 4 / 1 1 4 / 1 3 / 1"),
    (
        "figure-7",
        "L: 1 1 1 4 4 5 5 6 6 6 leader 8 / a: 1 1 1 4 4 5 5 6 6 / b: 1 1 1 4 / c: 1 1 1 4 4 5 5 6 6 6 6 \
         / d: 1 1 1 4 4 5 5 6 6 6 7 7 / e: 1 1 1 4 4 4 4 / f: 1 1 1 2 2 2 3 3 3 3 3",
    ),
    ("figure-8c", "S1: 1 2 4 leader 4 / S2: 1 2 / S3: 1 2 / S4: 1 / S5: 1 3"),
    ("figure-8e", "S1: 1 2 4 leader 4 / S2: 1 2 4 / S3: 1 2 4 / S4: 1 / S5: 1 3"),
];

pub(super) fn main(words: &Words) -> Html {
    let text = |key: &str| words.text(&format!("exercises.{key}"));
    html! {
        main #exercises {
            div.sheet {
                div.segments.live {
                    @for id in ["check-logs", "practice"] { button id=(id) type="button" { (text(id)) } }
                }
                h1 #heading { (text("heading")) }
                div #topics .picks.live role="group" aria-label=(text("questions")) {
                    @for name in [Question::Occur, Question::Winners, Question::Safe].map(Question::name) {
                        button type="button" value=(name) { small { (text(&format!("question.{name}"))) } " " b {} }
                    }
                }
                div.work {
                    div #figure tabindex="0" role="group" aria-label=(text("picture")) {
                        div #drawing {}
                        ul #spoken .unseen {}
                        div #choices role="group" aria-labelledby="task" aria-describedby="heading" {}
                    }
                    p #mistake role="alert" {}
                    (input(words))
                }
                div #reasons tabindex="0" role="group" aria-labelledby="heading" {
                    (noscript_note(words))
                    p #task {}
                    p #announced .unseen aria-live="polite" {}
                    div #answer role="status" { p #verdict {} div #warnings {} div #notes {} }
                    ol #rounds {}
                    div #run-notes {}
                }
                (actions(words))
            }
            div.help {
                h2 { (text("notation")) }
                ul #notation { @for key in ["help.logs", "help.names", "help.leader"] { li { (text(key)) } } }
                h2 { (text("meaning")) }
                ul {
                    @for key in ["help.model", "help.safe", "help.unseen", "help.not-found"] {
                        li { (text(key)) }
                    }
                }
            }
        }
        (share_dialog::dialog(words, html! {
            div.preview.light {}
            div.preview-bar { a #slide .btn { (text("slide")) } (share_dialog::present(words)) }
        }, html! {}))
    }
}

fn input(words: &Words) -> Html {
    let text = |key: &str| words.text(&format!("exercises.{key}"));
    html! {
        div.input.checking {
            div.above-field {
                label for="logs" { (text("input")) }
                button #clear-logs type="button" data-clear=(text("clear-logs")) data-undo=(text("undo-clear")) hidden {}
            }
            textarea #logs .field rows="1" spellcheck="false" autocapitalize="off" aria-describedby="mistake notation" { (EXAMPLES[0].1) }
            div.btn.live {
                span aria-hidden="true" { (text("examples")) } (icon("chevron"))
                select #examples aria-label=(text("examples")) {
                    option value="" hidden { (text("examples")) }
                    @for (key, logs) in EXAMPLES { option value=(logs) { (text(&format!("example.{key}"))) } }
                    optgroup #own-logs label=(text("own-logs")) hidden {}
                }
            }
            p #not-stored role="alert" hidden { (text("not-stored")) }
        }
    }
}

fn actions(words: &Words) -> Html {
    let text = |key: &str| words.text(&format!("exercises.{key}"));
    html! {
        div.actions.live {
            button #check-answer .btn.main.large.practising type="button" { (text("check-answer")) }
            button #new-logs .btn.plain.practising type="button" { (icon("retry")) (text("new-logs")) }
            a #play .btn.main.large.checking data-title=(text("play-title")) { (icon("play")) (text("play")) }
            a id="continue" .btn.plain.checking { (text("continue")) }
            button #hide-answer .btn.plain.checking type="button" { (text("hide-answer")) }
            button #hand-out .btn.plain type="button" aria-haspopup="dialog" { (icon("share")) (text("share")) }
        }
    }
}

#[cfg(test)]
mod tests {
    use solver::{Picture, Verdict};

    #[test]
    fn only_one_example_is_impossible() {
        for (key, logs) in super::EXAMPLES {
            let verdict = Picture::read(logs).unwrap().verdict();
            assert_eq!(matches!(verdict, Verdict::Possible(_)), key != "no-votes", "{key}");
        }
    }
}
