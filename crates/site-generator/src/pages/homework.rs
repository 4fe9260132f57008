//! Generates the homework page: a checkbox for each function to assign, and
//! the place to grade the submissions. In the browser, `homework.js` copies the link to the assignment.

use anyhow::Result;
use maud::{Html, html};
use model::decisions::Decision;
use model::words::Words;
use scene::text::concepts::Concept;

use super::grading;

/// The functions that are checked by default, which make a good first assignment.
const DEFAULT_FUNCTIONS: [Decision; 5] = [
    Decision::IsMajority,
    Decision::Confirmed,
    Decision::AlreadyDone,
    Decision::OnMessage,
    Decision::GrantsVote,
];

pub(super) fn section(words: &Words) -> Result<Html> {
    Ok(html! {
        div.homework {
            div.assign {
                p { (words.text("homework.how")) }
                div.functions.live {
                    @for decision in Decision::ALL {
                        @let name = decision.signature().name;
                        label title=(words.text(&format!("write.about.{name}"))) {
                            // Ticks that the browser restores would look like a choice, but send no event.
                            input type="checkbox" autocomplete="off" value=(name)
                                checked[DEFAULT_FUNCTIONS.contains(&decision)];
                            b { (Concept::of_decision(decision).name(words)) } " "
                            code translate="no" { (name) }
                        }
                    }
                }
                button #copy-homework .big.live type="button" data-copied=(words.text("share.copied")) {
                    (words.text("homework.copy"))
                }
                p.local-link hidden { (words.text("share.local-link")) " " (words.text("share.local-homework")) }
            }
            (grading::drop_zone(words)?)
            (grading::results(words))
        }
    })
}
