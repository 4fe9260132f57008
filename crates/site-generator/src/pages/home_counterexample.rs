//! Generates the content of the shareable pages for the wrong choices of the home page's rule, such as
//! `/one-of-five/`. The hunt runs at build time, and each page plays the counterexample beside the
//! correct run.

use anyhow::{Context, Result};
use driver::Driver;
use driver::counterexample;
use maud::{Html, html};
use model::frame::Frame;
use model::wire::{Counterexample, ToWorker};
use model::words::Words;
use scene::cluster::layout::{Form, Layout};
use scene::export::svg;
use scene::playback::counterexample::with_customer;
use scene::rulebook::home_rule::{self, WRONG_CHOICES, WrongChoice};
use scene::story_view::draw;
use scene::text::{commands, comparison};

use super::noscript_note;

/// A wrong choice for the home page's rule, and the counterexample that the hunt finds for it.
pub(crate) struct HomeCounterexample {
    pub word: &'static WrongChoice,
    pub counterexample: Counterexample,
}

impl HomeCounterexample {
    pub(crate) fn find_all() -> Result<Vec<HomeCounterexample>> {
        let found = WRONG_CHOICES.iter().map(|word| {
            let mut hunt = counterexample::hunt(&word.start());
            let mut searches =
                std::iter::repeat_with(|| hunt.advance()).take_while(|status| status.runs < 20_000);
            let counterexample =
                searches.find(|status| status.is_over()).and_then(|status| status.counterexample);
            // The rule on the home page speaks of five servers.
            counterexample
                .filter(|counterexample| counterexample.changed_options.is_empty())
                .map(with_customer)
                .map(|counterexample| HomeCounterexample { word, counterexample })
                .with_context(|| {
                    format!("the seed of {} gives no counterexample with the default options", word.id)
                })
        });
        found.collect()
    }

    /// Loads the counterexample together with a comparison run under the correct rules.
    pub(super) fn open(&self) -> Driver {
        let mut driver = Driver::new();
        driver.receive(ToWorker::Load(self.counterexample.start.clone()));
        driver.receive(ToWorker::CompareRight);
        driver
    }

    /// The heading, and the counterexample's actions for a visitor who cannot play it.
    pub(crate) fn heading_and_steps(&self, words: &Words) -> Html {
        let steps = commands::told(self.counterexample.steps(), words);
        html! {
            div.outcome {
                h1 #heading { (words.text(&format!("{}.friend", self.word.id))) }
                noscript { ol { @for (_, step) in steps { li { (step) } } } }
                (noscript_note(words))
            }
        }
    }

    /// Still pictures of both runs at their start, as the app renders them.
    pub(crate) fn still(&self, words: &Words) -> Result<Html> {
        let [right, wrong] = both_frames(&mut self.open(), ToWorker::State)?;
        let [before, after] = home_rule::around_word(words);
        let side = |frame: &Frame, word: Option<&WrongChoice>| {
            let picture = |form| {
                let layout = Layout::seating(frame, &comparison::customer(&wrong), form);
                Html::from_already_escaped(svg::svg(frame, &draw(frame, &layout), words))
            };
            html! {
                h2 {
                    b { (words.text(if word.is_some() { "comparison.changed.rule" } else { "comparison.correct.rule" })) }
                    span { (before) }
                    span.gold.wrong[word.is_some()] { (home_rule::text(word, words)) }
                    span { (after) }
                }
                div.run-view { (picture(Form::Side)) (picture(Form::SmallSide)) }
                svg.count {}
            }
        };
        Ok(html! {
            div.stage {
                div.pictures.worlds {
                    div.world.right { (side(&right, None)) }
                    div.world.mine { (side(&wrong, Some(self.word))) }
                }
            }
        })
    }
}

/// Sends a request, and returns the frames under the correct rules and under the wrong ones, in that
/// order.
pub(super) fn both_frames(driver: &mut Driver, request: ToWorker) -> Result<[Frame; 2]> {
    let mut done = driver.receive(request).into_done();
    let right = done.frame.comparison.take().context("there is only one run")?;
    Ok([*right, done.frame])
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::promise::PromiseId;

    #[test]
    fn each_choice_breaks_the_expected_promise() {
        let found = HomeCounterexample::find_all().unwrap();
        let found: Vec<_> =
            found.iter().map(|example| (example.word.id, example.counterexample.clause.promise())).collect();
        assert_eq!(found, [("one-of-five", PromiseId::DoneIsKept), ("all-five", PromiseId::ServesAgain)]);
    }
}
