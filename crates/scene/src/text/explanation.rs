//! The rule line of the Raft view: the current step, its reasons and where the rule is described.

use model::frame::{Document, Explanation, Fact, Frame, Ground, Pin, Section, Stride};
use model::words::{Args, Words, plain};
use serde::{Deserialize, Serialize};

use super::episode::LineView;
use super::headline::{headline, of_line};
use super::log_marks;
use crate::graphics::label::{bold_width, regular_width};
use crate::queries::is_commit_manual;

/// Encloses the bold values in the text of a reason.
const BOLD: char = '*';

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RuleLine {
    pub decision: String,
    pub source: Option<Source>,
    /// At most two.
    pub reasons: Vec<Reason>,
}

impl RuleLine {
    /// A sentence that is no server's decision, with an explanation that may be empty.
    pub fn plain(sentence: String, detail: String) -> RuleLine {
        let detail = Some(detail).filter(|detail| !detail.is_empty());
        let reason = detail.map(Reason::plain);
        RuleLine { decision: sentence, source: None, reasons: Vec::from_iter(reason) }
    }

    /// The widths of the decision and of the longest reason, in multiples of their type size. A frame sets a long
    /// line in smaller type, so that the picture below it stays in place.
    pub fn widths(&self) -> [f64; 2] {
        let width = |reason: &Reason| {
            reason
                .parts
                .iter()
                .map(
                    |(text, is_bold)| if *is_bold { bold_width(text, 1.0) } else { regular_width(text, 1.0) },
                )
                .sum()
        };
        [bold_width(&self.decision, 1.0), self.reasons.iter().map(width).fold(1.0, f64::max)]
    }

    /// The decision and each reason that the server checked, as plain text.
    pub fn plain_lines(&self) -> Vec<String> {
        let reasons = self.reasons.iter().filter(|reason| !reason.is_skipped).map(Reason::text);
        std::iter::once(self.decision.clone()).chain(reasons).collect()
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Source {
    pub label: String,
    pub url: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Reason {
    /// The pieces of the sentence. The flag marks a value, which is set in bold.
    pub parts: Vec<(String, bool)>,
    /// The server did not check this, because of a wrong rule. It is drawn struck out.
    pub is_skipped: bool,
}

impl Reason {
    pub fn text(&self) -> String {
        self.parts.iter().map(|(text, _)| text.as_str()).collect()
    }

    pub fn plain(text: String) -> Reason {
        Reason { parts: vec![(text, false)], is_skipped: false }
    }
}

pub(super) fn reasons_of_fact(fact: &Fact, frame: &Frame, words: &Words) -> Vec<Reason> {
    let detail = super::fact::wording(fact, |id| id.to_string(), words).explanation;
    let texts = std::iter::once(detail).chain(log_marks::explain(fact, frame, words));
    texts.filter(|text| !text.is_empty()).map(Reason::plain).collect()
}

/// Explains the current step. One that is no server's decision gets the words of the Story view. `None`
/// between steps.
pub fn rule_line(frame: &Frame, words: &Words) -> Option<RuleLine> {
    let mut decisions: Vec<String> =
        LineView::of_passed_steps(frame, Stride::Raft, words).iter().map(LineView::text).collect();
    // A heartbeat can end the last step before the run comes to rest.
    let line = match of_current_step(frame, words) {
        Some(current) => current,
        None => RuleLine::plain(decisions.pop()?, String::new()),
    };
    decisions.push(line.decision);
    Some(RuleLine { decision: decisions.join(" "), ..line })
}

fn of_current_step(frame: &Frame, words: &Words) -> Option<RuleLine> {
    let line = &frame.step.as_ref()?.line;
    let Some(Explanation { decision, grounds, args, section, .. }) = frame.explanation() else {
        let told = if line.stride <= Stride::StoryView { headline(frame, words) } else { None };
        let wording = told.unwrap_or_else(|| of_line(line, words));
        let mut plain = RuleLine::plain(wording.sentence, wording.explanation);
        if let Some((crash @ Fact::Crashes { .. }, _)) = &frame.headline
            && line.stride <= Stride::StoryView
        {
            plain.reasons.extend(log_marks::explain(crash, frame, words).map(Reason::plain));
        }
        return Some(plain);
    };
    let grounds = grounds.iter().filter(|ground| !(is_commit_manual(frame) && names_copies_needed(ground)));
    Some(RuleLine {
        decision: words.fill(decision, args),
        source: section.as_ref().map(|section| source(section, words)),
        reasons: grounds.map(|ground| reason(ground, args, words)).collect(),
    })
}

fn names_copies_needed(ground: &Ground) -> bool {
    ground.text.ends_with(".needs-copies") || ground.text.ends_with(".copies-so-far")
}

/// The values that the reasons of the current step cite.
pub fn pins(frame: &Frame) -> impl Iterator<Item = Pin> {
    frame
        .explanation()
        .into_iter()
        .flat_map(|explanation| &explanation.grounds)
        .flat_map(|ground| ground.pins.iter().copied())
}

pub(super) fn reason(ground: &Ground, args: &Args, words: &Words) -> Reason {
    let text = words.fill(&ground.text, args);
    let parts = text.split(BOLD).enumerate().filter(|(_, part)| !part.is_empty());
    Reason {
        parts: parts.map(|(nth, part)| (part.to_string(), nth % 2 == 1)).collect(),
        is_skipped: ground.is_skipped,
    }
}

pub(super) fn source(section: &Section, words: &Words) -> Source {
    let (key, url) = match section.document {
        Document::Paper => ("explain.source.paper", "https://raft.github.io/raft.pdf"),
        Document::Dissertation => ("explain.source.dissertation", "https://github.com/ongardie/dissertation"),
    };
    let args = Args::from([("sections".to_string(), plain(&section.numbers))]);
    Source { label: words.fill(key, &args), url: url.to_string() }
}
