//! Puts an episode into words. The page and the static HTML both draw an [`EpisodeView`].

mod answer;
mod line;
mod trimming;

use model::frame::{
    Chip, Episode, EpisodeLine, EventKind, Extension, Fact, Frame, Question, Step, Stride, Takeaway,
};
use model::ids::ServerId;
use model::lesson::LessonId;
use model::time::Time;
use model::words::{Args, Words, plain};

use super::description::Detail;
use super::explanation::{Reason, Source, reason, reasons_of_fact, source};
use super::fact::{values, with_letters, wording};
use super::labels::args;
use crate::graphics::shape::term_class;
use crate::queries::all_accept_writes;
pub use trimming::Prominence;
use trimming::Trimming;

/// Encloses a server's letter while a text is filled in. No translation contains it.
const CHIP_MARK: char = '\u{1}';

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EpisodeView {
    /// `None` at the arrival, which has the page's own heading.
    pub question: Option<String>,
    /// A sentence that recalls the purchase, in case the user pressed a button before seeing it.
    pub recall: Option<String>,
    /// The number of the event that has asked the question.
    pub asked_by: u64,
    pub lines: Vec<LineView>,
    trimming: Trimming,
    /// Whether the last line is a step at which the user has paused.
    pub is_at_step: bool,
    /// Why the server of the current step has decided so. Only the Raft view has these two.
    pub reasons: Vec<Reason>,
    pub source: Option<Source>,
    /// Says so if an extension of Raft has decided the outcome.
    pub extension: String,
    /// These three are empty until the question is settled.
    pub takeaway: String,
    pub hint: String,
    /// The name of the suggested button.
    pub suggests: &'static str,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LineView {
    pub event_number: u64,
    pub at: Time,
    /// Pieces of text. A server's letter comes with the CSS classes of its chip.
    pub parts: Vec<(String, Option<String>)>,
}

impl LineView {
    /// A fact about this frame as a line.
    pub(super) fn of_fact(fact: &Fact, frame: &Frame, words: &Words) -> LineView {
        LineView {
            event_number: 0,
            at: frame.at,
            parts: parts(&wording(fact, marked, words).sentence, &chips(frame)),
        }
    }

    /// A line of an episode in other words than its usual ones.
    pub(super) fn reworded(line: &EpisodeLine, key: &str, words: &Words) -> LineView {
        let text = words.fill(key, &values(&line.fact, marked, words));
        LineView { event_number: line.event_number, at: line.at, parts: parts(&text, &line.chips) }
    }

    /// The badges are plain, because each run of a comparison has its own roles.
    pub(super) fn of_decision(key: &str, values: &Args, frame: &Frame, words: &Words) -> LineView {
        let text = words.fill(key, &with_letters(values, marked));
        let mut parts = parts(&text, &chips(frame));
        for class in parts.iter_mut().filter_map(|(_, class)| class.as_mut()) {
            *class = "server-chip".to_string();
        }
        LineView { parts, ..LineView::default() }
    }

    /// `headline` is the one that came with the step.
    fn of_step(
        step: &Step,
        headline: Option<&Fact>,
        frame: &Frame,
        stride: Stride,
        words: &Words,
    ) -> LineView {
        let text = match (&step.explanation, headline) {
            (Some(it), _) if stride == Stride::Raft => {
                words.fill(&it.decision, &with_letters(&it.args, marked))
            }
            (_, Some(fact)) if step.line.stride <= Stride::StoryView => wording(fact, marked, words).sentence,
            _ => wording(&Fact::Event(Box::new(step.line.clone())), marked, words).sentence,
        };
        LineView {
            event_number: step.line.event_number,
            at: step.line.at,
            parts: parts(&text, &chips(frame)),
        }
    }

    /// The steps of this stride that the run has just passed without resting.
    pub(super) fn of_passed_steps(frame: &Frame, stride: Stride, words: &Words) -> Vec<LineView> {
        let passed = frame.passed_steps.iter().filter(|it| it.step.line.stride <= stride);
        passed.map(|it| LineView::of_step(&it.step, it.headline.as_ref(), frame, stride, words)).collect()
    }

    pub fn text(&self) -> String {
        self.parts.iter().map(|(text, _)| text.as_str()).collect()
    }
}

impl EpisodeView {
    /// The episode in the words of the Story view.
    pub fn of(frame: &Frame, words: &Words) -> Option<EpisodeView> {
        EpisodeView::in_detail(frame, Detail::Orders, words)
    }

    pub fn in_detail(frame: &Frame, detail: Detail, words: &Words) -> Option<EpisodeView> {
        let episode = frame.episode.as_ref()?;
        let line_view = |line: &EpisodeLine| {
            let text = match episode.question {
                // There is only one order so far.
                Question::Arrival => line::unnamed(line, words),
                _ => line::named(line, episode, detail, words),
            };
            LineView { event_number: line.event_number, at: line.at, parts: parts(&text, &line.chips) }
        };
        Some(EpisodeView {
            question: answer::question(episode.question, words),
            asked_by: episode.asked_by,
            recall: episode.follows_lost_reply.then(|| words.text("episode.recall").to_string()),
            lines: episode.lines.iter().map(line_view).collect(),
            trimming: if episode.question == Question::Given {
                Trimming::default()
            } else {
                Trimming::of(episode, &[])
            },
            takeaway: answer::takeaway(episode, frame, words),
            hint: answer::hint(episode, frame, words),
            extension: extension_note(frame, words).unwrap_or_default(),
            suggests: episode.suggestion.map_or("", Into::into),
            ..EpisodeView::default()
        })
    }

    /// Keeps the newest line of each of these kinds in sight. `episode` is the one that this view was made of.
    pub fn watching(self, episode: &Episode, kinds: &[EventKind]) -> EpisodeView {
        EpisodeView { trimming: Trimming::of(episode, kinds), ..self }
    }

    /// How far the episode has come, for the style sheets. `www/css/style.css` explains the names.
    pub fn phase(&self) -> &'static str {
        match (self.question.is_some(), self.takeaway.is_empty()) {
            (true, true) => "asked",
            (true, false) => "answered",
            (false, true) if self.lines.is_empty() => "empty",
            (false, true) => "opening",
            (false, false) => "opened",
        }
    }

    pub fn has_reasons(&self) -> bool {
        !self.reasons.is_empty() || self.source.is_some()
    }

    /// How the page shows the line of this event.
    pub fn prominence(&self, event_number: u64) -> Prominence {
        self.trimming.prominence(event_number)
    }

    pub fn visible_lines(&self) -> impl Iterator<Item = &LineView> {
        self.lines.iter().filter(|line| self.prominence(line.event_number) != Prominence::Trimmed)
    }

    /// `None` until the question is settled.
    pub fn deciding_line(&self) -> Option<&LineView> {
        self.lines.iter().find(|line| self.prominence(line.event_number) == Prominence::Deciding)
    }

    /// Whether the deciding line matters more than the last one.
    pub fn has_result(&self) -> bool {
        self.deciding_line().is_some() && !self.is_at_step
    }

    /// The positions of the lines that may give way in a small window, the least important first. A lesson has none.
    pub fn dispensable_lines(&self) -> Vec<usize> {
        let position = |number: &u64| self.lines.iter().position(|line| line.event_number == *number);
        self.trimming.dispensable.iter().filter_map(position).collect()
    }

    /// Whether a further line would trim another. A step that only passes does not count.
    pub fn is_full(&self) -> bool {
        self.lines
            .iter()
            .any(|line| matches!(self.prominence(line.event_number), Prominence::Spare | Prominence::Trimmed))
    }

    /// The lines of a short result: the press that has asked the question, a detour, and the deciding line.
    pub fn summary(&self) -> Vec<(Prominence, String)> {
        let lines = self.lines.iter().map(|line| (self.prominence(line.event_number), line.text()));
        lines
            .filter(|(it, _)| matches!(it, Prominence::Asking | Prominence::Detour | Prominence::Deciding))
            .collect()
    }

    /// Adds the step that the Raft view is playing, until there is an answer. It passes too quickly for its reasons
    /// to be read.
    pub fn with_passing_step(mut self, frame: &Frame, words: &Words) -> EpisodeView {
        let Some(step) = frame.step.as_ref().filter(|step| step.line.stride <= Stride::Raft) else {
            return self;
        };
        let is_news = self.lines.last().is_none_or(|last| last.event_number < step.line.event_number);
        if is_news && self.takeaway.is_empty() {
            let headline = frame.headline.as_ref().map(|(fact, _)| fact);
            self.lines.push(LineView::of_step(step, headline, frame, Stride::Raft, words));
        }
        self
    }

    /// Makes the current step the last line, if this stride stops there, and adds the steps that were passed.
    pub fn with_step(mut self, frame: &Frame, stride: Stride, words: &Words) -> EpisodeView {
        // Until its first line, an incident's heading tells what has been prepared.
        let is_incident = frame.game.as_ref().is_some_and(|game| LessonId::INCIDENTS.contains(&game.lesson));
        if is_incident && stride == Stride::StoryView && self.lines.is_empty() {
            return self;
        }
        for line in LineView::of_passed_steps(frame, stride, words) {
            self.trimming.keep(line.event_number);
            self.is_at_step = true;
            if let Err(nth) = self.lines.binary_search_by_key(&line.event_number, |it| it.event_number) {
                self.lines.insert(nth, line);
            }
        }
        let Some(step) = frame.step.as_ref().filter(|step| step.line.stride <= stride) else { return self };
        let event_number = step.line.event_number;
        // On the way to its resting place, the run may have added a line for the rest of the same step.
        if frame.outlook.is_none() && (1..=1_000).contains(&frame.at.since(step.line.at).us()) {
            self.lines.retain(|line| line.event_number <= event_number);
        }
        // A decision has its own words, which go with its reasons.
        self.lines.pop_if(|last| {
            last.event_number == event_number && stride == Stride::Raft && step.explanation.is_some()
        });
        if self.lines.last().is_none_or(|last| last.event_number < event_number) {
            let headline = frame.headline.as_ref().map(|(fact, _)| fact);
            self.lines.push(LineView::of_step(step, headline, frame, stride, words));
        }
        let is_last = self.lines.last().is_some_and(|last| last.event_number == event_number);
        self.trimming.keep(event_number);
        self.is_at_step |= is_last;
        if stride == Stride::Raft && is_last { self.with_reasons(frame, words) } else { self }
    }

    pub fn without_reasons(self) -> EpisodeView {
        EpisodeView { reasons: Vec::new(), source: None, ..self }
    }

    /// Takes the reasons of the frame's step.
    pub fn with_reasons(self, frame: &Frame, words: &Words) -> EpisodeView {
        // A line that is no server's decision has the explanation of its fact.
        if frame.explanation().is_none() {
            let mut lines = frame.episode.iter().flat_map(|episode| &episode.lines);
            let current = frame
                .step
                .as_ref()
                .and_then(|step| lines.rfind(|it| it.event_number == step.line.event_number));
            let reasons = current.map(|line| reasons_of_fact(&line.fact, frame, words)).unwrap_or_default();
            return EpisodeView { reasons, source: None, ..self };
        }

        let explained = frame.step.as_ref().zip(frame.explanation());
        let reasons = explained.into_iter().flat_map(|(step, it)| {
            it.grounds.iter().chain(&step.past_grounds).map(|ground| reason(ground, &it.args, words))
        });
        let source = frame.explanation().and_then(|it| Some(source(it.section.as_ref()?, words)));
        EpisodeView { reasons: reasons.collect(), source, ..self }
    }
}

/// The answer to a presenter's "what if" and, until there is one, its question.
pub fn verdict(frame: &Frame, words: &Words) -> Option<Verdict> {
    let episode = frame.what_if.as_deref()?;
    let running = frame.servers.iter().filter(|server| !frame.is_down(server.id)).count();
    // Free play's answers speak of a leader, whom this picture does not show.
    if all_accept_writes(frame) && running > 0 {
        let values = args([("count", plain(running)), ("of", plain(frame.servers.len()))]);
        return Some(Verdict { text: words.fill("episode.takeaway.each-sells", &values), is_harm: false });
    }
    let is_harm = matches!(
        episode.takeaway,
        Some(Takeaway::Stuck(_) | Takeaway::PaidAgain { .. } | Takeaway::SaleLost)
    );
    let answer = episode.takeaway.map(|_| answer::takeaway(episode, frame, words));
    Some(Verdict { text: answer.or_else(|| answer::question(episode.question, words))?, is_harm })
}

pub struct Verdict {
    pub text: String,
    pub is_harm: bool,
}

pub fn extension_note(frame: &Frame, words: &Words) -> Option<String> {
    let (extension, server): (Extension, _) = frame.episode.as_ref()?.decided_by?;
    Some(
        words.fill(
            &format!("episode.extension.{}", <&str>::from(extension)),
            &args([("server", plain(server))]),
        ),
    )
}

fn chips(frame: &Frame) -> Vec<Chip> {
    frame.servers.iter().map(|it| Chip { server: it.id, role: it.role, term: it.term }).collect()
}

fn parts(text: &str, chips: &[Chip]) -> Vec<(String, Option<String>)> {
    let chip_of = |text: &str| chips.iter().find(|chip| chip.server.to_string() == text);
    let class = |chip: &Chip| format!("server-chip {} {}", chip.role.name(), term_class(chip.term));
    let parts = text.split(CHIP_MARK).filter(|part| !part.is_empty());
    parts.map(|part| (part.to_string(), chip_of(part).map(class))).collect()
}

fn marked(letter: ServerId) -> String {
    format!("{CHIP_MARK}{letter}{CHIP_MARK}")
}
