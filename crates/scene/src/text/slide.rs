//! The words of a slide at each press.

use crate::slide::presses::Presses;
use model::frame::{Frame, Stride};
use model::words::{Words, plain};

use super::explanation::{Reason, RuleLine, rule_line};
use super::headline::headline;
use super::labels::args;

/// This topic comes before terms and commits are taught, so its remarks stand alone.
pub const BEFORE_RAFT: &str = "same-log";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    pub line: RuleLine,
    /// Whether the words tell the frame's step, which the picture then marks.
    pub is_step: bool,
    /// The prepared slide whose words these are.
    pub topic: Option<String>,
}

impl Caption {
    pub fn plain(sentence: String, detail: String) -> Caption {
        Caption { line: RuleLine::plain(sentence, detail), is_step: false, topic: None }
    }

    /// The frame's step, or else its state.
    pub fn of_frame(frame: &Frame, words: &Words) -> Caption {
        let line = rule_line(frame, words).unwrap_or_else(|| {
            let wording = headline(frame, words).unwrap_or_default();
            RuleLine::plain(wording.sentence, wording.explanation)
        });
        Caption { line, is_step: true, topic: None }
    }

    /// The title before the first press, the point at the last, and the steps between them. A topic's title and point
    /// hold for any of its runs, and its other words only for today's.
    pub fn of_press(presses: &Presses, press: u16, frame: &Frame, words: &Words) -> Caption {
        let text = |topic: Option<&str>, part: &str| {
            Some(words.get(&format!("topic.{}.{part}", topic?))?.to_string())
        };
        let remark = |part: &str| text(presses.remarked_topic(), part);
        let told = |own: &str, sentence, detail| match own {
            "" => Some(Caption::plain(
                text(presses.topic.as_deref(), sentence)?,
                remark(detail).unwrap_or_default(),
            )),
            own => Some(Caption::plain(own.to_string(), String::new())),
        };
        let ends = match press {
            0 => told(&presses.title, "title", "opening"),
            _ if presses.shows_point(press) => told(&presses.point, "point", "point-more"),
            _ => None,
        };
        let mut caption = ends.unwrap_or_else(|| Caption::of_frame(frame, words));
        // A remark says why a step matters to the topic, so it is the headline.
        if let Some(remark) = remark(&format!("press-{press}")) {
            if presses.topic.as_deref() == Some(BEFORE_RAFT) {
                caption = Caption::plain(remark, String::new());
            } else {
                caption.line.reasons.truncate(1);
                let event = std::mem::replace(&mut caption.line.decision, remark);
                caption.line.reasons.insert(0, Reason { parts: vec![(event, true)], is_skipped: false });
            }
        }
        if presses.stride == Stride::Term && caption.is_step && press > 0 {
            let position = args([("nth", plain(press)), ("count", plain(presses.count))]);
            let details = copies(frame, words).into_iter().chain([words.fill("raft.position", &position)]);
            caption.line.reasons =
                details.map(|text| Reason { parts: vec![(text, false)], is_skipped: false }).collect();
        }
        Caption { topic: presses.remarked_topic().map(str::to_string), ..caption }
    }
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
