//! Generates the content of the shareable pages for the wrong choices of the home page's rule, such as
//! `/one-of-five/`. The hunt runs at build time, and each page plays the counterexample beside the
//! correct run. Each page also gets a PNG image for link previews.

use anyhow::{Context, Result, bail};
use model::frame::Frame;
use model::ids::ClientId;
use model::shop::Item;
use model::time::Span;
use model::wire::{Disaster, FromWorker, ToWorker};
use model::words::Words;
use resvg::{tiny_skia, usvg};
use scene::customer::{Mood, face};
use scene::disaster::has_shown;
use scene::goods::goods;
use scene::happens;
use scene::looks::{light, plain};
use scene::shape::{Shape, group, tile, translate};
use scene::wrong_word::{self, WRONG_WORDS, WrongWord};
use scene::{Form, Layout, Point, draw, paint, svg};
use simulation::driver::Driver;
use simulation::hunt::Hunt;

use super::html::Html;
use super::pages::without_script;
use super::preview::PICTURE_SIZE;

/// A wrong choice for the home page's rule, and the counterexample that the hunt finds for it.
pub struct Harm {
    pub word: &'static WrongWord,
    pub disaster: Disaster,
}

impl Harm {
    pub fn of_all_words() -> Result<Vec<Harm>> {
        let found = WRONG_WORDS.iter().map(|word| {
            let mut hunt = Hunt::of(&word.start());
            let mut searches =
                std::iter::repeat_with(|| hunt.go_on()).take_while(|hunted| hunted.runs < 20_000);
            let disaster = searches.find(|hunted| hunted.is_over()).and_then(|hunted| hunted.disaster);
            disaster
                .map(|disaster| Harm { word, disaster })
                .with_context(|| format!("{} does no harm", word.id))
        });
        found.collect()
    }

    /// Loads the counterexample together with a comparison run under the correct rules.
    fn open(&self) -> Driver {
        let mut driver = Driver::new();
        driver.receive(ToWorker::Load(self.disaster.start.clone()));
        driver.receive(ToWorker::CompareRight);
        driver
    }

    /// The heading and the counterexample's steps, as the app renders them.
    pub fn told(&self, words: &Words) -> Html {
        let says = Html::text(words.text(&format!("{}.friend", self.word.id)));
        let steps = happens::told(self.disaster.steps(), words).into_iter();
        let steps = steps.map(|(_, step)| Html::element("li", &[], Html::text(&step)));
        let inside = [
            Html::element("h1", &[("id", "heading")], says),
            Html::element("ol", &[], Html::all(steps)),
            without_script(words),
        ];
        Html::element("div", &[("class", "outcome")], Html::all(inside))
    }

    /// Still pictures of both runs at their start, as the app renders them.
    pub fn still(&self, words: &Words) -> Result<Html> {
        let [right, wrong] = worlds(&mut self.open(), ToWorker::State)?;
        let world = |class: &str, frame: &Frame, name: &str, word: Option<&WrongWord>| {
            let name = Html::element("span", &[("class", name)], Html::text(&wrong_word::text(word, words)));
            let picture = svg::svg(&draw(frame, &Layout::of(frame, Form::Beside)), words);
            let inside = Html::all([
                Html::element("p", &[("class", "world")], name),
                Html::element("div", &[("class", "picture")], Html::drawn(picture)),
            ]);
            Html::element("div", &[("class", class)], inside)
        };
        let both =
            [world("right", &right, "gold", None), world("mine", &wrong, "gold wrong", Some(self.word))];
        let both = Html::element("div", &[("class", "pictures two")], Html::all(both));
        Ok(Html::element("div", &[("class", "stage")], both))
    }

    /// The PNG for link previews, with the outcome of both runs side by side. It needs no translation,
    /// so all languages share it.
    pub fn picture(&self) -> Result<Vec<u8>> {
        let mut driver = self.open();
        let mut at = self.disaster.at;
        let worlds = loop {
            let [right, wrong] = worlds(&mut driver, ToWorker::Seek { at })?;
            if has_shown(&self.disaster, at, Some(&right)) {
                break [right, wrong];
            }
            at += Span::from_ms(100);
        };
        let (width, height) = PICTURE_SIZE;
        let halves =
            worlds.iter().zip(["--soft", "--harm-soft"]).enumerate().map(|(nth, (frame, ground))| {
                let shapes = half(frame, ground);
                group("two", shapes).with("transform", translate(Point::new(606.0 * nth as f64, 0.0)))
            });
        let picture = Shape::new("svg")
            .with("xmlns", "http://www.w3.org/2000/svg")
            .with("viewBox", format!("0 0 {width} {height}"))
            .with("width", width)
            .with("height", height)
            .holding(halves.collect());
        png(&svg::text(&plain(&picture)))
    }
}

/// Sends a request, and returns the frames under the correct rules and under the wrong ones, in that
/// order.
fn worlds(driver: &mut Driver, request: ToWorker) -> Result<[Frame; 2]> {
    let FromWorker::Done(mut done) = driver.receive(request) else {
        bail!("the simulation did not answer with a frame");
    };
    let right = done.frame.other.take().context("there is only one world")?;
    Ok([*right, done.frame])
}

/// Draws one half of the preview image: the servers above, and Cheolsu with his sword or an empty slot
/// below.
fn half(frame: &Frame, ground: &str) -> Vec<Shape> {
    let scene = draw(frame, &Layout::of(frame, Form::Narrow));
    let words = Words::default();
    let servers = scene.servers.iter().map(|server| {
        group(&paint::server_class(server), paint::server(&server.clone().silent(), &words))
            .with("transform", translate(server.at))
    });
    let ring = paint::floors(&scene, &words).into_iter().chain(servers).collect();
    let customer = &scene.clients[0];
    let mood = if customer.mood == Mood::Calm { Mood::Waiting } else { customer.mood };
    let owns = customer.purse.items.get(&Item::LegendarySword).is_some_and(|count| *count > 0);
    let thing = match owns {
        true => group("large", vec![goods(Item::LegendarySword, Point::default(), 150.0)]),
        false => tile("empty", Point::default(), 62.0, 34.0),
    };
    vec![
        Shape::new("rect").with("fill", light(ground)).with("width", 594).with("height", 630),
        group("ring", ring).with("transform", "translate(92 6) scale(1.02)"),
        group("man", vec![face(ClientId::of_customer(1), mood, 2.3)]).with("transform", "translate(64 374)"),
        group("thing", vec![thing]).with("transform", "translate(430 496)"),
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
    fn each_word_does_what_its_texts_say() {
        let found = Harm::of_all_words().unwrap();
        let found: Vec<_> = found.iter().map(|harm| (harm.word.id, harm.disaster.promise)).collect();
        assert_eq!(found, [("one-of-five", PromiseId::DoneIsKept), ("all-five", PromiseId::ServesAgain)]);
    }
}
