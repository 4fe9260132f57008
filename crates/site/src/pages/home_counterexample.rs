//! Generates the content of the shareable pages for the wrong choices of the home page's rule, such as
//! `/one-of-five/`. The hunt runs at build time, and each page plays the counterexample beside the
//! correct run. Each page also gets a PNG image for link previews.

use anyhow::{Context, Result, bail};
use model::frame::Frame;
use model::ids::ClientId;
use model::shop::Item;
use model::time::Span;
use model::wire::{Counterexample, FromWorker, ToWorker};
use model::words::Words;
use resvg::{tiny_skia, usvg};
use scene::export::svg;
use scene::graphics::geometry::Point;
use scene::graphics::inline_styles::{inline, light};
use scene::graphics::items::draw_item;
use scene::graphics::shape::{Shape, group, rounded_square, translate};
use scene::playback::counterexample::is_violation_shown;
use scene::rulebook::home_rule::{self, WRONG_CHOICES, WrongChoice};
use scene::stage::customer::{Mood, face};
use scene::stage::layout::{Form, Layout};
use scene::stage::{draw, paint};
use scene::text::commands;
use simulation::driver::Driver;
use simulation::hunt::Hunt;

use super::noscript_note;
use crate::html::Html;
use crate::preview::PICTURE_SIZE;

/// A wrong choice for the home page's rule, and the counterexample that the hunt finds for it.
pub struct HomeCounterexample {
    pub word: &'static WrongChoice,
    pub counterexample: Counterexample,
}

impl HomeCounterexample {
    pub fn find_all() -> Result<Vec<HomeCounterexample>> {
        let found = WRONG_CHOICES.iter().map(|word| {
            let mut hunt = Hunt::of(&word.start());
            let mut searches =
                std::iter::repeat_with(|| hunt.advance()).take_while(|status| status.runs < 20_000);
            let counterexample =
                searches.find(|status| status.is_over()).and_then(|status| status.counterexample);
            counterexample
                .map(|counterexample| HomeCounterexample { word, counterexample })
                .with_context(|| format!("{} does no harm", word.id))
        });
        found.collect()
    }

    /// Loads the counterexample together with a comparison run under the correct rules.
    fn open(&self) -> Driver {
        let mut driver = Driver::new();
        driver.receive(ToWorker::Load(self.counterexample.start.clone()));
        driver.receive(ToWorker::CompareRight);
        driver
    }

    /// The heading and the counterexample's steps, as the app renders them.
    pub fn heading_and_steps(&self, words: &Words) -> Html {
        let heading = Html::text(words.text(&format!("{}.friend", self.word.id)));
        let steps = commands::told(self.counterexample.steps(), words).into_iter();
        let steps = steps.map(|(_, step)| Html::element("li", &[], Html::text(&step)));
        let content = [
            Html::element("h1", &[("id", "heading")], heading),
            Html::element("ol", &[], Html::concat(steps)),
            noscript_note(words),
        ];
        Html::element("div", &[("class", "outcome")], Html::concat(content))
    }

    /// Still pictures of both runs at their start, as the app renders them.
    pub fn still(&self, words: &Words) -> Result<Html> {
        let [right, wrong] = both_frames(&mut self.open(), ToWorker::State)?;
        let run_picture = |class: &str, frame: &Frame, name: &str, word: Option<&WrongChoice>| {
            let name = Html::element("span", &[("class", name)], Html::text(&home_rule::text(word, words)));
            let picture = svg::svg(&draw(frame, &Layout::of(frame, Form::SideBySide)), words);
            let content = Html::concat([
                Html::element("p", &[("class", "world")], name),
                Html::element("div", &[("class", "picture")], Html::raw(picture)),
            ]);
            Html::element("div", &[("class", class)], content)
        };
        let both = [
            run_picture("right", &right, "gold", None),
            run_picture("mine", &wrong, "gold wrong", Some(self.word)),
        ];
        let both = Html::element("div", &[("class", "pictures two")], Html::concat(both));
        Ok(Html::element("div", &[("class", "stage")], both))
    }

    /// The PNG for link previews, with the outcome of both runs side by side. It needs no translation,
    /// so all languages share it.
    pub fn picture(&self) -> Result<Vec<u8>> {
        let mut driver = self.open();
        let mut at = self.counterexample.at;
        let both_frames = loop {
            let [right, wrong] = both_frames(&mut driver, ToWorker::Seek { at })?;
            if is_violation_shown(&self.counterexample, at, Some(&right)) {
                break [right, wrong];
            }
            at += Span::from_ms(100);
        };
        let (width, height) = PICTURE_SIZE;
        let halves = both_frames.iter().zip(["--soft", "--harm-soft"]).enumerate().map(
            |(nth, (frame, background))| {
                let shapes = half(frame, background);
                group("two", shapes).with("transform", translate(Point::new(606.0 * nth as f64, 0.0)))
            },
        );
        let preview_png = Shape::new("svg")
            .with("xmlns", "http://www.w3.org/2000/svg")
            .with("viewBox", format!("0 0 {width} {height}"))
            .with("width", width)
            .with("height", height)
            .with_children(halves.collect());
        png(&svg::text(&inline(&preview_png)))
    }
}

/// Sends a request, and returns the frames under the correct rules and under the wrong ones, in that
/// order.
fn both_frames(driver: &mut Driver, request: ToWorker) -> Result<[Frame; 2]> {
    let FromWorker::Done(mut done) = driver.receive(request) else {
        bail!("the simulation did not answer with a frame");
    };
    let right = done.frame.comparison.take().context("there is only one world")?;
    Ok([*right, done.frame])
}

/// Draws one half of the preview image: the servers above, and Cheolsu with his sword or an empty slot
/// below.
fn half(frame: &Frame, background: &str) -> Vec<Shape> {
    let scene = draw(frame, &Layout::of(frame, Form::Narrow));
    let words = Words::default();
    let servers = scene.servers.iter().map(|server| {
        group(&paint::server_class(server), paint::server(&server.clone().without_text(), &words))
            .with("transform", translate(server.at))
    });
    let ring = paint::floors(&scene, &words).into_iter().chain(servers).collect();
    let customer = &scene.clients[0];
    let mood = if customer.mood == Mood::Calm { Mood::Waiting } else { customer.mood };
    let owns = customer.account.items.get(&Item::LegendarySword).is_some_and(|count| *count > 0);
    let item = match owns {
        true => group("large", vec![draw_item(Item::LegendarySword, Point::default(), 150.0)]),
        false => rounded_square("empty", Point::default(), 62.0, 34.0),
    };
    vec![
        Shape::new("rect").with("fill", light(background)).with("width", 594).with("height", 630),
        group("ring", ring).with("transform", "translate(92 6) scale(1.02)"),
        group("man", vec![face(ClientId::of_customer(1), mood, 2.3)]).with("transform", "translate(64 374)"),
        group("thing", vec![item]).with("transform", "translate(430 496)"),
    ]
}

fn png(svg: &str) -> Result<Vec<u8>> {
    let tree = usvg::Tree::from_str(svg, &usvg::Options::default(), &usvg::Resolvers::default())?;
    let (width, height) = PICTURE_SIZE;
    let mut pixels = tiny_skia::Pixmap::new(width, height).context("a picture has a size")?;
    pixels.fill(tiny_skia::Color::WHITE);
    resvg::render(&tree, tiny_skia::Transform::identity(), &mut pixels.as_mut());
    Ok(pixels.encode_png()?)
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::promise::PromiseId;

    #[test]
    fn each_choice_breaks_the_expected_promise() {
        let found = HomeCounterexample::find_all().unwrap();
        let found: Vec<_> =
            found.iter().map(|example| (example.word.id, example.counterexample.promise)).collect();
        assert_eq!(found, [("one-of-five", PromiseId::DoneIsKept), ("all-five", PromiseId::ServesAgain)]);
    }
}
