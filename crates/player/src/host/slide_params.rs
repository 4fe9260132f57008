//! The kind of slide that a URL asks for, and who counts its presses. `www/slide-url.js` reads the same before the app
//! has loaded, and `tests/slides.json` tests both.

use model::frame::Stride;
use model::story::Path;
use scene::slide::presses::Presses;
use scene::slide::{parse_stride, topics};

use super::url_params::{Page, PageContext, Reader};
use crate::QuestionStep;

/// The maximum number of answers to a lecturer's custom question.
const ANSWERS_MAX: usize = 5;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SlideKind {
    /// `ask`: a question for the class, its game and its answer.
    Question(Ask),
    /// `presses` or `steps`: a run's steps in the Raft view.
    Steps(Presses),
    /// `story`: a run's screens in the Story view.
    Story(StorySettings),
}

/// The parameters of a question slide.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ask {
    /// `None` asks the lesson's question.
    pub text: Option<String>,
    pub answers: Vec<String>,
    /// One of the answers, counted from 1.
    pub right: Option<usize>,
    pub step: QuestionStep,
}

/// The parameters of a story slide.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StorySettings {
    pub path: Path,
    /// Only an own story has one.
    pub title: String,
    /// The number of presses that the deck counts. Without it, each screen has one.
    pub presses: Option<u16>,
    /// The screen from which the presses count. The slide plays up to it by itself.
    pub first: u16,
}

/// The owner of the clicker, which counts a slide's presses. A deck and a lecture send the command `press`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Counter {
    Own,
    /// With `host=deck`.
    Deck,
    /// A lecture's shell, which writes the slide's place into the private parameter `in-lecture`.
    Lecture {
        has_opening: bool,
        has_next: bool,
    },
}

/// The effect of a slide's parameters on the page.
pub(super) struct SlideParameters {
    pub kind: Option<SlideKind>,
    /// A story and `ask` imply `embed=1`.
    pub implies_embed: bool,
    /// `ask` and presses replace the home page's run, even where they make no slide.
    pub replaces_home_run: bool,
}

impl Reader<'_> {
    /// A story beats a question, and a question beats steps.
    pub(super) fn slide(&mut self, page: Page, is_raft_view: bool) -> SlideParameters {
        if let Some(story) = self.story(page) {
            let kind = Some(SlideKind::Story(story));
            return SlideParameters { kind, implies_embed: true, replaces_home_run: false };
        }
        if let Some(ask) = self.ask() {
            let kind = Some(SlideKind::Question(ask));
            return SlideParameters { kind, implies_embed: true, replaces_home_run: true };
        }
        let presses = self.presses();
        let replaces_home_run = presses.is_some();
        let kind = if is_raft_view { presses.map(SlideKind::Steps) } else { None };
        SlideParameters { kind, implies_embed: false, replaces_home_run }
    }

    pub(super) fn counter(&self, context: &PageContext) -> Counter {
        if let Some(flags) = self.values("in-lecture").next() {
            let has = |flag| flags.split(',').any(|it| it == flag);
            return Counter::Lecture { has_opening: has("opening"), has_next: has("next") };
        }
        if context.framed && self.values("host").next() == Some("deck") {
            Counter::Deck
        } else {
            Counter::Own
        }
    }

    fn story(&mut self, page: Page) -> Option<StorySettings> {
        if !page.has_shop() {
            return None;
        }
        let path = Path::parse(self.values("story").next()?);
        let title = if path.is_own() { self.values("title").next().unwrap_or_default() } else { "" };
        Some(StorySettings {
            title: title.trim().to_string(),
            path,
            presses: self.one("presses", Presses::parse_count),
            first: self.one("first", Presses::parse_count).unwrap_or(0),
        })
    }

    fn ask(&mut self) -> Option<Ask> {
        let answers = self.values("answers").next().unwrap_or_default().split('|');
        let answers: Vec<String> =
            answers.filter(|it| !it.trim().is_empty()).take(ANSWERS_MAX).map(String::from).collect();
        let right =
            self.one("right", |value| value.parse().ok().filter(|right| (1..=answers.len()).contains(right)));
        let step = self.one("step", |value| match value {
            "last" => Some(QuestionStep::Question),
            _ => QuestionStep::ALL.into_iter().find(|step| step.into_str() == value),
        });
        let text = self.values("ask").next().filter(|text| !["", "0"].contains(text))?;
        Some(Ask {
            text: (text != "1").then(|| text.trim().into()),
            answers,
            right,
            step: step.unwrap_or(QuestionStep::Question),
        })
    }

    fn presses(&mut self) -> Option<Presses> {
        let stride = self.one("stride", parse_stride).unwrap_or(Stride::Raft);
        let topic = self.one("topic", topics::parse);
        let stops = self.one("stops", Presses::parse_stops).unwrap_or_default();
        let [title, point] =
            ["title", "point"].map(|name| self.values(name).next().unwrap_or_default().to_string());
        let presses = self.one("presses", Presses::parse_count).map(|count| Presses {
            stops,
            topic,
            title,
            point,
            ..Presses::new(count, stride)
        });
        presses.or(self.one("steps", Presses::parse_count).map(|count| Presses::new(count, Stride::Line)))
    }
}
