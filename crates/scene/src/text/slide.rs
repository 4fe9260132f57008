//! The words of a slide at each press: one headline, and at most one further line. Everything else that is known
//! about the step goes to the slide's notes.

use model::frame::{Frame, Stride};
use model::words::{Words, plain};

use super::explanation::{Reason, RuleLine, rule_line};
use super::headline::headline;
use super::labels::args;
use crate::graphics::label::wrap;
use crate::slide::presses::Presses;

/// The width of a line, in multiples of the headline's type size.
pub const HEADLINE_EMS: f64 = 32.0;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    pub headline: String,
    pub further: Option<Reason>,
    /// The generated words for the step, with all their reasons and their source. Absent on a title or closing screen.
    pub generated: Option<RuleLine>,
    pub subject: Subject,
    /// The prepared slide whose words these are.
    pub topic: Option<String>,
}

/// The part of the frame that the picture shows under a caption.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    State,
    /// The state, and the marks of the frame's step.
    Step,
    /// The run plays towards the next press.
    Motion,
}

/// The room that a headline takes. The picture below it never moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fit {
    OneLine,
    /// It takes the place of the further line too.
    TwoLines,
    /// Only a lecturer's own words can be longer still. They get the type of the further line.
    SmallType,
}

impl Caption {
    pub fn plain(headline: String, further: Option<String>) -> Caption {
        let further = further.map(Reason::plain);
        Caption { headline, further, generated: None, subject: Subject::State, topic: None }
    }

    /// The frame's step, or else its state. A check that a wrong rule has skipped matters more than any reason.
    pub fn of_frame(frame: &Frame, words: &Words) -> Caption {
        let line = rule_line(frame, words).unwrap_or_else(|| {
            let wording = headline(frame, words).unwrap_or_default();
            RuleLine::plain(wording.sentence, wording.explanation)
        });
        let skipped = line.reasons.iter().find(|reason| reason.is_skipped);
        Caption {
            headline: line.decision.clone(),
            further: skipped.or(line.reasons.first()).cloned(),
            generated: Some(line),
            subject: Subject::Step,
            topic: None,
        }
    }

    /// The title before the first press, the point at the last, and the steps between them. A topic's title and point
    /// hold for any of its runs, and its other words only for today's.
    pub fn of_press(presses: &Presses, press: u16, frame: &Frame, words: &Words) -> Caption {
        let end = if press == 0 {
            Caption::of_end(presses, &presses.title, ["title", "opening"], words)
        } else if presses.shows_point(press) {
            Caption::of_end(presses, &presses.point, ["point", "point-more"], words)
        } else {
            None
        };
        let caption = end.unwrap_or_else(|| Caption::of_step(presses, press, frame, words));
        Caption { topic: presses.remarked_topic().map(str::to_string), ..caption }
    }

    /// The lecturer's own words, or else the topic's texts with these two names.
    fn of_end(
        presses: &Presses,
        own: &str,
        [headline, further]: [&str; 2],
        words: &Words,
    ) -> Option<Caption> {
        if !own.is_empty() {
            return Some(Caption::plain(own.to_string(), None));
        }
        let headline = written(presses.topic.as_deref(), headline, words)?;
        Some(Caption::plain(headline, written(presses.remarked_topic(), further, words)))
    }

    fn of_step(presses: &Presses, press: u16, frame: &Frame, words: &Words) -> Caption {
        let mut caption = Caption::of_frame(frame, words);
        let topic = presses.remarked_topic();
        if let Some(headline) = written(topic, &format!("press-{press}"), words) {
            let further = written(topic, &format!("press-{press}-more"), words).map(Reason::plain);
            let skipped = caption.further.take_if(|reason| reason.is_skipped);
            return Caption { headline, further: further.or(skipped), ..caption };
        }

        if presses.stride == Stride::Term && press > 0 {
            let position = args([("nth", plain(press)), ("count", plain(presses.count))]);
            let details = copies(frame, words).into_iter().chain([words.fill("raft.position", &position)]);
            caption.further = Some(Reason::plain(Vec::from_iter(details).join(" ")));
        }
        caption
    }

    pub fn fit(&self) -> Fit {
        match wrap(&self.headline, HEADLINE_EMS).len() {
            0 | 1 => Fit::OneLine,
            2 => Fit::TwoLines,
            _ => Fit::SmallType,
        }
    }

    /// The words on the screen.
    pub fn shown(&self) -> RuleLine {
        let further = if self.fit() == Fit::OneLine { self.further.clone() } else { None };
        RuleLine { decision: self.headline.clone(), source: None, reasons: Vec::from_iter(further) }
    }

    /// The words that the screen leaves out, without their source.
    pub fn details(&self) -> Vec<Reason> {
        let mut details = Vec::from_iter(self.further.clone());
        if let Some(generated) = &self.generated {
            if generated.decision != self.headline {
                details.push(Reason::plain(generated.decision.clone()));
            }
            details.extend(generated.reasons.iter().filter(|it| Some(*it) != self.further.as_ref()).cloned());
        }
        let shown = self.shown();
        details.retain(|detail| !shown.reasons.contains(detail));
        details
    }

    /// All words: those on the screen, the details and the source.
    pub fn whole(&self) -> RuleLine {
        let mut line = self.shown();
        line.reasons.extend(self.details());
        RuleLine { source: self.generated.as_ref().and_then(|it| it.source.clone()), ..line }
    }

    /// All words as lines of plain text, beginning with the headline.
    pub fn notes(&self, words: &Words) -> Vec<String> {
        let RuleLine { decision, source, reasons } = self.whole();
        let mut lines = vec![decision];
        for reason in reasons {
            let text = reason.text();
            lines.push(if reason.is_skipped {
                format!("{} {text}", words.text("raft.skipped"))
            } else {
                text
            });
        }
        lines.extend(source.map(|source| source.label));
        lines
    }
}

fn written(topic: Option<&str>, name: &str, words: &Words) -> Option<String> {
    Some(words.get(&format!("topic.{}.{name}", topic?))?.to_string())
}

/// At the end of a term, names the servers that have the most of its winner's log.
fn copies(frame: &Frame, words: &Words) -> Option<String> {
    let id = frame.step.as_ref()?.line.server?;
    let winner = frame.server(id)?;
    winner.log.iter().rev().find_map(|entry| {
        let holders = frame.servers.iter().filter(|it| it.id != id && it.entry(entry.index) == Some(entry));
        let holders = holders.map(|it| it.id.to_string()).collect::<Vec<_>>().join(", ");
        let values = args([("entry", plain(entry.index)), ("holders", plain(&holders))]);
        (!holders.is_empty()).then(|| words.fill("raft.copied", &values))
    })
}
