//! The choices in "Make a slide", and the slide that they make.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::slide::Slide;
use crate::slide::panels::Panels;
use crate::slide::presses::Presses;
use model::frame::{Frame, SlidePlan, Stride};
use model::lesson::LessonId;
use model::wire::{PRESSES_MAX, SlideSteps};
use model::words::Words;
use serde::{Deserialize, Serialize};

use crate::ring_and_logs;
use crate::text::episode::EpisodeView;
use crate::text::slide::Caption;

/// The picture in the preview.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Shown {
    Title,
    Step(usize),
    Point,
}

#[derive(Clone, Debug)]
pub struct Draft {
    listed: Arc<SlideSteps>,
    stride: Stride,
    lesson: Option<LessonId>,
    /// The positions of the ticked steps. Never empty.
    ticks: BTreeSet<usize>,
    pub shown: Shown,
    pub panels: Panels,
    /// `None` until the lecturer types one.
    pub own_title: Option<String>,
    pub point: String,
}

/// What the lecturer has chosen and typed. It outlasts the dialog, while the run plays on and lists other steps.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Edits {
    /// The event counts of the ticked steps. Empty if the ticks are those with which the dialog opened.
    steps: Vec<u64>,
    panels: String,
    title: Option<String>,
    point: String,
}

impl Draft {
    /// `None` if there are no steps.
    pub fn new(
        listed: Arc<SlideSteps>,
        stride: Stride,
        panels: Panels,
        lesson: Option<LessonId>,
    ) -> Option<Draft> {
        let shown = Shown::Step(listed.steps.first().and(listed.chosen.first().copied())?);
        let ticks = listed.chosen.iter().copied().collect();
        // The dialog has no switch for the roles.
        let panels = Panels { figure: None, ..panels };
        Some(Draft { listed, stride, lesson, ticks, shown, panels, own_title: None, point: String::new() })
    }

    /// Takes over the words of the slide whose steps are listed.
    pub fn with_words_of(self, presses: &Presses, words: &Words) -> Draft {
        let of_topic = presses.topic.as_ref().and_then(|topic| words.get(&format!("topic.{topic}.point")));
        let point = Some(presses.point.as_str()).filter(|it| !it.is_empty()).or(of_topic).unwrap_or_default();
        Draft { own_title: presses.name(words).map(str::to_string), point: point.to_string(), ..self }
    }

    pub fn edits(&self) -> Edits {
        let mut steps = Vec::new();
        if !self.ticks.iter().eq(&self.listed.chosen) {
            steps.extend(self.ticks.iter().map(|nth| self.listed.steps[*nth].frame.event_count));
        }
        Edits {
            steps,
            panels: self.panels.to_string(),
            title: self.own_title.clone(),
            point: self.point.clone(),
        }
    }

    /// Takes over the edits of an earlier draft of the same run.
    pub fn resume(&mut self, edits: Edits) {
        let is_ticked = |nth: &usize| edits.steps.contains(&self.listed.steps[*nth].frame.event_count);
        let ticks: BTreeSet<usize> = (0..self.listed.steps.len()).filter(is_ticked).collect();
        if let Some(first) = ticks.first() {
            self.shown = Shown::Step(*first);
            self.ticks = ticks;
        }
        self.panels = Panels::parse(&edits.panels).unwrap_or(self.panels);
        self.own_title = edits.title;
        self.point = edits.point;
    }

    pub fn sentences(&self, words: &Words) -> Vec<String> {
        self.listed.steps.iter().map(|step| Caption::of_frame(&step.frame, words).headline).collect()
    }

    pub fn is_ticked(&self, nth: usize) -> bool {
        self.ticks.contains(&nth)
    }

    pub fn toggle(&mut self, nth: usize) {
        if !self.ticks.insert(nth) && self.ticks.len() > 1 {
            self.ticks.remove(&nth);
        }
    }

    pub fn start_at(&mut self, nth: usize) {
        self.ticks.extend((nth..self.ends().0).chain([nth]));
        self.ticks.retain(|tick| *tick >= nth);
    }

    pub fn end_at(&mut self, nth: usize) {
        self.ticks.extend((self.ends().1..nth).chain([nth]));
        self.ticks.retain(|tick| *tick <= nth);
    }

    pub fn ends(&self) -> (usize, usize) {
        self.ticks.first().copied().zip(self.ticks.last().copied()).expect("a step is ticked")
    }

    /// The step before which the slide opens, with the share string and the picture of that moment.
    fn opening(&self) -> (usize, &(String, Frame)) {
        let mut before = self.listed.steps[..=self.ends().0].iter().enumerate().rev();
        before
            .find_map(|(nth, step)| Some((nth, step.opening.as_ref()?)))
            .expect("the first step has an opening")
    }

    pub fn slide(&self, words: &Words) -> Slide {
        let (first, (share, _)) = self.opening();
        let [title, point] = [&self.title(words), &self.point].map(|text| text.trim().to_string());
        let mut stops: Vec<u16> = self.ticks.iter().map(|nth| (nth + 1 - first) as u16).collect();
        let count = PRESSES_MAX.min(stops.len() as u16 + u16::from(!point.is_empty()));
        // A slide that skips nothing gets a shorter link.
        if stops.last() == Some(&(stops.len() as u16)) {
            stops.clear();
        }
        let presses = Presses { stops, title, point, ..Presses::new(count, self.stride) };
        Slide { share: share.clone(), presses, panels: self.panels }
    }

    /// The first picture, and the one after each press.
    pub fn frames(&self, words: &Words) -> Vec<Frame> {
        let ((first, (_, opening)), presses) = (self.opening(), self.slide(words).presses);
        let after = |press| &self.listed.steps[first + usize::from(presses.step(press)) - 1].frame;
        std::iter::once(opening).chain((1..=presses.count).map(after)).cloned().collect()
    }

    /// The question that the last ticked steps answer.
    fn question(&self, words: &Words) -> String {
        let of_step = |nth: &usize| EpisodeView::of(&self.listed.steps[*nth].frame, words)?.question;
        let of_lesson = || Some(words.get(&format!("topic.question.{}", self.lesson?))?.to_string());
        match self.stride {
            Stride::Term => words.text("make-slide.of-logs").to_string(),
            _ => (self.ticks.iter().rev().find_map(of_step).or_else(of_lesson))
                .unwrap_or_else(|| words.text("make-slide.of-run").to_string()),
        }
    }

    pub fn title(&self, words: &Words) -> String {
        self.own_title.clone().unwrap_or_else(|| self.question(words))
    }

    /// Decks and lists need a name even for a slide whose title was deleted.
    pub fn name(&self, words: &Words) -> String {
        let title = self.title(words).trim().to_string();
        if title.is_empty() { self.question(words) } else { title }
    }

    /// The slide's pictures, in the order of its presses.
    fn pictures(&self) -> impl DoubleEndedIterator<Item = Shown> {
        let point = (!self.point.trim().is_empty()).then_some(Shown::Point);
        [Shown::Title].into_iter().chain(self.ticks.iter().copied().map(Shown::Step)).chain(point)
    }

    /// The press that shows the preview, unless the slide skips it, and the number of presses.
    pub fn position(&self) -> (Option<usize>, usize) {
        (self.pictures().position(|it| it == self.shown), self.pictures().count() - 1)
    }

    /// The slide's picture after or before the preview.
    pub fn adjacent(&self, is_forward: bool) -> Option<Shown> {
        match is_forward {
            true => self.pictures().find(|it| *it > self.shown),
            false => self.pictures().rfind(|it| *it < self.shown),
        }
    }

    pub fn preview(&self, words: &Words) -> String {
        let (frame, caption) = self.picture(self.shown, words);
        let ticked = self.ticks.iter().map(|nth| &self.listed.steps[*nth].frame);
        let slide_plan = SlidePlan::of(std::iter::once(&self.opening().1.1).chain(ticked));
        ring_and_logs::still(&Frame { slide_plan, ..frame.clone() }, &caption, self.panels, words)
    }

    fn picture(&self, shown: Shown, words: &Words) -> (&Frame, Caption) {
        let (presses, steps) = (self.slide(words).presses, &self.listed.steps);
        let (frame, press) = match shown {
            Shown::Title => (&self.opening().1.1, 0),
            Shown::Step(nth) => return (&steps[nth].frame, Caption::of_frame(&steps[nth].frame, words)),
            Shown::Point => (&steps[self.ends().1].frame, presses.count),
        };
        (frame, Caption::of_press(&presses, press, frame, words))
    }
}
